//! The `sweep` command: lists the verdict for each single fault, or searches for the smallest combination that breaks a promise.

mod other_trials;
mod overview;
mod shared_search;
mod strip;

use super::check::{Crashes, print_swept};
use super::crash_points::{SharedSweep, short_sweep, why_unknown};
use super::doubts::{self, DoubtReport, unfinished};
use super::options::EventsOption;
use super::output::{ScopeReport, WithAssumptions, WithVerdict};
use super::source::ScenarioArgument;
use super::terminal::{painted, set_doubt, style_of};
use super::workers::{Threads, Workers};
use super::{CliError, output, status};
use crate::base::limits::CHECK_EVENTS;
use crate::base::texts::Language;
use crate::base::translated::capitalised;
use crate::engine::simulation::{Trace, run};
use crate::export::json::SweepReport;
use crate::judge::verdict::Verdict;
use crate::language::input::ScenarioPart;
use crate::model::program::Scenario;
use crate::search::{
    DesignResult, FAULTS_MAX, FaultKinds, SweepObstacle, events_in_sweep, kept_in_sweeps, spelling_notes,
    written_failure,
};
use clap::Args;
use other_trials::{OtherTrials, print_written_failure};
use serde_json::json;
use shared_search::SharedSearch;
use std::io::{self, IsTerminal, Write};
use std::rc::Rc;

/// Crash points with the same verdict that a terminal lists one by one.
const LISTED_POINTS_MAX: usize = 3;

/// Run a scenario once for each crash point, or search for the faults that break it
#[derive(Debug, Args)]
#[command(after_help = "\
The crashes and pauses of the text are left out; its other faults are part of every run. The exit status is also 1
if the run as written, or any other trial of the design, breaks a promise.

Examples:
  crashpoint sweep O3                               One crash at each crash point
  crashpoint sweep my.crash --kinds=pause,lose-reply
  crashpoint sweep I8-long --faults=2               The smallest combination of up to two crashes
  crashpoint sweep my.crash --faults=2 --kinds=all --orders")]
pub(super) struct SweepCommand {
    #[command(flatten)]
    scenario: ScenarioArgument,
    #[arg(long, value_name = "KIND,...", value_parser = FaultKinds::parse, help = help_of_kinds())]
    kinds: Option<FaultKinds>,
    /// Search for the smallest combination of up to N faults (1 to 3) that breaks a promise
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(u8).range(1..=FAULTS_MAX as i64))]
    faults: Option<u8>,
    /// Also search every order of simultaneous events
    #[arg(long)]
    orders: bool,
    /// Print the report as JSON
    #[arg(long)]
    json: bool,
    #[command(flatten)]
    limit: EventsOption,
    #[command(flatten)]
    threads: Threads,
}

impl SweepCommand {
    pub fn execute(&self, out: &mut impl Write) -> Result<u8, CliError> {
        self.scenario
            .for_each(out, |part, scenario, out| self.sweep(part, scenario, out))
    }

    fn sweep(&self, part: &ScenarioPart, mut scenario: Scenario, out: &mut impl Write) -> Result<u8, CliError> {
        // A sweep lists all failures, also those that the text expects.
        scenario.expected.clear();
        let mut printed = Vec::new();
        let activity = if self.is_search() { "Searching" } else { "Sweeping" };
        let report = |workers: &Workers| self.report(part, &Rc::new(scenario), workers, &mut printed);
        let verdict = self.threads.during(activity, report)??;
        if !self.json {
            output::draft(out, &part.text)?;
        }
        out.write_all(&printed)?;
        Ok(status(verdict))
    }

    fn is_search(&self) -> bool {
        self.faults.is_some() || self.orders
    }

