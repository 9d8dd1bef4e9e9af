//! Edits of error handlers.

use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::outbox::ITEM_KEY;
use crate::change::edits::reading::words::{does, statements};
use crate::language::outline::{Block, Splice, Word, Words};
use crate::model::program::design::StepFacts;
use crate::model::program::{Instruction, Relation, Request};

/// Before a handler that swallows every error, another one lets the pass fail at those that a later attempt may not meet.
/// A handler that only records the error ends with `fail`, as does one that names such errors.
pub fn raise_error(editable: &Editable<'_>) -> Vec<String> {
    let retried = editable
        .triggers()
        .filter(|trigger| editable.is_run_by(trigger, |pass| pass.polls() || pass.receives()))
        // Such a relay swallows no error: its row stays unsent.
        .filter(|trigger| {
            !editable.is_run_by(trigger, |pass| {
                pass.relay().is_some_and(|relay| relay.item_key == Some(ITEM_KEY))
            })
        });
    let lines = retried.flat_map(|trigger| editable.lines_run_by(trigger));
    let handlers = lines.filter(|line| line.is("on") && can_fail_pass(editable, line));
    editable.each(handlers.filter_map(|handler| match handler.words.begins("on error") {
        true => raised(editable, handler),
        false => raised_instead(editable, handler),
    }))
}

/// The classes of errors that can be gone at the next attempt, and that no statement raises by itself.
const PASSING_ERRORS: [&str; 3] = ["refused", "unreachable", "timeout"];

/// The same, with those that another transaction causes.
pub(super) const ERRORS_OF_OTHERS: &str = "refused, unreachable, timeout, deadlock, serialization";

/// A handler that names only passing errors, and drops the item for them, ends with `fail` instead. A log row stays.
fn raised_instead(editable: &Editable<'_>, handler: &Block<'_>) -> Option<Splice> {
    let is_class = |word: &&Word<'_>| word.is(",") || PASSING_ERRORS.iter().any(|class| word.is(class));
    let classes = handler.words[1..].iter().take_while(is_class).count();
    let (head, action) = handler.words.split_at(1 + classes);
    if classes == 0 || !swallows(editable, handler) {
        return None;
    }

    let place = editable.lines(handler);
    let drops = |words: &[Word<'_>]| ["ack", "done", "continue"].iter().any(|verb| words.begins(verb));
    match handler.children.last() {
        Some(note) if does(note, &["insert", "call"]) => {
            Some(editable.new_lines(place.end, editable.lines(note).start, "fail"))
        }
        _ if (action.is_empty() || drops(action)) && handler.children.iter().all(|line| drops(&line.words)) => {
            let (_, line) = editable.new_lines(place.start, place.start, &format!("{} fail", editable.code(head)));
            Some((place, line))
        }
        _ => None,
    }
}

/// A failure below `keep` ends only one round of it, and a refused entry of a request raises no error.
fn can_fail_pass(editable: &Editable<'_>, handler: &Block<'_>) -> bool {
    let is_kept = editable.path_to(handler.line).iter().any(|owner| owner.is("keep"));
    let sends_entries = editable.is_run_by(handler, |pass| {
        pass.code().any(|(_, instruction)| match instruction {
            Instruction::SendBatch { step, .. } => !is_ack(pass.instruction(*step)),
            _ => false,
        })
    });
    !is_kept && !sends_entries
}

fn is_ack(instruction: &Instruction) -> bool {
    matches!(
        instruction,
        Instruction::Step {
            request: Request::Ack(_),
            ..
        }
    )
}

fn raised(editable: &Editable<'_>, handler: &Block<'_>) -> Option<Splice> {
    let place = editable.lines(handler);
    let is_swallowed = swallows(editable, handler);
    if let Some(note) = handler.children.last()
        && (is_swallowed && does(note, &["insert", "call"]) || goes_on_as_after_success(editable, handler))
    {
        return Some(editable.new_lines(place.end, editable.lines(note).start, "fail"));
    }
    let passed_on = format!("on {} fail", unmeant_errors(editable, handler));
    is_swallowed.then(|| editable.new_lines(place.start, place.start, &passed_on))
}

/// The errors that come from outside the item, so that no design can mean to drop it for them. Only a statement meets another transaction.
fn unmeant_errors(editable: &Editable<'_>, handler: &Block<'_>) -> &'static str {
    let bodies = editable.bodies();
    let guarded =
        statements(&bodies).find(|statement| statement.handlers.iter().any(|other| other.line == handler.line));
    match guarded.is_none_or(|guarded| editable.block_runs(guarded.block, |step| step.statement().is_some())) {
        true => ERRORS_OF_OTHERS,
        false => "refused, unreachable, timeout",
    }
}

/// True for a handler that leaves at most a log row or a report, and asks for no retry.
fn swallows(editable: &Editable<'_>, handler: &Block<'_>) -> bool {
    let lines = editable.lines_run_by(handler);
    let mut steps = lines.iter().flat_map(|line| editable.steps_at(line));
    let reacts =
        |step: &StepFacts<'_>| step.is_work() && !only_reports(editable, step) || step.nacks() || step.commits();
    !lines.iter().any(|line| does(line, &["fail"])) && !steps.any(reacts)
}

/// True for the call of an outside party that hears only of errors, and that no promise counts.
fn only_reports(editable: &Editable<'_>, step: &StepFacts<'_>) -> bool {
    let [party @ Relation::Outside(_)] = step.targets()[..] else {
        return false;
    };
    let mut usual = editable.design.steps().filter(|other| other.is_usual);
    let mut promises = editable.scenario.promises.iter();
    !usual.any(|other| other.targets().contains(&party))
        && !promises.any(|promise| {
            promise.relations().contains(&party) || promise.unless.iter().any(|set| set.relation == party)
        })
}

/// True for an `on error` that notes the error in a table, after which the pass writes to that table as if nothing had failed.
fn goes_on_as_after_success(editable: &Editable<'_>, handler: &Block<'_>) -> bool {
    let ([note], Some(facts)) = (&handler.children[..], editable.facts_of(handler)) else {
        return false;
    };
    let Some(note) = facts.steps.iter().find(|step| step.line == note.line && step.writes()) else {
        return false;
    };
    facts
        .behind(note)
        .first()
        .is_some_and(|next| next.is_usual && next.targets() == note.targets())
}
