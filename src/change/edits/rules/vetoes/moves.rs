//! Statements that run under other conditions, or in another order, than their author wrote.

use crate::language::outline::{Block, Outline};
use crate::model::program::design::{BlockFacts, StepFacts, WriteKind};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Instruction, Pc, Request};
use std::collections::BTreeMap;

/// A block before and after an edit.
pub(super) struct EditedBlock<'a> {
    pub before: &'a BlockFacts<'a>,
    pub after: &'a BlockFacts<'a>,
    /// The steps and branches that both have: their places before and after.
    kept: BTreeMap<Pc, Pc>,
    /// All blocks before the edit.
    pub all: &'a [BlockFacts<'a>],
}

/// The statement that begins in each line. It serves only to recognise that statement in the other text.
type Statements = BTreeMap<u32, String>;

impl<'a> EditedBlock<'a> {
    pub fn all(original: (&str, &'a [BlockFacts<'a>]), edited: (&str, &'a [BlockFacts<'a>])) -> Vec<EditedBlock<'a>> {
        let (old_statements, new_statements) = (statements(original.0), statements(edited.0));
        let mut blocks = Vec::new();
        for before in original.1 {
            let mut others = edited
                .1
                .iter()
                .filter(|other| other.service.name == before.service.name);
            let Some(after) = others.find(|other| other.block.trigger == before.block.trigger) else {
                continue;
            };

            let new_places = places(after, &new_statements);
            let mut kept = BTreeMap::new();
            for (statement, old) in places(before, &old_statements) {
                if let Some(new) = new_places.get(statement).filter(|new| new.len() == old.len()) {
                    kept.extend(old.into_iter().zip(new.iter().copied()));
                }
            }
            blocks.push(EditedBlock {
                before,
                after,
                kept,
                all: original.1,
            });
        }
        blocks
    }

    /// True if it has other jumps, or if a step is new or has moved.
    pub fn is_changed(&self) -> bool {
        jumps(self.before) != jumps(self.after)
            || self.kept_steps().count() < self.after.steps.len()
            || !self.swapped_steps().is_empty()
    }

    /// The pairs of steps that have changed their order, as they stood before.
    pub fn swapped_steps(&self) -> Vec<(&StepFacts<'a>, &StepFacts<'a>)> {
        let steps = Vec::from_iter(self.kept_steps());
        let mut pairs = Vec::new();
        for (index, (first, moved_first)) in steps.iter().enumerate() {
            let overtaking = steps[index + 1..].iter().filter(|(_, moved)| moved.pc < moved_first.pc);
            pairs.extend(overtaking.map(|(second, _)| (*first, *second)));
        }
        pairs
    }

    /// Each step that both have, before and after the edit.
    pub fn kept_steps(&self) -> impl Iterator<Item = (&StepFacts<'a>, &StepFacts<'a>)> {
        self.before.steps.iter().filter_map(|old| {
            let pc = self.kept.get(&old.pc)?;
            Some((old, self.after.steps.iter().find(|new| new.pc == *pc)?))
        })
    }
}

/// For each instruction the distance of its jump, or 0.
fn jumps(block: &BlockFacts<'_>) -> Vec<Pc> {
    block
        .code()
        .map(|(pc, instruction)| match instruction {
            Instruction::Jump(to) => to.abs_diff(pc),
            _ => 0,
        })
        .collect()
}

fn statements(text: &str) -> Statements {
    let outline = Outline::new(text);
    let mut found = Statements::new();
    for line in outline.declared("service").flat_map(Block::descendants) {
        found.insert(line.line, outline.code(&line.words));
    }
    found
}

fn places<'s>(block: &BlockFacts<'_>, statements: &'s Statements) -> BTreeMap<&'s str, Vec<Pc>> {
    let mut found: BTreeMap<&str, Vec<Pc>> = BTreeMap::new();
    for (pc, instruction) in block.code() {
        if let Instruction::Step { line, .. } | Instruction::Unless { line, .. } = instruction
            && let Some(statement) = statements.get(line)
        {
            found.entry(statement).or_default().push(pc);
        }
    }
    found
}

/// A write or request has moved across a branch that decides whether it runs.
pub(super) fn crosses_branch(edit: &EditedBlock<'_>) -> bool {
    edit.kept.iter().any(|(old_branch, new_branch)| {
        let (Some(before), Some(after)) = (edit.before.decided_by(*old_branch), edit.after.decided_by(*new_branch))
        else {
            return false;
        };
        let mut crossing = edit
            .kept_steps()
            .filter(|(old, new)| (old.pc < *old_branch) != (new.pc < *new_branch));
        crossing.any(|(old, new)| old.has_effect() && before.contains(&old.pc) != after.contains(&new.pc))
    })
}

