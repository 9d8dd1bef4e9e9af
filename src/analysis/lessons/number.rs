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
use crate::analysis::bound::{self, Bound, BoundSearch, Number};
use crate::base::texts;
use std::collections::VecDeque;

pub(super) struct NumberExam {
    start: Loaded,
    pub number: Number,
    outcome: LessonOutcome,
    extreme: Option<Extreme>,
    /// Only for `holds`: the search until it is done, then its result.
    bound_search: Option<BoundSearch>,
    bound: Option<Bound>,
    /// Values of the slider that may have the outcome, the best first.
    open: VecDeque<i64>,
    /// The first of these values that has the outcome.
    best: Option<Tried>,
    scanning: Option<Tried>,
    attempt: Option<Tried>,
}

struct Tried {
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
        let numbers = bound::numbers(&start.text, &start.scenario);
        let is_named = |number: &&Number| {
            name == number.key() || name == number.kind.name() || name.parse().is_ok_and(|line| number.is_in_line(line))
        };
        let Some(number) = numbers.iter().find(is_named) else {
            let keys = quoted(numbers.iter().map(Number::key));
            return Err(Wording::of(|language| {
                texts::lesson_no_number(language, &numbers.len(), &keys, &name)
            }));
        };
        let is_bound = outcome.0 == [OutcomeClause::Sweep(SweepClause::Holds)];
        Ok(NumberExam {
            bound_search: is_bound.then(|| BoundSearch::new(&start.text, &start.scenario, number)),
            bound: None,
            open: best_first(number.scale().values(), extreme),
            start: start.clone(),
            number: number.clone(),
            outcome: outcome.clone(),
            extreme,
            best: None,
            scanning: None,
            attempt: None,
        })
    }

    /// Returns the value in a text that differs from the start in nothing else.
    pub fn value_in(&self, text: &str, spent: &mut u64) -> Result<i64, Box<Grade>> {
        let design = Loaded::read(text, spent).map_err(|_| Grade::altered(texts::exercise_unreadable))?;
        let numbers = bound::numbers(text, &design.scenario);
        let number = numbers.iter().find(|number| number.key() == self.number.key());
        let value = number.and_then(|number| number.value);
        let is_only_change = |value: &i64| {
            let plain = |number: &Number, text: &str| number.with_value(text, *value);
            number.is_some_and(|number| has_same_program(&plain(&self.number, &self.start.text), &plain(number, text)))
        };
        let label = |language| self.number.label(language);
        if has_same_program(&self.start.text, text) {
            return Err(Grade::refused(|language| texts::lesson_choose_number(language, &label(language))).into());
        }
        let altered = || Grade::altered(|language| texts::lesson_only_number(language, &label(language))).into();
        value.filter(is_only_change).ok_or_else(altered)
    }

    fn tried(&self, value: i64, spent: &mut u64) -> Option<Tried> {
        let design = Loaded::read(&self.number.with_value(&self.start.text, value), spent).ok()?;
        let observation = Observation::new(&design, self.outcome.needs_sweep(), spent);
        Some(Tried { value, observation })
    }

    /// Returns false if the bound has found a failure with this value.
    fn is_within_bound(&self, value: i64) -> bool {
        let rows = self.bound.iter().flat_map(|bound| &bound.rows);
        let mut ranges = rows.filter_map(|row| row.at(value));
        ranges.all(|range| range.outcome == bound::Outcome::Holds)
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
            let values = bound.scale.values();
            (self.bound, self.bound_search) = (Some(bound), None);
            self.open = best_first(values.filter(|value| self.is_within_bound(*value)), self.extreme);
        }
        false
    }

    /// Returns true when the search has ended, with or without a best value.
    fn proceed_scan(&mut self, spent: &mut u64) -> bool {
        if !self.proceed_bound(spent) {
            return false;
        }
        if self
            .scanning
            .as_mut()
            .is_some_and(|tried| !tried.observation.proceed(spent))
        {
            return false;
        }
        if let Some(tried) = self.scanning.take().filter(|tried| self.is_met(tried)) {
            self.best = Some(tried);
            self.open.clear();
        }
        let Some(value) = self.open.pop_front() else {
            return true;
        };
        self.scanning = self.tried(value, spent);
        false
    }

    fn is_met(&self, tried: &Tried) -> bool {
        tried.observation.meets(&self.outcome) == Some(true) && self.is_within_bound(tried.value)
    }

    pub fn solve(&mut self, spent: &mut u64) -> Option<Result<Solution, Wording>> {
        self.proceed_scan(spent).then_some(())?;
        if let Some(value) = self.number.value
            && self.grade(value, spent)?.standing == Standing::Right
        {
            return Some(Err(Wording::of(texts::lesson_number_solved)));
        }
        let Some(best) = &self.best else {
            return Some(Err(Wording::of(|language| {
                texts::lesson_no_value(language, &self.number.label(language))
            })));
        };
        let text = best.observation.run.design.text.to_string();
        let words = Wording::joined([
            self.named(best.value),
            best.observation.facts(&self.outcome.0, LessonRun::headline),
        ]);
        Some(Ok(Solution::new(Attempt::Number(best.value), words, text)))
    }

    /// "Visibility timeout: 41 s."
    fn named(&self, value: i64) -> Wording {
        Wording::of(|language| {
            format!(
                "{}: {}.",
                self.number.label(language),
                self.number.shown(value, language)
            )
        })
    }

    pub fn grade(&mut self, value: i64, spent: &mut u64) -> Option<Grade> {
        if self.attempt.as_ref().is_none_or(|tried| tried.value != value) {
            self.attempt = self.tried(value, spent);
        }
        let Some(attempt) = &mut self.attempt else {
            return Some(Grade::refused(texts::exercise_unreadable));
        };
        attempt.observation.proceed(spent).then_some(())?;
        if attempt.observation.meets(&self.outcome) != Some(true) {
            let (observation, outcome) = (&self.attempt.as_ref()?.observation, &self.outcome);
            return Some(refuted(self.named(value), observation, outcome, spent));
        }
        let is_known = if self.extreme.is_some() {
            self.proceed_scan(spent)
        } else {
            self.proceed_bound(spent)
        };
        is_known.then_some(())?;
        let facts = self
            .attempt
            .as_ref()?
            .observation
            .facts(&self.outcome.0, LessonRun::result);
        let with_value = |result| Wording::joined([self.named(value), result]);
        Some(match self.objection(value) {
            Some(objection) => Grade::not_yet(with_value(objection)),
            None => Grade::right(with_value(facts)),
        })
    }

    /// Says why a value is not right although its runs have the outcome.
    fn objection(&self, value: i64) -> Option<Wording> {
        if !self.is_within_bound(value) {
            return Some(Wording::of(texts::lesson_other_timing));
        }
        let best = self.best.as_ref()?.value;
        match self.extreme? {
            Extreme::Smallest => (value > best).then(|| Wording::of(texts::lesson_smaller_value)),
            Extreme::Largest => (value < best).then(|| Wording::of(texts::lesson_larger_value)),
        }
    }
}

fn refuted(value: Wording, observation: &Observation, outcome: &LessonOutcome, spent: &mut u64) -> Grade {
    let mut clauses = outcome.0.iter().copied();
    let Some(clause) = clauses.find(|clause| observation.is_true(*clause) == Some(false)) else {
        return Grade::not_yet(Wording::joined([value, observation.open_reason()]));
    };
    let (detail, scene) = reply::to_clause(observation, clause, spent);
    Grade {
        detail,
        scene: Some(scene),
        ..Grade::not_yet(Wording::joined([
            value,
            observation.facts(&[clause], LessonRun::result),
        ]))
    }
}

fn best_first(ascending: impl Iterator<Item = i64>, extreme: Option<Extreme>) -> VecDeque<i64> {
    let mut values: Vec<i64> = ascending.collect();
    if extreme == Some(Extreme::Largest) {
        values.reverse();
    }
    values.into()
}
