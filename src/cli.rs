//! The command line. Native only.
//!
//! Exit status: 0 healthy (sweep: at every crash point); 1 broken, or an `expect` line that is not met; 2 unreadable input, with a message
//! on standard error; 3 not hit, nothing promised or unknown.

mod arguments;
mod check;
mod importing;
mod output;
mod publishing;
mod sharing;
mod sweeping;
mod unknown_source;

use crate::link::{self, SharedScenario, SharedView};
use crate::program::{Fault, Scenario};
use crate::repair::{Repair, RepairSearch};
use crate::report::RunReport;
use crate::simulation::{Trace, run};
use crate::text_error::{self, TextError};
use crate::texts::Language;
use crate::verdict::{Assessment, Suggestion, Verdict};
use crate::{describe, language, scenarios, verdict};
use arguments::{Command, ScenarioSource};
use std::io::{self, Write};
use std::process::ExitCode;

/// Returns the exit status for a verdict.
fn status(verdict: Verdict) -> u8 {
    match verdict {
        Verdict::Healthy => 0,
        Verdict::Broken(_) => 1,
        Verdict::NotHit | Verdict::NothingPromised | Verdict::Unknown => 3,
    }
}

/// Error of a command, printed on standard error.
#[derive(Debug)]
enum CliError {
    Usage(String),
    Input(String),
    Output(io::Error),
}

impl From<io::Error> for CliError {
    fn from(error: io::Error) -> CliError {
        CliError::Output(error)
    }
}

/// Runs one command line (without the program's name).
pub fn main(arguments: impl Iterator<Item = String>) -> ExitCode {
    let mut out = io::BufWriter::new(io::stdout().lock());
    let result = arguments::parse(arguments).and_then(|command| {
        let status = execute(&command, &mut out)?;
        out.flush()?;
        Ok(status)
    });
    match result {
        Ok(status) => ExitCode::from(status),
        // The reader closed the pipe, as `head` does: not an error.
        Err(CliError::Output(error)) if error.kind() == io::ErrorKind::BrokenPipe => ExitCode::SUCCESS,
        Err(CliError::Output(error)) => print_error(&error.to_string()),
        Err(CliError::Input(message)) => print_error(&message),
        Err(CliError::Usage(message)) => print_error(&format!("{message}\n\n{}", arguments::usage())),
    }
}

fn print_error(message: &str) -> ExitCode {
    print_note(&format!("crashpoint: {message}"));
    ExitCode::from(2)
}

fn print_note(note: &str) {
    // A closed standard error cannot be reported anywhere.
    let _ = writeln!(io::stderr().lock(), "{note}");
}

/// Work of the search for a repair, in the units of [`RepairSearch::advance`]: mostly some milliseconds.
const REPAIR_WORK_MAX: u64 = 1_000_000;

fn repair(text: &str, scenario: &Scenario) -> Option<Repair> {
    let mut search = RepairSearch::new(text, scenario);
    search.advance(REPAIR_WORK_MAX);
    search.found().cloned()
}

/// Returns the exit status.
fn execute(command: &Command, out: &mut impl Write) -> Result<u8, CliError> {
    match command {
        Command::Help => writeln!(out, "{}", arguments::usage())
            .map(|()| 0)
            .map_err(CliError::from),
        Command::List => output::list(out).map(|()| 0).map_err(CliError::from),
        Command::Run {
            source,
            json,
            events_max,
        } => {
            let text = read(source)?;
            let (scenario, trace) = run_text(&text, source, *events_max)?;
            let assessment = verdict::assess(&scenario, &faults(&scenario), &trace.last, trace.ended);
            let mut report = RunReport::new(&scenario, &trace, &assessment, Language::En);
            let broken = verdict::broken_without_fault(&text);
            report.suggestions = suggestions(&scenario, &assessment, &broken);
            if *json {
                output::json(out, &report)?
            } else {
                let repair = match assessment.verdict {
                    Verdict::Broken(_) => repair(&text, &scenario),
                    _ => None,
                };
                output::run(
                    out,
                    &scenario,
                    &trace,
                    &assessment,
                    &broken,
                    &report.suggestions,
                    repair.as_ref(),
                )?
            }
            // Without an answer the expectation is neither met nor unmet.
            Ok(match (status(assessment.verdict), report.expectation) {
                (0, Some(_)) => 1,
                (status, _) => status,
            })
        }
        Command::Sweep {
            source,
            json,
            events_max,
            faults,
        } => sweeping::sweep(source, *events_max, faults, *json, out),
        Command::Trace { source, events_max } => {
            let (scenario, trace) = run_source(source, *events_max)?;
            output::trace(out, &scenario, &trace)?;
            Ok(0)
        }
        Command::Link { source } => {
            let shared = SharedScenario {
                text: read(source)?,
                view: SharedView::default(),
            };
            parse(&shared.text, source)?;
            let fragment = link::encode(&shared).map_err(|error| CliError::Input(error.to_string()))?;
            writeln!(out, "#{fragment}")?;
            Ok(0)
        }
        Command::Import(import) => import.execute(out),
        Command::Text { source } => {
            write!(out, "{}", read(source)?)?;
            Ok(0)
        }
        Command::Check(check) => check.execute(out),
        Command::Share(share) => share.execute(out),
        Command::Pages(pages) => pages.execute(out),
    }
}

