//! The check of one value: either without a crash, or with a crash at each crash point and with the text's own crashes.
//!
//! All other faults of the text strike in every run. Unlike in a sweep, that includes pauses: a timeout is often there to outlast one.
//!
//! A larger value also moves the end of the run: `until` and the last round of a clean-up come later by twice the increase.

use super::Outcome;
use crate::base::limits::{BOUND_EVENTS, BOUND_VALUE_WORK};
use crate::judge::verdict::Verdict;
use crate::language;
use crate::model::program::{Fault, FaultKind};
use crate::search::{CheckLimits, CheckOptions, CheckState, DesignCheck, PointCount, RunFaults, Timing, TimingPlan};
use std::rc::Rc;

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) enum TrialCrashes {
    #[default]
    None,
    /// The crashes of the text.
    Own,
    One(Fault),
}

/// The conditions of one run.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct RunConditions {
    pub timing: Timing,
    pub crashes: TrialCrashes,
}

/// The result of a trial.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Sample {
    pub verdict: Verdict,
    /// The run with this verdict.
    pub case: RunConditions,
    /// The crash points in the timing of the text.
    pub count: PointCount,
    /// The limit of work ended the trial.
    pub is_cut: bool,
    /// Phases were left out, and a thorough trial would try more.
    pub is_quick: bool,
    /// Phases were left out, although the trial was thorough.
    pub lacks_phases: bool,
}

impl Sample {
    pub fn new(verdict: Verdict, case: RunConditions) -> Sample {
        Sample {
            verdict,
            case,
            count: PointCount::default(),
            is_cut: false,
            is_quick: false,
            lacks_phases: false,
        }
    }

    pub fn outcome(&self) -> Outcome {
        match self.verdict {
            Verdict::Healthy => Outcome::Holds,
            Verdict::Broken(kind) if self.case.crashes == TrialCrashes::None => Outcome::Fails(kind),
            Verdict::Broken(kind) => Outcome::FailsAfterCrash(kind),
            Verdict::NotHit | Verdict::NothingPromised | Verdict::Unknown => Outcome::Unknown,
        }
    }

    /// `check` is `None` for a text that is invalid.
    pub fn of(check: Option<&DesignCheck>, is_thorough: bool) -> Sample {
        let Some(check) = check else {
            return Sample::new(Verdict::Unknown, RunConditions::default());
        };
        let worst = check.worst_run();
        let (verdict, timing, faults) =
            worst.unwrap_or((Verdict::Healthy, Timing::default(), RunFaults::Added(Vec::new())));
        let crashes = match faults {
            RunFaults::Own => TrialCrashes::Own,
            RunFaults::Added(mut added) => added.pop().map_or(TrialCrashes::None, TrialCrashes::One),
        };
        let is_cut = check.state() == CheckState::TooLarge && verdict.kind().is_none();
        let tally = check.tally();
        Sample {
            verdict: if is_cut { verdict.min(Verdict::Unknown) } else { verdict },
            case: RunConditions { timing, crashes },
            count: PointCount {
                holding: tally.singles - tally.singles_broken,
                points: tally.singles,
            },
            is_cut,
            is_quick: check.lacks_phases() && !is_thorough,
            lacks_phases: check.lacks_phases() && is_thorough,
        }
    }
}

/// Starts the check of a text. Returns `None` if it is invalid.
pub(super) fn check(text: &str, with_crash: bool, plan: TimingPlan) -> Option<DesignCheck> {
    let scenario = Rc::new(language::parse_if_valid(text)?);
    let faults = scenario.bare_faults();
    let mut options = CheckOptions {
        standing: faults
            .iter()
            .filter(|fault| fault.kind() != FaultKind::Crash)
            .cloned()
            .collect(),
        extra_run: with_crash.then_some(faults),
        faults_max: usize::from(with_crash),
        ..CheckOptions::crashes(&[])
    };
    // A value can remove the step that a fault strikes. The bound reports the faults that never struck.
    options.tolerance.missed_faults = true;
    let limits = CheckLimits {
        work_max: BOUND_VALUE_WORK,
        ..CheckLimits::events(BOUND_EVENTS)
    };
    Some(DesignCheck::with_options(&scenario, options, limits).confirmed_by(text, plan))
}
