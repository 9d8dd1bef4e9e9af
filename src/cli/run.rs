//! The `run` command: one run of a scenario, with its own faults.

use super::doubts::{self, DoubtReport, quick_check};
use super::event_limit::long_run_note;
use super::options::EventsOption;
use super::output::WithAssumptions;
use super::repair::print_summary;
use super::source::ScenarioArgument;
use super::terminal::set_doubt;
use super::{CliError, output, progress, status};
use crate::base::limits::RUN_REPAIR_WORK;
use crate::base::meter::WorkMeter;
use crate::base::texts::Language;
use crate::change::edits::OfferSearch;
use crate::change::suggest;
use crate::change::suggest::Suggestion;
use crate::engine::simulation::{Trace, run};
use crate::export::json::{AssumedSettingReport, RunReport};
use crate::judge::verdict::{self, Assessment, Verdict};
use crate::model::program::Scenario;
use crate::search::failed_trial;
use crate::search::{CheckStage, CrashHarm, StagedCheck, database_assumptions, spelling_notes};
use clap::Args;
use std::io::{self, Write};
use std::rc::Rc;

/// Some hundredths of a second: enough for the whole check of most small designs.
const WORK_BEFORE_VERDICT: u64 = 50_000;

/// About a second: the verdict waits no longer for the first harm.
const WORK_FOR_FIRST_HARM: u64 = 1_000_000;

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
            Ok(self.report(&part.text, &Rc::new(scenario), out)?)
        })
    }

    /// Returns the exit status.
    fn report(&self, text: &str, scenario: &Rc<Scenario>, out: &mut impl Write) -> io::Result<u8> {
        let faults = scenario.bare_faults();
        let events_max = progress::during("Running", |_| self.limit.of_run(text, scenario, &faults));
        if let Some(note) = progress::during("Running", |_| long_run_note(scenario, &faults, events_max)) {
            // A closed standard error must not cost the result.
            let _ = writeln!(io::stderr(), "note: {note}");
        }

        let (trace, assessment) = progress::during("Running", |_| {
            let trace = run(&scenario.program, &faults, events_max);
            let assessment = verdict::assess(scenario, &faults, &trace.last, trace.ended);
            (trace, assessment)
        });
        let result = RunResult {
            text,
            scenario,
            trace,
            assessment,
        };
        match self.json {
            true => result.print_json(out)?,
            false => result.print(out)?,
        }

        // Without an answer the expectation is neither met nor unmet.
        let is_unmet = verdict::unmet_expectation(scenario, &result.assessment, Language::En).is_some();
        Ok(match status(result.assessment.verdict) {
            0 if is_unmet => 1,
            status => status,
        })
    }
}

struct RunResult<'a> {
    text: &'a str,
    scenario: &'a Rc<Scenario>,
    trace: Trace,
    assessment: Assessment,
}

/// The remarks on a run that need further runs.
#[derive(Default)]
struct RunRemarks {
    broken: Vec<suggest::BrokenPromise>,
    suggestions: Vec<String>,
    doubts: Vec<DoubtReport>,
    spellings: Vec<String>,
    assumptions: Vec<String>,
    unfinished: Vec<&'static str>,
}

