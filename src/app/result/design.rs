//! The design behind the run: the result of one crash at each of its crash points. A healthy run says nothing about these.

use crate::analysis::search::{CheckOptions, DesignCheck, DesignResult, Doubt, kept_in_sweeps};
use crate::analysis::verdict::Verdict;
use crate::app::core::design_text::same_design;
use crate::app::core::scenario::{DESIGN_LIMITS, EVENTS_AT_ONCE, JudgedRun, LoadedScenario};
use crate::app::core::session::Session;
use crate::app::core::slices::{SLICE, Sliced};
use crate::export::columns::UndisturbedRun;
use crate::export::share::with_only_crash;
use crate::model::program::{Fault, Point, RESTART_DEFAULT, Scenario};
use std::rc::Rc;

/// The sweep of a run with at most this number of events begins at once, so that the result opens in its final colour.
const AT_ONCE_EVENTS_MAX: usize = 200;

/// Events of the runs that are kept for the size of the result card, in all.
const SAMPLE_EVENTS_MAX: usize = 1_500;

#[derive(Clone, Debug, Default)]
pub struct DesignState {
    of: Option<SweptDesign>,
    check: Option<Sliced<DesignCheck>>,
    outcome: DesignOutcome,
}

/// Everything that the sweep depends on. Moving a crash changes none of it.
#[derive(Clone, Debug)]
struct SweptDesign {
    scenario: Rc<Scenario>,
    text: Rc<str>,
    kept: Vec<Fault>,
    undisturbed: Rc<UndisturbedRun>,
}

impl SweptDesign {
    /// The runs of the first crash points, the failing ones first: their results are the longest.
    fn samples(&self, swept: &[(&Point, Verdict)]) -> Vec<JudgedRun> {
        let of = |fails: bool| swept.iter().filter(move |(_, verdict)| is_broken(*verdict) == fails);
        let (mut runs, mut events) = (Vec::new(), 0);
        for (point, _) in of(true).chain(of(false)) {
            let crash = Fault::Crash((*point).clone(), Some(RESTART_DEFAULT));
            let faults = [&self.kept[..], &[crash]].concat();
            let run = JudgedRun::of(&self.scenario, &faults, EVENTS_AT_ONCE, &self.undisturbed);
            events += run.trace.events.len();
            if events > SAMPLE_EVENTS_MAX {
                break;
            }
            runs.push(run);
        }
        runs
    }
}

#[derive(Clone, Debug, Default)]
pub enum DesignOutcome {
    #[default]
    Pending,
    TooLarge,
    Swept(Rc<ShownDesign>),
}

#[derive(Clone, Debug)]
pub struct ShownDesign {
    pub(crate) result: DesignResult,
    /// Some of the runs, for the room that the result card leaves.
    pub samples: Vec<JudgedRun>,
}

impl DesignOutcome {
    fn of(check: &DesignCheck, design: &SweptDesign) -> DesignOutcome {
        let Some(sweep) = check.decided_sweep() else {
            return DesignOutcome::TooLarge;
        };
        let swept = sweep
            .points
            .iter()
            .filter_map(|swept| Some((&swept.point, swept.verdict?)));
        let swept: Vec<(&Point, Verdict)> = swept.collect();
        DesignOutcome::Swept(Rc::new(ShownDesign {
            result: check.result(),
            samples: design.samples(&swept),
        }))
    }
}

impl DesignState {
    fn is_of(&self, loaded: &LoadedScenario) -> bool {
        self.of.as_ref().is_some_and(|of| {
            (Rc::ptr_eq(&of.scenario, &loaded.scenario) || same_design(&of.text, &loaded.text))
                && of.kept == kept_in_sweeps(&loaded.bare_faults())
        })
    }

    /// The outcome for the run on show.
    pub fn current(&self, session: &Session) -> DesignOutcome {
        match self.is_of(&session.loaded) {
            true => self.outcome.clone(),
            false => DesignOutcome::Pending,
        }
    }

    pub fn is_pending(&self, session: &Session) -> bool {
        !session.is_dragging() && session.long_run.is_none() && matches!(self.outcome, DesignOutcome::Pending)
    }

    /// Starts again for another design.
    pub fn sync(&mut self, session: &Session) {
        let loaded = &session.loaded;
        if session.is_dragging() {
            return;
        }
        let is_same = self.is_of(loaded);
        self.of = Some(SweptDesign {
            scenario: loaded.scenario.clone(),
            text: loaded.text.clone(),
            undisturbed: loaded.undisturbed.clone(),
            kept: kept_in_sweeps(&loaded.bare_faults()),
        });
        if !is_same {
            (self.check, self.outcome) = Default::default();
            if loaded.run.trace.events.len() <= AT_ONCE_EVENTS_MAX {
                self.advance();
            }
        }
    }

    /// Computes one slice.
    pub fn advance(&mut self) {
        let Some(of) = &self.of else { return };
        let begin = || {
            Sliced::new(DesignCheck::of(
                &of.text,
                &of.scenario,
                CheckOptions::crashes(&of.kept),
                DESIGN_LIMITS,
            ))
        };
        let job = self.check.get_or_insert_with(begin).clone();
        let mut check = job.borrow_mut();
        if check.advance(SLICE) {
            (self.check, self.outcome) = (None, DesignOutcome::of(&check, of));
        }
    }

    /// The result of the open design, if a run of its sweep breaks a promise.
    pub fn failure(&self, session: &Session) -> Option<Rc<ShownDesign>> {
        let DesignOutcome::Swept(shown) = self.current(session) else {
            return None;
        };
        (shown.result.worst.is_some() || is_broken(shown.result.without)).then_some(shown)
    }

    /// The crash points of the open design that break a promise; none until the sweep has ended.
    pub fn harmful_points(&self, session: &Session) -> Vec<Point> {
        self.failure(session)
            .map_or_else(Vec::new, |shown| shown.result.harmful.clone())
    }

    /// The doubts of the open design. None while they would give away the answer of a lesson, or belong to an earlier text.
    pub(crate) fn doubts(&self, session: &Session) -> Vec<Doubt> {
        match self.current(session) {
            DesignOutcome::Swept(shown) if !session.is_outdated() && !session.cover.hides_design() => {
                shown.result.doubts.clone()
            }
            _ => Vec::new(),
        }
    }

    /// Returns the open text with the faults of the sweep's worst run; none if no run breaks a promise.
    pub fn failing_text(&self, session: &Session) -> Option<String> {
        let failure = self.failure(session).filter(|_| !session.is_outdated())?;
        Some(with_only_crash(&session.text, failure.result.worst.as_ref()))
    }
}

pub fn is_broken(verdict: Verdict) -> bool {
    matches!(verdict, Verdict::Broken(_))
}
