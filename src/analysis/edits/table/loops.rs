//! Edits within the loop over the messages of a batch or the rows of a poll, so that each item has a result of its own.

use super::editable::{Editable, free};
use super::inbox::{identity, inbox_insert, inbox_table};
use crate::analysis::edits::reading::{
    action, database_of_work, does, is_about, lines_of, located, sends, table, writes,
};
use crate::language::outline::{Block, Body, Splice, Statement, StatementKind, Word, Words};

/// Failures after which a row is parked. The message `edit-clause` and docs/change-a-design.md repeat the number.
const FAILURES_MAX: u32 = 5;

/// The queue, the batch and the message of `for message in batch`.
fn batch_loop<'b>(body: &Body<'b>) -> Option<(&'b str, &'b str, &'b str)> {
    let (queue, batch) = body.message().filter(|_| body.takes_batch())?;
    body.owner
        .words
        .begins(&format!("for {} in {batch}", body.owner.name()))
        .then(|| (queue, batch, body.owner.name()))
}

/// The lines of these statements, one level deeper than the first one is now, without its own indentation.
pub(super) fn indented(editable: &Editable<'_>, statements: &[Statement<'_>]) -> Option<String> {
    let (first, last) = (statements.first()?, statements.last()?);
    let indentation = &editable.text[first.lines.start..first.block.words.span().start];
    let lines = editable.text[first.lines.start..last.lines.end].lines();
    let lines = lines.map(|line| format!("  {}", line.strip_prefix(indentation).unwrap_or(line)));
    Some(lines.collect::<Vec<_>>().join("\n"))
}

pub(super) fn replaced(editable: &Editable<'_>, statements: &[Statement<'_>], lines: &str) -> Option<Splice> {
    let range = statements.first()?.lines.start..statements.last()?.lines.end;
    Some((range.clone(), editable.new_lines(range.start, range.start, lines).1))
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
    editable.texts(editable.bodies().iter().filter_map(|body| with_inbox(editable, body)))
}

fn with_inbox(editable: &Editable<'_>, body: &Body<'_>) -> Option<Vec<Splice>> {
    let ((queue, _, message), lines) = (batch_loop(body)?, body.trigger.descendants());
    let database = database_of_work(editable, body).filter(|_| body.database().is_some())?;
    let (inbox, declaration) = inbox_table(editable, body, database)?;
    if lines.iter().any(|line| is_about(action(line), &inbox)) {
        return None;
    }
    let begin = body.of_kind(StatementKind::Begin).next().map(|(index, _)| index + 1);
    let commit = body.of_kind(StatementKind::Commit).next_back().map(|(index, _)| index);
    let work = begin
        .zip(commit)
        .map_or(Some(work(body)), |(begin, commit)| body.statements.get(begin..commit))?;
    let key = format!("{message}.{}", identity(editable, queue));
    let insert = inbox_insert(&inbox, body.service.name(), &key);
    let is_new = free("is_new", |name| lines.iter().any(|line| line.words.has(name)));
    let guarded = format!(
        "{is_new} = {insert} on conflict do nothing returning message_id\nif {is_new}\n{}",
        indented(editable, work)?
    );
    let guarded = match lines.iter().any(|line| line.is("begin") && !line.words.has("on")) {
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
    for body in editable.bodies() {
        let Some((_, batch, message)) = batch_loop(&body) else {
            continue;
        };
        let lines = body.trigger.descendants();
        let ack = lines
            .iter()
            .find(|line| line.words.request().begins(&format!("ack {batch}")));
        // Before the commit of the whole batch, an acknowledgement would be too early.
        let commits_later = lines
            .iter()
            .any(|line| line.line > body.owner.last_line && does(line, &["commit"]));
        // A loop that notes failures goes on after them, and the failed message would be acknowledged, too.
        let notes_failures = lines.iter().any(|line| match line.line > body.owner.last_line {
            true => does(line, &["fail", "nack"]) && !line.is("on"),
            false => line.line > body.owner.line && line.is("on") && !line.words.begins("on duplicate"),
        });
        let skips_rounds = lines.iter().any(|line| does(line, &["continue"]));
        let Some(ack) = ack.filter(|_| !commits_later && !notes_failures && !skips_rounds) else {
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
    let fails = |own: &Statement<'_>| {
        own.block.is("if") && own.handlers.is_empty() && lines_of(own).last().is_some_and(|line| does(line, &["fail"]))
    };
    let Some(at) = statements.iter().position(fails) else {
        // A new handler would take the error away from the author's own.
        let line = statements.first()?.block.line;
        let is_around = |block: &Block<'_>| block.is("try") && (block.line..=block.last_line).contains(&line);
        if editable.service_blocks().any(is_around) {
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

/// A poller counts the failures of each row, goes on with the next one, and no longer takes a row that has failed too often.
pub fn park_row(editable: &Editable<'_>) -> Vec<String> {
    let bodies = editable.bodies();
    let polls = bodies.iter().filter(|body| body.trigger.is("every"));
    editable.texts(polls.filter_map(|body| with_parking(editable, body)))
}

fn with_parking(editable: &Editable<'_>, body: &Body<'_>) -> Option<Vec<Splice>> {
    let is_mark =
        |statement: &Statement<'_>| statement.kind == StatementKind::Write && !statement.main_part().begins("insert");
    let mark = body.statements.iter().rposition(is_mark)?;
    let (name, row) = (
        table(body.statements[mark].main_part())?,
        body.statements[mark].main_part().behind("where")?,
    );
    let (line, select) = body.trigger.descendants().into_iter().find_map(|line| {
        let words = &line.words[line.words.locate("select")?.start..];
        is_about(words, name).then_some((line.line, words))
    })?;
    // A cursor is one row for all items: the next item would move it past the one that failed.
    if !row.has(":") || editable.code(select).contains(&editable.code(row)) {
        return None;
    }
    let is_work = |own: &Statement<'_>| {
        lines_of(own).any(|own| own.line > line && (sends(own) || writes(own) || does(own, &["fail"])))
    };
    let work = &body.statements[body.statements[..mark].iter().position(is_work)?..=mark];
    let (column, added) = editable.with_column(name, "failures", "int not null default 0")?;
    let count = format!("update {name} set {column} = {column} + 1 where {}", editable.code(row));
    let mut splices = going_on(editable, work, "", &count).or_else(|| beside_handler(editable, body, &count))?;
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
