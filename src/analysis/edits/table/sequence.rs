//! Edits that move a statement within its block.

use super::editable::Editable;
use crate::analysis::edits::reading::{all_borders, counted_columns, is_called_again, table};
use crate::language::outline::{Body, Statement, StatementKind, Words};
use std::ops::Range;

/// Lines, and the place where they go.
type Move = (Range<usize>, usize);

/// One text for each move that `moves` finds for a request, given its index.
fn moving(editable: &Editable<'_>, moves: impl Fn(&Body<'_>, usize, &Statement<'_>) -> Vec<Move>) -> Vec<String> {
    let mut all = Vec::new();
    for body in editable.bodies() {
        all.extend(
            body.of_kind(StatementKind::Send)
                .flat_map(|(at, statement)| moves(&body, at, statement)),
        );
    }
    all.retain(|(lines, to)| ![lines.start, lines.end].contains(to));
    editable.texts(all.iter().map(|(lines, to)| editable.moved(lines, *to)))
}

/// Marks a row as done after the message is sent, or sends before the transaction that marks it.
pub fn write_after_sending(editable: &Editable<'_>) -> Vec<String> {
    moving(editable, |body, at, send| {
        // Where nothing runs the block again, a write is the cause of the request, and not its mark.
        if body.trigger.is("at") || body.trigger.is("handle") && !is_called_again(editable, body.service, body.trigger)
        {
            return Vec::new();
        }
        // A write that another one of its table follows after the request is a claim. It keeps rivals out, and must stay first.
        let is_claim = |write: &Statement<'_>| {
            let mut later = near_writes(body.statements[at..].iter());
            later.any(|other| table(other.main_part()) == table(write.main_part()))
        };
        let marks = near_writes(body.statements[..at].iter().rev()).filter(|write| is_mark(write) && !is_claim(write));
        let mut moves: Vec<Move> = marks.map(|mark| (mark.lines.clone(), send.lines.end)).collect();
        let begin = body.of_kind(StatementKind::Begin).rfind(|(begin, _)| *begin < at);
        let is_marked = near_writes(body.statements.iter().skip(begin.map_or(at, |(index, _)| index + 1))).any(is_mark);
        // A request must not leave the lock that keeps its rivals out.
        let is_locked = body.statements[..at]
            .iter()
            .any(|statement| editable.has_lock_clause(statement.block));
        moves.extend(
            begin
                .filter(|_| is_marked && !is_locked)
                .map(|(_, begin)| (send.lines.clone(), begin.lines.start)),
        );
        moves
    })
}

/// Sends a message after the commit.
pub fn send_after_commit(editable: &Editable<'_>) -> Vec<String> {
    moving(editable, |body, at, send| {
        // After the commit of its mark, a poller would never try the request again.
        let mut writes = body.of_kind(StatementKind::Write);
        if body.trigger.is("every") && writes.any(|(_, write)| is_mark(write)) {
            return Vec::new();
        }
        // The transaction behind a call records its result, and the handlers around it decide by that result.
        let is_recorded = body.next(StatementKind::Begin, at).is_some() || body.owner.is("try");
        let commit = body.next(StatementKind::Commit, at);
        let commit = commit
            .filter(|_| !is_recorded || send.main_part().begins("publish"))
            .into_iter();
        // Without a transaction, each write commits by itself.
        let writes = body.statements[at + 1..]
            .iter()
            .take_while(|own| own.kind == StatementKind::Write);
        let is_alone =
            all_borders(body.trigger).is_empty() && body.trigger.is("at") && send.main_part().begins("publish");
        let ends = commit.chain(writes.last().filter(|_| is_alone));
        ends.map(|end| (send.lines.clone(), end.lines.end)).collect()
    })
}

/// The writes up to the next `begin` or `commit`.
fn near_writes<'s>(statements: impl Iterator<Item = &'s Statement<'s>>) -> impl Iterator<Item = &'s Statement<'s>> {
    let near =
        statements.take_while(|statement| !matches!(statement.kind, StatementKind::Begin | StatementKind::Commit));
    near.filter(|statement| statement.kind == StatementKind::Write)
}

/// True for a change of an existing row. An insert is the work itself, not its mark, and so is a count.
fn is_mark(write: &Statement<'_>) -> bool {
    !write.main_part().begins("insert") && !counts(write)
}

fn counts(write: &Statement<'_>) -> bool {
    let counted = counted_columns(write.main_part());
    !counted.is_empty() && !counted.contains(&None)
}
