//! Arrows from each call of a service to the first step of its handler.

use super::grid::Grid;
use super::shape::TimelineWire;
use crate::app::timeline::view::{StepBlock, Timeline};

pub fn wires(timeline: &Timeline, grid: &Grid) -> Vec<TimelineWire> {
    let arrow = |lane: usize, call: &StepBlock| {
        let (callee, column) = call.handler.filter(|(callee, _)| *callee != lane)?;
        let step = timeline.lanes[callee]
            .blocks
            .iter()
            .find(|step| step.column == column)?;
        let slot = grid.slot(column).filter(|slot| !slot.is_folded)?;
        let target = slot.start.map_or(slot.own, |(_, start)| start);
        let edges = |lane| {
            let row = grid.row(target.line, lane)?;
            Some((row.top + row.content.0, row.top + row.content.0 + row.content.1))
        };
        let (caller, callee) = (edges(lane)?, edges(callee)?);
        let (from, to) = if caller < callee {
            (caller.1, callee.0)
        } else {
            (caller.0, callee.1)
        };
        let is_later = timeline.head.is_before(step.event);
        (!is_later || !timeline.head.hides_future).then(|| TimelineWire {
            class: if is_later { "arrow later" } else { "arrow" }.to_owned(),
            x: target.middle(),
            from,
            to,
            has_tip: true,
            item: call.item.clone(),
            ..TimelineWire::default()
        })
    };
    let lanes = timeline.lanes.iter().enumerate();
    let blocks = lanes.flat_map(|(index, lane)| lane.blocks.iter().map(move |block| (index, block)));
    blocks.filter_map(|(lane, block)| arrow(lane, block)).collect()
}
