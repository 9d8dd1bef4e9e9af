//! The names of a text that fit at a place.

use super::CursorPlace;
use crate::base::texts::Language;
use crate::base::value::Name;
use crate::language::compile::{self, Variable};
use crate::language::diagnostics::TokenClass;
use crate::language::fault::FAULT_LINE_WORDS;
use crate::language::lexer::{self, Token, TokenKind};
use crate::language::lines;
use crate::language::parser::Parser;
use crate::model::program::FaultKind;
use crate::model::program::{Scenario, Service, TriggerKind, product};
use crate::model::sql::TableSchema;

/// Functions of programs and of SQL.
const FUNCTIONS: [&str; 9] = [
    "now",
    "coalesce",
    "fresh",
    "split_part",
    "length",
    "count",
    "sum",
    "min",
    "max",
];

/// Words behind which a new name stands.
const NEW_NAMES: [&str; 13] = [
    "as",
    "broker",
    "database",
    "for",
    "group",
    "handle",
    "memory",
    "outside",
    "queue",
    "savepoint",
    "service",
    "table",
    "topic",
];

/// Everything that a text names, as far as it has no errors.
pub struct KnownNames {
    scenario: Scenario,
    /// By service.
    variables: Vec<Vec<Variable>>,
}

impl KnownNames {
    pub fn of(text: &str) -> KnownNames {
        let mut ignored = Vec::new();
        let file = Parser::default().file(&lines::tree(text, &mut ignored));
        let (scenario, variables) = compile::with_variables(&file, &mut ignored);
        KnownNames { scenario, variables }
    }

    fn databases(&self) -> Vec<Name> {
        let databases = self.scenario.program.databases.iter();
        databases.map(|database| database.name.clone()).collect()
    }

    fn brokers(&self) -> Vec<Name> {
        let brokers = self.scenario.program.brokers.iter();
        brokers.map(|broker| broker.name.clone()).collect()
    }

    fn outsides(&self) -> Vec<Name> {
        let outsides = self.scenario.program.outsides.iter();
        outsides.map(|outside| outside.record.name.clone()).collect()
    }

    fn services(&self) -> Vec<Name> {
        let services = self.scenario.program.services.iter();
        services.map(|service| service.name.clone()).collect()
    }

    fn service(&self, name: &str) -> Option<(&Service, &[Variable])> {
        let index = self
            .scenario
            .program
            .services
            .iter()
            .position(|service| &*service.name == name)?;
        let variables = self.variables.get(index).map_or(&[][..], Vec::as_slice);
        Some((self.scenario.program.services.get(index)?, variables))
    }

    /// All tables, those of one database, or none.
    fn tables(&self, database: Option<&str>) -> impl Iterator<Item = &TableSchema> {
        let databases = self.scenario.program.databases.iter();
        let databases = databases.filter(move |schema| database.is_none_or(|name| *schema.name == *name));
        databases.flat_map(|schema| &schema.tables)
    }

    fn queues(&self, broker: Option<&str>) -> Vec<Name> {
        let program = &self.scenario.program;
        let is_its = |index: u16| {
            let name = program.brokers.get(usize::from(index)).map(|broker| &*broker.name);
            broker.is_none() || name == broker
        };
        let queues = program.queues.iter().filter(|queue| is_its(queue.broker));
        queues.map(|queue| queue.name.clone()).collect()
    }

    fn topics(&self) -> impl Iterator<Item = Name> {
        self.scenario.program.topics.iter().map(|topic| topic.name.clone())
    }

    /// The columns of a table or outside party, or the fields of a queue's messages.
    fn columns(&self, name: &str) -> Vec<Name> {
        let program = &self.scenario.program;
        let records = program.outsides.iter().map(|outside| &outside.record);
        let tables = self.tables(None).chain(records).filter(|table| *table.name == *name);
        let columns = tables
            .flat_map(|table| &table.columns)
            .map(|column| column.name.clone());
        let queues = program.queues.iter().filter(|queue| *queue.name == *name);
        columns
            .chain(queues.flat_map(|queue| queue.fields.iter().cloned()))
            .collect()
    }
}

/// The names that may stand at a place, the most likely first. `after` is the text behind the caret.
pub fn fitting(place: &CursorPlace<'_>, names: &KnownNames, after: &str) -> Vec<Name> {
    let (section, name) = place.section;
    let is_fault = FAULT_LINE_WORDS.iter().any(|word| word.eq_ignore_ascii_case(section));
    let last = place.statement.last();
    if place.expects(TokenClass::LanguageCode) {
        return Language::ALL
            .iter()
            .map(|language| Name::from(language.code()))
            .collect();
    }
    if last.is_some_and(|last| last.is_symbol(".")) {
        return members(place, names, after, is_fault);
    }
    let classes = [
        TokenClass::Name,
        TokenClass::Column,
        TokenClass::Expression,
        TokenClass::Statement,
    ];
    let previous = last.map_or("", |last| if last.kind == TokenKind::Word { last.text } else { "" });
    let previous = previous.to_ascii_lowercase();
    if !classes.iter().any(|class| place.expects(*class)) || NEW_NAMES.contains(&previous.as_str()) {
        return Vec::new();
    }
    match section.to_ascii_lowercase().as_str() {
        word if FaultKind::ALL
            .iter()
            .any(|kind| kind.names_party() && kind.name() == word) =>
        {
            [names.databases(), names.brokers(), names.outsides(), names.services()].concat()
        }
        _ if is_fault => names.services(),
        "promise" => in_promise(place, names, after),
        "broker" if previous == "like" => product::all().iter().map(|product| product.name.into()).collect(),
        "broker" => names.queues(None),
        "outside" if previous == "back" => names.queues(None),
        "service" if place.statement.first().is_some_and(|first| first.is_word("service")) => names.databases(),
        "service" => in_service(place, names, name, &previous, after),
        "database" => in_sql(place, names, &previous, after),
        _ => Vec::new(),
    }
}

