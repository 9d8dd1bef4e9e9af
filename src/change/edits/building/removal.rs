//! Removes a part, and with it what only that part has used: statements, declarations, promises and faults.
//!
//! The cuts only propose a text. `comparison` decides by the compiled programs whether all else has stayed as it was.

mod comparison;
mod dangling;
mod extent;
mod inputs;
mod remainder;
mod service_code;
mod statements;
mod stored_requests;

use super::consumers::promise_of_queue;
use super::fault_free::{broken_without_faults, kept};
use super::item::Item;
use super::promises::{head, promises, with_head};
use super::refusing::without_branches;
use super::statuses::without_withdrawn;
use super::topics;
use crate::change::edits::read;
use crate::change::edits::reading::editable::Editable;
use crate::change::edits::reading::words::mentions;
use crate::change::edits::writing::removal::Removal;
use crate::change::edits::writing::stated_results;
use crate::language::edit::insert_promise;
use crate::language::outline::{Block, Outline, Splice, Words};
use crate::model::program::part::Part;
use crate::model::program::{Fault, MissingSite, Relation, Scenario};
use extent::{Extent, limits_messages};
use inputs::Removed;
use std::rc::Rc;

pub(crate) use extent::Obstacle;

/// Returns the text without a service, table, queue or outside party.
pub(crate) fn without(text: &str, scenario: &Scenario, part: Part) -> Result<String, Obstacle> {
    let original = Editable::new(text, scenario);
    without_all(&original, &inputs::going_with_part(&original, part))
}

/// The same for the `receive` with this number among the inputs of a service.
pub(crate) fn without_input(text: &str, scenario: &Scenario, service: u16, input: usize) -> Result<String, Obstacle> {
    let original = Editable::new(text, scenario);
    without_all(&original, &inputs::going_with_input(&original, service, input))
}

fn without_all(original: &Editable<'_>, all: &[Removed]) -> Result<String, Obstacle> {
    let (mut rest, mut remaining) = (original.text.to_owned(), Rc::new(original.scenario.clone()));
    for removed in all {
        // It can have gone with an earlier one.
        if let Some((text, scenario, part)) = removed.as_part(&rest, &remaining)? {
            let (direct, direct_scenario, part) = stored_requests::sent_directly_for(&text, &scenario, part);
            (rest, remaining) = cut(&direct, &direct_scenario, part)?;
        }
    }
    let rest = without_lost_faults(&rest, original.scenario, &remaining);
    let rest = without_withdrawn(original, without_branches(original, rest));
    let rest = with_promises_kept(original, rest)?;
    Ok(stated_results::after_edit(
        original.text,
        &without_new_gaps(original.text, &rest),
    ))
}

fn cut(text: &str, scenario: &Scenario, part: Part) -> Result<(String, Rc<Scenario>), Obstacle> {
    let editable = Editable::new(text, scenario);
    let extent = Extent::of(&editable, part)?;

    let mut removal = Removal::new(&editable);
    cut_declarations(&editable, &extent, &mut removal);
    let mut splices = statements::cut(&editable, extent.remainder(), &mut removal)?;
    splices.extend(shortened_lists(&editable, &extent, &mut removal));
    let new_promises = promise_unread_queues(&editable, &extent, &mut removal, &mut splices);
    let mut rest = removal.text(splices);
    for promise in new_promises {
        rest = insert_promise(&rest, &promise);
    }

    let rest = dangling::without_dangling(rest)?;
    let own_name = || Obstacle::NeededBy(part.name(&scenario.program).to_owned());
    let remaining = read(&rest).ok_or_else(own_name)?;
    comparison::check(scenario, &extent, &remaining)?;
    Ok((rest, remaining))
}

fn cut_declarations(editable: &Editable<'_>, extent: &Extent<'_>, removal: &mut Removal<'_>) {
    for block in extent.parts.iter().filter_map(|part| editable.declaration(*part)) {
        removal.cut(editable.lines(block));
    }
}

/// Takes removed databases out of the `on` of services, and removed queues out of topics and `calls back`.
fn shortened_lists(editable: &Editable<'_>, extent: &Extent<'_>, removal: &mut Removal<'_>) -> Vec<Splice> {
    let program = &editable.scenario.program;
    let remaining = |parts: Vec<Part>| {
        let parts = parts.into_iter().filter(|part| !extent.parts.contains(part));
        Vec::from_iter(parts.map(|part| part.name(program)))
    };
    let mut splices = Vec::new();
    for (line, service) in editable.declared("service").zip(&program.services) {
        let databases = remaining(service.databases.iter().copied().map(Part::Database).collect());
        if databases.len() < service.databases.len() && !removal.is_cut(line) {
            splices.extend(with_list(editable, line, ("on", "from"), &databases));
        }
    }
    for (line, party) in editable.declared("outside").zip(&program.outsides) {
        if party
            .callback
            .is_some_and(|hooks| extent.has(Relation::Queue(hooks.queue)))
            && !removal.is_cut(line)
        {
            let clause = line.words.locate("calls back").map(|words| &line.words[words.start..]);
            splices.extend(clause.map(|clause| editable.removed(clause)));
        }
    }
    for topic in extent.shortened_topics() {
        let queues = remaining(topic.queues.iter().copied().map(Part::Queue).collect());
        match topics::declaration(editable, topic) {
            Some(line) if queues.is_empty() => removal.cut(editable.lines(line)),
            Some(line) => splices.extend(with_list(editable, line, ("to", "unroutable"), &queues)),
            None => {}
        }
    }
    splices
}

