//! The one result of a design. Card, switches, comparison, offers, lessons, comment, picture, import, commands and library only word it.

use super::client_rules::DEAD_LETTERS;
use super::product_rules::MYSQL_RULES;
use super::{Assumption, CheckState, ClientRule, CrashOutcomes, DesignCheck};
use crate::base::texts::{self, Language};
use crate::base::value::Millis;
use crate::judge::verdict::Verdict;
use crate::model::program::{Point, Program, Scenario};
use crate::search::copy_source::receivers;
use crate::search::doubt::Doubt;
use crate::search::{CrashHarm, ShortSweep, with_trials};

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct DesignResult {
    /// The worst of its crashes and its trials.
    pub verdict: Verdict,
    pub verdict_of_crashes: Verdict,
    pub outcomes: CrashOutcomes,
    /// The first of the worst crash points, if any breaks a promise.
    pub worst: Option<Point>,
    pub harm: Option<CrashHarm>,
    pub assumptions: Vec<Assumption>,
    /// Names of the rules of clients that it rests on.
    pub client_rules: Vec<&'static str>,
    pub doubts: Vec<Doubt>,
    /// The counters that were not compared, because of their names. No promise reads them.
    pub ignored_counters: Vec<String>,
    /// The faults of the text leave no run anything to promise.
    pub owes_nothing: bool,
    pub unfinished: Option<Unfinished>,
    /// A small copy has stood in for the search for doubts, or has added one.
    pub rests_on_copy: bool,
    pub short_sweep: Option<ShortSweep>,
    /// Set if the design holds under every fault.
    pub scope: Option<FaultScope>,
}

/// The faults that were tried beside the crash points.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct FaultScope {
    pub faults: usize,
    /// All kinds were tried up to this length.
    pub longest: Millis,
    /// A service receives from a broker that is like no product, and has no limit of attempts.
    pub has_generic_broker: bool,
}

/// The part of a check that a limit has ended.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Unfinished {
    CrashPoints,
    /// All crash points hold, and variants are left.
    Doubts,
}

impl DesignCheck {
    /// True if the result of this design can rest on the rule of a product's client, or on somebody who brings dead letters back.
    pub(crate) fn may_assume_client(design: &Scenario) -> bool {
        let has_product = design.program.brokers.iter().any(|own| own.product.is_some());
        let mut queues = design.program.queues.iter();
        has_product && ClientRule::of(design).next().is_some()
            || queues.any(|queue| queue.rules.attempts.is_some() && queue.has_dead_letter_queue())
    }

    pub(crate) fn result(&self) -> DesignResult {
        let verdict = self.verdict();
        let is_cut = self.state != CheckState::Done || self.doubting.as_ref().is_some_and(|own| own.is_cut);
        let unfinished = match self.is_swept && self.sweep.short.is_none() {
            true => (verdict.is_healthy() && is_cut).then_some(Unfinished::Doubts),
            false => Some(Unfinished::CrashPoints),
        };
        let doubts = self.doubts();
        let of_copy = self.doubting.as_ref().and_then(|doubting| doubting.of_copy.as_ref());
        let rests_on_copy = of_copy
            .is_some_and(|found| is_cut || found.iter().any(|doubt| doubt.text.is_some() && doubts.contains(doubt)));
        let mut client_rules = self.client_rules.clone();
        if verdict.is_healthy() {
            client_rules.retain(|rule| MYSQL_RULES.iter().all(|tried| tried.name != *rule));
        }
        let verdict_with_trials = with_trials(verdict, &doubts);
        // That sentence says that the design holds.
        if !verdict_with_trials.is_healthy() {
            client_rules.retain(|rule| *rule != DEAD_LETTERS);
        }
        let tried = self
            .doubting
            .as_ref()
            .and_then(|doubting| doubting.every_fault.as_ref());
        let tried = tried
            .map(|tried| &tried.results)
            .filter(|_| verdict_with_trials.is_healthy());
        let mut assumptions = self.assumptions();
        assumptions.extend(
            tried
                .and_then(|tried| tried.longest_outage)
                .map(Assumption::ShorterOutages),
        );
        DesignResult {
            scope: tried.filter(|_| unfinished.is_none()).map(|tried| FaultScope {
                faults: tried.faults,
                longest: tried.longest(),
                has_generic_broker: has_generic_broker(&self.subject.scenario.program),
            }),
            verdict: verdict_with_trials,
            verdict_of_crashes: verdict,
            harm: self.harm(),
            outcomes: self.outcomes(),
            worst: self.worst_point().map(|swept| swept.point.clone()),
            assumptions,
            client_rules,
            doubts,
            ignored_counters: self
                .doubting
                .as_ref()
                .map_or_else(Vec::new, |doubting| doubting.ignored_counters.clone()),
            owes_nothing: self.owes_nothing(),
            unfinished,
            rests_on_copy,
            short_sweep: self.sweep.short.clone().filter(|_| self.is_swept),
        }
    }
}

