//! The grade of an attempt in words.

use crate::app::lesson::exam::Exam;
use crate::base::texts::{self, Language};
use crate::lessons::{Attempt, Standing, Target, Task};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Reply {
    pub tone: ReplyTone,
    /// The first sentence: "Not quite."
    pub status: String,
    pub detail: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReplyTone {
    Pending,
    Right,
    Wrong,
    /// Neither right nor wrong: an answer that was shown, or a text that cannot be judged.
    Plain,
}

pub(super) fn reply(exam: &Exam, language: Language) -> Option<Reply> {
    if let Some(Err(refusal)) = &exam.moved {
        return Some(Reply {
            tone: ReplyTone::Plain,
            status: refusal.sentence(language),
            detail: String::new(),
        });
    }
    let grade = exam.grade.as_ref().filter(|_| !exam.is_open_bet())?;
    let status = grade.status.text(language);
    let (status, facts) = status.split_at(status.find(". ").map_or(status.len(), |stop| stop + 1));
    let (tone, status) = match (grade.standing, &exam.step.task, &exam.chosen) {
        (Standing::Right, Task::Bet(answers), Some(Attempt::Answer(answer))) if exam.is_given => {
            let label = answers.get(*answer)?.label.text(language);
            (ReplyTone::Plain, texts::learn_given_answer(language, &label))
        }
        (Standing::Right, ..) => (ReplyTone::Right, status.to_owned()),
        (Standing::Wrong, ..) => (ReplyTone::Wrong, status.to_owned()),
        (Standing::Pending, ..) => (ReplyTone::Pending, status.to_owned()),
        (Standing::Refused, ..) => (ReplyTone::Plain, status.to_owned()),
    };
    let detail = match (tone, grade.detail.text(language)) {
        (ReplyTone::Plain, "") if exam.target() == Some(&Target::Crash) && !grade.can_restore => {
            texts::learn_how_crash(language).to_owned()
        }
        // The detail begins with the fact that refutes the bet.
        (ReplyTone::Wrong, detail) if exam.is_bet() && !detail.is_empty() => detail.to_owned(),
        (_, detail) => format!("{facts} {detail}").trim().to_owned(),
    };
    Some(Reply { tone, status, detail })
}

/// The reply and the idea, for the live region.
pub fn announcement(exam: &Exam, language: Language) -> String {
    let Some(reply) = reply(exam, language) else {
        return String::new();
    };
    let is_over = exam.is_bet() || reply.tone == ReplyTone::Right;
    let idea = if is_over { exam.step.then.text(language) } else { "" };
    format!("{} {} {idea}", reply.status, reply.detail).trim().to_owned()
}
