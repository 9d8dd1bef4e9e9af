//! The program behind a diagram, before it is written as a scenario text.

mod completion;
pub(super) mod effects;
pub(super) mod flows;
mod relays;

use super::PartyRole;
use super::table::vocabulary::RowValue;
use crate::model::program::product::Product;

/// Databases, queues and passes that a diagram speaks of.
#[derive(Clone, Debug, Default)]
pub(crate) struct FlowOutline {
    /// By the number of its participant.
    pub parties: Vec<OutlineParty>,
    pub tables: Vec<OutlineTable>,
    pub queues: Vec<OutlineQueue>,
    pub passes: Vec<OutlinePass>,
}

#[derive(Clone, Debug)]
pub(crate) struct OutlineParty {
    pub label: String,
    /// Its name in comments.
    pub word: String,
    pub role: PartyRole,
    pub product: Option<&'static Product>,
    /// Its name says that it lives in the memory of a process.
    pub is_in_memory: bool,
    pub hints: Hints,
}

/// Prose about a party or a pass. It decides only which answer to a question comes first.
#[derive(Clone, Copy, Debug, Default)]
pub(crate) struct Hints {
    pub is_atomic: bool,
    pub acks_on_receipt: bool,
    pub is_idempotent: bool,
    pub is_resumed: bool,
}

#[derive(Clone, Debug)]
pub(crate) struct OutlineTable {
    /// Participant that has it: a database, or a service that stores by itself.
    pub owner: usize,
    pub name: String,
}

#[derive(Clone, Debug)]
pub(crate) struct OutlineQueue {
    /// Participant that has it: a broker, or a sender of web hooks.
    pub owner: usize,
    pub name: String,
    pub kind: QueueKind,
    /// It drops a message whose id it knows.
    pub has_key: bool,
    /// The pass that sent its last message.
    pub sent_by: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum QueueKind {
    Stored,
    /// Requests that are repeated until they are answered.
    Requests,
    /// Work that only the memory of a process knows.
    Memory,
}

/// The work of a service after one trigger.
#[derive(Clone, Debug)]
pub(crate) struct OutlinePass {
    pub party: usize,
    pub start: PassStart,
    /// Participant whose arrow begins it.
    pub caller: usize,
    /// The pass that caused it.
    pub parent: Option<usize>,
    pub line: u32,
    /// Interval of a relay or job.
    pub every: Option<String>,
    pub steps: Vec<OutlineStep>,
    /// The first call that is guessed to change nothing, although its words do not say so.
    pub doubtful_call: Option<OutlineStep>,
    pub hints: Hints,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum PassStart {
    /// A request of a user, or the service's own decision.
    Request,
    /// One run of a job.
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
pub(crate) struct OutlineStep {
    pub line: u32,
    /// Name of the step, if the diagram has words of its own for it.
    pub label: String,
    pub act: Act,
    /// A repeat of this insert or call changes nothing.
    pub has_key: bool,
}

/// Numbers are indices of tables, queues and passes; those of databases and outside parties are participants. A broker can have
/// transactions like a database.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) enum Act {
    Begin(usize),
    Commit(usize),
    Rollback(usize),
    Read(usize),
    Insert(usize, Option<RowValue>),
    Update(usize, Option<RowValue>),
    Delete(usize),
    Publish(usize),
    Ack,
    Call(usize),
    CallOutside(usize),
    /// Ends the work if the table shows that it was done.
    LookUp(usize),
    /// Ends the work if the table shows that it was begun.
    Claim(usize),
    /// Stores the id of a message. A known one ends the work.
    Remember(usize),
    /// Fails if the table lacks the row.
    Require(usize),
}

impl Act {
    pub fn written(&self) -> Option<usize> {
        match self {
            Act::Insert(table, _) | Act::Update(table, _) | Act::Delete(table) | Act::Remember(table) => Some(*table),
            _ => None,
        }
    }

    pub fn inserted(&self) -> Option<usize> {
        self.written()
            .filter(|_| matches!(self, Act::Insert(..) | Act::Remember(_)))
    }

    /// The status or flag that it writes.
    pub fn value(&self) -> Option<&RowValue> {
        match self {
            Act::Insert(_, value) | Act::Update(_, value) => value.as_ref(),
            _ => None,
        }
    }

    pub fn table(&self) -> Option<usize> {
        match self {
            Act::Read(table) | Act::LookUp(table) | Act::Claim(table) | Act::Require(table) => Some(*table),
            _ => self.written(),
        }
    }
}

impl OutlineStep {
    pub fn unnamed(line: u32, act: Act) -> OutlineStep {
        OutlineStep {
            line,
            label: String::new(),
            act,
            has_key: false,
        }
    }
}

impl OutlineTable {
    /// For proposals only: the arrows that read a table decide what it is.
    pub fn is_named_outbox(&self) -> bool {
        self.name.to_lowercase().contains("outbox")
    }
}

impl OutlinePass {
    pub fn acts(&self) -> impl DoubleEndedIterator<Item = &Act> + ExactSizeIterator + Clone {
        self.steps.iter().map(|step| &step.act)
    }

    /// It has no step but the beginning of a transaction.
    pub fn has_only_begun(&self) -> bool {
        self.acts().all(|act| matches!(act, Act::Begin(_)))
    }

