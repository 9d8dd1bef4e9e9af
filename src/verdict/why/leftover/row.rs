//! Rows that are left: a service finds the row and cannot finish, another row comes first, or no service asks for it.

use super::super::reason::{Obstacle, Reason, ReasonWithEvents, point};
use super::super::trace_query::TraceQuery;
use super::obstacle::obstacle;
use crate::fact::EventId;
use crate::program::Relation;
use crate::simulation::trace::StepOutcome;
use crate::simulation::{Pass, PassOutcome, UsedStatement};
use crate::sql::Default as ColumnDefault;
use crate::value::{Row, Value};
use crate::verdict::{Subject, subject};

pub(super) fn row_left(trace: &TraceQuery<'_>, held: &Subject) -> Option<ReasonWithEvents> {
    let Relation::Table { database, table } = held.relation else {
        return None;
    };
    let rows = trace.evidence.rows(database, table);
    let (identity, _) = rows.iter().find(|(_, row)| Some(row) == held.row.as_ref())?;
    let row = LeftRow {
        trace,
        database,
        table,
        place: held.relation,
        identity: *identity,
        statements: trace.statements_on(held.relation, *identity),
    };
    row.locked()
        .or_else(|| row.asked_too_early())
        .or_else(|| row.found())
        .or_else(|| row.behind())
        .or_else(|| row.excluded())
}

pub(super) struct LeftRow<'a, 's> {
    pub trace: &'a TraceQuery<'s>,
    pub database: u16,
    table: u16,
    pub place: Relation,
    pub identity: u64,
    /// Statements on the table, with the conditions that keep this row from them.
    pub statements: Vec<UsedStatement<'s>>,
}

