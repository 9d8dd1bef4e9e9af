//! Reads a PostgreSQL log (`log_statement = all`, as text or CSV): sessions become services, values become variables.

use super::asking::QUESTIONS_MAX;
use super::outcome::{EVENTS_OF_ANSWERS_MAX, judged, outcome_within};
use super::{AnswerKind, Import, ImportAnswers, ImportQuestion, QuestionId, QuestionKind};
use std::collections::BTreeMap;

mod records;
mod relay;
mod write;

/// Statements of a log that are kept. The rest of a long log mostly repeats them.
const STATEMENTS_MAX: usize = 400;
/// Runs of one program.
const RUNS_MAX: usize = 3;
/// Programs of one scenario.
const PROGRAMS_MAX: usize = 12;

/// A statement of a session with its parameters.
struct LoggedStatement {
    session: String,
    text: String,
}

/// Statements that many sessions sent, with the values of each.
struct LoggedProgram {
    statements: Vec<String>,
    runs: Vec<Vec<String>>,
}

/// True for a text with logged statements.
pub fn is_log(text: &str) -> bool {
    text.lines()
        .take(200)
        .any(|line| line.contains("LOG") && (line.contains("statement: ") || line.contains("execute ")))
}

/// Writes a scenario for a log. Values are replaced by harmless ones unless `keeps_values`.
pub fn log(text: &str, answers: &ImportAnswers, keeps_values: bool) -> Import {
    let programs = programs(text, keeps_values);
    let asked: Vec<_> = (0..programs.len())
        .map(|program| question(&programs, program))
        .collect();
    let given = |id: QuestionId| answers.iter().find(|(own, _)| *own == id).map(|(_, answer)| *answer);
    let chosen: Vec<AnswerKind> = asked
        .iter()
        .map(|(id, possible)| given(*id).unwrap_or(possible[0]))
        .collect();
    let (text, outcome) = judged(write::scenario(&programs, &chosen));
    let mut events = EVENTS_OF_ANSWERS_MAX;
    let mut questions = Vec::new();
    for (id, possible) in asked.into_iter().take(QUESTIONS_MAX) {
        let tried = possible.iter().map(|answer| {
            let mut changed = chosen.clone();
            changed[id.pass] = *answer;
            let (text, outcome) = outcome_within(write::scenario(&programs, &changed), &mut events);
            (text, (*answer, outcome))
        });
        let (texts, answers) = tried.unzip();
        let chosen = possible
            .iter()
            .position(|answer| *answer == chosen[id.pass])
            .unwrap_or(0);
        questions.push(ImportQuestion {
            id,
            about: write::service_name(id.pass),
            line: 1,
            answers,
            texts,
            chosen,
        });
    }
    Import {
        text,
        outcome,
        questions,
        sources: Vec::new(),
        guesses: Vec::new(),
        readings: Vec::new(),
        unread: Vec::new(),
        stores_something: true,
    }
}

/// A log does not show messages. Returns the question where a program sends its own, with the usual answer first.
fn question(programs: &[LoggedProgram], pass: usize) -> (QuestionId, &'static [AnswerKind]) {
    use AnswerKind::{MarkedAfter, MarkedBefore, NotSent, SentAfterCommit, SentBeforeCommit};
    let (kind, possible): (_, &[AnswerKind]) = match relay::LoggedRelay::of(programs, pass) {
        Some(_) => (QuestionKind::Marked, &[MarkedAfter, MarkedBefore]),
        None => (QuestionKind::Sent, &[NotSent, SentAfterCommit, SentBeforeCommit]),
    };
    (QuestionId { kind, pass }, possible)
}

/// Length of the sequence that a session repeats: a pooled connection serves one request after the other.
fn period(statements: &[String]) -> usize {
    let shape = |statement| with_variables(std::slice::from_ref(statement), &mut Harmless::default(), true).0;
    let shapes: Vec<Vec<String>> = statements.iter().map(shape).collect();
    let repeats = |length: &usize| shapes.chunks(*length).all(|chunk| *chunk == shapes[..*length]);
    (1..shapes.len()).find(repeats).unwrap_or(shapes.len())
}

