//! The state of a request that a client library sends by itself: an asynchronous publish, or a repetition.

use super::super::trace::InstanceId;
use super::{Instance, TaskId};
use crate::base::fact::EventId;
use crate::base::fingerprint::Fingerprint;
use crate::base::value::{Millis, Row};
use crate::model::expression::Failure;
use crate::model::program::settings::ClientSettings;

/// The publisher confirm.
pub(in crate::engine::simulation) type PublishResult = std::result::Result<(), Failure>;

/// An asynchronous publish from the client's buffer on.
#[derive(Clone, Debug)]
pub(in crate::engine::simulation) struct AsyncPublish {
    /// The task whose connection it uses.
    pub task: TaskId,
    pub instance: InstanceId,
    /// Life of the instance; a later one does not get the result.
    pub life: u32,
    /// Position of the publish instruction.
    pub pc: u32,
    pub broker: u16,
    pub step: u16,
    pub visit: u32,
    pub line: u32,
    pub sent_at: Millis,
    pub row: Row,
    /// The broker transaction it belongs to.
    pub transaction: Option<u32>,
    /// The event that sent it.
    pub cause: Option<EventId>,
    pub stage: PublishStage,
    /// None: its client sends at once, and once.
    pub sending: Option<Sending>,
}

#[derive(Clone, Debug, PartialEq)]
pub(in crate::engine::simulation) enum PublishStage {
    InFlight,
    /// The broker has answered; the reply is in flight.
    Completed(EventId),
    ResultKnown(EventId, PublishResult),
}

impl AsyncPublish {
    /// Hashes everything that can still affect the process. The visit counts from the last one of its step.
    pub fn hash_into(&self, instance: &Instance, print: &mut Fingerprint) {
        print.session(self.task);
        print.flag(instance.life == self.life);
        print.number(self.pc);
        print.number(instance.visits[usize::from(self.step)] - self.visit);
        print.values(&self.row);
        print.flag(self.transaction.is_some());
        match &self.stage {
            PublishStage::InFlight => {
                print.number(1u8);
                self.sending.iter().for_each(|own| own.hash_into(self.sent_at, print));
            }
            PublishStage::Completed(_) => print.number(2u8),
            PublishStage::ResultKnown(_, result) => print.exact(result),
        }
    }

    /// False for `begin`, `commit` and `rollback`.
    pub fn has_message(&self) -> bool {
        !self.row.values().is_empty()
    }

    pub fn is_in_buffer(&self, now: Millis) -> bool {
        self.stage == PublishStage::InFlight && self.sending.is_some_and(|sending| sending.leaves_at > now)
    }

    /// True if its client has a deadline for it, and that has come.
    pub fn is_overdue(&self, now: Millis) -> bool {
        self.deadline().is_some_and(|deadline| deadline <= now)
    }

    pub fn deadline(&self) -> Option<Millis> {
        Some(self.sent_at.saturating_add(self.sending?.settings.retries?))
    }

    /// Transactions need sequence numbers, so they are idempotent whatever the setting says.
    pub fn is_idempotent(&self) -> bool {
        let is_set = self.sending.is_some_and(|sending| sending.settings.idempotent);
        is_set || self.transaction.is_some() || !self.has_message()
    }
}

/// State of a request in a client that has a send buffer or retries.
#[derive(Clone, Copy, Debug)]
pub(in crate::engine::simulation) struct Sending {
    pub settings: ClientSettings,
    /// Until then it is in the memory of its process.
    pub leaves_at: Millis,
    pub arrives_at: Millis,
    /// At most 1, unless the client counts its attempts.
    pub failures: u32,
    /// The broker has executed it, and will recognise the repetition.
    pub done: Option<Executed>,
}

/// The effect of a request whose reply was lost.
#[derive(Clone, Copy, Debug)]
pub(in crate::engine::simulation) struct Executed {
    pub message: Option<(u16, u32)>,
    pub held: bool,
}

impl Sending {
    pub fn new(settings: ClientSettings, leaves_at: Millis, arrives_at: Millis) -> Option<Sending> {
        (settings.send_buffer.is_some() || settings.retries.is_some()).then_some(Sending {
            settings,
            leaves_at,
            arrives_at,
            failures: 0,
            done: None,
        })
    }

    pub fn hash_into(&self, sent_at: Millis, print: &mut Fingerprint) {
        print.instant(sent_at);
        print.instant(self.leaves_at);
        print.optional(self.settings.retries, Fingerprint::integer);
        print.number(self.failures);
        print.flag(self.done.is_some());
    }
}
