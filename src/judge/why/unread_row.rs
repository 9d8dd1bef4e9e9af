//! Reasons why an existing row is not read: a branch skips the reading statement, or the reader's position has moved past it.

use super::changes::entry_of;
use super::deciding::{DecidingWrite, Written};
use super::reason::{Reason, Sign};
use super::trace_query::{TableAccess, TraceQuery, is_end};
use crate::base::fact::{Change, EventId};
use crate::base::value::Value;
use crate::engine::simulation::trace::{Ended, EventKind};
use crate::engine::simulation::{Branch, BranchRead, Lookup, MemoryContent, UsedStatement};
use crate::judge::journey::Entry;
use crate::model::expression::Slot;
use crate::model::program::conditions::{asks_for, condition_columns, is_by_key, names_key, reads_behind};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{InstanceId, Pc, Relation, Request};
use crate::model::sql::Statement;
use std::mem::discriminant;

impl<'a> TraceQuery<'a> {
    /// The statements that search for rows like this one. Lookups by key are excluded: their pass already has the row.
    pub fn asking(&self, row: Entry) -> Vec<UsedStatement<'a>> {
        let mut asking = self.statements_on(row);
        asking.retain(|used| !is_by_key(self.program, row.relation, used.statement));
        asking
    }

    /// A block would find the row, but a branch now skips the statement in each of its passes.
    pub fn skipped_by_reader(&self, block: TriggerBlock, row: Entry) -> Option<Reason> {
        let mut searches = block
            .steps(self.program)
            .filter(|(.., request)| self.searches_table(request, row.relation));
        let (pc, step, branch) =
            searches.find_map(|(pc, step, _)| Some((pc, step, self.last_branch_without(block, pc)?)))?;
        let skipped_at = branch.execution.at;

        let is_changed_since = self.left(row)?.stamp.at > skipped_at && self.commits(row).next().is_some();
        let shares_its_name = block
            .steps(self.program)
            .any(|(other_pc, name, _)| other_pc < pc && name == step);
        if is_changed_since || shares_its_name {
            return None;
        }

        let mut uses = self.statements_on(row);
        uses.retain(|used| used.step == step && self.is_same_service(used.instance, branch.execution.instance));
        if uses.iter().any(|used| used.at > skipped_at || !used.unmet.is_empty()) {
            return None;
        }
        self.reset_by_restart(branch, pc)
            .or_else(|| self.never_again(branch, pc))
    }

    pub fn searches_table(&self, request: &Request, wanted: Relation) -> bool {
        let (Some((table, access)), Some((_, statement))) = (TableAccess::of(request), request.sql()) else {
            return false;
        };
        table == wanted && access != TableAccess::Inserts && !is_by_key(self.program, table, statement)
    }

    /// The branch that left out a step in the last pass of a block, if that is so in each running instance.
    fn last_branch_without(&self, block: TriggerBlock, wanted: Pc) -> Option<&'a Branch> {
        let (.., instances) = self.program.processes().nth(usize::from(block.service))?;
        let mut branches = Vec::new();
        for instance in instances.filter(|instance| self.trace.last.instance(*instance).up) {
            let branch = self.last_decision_about(instance, block, wanted)?;
            if !self.leaves_out(branch, wanted) {
                return None;
            }
            branches.push(branch);
        }

        // Prefer a branch that reads memory: the instance that holds a lock explains more than those that wait for it.
        branches
            .into_iter()
            .max_by_key(|branch| (branch.reads_memory(), branch.execution.at))
    }

    /// The last branch of an instance that decided whether a step runs.
    fn last_decision_about(&self, instance: InstanceId, block: TriggerBlock, step: Pc) -> Option<&'a Branch> {
        let code_before = block.range(self.program).start..step;
        self.trace.decisions().branches.iter().rfind(|branch| {
            branch.execution.instance == instance
                && code_before.contains(&branch.execution.pc)
                && (self.leaves_out(branch, step) || self.guards(branch, step))
        })
    }

    /// Explains a branch that is taken until the end of the run, if a write of the run decides it.
    fn never_again(&self, branch: &Branch, wanted: Pc) -> Option<Reason> {
        let write = self.skip_alone(branch, wanted, &[])?.write?;
        if self.is_undone_at_end(&write) {
            return None;
        }

        // A flag also keeps its own update from running. The work behind that update is what is missing.
        let pc = if write.pc == wanted {
            self.skipped_work_behind(branch, wanted).unwrap_or(wanted)
        } else {
            wanted
        };
        let instance = branch.execution.instance;
        let (missing, _) = self.step_at(Lookup {
            instance,
            pc,
            event: None,
        })?;

        let end = self.end_after(&write);
        let events = end.map(|end| end.event).into_iter().chain(write.event);
        let reason = say!(self, events => why_never_reset(step((instance, missing)), who(instance), write(&write)))?;
        Some(reason.after(self.state(end)))
    }

    /// Explains a branch that reads a variable which the last restart has set back, and which nothing has written since.
    fn reset_by_restart(&self, branch: &Branch, wanted: Pc) -> Option<Reason> {
        let instance = branch.execution.instance;
        let restart = self.last_before(branch.execution.events, |event| {
            event.instance == Some(instance) && matches!(event.kind, EventKind::Restart)
        })?;
        let end = self.last_before(restart, |event| event.instance == Some(instance) && is_end(event))?;
        let before = self.trace.world_at(end.checked_sub(1)?);
        let was_set = |slot: Slot| {
            let [old, new] =
                [&before, &self.trace.last].map(|world| world.instance(instance).memory.get(usize::from(slot)));
            old != new || self.has_let_pass(branch, wanted, end)
        };
        let slot = branch.reads.iter().find_map(|read| match read {
            BranchRead::Memory { slot, write, .. } if write.as_ref().is_none_or(|write| write.events <= end) => {
                Some(*slot).filter(|slot| was_set(*slot))
            }
            _ => None,
        })?;

        let (step, _) = self.step_at(Lookup {
            instance,
            pc: wanted,
            event: None,
        })?;
        let cause = self.incident(end);
        say!(self, [end, restart] =>
            why_reset_by_restart(clause(cause), variable(instance, slot), step((instance, step)), who(instance)))
    }

    /// True if the same branch has led to the step before an event.
    fn has_let_pass(&self, branch: &Branch, step: Pc, before: EventId) -> bool {
        self.trace.decisions().branches.iter().any(|earlier| {
            let (then, now) = (&earlier.execution, &branch.execution);
            then.events <= before && (then.instance, then.pc) == (now.instance, now.pc) && self.guards(earlier, step)
        })
    }

    fn is_undone_at_end(&self, write: &DecidingWrite) -> bool {
        match &write.written {
            Written::Row { row, cell, .. } => cell
                .iter()
                .any(|(name, value)| self.left(*row).and_then(|last| last.row.get(name)) != Some(value)),
            Written::Memory { slot, content } => {
                let memory = &self.trace.last.instance(write.instance).memory;
                matches!(content, MemoryContent::Value(value) if *value != memory[usize::from(*slot)])
            }
        }
    }

    pub fn skipped_work_behind(&self, branch: &Branch, step: Pc) -> Option<Pc> {
        let steps = self.block_of(branch.execution.instance, step)?.steps(self.program);
        let mut skipped = steps.filter(|(pc, ..)| *pc > step && self.leaves_out(branch, *pc));
        let (work, ..) = skipped.find(|(.., request)| self.journeys.changes_what_matters(request))?;
        Some(work)
    }

    /// The row is as it was, but the value that a statement compares it with has moved past it.
    pub fn behind_reader_position(&self, used: &UsedStatement<'_>, row: Entry) -> Option<Reason> {
        let columns: Vec<u16> = used.unmet_columns().collect();
        let last_write = self.last_write(row, &columns, EventId::MAX);
        let is_marked_by_reader = last_write
            .is_some_and(|write| write.is(Change::Update) && self.is_same_service(write.instance, used.instance));
        if columns.is_empty() || is_marked_by_reader {
            return None;
        }

        let bound = self.write_of_bound(self.lookup_of(used)?, row.relation, &columns)?;
        let reason = if reads_behind(used.statement, row.relation) {
            self.passed_by_position(&bound, used, row)?
        } else {
            self.no_longer_found(&bound, used, row)?
        };
        Some(reason.and(self.condition_misses(used, row)))
    }

    fn passed_by_position(&self, position: &DecidingWrite, used: &UsedStatement<'_>, row: Entry) -> Option<Reason> {
        // No position has ever included a null.
        let (_, value) = self
            .excluding_cell(row, [used])
            .filter(|(_, value)| *value != Value::Null)?;
        let reason = say!(self, [] => why_behind_position(row(row), who(used.instance)))?.cured_by("position")?;
        let Some(write) = self.passing_write(position, &value) else {
            return Some(reason);
        };

        // A position in a variable can pass the row before it is stored.
        let read = self
            .before(write.after)
            .rfind(|id| self.statement(*id) == Some(used.statement));
        if read.and_then(|read| self.miss(self.lookup(read)?, Some(row))).is_some() {
            return Some(reason);
        }

        if write.is(Change::Insert) {
            return Some(reason.and(self.state_write(Some(write))));
        }
        Some(reason.and(say!(self, write.event => why_written_earlier(write_alone(&write)))))
    }

    /// The write with which a stored position reached a value. `None` if several columns of its row could be that position.
    fn passing_write(&self, last: &DecidingWrite, value: &Value) -> Option<DecidingWrite> {
        let Written::Row { row, .. } = last.written else {
            return None;
        };
        let table = row.relation;

        // A log gets a new row for each position.
        let mut rows = Vec::from_iter(self.written(table).map(|fact| entry_of(table, fact)));
        if !last.is(Change::Insert) {
            rows.retain(|other| *other == row);
        }

        let mut writes = Vec::new();
        for column in 0..self.program.table_schema(table)?.names.len() as u16 {
            writes.extend(rows.iter().find_map(|row| self.write_that_reached(*row, column, value)));
        }
        if writes.len() == 1 { writes.pop() } else { None }
    }

    /// The write since which a cell has had at least this value.
    fn write_that_reached(&self, row: Entry, column: u16, value: &Value) -> Option<DecidingWrite> {
        let has_reached = |write: &DecidingWrite| {
            write
                .value()
                .is_some_and(|(_, written)| discriminant(written) == discriminant(value) && written >= value)
        };
        self.writes_of(row, &[column], EventId::MAX)
            .take_while(has_reached)
            .last()
    }

    /// The last write of the value that keeps a row from these statements.
    pub fn excluding_write<'u>(
        &self,
        row: Entry,
        statements: impl IntoIterator<Item = &'u UsedStatement<'u>>,
    ) -> Option<DecidingWrite> {
        let (name, _) = self.excluding_cell(row, statements)?;
        let column = self.program.table_schema(row.relation)?.column(&name)?;
        self.last_write(row, &[column], EventId::MAX)
    }

    pub fn excluding_update(&self, row: Entry, used: &UsedStatement<'_>) -> Option<DecidingWrite> {
        self.excluding_write(row, [used])
            .filter(|write| write.is(Change::Update))
    }

    /// Says that a row has a value which keeps it from every statement that searches its table, and who wrote that value.
    pub fn unwanted_state(&self, row: Entry) -> Option<(Reason, Option<DecidingWrite>)> {
        let table = row.relation;
        let asking = self.asking(row);
        let (column, value) = &self.excluding_cell(row, &asking)?;
        let write = self.excluding_write(row, &asking);

        // A number that the row has always had is its place in a sequence, and no state.
        if matches!(value, Value::Int(_)) && write.as_ref().is_none_or(|write| write.is(Change::Insert)) {
            return None;
        }

        let index = self.program.table_schema(table)?.column(column)?;
        let excludes_from_all = asking
            .iter()
            .all(|used| used.unmet_columns().any(|unmet| unmet == index));
        let writer = write.as_ref().and_then(|write| self.block_at(write.event?));
        if !excludes_from_all || self.is_asked_for_in_code(table, value, writer) {
            return None;
        }

        let reason = match &write {
            Some(write) => say!(self, write.event => why_nobody_asks_since(write(write)))?,
            None => say!(self, [] => why_nobody_asks(plain(column), place(table), value(value)))?,
        };
        Some((reason.showing(Sign::Unread), write))
    }

    /// A statement can ask for a value in a branch that the run does not reach. The writer's look-ups by key do not count.
    fn is_asked_for_in_code(&self, table: Relation, value: &Value, writer: Option<TriggerBlock>) -> bool {
        for block in TriggerBlock::all(self.program) {
            for (_, statement) in block.steps(self.program).filter_map(|(.., request)| request.sql()) {
                let is_lookup_of_writer = writer == Some(block) && is_by_key(self.program, table, statement);
                if !is_lookup_of_writer && asks_for(statement, table, value) {
                    return true;
                }
            }
        }
        false
    }

    pub fn no_longer_found(&self, write: &DecidingWrite, used: &UsedStatement<'_>, row: Entry) -> Option<Reason> {
        let fails_in_several_columns = used.unmet_columns().min() != used.unmet_columns().max();
        if fails_in_several_columns {
            return None;
        }
        say!(self, write.event => why_no_longer_found(row(row), who(used.instance), write(write)))
    }

    pub fn condition_misses(&self, used: &UsedStatement<'_>, row: Entry) -> Option<Reason> {
        let (column, value) = &self.excluding_cell(row, [used])?;

        // A statement that names another key or parent is meant for another row.
        let is_fixed = matches!(value, Value::Int(_))
            && self.excluding_update(row, used).is_none()
            && !self.block_of_use(used)?.polls(self.program);
        if names_key(self.program, used.statement, (row.relation, column), is_fixed) {
            return None;
        }
        say!(self, self.last_change(row) => why_condition_misses(plain(column), place(row.relation), value(value), who(used.instance)))
    }

    /// The row began to meet the condition of a statement only after the statement last ran.
    pub fn written_too_late(&self, used: &UsedStatement<'_>, row: Entry) -> Option<Reason> {
        let block = self.block_of_use(used)?;
        let would_look_again = self.trace.ended != Ended::Rest && block.polls(self.program);
        let is_check_before_insert = self.inserter(row).and_then(|id| self.block_at(id)) == Some(block);
        if would_look_again || is_check_before_insert || matches!(used.statement.main(), Statement::Insert(_)) {
            return None;
        }

        let step = (used.instance, used.step);
        if self.inserter(row).is_some()
            && let Some(insert) = self.commits(row).next()
            && self.ran_last_before(used, insert)
        {
            return say!(self, self.last_change(row) => why_read_before(place(row.relation), step(step), who(used.instance)));
        }

        let write = self.last_write(row, &condition_columns(used.statement, row.relation), EventId::MAX)?;
        if !used.unmet.is_empty() || !self.ran_last_before(used, self.took_effect_at(write.event?)) {
            return None;
        }
        let reason = say!(self, write.event => why_written_too_late(step(step), who(used.instance), write(&write)))?;
        Some(reason.and(self.state(self.end_after(&write))))
    }

    fn ran_last_before(&self, used: &UsedStatement<'_>, event: EventId) -> bool {
        self.event(event).is_some_and(|event| used.at < event.at)
    }

    pub fn block_of_use(&self, used: &UsedStatement<'_>) -> Option<TriggerBlock> {
        self.block_of(used.instance, self.lookup_of(used)?.pc)
    }

    fn lookup_of(&self, used: &UsedStatement<'_>) -> Option<Lookup> {
        let (instance, event) = (used.instance, None);
        let mut lookups = (0..self.service(instance)?.code.len() as Pc).map(|pc| Lookup { instance, pc, event });
        lookups.find(|lookup| {
            matches!(self.step_at(*lookup), Some((_, Request::Sql { statement, .. })) if std::ptr::eq(statement, used.statement))
        })
    }
}
