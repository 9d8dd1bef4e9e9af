//! The design behind the run: the result of one crash at each of its crash points. A healthy run says nothing about these.

use crate::app::core::design_text::same_design;
use crate::app::core::scenario::{EVENTS_AT_ONCE, JudgedRun, LoadedScenario};
use crate::app::core::session::Session;
use crate::app::core::slices::{SLICE, Sliced, WorkMeter};
use crate::app::run_view::design_summary::{DesignSummary, OutcomeTone};
use crate::base::texts;
use crate::change::suggest::DoubtAnswers;
use crate::export::share::with_only_crash;
use crate::judge::verdict::Verdict;
use crate::model::program::product::ProductDefault;
use crate::model::program::{Fault, Point, RESTART_DEFAULT};
use crate::search::deciding_defaults::DecidingDefaults;
use crate::search::{
    CheckStage, CrashHarm, DesignResult, Doubt, KeptChecks, StagedCheck, failed_trial, kept_in_sweeps,
};
use std::collections::VecDeque;
use std::rc::Rc;

/// The sweep of a run with at most this number of events begins at once, so that the result opens in its final colour.
const AT_ONCE_EVENTS_MAX: usize = 200;

/// Work of that beginning.
const AT_ONCE_WORK: u64 = 3 * SLICE;
/// Work after which the count is shown without waiting for the doubts.
const COUNT_FIRST_WORK: u64 = 10 * SLICE;
/// Events of the runs that are kept for the size of the result card, in all.
const SAMPLE_EVENTS_MAX: usize = 1_500;

#[derive(Clone, Debug, Default)]
pub struct DesignState {
    of: Option<SweptDesign>,
    /// Held as long as the design is open, so that it stays among the kept checks.
    check: Option<StagedCheck>,
    job: Option<Sliced<DesignJob>>,
    outcome: DesignOutcome,
    /// Known before the outcome, and also for a design that is too large for one.
    harm: Option<Rc<CrashHarm>>,
    /// A design that is too large for an outcome has those of its small copy.
    doubts: Vec<Doubt>,
    /// Those of the first doubts.
    answers: Vec<Option<DoubtAnswers>>,
    /// The design is too large to be swept when it opens.
    pub is_late: bool,
}

/// Everything that the sweep depends on. Moving a crash changes none of it.
#[derive(Clone, Debug)]
struct SweptDesign {
    loaded: Rc<LoadedScenario>,
    kept: Vec<Fault>,
    checks: KeptChecks,
}

/// The check, and after its sweep the runs for [`ShownDesign::samples`].
struct DesignJob {
    check: StagedCheck,
    /// The failing points come first: their results are the longest. `None` until the sweep has ended.
    unsampled: Option<VecDeque<Point>>,
    samples: Vec<Rc<JudgedRun>>,
    answers: Vec<Option<DoubtAnswers>>,
    defaults: DecidingDefaults,
}

impl DesignJob {
    fn new(design: &SweptDesign) -> DesignJob {
        let (loaded, scenario) = (&design.loaded, design.loaded.current_scenario());
        let length = loaded.undisturbed.events.last().map_or(0, |event| event.at);
        DesignJob {
            check: design.checks.of(&loaded.text, &scenario, &design.kept),
            unsampled: None,
            samples: Vec::new(),
            answers: Vec::new(),
            defaults: DecidingDefaults::new(&scenario, &design.kept, length),
        }
    }

    /// Continues for about this much work. Returns true at the end.
    fn advance(&mut self, design: &SweptDesign, work: u64) -> bool {
        let slice = WorkMeter::start();
        while let Some(work) = slice.left_of(work) {
            if let Some(point) = self.next_to_sample() {
                self.sample(design, point);
            } else if !self.check.has_ended(CheckStage::FirstVisits) {
                self.check.advance(CheckStage::FirstVisits, work);
            } else if !self.check.has_ended(CheckStage::Whole) {
                self.check.advance(CheckStage::Whole, work);
            } else if let Some(doubt) = self.check.whole().doubts().get(self.answers.len()) {
                self.answers.push(DoubtAnswers::of(doubt));
            } else if self.check.whole().decided_sweep().is_none() || self.defaults.advance(work) {
                return true;
            }
        }
        false
    }