fn programs(text: &str, keeps_values: bool) -> Vec<LoggedProgram> {
    let mut sessions: Vec<(String, Vec<String>)> = Vec::new();
    for logged in entries(text) {
        match sessions.iter_mut().find(|(session, _)| *session == logged.session) {
            Some((_, statements)) => statements.push(logged.text),
            None => sessions.push((logged.session, vec![logged.text])),
        }
    }
    let mut harmless = Harmless::default();
    let mut programs: Vec<LoggedProgram> = Vec::new();
    for statements in sessions
        .iter()
        .flat_map(|(_, statements)| statements.chunks(period(statements)))
    {
        let (statements, values) = with_variables(statements, &mut harmless, keeps_values);
        let is_written = |statement: &String| {
            ["insert", "update", "delete"]
                .iter()
                .any(|word| statement.to_lowercase().starts_with(word))
        };
        if !statements.iter().any(is_written) {
            continue;
        }
        match programs.iter().position(|program| program.statements == statements) {
            Some(known) if programs[known].runs.len() < RUNS_MAX => programs[known].runs.push(values),
            None if programs.len() < PROGRAMS_MAX => programs.push(LoggedProgram {
                statements,
                runs: vec![values],
            }),
            _ => {}
        }
    }
    programs
}

/// Values that stand for those of the log. Equal ones stay equal.
#[derive(Default)]
struct Harmless(BTreeMap<String, String>);

impl Harmless {
    fn value(&mut self, value: &str) -> String {
        let next = self.0.len() + 1;
        let is_number = value.parse::<f64>().is_ok();
        let harmless = || {
            if is_number {
                next.to_string()
            } else {
                format!("'text {next}'")
            }
        };
        self.0.entry(value.to_owned()).or_insert_with(harmless).clone()
    }
}

/// Replaces the values in the statements of a session by variables, the same value by the same one.
fn with_variables(statements: &[String], harmless: &mut Harmless, keeps_values: bool) -> (Vec<String>, Vec<String>) {
    let mut known: Vec<String> = Vec::new();
    let mut values: Vec<String> = Vec::new();
    let mut changed = Vec::new();
    for statement in statements {
        let mut text = String::new();
        let mut rest = &**statement;
        while let Some(at) = rest.find(|c: char| c == '\'' || c.is_ascii_digit()) {
            let (before, value) = rest.split_at(at);
            text.push_str(before);
            let is_quoted = value.starts_with('\'');
            let end = match is_quoted {
                true => quoted_end(value),
                false => value
                    .find(|c: char| !c.is_ascii_digit() && c != '.')
                    .unwrap_or(value.len()),
            };
            let (value, behind) = value.split_at(end);
            rest = behind;
            // `column2` is a name, and `interval '1 h'` one value.
            let is_part = !is_quoted && before.ends_with(|c: char| c.is_alphanumeric() || c == '_');
            if is_part
                || ["interval", " limit"]
                    .iter()
                    .any(|word| before.trim_end().to_lowercase().ends_with(word))
            {
                text.push_str(value);
                continue;
            }
            let plain = value
                .strip_prefix('\'')
                .and_then(|value| value.strip_suffix('\''))
                .unwrap_or(value);
            let variable = known.iter().position(|known| known == plain).unwrap_or_else(|| {
                known.push(plain.to_owned());
                let is_number = plain.parse::<i64>().is_ok();
                let own = if is_number {
                    plain.to_owned()
                } else {
                    format!("'{plain}'")
                };
                values.push(if keeps_values { own } else { harmless.value(plain) });
                known.len() - 1
            });
            text.push_str(&format!(":v{}", variable + 1));
        }
        text.push_str(rest);
        changed.push(text);
    }
    (changed, values)
}

/// The length of a text in quotes. Two quotes in it stand for one.
fn quoted_end(text: &str) -> usize {
    let mut end = 1;
    while let Some(next) = text[end..].find('\'') {
        end += next + 1;
        if !text[end..].starts_with('\'') {
            return end;
        }
        end += 1;
    }
    text.len()
}

