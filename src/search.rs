//! Checks a design by runs with faults. The tests are in `tests/search`.
//!
//! | to change | code, in `src/search` |
//! |---|---|
//! | whether a design holds | `design_check.rs` |
//! | which faults are tried, and for how long | `design_check/fault_plan.rs`, `design_check/fault_lengths.rs` |
//! | a doubt | `comparison.rs`, `design_check/trials.rs`, `spellings.rs` |
//!
//! [`Search`] finds the smallest combination of faults that breaks a promise: it tries each single fault, then all pairs, and so on.
//!
//! An answer covers every combination of the chosen kinds up to its size, at every place where such a fault can strike in a run with
//! the others. A search can be paused and continued at any time.

use crate::base::meter::WorkMeter;
use crate::engine::simulation::trace::Ended;
use crate::engine::simulation::{ExplorationControl, ExplorationPlan, ExploredSet, Explorer, World};
use crate::judge::verdict::{Breach, Finding, OtherRuns, Tolerance, Verdict, conclude};
use crate::model::program::{Fault, FaultLocation, FindingKind, Point, Promise, PromiseScope, Relation, Scenario};
use std::collections::BTreeSet;
use std::ops::Range;
use std::rc::Rc;

mod comparison;
mod copy_source;
mod crash_harm;
mod crash_sweep;
pub(crate) mod deciding_defaults;
mod design_check;
mod doubt;
mod doubt_kind;
mod event_limit;
mod failed_trials;
mod invalid_json;
mod kept_checks;
mod kinds;
mod sample;
mod short_sweep;
mod small_copy;
mod spellings;
mod staged_check;
mod timing;
mod trial_failure;
mod undone_effects;
mod ways_to_fail;

use comparison::OutcomePrint;
pub(crate) use comparison::{Change, Comparison, Difference, EditedEnd, compare_edited};
pub(crate) use crash_harm::CrashHarm;
pub use crash_sweep::{CheckOptions, CrashSweep, SweptPoint, kept_in_sweeps};
pub(crate) use crash_sweep::{EventLimit, RunFaults};
pub(crate) use design_check::Unfinished;
pub use design_check::{Assumption, CheckLimits, CheckState, Circumstance, DesignCheck, DesignFailure, PointCount};
pub(crate) use design_check::{CrashOutcomes, DesignResult, causes, compared_faults, database_assumptions};
pub(crate) use doubt::Doubt;
pub use doubt_kind::DoubtKind;
pub(crate) use event_limit::SweepObstacle;
pub(crate) use event_limit::events_in_sweep;
pub(crate) use failed_trials::{failed_trial, reservation, with_trials, written_failure};
pub(crate) use kept_checks::KeptChecks;
pub(crate) use kinds::FaultKinds;
pub use kinds::UnknownFaultKind;
pub(crate) use sample::Sampling;
pub(crate) use short_sweep::ShortSweep;
pub(crate) use short_sweep::is_slow_to_sweep;
pub(crate) use small_copy::SmallCopy;
pub(crate) use spellings::{misleading_spellings, spelling_notes};
pub(crate) use staged_check::{CheckStage, StagedCheck};
pub(crate) use timing::{Horizon, Timer, Timing, TimingPlan, timers};
pub(crate) use trial_failure::TrialFailure;
pub(crate) use ways_to_fail::{WayToFail, WaysToFail};

pub use crate::engine::simulation::{FaultFilter, KEPT_MAX, Reordering};

/// Returns the limit of events in a run with an added fault, given the events of the run without it. A fault may make a run longer, but
/// not many times as long.
pub fn events_with_fault(events: u32) -> u32 {
    events.saturating_mul(4).saturating_add(10_000)
}

/// Largest combination, in faults.
pub const FAULTS_MAX: usize = crate::base::limits::SEARCH_FAULTS;

