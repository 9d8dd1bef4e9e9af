//! The inbox switch: no inbox, an inbox in a separate transaction, or an inbox in the transaction of the work.

use super::consumer::{Consumer, MessageScope, consumers};
use super::guard::Guard;
use super::site::{OFF, Site};
use super::{SwitchKind, ack};
use crate::analysis::edits::reading::{
    action, database_of_work, does, is_about, is_promised, main_path, sends, table, writes,
};
use crate::analysis::edits::table::Editable;
use crate::analysis::edits::table::editable::on_database;
use crate::analysis::edits::table::inbox::{INBOX_COLUMNS, early_exit, inbox_insert, inbox_table};
use crate::language;
use crate::language::outline::{Block, Body, Splice, Statement, StatementKind, Words};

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
    if consumer.places.first()?.body().takes_batch() {
        return None;
    }
    let at = (consumer.service.name(), consumer.places.first()?.body().trigger.line);
    let site = match guard(editable, consumer) {
        Some(guard) if is_handed_on(editable, consumer, guard.table) => return None,
        Some(guard) => {
            let current = if guard.shared_work().is_empty() { OWN } else { SAME };
            Site::new(SwitchKind::Inbox, at, (current, &CHOICES), move |choice| match choice {
                OFF => guard.removed(),
                OWN => guard.split(),
                _ => guard.joined(),
            })
        }
        None => {
            let place = place_of_work(editable, consumer)?.clone();
            Site::new(SwitchKind::Inbox, at, (OFF, &CHOICES), move |choice| match choice {
                OWN => with_own_transaction(editable, &place),
                _ => joined(&with_own_transaction(editable, &place)?, number),
            })
        }
    };
    // A rollback cannot undo a call, so an inbox helps less here.
    let calls = consumer.lines().any(|block| does(block, &["call"]));
    Some(site.about(consumer.source).minor_if(calls))
}

/// Finds the guard that acts as an inbox. A checked insert into business data is idempotent work, not an inbox.
fn guard<'d>(editable: &'d Editable<'d>, consumer: &Consumer<'d>) -> Option<Guard<'d>> {
    let mut guards = consumer.places.iter().flat_map(|place| Guard::all(editable, place));
    guards.find(|guard| {
        !is_promised(editable, guard.table)
            && (!guard.work().is_empty() || is_handed_on(editable, consumer, guard.table))
    })
}

/// True if a worker takes the rows of this table. Such an inbox is a queue: without it, no work would be done.
fn is_handed_on(editable: &Editable<'_>, consumer: &Consumer<'_>, name: &str) -> bool {
    let triggers = editable.declared("service").flat_map(|service| &service.children);
    let is_worker = |trigger: &&Block<'_>| {
        let is_own = consumer
            .places
            .iter()
            .any(|place| place.body().trigger.line == trigger.line);
        !is_own && !trigger.is("receive") && !trigger.is("handle")
    };
    let takes = |block: &Block<'_>| {
        let reads = does(block, &["select"]) || action(block).has("returning");
        reads && is_about(action(block), name) || block.is("follow") && is_about(&block.words, name)
    };
    triggers.filter(is_worker).flat_map(Block::descendants).any(takes)
}

/// The block that gets a new inbox. `None` if the consumer has no work, or only stores its message for a worker, once.
fn place_of_work<'c, 'd>(editable: &Editable<'_>, consumer: &'c Consumer<'d>) -> Option<&'c MessageScope<'d>> {
    let is_intake = |block: &Block<'_>| {
        let is_queued = table(action(block)).is_some_and(|name| is_handed_on(editable, consumer, name));
        action(block).has("on conflict") && is_queued
    };
    let mut effects = consumer.lines().filter(|block| writes(block) || sends(block));
    effects.find(|block| !is_intake(block))?;
    let has_rows = |place: &&MessageScope<'_>| place.has_id && main_path(place.body().trigger).into_iter().any(writes);
    consumer.places.iter().find(has_rows).or(consumer.places.first())
}

fn with_own_transaction(editable: &Editable<'_>, place: &MessageScope<'_>) -> Option<String> {
    let body = place.body();
    let (table, declarations, on) = match database_of_work(editable, body) {
        Some(database) => {
            let (table, declaration) = inbox_table(editable, body, database)?;
            (table, Vec::from_iter(declaration), on_database(body, database))
        }
        None => ("inbox".to_owned(), new_database(editable, body.service), String::new()),
    };
    let is_late = ack::position(place).is_some_and(|position| position != ack::FIRST);
    let exit = match place.message.filter(|_| is_late) {
        Some(message) => format!("ack {message}\n  done"),
        None => early_exit(editable, body),
    };
    let insert = inbox_insert(&table, body.service.name(), &place.key);
    let lines = format!("begin{on}\n{insert}\non duplicate\n  rollback{on}\n  {exit}\ncommit{on}");
    let is_work =
        |statement: &&Statement<'_>| statement.kind != StatementKind::Acknowledge && !statement.block.is("keep");
    let start = body.statements.iter().find(is_work)?.lines.start;
    let splices = declarations
        .into_iter()
        .chain([editable.new_lines(start, start, &lines)]);
    Some(editable.spliced(splices.collect()))
}

/// Adds a database with an inbox for a service that has no database.
fn new_database(editable: &Editable<'_>, service: &Block<'_>) -> Vec<Splice> {
    let name = editable.unused(&format!("{}DB", service.name()));
    let above = editable
        .declared("database")
        .chain(editable.declared("broker"))
        .filter(|declaration| declaration.line < service.line);
    let at = above
        .map(|declaration| editable.lines(declaration).end)
        .max()
        .unwrap_or(editable.lines(service).start);
    let declaration = format!("database {name}\n  table inbox {INBOX_COLUMNS}");
    let head = service.words.iter().skip(2).take_while(|word| !word.is("from")).count() + 2;
    let end = service.words[..head.min(service.words.len())].span().end;
    vec![
        editable.new_lines(at, editable.lines(service).start, &declaration),
        (end..end, format!(" on {name}")),
    ]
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