/// Returns the statements of a log in its order, with their parameters in place.
fn entries(text: &str) -> Vec<LoggedStatement> {
    let mut found: Vec<LoggedStatement> = Vec::new();
    for (session, message) in records::records(text) {
        if let Some((_, parameters)) = message.split_once("arameters: ") {
            let last = found.iter_mut().rev().find(|logged| logged.session == session);
            last.into_iter()
                .for_each(|logged| logged.text = with_parameters(&logged.text, parameters));
            continue;
        }
        if let Some(failed) = message.strip_prefix(records::FAILED) {
            let start = failed.split_whitespace().next().unwrap_or_default();
            let last = found.iter().rposition(|logged| logged.session == session);
            let is_it = |last: &usize| found[*last].text.starts_with(start);
            last.filter(is_it).into_iter().for_each(|last| _ = found.remove(last));
            continue;
        }
        let said = message.split_once("statement: ").or_else(|| {
            let (_, execute) = message.split_once("execute ")?;
            execute.split_once(": ")
        });
        let Some((_, statement)) = said else { continue };
        let statement = statement.split_whitespace().collect::<Vec<_>>().join(" ");
        let statement = statement.trim_end_matches(';');
        if found.len() < STATEMENTS_MAX && is_kept(statement) {
            let text = match &*statement.to_lowercase() {
                begun if begun.starts_with("begin") || begun.starts_with("start transaction") => "begin".to_owned(),
                ended if ended.starts_with("commit") || ended == "end" => "commit".to_owned(),
                ended if ended.starts_with("rollback") || ended == "abort" => "rollback".to_owned(),
                _ => statement.to_owned(),
            };
            found.push(LoggedStatement { session, text });
        }
    }
    found
}

/// Settings and questions about the catalogue say nothing about a design.
fn is_kept(statement: &str) -> bool {
    let lower = statement.to_lowercase();
    let kept = [
        "begin", "start", "commit", "end", "rollback", "abort", "insert", "update", "delete", "select", "with",
    ];
    kept.iter().any(|word| lower.starts_with(word))
        && !lower.contains("pg_catalog")
        && (lower.contains(" from ") || !lower.starts_with("select"))
}

/// Puts `$1 = '5', $2 = NULL` into a statement.
fn with_parameters(statement: &str, parameters: &str) -> String {
    let mut text = statement.to_owned();
    let values: Vec<&str> = parameters.split(", $").collect();
    for value in values.iter().rev() {
        if let Some((number, value)) = value.trim_start_matches('$').split_once(" = ") {
            text = text.replace(&format!("${number}"), value);
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::language;

    #[test]
    fn equal_sessions_are_one_program() {
        let log = "\
2026-01-01 10:00:00 UTC [11] LOG:  statement: BEGIN
2026-01-01 10:00:00 UTC [11] LOG:  execute <unnamed>: INSERT INTO orders (id, name) VALUES ($1, $2)
2026-01-01 10:00:00 UTC [11] DETAIL:  parameters: $1 = '77', $2 = 'Anna'
2026-01-01 10:00:00 UTC [11] LOG:  statement: COMMIT
2026-01-01 10:00:01 UTC [12] LOG:  statement: BEGIN
2026-01-01 10:00:01 UTC [12] LOG:  statement: INSERT INTO orders (id, name)
\tVALUES (78, 'Bert')
2026-01-01 10:00:01 UTC [12] LOG:  statement: COMMIT
";
        let programs = programs(log, false);
        assert_eq!(programs.len(), 1);
        assert_eq!(
            programs[0].statements,
            ["begin", "INSERT INTO orders (id, name) VALUES (:v1, :v2)", "commit"]
        );
        assert_eq!(programs[0].runs, [["1", "'text 2'"], ["3", "'text 4'"]]);
        let import = super::log(log, &ImportAnswers::new(), false);
        assert!(!import.text.contains("Anna"));
        assert!(language::parse(&import.text).is_ok(), "{}", import.text);
    }
}
