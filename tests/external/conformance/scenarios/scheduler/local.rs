//! Requests without a party: an asynchronous publish goes into the client's buffer; `confirm` reads its result.

use super::super::protocol::{Answer, Payload, encode};
use super::Scheduler;
use crashpoint::base::value::Value;
use crashpoint::model::expression::ErrorClass;
use crashpoint::model::program::{Destination, Instruction, Request};

/// True for requests that the process answers itself.
pub(super) fn is_local(request: &Request) -> bool {
    matches!(
        request,
        Request::Confirm(_) | Request::Publish { asynchronous: true, .. }
    )
}

impl Scheduler<'_> {
    /// The destination of an asynchronous publish.
    pub(super) fn buffers(request: &Request) -> Option<Destination> {
        match request {
            Request::Publish {
                destination,
                asynchronous: true,
                ..
            } => Some(*destination),
            _ => None,
        }
    }

    /// Answer of the process itself: the number of a buffered publish, or its result.
    pub(super) fn local_answer(&self, id: u32) -> Answer {
        let sent = self.tasks.get(&id).and_then(|task| task.sent.as_ref());
        match sent.map(|sent| &sent.payload) {
            Some(Payload::Handle(number)) => {
                let unknown = || Answer::failed(ErrorClass::Error, "it was sent before the restart");
                self.known(*number).unwrap_or_else(unknown)
            }
            _ => {
                let number = sent.and_then(|sent| sent.buffered);
                let handle = number.map_or(Value::Null, Value::Handle);
                Answer::Ok(encode(&handle))
            }
        }
    }

    pub(super) fn is_local_step(&self, instance: usize, pc: u32) -> bool {
        let code = &self.service(instance).code;
        matches!(code.get(pc as usize), Some(Instruction::Step { request, .. }) if is_local(request))
    }
}
