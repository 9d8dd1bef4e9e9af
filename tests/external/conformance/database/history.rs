//! SQL histories: initial tables, and the statements of several sessions in order. Written and read as text:
//!
//! ```text
//! case lost update
//! table t (id int primary key, v int not null)
//! insert into t (id, v) values (1, 10)
//! 1: begin
//! 1: update t set v = 11 where id = 1
//! 2: update t set v = 12 where id = 1  => waits
//! 1: commit
//! ```
//!
//! `=>` is the expected result of the step, for the engine and PostgreSQL: `waits`, a number of rows, rows as
//! `[1 10, 2 20]`, `ok`, or an SQLSTATE. A step whose session still waits is skipped, so every subset of the steps is a valid
//! history.

use std::fmt;

/// Number of a connection, from 1.
pub type Session = u8;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct History {
    pub name: String,
    pub pace: Pace,
    /// `table …`, `create …`, `alter …`, `drop …` and `insert into …` lines.
    pub setup: Vec<String>,
    pub steps: Vec<Step>,
}

/// Time between steps. PostgreSQL checks for a deadlock once, when a statement has waited for `deadlock_timeout`.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pace {
    /// All steps happen within `deadlock_timeout`, unless there is a deadlock.
    Fast,
    /// `deadlock_timeout` passes between steps.
    Slow,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Step {
    pub session: Session,
    pub action: Action,
    pub expected: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Action {
    Sql(String),
    /// The server terminates the idle session; a new session gets its number.
    Terminate,
    /// The client disconnects, also while a statement runs; a new session gets its number.
    Disconnect,
}

impl Step {
    pub fn sql(session: Session, sql: impl Into<String>) -> Step {
        Step {
            session,
            action: Action::Sql(sql.into()),
            expected: None,
        }
    }
}

impl History {
    /// Sessions with at least one step, in ascending order.
    pub fn sessions(&self) -> Vec<Session> {
        let mut sessions: Vec<Session> = self.steps.iter().map(|step| step.session).collect();
        sessions.sort_unstable();
        sessions.dedup();
        sessions
    }

    /// Reads cases. Errors: the first invalid line.
    pub fn read(text: &str) -> Result<Vec<History>, String> {
        let mut histories: Vec<History> = Vec::new();
        for (number, line) in text.lines().enumerate() {
            let line = line.trim();
            if line.is_empty() || line.starts_with("--") {
                continue;
            }
            if let Some(name) = line.strip_prefix("case ") {
                histories.push(History {
                    name: name.to_string(),
                    pace: Pace::Fast,
                    setup: Vec::new(),
                    steps: Vec::new(),
                });
                continue;
            }
            let history = histories
                .last_mut()
                .ok_or(format!("line {}: 'case NAME' comes first", number + 1))?;
            if line == "slow" {
                history.pace = Pace::Slow;
            } else if ["table ", "create ", "alter ", "drop ", "insert into ", "select setval"]
                .iter()
                .any(|word| line.starts_with(word))
            {
                history.setup.push(line.to_string());
            } else {
                let step = step(line).ok_or(format!(
                    "line {}: expected 'SESSION: STATEMENT', found '{line}'",
                    number + 1
                ))?;
                history.steps.push(step);
            }
        }
        Ok(histories)
    }
}

fn step(line: &str) -> Option<Step> {
    let (session, rest) = line.split_once(':')?;
    let (what, expected) = match rest.split_once("=>") {
        Some((what, expected)) => (what.trim(), Some(expected.trim().to_string())),
        None => (rest.trim(), None),
    };
    let action = match what {
        "terminate" => Action::Terminate,
        "disconnect" => Action::Disconnect,
        sql => Action::Sql(sql.to_string()),
    };
    Some(Step {
        session: session.parse().ok()?,
        action,
        expected,
    })
}

impl fmt::Display for History {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        writeln!(f, "case {}", self.name)?;
        if self.pace == Pace::Slow {
            writeln!(f, "slow")?;
        }
        for line in &self.setup {
            writeln!(f, "{line}")?;
        }
        for step in &self.steps {
            writeln!(f, "{step}")?;
        }
        Ok(())
    }
}

impl fmt::Display for Step {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: ", self.session)?;
        match &self.action {
            Action::Sql(sql) => write!(f, "{sql}")?,
            Action::Terminate => write!(f, "terminate")?,
            Action::Disconnect => write!(f, "disconnect")?,
        }
        match &self.expected {
            Some(expected) => write!(f, "  => {expected}"),
            None => Ok(()),
        }
    }
}
