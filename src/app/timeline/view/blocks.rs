//! Blocks: one for each event that has a column, with its words.

use super::{BlockForm, StepBlock, TimelineContext, TransactionStep, transactions};
use crate::app::core::lanes::LaneOwner;
use crate::app::core::play_head::step_line;
use crate::app::run_view::blocks::{BlockClass, StepKind, block_class, step_name, step_words};
use crate::app::run_view::items::ItemTag;
use crate::base::fact::EventId;
use crate::base::short_names::abridged;
use crate::base::texts::{self, rough_duration};
use crate::engine::simulation::trace::{Event, EventKind, StepOutcome};
use crate::export::columns::{BREAK_MIN, HalfColumns, TimelineColumns};
use crate::judge::describe;
use crate::judge::describe::event_table::{EventPlace, event_row};
use crate::judge::excerpt::step_of;
use crate::judge::journey::{Entry, HopKind, Journeys};
use crate::model::program::{FaultKind, Request};
use std::mem::discriminant;

/// Characters of a row's value in the second line of its step.
const DETAIL_MAX: usize = 16;
/// Characters of a line of a step. A longer one would not fit a phone.
const LINE_MAX: usize = 26;

/// The blocks of each lane, from left to right.
pub(super) fn blocks(context: &TimelineContext<'_>) -> Vec<Vec<StepBlock>> {
    let mut lanes: Vec<Vec<StepBlock>> = vec![Vec::new(); context.lanes.len()];
    let (events, undisturbed) = (&context.run.trace.events, &context.loaded.undisturbed.events);
    let has_crash = context.faults.iter().any(|fault| fault.kind() == FaultKind::Crash);
    for (column, index) in context.run.columns.iter().zip(0..) {
        let (id, event) = match (column.event, column.prevented) {
            (Some(id), _) => (id, &events[id as usize]),
            (None, Some(id)) => (id, &undisturbed[id as usize]),
            (None, None) => continue,
        };
        let Some(own) = lane(context, event).map(|lane| &mut lanes[lane]) else {
            continue;
        };
        let mut block = match column.event {
            Some(_) => happened(context, id, event, index),
            None => {
                let last = own.last().filter(|last| last.class != BlockClass::Prevented);
                let other = last.and_then(|last| other_path(context, last.event, event));
                prevented(context, id, other.as_ref().unwrap_or(event), index)
            }
        };
        if block.form == BlockForm::Long && column.event.is_some() {
            make_way(own, &mut block, has_crash);
        }
        let journeys = match (column.event, &context.loaded.large) {
            (None, Some(large)) => large.run().journeys,
            _ => context.journeys,
        };
        if let Some(name) =
            other_item(context, journeys, id).filter(|_| block.form != BlockForm::Plain && !block.has_outcome)
        {
            block.detail = name;
        }
        (block.label, block.detail) = (abridged(&block.label, LINE_MAX), abridged(&block.detail, LINE_MAX));
        own.push(block);
    }
    lanes
}

/// The name of the item of a step that an excerpt shows although it follows another item.
fn other_item(context: &TimelineContext<'_>, journeys: &Journeys, event: EventId) -> Option<String> {
    let followed = &context.loaded.excerpt()?.items;
    let [item] = *journeys.of_event(event) else { return None };
    (!followed.contains(&journeys.identity(item))).then(|| journeys.spelled_key(item, context.language))
}

/// The step that a crash after the event `last` has prevented, if an earlier fault had led the process away from the `usual` one.
fn other_path(context: &TimelineContext<'_>, last: EventId, usual: &Event) -> Option<Event> {
    if context.faults.len() < 2 {
        return None;
    }
    let trace = &context.run.trace;
    let own = trace.events[last as usize..]
        .iter()
        .filter(|event| event.instance == usual.instance);
    let is_crash = |event: &&Event| matches!(event.kind, EventKind::Crash { .. });
    let crash = own.take(2).find(is_crash)?;
    let mut other = usual.clone();
    let EventKind::Step { step, line, visit, .. } = &mut other.kind else {
        return None;
    };
    let next = trace.next_step(crash.cause?).filter(|next| next != step)?;
    let mut requests = context.program.service_of(usual.instance?)?.requests();
    (*step, *line, _) = requests.find(|(own, ..)| *own == next)?;
    *visit = 1;
    Some(other)
}

/// Clears the way of a bar from its request to its effect. A process that waits for the answer misses no step, so the bar takes the
/// room of the prevented ones. In a run with a crash they stay for their dots, and the step is a box.
fn make_way(earlier: &mut [StepBlock], bar: &mut StepBlock, has_crash: bool) {
    let from = bar.from;
    let between = earlier.iter_mut().rev();
    let between = between.take_while(|other| 2 * other.column as HalfColumns >= from);
    for other in between.filter(|other| other.class == BlockClass::Prevented) {
        match has_crash || bar.class == BlockClass::Orphan {
            true => bar.form = BlockForm::Boxed,
            false => other.form = BlockForm::Absent,
        }
    }
}

