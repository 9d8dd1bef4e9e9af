//! A design as a diagram: one part for each trigger, in the order of the text.

use super::{DiagramWriter, participant_id};
use crate::base::texts::Language;
use crate::export::title::Title;
use crate::language::without_secrets;
use crate::language::{TextBlock, blocks};
use crate::model::draft::Draft;
use crate::model::program::{Destination, Party, Program, Request, Scenario, Service};
use std::collections::BTreeMap;

/// Writes the design of a scenario; `text` is its text. Its faults are left out.
pub fn design(text: &str, scenario: &Scenario) -> String {
    let faults = scenario.bare_faults();
    let title = Title::among_designs(text, scenario, &faults, Language::En).line(Language::En);
    let mut writer = DiagramWriter::new(if scenario.title.is_empty() { "" } else { &title });
    // `import` reads the mark back.
    for mark in Draft::of(text).unwrap_or_default().mark() {
        writer.line("%% crashpoint:", mark.trim_start_matches("-- "));
    }
    let blocks = blocks(&without_secrets(text));
    let names = parties(&scenario.program);
    for name in &names {
        let is_own = |block: &&TextBlock| head(&block.text).1 == name;
        let declared = blocks.iter().find(is_own).map_or(&**name, |block| &*block.text);
        let declared = declared.split('(').next().unwrap_or_default().trim();
        writer.line(&format!("participant {} as", participant_id(name)), declared);
    }
    let mut everybody: Vec<String> = [names.first(), names.last()]
        .into_iter()
        .flatten()
        .map(|name| participant_id(name))
        .collect();
    everybody.dedup();
    let everybody = everybody.join(",");
    for block in &blocks {
        let (kind, name) = head(&block.text);
        match kind {
            "scenario" => {
                let until = block.children.iter().find(|line| line.text.starts_with("until"));
                until.into_iter().for_each(|until| writer.note(&everybody, &until.text));
            }
            "database" | "broker" => {
                for note in notes(&block.children) {
                    writer.note(&participant_id(name), &note);
                }
            }
            "outside" => {
                let columns = block.text.split_once(name).map_or("", |(_, columns)| columns.trim());
                writer.note(&participant_id(name), columns);
            }
            "service" => {
                let service = scenario.program.services.iter().find(|service| &*service.name == name);
                let service = service.map(|service| ServiceWriter::new(&mut writer, &scenario.program, service));
                service
                    .into_iter()
                    .for_each(|mut service| service.triggers(&block.children));
            }
            "promise" | "allow" => {
                // Sentences end with their text in quotes; all other lines belong to the condition.
                let conditions = block
                    .children
                    .iter()
                    .filter(|line| !line.text.ends_with('"'))
                    .map(|line| format!("\n{}", line.text));
                writer.note(&everybody, &(block.text.clone() + &conditions.collect::<String>()));
            }
            _ => {}
        }
    }
    writer.text
}

/// The first two words of a line: `database shop`.
fn head(text: &str) -> (&str, &str) {
    let mut words = text.split([' ', '(']);
    (words.next().unwrap_or_default(), words.next().unwrap_or_default())
}

/// Letters of a note, unless one declaration is longer.
const NOTE_MAX: usize = 300;

/// Writes declarations as notes that can be read at a glance.
fn notes(blocks: &[TextBlock]) -> Vec<String> {
    let mut notes: Vec<String> = Vec::new();
    for block in blocks {
        match notes.last_mut().filter(|note| note.len() + block.text.len() < NOTE_MAX) {
            Some(note) => {
                note.push('\n');
                note.push_str(&block.text);
            }
            None => notes.push(block.text.clone()),
        }
    }
    notes
}

/// The names of the parties from left to right: each service, and then those that it is the first to use.
fn parties(program: &Program) -> Vec<String> {
    let mut order: Vec<Party> = Vec::new();
    for (number, service) in (0..).zip(&program.services) {
        let used = service
            .requests()
            .filter_map(|(_, _, request)| target(program, request));
        for party in std::iter::once(Party::Service(number)).chain(used) {
            if !order.contains(&party) {
                order.push(party);
            }
        }
    }
    let unused = program
        .parties()
        .map(|(party, _)| party)
        .filter(|party| !order.contains(party));
    let unused: Vec<Party> = unused.collect();
    order.extend(unused);
    order
        .into_iter()
        .map(|party| program.party_name(party).to_string())
        .collect()
}

