//! Blocks: one for each event that has a column, and the arrows between lanes.

use super::bars::MessageRows;
use super::{Arrow, ArrowKind, Block, TransactionStep, arrow, transactions};
use crate::app::core::lanes::LaneOwner;
use crate::app::run_view::ViewContext;
use crate::app::run_view::blocks::{BlockClass, StepKind, StepKinds, block_texts};
use crate::columns::HalfColumns;
use crate::describe;
use crate::fact::EventId;
use crate::program::{Destination, Relation, StepId};
use crate::simulation::trace::{Event, EventKind, StepOutcome};
use crate::texts;

pub(super) fn blocks(
    context: &ViewContext<'_>,
    kinds: &StepKinds,
    rows: &MessageRows,
    arrows: &mut Vec<Arrow>,
) -> Vec<Vec<Block>> {
    let mut lanes: Vec<Vec<Block>> = vec![Vec::new(); context.lanes.len()];
    for (id, event) in context.drawn().iter().enumerate() {
        // A trace numbers its events with 32 bits.
        let id = id as EventId;
        let Some(lane) = lane(context, event) else { continue };
        let columns = &context.run.columns;
        let row = event.kind.message().and_then(|message| rows.get(&message)).copied();
        if let Some(row) = row {
            connect(context, kinds, (id, event), (lane, row), arrows);
        }
        let Some(column) = columns.column(id) else { continue };
        let (label, detail, class) = block_texts(context, kinds, event);
        let Some(blocks) = lanes.get_mut(lane) else { continue };
        blocks.push(Block {
            event: id,
            column,
            from: columns.sent(id, event),
            to: columns.replied(id, event),
            label,
            detail,
            class,
            title: context.explain(event),
            at_head: context.is_at_head(id),
            transaction: transactions::step(kinds, event),
            is_undone: false,
            row: row.filter(|_| event.instance.is_none()).unwrap_or(0),
        });
    }
    calls(context, arrows);
    prevented(context, kinds, &mut lanes);
    lanes
}

/// Steps of the run without faults that did not happen at their place.
fn prevented(context: &ViewContext<'_>, kinds: &StepKinds, lanes: &mut [Vec<Block>]) {
    let undisturbed = &context.loaded.undisturbed;
    for (column, index) in context.run.columns.iter().zip(0..) {
        let event = column.prevented.and_then(|id| undisturbed.events.get(id as usize));
        let Some((event, instance)) = event.and_then(|event| Some((event, event.instance?))) else {
            continue;
        };
        let EventKind::Step { step, visit, line, .. } = event.kind else {
            continue;
        };
        let name = context.program.step_name(StepId { instance, step, visit });
        let (Some(name), Some(lane)) = (name, lane(context, event)) else {
            continue;
        };
        let (label, detail) = name.step.split_once('-').unwrap_or((&name.step, ""));
        let at = 2 * index as HalfColumns; // bounded by COLUMNS_MAX
        let blocks = &mut lanes[lane];
        let place = blocks.partition_point(|block| block.column < index);
        let block = Block {
            event: context.run.columns.event_before(at).unwrap_or(0),
            column: index,
            from: at,
            to: at + 2,
            label: label.to_owned(),
            detail: detail.to_owned(),
            class: BlockClass::Prevented,
            title: texts::prevented(
                context.language,
                &describe::step(&name.step, name.visit, context.language),
            ),
            at_head: false,
            transaction: match kinds.on_line(line) {
                StepKind::Commit | StepKind::Rollback => TransactionStep::Rollback,
                _ => TransactionStep::Other,
            },
            is_undone: false,
            row: 0,
        };
        blocks.insert(place, block);
    }
}

/// The lane an event belongs to: its process's, or its queue's.
fn lane(context: &ViewContext<'_>, event: &Event) -> Option<usize> {
    match event.kind {
        EventKind::LeaseEnded { queue, .. }
        | EventKind::Returned { queue, .. }
        | EventKind::Exhausted { queue, .. }
        | EventKind::Expired { queue, .. }
        | EventKind::Dropped { queue, .. }
        | EventKind::Discarded {
            destination: Destination::Queue(queue),
            ..
        }
        | EventKind::Acknowledged { queue, .. }
        | EventKind::Rebalanced { queue, .. }
        | EventKind::Due { queue, .. } => context.lane(LaneOwner::Queue(queue)),
        _ => context.lane(LaneOwner::Instance(event.instance?)),
    }
}

/// Events in which the first step after a delivery is searched: a busy receiver may begin much later.
const DELAY_MAX: usize = 500;

/// The step with which a receiver begins the work on a delivery.
fn first_step(context: &ViewContext<'_>, delivery: EventId) -> Option<HalfColumns> {
    let later = context
        .drawn()
        .iter()
        .zip(0..)
        .skip(delivery as usize + 1)
        .take(DELAY_MAX);
    let (_, step) = later.into_iter().find(|(event, _)| event.cause == Some(delivery))?;
    context.run.columns.column(step)?;
    Some(context.run.columns.middle(step))
}

fn connect(
    context: &ViewContext<'_>,
    kinds: &StepKinds,
    (id, event): (EventId, &Event),
    (lane, row): (usize, u32),
    arrows: &mut Vec<Arrow>,
) {
    match &event.kind {
        EventKind::Delivery { queue, .. } => {
            let queue = context.lane(LaneOwner::Queue(*queue));
            let first = first_step(context, id);
            arrows.extend(
                queue
                    .zip(first)
                    .map(|(queue, at)| arrow((queue, lane), at, ArrowKind::Delivery, row)),
            );
        }
        EventKind::Step {
            line,
            outcome,
            message: Some((queue, _)),
            ..
        } => {
            let happened = matches!(
                outcome,
                StepOutcome::Ok | StepOutcome::Rows(_) | StepOutcome::ReplyLost { .. }
            );
            // The commit of a transaction on a broker publishes too.
            if happened && matches!(kinds.on_line(*line), StepKind::Publish | StepKind::Commit) {
                let queue = context.lane(LaneOwner::Queue(*queue));
                arrows.extend(
                    queue.map(|queue| arrow((lane, queue), context.run.columns.middle(id), ArrowKind::Publish, row)),
                );
            }
        }
        _ => {}
    }
}

/// From each call to the outside party where it had an effect.
fn calls(context: &ViewContext<'_>, arrows: &mut Vec<Arrow>) {
    for (index, of) in context.lanes.iter().enumerate() {
        let LaneOwner::Outside(outside) = of else { continue };
        for fact in context.run.trace.last.facts(Relation::Outside(*outside)).iter() {
            let id = fact.stamp.event;
            let columns = &context.run.columns;
            let event = context.run.trace.events.get(id as usize);
            let caller = event.filter(|_| columns.column(id).is_some());
            if let Some(caller) = caller.and_then(|event| lane(context, event)) {
                arrows.push(arrow((caller, index), columns.middle(id), ArrowKind::Call, 0));
            }
        }
    }
}
