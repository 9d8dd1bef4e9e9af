//! The variants of a design that a check can sweep beside the design itself, and their failures.

use super::client_rules::ClientRule;
use super::trials::Trial;
use super::{Assumption, second_item};
use crate::base::value::Millis;
use crate::engine::simulation::{end_of, run};
use crate::judge::verdict::{Verdict, judge};
use crate::search::crash_sweep::RunTally;
use crate::search::{CheckOptions, CrashSweep, EventLimit, FaultFilter, RunFaults, Sampling, Timing, TimingPlan};

use crate::language::{self, outline::Outline};
use crate::model::program::{Fault, FindingKind, Promise, PromiseKind, Relation, RowSet, Scenario};
use std::rc::Rc;

/// The conditions under which a design fails.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Circumstance {
    /// Timers and inputs are shifted against each other.
    OtherTiming,
    SecondItem,
    /// One fault of a kind; unless `alone`, together with the faults of the text. Here every dead letter counts as a failure.
    Fault {
        filter: FaultFilter,
        alone: bool,
    },
}

impl Circumstance {
    pub fn filter(&self) -> Option<&FaultFilter> {
        match self {
            Circumstance::Fault { filter, .. } => Some(filter),
            Circumstance::OtherTiming | Circumstance::SecondItem => None,
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct DesignFailure {
    pub circumstance: Circumstance,
    /// A broken promise; in a variation also *unknown*.
    pub verdict: Verdict,
    /// `None`: it fails without an added fault.
    pub fault: Option<Fault>,
}

impl DesignFailure {
    /// True if an item only waits for a process that never restarts. The crash sweep decides whether a restart would recover it.
    pub fn is_waiting(&self) -> bool {
        use FindingKind::{Duplicate, OutOfOrder, Phantom};
        let is_final = matches!(self.verdict.kind(), Some(Phantom | Duplicate | OutOfOrder));
        !is_final && matches!(self.fault, Some(Fault::Crash(_, None)))
    }
}

pub(super) enum Variant {
    /// Placeholder for the timings. They are planned late, because planning needs runs.
    Timings,
    /// A timing and its edited text.
    Timing(Timing, String),
    /// The text, and the time from its first item to the second.
    SecondItem(Rc<str>, Millis),
    /// See [`Circumstance::Fault`].
    Fault {
        filter: FaultFilter,
        alone: bool,
    },
    /// The faults of the text, of which the first is at another place.
    Moved(Vec<Fault>),
    Without(Assumption),
    Client(&'static ClientRule),
    /// Placeholder for the next two. They are planned only for a design that holds.
    Doubts,
    /// The run with the crash at this point, to see which promises it uses.
    Usage(usize),
    Trial(Box<Trial>),
    /// Comes last, and stays until all its sweeps are over.
    EveryFault,
}

impl Variant {
    /// The text that must be read for it; may be empty.
    pub fn text(&self) -> &str {
        match self {
            Variant::Timing(_, text) => text,
            Variant::SecondItem(text, _) => text,
            Variant::Trial(trial) => &trial.text,
            _ => "",
        }
    }

    /// `tally` is `None` for a variant that cannot be made, or whose run has no end.
    pub fn failures(&self, tally: Option<&RunTally>) -> Vec<DesignFailure> {
        let circumstance = match self {
            Variant::Timing(..) => Circumstance::OtherTiming,
            Variant::SecondItem(..) => Circumstance::SecondItem,
            Variant::Fault { filter, alone } => Circumstance::Fault {
                filter: filter.clone(),
                alone: *alone,
            },
            Variant::Moved(faults) => match faults.first().and_then(FaultFilter::of) {
                Some(filter) => Circumstance::Fault {
                    filter,
                    alone: faults.len() == 1,
                },
                None => return Vec::new(),
            },
            _ => return Vec::new(),
        };
        let unknown = [(Verdict::Unknown, RunFaults::Own)];
        let failing = tally.map_or(&unknown[..], |tally| &tally.failing).iter();
        let counts = |verdict: Verdict| {
            verdict.kind().is_some() || verdict == Verdict::Unknown && circumstance.filter().is_none()
        };
        let failure = |(verdict, faults): &(Verdict, RunFaults)| DesignFailure {
            circumstance: circumstance.clone(),
            verdict: *verdict,
            fault: match faults {
                _ if let Variant::Moved(faults) = self => faults.first().cloned(),
                RunFaults::Added(added) => added.first().cloned(),
                RunFaults::Own => None,
            },
        };
        failing.filter(|(verdict, _)| counts(*verdict)).map(failure).collect()
    }
}

/// The design that a check is about.
pub(super) struct CheckedDesign {
    pub scenario: Rc<Scenario>,
    pub options: CheckOptions,
    /// Limit of events in a run without an added fault.
    events_max: u32,
    /// The text of the design, and the plan for other timings.
    pub timings: Option<(Rc<str>, TimingPlan)>,
    /// The variants are tried for doubts: by single crashes, and only a breach or a difference counts.
    pub seeks_breach: bool,
    /// Other faults, timings and items are tried at a sample of the places.
    pub samples_variants: bool,
    /// Other faults are tried only at the first visit of each place.
    pub tries_faults_once: bool,
}

impl CheckedDesign {
    pub fn new(scenario: &Rc<Scenario>, options: CheckOptions, events_max: u32) -> CheckedDesign {
        CheckedDesign {
            scenario: Rc::clone(scenario),
            options,
            events_max,
            timings: None,
            seeks_breach: false,
            samples_variants: false,
            tries_faults_once: false,
        }
    }

    /// Returns the planned timings, except those that give the original text or a duplicate.
    pub fn planned_timings(&self) -> Vec<Variant> {
        let Some((text, plan)) = &self.timings else {
            return Vec::new();
        };
        let outline = Outline::new(text);
        let mut run_of = |timing: Timing| {
            let (scenario, options) = match timing.is_longer {
                true => self.in_timing(&timing.applied(&outline, &plan.horizon))?,
                false => ((*self.scenario).clone(), self.options.clone()),
            };
            // Keep pauses: the plan treats them as waits.
            let is_crash = |fault: &Fault| matches!(fault, Fault::Crash(..));
            let mut faults = options.extra_run.unwrap_or(options.standing);
            faults.retain(|fault| !is_crash(fault));
            Some(run(&scenario.program, &faults, self.events_max))
        };
        let mut variants: Vec<Variant> = Vec::new();
        for timing in plan.timings(&outline, &self.scenario.program, &mut run_of) {
            let changed = timing.applied(&outline, &plan.horizon);
            if changed != **text && variants.iter().all(|known| known.text() != changed) {
                variants.push(Variant::Timing(timing, changed));
            }
        }
        variants
    }

    /// Parses the text of a timing. The timing may have moved the original faults, and appends its restarts after them.
    fn in_timing(&self, text: &str) -> Option<(Scenario, CheckOptions)> {
        let scenario = language::parse_if_valid(text)?;
        let written = self
            .timings
            .as_ref()
            .map_or_else(Vec::new, |(text, _)| language::edit::fault_lines(text));
        let moved = |faults: &Vec<Fault>| {
            let moved = faults.iter().map(|fault| {
                let index = written.iter().position(|line| line.fault == *fault);
                index
                    .and_then(|index| scenario.faults.get(index))
                    .map_or(fault, |line| &line.fault)
            });
            let added = scenario.faults.iter().skip(written.len()).map(|line| &line.fault);
            moved.chain(added).cloned().collect()
        };
        let mut options = CheckOptions {
            standing: moved(&self.options.standing),
            extra_run: self.options.extra_run.as_ref().map(moved),
            ..self.options.clone()
        };
        // Size limits assume the original `until`, and faults assume the original timing. So tolerate growth and missed faults.
        options.tolerance.findings.push(FindingKind::Growth);
        options.tolerance.missed_faults = true;
        Some((scenario, options))
    }

    /// Parses an edited text, which is swept under its own faults.
    fn for_breach(&self, text: &str) -> Option<(Scenario, CheckOptions)> {
        let mut scenario = crate::judge::load::read(text).ok()?;
        let faults = scenario.bare_faults();
        // During an outage, a crash is named by a visit that skipped retries would not count.
        if faults.iter().all(|fault| matches!(fault, Fault::Crash(..))) {
            Rc::make_mut(&mut Rc::make_mut(&mut scenario.program).settings).is_abridged = true;
        }
        let mut options = CheckOptions::with_foreign_faults(&faults);
        options.events_max = EventLimit::Short;
        options.tolerance.findings = [&self.options.tolerance.findings[..], &[FindingKind::Growth]].concat();
        options.tolerance.later_changes = true;
        Some((scenario, options))
    }

    /// The totals that the design passes only because its run ends at this later time.
    fn totals_passed_by(&self, until: Option<Millis>) -> Vec<usize> {
        let mut longer = Scenario::clone(&self.scenario);
        let totals = (0..longer.promises.len())
            .filter(|index| matches!(longer.promises[*index].kind, PromiseKind::Value { .. }));
        let mut totals = Vec::from_iter(totals);
        if totals.is_empty() || until == longer.program.until {
            return Vec::new();
        }
        Rc::make_mut(&mut longer.program).until = until;
        let findings = judge(
            &longer,
            &end_of(&longer.program, &self.options.standing, self.events_max).0,
        );
        totals.retain(|total| findings.iter().any(|finding| finding.promise == *total));
        totals
    }

    /// `None` if the variant cannot be made, or its run has no end.
    pub fn sweep_of(&self, variant: &Variant) -> Option<CrashSweep> {
        let short = || CheckOptions {
            extra_run: None,
            events_max: EventLimit::Short,
            compares: false,
            ..self.options.clone()
        };
        let (scenario, mut options) = match variant {
            Variant::Timings | Variant::Client(_) | Variant::Doubts | Variant::Usage(_) | Variant::EveryFault => {
                return None;
            }
            Variant::Timing(_, text) if self.seeks_breach => {
                let (scenario, mut options) = self.for_breach(text)?;
                options.tolerance.promises = self.totals_passed_by(scenario.program.until);
                (scenario, options)
            }
            Variant::Trial(trial) => {
                let (scenario, mut options) = self.for_breach(&trial.text)?;
                if trial.counts_growth {
                    options.tolerance.findings.clone_from(&self.options.tolerance.findings);
                }
                options.compares = trial.compares;
                (trial.with_rule(scenario), options)
            }
            Variant::Timing(_, text) => self.in_timing(text)?,
            Variant::SecondItem(text, gap) => (second_item::added(text, *gap)?, short()),
            Variant::Moved(faults) => {
                let mut options = short();
                (options.standing, options.faults_max) = (faults.clone(), 0);
                ((*self.scenario).clone(), options)
            }
            Variant::Without(feature) => (feature.removed(&self.scenario), short()),
            Variant::Fault { filter, alone } => {
                let mut options = short();
                options.filters = vec![filter.clone()];
                options.standing.retain(|_| !alone);
                // Only a breach counts here, and what comes after `until` can only make a run unknown.
                options.tolerance.later_changes = true;
                (without_dead_letters(&self.scenario), options)
            }
        };
        let may_be_sampled = matches!(
            variant,
            Variant::Timing(..) | Variant::SecondItem(..) | Variant::Fault { .. }
        );
        if self.tries_faults_once && matches!(variant, Variant::Fault { .. }) {
            options.sampling = Some(Sampling::FirstVisits);
        } else if self.samples_variants && may_be_sampled {
            options.sampling = Some(Sampling::Rounds);
        }
        // A second item may double the run.
        let (scenario, events_max) = (Rc::new(scenario), self.events_max.saturating_mul(2));
        let sweep = CrashSweep::start(&scenario, &options, events_max);
        (!sweep.is_endless).then_some(sweep)
    }
}

/// Adds the promise that no queue has dead letters.
fn without_dead_letters(scenario: &Scenario) -> Scenario {
    let queues = (0..).zip(&scenario.program.queues);
    let queues = queues.filter(|(_, queue)| queue.has_dead_letter_queue());
    let mut scenario = scenario.clone();
    scenario.promises.extend(queues.map(|(queue, _)| Promise {
        condition: "".into(),
        line: 0,
        kind: PromiseKind::No(RowSet {
            relation: Relation::Dead(queue),
            filter: None,
        }),
        unless: Vec::new(),
        sentences: Vec::new(),
    }));
    scenario
}
