//! Edits for batches, partly failed requests and parallel handlers.

use super::declarations::without_rule;
use crate::change::edits::reading::editable::{Editable, free};
use crate::change::edits::reading::words::{action, does, is_inline, split_handler};
use crate::language::outline::{Block, Splice, Word, Words};
use crate::model::program::TriggerKind;
use crate::model::program::design::StepFacts;

/// A failure ends the loop over a batch, so that no later message overtakes.
pub fn stop_batch(editable: &Editable<'_>) -> Vec<String> {
    let batches = editable.triggers().filter(|trigger| editable.takes_batch(trigger));
    let loops = batches
        .flat_map(|batch| editable.lines_run_by(batch))
        .filter(|block| block.is("for"));
    editable.texts(loops.map(|block| {
        let handlers = block.descendants().into_iter().filter(|line| line.is("on"));
        handlers.filter_map(|handler| with_break(editable, handler)).collect()
    }))
}

/// Ends an error handler with `break`. `None`: it leaves the loop already, or it only skips a duplicate.
fn with_break(editable: &Editable<'_>, handler: &Block<'_>) -> Option<Splice> {
    let leaves = |line: &&Block<'_>| ["break", "done", "fail"].iter().any(|word| line.words.has(word));
    if handler.descendants().iter().any(leaves) || handler.words.begins("on duplicate") {
        return None;
    }
    let last = handler.children.last().unwrap_or(handler);
    if does(last, &["continue"]) {
        return Some((action(last).span(), "break".to_owned()));
    }
    let lines = editable.lines(handler);
    if let Some(first) = handler.children.first() {
        return Some(editable.new_lines(lines.end, editable.lines(first).start, "break"));
    }
    let (head, statement) = split_handler(handler)?;
    let block = format!("{}\n  {}\n  break", editable.code(head), editable.code(statement));
    Some((lines.clone(), editable.new_lines(lines.start, lines.start, &block).1))
}

/// The consumer finishes a message before it fetches the next one.
pub fn one_handler(editable: &Editable<'_>) -> Vec<String> {
    let receivers = editable.service_blocks().filter(|block| block.is("receive"));
    editable.texts(receivers.filter_map(|block| {
        let removed = without_rule(editable, block, "parallel", 1)?;
        Some(Vec::from_iter(
            set_to_one(block, "prefetch").into_iter().chain([removed]),
        ))
    }))
}

/// The consumer holds no message whose time runs out while it works on another one.
pub fn fetch_one(editable: &Editable<'_>) -> Vec<String> {
    let receivers = editable.service_blocks().filter(|block| block.is("receive"));
    let slow = receivers.filter(|block| editable.block_runs(block, StepFacts::is_slow));
    editable.texts(slow.filter_map(|block| {
        let splices = Vec::from_iter(["prefetch", "batch"].iter().filter_map(|word| set_to_one(block, word)));
        Some(splices).filter(|own| !own.is_empty())
    }))
}

/// A consumer whose product fetches many messages by default takes one at a time.
pub fn state_prefetch(editable: &Editable<'_>) -> Vec<String> {
    let program = &editable.scenario.program;
    let stated = |trigger: &Block<'_>| {
        let TriggerKind::Receive { queue, .. } = editable.facts_of(trigger)?.kind else {
            return None;
        };
        program.product_of(*queue)?.client().prefetch?;
        let is_open = !["prefetch", "batch", "parallel"]
            .iter()
            .any(|word| trigger.words[2..].has(word));
        editable.stating_prefetch(trigger, 1).filter(|_| is_open)
    };
    editable.each(editable.triggers().filter_map(stated))
}

fn set_to_one(receiver: &Block<'_>, word: &str) -> Option<Splice> {
    let number = receiver.words.get(2..)?.behind(word)?.first()?;
    (number.text != "1").then(|| (number.span(), "1".to_owned()))
}

/// A request with `for each` is repeated with its failed entries, unless the program reads that list itself.
pub fn resend_failed(editable: &Editable<'_>) -> Vec<String> {
    let triggers = editable.service_members();
    editable.each(triggers.flat_map(|trigger| {
        let steps = trigger.descendants().into_iter();
        steps.filter_map(move |step| in_loop(editable, trigger, step))
    }))
}

fn in_loop(editable: &Editable<'_>, trigger: &Block<'_>, step: &Block<'_>) -> Option<Splice> {
    let request = step.words.request();
    // `for each ITEM in LIST`
    let list_at = request
        .locate("for each")
        .filter(|_| editable.has_effect(step) && !is_inline(step))?
        .end
        + 2;
    let (entry, rest) = request.split_at_checked(list_at)?;
    let (list, within) = rest.split_at(rest.locate("within").map_or(rest.len(), |word| word.start));
    let uses = |name: &str| {
        let words = trigger.descendants().into_iter().flat_map(|line| &line.words);
        words.filter(|word| word.is(name)).count()
    };
    let (label, failed) = match &step.words[..step.words.len() - request.len()] {
        [.., name, sign] if sign.is("=") && uses(name.text) > 1 => return None,
        [label @ .., name, sign] if sign.is("=") => (label, name.text.to_owned()),
        label => (label, free("unsent", |name| uses(name) > 0)),
    };
    let code = |words: &[Word<'_>]| editable.code(words);
    let send = format!("{} {failed} = {} {failed} {}", code(label), code(entry), code(within));
    let block = format!(
        "{failed} = {}\nrepeat every 1s\n  {}\n  if not {failed} break",
        code(list),
        send.trim()
    );
    let lines = editable.lines(step);
    Some((lines.clone(), editable.new_lines(lines.start, lines.start, &block).1))
}
