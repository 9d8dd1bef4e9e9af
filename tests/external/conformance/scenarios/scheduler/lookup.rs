//! Look-ups of services, triggers and processes by number.

use super::super::protocol::Event;
use super::{HarnessError, Process, Scheduler, Task};
use crashpoint::model::program::{Instruction, Request, Service, TriggerKind};

impl Scheduler<'_> {
    pub(super) fn service(&self, instance: usize) -> &Service {
        &self.program.services[self.instances[instance].service]
    }

    pub(super) fn trigger(&self, instance: usize, trigger: u16) -> &TriggerKind {
        &self.service(instance).triggers[usize::from(trigger)].kind
    }

    pub(super) fn process(&mut self, instance: usize) -> Result<&mut Process, HarnessError> {
        let process = self.instances[instance].process.as_mut();
        process.ok_or_else(|| HarnessError::new("the process is not running"))
    }

    /// Instruction of a task's request.
    pub(super) fn request_of(&self, task: &Task) -> Option<Request> {
        let pc = task.sent.as_ref()?.pc as usize;
        match self.service(task.instance).code.get(pc)? {
            Instruction::Step { request, .. } => Some(request.clone()),
            _ => None,
        }
    }

    pub(super) fn count_event(&mut self) -> u32 {
        self.events += 1;
        self.idle_pollers = (self.idle_pollers.0 + 1, 0);
        self.events - 1
    }

    pub(super) fn answered(event: &Event, of: u32) -> bool {
        matches!(event, Event::Answered { task, .. } if *task == of)
    }
}
