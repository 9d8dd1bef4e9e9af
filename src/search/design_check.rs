//! Decides whether a design holds. The result, comparison, switches, repairs, bounds, lessons, import and command line all use it.
//!
//! *Holds* claims five things. The verdict on each run (`verdict::assessment`) covers the first three, this check the others:
//! 1. The promises are not vacuous: without faults each promise has a cause and an effect.
//! 2. Every fault struck, or the result names those that did not.
//! 3. The result is stable: no work repeats for ever, and a later `until` overturns nothing.
//! 4. Every place of a fault was tried. A check that ends at its [`CheckLimits`] never says that the design holds.
//! 5. Timing does not matter: the timers of all instances were shifted against each other, or the result names those that were not.
//!
//! A design that holds can still have doubts (`doubting`): a crash changes its outcome, or a variant of it fails (`trials`).
//! It fails if any other single fault breaks a promise (`every_fault`).
//!
//! Whatever users see comes from [`DesignCheck::of`], which tries all of this, and gives one [`DesignResult`]. The other constructors and the methods
//! `with_…` serve searches that try many designs; each variant is a sweep of its own.

mod added_inputs;
mod assumption;
mod client_rules;
mod copy_doubts;
mod database_rules;
mod doubting;
mod equal_lengths;
mod every_fault;
mod fault_lengths;
mod fault_plan;
mod fault_sweep;
mod given_up;
mod input_values;
mod item_values;
mod moved_inputs;
mod outcomes;
mod parts;
mod product_rules;
mod results;
mod rival;
mod row_order;
mod second_item;
mod summary;
mod trial_plan;
mod trials;
mod variant;
mod variant_text;

pub use assumption::Assumption;
pub(crate) use database_rules::{database_assumptions, database_rules};
pub(crate) use fault_plan::compared_faults;
pub(crate) use outcomes::CrashOutcomes;
pub(crate) use second_item::causes;
pub(crate) use summary::DesignResult;
pub(crate) use summary::Unfinished;
pub use variant::{Circumstance, DesignFailure};

use super::crash_sweep::RunTally;
use super::timing::{self, Timing, TimingPlan};
use super::{CheckOptions, CrashSweep, EventLimit, FaultFilter, Sampling};
use crate::base::limits;
use crate::base::meter::WorkMeter;
use crate::engine::simulation::run;
use crate::judge::verdict::Verdict;
use crate::language::outline::Outline;
use crate::model::program::{Fault, FaultLocation, Scenario};
use client_rules::ClientRule;
use copy_doubts::CopyCheck;
use doubting::Doubting;
use std::collections::VecDeque;
use std::rc::Rc;
use variant::{CheckedDesign, Variant};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct CheckLimits {
    /// Events of the run without a crash. A run that reaches the limit is taken as endless.
    pub events_max: u32,
    /// Events of the runs of all crash points, estimated before the first one.
    pub sweep_events_max: usize,
    /// Work of the whole check, in the units of [`super::Search::advance`].
    pub work_max: u64,
}

impl CheckLimits {
    /// Limits of the check that a run and a repair add to their result.
    pub(crate) const QUICK: CheckLimits = CheckLimits {
        events_max: limits::QUICK_CHECK_EVENTS,
        sweep_events_max: usize::MAX,
        work_max: limits::QUICK_CHECK_WORK,
    };

