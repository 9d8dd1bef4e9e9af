//! The trace: the events of a run, immutable.

use crate::base::fact::EventId;
use crate::base::value::{Millis, Name};
pub use crate::engine::broker::RecordChange;
use crate::model::expression::Failure;
use crate::model::program::{Destination, Point, Side, StepId, StepName};
pub use crate::model::program::{InstanceId, Party};
use std::rc::Rc;

/// One thing that happened, at one instant.
#[derive(Clone, Debug, PartialEq)]
pub struct Event {
    pub at: Millis,
    /// Time at which the request of a step left its process. For all other events equal to `at`.
    pub sent_at: Millis,
    /// Time of the reply; none if it was lost, the process crashed, or the run ended.
    pub replied_at: Option<Millis>,
    /// The event that caused this one: the step before, the publish before a delivery, the crash before a restart.
    pub cause: Option<EventId>,
    /// The instance concerned; none for events of a party alone (a lease ends, a broker goes down).
    pub instance: Option<InstanceId>,
    pub kind: EventKind,
}

#[derive(Clone, Debug, PartialEq)]
pub enum EventKind {
    /// One request and its effect, also if it was lost or refused (see `outcome`).
    Step {
        /// Index into the service's step names.
        step: u16,
        visit: u32,
        line: u32,
        outcome: StepOutcome,
        /// The message that was published, acknowledged, rejected or extended: queue and number within the queue.
        message: Option<(u16, u32)>,
        /// Nobody waited for the answer any more: the sending process had crashed, or had given up.
        orphan: bool,
    },
    /// The client buffered an asynchronous publish. A `Step` with the same visit follows when it reaches the broker.
    Buffered {
        step: u16,
        visit: u32,
        line: u32,
    },
    /// The caller stopped waiting for the answer (`within`). If the party still completes the request, a `Step` with the same visit
    /// follows.
    GaveUp {
        step: u16,
        visit: u32,
        line: u32,
    },
    /// A message reached a receiver. `deliveries` includes this one; above 1 it is a redelivery.
    Delivery {
        queue: u16,
        message: u32,
        deliveries: u32,
    },
    /// A committed change reached a follower. `position` is that in the table's commit log, from 1.
    Followed {
        database: u16,
        table: u16,
        position: u32,
    },
    /// An `at` request found its process down. It is not repeated.
    RequestRefused {
        line: u32,
    },
    /// The process crashed, or was killed after its grace period. `fault` is the index of the fault line; none if its service went
    /// down.
    Crash {
        fault: Option<u16>,
        /// Time of the restart, if there is one.
        restart_at: Option<Millis>,
    },
    /// First start of a service that starts later than the run.
    Start,
    Restart,
    /// The process was asked to stop; it is killed at `until`.
    StopRequested {
        fault: u16,
        until: Millis,
    },
    Pause {
        fault: u16,
        until: Millis,
    },
    Resume,
    /// Clean stop, by the `exit` in `line` or after the last pass of a process that was asked to stop.
    Exit {
        line: Option<u32>,
        restart_at: Option<Millis>,
    },
    /// A pass ended with an unhandled error of the statement in `line`.
    PassFailed {
        line: u32,
        failure: Rc<Failure>,
    },
    /// Visibility timeout: the lease of a delivery ended, and the message is ready again.
    LeaseEnded {
        queue: u16,
        message: u32,
    },
    /// A connection-bound delivery returned: its connection ended or its pass failed.
    Returned {
        queue: u16,
        message: u32,
    },
    /// After the last attempt the message moved to the dead-letter queue `dead`, was dropped, or is kept.
    Exhausted {
        queue: u16,
        message: u32,
        dead: Option<u16>,
    },
    /// The message expired: it moved to the dead-letter queue `dead` or was dropped.
    Expired {
        queue: u16,
        message: u32,
        dead: Option<u16>,
    },
    /// A full queue removed its oldest message: it moved to the dead-letter queue `dead` or was dropped.
    Overflowed {
        queue: u16,
        message: u32,
        dead: Option<u16>,
    },
    /// `deliver again`: a message that is in flight is also ready.
    Copied {
        fault: u16,
        queue: u16,
        message: u32,
    },
    /// `reorder`: no receiver gets the message before `until`, and then it lets the next one pass.
    HeldBack {
        fault: u16,
        queue: u16,
        message: u32,
        until: Millis,
    },
    /// A publish was confirmed but not stored: a duplicate of `copy_of`, or its topic has no queue. Or a dead letter was dropped: its
    /// dead-letter queue is full (a queue without `copy_of`).
    Discarded {
        destination: Destination,
        copy_of: Option<u32>,
    },
    /// At-most-once delivery: the message is lost. Nobody listened, or the receiver that had it (`delivered`) has failed or ended.
    Dropped {
        queue: u16,
        message: u32,
        delivered: bool,
    },
    /// Rebalance: the partitions of a queue were assigned anew to the members of a consumer group.
    Rebalanced {
        queue: u16,
        group: u16,
        /// Handles of earlier generations are stale.
        generation: u32,
        members: u32,
    },
    /// A message in a partition was committed automatically, skipped or aborted.
    Record {
        queue: u16,
        message: u32,
        change: RecordChange,
    },
    /// Something happened between the client of an instance and a broker, without a step. The cause is the last step concerned.
    Client {
        broker: u16,
        change: ClientChange,
    },
    /// An acknowledgement took effect with its transaction.
    Acknowledged {
        queue: u16,
        message: u32,
    },
    /// The delay of a message ended; it is ready.
    Due {
        queue: u16,
        message: u32,
    },
    /// A database, broker or outside party does not answer until `until`.
    Down {
        fault: u16,
        party: Party,
        until: Millis,
    },
    Up {
        party: Party,
    },
    /// Network partition: two parties cannot reach each other until `until`.
    Cut {
        fault: u16,
        until: Millis,
    },
    Healed,
    /// A broker closed its connection with the instance.
    Disconnected {
        broker: u16,
        reason: DisconnectReason,
    },
    /// `polls` passes in a row found no work; the last ended at `until`.
    Idle {
        polls: u32,
        until: Millis,
    },
}

