//! Writes the programs of a log as a scenario text.

use super::LoggedProgram;
use super::relay::{KeyedChange, LoggedRelay, is_inserted};
use crate::import::AnswerKind;
use crate::import::outcome::readable;
use crate::verdict::suggestions;

pub(super) fn service_name(program: usize) -> String {
    format!("Session{}", program + 1)
}

/// Returns the scenario with the promises that its run suggests. `answers` says for each program where it sends a message.
pub(super) fn scenario(programs: &[LoggedProgram], answers: &[AnswerKind]) -> String {
    let (mut queues, mut services, mut at) = (String::new(), String::new(), 0);
    for (index, (program, answer)) in programs.iter().zip(answers).enumerate() {
        let queue = format!("messages{}", index + 1);
        if *answer != AnswerKind::NotSent {
            queues += &format!("  queue {queue}\n");
        }
        services += &format!("\nservice {} on db\n", service_name(index));
        let relay = LoggedRelay::of(programs, index);
        for values in program.runs.iter().take(if relay.is_some() { 1 } else { usize::MAX }) {
            let trigger = if relay.is_some() {
                "every 10s".to_owned()
            } else {
                format!("at {at}s")
            };
            services += &format!("  {trigger} run({})\n", values.join(", "));
            at += 1;
        }
        let names: Vec<String> = (1..=program.runs[0].len()).map(|number| format!("v{number}")).collect();
        services += &format!("  handle run({})\n", names.join(", "));
        let lines = match relay {
            Some(relay) => relay_lines(program, &relay, &queue, *answer),
            None => request_lines(program, &queue, *answer),
        };
        services.extend(lines.iter().map(|line| format!("    {line}\n")));
    }
    let broker = if queues.is_empty() { "" } else { "broker bus\n" };
    // Reading declares the tables that the statements use.
    let (declared, _) = readable(format!("scenario log\n\ndatabase db\n{broker}{queues}{services}"));
    let (mut text, scenario) = readable(with_initial_rows(declared, programs));
    text.push('\n');
    text.extend(
        suggestions(&scenario, &[])
            .into_iter()
            .map(|promise| promise.text + "\n"),
    );
    text
}

fn request_lines(program: &LoggedProgram, queue: &str, answer: AnswerKind) -> Vec<String> {
    let mut lines = program.statements.clone();
    let commit = lines
        .iter()
        .rposition(|line| line == "commit")
        .unwrap_or(lines.len() - 1);
    let id = if program.runs[0].is_empty() { "1" } else { "v1" };
    if answer != AnswerKind::NotSent {
        let at = commit + usize::from(answer == AnswerKind::SentAfterCommit);
        lines.insert(at, format!("publish {queue} (id = {id})"));
    }
    lines
}

fn relay_lines(program: &LoggedProgram, relay: &LoggedRelay<'_>, queue: &str, answer: AnswerKind) -> Vec<String> {
    let KeyedChange { head, column, .. } = &relay.mark;
    let mut lines = vec![
        format!("rows = {}", relay.select),
        "for row in rows".to_owned(),
        format!("  publish {queue} (id = row.{column})"),
        format!("  {head} where {column} = :row.{column}"),
    ];
    if answer == AnswerKind::MarkedBefore {
        lines.swap(2, 3);
    }
    if program.statements[0] == "begin" {
        lines.insert(0, "begin".to_owned());
        lines.push("commit".to_owned());
    }
    lines
}

/// Adds the rows that the log changes and never inserts: they were there before.
fn with_initial_rows(mut text: String, programs: &[LoggedProgram]) -> String {
    for program in programs {
        let changes = program
            .statements
            .iter()
            .filter_map(|statement| KeyedChange::of(statement));
        for KeyedChange {
            table,
            column,
            variable,
            ..
        } in changes.filter(|change| !is_inserted(programs, &change.table))
        {
            for key in program.runs.iter().filter_map(|values| values.get(variable)) {
                let row = format!("\n  insert into {table} ({column}) values ({key})");
                let declared = text.find(&format!("  table {table} ({column} "));
                let end = declared.and_then(|start| Some(start + text[start..].find('\n')?));
                if let Some(end) = end.filter(|_| !text.contains(&row)) {
                    text.insert_str(end, &row);
                }
            }
        }
    }
    text
}