    fn next_to_sample(&mut self) -> Option<Point> {
        let check = self.check.whole();
        let sweep = check.sweep()?;
        let points = self.unsampled.get_or_insert_with(|| {
            let (failing, others): (Vec<_>, Vec<_>) = sweep
                .points
                .iter()
                .partition(|swept| swept.verdict.is_some_and(is_broken));
            failing
                .into_iter()
                .chain(others)
                .map(|swept| swept.point.clone())
                .collect()
        });
        points.pop_front()
    }

    fn sample(&mut self, design: &SweptDesign, point: Point) {
        let faults = [&design.kept[..], &[Fault::Crash(point, Some(RESTART_DEFAULT))]].concat();
        let run = JudgedRun::of(
            &design.loaded.scenario,
            &faults,
            EVENTS_AT_ONCE,
            &design.loaded.undisturbed,
        );
        let events: usize = self.samples.iter().map(|sample| sample.trace.cost()).sum();
        if events + run.trace.cost() > SAMPLE_EVENTS_MAX {
            self.unsampled = Some(VecDeque::new());
            return;
        }
        // Otherwise the first view would explain all samples at once.
        run.why(&design.loaded.scenario);
        self.samples.push(Rc::new(run));
    }

    fn has_count(&self) -> bool {
        self.check.whole().sweep().is_some() && self.unsampled.as_ref().is_some_and(VecDeque::is_empty)
    }

