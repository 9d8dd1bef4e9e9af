//! The open challenge: whether the text survives, by how many changes, and the last claim.
//!
//! It is judged in slices, after every change of the text but not of its markers: they are for looking.

use super::claim::{Claim, ClaimAnswer};
use super::count::changes;
use super::lines;
use super::question::{TaskDifference, altered};
use super::trial::{self, SurvivalTerms, Trial};
use super::units::units;
use crate::app::core::session::Session;
use crate::app::core::slices::SLICE;
use crate::challenges::{self, Challenge};
use crate::program::Scenario;
use crate::simulation;
use crate::simulation::FaultFilter;
use crate::verdict;
use std::collections::BTreeMap;
use std::rc::Rc;

#[derive(Clone, Debug)]
pub struct State {
    /// The challenge that the open text belongs to.
    pub attempt: Option<Attempt>,
    /// Fewest changes with which each challenge was solved.
    pub bests: BTreeMap<String, u32>,
}

/// Stands for the changes of a challenge that was solved by a right [`Claim`].
pub const CLAIMED: u32 = 0;

#[derive(Clone, Debug)]
pub struct Attempt {
    pub challenge: &'static Challenge,
    /// The text that was judged, without its markers.
    judged: Rc<str>,
    was_readable: bool,
    pub grade: Grade,
    pub changes: usize,
    pub line: Option<u32>,
    pub claim: Option<Claim>,
    /// The party of a right claim: its changes are allowed.
    pub helper: Option<&'static str>,
}

#[derive(Clone, Debug)]
pub enum Grade {
    /// The text has errors.
    Unreadable,
    /// The task was changed.
    Altered(TaskDifference),
    /// Without a fault, another number of causes happens than at the start.
    Causes {
        asked: usize,
        found: usize,
    },
    Tried(Box<Trial>),
}

impl Attempt {
    fn of(challenge: &'static Challenge, best: Option<u32>) -> Attempt {
        let helper = challenge.changes.iter().find_map(|change| change.help);
        Attempt {
            challenge,
            judged: "".into(),
            was_readable: false,
            grade: Grade::Unreadable,
            changes: 0,
            line: None,
            claim: None,
            helper: helper.filter(|_| best == Some(CLAIMED)),
        }
    }

    pub fn is_solved(&self) -> bool {
        matches!(&self.grade, Grade::Tried(trial) if trial.survived())
    }

    pub fn is_busy(&self) -> bool {
        let trial = matches!(&self.grade, Grade::Tried(trial) if !trial.is_done());
        trial || self.is_claiming()
    }

    fn is_claiming(&self) -> bool {
        self.claim.as_ref().is_some_and(|claim| claim.answer.is_none())
    }

    /// Claims that it cannot be solved without this party.
    pub fn claim_impossible(&mut self, party: &str) {
        self.claim = Some(Claim::of(self.challenge, terms(self.challenge), party));
    }

    /// Computes one slice. True: there is a result.
    pub fn advance(&mut self) -> bool {
        if let Some(claim) = self.claim.as_mut().filter(|claim| claim.answer.is_none()) {
            let done = claim.advance(SLICE);
            if claim.answer == Some(ClaimAnswer::Right) {
                let party = &*claim.party;
                let mut helps = self.challenge.changes.iter().filter_map(|change| change.help);
                self.helper = helps.find(|help| *help == party);
                // Changes that were refused may be allowed now.
                self.judged = "".into();
            }
            return done;
        }
        match &mut self.grade {
            Grade::Tried(trial) => trial.advance(SLICE),
            Grade::Unreadable | Grade::Altered(_) | Grade::Causes { .. } => false,
        }
    }

    /// A wrong claim is forgotten when the text changes.
    fn forget_claim(&mut self) {
        let is_right = |claim: &Claim| claim.answer == Some(ClaimAnswer::Right);
        self.claim = self.claim.take().filter(is_right);
    }

    /// Judges again if the text has changed, markers aside.
    fn judge(&mut self, text: &str, scenario: Option<&Rc<Scenario>>) {
        let judged = lines::without_markers(text);
        if *judged == *self.judged && self.was_readable == scenario.is_some() {
            // A refusal names a line, and markers move the lines.
            if let Grade::Altered(known) = &mut self.grade
                && let Some(moved) = altered(self.challenge.text, text, self.helper)
            {
                *known = moved;
            }
            return;
        }
        self.forget_claim();
        self.changes = changes(self.challenge, &judged);
        self.line = self
            .line
            .filter(|line| units(text).iter().any(|unit| unit.line == *line));
        self.grade = grade(self.challenge, text, scenario, self.helper);
        self.was_readable = scenario.is_some();
        self.judged = judged.into();
    }
}

pub fn terms(challenge: &Challenge) -> SurvivalTerms {
    SurvivalTerms {
        faults_max: challenge.faults_max,
        kinds: challenge
            .kinds
            .iter()
            .filter_map(|kind| FaultFilter::named(kind))
            .collect(),
    }
}

/// Grades a text as far as possible without a trial. Without errors it has a `scenario`.
fn grade(challenge: &Challenge, text: &str, scenario: Option<&Rc<Scenario>>, helper: Option<&str>) -> Grade {
    if let Some(altered) = altered(challenge.text, text, helper) {
        return Grade::Altered(altered);
    }
    let Some(scenario) = scenario else {
        return Grade::Unreadable;
    };
    // A handler that does nothing loses nothing.
    let start = crate::language::parse(challenge.text).map_or(0, |start| causes(&start));
    let (asked, found) = (start, causes(scenario));
    if asked != found {
        return Grade::Causes { asked, found };
    }
    Grade::Tried(Box::new(Trial::of(scenario.clone(), terms(challenge))))
}

/// Number of causes that a promise is about, in a run without faults.
fn causes(scenario: &Scenario) -> usize {
    let trace = simulation::run(&scenario.program, &[], trial::EVENTS_MAX);
    verdict::answers(scenario, &trace.last).len()
}

impl State {
    pub fn new(bests: BTreeMap<String, u32>) -> State {
        State { attempt: None, bests }
    }

    pub fn is_pending(&self) -> bool {
        self.attempt.as_ref().is_some_and(Attempt::is_busy)
    }

    /// Opens and closes the challenge with the text, and judges changes.
    pub fn sync(&mut self, session: &Session) {
        let Some(challenge) = challenges::find(&session.loaded.scenario.id) else {
            self.attempt = None;
            return;
        };
        let open = self.attempt.take();
        let open = open.filter(|attempt| attempt.challenge.id == challenge.id);
        let best = self.bests.get(challenge.id).copied();
        let mut attempt = open.unwrap_or_else(|| Attempt::of(challenge, best));
        let scenario = (!session.is_outdated()).then_some(&session.loaded.scenario);
        attempt.judge(&session.text, scenario);
        self.attempt = Some(attempt);
    }
}
