//! Searches for a repair among the edits that a step offers, fewest edits first.
//!
//! Changes by another system are tried only after all combinations of the learner's changes. So the search also tests the claim that an
//! exercise needs help.

use super::{RepairExam, RepairTrial, SOLVED_WITH_HELP, count, edits, label};
use crate::base::texts;
use crate::catalog::challenges::DesignChange;
use crate::change::edits::moves::{Direction, move_step};
use crate::change::edits::switches::Switch;
use crate::lessons::design::Loaded;
use crate::lessons::{Attempt, Grade, Solution, Standing, Wording, statements};
use crate::search::kept_in_sweeps;
use std::collections::{BTreeSet, VecDeque};
use std::rc::Rc;

const DESIGNS_MAX: usize = 2_000;

pub(in crate::lessons) struct SolutionSearch {
    exam: RepairExam,
    /// Edits to try: those that the learner can make alone, and those of designs that need help.
    unaided: VecDeque<(Rc<Path>, LearnerEdit)>,
    helped: VecDeque<(Rc<Path>, LearnerEdit)>,
    /// Programs without comments, because an edit leaves its undo marks in comments.
    seen: BTreeSet<String>,
    trying: Option<(Path, RepairTrial)>,
}

/// A design and the edits that led to it.
#[derive(Clone)]
struct Path {
    design: Loaded,
    edits: Vec<Wording>,
    is_helped: bool,
}

enum LearnerEdit {
    Nothing,
    Change(&'static DesignChange),
    Switch {
        switch: Rc<Switch>,
        choice: usize,
    },
    Move {
        line: u32,
        code: String,
        direction: Direction,
    },
}

enum Ending {
    Found(Box<(Path, RepairTrial)>),
    Exhausted,
    /// A limit was reached.
    Cut,
}

impl SolutionSearch {
    /// Also tries the changes of `helper`.
    pub fn new(exam: &RepairExam, helper: Option<&'static str>) -> SolutionSearch {
        let start = Path {
            design: exam.start.clone(),
            edits: Vec::new(),
            is_helped: false,
        };
        SolutionSearch {
            exam: RepairExam { helper, ..exam.clone() },
            unaided: VecDeque::from([(Rc::new(start), LearnerEdit::Nothing)]),
            helped: VecDeque::new(),
            seen: BTreeSet::new(),
            trying: None,
        }
    }

    fn proceed(&mut self, spent: &mut u64) -> Option<Ending> {
        let Some((path, mut trial)) = self.trying.take() else {
            return self.begin_next(spent);
        };
        let is_over = trial.proceed(spent);
        if trial.breaking().is_some() {
            self.add_edits(Rc::new(path), spent);
        } else if !is_over {
            self.trying = Some((path, trial));
        } else if trial.survived() {
            return Some(Ending::Found(Box::new((path, trial))));
        } else {
            return Some(Ending::Cut);
        }
        None
    }

    fn begin_next(&mut self, spent: &mut u64) -> Option<Ending> {
        let Some((before, edit)) = self.unaided.pop_front().or_else(|| self.helped.pop_front()) else {
            return Some(Ending::Exhausted);
        };
        if self.seen.len() >= DESIGNS_MAX {
            return Some(Ending::Cut);
        }
        // An edit compiles its result.
        *spent += 2 * before.design.text.len() as u64;
        let text = edit.applied(&before.design)?;
        if !self.seen.insert(count::program_of(&text)) {
            return None;
        }
        let trial = self.exam.trial(&text, spent).ok()?;
        let path = Path {
            design: trial.design.clone(),
            edits: before.edits.iter().cloned().chain(edit.words()).collect(),
            is_helped: before.is_helped || edit.needs_help(),
        };
        self.trying = Some((path, trial));
        None
    }

    fn add_edits(&mut self, path: Rc<Path>, spent: &mut u64) {
        let repair = &self.exam.repair;
        let mut edits: Vec<LearnerEdit> = self.exam.offered_changes().map(LearnerEdit::Change).collect();
        let switches = repair.switches.as_ref().map(|_| path.design.switches(spent));
        for switch in switches
            .into_iter()
            .flatten()
            .filter(|switch| repair.offers(switch))
            .map(Rc::new)
        {
            edits.extend((0..switch.choices().len()).map(|choice| LearnerEdit::Switch {
                switch: switch.clone(),
                choice,
            }));
        }
        // The named changes of an exercise include the moves that matter.
        if repair.moves && repair.exercise.is_none() {
            for (line, code) in statements(&path.design.text) {
                let directions = [Direction::Later, Direction::Earlier];
                edits.extend(directions.map(|direction| LearnerEdit::Move {
                    line,
                    code: code.clone(),
                    direction,
                }));
            }
        }
        for edit in edits {
            let queue = if path.is_helped || edit.needs_help() {
                &mut self.helped
            } else {
                &mut self.unaided
            };
            queue.push_back((path.clone(), edit));
        }
    }

