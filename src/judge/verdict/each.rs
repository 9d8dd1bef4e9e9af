//! `promise one EFFECTS for each CAUSES matching …`: phantom, lost, duplicate. For causes without effect see also `leftovers`.

use super::excuses::Excuses;
use super::items::{FactTime, SetItem, at_end, causes_ever, items_ever, merge_equal, messages};
use super::join::RowJoin;
use super::leftovers::CauseHolders;
use super::past_holders::PastHolders;
use super::{CheckContext, FindingDetails, Violation};
use crate::base::fact::EventId;
use crate::model::expression::Expr;
use crate::model::program::{CAUSE, EFFECT, EffectCount, FindingKind, PromiseKind, Relation, RowSet};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Causes with more than this number of the same effects share one list and one finding. In a run without an end, thousands of
/// causes can each match thousands of effects.
const UNSHARED_MAX: usize = 16;

pub(super) fn judge(
    context: &CheckContext<'_>,
    count: EffectCount,
    effect: &RowSet,
    cause: &RowSet,
    matching: &Expr,
    waiting: &[RowSet],
    excuses: &Excuses<'_>,
) -> Vec<Violation> {
    let effects = items_ever(context, effect);
    let causes = merge_equal(causes_ever(context, cause, &[matching]));
    let pairs = MatchedPairs::find(context, &causes, &effects, matching);
    let check = EachCheck {
        context,
        effect: effect.relation,
        cause: cause.relation,
        causes,
        effects,
        pairs,
    };
    let mut violations = check.phantoms();
    if count != EffectCount::AtLeastOne {
        violations.extend(check.duplicates());
    }
    if count != EffectCount::AtMostOne {
        violations.extend(check.missing_effects(waiting, excuses));
    }
    violations
}

/// Returns the time of each cause and of its first effect.
pub(super) fn first_effects(
    context: &CheckContext<'_>,
    effect: &RowSet,
    cause: &RowSet,
    matching: &Expr,
) -> Vec<(FactTime, Option<FactTime>)> {
    let effects = items_ever(context, effect);
    let causes = merge_equal(causes_ever(context, cause, &[matching]));
    let pairs = MatchedPairs::find(context, &causes, &effects, matching);
    let matched = causes.iter().zip(&pairs.effects);
    matched
        .map(|(cause, matched)| {
            let first = matched.first().and_then(|effect| effects.get(*effect));
            (cause.since(), first.map(SetItem::since))
        })
        .collect()
}

/// Returns the effects of each cause, by their indexes. Of very many causes with the same effects, only the first is included.
pub(super) fn effects_of_causes(
    context: &CheckContext<'_>,
    causes: &[SetItem],
    effects: &[SetItem],
    matching: &Expr,
) -> Vec<(usize, Rc<[usize]>)> {
    let pairs = MatchedPairs::find(context, causes, effects, matching);
    let all = pairs.effects.into_iter().enumerate();
    all.filter(|(cause, _)| pairs.repeated.binary_search(cause).is_err())
        .collect()
}

/// Returns the table of a promise of exactly one effect, if an effect matches two of its rows. Messages may share an effect:
/// they can be copies.
pub(super) fn ambiguous_causes(context: &CheckContext<'_>, promise: &PromiseKind) -> Option<Relation> {
    let PromiseKind::Each {
        count: EffectCount::One,
        effect,
        cause: cause @ RowSet {
            relation: Relation::Table { .. },
            ..
        },
        matching,
        ..
    } = promise
    else {
        return None;
    };
    let causes = merge_equal(items_ever(context, cause));
    let pairs = MatchedPairs::find(context, &causes, &items_ever(context, effect), matching);
    let matches: usize = pairs.effects.iter().map(|matched| matched.len()).sum();
    (matches > pairs.causes.len()).then_some(cause.relation)
}