#[derive(Clone, Debug)]
pub struct SearchQuery {
    /// Faults to combine.
    pub filters: Vec<FaultFilter>,
    /// Only faults at these locations; `None`: everywhere.
    pub among: Option<Rc<BTreeSet<FaultLocation>>>,
    /// Smallest combination to try.
    pub faults_min: usize,
    /// Largest combination to try, up to [`FAULTS_MAX`].
    pub faults_max: usize,
    /// Faults of every run, in addition to the combination.
    pub standing: Vec<Fault>,
    /// Also tries every order of simultaneous events. Ignored with [`whole`](SearchQuery::whole).
    pub orders: bool,
    /// Limit of events in one run.
    pub events_max: u32,
    /// Tries every combination; otherwise the search ends with the first that breaks a promise.
    pub whole: bool,
}

/// A combination of faults and its result.
#[derive(Clone, Debug, PartialEq)]
pub struct TriedSet {
    /// In the order in which they strike.
    pub faults: Vec<Fault>,
    /// Simultaneous events that had another order than usual ([`SearchQuery::orders`]).
    pub order: Vec<Reordering>,
    pub verdict: Verdict,
    /// The worst finding, if a promise is broken.
    pub worst: Option<Rc<Finding>>,
}

impl SearchQuery {
    /// Every single fault.
    pub fn singles(filters: Vec<FaultFilter>, events_max: u32) -> SearchQuery {
        SearchQuery {
            filters,
            among: None,
            faults_min: 1,
            faults_max: 1,
            standing: Vec::new(),
            orders: false,
            events_max,
            whole: true,
        }
    }

    /// The smallest combination of up to `faults_max` faults that breaks a promise. Of `faults`, crashes and pauses are left out.
    pub(crate) fn smallest(
        filters: Vec<FaultFilter>,
        faults_max: usize,
        faults: &[Fault],
        events_max: u32,
    ) -> SearchQuery {
        SearchQuery {
            faults_min: 0,
            faults_max,
            standing: kept_in_sweeps(faults),
            whole: false,
            ..SearchQuery::singles(filters, events_max)
        }
    }
}

impl TriedSet {
    /// Returns the faults and the shortest delays that reproduce the order of simultaneous events in a normal run. Delays can reorder
    /// requests only.
    pub fn faults_in_order(&self) -> Vec<Fault> {
        let delays = self.order.iter().flat_map(|swap| &swap.delays);
        self.faults.iter().chain(delays).cloned().collect()
    }

    /// Returns the kind of the worst finding.
    pub fn kind(&self) -> Option<FindingKind> {
        self.verdict.kind()
    }
}

/// Progress of a search.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SearchProgress {
    /// Size of the combinations being tried.
    pub faults: usize,
    /// Combinations of the previous size that have been extended by every possible fault.
    pub done: u64,
    /// All combinations of the previous size.
    pub of: u64,
    /// Combinations tried so far, of any size, including the empty one. A combination counts once for each order of simultaneous
    /// events that was run to its end or to a visited state.
    pub sets: u64,
    /// Runs that were simulated to their end.
    pub runs: u64,
    /// Runs that reached a visited state, so that their end was known.
    pub recognised: u64,
    /// Combinations that break a promise.
    pub broken: u64,
    /// Combinations whose verdict is unknown.
    pub cut: u64,
}

/// Stage of a search that runs beside the page.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum SearchStage {
    /// There was no update yet.
    Starting,
    Running,
    Paused,
    Answered,
    Cancelled,
    /// Ended by a change of the text.
    Edited,
    Failed(String),
}

impl SearchStage {
    pub fn is_over(&self) -> bool {
        !matches!(self, SearchStage::Starting | SearchStage::Running | SearchStage::Paused)
    }
}

/// Result of a search. `up_to` is the size up to which every combination has been tried.
#[derive(Clone, Debug, PartialEq)]
pub enum SearchAnswer {
    /// This combination breaks a promise, and no smaller one does. It may be empty.
    Broken(TriedSet),
    /// No combination breaks a promise.
    None { up_to: usize },
    /// Some combinations break a promise ([`SearchQuery::whole`]).
    Tried { up_to: usize },
    /// The memory for visited states is full ([`KEPT_MAX`]).
    Full { up_to: usize },
}

/// A search that can be continued step by step.
pub struct Search {
    scenario: Rc<Scenario>,
    query: SearchQuery,
    /// Tries the combinations of one size.
    explorer: Explorer<JudgedEnd>,
    progress: SearchProgress,
    /// Progress at the end of the previous size.
    previous: SearchProgress,

