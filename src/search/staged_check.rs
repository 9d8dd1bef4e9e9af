//! A check that gives its results in stages, so that each reader waits only for the one that it needs.
//!
//! The first visits are a sweep of their own, which the whole check repeats. That costs a tenth more, but the order of the runs cannot
//! change a final result.

use super::crash_harm::CrashHarm;
use super::design_check::{CheckState, DesignCheck};
use std::cell::{Ref, RefCell};
use std::fmt;
use std::rc::Rc;

/// A sweep with no more events in all is over before anybody waits for it.
const INSTANT_SWEEP_EVENTS: usize = 5_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum CheckStage {
    /// One crash at each place in the program. It finds nearly all harm, and proves nothing else.
    FirstVisits,
    /// One crash at each crash point: the count.
    Sweep,
    /// Assumptions and doubts, too. Only this can be green.
    Whole,
}

/// Cloning shares it: any holder can continue it for all.
#[derive(Clone)]
pub(crate) struct StagedCheck(Rc<RefCell<StagedWork>>);

struct StagedWork {
    first_visits: FirstVisits,
    whole: DesignCheck,
}

enum FirstVisits {
    /// The sweep is not much longer, and stands in.
    Skipped,
    Planned,
    Begun(Box<DesignCheck>),
}

impl StagedCheck {
    pub fn new(whole: DesignCheck) -> StagedCheck {
        let sweep = whole.partial_sweep();
        let first_visits = match sweep.is_endless || sweep.short.is_some() || sweep.is_within(INSTANT_SWEEP_EVENTS) {
            true => FirstVisits::Skipped,
            false => FirstVisits::Planned,
        };
        StagedCheck(Rc::new(RefCell::new(StagedWork { first_visits, whole })))
    }

    /// Continues for about this much work. Returns [`StagedCheck::has_ended`].
    pub fn advance(&self, stage: CheckStage, work: u64) -> bool {
        if !self.has_ended(stage) {
            self.0.borrow_mut().advance(stage, work);
        }
        self.has_ended(stage)
    }

    /// True if the stage is done, or a limit has ended it.
    pub fn has_ended(&self, stage: CheckStage) -> bool {
        let check = self.at(stage);
        let is_planned = matches!(self.0.borrow().first_visits, FirstVisits::Planned);
        match stage {
            CheckStage::FirstVisits | CheckStage::Sweep if check.sweep().is_some() => true,
            CheckStage::FirstVisits if is_planned => false,
            CheckStage::FirstVisits | CheckStage::Sweep => check.state_without_copy() != CheckState::Running,
            CheckStage::Whole => check.state() != CheckState::Running,
        }
    }

    /// The check that has the result of a stage. A finished sweep replaces the first visits.
    pub fn at(&self, stage: CheckStage) -> Ref<'_, DesignCheck> {
        Ref::map(self.0.borrow(), |work| match (stage, &work.first_visits) {
            (CheckStage::FirstVisits, FirstVisits::Begun(first)) if work.whole.sweep().is_none() => &**first,
            _ => &work.whole,
        })
    }

    pub fn whole(&self) -> Ref<'_, DesignCheck> {
        self.at(CheckStage::Whole)
    }

    /// True if its limits do not allow the sweep.
    pub fn is_too_large(&self) -> bool {
        self.is_too_large_at(CheckStage::Sweep)
    }

    /// True if its limits do not allow the crashes of this stage.
    pub fn is_too_large_at(&self, stage: CheckStage) -> bool {
        let check = self.at(stage);
        check.state_without_copy() == CheckState::TooLarge && check.sweep().is_none()
    }

    /// The harm that is known so far.
    pub fn harm(&self) -> Option<CrashHarm> {
        self.at(CheckStage::FirstVisits).harm().or_else(|| self.whole().harm())
    }

    pub(super) fn is_shared(&self) -> bool {
        Rc::strong_count(&self.0) > 1
    }
}

impl StagedWork {
    fn advance(&mut self, stage: CheckStage, work: u64) {
        match (stage, &mut self.first_visits) {
            (CheckStage::FirstVisits, FirstVisits::Planned) => self.begin_first_visits(),
            (CheckStage::FirstVisits, FirstVisits::Begun(first)) => {
                first.advance(work);
            }
            _ => {
                self.whole.advance(work);
            }
        }
    }

    fn begin_first_visits(&mut self) {
        let first = self.whole.of_first_visits();
        let sweep = first.partial_sweep();
        let saves_half = 2 * sweep.estimated.len() >= sweep.points.len();
        self.first_visits = match saves_half {
            true => FirstVisits::Begun(Box::new(first)),
            false => FirstVisits::Skipped,
        };
    }
}

impl fmt::Debug for StagedCheck {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "StagedCheck")
    }
}
