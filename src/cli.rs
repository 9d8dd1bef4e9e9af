//! The command line. Native only.
//!
//! Exit status: 0 healthy (sweep: at every crash point); 1 broken, or an `expect` line that is not met; 2 unreadable input, with a message
//! on standard error; 3 not hit, nothing promised or unknown.
//!
//! A command is a file of its name, with a struct of its arguments and a method `execute`. It is registered in `arguments::Command` and in
//! `execute` here.
//! Results go to standard output; notes, warnings, errors and the progress bar go to standard error.

// Commands
mod bound;
mod check;
mod completions;
mod guide;
mod importing;
mod lesson;
mod link;
mod list;
mod open;
mod pages;
mod repair;
mod run;
mod share;
mod sweep;
mod text;
mod trace;

// Shared by the commands
mod address;
mod arguments;
mod causes;
mod crash_points;
mod doubts;
pub mod encoding;
mod event_limit;
mod options;
mod output;
mod progress;
mod snippet;
mod source;
mod terminal;
mod unknown_source;
mod workers;

pub mod site;

use crate::judge::verdict::Verdict;
use arguments::CliCommand;
use std::ffi::OsString;
use std::io::{self, Write};
use std::process::ExitCode;
use terminal::{print_error, print_note};

/// Returns the exit status for a verdict.
fn status(verdict: Verdict) -> u8 {
    match verdict {
        Verdict::Healthy => 0,
        Verdict::Broken(_) => 1,
        Verdict::NotHit | Verdict::NothingPromised | Verdict::Unknown => 3,
    }
}

/// Exit status after an error.
const INVALID: u8 = 2;

/// Error of a command, printed on standard error.
#[derive(Debug)]
enum CliError {
    Input(String),
    /// Errors of a scenario text, each with its source line.
    Text(String),
    Output(io::Error),
}

impl CliError {
    fn message(self) -> String {
        match self {
            CliError::Input(message) | CliError::Text(message) => message,
            CliError::Output(error) => error.to_string(),
        }
    }

    /// Returns the exit status.
    fn print(self) -> u8 {
        match self {
            CliError::Input(message) => print_error(&message),
            CliError::Text(errors) => print_note(&errors),
            CliError::Output(error) => print_error(&format!("cannot write the result: {error}")),
        }
        INVALID
    }
}

impl From<io::Error> for CliError {
    fn from(error: io::Error) -> CliError {
        CliError::Output(error)
    }
}

/// Runs one command line (without the program's name).
pub fn main(arguments: impl Iterator<Item = OsString>) -> ExitCode {
    let command = match arguments::parse(arguments) {
        Ok(command) => command,
        Err(message) => {
            // Also help and version. A closed pipe must not change the status.
            let _ = message.print();
            return ExitCode::from(if message.use_stderr() { INVALID } else { 0 });
        }
    };
    let mut out = terminal::standard_output(prints_file(&command));
    let result = execute(&command, &mut out).and_then(|status| Ok(out.flush().map(|()| status)?));
    ExitCode::from(result.unwrap_or_else(CliError::print))
}

/// True if the output is read by a program, as a scenario or a script.
fn prints_file(command: &CliCommand) -> bool {
    match command {
        CliCommand::Lesson(lesson) => lesson.prints_text(),
        CliCommand::Repair(repair) => repair.prints_text(),
        _ => matches!(
            command,
            CliCommand::Text(_) | CliCommand::Import(_) | CliCommand::Completions(_)
        ),
    }
}

/// Returns the worse of two exit statuses.
fn worse(one: u8, other: u8) -> u8 {
    let from_worst = [INVALID, 1, 3];
    from_worst
        .into_iter()
        .find(|status| [one, other].contains(status))
        .unwrap_or(0)
}

/// Returns the exit status.
fn execute(command: &CliCommand, out: &mut impl Write) -> Result<u8, CliError> {
    match command {
        CliCommand::Open(open) => open.execute(out),
        CliCommand::List { failures: false } => list::execute(out),
        CliCommand::List { failures: true } => list::failures(out),
        CliCommand::Run(run) => run.execute(out),
        CliCommand::Sweep(sweep) => sweep.execute(out),
        CliCommand::Check(check) => check.execute(out),
        CliCommand::Repair(repair) => repair.execute(out),
        CliCommand::Bound(bound) => bound.execute(out),
        CliCommand::Trace(trace) => trace.execute(out),
        CliCommand::Text(text) => text.execute(out),
        CliCommand::Guide(guide) => guide.execute(out),
        CliCommand::Lesson(lesson) => lesson.execute(out),
        CliCommand::Link(link) => link.execute(out),
        CliCommand::Share(share) => share.execute(out),
        CliCommand::Import(import) => import.execute(out),
        CliCommand::Pages(pages) => pages.execute(out),
        CliCommand::Completions(completions) => completions.execute(arguments::definition(), out),
    }
}
