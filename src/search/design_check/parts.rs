//! A check whose crash points are shared between threads.

use super::{CheckLimits, CheckState, DesignCheck};
use crate::judge::verdict::Verdict;
use crate::model::program::{Fault, RESTART_DEFAULT, Scenario};
use crate::search::{CheckOptions, RunFaults};
use std::ops::Range;
use std::rc::Rc;

impl DesignCheck {
    /// Begins one part of the sweep of [`DesignCheck::of`]; see [`DesignCheck::within`].
    pub(crate) fn part(
        scenario: &Rc<Scenario>,
        options: CheckOptions,
        limits: CheckLimits,
        events: Range<u32>,
    ) -> DesignCheck {
        let options = CheckOptions {
            compares: true,
            ..options
        };
        DesignCheck::with_options(scenario, options, limits).within(events)
    }

    /// True if the crash at this point is one that [`DesignCheck::with_parts`] must be told of.
    pub(crate) fn differs_at(&self, point: &crate::model::program::Point) -> bool {
        let mut crashes = self.tally().differences.iter();
        crashes.any(|(crash, _)| matches!(crash, Fault::Crash(own, _) if own == point))
    }

    /// As [`DesignCheck::with_verdicts`]. Each verdict comes with [`DesignCheck::differs_at`].
    pub(crate) fn with_parts(mut self, results: &[(Verdict, bool)]) -> DesignCheck {
        let differing = self
            .sweep
            .points
            .iter()
            .zip(results)
            .filter(|(_, (_, differs))| *differs);
        for point in Vec::from_iter(differing.map(|(swept, _)| swept.point.clone())) {
            self.sweep.compare(Fault::Crash(point, Some(RESTART_DEFAULT)));
        }
        self.with_verdicts(&Vec::from_iter(results.iter().map(|(verdict, _)| *verdict)))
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
}