    work: u64,
    smallest: Option<TriedSet>,
    worst: Verdict,
    strikes: OtherRuns,
    tolerance: Tolerance,
    comparison: Option<Rc<Comparison>>,
    /// The single faults whose runs break no promise, and may end otherwise than the run without them.
    suspects: Vec<(Fault, OutcomePrint)>,
    /// The single crashes that break a promise. `None`: they are not kept.
    breaches: Option<Vec<(Point, Rc<[Breach]>)>>,
}

#[derive(Clone)]
struct JudgedEnd {
    verdict: Verdict,
    worst: Option<Rc<Finding>>,
    /// See [`Comparison::other_outcome`].
    other_outcome: Option<OutcomePrint>,
    breaches: Option<Rc<[Breach]>>,
}

impl Search {
    pub fn new(scenario: Rc<Scenario>, query: SearchQuery) -> Search {
        let explorer = explorer(&scenario, &query);
        Search {
            progress: SearchProgress {
                faults: query.faults_min,
                of: 1,
                ..SearchProgress::default()
            },
            scenario,
            query,
            explorer,
            previous: SearchProgress::default(),
            work: 0,
            smallest: None,
            worst: Verdict::Healthy,
            strikes: OtherRuns::default(),
            tolerance: Tolerance::default(),
            comparison: None,
            suspects: Vec::new(),
            breaches: None,
        }
    }

    /// Makes it the search of a sweep.
    fn with_options(self, options: &CheckOptions, comparison: Option<Rc<Comparison>>) -> Search {
        Search {
            tolerance: options.tolerance.clone(),
            breaches: (options.compares || options.faults_max == 1).then(Vec::new),
            comparison,
            ..self
        }
    }

    /// Returns the part of this search whose first fault is chosen within these events of the run, so that threads can share the work.
    pub fn first_fault_within(mut self, events: Range<u32>) -> Search {
        self.explorer.limit_first_fault(events);
        self
    }

    pub fn progress(&self) -> SearchProgress {
        self.progress
    }

    /// Returns the worst verdict so far. A whole search is healthy only if every combination is.
    pub fn verdict(&self) -> Verdict {
        match self.explorer.is_full() {
            true => self.worst.min(Verdict::Unknown),
            false => self.worst,
        }
    }

    /// Continues for about this amount of work (an event is about ten units) and calls `each` for every combination tried, the empty
    /// one first. Returns the answer once there is one, and the same answer if called again.
    pub fn advance(&mut self, work: u64, each: &mut dyn FnMut(&TriedSet)) -> Option<SearchAnswer> {
        if let Some(answer) = self.early_answer() {
            return Some(answer);
        }
        let mut remaining = work;
        loop {
            let meter = WorkMeter::start();
            let all_tried = self.explore(remaining, each);
            self.work += meter.spent();
            remaining = remaining.saturating_sub(meter.spent());
            if let Some(answer) = self.early_answer() {
                return Some(answer);
            }
            if !all_tried {
                return None;
            }
            if self.progress.faults >= self.query.faults_max {
                return Some(self.final_answer());
            }
            self.add_fault();
            if remaining == 0 {
                return None;
            }
        }
    }

    /// Returns the answer if the search ends before every combination has been tried.
    fn early_answer(&self) -> Option<SearchAnswer> {
        let broken = self.smallest.clone().filter(|_| !self.query.whole);
        let full = self.explorer.is_full().then_some(SearchAnswer::Full {
            up_to: self.progress.faults.saturating_sub(1),
        });
        broken.map(SearchAnswer::Broken).or(full)
    }

    fn final_answer(&self) -> SearchAnswer {
        let up_to = self.query.faults_max;
        match self.smallest {
            Some(_) => SearchAnswer::Tried { up_to },
            None => SearchAnswer::None { up_to },
        }
    }

