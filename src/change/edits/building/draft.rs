//! An addition before a run has checked it.

use crate::model::program::part::Part;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum AdditionKind {
    Row,
    Event,
    /// A call of a new service.
    Service,
    Provider,
    Mail,
    /// The first receiver of a queue.
    Consumer,
    /// A further service that gets every message.
    OwnCopy,
    /// A further instance of a receiver.
    Instance,
    /// An existing service reads a queue.
    Reader,
    /// An event, and an existing service that reads it.
    Answer,
    Refusal,
    /// A service reads the refusal, and cancels its row.
    Undo,
    Refund,
    Callback,
    Job,
}

impl AdditionKind {
    /// Its name in the language files.
    pub fn name(self) -> &'static str {
        match self {
            AdditionKind::Row => "row",
            AdditionKind::Event => "event",
            AdditionKind::Service => "service",
            AdditionKind::Provider => "provider",
            AdditionKind::Mail => "mail",
            AdditionKind::Consumer => "consumer",
            AdditionKind::OwnCopy => "copy",
            AdditionKind::Instance => "instance",
            AdditionKind::Reader => "reader",
            AdditionKind::Answer => "answer",
            AdditionKind::Refusal => "refusal",
            AdditionKind::Undo => "undo",
            AdditionKind::Refund => "refund",
            AdditionKind::Callback => "callback",
            AdditionKind::Job => "job",
        }
    }
}

/// A text with an addition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Draft {
    pub text: String,
    /// The key of the part or input that it adds. A further instance has none.
    pub new_part: Option<String>,
    pub new_status: Option<String>,
    /// Its promise takes the place of one that the text had.
    pub replaces_promise: bool,
}

impl Draft {
    pub(super) fn new(text: String, new_part: Option<String>) -> Draft {
        Draft {
            text,
            new_part,
            new_status: None,
            replaces_promise: false,
        }
    }
}

/// One entry of a menu.
#[derive(Clone, Debug)]
pub(crate) struct Proposal {
    pub kind: AdditionKind,
    /// The existing part that it concerns, beside that of the menu: the reader of a queue, or the service of an instance.
    pub other: Option<Part>,
    /// The ways to write it, the best first. Those that a run has refused are gone.
    pub(super) drafts: Vec<Draft>,
    /// A run has accepted the first draft.
    pub(super) is_checked: bool,
    /// A run has refused a draft.
    pub breaks_promise: bool,
}

impl Proposal {
    pub(super) fn new(kind: AdditionKind, drafts: Vec<Draft>) -> Proposal {
        Proposal {
            kind,
            other: None,
            drafts,
            is_checked: false,
            breaks_promise: false,
        }
    }

    pub(super) fn with(self, other: Part) -> Proposal {
        Proposal {
            other: Some(other),
            ..self
        }
    }

    pub fn replaces_promise(&self) -> bool {
        self.drafts.first().is_some_and(|draft| draft.replaces_promise)
    }

    /// False once no way to write it is left.
    pub fn is_possible(&self) -> bool {
        !self.drafts.is_empty()
    }

    pub(super) fn is_pending(&self) -> bool {
        !self.is_checked && self.is_possible()
    }
}
