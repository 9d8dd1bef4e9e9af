//! Unprocessed rows: a service finds the row and cannot finish, another row comes first, or no service selects it.

use super::super::reason::Reason;
use super::super::trace_query::{TableAccess, TraceQuery};
use super::obstacle::obstacle;
use crate::base::fact::EventId;
use crate::engine::simulation::{Pass, PassOutcome, UsedStatement};
use crate::judge::journey::Entry;
use crate::model::program::Relation;
use crate::model::program::routes::TriggerBlock;
use crate::model::sql::Statement;

/// Tries the most specific rule first.
pub(in super::super) fn row_left(trace: &TraceQuery<'_>, row: Entry) -> Option<Reason> {
    let statements = trace.statements_on(row);
    let row = LeftRow { trace, row, statements };
    row.locked()
        .or_else(|| row.mark_failed())
        .or_else(|| TriggerBlock::all(trace.program).find_map(|block| trace.skipped_by_reader(block, row.row)))
        .or_else(|| row.asked_too_early())
        .or_else(|| row.found())
        .or_else(|| row.poll_fails())
        .or_else(|| row.behind())
        .or_else(|| row.excluded())
}

pub(super) struct LeftRow<'a, 's> {
    pub trace: &'a TraceQuery<'s>,
    pub row: Entry,
    /// Statements on the table, each with the conditions that this row fails.
    pub statements: Vec<UsedStatement<'s>>,
}

impl LeftRow<'_, '_> {
    pub fn last_change(&self) -> Option<EventId> {
        self.trace.last_change(self.row)
    }

    /// An open transaction has changed or locked the row, and others wait for its lock.
    fn locked(&self) -> Option<Reason> {
        let trace = self.trace;
        let Relation::Table { database, table } = self.row.relation else {
            return None;
        };
        let is_changing = trace.evidence.changing(database, table).contains(&self.row.identity);
        if !is_changing || trace.trace.last.lock_waits().is_empty() {
            return None;
        }

        let mut running = trace
            .passes()
            .filter(|pass| matches!(pass.end, PassOutcome::Running(_)));
        let change = *running.find_map(|pass| pass.steps.iter().rfind(|id| trace.changes_row(**id, self.row)))?;
        say!(trace, [change] => why_lock_held(place(self.row.relation), who(change)))
    }

    /// The pass that wrote the row last failed at its next change of that table, and that step never ran again.
    fn mark_failed(&self) -> Option<Reason> {
        let trace = self.trace;
        let mut later = trace.after(self.last_change()?);
        let mark = later.find(|id| trace.touches(*id) == Some((self.row.relation, TableAccess::Changes)))?;
        let failure = trace.failure(mark)?;

        let ran_again = trace.ids_from(mark + 1).any(|id| trace.is_same_step(id, mark));
        if ran_again || trace.interruption(mark).is_some() {
            return None;
        }
        say!(trace, [mark] => why_not_retried(clause(failure), plain(1_u32)))
    }

    /// A poll that fails at its first statement has no events.
    fn poll_fails(&self) -> Option<Reason> {
        let trace = self.trace;
        let poll = trace.trace.last.failing_poll(trace.program)?;
        let (line, failure) = poll.failure?;
        let service = trace.service(poll.instance)?;

        let mut of_poller = self.statements.iter().filter(|used| used.instance == poll.instance);
        let used = of_poller.find(|used| service.request(used.step, line).is_some())?;
        if !used.unmet.is_empty() {
            return None;
        }
        say!(trace, [] => why_poll_fails(error(&failure), noun((used.instance, used.step)), who(used.instance)))
    }

    /// The statement that would change the row was executed before the row was ready, and not again.
    fn asked_too_early(&self) -> Option<Reason> {
        let Entry { relation, identity } = self.row;
        let mut steps = self.trace.history.steps();
        steps.find_map(|(id, _)| self.trace.changed_too_early(id, relation, Some(identity)))
    }

    /// A statement with a limit finds another row first, each time.
    fn behind(&self) -> Option<Reason> {
        let trace = self.trace;
        let mut matching = self.statements.iter().filter(|used| used.unmet.is_empty());
        let used = matching.find(|used| !has_offset(used) && trace.final_end(used.instance).is_none())?;
        let mut passes = trace.passes().rev().filter(|pass| pass.instance == used.instance);
        let (pass, look) =
            passes.find_map(|pass| Some((pass, pass.first_step(|id| trace.step_of(*id) == Some(used.step))?)))?;

        // A statement that ran before the row was there has not passed it over.
        if trace.commits(self.row).next().is_some_and(|commit| commit >= look) {
            return None;
        }

        let head = trace.found(look).next()?;
        if head == self.row || head.relation != self.row.relation {
            return None;
        }
        let still_matches = trace
            .statements_on(head)
            .iter()
            .any(|other| other.step == used.step && other.unmet.is_empty());
        if !still_matches {
            return None;
        }

        let found = obstacle(&trace.about(&[]), pass).or_else(|| self.leaves_head(pass, look, head))?;
        say!(trace, found.events.clone() => why_behind_other(row(head), reason(&found)))
    }

    fn leaves_head(&self, pass: &Pass, look: EventId, head: Entry) -> Option<Reason> {
        let trace = self.trace;
        // A write to another row can be a cursor that passes the head, unless the head was read before.
        let is_reread = (0..look).any(|id| trace.is_same_step(id, look) && trace.finds(id, head));
        if pass.has_step(|id| trace.changed(id).any(|row| row == head || !is_reread)) {
            return None;
        }
        say!(trace, [look] => why_leaves_head(place(head.relation), who(look)))
    }
}

pub(super) fn has_offset(used: &UsedStatement<'_>) -> bool {
    matches!(used.statement, Statement::Select(select) if select.offset.is_some())
}
