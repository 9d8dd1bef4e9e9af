//! Edits within the loop over the messages of a batch or the rows of a poll, so that each item has a result of its own.

use crate::change::edits::reading::consumer::Consumer;
use crate::change::edits::reading::editable::{Editable, free};
use crate::change::edits::reading::message_ids::identity;
use crate::change::edits::reading::words::{action, does, encloses, is_about, lines_of, located, statements};
use crate::change::edits::writing::blocks::{indented, replaced};
use crate::change::edits::writing::borders::flattened;
use crate::change::edits::writing::inbox_lines::consumer_name;
use crate::change::edits::writing::inbox_lines::{inbox_insert, inbox_table};
use crate::language::outline::{Block, Body, Splice, Statement, StatementKind, Word, Words};
use crate::model::program::design::{BlockFacts, StepFacts};

/// Failures after which a row is parked. The message `edit-clause` and docs/change-a-design.md repeat the number.
const FAILURES_MAX: u32 = 5;

/// The queue, the batch and the message of `for message in batch`, in a receiver or in a method that gets its batch.
fn batch_loop<'b>(
    editable: &'b Editable<'b>,
    bodies: &'b [Body<'b>],
    body: &Body<'b>,
) -> Option<(&'b str, &'b str, &'b str)> {
    if !body.owner.is("for") {
        return None;
    }
    let consumer = Consumer::of(editable, bodies, body.service, editable.trigger_of(body.owner)?)?;
    let batch = consumer
        .places
        .iter()
        .find(|place| place.body().trigger.line == body.trigger.line)?
        .message?;
    let message = body.owner.name();
    let is_over_batch =
        editable.takes_batch(consumer.trigger) && body.owner.words.begins(&format!("for {message} in {batch}"));
    is_over_batch.then_some((consumer.source, batch, message))
}

/// The statements of a loop before its acknowledgements.
fn work<'b, 'd>(body: &'b Body<'d>) -> &'b [Statement<'d>] {
    let last = body
        .statements
        .iter()
        .rposition(|own| own.kind != StatementKind::Acknowledge);
    &body.statements[..last.map_or(0, |last| last + 1)]
}

/// Each message of a batch is stored in an inbox, and its work is done only if it is new.
pub fn inbox_for_each(editable: &Editable<'_>) -> Vec<String> {
    let bodies = editable.bodies();
    editable.texts(bodies.iter().filter_map(|body| {
        let (queue, _, message) = batch_loop(editable, &bodies, body)?;
        with_inbox(
            editable,
            &flattened(editable, body, false),
            &format!("{message}.{}", identity(editable, queue)),
        )
    }))
}

fn with_inbox(editable: &Editable<'_>, body: &Body<'_>, key: &str) -> Option<Vec<Splice>> {
    let lines = editable.pass_of(body.trigger);
    let database = editable.database_of_work(body).filter(|_| body.database().is_some())?;
    let (inbox, declaration) = inbox_table(editable, body, database);
    if lines
        .iter()
        .any(|line| editable.steps_at(line).any(StepFacts::is_inbox_entry))
    {
        return None;
    }
    let begin = body.of_kind(StatementKind::Begin).next().map(|(index, _)| index + 1);
    let commit = body.of_kind(StatementKind::Commit).next_back().map(|(index, _)| index);
    let work = begin
        .zip(commit)
        .map_or(Some(work(body)), |(begin, commit)| body.statements.get(begin..commit))?;
    let insert = inbox_insert(&inbox, &consumer_name(editable, body)?, key);
    let is_new = free("is_new", |name| lines.iter().any(|line| line.words.has(name)));
    let guarded = format!(
        "{is_new} = {insert} on conflict do nothing returning message_id\nif {is_new}\n{}",
        indented(editable, work)?
    );
    let guarded = match editable.transaction_at(work.first()?.block, None).is_some() {
        true => guarded,
        false => format!("begin\n{guarded}\ncommit"),
    };
    Some(
        declaration
            .into_iter()
            .chain([replaced(editable, work, &guarded)?])
            .collect(),
    )
}

/// Each message of a batch is acknowledged after its own work; in a second text, one that fails is also given back alone.
pub fn acknowledge_each(editable: &Editable<'_>) -> Vec<String> {
    let mut changes = Vec::new();
    let bodies = editable.bodies();
    for body in &bodies {
        let Some((_, batch, message)) = batch_loop(editable, &bodies, body) else {
            continue;
        };
        let lines = body.trigger.descendants();
        let ack = lines
            .iter()
            .find(|line| line.words.request().begins(&format!("ack {batch}")));
        // A round that ends with `continue` would not reach the new line.
        let skips_rounds = lines.iter().any(|line| does(line, &["continue"]));
        let Some(ack) = ack.filter(|_| !skips_rounds) else {
            continue;
        };
        let removed = (editable.lines(ack), String::new());
        let own = format!("ack {message}");
        changes.push(vec![
            editable.new_lines(body.lines().end, body.lines().start, &own),
            removed.clone(),
        ]);
        let alone = going_on(editable, &body.statements, &own, &format!("nack {message}"));
        changes.extend(alone.map(|splices| [splices, vec![removed]].concat()));
    }
    editable.texts(changes)
}

