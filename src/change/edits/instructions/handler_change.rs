//! The instructions that turn one version of a handler into another.

use super::lines::{Line, Request, Role, lines_of, on_one_line};
use super::{Instruction, Version};
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::words::{action, encloses};
use crate::language::outline::{Block, unshared_lines};
use crate::model::program::Relation;
use crate::model::program::design::StepFacts;

/// The lines that only one version has, as indices. Each is taken out when an instruction has explained it.
struct Comparison<'c, 'd> {
    before: &'c Version<'d>,
    after: &'c Version<'d>,
    old: Vec<Line<'d>>,
    new: Vec<Line<'d>>,
    removed: Vec<usize>,
    added: Vec<usize>,
}

pub(super) fn between<'d>(
    before: &Version<'d>,
    old: &'d Block<'d>,
    after: &Version<'d>,
    new: &'d Block<'d>,
) -> Vec<Instruction> {
    let (old, new) = (lines_of(before, old), lines_of(after, new));
    let [old_texts, new_texts] = [&old, &new].map(|lines| Vec::from_iter(lines.iter().map(|line| &*line.text)));
    let (removed, added) = unshared_lines(&old_texts, &new_texts);
    let mut comparison = Comparison {
        before,
        after,
        old,
        new,
        removed,
        added,
    };

    let transactions = comparison.transactions();
    let sends = match transactions.is_empty() {
        true => Vec::new(),
        false => comparison.direct_sends(),
    };
    let others = comparison.other_lines();
    [transactions, others, sends, comparison.keys()].concat()
}

impl Comparison<'_, '_> {
    /// Describes all transactions of the new version, if one of their borders is new or has moved.
    fn transactions(&mut self) -> Vec<Instruction> {
        if !self.added.iter().any(|index| self.new[*index].role == Role::Border) {
            return Vec::new();
        }
        self.added.retain(|index| self.new[*index].role != Role::Border);
        self.removed.retain(|index| self.old[*index].role != Role::Border);

        let editable = self.after.editable;
        let work = self.new.iter().filter_map(|line| {
            let step = editable.steps_at(line.block).find(|step| step.reads_or_writes())?;
            Some((step.transaction().map(|open| open.begin), line.block))
        });
        let work = Vec::from_iter(work);
        if work.iter().all(|(begin, _)| begin.is_some() && *begin == work[0].0) {
            return vec![Instruction::OneTransaction];
        }
        let groups = work.chunk_by(|one, next| one.0 == next.0);
        let transaction = |group: &[(_, &Block<'_>)]| Instruction::Transaction {
            first: editable.code(&group[0].1.words),
            last: editable.code(&group[group.len() - 1].1.words),
        };
        groups.filter(|group| group[0].0.is_some()).map(transaction).collect()
    }

    /// The requests that the handler makes within a transaction or behind a commit.
    fn direct_sends(&self) -> Vec<Instruction> {
        let editable = self.after.editable;
        let mut has_committed = false;
        let mut sends = Vec::new();
        for line in &self.new {
            has_committed |= editable.steps_at(line.block).any(StepFacts::commits);
            let is_before_commit = editable.steps_at(line.block).any(|step| !step.transactions.is_empty());
            if let Role::Send(request) = &line.role
                && (is_before_commit || has_committed)
            {
                sends.push(Instruction::DirectSend {
                    target: request.target.clone(),
                    is_call: request.is_call,
                    is_before_commit,
                });
            }
        }
        sends.dedup();
        sends
    }

    fn other_lines(&mut self) -> Vec<Instruction> {
        let mut instructions = Vec::new();
        // An added block is given as a whole, and so are added blocks that follow each other.
        let mut given: Option<&Block<'_>> = None;
        let added = std::mem::take(&mut self.added);
        for index in added.iter().copied() {
            let block = self.new[index].block;
            if let Some(pattern) = self.pattern(index) {
                instructions.extend(pattern);
                continue;
            }
            if given.is_some_and(|outer| encloses(outer, block)) {
                continue;
            }
            let instruction = self.as_lines(index, &added);
            let follows_given = given.is_some_and(|given| given.last_line + 1 == block.line);
            given = matches!(instruction, Instruction::Add { .. } | Instruction::Enclose { .. }).then_some(block);
            match (instructions.last_mut(), instruction) {
                (
                    Some(Instruction::Add { line: lines, .. } | Instruction::Enclose { block: lines }),
                    Instruction::Add { line, .. },
                ) if follows_given => *lines += &format!("; {line}"),
                (_, instruction) => instructions.push(instruction),
            }
        }
        let removed = self.removed.iter().map(|index| self.old[*index].block);
        instructions.extend(removed.map(|block| Instruction::Remove {
            line: self.before.editable.code(&block.words),
        }));
        // Both branches of an `if` can send to one target.
        let mut distinct = Vec::new();
        for instruction in instructions {
            if !distinct.contains(&instruction) {
                distinct.push(instruction);
            }
        }
        distinct
    }

    /// `None` unless the added line is a new inbox, a request that has moved into the outbox, or one that has only gained fields.
    fn pattern(&mut self, index: usize) -> Option<Vec<Instruction>> {
        let role = self.new[index].role.clone();
        let (request, is_deferred) = match role {
            Role::Inbox { consumer, id } => {
                let had_inbox = self.old.iter().any(|line| matches!(line.role, Role::Inbox { .. }));
                return (!had_inbox).then(|| vec![Instruction::Inbox { consumer, id }]);
            }
            Role::Deferred(request) => (request, true),
            Role::Send(request) => (request, false),
            Role::Border | Role::Other => return None,
        };
        let (place, earlier, was_deferred) = self.removed.iter().enumerate().find_map(|(place, old)| {
            let (earlier, was_deferred) = match &self.old[*old].role {
                Role::Send(earlier) => (earlier, false),
                Role::Deferred(earlier) if is_deferred => (earlier, true),
                _ => return None,
            };
            (earlier.target == request.target).then_some((place, earlier, was_deferred))
        })?;

        let mut instructions = new_fields(earlier, &request, is_deferred);
        if is_deferred && !was_deferred {
            let Request { target, is_call, .. } = request;
            instructions.insert(0, Instruction::Outbox { target, is_call });
        } else if !is_deferred && (instructions.is_empty() || earlier.fields.len() == request.fields.len()) {
            return None;
        }
        self.removed.remove(place);
        Some(instructions)
    }

    fn as_lines(&mut self, index: usize, added: &[usize]) -> Instruction {
        let (editable, block) = (self.after.editable, self.new[index].block);
        let line = editable.code(&block.words);
        let behind = predecessor(editable, block);

        let verb = |block: &Block<'_>| {
            let first = action(block).first().or(block.words.first());
            first.map(|word| word.text.to_lowercase())
        };
        let mut removed = self.removed.iter().map(|old| &self.old[*old]);
        if let Some(place) = removed.clone().position(|old| old.text == self.new[index].text) {
            self.removed.remove(place);
            return Instruction::Move { line, behind };
        }
        let is_kept = |old: &Line<'_>| self.new.iter().any(|new| new.text == old.text);
        if let Some(place) = removed.position(|old| verb(old.block) == verb(block) && !is_kept(old)) {
            let old = self.old[self.removed.remove(place)].block;
            return Instruction::Replace {
                old: self.before.editable.code(&old.words),
                new: line,
            };
        }
        let line = on_one_line(editable, block);
        let mut inner = (index + 1..self.new.len()).take_while(|other| encloses(block, self.new[*other].block));
        // The `ack` of a new `on` block only looks like the one that was there.
        match block.is("on") || inner.all(|other| added.contains(&other)) {
            true => Instruction::Add { line, behind },
            false => Instruction::Enclose { block: line },
        }
    }