    /// Returns true if all combinations of this size have been tried.
    fn explore(&mut self, work: u64, each: &mut dyn FnMut(&TriedSet)) -> bool {
        let (scenario, standing, strikes) = (&self.scenario, &self.query.standing, &self.strikes);
        let keeps_breaches = self.breaches.is_some();
        let mut judge = |world: &World, ended: Ended| {
            let conclusion = conclude(scenario, standing, world, ended, strikes, &self.tolerance);
            let may_pass = matches!(conclusion.verdict, Verdict::Healthy | Verdict::NothingPromised);
            let comparison = self.comparison.as_ref().filter(|_| may_pass);
            JudgedEnd {
                verdict: conclusion.verdict,
                breaches: (keeps_breaches && !conclusion.findings.is_empty())
                    .then(|| Breach::all(scenario, &conclusion.findings)),
                worst: conclusion.findings.into_iter().next().map(Rc::new),
                other_outcome: comparison.and_then(|comparison| comparison.other_outcome(world)),
            }
        };
        let (whole, progress, smallest) = (self.query.whole, &mut self.progress, &mut self.smallest);
        let (worst, suspects, breaches) = (&mut self.worst, &mut self.suspects, &mut self.breaches);
        let mut report = |explored: &ExploredSet<JudgedEnd>| {
            let end = &explored.result;
            if let [crash @ Fault::Crash(point, _)] = &*explored.faults {
                suspects.extend(end.other_outcome.map(|outcome| (crash.clone(), outcome)));
                if let Some((kept, own)) = breaches.as_mut().zip(end.breaches.clone()) {
                    kept.push((point.clone(), own));
                }
            }
            let tried = TriedSet {
                faults: explored.faults.clone(),
                order: explored.order.clone(),
                verdict: end.verdict,
                worst: end.worst.clone(),
            };
            *worst = (*worst).min(tried.verdict);
            let broken = tried.kind().is_some();
            progress.broken += u64::from(broken);
            progress.cut += u64::from(tried.verdict == Verdict::Unknown);
            each(&tried);
            if broken && smallest.is_none() {
                *smallest = Some(tried);
            }
            if broken && !whole {
                ExplorationControl::Yes
            } else {
                ExplorationControl::No
            }
        };
        let all_tried = self.explorer.advance(work, &mut judge, &mut report);
        self.update_progress(all_tried);
        all_tried
    }

    fn update_progress(&mut self, all_tried: bool) {
        let (counts, previous) = (self.explorer.counts(), self.previous);
        let progress = &mut self.progress;
        progress.runs = previous.runs + counts.runs;
        progress.recognised = previous.recognised + counts.recognised;
        progress.sets = progress.runs + progress.recognised;
        progress.done = counts.expanded;
        // With several orders a combination is extended more than once.
        progress.of = progress.of.max(counts.expanded);
        if all_tried {
            // Combinations after a visited state are not counted one by one.
            progress.done = progress.of;
        }
    }

    fn add_fault(&mut self) {
        // Each combination of the previous size is extended by one fault.
        self.progress.of = self.progress.sets - self.previous.sets;
        self.progress.done = 0;
        self.previous = self.progress;
        self.progress.faults += 1;
        self.explorer.begin_anew(self.progress.faults);
    }
}

/// Begins with the empty combination.
fn explorer(scenario: &Scenario, query: &SearchQuery) -> Explorer<JudgedEnd> {
    let plan = ExplorationPlan {
        filters: query.filters.clone(),
        among: query.among.clone(),
        faults: query.faults_min,
        standing: query.standing.clone(),
        events_max: query.events_max,
        compared: compared(scenario),
        orders: query.orders && !query.whole,
        reduce: true,
        recognise: true,
    };
    Explorer::new(&scenario.program, plan)
}

/// Returns the relations whose facts each promise compares, for [`ExplorationPlan::compared`].
pub fn compared(scenario: &Scenario) -> Vec<Vec<Relation>> {
    let relations = |promise: &Promise| match promise.scope() {
        PromiseScope::Pairs { effect, cause, .. } => vec![effect.relation, cause.relation],
        PromiseScope::History(set) => vec![set.relation],
        // These depend on the state at the end, not on the order of facts.
        PromiseScope::End(_) | PromiseScope::Query { .. } | PromiseScope::Ends { .. } => Vec::new(),
    };
    scenario.promises.iter().map(relations).collect()
}
