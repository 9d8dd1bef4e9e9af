//! Rows that no statement finds: other rows exclude them, no service selects their values, or the selecting service has ended.

use super::super::changes::{entry_of, rank_of_value};
use super::super::deciding::DecidingWrite;
use super::super::incident::Incident;
use super::super::reason::{Reason, Sign};
use super::obstacle::{own_failure, row_reason};
use super::row::{LeftRow, has_offset};
use crate::base::fact::{Change, EventId};
use crate::base::sorting::SharedSort;
use crate::base::value::{Millis, Name, Value};
use crate::engine::simulation::{PassOutcome, UnmetCondition, UsedStatement};
use crate::judge::journey::Entry;
use crate::model::program::conditions::{compares_time, is_by_key};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Relation, TriggerKind};

impl<'s> LeftRow<'_, 's> {
    pub fn excluded(&self) -> Option<Reason> {
        let trace = self.trace;
        let asking = self.searching_statements();

        // A statement that has not run since the last change of the row, such as a recovery at the start, did not exclude it.
        let mut current = asking.iter().filter(|used| Some(used.at) >= self.changed_at());
        if let Some(reason) = current.find_map(|used| self.excluded_by_rows(used)) {
            return Some(reason);
        }
        if asking.is_empty()
            && let Some(reason) = self.retried_in_vain()
        {
            return Some(reason);
        }
        if !asking.iter().any(|used| self.is_not_due_for(used))
            && let Some(reason) = asking.iter().find_map(|used| self.too_young_at_start(used))
        {
            return Some(reason);
        }
        if let Some(used) = asking.iter().find(|used| used.unmet.is_empty()) {
            return self.no_longer_asked(used);
        }
        if let Some(reason) = asking
            .iter()
            .find_map(|used| trace.behind_reader_position(used, self.row))
        {
            return Some(reason);
        }
        if let Some(used) = asking.iter().find(|used| self.is_not_due_for(used)) {
            let reason = say!(trace, self.last_change() => why_not_due(place(self.row.relation), who(used.instance)))?;
            return Some(reason.and(trace.state(self.end_of_last_writer())));
        }
        if let Some((reason, write)) = trace.unwanted_state(self.row) {
            return Some(self.with_fate_of_writer(reason, write));
        }
        if let Some(cell) = trace.excluding_cell(self.row, asking.iter().copied()) {
            return self.missed_by_nearest(&asking, &cell);
        }

        // A table without a key is a log, which needs no reader.
        if asking.is_empty() && trace.program.table_schema(self.row.relation)?.uniques.is_empty() {
            return None;
        }
        self.without_reader()
    }

    /// Those of running processes come first, and among them those that the row nearly meets.
    fn searching_statements(&self) -> Vec<&UsedStatement<'s>> {
        let trace = self.trace;
        let mut asking = Vec::from_iter(&self.statements);
        asking.retain(|used| !is_by_key(trace.program, self.row.relation, used.statement));
        asking.sort_shared_by_key(|used| (!trace.trace.last.instance(used.instance).up, used.unmet.len()));
        asking
    }

    fn changed_at(&self) -> Option<Millis> {
        Some(self.trace.left(self.row)?.stamp.at)
    }

    /// The incident that ended the pass of the last change.
    pub fn end_of_last_writer(&self) -> Option<Incident> {
        let change = self.last_change()?;
        self.trace
            .interruption_after(change)
            .or_else(|| self.trace.failure(change))
    }

    /// True if only a time keeps the row from a poll that still runs.
    fn is_not_due_for(&self, used: &UsedStatement<'_>) -> bool {
        let trace = self.trace;
        used.unmet.len() == 1
            && matches!(trace.excluding_cell(self.row, [used]), Some((_, Value::Time(_))))
            && compares_time(used.statement, self.row.relation)
            && trace.trace.last.instance(used.instance).up
            && trace.block_of_use(used).is_some_and(|block| block.polls(trace.program))
    }

    /// Adds that the writing pass ended early, or had failed before.
    fn with_fate_of_writer(&self, mut reason: Reason, write: Option<DecidingWrite>) -> Reason {
        let trace = self.trace;
        let end = match &write {
            Some(write) => trace.end_after(write),
            None => self.end_of_last_writer(),
        };
        if let Some(end) = end {
            reason.events.insert(0, end.event);
            return reason.and(trace.state(Some(end)));
        }

        let Some(written) = write.and_then(|write| write.event) else {
            return reason;
        };
        let failure = trace.pass_at(written).and_then(|pass| own_failure(trace, pass));
        let cause = failure.filter(|failure| failure.event < written || trace.other_item(failure.event).is_none());
        reason.after(trace.state(cause))
    }

    /// A statement does ask for rows with this cell. Another condition keeps this one out, or the statement did not run.
    fn missed_by_nearest(&self, asking: &[&UsedStatement<'_>], cell: &(Name, Value)) -> Option<Reason> {
        let trace = self.trace;
        let nearest = asking.iter().rev().max_by_key(|used| {
            let excluding = trace.excluding_cell(self.row, [**used])?;
            let ran_after_change = Some(used.at) > self.changed_at();
            let polls = trace.block_of_use(used)?.polls(trace.program);
            let is_missed_since_update = !polls && trace.excluding_update(self.row, used).is_some();
            Some((
                ran_after_change,
                is_missed_since_update,
                rank_of_value(&excluding.1),
                excluding != *cell,
            ))
        })?;

        let reason = trace.condition_misses(nearest, self.row)?;
        let write = trace.excluding_update(self.row, nearest);
        Some(
            reason
                .and(trace.state_write(write))
                .after(trace.state(self.end_of_last_writer())),
        )
    }

    fn without_reader(&self) -> Option<Reason> {
        let (trace, table) = (self.trace, self.row.relation);
        if let Some(end) = self.end_of_last_writer() {
            let events = [end.event, self.last_change()?];
            return match self.line_of_search() {
                Some(line) => say!(trace, events => why_recovery_missed(clause(end), plain(line), place(table))),
                None => say!(trace, events => why_no_recovery(clause(end), place(table))),
            };
        }
        if TriggerBlock::all(trace.program).any(|block| block.inputs(trace.program).contains(&table)) {
            return None;
        }

        let reason = say!(trace, self.last_change() => why_no_service(place(table)))?;
        Some(reason.showing(Sign::Unread))
    }

    /// The line of a statement in the program that searches the row's table, whether it has run or not. The input that wrote the row does not count.
    fn line_of_search(&self) -> Option<u32> {
        let (trace, program) = (self.trace, self.trace.program);
        let writer = self.last_change().and_then(|change| trace.block_at(change));
        let is_writing_input =
            |block: &TriggerBlock| Some(*block) == writer && matches!(block.kind(program), TriggerKind::At { .. });
        TriggerBlock::all(program)
            .filter(|block| !is_writing_input(block))
            .find_map(|block| {
                let mut steps = block.steps(program);
                let (pc, ..) = steps.find(|(.., request)| trace.searches_table(request, self.row.relation))?;
                block.service(program).code[pc as usize].line()
            })
    }

    /// The row meets the condition of a statement, which is not executed any more or skips it.
    fn no_longer_asked(&self, used: &UsedStatement<'_>) -> Option<Reason> {
        let (trace, table) = (self.trace, self.row.relation);
        if let Some(end) = trace.final_end(used.instance) {
            return trace.not_restarted(end);
        }
        if let Some(reason) = trace.written_too_late(used, self.row) {
            return Some(reason);
        }

        let was_interrupted = trace
            .passes()
            .any(|pass| pass.instance == used.instance && pass.end != PassOutcome::Done);
        if has_offset(used) && !was_interrupted {
            return say!(trace, self.last_change() => why_offset_skips(place(table), who(used.instance)));
        }

        // A recovery at the start can come before the row is old enough.
        if !compares_time(used.statement, table) {
            return None;
        }
        let mut later = trace.ids_from(self.last_change()?);
        let recovery = later.rfind(|id| trace.statement(*id) == Some(used.statement) && !trace.is_poll(*id))?;
        trace.mark_missed(recovery, self.row)
    }

    /// Each retry finds the row that an interrupted pass left, and ends without the work.
    fn retried_in_vain(&self) -> Option<Reason> {
        let (trace, table) = (self.trace, self.row.relation);
        let end = self.end_of_last_writer()?;
        let mut steps = trace.passes().rev().flat_map(|pass| &pass.steps).copied();
        let look = steps.find(|id| *id > end.event && trace.finds(*id, self.row))?;

        let (column, value) = &trace.excluding_cell(self.row, &self.statements)?;
        say!(trace, [end.event, look] => why_retried_in_vain(clause(end), plain(column), place(table), value(value), who(look)))
    }

    fn excluded_by_rows(&self, used: &UsedStatement<'_>) -> Option<Reason> {
        let Relation::Table { database, .. } = self.row.relation else {
            return None;
        };
        used.unmet.iter().find_map(|condition| match *condition {
            UnmetCondition::RowsInTheWay(table, ref rows) => {
                let relation = Relation::Table { database, table };
                self.row_in_the_way(
                    used,
                    Entry {
                        relation,
                        identity: *rows.first()?,
                    },
                )
            }
            UnmetCondition::NoRows(table) => self.needs_row(used, Relation::Table { database, table }),
            UnmetCondition::Columns(_) => None,
        })
    }

    /// `not in (select …)` finds a row.
    fn row_in_the_way(&self, used: &UsedStatement<'_>, other: Entry) -> Option<Reason> {
        // A row that excludes itself is kept out by its state.
        if other == self.row {
            return None;
        }
        let reason = row_reason(self.trace, used.instance, other)?;
        Some(match self.last_change() {
            Some(change) => reason.and_shows(change),
            None => reason,
        })
    }

    /// `exists (select …)` finds none. If the table was changed only once, that change took the row away.
    fn needs_row(&self, used: &UsedStatement<'_>, table: Relation) -> Option<Reason> {
        let trace = self.trace;
        let changes = Vec::from_iter(trace.written(table).filter(|fact| fact.change != Change::Insert));
        let write = match changes[..] {
            [only] => trace.last_write(entry_of(table, only), &[], EventId::MAX),
            _ => None,
        };

        let event = write.as_ref().and_then(|write| write.event).or(self.last_change());
        let reason = say!(trace, event => why_needs_row(place(table), who(used.instance)))?;
        Some(reason.and(trace.state_write(write)))
    }
}
