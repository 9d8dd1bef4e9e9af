//! The inbox switch: no inbox, an inbox in a separate transaction, or an inbox in the transaction of the work.

use super::guard::Guard;
use super::site::{OFF, Site};
use super::{SwitchKind, ack};

use crate::change::edits::reading::consumer::{Consumer, MessageScope, consumers};
use crate::change::edits::reading::editable::{Editable, on_database};
use crate::change::edits::reading::words::{action, encloses, located, variable};
use crate::change::edits::writing::declaring::new_database;
use crate::change::edits::writing::inbox_lines::{
    INBOX_COLUMNS, consumer_name, early_exit, inbox_insert, inbox_table, usual_answer,
};
use crate::language;
use crate::language::outline::{Block, Body, Splice, StatementKind, Words};
use crate::model::program::design::StepFacts;

const OWN: &str = "own-transaction";
pub const SAME: &str = "same-transaction";
const CHOICES: [&str; 3] = [OFF, OWN, SAME];

pub fn sites<'d>(editable: &'d Editable<'d>, bodies: &'d [Body<'d>]) -> Vec<Site<'d>> {
    let consumers = consumers(editable, bodies);
    let numbered = consumers.iter().enumerate();
    numbered
        .filter_map(|(number, consumer)| site(editable, consumer, number))
        .collect()
}

fn site<'d>(editable: &'d Editable<'d>, consumer: &Consumer<'d>, number: usize) -> Option<Site<'d>> {
    // An inbox around the whole block would deduplicate the batch by the id of a single message.
    if editable.takes_batch(consumer.trigger) {
        return None;
    }
    let at = (consumer.service.name(), consumer.places.first()?.body().trigger.line);
    let site = match guard(editable, consumer) {
        // Such an inbox is a queue: without it, no work would be done.
        Some(guard) if editable.design.is_handed_on(guard.table.relation) => return None,
        Some(guard) => {
            let current = if guard.shared_work().is_empty() { OWN } else { SAME };
            Site::new(SwitchKind::Inbox, at, (current, &CHOICES), move |choice| match choice {
                OFF => guard.removed(),
                OWN => guard.split(),
                _ => match guard.moved_to_work() {
                    Some(moved) => joined(&moved, number),
                    None => guard.joined(),
                },
            })
        }
        None => {
            let place = place_of_work(editable, consumer)?.clone();
            Site::new(SwitchKind::Inbox, at, (OFF, &CHOICES), move |choice| match choice {
                OWN => with_own_transaction(editable, &place),
                _ => {
                    let first_in_transaction = behind_begin(editable, &place, StepFacts::has_effect);
                    first_in_transaction.or_else(|| joined(&with_own_transaction(editable, &place)?, number))
                }
            })
        }
    };
    // A rollback cannot undo a call, so an inbox helps less here.
    let calls = consumer.lines().any(|block| editable.runs(block, StepFacts::calls));
    Some(site.about(consumer.source).minor_if(calls))
}

/// Returns the text with a new inbox, if one transaction has all writes of the consumer. An earlier request is repeated for a known message.
pub fn with_inbox_behind_begin<'d>(editable: &'d Editable<'d>, consumer: &Consumer<'d>) -> Option<String> {
    behind_begin(editable, place_of_work(editable, consumer)?, StepFacts::writes)
}

pub fn lacks_inbox<'d>(editable: &'d Editable<'d>, consumer: &Consumer<'d>) -> bool {
    guard(editable, consumer).is_none() && place_of_work(editable, consumer).is_some()
}

/// Finds the entry in an inbox that guards some work, be it that of a worker.
fn guard<'d>(editable: &'d Editable<'d>, consumer: &Consumer<'d>) -> Option<Guard<'d>> {
    let mut guards = consumer.places.iter().flat_map(|place| Guard::all(editable, place));
    guards.find(|guard| !guard.work().is_empty() || editable.design.is_handed_on(guard.table.relation))
}

/// The block that gets a new inbox. `None` if the consumer has no work, or only stores its message for a worker, once.
fn place_of_work<'c, 'd>(editable: &Editable<'_>, consumer: &'c Consumer<'d>) -> Option<&'c MessageScope<'d>> {
    let is_intake = |block: &Block<'_>| {
        let is_queued = editable
            .table_at(block)
            .is_some_and(|table| editable.design.is_handed_on(table.relation));
        action(block).has("on conflict") && is_queued
    };
    let mut effects = consumer
        .lines()
        .filter(|block| editable.steps_at(block).any(StepFacts::has_effect));
    effects.find(|block| !is_intake(block))?;
    let mut place = consumer.places.first()?;
    while let Some(method) = method_with_all_writes(consumer, place) {
        place = method;
    }
    Some(place)
}