/// Replaces the names between two keywords of a line. Without names, the first keyword goes too.
fn with_list(editable: &Editable<'_>, line: &Block<'_>, (first, next): (&str, &str), names: &[&str]) -> Option<Splice> {
    let end = line.words.locate(next).map_or(line.words.len(), |clause| clause.start);
    let clause = line.words.get(line.words.locate(first)?.start..end)?;
    Some(match names {
        [] => editable.removed(clause),
        _ => (clause[1..].span(), names.join(", ")),
    })
}

/// A queue that loses its last consumer is promised one message for each item, in the place of the promise of that consumer's work.
/// Returns the promises that have no such place.
fn promise_unread_queues(
    editable: &Editable<'_>,
    extent: &Extent<'_>,
    removal: &mut Removal<'_>,
    splices: &mut Vec<Splice>,
) -> Vec<String> {
    let program = &editable.scenario.program;
    let (mut new_promises, mut replaced) = (Vec::new(), Vec::new());
    for queue in &extent.unread_queues {
        let relation = Relation::Queue(*queue);
        for (block, _) in promises(editable).filter(|(_, promise)| limits_messages(promise, *queue)) {
            removal.cut(editable.lines(block));
        }
        if promise_of_queue(editable, *queue).is_some() {
            continue;
        }

        let promise_for = |item: Item| {
            let is_cause = item.relation != relation && !extent.has(item.relation);
            let key = item
                .keys_in(editable, relation)
                .into_iter()
                .next()
                .filter(|_| is_cause)?;
            Some(key.promise_of_present(&program.relation_name(relation)))
        };
        let of_work = promises(editable)
            .filter(|(block, promise)| extent.has_effect_of(promise) && !replaced.contains(&block.line))
            .find_map(|(block, promise)| Some((block, promise_for(Item::of_promise(editable, block, promise)?)?)));
        let Some((block, promise)) = of_work else {
            new_promises.extend(Item::all(editable).into_iter().find_map(promise_for));
            continue;
        };
        replaced.push(block.line);
        splices.extend(with_head(editable, block, promise));
        let name = program.short_relation_name(relation);
        for line in block
            .children
            .iter()
            .filter(|line| line.is("waiting") && mentions(&line.words, name))
        {
            removal.cut(editable.lines(line));
        }
    }
    new_promises
}

/// Each remaining promise that held without faults must still hold. A new one need not hold for a refused item.
fn with_promises_kept(original: &Editable<'_>, rest: String) -> Result<String, Obstacle> {
    let broken_before = broken_without_faults(original.text, original.scenario);
    if let Some(excused) = kept(&rest, &broken_before) {
        return Ok(excused);
    }
    let held = promises(original).map(|(block, _)| original.code(&head(block)));
    let held = Vec::from_iter(held.filter(|promise| !broken_before.contains(promise)));
    let harmed = original.then(&rest, |now| {
        let broken = broken_without_faults(now.text, now.scenario);
        let is_harmed = |promise: &String| held.contains(promise) && broken.contains(promise);
        let (_, promise) = promises(now).find(|(block, _)| is_harmed(&now.code(&head(block))))?;
        Some(Obstacle::of_promise(&now.scenario.program, promise, &[]))
    });
    harmed.map_or(Ok(rest), Err)
}

/// Cuts the faults whose step or party is gone.
fn without_lost_faults(text: &str, before: &Scenario, remaining: &Scenario) -> String {
    let has_site = |scenario: &Scenario, fault: &Fault| scenario.program.missing_site(fault) == MissingSite::NotReached;
    let outline = Outline::new(text);
    let faults = outline.faults().zip(&remaining.faults);
    let lost = faults.filter(|(_, line)| has_site(before, &line.fault) && !has_site(remaining, &line.fault));
    outline.spliced(lost.map(|(block, _)| (outline.lines(block), String::new())).collect())
}

/// Where a paragraph is gone, one of the blank lines around it goes too. Other gaps stay as they were typed.
fn without_new_gaps(typed: &str, text: &str) -> String {
    let is_blank = |line: &str| line.trim().is_empty();
    let lines = Vec::from_iter(text.split_inclusive('\n'));
    let runs = Vec::from_iter(lines.chunk_by(|line, next| is_blank(line) && is_blank(next)));
    let mut kept = String::new();
    for (index, run) in runs.iter().enumerate() {
        let with_neighbours = || {
            runs[index.saturating_sub(1)..runs.len().min(index + 2)]
                .concat()
                .concat()
        };
        let is_last = index + 1 == runs.len();
        let count = match is_blank(run[0]) {
            true if is_last && !typed.ends_with(&with_neighbours()) => 0,
            true if !typed.contains(&with_neighbours()) => 1,
            _ => run.len(),
        };
        kept.push_str(&run[..count].concat());
    }
    kept
}
