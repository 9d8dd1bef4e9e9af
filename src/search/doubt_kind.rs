//! The kinds of doubts. `docs/doubts.md` explains each.

use serde::{Serialize, Serializer};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum DoubtKind {
    Difference,
    Timing,
    SecondItem,
    LongRestart,
    Shutdown,
    SlowStep,
    SecondCopy,
    Refusal,
    Outage,
    LostReply,
    LostRequest,
    CrashDuringCall,
    Order,
    Product,
    WithoutFaults,
    UnusedPromise,
    LostInput,
    UndoneEffect,
    InvalidJson,
    Spelling,
}

impl DoubtKind {
    /// Its name in JSON and in baselines.
    pub fn name(self) -> &'static str {
        match self {
            DoubtKind::Difference => "difference",
            DoubtKind::Timing => "timing",
            DoubtKind::SecondItem => "second-item",
            DoubtKind::LongRestart => "long-restart",
            DoubtKind::Shutdown => "shutdown",
            DoubtKind::SlowStep => "slow-step",
            DoubtKind::SecondCopy => "second-copy",
            DoubtKind::Refusal => "refusal",
            DoubtKind::Outage => "outage",
            DoubtKind::LostReply => "lost-reply",
            DoubtKind::LostRequest => "lost-request",
            DoubtKind::CrashDuringCall => "crash-during-call",
            DoubtKind::Order => "order",
            DoubtKind::Product => "product",
            DoubtKind::WithoutFaults => "without-faults",
            DoubtKind::UnusedPromise => "unused-promise",
            DoubtKind::LostInput => "lost-input",
            DoubtKind::UndoneEffect => "undone-effect",
            DoubtKind::InvalidJson => "invalid-json",
            DoubtKind::Spelling => "spelling",
        }
    }
}

impl Serialize for DoubtKind {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        serializer.serialize_str(self.name())
    }
}
