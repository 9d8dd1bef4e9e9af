//! Reasons why an existing row is not read: a branch skips the reading statement, or the reader's position has moved past it.

use super::changes::entry_of;
use super::deciding::{DecidingWrite, Written};
use super::reason::{Reason, Sign};
use super::trace_query::{TableAccess, TraceQuery};
use crate::analysis::journey::Entry;
use crate::base::fact::{Change, EventId};
use crate::base::value::Value;
use crate::engine::simulation::trace::Ended;
use crate::engine::simulation::{Branch, Lookup, MemoryContent, UsedStatement};
use crate::model::program::conditions::{asks_for, condition_columns, is_by_key, names_key, reads_behind};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Pc, Request};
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
        let is_asking = |request: &Request| {
            matches!(TableAccess::of(request), Some((table, access)) if table == row.relation && access != TableAccess::Inserts)
                && matches!(request, Request::Sql { statement, .. } if !is_by_key(self.program, row.relation, statement))
        };
        let mut asking = block.steps(self.program).filter(|(.., request)| is_asking(request));
        let (pc, step, branch) =
            asking.find_map(|(pc, step, _)| Some((pc, step, self.last_branch_without(block, pc)?)))?;
        let last = self.left(row)?;
        let (instance, at) = (branch.execution.instance, branch.execution.at);
        let mut uses = self.statements_on(row);
        uses.retain(|used| used.step == step && self.is_same_service(used.instance, instance));
        let is_named = block.steps(self.program).all(|(at, name, _)| at >= pc || name != step);
        let is_last = is_named && uses.iter().all(|used| used.at <= at && used.unmet.is_empty());
        (is_last && self.commits(row).last().is_none_or(|_| last.stamp.at <= at)).then_some(())?;
        self.never_again(branch, pc)
    }

    /// The branch that left out a step in the last pass of a block, if that is so in each running instance.
    fn last_branch_without(&self, block: TriggerBlock, wanted: Pc) -> Option<&'a Branch> {
        let (.., instances) = self.program.processes().nth(usize::from(block.service))?;
        let (range, all) = (block.range(self.program), &self.trace.decisions().branches);
        let last_of = |instance| {
            let mut branches = all.iter().rev().filter(|branch| {
                branch.execution.instance == instance && (range.start..wanted).contains(&branch.execution.pc)
            });
            let last = branches.find(|branch| self.leaves_out(branch, wanted) || self.guards(branch, wanted));
            last.filter(|branch| self.leaves_out(branch, wanted))
        };
        let running = instances.filter(|instance| self.trace.last.instance(*instance).up);
        let branches = running.map(last_of).collect::<Option<Vec<&Branch>>>()?.into_iter();
        // Prefer a branch that reads memory: the instance that holds a lock explains more than those that wait for it.
        branches.max_by_key(|own| (own.reads_memory(), own.execution.at))
    }

    /// Explains a branch that is taken until the end of the run, if a write of the run decides it.
    fn never_again(&self, branch: &Branch, wanted: Pc) -> Option<Reason> {
        let write = self.skip_alone(branch, wanted, &[])?.write?;
        let memory = &self.trace.last.instance(write.instance).memory;
        let is_undone = match &write.written {
            Written::Row { row, cell, .. } => cell
                .iter()
                .any(|(name, value)| self.left(*row).and_then(|last| last.row.get(name)) != Some(value)),
            Written::Memory { slot, content } => {
                matches!(content, MemoryContent::Value(value) if *value != memory[usize::from(*slot)])
            }
        };
        (!is_undone).then_some(())?;
        // A flag also keeps its own update from running. The work behind that update is what is missing.
        let mut steps = self.block_of(branch.execution.instance, wanted)?.steps(self.program);
        let is_skipped = |pc| write.pc == wanted && pc > wanted && self.leaves_out(branch, pc);
        let work = steps.find(|(pc, _, own)| is_skipped(*pc) && self.journeys.changes_what_matters(own));
        let (instance, event, pc) = (branch.execution.instance, None, work.map_or(wanted, |(pc, ..)| pc));
        let step = (instance, self.step_at(Lookup { instance, pc, event })?.0);
        let end = self.end_after(&write);
        let events = end.map(|end| end.event).into_iter().chain(write.event);
        let reason = say!(self, events => why_never_reset(step(step), who(instance), write(&write)))?;
        Some(reason.after(self.state(end)))
    }

    /// The row is as it was, but the value that a statement compares it with has moved past it.
    pub fn behind_reader_position(&self, used: &UsedStatement<'_>, row: Entry) -> Option<Reason> {
        let columns: Vec<u16> = used.unmet_columns().collect();
        let last_write = self.last_write(row, &columns, EventId::MAX);
        let is_mark =
            |write: DecidingWrite| write.is(Change::Update) && self.is_same_service(write.instance, used.instance);
        (!columns.is_empty() && !last_write.is_some_and(is_mark)).then_some(())?;
        let bound = self.write_of_bound(self.lookup_of(used)?, row.relation, &columns)?;
        let reason = match reads_behind(used.statement, row.relation) {
            true => {
                // No position has ever included a null. One in a variable can pass the row before it is stored.
                let (_, value) = self.excluding_cell(row, [used]).filter(|own| own.1 != Value::Null)?;
                let is_read = |id: &EventId| self.statement(*id) == Some(used.statement);
                let miss = |write| self.miss(self.lookup(self.before(write).rfind(is_read)?)?, Some(row));
                let moved = self.passing_write(&bound, &value);
                let moved = moved.and_then(|write| match write.is(Change::Insert) {
                    _ if miss(write.after).is_some() => None,
                    true => self.state_write(Some(write)),
                    false => say!(self, write.event => why_written_earlier(write_alone(&write))),
                });
                say!(self, [] => why_behind_position(row(row), who(used.instance)))?.and(moved)
            }
            false => self.no_longer_found(&bound, used, row)?,
        };
        Some(reason.and(self.condition_misses(used, row)))
    }

    /// The write with which a stored position reached a value. `None` if several columns of its row could be that position.
    fn passing_write(&self, last: &DecidingWrite, value: &Value) -> Option<DecidingWrite> {
        let Written::Row { row, .. } = last.written else {
            return None;
        };
        let is_at_least = |own: &Value| discriminant(own) == discriminant(value) && own >= value;
        let is_past = |write: &DecidingWrite| write.value().is_some_and(|(_, own)| is_at_least(own));
        let of_row = |row, column| self.writes_of(row, &[column], EventId::MAX).take_while(is_past).last();
        // A log gets a new row for each position.
        let rows = self.written(row.relation).map(|fact| entry_of(row.relation, fact));
        let rows = Vec::from_iter(rows.filter(|own| *own == row || last.is(Change::Insert)));
        let first = |column| rows.iter().find_map(|row| of_row(*row, column));
        let mut writes = (0..self.program.table_schema(row.relation)?.names.len() as u16).filter_map(first);
        writes.next().filter(|_| writes.next().is_none())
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
        self.excluding_write(row, [used]).filter(|own| own.is(Change::Update))
    }

    /// Says that a row has a value which keeps it from every statement that searches its table, and who wrote that value.
    pub fn unwanted_state(&self, row: Entry) -> Option<(Reason, Option<DecidingWrite>)> {
        let (asking, table) = (self.asking(row), row.relation);
        let ((column, value), write) = (&self.excluding_cell(row, &asking)?, self.excluding_write(row, &asking));
        let names = &self.program.table_schema(table)?.names;
        let is_excluded = |used: &UsedStatement<'_>| used.unmet_columns().any(|own| names[usize::from(own)] == *column);
        // A statement can ask for that value in a branch that the run does not reach. The writer's own look-ups by key do not count.
        let writer = write.as_ref().and_then(|write| self.block_at(write.event?));
        let asks =
            |block, own| asks_for(own, table, value) && (writer != Some(block) || !is_by_key(self.program, table, own));
        let is_named = TriggerBlock::all(self.program).any(|block| {
            let mut statements = block.steps(self.program).filter_map(|(.., request)| request.sql());
            statements.any(|(_, own)| asks(block, own))
        });
        let reason = match &write {
            // A number that the row has always had is its place in a sequence, and no state.
            _ if matches!(value, Value::Int(_)) && write.as_ref().is_none_or(|own| own.is(Change::Insert)) => None,
            _ if is_named || !asking.iter().all(is_excluded) => None,
            Some(write) => say!(self, write.event => why_nobody_asks_since(write(write))),
            None => say!(self, [] => why_nobody_asks(plain(column), place(table), value(value))),
        };
        Some((reason?.showing(Sign::Unread), write))
    }

    pub fn no_longer_found(&self, write: &DecidingWrite, used: &UsedStatement<'_>, row: Entry) -> Option<Reason> {
        let reason = say!(self, write.event => why_no_longer_found(row(row), who(used.instance), write(write)));
        reason.filter(|_| used.unmet_columns().min() == used.unmet_columns().max())
    }

    pub fn condition_misses(&self, used: &UsedStatement<'_>, row: Entry) -> Option<Reason> {
        let ((column, value), step) = (&self.excluding_cell(row, [used])?, (used.instance, used.step));
        // A statement that names another key or parent is meant for another row.
        let is_fixed = matches!(value, Value::Int(_)) && self.excluding_update(row, used).is_none();
        let is_fixed = is_fixed && !self.block_of_use(used)?.polls(self.program);
        let is_for_other = names_key(self.program, used.statement, (row.relation, column), is_fixed);
        say!(self, self.last_change(row) =>
            why_condition_misses(plain(column), place(row.relation), value(value), who(step.0)))
        .filter(|_| !is_for_other)
    }

    /// The row began to meet the condition of a statement only after the statement last ran.
    pub fn written_too_late(&self, used: &UsedStatement<'_>, row: Entry) -> Option<Reason> {
        let (step, first) = ((used.instance, used.step), self.commits(row).next());
        // A poller that the end of the run has cut off would look again.
        let block = self.block_of_use(used)?;
        let is_over = self.trace.ended == Ended::Rest || !block.polls(self.program);
        let is_over = is_over && !matches!(used.statement.main(), Statement::Insert(_));
        // A check before the insert is meant to find nothing.
        let is_over = is_over && self.inserter(row).and_then(|id| self.block_at(id)) != Some(block);
        let is_late = |event: EventId| is_over && self.event(event).is_some_and(|event| used.at < event.at);
        if self.inserter(row).is_some() && first.is_some_and(is_late) {
            return say!(self, self.last_change(row) => why_read_before(place(row.relation), step(step), who(step.0)));
        }
        let write = self.last_write(row, &condition_columns(used.statement, row.relation), EventId::MAX);
        let write = write.filter(|_| used.unmet.is_empty())?;
        is_late(self.took_effect_at(write.event?)).then_some(())?;
        let reason = say!(self, write.event => why_written_too_late(step(step), who(step.0), write(&write)))?;
        Some(reason.and(self.state(self.end_after(&write))))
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