pub(super) fn swaps_dependent_steps(edit: &EditedBlock<'_>) -> bool {
    edit.swapped_steps()
        .into_iter()
        .any(|(first, second)| must_stay_in_order(first, second))
}

fn must_stay_in_order(first: &StepFacts<'_>, second: &StepFacts<'_>) -> bool {
    if first.uses_advisory_lock() || second.uses_advisory_lock() {
        return first.has_effect() || second.has_effect();
    }
    // A debit could no longer prevent the request by failing.
    if first.counts() && second.sends() {
        return true;
    }
    if first.targets().iter().any(|target| second.targets().contains(target)) {
        return true;
    }
    // A write with a sub-select would see other rows.
    [first, second]
        .iter()
        .all(|step| step.sends() || step.writes() && !step.selected_tables().is_empty())
}

/// A call has left its block, and an update came behind it. That update would report a call that is not made yet.
/// A divided job has no other cure, and an update that leaves together with the call reports nothing too early.
pub(super) fn relays_recorded_call(edit: &EditedBlock<'_>) -> bool {
    let [before, after] = [edit.before, edit.after].map(|block| block.steps.iter().filter(|step| step.calls()).count());
    let calls = edit.before.steps.iter().filter(|step| step.calls());
    let mut later = calls.flat_map(|call| edit.before.after(call));
    let updates = |step: &StepFacts<'_>| !step.tables_with(WriteKind::Update).is_empty();
    let [had, has] = [edit.before, edit.after].map(|block| block.steps.iter().filter(|step| updates(step)).count());
    after < before && later.any(updates) && has >= had && !edit.before.is_divided_job(edit.all)
}

/// A call has left its block, although its service can refuse it by `fail`, and so prevent a later write or commit.
pub(super) fn relays_deciding_call(edit: &EditedBlock<'_>) -> bool {
    let kept = Vec::from_iter(edit.kept_steps().map(|(old, _)| old.pc));
    let calls = |block: &BlockFacts<'_>| block.steps.iter().filter(|step| step.calls_service()).count();
    let mut gone = edit.before.steps.iter().filter(|step| !kept.contains(&step.pc));
    calls(edit.after) < calls(edit.before)
        && gone.any(|call| {
            let mut later = edit.before.behind(call).iter().filter(|step| step.is_usual);
            can_be_refused(call, edit.all) && later.any(|step| step.writes() || step.commits())
        })
}

fn can_be_refused(call: &StepFacts<'_>, all: &[BlockFacts<'_>]) -> bool {
    let Request::CallService { service, trigger, .. } = *call.request else {
        return false;
    };
    let handler = all
        .iter()
        .find(|block| block.block == TriggerBlock { service, trigger });
    handler.is_some_and(|handler| {
        let mut usual = handler.usual.iter().map(|pc| handler.instruction(*pc));
        usual.any(|instruction| matches!(instruction, Instruction::Fail { .. }))
    })
}

pub(super) fn leaves_transaction(edit: &EditedBlock<'_>) -> bool {
    let mut changes = edit
        .kept_steps()
        .filter(|(old, _)| old.has_effect() || old.acknowledges());
    changes.any(|(old, new)| old.transaction().is_some() && new.transaction().is_none())
}

/// A request has moved before the lock that keeps its rivals out, or before a claim: a write whose table is changed again behind it.
pub(super) fn sends_without_claim(edit: &EditedBlock<'_>) -> bool {
    edit.swapped_steps().into_iter().any(|(first, request)| {
        let mut later = edit.before.behind(request).iter().filter(|step| step.is_usual);
        let is_claim = first.writes() && later.any(|step| step.targets() == first.targets());
        request.sends() && (is_claim || first.only_locks())
    })
}

/// A request has moved behind the commit of its result. A poller would never try it again, and a call could still fail.
pub(super) fn sends_after_its_record(edit: &EditedBlock<'_>) -> bool {
    let block = edit.before;
    edit.swapped_steps().into_iter().any(|(request, passed)| {
        let is_marked = block.polls() && block.steps.iter().any(|step| step.is_usual && step.marks());
        let shares_handler = block.service.handlers_of(request.pc).any(|handler| {
            (handler.from..handler.to).contains(&passed.pc)
                && block
                    .steps_in(&block.error_handling(handler.pc))
                    .any(StepFacts::has_effect)
        });
        is_marked || request.calls() && (block.behind(request).iter().any(StepFacts::begins) || shares_handler)
    })
}