/// The names behind a dot.
fn members(place: &CursorPlace<'_>, names: &KnownNames, after: &str, is_fault: bool) -> Vec<Name> {
    let before: Vec<&Token<'_>> = place.statement.iter().rev().skip(1).collect();
    let owner = match before.as_slice() {
        // `Relay#2.`
        [number, hash, owner, ..] if matches!(number.kind, TokenKind::Int(_)) && hash.is_symbol("#") => owner,
        [owner, ..] => owner,
        [] => return Vec::new(),
    };
    let service = names.service(owner.text);
    if is_fault {
        return service.map_or_else(Vec::new, |(service, _)| service.steps.clone());
    }
    if let [_, dot, party, ..] = before.as_slice()
        && dot.is_symbol(".")
    {
        let is_table = names.tables(Some(party.text)).any(|table| *table.name == *owner.text);
        return vec![Name::from(if is_table { "changes" } else { "dead" })];
    }
    if let Some((service, _)) = service {
        let handlers = handlers(service);
        return handlers.collect();
    }
    let variables = names
        .service(place.section.1)
        .map_or(&[][..], |(_, variables)| variables);
    let variables = variables.iter().filter(|variable| *variable.name == *owner.text);
    let fields: Vec<Name> = variables.flat_map(|variable| variable.fields.iter().cloned()).collect();
    let tables = names.tables(Some(owner.text)).map(|table| table.name.clone());
    let parties: Vec<Name> = tables.chain(names.queues(Some(owner.text))).collect();
    match (fields.is_empty(), parties.is_empty()) {
        (false, _) => fields,
        (_, false) => parties,
        // `effect.`, `cause.`, `excluded.` or an alias.
        _ => match names.columns(owner.text) {
            columns if columns.is_empty() => columns_near(place, names, after),
            columns => columns,
        },
    }
}

fn handlers(service: &Service) -> impl Iterator<Item = Name> {
    service.triggers.iter().filter_map(|trigger| match &trigger.kind {
        TriggerKind::Handle { name, .. } => Some(name.clone()),
        _ => None,
    })
}

fn functions() -> impl Iterator<Item = Name> {
    FUNCTIONS.into_iter().map(Name::from)
}

/// The columns of everything that the statement names, on both sides of the caret.
fn columns_near(place: &CursorPlace<'_>, names: &KnownNames, after: &str) -> Vec<Name> {
    let rest = lexer::tokens(after.lines().next().unwrap_or_default(), 1);
    let words = place.statement.iter().chain(&rest);
    let words = words.filter(|token| matches!(token.kind, TokenKind::Word | TokenKind::Quoted(_)));
    words
        .flat_map(|token| names.columns(token.text.trim_matches('"')))
        .collect()
}

fn in_promise(place: &CursorPlace<'_>, names: &KnownNames, after: &str) -> Vec<Name> {
    if !place.expects(TokenClass::Expression) {
        return [names.databases(), names.brokers(), names.outsides()].concat();
    }
    let rows = ["effect", "cause"].map(Name::from).into_iter();
    rows.chain(columns_near(place, names, after))
        .chain(functions())
        .collect()
}

fn in_service(place: &CursorPlace<'_>, names: &KnownNames, name: &str, previous: &str, after: &str) -> Vec<Name> {
    let Some((service, variables)) = names.service(name) else {
        return Vec::new();
    };
    let variables = || variables.iter().map(|variable| variable.name.clone());
    let is_variable = place.statement.last().is_some_and(|last| last.is_symbol(":"));
    if place.expects(TokenClass::Statement) {
        return handlers(service).collect();
    }
    let has = |words: &[&str]| {
        place
            .statement
            .iter()
            .any(|token| words.iter().any(|word| token.is_word(word)))
    };
    match previous {
        "publish" => [names.queues(None), names.topics().collect(), names.brokers()].concat(),
        "receive" | "redrive" => [names.queues(None), names.brokers()].concat(),
        "to" if has(&["redrive"]) => [names.queues(None), names.brokers()].concat(),
        "client" if place.statement.len() == 1 => names.brokers(),
        "call" => [names.outsides(), names.services()].concat(),
        "ack" | "nack" | "extend" | "keep" | "confirm" | "to" => variables().collect(),
        "on" if !place.expects(TokenClass::Expression) => [names.databases(), names.brokers()].concat(),
        _ if is_variable => variables().collect(),
        _ if previous == "follow" || has(&["select", "insert", "update", "delete"]) => {
            in_sql(place, names, previous, after)
        }
        _ if place.expects(TokenClass::Expression) => variables().chain(functions()).collect(),
        // The fields of `publish` and `call`.
        _ => columns_near(place, names, after),
    }
}

fn in_sql(place: &CursorPlace<'_>, names: &KnownNames, previous: &str, after: &str) -> Vec<Name> {
    match previous {
        "into" | "update" | "from" | "join" | "using" | "follow" | "on" if !place.expects(TokenClass::Expression) => {
            let tables = names.tables(None).map(|table| table.name.clone());
            tables.chain(names.databases()).collect()
        }
        _ => {
            let mut columns = columns_near(place, names, after);
            if columns.is_empty() {
                let tables = names.tables(None).flat_map(|table| &table.columns);
                columns = tables.map(|column| column.name.clone()).collect();
            }
            match place.expects(TokenClass::Expression) {
                true => columns.into_iter().chain(functions()).collect(),
                false => columns,
            }
        }
    }
}