fn calls_service(context: &TimelineContext<'_>, event: &Event) -> bool {
    let EventKind::Step { step, line, .. } = event.kind else {
        return false;
    };
    let service = event.instance.and_then(|own| context.program.service_of(own));
    let request = service.and_then(|service| service.request(step, line));
    matches!(request, Some(Request::CallService { .. }))
}

/// Lane and column of the first step of the handler that a call has started.
fn handler(context: &TimelineContext<'_>, call: EventId) -> Option<(usize, u32)> {
    let mut passes = context.run.trace.history().passes.iter();
    let pass = passes.find(|pass| pass.call == Some(call))?;
    let column = context.run.columns.column(*pass.steps.first()?)?;
    Some((context.lane(LaneOwner::Instance(pass.instance))?, column))
}

/// A block with the name of its event, as it is in any run.
fn bare(
    context: &TimelineContext<'_>,
    columns: &TimelineColumns,
    (id, event): (EventId, &Event),
    column: u32,
) -> StepBlock {
    let edge = 2 * column as HalfColumns; // bounded by COLUMNS_MAX
    // The event of a call to a service is its end, so its bar spans the handler.
    let is_long = is_slow(event) || calls_service(context, event);
    let is_late = event.replied_at.is_some_and(|replied| replied - event.at >= BREAK_MIN);
    let (label, detail) = words(context, event);
    let from = if is_long {
        columns.sent(id, event).min(edge)
    } else {
        edge
    };
    let form = match event.kind {
        _ if from < edge => BlockForm::Long,
        EventKind::Step { line, .. } => match context.steps.on_line(line) {
            StepKind::Begin | StepKind::Commit | StepKind::Rollback if detail.is_empty() => BlockForm::Plain,
            _ => BlockForm::Boxed,
        },
        EventKind::Start | EventKind::Restart => BlockForm::Minor,
        _ => BlockForm::Boxed,
    };
    StepBlock {
        event: id,
        column,
        step: step_line(event).filter(|_| context.session.controls().moves_steps),
        from,
        to: if is_late { columns.replied(id, event) } else { edge + 2 },
        label,
        detail,
        has_outcome: false,
        class: BlockClass::Prevented,
        form,
        title: String::new(),
        transaction: TransactionStep::Other,
        is_undone: false,
        is_breach: false,
        entry: event.kind.message().map(|(_, message)| u64::from(message)),
        handler: None,
        item: ItemTag::default(),
    }
}

fn words(context: &TimelineContext<'_>, event: &Event) -> (String, String) {
    let language = context.language;
    let name = (event_row(&event.kind).name)(language);
    let (label, detail) = step_words(context, event).unwrap_or(match event.kind {
        EventKind::Restart => (name, texts::block_memory_empty(language)),
        EventKind::RequestRefused { .. } => (name, texts::block_refused(language)),
        // The story has the real length. This keeps the room for it where the lease did not end.
        EventKind::LeaseEnded { .. } => return (texts::refusal_lease_ended(language, &"000 s"), String::new()),
        _ => (name, ""),
    });
    (label.to_owned(), detail.to_owned())
}

fn happened(context: &TimelineContext<'_>, id: EventId, event: &Event, column: u32) -> StepBlock {
    let mut block = StepBlock {
        class: block_class(&context.steps, event),
        transaction: transactions::step(&context.steps, event),
        handler: calls_service(context, event).then(|| handler(context, id)).flatten(),
        item: ItemTag::of(context.journeys.of_event(id)),
        is_breach: context.followed.is_some() && context.breaking_steps.contains(&id),
        ..bare(context, &context.run.columns, (id, event), column)
    };
    let is_taken = context
        .journeys
        .hops_of(id)
        .iter()
        .any(|hop| hop.kind == HopKind::Refused);
    let name_in_full =
        |block: &mut StepBlock| block.label = format!("{} {}", block.label, block.detail).trim_end().to_owned();
    match (context.story().refusal(id), &event.kind) {
        (Some(words), _) if event.instance.is_none() || !is_step(event) => block.label = words,
        (Some(words), _) => {
            if block.form == BlockForm::Long || is_taken && block.class == BlockClass::Error {
                name_in_full(&mut block);
            }
            block.detail = match (is_taken, block.class) {
                (true, BlockClass::Error) => texts::block_refused(context.language).to_owned(),
                (true, BlockClass::Ok | BlockClass::Effect) => texts::block_skipped(context.language).to_owned(),
                _ => words,
            };
            block.has_outcome = true;
            if block.form == BlockForm::Plain {
                block.form = BlockForm::Boxed;
            }
        }
        (None, _) if block.form == BlockForm::Long && is_slow(event) => {
            name_in_full(&mut block);
            let time = rough_duration(event.at - event.sent_at, context.language);
            block.detail = match context.run.trace.request(id) {
                Some(Request::Sql { .. }) => texts::block_waits(context.language, &time),
                _ => texts::block_takes(context.language, &time),
            };
        }
        (None, EventKind::PassFailed { .. }) => {
            let cause = event.cause.and_then(|cause| context.story().refusal(cause));
            block.form = cause.map_or(block.form, |_| BlockForm::Minor);
        }
        (None, _) => block.detail = subject(context, id, event).unwrap_or(block.detail),
    }
    if !matches!(block.class, BlockClass::Ok | BlockClass::Effect) {
        block.title = context.story().sentence(id).to_string();
    }
    block
}

