//! A design as switches, *Fix it* and *Compare* show it: its dots, and its worst outcome in plain words.

use super::design_count::{DOTS_MAX, count, with_doubts};
use crate::base::texts::{self, Language};
use crate::change::edits::Offer;
use crate::judge::verdict::Verdict;
use crate::model::program::{FindingKind, Relation};
use crate::search::{CrashOutcomes, DesignResult, Doubt, failed_trial};

/// The symbol of a design that fails, beside a run that does not show it.
pub const AT_RISK: char = '!';

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DesignSummary {
    /// One for each crash point or, if those are many, for each place in the program.
    pub dots: Vec<Verdict>,
    /// "can lose an event", "all 14 crash points hold".
    pub outcome: String,
    pub tone: OutcomeTone,
    /// The dots in words; may be empty.
    pub count: String,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum OutcomeTone {
    Holds,
    /// At worst a message is sent twice, which an inbox can absorb.
    Repeats,
    Fails,
    /// Not known yet, undecided, or with a doubt.
    #[default]
    Open,
}

impl DesignSummary {
    /// For a design without a result.
    pub fn saying(outcome: &str) -> DesignSummary {
        DesignSummary {
            outcome: outcome.to_owned(),
            ..DesignSummary::default()
        }
    }

    /// `run` is the verdict under the reader's faults, which can do more harm than any one crash.
    pub(crate) fn of(result: &DesignResult, run: Verdict, language: Language) -> DesignSummary {
        if result.owes_nothing {
            return DesignSummary::saying(result.verdict.word(language));
        }
        let summary = DesignSummary::new(&result.outcomes, run, &result.doubts, language);
        if summary.tone == OutcomeTone::Holds && !result.verdict.is_healthy() {
            return DesignSummary::saying(texts::design_too_large(language));
        }
        let is_only_in_run = run.kind().is_some() && result.verdict.kind().is_none();
        let count = match is_only_in_run {
            true => texts::design_with_these_faults(language).to_owned(),
            false => count(result, language),
        };
        DesignSummary { count, ..summary }
    }

    pub fn of_offer(offer: &Offer, language: Language) -> DesignSummary {
        DesignSummary::new(&offer.outcomes, offer.worst_beside_crashes(), &offer.doubts, language)
    }

    fn new(outcomes: &CrashOutcomes, other_run: Verdict, doubts: &[Doubt], language: Language) -> DesignSummary {
        let CrashOutcomes { points, without, .. } = outcomes;
        let all = points.iter().copied().chain([*without, other_run]);
        let worst = all.filter_map(Verdict::kind).min();
        let holding = points.iter().filter(|verdict| verdict.is_healthy()).count();
        let trial = failed_trial(doubts).and_then(|trial| trial.failure.as_ref());

        let (outcome, tone) = match worst {
            Some(kind) => failure(kind, outcomes, language),
            None if let Some(trial) = trial => (can(trial.kind, trial.effect, language), OutcomeTone::Fails),
            None if points.is_empty() || *without == Verdict::NothingPromised => {
                return DesignSummary::saying(without.word(language));
            }
            None if holding < points.len() => (
                texts::design_undecided(language, &holding, &points.len()),
                OutcomeTone::Open,
            ),
            None if !doubts.is_empty() => (
                with_doubts(&texts::design_holds(language, &holding), doubts, language),
                OutcomeTone::Open,
            ),
            None => (texts::design_holds(language, &holding), OutcomeTone::Holds),
        };

        // Dots would blame the crashes for a failure that needs none, or hide one that no crash shows.
        let has_dots = without.kind().is_none() && (worst.is_none() && trial.is_none() || holding < points.len());
        let best = if worst.is_none() && !doubts.is_empty() {
            Verdict::Unknown
        } else {
            Verdict::Healthy
        };
        let drawn = if points.len() <= DOTS_MAX {
            points
        } else {
            &outcomes.places
        };
        DesignSummary {
            dots: drawn
                .iter()
                .filter(|_| has_dots)
                .map(|verdict| best.min(*verdict))
                .collect(),
            outcome,
            tone,
            count: String::new(),
        }
    }
}

fn failure(kind: FindingKind, outcomes: &CrashOutcomes, language: Language) -> (String, OutcomeTone) {
    let is_message = matches!(outcomes.effect, Some(Relation::Queue(_)));
    let only_repeats = outcomes
        .points
        .iter()
        .all(|verdict| verdict.is_healthy() || verdict.kind() == Some(kind));
    if kind == FindingKind::Duplicate && is_message && outcomes.is_exactly_once && only_repeats {
        return (texts::design_only_repeats(language).to_owned(), OutcomeTone::Repeats);
    }
    (can(kind, outcomes.effect, language), OutcomeTone::Fails)
}

/// "can lose an event".
fn can(kind: FindingKind, effect: Option<Relation>, language: Language) -> String {
    let effect = match effect {
        Some(Relation::Queue(_)) => "message",
        Some(Relation::Outside(_)) => "call",
        _ => "row",
    };
    texts::design_can(language, effect, Verdict::Broken(kind).slug()).to_string()
}
