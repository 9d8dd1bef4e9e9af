//! Tries the other answers of each question, and chooses the questions that are worth asking.

use super::{OpenQuestion, Reading};
use crate::base::sorting::SharedSort;
use crate::import::outcome::{EVENTS_OF_ANSWERS_MAX, outcome_within};
use crate::import::outline::{Act, PassStart};
use crate::import::questions::QUESTIONS_MAX;
use crate::import::{AnswerKind, ImportOutcome, ImportQuestion, QuestionId, QuestionKind};
use crate::judge::verdict::Verdict;
use crate::model::draft::Unmodelled;

impl Reading {
    /// Returns the questions to ask: those of `first`, then the most decisive. `text` and `outcome` are those of the chosen answers.
    pub(super) fn questions(&self, text: &str, outcome: &ImportOutcome, first: &[QuestionId]) -> Vec<ImportQuestion> {
        let mut events = EVENTS_OF_ANSWERS_MAX;
        let question = |&OpenQuestion { id, possible, chosen }: &OpenQuestion| {
            let tried = possible.iter().enumerate().map(|(index, answer)| {
                let (text, outcome) = match index == chosen {
                    true => (text.to_owned(), Some(outcome.clone())),
                    false => outcome_within(self.text_with(id, *answer), &mut events),
                };
                (text, (*answer, outcome.map(|outcome| self.qualified(outcome))))
            });
            let (texts, answers) = tried.unzip();
            let (about, line) = self.subject(id);
            ImportQuestion {
                id,
                about: about.to_owned(),
                line,
                answers,
                texts,
                chosen,
            }
        };
        let place = |id: QuestionId| first.iter().position(|own| *own == id).unwrap_or(usize::MAX);
        let open = self.open.iter().filter(|open| self.is_worth_asking(open.id));
        let mut questions: Vec<ImportQuestion> = open.map(question).collect();
        questions.sort_shared_by_key(|question| (place(question.id), std::cmp::Reverse(question.difference())));
        let mut asked: Vec<ImportQuestion> = Vec::new();
        for question in questions {
            let is_same = |other: &ImportQuestion| other.id.kind == question.id.kind && other.about == question.about;
            let matters = question.difference() > 0 || first.contains(&question.id);
            if matters && asked.len() < QUESTIONS_MAX && !asked.iter().any(is_same) {
                asked.push(question);
            }
        }
        asked
    }

    /// A flow that begins by itself is rarely started again, unless it begins with the rows to work on. The table has its row.
    fn is_worth_asking(&self, question: QuestionId) -> bool {
        let pass = &self.outline.passes[question.pass];
        let is_job = pass.start != PassStart::Request || matches!(pass.acts().next(), Some(Act::Read(_)));
        question.kind != QuestionKind::Restarted || is_job || pass.hints.is_resumed
    }

    /// A design holds only as far as it was modelled, and a sweeper may cure what fails without it.
    pub(super) fn qualified(&self, mut outcome: ImportOutcome) -> ImportOutcome {
        let is_broken = matches!(outcome.verdict, Verdict::Broken(_));
        let mut unmodelled = self.table.unmodelled.iter();
        if unmodelled.any(|(_, what)| !is_broken || *what == Unmodelled::Sweeper) {
            (outcome.verdict, outcome.holding, outcome.crash_points) = (Verdict::Unknown, 0, 0);
            outcome.doubts.clear();
        }
        outcome
    }

    fn text_with(&self, question: QuestionId, answer: AnswerKind) -> String {
        let mut answers = vec![(question, answer)];
        answers.extend(self.answers.iter().filter(|(other, _)| *other != question));
        self.scenario(&answers).0
    }
}

impl ImportQuestion {
    /// Difference between the answers: another verdict counts more than other numbers. Whether somebody outside repeats a request says less
    /// about a design than what it does itself.
    fn difference(&self) -> usize {
        let weight = match self.id.kind {
            QuestionKind::Repeated | QuestionKind::Restarted => 1,
            QuestionKind::Recognised | QuestionKind::Changes => 2,
            _ => 20,
        };
        let broken = |outcome: &ImportOutcome| match outcome.verdict {
            Verdict::Broken(_) => outcome.crash_points - outcome.holding,
            _ => 0,
        };
        let chosen = self.answers[self.chosen].1.as_ref();
        let others = self.answers.iter().filter(|(_, outcome)| outcome.as_ref() != chosen);
        let differences = others.map(|(_, outcome)| match outcome.as_ref().zip(chosen) {
            Some((one, other)) => {
                100 * usize::from(one.verdict != other.verdict)
                    + usize::from(one.verdicts != other.verdicts)
                    + broken(one).abs_diff(broken(other))
            }
            None => 1,
        });
        weight * differences.max().unwrap_or(0)
    }
}
