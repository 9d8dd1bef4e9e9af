//! An addition before a run has checked it.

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
        }
    }
}

/// A text with an addition.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct Draft {
    pub text: String,
    /// The key of the part that it adds. A further instance is none.
    pub new_part: Option<String>,
    /// Its promise takes the place of one that the text had.
    pub replaces_promise: bool,
}

/// One entry of a menu.
#[derive(Clone, Debug)]
pub(crate) struct Proposal {
    pub kind: AdditionKind,
    /// For a step, the trigger of its block: `receive events`. For an instance, its service.
    pub subject: String,
    /// The ways to write it, the best first. Those that a run has refused are gone.
    pub(super) drafts: Vec<Draft>,
    /// A run has accepted the first draft.
    pub(super) is_checked: bool,
}

impl Proposal {
    pub(super) fn new(kind: AdditionKind, subject: &str, drafts: Vec<Draft>) -> Proposal {
        Proposal {
            kind,
            subject: subject.to_owned(),
            drafts,
            is_checked: false,
        }
    }

    pub fn replaces_promise(&self) -> bool {
        self.drafts.first().is_some_and(|draft| draft.replaces_promise)
    }

    pub(super) fn is_pending(&self) -> bool {
        !self.is_checked && !self.drafts.is_empty()
    }
}
