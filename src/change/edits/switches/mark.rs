//! The switch between marking a row before and after its message is sent.

use super::SwitchKind;
use super::site::Site;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::words::{bodies_of, does, is_inline, lines_of, mentions, variable};
use crate::language::outline::{Block, Body, Statement, StatementKind};
use crate::model::program::design::BlockFacts;
use std::ops::Range;

pub const BEFORE: &str = "before";
pub const AFTER: &str = "after";

/// At most one for each trigger: the innermost.
pub fn sites<'d>(editable: &'d Editable<'d>, bodies: &'d [Body<'d>]) -> Vec<Site<'d>> {
    let outermost = bodies.iter().filter(|body| body.is_outermost());
    let site = |outer: &Body<'_>| {
        let mut inner = bodies_of(bodies, outer.trigger).iter().rev();
        inner.find_map(|body| site(editable, body))
    };
    outermost.filter_map(site).collect()
}

fn site<'d>(editable: &'d Editable<'d>, body: &'d Body<'d>) -> Option<Site<'d>> {
    let statements = &*body.statements;
    let is_sending =
        |statement: &Statement<'_>| lines_of(statement).any(|block| editable.sends(block) || does(block, &["confirm"]));
    let first = statements
        .iter()
        .position(is_sending)
        .filter(|_| !body.owner.is("on"))?;
    let is_mark = |index: &usize| is_mark(editable, body, statements[*index].block);
    let later: Vec<usize> = (first + 1..statements.len()).filter(is_mark).collect();
    let (current, marks) = match later.is_empty() {
        true => (BEFORE, vec![(0..first).rfind(is_mark)?]),
        false => (AFTER, later),
    };
    // Requests behind the mark are other work.
    let end = if current == AFTER { marks[0] } else { statements.len() };
    let last = statements[..end].iter().rposition(is_sending)?;
    let requests = statements[first].lines.start..statements[last].lines.end;
    let at = (body.service.name(), body.trigger.line);
    let marked = editable.table_at(editable.unwrapped(statements[marks[0]].block))?;
    // If the method that sends also marks the row, the earlier write is a claim.
    if current == BEFORE && editable.changes_rows_of(statements[last].block, marked.relation) {
        return None;
    }
    let change = move |choice: &str| {
        let splices = match transaction(body, marks[0]).filter(|marking| !marking.contains(&requests.start)) {
            Some(marking) => editable.moved(&requests, if choice == BEFORE { marking.end } else { marking.start }),
            None => {
                let to = if choice == BEFORE { requests.start } else { requests.end };
                let lines = marks.iter().map(|mark| match choice {
                    BEFORE => with_assignments(editable, &statements[..*mark], &statements[*mark]),
                    _ => statements[*mark].lines.clone(),
                });
                lines.flat_map(|lines| editable.moved(&lines, to)).collect()
            }
        };
        Some(editable.spliced(splices))
    };
    Some(Site::new(SwitchKind::Mark, at, (current, &[BEFORE, AFTER]), change).about(&marked.schema.name))
}

/// The lines of a mark, and of the assignments right above it that compute its values.
fn with_assignments(editable: &Editable<'_>, earlier: &[Statement<'_>], mark: &Statement<'_>) -> Range<usize> {
    let prepares = |statement: &&Statement<'_>| {
        let is_read = variable(statement.block).is_some_and(|name| mentions(&mark.block.words, name));
        is_read && editable.steps_run_by(statement.block).is_empty()
    };
    let first = earlier.iter().rev().take_while(prepares).last();
    first.map_or(mark.lines.start, |first| first.lines.start)..mark.lines.end
}

/// True for an update or delete that marks a polled or followed row as done. A claim, whose result is used, does not count.
fn is_mark(editable: &Editable<'_>, body: &Body<'_>, block: &Block<'_>) -> bool {
    let line = editable.unwrapped(block);
    let Some(step) = editable
        .steps_at(line)
        .find(|step| step.changes_rows() && !step.has_result)
    else {
        return false;
    };
    if is_inline(line) {
        return false;
    }

    let reads_rows = |pass: &BlockFacts<'_>| {
        pass.steps
            .iter()
            .any(|other| other.has_result && step.changed_tables().into_iter().any(|table| other.uses(table)))
    };
    let mut passes = editable
        .passes()
        .filter(|pass| pass.steps.iter().any(|other| other.line == step.line));
    passes.any(|pass| {
        let mut siblings = editable
            .passes()
            .filter(|other| other.block.service == pass.block.service);
        let is_helper = pass.is_handler() && siblings.any(|other| other.is_standing() && reads_rows(other));
        pass.is_standing() || body.owner.is("for") && reads_rows(pass) || is_helper
    })
}

/// The lines from `begin` to `commit` around the statement at this index, if both are in its block.
fn transaction(body: &Body<'_>, at: usize) -> Option<Range<usize>> {
    let is_border = |statement: &&Statement<'_>| matches!(statement.kind, StatementKind::Begin | StatementKind::Commit);
    let begin = body.statements[..at].iter().rfind(is_border)?;
    let commit = body.next(StatementKind::Commit, at)?;
    (begin.kind == StatementKind::Begin).then_some(begin.lines.start..commit.lines.end)
}