impl<'s> LeftRow<'_, 's> {
    /// An open transaction has changed the row, and others wait for its lock.
    fn locked(&self) -> Option<ReasonWithEvents> {
        let trace = self.trace;
        let is_changing = trace
            .evidence
            .changing(self.database, self.table)
            .contains(&self.identity);
        if !is_changing || trace.trace.last.lock_waits().is_empty() {
            return None;
        }
        let changes = |id: &EventId| trace.changes_row(*id, self.place, self.identity);
        let mut running = trace
            .history
            .passes
            .iter()
            .filter(|pass| matches!(pass.end, PassOutcome::Running(_)));
        let (who, change) =
            running.find_map(|pass| Some((pass.instance, pass.steps.iter().copied().rfind(changes)?)))?;
        point(Obstacle::LockHeld(who, self.place), vec![change])
    }

    /// The statement that would change the row was executed before the row existed, and not again.
    fn asked_too_early(&self) -> Option<ReasonWithEvents> {
        let mut steps = self.trace.history.steps();
        steps.find_map(|(id, _)| self.trace.changed_too_early(id, self.place, Some(self.identity)))
    }

    /// Passes that have found this row, the last one first, and the step that found it.
    fn finders(&self) -> Vec<(&'s Pass, EventId)> {
        let finds = |id: &EventId| {
            let step = self.trace.history.step(*id);
            let found = step.is_some_and(|step| step.found.contains(&(self.place, self.identity)));
            found && !matches!(self.trace.outcome(*id), Some(StepOutcome::Failed(_)))
        };
        let passes = self.trace.history.passes.iter().rev();
        let found = passes.filter_map(|pass| Some((pass, pass.steps.iter().copied().find(finds)?)));
        found.collect()
    }

    /// A service finds the row and cannot finish its work.
    fn found(&self) -> Option<ReasonWithEvents> {
        if !self.statements.iter().any(|used| used.unmet.is_empty()) {
            return None;
        }
        let trace = self.trace;
        let finders = self.finders();
        let times = u32::try_from(finders.len()).unwrap_or(u32::MAX);
        let (pass, look) = finders.first()?;
        if let Some(found) = obstacle(trace, pass, times) {
            let blocks = matches!(found.reason, Reason::Obstacle(Obstacle::Fails(..))) && self.blocks_others();
            return match blocks {
                true => point(Obstacle::BlocksOthers(Box::new(found.reason)), found.events),
                false => Some(found),
            };
        }
        if let PassOutcome::Running(step) = pass.end {
            let at = pass.steps.last().copied().unwrap_or(*look);
            return point(
                Obstacle::Waits((pass.instance, step.or_else(|| trace.step_of(at))?)),
                vec![at],
            );
        }
        if let PassOutcome::ProcessEnded(_) = pass.end {
            // No later pass has found the row again.
            let (interruption, at) = trace.interruption(*look)?;
            let reason = match trace.restarts_after(pass.instance, at) {
                true => Obstacle::NoRecovery(interruption, self.place),
                false => Obstacle::NotRestarted(interruption),
            };
            return point(reason, vec![at]);
        }
        self.after_gap(pass).or_else(|| {
            point(
                Obstacle::LeavesIt((pass.instance, trace.step_of(*look)?), self.place),
                vec![*look],
            )
        })
    }

    /// True if a later row is asked for and was never found.
    fn blocks_others(&self) -> bool {
        let trace = self.trace;
        let rows = trace.evidence.rows(self.database, self.table).into_iter();
        let later = rows
            .map(|(identity, _)| identity)
            .filter(|identity| *identity > self.identity);
        let is_found = |identity: u64| {
            let mut steps = trace.history.steps();
            steps.any(|(_, step)| step.found.contains(&(self.place, identity)))
        };
        later.into_iter().any(|identity| {
            let asked = trace.statements_on(self.place, identity);
            asked.iter().any(|used| used.unmet.is_empty()) && !is_found(identity)
        })
    }

    /// The reader waits for a number of the sequence that a rollback has used up.
    fn after_gap(&self, pass: &Pass) -> Option<ReasonWithEvents> {
        let trace = self.trace;
        let columns = &trace.program.table_schema(self.place)?.columns;
        let serial = columns
            .iter()
            .position(|column| column.default == ColumnDefault::Serial)?;
        let (_, Value::Int(own)) = trace.cell(self.place, self.identity, u16::try_from(serial).ok()?)? else {
            return None;
        };
        // The lowest missing number after the last one that exists before the row.
        let exists = |number: i64| {
            let has = |row: &Row| row.values().get(serial) == Some(&Value::Int(number));
            trace.evidence.facts(self.place).iter().any(|fact| has(&fact.row))
        };
        let missing = (1..own).rev().take_while(|number| !exists(*number)).last()?;
        let has_missing = |row: &Row| row.values().get(serial) == Some(&Value::Int(missing));
        let (inserted, _) = trace.history.steps().find(|(_, step)| {
            let mut rows = step.changed.iter().filter(|changed| changed.relation == self.place);
            rows.any(|changed| changed.row.as_ref().is_some_and(has_missing))
        })?;
        let (rollback, _) = trace.rollback_after(inserted)?;
        let reason = Obstacle::WaitsForGap(pass.instance, self.place, missing, trace.who(inserted)?);
        point(reason, vec![rollback, inserted])
    }

    /// A statement with a limit finds another row first, each time.
    fn behind(&self) -> Option<ReasonWithEvents> {
        let trace = self.trace;
        let used = self.statements.iter().find(|used| used.unmet.is_empty())?;
        let mut passes = trace
            .history
            .passes
            .iter()
            .rev()
            .filter(|pass| pass.instance == used.instance);
        let (pass, look) = passes.find_map(|pass| {
            let uses = |id: &EventId| trace.step_of(*id) == Some(used.step);
            Some((pass, pass.steps.iter().copied().find(uses)?))
        })?;
        let (_, identity) = trace.history.step(look)?.found.first().copied()?;
        let rows = trace.evidence.rows(self.database, self.table);
        let (_, first) = rows.iter().find(|(other, _)| *other == identity)?;
        let key = subject::shown_key(trace.program, self.place, first);
        let found = obstacle(trace, pass, 1)?;
        point(
            Obstacle::BehindOther(Box::new(found.reason), self.place, key),
            found.events,
        )
    }
}
