//! The search for a bound, in slices: values and borders, then their reasons, then a repair if no value holds.

mod borders;
mod view;

use super::number::all_numbers;
use super::outage::outlasted;
use super::reason::{BorderReason, reason};
use super::samples::{OtherChange, Samples, TrialKey};
use super::scale::{SECOND, TIME_MAX};
use super::trial::{self, Sample};
use super::values::Values;
use super::{Number, NumberKind, Outcome, Witness};
use crate::base::limits::BOUND_REASONS_WORK;
use crate::base::meter::WorkMeter;
use crate::base::value::Millis;
use crate::change::edits::{Offer, OfferKind, OfferSearch};
use crate::language;
use crate::model::program::{RESTART_DEFAULT, Scenario};
use crate::search::{CheckLimits, CheckOptions, Doubt, failed_trial};
use crate::search::{DesignCheck, Horizon, Timing, TimingPlan};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

/// Work after which no further value is tried, in the units of [`crate::search::Search::advance`].
const VALUES_WORK_MAX: u64 = crate::base::limits::BOUND_WORK;

/// Durations of a text from which values and phases are made.
const DURATIONS_MAX: usize = 8;

/// Limit of recently failed timings that are remembered and tried first.
const SUSPECTS_MAX: usize = 2;

/// Work after which a thorough or a quick trial starts no further phase.
const THOROUGH_WORK: u64 = 2_500_000;
const QUICK_WORK: u64 = 80_000;

/// Limits of phases per single timer, and of timings in which all timers fire together.
const PHASES_MAX: usize = 24;
const MEETINGS_MAX: usize = 48;

/// A row (with or without a crash) and two neighbouring values.
type BorderKey = (bool, (i64, i64));

/// A search that can be continued step by step.
pub struct BoundSearch {
    text: String,
    scenario: Scenario,
    number: Number,
    /// The other numbers of the text, with the times of its inputs and faults.
    others: Vec<Number>,
    durations: Vec<Millis>,
    values: Values,
    samples: Samples,
    trial: Option<(TrialKey, DesignCheck)>,
    suspects: Vec<Timing>,
    struck: BTreeSet<usize>,
    /// `None` if the text of one side is invalid.
    witnesses: BTreeMap<BorderKey, Option<[Witness; 2]>>,
    reasons: BTreeMap<BorderKey, BorderReason>,
    remainder: Option<Witness>,
    repairs: Option<OfferSearch>,
    help: Option<Offer>,
    /// The whole checks of the recommended values that are left.
    recommended: Vec<(i64, DesignCheck)>,
    /// A recommended value, and a trial that it fails.
    failed_trial: Option<(i64, Doubt)>,
    /// Numbers of attempts, each with the outage that it outlasts.
    outlasted: Vec<(u32, Millis)>,
    stage: BoundStage,
    /// The limit of work kept a value from being tried.
    is_cut: bool,
    work: u64,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum BoundStage {
    Values,
    Reasons,
    Trials,
    Repairs,
    Help,
    Over,
}

impl BoundSearch {
    /// The text must be valid, and the number one of its [`super::numbers`]. Runs nothing yet.
    pub fn new(text: &str, scenario: &Scenario, number: &Number) -> BoundSearch {
        let mut others = all_numbers(text, scenario);
        others.retain(|other| other.key() != number.key());
        let mut durations = vec![RESTART_DEFAULT];
        for time in others.iter().filter_map(Number::duration) {
            if durations.len() < DURATIONS_MAX && !durations.contains(&time) {
                durations.push(time);
            }
        }
        BoundSearch {
            text: text.to_owned(),
            scenario: scenario.clone(),
            number: number.clone(),
            others,
            values: Values::new(number.scale(), number.value, durations.clone()),
            durations,
            samples: Samples::default(),
            trial: None,
            suspects: Vec::new(),
            struck: BTreeSet::new(),
            witnesses: BTreeMap::new(),
            reasons: BTreeMap::new(),
            remainder: None,
            repairs: None,
            help: None,
            recommended: Vec::new(),
            failed_trial: None,
            outlasted: Vec::new(),
            stage: BoundStage::Values,
            is_cut: false,
            work: 0,
        }
    }

    /// Continues for about this much work, in the units of [`crate::search::Search::advance`]. Returns true at the end.
    pub fn advance(&mut self, work: u64) -> bool {
        let slice = WorkMeter::start();
        while self.stage != BoundStage::Over
            && let Some(work) = slice.left_of(work.max(1))
        {
            let meter = WorkMeter::start();
            match self.trial.take() {
                Some((question, trial)) => self.continue_trial(question, trial, work),
                None => {
                    if let Err(question) = self.step(work) {
                        self.start_trial(question);
                    }
                }
            }
            self.work += meter.spent();
        }
        self.stage == BoundStage::Over
    }

