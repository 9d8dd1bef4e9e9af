//! Repair steps: any design that keeps the task and survives the faults is right.

mod count;
mod edits;
mod lines;
mod search;
mod task;
mod trial;

use super::design::{Loaded, missing_switch, quoted};
use super::run::LessonRun;
use super::{Grade, LessonError, Wording};
use crate::base::texts::{self, Language};
use crate::catalog::challenges::{Challenge, DesignChange, TaskPart};
use crate::change::edits::switches::{self, Switch};
use crate::judge::describe;
use crate::judge::verdict;
use crate::model::program::{FaultKind, FindingKind};
use crate::search::{FaultFilter, kept_in_sweeps};
use edits::ChangeState;
use task::TaskDifference;

pub(super) use count::has_same_program;
pub(super) use search::SolutionSearch;
pub(super) use trial::RepairTrial;

/// Stored in place of the number of changes for an exercise that was solved by asking for help.
pub const SOLVED_WITH_HELP: u32 = 0;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Repair {
    /// Keys of the switches on offer; empty: all that apply. `None`: no switches.
    pub switches: Option<Vec<String>>,
    /// Steps can change their order.
    pub moves: bool,
    /// The exercise with its named changes.
    pub exercise: Option<&'static Challenge>,
    /// Largest combination of faults to survive, and the names of their kinds.
    pub(super) faults_max: usize,
    pub(super) kinds: Vec<String>,
    /// Findings that do no harm.
    pub(super) allowed: Vec<FindingKind>,
}

/// A named change of an exercise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChangeOption {
    pub id: &'static str,
    pub label: String,
    pub made: bool,
    /// Reason why it cannot be made; empty if it can.
    pub blocked: String,
}

impl Repair {
    /// A repair that must survive any single crash, and offers no switches or moves.
    pub(super) fn plain() -> Repair {
        Repair {
            switches: None,
            moves: false,
            exercise: None,
            faults_max: 1,
            kinds: vec![FaultKind::Crash.name().to_owned()],
            allowed: Vec::new(),
        }
    }

    pub(super) fn of_exercise(exercise: &'static Challenge) -> Repair {
        Repair {
            moves: true,
            exercise: Some(exercise),
            faults_max: exercise.faults_max,
            kinds: exercise.kinds.iter().map(|kind| (*kind).to_owned()).collect(),
            ..Repair::plain()
        }
    }

    pub fn offers(&self, switch: &Switch) -> bool {
        let is_named = |key: &String| *key == switch.key() || key == switch.kind().name();
        let keys = self.switches.as_ref();
        keys.is_some_and(|keys| keys.is_empty() || keys.iter().any(is_named))
    }

    /// "must survive any single crash".
    pub fn terms(&self, language: Language) -> String {
        let kinds = Vec::from_iter(
            self.filters()
                .iter()
                .map(|filter| describe::fault_filter(filter, language)),
        );
        let terms = texts::exercise_terms(language, &self.faults_max, self.fault_word(), &kinds.join(", "));
        let allowed = Vec::from_iter(self.allowed.iter().map(|kind| describe::finding_kind(*kind, language)));
        match allowed.is_empty() {
            true => terms,
            false => texts::lesson_terms_allowing(language, &allowed.join(", "), &terms),
        }
    }

    fn filters(&self) -> Vec<FaultFilter> {
        self.kinds.iter().filter_map(|kind| FaultFilter::named(kind)).collect()
    }

    /// Selects the texts about crashes or about other faults.
    fn fault_word(&self) -> &'static str {
        if self.kinds == [FaultKind::Crash.name()] {
            "crash"
        } else {
            "fault"
        }
    }

    fn changes(&self) -> &'static [DesignChange] {
        self.exercise.map_or(&[], |exercise| &exercise.changes)
    }
}

/// A repair step with its design.
#[derive(Clone)]
pub(super) struct RepairExam {
    pub start: Loaded,
    pub repair: Repair,
    /// The outside party that has agreed to change.
    pub helper: Option<&'static str>,
}

impl RepairExam {
    /// Checks that the design has one of the switches on offer. The others may appear with it, as `mark` does with `outbox`.
    pub fn check_switches(&self, line: u32, spent: &mut u64) -> Result<(), LessonError> {
        let Some(keys) = self.repair.switches.as_ref().filter(|keys| !keys.is_empty()) else {
            return Ok(());
        };
        let all = self.start.switches(spent);
        match all.iter().any(|switch| self.repair.offers(switch)) {
            true => Ok(()),
            false => Err(missing_switch(line, quoted(keys).trim_matches('`'), &all)),
        }
    }

