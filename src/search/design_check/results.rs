//! The results of a check, complete or so far.

use super::variant::Variant;
use super::{Assumption, CheckState, DesignCheck, DesignFailure, PointCount};
use crate::base::limits::SAMPLED_POINTS;
use crate::base::translated::Translated;
use crate::base::value::Name;
use crate::judge::verdict::Verdict;
use crate::language::outline::Outline;
use crate::model::program::{Fault, Scenario};
use crate::search::crash_sweep::RunTally;
use crate::search::{CrashHarm, CrashSweep, RunFaults, SweptPoint, Timer, Timing, WayToFail};

impl DesignCheck {
    pub fn state(&self) -> CheckState {
        self.state
    }

    /// The scenario, and the faults of every run.
    pub(crate) fn design(&self) -> (&Scenario, &[Fault]) {
        (&self.subject.scenario, &self.subject.options.standing)
    }

    /// Work so far, in the units of [`DesignCheck::advance`].
    pub fn work_done(&self) -> u64 {
        self.work
    }

    /// The sweep, once every crash point has been tried.
    pub fn sweep(&self) -> Option<&CrashSweep> {
        self.is_swept.then_some(&self.sweep)
    }

    /// The same, and also a sweep without an end whose run without a crash has broken a promise.
    pub(crate) fn decided_sweep(&self) -> Option<&CrashSweep> {
        let is_broken = self.state == CheckState::Endless && self.sweep.without.kind().is_some();
        (self.is_swept || is_broken).then_some(&self.sweep)
    }

    pub fn into_sweep(self) -> Option<CrashSweep> {
        self.to_sweep()
    }

    /// The finished sweep, with the doubts so far.
    pub(crate) fn to_sweep(&self) -> Option<CrashSweep> {
        let mut sweep = self.sweep()?.results();
        let result = self.result();
        sweep.proves_little = result.owes_nothing || result.unfinished.is_some();
        sweep.conditions = Translated::new(|language| result.conditions_beside_doubts(language).join(" "));
        sweep.doubts = result.doubts;
        Some(sweep)
    }

    /// The harm that crashes have done so far.
    pub(crate) fn harm(&self) -> Option<CrashHarm> {
        CrashHarm::of(&self.sweep, &self.subject.scenario)
    }

    /// The sweep as far as it has got.
    pub fn partial_sweep(&self) -> &CrashSweep {
        &self.sweep
    }

    /// The runs in the timing of the text, so far.
    pub(crate) fn tally(&self) -> &RunTally {
        &self.sweep.tally
    }

    /// The count of crash points that hold, once all have been tried.
    pub fn count(&self) -> Option<PointCount> {
        let (holding, points) = self.sweep()?.holding();
        Some(PointCount { holding, points })
    }

    /// The worst verdict of the runs in the timing of the text; at best *unknown* until all have been tried.
    pub fn verdict(&self) -> Verdict {
        let tally = self.tally();
        let failing = tally.failing.iter().map(|(verdict, _)| *verdict);
        let is_open = !self.is_swept || tally.is_cut;
        failing
            .chain(is_open.then_some(Verdict::Unknown))
            .chain(self.owes_nothing().then_some(Verdict::NothingPromised))
            .min()
            .unwrap_or(Verdict::Healthy)
    }

    /// True if the faults of the text leave no run of the sweep anything to promise.
    pub(super) fn owes_nothing(&self) -> bool {
        self.doubting.as_ref().is_some_and(|doubting| !doubting.is_owing) && self.has_tried_usage()
    }

    /// The verdict with the faults of the text, if that run was asked for and is not healthy.
    pub(crate) fn own_failure(&self) -> Option<Verdict> {
        let mut failing = self.tally().failing.iter();
        failing.find_map(|(verdict, faults)| (*faults == RunFaults::Own).then_some(*verdict))
    }

    /// True if the check is done and every crash point holds, also in the variations that it was asked to try.
    pub fn holds(&self) -> bool {
        let is_of_faults = |failure: &DesignFailure| failure.circumstance.filter().is_some();
        self.state == CheckState::Done && self.verdict().is_healthy() && self.failures.iter().all(is_of_faults)
    }

    /// The first of the worst crash points, if any breaks a promise.
    pub fn worst_point(&self) -> Option<&SweptPoint> {
        self.sweep.worst_point()
    }

    /// The first failure of each verdict in each variation and under each other kind of fault.
    pub fn failures(&self) -> &[DesignFailure] {
        &self.failures
    }

    /// True if the design fails in this way with another timing or a second item.
    pub(crate) fn fails_in_variation(&self, way: &WayToFail) -> bool {
        self.tried.iter().any(|(variant, tally)| {
            matches!(variant, Variant::Timing(..) | Variant::SecondItem(..))
                && tally.as_ref().is_some_and(|tally| tally.ways.contains(way))
        })
    }