fn has_generic_broker(program: &Program) -> bool {
    (0..).zip(&program.queues).any(|(queue, schema)| {
        let redelivers = schema.rules.attempts.is_none() && schema.rules.stores_messages();
        redelivers && program.product_of(queue).is_none() && receivers(program, queue).next().is_some()
    })
}

impl DesignResult {
    /// "All 39 crash points hold, and 412 other faults, one at a time, of up to 31 min."
    pub fn scope_sentence(&self, language: Language) -> Option<String> {
        let scope = self.scope?;
        let (points, time) = (
            self.outcomes.points.len(),
            texts::round_duration(scope.longest, language),
        );
        let sentence = texts::design_scope(language, &scope.faults, &points, &time);
        Some(match scope.has_generic_broker {
            true => format!("{sentence} {}", texts::assumes_redelivery(language)),
            false => sentence,
        })
    }

    /// The assumptions, and what was not tried; a sentence each.
    pub fn conditions(&self, language: Language) -> Vec<String> {
        let mut sentences = self.sentences(self.assumptions.iter(), language);
        sentences.extend(self.note_on_counters(language));
        sentences
    }

    /// Names the counters that were not compared.
    pub fn note_on_counters(&self, language: Language) -> Option<String> {
        let counters = &self.ignored_counters;
        (!counters.is_empty()).then(|| texts::design_ignored_counters(language, &counters.join("`, `")))
    }

    /// The first doubt, then the conditions that the doubts do not repeat.
    pub fn reservations(&self, language: Language) -> Vec<String> {
        let doubts = self
            .doubts
            .iter()
            .take(1)
            .map(|doubt| doubt.sentence(language).to_owned());
        doubts.chain(self.conditions_beside_doubts(language)).collect()
    }

    /// Luck of timing is an assumption in the released reports, and a doubt for readers.
    pub fn conditions_beside_doubts(&self, language: Language) -> Vec<String> {
        let others = self
            .assumptions
            .iter()
            .filter(|own| !matches!(own, Assumption::Phases { .. }));
        self.sentences(others, language)
    }

    /// The conditions without the features of other systems, which only make something hold.
    pub(crate) fn conditions_of_failure(&self, language: Language) -> Vec<String> {
        self.sentences(std::iter::empty(), language)
    }

    /// Says which search a limit has ended, and whether a small copy has stood in.
    pub fn limits(&self, language: Language) -> Vec<String> {
        let unfinished = match self.unfinished {
            Some(Unfinished::Doubts) => Some(texts::design_variants_untried(language)),
            // The verdict of a run without an end says so itself.
            Some(Unfinished::CrashPoints)
                if matches!(self.outcomes.without, Verdict::Healthy | Verdict::NothingPromised) =>
            {
                Some(texts::design_points_untried(language))
            }
            Some(Unfinished::CrashPoints) | None => None,
        };
        let copy = self.rests_on_copy.then(|| texts::design_doubts_of_copy(language));
        let short = self.short_sweep.iter().map(|short| short.sentence(language));
        unfinished
            .into_iter()
            .chain(copy)
            .map(str::to_owned)
            .chain(short)
            .collect()
    }

    fn sentences<'a>(&self, assumptions: impl Iterator<Item = &'a Assumption>, language: Language) -> Vec<String> {
        let assumptions = assumptions.map(|own| own.sentence(language));
        assumptions
            .chain(
                self.client_rules
                    .iter()
                    .map(|rule| texts::assumes_client(language, rule).to_string()),
            )
            .chain(
                self.owes_nothing
                    .then(|| texts::design_owes_nothing(language).to_owned()),
            )
            .chain(self.limits(language))
            .collect()
    }
}