/// Returns the numbers of causes and of effects, phantoms included.
pub(super) fn count(context: &CheckContext<'_>, effect: &RowSet, cause: &RowSet, matching: &Expr) -> (usize, usize) {
    (
        merge_equal(causes_ever(context, cause, &[matching])).len(),
        items_ever(context, effect).len(),
    )
}

/// Matching causes and effects, by their index.
struct MatchedPairs {
    /// The effects of each cause, in the order of their first versions.
    effects: Vec<Rc<[usize]>>,
    /// Causes that share the effects of an earlier one, ascending.
    repeated: Vec<usize>,
    /// The earliest cause of each effect.
    causes: BTreeMap<usize, EarliestCause>,
}

/// The matching cause that was committed first.
struct EarliestCause {
    cause: usize,
    committed: FactTime,
    /// The effect precedes all its causes.
    early: bool,
}

impl MatchedPairs {
    /// A cause and an effect match if any of their versions match. The effect is early if its first matching version precedes the
    /// cause's first matching version.
    fn find(context: &CheckContext<'_>, causes: &[SetItem], effects: &[SetItem], matching: &Expr) -> MatchedPairs {
        let versions = effects.iter().enumerate();
        let versions: Vec<(usize, FactTime)> = versions
            .flat_map(|(effect, item)| item.versions.iter().map(move |(_, time)| (effect, *time)))
            .collect();
        let rows = effects
            .iter()
            .flat_map(|item| item.versions.iter().map(|(row, _)| row.clone()));
        let join = RowJoin::new(Some(matching), CAUSE, EFFECT, context.scope(), rows.collect());
        let mut pairs = MatchedPairs {
            effects: Vec::with_capacity(causes.len()),
            repeated: Vec::new(),
            causes: BTreeMap::new(),
        };
        let read = |item: &SetItem| {
            item.versions
                .iter()
                .flat_map(|(row, _)| join.values_read(row))
                .collect::<Vec<_>>()
        };
        let mut shared: BTreeMap<Vec<_>, usize> = BTreeMap::new();
        for (cause, item) in causes.iter().enumerate() {
            let is_earlier = |first: &&usize| {
                causes[**first]
                    .versions
                    .iter()
                    .zip(&item.versions)
                    .all(|(one, other)| one.1 <= other.1)
            };
            if !shared.is_empty()
                && let Some(first) = shared.get(&read(item)).filter(is_earlier)
            {
                pairs.effects.push(pairs.effects[*first].clone());
                pairs.repeated.push(cause);
                continue;
            }
            let mut matched: BTreeMap<usize, (FactTime, FactTime)> = BTreeMap::new();
            for (row, committed) in join.distinct(item) {
                let partners = join.partners(row, usize::MAX).into_iter();
                for (effect, made) in partners.filter_map(|partner| versions.get(partner).copied()) {
                    matched
                        .entry(effect)
                        .and_modify(|first| *first = (first.0.min(*committed), first.1.min(made)))
                        .or_insert((*committed, made));
                }
            }
            if matched.len() > UNSHARED_MAX {
                shared.insert(read(item), cause);
            }
            pairs.effects.push(matched.keys().copied().collect());
            for (effect, (committed, made)) in matched {
                pairs.add(effect, cause, committed, made);
            }
        }
        pairs
    }

    fn add(&mut self, effect: usize, cause: usize, committed: FactTime, made: FactTime) {
        let early = made < committed;
        let earliest = self.causes.entry(effect).or_insert(EarliestCause {
            cause,
            committed,
            early,
        });
        if committed < earliest.committed {
            (earliest.cause, earliest.committed) = (cause, committed);
        }
        earliest.early &= early;
    }
}

/// An `each` promise with its causes and effects.
struct EachCheck<'a> {
    context: &'a CheckContext<'a>,
    effect: Relation,
    cause: Relation,
    causes: Vec<SetItem>,
    effects: Vec<SetItem>,
    pairs: MatchedPairs,
}

