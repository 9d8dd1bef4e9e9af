//! Writes the scenario for a set of answers, tries the other answers, and chooses the questions that are worth asking.

use super::outcome::{EVENTS_OF_ANSWERS_MAX, outcome_within};
use super::outline::Outline;
use super::pass::Act;
use super::{AnswerKind, ImportAnswers, ImportOutcome, ImportQuestion, QuestionId, QuestionKind, questions, write};
use crate::sorting::Sorting;
use crate::verdict::Verdict;

/// Questions of one diagram.
pub(super) const QUESTIONS_MAX: usize = 5;

/// A diagram that is understood, with the answers of the user.
pub(super) struct Answered<'a> {
    pub outline: &'a Outline,
    pub title: &'a str,
    pub answers: &'a ImportAnswers,
}

/// A question, its possible answers, and the index of the chosen one.
type OpenQuestion = (QuestionId, &'static [AnswerKind], usize);

impl Answered<'_> {
    /// Returns the scenario, the diagram's line for each of its lines, and the questions that came up.
    pub fn write(&self) -> (String, Vec<u32>, Vec<OpenQuestion>) {
        let mut outline = self.outline.clone();
        let mut asked = Vec::new();
        for kind in questions::RULES {
            for pass in 0..outline.passes.len() {
                let possible = kind.answers(&outline, pass);
                if possible.is_empty() {
                    continue;
                }
                let id = QuestionId { kind, pass };
                let chosen = possible
                    .iter()
                    .position(|answer| self.answers.contains(&(id, *answer)))
                    .unwrap_or(0);
                possible[chosen].apply(&mut outline, pass);
                asked.push((id, possible, chosen));
            }
        }
        let (text, sources) = write::Writer::new(&outline).scenario(self.title);
        (text, sources, asked)
    }

    /// Finds the outcome of each answer. `text` and `outcome` are those of the chosen ones.
    pub fn try_answers(&self, open: Vec<OpenQuestion>, text: &str, outcome: &ImportOutcome) -> Vec<ImportQuestion> {
        let mut events = EVENTS_OF_ANSWERS_MAX;
        let question = |(id, possible, chosen): OpenQuestion| {
            let tried = possible.iter().enumerate().map(|(index, answer)| {
                let (text, outcome) = match index == chosen {
                    true => (text.to_owned(), Some(outcome.clone())),
                    false => outcome_within(self.text_with(id, *answer), &mut events),
                };
                (text, (*answer, outcome))
            });
            let (texts, answers) = tried.unzip();
            let (party, line) = self.subject(id);
            ImportQuestion {
                id,
                about: self.outline.parties[party].label.clone(),
                line,
                answers,
                texts,
                chosen,
            }
        };
        open.into_iter().map(question).collect()
    }

    /// The participant and the line that a question is about.
    fn subject(&self, question: QuestionId) -> (usize, u32) {
        let pass = &self.outline.passes[question.pass];
        let doubtful = pass.doubtful_call.as_ref().and_then(|call| match call.act {
            Act::CallOutside(party) => Some((party, call.line)),
            _ => None,
        });
        let outside = match question.kind {
            QuestionKind::Changes => doubtful,
            QuestionKind::Recognised => {
                (self.outline.unprotected(question.pass).map(|party| (party, pass.line))).or(doubtful)
            }
            _ => None,
        };
        outside.unwrap_or((pass.party, pass.line))
    }

    fn text_with(&self, question: QuestionId, answer: AnswerKind) -> String {
        let mut answers = self.answers.clone();
        answers.retain(|(other, _)| *other != question);
        answers.push((question, answer));
        Answered {
            answers: &answers,
            ..*self
        }
        .write()
        .0
    }

    /// Returns the questions to ask, most decisive first, and the others.
    pub fn select(&self, mut questions: Vec<ImportQuestion>) -> (Vec<ImportQuestion>, Vec<ImportQuestion>) {
        // An answer that was given can be taken back, whatever it changes by now.
        let is_answered = |question: &ImportQuestion| self.answers.iter().any(|(id, _)| *id == question.id);
        questions.arrange_by_key(|question| std::cmp::Reverse((is_answered(question), question.difference())));
        let (mut asked, mut assumed) = (Vec::new(), Vec::new());
        for question in questions {
            let is_same = |other: &ImportQuestion| other.id.kind == question.id.kind && other.about == question.about;
            let matters = question.difference() > 0 || is_answered(&question);
            match matters && asked.len() < QUESTIONS_MAX && !asked.iter().any(is_same) {
                true => asked.push(question),
                false => assumed.push(question),
            }
        }
        (asked, assumed)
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
        let differences = self
            .answers
            .iter()
            .filter(|(_, outcome)| outcome.as_ref() != chosen)
            .map(|(_, outcome)| {
                let Some((one, other)) = outcome.as_ref().zip(chosen) else {
                    return 1;
                };
                100 * usize::from(one.verdict != other.verdict)
                    + usize::from(one.verdicts != other.verdicts)
                    + broken(one).abs_diff(broken(other))
            });
        weight * differences.max().unwrap_or(0)
    }
}
