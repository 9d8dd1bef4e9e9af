//! The states of a queue's messages: waiting, held by a consumer, gone.

use super::entry_state::EntryState;
use super::{BarKind, TimelineContext, blocks};
use crate::app::run_view::ViewContext;
use crate::app::run_view::blocks::StepKind;
use crate::base::fact::EventId;
use crate::base::texts;
use crate::engine::simulation::trace::{Event, EventKind, RecordChange, StepOutcome};
use crate::export::columns::BREAK_MIN;
use crate::judge::journey::{Entry, HopKind, ItemId};
use crate::model::program::Relation;
use std::collections::BTreeMap;

#[derive(Clone, Copy, PartialEq, Eq)]
enum Phase {
    Waiting,
    Held,
    Acknowledged,
    /// It has no attempt left, and its queue keeps it.
    Kept,
    Gone,
}

/// For each message the events at which its phase changes.
pub(super) struct Phases(BTreeMap<u64, Vec<(EventId, Phase)>>);

impl Phases {
    pub fn of(context: &TimelineContext<'_>, queue: u16) -> Phases {
        let mut all: BTreeMap<u64, Vec<(EventId, Phase)>> = BTreeMap::new();
        for (event, id) in context.drawn().iter().zip(0..) {
            let written = context.journeys.hops_of(id).iter();
            for hop in written.filter(|hop| hop.kind == HopKind::Write && hop.entry.relation == Relation::Queue(queue))
            {
                all.entry(hop.entry.identity)
                    .or_insert_with(|| vec![(id, Phase::Waiting)]);
            }
            let Some((_, message)) = event.kind.message().filter(|(own, _)| *own == queue) else {
                continue;
            };
            if let Some(phase) = phase(context, queue, event) {
                all.entry(u64::from(message)).or_default().push((id, phase));
            }
        }
        Phases(all)
    }

    pub fn identities(&self) -> impl Iterator<Item = u64> {
        self.0.keys().copied()
    }

    pub fn states(&self, context: &TimelineContext<'_>, queue: u16, identity: u64) -> Vec<EntryState> {
        let phases = self.0.get(&identity).map_or(&[][..], Vec::as_slice);
        let (language, events) = (context.language, &context.run.trace.events);
        let relation = Relation::Queue(queue);
        let copy = context.journeys.copy_number(Entry { relation, identity });
        let last = context.run.trace.last.queue(queue);
        let is_left =
            context.run.columns.cut == 0 && last.present().any(|message| u64::from(message.number) == identity);
        let mut states: Vec<EntryState> = Vec::new();
        for (index, &(id, phase)) in phases.iter().enumerate() {
            let event = &events[id as usize];
            let waiting = || match copy {
                1 => texts::message_waiting(language).to_owned(),
                _ => texts::message_copy(language, &copy),
            };
            let bar = match phase {
                Phase::Waiting => Some((BarKind::Present, waiting())),
                Phase::Held => Some((BarKind::Held, held(context, event, copy))),
                // Other groups still have to read it, or the acknowledgement had no effect.
                Phase::Acknowledged if is_left || index + 1 < phases.len() => Some((BarKind::Present, waiting())),
                Phase::Kept => Some((BarKind::Present, texts::sign_given_up(language).to_owned())),
                Phase::Acknowledged | Phase::Gone => None,
            };
            let columns = &context.run.columns;
            let mut position = match (phase, &event.kind) {
                (Phase::Held, _) => blocks::first_step(context, id).map_or(columns.before(id), |step| {
                    // Like the bar of its step, it begins at the left edge of a break.
                    (columns.sent(step, &events[step as usize]) & !1).max(columns.before(id))
                }),
                (Phase::Acknowledged, EventKind::Step { .. }) => columns.after(Some(id)),
                _ => columns.middle(id),
            };
            // A message that is delivered at once has no time to wait.
            let is_at_once = |waited: &mut EntryState| {
                let at = waited.event.map(|event| events[event as usize].at);
                phase == Phase::Held
                    && phases[index - 1].1 == Phase::Waiting
                    && at.is_some_and(|at| event.at - at < BREAK_MIN)
            };
            let is_revealed = !context.session.hides_future() || !context.head.is_before(id);
            let mut made_by = None;
            if let Some(waited) = states.pop_if(|waited| is_revealed && is_at_once(waited)) {
                (position, made_by) = (waited.position, waited.event);
            }
            states.push(EntryState {
                event: Some(id),
                made_by,
                position,
                bar,
            });
        }
        states
    }
}

fn held(context: &TimelineContext<'_>, delivery: &Event, copy: usize) -> String {
    let who = delivery
        .instance
        .map(|instance| context.program.instance_name(instance))
        .unwrap_or_default();
    match delivery.kind {
        EventKind::Delivery {
            deliveries: number @ 2..,
            ..
        } => texts::message_held_again(context.language, &number, &who),
        _ if copy > 1 => texts::message_copy(context.language, &copy),
        _ => texts::message_held(context.language, &who),
    }
}

/// The phase that an event about a message begins.
fn phase(context: &TimelineContext<'_>, queue: u16, event: &Event) -> Option<Phase> {
    Some(match &event.kind {
        EventKind::Delivery { .. } if context.program.queues[usize::from(queue)].rules.at_most_once => Phase::Gone,
        EventKind::Delivery { .. } => Phase::Held,
        EventKind::Step {
            line,
            outcome: StepOutcome::Ok | StepOutcome::Rows(_) | StepOutcome::ReplyLost { .. },
            ..
        } => match context.steps.on_line(*line) {
            StepKind::Ack => Phase::Acknowledged,
            StepKind::Nack => Phase::Waiting,
            _ => return None,
        },
        EventKind::Acknowledged { .. } => Phase::Acknowledged,
        EventKind::Record {
            change: RecordChange::AutoCommitted { .. },
            ..
        } => Phase::Acknowledged,
        EventKind::Record { .. } => Phase::Gone,
        EventKind::LeaseEnded { .. } | EventKind::Returned { .. } => Phase::Waiting,
        EventKind::Exhausted {
            message, dead: None, ..
        } => {
            let mut dead = context.run.trace.last.queue(queue).dead();
            match dead.any(|dead| dead.number == *message) {
                true => Phase::Kept,
                false => Phase::Gone,
            }
        }
        EventKind::Exhausted { .. }
        | EventKind::Expired { .. }
        | EventKind::Overflowed { .. }
        | EventKind::Dropped { .. } => Phase::Gone,
        _ => return None,
    })
}

/// The item whose message waited longest for its first delivery. It stands for a run that has no decisive event.
pub(super) fn longest_wait(context: &ViewContext<'_>) -> Option<ItemId> {
    let events = context.drawn();
    let waits = events.iter().zip(0..).filter_map(|(event, id)| {
        let is_first = matches!(event.kind, EventKind::Delivery { deliveries: 1, .. });
        let published = events.get(event.cause.filter(|_| is_first)? as usize)?;
        Some((event.at - published.at, id))
    });
    let (_, delivery) = waits.filter(|(wait, _)| *wait >= BREAK_MIN).max()?;
    context.journeys().of_event(delivery).first().copied()
}
