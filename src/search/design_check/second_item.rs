//! Adds a second item to a text with only one: a copy of its inputs and initial rows with other ids.
//!
//! The copy is a guess. It is used only if it adds a cause, and breaks nothing new in a fault-free run long after the first item.

use super::input_values::InputValue;
use super::item_values::{ItemValues, changed};
use crate::base::value::{Duration, Millis};
use crate::engine::simulation::end_of;
use crate::judge::load;
use crate::judge::verdict::{self, Assessment, PromiseCount};
use crate::language::outline::{Block, Outline, Splice, Statement, Word, WordKind, Words, statements};
use crate::model::program::{CAUSE, Promise, PromiseKind, Scenario};
use std::rc::Rc;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SecondItems {
    /// At most one item, and a second one cannot be made.
    One,
    OneAndCopy,
    Several,
}

pub(super) fn items(text: &str, events_max: u32) -> SecondItems {
    let assessed = |scenario: Scenario| {
        let (world, ended) = end_of(&scenario.program, &[], events_max);
        (verdict::assess(&scenario, &[], &world, ended), world.now())
    };
    let most = |assessment: &Assessment| assessment.counts.iter().map(causes).max().unwrap_or_default();
    let Ok((alone, end)) = load::read(text).map(assessed) else {
        return SecondItems::One;
    };
    if most(&alone) > 1 {
        return SecondItems::Several;
    }
    let is_fair = |(both, _): (Assessment, Millis)| {
        let is_known = |kind| alone.findings.iter().any(|finding| finding.kind == kind);
        // Promises such as `no …` count no causes.
        let has_more = most(&both) > 1 || most(&alone) == 0 && !both.counts.is_empty();
        has_more && both.findings.iter().all(|finding| is_known(finding.kind))
    };
    match added(text, end + 1_000).map(assessed).is_some_and(is_fair) {
        true => SecondItems::OneAndCopy,
        false => SecondItems::One,
    }
}

/// The number of items that a promise covers.
pub(crate) fn causes(count: &PromiseCount) -> usize {
    match count {
        PromiseCount::Each { causes, .. } | PromiseCount::Ends { causes, .. } => *causes,
        PromiseCount::InOrder { items, .. } => *items,
        _ => 0,
    }
}

/// The scenario with a second item `gap` after the first, and without the promises that depend on the number of items.
pub(super) fn added(text: &str, gap: Millis) -> Option<Scenario> {
    let mut scenario = load::read(&with_copy(text, gap)?).ok()?;
    scenario.promises.retain(tells_items_apart);
    let program = Rc::make_mut(&mut scenario.program);
    program.until = program.until.map(|until| until + gap);
    Some(scenario)
}

/// The text of [`added`], with its `until` unchanged and each `at most N` doubled.
pub(super) fn added_text(text: &str, gap: Millis) -> Option<String> {
    let text = with_copy(text, gap)?;
    let (outline, scenario) = (Outline::new(&text), load::read(&text).ok()?);
    let promises = outline.declared("promise").zip(&scenario.promises);
    let unfit = promises.filter(|(_, promise)| !tells_items_apart(promise));
    let changed = unfit.map(|(block, promise)| match promise.kind {
        // It also says that the number of entries may differ.
        PromiseKind::AtMost(most @ 1.., _) => (block.words[3].span(), most.saturating_mul(2).to_string()),
        _ => (outline.lines(block), String::new()),
    });
    Some(outline.spliced(changed.collect()))
}

/// The text with a later copy of each input that has another `id` and else the same values: a second event about the same thing.
pub(super) fn with_second_event(text: &str, gap: Millis) -> Option<String> {
    let outline = Outline::new(text);
    let values = ItemValues::of(&outline)?;
    let (mut splices, mut known) = (Vec::new(), Vec::new());
    for input in outline.members("service", "at") {
        if !values.has_item(&outline.lines(input)) && !makes_id(input) {
            continue;
        }
        let lines = input.descendants();
        let changes = lines
            .iter()
            .flat_map(|line| event_ids(&line.words, &values, &mut known));
        splices.extend(later_copy(&outline, input, gap, changes.collect()));
    }
    splices.first()?;
    Some(outline.spliced(splices))
}

/// True for an input whose copy has another id without any change.
pub(super) fn makes_id(input: &Block<'_>) -> bool {
    input.descendants().iter().any(|line| line.words.has("fresh"))
}

