//! The program behind a diagram, before it is written as a scenario text.

use super::parties::{DrawnParty, PartyRole};
use super::pass::{Act, CHANGED, OutlineStep, Pass, PassStart};
use super::phrases::SaidTable;
use super::{GuessKind, ImportGuess};

/// Databases, queues and passes that a diagram speaks of.
#[derive(Clone, Debug, Default)]
pub(super) struct Outline {
    /// By the number of its participant.
    pub parties: Vec<DrawnParty>,
    pub tables: Vec<OutlineTable>,
    pub queues: Vec<OutlineQueue>,
    pub passes: Vec<Pass>,
}

#[derive(Clone, Debug)]
pub(super) struct OutlineTable {
    /// Participant that has it: a database, or a service that stores by itself.
    pub owner: usize,
    pub name: String,
    pub is_outbox: bool,
    pub is_inbox: bool,
    /// A pass takes its rows, and marks them.
    pub is_polled: bool,
    pub has_status: bool,
    /// The diagram shows where its rows come from.
    pub is_inserted: bool,
    /// A row that is there already is not written again.
    pub is_keyed: bool,
    /// A conditional update takes a row. A second attempt finds it taken, and does nothing.
    pub is_claimed: bool,
    /// The status of a row while somebody works on it.
    pub working: Option<String>,
}

#[derive(Clone, Debug)]
pub(super) struct OutlineQueue {
    /// Participant that has it: a broker, or a sender of web hooks.
    pub owner: usize,
    pub name: String,
    pub kind: QueueKind,
    /// The pass that sent its last message.
    pub sent_by: Option<usize>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum QueueKind {
    Stored,
    /// Requests that are repeated until they are answered.
    Requests,
    /// Work that only the memory of a process knows.
    Memory,
}

impl OutlineTable {
    pub fn note_status(&mut self, said: &SaidTable) {
        if said.is_working {
            self.working.clone_from(&said.status);
        }
        self.has_status |= said.status.is_some();
    }
}

impl Outline {
    /// The database that a step uses.
    pub fn database(&self, act: &Act) -> Option<usize> {
        match act {
            Act::Begin(owner) | Act::Commit(owner) | Act::Rollback(owner) | Act::Prepare(owner) => {
                Some(*owner).filter(|owner| self.parties[*owner].role != PartyRole::Broker)
            }
            Act::Read(table)
            | Act::Insert(table, _)
            | Act::Update(table, _)
            | Act::Delete(table)
            | Act::LookUp(table)
            | Act::Require(table)
            | Act::Remember(table) => Some(self.tables[*table].owner),
            _ => None,
        }
    }

    /// The participant whose queue a pass receives from, or the pass's own.
    pub fn queue_owner(&self, pass: usize) -> usize {
        match self.passes[pass].start {
            PassStart::Receive(queue) => self.queues[queue].owner,
            _ => self.passes[pass].party,
        }
    }

    /// A crash can lose or repeat something: a row or a message. Calls alone leave nothing behind.
    pub fn stores_something(&self) -> bool {
        let stores = |act: &Act| {
            matches!(
                act,
                Act::Insert(..) | Act::Update(..) | Act::Delete(_) | Act::Publish(_) | Act::Remember(_)
            )
        };
        let is_caused = |pass: &Pass| {
            !matches!(
                pass.start,
                PassStart::Request(_) | PassStart::Every | PassStart::Handle(_)
            )
        };
        self.passes.iter().any(|pass| {
            let mut acts = pass.steps.iter().map(|step| &step.act);
            acts.any(|act| stores(act) || is_caused(pass) && matches!(act, Act::CallOutside(_)))
        })
    }

    /// Somebody who receives from this queue stores or sends something.
    pub fn has_effects_behind(&self, queue: usize) -> bool {
        let mut behind: Vec<bool> = Vec::new();
        let is_effect = |act: &Act| {
            matches!(
                act,
                Act::Insert(..) | Act::Update(..) | Act::Delete(_) | Act::CallOutside(_) | Act::Publish(_)
            )
        };
        for pass in &self.passes {
            let is_behind = pass.start == PassStart::Receive(queue)
                || pass.parent.is_some_and(|parent| behind.get(parent) == Some(&true));
            behind.push(is_behind);
            if is_behind && pass.steps.iter().any(|step| is_effect(&step.act)) {
                return true;
            }
        }
        false
    }

