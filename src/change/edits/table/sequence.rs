//! Edits that move a statement within its block.

use crate::change::edits::reading::editable::Editable;
use crate::language::outline::{Body, Statement, StatementKind};
use crate::model::program::design::StepFacts;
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
        if editable.is_run_by(body.trigger, |pass| {
            pass.is_input() || pass.is_handler() && !pass.is_called_again()
        }) {
            return Vec::new();
        }
        let marks = near_writes(body.statements[..at].iter().rev()).filter(|write| is_mark(editable, write));
        let mut moves: Vec<Move> = marks.map(|mark| (mark.lines.clone(), send.lines.end)).collect();

        if let Some((index, begin)) = body.of_kind(StatementKind::Begin).rfind(|(begin, _)| *begin < at)
            && near_writes(body.statements[index + 1..].iter()).any(|write| is_mark(editable, write))
        {
            moves.push((send.lines.clone(), begin.lines.start));
        }
        moves
    })
}

/// Sends a message after the commit.
pub fn send_after_commit(editable: &Editable<'_>) -> Vec<String> {
    moving(editable, |body, at, send| {
        let later = &body.statements[at + 1..];
        let commit = later.iter().find(|statement| {
            let is_sure = statement.kind == StatementKind::Commit || editable.wrapped_by(statement.block).is_some();
            is_sure && editable.block_runs(statement.block, StepFacts::commits)
        });
        // Without a transaction, each write commits by itself.
        let writes = later
            .iter()
            .take_while(|statement| statement.kind == StatementKind::Write);
        let is_alone = editable.is_run_by(body.trigger, |pass| {
            pass.is_input() && !pass.steps.iter().any(StepFacts::begins)
        }) && editable.block_runs(send.block, StepFacts::publishes);
        let ends = commit.into_iter().chain(writes.last().filter(|_| is_alone));
        ends.map(|end| (send.lines.clone(), end.lines.end)).collect()
    })
}

/// The writes up to the next `begin` or `commit`.
fn near_writes<'s>(statements: impl Iterator<Item = &'s Statement<'s>>) -> impl Iterator<Item = &'s Statement<'s>> {
    let near =
        statements.take_while(|statement| !matches!(statement.kind, StatementKind::Begin | StatementKind::Commit));
    near.filter(|statement| statement.kind == StatementKind::Write)
}

fn is_mark(editable: &Editable<'_>, write: &Statement<'_>) -> bool {
    editable.steps_at(editable.unwrapped(write.block)).any(StepFacts::marks)
}
