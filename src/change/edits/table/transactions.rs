//! Edits that widen a transaction.

use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::words::{action, does, lines_of, name, whole_action};
use crate::change::edits::writing::borders::{flattened, moved_beside};
use crate::language::outline::{Body, Splice, Statement, StatementKind, Words};
use crate::language::parse_if_valid;
use crate::model::program::design::{BlockFacts, StepFacts};

/// Merges separately committed statements into one transaction.
pub fn one_transaction(editable: &Editable<'_>) -> Vec<String> {
    let mut changes = Vec::new();
    for body in editable.bodies() {
        let body = flattened(editable, &body, true);
        changes.extend(widened(editable, &body));
        // A transaction that only makes a lock last is the edit "lock rows".
        let has_lock = body
            .statements
            .iter()
            .any(|statement| editable.has_lock_clause(editable.unwrapped(statement.block)));
        if has_several_sql(editable, &body) && !has_lock {
            changes.extend(enclosed(editable, &body).map(Vec::from));
        }
        changes.extend(claim_with_work(editable, &body));
        changes.extend(before_slow_work(editable, &body));
    }
    editable.texts(changes)
}

/// Joins each transaction with the next one, or with the SQL beside it.
fn widened(editable: &Editable<'_>, body: &Body<'_>) -> Vec<Vec<Splice>> {
    let is_sql = |statement: &&Statement<'_>| matches!(statement.kind, StatementKind::Read | StatementKind::Write);
    let covers_sql = |border: &Statement<'_>| !editable.runs(border.block, StepFacts::is_border_of_broker);
    let mut changes = Vec::new();
    for (at, commit) in body.of_kind(StatementKind::Commit) {
        if let Some(begin) = body.next(StatementKind::Begin, at) {
            changes.push(
                [commit, begin]
                    .map(|border| (border.lines.clone(), String::new()))
                    .into(),
            );
        } else if let Some(last) = body.statements[at + 1..].iter().take_while(is_sql).last()
            && covers_sql(commit)
        {
            changes.push(moved_beside(editable, commit, last.lines.end, last));
        }
    }
    for (at, begin) in body.of_kind(StatementKind::Begin) {
        if let Some(first) = body.statements[..at].iter().rev().take_while(is_sql).last()
            && covers_sql(begin)
        {
            changes.push(moved_beside(editable, begin, first.lines.start, first));
        }
    }
    changes
}

/// The writes that announce slow work commit together, before it begins.
fn before_slow_work(editable: &Editable<'_>, body: &Body<'_>) -> Option<Vec<Splice>> {
    let work = body
        .statements
        .iter()
        .position(|statement| statement.kind != StatementKind::Write)?;
    if work < 2 || !does(editable.unwrapped(body.statements[work].block), &["keep", "sleep"]) {
        return None;
    }
    let [begin, _] = enclosed(editable, body)?;
    let last = &body.statements[work - 1].lines;
    Some(vec![begin, editable.new_lines(last.end, last.start, "commit")])
}

/// A row that is first deleted or marked, and then processed, is committed only after that work.
fn claim_with_work(editable: &Editable<'_>, body: &Body<'_>) -> Option<Vec<Splice>> {
    let first = body.statements.first()?;
    let is_claim = editable.is_run_by(body.trigger, BlockFacts::polls)
        && body.statements.len() > 1
        && !body.owner.is("on")
        && first.kind == StatementKind::Write
        && editable.runs(editable.unwrapped(first.block), StepFacts::changes_rows);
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
    let bodies = editable
        .bodies()
        .into_iter()
        .map(|body| flattened(editable, &body, true));
    for body in bodies.filter(|body| has_several_sql(editable, body)) {
        for (_, read) in body.of_kind(StatementKind::Read) {
            let select = editable.unwrapped(read.block);
            if !does(select, &["select"]) {
                continue;
            }
            let lock = (!editable.has_lock_clause(select)).then(|| editable.appended(action(select), " for update"));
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
        let locked = lines.iter().skip_while(|line| !outline.has_lock_clause(line));
        for branch in locked.filter(|line| line.is("if")) {
            let Some(begin) = outline.transaction_at(branch, None) else {
                continue;
            };
            let mut earlier = lines
                .iter()
                .copied()
                .filter(|own| (begin.line..=branch.line).contains(&own.line));
            if earlier.any(|line| outline.writes(line)) {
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
    let has_borders = editable.block_runs(body.trigger, |step| step.begins() || step.commits());
    if has_borders || editable.transaction_at(body.trigger, None).is_some() {
        return None;
    }
    let is_work =
        |statement: &&Statement<'_>| statement.kind != StatementKind::Acknowledge && !statement.block.is("keep");
    let first = body.statements.iter().find(is_work)?.lines.start;
    let last = &body
        .statements
        .iter()
        .rfind(|statement| has_sql(editable, statement))?
        .lines;
    Some([
        editable.new_lines(first, first, "begin"),
        editable.new_lines(last.end, last.start, "commit"),
    ])
}

fn has_several_sql(editable: &Editable<'_>, body: &Body<'_>) -> bool {
    body.statements
        .iter()
        .filter(|statement| has_sql(editable, statement))
        .count()
        > 1
}

fn has_sql(editable: &Editable<'_>, statement: &Statement<'_>) -> bool {
    lines_of(statement).any(|line| editable.runs(line, StepFacts::reads_or_writes))
}