impl EachCheck<'_> {
    /// A queued message may precede its cause, because it has not been processed yet.
    fn phantoms(&self) -> Vec<Violation> {
        let is_queued = matches!(self.effect, Relation::Queue(_) | Relation::Dead(_));
        let mut violations = Vec::new();
        for (index, effect) in self.effects.iter().enumerate() {
            let earliest = self.pairs.causes.get(&index);
            if earliest.is_some_and(|earliest| is_queued || !earliest.early) {
                continue;
            }
            let late = earliest.and_then(|earliest| self.causes.get(earliest.cause));
            let subject = self.context.item(self.effect, effect);
            violations.push(Violation {
                kind: FindingKind::Phantom,
                subject: subject.clone(),
                facts: events([effect].into_iter().chain(late)),
                messages: Vec::new(),
                details: FindingDetails::Pairing {
                    cause: late.map(|late| self.context.item(self.cause, late)),
                    effects: vec![subject],
                    held: None,
                    cause_left: false,
                },
            });
        }
        violations
    }

    fn duplicates(&self) -> Vec<Violation> {
        let mut violations = Vec::new();
        for (index, (cause, matched)) in self.causes.iter().zip(&self.pairs.effects).enumerate() {
            if matched.len() < 2 || self.pairs.repeated.binary_search(&index).is_ok() {
                continue;
            }
            let effects: Vec<&SetItem> = matched.iter().filter_map(|effect| self.effects.get(*effect)).collect();
            let subject = self.context.item(self.cause, cause);
            violations.push(Violation {
                kind: FindingKind::Duplicate,
                subject: subject.clone(),
                facts: events([cause].into_iter().chain(effects.iter().copied())),
                messages: messages(self.cause, &cause.identities),
                details: FindingDetails::Pairing {
                    cause: Some(subject),
                    effects: effects
                        .iter()
                        .map(|item| self.context.item(self.effect, item))
                        .collect(),
                    held: None,
                    cause_left: false,
                },
            });
        }
        violations
    }

    fn missing_effects(&self, waiting: &[RowSet], excuses: &Excuses<'_>) -> Vec<Violation> {
        let matched = self.causes.iter().zip(&self.pairs.effects);
        let missing: Vec<&SetItem> = matched
            .filter(|(_, effects)| effects.is_empty())
            .map(|(cause, _)| cause)
            .filter(|cause| !excuses.cover(cause.last_row()))
            .collect();
        if missing.is_empty() {
            return Vec::new();
        }
        let holders = CauseHolders::new(self.context, self.cause, waiting);
        let past_holders = PastHolders::new(self.context, waiting);
        let remaining = at_end(self.context, self.cause)
            .into_iter()
            .map(|row| row.identity)
            .collect();
        missing
            .into_iter()
            .map(|cause| self.missing_effect(cause, &holders, &past_holders, &remaining))
            .collect()
    }

    fn missing_effect(
        &self,
        cause: &SetItem,
        holders: &CauseHolders<'_>,
        past_holders: &PastHolders<'_>,
        remaining: &BTreeSet<u64>,
    ) -> Violation {
        let subject = self.context.item(self.cause, cause);
        let mut facts = events([cause]);
        let mut messages = messages(self.cause, &cause.identities);
        past_holders.add_to(cause, &mut facts, &mut messages);
        let (kind, held) = match holders.holding(cause) {
            Some(leftover) => {
                facts.extend(leftover.facts);
                messages.extend(leftover.messages);
                (leftover.kind, Some(leftover.held))
            }
            None => (FindingKind::Lost, None),
        };
        Violation {
            kind,
            subject: subject.clone(),
            facts,
            messages,
            details: FindingDetails::Pairing {
                cause: Some(subject),
                effects: Vec::new(),
                held,
                cause_left: cause.identities.iter().any(|identity| remaining.contains(identity)),
            },
        }
    }
}

/// Returns the events of the items' first versions.
fn events<'i>(items: impl IntoIterator<Item = &'i SetItem>) -> Vec<EventId> {
    items.into_iter().filter_map(|item| item.since().event()).collect()
}
