//! Reads a PostgreSQL log (`log_statement = all`, as text, CSV or JSON): flows become services, values become variables.
//!
//! `records` splits the log, `queries` and `sessions` have the statements of each connection, and `programs` finds the flows among
//! them. `autocommit` adds their hidden transactions, and `write` writes the scenario, with the tables of `columns` and `tables`.
//!
//! Each omission that can matter must get a note. A scenario that does not do what the log did must get no promise.

use super::outcome::{EVENTS_OF_ANSWERS_MAX, outcome_within};
use super::questions::QUESTIONS_MAX;
use super::sql_notes::{SqlNote, SqlNotes};
use super::{AnswerKind, Import, ImportAnswers, ImportQuestion, QuestionId, QuestionKind};
use logged::{LoggedProgram, service_name};

mod autocommit;
mod columns;
mod isolation;
mod logged;
mod programs;
mod queries;
mod records;
mod relay;
mod sessions;
mod tables;
mod write;

/// True for a text with logged statements.
pub fn is_log(text: &str) -> bool {
    let is_logged = |line: &str| line.contains("statement: ") || line.contains("execute ");
    let has_severity = |line: &str| ["LOG:", ",LOG,", "\"LOG\""].iter().any(|word| line.contains(word));
    let is_entry = |line: &str| has_severity(line) && is_logged(line) && !line.trim_start().starts_with("--");
    text.contains("LOG") && text.lines().any(is_entry)
}

/// Writes a scenario for a log. Values are replaced by harmless ones unless `keeps_values`.
pub fn log(text: &str, answers: &ImportAnswers, keeps_values: bool) -> Import {
    let mut notes = SqlNotes::default();
    let sessions = sessions::sessions(text, &mut notes);
    let programs = programs::programs(&sessions, keeps_values, &mut notes);
    let asked = questions(&programs);
    let given = |id: QuestionId| answers.iter().find(|(own, _)| *own == id).map(|(_, answer)| *answer);
    let chosen: ImportAnswers = asked
        .iter()
        .map(|(id, possible)| (*id, given(*id).unwrap_or(possible[0])))
        .collect();
    let tables = tables::declarations(&programs, &mut notes);
    let (text, all_notes) = scenario(&programs, &chosen, &tables, notes.clone(), true);
    let import = Import::plain(text);
    if !import.table.errors.is_empty() {
        return import;
    }
    // Past a limit no answer gets a promise, so its crashes would tell nothing. A sweep has an event for each pair of statements.
    let statements: usize = programs.iter().map(|program| program.statements.len()).sum();
    let tries_answers = !notes.has(SqlNote::FlowLeftOut) && statements.pow(2) <= EVENTS_OF_ANSWERS_MAX;
    let mut events = EVENTS_OF_ANSWERS_MAX;
    let mut questions = Vec::new();
    // Each of the two sorts of questions has the limit for itself.
    let (messages, pipelines) = (0..programs.len(), programs.len()..asked.len());
    for index in messages.take(QUESTIONS_MAX).chain(pipelines.take(QUESTIONS_MAX)) {
        let (id, possible) = asked[index];
        let tried = possible.iter().map(|answer| {
            let mut changed = chosen.clone();
            changed[index].1 = *answer;
            let (text, _) = scenario(&programs, &changed, &tables, notes.clone(), tries_answers);
            let (text, outcome) = match tries_answers {
                true => outcome_within(text, &mut events),
                false => (text, None),
            };
            (text, (*answer, outcome))
        });
        let (texts, answers) = tried.unzip();
        let chosen = possible.iter().position(|answer| *answer == chosen[index].1);
        questions.push(ImportQuestion {
            id,
            about: service_name(id.pass),
            line: programs[id.pass].line,
            answers,
            texts,
            chosen: chosen.unwrap_or(0),
        });
    }
    Import {
        questions,
        guesses: all_notes.guesses(),
        stores_something: !programs.is_empty(),
        ..import
    }
}

/// Writes the scenario for an answer to each of the [`questions`].
fn scenario(
    programs: &[LoggedProgram],
    answers: &ImportAnswers,
    tables: &str,
    mut notes: SqlNotes,
    has_promises: bool,
) -> (String, SqlNotes) {
    let (messages, pipelines) = answers.split_at(programs.len());
    let completed = programs.iter().enumerate().map(|(pass, program)| {
        let has_pipelines = pipelines.contains(&(pipeline_question(pass), AnswerKind::OneTransaction));
        match relay::LoggedRelay::of(programs, pass) {
            Some(_) => program.clone(),
            None => autocommit::with_transactions(program, has_pipelines),
        }
    });
    let messages: Vec<AnswerKind> = messages.iter().map(|(_, answer)| *answer).collect();
    let completed = Vec::from_iter(completed);
    let written = write::written(&completed, &messages, tables, &mut notes);
    let text = match has_promises {
        true => write::with_promises(written, &completed, &mut notes),
        false => written.text,
    };
    (text, notes)
}

/// Returns the questions with their answers, the usual one first: one about the message of each program, then those about pipelines.
fn questions(programs: &[LoggedProgram]) -> Vec<(QuestionId, &'static [AnswerKind])> {
    const TOGETHER: &[AnswerKind] = &[AnswerKind::EachByItself, AnswerKind::OneTransaction];
    let is_open = |pass: &usize| {
        autocommit::may_have_pipeline(&programs[*pass]) && relay::LoggedRelay::of(programs, *pass).is_none()
    };
    let messages = (0..programs.len()).map(|pass| message_question(programs, pass));
    let pipelines = (0..programs.len()).filter(is_open);
    messages
        .chain(pipelines.map(|pass| (pipeline_question(pass), TOGETHER)))
        .collect()
}

fn pipeline_question(pass: usize) -> QuestionId {
    let kind = QuestionKind::Together;
    QuestionId { kind, pass }
}

/// A log does not show messages. Returns the question where a program sends its own, with the usual answer first.
fn message_question(programs: &[LoggedProgram], pass: usize) -> (QuestionId, &'static [AnswerKind]) {
    use AnswerKind::{MarkedAfter, MarkedBefore, NotSent, SentAfterCommit, SentBeforeCommit};
    let (kind, possible): (_, &[AnswerKind]) = match relay::LoggedRelay::of(programs, pass) {
        Some(_) => (QuestionKind::Marked, &[MarkedAfter, MarkedBefore]),
        None => (QuestionKind::Sent, &[NotSent, SentAfterCommit, SentBeforeCommit]),
    };
    (QuestionId { kind, pass }, possible)
}