    /// Begins the trial of a text.
    ///
    /// # Errors
    /// The refusal of a text that has errors or changes the task.
    pub fn trial(&self, text: &str, spent: &mut u64) -> Result<RepairTrial, Box<Grade>> {
        let design = Loaded::read(text, spent).ok();
        let reference = design
            .as_ref()
            .map_or(self.start.clone(), |design| self.reference(design, spent));
        if task::altered(&self.start.text, text, self.helper).is_some()
            && let Some(difference) = task::altered(&reference.text, text, self.helper)
        {
            return Err(Grade::altered(|language| correction(&difference, language)).into());
        }
        let design = design.ok_or_else(|| Grade::refused(texts::exercise_unreadable))?;
        // Refuse a text with another number of causes: a handler that does nothing would lose nothing.
        let (wanted, found) = (causes(&reference, spent), causes(&design, spent));
        if wanted != found {
            return Err(Grade::refused(|language| texts::task_work_missing(language, &found, &wanted)).into());
        }
        Ok(RepairTrial::new(
            design,
            &self.repair,
            kept_in_sweeps(&reference.faults()),
        ))
    }

    /// Returns the start text with the offered switches set as in `design`. A switch may change a promise, an outside party or a fault.
    fn reference(&self, design: &Loaded, spent: &mut u64) -> Loaded {
        let is_plain = kept_in_sweeps(&self.start.faults()).is_empty()
            && task::altered(&self.start.text, &design.text, self.helper).is_none();
        let mut reference = self.start.clone();
        if is_plain || self.repair.switches.is_none() {
            return reference;
        }
        let mut switches = reference.switches(spent);
        for wanted in design
            .switches(spent)
            .iter()
            .filter(|switch| self.repair.offers(switch))
        {
            let choice = wanted.current().name();
            let differing = switches::find(&switches, &wanted.key()).filter(|switch| switch.current().name() != choice);
            let text = differing.and_then(|switch| switch.apply(&reference.text, &reference.scenario, choice));
            if let Some(changed) = text.and_then(|text| Loaded::read(&text, spent).ok()) {
                switches = changed.switches(spent);
                reference = changed;
            }
        }
        reference
    }

    /// Restores the task in a text, and keeps the rest.
    pub fn restored(&self, text: &str) -> String {
        let design = Loaded::read(text, &mut 0).ok();
        let reference = design.map_or(self.start.clone(), |design| self.reference(&design, &mut 0));
        task::restored(&reference.text, text, self.helper)
    }

    /// Returns the number of changes in an exercise.
    pub fn count(&self, text: &str) -> Option<u32> {
        u32::try_from(count::changes(self.repair.exercise?, text)).ok()
    }

    /// Returns the party that can make a change of the exercise.
    pub fn possible_helper(&self, party: Option<&str>) -> Option<&'static str> {
        let mut helpers = self.repair.changes().iter().filter_map(|change| change.help);
        helpers.find(|helper| party.is_none_or(|party| party == *helper))
    }

    fn offered_changes(&self) -> impl Iterator<Item = &'static DesignChange> {
        let changes = self.repair.changes().iter();
        changes.filter(|change| change.help.is_none() || change.help == self.helper)
    }

    pub fn options(&self, text: &str, language: Language) -> Vec<ChangeOption> {
        let option = |change: &'static DesignChange| {
            let state = edits::standing(text, change);
            ChangeOption {
                id: change.id,
                label: label(change, language),
                made: state == ChangeState::In,
                blocked: match state {
                    ChangeState::Blocked(line) => texts::change_blocked(language, &line.trim()),
                    ChangeState::In | ChangeState::Out => String::new(),
                },
            }
        };
        self.offered_changes().map(option).collect()
    }

    pub fn toggled(&self, text: &str, id: &str) -> Option<String> {
        edits::toggled(text, self.offered_changes().find(|change| change.id == id)?)
    }

    /// Returns the grade of a trial so far.
    pub fn grade(&self, trial: &RepairTrial, spent: &mut u64) -> Grade {
        let changes = self.count(&trial.design.text);
        let solved = Wording::of(|language| match changes {
            Some(changes) => texts::exercise_solved(language, &changes),
            None => texts::lesson_repaired(language).to_owned(),
        });
        Grade {
            changes,
            ..trial.grade(solved, spent)
        }
    }
}

fn label(change: &DesignChange, language: Language) -> String {
    let title = change.title.text(language.code());
    match change.help {
        None => title.to_owned(),
        Some(party) => texts::change_of_party(language, &title, &party),
    }
}

/// Returns the number of causes that the promises are about, in a run without faults.
fn causes(design: &Loaded, spent: &mut u64) -> usize {
    verdict::answers(&design.scenario, &LessonRun::new(design, &[], spent).trace.last).len()
}

/// Names the part of the task that was changed, and how to restore it.
fn correction(difference: &TaskDifference, language: Language) -> String {
    let rule = match difference.part {
        TaskPart::Until => texts::task_until(language),
        TaskPart::Rows => texts::task_rows(language),
        TaskPart::Outside => texts::task_outside(language),
        TaskPart::Work => texts::task_work(language),
        TaskPart::Promises => texts::task_promises(language),
    };
    let original = &difference.asked;
    let correction = match &difference.line {
        Some(line) if original.is_empty() => texts::task_line_added(language, line),
        Some(line) => texts::task_line_changed(language, line, original),
        None => texts::task_line_removed(language, original),
    };
    format!("{rule} {correction}")
}
