//! Branches that left out a step: the value that they read, and its last write.

use super::super::reason::Reason;
use super::super::trace_query::{TableAccess, TraceQuery};
use super::writes::DecidingWrite;
use crate::analysis::journey::{Entry, ItemId};
use crate::base::fact::EventId;
use crate::base::value::Value;
use crate::engine::simulation::{Branch, BranchRead, Lookup, MemoryContent, Pass};
use crate::model::expression::{ErrorClass, Expr};
use crate::model::program::routes::{TriggerBlock, leads_to};
use crate::model::program::{InstanceId, Instruction, Pc, Request};
use crate::model::sql::{Isolation, Statement};

/// A step that a branch left out.
pub(in super::super) struct Skip {
    /// Begins with the step and the value that decided.
    pub reason: Reason,
    pub write: Option<DecidingWrite>,
}

impl<'a> TraceQuery<'a> {
    /// The branches of a pass, in their order.
    pub fn branches(&self, pass: &'a Pass) -> impl DoubleEndedIterator<Item = &'a Branch> + use<'a> {
        let index = pass.last_event().and_then(|event| self.history.pass_of(event));
        self.trace.decisions().of_pass(index)
    }

    pub fn block_of_branch(&self, branch: &Branch) -> Option<TriggerBlock> {
        self.block_of(branch.execution.instance, branch.execution.pc)
    }

    /// The columns of a row that the condition of a branch compares.
    pub fn columns_asked(&self, branch: &Branch, row: Entry) -> Vec<u16> {
        let asked = |block: TriggerBlock| block.columns_asked(self.program, branch.execution.pc, row.relation);
        self.block_of_branch(branch).map_or_else(Vec::new, asked)
    }

    /// True if only the other side of a branch leads to an instruction.
    pub fn leaves_out(&self, branch: &Branch, wanted: Pc) -> bool {
        self.sides_towards(branch, wanted) == (false, true)
    }

    /// True if only the side that was taken leads to an instruction.
    pub fn guards(&self, branch: &Branch, wanted: Pc) -> bool {
        self.sides_towards(branch, wanted) == (true, false)
    }

    pub fn branches_on(&self, look: EventId) -> impl Iterator<Item = &'a Branch> + use<'a> {
        self.trace.decisions().on_result(self.history.pass_of(look), look)
    }

    pub fn is_asked(&self, look: EventId) -> bool {
        self.branches_on(look).next().is_some()
    }

    /// True if a branch asked for the result of a statement before it chose a step.
    pub fn is_guarded_by(&self, look: EventId, step: EventId) -> bool {
        let step = self.history.step(step);
        step.is_some_and(|step| self.branches_on(look).any(|branch| self.guards(branch, step.pc)))
    }

    /// True if a branch or a step has used the result of a statement, at the latest for the step `until`.
    pub fn is_used(&self, look: EventId, until: EventId) -> bool {
        let takes_result = |own| self.trace.decisions().takes_result(own, look);
        let takes_row = |id| self.found(look).any(|row| self.journeys.sources_of(id).contains(&row));
        let uses = |step| self.lookup(step).is_some_and(takes_result) || takes_row(step);
        let is_asked = self.branches_on(look).any(|branch| branch.execution.events <= until);
        is_asked || self.up_to(until).any(|step| step > look && uses(step))
    }

    fn sides_towards(&self, branch: &Branch, wanted: Pc) -> (bool, bool) {
        let service = self.service(branch.execution.instance);
        let leads = |from| service.is_some_and(|service| leads_to(service, from, wanted));
        (leads(branch.taken), leads(branch.not_taken))
    }

    /// The last branch of a pass that left out such a step for these items, and the place of that step.
    pub fn branch_without(
        &self,
        pass: &'a Pass,
        items: &[ItemId],
        is_wanted: impl Fn(u16, &Request) -> bool,
    ) -> Option<(&'a Branch, Pc)> {
        let found = self.branches(pass).filter_map(|branch| {
            let mut steps = self.block_of_branch(branch)?.steps(self.program);
            let (pc, ..) =
                steps.find(|(pc, step, request)| is_wanted(*step, request) && self.leaves_out(branch, *pc))?;
            (!self.is_loop_test(branch)).then_some((branch, pc))
        });
        // Prefer a branch for these items. A loop round without steps has the event of the previous round.
        found.max_by_key(|(branch, _)| {
            let carried = branch.execution.event().map(|event| self.journeys.of_event(event));
            carried.unwrap_or_default().iter().any(|item| items.contains(item))
        })
    }

