//! State of processes, tasks and deliveries in the scheduler.

use super::super::protocol::{Answer, Payload};
use super::agenda::HandedDelivery;
use super::process::Process;
use crashpoint::base::value::Millis;
use std::collections::VecDeque;
use std::time::Instant;

pub(super) struct Instance {
    pub(super) service: usize,
    pub(super) number: u16,
    pub(super) life: u32,
    pub(super) paused_until: Millis,
    pub(super) process: Option<Process>,
    pub(super) visits: Vec<u32>,
    pub(super) idle_epoch: Vec<u64>,
    pub(super) repeated_failure: Option<(u16, u32)>,
}

pub(super) struct Task {
    pub(super) instance: usize,
    pub(super) trigger: u16,
    pub(super) state: TaskState,
    pub(super) live: bool,
    pub(super) begun: bool,
    pub(super) requests: u32,
    /// The next request, not sent yet.
    pub(super) wanted: Option<(u32, Payload)>,
    pub(super) sent: Option<SentRequest>,
    pub(super) answer: Option<Answer>,
    /// The messages of the current pass.
    pub(super) deliveries: Vec<(u16, u32)>,
    /// Offset of a follower.
    pub(super) position: Option<u32>,
    pub(super) is_waiting: bool,
    pub(super) fetched: VecDeque<Vec<HandedDelivery>>,
    pub(super) connection: u32,
    pub(super) pass: u32,
    pub(super) is_renewing: bool,
    /// Deliveries that the open broker transaction acknowledges or rejects; none without a transaction.
    pub(super) settles_at_commit: Option<Vec<(u16, u32)>>,
    /// The pass has returned its message to the queue, without a delay.
    pub(super) gave_back: bool,
    /// Number of passes in a row that did so.
    pub(super) setbacks: u32,
    /// A receiver begins no pass before this time.
    pub(super) rests_until: Millis,
    pub(super) caller: Option<u32>,
    /// Arguments of a called handler, until it starts.
    pub(super) arguments: Option<Vec<serde_json::Value>>,
    pub(super) wait: u32,
    pub(super) waits_since: Option<Instant>,
    pub(super) pid: Option<i32>,
    pub(super) began_in: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum TaskState {
    Ready,
    InFlight,
    Waiting,
    Answered,
    Idle,
    Orphan,
}

pub(super) struct SentRequest {
    pub(super) pc: u32,
    pub(super) step: u16,
    pub(super) visit: Option<u32>,
    pub(super) sent_at: Millis,
    pub(super) payload: Payload,
    /// The request has an additional delay.
    pub(super) late: bool,
    /// Number of the asynchronous publish.
    pub(super) buffered: Option<u32>,
    /// Result of a request that was sent early, before its process crashed or froze.
    pub(super) early_result: Option<EarlyResult>,
}

pub(super) enum EarlyResult {
    Done(Answer),
    /// Waits for a lock.
    Waits,
    /// To be dropped.
    Lost,
    /// To be refused.
    Refused,
    /// Held back by the proxy.
    Kept,
}

/// A delivery that is not acknowledged.
pub(super) struct InFlightDelivery {
    pub(super) task: u32,
    /// Number of its publish.
    pub(super) publication: u32,
    pub(super) lease_ends: Option<Millis>,
    /// Rejected with a delay that ends at `lease_ends`.
    pub(super) is_delayed: bool,
    /// Reply subject in JetStream.
    pub(super) reply: Option<String>,
    /// The broker has already expired the lease.
    pub(super) ended: bool,
}
