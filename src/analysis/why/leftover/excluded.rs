//! Rows that no statement finds: other rows exclude them, no service selects their values, or the selecting service has ended.

use super::super::changes::{entry_of, rank_of_value};
use super::super::incident::Incident;
use super::super::reason::{Reason, Sign};
use super::obstacle::{own_failure, row_reason};
use super::row::LeftRow;
use crate::analysis::journey::Entry;
use crate::base::fact::{Change, EventId};
use crate::base::sorting::SharedSort;
use crate::base::value::Value;
use crate::engine::simulation::{Pass, PassOutcome, UnmetCondition, UsedStatement};
use crate::model::program::Relation;
use crate::model::program::conditions::{compares_time, is_by_key};
use crate::model::program::routes::TriggerBlock;
use crate::model::sql::Statement;

impl LeftRow<'_, '_> {
    pub fn excluded(&self) -> Option<Reason> {
        let (trace, table, change) = (self.trace, self.row.relation, self.trace.last_change(self.row));
        let mut asking: Vec<&UsedStatement<'_>> = self.statements.iter().collect();
        asking.retain(|used| !is_by_key(trace.program, table, used.statement));
        asking.sort_shared_by_key(|used| (!trace.trace.last.instance(used.instance).up, used.unmet.len()));
        // A statement that has not run since the last change of the row, such as a recovery at the start, did not exclude it.
        let changed_at = trace.left(self.row).map(|last| last.stamp.at);
        let mut current = asking.iter().filter(|used| Some(used.at) >= changed_at);
        if let Some(found) = current.find_map(|used| self.excluded_by_rows(used, change)) {
            return Some(found);
        }
        let end = change.and_then(|id| trace.interruption_after(id).or_else(|| trace.failure(id)));
        if let Some(found) = self.retried_in_vain(end.filter(|_| asking.is_empty())) {
            return Some(found);
        }
        if let Some(used) = asking.iter().find(|used| used.unmet.is_empty()) {
            return self.no_longer_asked(used, change);
        }
        let is_behind = |used: &&UsedStatement<'_>| trace.behind_reader_position(used, self.row);
        if let Some(reason) = asking.iter().find_map(is_behind) {
            return Some(reason);
        }
        let waits_for_time = |used: &&&UsedStatement<'_>| {
            let is_time = matches!(trace.excluding_cell(self.row, [**used]), Some((_, Value::Time(_))));
            let is_up = trace.trace.last.instance(used.instance).up;
            let polls = trace.block_of_use(used).is_some_and(|block| block.polls(trace.program));
            is_time && is_up && polls && used.unmet.len() == 1 && compares_time(used.statement, table)
        };
        if let Some(used) = asking.iter().find(waits_for_time) {
            let reason = say!(trace, change => why_not_due(place(table), who(used.instance)))?;
            return Some(reason.and(trace.state(end)));
        }
        if let Some((mut reason, write)) = trace.unwanted_state(self.row) {
            // The writing pass ended early, or had failed before.
            let end = write.as_ref().map_or(end, |write| trace.end_after(write));
            let written = write.and_then(|write| write.event);
            let is_cause = |own: &Incident| Some(own.event) < written || trace.other_item(own.event).is_none();
            let failure = || own_failure(trace, trace.pass_at(written?)?).filter(is_cause);
            reason.events.splice(..0, end.map(|end| end.event));
            let failure = trace.state(failure().filter(|_| end.is_none()));
            return Some(reason.and(trace.state(end)).after(failure));
        }
        match (&trace.excluding_cell(self.row, asking.iter().copied()), end) {
            // A table without a key is a log, which needs no reader.
            (None, _) if asking.is_empty() && trace.program.table_schema(table)?.uniques.is_empty() => None,
            // A statement does ask for such rows. Another condition keeps this one out, or the statement did not run.
            (Some(cell), _) => {
                let nearness = |used: &&&UsedStatement<'_>| {
                    let (own, is_later) = (trace.excluding_cell(self.row, [**used])?, Some(used.at) > changed_at);
                    let polls = trace.block_of_use(used)?.polls(trace.program);
                    let is_changed = !polls && trace.excluding_update(self.row, used).is_some();
                    Some((is_later, is_changed, rank_of_value(&own.1), own != *cell))
                };
                let used = asking.iter().rev().max_by_key(nearness)?;
                let reason = trace.condition_misses(used, self.row)?;
                let write = trace.excluding_update(self.row, used);
                Some(reason.and(trace.state_write(write)).after(trace.state(end)))
            }
            (None, Some(end)) => say!(trace, [end.event, change?] => why_no_recovery(clause(end), place(table))),
            _ if TriggerBlock::all(trace.program).any(|block| block.inputs(trace.program).contains(&table)) => None,
            (None, None) => Some(say!(trace, change => why_no_service(place(table)))?.showing(Sign::Unread)),
        }
    }

    /// The row meets the condition of a statement, which is not executed any more or skips it.
    fn no_longer_asked(&self, used: &UsedStatement<'_>, change: Option<EventId>) -> Option<Reason> {
        let (trace, table) = (self.trace, self.row.relation);
        if let Some(end) = trace.final_end(used.instance) {
            return say!(trace, [end] => why_not_restarted(clause(trace.incident(end))));
        }
        let is_interrupted = |pass: &Pass| pass.instance == used.instance && pass.end != PassOutcome::Done;
        match used.statement {
            _ if let Some(reason) = trace.written_too_late(used, self.row) => Some(reason),
            Statement::Select(select) if select.offset.is_some() && !trace.passes().any(is_interrupted) => {
                say!(trace, change => why_offset_skips(place(table), who(used.instance)))
            }
            // A recovery at the start can come before the row is old enough.
            own if compares_time(own, table) => {
                let is_recovery = |id: &EventId| trace.statement(*id) == Some(own) && !trace.is_poll(*id);
                trace.mark_missed(trace.ids_from(change?).rfind(is_recovery)?, self.row)
            }
            _ => None,
        }
    }

    /// Each retry finds the row that an interrupted pass left, and ends without the work.
    fn retried_in_vain(&self, end: Option<Incident>) -> Option<Reason> {
        let (trace, table, end) = (self.trace, self.row.relation, end?);
        let mut steps = trace.passes().rev().flat_map(|pass| &pass.steps).copied();
        let look = steps.find(|id| *id > end.event && trace.finds(*id, self.row))?;
        let (column, value) = &trace.excluding_cell(self.row, &self.statements)?;
        say!(trace, [end.event, look] =>
            why_retried_in_vain(clause(end), plain(column), place(table), value(value), who(look)))
    }

    /// `not in (select …)` finds a row, or `exists (select …)` finds none.
    fn excluded_by_rows(&self, used: &UsedStatement<'_>, change: Option<EventId>) -> Option<Reason> {
        let (trace, who) = (self.trace, used.instance);
        let Relation::Table { database, .. } = self.row.relation else {
            return None;
        };
        used.unmet.iter().find_map(|condition| match *condition {
            UnmetCondition::RowsInTheWay(table, ref rows) => {
                let (relation, identity) = (Relation::Table { database, table }, *rows.first()?);
                // A row that excludes itself is kept out by its state.
                let row = Some(Entry { relation, identity }).filter(|row| *row != self.row)?;
                Some(change.into_iter().fold(row_reason(trace, who, row)?, Reason::and_shows))
            }
            UnmetCondition::NoRows(table) => {
                let table = Relation::Table { database, table };
                let mut changes = trace.written(table).filter(|fact| fact.change != Change::Insert);
                let last = changes.next().filter(|_| changes.next().is_none());
                let write = last.and_then(|fact| trace.last_write(entry_of(table, fact), &[], EventId::MAX));
                let events = write.as_ref().and_then(|write| write.event).or(change);
                let reason = say!(trace, events => why_needs_row(place(table), who(who)))?;
                Some(reason.and(trace.state_write(write)))
            }
            UnmetCondition::Columns(_) => None,
        })
    }
}