    /// Returns the worst verdict.
    fn report(
        &self,
        part: &ScenarioPart,
        scenario: &Rc<Scenario>,
        workers: &Workers,
        out: &mut impl Write,
    ) -> Result<Verdict, CliError> {
        let text = &*part.text;
        let limit = self
            .limit
            .of_run(text, scenario, &kept_in_sweeps(&scenario.bare_faults()));
        let events_max = match events_in_sweep(scenario, &scenario.bare_faults(), limit) {
            Ok(events_max) => self.limit.events.unwrap_or(events_max),
            Err(obstacle) => return self.report_obstacle(part, scenario, &obstacle, limit, out),
        };
        let without = run(&scenario.program, &kept_in_sweeps(&scenario.bare_faults()), events_max);
        let points = &without.crash_points;
        let search = SharedSearch {
            text,
            kinds: self.kinds.as_ref(),
            faults_max: self.faults.map_or(1, usize::from),
            orders: self.orders,
            events_max,
        };
        let written = written_failure(scenario, events_max);
        if self.is_search() {
            let mut found = search.smallest(scenario, points, workers);
            let others = OtherTrials::beside(found.verdict, text, scenario, written);
            if self.json {
                found.report.verdict = others.verdict.name();
                others.print_json(out, text, &found.report)?;
            } else {
                output::search(out, &found.report, found.verdict)?;
                others.print(out)?;
            }
            return Ok(others.verdict);
        }
        if self.kinds.is_some() {
            let report = search.singles(scenario, points, workers);
            let others = OtherTrials::beside(report.verdict, text, scenario, written);
            if self.json {
                let verdict = others.verdict.name();
                others.print_json(
                    out,
                    text,
                    &WithVerdict {
                        scope: None,
                        report: &report,
                        verdict,
                    },
                )?;
            } else {
                print_list(out, &report, usize::MAX)?;
                print_counts(out, &report, "faults")?;
                others.print(out)?;
            }
            return Ok(others.verdict);
        }
        let sweep = SharedSweep {
            text,
            points,
            events_max,
            work_max: u64::MAX,
            short: short_sweep(scenario, &without),
        };
        let crashes = Crashes::tried(&sweep, scenario, workers);
        let mut result = crashes.check(text, u64::MAX).result();
        result.verdict = result.verdict.min(written.unwrap_or(Verdict::Healthy));
        set_doubt(!result.doubts.is_empty() || result.owes_nothing || written.is_some());
        self.print_crash_points(out, (text, scenario), &without, (&result, written), events_max)?;
        if !self.json {
            let source = (self.scenario.source.to_string(), part);
            print_swept(out, source, (scenario, &without), Some(&crashes), &result.doubts)?;
        }
        Ok(result.verdict)
    }

    /// A design that repeats work for ever, or has broken a promise for certain, has a result. Any other run without an end needs another
    /// limit.
    fn report_obstacle(
        &self,
        part: &ScenarioPart,
        scenario: &Scenario,
        obstacle: &SweepObstacle,
        limit: u32,
        out: &mut impl Write,
    ) -> Result<Verdict, CliError> {
        let (reason, verdict) = (
            obstacle.sentence(scenario, |limit| format!("--events {limit}")),
            obstacle.verdict,
        );
        if !obstacle.repeats() && verdict.kind().is_none() {
            return Err(CliError::Input(format!("{}: {reason}", self.scenario.source)));
        }
        if self.json {
            let report = json!({
                "scenario": &*scenario.id, "points": [], "counts": {}, "verdict": verdict.name(), "reason": reason, "doubts": [],
                "unfinished": [doubts::CRASH_POINTS],
            });
            output::flagged_json(out, &part.text, &report)?;
            return Ok(verdict);
        }
        writeln!(
            out,
            "{}: {}. {}",
            scenario.id,
            verdict.word(Language::En),
            capitalised(&reason)
        )?;
        output::notes(out, &spelling_notes(&scenario.program, verdict, Language::En))?;
        let events_max = limit.min(CHECK_EVENTS);
        let without = run(&scenario.program, &kept_in_sweeps(&scenario.bare_faults()), events_max);
        print_swept(
            out,
            (self.scenario.source.to_string(), part),
            (scenario, &without),
            None,
            &[],
        )?;
        Ok(verdict)
    }

