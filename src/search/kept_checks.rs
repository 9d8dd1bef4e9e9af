//! The checks of the last few designs, finished or not, so that a design is swept once for all that show it.
//!
//! All have the same limits. A caller with larger ones must make its own check if the kept one is too large.

use super::crash_sweep::{CheckOptions, kept_in_sweeps};
use super::design_check::{CheckLimits, CheckState, DesignCheck};
use super::staged_check::StagedCheck;
use crate::language::fault_lines;
use crate::model::program::{Fault, Scenario};
use std::cell::RefCell;
use std::rc::Rc;

/// Enough for a design, its offers, and the choices of a switch.
const CHECKS_MAX: usize = 12;

/// Cloning shares them.
#[derive(Clone, Debug)]
pub(crate) struct KeptChecks {
    pub limits: CheckLimits,
    /// The one that was asked for last is at the end.
    checks: Rc<RefCell<Vec<(CheckKey, StagedCheck)>>>,
}

/// Everything that a check depends on. Moving a crash changes none of it.
#[derive(Debug, PartialEq)]
struct CheckKey {
    text_without_faults: String,
    /// Results name these lines, and a fault line above them shifts them.
    step_lines: Vec<u32>,
    standing: Vec<Fault>,
    allows_missed_faults: bool,
}

impl CheckKey {
    fn new(text: &str, scenario: &Scenario, faults: &[Fault]) -> CheckKey {
        let steps = scenario.program.services.iter().flat_map(|service| service.requests());
        CheckKey {
            text_without_faults: fault_lines::design_lines(text).concat().trim_end().to_owned(),
            step_lines: steps.map(|(_, line, _)| line).collect(),
            standing: kept_in_sweeps(faults),
            allows_missed_faults: false,
        }
    }
}

impl KeptChecks {
    pub fn new(limits: CheckLimits) -> KeptChecks {
        KeptChecks {
            limits,
            checks: Rc::default(),
        }
    }

    /// Returns the check of a design under its own faults, and begins it if it is new.
    pub fn of(&self, text: &str, scenario: &Rc<Scenario>, faults: &[Fault]) -> StagedCheck {
        self.find_or_begin(CheckKey::new(text, scenario, faults), || {
            DesignCheck::of(text, scenario, CheckOptions::crashes(faults), self.limits)
        })
    }

    /// The same under faults that were written for another design.
    pub fn with_foreign_faults(&self, text: &str, scenario: &Rc<Scenario>, faults: &[Fault]) -> StagedCheck {
        let mut key = CheckKey::new(text, scenario, faults);
        if key.standing.is_empty() {
            return self.of(text, scenario, faults);
        }
        key.allows_missed_faults = true;
        self.find_or_begin(key, || {
            DesignCheck::of(text, scenario, CheckOptions::with_foreign_faults(faults), self.limits)
        })
    }

    /// True if [`KeptChecks::of`] would begin no check.
    pub fn has(&self, text: &str, scenario: &Scenario, faults: &[Fault]) -> bool {
        let key = CheckKey::new(text, scenario, faults);
        self.checks.borrow().iter().any(|(kept, _)| *kept == key)
    }

    /// Keeps a whole check that was made under smaller limits, unless they have cut it.
    pub fn adopt(&self, text: &str, check: DesignCheck) {
        if check.state() == CheckState::Done && check.result().unfinished.is_none() {
            let (scenario, faults) = check.design();
            let key = CheckKey::new(text, scenario, faults);
            self.find_or_begin(key, || check);
        }
    }

    fn find_or_begin(&self, key: CheckKey, begin: impl FnOnce() -> DesignCheck) -> StagedCheck {
        let mut checks = self.checks.borrow_mut();
        let check = match checks.iter().position(|(kept, _)| *kept == key) {
            Some(index) => checks.remove(index).1,
            None => StagedCheck::new(begin()),
        };
        if checks.len() >= CHECKS_MAX
            && let Some(oldest) = checks.iter().position(|(_, kept)| !kept.is_shared())
        {
            checks.remove(oldest);
        }
        checks.push((key, check.clone()));
        check
    }
}
