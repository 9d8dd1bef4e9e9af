//! Lanes for promised data: the content of tables and outside parties in the course of the run, effects that are missing or wrong.

use super::{Bar, BarEnd};
use crate::app::core::scenario::JudgedRun;
use crate::app::run_view::ViewContext;
use crate::columns::HalfColumns;
use crate::fact::{Change, EventId, Fact, INITIAL};
use crate::program::{FindingKind, PromiseKind, Relation, Scenario};
use crate::texts;
use crate::verdict::{self, Finding, FindingDetails, PromiseCount};
use std::collections::{BTreeMap, BTreeSet};

/// A bar for each stretch in which the content of a relation stays the same.
pub(super) fn contents(context: &ViewContext<'_>, relation: Relation) -> Vec<Bar> {
    let breaches = Breaches::of(context, relation);
    let end = context.run.columns.end() + 2;
    let mut present: BTreeMap<u64, String> = BTreeMap::new();
    let mut is_wrong = false;
    let mut bars: Vec<Bar> = Vec::new();
    let facts = context.run.trace.last.facts(relation);
    for (index, fact) in facts.iter().enumerate() {
        let from = position(context, fact);
        if from >= end - 2 && context.run.columns.cut > 0 {
            break;
        }
        let is_same = match fact.change {
            Change::Delete => present.remove(&fact.identity).is_none(),
            Change::Insert | Change::Update => present.insert(fact.identity, key(fact)).is_some(),
        };
        is_wrong |= fact.stamp != INITIAL && breaches.has(fact.stamp.event);
        let has_more = facts.get(index + 1).is_some_and(|next| position(context, next) == from);
        if has_more
            || is_same
                && bars
                    .last()
                    .is_some_and(|last| last.to == end && last.is_wrong == is_wrong)
        {
            continue;
        }
        if let Some(last) = bars.last_mut().filter(|last| last.to == end) {
            last.to = from;
        }
        let label = match (present.len(), present.values().next()) {
            (0, _) | (_, None) => continue,
            (1, Some(only)) => only.clone(),
            (count, _) => verdict::number_of(context.program, count, relation, context.language),
        };
        let keys: Vec<&str> = present.values().take(KEYS_MAX).map(String::as_str).collect();
        bars.push(Bar {
            row: 0,
            label,
            note: String::new(),
            is_wrong,
            from,
            to: end,
            held: Vec::new(),
            end: BarEnd::Open,
            title: keys.join(", "),
        });
    }
    let missing = missing(context, relation);
    match bars.last_mut().filter(|last| last.to == end) {
        Some(last) => {
            last.is_wrong |= breaches.is_left;
            last.note = missing.map_or_else(String::new, |missing| missing.label);
        }
        None => bars.extend(missing),
    }
    bars
}

/// Keys that the title of a bar names.
const KEYS_MAX: usize = 20;

/// Rows appear with their commit, outside effects with their call.
fn position(context: &ViewContext<'_>, fact: &Fact) -> HalfColumns {
    match fact.stamp == INITIAL {
        true => 0,
        false => context.run.columns.after(Some(fact.stamp.event)),
    }
}

/// The id of a row, or its first value.
fn key(fact: &Fact) -> String {
    let value = fact.row.get("id").or(fact.row.values().first());
    value.map_or_else(String::new, ToString::to_string)
}

/// The first finding about effects that never came into a relation, and the position from which on one is missing: the commit of
/// its cause.
pub(super) fn first_missing<'a>(
    scenario: &Scenario,
    run: &'a JudgedRun,
    relation: Relation,
) -> Option<(&'a Finding, HalfColumns)> {
    let is_missing = |finding: &&Finding| {
        let promise = scenario.promises.get(finding.promise).map(|promise| &promise.kind);
        let is_here = matches!(promise, Some(PromiseKind::Each { effect, .. }) if effect.relation.source() == relation);
        is_here && matches!(&finding.details, FindingDetails::Pairing { effects, .. } if effects.is_empty())
    };
    let first = run.findings().iter().find(is_missing)?;
    let same = run.findings().iter().filter(is_missing);
    let same = same.filter(|finding| finding.promise == first.promise);
    let from = same.map(|finding| finding.subject.made.map_or(0, |made| run.columns.after(Some(made))));
    Some((first, from.min()?.min(run.columns.end())))
}

/// Promised effects that never came.
pub(super) fn missing(context: &ViewContext<'_>, relation: Relation) -> Option<Bar> {
    let (first, from) = first_missing(&context.loaded.scenario, context.run, relation)?;
    let label = match context.run.assessment.counts.get(first.promise) {
        Some(PromiseCount::Each { causes, effects: 0, .. }) => texts::effects_none(context.language, causes),
        Some(PromiseCount::Each { causes, effects, .. }) => texts::effects_some(context.language, causes, effects),
        _ => return None,
    };
    Some(Bar {
        row: 0,
        title: label.clone(),
        label,
        note: String::new(),
        is_wrong: true,
        from,
        to: context.run.columns.end() + 2,
        held: Vec::new(),
        end: BarEnd::Missing,
    })
}

/// The effects, rows and messages of one relation that break a promise.
#[derive(Default)]
pub(super) struct Breaches {
    /// Events that made an effect without a cause, or one too many.
    events: BTreeSet<EventId>,
    messages: BTreeSet<(u16, u64)>,
    /// A promise forbids these rows, or their number.
    is_left: bool,
}

impl Breaches {
    pub fn of(context: &ViewContext<'_>, relation: Relation) -> Breaches {
        let mut breaches = Breaches::default();
        for finding in context.run.findings() {
            match &finding.details {
                FindingDetails::Pairing { effects, .. } => {
                    // The first of several is right.
                    let right = usize::from(finding.kind == FindingKind::Duplicate);
                    let wrong = effects.iter().skip(right);
                    let wrong = wrong.filter(|effect| effect.relation.source() == relation);
                    breaches.events.extend(wrong.filter_map(|effect| effect.made));
                }
                FindingDetails::Left(_) | FindingDetails::Size { .. } => {
                    breaches.messages.extend(finding.messages.iter().copied());
                    breaches.is_left |= finding.subject.relation.source() == relation;
                }
                FindingDetails::Sequence { .. } | FindingDetails::Values { .. } => {}
            }
        }
        breaches
    }

    pub fn has(&self, event: EventId) -> bool {
        self.events.contains(&event)
    }

    pub fn has_message(&self, queue: u16, message: u32) -> bool {
        self.messages.contains(&(queue, u64::from(message)))
    }
}
