//! Puts the work of a handler into one transaction, whatever branches and loops it has.
//!
//! Its *work* is its writes to one database, and the requests that are about to become rows of the outbox. Any other request, a `sleep`
//! and an acknowledgement stay outside. Where they divide the work, the transaction goes to the last part with a write, up to the requests.

use super::blocks::with_block;
use super::borders::unindented;
use crate::change::edits::reading::editable::{Editable, on_database};
use crate::change::edits::reading::words::{action, does, exits, is_inline, leaves_pass, lines_of};
use crate::language::outline::{Block, Body, Splice, Statement, StatementKind, Words, statements};
use crate::model::program::design::StepFacts;

struct Work<'w, 'd> {
    editable: &'d Editable<'d>,
    database: &'d Block<'d>,
    requests: &'w [&'d Block<'d>],
    /// The words behind `begin`, `commit` and `rollback`.
    on: String,
}

/// Returns the text, which is unchanged if the work has its transaction. `None` if the handler's own borders are in the way.
pub fn enclosed<'d>(editable: &'d Editable<'d>, trigger: &'d Block<'d>, requests: &[&'d Block<'d>]) -> Option<String> {
    let bodies = editable.bodies();
    let body_of = |owner: &Block<'_>| bodies.iter().find(|body| body.owner.line == owner.line);
    let mut body = body_of(editable.method_of(trigger).unwrap_or(trigger))?;
    let database = editable.database_of_work(body)?;
    let work = Work {
        editable,
        database,
        requests,
        on: on_database(body, database),
    };
    if work.has_transaction(trigger) {
        return Some(editable.text.to_owned());
    }
    while let Some(inner) = work.inner_block(body) {
        body = body_of(inner)?;
    }
    Some(editable.spliced(work.with_borders(work.span(body)?)?))
}

