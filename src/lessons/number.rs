//! Find steps that ask for a number.
//!
//! The outcome `holds` must agree with the ranges shown on the slider, so it also covers the phases of timers.

use super::design::{Loaded, quoted};
use super::observation::Observation;
use super::outcome::{LessonOutcome, OutcomeClause, SweepClause};
use super::repair::has_same_program;
use super::run::LessonRun;
use super::work::PIECE;
use super::{Attempt, Extreme, Grade, Solution, Standing, Wording, reply};
use crate::base::texts;
use crate::change::bound::{self, Bound, BoundSearch, Number};
use std::collections::VecDeque;

pub(super) struct NumberExam {
    start: Loaded,
    pub number: Number,
    outcome: LessonOutcome,
    extreme: Option<Extreme>,
    /// The search for the bound while it runs. Only `holds` needs one.
    bound_search: Option<BoundSearch>,
    /// The result of that search.
    bound: Option<Bound>,
    /// Values of the slider that the scan has yet to try, the best first.
    untried: VecDeque<i64>,
    /// The value that the scan is trying.
    scanning: Option<Trial>,
    /// The first value of the scan that has the outcome.
    best: Option<Trial>,
    /// The value that is being graded.
    attempt: Option<Trial>,
}

/// The runs of the design with one value of the number.
struct Trial {
    value: i64,
    observation: Observation,
}

impl NumberExam {
    /// # Errors
    /// The design has no such number.
    pub fn new(
        start: &Loaded,
        name: &str,
        extreme: Option<Extreme>,
        outcome: &LessonOutcome,
    ) -> Result<NumberExam, Wording> {
        let number = find_number(start, name)?;
        let needs_bound = outcome.0 == [OutcomeClause::Sweep(SweepClause::Holds)];
        Ok(NumberExam {
            bound_search: needs_bound.then(|| BoundSearch::new(&start.text, &start.scenario, &number)),
            bound: None,
            untried: best_first(number.scale().values(), extreme),
            start: start.clone(),
            number,
            outcome: outcome.clone(),
            extreme,
            scanning: None,
            best: None,
            attempt: None,
        })
    }

    /// Returns the value in a text that differs from the start in nothing else.
    pub fn value_in(&self, text: &str, spent: &mut u64) -> Result<i64, Box<Grade>> {
        let Ok(design) = Loaded::read(text, spent) else {
            return Err(Grade::altered(texts::exercise_unreadable).into());
        };
        if has_same_program(&self.start.text, text) {
            let grade = Grade::refused(|language| texts::lesson_choose_number(language, &self.number.label(language)));
            return Err(grade.into());
        }
        let Some(value) = self.only_changed_value(text, &design) else {
            let grade = Grade::altered(|language| texts::lesson_only_number(language, &self.number.label(language)));
            return Err(grade.into());
        };
        Ok(value)
    }

    fn only_changed_value(&self, text: &str, design: &Loaded) -> Option<i64> {
        let numbers = bound::numbers(text, &design.scenario);
        let number = numbers.iter().find(|number| number.key() == self.number.key())?;
        let value = number.value?;

        // Write the value into both texts, so that its spelling makes no difference.
        let expected = self.number.with_value(&self.start.text, value);
        let found = number.with_value(text, value);
        has_same_program(&expected, &found).then_some(value)
    }

    /// Returns `None` while there is work left.
    pub fn solve(&mut self, spent: &mut u64) -> Option<Result<Solution, Wording>> {
        if !self.proceed_scan(spent) {
            return None;
        }
        if let Some(start_value) = self.number.value {
            let grade = self.grade(start_value, spent)?;
            if grade.standing == Standing::Right {
                return Some(Err(Wording::of(texts::lesson_number_solved)));
            }
        }
        Some(self.solution())
    }

    fn solution(&self) -> Result<Solution, Wording> {
        let Some(best) = &self.best else {
            let error = Wording::of(|language| texts::lesson_no_value(language, &self.number.label(language)));
            return Err(error);
        };
        let facts = best.observation.facts(&self.outcome.0, LessonRun::headline);
        let words = self.after_value(best.value, facts);
        let text = best.observation.run.design.text.to_string();
        Ok(Solution::new(Attempt::Number(best.value), words, text))
    }

    /// Returns `None` while there is work left.
    pub fn grade(&mut self, value: i64, spent: &mut u64) -> Option<Grade> {
        if self.attempt.as_ref().is_none_or(|attempt| attempt.value != value) {
            self.attempt = self.begin_trial(value, spent);
        }
        let Some(attempt) = &mut self.attempt else {
            return Some(Grade::refused(texts::exercise_unreadable));
        };
        if !attempt.observation.proceed(spent) {
            return None;
        }

        let has_outcome = attempt.observation.meets(&self.outcome) == Some(true);
        if has_outcome && !self.proceed_comparison(spent) {
            return None;
        }

        let attempt = self.attempt.as_ref()?;
        if !has_outcome {
            return Some(self.grade_without_outcome(attempt, spent));
        }
        Some(self.grade_with_outcome(attempt))
    }

