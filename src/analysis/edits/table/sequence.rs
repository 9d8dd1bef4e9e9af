//! Edits that move a statement within its block.

use super::editable::Editable;
use crate::analysis::edits::reading::{counted_columns, is_called_again, table};
use crate::language::outline::{Body, Statement, StatementKind, Words};
use std::ops::Range;

/// Lines, and the place where they go.
type Move = (Range<usize>, usize);

/// One text for each move that `moves` finds for a statement of this kind, given its index.
fn moving(
    editable: &Editable<'_>,
    kind: StatementKind,
    moves: impl Fn(&Body<'_>, usize, &Statement<'_>) -> Vec<Move>,
) -> Vec<String> {
    let mut all = Vec::new();
    for body in editable.bodies() {
        all.extend(
            body.of_kind(kind)
                .flat_map(|(at, statement)| moves(&body, at, statement)),
        );
    }
    all.retain(|(lines, to)| ![lines.start, lines.end].contains(to));
    editable.texts(all.iter().map(|(lines, to)| editable.moved(lines, *to)))
}

/// Makes a request after the acknowledgement, and leaves the other work before it.
pub fn send_after_ack(editable: &Editable<'_>) -> Vec<String> {
    moving(editable, StatementKind::Acknowledge, |body, at, ack| {
        let sends = body
            .of_kind(StatementKind::Send)
            .filter(|(index, _)| *index + 1 < at && body.is_outermost());
        sends.map(|(_, send)| (send.lines.clone(), ack.lines.end)).collect()
    })
}

/// Marks a row as done after the message is sent, or sends before the transaction that marks it.
pub fn write_after_sending(editable: &Editable<'_>) -> Vec<String> {
    moving(editable, StatementKind::Send, |body, at, send| {
        // Where nothing runs the block again, a write is the cause of the request, and not its mark.
        if body.trigger.is("at") || body.trigger.is("handle") && !is_called_again(editable, body.service, body.trigger)
        {
            return Vec::new();
        }
        // A write that another one of its table follows after the request is a claim. It keeps rivals out, and must stay first.
        let is_claim = |write: &Statement<'_>| {
            let mut later = near_writes(body.statements[at..].iter());
            later.any(|own| table(own.request()) == table(write.request()))
        };
        let marks = near_writes(body.statements[..at].iter().rev()).filter(|write| is_mark(write) && !is_claim(write));
        let mut moves: Vec<Move> = marks.map(|mark| (mark.lines.clone(), send.lines.end)).collect();
        let begin = body.of_kind(StatementKind::Begin).rfind(|(begin, _)| *begin < at);
        let is_marked = near_writes(body.statements.iter().skip(begin.map_or(at, |(index, _)| index + 1))).any(is_mark);
        moves.extend(
            begin
                .filter(|_| is_marked)
                .map(|(_, begin)| (send.lines.clone(), begin.lines.start)),
        );
        moves
    })
}

/// Marks a row as done before the message is sent.
pub fn write_before_sending(editable: &Editable<'_>) -> Vec<String> {
    moving(editable, StatementKind::Send, |body, at, send| {
        let marks = near_writes(body.statements[at..].iter());
        marks.map(|mark| (mark.lines.clone(), send.lines.start)).collect()
    })
}

/// Sends a message after the commit.
pub fn send_after_commit(editable: &Editable<'_>) -> Vec<String> {
    moving(editable, StatementKind::Send, |body, at, send| {
        // The transaction behind a call records its result, and the handlers around it decide by that result.
        let is_recorded = body.next(StatementKind::Begin, at).is_some() || body.owner.is("try");
        let commit = body.next(StatementKind::Commit, at);
        let commit = commit
            .filter(|_| !is_recorded || send.request().begins("publish"))
            .into_iter();
        commit.map(|commit| (send.lines.clone(), commit.lines.end)).collect()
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
    let counted = counted_columns(write.request());
    !write.request().begins("insert") && (counted.is_empty() || counted.contains(&None))
}