    /// The outside parties of this handler that have gained an idempotency key.
    fn keys(&self) -> Vec<Instruction> {
        let called = |party: &str| {
            let is_to_it = |request: &Request| request.is_call && request.target == party;
            let mut roles = self.new.iter().map(|line| &line.role);
            roles.any(|role| matches!(role, Role::Send(request) | Role::Deferred(request) if is_to_it(request)))
        };
        let program = &self.after.editable.scenario.program;
        let parties =
            (0..program.outsides.len() as u16).map(|index| program.short_relation_name(Relation::Outside(index)));
        let keyed = |party: &str| {
            let key = self.after.key_of(party)?;
            (self.before.key_of(party).as_ref() != Some(&key)).then(|| Instruction::IdempotencyKey {
                party: party.to_owned(),
                key,
            })
        };
        parties.filter(|party| called(party)).filter_map(keyed).collect()
    }
}

/// The statement in front of this one in its block, or else the head of that block. `None` at the start of a handler.
fn predecessor(editable: &Editable<'_>, block: &Block<'_>) -> Option<String> {
    let [_service, ref owners @ .., _] = editable.path_to(block.line)[..] else {
        return None;
    };
    let owner = owners.last()?;
    match owner.children.iter().rfind(|other| other.line < block.line) {
        Some(other) if other.children.is_empty() => Some(editable.code(&other.words)),
        Some(other) => Some(format!("{} {{ … }}", editable.code(&other.words))),
        None => (owners.len() > 1).then(|| editable.code(&owner.words)),
    }
}

/// The fields that are new. For a request that a relay makes, a value that is only spelt differently is no change.
fn new_fields(earlier: &Request, request: &Request, is_deferred: bool) -> Vec<Instruction> {
    let bare = |code: &str| code.replace(['(', ')', ' '], "");
    let is_known = |(name, code): &(String, String)| {
        let mut known = earlier.fields.iter();
        known.any(|(old_name, old_code)| match is_deferred && code.contains("fresh(") {
            true => old_name == name,
            false => bare(old_code) == bare(code),
        })
    };
    let new = request.fields.iter().filter(|field| !is_known(field));
    new.map(|(_, code)| Instruction::NewField {
        target: request.target.clone(),
        field: code.clone(),
    })
    .collect()
}
