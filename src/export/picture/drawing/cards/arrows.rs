//! Draws the arrows between cards, and the thing that travels along one.

use crate::export::picture::cards::{ArrowKind, CardLine};
use crate::export::picture::drawing::pen::Pen;
use crate::export::picture::drawing::wires::{Travel, missed_way, traveller, used_way};
use crate::export::picture::layout::{Layout, arrowhead, path};
use crate::export::picture::scene::{Motion, Scene};
use crate::export::picture::wiring::Wiring;
use crate::model::program::Party;

pub fn draw(pen: &mut Pen, (wiring, layout, scene): (&Wiring, &Layout, &Scene)) {
    let used = scene.motion.as_ref().and_then(|motion| arrow_of(wiring, motion));
    let mut missed = Vec::new();
    pen.open("picture-arrows", &[], "");
    for (index, (arrow, points)) in wiring.flow.arrows.iter().zip(&layout.arrows).enumerate() {
        if arrow.kind == ArrowKind::Request && arrow.wires.iter().any(|wire| scene.missed.contains(wire)) {
            missed.push(points);
        } else if arrow.kind != ArrowKind::Answer && used.is_none_or(|(used, _)| used != index) {
            let is_dashed = arrow.kind == ArrowKind::DeadLetter;
            pen.stroke(&path(points, false), "line-strong", 1.25, is_dashed);
            pen.fill(&arrowhead(points, false), "line-strong");
        }
    }
    for points in missed {
        missed_way(pen, points);
    }
    if let (Some((index, is_backwards)), Some(motion)) = (used, &scene.motion) {
        used_way(pen, &layout.arrows[index], is_backwards, motion);
    }
    pen.close();
}

pub fn draw_traveller(pen: &mut Pen, (wiring, layout): (&Wiring, &Layout), travel: Travel<'_>) {
    if let Some((index, is_backwards)) = arrow_of(wiring, travel.motion) {
        traveller(pen, &layout.arrows[index], is_backwards, travel);
    }
}

/// Returns the index of the arrow that a thing takes, and whether it goes against it, as an ack does. None within a card.
fn arrow_of(wiring: &Wiring, motion: &Motion) -> Option<(usize, bool)> {
    let wire = wiring.wires.iter().position(|wire| {
        let instances = &wiring.node(Party::Service(wire.service)).instances;
        wire.target == motion.target && instances.contains(&motion.instance)
    })?;
    let arrows = wiring.flow.arrows.iter().enumerate();
    let of_wire = arrows.filter(|(_, arrow)| arrow.wires.contains(&wire));
    let ways = of_wire.map(|(index, arrow)| {
        (
            index,
            matches!(arrow.kind, ArrowKind::Delivery | ArrowKind::Answer) != motion.is_inward,
        )
    });
    let is_of_other_input = |index: usize| {
        let arrow = &wiring.flow.arrows[index];
        matches!(wiring.flow.line(arrow.from), CardLine::Input(line) if Some(line.input) != motion.input)
    };
    ways.min_by_key(|(index, is_backwards)| (*is_backwards, is_of_other_input(*index)))
}
