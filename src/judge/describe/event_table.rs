//! The table of the kinds of events: the class, sign, short name and place that every view gives an event.

use crate::base::texts::{self, Language};
use crate::engine::simulation::trace::{ClientChange, EventKind, RecordChange};
use crate::model::program::Destination;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum BlockClass {
    Ok,
    /// A step that changes something for good: commit, publish, call, ack.
    Effect,
    Error,
    /// Request or reply lost, or the party did not answer.
    Lost,
    /// Its process had crashed when the effect came.
    Orphan,
    /// A message or change reached the lane.
    Delivery,
    /// Crash, restart, exit, pause, down.
    Fault,
    /// Done by a party itself: a lease ends, a message returns.
    Party,
    /// Idle polls and the like.
    Quiet,
    /// A fault prevented it.
    Prevented,
}

impl BlockClass {
    pub fn slug(self) -> &'static str {
        match self {
            BlockClass::Ok => "ok",
            BlockClass::Effect => "effect",
            BlockClass::Error => "error",
            BlockClass::Lost => "lost",
            BlockClass::Orphan => "orphan",
            BlockClass::Delivery => "delivery",
            BlockClass::Fault => "fault",
            BlockClass::Party => "party",
            BlockClass::Quiet => "quiet",
            BlockClass::Prevented => "prevented",
        }
    }
}

/// Where the timeline shows an event.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EventPlace {
    /// A column in the lane of its process.
    Process,
    /// A column in the lane of this queue.
    Queue(u16),
    /// No column: it is the edge of a span, or another event shows it.
    Nowhere,
}

type EventName = fn(Language) -> &'static str;

/// One row of the table. Steps have no name here: they are called as in the scenario.
pub struct EventRow {
    /// The outcome of a step can replace it.
    pub class: BlockClass,
    pub name: EventName,
    pub place: EventPlace,
}

/// The row of a kind of event. A new kind needs its row here, and a sentence in [`event`](super::event()).
#[rustfmt::skip]
pub fn event_row(kind: &EventKind) -> EventRow {
    use BlockClass::{Delivery, Error, Fault, Lost, Party, Quiet};
    use EventPlace::{Nowhere, Process, Queue};
    let nameless: EventName = |_| "";
    let row = |class, name: EventName, place| EventRow { class, name, place };
    match *kind {
        EventKind::Step { .. } | EventKind::Buffered { .. } => row(BlockClass::Ok, nameless, Process),
        EventKind::GaveUp { .. } => row(Error, nameless, Process),
        // The receiver's first step shows a delivery.
        EventKind::Delivery { .. } => row(Delivery, nameless, Nowhere),
        EventKind::Followed { .. } => row(Delivery, texts::block_reads, Process),
        EventKind::RequestRefused { .. } => row(Error, texts::block_request, Process),
        EventKind::PassFailed { .. } => row(Error, texts::block_fails, Process),
        EventKind::Start => row(Party, texts::block_starts, Process),
        EventKind::Restart => row(Fault, texts::block_restarts, Process),
        EventKind::Exit { .. } => row(Fault, texts::block_exits, Process),
        EventKind::Disconnected { .. } => row(Fault, texts::block_disconnected, Process),
        EventKind::Client { change, .. } => match change {
            ClientChange::WillRepeat => row(Party, texts::block_client_repeats, Process),
            ClientChange::BufferLost => row(Lost, texts::block_buffer_lost, Process),
            ClientChange::TransactionTimedOut => row(Lost, texts::block_transaction_timed_out, Process),
        },
        // Its name has the length of the lease, which only the run knows.
        EventKind::LeaseEnded { queue, .. } => row(Party, nameless, Queue(queue)),
        EventKind::Returned { queue, .. } => row(Party, texts::refusal_returned, Queue(queue)),
        EventKind::Exhausted { queue, .. } => row(Party, texts::refusal_exhausted, Queue(queue)),
        EventKind::Expired { queue, .. } => row(Party, texts::refusal_expired, Queue(queue)),
        EventKind::Overflowed { queue, .. } => row(Party, texts::refusal_overflowed, Queue(queue)),
        EventKind::Dropped { queue, .. } => row(Party, texts::refusal_dropped, Queue(queue)),
        EventKind::Discarded { destination: Destination::Queue(queue), .. } => row(Party, texts::refusal_dropped, Queue(queue)),
        // A message that no queue takes has no lane: it ends at its publish.
        EventKind::Discarded { .. } => row(Party, texts::refusal_dropped, Nowhere),
        EventKind::Record { queue, change, .. } => match change {
            RecordChange::AutoCommitted { .. } => row(Party, texts::block_auto_commit, Queue(queue)),
            RecordChange::Skipped { .. } => row(Party, texts::block_record_skipped, Queue(queue)),
            RecordChange::Aborted => row(Party, texts::block_record_aborted, Queue(queue)),
        },
        EventKind::Copied { queue, .. } => row(Party, texts::block_copied, Queue(queue)),
        EventKind::HeldBack { queue, .. } => row(Party, texts::block_held_back, Queue(queue)),
        EventKind::Rebalanced { queue, .. } => row(Party, texts::block_rebalance, Queue(queue)),
        EventKind::Acknowledged { queue, .. } => row(Party, texts::message_acknowledged, Queue(queue)),
        EventKind::Due { queue, .. } => row(Party, texts::block_due, Queue(queue)),
        EventKind::Crash { .. } | EventKind::StopRequested { .. } | EventKind::Pause { .. } | EventKind::Resume
        | EventKind::Down { .. } | EventKind::Up { .. } | EventKind::Cut { .. } | EventKind::Healed => row(Fault, nameless, Nowhere),
        EventKind::Idle { .. } => row(Quiet, nameless, Nowhere),
    }
}
