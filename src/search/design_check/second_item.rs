//! Adds a second item to a text with only one: a copy of its inputs and initial rows with other numbers and ids.
//!
//! The copy is a guess. It is used only if it adds a cause, and breaks nothing new in a fault-free run long after the first item.

use crate::base::value::{Duration, Millis};
use crate::engine::simulation::end_of;
use crate::judge::load;
use crate::judge::verdict::{self, Assessment, PromiseCount};
use crate::language::outline::{Block, Outline, Splice, Statement, Word, WordKind, Words, statements};
use crate::model::program::{CAUSE, Promise, PromiseKind, Scenario};
use std::rc::Rc;

/// Added to each number of the copy, also within texts, so that `7` and `'evt-7'` still belong together.
const OFFSET: u64 = 1_000;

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
    let (mut splices, mut ids) = (Vec::new(), Vec::new());
    for input in outline.members("service", "at") {
        let lines = input.descendants();
        let changes = lines.iter().flat_map(|line| other_ids(&line.words, &mut ids));
        splices.extend(later_copy(&outline, input, gap, changes.collect()));
    }
    splices.first()?;
    Some(outline.spliced(splices))
}

/// Adds a changed copy of an `at` block. `None` for the rounds of a clean-up and for a job without values, which are no items.
pub(super) fn later_copy(
    outline: &Outline<'_>,
    input: &Block<'_>,
    gap: Millis,
    mut changes: Vec<Splice>,
) -> Option<Splice> {
    let WordKind::Time(at) = input.words.get(1)?.kind else {
        return None;
    };
    if changes.is_empty() && !input.descendants().iter().any(|line| line.words.has("fresh")) {
        return None;
    }

    changes.insert(0, (input.words[1].span(), Duration(at + gap).to_string()));
    let lines = outline.lines(input);
    Some((lines.end..lines.end, copy(outline, &lines, changes)))
}

/// Changes the id of a statement: its `id`, or else its first value. Without an `id`, a value that is an earlier id changes too.
fn other_ids<'o>(words: &[Word<'o>], ids: &mut Vec<&'o str>) -> Vec<Splice> {
    let mut old = Vec::new();
    let changes = values(words, &mut old);
    let start_of = |field: &str| Some(words.behind(field)?.first()?.span().start);
    let first = changes
        .first()
        .map(|(span, _)| span.start)
        .filter(|_| !words.has("fresh"));
    let id = start_of("id =").or(first);

    let mut kept = Vec::new();
    let earlier = ids.len();
    for (change, value) in changes.into_iter().zip(&old) {
        let start = Some(change.0.start);
        if start == id {
            ids.push(value);
            kept.push(change);
        } else if ids[..earlier].contains(value) && !words.has("id =") {
            kept.push(change);
        }
    }
    kept
}

fn with_copy(text: &str, gap: Millis) -> Option<String> {
    let outline = Outline::new(text);
    let mut splices = Vec::new();
    let mut keys = Vec::new();
    for service in outline.declared("service") {
        let triggers = statements(&outline, &service.children);
        for input in triggers
            .iter()
            .filter(|trigger| trigger.block.is("at") || trigger.block.is("start"))
        {
            splices.extend(later_input(&outline, service, input, gap, &mut keys));
        }
    }
    for insert in outline.members("database", "insert") {
        if is_of_item(&outline, insert, &keys) {
            let lines = outline.lines(insert);
            let values = values(&insert.words, &mut keys);
            splices.push((lines.end..lines.end, copy(&outline, &lines, values)));
        }
    }
    splices.first()?;
    Some(outline.spliced(splices))
}

/// Returns a later copy of a trigger, if the trigger contains values of an item.
fn later_input<'o>(
    outline: &Outline<'_>,
    service: &Block<'_>,
    input: &Statement<'o>,
    gap: Millis,
    keys: &mut Vec<&'o str>,
) -> Option<Splice> {
    let blocks = input.block.descendants().into_iter();
    let mut changes: Vec<Splice> = blocks.flat_map(|block| values(&block.words, keys)).collect();
    let time = |words: Option<&[Word<'_>]>| match words?.first()?.kind {
        WordKind::Time(time) => Some(time),
        _ => None,
    };
    let (head, at) = match input.block.is("at") {
        true => (input.block.words.get(..2)?, time(input.block.words.get(1..))?),
        false => (&input.block.words[..1], time(service.words.behind("from")).unwrap_or(0)),
    };
    changes.first()?;
    changes.insert(0, (head.span(), format!("at {}ms", at + gap)));
    Some((input.lines.end..input.lines.end, copy(outline, &input.lines, changes)))
}

/// True for initial rows that an input names, or that are the causes of a promise.
fn is_of_item(outline: &Outline<'_>, insert: &Block<'_>, keys: &[&str]) -> bool {
    let first = insert.words.behind("values (").and_then(<[Word<'_>]>::first);
    let table = insert.words.get(2).map_or("", |name| name.text);
    let is_cause = |promise: &Block<'_>| {
        let cause = promise.words.behind("for each").and_then(|set| set.get(2));
        cause.is_some_and(|cause| cause.is(table))
    };
    first.is_some_and(|first| keys.contains(&first.text)) || outline.declared("promise").any(is_cause)
}

/// Returns the changed values of a statement, and adds the old ones to `keys`. A text without a digit changes only where it is an id.
fn values<'o>(words: &[Word<'o>], keys: &mut Vec<&'o str>) -> Vec<Splice> {
    let mut changes = Vec::new();
    for (index, word) in words.iter().enumerate().skip(2) {
        let (name, sign) = (&words[index - 2], &words[index - 1]);
        let is_value =
            ["(", ",", "=", "||"].iter().any(|text| sign.is(text)) && !name.is("self") && !name.is("to_timestamp");
        // A list of states and the prefix of `fresh` name no item.
        let is_first = sign.is("(") && !name.is("in") && !name.is("fresh");
        let is_id = is_first || name.is("id") || keys.contains(&word.text);
        let new = match word.kind {
            WordKind::Int(_) | WordKind::Text if word.text.contains(|c: char| c.is_ascii_digit()) => {
                renumbered(word.text)
            }
            WordKind::Text if is_id => format!("{}-2'", &word.text[..word.text.len() - 1]),
            _ => continue,
        };
        if is_value {
            keys.push(word.text);
            changes.push((word.span(), new));
        }
    }
    changes
}

pub(super) fn renumbered(text: &str) -> String {
    let parts = text
        .as_bytes()
        .chunk_by(|one, next| one.is_ascii_digit() == next.is_ascii_digit());
    let changed = |part: &[u8]| {
        let part = String::from_utf8_lossy(part);
        let number = part.parse::<u64>().ok().and_then(|number| number.checked_add(OFFSET));
        number.map_or_else(|| part.to_string(), |number| number.to_string())
    };
    parts.map(changed).collect()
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
