//! Tries the crash points of a design on all threads.

use super::faults;
use super::workers::{Part, SLICE, Workers, spans_of_sweep};
use crate::program::Scenario;
use crate::search::{DesignCheck, SweptPoint};
use crate::simulation::trace::CrashPoint;
use crate::verdict::Verdict;
use std::rc::Rc;

pub(super) struct SharedSweep<'a> {
    pub text: &'a str,
    /// Of the run without a crash.
    pub points: &'a [CrashPoint],
    /// Limit of events in each run.
    pub events_max: u32,
    /// In the units of [`DesignCheck::advance`].
    pub work_max: u64,
}

impl SharedSweep<'_> {
    /// Returns for each crash point its verdict and what `examine` makes of it; `None` if the verdict is unknown.
    pub fn tried<R: Send>(
        &self,
        workers: &Workers,
        examine: impl Fn(&Scenario, &SweptPoint) -> R + Sync,
    ) -> Vec<Option<(Verdict, R)>> {
        let events_max = self.events_max;
        let job = |scenario: &Rc<Scenario>, part: &Part<'_>| {
            let mut check = DesignCheck::limited(scenario, &faults(scenario), events_max).within(part.events.clone());
            while !check.advance(SLICE) && part.spend(SLICE) {}
            let known = |(index, swept): (usize, &SweptPoint)| {
                let verdict = swept.verdict.filter(|verdict| *verdict != Verdict::Unknown)?;
                part.is_needed().then(|| (index, (verdict, examine(scenario, swept))))
            };
            let points = check.partial_sweep().points.iter();
            points.enumerate().filter_map(known).collect::<Vec<_>>()
        };
        let parts = workers.in_parts(self.text, spans_of_sweep(self.points), self.work_max, job);
        let mut tried: Vec<_> = self.points.iter().map(|_| None).collect();
        for (index, result) in parts.into_iter().flatten() {
            if let Some(entry) = tried.get_mut(index) {
                *entry = Some(result);
            }
        }
        tried
    }
}
