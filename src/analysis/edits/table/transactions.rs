//! Edits that widen a transaction.

use super::editable::Editable;
use crate::analysis::edits::facts::WriteKind;
use crate::analysis::edits::reading::{
    action, does, inlined, is_of_broker, lines_of, name, sends, whole_action, writes,
};
use crate::language::outline::{Block, Body, Splice, Statement, StatementKind, Words};
use crate::language::parse_if_valid;

/// Merges separately committed statements into one transaction.
pub fn one_transaction(editable: &Editable<'_>) -> Vec<String> {
    let mut changes = Vec::new();
    // A poller commits its claim first so that others see it, and so that a failure does not undo it.
    let is_claimed = |body: &Body<'_>| {
        let Some(poller) = editable.facts_of(body.trigger).filter(|facts| facts.polls()) else {
            return false;
        };
        [WriteKind::Update, WriteKind::Delete]
            .into_iter()
            .any(|end| poller.holds_row_during_work(WriteKind::Update, end))
    };
    for body in editable.bodies().into_iter().filter(|body| !is_claimed(body)) {
        let is_sql = |statement: &&Statement<'_>| matches!(statement.kind, StatementKind::Read | StatementKind::Write);
        let covers_sql = |border: &Statement<'_>| !is_of_broker(editable, border.block);
        for (at, commit) in body.of_kind(StatementKind::Commit) {
            if let Some(begin) = body.next(StatementKind::Begin, at) {
                // A commit behind a call saves the record of that call from a later failure.
                let mut earlier = body.statements[..at].iter().flat_map(lines_of);
                if earlier.any(|line| does(line, &["call"])) {
                    continue;
                }
                changes.push(
                    [commit, begin]
                        .map(|border| (border.lines.clone(), String::new()))
                        .into(),
                );
            } else if let Some(last) = body.statements[at + 1..].iter().take_while(is_sql).last()
                && covers_sql(commit)
            {
                changes.push(editable.moved(&commit.lines, last.lines.end));
            }
        }
        for (at, begin) in body
            .of_kind(StatementKind::Begin)
            .filter(|(_, begin)| covers_sql(begin))
        {
            if let Some(first) = body.statements[..at].iter().rev().take_while(is_sql).last() {
                changes.push(editable.moved(&begin.lines, first.lines.start));
            }
        }
        // A transaction that only makes a lock last is the edit "lock rows".
        let has_lock = body
            .statements
            .iter()
            .any(|statement| editable.has_lock_clause(statement.block));
        if has_several_sql(&body) && !records_call(&body) && !has_lock {
            changes.extend(enclosed(editable, &body).map(Vec::from));
        }
        changes.extend(claim_with_work(editable, &body));
        // The writes that announce slow work commit before it begins.
        if let Some(work @ 2..) = body.statements.iter().position(|own| own.kind != StatementKind::Write)
            && does(body.statements[work].block, &["keep", "sleep"])
            && let Some([begin, _]) = enclosed(editable, &body)
        {
            let last = &body.statements[work - 1].lines;
            changes.push(vec![begin, editable.new_lines(last.end, last.start, "commit")]);
        }
    }
    editable.texts(changes)
}

/// True if a write comes before a call, in a block that nothing runs again. A rollback would erase the only record of the call.
fn records_call(body: &Body<'_>) -> bool {
    let is_retried = ["every", "receive", "follow"].iter().any(|word| body.trigger.is(word));
    let later = body
        .statements
        .iter()
        .skip_while(|own| own.kind != StatementKind::Write);
    !is_retried && later.flat_map(lines_of).any(|line| does(line, &["call"]))
}

/// A row that is first deleted or marked, and then processed, is committed only after that work.
fn claim_with_work(editable: &Editable<'_>, body: &Body<'_>) -> Option<Vec<Splice>> {
    let first = body.statements.first()?;
    let is_claim = body.trigger.is("every")
        && body.statements.len() > 1
        && !body.owner.is("on")
        && first.kind == StatementKind::Write
        && !first.main_part().begins("insert");
    let [begin, _] = enclosed(editable, body).filter(|_| is_claim)?;
    Some(vec![
        begin,
        editable.new_lines(body.lines().end, first.lines.start, "commit"),
    ])
}