    /// Work so far, in the units of [`BoundSearch::advance`].
    pub fn work_done(&self) -> u64 {
        self.work
    }

    /// Does the next piece of the current stage, or asks for a trial.
    fn step(&mut self, work: u64) -> Result<(), TrialKey> {
        match self.stage {
            BoundStage::Values => match self.borders().find(|key| !self.witnesses.contains_key(key)) {
                Some(key) => self.show_border(key),
                None => {
                    let asked = self.values.complete(&self.samples);
                    self.is_cut = asked.is_err();
                    self.within(VALUES_WORK_MAX, asked)?;
                    self.stage = BoundStage::Reasons;
                }
            },
            BoundStage::Reasons => {
                let asked = self.find_reasons();
                self.within(BOUND_REASONS_WORK, asked)?;
                self.start_trials();
            }
            BoundStage::Trials => self.continue_trials(work),
            BoundStage::Repairs => {
                if self.repairs.as_mut().is_none_or(|search| search.advance(work)) {
                    self.stage = BoundStage::Help;
                }
            }
            BoundStage::Help | BoundStage::Over => {
                self.help = self.holding_repair()?.cloned();
                self.stage = BoundStage::Over;
            }
        }
        Ok(())
    }

    /// Passes on a request for a trial only while the work is below this limit.
    fn within(&self, work_max: u64, asked: Result<(), TrialKey>) -> Result<(), TrialKey> {
        if self.work < work_max { asked } else { Ok(()) }
    }

    fn borders(&self) -> impl Iterator<Item = BorderKey> + use<> {
        let row = |with_crash| {
            let borders = self.samples.borders(self.values.scale, with_crash);
            borders.into_iter().map(move |values| (with_crash, values))
        };
        row(false).chain(row(true))
    }

    /// Extends `until` and clean-ups by twice the increase of the value, so that a redelivery still fits.
    fn horizon(&self, value: i64) -> Horizon {
        let is_wait = |other: &&Number| matches!(other.kind, NumberKind::Lease | NumberKind::Every | NumberKind::Delay);
        let wait = self.others.iter().filter(is_wait).filter_map(Number::duration).max();
        let increase = (value - self.number.value.unwrap_or(0)).max(0);
        let (extra, least) = match self.number.kind {
            // These postpone no work.
            NumberKind::Retention | NumberKind::Dedupe | NumberKind::Expires => (0, 0),
            NumberKind::Attempts | NumberKind::Tries => {
                (increase.saturating_mul(wait.unwrap_or(SECOND)).min(TIME_MAX), 0)
            }
            _ => (2 * increase, 3 * value),
        };
        Horizon::of(&self.text, extra, least)
    }

    fn start_trial(&mut self, question: TrialKey) {
        let valued = |text: &str| {
            question
                .value
                .map_or_else(|| text.to_owned(), |value| self.number.with_value(text, value))
        };
        let text = match question.change {
            OtherChange::None => valued(&self.text),
            OtherChange::Other(index, time) => valued(&self.others[index].with_value(&self.text, time)),
            OtherChange::Offer(index) => self.offers()[index].text.clone(),
        };
        let scale = self.values.scale;
        let written = question.value.filter(|_| !scale.is_of_counts());
        let plan = TimingPlan {
            horizon: question.value.map(|value| self.horizon(value)).unwrap_or_default(),
            phases_max: PHASES_MAX,
            step: if scale.is_of_counts() { SECOND } else { scale.step },
            meetings_max: MEETINGS_MAX,
            durations: self.durations.iter().copied().chain(written).collect(),
            suspects: self.suspects.clone(),
            ..TimingPlan::coarse(if question.is_thorough {
                THOROUGH_WORK
            } else {
                QUICK_WORK
            })
        };
        match trial::check(&text, question.with_crash, plan) {
            Some(check) => self.trial = Some((question, check)),
            None => self.record(question, Sample::of(None, question.is_thorough)),
        }
    }

    fn continue_trial(&mut self, question: TrialKey, mut check: DesignCheck, work: u64) {
        if !check.advance(work) {
            self.trial = Some((question, check));
            return;
        }
        if question.change == OtherChange::None {
            let faults = self.scenario.faults.iter().enumerate();
            self.struck.extend(
                faults
                    .filter(|(_, line)| check.has_struck(&line.fault))
                    .map(|(index, _)| index),
            );
        }
        self.record(question, Sample::of(Some(&check), question.is_thorough));
    }