    /// It has a message that can come again.
    pub fn is_delivered(&self) -> bool {
        matches!(self.start, PassStart::Receive(_))
    }

    /// The table whose new rows it takes.
    pub fn polled(&self) -> Option<usize> {
        self.relayed().filter(|table| self.start == PassStart::Poll(*table))
    }

    /// The table whose rows or changes start it.
    pub fn relayed(&self) -> Option<usize> {
        match self.start {
            PassStart::Poll(table) | PassStart::Follow(table) => Some(table),
            _ => None,
        }
    }

    /// It changes or deletes rows of this table.
    pub fn marks(&self, table: usize) -> bool {
        self.acts()
            .any(|act| act.written() == Some(table) && act.inserted().is_none())
    }

    /// The table in which it has looked for the id of its message.
    pub fn looked_up(&self) -> Option<usize> {
        self.acts()
            .find(|act| matches!(act, Act::LookUp(_) | Act::Claim(_)))?
            .table()
    }

    /// The stores with an open transaction before a step.
    pub fn open_before(&self, step: usize) -> Vec<usize> {
        let mut open = Vec::new();
        for act in self.acts().take(step) {
            match act {
                Act::Begin(store) => open.push(*store),
                Act::Commit(store) | Act::Rollback(store) => open.retain(|own| own != store),
                _ => {}
            }
        }
        open
    }

    pub fn open(&self) -> Vec<usize> {
        self.open_before(self.steps.len())
    }
}

impl FlowOutline {
    pub fn acts(&self) -> impl Iterator<Item = &Act> + Clone {
        self.passes.iter().flat_map(OutlinePass::acts)
    }

    /// The database that a step uses.
    pub fn database(&self, act: &Act) -> Option<usize> {
        match act {
            Act::Begin(owner) | Act::Commit(owner) | Act::Rollback(owner) => {
                Some(*owner).filter(|owner| self.parties[*owner].role != PartyRole::Broker)
            }
            _ => act.table().map(|table| self.tables[table].owner),
        }
    }

    /// The databases that a pass uses, in the order of its steps.
    pub fn databases<'o>(&'o self, pass: &'o OutlinePass) -> impl Iterator<Item = usize> {
        let relayed = pass.relayed().map(|table| self.tables[table].owner);
        relayed
            .into_iter()
            .chain(pass.acts().filter_map(|act| self.database(act)))
    }

    pub fn is_polled(&self, table: usize) -> bool {
        self.passes.iter().any(|pass| pass.polled() == Some(table))
    }

    /// The first pass that adds a row to a table.
    pub fn inserter(&self, table: usize) -> Option<usize> {
        self.passes
            .iter()
            .position(|pass| pass.acts().any(|act| act.inserted() == Some(table)))
    }

    /// A crash can lose or repeat something: a row or a message. Calls alone leave nothing behind.
    pub fn stores_something(&self) -> bool {
        self.passes.iter().any(|pass| {
            let is_caused = pass.is_delivered() || pass.relayed().is_some();
            let stores = |act: &Act| act.written().is_some() || matches!(act, Act::Publish(_));
            pass.acts()
                .any(|act| stores(act) || is_caused && matches!(act, Act::CallOutside(_)))
        })
    }

    /// The first outside party that a pass calls and that would do the same again.
    pub fn unprotected(&self, pass: usize) -> Option<usize> {
        self.passes[pass].steps.iter().find_map(|step| match step.act {
            Act::CallOutside(party) if !step.has_key => Some(party),
            _ => None,
        })
    }

    /// A pass, the one that caused it, and so on. A parent is always an earlier pass.
    pub fn causes(&self, pass: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(Some(pass), |pass| self.passes[*pass].parent)
    }

    pub fn root(&self, pass: usize) -> usize {
        self.causes(pass).last().unwrap_or(pass)
    }

    pub fn find_table(&self, owner: usize, name: &str) -> Option<usize> {
        let key = stem(name);
        self.tables
            .iter()
            .position(|table| table.owner == owner && stem(&table.name) == key)
    }

    /// Returns the table of this name, and adds it if it is new.
    pub fn table(&mut self, owner: usize, name: &str) -> usize {
        self.find_table(owner, name).unwrap_or_else(|| {
            let name = name.to_owned();
            self.tables.push(OutlineTable { owner, name });
            self.tables.len() - 1
        })
    }

    pub fn find_queue(&self, owner: usize, name: &str) -> Option<usize> {
        let key = stem(name);
        self.queues
            .iter()
            .position(|queue| queue.owner == owner && stem(&queue.name) == key)
    }

    pub fn add_queue(&mut self, owner: usize, name: &str, kind: QueueKind) -> usize {
        self.queues.push(OutlineQueue {
            owner,
            name: name.to_owned(),
            kind,
            has_key: false,
            sent_by: None,
        });
        self.queues.len() - 1
    }
}

/// A name without its style and number: `OrderItems` and `order_item` are the same.
pub(crate) fn stem(name: &str) -> String {
    let letters = name.chars().filter(|letter| letter.is_alphanumeric());
    let letters: String = letters.flat_map(char::to_lowercase).collect();
    match letters.strip_suffix("ies") {
        Some(start) => format!("{start}y"),
        None => letters.trim_end_matches('s').to_owned(),
    }
}
