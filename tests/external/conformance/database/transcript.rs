//! Results of a history, in a form that engine and PostgreSQL share.

use super::history::{History, Session};
use std::collections::{BTreeMap, BTreeSet};
use std::fmt;

/// A row; values as PostgreSQL formats them, `null` for null.
pub type Cells = Vec<String>;

/// Answer to a statement.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Answer {
    /// A statement without rows or a row count.
    Ok,
    /// Number of changed rows.
    Count(u64),
    Rows(Vec<Cells>),
    /// SQLSTATE, or [`OTHER`], and the message.
    Failed(String, String),
}

/// Code of errors that the engine does not distinguish; compared by their messages.
pub const OTHER: &str = "other";

/// SQLSTATEs that the engine distinguishes.
pub const CODES: [&str; 5] = ["23505", "40001", "40P01", "25P02", "55P03"];

/// Result of one step.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Record {
    /// The step was skipped, because its session waits.
    pub skipped: bool,
    /// Answers to this step's statement and to those that it woke.
    pub answers: BTreeMap<Session, Answer>,
    /// Sessions that still wait.
    pub waiting: BTreeSet<Session>,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Transcript {
    /// One per step, then those of the [`super::final_commits`].
    pub records: Vec<Record>,
    /// Committed rows at the end, sorted, because their order is undefined.
    pub rows: BTreeMap<String, Vec<Cells>>,
}

impl Transcript {
    /// Index of the first different record; the number of records if only the final rows differ.
    pub fn first_difference(&self, other: &Transcript) -> Option<usize> {
        let differs = |(a, b): (&Record, &Record)| a != b;
        let found = self.records.iter().zip(&other.records).position(differs);
        found.or((self != other).then_some(self.records.len()))
    }

    /// The first step whose result is not the expected one.
    pub fn unexpected(&self, history: &History) -> Option<String> {
        let steps = history.steps.iter().zip(&self.records);
        for (step, record) in steps {
            let Some(expected) = &step.expected else { continue };
            let found = match record.answers.get(&step.session) {
                Some(Answer::Failed(code, _)) => code.clone(),
                Some(answer) => answer.to_string(),
                None if record.waiting.contains(&step.session) => "waits".to_string(),
                None => "nothing".to_string(),
            };
            if found != *expected {
                return Some(format!("{step}  but the result is {found}"));
            }
        }
        None
    }
}

impl fmt::Display for Answer {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Answer::Ok => f.write_str("ok"),
            Answer::Count(count) => write!(f, "{count}"),
            Answer::Rows(rows) => {
                let rows: Vec<String> = rows.iter().map(|row| row.join(" ")).collect();
                write!(f, "[{}]", rows.join(", "))
            }
            Answer::Failed(code, message) => write!(f, "{code} {message}"),
        }
    }
}

impl Record {
    /// True if a statement was the victim of a deadlock.
    pub fn has_deadlock(&self) -> bool {
        let is_victim = |answer: &Answer| matches!(answer, Answer::Failed(code, _) if code == "40P01");
        self.answers.values().any(is_victim)
    }
}

impl fmt::Display for Record {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        if self.skipped {
            return f.write_str("skipped");
        }
        let answers = self
            .answers
            .iter()
            .map(|(session, answer)| format!("{session}: {answer}"));
        let waiting = self.waiting.iter().map(|session| format!("{session} waits"));
        f.write_str(&answers.chain(waiting).collect::<Vec<String>>().join("; "))
    }
}

/// Prints engine and PostgreSQL side by side, up to the first difference.
pub fn side_by_side(history: &History, engine: &Transcript, real: &Transcript) -> String {
    let mut text = String::new();
    let end = engine.first_difference(real).unwrap_or(usize::MAX);
    for setup in &history.setup {
        text += &format!("    {setup}\n");
    }
    let final_commits = super::final_commits(history);
    for (position, step) in history
        .steps
        .iter()
        .chain(&final_commits)
        .enumerate()
        .take(end.saturating_add(1))
    {
        let (Some(engine), Some(real)) = (engine.records.get(position), real.records.get(position)) else {
            break;
        };
        text += &format!("    {step}\n");
        match engine == real {
            true => text += &format!("        {engine}\n"),
            false => text += &format!("        predicted {engine}\n        real      {real}\n"),
        }
    }
    if end == engine.records.len() {
        text += &format!(
            "    rows predicted {:?}\n    rows real      {:?}\n",
            engine.rows, real.rows
        );
    }
    text
}