/// The party that a request goes to.
fn target(program: &Program, request: &Request) -> Option<Party> {
    let broker = |queue: &u16| {
        program
            .queues
            .get(usize::from(*queue))
            .map(|queue| Party::Broker(queue.broker))
    };
    match request {
        Request::Sql { database, .. } => Some(Party::Database(*database)),
        Request::Publish { destination, .. } => match destination {
            Destination::Queue(queue) => broker(queue),
            Destination::Topic(topic) => program
                .topics
                .get(usize::from(*topic))
                .map(|topic| Party::Broker(topic.broker)),
        },
        Request::Redrive { from, .. } => broker(from),
        Request::CallOutside { outside, .. } => Some(Party::Outside(*outside)),
        Request::CallService { service, .. } => Some(Party::Service(*service)),
        Request::Transaction { broker, .. } => Some(Party::Broker(*broker)),
        // A receipt belongs to some queue; the first broker stands for it.
        Request::Ack(_) | Request::Nack { .. } | Request::Extend { .. } | Request::Confirm(_) => {
            (!program.brokers.is_empty()).then_some(Party::Broker(0))
        }
        Request::Sleep(_) => None,
    }
}

struct ServiceWriter<'w> {
    writer: &'w mut DiagramWriter,
    program: &'w Program,
    name: String,
    /// By line of the text: the participant that its request goes to.
    targets: BTreeMap<u32, String>,
}

impl<'w> ServiceWriter<'w> {
    fn new(writer: &'w mut DiagramWriter, program: &'w Program, service: &Service) -> ServiceWriter<'w> {
        let targets = service.requests().filter_map(|(_, line, request)| {
            let party = target(program, request)?;
            Some((line, participant_id(program.party_name(party))))
        });
        ServiceWriter {
            targets: targets.collect(),
            name: participant_id(&service.name),
            writer,
            program,
        }
    }

    /// A trigger begins with an arrow from the party that it listens to, or with a note.
    fn triggers(&mut self, blocks: &[TextBlock]) {
        for block in blocks {
            let (head, statement) = split_statement(&block.text);
            match self.source(head) {
                Some(source) => self.writer.arrow(&source, "->>", &self.name, head),
                None => self.writer.note(&self.name, head),
            }
            if !statement.is_empty() {
                self.statement(block.line, statement);
            }
            self.statements(&block.children);
        }
    }

    /// The party that a trigger listens to.
    fn source(&self, trigger: &str) -> Option<String> {
        let (kind, name) = head(trigger);
        let name = name.rsplit('.').next()?;
        let queue = || self.program.queues.iter().find(|queue| &*queue.name == name);
        let has_table =
            |database: &&crate::model::sql::DatabaseSchema| database.tables.iter().any(|table| &*table.name == name);
        let source = match kind {
            "receive" => self.program.party_name(Party::Broker(queue()?.broker)),
            "follow" => &self.program.databases.iter().find(has_table)?.name,
            _ => return None,
        };
        Some(participant_id(source))
    }

    fn statement(&mut self, line: u32, text: &str) {
        let target = self.targets.get(&line).unwrap_or(&self.name);
        self.writer.arrow(&self.name, "->>", target, text);
    }

    fn statements(&mut self, blocks: &[TextBlock]) {
        let mut blocks = blocks.iter().peekable();
        while let Some(block) = blocks.next() {
            let Some(fragment) = fragment(&block.text) else {
                self.statement(block.line, &block.text);
                continue;
            };
            self.writer.line(fragment, &block.text);
            self.inner(block);
            while let Some(other) = blocks.next_if(|next| next.text.starts_with("else")) {
                self.writer.line("else", other.text.trim_start_matches("else").trim());
                self.inner(other);
            }
            self.writer.line("end", "");
        }
    }

    fn inner(&mut self, block: &TextBlock) {
        self.writer.depth += 1;
        self.statements(&block.children);
        self.writer.depth -= 1;
    }
}

/// The block of Mermaid for a statement that has a block.
fn fragment(text: &str) -> Option<&'static str> {
    const FRAGMENTS: [(&str, &str); 6] = [
        ("if ", "alt"),
        ("on ", "opt"),
        ("for ", "loop"),
        ("repeat", "loop"),
        ("keep every", "par"),
        ("try", "critical"),
    ];
    FRAGMENTS
        .iter()
        .find(|(start, _)| text.starts_with(start))
        .map(|(_, fragment)| *fragment)
}

/// Splits `at 0s publish …` in front of its statement.
fn split_statement(text: &str) -> (&str, &str) {
    const STATEMENTS: [&str; 12] = [
        " publish ",
        " insert ",
        " update ",
        " delete ",
        " select ",
        " call ",
        " ack ",
        " redrive ",
        " begin",
        " repeat ",
        " sleep ",
        " nack ",
    ];
    let first = STATEMENTS.iter().filter_map(|word| text.find(word)).min();
    match first.filter(|at| !text[..*at].contains(['(', '='])) {
        Some(at) => (&text[..at], text[at..].trim()),
        None => (text, ""),
    }
}