/// Locks the rows that a statement reads until the transaction ends.
pub fn lock_any_read(editable: &Editable<'_>) -> Vec<String> {
    let mut changes = Vec::new();
    // A lock protects nothing if the transaction ends with its select.
    for body in editable.bodies().into_iter().filter(has_several_sql) {
        for (_, read) in body.of_kind(StatementKind::Read) {
            let lock =
                (!editable.has_lock_clause(read.block)).then(|| editable.appended(read.main_part(), " for update"));
            let splices = Vec::from_iter(lock.into_iter().chain(enclosed(editable, &body).into_iter().flatten()));
            changes.extend(Some(splices).filter(|own| !own.is_empty()));
        }
    }
    editable.texts(changes)
}

/// Adds `rollback` to each branch that returns behind a lock, before its transaction has written anything. The caller would otherwise keep that lock.
pub fn with_locks_released(text: &str) -> String {
    let Some(scenario) = parse_if_valid(text) else {
        return text.to_owned();
    };
    let (outline, mut splices) = (Editable::new(text, &scenario), Vec::new());
    for body in outline.bodies().iter().filter(|body| body.is_outermost()) {
        let lines = body.trigger.descendants();
        let may_write = |line| writes(line) || inlined(body.service, line).is_some();
        let locked = lines.iter().skip_while(|line| !outline.has_lock_clause(line));
        for branch in locked.filter(|line| line.is("if")) {
            let Some(begin) = outline.transaction_at(branch, None) else {
                continue;
            };
            let mut earlier = lines
                .iter()
                .copied()
                .filter(|own| (begin.line..=branch.line).contains(&own.line));
            if earlier.any(may_write) {
                continue;
            }
            let database = action(begin).behind("on").and_then(name);
            let rollback = database.map_or("rollback".to_owned(), |own| format!("rollback on {own}"));
            match &branch.children[..] {
                [exit] if exit.is("return") => {
                    let start = outline.lines(exit).start;
                    splices.push(outline.new_lines(start, start, &rollback));
                }
                [] if does(branch, &["return"]) => {
                    let (test, exit) = branch.words.split_at(branch.words.len() - whole_action(branch).len());
                    let (place, block) = (outline.lines(branch), format!("  {rollback}\n  {}", outline.code(exit)));
                    splices.push((test.span().end..exit.span().end, String::new()));
                    splices.push(outline.new_lines(place.end, place.start, &block));
                }
                _ => {}
            }
        }
    }
    outline.spliced(splices)
}

/// `begin` and `commit` for a body that has no transaction. Requests behind its last SQL statement stay outside: within the transaction
/// they would announce work that is not committed yet.
fn enclosed(editable: &Editable<'_>, body: &Body<'_>) -> Option<[Splice; 2]> {
    body.database()?;
    let lines = body.trigger.descendants();
    if lines.iter().any(|block| block.is("begin") || block.is("commit")) {
        return None;
    }
    let is_work =
        |statement: &&Statement<'_>| statement.kind != StatementKind::Acknowledge && !statement.block.is("keep");
    let first = body.statements.iter().find(is_work)?.lines.start;
    let end = body
        .statements
        .iter()
        .rfind(|statement| has_sql(body, statement))
        .map_or(first, |last| last.lines.end);
    Some([
        editable.new_lines(first, first, "begin"),
        editable.new_lines(end, first, "commit"),
    ])
}

fn has_several_sql(body: &Body<'_>) -> bool {
    body.statements.iter().filter(|own| has_sql(body, own)).count() > 1
}

/// True for SQL, and for the call of an own handler that only has SQL.
fn has_sql(body: &Body<'_>, statement: &Statement<'_>) -> bool {
    let is_sql = |line: &Block<'_>| {
        ["select", "insert", "update", "delete"]
            .iter()
            .any(|verb| line.words.has(verb))
    };
    let calls_sql = |line| {
        let lines = inlined(body.service, line).map_or_else(Vec::new, |(handler, _)| handler.descendants());
        lines.iter().any(|own| is_sql(own)) && !lines.iter().any(|own| sends(own) || does(own, &["begin", "sleep"]))
    };
    lines_of(statement).any(|line| is_sql(line) || calls_sql(line))
}
