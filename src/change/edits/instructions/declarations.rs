//! The changes outside of handlers: services that come or go, tables, queues and outside parties.

use super::lines::on_one_line;
use super::{Instruction, PartChange, Version};
use crate::change::edits::writing::inbox_lines::has_inbox_columns;
use crate::language::outline::{Block, Words};
use crate::search::Assumption;

const KINDS: [&str; 4] = ["service", "database", "broker", "outside"];

impl Version<'_> {
    /// The columns by which an outside party drops a repeated call.
    pub(super) fn key_of(&self, name: &str) -> Option<String> {
        let mut assumptions = Assumption::all(&self.editable.scenario.program).into_iter();
        assumptions.find_map(|assumption| match assumption {
            Assumption::IdempotencyKey { party, key } if *party == *name => Some(key),
            _ => None,
        })
    }

    /// True for what the review explains in general: an inbox, an outbox, its relay, and a database that has nothing else.
    fn is_pattern(&self, block: &Block<'_>) -> bool {
        let has_only_patterns = block.is("database") && block.children.iter().all(|table| self.is_pattern(table));
        has_only_patterns
            || block.is("service") && self.is_relay(block)
            || self
                .editable
                .tables()
                .any(|table| table.declaration.line == block.line && has_inbox_columns(&table))
            || self
                .outboxes
                .iter()
                .any(|outbox| outbox.table.declaration.line == block.line)
    }

    fn has_dead_letter_queue(&self, line: &Block<'_>) -> bool {
        let mut queues = self.editable.queues();
        queues.any(|(block, queue)| block.line == line.line && queue.has_dead_letter_queue())
    }
}

pub(super) fn changes(before: &Version<'_>, after: &Version<'_>) -> Vec<PartChange> {
    let mut changes = Vec::new();
    for kind in KINDS {
        for new in after.editable.declared(kind) {
            let instructions = match before.editable.declared(kind).find(|old| old.name() == new.name()) {
                Some(_) if kind == "service" => continue,
                Some(old) => [
                    head_change(before, after, old, new),
                    member_changes(before, after, old, new),
                ]
                .concat(),
                None => Vec::from_iter(added(after, new)),
            };
            changes.push(PartChange::of_whole(new, instructions));
        }
        let is_gone = |old: &&Block<'_>| after.editable.declared(kind).all(|new| new.name() != old.name());
        for old in before.editable.declared(kind).filter(is_gone) {
            let line = before.editable.code(&old.words);
            changes.push(PartChange::of_whole(old, vec![Instruction::Remove { line }]));
        }
    }
    changes
}

/// The change of the first line of a declaration. The handlers that call an outside party speak of its new key.
pub(super) fn head_change(
    before: &Version<'_>,
    after: &Version<'_>,
    old: &Block<'_>,
    new: &Block<'_>,
) -> Vec<Instruction> {
    let (old_line, new_line) = (before.editable.code(&old.words), after.editable.code(&new.words));
    let key = after.key_of(new.name()).filter(|_| new.is("outside"));
    if old_line == new_line || key.is_some() && key != before.key_of(new.name()) {
        return Vec::new();
    }
    match new.words.behind("on") {
        Some([name]) if new.is("service") && !old.words.has("on") => vec![Instruction::Database {
            name: name.text.to_owned(),
        }],
        _ => vec![Instruction::Replace {
            old: old_line,
            new: new_line,
        }],
    }
}

fn added(after: &Version<'_>, new: &Block<'_>) -> Option<Instruction> {
    (!after.is_pattern(new)).then(|| Instruction::Add {
        line: on_one_line(after.editable, new),
        behind: None,
    })
}

/// Members are paired by their first two words: `table orders`, `queue placed`.
fn member_changes(before: &Version<'_>, after: &Version<'_>, old: &Block<'_>, new: &Block<'_>) -> Vec<Instruction> {
    let old_line = |member: &Block<'_>| on_one_line(before.editable, member);
    let new_line = |member: &Block<'_>| on_one_line(after.editable, member);
    let is_in_old = |member: &Block<'_>| old.children.iter().any(|other| old_line(other) == new_line(member));
    let is_in_new = |member: &Block<'_>| new.children.iter().any(|other| new_line(other) == old_line(member));
    let mut removed = Vec::from_iter(old.children.iter().filter(|member| !is_in_new(member)));

    let (mut instructions, mut queues) = (Vec::new(), Vec::new());
    for member in new.children.iter().filter(|member| !is_in_old(member)) {
        let is_namesake = |other: &&Block<'_>| other.is(member.words[0].text) && other.name() == member.name();
        let Some(earlier) = removed.iter().position(is_namesake).map(|place| removed.remove(place)) else {
            let dead = format!("dead {}", member.name());
            let takes_dead_letters = new.children.iter().any(|other| new_line(other).ends_with(&dead));
            instructions.extend(added(after, member).filter(|_| !takes_dead_letters));
            continue;
        };
        let (old, new) = (old_line(earlier), new_line(member));
        let has_gained_queue = after.has_dead_letter_queue(member) && !before.has_dead_letter_queue(earlier);
        queues.extend(has_gained_queue.then(|| member.name().to_owned()));
        let has_only_that = has_gained_queue && new.rsplit_once(" dead ").is_some_and(|(rest, _)| rest == old);
        if !has_only_that && !after.is_pattern(member) {
            instructions.push(Instruction::Replace { old, new });
        }
    }
    instructions.extend((!queues.is_empty()).then_some(Instruction::DeadLetterQueues { queues }));
    instructions.extend(
        removed
            .into_iter()
            .map(|member| Instruction::Remove { line: old_line(member) }),
    );
    instructions
}