    fn grade_without_outcome(&self, attempt: &Trial, spent: &mut u64) -> Grade {
        let observation = &attempt.observation;
        let mut clauses = self.outcome.0.iter().copied();
        let Some(false_clause) = clauses.find(|clause| observation.is_true(*clause) == Some(false)) else {
            return Grade::not_yet(self.after_value(attempt.value, observation.open_reason()));
        };

        let (detail, scene) = reply::to_clause(observation, false_clause, spent);
        let facts = observation.facts(&[false_clause], LessonRun::result);
        Grade {
            detail,
            scene: Some(scene),
            ..Grade::not_yet(self.after_value(attempt.value, facts))
        }
    }

    fn grade_with_outcome(&self, attempt: &Trial) -> Grade {
        if let Some(objection) = self.objection(attempt.value) {
            return Grade::not_yet(self.after_value(attempt.value, objection));
        }
        let facts = attempt.observation.facts(&self.outcome.0, LessonRun::result);
        Grade::right(self.after_value(attempt.value, facts))
    }

    /// Says why a value is not right although its runs have the outcome.
    fn objection(&self, value: i64) -> Option<Wording> {
        if !self.is_within_bound(value) {
            return Some(Wording::of(texts::lesson_other_timing));
        }
        let best = self.best.as_ref()?.value;
        match self.extreme? {
            Extreme::Smallest if value > best => Some(Wording::of(texts::lesson_smaller_value)),
            Extreme::Largest if value < best => Some(Wording::of(texts::lesson_larger_value)),
            _ => None,
        }
    }

    /// Puts a sentence such as "Visibility timeout: 41 s." before the words.
    fn after_value(&self, value: i64, words: Wording) -> Wording {
        let named = Wording::of(|language| {
            let label = self.number.label(language);
            let shown = self.number.shown(value, language);
            format!("{label}: {shown}.")
        });
        Wording::joined([named, words])
    }

    /// Returns true when all is known that [`NumberExam::objection`] compares a value with.
    fn proceed_comparison(&mut self, spent: &mut u64) -> bool {
        match self.extreme {
            Some(_) => self.proceed_scan(spent),
            None => self.proceed_bound(spent),
        }
    }

    /// Returns true when the bound is known, or is not needed.
    fn proceed_bound(&mut self, spent: &mut u64) -> bool {
        let Some(search) = &mut self.bound_search else {
            return true;
        };
        let before = search.work_done();
        let is_done = search.advance(PIECE);
        *spent += search.work_done().saturating_sub(before);
        if is_done {
            let bound = search.bound();
            self.keep_bound(bound);
        }
        false
    }

    /// Ends the search for the bound, and limits the scan to the values within it.
    fn keep_bound(&mut self, bound: Bound) {
        let values = bound.scale.values();
        self.bound = Some(bound);
        self.bound_search = None;
        self.untried = best_first(values.filter(|value| self.is_within_bound(*value)), self.extreme);
    }

    /// Returns false if the bound has found a failure with this value.
    fn is_within_bound(&self, value: i64) -> bool {
        let Some(bound) = &self.bound else {
            return true;
        };
        let mut ranges = bound.rows.iter().filter_map(|row| row.at(value));
        ranges.all(|range| range.outcome == bound::Outcome::Holds)
    }

    /// Returns true when the scan has ended, with or without a best value.
    fn proceed_scan(&mut self, spent: &mut u64) -> bool {
        if !self.proceed_bound(spent) {
            return false;
        }
        if let Some(trial) = &mut self.scanning
            && !trial.observation.proceed(spent)
        {
            return false;
        }

        if let Some(trial) = self.scanning.take()
            && self.is_met(&trial)
        {
            self.best = Some(trial);
            self.untried.clear();
        }
        let Some(value) = self.untried.pop_front() else {
            return true;
        };
        self.scanning = self.begin_trial(value, spent);
        false
    }

    fn is_met(&self, trial: &Trial) -> bool {
        trial.observation.meets(&self.outcome) == Some(true) && self.is_within_bound(trial.value)
    }

    /// Returns `None` if the text has an error with this value.
    fn begin_trial(&self, value: i64, spent: &mut u64) -> Option<Trial> {
        let text = self.number.with_value(&self.start.text, value);
        let design = Loaded::read(&text, spent).ok()?;
        let observation = Observation::new(&design, self.outcome.needs_sweep(), spent);
        Some(Trial { value, observation })
    }
}

fn find_number(design: &Loaded, name: &str) -> Result<Number, Wording> {
    let numbers = bound::numbers(&design.text, &design.scenario);
    if let Some(number) = numbers.iter().find(|number| has_name(number, name)) {
        return Ok(number.clone());
    }
    let keys = quoted(numbers.iter().map(Number::key));
    let error = Wording::of(|language| texts::lesson_no_number(language, &numbers.len(), &keys, &name));
    Err(error)
}

/// A lesson names a number by its key, its kind or its line.
fn has_name(number: &Number, name: &str) -> bool {
    name == number.key() || name == number.kind.name() || name.parse().is_ok_and(|line| number.is_in_line(line))
}

fn best_first(ascending: impl Iterator<Item = i64>, extreme: Option<Extreme>) -> VecDeque<i64> {
    let mut values: Vec<i64> = ascending.collect();
    if extreme == Some(Extreme::Largest) {
        values.reverse();
    }
    values.into()
}
