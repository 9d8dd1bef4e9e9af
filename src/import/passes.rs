//! Follows the arrows of a diagram and writes down who does what after which trigger.

use super::branch_states::BranchStates;
use super::diagram::{DeclaredKind, Diagram, DiagramItemKind, DrawnMessage};
use super::fragments::Fragments;
use super::names;
use super::outline::{Outline, QueueKind};
use super::parties::{DrawnParty, PartyRole};
use super::pass::{Act, OutlineStep, Pass, PassStart};
use super::words::{Dictionary, Meaning, Meanings};
use super::{GuessKind, ImportGuess};

mod brokers;
mod caches;
mod calls;
mod databases;
mod notes;

/// The current pass of each participant, while the arrows are followed.
pub(super) struct Walk<'d> {
    dictionary: &'d Dictionary,
    diagram: &'d Diagram,
    pub outline: Outline,
    pub guesses: Vec<ImportGuess>,
    /// Lines of the arrows that answer, and of the notes that were used without being a step.
    pub answer_lines: Vec<u32>,
    pub hint_lines: Vec<u32>,
    /// Service and text of a half message that waits for its commit.
    half_message: Option<(usize, String)>,
    /// A payment of the user that the next request tells of.
    payment: Option<OutlineStep>,
    /// By participant: its open passes, the current one last. `None`: what is told again is not written again.
    stacks: Vec<Vec<Option<usize>>>,
    fragments: Fragments,
    /// Calls without an answer, for PlantUML's `return`.
    calls: Vec<(usize, usize)>,
    /// By participant: the broker whose messages it passes on, as a queue does for an exchange.
    brokers: Vec<usize>,
    /// The service that spoke to a database last.
    speakers: Vec<Option<usize>>,
    requests: u32,
    /// Line of the arrow that is followed, and the participant that it starts from.
    line: u32,
    caller: usize,
    /// The next call does not wait: a note says so.
    is_async: bool,
    /// Caches whose locks expire.
    expiring: Vec<usize>,
    /// By participant: a note says that its next pass is idempotent.
    is_idempotent: Vec<bool>,
}

