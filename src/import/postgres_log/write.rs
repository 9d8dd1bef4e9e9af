//! Writes the programs of a log as a scenario text.

use super::logged::{LoggedProgram, LoggedStatement, service_name};
use super::relay::LoggedRelay;
use crate::base::limits;
use crate::change::suggest::suggestions;
use crate::engine::simulation::run;
use crate::engine::simulation::trace::{Ended, EventKind, StepOutcome};
use crate::import::AnswerKind;
use crate::import::outcome::readable;
use crate::import::script::printed;
use crate::import::sql_notes::{SqlNote, SqlNotes};
use crate::model::program::Scenario;

/// A line of a handler, with the change of the log that it stands for.
type HandlerLine<'p> = (String, Option<&'p LoggedStatement>);

/// A scenario without promises, which may have errors, and the lines of each of its handlers.
pub(super) struct WrittenLog<'p> {
    pub text: String,
    handlers: Vec<Vec<HandlerLine<'p>>>,
}

/// `answers` says for each program where it sends a message.
pub(super) fn written<'p>(
    programs: &'p [LoggedProgram],
    answers: &[AnswerKind],
    tables: &str,
    notes: &mut SqlNotes,
) -> WrittenLog<'p> {
    let mut written = Vec::new();
    let (mut queues, mut services, mut at) = (String::new(), String::new(), 0);
    for (index, (program, answer)) in programs.iter().zip(answers).enumerate() {
        let queue = format!("messages{}", index + 1);
        if *answer != AnswerKind::NotSent {
            queues += &format!("  queue {queue}\n");
        }
        services += &format!("\nservice {} on db\n", service_name(index));
        let relay = LoggedRelay::of(programs, index);
        for values in program.runs.iter().take(if relay.is_some() { 1 } else { usize::MAX }) {
            let trigger = relay.as_ref().map_or(format!("at {at}s"), |_| "every 10s".to_owned());
            services += &format!("  {trigger} run({})\n", values.join(", "));
            at += 1;
        }
        let names: Vec<String> = (1..=program.runs[0].len()).map(|number| format!("v{number}")).collect();
        services += &format!("  handle run({})\n", names.join(", "));
        if let Some(other) = relay.as_ref().and_then(|relay| relay.other) {
            notes.add(program.line, SqlNote::NotJudged, &other.text());
        }
        let lines = match relay {
            Some(relay) => relay_lines(&program.statements[0], &relay, &queue, *answer),
            None => request_lines(program, &queue, *answer),
        };
        services.extend(lines.iter().map(|(line, _)| format!("    {line}\n")));
        written.push(lines);
    }
    let broker = if queues.is_empty() { "" } else { "broker bus\n" };
    WrittenLog {
        text: format!("scenario log\n\ndatabase db\n{tables}{broker}{queues}{services}"),
        handlers: written,
    }
}

/// Returns the scenario with the promises that its run suggests, if that run does what the log did.
pub(super) fn with_promises(written: WrittenLog<'_>, programs: &[LoggedProgram], notes: &mut SqlNotes) -> String {
    let (text, scenario) = match readable(written.text) {
        Ok(read) => read,
        Err(unreadable) => return unreadable.text,
    };
    if let Some((program, statement)) = first_difference(&text, &scenario, &written.handlers) {
        notes.add(programs[program].line, SqlNote::NotJudged, statement.trim());
    }
    let promises = match notes.has(SqlNote::NotJudged) {
        true => Vec::new(),
        false => suggestions(&scenario, &[]),
    };
    let promises: String = promises.into_iter().map(|promise| promise.text + "\n").collect();
    format!("{text}\n{}\n{promises}", notes.comments())
}

/// The first of the `written` lines that the scenario lacks, or with which its run does something else than the log: the statement
/// fails, never runs, or finds no row by its key. Returns it with the index of its program.
fn first_difference<'w>(
    text: &str,
    scenario: &Scenario,
    written: &'w [Vec<HandlerLine<'_>>],
) -> Option<(usize, &'w str)> {
    let trace = run(&scenario.program, &[], limits::IMPORT_EVENTS);
    let outcomes = |wanted: u32| {
        trace.events.iter().filter_map(move |event| match &event.kind {
            EventKind::Step { line, outcome, .. } if *line == wanted => Some(outcome),
            _ => None,
        })
    };
    let mut lines = text.lines().zip(1..);
    let mut differs = |(statement, change): &&HandlerLine<'_>| {
        let Some((_, line)) = lines.find(|(own, _)| own.trim() == statement.trim()) else {
            return true;
        };
        let needs_row = change.is_some_and(|change| change.keyed_change().is_some());
        let is_done = |outcome: &StepOutcome| !needs_row || *outcome != StepOutcome::Rows(0);
        outcomes(line).any(|outcome| matches!(outcome, StepOutcome::Failed(_)))
            || change.is_some() && !outcomes(line).any(is_done)
            // The mark does not keep the relay from taking the row again.
            || change.is_some() && statement.contains(":row.") && trace.ended != Ended::Rest
    };
    (0..written.len()).find_map(|program| Some((program, written[program].iter().find(&mut differs)?.0.as_str())))
}

fn request_lines<'p>(program: &'p LoggedProgram, queue: &str, answer: AnswerKind) -> Vec<HandlerLine<'p>> {
    let all = &program.statements;
    let mut lines: Vec<HandlerLine<'p>> = all
        .iter()
        .map(|own| (own.text(), own.writes().then_some(own)))
        .collect();
    let commit = all.iter().rposition(|own| own.is("commit")).unwrap_or(all.len() - 1);
    let id = if program.runs[0].is_empty() { "1" } else { "v1" };
    if answer != AnswerKind::NotSent {
        let at = commit + usize::from(answer == AnswerKind::SentAfterCommit);
        lines.insert(at, (format!("publish {queue} (id = {id})"), None));
    }
    lines
}

fn relay_lines<'p>(
    first: &LoggedStatement,
    relay: &LoggedRelay<'p>,
    queue: &str,
    answer: AnswerKind,
) -> Vec<HandlerLine<'p>> {
    let (head, column) = (printed(relay.mark.head), &relay.mark.column);
    let mark = format!("  {head} where {column} = :row.{column}");
    let mut lines = vec![
        (format!("rows = {}", relay.select.text()), None),
        ("for row in rows".to_owned(), None),
        (format!("  publish {queue} (id = row.{column})"), None),
        (mark, Some(relay.mark.statement)),
    ];
    if answer == AnswerKind::MarkedBefore {
        lines.swap(2, 3);
    }
    if first.at("begin") {
        lines.insert(0, (first.text(), None));
        lines.push(("commit".to_owned(), None));
    }
    lines
}
