//! The publishes of a client with `confirms off` or `persistence off`.

use super::super::kernel::Kernel;
use super::super::timing::TRAVEL;
use super::super::trace::{InstanceId, Party};
use super::super::world::{Connection, TaskId};
use super::StepAnswer;
use crate::base::value::{Millis, Value};
use crate::model::expression::ErrorClass;
use crate::model::program::Request;
use std::rc::Rc;

impl Kernel<'_> {
    /// True if the task has sent a publish that gets no answer. Within a transaction the commit has one.
    pub(in crate::engine::simulation) fn is_unconfirmed(&self, id: TaskId) -> bool {
        let Some(task) = self.world.tasks.get(&id) else {
            return false;
        };
        if let Some(
            request @ Request::Publish {
                asynchronous: false, ..
            },
        ) = self.request_of(task)
            && let Some(party @ Party::Broker(broker)) = self.program.party_of(request)
        {
            return self.client(task.instance, broker).confirms == Some(false)
                && task.connections.to(party) == Connection::Open;
        }
        false
    }

    /// The answer that the program gets, and its time. Without confirms it notices only that it has no connection.
    pub(super) fn as_noticed(&self, id: TaskId, answer: StepAnswer, at: Millis) -> (StepAnswer, Millis) {
        let is_unreachable = matches!(&answer, Err(failure) if failure.class == ErrorClass::Unreachable);
        if is_unreachable || !self.is_unconfirmed(id) {
            return (answer, at);
        }
        let success = match self.world.tasks.get(&id).and_then(|task| task.batch_request()) {
            Some(_) => Value::List(Rc::default()),
            None => Value::Null,
        };
        (Ok(success), at.min(self.world.now + TRAVEL))
    }

    /// Call it when a broker has handled a publish or a commit, before the event of that is recorded.
    pub(in crate::engine::simulation) fn note_persistence(&mut self, instance: InstanceId, broker: u16) {
        if self.client(instance, broker).persistence == Some(false) {
            let event = self.stamp().event;
            self.world.broker.make_transient(event);
        }
    }
}