    /// The place of the first step that a branch left out and that would have written or sent something.
    pub fn work_left_out(&self, branch: &Branch) -> Option<Pc> {
        let steps = self.block_of_branch(branch)?.steps(self.program);
        let is_work = |request| self.journeys.changes_what_matters(request);
        // An earlier delivery may have done a part of the work.
        let message = branch.execution.event().and_then(|id| self.message_at(id));
        let earlier = Vec::from_iter(message.iter().flat_map(|own| self.attempts(*own)));
        let is_at = |id, pc| self.lookup(id).is_some_and(|own| own.pc == pc) && self.has_effect(id);
        let is_done = |pc| earlier.iter().any(|pass| pass.has_step(|id| is_at(id, pc)));
        let left_out = steps.filter(|(pc, _, own)| is_work(own) && self.leaves_out(branch, *pc));
        left_out.map(|(pc, ..)| pc).min_by_key(|pc| is_done(*pc))
    }

    /// As [`TraceQuery::skip_alone`], with the item and the end of the pass that made the write.
    pub fn skip(&self, branch: &Branch, wanted: Pc, items: &[ItemId]) -> Option<Skip> {
        let (mut skip, event) = (self.skip_alone(branch, wanted, items)?, branch.execution.event());
        let is_earlier = |write: &&DecidingWrite| write.event.zip(event).is_none_or(|(a, b)| !self.is_same_pass(a, b));
        if let Some(write) = skip.write.as_ref().filter(is_earlier) {
            let end = self.end_after(write);
            skip.reason = skip.reason.and(self.state(end));
            // The write would have done no harm if its pass had come to its end.
            skip.reason.events.splice(..0, end.map(|end| end.event));
        }
        Some(skip)
    }

    /// Explains why a branch skipped the step at `pc`. If it read several rows, the row of these items is used.
    pub fn skip_alone(&self, branch: &Branch, pc: Pc, items: &[ItemId]) -> Option<Skip> {
        let (instance, event) = (branch.execution.instance, branch.execution.event());
        let (step, _) = self.step_at(Lookup { instance, pc, event })?;
        // The one row of an aggregate is no row of the table, and an offset hides rows that match.
        let counts = |read: &BranchRead| {
            let BranchRead::Result(lookup) = read else { return false };
            let sql = self.step_at(*lookup).and_then(|(_, request)| request.sql());
            matches!(sql, Some((_, Statement::Select(select))) if select.items.aggregates || select.offset.is_some())
        };
        let has_aggregate = branch.reads.iter().any(counts);
        let reads = branch.reads.iter().filter(|_| !has_aggregate);
        let skips = reads.filter_map(|read| match read {
            BranchRead::Result(lookup) => self.skip_for_result(branch, *lookup, (instance, step), items),
            BranchRead::Memory { .. } => self.skip_for_memory(read, event, (instance, step)),
        });
        let best = skips.max_by_key(|skip| skip.write.as_ref().map(|write| write.after));
        best.or_else(|| {
            let Instruction::Unless { line, .. } = *self.instruction(instance, branch.execution.pc)? else {
                return None;
            };
            let reason = say!(self, event => why_left_out(plain(line), step((instance, step)), who(instance)))?;
            (!self.is_loop_test(branch)).then_some(Skip { reason, write: None })
        })
    }

    /// `repeat … times` tests and decrements a counter in one line. The user wrote no condition there.
    fn is_loop_test(&self, Branch { execution, .. }: &Branch) -> bool {
        let pair = [0, 1].map(|offset| self.instruction(execution.instance, execution.pc + offset));
        matches!(pair, [Some(Instruction::Unless { line, .. }), Some(Instruction::Set { line: own, .. })] if own == line)
    }

    fn skip_for_memory(&self, read: &BranchRead, event: Option<EventId>, step: (InstanceId, u16)) -> Option<Skip> {
        let (BranchRead::Memory { slot, content, .. }, who, write) = (read, step.0, DecidingWrite::of_memory(read))
        else {
            return None;
        };
        let reason = match content {
            MemoryContent::Value(value) => {
                say!(self, event => why_left_out_for_value(variable(who, *slot), step(step), value(value), who(who)))
            }
            MemoryContent::Member(value) => {
                say!(self, event => why_left_out_for_member(variable(who, *slot), step(step), value(value), who(who)))
            }
            MemoryContent::Other => None,
        };
        let reason = reason?.and(self.state_write(write.clone()));
        Some(Skip { reason, write })
    }

