//! Edits of error handlers.

use super::editable::Editable;
use crate::analysis::edits::reading::{does, inlined, sends, writes};
use crate::language::outline::{Block, Words};

/// Before a handler that swallows every error, another one lets the pass fail at those that a later attempt may not meet.
/// A handler that only records the error ends with `fail`.
pub fn raise_error(editable: &Editable<'_>) -> Vec<String> {
    // A message that fails at one of its entries would never get to the others, and a `repeat` is the author's own retry.
    let has_entries = |own: &Block<'_>| own.descendants().iter().any(|line| line.is("for") || line.is("repeat"));
    // Work that a timer takes from a list in memory is gone after a failed pass.
    let retried = editable.declared("service").flat_map(|service| {
        let has_memory = service
            .children
            .iter()
            .any(|own| own.is("memory") && own.words.has("["));
        let is_retried = move |own: &&Block<'_>| {
            // A `fail` could skip a count of attempts, and so remove their limit.
            let is_limited = editable
                .facts_of(own)
                .is_some_and(|facts| facts.steps.iter().any(|step| facts.counts_attempts(step)));
            own.is("every") && !has_memory && !is_limited || own.is("receive") && !has_entries(own)
        };
        // A refused entry of a request raises no error.
        let is_whole = |own: &&Block<'_>| !own.descendants().iter().any(|line| line.words.has("for each"));
        let triggers = service.children.iter().filter(is_retried).filter(is_whole);
        triggers.flat_map(move |trigger| {
            let handlers = trigger
                .descendants()
                .into_iter()
                .filter_map(move |line| Some(inlined(service, line)?.0));
            std::iter::once(trigger).chain(handlers.filter(move |own| !has_entries(own)).filter(is_whole))
        })
    });
    // A failure below `keep` ends only one round of it, and not the pass.
    let lines = retried.flat_map(|trigger| {
        let kept = Vec::from_iter(
            trigger
                .descendants()
                .into_iter()
                .filter(|own| own.is("keep"))
                .flat_map(Block::descendants),
        );
        trigger
            .descendants()
            .into_iter()
            .filter(move |own| kept.iter().all(|other| other.line != own.line))
    });
    editable.each(lines.filter_map(|handler| {
        let place = editable.lines(handler);
        if swallows(handler) {
            return Some(editable.new_lines(place.start, place.start, "on refused, unreachable, timeout fail"));
        }
        let note = handler
            .children
            .last()
            .filter(|_| goes_on_as_after_success(editable, handler))?;
        Some(editable.new_lines(place.end, editable.lines(note).start, "fail"))
    }))
}

/// True for an `on error` that leaves no record of the error and asks for no retry.
fn swallows(block: &Block<'_>) -> bool {
    let reacts = |line: &&Block<'_>| writes(line) || sends(line) || does(line, &["fail", "nack", "sleep", "commit"]);
    block.words.begins("on error") && !block.descendants().iter().any(reacts)
}

/// True for an `on error` that notes the error in a table, after which the pass writes to that table as if nothing had failed.
fn goes_on_as_after_success(editable: &Editable<'_>, handler: &Block<'_>) -> bool {
    let ([note], Some(facts)) = (&handler.children[..], editable.facts_of(handler)) else {
        return false;
    };
    let Some(note) = facts.steps.iter().find(|step| step.line == note.line && step.writes()) else {
        return false;
    };
    handler.words.begins("on error")
        && facts
            .behind(note)
            .first()
            .is_some_and(|next| next.is_usual && next.targets() == note.targets())
}
