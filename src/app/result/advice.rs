//! Advice on the open scenario: missing promises, promises that were probably meant otherwise, and the weak place of a design
//! that the fault did not hit. Computed in slices after the page has shown the verdict.

use super::null_test::NullTest;
use super::renaming::Renaming;
use crate::app::core::scenario::{EVENTS_AT_ONCE, LoadedScenario};
use crate::app::core::session::Session;
use crate::app::core::slices::{SLICE, Sliced};
use crate::change::suggest;
use crate::change::suggest::{BrokenPromise, CatchingSearch, Suggestion};
use crate::judge::verdict::{Note, Verdict};
use crate::language::edit;
use crate::model::program::{Fault, FaultKind, FaultLocation, Point, Scenario};
use crate::search::{CheckLimits, DesignCheck, Doubt, misleading_spellings};
use std::rc::Rc;

/// Limit of events of all crashes that are tried to find the weak place.
const SWEEP_EVENTS_MAX: usize = crate::base::limits::ADVICE_EVENTS;

#[derive(Clone, Debug, Default)]
pub struct Advice {
    /// Promises that are missing.
    pub promises: Vec<Suggestion>,
    /// Promises that the run breaks without any fault.
    pub broken: Vec<BrokenPromise>,
    /// Result of a crash at each crash point, if the fault did not hit this design.
    pub weak_place: Option<WeakPlace>,
    pub(crate) spellings: Vec<Doubt>,
    pub(crate) null_test: Option<NullTest>,
    pub(crate) renaming: Option<Renaming>,
}

#[derive(Clone, Debug)]
pub enum WeakPlace {
    /// The worst crash point.
    At(Point, Verdict),
    /// Every crash point holds; their number.
    Nowhere(usize),
}

/// A change of the text that a button offers.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum AdviceAction {
    /// Adds a missing promise: index into `Advice::promises`.
    AddPromise(usize),
    /// Corrects a promise: index into `Advice::broken`.
    CorrectPromise(usize),
    /// Corrects `Advice::null_test`.
    CorrectNullTest,
    /// Puts the new name of a service into the fault lines.
    RenameInFaults,
    /// Moves the fault that did not hit to the weak place.
    HitWeakPlace,
    /// Shows the changes of the design that were found.
    ShowChanges,
    /// Puts the crash on the worst crash point of the design.
    ShowFailure,
    /// Opens the run or the line of a doubt, by its index.
    ShowDoubt(usize),
    /// Adds the line that accepts the difference of a doubt.
    AllowDifference(usize),
    /// Opens the run of a doubt with the promise that forbids its difference.
    ForbidDifference(usize),
}

/// Advice, and the scenario, verdict and text that it was made for.
#[derive(Clone, Debug, Default)]
pub struct AdviceState(Option<(Subject, AdviceStage)>);

#[derive(Clone, Debug)]
enum AdviceStage {
    Promises(Sliced<CatchingSearch>),
    WeakPlace(Sliced<DesignCheck>),
    Done(Rc<Advice>),
}

type Subject = (Rc<Scenario>, Verdict, Rc<str>);

impl AdviceState {
    /// The advice on the open scenario, once it is computed.
    pub fn current(&self, session: &Session) -> Option<&Rc<Advice>> {
        match self.stage(session)? {
            AdviceStage::Done(advice) => Some(advice),
            AdviceStage::Promises(_) | AdviceStage::WeakPlace(_) => None,
        }
    }

    pub fn has_begun(&self, session: &Session) -> bool {
        self.stage(session).is_some()
    }

    fn stage(&self, session: &Session) -> Option<&AdviceStage> {
        let loaded = &session.loaded;
        let ((scenario, verdict, text), stage) = self.0.as_ref()?;
        // The weak place and a renaming depend on the fault lines.
        let renames = matches!(stage, AdviceStage::Done(advice) if advice.renaming.is_some());
        let has_same_faults = *verdict != Verdict::NotHit && !renames || *text == loaded.text;
        (Rc::ptr_eq(scenario, &loaded.scenario) && *verdict == loaded.run.verdict() && has_same_faults).then_some(stage)
    }

    /// True if the advice can be computed now. During a drag the markers move, and a long run has no verdict yet.
    pub fn is_pending(&self, session: &Session) -> bool {
        let is_settled = !session.is_dragging() && !session.is_outdated() && session.long_run.is_none();
        is_settled && self.current(session).is_none()
    }

    /// Computes one slice.
    pub fn compute(&mut self, session: &Session) {
        let loaded = &session.loaded;
        let stage = self
            .stage(session)
            .cloned()
            .unwrap_or_else(|| AdviceStage::first(loaded, session.opened.as_deref()));
        let done = stage.advance(loaded).map(Rc::new).map(AdviceStage::Done);
        let subject = (loaded.scenario.clone(), loaded.run.verdict(), loaded.text.clone());
        self.0 = Some((subject, done.unwrap_or(stage)));
    }