    fn skip_for_result(
        &self,
        branch: &Branch,
        read: Lookup,
        step: (InstanceId, u16),
        items: &[ItemId],
    ) -> Option<Skip> {
        let (name, request) = self.step_at(read)?;
        let ((table, access), look, who) = (TableAccess::of(request)?, (read.instance, name), step.0);
        let error = read.event.and_then(|event| self.error_class(event));
        let is_empty = read.event.is_none_or(|event| self.rows(event) == Some(0));
        (error == Some(ErrorClass::Duplicate) || read.event.and_then(|event| self.failure(event)).is_none())
            .then_some(())?;
        let found = self.found_by(read);
        if found.is_empty() && access != TableAccess::Inserts || is_empty && access == TableAccess::Changes {
            let miss = self.miss(read, None);
            let reason = match access {
                TableAccess::Changes => {
                    say!(self, read.event => why_left_out_unchanged(noun(look), step(step), who(who)))
                }
                _ => say!(self, read.event => why_left_out_without_row(place(table), step(step), who(who))),
            };
            let write = miss.as_ref().and_then(|miss| miss.write.clone());
            let reason = reason?.and(self.state_miss(miss));
            return Some(Skip { reason, write });
        }
        let of_item = found.iter().find(|row| self.is_of(**row, items));
        let row = *of_item.or(found.first())?;
        // A statement that changes the row returns its own values.
        let before = read.event.map_or(EventId::MAX, |event| event + 1);
        let columns = self.columns_asked(branch, row);
        let is_reached = of_item.is_some() && read.event.is_none_or(|id| self.left_loop(id, row).is_none());
        let write = match columns[..] {
            [] => self.write_of_state(row, read.event.unwrap_or(before)),
            _ => self.last_write(row, &columns, before),
        };
        let last = self.versions_before(row, before).pop();
        let cell = last.and_then(|last| last.row.fields().nth(usize::from(*columns.first()?)));
        let table = row.relation;
        let reason = match cell {
            // With several columns or rows, the trace may not show which value decided.
            Some(_) if columns.len() > 1 || found.len() > 1 && !is_reached => None,
            Some((column, value)) if read.event.is_some_and(|id| self.sees_other(id, row, column, value)) => None,
            None if !columns.is_empty() || access == TableAccess::Reads && self.tests_value(branch) => None,
            Some((column, value)) => say!(self, read.event =>
                why_left_out_for_cell(plain(column), place(table), step(step), value(value), who(who))),
            None => say!(self, read.event => why_left_out_for_row(place(table), step(step), who(who))),
        };
        let reason = reason?.and(self.state_write(write.clone()));
        Some(Skip { reason, write })
    }

    /// True if a step may not see a committed value, because its transaction has changed it or has an older snapshot.
    fn sees_other(&self, step: EventId, row: Entry, column: &str, value: &Value) -> bool {
        let differs = |id| self.journeys.row(row, Some(id)).and_then(|own| own.get(column)) != Some(value);
        self.up_to(step).any(|id| match self.statement(id) {
            Some(Statement::Begin(level)) => *level != Isolation::ReadCommitted && differs(id),
            _ => self.changes_row(id, row) && self.committed_at(id, row).is_none_or(|at| at > step) && differs(id),
        })
    }

    /// True if a condition has a field or a text, so it tests more than the existence of a row.
    fn tests_value(&self, Branch { execution, .. }: &Branch) -> bool {
        let mut has_value = false;
        if let Some(Instruction::Unless { condition, .. }) = self.instruction(execution.instance, execution.pc) {
            condition.visit(&mut |part| has_value |= matches!(part, Expr::Field(..) | Expr::Literal(Value::Text(_))));
        }
        has_value
    }

    /// The pass that found a row left its loop before it had executed a step for that row.
    pub fn left_loop(&self, look: EventId, row: Entry) -> Option<Reason> {
        let (pass, items) = (self.pass_at(look)?, self.journeys.of_entry(row));
        let is_begun = |id: EventId| {
            id > look && self.journeys.sources_of(id).contains(&row) && self.journeys.of_event(id) == items
        };
        (!pass.has_step(is_begun) && self.found(look).next() != Some(row)).then_some(())?;
        let is_own = |event: EventId| event >= look && self.is_same_pass(event, look);
        let mut exits = self.trace.decisions().loop_exits.iter();
        let exit = exits.find(|exit| exit.event().is_some_and(is_own))?;
        let word = match self.instruction(exit.instance, exit.pc)? {
            Instruction::Done => "done",
            _ => "break",
        };
        say!(self, [look] => why_left_loop(who(look), plain(word)))
    }
}

pub(in super::super) fn reads_memory(branch: &Branch) -> bool {
    (branch.reads.iter()).any(|read| matches!(read, BranchRead::Memory { .. }))
}
