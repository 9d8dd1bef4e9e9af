//! Branches that left out a step: the value that they read, and its last write.

use super::super::reason::Reason;
use super::super::trace_query::{TableAccess, TraceQuery};
use super::writes::DecidingWrite;
use crate::base::fact::{EventId, Fact};
use crate::base::value::{Name, Row, Value};
use crate::engine::simulation::{Branch, BranchRead, Lookup, MemoryContent, Pass};
use crate::judge::journey::Entry;
use crate::model::expression::{ErrorClass, Slot};
use crate::model::program::routes::{TriggerBlock, leads_to};
use crate::model::program::{InstanceId, Instruction, Pc, Relation, Request};
use crate::model::sql::Statement;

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

    /// True if a row of a result has the unique key of a stored row or, without a key, values that the row has had in these columns.
    fn is_returned_as(&self, row: Entry, result: &Row) -> bool {
        let has = |fact: &Fact, (name, value): (&Name, _)| fact.row.get(name).is_none_or(|own| own == value);
        let key = self.program.table_schema(row.relation).and_then(|own| own.single_key());
        let key = key.filter(|key| result.get(key).is_some());
        let mut fields = result.fields().filter(|own| key.is_none_or(|key| key == own.0));
        fields.all(|field| self.versions(row).any(|fact| has(fact, field)))
    }

    /// True if a branch is in the loop round of these entries, false in another one. `None` if no loop runs over them.
    pub fn is_in_round_of(&self, branch: &Branch, entries: &[Entry]) -> Option<bool> {
        branch.rounds.iter().rev().find_map(|round| {
            let mut own = self.found_by(round.lookup);
            own.retain(|row| entries.contains(row));
            own.iter().map(|row| self.is_returned_as(*row, &round.row)).max()
        })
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

    pub fn sides_towards(&self, branch: &Branch, wanted: Pc) -> (bool, bool) {
        let service = self.service(branch.execution.instance);
        let leads = |from| service.is_some_and(|service| leads_to(service, from, wanted));
        (leads(branch.taken), leads(branch.not_taken))
    }

    /// The last branch of a pass that left out such a step for these entries, and the place of that step.
    pub fn branch_without(
        &self,
        pass: &'a Pass,
        entries: &[Entry],
        is_wanted: impl Fn(u16, &Request) -> bool,
    ) -> Option<(&'a Branch, Pc)> {
        let found = self.branches(pass).filter_map(|branch| {
            let mut steps = self.block_of_branch(branch)?.steps(self.program);
            let (pc, ..) =
                steps.find(|(pc, step, request)| is_wanted(*step, request) && self.leaves_out(branch, *pc))?;
            (self.is_in_round_of(branch, entries) != Some(false)).then_some((branch, pc))
        });
        // In a batch of messages, only the step before a branch tells its item. Of the rounds of an inner loop, take the one that got furthest.
        found.max_by_key(|(branch, _)| {
            let carried = branch.execution.event().map(|event| self.journeys.of_event(event));
            let is_own = entries.iter().any(|own| self.is_of(*own, carried.unwrap_or_default()));
            (is_own, branch.rounds.first().map(|_| branch.execution.pc))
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
    pub fn skip(&self, branch: &Branch, wanted: Pc, entries: &[Entry]) -> Option<Skip> {
        let (mut skip, event) = (self.skip_alone(branch, wanted, entries)?, branch.execution.event());
        let is_earlier = |write: &&DecidingWrite| write.event.zip(event).is_none_or(|(a, b)| !self.is_same_pass(a, b));
        if let Some(write) = skip.write.as_ref().filter(is_earlier) {
            let end = self.end_after(write);
            skip.reason = skip.reason.and(self.state(end));
            // The write would have done no harm if its pass had come to its end.
            skip.reason.events.splice(..0, end.map(|end| end.event));
        }
        Some(skip)
    }

    /// Explains why a branch skipped the step at `pc`. If it read several rows, the row of these entries is used.
    pub fn skip_alone(&self, branch: &Branch, pc: Pc, entries: &[Entry]) -> Option<Skip> {
        let (instance, event) = (branch.execution.instance, branch.execution.event());
        let (step, _) = self.step_at(Lookup { instance, pc, event })?;
        let skips = branch.reads.iter().filter_map(|read| match read {
            BranchRead::Result(lookup) => self.skip_for_result(branch, *lookup, (instance, step), entries),
            BranchRead::Memory { .. } => self.skip_for_memory(read, event, (instance, step)),
        });
        let best = skips.max_by_key(|skip| skip.write.as_ref().map(|write| write.after));
        best.or_else(|| {
            let Instruction::Unless { line, .. } = *self.instruction(instance, branch.execution.pc)? else {
                return None;
            };
            let reason = say!(self, event => why_left_out(plain(line), step((instance, step)), who(instance)))?;
            Some(Skip { reason, write: None })
        })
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
        let reason = match event.and_then(|event| self.meant_for_other_instance(event, who, *slot)) {
            Some(misdelivery) => misdelivery.and(Some(reason)),
            None => reason,
        };
        Some(Skip { reason, write })
    }

    /// The variable of another instance had a value of the message that a shared queue gave to this one.
    fn meant_for_other_instance(&self, event: EventId, who: InstanceId, slot: Slot) -> Option<Reason> {
        let pass = self.pass_at(event)?;
        let ((queue, number), delivery) = pass.message.zip(pass.began_by)?;
        let (service, ..) = self.program.process(who).filter(|(_, own, _)| own.instances > 1)?;
        let world = self.trace.world_at(delivery);
        let mut messages = world.facts(Relation::Queue(queue)).iter();
        let message = &messages.find(|fact| fact.identity == number)?.row;

        let awaited = |instance: InstanceId| {
            let held = match world.instance(instance).memory.get(usize::from(slot))? {
                Value::List(items) => items.as_slice(),
                single => std::slice::from_ref(single),
            };
            let mut values = message.values().iter();
            values.find(|value| **value != Value::Null && held.contains(value))
        };
        let instances = (0..).map_while(|instance| Some((instance, self.program.process(instance)?.0)));
        let mut others = instances.filter(|(instance, own)| *own == service && *instance != who);
        let (other, value) = others.find_map(|(instance, _)| Some((instance, awaited(instance)?)))?;
        if awaited(who).is_some() {
            return None;
        }
        say!(self, [delivery] =>
            why_other_instance_waited(variable(who, slot), who(other), place(Relation::Queue(queue)), value(value), who(who)))
    }

    fn skip_for_result(
        &self,
        branch: &Branch,
        read: Lookup,
        step: (InstanceId, u16),
        entries: &[Entry],
    ) -> Option<Skip> {
        let (name, request) = self.step_at(read)?;
        let ((table, access), look, who) = (TableAccess::of(request)?, (read.instance, name), step.0);
        let has_failed = |id| self.failure(id).is_some() && self.error_class(id) != Some(ErrorClass::Duplicate);
        // The one row of an aggregate is no row of the table, and an offset hides rows that match.
        let counts = matches!(request.sql()?.1, Statement::Select(own) if own.folds_rows() || own.offset.is_some());
        let is_empty = read.event.is_none_or(|event| self.rows(event) == Some(0));
        let found = (!counts && !read.event.is_some_and(has_failed)).then(|| self.found_by(read))?;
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
        let has_item = found.iter().any(|row| entries.contains(row));
        let mut rows = found.into_iter().filter(|row| !has_item || entries.contains(row));
        let (reason, write) = match &branch.fields[..] {
            [] if access != TableAccess::Reads || branch.only_counts => {
                let row = rows.next()?;
                let reason = say!(self, read.event => why_left_out_for_row(place(row.relation), step(step), who(who)));
                (reason, self.write_of_state(row, read.event.unwrap_or(EventId::MAX)))
            }
            [(result, name)] if result.lookup == read => {
                // A statement that changes the row returns its own values. A transaction may see others than the committed ones.
                let (value, before) = (result.row.get(name)?, read.event.map_or(EventId::MAX, |id| id + 1));
                let committed = |row| self.versions_before(row, before).pop()?.row.get(name);
                let row = rows.find(|row| committed(*row) == Some(value) && self.is_returned_as(*row, &result.row))?;
                let column = self.program.table_schema(row.relation)?.column(name)?;
                let reason = say!(self, read.event =>
                    why_left_out_for_cell(plain(name), place(row.relation), step(step), value(value), who(who)));
                (reason, self.last_write(row, &[column], before))
            }
            _ => return None,
        };
        let reason = reason?.and(self.state_write(write.clone()));
        Some(Skip { reason, write })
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
