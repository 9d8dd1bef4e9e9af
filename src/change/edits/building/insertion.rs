//! Writes a new statement behind the work of its anchor. A write stays in the transaction, and a request waits for the commit.

use super::places::{Anchor, is_mark};
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::words::{action, is_inline, leaves_pass, whole_action};
use crate::language::outline::{Block, Body, Splice, Statement, StatementKind, Words};
use crate::model::program::design::StepFacts;

/// A place between the statements of a block.
#[derive(Clone, Copy)]
struct Position<'d> {
    body: &'d Body<'d>,
    /// The index of the statement behind it.
    next: usize,
}

impl<'d> Position<'d> {
    /// Behind the statement that begins with this line, or has it as its `else`. For a trigger, the start of its block.
    fn behind(bodies: &'d [Body<'d>], line: &Block<'_>) -> Option<Position<'d>> {
        let has_line = |statement: &Statement<'_>| {
            let mut heads = std::iter::once(statement.block).chain(statement.handlers);
            heads.any(|head| head.line == line.line)
        };
        let of_statement = bodies.iter().find_map(|body| {
            let next = body.statements.iter().position(has_line)? + 1;
            Some(Position { body, next })
        });
        of_statement.or_else(|| {
            let body = bodies.iter().find(|body| body.owner.line == line.line)?;
            Some(Position { body, next: 0 })
        })
    }

    /// Behind the next commit of this block.
    fn behind_commit(self) -> Option<Position<'d>> {
        let mut commits = self.body.of_kind(StatementKind::Commit);
        let (commit, _) = commits.find(|(index, _)| *index >= self.next)?;
        Some(Position {
            next: commit + 1,
            ..self
        })
    }
}

pub(super) fn with_statement(
    editable: &Editable<'_>,
    anchor: &Anchor<'_>,
    statement: &str,
    is_write: bool,
) -> Option<Vec<Splice>> {
    let (line, bodies) = (anchor.line, editable.bodies());
    let lines = editable.lines(line);
    let is_in_line = line.children.is_empty() && is_inline(line);
    let mut splices = anchor.changes.clone();

    let awaits_commit = !is_write && editable.transaction_at(line, None).is_some();
    let committed = awaits_commit.then(|| behind_commit(editable, &bodies, line, statement));
    let (position, statement) = match committed.flatten() {
        Some(found) => found,
        None if is_in_line => {
            splices.push(on_own_line(editable, anchor)?);
            splices.push(editable.new_lines(lines.end, lines.start, &format!("  {statement}")));
            return Some(splices);
        }
        None => (Position::behind(&bodies, line)?, statement.to_owned()),
    };
    // A job that only marks its row so far does the new work first.
    if is_mark(editable, line) && !awaits_commit {
        return Some(vec![editable.new_lines(lines.start, lines.start, &statement)]);
    }
    let assignment = anchor.assignment.as_ref();
    splices.extend(assignment.map(|assignment| editable.new_lines(lines.start, lines.start, assignment)));
    let at = end_of_work(editable, line, position, is_write);
    splices.push(editable.new_lines(at, position.body.lines().start, &statement));
    Some(splices)
}

/// Returns the place behind the commit of a line's transaction, and the statement within the conditions that it has left on the way there.
/// `None` if the way leads out of a loop or a method.
fn behind_commit<'d>(
    editable: &Editable<'_>,
    bodies: &'d [Body<'d>],
    line: &Block<'_>,
    statement: &str,
) -> Option<(Position<'d>, String)> {
    let (mut position, mut statement) = (Position::behind(bodies, line)?, statement.to_owned());
    if line.children.is_empty() && is_inline(line) {
        let head = &line.words[..line.words.len() - whole_action(line).len()];
        statement = within(&editable.code(head), &statement);
    }
    loop {
        if let Some(committed) = position.behind_commit() {
            return Some((committed, statement));
        }
        let owner = position.body.owner;
        if position.body.is_outermost() {
            return None;
        }
        position = Position::behind(bodies, owner)?;
        let branch = position.body.statements[position.next - 1].block;
        if owner.is("if") {
            statement = within(&editable.code(&owner.words), &statement);
        } else if owner.is("else") && branch.is("if") && !branch.children.is_empty() {
            statement = within(&format!("if not ({})", editable.code(&branch.words[1..])), &statement);
        } else if !owner.is("try") {
            return None;
        }
    }
}

fn within(head: &str, lines: &str) -> String {
    format!("{head}\n  {}", lines.replace('\n', "\n  "))
}

/// Moves a statement that follows its trigger or condition into a block.
fn on_own_line(editable: &Editable<'_>, anchor: &Anchor<'_>) -> Option<Splice> {
    let (start, line_start) = (whole_action(anchor.line).first()?.at, editable.lines(anchor.line).start);
    let gap = editable.text[..start].trim_end_matches(' ').len()..start;
    let assignment = anchor.assignment.iter().map(|assignment| format!("\n  {assignment}"));
    let lines = format!("{}\n  ", String::from_iter(assignment));
    let (_, indented) = editable.new_lines(start, line_start, &lines);
    Some((gap, indented.trim_end_matches(['\r', '\n']).to_owned()))
}

/// Returns the byte at which the work for the item of an anchor ends, from a position on.
fn end_of_work(editable: &Editable<'_>, anchor: &Block<'_>, position: Position<'_>, is_write: bool) -> usize {
    let targets = |line: &Block<'_>| Vec::from_iter(editable.steps_at(line).flat_map(StepFacts::targets));
    let own_targets = targets(anchor);
    let ends_work = |statement: &Statement<'_>| {
        let line = statement.block;
        let is_next_item = !own_targets.is_empty() && targets(line) == own_targets && !action(line).begins("update");
        is_next_item
            || is_mark(editable, line)
            || is_write && editable.block_runs(line, StepFacts::commits)
            || editable.block_runs(line, StepFacts::answers)
            || line.descendants().into_iter().any(leaves_pass)
    };
    let Position { body, next } = position;
    let count = body.statements[next..]
        .iter()
        .take_while(|statement| !ends_work(statement))
        .count();
    let last = body.statements[..next + count].last();
    last.map_or(body.lines().start, |last| last.lines.end)
}
