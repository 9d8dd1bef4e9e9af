//! Writes an outline as a scenario text.

use super::names::name;
use super::outline::{Outline, QueueKind};
use super::parties::{DrawnParty, PartyRole};
use super::pass::{Act, OutlineStep, Pass, PassStart};
use super::promises::{parts, promises};
use std::collections::{BTreeMap, BTreeSet};

mod steps;

/// The id of the order, payment or job that the run is about.
const ID: &str = "1001";

/// Everything that has a name in the text.
pub(super) struct Writer<'o> {
    pub outline: &'o Outline,
    /// By participant: its name as a service or outside party.
    pub names: Vec<String>,
    /// By participant: the name of its database.
    databases: Vec<String>,
    /// By participant: the name of its broker.
    brokers: Vec<String>,
    tables: Vec<String>,
    /// The same with the database, where another one has a table of this name.
    qualified: Vec<String>,
    queues: Vec<String>,
    /// By pass: the name that other services call.
    handlers: Vec<String>,
    /// Numbers of rows and calls that belong together, by pass and step.
    pub parts: BTreeMap<(usize, usize), usize>,
    text: String,
    /// By line of the text: the line of the diagram that it comes from, or 0.
    sources: Vec<u32>,
    source: u32,
    depth: usize,
}

impl<'o> Writer<'o> {
    pub fn new(outline: &'o Outline) -> Writer<'o> {
        let mut used = BTreeSet::new();
        let names: Vec<String> = outline
            .parties
            .iter()
            .map(|party| name(&party.label, &mut used))
            .collect();
        let mut own = |role: PartyRole, suffix: fn(&DrawnParty) -> &'static str| -> Vec<String> {
            let parties = outline.parties.iter().zip(&names);
            let own = parties.map(|(party, own)| match party.role == role {
                true => own.clone(),
                false => name(&format!("{own}{}", suffix(party)), &mut used),
            });
            own.collect()
        };
        let databases = own(PartyRole::Database, |_| "DB");
        let brokers = own(PartyRole::Broker, |party| {
            if party.role == PartyRole::Service {
                "Jobs"
            } else {
                "Requests"
            }
        });
        let mut used: BTreeMap<usize, BTreeSet<String>> = BTreeMap::new();
        let tables = outline
            .tables
            .iter()
            .map(|table| name(&table.name, used.entry(table.owner).or_default()));
        let tables: Vec<String> = tables.collect();
        let qualified = (0..tables.len()).map(|table| {
            let is_same = |other: &String| other.eq_ignore_ascii_case(&tables[table]);
            match tables.iter().filter(|other| is_same(other)).count() {
                1 => tables[table].clone(),
                _ => format!("{}.{}", databases[outline.tables[table].owner], tables[table]),
            }
        });
        let qualified = qualified.collect();
        let mut used = BTreeSet::new();
        let queues = outline
            .queues
            .iter()
            .map(|queue| name(&queue.name.replace(['-', '.', ' '], "_"), &mut used))
            .collect();
        let handler = |pass: &Pass| match &pass.start {
            PassStart::Handle(wanted) => name(wanted, &mut BTreeSet::new()),
            _ => String::new(),
        };
        Writer {
            handlers: outline.passes.iter().map(handler).collect(),
            parts: parts(outline),
            outline,
            names,
            databases,
            brokers,
            tables,
            qualified,
            queues,
            text: String::new(),
            sources: Vec::new(),
            source: 0,
            depth: 0,
        }
    }

    /// A table as a promise names it.
    pub fn table(&self, table: usize) -> String {
        format!(
            "{}.{}",
            self.databases[self.outline.tables[table].owner], self.tables[table]
        )
    }

    /// A queue as a promise names it. Each receiver of a topic has its own.
    pub fn queue(&self, queue: usize, receiver: Option<usize>) -> String {
        let receiver = receiver.or_else(|| self.receivers(queue).first().copied());
        let own = receiver.map_or_else(|| self.queues[queue].clone(), |pass| self.received(queue, pass));
        format!("{}.{own}", self.brokers[self.outline.queues[queue].owner])
    }

    fn received(&self, queue: usize, pass: usize) -> String {
        match self.receivers(queue).len() {
            0 | 1 => self.queues[queue].clone(),
            _ => format!("{}_{}", self.queues[queue], self.names[self.outline.passes[pass].party]),
        }
    }

    fn receivers(&self, queue: usize) -> Vec<usize> {
        let passes = self.outline.passes.iter().enumerate();
        let receivers = passes.filter(|(_, pass)| pass.start == PassStart::Receive(queue) && !self.is_idle(pass));
        receivers.map(|(index, _)| index).collect()
    }