/// Lets the pass go on after a failure of these statements: a `fail` of theirs, or else a refusal. `last` follows their success.
fn going_on(editable: &Editable<'_>, statements: &[Statement<'_>], last: &str, instead: &str) -> Option<Vec<Splice>> {
    let last = if last.is_empty() {
        String::new()
    } else {
        format!("\n  {last}")
    };
    let Some(at) = statements.iter().position(ends_with_fail) else {
        if has_error_handling(editable, statements.first()?.block) {
            return None;
        }
        let lines = format!(
            "try\n{}{last}\non refused\n  {instead}",
            indented(editable, statements)?
        );
        return Some(vec![replaced(editable, statements, &lines)?]);
    };
    let (fail, rest) = (lines_of(&statements[at]).last()?, &statements[at + 1..]);
    let otherwise = replaced(editable, rest, &format!("else\n{}{last}", indented(editable, rest)?))?;
    Some(vec![(action(fail).span(), instead.to_owned()), otherwise])
}

fn has_effect_or_fails(editable: &Editable<'_>, line: &Block<'_>) -> bool {
    editable.has_effect(line) || editable.lines_run_by(line).iter().any(|inner| does(inner, &["fail"]))
}

fn ends_with_fail(branch: &Statement<'_>) -> bool {
    branch.block.is("if")
        && branch.handlers.is_empty()
        && lines_of(branch).last().is_some_and(|line| does(line, &["fail"]))
}

/// True if a `try` around a line reacts to errors with more than a log row. A new handler would take the error away from it.
fn has_error_handling(editable: &Editable<'_>, line: &Block<'_>) -> bool {
    let bodies = editable.bodies();
    let tries = statements(&bodies).filter(|statement| statement.block.is("try") && encloses(statement.block, line));
    tries
        .flat_map(|statement| statement.handlers)
        .any(|handler| editable.block_runs(handler, StepFacts::is_work))
}

/// A poller counts the failures of each row, goes on with the next one, and no longer takes a row that has failed too often.
pub fn park_row(editable: &Editable<'_>) -> Vec<String> {
    let bodies = editable.bodies();
    let polls = bodies
        .iter()
        .filter(|body| editable.is_run_by(body.trigger, BlockFacts::polls));
    editable.texts(polls.filter_map(|body| with_parking(editable, body)))
}

fn with_parking(editable: &Editable<'_>, body: &Body<'_>) -> Option<Vec<Splice>> {
    let mark = body.statements.iter().rposition(|statement| {
        statement.kind == StatementKind::Write && editable.block_runs(statement.block, StepFacts::changes_rows)
    })?;
    let marking = editable.unwrapped(body.statements[mark].block);
    let (table, row) = (editable.table_at(marking)?, action(marking).behind("where")?);
    let name = table.name();
    let pass = editable.pass_of(body.trigger);
    let (later, select) = pass.iter().enumerate().find_map(|(index, line)| {
        let words = &line.words[line.words.locate("select")?.start..];
        is_about(words, &table.schema.name).then_some((&pass[index + 1..], words))
    })?;
    // A cursor is one row for all items: the next item would move it past the one that failed.
    if !row.has(":") || editable.code(select).contains(&editable.code(row)) {
        return None;
    }
    let is_work = |statement: &Statement<'_>| {
        let mut after_select = lines_of(statement).filter(|line| later.iter().any(|other| other.line == line.line));
        !statement.block.is("keep") && after_select.any(|line| has_effect_or_fails(editable, line))
    };
    let work = &body.statements[body.statements[..mark].iter().position(is_work)?..=mark];
    let (column, added) = editable.with_column(table, "failures", "int not null default 0")?;
    let count = format!("update {name} set {column} = {column} + 1 where {}", editable.code(row));
    let mut splices = beside_handler(editable, body, &count)
        .filter(|_| !work.iter().any(ends_with_fail))
        .or_else(|| going_on(editable, work, "", &count))?;
    splices.extend([added, with_condition(select, &format!("{column} < {FAILURES_MAX}"))?]);
    Some(splices)
}

/// Gives the `try` around a block a handler for refusals: this line, and what its `on error` does. An outage must not count.
fn beside_handler(editable: &Editable<'_>, body: &Body<'_>, line: &str) -> Option<Vec<Splice>> {
    let bodies = editable.bodies();
    let [handler] = located(&bodies, body.owner)?.1.handlers else {
        return None;
    };
    let general = bodies
        .iter()
        .find(|own| own.owner.line == handler.line && handler.words.begins("on error"))?;
    let (at, mut rest) = (editable.lines(handler).start, indented(editable, &general.statements)?);
    // A label may stand only once.
    for labelled in handler.descendants().iter().filter(|own| own.words[1..].begins(":")) {
        rest = rest.replacen(&format!("{}: ", labelled.words[0].text), "", 1);
    }
    Some(vec![editable.new_lines(
        at,
        at,
        &format!("on refused\n  {line}\n{rest}"),
    )])
}

/// Adds a condition to a select. `None` if it has an `or`, which would need parentheses.
fn with_condition(select: &[Word<'_>], condition: &str) -> Option<Splice> {
    let is_end = |word: &Word<'_>| {
        ["where", "order", "limit", "fetch", "for", ")", ";"]
            .iter()
            .any(|own| word.is(own))
    };
    let from = select.behind("from").filter(|_| !select.has("or"))?;
    let (tables, rest) = from.split_at(from.iter().position(is_end).unwrap_or(from.len()));
    let (at, text) = match rest.begins("where") {
        true => (rest[0].span().end, format!(" {condition} and")),
        false => (tables.span().end, format!(" where {condition}")),
    };
    Some((at..at, text))
}