    fn outcome(&self) -> DesignOutcome {
        if self.check.whole().decided_sweep().is_none() {
            return DesignOutcome::TooLarge;
        }
        DesignOutcome::Swept(Rc::new(ShownDesign {
            result: self.check.whole().result(),
            samples: self.samples.clone(),
            deciding_defaults: self.defaults.found.clone(),
            is_final: self.check.has_ended(CheckStage::Whole),
        }))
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
    pub samples: Vec<Rc<JudgedRun>>,
    /// False while assumptions and doubts are still sought.
    pub is_final: bool,
    pub deciding_defaults: Vec<&'static ProductDefault>,
}

impl DesignState {
    fn is_of(&self, loaded: &LoadedScenario) -> bool {
        self.of.as_ref().is_some_and(|of| {
            (Rc::ptr_eq(&of.loaded.scenario, &loaded.scenario) || same_design(&of.loaded.text, &loaded.text))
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

    pub(super) fn summary(&self, session: &Session) -> DesignSummary {
        let language = session.language;
        match self.current(session) {
            DesignOutcome::Pending | DesignOutcome::TooLarge if let Some(harm) = self.harm(session) => DesignSummary {
                tone: OutcomeTone::Fails,
                ..DesignSummary::saying(&texts::design_fails(language, &harm.worst_place(language)))
            },
            DesignOutcome::Pending => DesignSummary::saying(texts::design_pending(language)),
            DesignOutcome::TooLarge => DesignSummary::saying(texts::design_too_large(language)),
            DesignOutcome::Swept(shown) => DesignSummary::of(&shown.result, session.loaded.run.verdict(), language),
        }
    }

    pub fn is_pending(&self, session: &Session) -> bool {
        !session.is_dragging() && session.long_run.is_none() && matches!(self.outcome, DesignOutcome::Pending)
    }

    /// As [`DesignState::is_pending`], but false during the long rest of the sweep that follows the first visits.
    pub fn is_urgent(&self, session: &Session) -> bool {
        let is_in_rest =
            |check: &StagedCheck| check.has_ended(CheckStage::FirstVisits) && !check.has_ended(CheckStage::Sweep);
        self.is_pending(session) && !self.check.as_ref().is_some_and(is_in_rest)
    }

    /// True if the count is shown, and the rest of the check is left.
    pub fn seeks_doubts(&self) -> bool {
        self.job.is_some() && !matches!(self.outcome, DesignOutcome::Pending)
    }

    /// Starts again for another design.
    pub fn sync(&mut self, session: &Session) {
        let loaded = &session.loaded;
        if session.is_dragging() {
            return;
        }
        let is_same = self.is_of(loaded);
        self.of = Some(SweptDesign {
            loaded: loaded.clone(),
            checks: session.checks.clone(),
            kept: kept_in_sweeps(&loaded.bare_faults()),
        });
        if !is_same {
            (self.check, self.job, self.outcome, self.harm) = Default::default();
            (self.doubts, self.answers) = Default::default();
            self.is_late = loaded.run.trace.events.len() > AT_ONCE_EVENTS_MAX || loaded.large.is_some();
            if !self.is_late {
                self.advance_by(AT_ONCE_WORK);
            } else if session
                .checks
                .has(&loaded.text, &loaded.scenario, &loaded.bare_faults())
            {
                // Shows what is known.
                self.advance_by(0);
            }
        }
    }

    /// Computes one slice.
    pub fn advance(&mut self) {
        self.advance_by(SLICE);
    }

    fn advance_by(&mut self, work: u64) {
        let Some(design) = &self.of else { return };
        let job = self
            .job
            .get_or_insert_with(|| Sliced::new(DesignJob::new(design)))
            .clone();
        let mut job = job.borrow_mut();
        if self.is_late {
            // The card has its height already.
            job.unsampled = Some(VecDeque::new());
        }
        let is_over = job.advance(design, work);
        self.check = Some(job.check.clone());
        self.harm = job.check.harm().map(Rc::new);
        if is_over {
            self.job = None;
            self.show(&job);
        } else if job.has_count()
            && (job.check.has_ended(CheckStage::Whole)
                || !self.seeks_doubts() && (self.is_late || job.check.whole().work_done() > COUNT_FIRST_WORK))
        {
            self.show(&job);
        }
    }

    fn show(&mut self, job: &DesignJob) {
        self.outcome = job.outcome();
        self.doubts = job.check.whole().doubts();
        self.answers.clone_from(&job.answers);
    }

    /// The harm that crashes are known to do to the open design.
    pub(crate) fn harm(&self, session: &Session) -> Option<&CrashHarm> {
        self.harm.as_deref().filter(|_| self.is_of(&session.loaded))
    }

    /// True if a run of the sweep, or another trial, has broken a promise.
    pub fn fails(&self, session: &Session) -> bool {
        match self.current(session) {
            DesignOutcome::Swept(shown) => is_broken(shown.result.verdict),
            DesignOutcome::Pending | DesignOutcome::TooLarge => {
                self.harm(session).is_some() || failed_trial(&self.doubts(session)).is_some()
            }
        }
    }

    /// The crash points of the open design that are known to break a promise.
    pub fn harmful_points(&self, session: &Session) -> Vec<Point> {
        self.harm(session).map_or_else(Vec::new, |harm| harm.points.clone())
    }

    /// The doubts of the open design. None while they would give away the answer of a lesson, or belong to an earlier text.
    pub(crate) fn doubts(&self, session: &Session) -> Vec<Doubt> {
        match self.is_of(&session.loaded) && !session.is_outdated() && !session.cover.hides_design() {
            true => self.doubts.clone(),
            false => Vec::new(),
        }
    }

    pub(crate) fn answers(&self, doubt: usize, session: &Session) -> Option<DoubtAnswers> {
        self.answers.get(doubt).filter(|_| self.is_of(&session.loaded))?.clone()
    }

    /// Returns the open text with the faults of the sweep's worst run; none if no run breaks a promise.
    pub fn failing_text(&self, session: &Session) -> Option<String> {
        if !self.fails(session) || session.is_outdated() || failed_trial(&self.doubts).is_some() {
            return None;
        }
        let worst = match self.current(session) {
            DesignOutcome::Swept(shown) => shown.result.worst.clone(),
            DesignOutcome::Pending | DesignOutcome::TooLarge => self.harm(session).map(|harm| harm.worst.clone()),
        };
        Some(with_only_crash(&session.text, worst.as_ref()))
    }
}

pub fn is_broken(verdict: Verdict) -> bool {
    matches!(verdict, Verdict::Broken(_))
}