    /// The first outside party that a pass calls and that would do the same again.
    pub fn unprotected(&self, pass: usize) -> Option<usize> {
        self.passes[pass].steps.iter().find_map(|step| match step.act {
            Act::CallOutside(party) if !self.parties[party].knows_repeats => Some(party),
            _ => None,
        })
    }

    /// Another instance of a service does the same work, and takes the same rows.
    pub fn is_instance(&self, pass: usize) -> bool {
        let own = &self.passes[pass];
        own.polled().is_some() && self.passes[..pass].iter().any(|other| other.start == own.start)
    }

    /// Adds what follows from each pass as a whole. Returns what it has guessed.
    pub fn complete(&mut self) -> Vec<ImportGuess> {
        let guesses = self.inline_callees();
        for pass in 0..self.passes.len() {
            self.take_rows(pass);
            self.guard(pass);
            self.begin_before_commit(pass);
        }
        self.distinguish_updates();
        self.look_up();
        self.require_earlier_rows();
        guesses
    }

    /// Two requests that update a row without naming a status get different ones, or each would pass for the effect of the other.
    fn distinguish_updates(&mut self) {
        let mut first_roots = vec![None; self.tables.len()];
        for pass in 0..self.passes.len() {
            let root = self.root(pass);
            for step in &mut self.passes[pass].steps {
                if let Act::Update(table, status @ None) = &mut step.act
                    && !self.tables[*table].is_polled
                    && *first_roots[*table].get_or_insert(root) != root
                {
                    *status = Some(format!("{CHANGED} in line {}", step.line));
                }
            }
        }
    }

    /// A guess about the service of a pass, at its first line.
    pub fn guess(&self, kind: GuessKind, pass: usize) -> ImportGuess {
        let Pass { line, party, .. } = self.passes[pass];
        ImportGuess {
            line,
            kind,
            party: self.parties[party].label.clone(),
        }
    }

    /// The pass that a pass goes back to.
    pub fn root(&self, pass: usize) -> usize {
        // Bounded, because a service can call itself by way of others.
        (0..self.passes.len()).fold(pass, |root, _| self.passes[root].parent.unwrap_or(root))
    }

    /// A job that reads rows and changes them takes those that are left when it runs again.
    fn take_rows(&mut self, pass: usize) {
        let own = &self.passes[pass];
        let read = own.steps.iter().position(|step| matches!(step.act, Act::Read(_)));
        let is_first = |read: usize| own.steps[..read].iter().all(|step| step.act == Act::Repeat);
        let Some(read) = read.filter(|read| own.start == PassStart::Every && is_first(*read)) else {
            return;
        };
        if let Act::Read(table) = own.steps[read].act
            && own.marks(table)
        {
            let own = &mut self.passes[pass];
            own.steps.remove(read);
            own.start = PassStart::Poll(table);
            self.tables[table].is_polled = true;
        }
    }

    /// A receiver that looks for a row before it writes it does not write it again.
    fn guard(&mut self, pass: usize) {
        let own = &self.passes[pass];

        let steps = own.steps_that_happen();
        let read = steps.iter().enumerate().find_map(|(at, (number, step))| {
            let table = match step.act {
                Act::LookUp(table) => table,
                Act::Read(table) if own.is_delivered() && own.looked_up().is_none() => table,
                _ => return None,
            };
            let writes = |(_, step): &(usize, &OutlineStep)| matches!(step.act, Act::Insert(own, _) | Act::Remember(own) if own == table);
            steps[at..].iter().any(writes).then_some((*number, table))
        });
        let Some((read, table)) = read else { return };
        let is_used = own.steps.iter().any(|step| matches!(step.act, Act::IfKnown(_)));
        let (line, steps) = (own.steps[read].line, &mut self.passes[pass].steps);
        let acts = [Act::LookUp(table), Act::IfKnown(true), Act::Done, Act::End];
        let [look_up, known, done, end] = acts.map(|act| OutlineStep::unnamed(line, act));
        steps[read] = look_up;
        if !is_used {
            steps.splice(read + 1..read + 1, [known, done, end]);
        }
    }

