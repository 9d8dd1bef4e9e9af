//! The design behind the run: the result of one crash at each of its crash points. A healthy run says nothing about these.

use crate::app::core::design_text::same_design;
use crate::app::core::scenario::{EVENTS_AT_ONCE, LoadedScenario};
use crate::app::core::session::Session;
use crate::app::core::slices::{Job, SLICE};
use crate::language::edit;
use crate::program::{Fault, Point, RESTART_DEFAULT, Scenario};
use crate::search::{CrashSweep, kept_in_sweeps};
use crate::verdict::Verdict;
use std::rc::Rc;

/// The sweep of a run with at most this number of events begins at once, so that the result opens in its final colour.
const AT_ONCE_EVENTS_MAX: usize = 200;

/// Limit of events of all runs of a sweep: some seconds of slices in Wasm.
const SWEEP_EVENTS_MAX: usize = 200_000;

#[derive(Clone, Debug, Default)]
pub struct DesignState {
    of: Option<SweptDesign>,
    sweep: Option<Job<CrashSweep>>,
    outcome: DesignOutcome,
}

/// Everything that the sweep depends on. Moving a crash changes none of it.
#[derive(Clone, Debug)]
struct SweptDesign {
    scenario: Rc<Scenario>,
    text: Rc<str>,
    kept: Vec<Fault>,
}

#[derive(Clone, Debug, Default)]
pub enum DesignOutcome {
    #[default]
    Pending,
    TooLarge,
    Swept {
        /// In the order of the run.
        points: Rc<[(Point, Verdict)]>,
        /// The verdict without a crash.
        without: Verdict,
    },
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
            kept: kept_in_sweeps(&loaded.bare_faults()),
        });
        if !is_same {
            (self.sweep, self.outcome) = Default::default();
            if loaded.run.trace.events.len() <= AT_ONCE_EVENTS_MAX {
                self.advance();
            }
        }
    }

    /// Computes one slice.
    pub fn advance(&mut self) {
        let Some(of) = &self.of else { return };
        let begin = || Job::new(CrashSweep::new(&of.scenario, &of.kept, EVENTS_AT_ONCE));
        let job = self.sweep.get_or_insert_with(begin).clone();
        let mut sweep = job.borrow_mut();
        self.outcome = if !sweep.is_within(SWEEP_EVENTS_MAX) {
            DesignOutcome::TooLarge
        } else if sweep.advance(SLICE) {
            let points = sweep.points.iter();
            let points = points.filter_map(|swept| Some((swept.point.clone(), swept.verdict?)));
            DesignOutcome::Swept {
                points: points.collect(),
                without: sweep.without,
            }
        } else {
            return;
        };
        self.sweep = None;
    }

    /// Returns the open text with the faults of the sweep's worst run; none if no run breaks a promise.
    pub fn failing_text(&self, session: &Session) -> Option<String> {
        let DesignOutcome::Swept { points, without } = self.current(session) else {
            return None;
        };
        let failing = points.iter().filter(|(_, verdict)| is_broken(*verdict));
        let worst = failing.min_by_key(|(_, verdict)| *verdict);
        if session.is_outdated() || worst.is_none() && !is_broken(without) {
            return None;
        }
        let mut crash = worst.map(|(point, _)| Fault::Crash(point.clone(), Some(RESTART_DEFAULT)));
        let mut text = session.text.to_string();
        // From the last line up, so that the numbers of the others stay.
        for line in edit::fault_lines(&session.text).iter().rev() {
            if line.fault.kind().is_replaced_in_sweeps() {
                text = match crash.take() {
                    Some(crash) => edit::replace(&text, line.line, &crash),
                    None => edit::remove(&text, line.line),
                };
            }
        }
        Some(crash.map_or_else(|| text.clone(), |crash| edit::insert(&text, &crash).0))
    }
}

pub fn is_broken(verdict: Verdict) -> bool {
    matches!(verdict, Verdict::Broken(_))
}
