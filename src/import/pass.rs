//! The work of a service after one trigger, as a list of steps.

/// Status of a row after an update that names none.
pub(super) const CHANGED: &str = "changed";

/// One execution of a trigger's block.
#[derive(Clone, Debug)]
pub(super) struct Pass {
    /// Participant that executes it.
    pub party: usize,
    pub start: PassStart,
    /// Participant whose arrow begins it.
    pub caller: usize,
    /// The pass that caused it.
    pub parent: Option<usize>,
    pub line: u32,
    pub steps: Vec<OutlineStep>,
    /// The first call that is taken to change nothing, although its words do not say so.
    pub doubtful_call: Option<OutlineStep>,
    /// A note says that a repeated message does nothing.
    pub is_idempotent: bool,
    /// A note says that a restart continues its work.
    pub is_resumed: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum PassStart {
    /// The user's request with this number, from 0.
    Request(u32),
    /// A timer.
    Every,
    /// Takes the new rows of a table.
    Poll(usize),
    /// Reads the changes of a table.
    Follow(usize),
    Receive(usize),
    /// Called by another service, with this name.
    Handle(String),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct OutlineStep {
    /// Line of the diagram; 0 if no arrow says it.
    pub line: u32,
    /// Name of the step, if the diagram has words of its own for it.
    pub label: String,
    pub act: Act,
}

/// Numbers are indices of tables, queues and passes; those of databases and outside parties are participants. A broker can have
/// transactions like a database.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Act {
    Begin(usize),
    Commit(usize),
    Rollback(usize),
    /// The first phase of a two-phase commit.
    Prepare(usize),
    Read(usize),
    /// With the status of the new row.
    Insert(usize, Option<String>),
    Update(usize, Option<String>),
    Delete(usize),
    Publish(usize),
    Ack,
    Nack,
    Call(usize),
    CallOutside(usize),
    /// A branch of the diagram, and the title of the one that happens.
    If {
        title: String,
        chosen: String,
    },
    /// The next branch. Without a title: whatever else.
    Else(String),
    /// `if known`, or with false `if not known`: the id was looked up before.
    IfKnown(bool),
    Repeat,
    End,
    Done,
    /// Looks up the id of a message in an inbox.
    LookUp(usize),
    /// Stores the id of a message. A known one ends the work.
    Remember(usize),
    /// Fails if the table lacks the row.
    Require(usize),
}

impl OutlineStep {
    pub fn unnamed(line: u32, act: Act) -> OutlineStep {
        OutlineStep {
            line,
            label: String::new(),
            act,
        }
    }
}

impl Pass {
    /// It has a message that can come again.
    pub fn is_delivered(&self) -> bool {
        matches!(self.start, PassStart::Receive(_))
    }

    /// The table whose new rows it takes.
    pub fn polled(&self) -> Option<usize> {
        match self.start {
            PassStart::Poll(table) => Some(table),
            _ => None,
        }
    }

    /// It changes or deletes the rows that it has taken.
    pub fn marks(&self, table: usize) -> bool {
        self.steps
            .iter()
            .any(|step| matches!(step.act, Act::Update(own, _) | Act::Delete(own) if own == table))
    }

    /// The table in which it has looked for the id of its message.
    pub fn looked_up(&self) -> Option<usize> {
        self.steps.iter().find_map(|step| match step.act {
            Act::LookUp(table) => Some(table),
            _ => None,
        })
    }

    /// The last status that it gives a row which it does not insert. A row with this status has been processed.
    pub fn status_given(&self, table: usize) -> Option<&str> {
        self.statuses_given(table).pop()
    }

    /// All statuses that it gives such a row, in their order.
    pub fn statuses_given(&self, table: usize) -> Vec<&str> {
        let mut given = Vec::new();
        for (_, step) in self.steps_that_happen() {
            match &step.act {
                Act::Insert(own, _) | Act::Remember(own) if *own == table => return Vec::new(),
                Act::Update(own, status) if *own == table => given.push(status.as_deref().unwrap_or(CHANGED)),
                _ => {}
            }
        }
        given
    }

    pub fn is_in_transaction(&self) -> bool {
        self.state_before(self.steps.len()).in_transaction
    }

    /// Transaction and acknowledgement state before a step. A branch that ends the pass does not count behind it.
    pub fn state_before(&self, step: usize) -> PassState {
        let mut now = PassState::default();
        let mut outer: Vec<PassState> = Vec::new();
        let mut is_done = false;
        for step in &self.steps[..step] {
            match &step.act {
                Act::Begin(_) => now.in_transaction = true,
                Act::Commit(_) | Act::Rollback(_) | Act::Prepare(_) => now.in_transaction = false,
                Act::Ack | Act::Nack => now.is_acked = true,
                Act::If { .. } | Act::IfKnown(_) | Act::Repeat => outer.push(now),
                Act::Else(_) => now = outer.last().copied().unwrap_or_default(),
                Act::End => {
                    let before = outer.pop().unwrap_or_default();
                    now = if is_done { before } else { now };
                }
                _ => {}
            }
            is_done = step.act == Act::Done;
        }
        now
    }

    /// Returns the steps of the branches that happen without a fault, with their numbers.
    pub fn steps_that_happen(&self) -> Vec<(usize, &OutlineStep)> {
        let mut steps = Vec::new();
        // By open block: whether its branch happens, whether one of its branches has happened, and the title of the one that does.
        let mut blocks: Vec<(bool, bool, &str)> = Vec::new();
        for (number, step) in self.steps.iter().enumerate() {
            match &step.act {
                Act::If { title, chosen } => blocks.push((title == chosen, title == chosen, chosen)),
                Act::IfKnown(known) => blocks.push((!known, !known, "")),
                Act::Repeat => blocks.push((true, true, "")),
                Act::Else(title) => {
                    if let Some((happens, has_happened, chosen)) = blocks.last_mut() {
                        *happens = !*has_happened && (title.is_empty() || title == chosen);
                        *has_happened |= *happens;
                    }
                }
                Act::End => _ = blocks.pop(),
                _ if blocks.iter().all(|(happens, ..)| *happens) => steps.push((number, step)),
                _ => {}
            }
        }
        steps
    }
}

/// State of a pass at one of its steps.
#[derive(Clone, Copy, Debug, Default)]
pub(super) struct PassState {
    pub in_transaction: bool,
    pub is_acked: bool,
}
