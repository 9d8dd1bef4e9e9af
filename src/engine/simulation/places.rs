//! The places in the program of a run's steps and passes.

use super::history::Pass;
use crate::base::fact::EventId;
use crate::engine::simulation::run::Trace;
use crate::engine::simulation::trace::EventKind;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{StepId, StepName};

impl Trace {
    /// `None` for a pass without a step, and for a round of `keep`.
    pub(crate) fn block_of(&self, pass: &Pass) -> Option<TriggerBlock> {
        let (service, ..) = self.program.process(pass.instance).filter(|_| !pass.is_kept)?;
        TriggerBlock::at(&self.program, service, self.history().step(*pass.steps.first()?)?.pc)
    }

    pub(crate) fn step_name_of(&self, event: EventId) -> Option<StepName> {
        let event = self.events.get(event as usize)?;
        let EventKind::Step { step, visit, .. } = event.kind else {
            return None;
        };
        let instance = event.instance?;
        self.program.step_name(StepId { instance, step, visit })
    }

    pub(crate) fn line_of_step(&self, event: EventId) -> Option<u32> {
        match self.events.get(event as usize)?.kind {
            EventKind::Step { line, .. } => Some(line),
            _ => None,
        }
    }
}
