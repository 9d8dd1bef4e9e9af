//! The usual ways to start a check, and a check whose crash points are shared between threads.

use super::{Assumption, CheckLimits, CheckState, DesignCheck};
use crate::analysis::search::{CheckOptions, EventLimit, RunFaults};
use crate::analysis::verdict::Verdict;
use crate::model::program::{Fault, RESTART_DEFAULT, Scenario};
use std::ops::Range;
use std::rc::Rc;

impl DesignCheck {
    /// Like [`DesignCheck::new`], with one limit of events for all runs. An endless run is checked up to this limit.
    pub fn limited(scenario: &Rc<Scenario>, faults: &[Fault], events_max: u32) -> DesignCheck {
        let options = CheckOptions {
            events_max: EventLimit::Fixed(events_max),
            ..CheckOptions::crashes(faults)
        };
        DesignCheck::with_options(scenario, options, CheckLimits::events(events_max))
    }

    /// Like [`DesignCheck::new`], for faults that were written for another design. Those that do not happen in this one are named
    /// among the assumptions.
    pub(crate) fn with_foreign_faults(scenario: &Rc<Scenario>, faults: &[Fault], limits: CheckLimits) -> DesignCheck {
        let mut options = CheckOptions::crashes(faults);
        options.tolerance.missed_faults = true;
        DesignCheck::with_options(scenario, options, limits)
    }

    /// Like [`DesignCheck::new`], and also judges the run with all `faults`.
    pub(crate) fn with_own_run(scenario: &Rc<Scenario>, faults: &[Fault], limits: CheckLimits) -> DesignCheck {
        let options = CheckOptions {
            extra_run: Some(faults.to_vec()),
            ..CheckOptions::crashes(faults)
        };
        DesignCheck::with_options(scenario, options, limits)
    }

    /// Returns the part of this check that tries the crash points within these events of the run. The others end as unknown.
    pub fn within(self, events: Range<u32>) -> DesignCheck {
        let sweep = self.sweep.within(events);
        DesignCheck { sweep, ..self }
    }

    /// Takes the verdict of each crash point from the parts. The points get no findings. Variations must have been asked for before.
    pub fn with_verdicts(mut self, verdicts: &[Verdict]) -> DesignCheck {
        for (index, swept) in self.sweep.points.iter_mut().enumerate() {
            let verdict = verdicts.get(index).copied().unwrap_or(Verdict::Unknown);
            swept.verdict = Some(verdict);
            let crash = Fault::Crash(swept.point.clone(), Some(RESTART_DEFAULT));
            self.sweep.tally.add(verdict, RunFaults::Added(vec![crash]));
        }
        self.is_swept = true;
        self.drop_needless_timings();
        if self.variants.is_empty() {
            self.state = CheckState::Done;
        }
        self
    }

    /// Returns only the assumptions of a design. Runs nothing if the design declares no feature of another system.
    pub fn assumptions_of(scenario: &Rc<Scenario>, faults: &[Fault], limits: CheckLimits) -> Vec<Assumption> {
        if Assumption::all(&scenario.program).is_empty() {
            return Vec::new();
        }
        DesignCheck::new(scenario, faults, limits)
            .with_assumptions()
            .finish()
            .assumptions()
    }

    /// Returns only the conditions of a design ([`DesignCheck::with_conditions`]), within the limits of a quick check.
    pub(crate) fn conditions_of(text: &str, scenario: &Rc<Scenario>, faults: &[Fault]) -> Vec<Assumption> {
        let check = DesignCheck::new(scenario, faults, CheckLimits::QUICK).with_conditions(text);
        match check.variants.is_empty() {
            true => Vec::new(),
            false => check.finish().assumptions(),
        }
    }
}