    /// A branch for a known id needs to look it up: the last read before it does, or one of its own.
    fn look_up(&mut self) {
        for pass in 0..self.passes.len() {
            let steps = &self.passes[pass].steps;
            let Some(branch) = steps.iter().position(|step| matches!(step.act, Act::IfKnown(_))) else {
                continue;
            };
            if steps[..branch].iter().any(|step| matches!(step.act, Act::LookUp(_))) {
                continue;
            }
            // A read becomes the look-up. An insert that finds the id there has the look-up in front of it.
            let mut before = steps[..branch].iter().enumerate().rev();
            let asked = before.find_map(|(index, step)| match step.act {
                Act::Read(table) => Some((index..index + 1, table)),
                Act::Remember(table) => Some((index..index, table)),
                Act::Insert(table, _) if index + 1 == branch => Some((index..index, table)),
                _ => None,
            });
            let line = steps[branch].line;
            let (replaced, table) = asked.unwrap_or_else(|| (branch..branch, self.inbox(pass)));
            let table_is = &mut self.tables[table];
            table_is.is_keyed |= replaced.is_empty() && table_is.is_inserted;
            table_is.is_inserted |= self.passes[pass].status_given(table).is_none();
            self.passes[pass]
                .steps
                .splice(replaced, [OutlineStep::unnamed(line, Act::LookUp(table))]);
        }
    }

    /// Returns the table for the ids of the messages that a pass has processed.
    pub fn inbox(&mut self, pass: usize) -> usize {
        let databases = self.databases(&self.passes[pass]);
        let owner = databases.first().copied().unwrap_or(self.passes[pass].party);
        self.table(owner, &SaidTable::inbox(), true)
    }

    /// The databases that a pass uses, in the order of its steps.
    pub fn databases(&self, pass: &Pass) -> Vec<usize> {
        let polled = match pass.start {
            PassStart::Poll(table) | PassStart::Follow(table) => Some(self.tables[table].owner),
            _ => None,
        };
        let used = pass.steps.iter().filter_map(|step| self.database(&step.act));
        let mut databases: Vec<usize> = Vec::new();
        for database in polled.into_iter().chain(used) {
            if !databases.contains(&database) {
                databases.push(database);
            }
        }
        databases
    }

    /// Finds a table by its name, an outbox or inbox also by another one.
    pub fn find_table(&self, owner: usize, said: &SaidTable) -> Option<usize> {
        let key = stem(&said.name);
        let is_same = |table: &OutlineTable| {
            table.owner == owner
                && (!key.is_empty() && stem(&table.name) == key
                    || said.is_outbox && table.is_outbox
                    || said.is_inbox && table.is_inbox)
        };
        self.tables.iter().position(is_same)
    }