    pub fn solve(&mut self, spent: &mut u64) -> Option<Result<Solution, Wording>> {
        let (path, trial) = match self.proceed(spent)? {
            Ending::Found(found) => *found,
            Ending::Exhausted => {
                return Some(Err(Wording::of(|language| {
                    texts::lesson_no_repair(language, &self.seen.len())
                })));
            }
            Ending::Cut => return Some(Err(Wording::of(texts::lesson_too_much_work))),
        };
        if path.edits.is_empty() {
            return Some(Err(Wording::joined([
                Wording::of(texts::lesson_holds_already),
                trial.coverage(),
            ])));
        }
        let text = without_crashes(&path.design);
        let attempt = match self.exam.helper.filter(|_| path.is_helped) {
            Some(party) => Attempt::Help(party.to_owned()),
            None => Attempt::Text(text.clone()),
        };
        // A step may move several times, so repeated sentences must stay.
        let edits = Wording::of(|language| Vec::from_iter(path.edits.iter().map(|edit| edit.text(language))).join(" "));
        Some(Ok(Solution::new(
            attempt,
            Wording::joined([edits, trial.coverage()]),
            text,
        )))
    }

    /// Grades the claim that the exercise needs the help of a party.
    pub fn grade_claim(&mut self, party: &str, spent: &mut u64) -> Option<Grade> {
        Some(match self.proceed(spent)? {
            Ending::Found(found) if found.0.is_helped => Grade {
                changes: Some(SOLVED_WITH_HELP),
                ..Grade::new(
                    Standing::Right,
                    Wording::of(|language| texts::claim_right(language, &party)),
                )
            },
            Ending::Found(_) => Grade::not_yet(Wording::of(texts::claim_wrong)),
            Ending::Exhausted => Grade::not_yet(Wording::of(|language| texts::claim_wrong_party(language, &party))),
            Ending::Cut => Grade::refused(|language| texts::too_many_combinations(language, &self.seen.len())),
        })
    }

    pub fn progress(&self) -> Wording {
        let tried = self.seen.len();
        let all = 2_usize
            .saturating_pow(self.exam.offered_changes().map(|_| 1).sum())
            .max(tried);
        Wording::of(|language| texts::claim_trying(language, &all, &tried))
    }
}

/// Returns the text with only the faults that strike in every run of a trial.
fn without_crashes(design: &Loaded) -> String {
    design.text_with(&kept_in_sweeps(&design.faults()))
}

impl LearnerEdit {
    fn applied(&self, design: &Loaded) -> Option<String> {
        let Loaded { text, scenario } = design;
        match self {
            LearnerEdit::Nothing => Some(text.to_string()),
            LearnerEdit::Change(change) => edits::made(text, change),
            LearnerEdit::Switch { switch, choice } => switch.apply(text, scenario, switch.choices()[*choice].name()),
            LearnerEdit::Move { line, direction, .. } => Some(move_step(text, scenario, *line, *direction).ok()?.text),
        }
    }

    fn needs_help(&self) -> bool {
        matches!(self, LearnerEdit::Change(change) if change.help.is_some())
    }

    fn words(&self) -> Option<Wording> {
        Some(match self {
            LearnerEdit::Nothing => return None,
            LearnerEdit::Change(change) => Wording::of(|language| format!("{}.", label(change, language))),
            LearnerEdit::Switch { switch, choice } => Wording::of(|language| {
                format!(
                    "{}: {}.",
                    switch.label(language),
                    switch.choices()[*choice].label(language)
                )
            }),
            LearnerEdit::Move { code, direction, .. } => Wording::of(|language| match direction {
                Direction::Earlier => texts::lesson_move_up(language, code),
                Direction::Later => texts::lesson_move_down(language, code),
            }),
        })
    }
}
