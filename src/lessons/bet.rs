//! Bets: the true answer, the grade of each, and the part of the run that may be shown before.

use super::design::{LessonDesign, Loaded};
use super::observation::Observation;
use super::outcome::OutcomeClause;
use super::run::LessonRun;
use super::{Answer, Attempt, Grade, LessonError, Solution, Standing, Step, Wording, reply};
use crate::base::fact::EventId;
use crate::base::texts;
use crate::judge::verdict::FindingDetails;
use crate::model::program::FindingKind;

pub(super) struct Bet {
    line: u32,
    answers: Vec<Answer>,
    /// The distinct designs, and for each answer the index of its design.
    designs: Vec<LessonDesign>,
    design_of: Vec<usize>,
    /// One per design that has been started.
    observations: Vec<Observation>,
}

impl Bet {
    pub fn new(step: &Step, answers: &[Answer]) -> Bet {
        let mut designs: Vec<LessonDesign> = Vec::new();
        let mut design_of = Vec::new();
        for answer in answers {
            let design = answer.design.as_ref().unwrap_or(&step.design);
            let known = designs.iter().position(|other| other == design);
            design_of.push(known.unwrap_or(designs.len()));
            designs.extend(known.is_none().then(|| design.clone()));
        }
        Bet {
            line: step.task_line,
            answers: answers.to_vec(),
            designs,
            design_of,
            observations: Vec::new(),
        }
    }

    /// Returns the index of the true answer, once all runs are known.
    fn proceed(&mut self, spent: &mut u64) -> Option<Result<usize, LessonError>> {
        if self.observations.last_mut().is_some_and(|last| !last.proceed(spent)) {
            return None;
        }
        let index = self.observations.len();
        let Some(design) = self.designs.get(index) else {
            return Some(self.true_answer());
        };
        let mut answers = self.answers.iter().zip(&self.design_of);
        let with_sweep = answers.any(|(answer, design)| *design == index && answer.outcome.needs_sweep());
        match design.load(spent) {
            Ok(loaded) => self.observations.push(Observation::new(&loaded, with_sweep, spent)),
            Err(error) => return Some(Err(error)),
        }
        None
    }

    fn observation(&self, answer: usize) -> &Observation {
        &self.observations[self.design_of[answer]]
    }

    fn true_answer(&self) -> Result<usize, LessonError> {
        let mut true_ones = Vec::new();
        for (index, Answer { line, outcome, .. }) in self.answers.iter().enumerate() {
            let observation = self.observation(index);
            if outcome.counts_effects() && observation.run.effects().is_none() {
                return Err(LessonError::new(*line, texts::lesson_no_effects));
            }
            let open = || LessonError {
                line: *line,
                cause: observation.open_reason(),
            };
            true_ones.extend(observation.meets(outcome).ok_or_else(open)?.then_some(index));
        }
        let lines = Vec::from_iter(true_ones.iter().map(|index| self.answers[*index].line.to_string())).join(", ");
        let problem = match true_ones[..] {
            [only] => return Ok(only),
            [] => Wording::of(texts::lesson_no_true_answer),
            _ => Wording::of(|language| texts::lesson_several_true_answers(language, &lines)),
        };
        let facts = (0..self.answers.len()).map(|index| self.facts(index));
        let cause = Wording::joined([problem].into_iter().chain(facts));
        Err(LessonError { line: self.line, cause })
    }

    fn facts(&self, answer: usize) -> Wording {
        let (observation, outcome) = (self.observation(answer), &self.answers[answer].outcome);
        let effects = observation.run.effects().filter(|_| outcome.counts_effects());
        let count =
            effects.map(|(_, count)| Wording::of(|language| texts::lesson_ends_with(language, &count.text(language))));
        Wording::joined(
            [observation.facts(&outcome.0, LessonRun::headline)]
                .into_iter()
                .chain(count),
        )
    }

    pub fn solve(&mut self, spent: &mut u64) -> Option<Result<Solution, LessonError>> {
        Some(self.proceed(spent)?.and_then(|index| self.solution(index)))
    }