/// Adds a changed copy of an `at` block.
pub(super) fn later_copy(
    outline: &Outline<'_>,
    input: &Block<'_>,
    gap: Millis,
    mut changes: Vec<Splice>,
) -> Option<Splice> {
    let WordKind::Time(at) = input.words.get(1)?.kind else {
        return None;
    };
    changes.insert(0, (input.words[1].span(), Duration(at + gap).to_string()));
    let lines = outline.lines(input);
    Some((lines.end..lines.end, copy(outline, &lines, changes)))
}

/// Changes the id of a statement: its `id`, or else its first id. Without an `id`, a value that is a `known` id changes too.
fn event_ids<'t>(words: &[Word<'_>], values: &ItemValues<'t>, known: &mut Vec<&'t str>) -> Vec<Splice> {
    let ids = values.ids(&words.span());
    let named = words.behind("id =").and_then(<[Word<'_>]>::first);
    let own = match named {
        Some(word) => values.ids(&word.span()).first(),
        None => ids.first().filter(|_| !words.has("fresh")),
    };
    let is_changed = |id: &&InputValue<'t>| {
        own.is_some_and(|own| own.span() == id.span()) || named.is_none() && known.contains(&id.text)
    };
    let changes = ids.iter().filter(is_changed).map(changed).collect();
    known.extend(own.map(|id| id.text));
    changes
}

fn with_copy(text: &str, gap: Millis) -> Option<String> {
    let outline = Outline::new(text);
    let values = ItemValues::of(&outline)?;
    let (mut splices, mut known) = (Vec::new(), Vec::new());
    for service in outline.declared("service") {
        for input in statements(&outline, &service.children) {
            if (input.block.is("at") || input.block.is("start")) && values.has_item(&input.lines) {
                known.extend(values.ids(&input.lines).iter().map(|id| id.text));
                splices.extend(later_input(
                    &outline,
                    service,
                    &input,
                    gap,
                    values.changes(&input.lines),
                ));
            }
        }
    }
    for insert in outline.members("database", "insert") {
        if is_of_item(&outline, insert, &known) {
            let lines = outline.lines(insert);
            known.extend(values.ids(&lines).iter().map(|id| id.text));
            splices.push((lines.end..lines.end, copy(&outline, &lines, values.changes(&lines))));
        }
    }
    splices.first()?;
    Some(outline.spliced(splices))
}

/// Returns a later and changed copy of an `at` or `start` block.
fn later_input(
    outline: &Outline<'_>,
    service: &Block<'_>,
    input: &Statement<'_>,
    gap: Millis,
    mut changes: Vec<Splice>,
) -> Option<Splice> {
    let time = |words: Option<&[Word<'_>]>| match words?.first()?.kind {
        WordKind::Time(time) => Some(time),
        _ => None,
    };
    let (head, at) = match input.block.is("at") {
        true => (input.block.words.get(..2)?, time(input.block.words.get(1..))?),
        false => (&input.block.words[..1], time(service.words.behind("from")).unwrap_or(0)),
    };
    changes.insert(0, (head.span(), format!("at {}ms", at + gap)));
    Some((input.lines.end..input.lines.end, copy(outline, &input.lines, changes)))
}

/// True for initial rows that an input names, or that are the causes of a promise.
fn is_of_item(outline: &Outline<'_>, insert: &Block<'_>, known: &[&str]) -> bool {
    let first = insert.words.behind("values (").and_then(<[Word<'_>]>::first);
    let table = insert.words.get(2).map_or("", |name| name.text);
    let is_cause = |promise: &Block<'_>| {
        let cause = promise.words.behind("for each").and_then(|set| set.get(2));
        cause.is_some_and(|cause| cause.is(table))
    };
    first.is_some_and(|first| known.contains(&first.text.trim_matches('\'')))
        || outline.declared("promise").any(is_cause)
}

/// Whole lines with changes, which are in the order of the text.
fn copy(outline: &Outline<'_>, lines: &std::ops::Range<usize>, changes: Vec<Splice>) -> String {
    let mut text = outline.whole(lines);
    for (range, new) in changes.into_iter().rev() {
        text.replace_range(range.start - lines.start..range.end - lines.start, &new);
    }
    text
}

/// False for a promise about a total, and for a `matching` that does not look at the cause.
fn tells_items_apart(promise: &Promise) -> bool {
    match &promise.kind {
        PromiseKind::Each { matching, .. } => !matching.fields_of(CAUSE).is_empty(),
        PromiseKind::AtMost(..) | PromiseKind::Value { .. } => false,
        _ => true,
    }
}
