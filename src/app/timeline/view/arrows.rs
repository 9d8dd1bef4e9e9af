//! Arrows between steps and their rows, messages and calls, and the refusals at their ends.

use super::{ArrowKind, LaneArrow, LaneNote, TimelineContext, blocks, rows};
use crate::app::core::lanes::LaneOwner;
use crate::app::run_view::items::ItemTag;
use crate::base::fact::EventId;
use crate::base::texts;
use crate::engine::simulation::trace::EventKind;
use crate::judge::journey::{Hop, HopKind};
use crate::model::program::Relation;

/// Arrows of one step at most: they lie on top of each other.
const PER_STEP: usize = 4;

pub(super) fn arrows(context: &TimelineContext<'_>) -> Vec<LaneArrow> {
    let events = 0..context.drawn().len() as EventId; // a trace numbers its events with 32 bits
    let is_followed = |hop: &&Hop| context.follows(context.journeys.of_entry_at(hop.entry, Some(hop.event)));
    let hops = events.flat_map(|event| {
        context
            .journeys
            .hops_of(event)
            .iter()
            .filter(is_followed)
            .take(PER_STEP)
    });
    hops.filter_map(|hop| arrow(context, hop)).collect()
}

fn arrow(context: &TimelineContext<'_>, hop: &Hop) -> Option<LaneArrow> {
    let event = &context.run.trace.events[hop.event as usize];
    let kind = match hop.kind {
        HopKind::Read => ArrowKind::Read,
        HopKind::Refused => ArrowKind::Refused,
        HopKind::Write if is_at_once(context, hop) => ArrowKind::Write,
        HopKind::Write | HopKind::Answer => return None,
    };
    let step = match event.kind {
        EventKind::Delivery { .. } => blocks::first_step(context, hop.event)?,
        _ => hop.event,
    };
    let process = context.lane(LaneOwner::Instance(event.instance?))?;
    (blocks::lane(context, event) == Some(process)).then_some(())?;
    Some(LaneArrow {
        kind,
        event: step,
        column: context.run.columns.column(step)?,
        process,
        store: context.lane(LaneOwner::of(hop.entry.relation))?,
        entry: hop.entry.identity,
        item: ItemTag::of(context.journeys.of_entry_at(hop.entry, Some(hop.event))),
    })
}

/// A write within a transaction has no arrow: its dashed row begins under it.
fn is_at_once(context: &TimelineContext<'_>, hop: &Hop) -> bool {
    let mut facts = context.run.trace.last.facts(hop.entry.relation).iter();
    !matches!(hop.entry.relation, Relation::Table { .. })
        || !rows::is_commit(context, hop.event) && facts.any(|fact| fact.stamp.event == hop.event)
}

/// The refusals on the lane of a store.
pub(super) fn notes(context: &TimelineContext<'_>, arrows: &[LaneArrow], lane: usize) -> Vec<LaneNote> {
    let refused = arrows
        .iter()
        .filter(|arrow| arrow.kind == ArrowKind::Refused && arrow.store == lane);
    let note = |arrow: &LaneArrow| LaneNote {
        event: arrow.event,
        column: arrow.column,
        entry: arrow.entry,
        text: texts::refusal_already_there(context.language).to_owned(),
    };
    refused.map(note).collect()
}
