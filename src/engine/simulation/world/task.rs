//! The state of a task: one firing of a trigger, or one receiver.

use super::super::trace::InstanceId;
use super::{BatchEntry, Connections, SentRequest};
use crate::base::fact::EventId;
use crate::base::value::{Millis, Row, Value};
use crate::model::expression::Failure;
use rpds::Queue as Fifo;

/// Unique within a run. Also the number of the task's database session and broker connection.
pub type TaskId = u32;

/// One firing of a trigger. Receivers and followers keep their task for all passes.
#[derive(Clone, Debug)]
pub(in crate::engine::simulation) struct RunningTask {
    pub instance: InstanceId,
    pub trigger: u16,
    /// For a `keep` block: the task that started it, and the number of its pass.
    pub parent: Option<(TaskId, u32)>,
    /// The `keep` blocks of the pass.
    pub children: Vec<TaskId>,
    pub pc: u32,
    /// Empty for a `keep` block, which uses those of its pass.
    pub locals: Vec<Value>,
    pub state: TaskState,
    /// The pass counts visits and records events. A poll does so from its first row read or first change on.
    pub live: bool,
    /// The crash point before the first step of the pass (or of a loop's round) has been recorded.
    pub begun: bool,
    /// The reply to `request`, until the process leaves the crash point after the step.
    pub answer: Option<Result<Value, Failure>>,
    pub request: Option<SentRequest>,
    /// Line of a request that was not sent because an expression failed.
    pub failed_line: u32,
    /// Number of requests; a reply or timeout of an earlier one is void.
    pub requests: u32,
    pub last_event: Option<EventId>,
    /// The delivery that this pass handles.
    pub delivery: Option<(u16, u32)>,
    /// With `batch`: all deliveries of the pass, with the events of their arrival. `delivery` is the first.
    pub batch: Vec<(u32, EventId)>,
    /// With `parallel`: the task that has received the message of this pass, and has the connection.
    pub receiver: Option<TaskId>,
    /// With `parallel`: the number of passes that run for this receiver.
    pub handlers: u32,
    /// End of the batching window of the messages in `fetched`.
    pub collects_until: Millis,
    /// Entries of a request with `for each` that is not sent yet.
    pub entries: Vec<BatchEntry>,
    /// Time of the first attempt, while the client waits to repeat `entries`.
    pub entries_since: Option<Millis>,
    /// Of the current acknowledgement or batch; see `next_attempt`.
    pub failed_attempts: u32,
    /// A receiver waits at its broker, or a message is on its way to it.
    pub in_line: bool,
    /// Prefetch buffer: messages not yet begun, with the events of their arrival.
    pub fetched: Fifo<(HandedDelivery, EventId)>,
    /// Handled changes of the followed table.
    pub position: Option<usize>,
    /// Number of the pass; lease renewals of an earlier one are void.
    pub pass: u32,
    pub renewing: bool,
    /// The receiver's client commits its offsets at the next poll.
    pub commit_is_due: bool,
    /// The pass has returned its message to the queue, without a delay.
    pub gave_back: bool,
    /// Number of passes in a row that did so.
    pub setbacks: u32,
    /// A receiver begins no pass before this time.
    pub rests_until: Millis,
    pub connections: Connections,
    /// The task that called this handler and waits for it.
    pub caller: Option<TaskId>,
    pub returned: Value,
    /// Number of lock waits; the deadlock check of an earlier one is void.
    pub wait: u32,
    /// Start of the task and of the first round of `repeat … every`.
    pub round_began: Millis,
    /// Stretch without a change in which the pass began. If it has ended, the pass may have read too early to be idle.
    pub began_in: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::engine::simulation) enum TaskState {
    /// Running, frozen at a crash point, between two rounds of a loop, or about to continue.
    Ready,
    /// A request is in flight or in progress.
    InFlight,
    /// The request waits for a lock.
    Waiting,
    /// The effect has happened; the reply is in flight.
    Answered,
    /// Between two passes.
    Idle,
    /// Only a request that a party still has: its process crashed or no longer waits for the answer. The party completes it.
    Orphan,
}

impl RunningTask {
    /// Number of messages held: prefetched and in progress. A batch in progress counts as one.
    pub fn messages(&self) -> usize {
        self.fetched.len() + self.passes()
    }
}

/// A message on its way to its receiver, which handles it even if the lease ends on the way.
#[derive(Clone, Debug, Hash)]
pub(in crate::engine::simulation) struct HandedDelivery {
    pub queue: u16,
    pub delivery: u32,
    pub number: u32,
    pub deliveries: u32,
    pub row: Row,
    pub ready_by: EventId,
    /// Delivered in one batch with an earlier message of its group.
    pub is_behind: bool,
}
