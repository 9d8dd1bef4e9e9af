//! Finds the durations that explain a border: each is increased a little, and counts only if the border moves accordingly.

use super::samples::{OtherChange, Samples, TrialKey};
use super::{Number, NumberKind, Outcome, Scale};
use crate::base::sorting::SharedSort;
use crate::base::texts::{self, Language};

/// Durations that are tested for one border.
const TESTED_MAX: usize = 5;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct BorderReason {
    /// Each duration with its factor in the border.
    parts: Vec<(Number, u32)>,
    /// The parts add up to the border.
    pub is_complete: bool,
}

/// Returns the reason of the border between two values. It is empty unless one holds and the other fails.
pub(super) fn reason(
    samples: &Samples,
    others: &[Number],
    scale: Scale,
    (below, above): (i64, i64),
    with_crash: bool,
) -> Result<BorderReason, TrialKey> {
    let outcomes = [
        samples.at(below, with_crash)?.outcome(),
        samples.at(above, with_crash)?.outcome(),
    ];
    let mut reason = BorderReason::default();
    if scale.is_of_counts() || !outcomes.contains(&Outcome::Holds) || outcomes.contains(&Outcome::Unknown) {
        return Ok(reason);
    }
    let with_crash = outcomes
        .iter()
        .any(|outcome| matches!(outcome, Outcome::FailsAfterCrash(_)));
    let step = scale.step_at(above);
    let mut durations: Vec<(usize, i64)> = (0..)
        .zip(others)
        .filter_map(|(index, other)| Some((index, other.duration()?)))
        .collect();
    // A duration that divides the border is the most likely reason.
    durations.sort_shared_by_key(|(_, time)| (above % time > step, (above - time).abs()));
    let mut rest = above;
    for (index, time) in durations.into_iter().take(TESTED_MAX) {
        let mut factors = vec![((rest + step) / time).max(1), 1];
        factors.dedup();
        for factor in factors {
            let question = |value| TrialKey {
                change: OtherChange::Other(index, time + 2 * step),
                ..TrialKey::thorough(Some(value + factor * 2 * step), with_crash)
            };
            if samples.get(question(below))?.outcome() == outcomes[0]
                && samples.get(question(above))?.outcome() == outcomes[1]
            {
                reason
                    .parts
                    .push((others[index].clone(), u32::try_from(factor).unwrap_or(u32::MAX)));
                rest -= factor * time;
                break;
            }
        }
        if !reason.parts.is_empty() && rest <= step {
            reason.is_complete = rest >= -step;
            break;
        }
    }
    Ok(reason)
}

impl BorderReason {
    /// "the bank takes 40 s".
    pub fn clause(&self, language: Language) -> Option<String> {
        let part = |(number, factor): &(Number, u32)| {
            let is_noun = number.subject.chars().all(char::is_lowercase);
            let kind = match number.kind {
                NumberKind::Circumstance => &number.subject,
                NumberKind::Takes if !is_noun => NumberKind::Sleep.name(),
                kind => kind.name(),
            };
            let clause = texts::bound_because(
                language,
                kind,
                &number.lease_word.text(language),
                &number.line,
                &number.subject,
                &number.shown_value(language),
            );
            texts::bound_counted(language, &clause, factor)
        };
        let parts = self.parts.iter().map(part);
        parts.reduce(|first, second| texts::bound_and(language, &first, &second))
    }
}
