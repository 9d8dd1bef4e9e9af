//! Statements that run under other conditions, or in another order, than their author wrote.

use crate::analysis::edits::facts::{BlockFacts, StepFacts, WriteKind};
use crate::language::outline::{Block, Outline};
use crate::model::expression::ErrorClass;
use crate::model::program::control_flow::Ways;
use crate::model::program::{Instruction, Pc};
use std::collections::BTreeMap;

/// A block before and after an edit.
pub(super) struct EditedBlock<'a> {
    before: &'a BlockFacts<'a>,
    after: &'a BlockFacts<'a>,
    /// The steps and branches that both have: their places before and after.
    kept: BTreeMap<Pc, Pc>,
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
            blocks.push(EditedBlock { before, after, kept });
        }
        blocks
    }

    /// Each step that both have, before and after the edit.
    fn kept_steps(&self) -> impl Iterator<Item = (&StepFacts<'a>, &StepFacts<'a>)> {
        self.before.steps.iter().filter_map(|old| {
            let pc = self.kept.get(&old.pc)?;
            Some((old, self.after.steps.iter().find(|new| new.pc == *pc)?))
        })
    }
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

/// The later instructions that run on only one side of an `if` or an `on duplicate`. `None` if this instruction is no such branch.
fn decided_by(block: &BlockFacts<'_>, branch: Pc) -> Option<Vec<Pc>> {
    let other_side = match block.instruction(branch) {
        Instruction::Unless { otherwise, .. } => *otherwise,
        Instruction::Step { .. } => {
            block
                .service
                .handlers_of(branch)
                .find(|handler| handler.classes == [ErrorClass::Duplicate])?
                .pc
        }
        _ => return None,
    };
    let [one, other] = [branch + 1, other_side].map(|start| {
        block
            .service
            .reached_from(start, Ways::WithoutErrors, &|pc| pc == branch)
    });
    Some(
        one.symmetric_difference(&other)
            .copied()
            .filter(|pc| *pc > branch)
            .collect(),
    )
}

/// A write or request has moved across a branch that decides whether it runs.
pub(super) fn crosses_branch(edit: &EditedBlock<'_>) -> bool {
    edit.kept.iter().any(|(old_branch, new_branch)| {
        let (Some(before), Some(after)) = (
            decided_by(edit.before, *old_branch),
            decided_by(edit.after, *new_branch),
        ) else {
            return false;
        };
        let mut crossing = edit
            .kept_steps()
            .filter(|(old, new)| (old.pc < *old_branch) != (new.pc < *new_branch));
        crossing.any(|(old, new)| old.has_effect() && before.contains(&old.pc) != after.contains(&new.pc))
    })
}

pub(super) fn swaps_dependent_steps(edit: &EditedBlock<'_>) -> bool {
    let steps = Vec::from_iter(edit.kept_steps());
    steps.iter().enumerate().any(|(index, (first, moved_first))| {
        let mut later = steps[index + 1..].iter();
        later.any(|(second, moved_second)| moved_second.pc < moved_first.pc && must_stay_in_order(first, second))
    })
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
pub(super) fn relays_recorded_call(edit: &EditedBlock<'_>) -> bool {
    let [before, after] = [edit.before, edit.after].map(|block| block.steps.iter().filter(|step| step.calls()).count());
    let mut from_first_call = edit.before.steps.iter().skip_while(|step| !step.calls());
    after < before && from_first_call.any(|step| !step.tables_with(WriteKind::Update).is_empty())
}

pub(super) fn leaves_transaction(edit: &EditedBlock<'_>) -> bool {
    let mut changes = edit
        .kept_steps()
        .filter(|(old, _)| old.has_effect() || old.acknowledges());
    changes.any(|(old, new)| old.transaction().is_some() && new.transaction().is_none())
}
