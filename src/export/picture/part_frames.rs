//! The place of each part in a picture, for a page that lets the reader click on it.

use super::cards::{Arrow, ArrowKind, CardLine, LineId, find, of_input};
use super::layout::{RoutePoint, arrowhead, path};
use super::wires::WireTarget;
use super::{Frame, Layout, Wiring};
use crate::model::program::Party;
use crate::model::program::part::Part;

impl Wiring {
    /// Each service, outside party, database and broker, followed by its tables or queues.
    pub(crate) fn parts(&self) -> Vec<Part> {
        let mut parts = Vec::new();
        for node in &self.nodes {
            let relations = node.relations.iter().map(|(relation, _)| Part::of_relation(*relation));
            parts.push(Part::of_party(node.party));
            parts.extend(relations.filter(|part| *part != Part::of_party(node.party)));
        }
        parts
    }

    /// The number and the name of each input of a part that has a line in its card.
    pub(crate) fn inputs_of(&self, part: Part) -> impl Iterator<Item = (usize, &str)> {
        let lines = self.flow.cards.iter().flat_map(|card| &card.lines);
        lines.filter_map(move |line| match line {
            CardLine::Input(line) if Part::Service(line.service) == part => Some((line.input, &*line.name)),
            _ => None,
        })
    }
}

impl Layout {
    /// The SVG path of all wires that begin or end at a part, with their arrowheads.
    pub(crate) fn wires_of(&self, wiring: &Wiring, part: Part) -> String {
        if self.has_cards {
            return self.arrows_of(wiring, part);
        }

        let mut paths = String::new();
        for route in &self.routes {
            let wire = &wiring.wires[route.wire];
            let target = part_of(wire.target);
            let store = wiring
                .node_of(wire.target)
                .map(|node| Part::of_party(wiring.nodes[node].party));
            if part == Part::Service(wire.service) || part == target || Some(part) == store {
                paths += &path(&route.points, false);
                paths.extend(wire.is_inward.then(|| arrowhead(&route.points, true)));
                paths.extend(wire.is_outward.then(|| arrowhead(&route.points, false)));
            }
        }
        paths
    }

    /// The arrows of a queue include those of its topic and its groups.
    fn arrows_of(&self, wiring: &Wiring, part: Part) -> String {
        let mut paths = String::new();
        for (arrow, points) in wiring.flow.arrows.iter().zip(&self.arrows) {
            let at_ends = [arrow.from, arrow.to].map(|end| wiring.flow.line(end).target());
            let of_wires = arrow.wires.iter().map(|wire| wiring.wires[*wire].target);
            let mut targets = at_ends.into_iter().flatten().chain(of_wires);
            if targets.any(|target| part_of(target) == part) {
                paths += &self.highlight(arrow, points);
            }
        }
        paths
    }

    /// The line of an input of a service, and the SVG path of its arrows. `None` in a picture without cards.
    pub(crate) fn input_line(&self, wiring: &Wiring, part: Part, input: usize) -> Option<(Frame, String)> {
        let Part::Service(service) = part else { return None };
        let line = of_input(&wiring.flow.cards, service, input).filter(|_| self.has_cards)?;
        let arrows = wiring.flow.arrows.iter().zip(&self.arrows);
        let at_line = arrows.filter(|(arrow, _)| arrow.from == line || arrow.to == line);
        Some((
            self.frame_of_line(line),
            at_line.map(|(arrow, points)| self.highlight(arrow, points)).collect(),
        ))
    }

    /// An answer has no wire, so both of its ends get an outline.
    fn highlight(&self, arrow: &Arrow, points: &[RoutePoint]) -> String {
        if arrow.kind != ArrowKind::Answer {
            return path(points, false) + &arrowhead(points, false);
        }
        let outline = |Frame { x, y, width, height }| format!("M{x} {y}h{width}v{height}h-{width}z");
        [arrow.from, arrow.to]
            .map(|line| outline(self.frame_of_line(line)))
            .concat()
    }

    fn frame_of_line(&self, line: LineId) -> Frame {
        self.nodes[line.card].parts[line.line]
    }

    /// `None` for a part that is not drawn.
    pub(crate) fn frame_of(&self, wiring: &Wiring, part: Part) -> Option<Frame> {
        if self.has_cards {
            return self.frame_in_cards(wiring, part);
        }

        let frame = wiring.nodes.iter().zip(&self.nodes).find_map(|(node, placed)| {
            if Part::of_party(node.party) == part {
                return Some(placed.frame);
            }
            let mut relations = node.relations.iter().zip(&placed.parts);
            let (_, frame) = relations.find(|((relation, _), _)| Part::of_relation(*relation) == part)?;
            Some(*frame)
        });
        frame.filter(|frame| frame.width > 0 && frame.height > 0)
    }

    /// A broker has no box. A database has its card, and so also the line that counts its folded tables.
    fn frame_in_cards(&self, wiring: &Wiring, part: Part) -> Option<Frame> {
        let flow = &wiring.flow;
        if let Part::Database(database) = part {
            let card = flow
                .cards
                .iter()
                .position(|card| card.owner == Party::Database(database))?;
            return Some(self.nodes[card].frame);
        }

        let id = find(&flow.cards, &|line| line.target().map(part_of) == Some(part))?;
        let (card, line) = (&self.nodes[id.card], flow.line(id));
        let frame = card.parts[id.line];
        match flow.cards[id.card].lines[0] {
            _ if self.is_folded(line) => None,
            CardLine::Store(_) => Some(card.frame),
            // The head of a topic belongs to its first queue.
            CardLine::Topic(..) if id.line == 1 => {
                let head = card.parts[0];
                Some(Frame::new(head.x, head.y, head.width, head.height + frame.height))
            }
            _ => Some(frame),
        }
    }
}

fn part_of(target: WireTarget) -> Part {
    match target {
        WireTarget::Relation(relation) => Part::of_relation(relation),
        WireTarget::Service(service) => Part::Service(service),
    }
}