/// Reads the scenario text of a file, a preset or a link.
fn read(source: &ScenarioSource) -> Result<String, CliError> {
    match source {
        ScenarioSource::Link(link) => {
            let decoded = link::decode(link).map_err(|error| CliError::Input(error.to_string()))?;
            if !decoded.changed.is_empty() {
                print_note(&link::changed_notice(&decoded.changed, Language::En));
            }
            Ok(decoded.content.text)
        }
        ScenarioSource::Named(name) => match std::fs::metadata(name) {
            Ok(found) if found.is_file() => read_file(name, found.len()),
            _ => match scenarios::find(name) {
                Some(preset) => Ok(preset.text.to_owned()),
                None => Err(CliError::Input(unknown_source::unknown_source(name))),
            },
        },
    }
}

fn read_file(name: &str, bytes: u64) -> Result<String, CliError> {
    if bytes > language::TEXT_MAX as u64 {
        let limit = language::TEXT_MAX;
        return Err(CliError::Input(format!(
            "{name}: {bytes} bytes; a scenario has at most {limit}"
        )));
    }
    let content = std::fs::read(name).map_err(|error| CliError::Input(format!("{name}: {error}")))?;
    String::from_utf8(content).map_err(|error| {
        let position = error.utf8_error().valid_up_to();
        CliError::Input(format!("{name}: not UTF-8 text (byte {position})"))
    })
}

/// Parses a scenario. Prints a note on standard error for each feature that its brokers do not have.
fn parse(text: &str, source: &ScenarioSource) -> Result<Scenario, CliError> {
    let scenario = text_error::read(text).map_err(|errors| {
        let lines: Vec<String> = errors.iter().map(|found| explained(found, text, source)).collect();
        CliError::Input(lines.join("\n"))
    })?;
    for note in &scenario.notes {
        print_note(&format!(
            "{source}: line {}: {}",
            note.line,
            describe::note(note, Language::En)
        ));
    }
    Ok(scenario)
}

/// An error, and below it the lines that the edit for it would write.
fn explained(error: &TextError, text: &str, source: &ScenarioSource) -> String {
    let mut lines = vec![format!("{source}: {error}")];
    let edited = error.fix().map_or_else(Vec::new, |fix| fix.new_lines(text));
    lines.extend((!edited.is_empty()).then(|| "  try:".to_owned()));
    lines.extend(edited.iter().map(|(number, line)| format!("  {number:>4} | {line}")));
    lines.join("\n")
}

/// Returns promises to add or to correct, as text.
fn suggestions(scenario: &Scenario, assessment: &Assessment, broken: &[verdict::BrokenPromise]) -> Vec<String> {
    let is_unmentioned = |found: &Suggestion| match scenario.promises.is_empty() {
        true => true,
        false => assessment.notes.iter().any(|note| note.leaves_open(found.about)),
    };
    let missing = verdict::suggestions(scenario, &assessment.notes)
        .into_iter()
        .filter(is_unmentioned)
        .map(|found| found.text);
    missing
        .chain(broken.iter().filter_map(|broken| broken.correction.clone()))
        .collect()
}

fn run_source(source: &ScenarioSource, events_max: u32) -> Result<(Scenario, Trace), CliError> {
    run_text(&read(source)?, source, events_max)
}

fn run_text(text: &str, source: &ScenarioSource, events_max: u32) -> Result<(Scenario, Trace), CliError> {
    let scenario = parse(text, source)?;
    let trace = run(&scenario.program, &faults(&scenario), events_max);
    Ok((scenario, trace))
}

fn faults(scenario: &Scenario) -> Vec<Fault> {
    scenario.faults.iter().map(|line| line.fault.clone()).collect()
}