    /// Limits only the run without a crash.
    pub const fn events(events_max: u32) -> CheckLimits {
        CheckLimits {
            events_max,
            sweep_events_max: usize::MAX,
            work_max: u64::MAX,
        }
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CheckState {
    Running,
    Done,
    /// The run without a crash is endless, so it has no finite list of crash points. No crash was tried.
    Endless,
    /// The check needs more work than its limits allow.
    TooLarge,
}

/// The count of crash points that hold: "4 of 7 crash points hold".
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct PointCount {
    pub holding: usize,
    pub points: usize,
}

/// A check in progress or over.
pub struct DesignCheck {
    subject: CheckedDesign,
    limits: CheckLimits,
    state: CheckState,
    sweep: CrashSweep,
    is_swept: bool,
    /// Still to try.
    variants: VecDeque<Variant>,
    running: Option<(Variant, CrashSweep)>,
    /// The variants that were tried. `None`: it cannot be made, or its run has no end.
    tried: Vec<(Variant, Option<RunTally>)>,
    failures: Vec<DesignFailure>,
    /// Stops trying timings at the first broken promise. Set if the timings only confirm a design that holds.
    ends_at_breach: bool,
    /// True if the limit of work left planned timer phases untried.
    lacks_phases: bool,
    has_second_item: bool,
    /// `None` if doubts were not asked for.
    doubting: Option<Doubting>,
    /// Names of the rules of clients that the result rests on.
    client_rules: Vec<&'static str>,
    copy: Option<Box<CopyCheck>>,
    work: u64,
    /// The part of the work that the crash points took.
    sweep_work: u64,
}

impl DesignCheck {
    /// Begins the whole check of a design: its crash points, its assumptions and its doubts. `text` is that of the scenario.
    pub(crate) fn of(text: &str, scenario: &Rc<Scenario>, options: CheckOptions, limits: CheckLimits) -> DesignCheck {
        let options = CheckOptions {
            compares: true,
            ..options
        };
        let mut check = DesignCheck::with_options(scenario, options, limits).with_assumptions();
        if timing::can_matter(&Outline::new(text), &scenario.program) {
            check = check.confirmed_by(text, TimingPlan::coarse(limits::TIMING_WORK));
        }
        let mut doubting = Doubting::new(text);
        doubting.is_cut = check.sweep.comparison.is_none();
        check.subject.seeks_breach = true;
        check.client_rules = database_rules(text, scenario);
        check.doubting = Some(doubting);
        check.variants.extend(ClientRule::of(scenario).map(Variant::Client));
        check.variants.push_back(Variant::Doubts);
        if check.is_beyond_limits() {
            check.end_as(check.state);
        }
        check
    }

    /// True if the size of the run without a crash already rules out a sweep.
    fn is_beyond_limits(&self) -> bool {
        self.state == CheckState::TooLarge
            || self.state == CheckState::Endless && self.sweep.without == Verdict::Unknown
    }

    /// Runs the scenario without a crash; [`DesignCheck::advance`] tries the crashes. Of `faults`, crashes and pauses are left out.
    pub fn new(scenario: &Rc<Scenario>, faults: &[Fault], limits: CheckLimits) -> DesignCheck {
        DesignCheck::with_options(scenario, CheckOptions::crashes(faults), limits)
    }

    pub(crate) fn with_options(scenario: &Rc<Scenario>, options: CheckOptions, limits: CheckLimits) -> DesignCheck {
        let meter = WorkMeter::start();
        let sweep = CrashSweep::start(scenario, &options, limits.events_max);
        let state = match options.events_max {
            EventLimit::Fixed(_) => CheckState::Running,
            _ if sweep.is_endless => CheckState::Endless,
            _ if !sweep.is_within(limits.sweep_events_max) => CheckState::TooLarge,
            _ => CheckState::Running,
        };
        DesignCheck {
            subject: CheckedDesign::new(scenario, options, limits.events_max),
            limits,
            state,
            work: meter.spent(),
            sweep_work: 0,
            copy: None,
            sweep,
            is_swept: false,
            variants: VecDeque::new(),
            running: None,
            tried: Vec::new(),
            failures: Vec::new(),
            ends_at_breach: false,
            lacks_phases: false,
            has_second_item: false,
            doubting: None,
            client_rules: Vec::new(),
        }
    }

    /// Begins a sweep of the same design that tries only the first visit of each place.
    pub(super) fn of_first_visits(&self) -> DesignCheck {
        let options = CheckOptions {
            sampling: Some(Sampling::FirstVisits),
            compares: false,
            ..self.subject.options.clone()
        };
        let limits = CheckLimits {
            events_max: self.limits.events_max,
            ..CheckLimits::QUICK
        };
        DesignCheck::with_options(&self.subject.scenario, options, limits)
    }

    /// Also finds the features of other systems that the design relies on.
    pub fn with_assumptions(mut self) -> DesignCheck {
        let features = Assumption::all(&self.subject.scenario.program);
        self.variants.extend(features.into_iter().map(Variant::Without));
        self
    }

    /// Also tries these timings of the text, as long as no promise is broken.
    pub(crate) fn confirmed_by(mut self, text: &str, plan: TimingPlan) -> DesignCheck {
        self.ends_at_breach = true;
        self.with_timings(text, plan)
    }

    /// For a design that has held in all of them in an earlier check.
    pub(crate) fn without_timings(mut self) -> DesignCheck {
        self.variants.retain(|variant| !matches!(variant, Variant::Timings));
        self
    }

    fn with_timings(mut self, text: &str, plan: TimingPlan) -> DesignCheck {
        self.subject.timings = Some((text.into(), plan));
        self.variants.push_back(Variant::Timings);
        self
    }

    /// Also tries every crash point with other timings and with a second item. `text` is that of the scenario, and may be an edit of
    /// `original`. The original decides whether a second item can be made, so that an edit that fails with one is still tested with one.
    pub fn with_variations(self, text: &str, original: &str) -> DesignCheck {
        let plan = TimingPlan {
            moves_inputs: true,
            ..TimingPlan::coarse(limits::TIMING_WORK)
        };
        let mut check = self.with_timings(text, plan);
        let items = second_item::items(original, check.limits.events_max);
        if items == second_item::SecondItems::OneAndCopy {
            let text: Rc<str> = text.into();
            let gaps = std::iter::once(1).chain(timing::delays(&check.subject.scenario.program));
            check
                .variants
                .extend(gaps.map(|gap| Variant::SecondItem(Rc::clone(&text), gap)));
        }
        check.has_second_item = items != second_item::SecondItems::One;
        check
    }

    /// Also tries each kind of fault at each of its places: alone, and with the faults of the text.
    pub fn with_other_faults(mut self) -> DesignCheck {
        for filter in FaultFilter::all() {
            let alone = [false, true].into_iter();
            let needed = alone.filter(|alone| *alone || !self.subject.options.standing.is_empty());
            self.variants.extend(needed.map(|alone| Variant::Fault {
                filter: filter.clone(),
                alone,
            }));
        }
        self
    }

    /// In a long run, tries other faults, timings and items only at a sample of the places.
    pub(crate) fn with_sampled_variants(mut self) -> DesignCheck {
        self.subject.samples_variants = true;
        self
    }

    /// Tries other faults only at the first visit of each place.
    pub(crate) fn with_faults_tried_once(mut self) -> DesignCheck {
        self.subject.tries_faults_once = true;
        self
    }

    /// Also tries each crash and pause of the text, with its own duration, at the other crash points of its service.
    pub(crate) fn with_moved_faults(mut self) -> DesignCheck {
        let faults = self.subject.options.extra_run.clone().unwrap_or_default();
        for (index, fault) in faults
            .iter()
            .enumerate()
            .filter(|(_, fault)| fault.kind().is_replaced_in_sweeps())
        {
            let service = fault.process().map(|process| process.service);
            for swept in self
                .sweep
                .points
                .iter()
                .filter(|swept| Some(&swept.point.step.service) == service.as_ref())
            {
                let mut faults = faults.clone();
                faults[index] = fault.moved(&FaultLocation::Point(swept.point.clone()));
                faults.swap(0, index);
                self.variants.push_back(Variant::Moved(faults));
            }
        }
        self
    }

    /// Continues for about this much work, in the units of [`super::Search::advance`]. Returns true when the check is over.
    pub fn advance(&mut self, work: u64) -> bool {
        let slice = WorkMeter::start();
        while self.state == CheckState::Running
            && let Some(work) = slice.left_of(work)
        {
            let (meter, was_swept) = (WorkMeter::start(), self.is_swept);
            let is_on_copy = self.copy.is_some();
            match is_on_copy {
                true => self.advance_copy(work),
                false => self.step(work.min(self.work_left())),
            }
            self.work += meter.spent();
            if !was_swept {
                self.sweep_work += meter.spent();
            }
            if !is_on_copy {
                self.end_if_over();
            }
        }
        self.state != CheckState::Running
    }

    /// The trials of a large design get no more work than a quick check has, whatever the caller would allow.
    fn work_left(&self) -> u64 {
        let began = self.doubting.as_ref().and_then(|doubting| doubting.began);
        let of_trials = began.map_or(u64::MAX, |began| began + limits::QUICK_CHECK_WORK);
        self.limits.work_max.min(of_trials).saturating_sub(self.work)
    }

    fn end_if_over(&mut self) {
        if self.is_swept && self.running.is_none() {
            self.drop_needless_timings();
            if self.variants.is_empty() {
                return self.end_as(CheckState::Done);
            }
        }
        if self.work_left() == 0 {
            self.end_as(CheckState::TooLarge);
        }
    }

    /// Returns the check when it is over.
    pub fn finish(mut self) -> DesignCheck {
        while !self.advance(u64::MAX) {}
        self
    }

    /// Continues the sweep or that of a variant, or starts the next variant.
    fn step(&mut self, work: u64) {
        let sweep = match &mut self.running {
            Some((_, sweep)) => sweep,
            None if !self.is_swept => &mut self.sweep,
            None => return self.start_variant(work),
        };

        let is_over = sweep.advance(work);

        self.is_swept |= is_over;
        if let Some((variant, sweep)) = self.running.take_if(|_| is_over) {
            self.record(variant, Some(sweep.tally));
        }
    }

    fn start_variant(&mut self, work: u64) {
        let Some(variant) = self.variants.pop_front() else {
            return;
        };

        match variant {
            Variant::Timings => {
                let timings = self.subject.planned_timings().into_iter().rev();
                timings.for_each(|timing| self.variants.push_front(timing));
            }
            Variant::Client(rule) => {
                let scenario = &self.subject.scenario;
                let trace = run(&scenario.program, &scenario.bare_faults(), self.limits.events_max);
                let was_used = (rule.was_used)(scenario, &trace);
                self.client_rules.extend(was_used.then_some(rule.name));
            }
            Variant::Doubts => self.plan_doubts(),
            Variant::EveryFault => self.try_every_fault(work),
            Variant::Usage(point) => self.note_usage(point),
            _ => match self.subject.sweep_of(&variant) {
                Some(sweep) => self.running = Some((variant, sweep)),
                None => self.record(variant, None),
            },
        }
    }

    fn record(&mut self, variant: Variant, tally: Option<RunTally>) {
        self.failures.extend(variant.failures(tally.as_ref()));
        if let Some(tally) = &tally {
            self.note_doubt(&variant, tally);
        }
        self.tried.push((variant, tally));
    }

    fn drop_needless_timings(&mut self) {
        let Some((_, plan)) = &self.subject.timings else { return };
        let is_decided = |verdict: Verdict| verdict < Verdict::Unknown;
        let is_broken = |failure: &DesignFailure| failure.verdict.kind().is_some();
        let is_failing = is_decided(self.verdict()) || self.sweep.short.is_some();
        if self.ends_at_breach && (is_failing || self.failures.iter().any(is_broken)) {
            self.variants
                .retain(|variant| !matches!(variant, Variant::Timings | Variant::Timing(..)));
        } else if self.work >= plan.work_max + self.sweep_work {
            let (count, may_skip) = (self.variants.len(), |timing: &Timing| plan.may_skip(*timing));
            self.variants
                .retain(|variant| !matches!(variant, Variant::Timing(timing, _) if may_skip(timing)));
            self.lacks_phases |= self.variants.len() < count;
        }
    }
}