    /// A user who is told something, or a trigger without work.
    fn is_idle(&self, pass: &Pass) -> bool {
        let is_user = self.outline.parties[pass.party].is_user;
        let calls_it = |step: &OutlineStep| matches!(step.act, Act::Call(callee) if self.outline.passes[callee].start == pass.start);
        let is_uncalled = || {
            matches!(pass.start, PassStart::Handle(_))
                && !self.outline.passes.iter().flat_map(|other| &other.steps).any(calls_it)
        };
        // A user who asks for the result of the work above.
        let only_asks = || {
            let works = |other: &Pass| other.party == pass.party && !other.steps.is_empty();
            matches!(pass.start, PassStart::Request(_)) && self.outline.passes.iter().any(works)
        };
        pass.steps.iter().all(|step| step.act == Act::Ack)
            && (is_user || pass.start == PassStart::Every || is_uncalled() || only_asks())
    }

    fn line(&mut self, text: &str) {
        self.text.extend(std::iter::repeat_n("  ", self.depth));
        self.text.push_str(text);
        self.text.push('\n');
        self.sources.extend(text.split('\n').map(|_| self.source));
    }

    /// Writes the whole scenario, without a fault. Returns for each of its lines that of the diagram, too.
    pub fn scenario(mut self, title: &str) -> (String, Vec<u32>) {
        self.line("scenario diagram");
        if !title.is_empty() {
            self.line(&format!("  title en \"{}\"", title.replace(['"', '\n', '{', '}'], " ")));
        }
        // A relay that marks nothing would go on for ever.
        if self
            .outline
            .passes
            .iter()
            .any(|pass| pass.polled().is_some_and(|table| !pass.marks(table)))
        {
            self.line("  until 1min");
        }
        self.line("");
        (0..self.outline.parties.len()).for_each(|party| self.stores(party));
        (0..self.outline.parties.len()).for_each(|party| self.service(party));
        self.line("");
        promises(&self).iter().for_each(|promise| self.line(promise));
        (self.text, self.sources)
    }

    /// Writes the database, the broker and the outside party of a participant.
    fn stores(&mut self, party: usize) {
        let outline = self.outline;
        let tables: Vec<usize> = (0..outline.tables.len())
            .filter(|table| outline.tables[*table].owner == party)
            .collect();
        let queues: Vec<usize> = (0..outline.queues.len())
            .filter(|queue| outline.queues[*queue].owner == party)
            .collect();
        if !tables.is_empty() {
            self.line(&format!("database {}", self.databases[party]));
            tables.into_iter().for_each(|table| self.declare_table(table));
        }
        if !queues.is_empty() {
            self.line(&format!("broker {}", self.brokers[party]));
            queues.into_iter().for_each(|queue| self.declare_queue(queue));
        }
        if outline
            .passes
            .iter()
            .any(|pass| pass.steps.iter().any(|step| step.act == Act::CallOutside(party)))
        {
            let columns = match (
                outline.parties[party].knows_repeats,
                self.has_parts(&Act::CallOutside(party)),
            ) {
                (false, false) => "id int",
                (true, false) => "id int unique",
                (false, true) => "id int, part int",
                (true, true) => "id int, part int, unique (id, part)",
            };
            self.line(&format!("outside {} ({columns})", self.names[party]));
        }
    }

    /// True if a numbered step does this.
    fn has_parts(&self, act: &Act) -> bool {
        let same = |own: &Act| match (own, act) {
            (Act::Insert(own, _), Act::Insert(table, _)) => own == table,
            _ => own == act,
        };
        self.parts
            .keys()
            .any(|(pass, step)| same(&self.outline.passes[*pass].steps[*step].act))
    }

    fn declare_table(&mut self, table: usize) {
        let own = &self.outline.tables[table];
        let has_parts = self.has_parts(&Act::Insert(table, None));
        let is_key = own.is_inbox || own.is_keyed && !has_parts;
        let mut columns = if is_key { "id int primary key" } else { "id int" }.to_owned();
        let optional = [
            (own.has_status, ", status text"),
            (has_parts, ", part int"),
            (own.is_polled, ", sent boolean not null default false"),
            (own.is_keyed && !is_key, ", primary key (id, part)"),
        ];
        columns.extend(
            optional
                .iter()
                .filter(|(is_there, _)| *is_there)
                .map(|(_, column)| *column),
        );
        let name = &self.tables[table];
        let declared = format!("  table {name} ({columns})");
        // Nothing in the diagram writes these rows: they are there before.
        let row = (!own.is_inserted && (!own.is_inbox || own.has_status))
            .then(|| format!("  insert into {name} (id) values ({ID})"));
        self.line(&declared);
        row.into_iter().for_each(|row| self.line(&row));
    }