    /// The verdict under each single fault, without the faults of the text ([`DesignCheck::with_other_faults`]).
    pub(crate) fn by_fault(&self) -> impl Iterator<Item = &(Fault, Verdict)> {
        let is_single = |(variant, _): &&(Variant, _)| matches!(variant, Variant::Fault { alone: true, .. });
        let tallies = self.tried.iter().filter(is_single).flat_map(|(_, tally)| tally);
        tallies.flat_map(|tally| &tally.by_fault)
    }

    /// The timings that were tried, that of the text first. `None`: its run has no end.
    fn timings(&self) -> impl Iterator<Item = (Timing, Option<&RunTally>)> {
        let others = self.tried.iter().filter_map(|(variant, tally)| match variant {
            Variant::Timing(timing, _) => Some((*timing, tally.as_ref())),
            _ => None,
        });
        std::iter::once((Timing::default(), Some(self.tally()))).chain(others)
    }

    /// The first of the worst runs of all timings, unless all are healthy. A longer run overrides an *unknown* caused by `until`.
    pub(crate) fn worst_run(&self) -> Option<(Verdict, Timing, RunFaults)> {
        let is_continued = self.timings().any(|(timing, _)| timing == Timing::LONGER);
        let runs = self.timings().flat_map(|(timing, tally)| {
            let open = tally
                .is_none_or(|tally| tally.is_cut)
                .then_some((Verdict::Unknown, RunFaults::Added(Vec::new())));
            let failing = tally.into_iter().flat_map(|tally| &tally.failing).cloned().chain(open);
            failing.map(move |(verdict, faults)| (verdict, timing, faults))
        });
        let counted =
            runs.filter(|(verdict, timing, _)| *verdict != Verdict::Unknown || timing.is_longer || !is_continued);
        counted.min_by_key(|(verdict, ..)| *verdict)
    }

    /// True if the fault struck in a run without an added fault.
    pub(crate) fn has_struck(&self, fault: &Fault) -> bool {
        let mut tallies = self.timings().filter_map(|(_, tally)| tally);
        tallies.any(|tally| tally.struck.contains(fault))
    }

    /// True if every planned timing was swept at all of its crash points, and no run has failed.
    pub(crate) fn has_held_in_all_timings(&self) -> bool {
        let is_complete = self.subject.timings.is_some() && self.state == CheckState::Done && !self.lacks_phases;
        is_complete
            && self.sweep.points.len() <= SAMPLED_POINTS
            && self
                .timings()
                .all(|(_, tally)| tally.is_some_and(|tally| tally.failing.is_empty()))
    }

    /// True if the limit of work left phases untried.
    pub(crate) fn lacks_phases(&self) -> bool {
        self.lacks_phases
    }

    /// The conditions of the result: features of other systems without which more crash points break a promise
    /// ([`DesignCheck::with_assumptions`]), a timing that it relies on, and faults that do not happen in this design.
    pub fn assumptions(&self) -> Vec<Assumption> {
        let features = self.tried.iter().filter_map(|(variant, tally)| match (variant, tally) {
            (Variant::Without(feature), Some(tally)) if tally.broken > self.tally().broken => Some(feature.clone()),
            _ => None,
        });
        let options = &self.subject.options;
        let missed = options
            .standing
            .iter()
            .filter(|fault| options.tolerance.missed_faults && !self.has_struck(fault));
        let missed = missed.map(|fault| Assumption::WithoutFault(fault.clone()));
        features.chain(self.timing_assumption()).chain(missed).collect()
    }

    fn timing_assumption(&self) -> Option<Assumption> {
        let (text, _) = self.subject.timings.as_ref().filter(|_| self.verdict().is_healthy())?;
        let outline = Outline::new(text);
        let failure = self
            .worst_run()
            .filter(|(verdict, ..)| self.ends_at_breach && verdict.kind().is_some());
        if let Some((verdict, timing, faults)) = failure {
            let crash = match faults {
                RunFaults::Added(added) => added.first().cloned(),
                RunFaults::Own => None,
            };
            let shifts = timing.described(&outline);
            return Some(Assumption::Phases { shifts, crash, verdict });
        }
        let mut services = Timer::unshifted(&outline);
        // If no shift was tried, all timers are reported as unshifted.
        let is_open = |variant: &Variant| matches!(variant, Variant::Timings | Variant::Timing(..));
        let mut open = self
            .variants
            .iter()
            .chain(self.running.iter().map(|(variant, _)| variant));
        if (self.lacks_phases || open.any(is_open)) && self.timings().all(|(timing, _)| !timing.shifts_timers()) {
            services = crate::search::timers(&outline).iter().map(Timer::service).collect();
            services.dedup();
        }
        services.first()?;
        Some(Assumption::Unshifted(services.into_iter().map(Name::from).collect()))
    }

    /// True if the text has several items, or if a second one is added ([`DesignCheck::with_variations`]).
    pub fn has_second_item(&self) -> bool {
        self.has_second_item
    }
}