/// Why a broker closed a connection.
impl EventKind {
    /// Queue and number of the message that the event is about.
    pub fn message(&self) -> Option<(u16, u32)> {
        match self {
            EventKind::Step { message, .. } => *message,
            EventKind::Delivery { queue, message, .. }
            | EventKind::LeaseEnded { queue, message }
            | EventKind::Returned { queue, message }
            | EventKind::Exhausted { queue, message, .. }
            | EventKind::Expired { queue, message, .. }
            | EventKind::Overflowed { queue, message, .. }
            | EventKind::Copied { queue, message, .. }
            | EventKind::HeldBack { queue, message, .. }
            | EventKind::Dropped { queue, message, .. }
            | EventKind::Discarded {
                destination: Destination::Queue(queue),
                copy_of: Some(message),
            }
            | EventKind::Record { queue, message, .. }
            | EventKind::Acknowledged { queue, message }
            | EventKind::Due { queue, message } => Some((*queue, *message)),
            _ => None,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DisconnectReason {
    /// Missed heartbeats.
    Silence,
    /// Consumer timeout: a delivery was not acknowledged in time.
    NoAck,
    /// A request with a stale receipt handle.
    StaleHandle,
    /// A queue refused a message of a transaction, whose other parts took effect.
    PartialCommit,
}

/// See [`EventKind::Client`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ClientChange {
    /// A request has failed, and the client will send it again: another `Step` with the same visit follows.
    WillRepeat,
    /// The process crashed with a message in its send buffer.
    BufferLost,
    /// The broker aborted the client's transaction.
    TransactionTimedOut,
}

/// Result of a step, as the party saw it.
#[derive(Clone, Debug, PartialEq)]
pub enum StepOutcome {
    Ok,
    /// Rows returned or changed.
    Rows(u32),
    /// A broker holds the request until its transaction ends.
    Held,
    Failed(Rc<Failure>),
    /// The request never arrived.
    RequestLost {
        fault: u16,
    },
    /// The request took effect; the reply never arrived.
    ReplyLost {
        fault: u16,
    },
}

/// A place between two steps of an instance where a crash can fall.
#[derive(Clone, Debug, PartialEq)]
pub struct CrashPoint {
    /// Named *after* the previous step; *before* only for the first step of a pass.
    pub point: Point,
    /// The next step of the same pass and its visit, if there was one.
    pub next: Option<(Name, u32)>,
    pub instance: InstanceId,
    pub at: Millis,
    /// The last event before the crash point; none at the start of the run.
    pub after: Option<EventId>,
    /// Source line of the step in `point`.
    pub line: u32,
}

impl CrashPoint {
    /// The other name of the same crash point: `before` the next step.
    pub fn also(&self) -> Option<Point> {
        let (step, visit) = self.next.as_ref()?;
        let step = StepName {
            step: step.clone(),
            visit: *visit,
            ..self.point.step.clone()
        };
        Some(Point {
            side: Side::Before,
            step,
        })
    }
}

/// A counted visit of a step, as a target for fault injection.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct StepOccurrence {
    pub step: StepId,
    pub injectable: Injectable,
    /// Target of the request, if there is one.
    pub party: Option<Party>,
}

/// Faults that can strike a visit.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Injectable {
    /// A request with a reply: all faults.
    Whole,
    /// No request (a sleep, waiting for a result): only a crash of the process.
    Local,
    /// A background lease renewal: faults of its request. The process does not wait for the reply.
    Renewal,
    /// A poll that found rows: only faults of the reply, because the visit counts from the reply on.
    Answer,
}

/// Why a run ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Ended {
    /// Quiescent: no work is left.
    Rest,
    /// The scenario's `until`.
    Until,
    /// Stopped at the limit of events and work, or because the run would repeat the same work for ever.
    Bound,
}

impl Ended {
    pub fn name(self) -> &'static str {
        match self {
            Ended::Rest => "rest",
            Ended::Until => "until",
            Ended::Bound => "bound",
        }
    }
}