    fn record(&mut self, question: TrialKey, sample: Sample) {
        let timing = sample.case.timing;
        if timing.shifts_timers() && sample.verdict.kind().is_some() && !self.suspects.contains(&timing) {
            self.suspects.insert(0, timing);
            self.suspects.truncate(SUSPECTS_MAX);
        }
        if self.samples.insert(question, sample) && question.change == OtherChange::None {
            let is_side = |(below, above): (i64, i64)| [Some(below), Some(above)].contains(&question.value);
            self.witnesses.retain(|(_, sides), _| !is_side(*sides));
        }
    }

    fn find_reasons(&mut self) -> Result<(), TrialKey> {
        for key in self.borders() {
            let found = reason(&self.samples, &self.others, self.values.scale, key.1, key.0)?;
            self.reasons.insert(key, found);
        }
        Ok(())
    }

    /// Plans the whole check of each value at which a range that holds ends, and of the value in the text.
    fn start_trials(&mut self) {
        let bound = self.bound();
        let borders = bound.rows.last().into_iter().flat_map(|row| &row.borders);
        let ends = borders.filter_map(|border| Some(border.sides()?.0.value));
        let mut values = Vec::from_iter(ends);
        if bound.own == Outcome::Holds {
            let written = self.number.value.filter(|value| !values.contains(value));
            values.splice(0..0, written);
        }
        for value in values {
            let text = self.number.with_value(&self.text, value);
            let Some(scenario) = language::parse_if_valid(&text) else {
                continue;
            };
            if self.number.kind == NumberKind::Attempts {
                let time = outlasted(&scenario, &self.number.subject);
                self.outlasted.extend(u32::try_from(value).ok().zip(time));
            }
            let faults = scenario.bare_faults();
            let options = CheckOptions::with_foreign_faults(&faults);
            let check = DesignCheck::of(&text, &Rc::new(scenario), options, CheckLimits::QUICK);
            self.recommended.push((value, check));
        }
        self.stage = BoundStage::Trials;
    }

    fn continue_trials(&mut self, work: u64) {
        let Some((value, check)) = self.recommended.last_mut().filter(|_| self.failed_trial.is_none()) else {
            return self.start_repairs();
        };
        if check.advance(work) {
            self.failed_trial = failed_trial(&check.doubts()).map(|trial| (*value, trial.clone()));
            self.recommended.pop();
        }
    }

    /// If no value holds, starts the repair search at the best value.
    fn start_repairs(&mut self) {
        self.stage = BoundStage::Over;
        self.remainder = self.remaining_failure();
        let Some(remainder) = &self.remainder else {
            return;
        };
        let text = self.number.with_value(&self.text, remainder.value);
        self.repairs = language::parse(&text)
            .ok()
            .map(|scenario| OfferSearch::new(&text, &scenario));
        self.stage = BoundStage::Repairs;
    }

    /// If no value holds: the failure at the best of the current value, the borders and the largest value.
    fn remaining_failure(&self) -> Option<Witness> {
        let row = || self.samples.row(self.values.scale, true);
        if row().any(|(_, sample)| sample.verdict.is_healthy()) {
            return None;
        }
        let sides = self.borders().flat_map(|(_, (below, above))| [below, above]);
        let notable: Vec<i64> = sides.chain(self.number.value).chain([self.values.scale.max]).collect();
        let failing = || row().filter(|(value, sample)| notable.contains(value) && sample.verdict.kind().is_some());
        let harm = |sample: &Sample| {
            let needs_no_crash = matches!(sample.outcome(), Outcome::Fails(_));
            (
                needs_no_crash,
                // The search for repairs must see the failure in the timing of the text.
                sample.case.timing.is_longer,
                sample.count.points - sample.count.holding,
            )
        };
        let least = failing().map(|(_, sample)| harm(sample)).min()?;
        let best = failing().filter(|(_, sample)| harm(sample) == least);

        // Two flaws can have one verdict. A value that cures one of them leaves fewer findings.
        best.filter_map(|(value, sample)| self.witness(value, &sample.case))
            .min_by_key(|run| (run.findings, Some(run.value) != self.number.value))
    }

    fn offers(&self) -> &[Offer] {
        self.repairs.as_ref().map_or(&[], OfferSearch::offers)
    }

    /// Returns the first repair that also holds in every phase, and with the pauses of the text.
    fn holding_repair(&self) -> Result<Option<&Offer>, TrialKey> {
        for (index, offer) in self.offers().iter().enumerate() {
            let question = TrialKey {
                change: OtherChange::Offer(index),
                ..TrialKey::thorough(None, true)
            };
            if offer.kind == OfferKind::Repair && self.samples.get(question)?.verdict.is_healthy() {
                return Ok(Some(offer));
            }
        }
        Ok(None)
    }
}
