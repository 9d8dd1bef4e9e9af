//! Finds the steps in which the second attempt looked for a record of the first one, and says why they found none.

use super::super::reason::{Reason, Sign};
use super::super::trace_query::TableAccess;
use super::Fork;
use crate::base::fact::{Change, EventId};
use crate::base::value::Value;
use crate::engine::simulation::Branch;
use crate::judge::journey::Entry;
use crate::model::expression::{Expr, Operator};
use crate::model::program::conditions::condition_columns;
use crate::model::program::{Instruction, Relation, Request};
use crate::model::sql::Statement;

/// A select that looks for the first attempt, or an insert that a unique index could have refused.
#[derive(Clone, Copy)]
pub(super) struct RecordCheck {
    pub table: Relation,
    pub step: EventId,
}

/// A row that the first attempt inserted or updated.
#[derive(Clone, Copy)]
struct Record {
    row: Entry,
    commit: EventId,
}

impl Fork<'_, '_> {
    /// The checks of the second attempt, in their order.
    pub(super) fn checked(&self) -> Vec<RecordCheck> {
        let steps = self.trace.up_to(self.second);
        steps.filter_map(|step| self.check_at(step)).collect()
    }

    fn check_at(&self, step: EventId) -> Option<RecordCheck> {
        let trace = self.trace;
        let (table, access) = trace.touches(step)?;
        let schema = trace.program.table_schema(table)?;
        let statement = trace.statement(step)?;
        let is_effect = table == self.relation.source();
        let can_stop_work = match access {
            TableAccess::Reads => (trace.rows(step) == Some(0) || !is_effect) && trace.is_guarded_by(step, self.second),
            TableAccess::Inserts if !trace.is_asked(step) && statement.ignores_conflict() => false,
            TableAccess::Inserts => !is_effect && schema.uniques.iter().any(|unique| schema.is_chosen(unique)),
            TableAccess::Changes => false,
        };
        if !can_stop_work {
            return None;
        }

        // A statement is no check if no write of the service can change its answer.
        let check = RecordCheck { table, step };
        let tested_columns = condition_columns(statement, table);
        let mut requests = trace.service(trace.who(step)?)?.requests();
        let can_change = requests.any(|(.., request)| self.can_change_answer(request, check, &tested_columns));
        can_change.then_some(check)
    }

    fn can_change_answer(&self, request: &Request, check: RecordCheck, tested_columns: &[u16]) -> bool {
        let trace = self.trace;
        if !trace.program.written_by(request).contains(&check.table) {
            return false;
        }
        let Some((_, Statement::Update(update))) = request.sql() else {
            return true;
        };
        update.set.iter().any(|(column, value)| {
            tested_columns.contains(column) || trace.branches_on(check.step).any(|branch| self.can_turn(branch, value))
        })
    }

    /// False if a new value in a row cannot matter to a branch: it only tests that the row exists, or excludes another constant.
    fn can_turn(&self, branch: &Branch, value: &Expr) -> bool {
        let pc = branch.execution.pc;
        let Some(Instruction::Unless { condition, .. }) = self.trace.instruction(branch.execution.instance, pc) else {
            return true;
        };
        let was_true = branch.taken == pc + 1;
        match condition {
            Expr::Binary(Operator::NotEqual, _, excluded) if was_true => !is_other_constant(excluded, value),
            Expr::Binary(Operator::Equal, _, excluded) if !was_true => !is_other_constant(excluded, value),
            _ => !branch.only_counts,
        }
    }

    /// Explains the first of these checks that has a reason.
    pub(super) fn record_not_found(&self, checks: &[RecordCheck]) -> Option<Reason> {
        let records = self.records_of_first_attempt();
        checks.iter().find_map(
            |&check| match records.iter().find(|record| record.row.relation == check.table) {
                Some(&record) if record.commit <= check.step => self.record_missed(check, record),
                Some(&record) => self.record_too_late(check, record),
                None => self.without_record(check),
            },
        )
    }

    fn records_of_first_attempt(&self) -> Vec<Record> {
        let mut records = Vec::new();
        for step in self.trace.pass(self.first) {
            for (row, fact) in self.trace.facts_of(step) {
                if fact.change != Change::Delete {
                    let commit = fact.stamp.event;
                    records.push(Record { row, commit });
                }
            }
        }
        records
    }

    /// The record was there, but the condition of the check did not match it.
    fn record_missed(&self, check: RecordCheck, record: Record) -> Option<Reason> {
        let trace = self.trace;
        let look = check.step;
        if trace.found(look).next().is_some() || trace.had_row(trace.pass_at(look)?, record.row) {
            return None;
        }
        if !trace.is_guarded_by(look, self.second) || !trace.is_same_pass(trace.inserter(record.row)?, record.commit) {
            return None;
        }

        let miss = trace.miss(trace.lookup(look)?, Some(record.row));
        let detail = trace.state_miss(miss)?;
        let reason = say!(trace, [look] => why_record_missed(place(check.table), who(look)))?;
        Some(reason.and(Some(detail)).showing(Sign::Leads))
    }

    /// The record was committed after the check.
    fn record_too_late(&self, check: RecordCheck, record: Record) -> Option<Reason> {
        let trace = self.trace;
        let (look, commit) = (check.step, record.commit);
        let both_looked = trace
            .up_to(commit)
            .any(|step| trace.touches(step) == trace.touches(look));
        if trace.who(commit) == trace.who(look) || !both_looked {
            return say!(trace, [look, commit] => why_checked_too_early(place(check.table), who(look)));
        }

        let race = say!(trace, [look, commit] => why_race(who(look), place(check.table), who(commit)))?;
        // A redelivery during the work is the main cause, and the race comes second.
        if trace.is_same_message(look, commit) {
            return Some(race);
        }
        Some(race.showing(Sign::Leads))
    }

    /// The first attempt left no row in the table of the check.
    fn without_record(&self, check: RecordCheck) -> Option<Reason> {
        // The attempt that began later can have won the race.
        if self.second < self.first {
            let swapped = Fork {
                first: self.second,
                second: self.first,
                ..*self
            };
            return swapped.record_not_found(&swapped.checked());
        }

        let Fork { trace, first, .. } = *self;
        // A check that failed has no result to explain.
        trace.rows(check.step)?;
        let is_outside = !matches!(self.relation.source(), Relation::Table { .. });
        if is_outside && self.first_attempt_writes(check.table) && trace.is_in_transaction(first) {
            return say!(trace, [first] => why_effect_not_rolled_back(place(check.table), who(first)));
        }
        say!(trace, [first] => why_record_missing(place(check.table), who(first)))
    }

    /// True also if the write was rolled back.
    fn first_attempt_writes(&self, table: Relation) -> bool {
        let steps = self.trace.pass(self.first).into_iter();
        let mut rows = steps.flat_map(|step| self.trace.changed(step));
        rows.any(|row| row.relation == table)
    }
}

/// True if a text is compared, and another constant is written.
fn is_other_constant(compared: &Expr, written: &Expr) -> bool {
    let (Expr::Literal(compared), Expr::Literal(written)) = (compared, written) else {
        return false;
    };
    matches!(compared, Value::Text(_)) && compared != written
}
