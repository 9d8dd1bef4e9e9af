//! The state of a process.

use crate::base::fact::EventId;
use crate::base::value::{Millis, Value};
use std::rc::Rc;

/// One process of a service.
#[derive(Clone, Debug)]
pub struct Instance {
    /// Index into the program's services.
    pub service: u16,
    /// From 1.
    pub number: u16,
    /// Incarnation: number of crashes and stops so far. Entries scheduled for an earlier one are void.
    pub life: u32,
    pub up: bool,
    pub paused_until: Millis,
    /// The process was asked to stop and has not ended.
    pub shutdown: Option<Shutdown>,
    pub(in crate::engine::simulation) visits: Rc<Vec<u32>>,
    /// The instance's variables; reset at each start.
    pub memory: Rc<Vec<Value>>,
    /// The destinations whose metadata its clients have, in rising order; see `async_publish::blocking`.
    pub(in crate::engine::simulation) known_destinations: Rc<Vec<u32>>,
    pub(in crate::engine::simulation) last_event: Option<EventId>,
    /// The restart that began this life; none for the first.
    pub(in crate::engine::simulation) started_by: Option<EventId>,
    /// By trigger: the current `Idle` event and its number of polls.
    pub(in crate::engine::simulation) idle: Rc<Vec<Option<(EventId, u32)>>>,
    /// By trigger: the stretch without events of its last idle pass.
    pub(in crate::engine::simulation) idle_epoch: Rc<Vec<u64>>,
}

impl Instance {
    /// The next idle pass records a new `Idle` event.
    pub(in crate::engine::simulation) fn end_idling(&mut self) {
        if self.idle.iter().any(Option::is_some) {
            Rc::make_mut(&mut self.idle).fill(None);
        }
    }
}

/// A shutdown that has not ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shutdown {
    /// Index of the fault.
    pub fault: u16,
    /// End of the grace period.
    pub until: Millis,
    /// Time from the end of the process to its restart; none: never.
    pub restart: Option<Millis>,
    /// The process has received the signal.
    pub received: bool,
}