impl RunResult<'_> {
    fn print(&self, out: &mut impl Write) -> io::Result<()> {
        let check = self.begin_check();
        let harm = progress::during("Checking the design", |_| check.as_ref().and_then(first_harm));
        set_doubt(
            check
                .as_ref()
                .is_some_and(|check| harm.is_some() || !is_without_doubt(check)),
        );
        let known_doubts = check.as_ref().map_or_else(Vec::new, |check| check.whole().doubts());
        output::draft(out, self.text)?;
        output::run(
            out,
            self.text,
            self.scenario,
            &self.trace,
            &self.assessment,
            (harm.as_ref(), failed_trial(&known_doubts)),
        )?;
        out.flush()?;

        if let Some(check) = &check {
            progress::during("Checking the design", |_| finish(check));
            // The rest of the sweep can find the first harm, or a worse one.
            let said = harm.map(|harm| harm.kind());
            if let Some(later) = check.harm().filter(|later| Some(later.kind()) != said) {
                output::harm(out, &later)?;
            }
        }
        let mut remarks = progress::during("Checking the design", |_| self.remarks(check));
        // A doubt prints its promise beside the line that allows the difference.
        let is_printed = |promise: &String| {
            remarks
                .doubts
                .iter()
                .any(|doubt| doubt.forbid.as_deref() == promise.lines().next())
        };
        remarks.suggestions.retain(|promise| !is_printed(promise));
        output::advice(out, &remarks.broken, &remarks.suggestions)?;
        doubts::print(out, &remarks.doubts)?;
        output::notes(out, &remarks.spellings)?;
        output::notes(out, &remarks.assumptions)?;
        output::assumed_settings(out, self.scenario, self.trace.ended_at)?;
        out.flush()?;

        if let Verdict::Broken(_) = self.assessment.verdict {
            print_best_offer(out, self.text, self.scenario)?;
        }
        output::run_length(out, &self.trace)
    }

    fn print_json(&self, out: &mut impl Write) -> io::Result<()> {
        let remarks = progress::during("Checking the design", |_| self.remarks(self.begin_check()));
        let mut report = RunReport::new(self.scenario, &self.trace, &self.assessment, Language::En);
        report.suggestions = remarks.suggestions;
        report.notes.extend(remarks.spellings);
        let report = WithAssumptions {
            report: &report,
            assumptions: &remarks.assumptions,
            doubts: &remarks.doubts,
            unfinished: &remarks.unfinished,
            assumed_settings: AssumedSettingReport::all(self.scenario, self.trace.ended_at),
        };
        output::flagged_json(out, self.text, &report)
    }

    /// Only a run that may pass needs the check of its design.
    fn begin_check(&self) -> Option<StagedCheck> {
        let may_pass = matches!(self.assessment.verdict, Verdict::Healthy | Verdict::NothingPromised);
        may_pass.then(|| StagedCheck::new(quick_check(self.text, self.scenario)))
    }

    fn remarks(&self, check: Option<StagedCheck>) -> RunRemarks {
        let design = check.inspect(finish).map(|check| check.whole().result());
        let worst = design
            .as_ref()
            .map_or(self.assessment.verdict, |design| design.verdict_of_crashes);
        let broken = suggest::broken_without_fault(self.text);
        let mut remarks = RunRemarks {
            suggestions: suggestions(self.text, self.scenario, &self.assessment, &broken),
            spellings: spelling_notes(&self.scenario.program, worst, Language::En),
            broken,
            assumptions: database_assumptions(self.text, self.scenario, Language::En),
            ..RunRemarks::default()
        };
        if !self.trace.can_be_swept() {
            remarks.unfinished = vec![doubts::CRASH_POINTS];
        }
        if let Some(design) = design {
            remarks.doubts = DoubtReport::all(&design.doubts, Language::En);
            remarks.unfinished = doubts::unfinished(&design);
            match self.assessment.verdict {
                Verdict::Healthy => remarks.assumptions = design.conditions(Language::En),
                _ => remarks.assumptions.extend(design.limits(Language::En)),
            }
        }
        remarks
    }
}

fn first_harm(check: &StagedCheck) -> Option<CrashHarm> {
    let meter = WorkMeter::start();
    while let Some(work) = meter.left_of(WORK_FOR_FIRST_HARM) {
        if check.advance(CheckStage::FirstVisits, work.min(WORK_BEFORE_VERDICT)) {
            break;
        }
    }
    check.harm()
}

/// The verdict waits for the search for doubts only a moment. It is green only if that has found none.
fn is_without_doubt(check: &StagedCheck) -> bool {
    check.advance(CheckStage::Whole, WORK_BEFORE_VERDICT) && check.harm().is_none() && check.whole().doubts().is_empty()
}

fn finish(check: &StagedCheck) {
    while !check.advance(CheckStage::Whole, u64::MAX) {}
}

fn print_best_offer(out: &mut impl Write, text: &str, scenario: &Scenario) -> io::Result<()> {
    let mut search = OfferSearch::new(text, scenario);
    let is_over = progress::during("Searching for repairs", |_| search.advance(RUN_REPAIR_WORK));
    if !is_over && search.settled_offers().is_empty() {
        return writeln!(
            out,
            "  The short search for a repair did not finish. `crashpoint repair` searches for changes that make this design hold."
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
        .then(|| suggest::CatchingSearch::new(text, scenario)?.promises(guesses));
    let missing = catching
        .flatten()
        .unwrap_or_else(|| guesses().into_iter().filter(is_unmentioned).collect());
    missing
        .into_iter()
        .map(|found| found.text)
        .chain(broken.iter().filter_map(|broken| broken.correction.clone()))
        .collect()
}