fn is_slow(event: &Event) -> bool {
    event.at - event.sent_at >= BREAK_MIN
}

fn is_step(event: &Event) -> bool {
    matches!(event.kind, EventKind::Step { .. } | EventKind::GaveUp { .. })
}

/// The second line of a step, where its message or row says more than the rest of its name.
fn subject(context: &TimelineContext<'_>, id: EventId, event: &Event) -> Option<String> {
    let (journeys, language) = (context.journeys, context.language);
    let hop = journeys.hops_of(id).first();
    match &event.kind {
        EventKind::Followed { .. } => Some(journeys.spelled_entry(hop?.entry, language)),
        EventKind::Buffered { .. } => Some(texts::block_buffered(language).to_owned()),
        EventKind::Step {
            outcome: StepOutcome::Rows(0),
            ..
        } => Some(texts::block_no_row(language).to_owned()),
        EventKind::Step {
            line, message, step, ..
        } => match (context.steps.on_line(*line), message) {
            (StepKind::Ack, _) if context.followed.as_ref().map_or(journeys.items().len(), Vec::len) < 2 => None,
            (StepKind::Publish | StepKind::Ack, Some((queue, number))) => {
                Some(journeys.spelled_entry(Entry::message(*queue, *number), language))
            }
            (StepKind::Other, None) if !step_name(context, event, *step).contains('-') => {
                let entry = hop.filter(|hop| hop.kind == HopKind::Write)?.entry;
                let detail = journeys.detail(entry, journeys.row(entry, Some(id))?, language);
                // A long value would widen the column; its row shows it.
                (detail.chars().count() <= DETAIL_MAX).then_some(detail)
            }
            _ => None,
        },
        _ => None,
    }
}

/// An event of the run without faults that did not happen at its place.
fn prevented(context: &TimelineContext<'_>, id: EventId, event: &Event, column: u32) -> StepBlock {
    let mut block = StepBlock {
        event: context.run.columns.event_before(2 * column as HalfColumns).unwrap_or(0),
        ..bare(context, &context.loaded.undisturbed.columns, (id, event), column)
    };
    let (EventKind::Step { step, visit, line, .. } | EventKind::Buffered { step, visit, line }) = event.kind else {
        return StepBlock {
            form: BlockForm::Absent,
            ..block
        };
    };
    let is_same = |other: &&Event| {
        // In an excerpt, the visits for other items shift the numbers.
        let is_for_same_item = context.followed.is_some() && other.at >= event.at;
        step_of(other).is_some_and(|found| {
            other.instance == event.instance && found.step == step && (found.visit == visit || is_for_same_item)
        }) && discriminant(&other.kind) == discriminant(&event.kind)
    };
    // A second copy or another order is the broker's doing, and prevents no step of the process.
    let is_struck = |marker: usize| {
        !FaultKind::BY_NAME.contains(&context.faults[marker].kind())
            && context.loaded.instance_of(marker) == event.instance
    };
    let shown = (0..)
        .zip(context.drawn())
        .filter(|(id, _)| context.run.columns.shows(*id));
    let elsewhere = shown
        .map(|(_, other)| other)
        .find(is_same)
        .filter(|_| !(0..context.faults.len()).any(is_struck));
    block.form = match (elsewhere, block.form) {
        (Some(other), _) if other.at > event.at => {
            block.detail = texts::block_later(context.language).to_owned();
            BlockForm::Postponed
        }
        (Some(_), _) => BlockForm::Moved,
        (None, BlockForm::Long) => BlockForm::Long,
        (None, _) => BlockForm::Boxed,
    };
    let name = describe::step(step_name(context, event, step), visit, context.language);
    block.title = texts::prevented(context.language, &name);
    if matches!(context.steps.on_line(line), StepKind::Commit | StepKind::Rollback) {
        block.transaction = TransactionStep::Rollback;
    }
    block
}

/// The lane an event belongs to: its process's, or its queue's.
pub(super) fn lane(context: &TimelineContext<'_>, event: &Event) -> Option<usize> {
    match event_row(&event.kind).place {
        EventPlace::Queue(queue) => context.lane(LaneOwner::Queue(queue)),
        _ => context.lane(LaneOwner::Instance(event.instance?)),
    }
}

/// Events in which the first step after a delivery is searched: a busy receiver may begin much later.
const DELAY_MAX: usize = 500;

/// The step with which a receiver begins the work on a delivery.
pub(super) fn first_step(context: &TimelineContext<'_>, delivery: EventId) -> Option<EventId> {
    let events = context.drawn();
    let receiver = events.get(delivery as usize)?.instance;
    let mut later = events.iter().zip(0..).skip(delivery as usize + 1).take(DELAY_MAX);
    let (_, step) = later.find(|(event, _)| event.cause == Some(delivery) && event.instance == receiver)?;
    context.run.columns.column(step).map(|_| step)
}