impl<'d> Walk<'d> {
    pub fn new(
        dictionary: &'d Dictionary,
        diagram: &'d Diagram,
        mut parties: Vec<DrawnParty>,
        fragments: Fragments,
    ) -> Walk<'d> {
        parties.push(DrawnParty::undrawn("external", PartyRole::Outside));
        parties.push(DrawnParty::undrawn("Connector", PartyRole::Service));
        let count = parties.len();
        let brokers = (0..count).map(|party| same_broker(&parties, party)).collect();
        Walk {
            dictionary,
            diagram,
            outline: Outline {
                parties,
                ..Outline::default()
            },
            guesses: Vec::new(),
            answer_lines: Vec::new(),
            hint_lines: Vec::new(),
            half_message: None,
            payment: None,
            stacks: vec![Vec::new(); count],
            fragments,
            calls: Vec::new(),
            brokers,
            speakers: vec![None; count],
            requests: 0,
            line: 0,
            caller: 0,
            is_async: false,
            expiring: Vec::new(),
            is_idempotent: vec![false; count],
        }
    }

    pub fn read_arrows(&mut self, answers: &[bool]) {
        let diagram = self.diagram;
        let mut branches = BranchStates::default();
        for (index, item) in diagram.items.iter().enumerate() {
            self.line = item.line;
            let mut open = (std::mem::take(&mut self.stacks), std::mem::take(&mut self.calls));
            branches.track(&self.fragments, index, &item.kind, &mut open);
            (self.stacks, self.calls) = open;
            match &item.kind {
                DiagramItemKind::Message(message) => self.account_for(message, answers[index]),
                DiagramItemKind::Return(_) => {
                    if let Some((caller, callee)) = self.calls.pop() {
                        self.answer(callee, caller, Meanings::default());
                    }
                }
                DiagramItemKind::Note { over, text } => self.note(over, text),
                DiagramItemKind::Open(..) => self.fragments.open(index),
                DiagramItemKind::Branch(_) => self.fragments.branch(),
                DiagramItemKind::Close => {
                    let ended = self.fragments.close();
                    self.end_transactions(|depth| depth >= ended);
                }
                DiagramItemKind::Divider(_) => {}
            }
            if let DiagramItemKind::Open(_, title) | DiagramItemKind::Branch(title) = &item.kind
                && self.fragments.is_left_out()
            {
                let party = if title.is_empty() { "else" } else { title }.to_owned();
                self.guesses.push(ImportGuess {
                    line: item.line,
                    kind: GuessKind::BranchLeftOut,
                    party,
                });
            }
        }
        self.list_roles();
        self.list_loose_ends();
        for pass in 0..self.outline.passes.len() {
            self.fragments.leave(pass, &mut self.outline.passes[pass]);
        }
    }

    /// Lists the participants that cannot crash although no declaration says so.
    fn list_roles(&mut self) {
        for (party, participant) in self.diagram.participants.iter().enumerate() {
            let role = self.outline.parties[party].role;
            if participant.declared == DeclaredKind::Plain && role != PartyRole::Service {
                self.line = participant.line;
                self.guess(GuessKind::Role(role), party);
            }
        }
    }

    /// Lists the calls and deliveries after which nothing is drawn, and the outboxes that nobody reads.
    fn list_loose_ends(&mut self) {
        let outline = &self.outline;
        let is_read = |table: usize| {
            outline.tables[table].is_polled || outline.passes.iter().any(|pass| pass.start == PassStart::Follow(table))
        };
        for pass in &outline.passes {
            let party = &outline.parties[pass.party].label;
            let mut list = |line, kind| {
                self.guesses.push(ImportGuess {
                    line,
                    kind,
                    party: party.clone(),
                })
            };
            if pass.steps.is_empty() && matches!(pass.start, PassStart::Handle(_) | PassStart::Receive(_)) {
                list(pass.line, GuessKind::NotStored);
            }
            for step in &pass.steps {
                if matches!(step.act, Act::Insert(table, _) if outline.tables[table].is_outbox && !is_read(table)) {
                    list(step.line, GuessKind::OutboxUnread);
                }
            }
        }
    }

    /// The first arrow below the current line.
    fn next_arrow(&self) -> Option<&'d DrawnMessage> {
        self.later_arrows().next()
    }

    fn later_arrows(&self) -> impl Iterator<Item = &'d DrawnMessage> {
        let later = self.diagram.items.iter().filter(|item| item.line > self.line);
        later.filter_map(|item| item.message())
    }

    /// True if the first word of a text, fillers aside, has one of these meanings.
    fn opens_with(&self, text: &str, meanings: &[Meaning]) -> bool {
        self.dictionary
            .words(text)
            .iter()
            .find(|word| !word.is(Meaning::Stop) || word.meanings.has_any(meanings))
            .is_some_and(|word| word.meanings.has_any(meanings))
    }

    /// Follows an arrow, and lists it if nothing comes of it.
    fn account_for(&mut self, message: &DrawnMessage, answers: bool) {
        let size = |walk: &Walk<'_>| {
            let steps: usize = walk.outline.passes.iter().map(|pass| 1 + pass.steps.len()).sum();
            let polled = walk.outline.tables.iter().filter(|table| table.is_polled).count();
            steps + polled + walk.guesses.len() + walk.stacks.iter().map(Vec::len).sum::<usize>()
        };
        let before = size(self);
        self.message(message, answers);
        self.answer_lines.extend(answers.then_some(self.line));
        // A note is about the arrow below it.
        self.is_async &= answers || message.from == message.to;
        let is_told_again = self.stacks[message.from].last() == Some(&None);
        let roles = [message.from, message.to].map(|party| self.outline.parties[party].role);
        let is_passed_on = matches!(
            roles,
            [PartyRole::Origin, PartyRole::Origin] | [PartyRole::Broker, PartyRole::Broker]
        );
        if size(self) == before && !answers && !is_told_again && !is_passed_on {
            self.guess(GuessKind::ArrowLeftOut, message.to);
        }
    }

    fn message(&mut self, message: &DrawnMessage, answers: bool) {
        let DrawnMessage { from, to, text, .. } = message;
        let (from, to) = (*from, *to);
        self.caller = from;
        let said = self.dictionary.all(text);
        let role = |party: usize| self.outline.parties[party].role;
        if from == to {
            return self.own_work(from, text, said);
        }
        match (role(from), role(to)) {
            (PartyRole::Database, PartyRole::Broker) if !answers => self.changes_to_broker(message, said),
            (PartyRole::Broker, PartyRole::Broker) => self.brokers[to] = self.brokers[from],
            (_, PartyRole::Broker) => self.send_to_broker(message, answers),
            (PartyRole::Database, _) if answers => self.answer_of_database(from, to, said),
            (PartyRole::Service, PartyRole::Origin) if answers && self.accepts_before_work(message, said) => {
                self.guess(GuessKind::AnsweredFirst, to);
                self.outline.parties[to].knows_repeats = true;
                self.add(from, Act::CallOutside(to), "answer accepted");
            }
            _ if answers => self.answer(from, to, said),
            (PartyRole::Service, PartyRole::Database) => self.store_in_database(from, to, text, said),
            (PartyRole::Service, PartyRole::Cache) => self.use_cache(from, to, text, said),
            (PartyRole::Service, PartyRole::Origin) => self.tell_user(message, said),
            (PartyRole::Database, PartyRole::Service) => self.arrow_of_database(from, to, text, said),
            (PartyRole::Broker, PartyRole::Service) => self.deliver(from, to, text, QueueKind::Stored),
            (PartyRole::Outside, PartyRole::Service) => {
                self.guess(GuessKind::HookRepeated, from);
                self.deliver(from, to, text, QueueKind::Requests);
            }
            (PartyRole::Origin, PartyRole::Service) => self.request(from, to, text),
            (PartyRole::Origin, PartyRole::Outside) if said.has(Meaning::Effect) => self.pay_outside(to),
            (PartyRole::Service, PartyRole::Service | PartyRole::Outside) => self.call(message, said),
            _ => {}
        }
    }

    /// The external system that only notes speak of.
    fn external(&self) -> usize {
        self.diagram.participants.len()
    }

    /// Sends the changes of a database, if an arrow leads from there to a broker.
    fn connector(&self) -> usize {
        self.diagram.participants.len() + 1
    }

    fn guess(&mut self, kind: GuessKind, party: usize) {
        let line = self.line;
        let party = self.outline.parties[party].label.clone();
        self.guesses.push(ImportGuess { line, kind, party });
    }

    /// Begins a pass of a service. `None` for one that the diagram has told before.
    fn begin(&mut self, party: usize, start: PassStart, parent: Option<usize>) -> Option<usize> {
        let is_same = |pass: &Pass| pass.party == party && pass.start == start;
        let known = self.outline.passes.iter().position(is_same);
        // A job that begins with the rows to work on takes them again and again.
        let begun = self.stacks[party]
            .last()
            .copied()
            .flatten()
            .filter(|pass| self.outline.passes[*pass].steps.is_empty());
        if let PassStart::Poll(table) = start {
            self.outline.tables[table].is_polled = true;
            if let Some(begun) = begun.filter(|_| known.is_none()) {
                let pass = &mut self.outline.passes[begun];
                if matches!(pass.start, PassStart::Every | PassStart::Request(_)) {
                    (pass.start, pass.parent) = (start, parent);
                    return Some(begun);
                }
            }
        }
        let pass = match known {
            Some(known) if !self.outline.passes[known].steps.is_empty() => {
                self.guess(GuessKind::ToldAgain, party);
                None
            }
            Some(known) => Some(known),
            None => {
                if parent.is_none() && self.fragments.is_left_out() {
                    self.guess(GuessKind::RunsInAnyBranch, party);
                }
                let is_delivered = matches!(start, PassStart::Receive(_));
                self.outline.passes.push(Pass {
                    is_idempotent: is_delivered && std::mem::take(&mut self.is_idempotent[party]),
                    party,
                    start,
                    caller: self.caller,
                    parent,
                    line: self.line,
                    steps: Vec::new(),
                    doubtful_call: None,
                    is_resumed: false,
                });
                Some(self.outline.passes.len() - 1)
            }
        };
        if let Some(pass) = pass {
            self.fragments.enter(pass);
        }
        self.stacks[party].push(pass);
        pass
    }

    /// Returns the pass that a service is in. One that does something by itself begins one.
    fn current(&mut self, party: usize) -> Option<usize> {
        if let Some(current) = self.stacks[party].last() {
            return *current;
        }
        let outbox = self.outline.tables.iter().rposition(|table| table.is_outbox);
        let start = match outbox.filter(|_| self.outline.parties[party].relays) {
            Some(outbox) if self.outline.parties[party].follows => PassStart::Follow(outbox),
            Some(outbox) => PassStart::Poll(outbox),
            None if self.outline.parties[party].is_timer || self.fragments.is_timer() => PassStart::Every,
            None => {
                if !self.outline.passes.is_empty() {
                    self.guess(GuessKind::Unconnected, party);
                }
                self.next_request()
            }
        };
        let parent = self.writer_of(&start);
        self.begin(party, start, parent)
    }

    fn next_request(&mut self) -> PassStart {
        self.requests += 1;
        PassStart::Request(self.requests - 1)
    }

    /// The pass that wrote the rows that another one takes.
    fn writer_of(&self, start: &PassStart) -> Option<usize> {
        let (PassStart::Poll(table) | PassStart::Follow(table)) = start else {
            return None;
        };
        let writes = |pass: &Pass| {
            pass.steps
                .iter()
                .any(|step| matches!(step.act, Act::Insert(own, _) if own == *table))
        };
        self.outline.passes.iter().position(writes)
    }

    /// Adds a step to the pass that a service is in.
    fn add(&mut self, party: usize, act: Act, text: &str) {
        if let Some(pass) = self.current(party) {
            self.add_to(pass, act, text);
        }
    }

    fn add_to(&mut self, pass: usize, act: Act, text: &str) {
        let label = names::label(self.dictionary, text);
        let own = &mut self.outline.passes[pass];
        self.fragments.sync(pass, own, self.line);
        let line = self.line;
        own.steps.push(OutlineStep { line, label, act });
    }
}

/// The first participant that is the same broker: `Kafka (orders)` and `Kafka (payments)`.
fn same_broker(parties: &[DrawnParty], party: usize) -> usize {
    let own = &parties[party];
    let is_same = |other: &DrawnParty| other.role == PartyRole::Broker && other.label == own.label;
    let first = parties
        .iter()
        .position(is_same)
        .filter(|_| own.role == PartyRole::Broker);
    first.unwrap_or(party)
}
