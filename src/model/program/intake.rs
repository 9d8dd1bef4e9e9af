//! The way in which a `receive` takes its messages: one by one or in batches, in one pass at a time or in several.

use super::{Instruction, Pc, Service};
use crate::base::value::Millis;

/// The clauses `batch`, `within` and `parallel` of a `receive`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Intake {
    /// A pass gets a list of at most this number of messages. None: it gets one message.
    pub batch: Option<u32>,
    /// Batching window: a batch that is not full waits this long after its first message.
    pub within: Option<Millis>,
    /// Passes that run side by side. They share the receiver's connection and its membership in a consumer group.
    pub handlers: u32,
}

impl Intake {
    /// One message in one pass at a time.
    pub const PLAIN: Intake = Intake {
        batch: None,
        within: None,
        handlers: 1,
    };

    /// Messages of one pass, at most.
    pub(crate) fn size(self) -> usize {
        self.batch.map_or(1, |size| size as usize)
    }
}

impl Service {
    /// True for the step of a request with several entries.
    pub(crate) fn has_entries(&self, step: u16, line: u32) -> bool {
        self.code.iter().any(|instruction| match instruction {
            Instruction::SendBatch { step: pc, .. } => {
                matches!(self.code[*pc as usize], Instruction::Step { step: own, line: at, .. } if (own, at) == (step, line))
            }
            _ => false,
        })
    }

    /// True for a step that adds an entry to the request of an [`Instruction::SendBatch`].
    pub(crate) fn is_batch_entry(&self, pc: Pc) -> bool {
        matches!(self.code.get(pc as usize + 2), Some(Instruction::SendBatch { .. }))
            && matches!(self.code.get(pc as usize + 1), Some(Instruction::Jump(_)))
    }
}