    fn print_crash_points(
        &self,
        out: &mut impl Write,
        (text, scenario): (&str, &Scenario),
        without: &Trace,
        (result, written): (&DesignResult, Option<Verdict>),
        events_max: u32,
    ) -> io::Result<()> {
        let (points, verdicts, mut report) = (
            &without.crash_points,
            &result.outcomes.points,
            SweepReport::new(scenario),
        );
        for (crash_point, verdict) in points.iter().zip(verdicts) {
            report.add(&crash_point.point, *verdict);
        }
        let assumptions = &result.conditions(Language::En);
        let length = without.ended_at;
        if self.json {
            return output::flagged_json(
                out,
                text,
                &WithAssumptions {
                    report: &WithVerdict {
                        report: &report,
                        verdict: result.verdict.name(),
                        scope: ScopeReport::of(result),
                    },
                    assumptions,
                    doubts: &DoubtReport::all(&result.doubts, Language::En),
                    unfinished: &unfinished(result),
                    assumed_settings: crate::export::json::AssumedSettingReport::all(scenario, length),
                },
            );
        }
        print_list(out, &report, LISTED_POINTS_MAX)?;
        if io::stdout().is_terminal() && !strip::fits_a_terminal(points, verdicts) {
            overview::print(out, &scenario.program, points, verdicts)?;
        } else {
            strip::print(out, points, verdicts)?;
        }
        output::notes(out, result.scope_sentence(Language::En).as_slice())?;
        output::notes(out, assumptions)?;
        output::notes(
            out,
            &spelling_notes(&scenario.program, result.verdict_of_crashes, Language::En),
        )?;
        output::assumed_settings(out, scenario, length)?;
        if let Some((first, _)) = points
            .iter()
            .zip(verdicts)
            .find(|(_, verdict)| **verdict == Verdict::Unknown)
        {
            output::notes(out, &[why_unknown(scenario, &first.point, events_max)])?;
        }
        let of_crashes = result.verdict_of_crashes;
        if of_crashes < report.verdict && !result.owes_nothing {
            writeln!(out, "  note: Without any crash: {}.", of_crashes.name())?;
        }
        print_written_failure(out, written.filter(|_| of_crashes.kind().is_none()))?;
        print_counts(out, &report, "crash points")
    }
}

fn help_of_kinds() -> String {
    let names = FaultKinds::known();
    format!(
        "Kinds of faults to try: {names}; or all, which leaves out crash-never, deliver-again and reorder [default: crash]"
    )
}

/// A script gets every point. On a terminal the healthy ones share a line, and so do more than `listed_max` with another verdict.
fn print_list(out: &mut impl Write, report: &SweepReport, listed_max: usize) -> io::Result<()> {
    writeln!(out, "{}", report.scenario)?;
    if !io::stdout().is_terminal() {
        return report
            .points
            .iter()
            .try_for_each(|point| print_entry(out, point.verdict, &point.point));
    }

    for (verdict, count) in report.counts.iter() {
        let points = Vec::from_iter(report.points.iter().filter(|point| point.verdict == verdict));
        if verdict == Verdict::Healthy.name() {
            print_entry(
                out,
                verdict,
                &format!("{count} of {}; `| cat` lists them", report.points.len()),
            )?;
        } else if points.len() > listed_max {
            print_entry(
                out,
                verdict,
                &format!("{} and {} more; `| cat` lists them", points[0].point, count - 1),
            )?;
        } else {
            points
                .iter()
                .try_for_each(|point| print_entry(out, verdict, &point.point))?;
        }
    }
    Ok(())
}

fn print_entry(out: &mut impl Write, verdict: &str, text: &str) -> io::Result<()> {
    let style = Verdict::all().find(|known| known.name() == verdict).map(style_of);
    writeln!(
        out,
        "  {} {text}",
        painted(style.unwrap_or_default(), format!("{verdict:<14}"))
    )
}

/// `points` names what was tried: "crash points" or "faults".
fn print_counts(out: &mut impl Write, report: &SweepReport, points: &str) -> io::Result<()> {
    if report.points.is_empty() && points == "faults" {
        return writeln!(
            out,
            "  0 faults: this run has no step that these kinds can strike, so nothing was tried"
        );
    }
    let counts = report.counts.iter().map(|(kind, count)| format!("{count} {kind}"));
    writeln!(
        out,
        "  {} {points}: {}",
        report.points.len(),
        counts.collect::<Vec<_>>().join(", ")
    )
}
