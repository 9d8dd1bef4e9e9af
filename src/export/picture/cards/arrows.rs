//! The arrows between the lines of cards. Each points the way that the work takes.

use super::lines::{Card, CardLine, LineId, find, of_input};
use crate::export::picture::wires::{Wire, WireTarget, targets};
use crate::model::program::design::Design;
use crate::model::program::inputs::ServiceInput;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Destination, Program, Relation, Request, TriggerKind};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArrowKind {
    /// From a service to the place of its request.
    Request,
    /// From a queue or table to the service that gets its work there.
    Delivery,
    /// A delivery to a service that stands before its queue. It has no wire: the queue names its reader.
    Answer,
    /// From a topic to a queue that stands in another topic, or from an outside party to the queue of its web hooks.
    Copy,
    DeadLetter,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Arrow {
    pub kind: ArrowKind,
    pub from: LineId,
    pub to: LineId,
    /// The indices of the wires that it stands for. The arrow into a topic has one for each queue.
    pub wires: Vec<usize>,
}

pub fn all(design: &Design<'_>, wires: &[Wire], cards: &[Card]) -> Vec<Arrow> {
    let program = &*design.scenario.program;
    let mut finder = ArrowFinder {
        program,
        wires,
        cards,
        arrows: Vec::new(),
    };
    for service in 0..program.services.len() as u16 {
        for (number, input) in ServiceInput::all(program, service).iter().enumerate() {
            let line = of_input(cards, service, number);
            for facts in design
                .blocks_of(service)
                .filter(|facts| input.blocks.contains(&facts.block))
            {
                finder.add_delivery(facts.block, facts.source(), line);
                for step in &facts.steps {
                    finder.add_request(service, step.request, line);
                }
            }
        }
    }
    finder.add_ways_without_service();
    finder.arrows
}

struct ArrowFinder<'a> {
    program: &'a Program,
    wires: &'a [Wire],
    cards: &'a [Card],
    arrows: Vec<Arrow>,
}

impl ArrowFinder<'_> {
    fn add(&mut self, kind: ArrowKind, ends: (Option<LineId>, Option<LineId>), wires: Vec<usize>) {
        let (Some(from), Some(to)) = ends else { return };
        let is_known = self.arrows.iter().any(|arrow| (arrow.from, arrow.to) == (from, to));
        if from.card != to.card && !is_known {
            self.arrows.push(Arrow { kind, from, to, wires });
        }
    }

    fn line_of(&self, target: WireTarget) -> Option<LineId> {
        find(self.cards, &|line| line.target() == Some(target))
    }

    fn line_of_queue(&self, queue: u16) -> Option<LineId> {
        self.line_of(WireTarget::Relation(Relation::Queue(queue)))
    }

    fn line_of_topic(&self, topic: u16) -> Option<LineId> {
        find(
            self.cards,
            &|line| matches!(line, CardLine::Topic(number, _) if *number == topic),
        )
    }

    /// The indices of the wires between a service and these targets.
    fn wires_to(&self, service: u16, targets: &[WireTarget]) -> Vec<usize> {
        let leads_there =
            |index: &usize| self.wires[*index].service == service && targets.contains(&self.wires[*index].target);
        (0..self.wires.len()).filter(leads_there).collect()
    }

    fn add_request(&mut self, service: u16, request: &Request, line: Option<LineId>) {
        let targets = targets(self.program, request);
        if let Request::Publish {
            destination: Destination::Topic(topic),
            ..
        } = *request
        {
            return self.add(
                ArrowKind::Request,
                (line, self.line_of_topic(topic)),
                self.wires_to(service, &targets),
            );
        }
        for target in targets {
            let wires = self.wires_to(service, &[target]);
            if wires.iter().any(|wire| self.wires[*wire].is_outward) {
                self.add(ArrowKind::Request, (line, self.line_of(target)), wires);
            }
        }
    }

    fn add_delivery(&mut self, block: TriggerBlock, source: Option<Relation>, line: Option<LineId>) {
        let Some(source) = source.map(WireTarget::Relation) else {
            return;
        };
        let from = self.line_of_group(block).or_else(|| self.line_of(source));
        self.add(
            ArrowKind::Delivery,
            (from, line),
            self.wires_to(block.service, &[source]),
        );
    }

    /// The line of the consumer group in which a trigger reads a log.
    fn line_of_group(&self, block: TriggerBlock) -> Option<LineId> {
        let TriggerKind::Receive { queue, group, .. } = *block.kind(self.program) else {
            return None;
        };
        let name = &self.program.queues[usize::from(queue)].groups[usize::from(group?)];
        let wanted = CardLine::Group(queue, name.to_string());
        find(self.cards, &|line| *line == wanted)
    }

    fn add_ways_without_service(&mut self) {
        let program = self.program;
        for (number, topic) in (0..).zip(&program.topics) {
            for queue in &topic.queues {
                let ends = (self.line_of_topic(number), self.line_of_queue(*queue));
                self.add(ArrowKind::Copy, ends, Vec::new());
            }
        }
        for queue in 0..program.queues.len() as u16 {
            for source in program.sources_of_dead_letters(queue) {
                let ends = (self.line_of_queue(source), self.line_of_queue(queue));
                self.add(ArrowKind::DeadLetter, ends, Vec::new());
            }
            if let Some(party) = program.sender_of_hooks(queue) {
                let ends = (
                    self.line_of(WireTarget::Relation(Relation::Outside(party))),
                    self.line_of_queue(queue),
                );
                self.add(ArrowKind::Copy, ends, Vec::new());
            }
        }
    }
}
