//! The `run` command: one run of a scenario, with its own faults.

use super::doubts::{self, DoubtReport, quick_result};
use super::options::EventsOption;
use super::output::WithAssumptions;
use super::repair::print_summary;
use super::source::ScenarioArgument;
use super::terminal::set_doubt;
use super::{CliError, faults, output, progress, status};
use crate::analysis::edits::OfferSearch;
use crate::analysis::search::spelling_notes;
use crate::analysis::suggest;
use crate::analysis::suggest::Suggestion;
use crate::analysis::verdict::{self, Assessment, Verdict};
use crate::base::limits::RUN_REPAIR_WORK;
use crate::base::texts::Language;
use crate::engine::simulation::{Trace, run};
use crate::export::json::{AssumedSettingReport, RunReport};
use crate::model::program::Scenario;
use clap::Args;
use std::io::{self, Write};
use std::rc::Rc;

/// Run a scenario with its own faults and check its promises
#[derive(Debug, Args)]
#[command(after_help = "\
Examples:
  crashpoint run O1                   A preset
  crashpoint run my.crash --json      A file, with the report for a script
  crashpoint import flow.mmd | crashpoint run -")]
pub(super) struct RunCommand {
    #[command(flatten)]
    scenario: ScenarioArgument,
    /// Print the report as JSON
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    limit: EventsOption,
}

impl RunCommand {
    pub fn execute(&self, out: &mut impl Write) -> Result<u8, CliError> {
        self.scenario.for_each(out, |part, scenario, out| {
            // The explanations take time, too.
            let mut printed = Vec::new();
            let scenario = Rc::new(scenario);
            let (status, verdict, trace) =
                progress::during("Running", |_| self.report(&part.text, &scenario, &mut printed))?;
            out.write_all(&printed)?;
            if !self.json {
                // The result does not wait for the search.
                out.flush()?;
                if let Verdict::Broken(_) = verdict {
                    print_best_offer(out, &part.text, &scenario)?;
                }
                output::run_length(out, &trace)?;
            }
            Ok(status)
        })
    }

    /// Returns the exit status, the verdict and the run.
    fn report(&self, text: &str, scenario: &Rc<Scenario>, out: &mut impl Write) -> io::Result<(u8, Verdict, Trace)> {
        let faults = faults(scenario);
        let trace = run(&scenario.program, &faults, self.limit.or_default());
        let assessment = verdict::assess(scenario, &faults, &trace.last, trace.ended);
        let mut report = RunReport::new(scenario, &trace, &assessment, Language::En);
        let broken = suggest::broken_without_fault(text);
        report.suggestions = suggestions(text, scenario, &assessment, &broken);
        let may_pass = matches!(assessment.verdict, Verdict::Healthy | Verdict::NothingPromised);
        let design = may_pass.then(|| quick_result(text, scenario));
        let healthy = design.iter().filter(|_| assessment.verdict.is_healthy());
        let assumptions = &Vec::from_iter(healthy.flat_map(|design| design.conditions(Language::En)));
        let doubts = &design
            .as_ref()
            .map_or_else(Vec::new, |own| DoubtReport::all(&own.doubts, Language::En));
        let worst = design.map_or(assessment.verdict, |design| design.verdict);
        let spellings = spelling_notes(&scenario.program, worst, Language::En);
        report.notes.extend_from_slice(&spellings);
        set_doubt(!doubts.is_empty());
        if self.json {
            output::flagged_json(
                out,
                text,
                &WithAssumptions {
                    report: &report,
                    assumptions,
                    doubts,
                    assumed_settings: AssumedSettingReport::all(scenario, trace.ended_at),
                },
            )?;
        } else {
            output::draft(out, text)?;
            output::run(out, text, scenario, &trace, &assessment, &broken, &report.suggestions)?;
            doubts::print(out, doubts)?;
            output::notes(out, &spellings)?;
            output::notes(out, assumptions)?;
            output::assumed_settings(out, scenario, trace.ended_at)?;
        }
        // Without an answer the expectation is neither met nor unmet.
        let status = match (status(assessment.verdict), report.expectation) {
            (0, Some(_)) => 1,
            (status, _) => status,
        };
        Ok((status, assessment.verdict, trace))
    }
}

fn print_best_offer(out: &mut impl Write, text: &str, scenario: &Scenario) -> io::Result<()> {
    let mut search = OfferSearch::new(text, scenario);
    if !progress::during("Searching for repairs", |_| search.advance(RUN_REPAIR_WORK)) {
        return writeln!(
            out,
            "  `crashpoint repair` searches for changes that make this design hold."
        );
    }
    if let Some(remark) = search.remark(Language::En) {
        writeln!(out, "  {remark}")?;
    }
    let Some(offer) = search.offers().first() else {
        return Ok(());
    };
    print_summary(out, "  ", offer)?;
    writeln!(out, "    `crashpoint repair` prints all offers with their differences.")
}

/// Returns promises to add or to correct, as text.
fn suggestions(
    text: &str,
    scenario: &Rc<Scenario>,
    assessment: &Assessment,
    broken: &[suggest::BrokenPromise],
) -> Vec<String> {
    let is_unmentioned = |found: &Suggestion| match scenario.promises.is_empty() {
        true => true,
        false => assessment.notes.iter().any(|note| note.leaves_open(found.about)),
    };
    let guesses = || suggest::suggestions(scenario, &assessment.notes);
    let catching = assessment
        .findings
        .is_empty()
        .then(|| suggest::catching(text, scenario, guesses));
    let missing = catching
        .flatten()
        .unwrap_or_else(|| guesses().into_iter().filter(is_unmentioned).collect());
    missing
        .into_iter()
        .map(|found| found.text)
        .chain(broken.iter().filter_map(|broken| broken.correction.clone()))
        .collect()
}