    fn solution(&self, index: usize) -> Result<Solution, LessonError> {
        for (index, answer) in self.answers.iter().enumerate() {
            if let Some((_, cause)) = self
                .observation(index)
                .run
                .missed_fault()
                .filter(|_| answer.outcome.needs_run())
            {
                return Err(LessonError {
                    line: answer.line,
                    cause,
                });
            }
        }
        let (answer, observation) = (&self.answers[index], self.observation(index));
        let words = Wording::joined([named(answer), observation.facts(&answer.outcome.0, LessonRun::headline)]);
        Ok(Solution::new(
            Attempt::Answer(index),
            words,
            observation.run.design.text.to_string(),
        ))
    }

    pub fn grade(&mut self, chosen: usize, spent: &mut u64) -> Option<Grade> {
        let true_one = match self.proceed(spent)? {
            Ok(index) => index,
            Err(error) => return Some(Grade::refused(|language| error.text(language))),
        };
        let Some(answer) = self.answers.get(chosen) else {
            return Some(Grade::refused(texts::lesson_other_task));
        };
        let observation = self.observation(chosen);
        let mut grade = match self.refuted_clause(chosen) {
            None => Grade {
                scene: Some(observation.run.scene(None)),
                ..Grade::right(observation.facts(&answer.outcome.0, LessonRun::result))
            },
            Some(clause) => {
                let status = Wording::joined([
                    Wording::of(texts::lesson_wrong),
                    observation.facts(&[clause], LessonRun::result),
                ]);
                let (reply, scene) = reply::to_clause(observation, clause, spent);
                let design = answer.design.as_ref().map(|_| named(answer));
                Grade {
                    detail: Wording::joined(design.into_iter().chain([reply])),
                    scene: Some(scene),
                    ..Grade::new(Standing::Wrong, status)
                }
            }
        };
        grade.answer = Some(true_one);
        Some(grade)
    }

    /// Returns a false clause of an answer. Prefers the clause that the fewest answers share, so that the reply is specific.
    fn refuted_clause(&self, chosen: usize) -> Option<OutcomeClause> {
        let is_false = |clause: &&OutcomeClause| self.observation(chosen).is_true(**clause) == Some(false);
        let sharing = |clause: &&OutcomeClause| {
            self.answers
                .iter()
                .filter(|other| other.outcome.0.contains(clause))
                .count()
        };
        let clauses = self.answers[chosen].outcome.0.iter();
        clauses.filter(is_false).min_by_key(sharing).copied()
    }
}

/// The label of an answer as the beginning of a reply.
fn named(answer: &Answer) -> Wording {
    Wording::of(|language| texts::lesson_named_answer(language, &answer.label.text(language)))
}

/// Returns the last event that does not give the answer away: the last fault before an effect is repeated or overtaken.
pub(super) fn shown_until(design: &Loaded, answers: &[Answer]) -> Option<EventId> {
    let run = LessonRun::new(design, &design.faults(), &mut 0);
    if answers.iter().all(|answer| !answer.outcome.needs_run()) {
        // A bet about crash points needs the steps in view, and a healthy run without faults says nothing about them.
        let is_plain = run.trace.faults().is_empty() && run.assessment.verdict.is_healthy();
        let last = run.trace.events.len().checked_sub(1).filter(|_| is_plain);
        return last.and_then(|last| EventId::try_from(last).ok());
    }
    let findings = run.assessment.findings.iter();
    let breaches = findings.filter_map(|finding| match (&finding.details, finding.kind) {
        (FindingDetails::Pairing { effects, .. }, FindingKind::Duplicate) => effects.get(1)?.made,
        (FindingDetails::Sequence { overtaker, .. }, _) => overtaker.made,
        _ => None,
    });
    let first_breach = breaches.min().unwrap_or(EventId::MAX);
    let strikes = run.trace.struck.iter().flatten();
    strikes.filter(|event| **event < first_breach).max().copied()
}