    /// Returns the table of this name, or the last one if the text names none. Adds it if it is new.
    pub fn table(&mut self, owner: usize, said: &SaidTable, is_new_row: bool) -> usize {
        let is_nameless = said.name.is_empty() || !is_new_row && said.status.is_some();
        let last = || {
            self.tables
                .iter()
                .rposition(|table| table.owner == owner && !table.is_inbox && !table.is_outbox)
        };
        // `mark invoice paid` changes the rows of `read invoices due`.
        let noun = |name: &str| stem(name.split('_').next().unwrap_or_default());
        let is_same_noun = |table: &usize| !is_new_row && noun(&self.tables[*table].name) == noun(&said.name);
        // `set the status to DONE` is about the row that has had a status before.
        let with_status = || {
            let has_status =
                |table: &OutlineTable| table.owner == owner && table.has_status && !table.is_outbox && !table.is_inbox;
            self.tables
                .iter()
                .rposition(has_status)
                .filter(|_| !is_new_row && said.name.is_empty())
        };
        let found = self
            .find_table(owner, said)
            .or_else(with_status)
            .or_else(|| last().filter(|table| !said.is_outbox && (is_nameless || is_same_noun(table))));
        // A table that is updated before any insert needs an initial row, so a later insert gets its own table.
        let has_existed =
            |table: &OutlineTable| table.has_status && !table.is_inserted && !table.is_polled && !table.is_inbox;
        let found = found.filter(|table| !is_new_row || !has_existed(&self.tables[*table]));
        let index = found.unwrap_or_else(|| {
            self.tables.push(OutlineTable {
                owner,
                name: plural(&said.name),
                is_outbox: said.is_outbox,
                is_inbox: said.is_inbox,
                is_polled: false,
                has_status: false,
                is_inserted: false,
                is_keyed: false,
                is_claimed: false,
                working: None,
            });
            self.tables.len() - 1
        });
        let table = &mut self.tables[index];
        table.is_keyed |= said.is_keyed && is_new_row;
        table.note_status(said);
        table.is_inserted |= is_new_row;
        index
    }

    /// Returns the queue of an event on a broker. A delivery can name it in other words than the publish.
    pub fn queue(&mut self, owner: usize, event: &str, kind: QueueKind, is_delivery: bool) -> usize {
        let key = stem(event);
        let own = |queue: &OutlineQueue| queue.owner == owner && queue.kind == kind;
        let is_received = |index: usize| self.passes.iter().any(|pass| pass.start == PassStart::Receive(index));
        let same = self
            .queues
            .iter()
            .rposition(|queue| own(queue) && stem(&queue.name) == key);
        let waiting = || {
            (0..self.queues.len())
                .rev()
                .find(|index| own(&self.queues[*index]) && !is_received(*index))
        };
        let last = || self.queues.iter().rposition(own);
        let found = same
            .or_else(|| waiting().filter(|_| is_delivery))
            .or_else(|| last().filter(|_| is_delivery));
        found.unwrap_or_else(|| self.add_queue(owner, event, kind))
    }

    /// Returns the queue that a pass sends to. An event with the name of one that caused the pass has a queue of its own, or
    /// the run would never end.
    pub fn queue_of_sender(&mut self, pass: Option<usize>, broker: usize, event: &str) -> usize {
        let queue = self.queue(broker, event, QueueKind::Stored, false);
        let mut causes = std::iter::successors(pass, |pass| self.passes[*pass].parent).take(self.passes.len());
        let is_echo = causes.any(|cause| self.passes[cause].start == PassStart::Receive(queue));
        let queue = if is_echo {
            self.add_queue(broker, event, QueueKind::Stored)
        } else {
            queue
        };
        self.queues[queue].sent_by = pass.or(self.queues[queue].sent_by);
        queue
    }

    fn add_queue(&mut self, owner: usize, event: &str, kind: QueueKind) -> usize {
        let name = if event.is_empty() { "messages" } else { event }.to_owned();
        self.queues.push(OutlineQueue {
            owner,
            name,
            kind,
            sent_by: None,
        });
        self.queues.len() - 1
    }
}

/// A name without its style and number: `OrderItems` and `order_item` are the same.
fn stem(name: &str) -> String {
    let letters = name
        .chars()
        .filter(|letter| letter.is_alphanumeric())
        .flat_map(char::to_lowercase);
    let letters: String = letters.collect();
    match letters.strip_suffix("ies") {
        Some(start) => format!("{start}y"),
        None => letters.trim_end_matches('s').to_owned(),
    }
}

/// `order` becomes `orders`. Names with an underscore are those of real tables, and stay.
fn plural(name: &str) -> String {
    let name = name.trim_matches('_');
    match name.strip_suffix('y') {
        _ if name.is_empty() => "records".to_owned(),
        _ if !name.is_ascii() || name.ends_with('s') || name.contains('_') || name == "outbox" || name == "inbox" => {
            name.to_owned()
        }
        Some(start) if !start.ends_with(['a', 'e', 'o', 'u']) => format!("{start}ies"),
        _ => format!("{name}s"),
    }
}