/// Such a method takes the inbox if it knows the message id, or has a transaction and can be given that id.
fn method_with_all_writes<'c, 'd>(
    consumer: &'c Consumer<'d>,
    caller: &MessageScope<'d>,
) -> Option<&'c MessageScope<'d>> {
    let editable = caller.editable;
    let mut writes = caller.main_path();
    writes.retain(|line| editable.writes(line));
    let [call] = writes[..] else { return None };
    let is_in_loop = editable.path_to(call.line).iter().any(|owner| owner.is("for"));
    if is_in_loop || editable.transaction_at(call, None).is_some() {
        return None;
    }

    let method = editable.method_of(call)?;
    let place = consumer
        .places
        .iter()
        .find(|place| place.body().trigger.line == method.line)?;
    // The caller would repeat its own requests for a known message.
    let sends_too = caller
        .main_path()
        .iter()
        .any(|line| line.line != call.line && editable.sends(line));
    let has_transaction = editable.runs(call, StepFacts::begins);
    let can_get_id =
        place.id_arguments.is_some() && (variable(call).is_none() || usual_answer(editable, method).is_some());
    let is_apt = if has_transaction {
        place.has_id || can_get_id
    } else {
        place.has_id && !sends_too
    };
    is_apt.then_some(place)
}

fn with_own_transaction(editable: &Editable<'_>, place: &MessageScope<'_>) -> Option<String> {
    let start = editable
        .lines(begin_in_try(place).or_else(|| first_work(place.body()))?)
        .start;
    with_entry(editable, place, &|entry, on| {
        editable.new_lines(start, start, &format!("begin{on}\n{entry}\ncommit{on}"))
    })
}

/// `None` unless one transaction has all these steps of the block, and runs once for a message.
fn behind_begin<'d>(
    editable: &'d Editable<'d>,
    place: &MessageScope<'d>,
    is_work: fn(&StepFacts<'d>) -> bool,
) -> Option<String> {
    let database = editable.database_of_work(place.body())?;
    let work = place
        .main_path()
        .into_iter()
        .filter(|line| editable.runs(line, is_work));
    let begins: Option<Vec<&Block<'_>>> = work.map(|line| editable.transaction_at(line, Some(database))).collect();
    let begins = begins?;
    let (_, begin) = located(place.bodies, begins.first()?)?;
    let is_in_loop = editable.path_to(begin.block.line).iter().any(|owner| owner.is("for"));
    if is_in_loop || begins.iter().any(|other| other.line != begin.block.line) {
        return None;
    }
    with_entry(editable, place, &|entry, _| {
        editable.new_lines(begin.lines.end, begin.lines.start, entry)
    })
}

/// `placed` gets the insert with its handler, and the words behind a border of its database.
fn with_entry(
    editable: &Editable<'_>,
    place: &MessageScope<'_>,
    placed: &dyn Fn(&str, &str) -> Splice,
) -> Option<String> {
    let body = place.body();
    let (table, declarations, on) = match editable.database_of_work(body) {
        Some(database) => {
            let (table, declaration) = inbox_table(editable, body, database);
            (table, Vec::from_iter(declaration), on_database(body, database))
        }
        None => {
            let name = editable.unused(&format!("{}DB", body.service.name()));
            let database = new_database(editable, body.service, &name, &format!("table inbox {INBOX_COLUMNS}"));
            ("inbox".to_owned(), database, String::new())
        }
    };
    let is_late = match ack::position(place) {
        Some(position) => position != ack::FIRST,
        None => place
            .main_path()
            .last()
            .is_some_and(|last| editable.runs(last, StepFacts::acknowledges)),
    };
    let exit = match place.message.filter(|_| is_late) {
        Some(message) => format!("ack {message}\n  done"),
        None => early_exit(editable, body),
    };
    let insert = inbox_insert(&table, &consumer_name(editable, body)?, &place.key);
    let entry = format!("{insert}\non duplicate\n  rollback{on}\n  {exit}");
    let splices = declarations
        .into_iter()
        .chain(place.id_arguments.clone()?)
        .chain([placed(&entry, &on)]);
    Some(editable.spliced(splices.collect()))
}

fn first_work<'d>(body: &Body<'d>) -> Option<&'d Block<'d>> {
    let mut others = body
        .statements
        .iter()
        .filter(|statement| statement.kind != StatementKind::Acknowledge);
    Some(others.find(|statement| !statement.block.is("keep"))?.block)
}

/// The `begin` within a `try` whose transaction has all writes of the block, and no request before it.
fn begin_in_try<'d>(place: &MessageScope<'d>) -> Option<&'d Block<'d>> {
    let (editable, path) = (place.editable, place.main_path());
    let begin = editable.transaction_at(path.iter().find(|line| editable.has_effect(line))?, None)?;
    let owners = editable.path_to(begin.line);
    let attempt = owners.iter().rfind(|owner| owner.is("try"))?;
    let has_all_writes = path
        .iter()
        .all(|line| encloses(attempt, line) || !editable.writes(line));
    (has_all_writes && !owners.iter().any(|owner| owner.is("for"))).then_some(begin)
}

/// Joins the inbox and the work into one transaction, for the consumer at this index.
fn joined(text: &str, number: usize) -> Option<String> {
    let scenario = language::parse_if_valid(text)?;
    let editable = Editable::new(text, &scenario);
    let bodies = editable.bodies();
    let consumers = consumers(&editable, &bodies);
    let guard = guard(&editable, consumers.get(number)?)?;
    guard.joined()
}
