//! The `check` command: examines the scenarios of files and folders, and reports what is new.

mod baseline;
mod build_servers;
mod crashes;
mod diagrams;
pub(super) mod documents;
mod examine;
mod report;

use super::CliError;
use super::arguments::events_parser;
use super::workers::Threads;
use baseline::Baseline;
use clap::{Args, ValueEnum, ValueHint};
use examine::ExaminedScenario;
use std::io::Write;
use std::path::PathBuf;

#[derive(Clone, Copy, Debug, PartialEq, Eq, ValueEnum)]
enum Format {
    Text,
    Markdown,
    Json,
    Junit,
    Sarif,
}

/// Try every crash point of all scenarios in files and folders, and print what is new
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  crashpoint check designs docs
  crashpoint check . --format=json > known.json      Accept today's findings ...
  crashpoint check . --baseline=known.json           ... and report only new ones")]
pub(super) struct CheckCommand {
    /// Folders, scenarios (.crash), diagrams (.mmd, .puml), Markdown files, or - for standard input
    #[arg(value_name = "PATH", required = true)]
    paths: Vec<PathBuf>,
    /// Format of the report
    #[arg(long, default_value = "text")]
    format: Format,
    /// JSON report of an earlier check; its findings are not reported again
    #[arg(long, value_name = "FILE", value_hint = ValueHint::FilePath, allow_hyphen_values = true)]
    baseline: Option<PathBuf>,
    /// Stop a run after N events
    #[arg(long, value_name = "N", default_value_t = 100_000, value_parser = events_parser())]
    events: u32,
    #[command(flatten)]
    threads: Threads,
}

impl CheckCommand {
    /// Prints what is new. Returns the exit status: 1 if there is something.
    pub fn execute(&self, out: &mut impl Write) -> Result<u8, CliError> {
        let documents = documents::read(&self.paths)?;
        let baseline = match &self.baseline {
            Some(path) => Baseline::read(path)?,
            None => Baseline::default(),
        };
        let examined: Vec<ExaminedScenario> = self.threads.during("Checking", |workers| {
            workers.map(&documents, |document| {
                workers.bar.set_message(document.file.clone());
                let mut scenario = examine::examine(document, self.events, workers);
                let problems = std::mem::take(&mut scenario.problems).into_iter();
                scenario.problems = problems.filter(|problem| !baseline.has(&scenario, problem)).collect();
                scenario
            })
        })?;
        match self.format {
            Format::Text => report::text(out, &examined),
            Format::Markdown => report::markdown(out, &examined),
            Format::Json => report::json(out, &examined),
            Format::Junit => build_servers::junit(out, &examined),
            Format::Sarif => build_servers::sarif(out, &examined),
        }?;
        Ok(u8::from(report::problems(&examined).next().is_some()))
    }
}
