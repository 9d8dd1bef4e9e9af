//! The `check` command: examines the scenarios of files and folders, and reports what is new.

mod asciidoc;
mod baseline;
mod blocks;
mod coverage;
mod crashes;
pub(super) mod diagram_lines;
mod diagrams;
mod documents;
mod examine;
mod files;
mod findings;
mod identity;
mod ignoring;
mod inventory;
mod junit;
mod paths;
mod problem;
mod report;
mod sarif;
mod sentences;

use super::CliError;
use super::options::events_parser;
use super::terminal::print_note;
use super::workers::Threads;
use crate::base::printable;
use crate::engine::simulation::Trace;
use crate::language::input::ScenarioPart;
use crate::model::program::Scenario;
use crate::search::Doubt;
use baseline::Baseline;
use clap::{Args, ValueEnum, ValueHint};
use coverage::Coverage;
pub(super) use crashes::Crashes;
use diagrams::DiagramChoice;
use documents::{CheckedDocument, Found, LineRemark, SourceFile};
use inventory::Inventory;
use problem::{ExaminedScenario, ProblemKind};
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
    /// Judge only the diagrams that have `crashpoint:` comments, and count the others
    #[arg(long)]
    annotated: bool,
    /// Fail on every draft: a diagram with guesses that are not confirmed
    #[arg(long)]
    confirmed: bool,
    /// A tool such as a hook has listed the files: treat their drafts like those in a folder
    #[arg(long)]
    listed: bool,
    /// Fail on a doubt: a design that keeps its promises and may still be wrong
    #[arg(long)]
    strict: bool,
    /// Stop a run after N events [default: 100000]
    #[arg(long, value_name = "N", value_parser = events_parser())]
    events: Option<u32>,
    #[command(flatten)]
    threads: Threads,
}

impl CheckCommand {
    /// Prints what is new. Returns the exit status: 1 if there is something, 2 if a file or folder could not be opened.
    pub fn execute(&self, out: &mut impl Write) -> Result<u8, CliError> {
        let choice = DiagramChoice {
            only_annotated: self.annotated,
            is_named: !self.listed,
        };
        let inventory = Inventory::read(&self.paths, choice)?;
        let mut known = match &self.baseline {
            Some(path) => Baseline::read(path)?,
            None => Baseline::default(),
        };
        let mut examined = self.examine(&inventory)?;
        let coverage = Coverage::of(&inventory, &examined);
        let baseline = known.remove_known(&mut examined, &self.paths);
        for scenario in examined.iter_mut().filter(|scenario| scenario.draft.is_some()) {
            let is_known = known.take_draft(&scenario.file);
            if self.confirmed || scenario.must_be_confirmed && scenario.is_silent_draft() && !is_known {
                scenario.require_confirmation();
            }
        }
        // JSON has a list of its own for doubts. The other formats show only what makes the check fail.
        if !self.strict || self.format == Format::Json {
            examined.iter_mut().for_each(ExaminedScenario::set_doubts_apart);
        }
        match self.format {
            Format::Text => report::text(out, &examined),
            Format::Markdown => report::markdown(out, &examined),
            Format::Json => report::json(out, &examined),
            Format::Junit => junit::junit(out, &examined),
            Format::Sarif => sarif::sarif(out, &examined),
        }?;
        out.flush()?;
        print_notes(&inventory, &examined);
        let says_draft =
            |scenario: &ExaminedScenario| scenario.problems.iter().any(|own| own.kind == ProblemKind::Draft);
        for scenario in examined.iter().filter(|scenario| !says_draft(scenario)) {
            scenario
                .draft_remark()
                .iter()
                .for_each(|draft| report::remark("warning", &scenario.file, draft));
        }
        for (file, remark) in &baseline.remarks {
            report::remark("warning", file, remark);
        }
        print_note(&coverage.sentence(&examined, &baseline));
        if inventory.has_closed_path {
            return Ok(2);
        }
        let has_doubt = examined.iter().any(|scenario| !scenario.doubts.is_empty());
        Ok(u8::from(
            report::problems(&examined).next().is_some() || self.strict && has_doubt,
        ))
    }

    fn examine(&self, inventory: &Inventory) -> Result<Vec<ExaminedScenario>, CliError> {
        let explained = match self.format == Format::Junit || self.baseline.is_some() {
            true => examine::Explained::EachProblem,
            false => examine::Explained::FirstOfFinding,
        };
        self.threads.during("Checking", |workers| {
            let examined = workers.map(&inventory.found, |found| match found {
                Found::Scenario(document) => {
                    workers.bar.set_message(printable::escaped(&document.file.name));
                    Some(examine::examine(document, self.events, explained, workers))
                }
                Found::Unread(file, remarks) => Some(ExaminedScenario::unread(file, remarks)),
                Found::GuessedEmpty {
                    file,
                    line,
                    guesses,
                    must_be_confirmed,
                } => (self.confirmed || *must_be_confirmed)
                    .then(|| ExaminedScenario::guessed_empty(file, *line, guesses)),
                Found::LeftOut(..) | Found::Note(..) => None,
            });
            examined.into_iter().flatten().collect()
        })
    }
}

/// Prints the failures and doubts of a sweep as a check does. `scenario` must expect nothing; `without` is its run without a crash.
pub(super) fn print_swept(
    out: &mut impl Write,
    (name, part): (String, &ScenarioPart),
    (scenario, without): (&Scenario, &Trace),
    crashes: Option<&Crashes<'_>>,
    doubts: &[Doubt],
) -> std::io::Result<()> {
    let document = CheckedDocument {
        file: SourceFile::new(name, &part.in_place()),
        lines_before: part.lines_before,
        text: part.text.clone(),
        origin: None,
    };
    let examined = examine::swept(&document, scenario, without, crashes, doubts);
    for (index, finding) in examined.findings().iter().enumerate() {
        if index == 0 {
            writeln!(out)?;
        }
        report::finding_as_text(out, &document.file.name.replace('\n', "\\n"), finding)?;
    }
    Ok(())
}

fn print_notes(inventory: &Inventory, examined: &[ExaminedScenario]) {
    inventory.print_notes();
    for scenario in examined {
        scenario
            .notes
            .iter()
            .for_each(|remark| report::remark("note", &scenario.file, remark));
        for doubt in &scenario.doubts {
            let remark = |text: &String| LineRemark {
                line: doubt.line,
                text: text.clone(),
            };
            report::remark("warning", &scenario.file, &remark(&doubt.message));
            if !doubt.why.is_empty() {
                report::remark("note", &scenario.file, &remark(&doubt.why));
            }
        }
    }
}