    fn declare_queue(&mut self, queue: usize) {
        let rule = match self.outline.queues[queue].kind {
            QueueKind::Memory => " at most once",
            QueueKind::Requests => " dedupe 1d",
            // The undrawn sender sends again after a restart.
            QueueKind::Stored if self.outline.queues[queue].sent_by.is_none() => " dedupe 1d",
            QueueKind::Stored => "",
        };
        let receivers = self.receivers(queue);
        let name = self.queues[queue].clone();
        if receivers.len() < 2 {
            return self.line(&format!("  queue {name}{rule}"));
        }
        let copies: Vec<String> = receivers.iter().map(|pass| self.received(queue, *pass)).collect();
        copies
            .iter()
            .for_each(|copy| self.line(&format!("  queue {copy}{rule}")));
        self.line(&format!("  topic {name} to {}", copies.join(", ")));
    }

    /// Writes a service for each queue of a participant whose messages nobody in the diagram sends.
    fn senders(&mut self, party: usize) {
        let outline = self.outline;
        let is_undrawn =
            |queue: &usize| outline.queues[*queue].owner == party && outline.queues[*queue].sent_by.is_none();
        let mut used = BTreeSet::new();
        for queue in (0..outline.queues.len()).filter(is_undrawn) {
            let sender = name(&format!("{}Sender", self.names[party]), &mut used);
            let publish = format!("publish {} (id = {ID})", self.queues[queue]);
            let receiver = self.receivers(queue).first().copied().unwrap_or(0);
            let from = self.start_seconds(receiver).max(10);
            self.line(&match outline.required_by_sender(queue) {
                Some(table) => format!(
                    "\nservice {sender} on {} from {from}s\n  start\n    found = select id from {}\n    if found {publish}",
                    self.databases[outline.tables[table].owner], self.tables[table]
                ),
                None => format!("\nservice {sender} from {from}s\n  start {publish}"),
            });
        }
    }

    /// Start of a pass that nothing in the diagram causes. Those above it have time to finish, also after a restart.
    fn start_seconds(&self, pass: usize) -> usize {
        let is_start = |other: &&Pass| other.parent.is_none() && !other.steps.is_empty();
        30 * self.outline.passes[..pass].iter().filter(is_start).count()
    }

    fn service(&mut self, party: usize) {
        let outline = self.outline;
        self.senders(party);
        let own = |(_, pass): &(usize, &Pass)| pass.party == party && !self.is_idle(pass);
        let passes: Vec<(usize, &Pass)> = outline.passes.iter().enumerate().filter(own).collect();
        if passes.is_empty() {
            return;
        }
        let mut databases: Vec<&str> = Vec::new();
        for database in passes.iter().flat_map(|(_, pass)| outline.databases(pass)) {
            if !databases.contains(&&*self.databases[database]) {
                databases.push(&self.databases[database]);
            }
        }
        let on = if databases.is_empty() {
            String::new()
        } else {
            format!(" on {}", databases.join(", "))
        };
        let is_on_several = databases.len() > 1;
        self.line(&format!("\nservice {}{on}", self.names[party]));
        for (index, pass) in passes {
            self.pass(index, pass, is_on_several);
        }
    }

    fn pass(&mut self, index: usize, pass: &Pass, is_on_several: bool) {
        let (head, id) = match &pass.start {
            PassStart::Request(_) | PassStart::Every => {
                (format!("at {}s\n    id = {ID}", self.start_seconds(index)), "id")
            }
            PassStart::Poll(table) => {
                let tables = if is_on_several { &self.qualified } else { &self.tables };
                let rows = format!(
                    "rows = select id from {} where not sent order by id limit 100",
                    tables[*table]
                );
                (format!("every 10s\n    {rows}\n    for row in rows"), "row.id")
            }
            PassStart::Follow(table) => (format!("follow {} as change", self.tables[*table]), "change.id"),
            PassStart::Receive(queue) => (format!("receive {} as m", self.received(*queue, index)), "m.id"),
            PassStart::Handle(_) => (format!("handle {}(id)", self.handlers[index]), "id"),
        };
        (self.depth, self.source) = (1, pass.line);
        self.line(&head);
        self.depth = if pass.polled().is_some() { 3 } else { 2 };
        for (number, step) in pass.steps.iter().enumerate() {
            self.source = step.line.max(pass.line);
            self.step((index, number), step, id, is_on_several);
        }
        if pass.steps.is_empty() {
            self.line(if pass.is_delivered() { "ack m" } else { "done" });
        }
        (self.depth, self.source) = (0, 0);
    }
}