impl<'d> Work<'_, 'd> {
    fn is_request(&self, line: &Block<'_>) -> bool {
        self.requests.iter().any(|request| request.line == line.line)
    }

    fn is_write(&self, line: &Block<'_>) -> bool {
        self.has_step(line, StepFacts::writes) && self.editable.is_on(line, self.database)
    }

    fn is_work(&self, line: &Block<'_>) -> bool {
        self.is_write(line) || self.is_request(line)
    }

    fn is_border(&self, line: &Block<'_>) -> bool {
        self.editable.steps_at(line).any(StepFacts::is_border) && self.editable.is_on(line, self.database)
    }

    fn has_step(&self, line: &Block<'_>, test: fn(&StepFacts<'d>) -> bool) -> bool {
        self.editable.steps_at(line).any(|step| step.is_usual && test(step))
    }

    /// Asks about the lines of a statement, and those of the methods that it runs.
    fn any_line(&self, statement: &Statement<'d>, test: impl Fn(&Block<'_>) -> bool) -> bool {
        let heads = std::iter::once(statement.block).chain(statement.handlers);
        heads.flat_map(|head| self.editable.lines_run_by(head)).any(test)
    }

    fn is_in(&self, statement: &Statement<'d>) -> bool {
        self.any_line(statement, |line| self.is_work(line))
    }

    fn stays_outside(&self, statement: &Statement<'d>) -> bool {
        let waits =
            |line: &Block<'_>| self.has_step(line, |step| step.sends() || step.is_slow()) && !self.is_request(line);
        does(statement.block, &["ack", "nack"]) || statement.block.is("keep") || self.any_line(statement, waits)
    }

    fn has_transaction(&self, trigger: &'d Block<'d>) -> bool {
        let lines = self.editable.lines_run_by(trigger).into_iter();
        let begin = |line| Some(self.editable.transaction_at(line, Some(self.database))?.line);
        let begins = Vec::from_iter(lines.filter(|line| self.is_work(line)).map(begin));
        begins.iter().all(|begin| begin.is_some() && *begin == begins[0])
    }

    /// The block within a body that has all its work, if the transaction belongs there.
    fn inner_block(&self, body: &Body<'d>) -> Option<&'d Block<'d>> {
        let [only] = Vec::from_iter(body.statements.iter().filter(|statement| self.is_in(statement)))[..] else {
            return None;
        };
        let line = only.block;
        if let Some(method) = self.editable.method_of(line) {
            return Some(method);
        }
        // A message or call is one piece of work, also if it has several entries.
        let is_one_item = self
            .editable
            .is_run_by(line, |pass| pass.receives() || pass.is_handler());
        let spans_loop = line.is("for") && is_one_item && !self.editable.takes_batch(body.trigger);
        let has_branches = only.handlers.iter().any(|handler| handler.is("else"));
        let stays_here = (spans_loop || has_branches) && !self.stays_outside(only);

        let heads = std::iter::once(line).chain(only.handlers);
        let has_work = |head: &&Block<'_>| self.editable.lines_run_by(head).iter().any(|line| self.is_work(line));
        match Vec::from_iter(heads.filter(has_work))[..] {
            [head] if !stays_here && !head.children.is_empty() => Some(head),
            _ => None,
        }
    }

    /// The statements from the first to the last work or border.
    fn span<'b>(&self, body: &'b Body<'d>) -> Option<&'b [Statement<'d>]> {
        let parts = Vec::from_iter(body.statements.split(|statement| self.stays_outside(statement)));
        let has =
            |part: &[Statement<'d>], test: &dyn Fn(&Block<'_>) -> bool| part.iter().any(|own| self.any_line(own, test));
        let with_request = parts.iter().rposition(|part| has(part, &|line| self.is_request(line)));
        let earlier = &parts[..with_request.map_or(parts.len(), |index| index + 1)];
        let part = earlier.iter().rfind(|part| has(part, &|line| self.is_write(line)))?;
        let belongs = |statement: &Statement<'d>| self.is_in(statement) || self.is_border(statement.block);
        Some(&part[part.iter().position(belongs)?..=part.iter().rposition(belongs)?])
    }

    fn with_borders(&self, span: &[Statement<'d>]) -> Option<Vec<Splice>> {
        let is_own = |statement: &&Statement<'d>| self.is_border(statement.block) && !is_inline(statement.block);
        let (borders, others): (Vec<_>, Vec<_>) = span.iter().partition(is_own);
        let begins = |line: &Block<'_>| self.is_border(line) && does(line, &["begin"]);
        let is_paired = |pair: &[&Statement<'d>]| {
            pair.iter()
                .map(|border| border.kind)
                .eq([StatementKind::Begin, StatementKind::Commit])
        };
        if !borders.chunks(2).all(is_paired)
            || borders.iter().any(|border| !border.handlers.is_empty())
            || others.iter().any(|statement| self.any_line(statement, begins))
        {
            return None;
        }

        let written = |border: Option<&&Statement<'d>>, verb: &str| {
            border.map_or_else(
                || format!("{verb}{}", self.on),
                |border| unindented(self.editable, border),
            )
        };
        let isolated = borders.iter().find(|border| border.block.words.has("isolation"));
        let start = span.first()?.lines.start;
        let begin = written(isolated.or(borders.first()), "begin");
        let mut splices = vec![self.editable.new_lines(start, start, &begin)];
        let lines = others.iter().flat_map(|statement| lines_of(statement));
        splices.extend(lines.filter_map(|line| self.closed_exit(line)));
        self.commit_behind(span, &written(borders.last(), "commit"), &mut splices)?;
        splices.extend(borders.iter().map(|border| (border.lines.clone(), String::new())));
        Some(splices)
    }

    /// Commits behind the last of these statements or, if its branches answer the message, in each of them.
    fn commit_behind(&self, statements: &[Statement<'d>], commit: &str, splices: &mut Vec<Splice>) -> Option<()> {
        let last = statements.last()?;
        let branches = Vec::from_iter(std::iter::once(last.block).chain(last.handlers));
        let answers = |branch: &&Block<'_>| {
            branch.children.iter().any(|line| does(line, &["ack", "nack"])) && !branch.children.iter().any(leaves_pass)
        };
        if !last.block.is("if") || !branches.iter().any(answers) {
            splices.push(self.editable.new_lines(last.lines.end, last.lines.start, commit));
            return Some(());
        }

        branches
            .last()
            .filter(|branch| branch.is("else") && branch.words.len() == 1)?;
        for branch in branches
            .iter()
            .filter(|branch| !branch.children.iter().any(leaves_pass))
        {
            splices.push(self.behind_work(branch, &format!("commit{}", self.on))?);
        }
        Some(())
    }

    /// Ends the new transaction in a branch that leaves the pass. A duplicate has aborted it.
    fn closed_exit(&self, branch: &'d Block<'d>) -> Option<Splice> {
        let verb = match branch {
            _ if branch.is("if") || branch.is("else") => "commit",
            _ if branch.words.begins("on duplicate") => "rollback",
            _ => return None,
        };
        let exit = branch.children.last().unwrap_or(branch);
        let is_own_exit = exits(exit) && (branch.children.is_empty() || !is_inline(exit));
        let was_open = self.editable.transaction_at(branch, Some(self.database)).is_some();
        if !is_own_exit || was_open {
            return None;
        }

        let border = format!("{verb}{}", self.on);
        if branch.children.is_empty() {
            let lines = format!("{border}\n{}", self.editable.code(action(branch)));
            return Some(with_block(self.editable, branch, &lines));
        }
        self.behind_work(branch, &border)
    }

    /// Puts a line behind the last work of a branch, or at its start.
    fn behind_work(&self, branch: &'d Block<'d>, line: &str) -> Option<Splice> {
        let inner = statements(self.editable, &branch.children);
        let start = inner.first()?.lines.start;
        let last = inner.iter().rfind(|statement| self.is_in(statement));
        Some(
            self.editable
                .new_lines(last.map_or(start, |last| last.lines.end), start, line),
        )
    }
}