    /// The text with an offered change.
    pub fn apply(&self, offer: AdviceAction, session: &Session) -> Option<String> {
        let (advice, text) = (self.current(session)?, &session.text);
        match offer {
            AdviceAction::AddPromise(index) => Some(edit::insert_promise(text, &advice.promises.get(index)?.text)),
            AdviceAction::CorrectPromise(index) => advice.broken.get(index)?.corrected(text),
            AdviceAction::CorrectNullTest => advice.null_test.as_ref()?.corrected(text),
            AdviceAction::RenameInFaults => Some(advice.renaming.as_ref()?.text.clone()),
            AdviceAction::HitWeakPlace => {
                let WeakPlace::At(point, _) = advice.weak_place.as_ref()? else {
                    return None;
                };
                let line = missed(&session.loaded).and_then(|marker| session.loaded.faults.get(marker))?;
                let location = FaultLocation::Point(point.clone());
                let fault = match line.fault.kind() {
                    FaultKind::Crash => line.fault.moved(&location),
                    _ => line.fault.with_kind(FaultKind::Crash, None)?.moved(&location),
                };
                Some(edit::replace(text, line.line, &fault))
            }
            AdviceAction::ShowChanges
            | AdviceAction::ShowFailure
            | AdviceAction::ShowDoubt(_)
            | AdviceAction::AllowDifference(_)
            | AdviceAction::ForbidDifference(_) => None,
        }
    }
}

impl AdviceStage {
    fn first(loaded: &LoadedScenario, opened: Option<&str>) -> AdviceStage {
        // The fault is where the reader wants it, so no other place is sought.
        if let Some(renaming) = Renaming::of(loaded, opened) {
            return AdviceStage::Done(Rc::new(Advice {
                renaming: Some(renaming),
                ..Advice::of(loaded, None)
            }));
        }

        let search = match loaded.run.verdict() {
            Verdict::Healthy | Verdict::NothingPromised => CatchingSearch::new(&loaded.text, &loaded.scenario)
                .map(Sliced::new)
                .map(AdviceStage::Promises),
            Verdict::NotHit => check_without_missed(loaded)
                .map(Sliced::new)
                .map(AdviceStage::WeakPlace),
            Verdict::Broken(_) | Verdict::Unknown => None,
        };
        search.unwrap_or_else(|| AdviceStage::Done(Rc::new(Advice::of(loaded, None))))
    }

    /// Returns the advice if this slice has ended its search.
    fn advance(&self, loaded: &LoadedScenario) -> Option<Advice> {
        match self {
            AdviceStage::Promises(search) => {
                let mut search = search.borrow_mut();
                search.advance(SLICE).then(|| Advice::of(loaded, Some(&mut search)))
            }
            AdviceStage::WeakPlace(check) => {
                let mut check = check.borrow_mut();
                check.advance(SLICE).then(|| Advice {
                    weak_place: weak_place(&check),
                    ..Advice::of(loaded, None)
                })
            }
            AdviceStage::Done(_) => None,
        }
    }
}

impl Advice {
    fn of(loaded: &LoadedScenario, catching: Option<&mut CatchingSearch>) -> Advice {
        let (scenario, assessment) = (&loaded.scenario, &loaded.run.assessment);
        let is_uncovered = |note: &Note| {
            matches!(
                note,
                Note::NoPromise | Note::Unmentioned(_) | Note::Repeated { .. } | Note::Outdated(_)
            )
        };
        let spellings = misleading_spellings(&scenario.program);
        let guesses = || suggest::suggestions(scenario, &assessment.notes);

        Advice {
            promises: match catching.and_then(|search| search.promises(guesses)) {
                Some(promises) => promises,
                None if assessment.notes.iter().any(is_uncovered) => guesses(),
                None => Vec::new(),
            },
            null_test: spellings.iter().find_map(|doubt| NullTest::of(doubt, &loaded.text)),
            spellings,
            broken: match assessment.verdict {
                // A fault can hide that a promise is wrong.
                Verdict::Broken(_) | Verdict::Healthy => suggest::broken_without_fault(&loaded.text),
                _ => Vec::new(),
            },
            weak_place: None,
            renaming: None,
        }
    }
}

/// The first fault that did not strike although it had something to hit.
pub fn missed(loaded: &LoadedScenario) -> Option<usize> {
    loaded.run.assessment.notes.iter().find_map(|note| match note {
        Note::NotHit { fault, .. } => Some(*fault),
        _ => None,
    })
}

fn check_without_missed(loaded: &LoadedScenario) -> Option<DesignCheck> {
    let faults: Vec<Fault> = loaded.faults_with(missed(loaded)?, None);
    let limits = CheckLimits {
        sweep_events_max: SWEEP_EVENTS_MAX,
        ..CheckLimits::events(EVENTS_AT_ONCE)
    };
    Some(DesignCheck::new(&loaded.scenario, &faults, limits))
}

/// `None` if it would take too long, or if another of the text's faults does not hit either.
fn weak_place(check: &DesignCheck) -> Option<WeakPlace> {
    let points = check.count().filter(|count| count.points > 0)?.points;
    match check.worst_point() {
        Some(worst) => Some(WeakPlace::At(worst.point.clone(), worst.verdict?)),
        None => check.holds().then_some(WeakPlace::Nowhere(points)),
    }
}
