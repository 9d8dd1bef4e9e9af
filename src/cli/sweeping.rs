//! The `sweep` command: lists the verdict for each single fault, or searches for the smallest combination that breaks a promise.

use super::arguments::EventLimit;
use super::source::{ScenarioArgument, ScenarioSource};
use super::{CliError, output, status};
use crate::program::{Fault, Scenario};
use crate::report::{SearchReport, SweepReport};
use crate::search::{
    CrashSweep, FAULTS_MAX, FaultFilter, Search, SearchQuery, TriedSet, events_with_fault, kept_in_sweeps,
};
use crate::simulation::trace::Ended;
use crate::simulation::{EVENTS_MAX, end_of};
use crate::texts::Language;
use crate::verdict::Verdict;
use clap::Args;
use std::io::Write;
use std::rc::Rc;

/// Limit of events in a sweep of an endless run. A sweep repeats the run for each fault: more events would take hours.
const ENDLESS_EVENTS_MAX: u32 = 2_000;

/// Run a scenario once for each crash point, or search for the faults that break it
#[derive(Debug, Args)]
#[command(after_help = "\
The crashes and pauses of the text are left out; its other faults are part of every run.

Examples:
  crashpoint sweep O3                               One crash at each crash point
  crashpoint sweep my.crash --kinds=pause,lose-reply
  crashpoint sweep I8-long --faults=2               The smallest combination of up to two crashes
  crashpoint sweep my.crash --faults=2 --kinds=all --orders")]
pub(super) struct SweepCommand {
    #[command(flatten)]
    scenario: ScenarioArgument,
    #[arg(long, value_name = "KIND,...", value_parser = FaultKinds::parse, help = FaultKinds::help())]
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
    limit: EventLimit,
}

/// Sorted, and without duplicates.
#[derive(Clone, Debug)]
struct FaultKinds(Vec<String>);

impl FaultKinds {
    fn names() -> String {
        let names: Vec<String> = FaultFilter::all().iter().map(FaultFilter::name).collect();
        names.join(", ")
    }

    fn help() -> String {
        let names = FaultKinds::names();
        format!("Kinds of faults to try: {names}; or all, which leaves out crash-never [default: crash]")
    }

    fn parse(argument: &str) -> Result<FaultKinds, String> {
        let unknown = |name| {
            format!(
                "unknown kind of fault {name}; expected some of {}, or all",
                FaultKinds::names()
            )
        };
        let mut filters = FaultFilter::all();
        if argument == "all" {
            // Almost no design survives without its only process: that is a question of its own.
            filters.retain(|filter| !filter.for_good);
        } else {
            let named = argument
                .split(',')
                .map(|name| FaultFilter::named(name).ok_or_else(|| unknown(name)));
            filters = named.collect::<Result<_, _>>()?;
            filters.sort_unstable();
            filters.dedup();
        }
        Ok(FaultKinds(filters.iter().map(FaultFilter::name).collect()))
    }

    fn filters(&self) -> Vec<FaultFilter> {
        self.0.iter().filter_map(|name| FaultFilter::named(name)).collect()
    }
}

impl SweepCommand {
    pub fn execute(&self, out: &mut impl Write) -> Result<u8, CliError> {
        let source = &self.scenario.source;
        let scenario = Rc::new(source.load()?.1);
        let standing = kept_in_sweeps(&super::faults(&scenario));
        let query = SearchQuery {
            filters: self
                .kinds
                .as_ref()
                .map_or_else(|| vec![FaultFilter::CRASH], FaultKinds::filters),
            among: None,
            faults_min: 0,
            faults_max: self.faults.map_or(1, usize::from),
            orders: self.orders,
            events_max: events_limit(&scenario, &standing, source, self.limit.or_default())?,
            standing,
            whole: false,
        };
        if self.faults.is_some() || self.orders {
            search(&scenario, query, self.json, out)
        } else {
            list(&scenario, query, self, self.json, out)
        }
    }
}

/// Returns the limit of events for a run with faults ([`events_with_fault`]). A fault can make a run endless, and a sweep has many runs.
/// `--events` replaces it.
fn events_limit(
    scenario: &Scenario,
    standing: &[Fault],
    source: &ScenarioSource,
    events_max: u32,
) -> Result<u32, CliError> {
    let (world, ended) = end_of(&scenario.program, standing, events_max);
    if ended == Ended::Bound && events_max > ENDLESS_EVENTS_MAX {
        return Err(CliError::Input(format!(
            "{source}: the run without crashes was stopped at the limit of {events_max} events, and a sweep repeats it for each crash \
             point: add `until` to the scenario, or use `--events {ENDLESS_EVENTS_MAX}` or less"
        )));
    }
    match events_max {
        EVENTS_MAX => Ok(events_with_fault(world.event_count()).min(EVENTS_MAX)),
        chosen => Ok(chosen),
    }
}

fn list(
    scenario: &Rc<Scenario>,
    query: SearchQuery,
    faults: &SweepCommand,
    json: bool,
    out: &mut impl Write,
) -> Result<u8, CliError> {
    let mut report = SweepReport::new(scenario);
    match &faults.kinds {
        None => {
            let sweep = CrashSweep::with_limit(scenario, &query.standing, query.events_max);
            for swept in &sweep.points {
                report.add(&swept.point, swept.verdict.unwrap_or(Verdict::Unknown));
            }
            report.verdict = sweep.verdict();
        }
        Some(_) => {
            let mut search = Search::new(scenario.clone(), SearchQuery { whole: true, ..query });
            let mut add = |tried: &TriedSet| {
                if let [fault] = &*tried.faults {
                    report.add(fault, tried.verdict);
                }
            };
            while search.advance(u64::MAX, &mut add).is_none() {}
            report.verdict = search.verdict();
        }
    }
    match (json, &faults.kinds) {
        (true, _) => output::json(out, &report)?,
        (false, None) => output::sweep(out, &report, "crash points")?,
        (false, Some(_)) => output::sweep(out, &report, "faults")?,
    }
    Ok(status(report.verdict))
}

fn search(scenario: &Rc<Scenario>, query: SearchQuery, json: bool, out: &mut impl Write) -> Result<u8, CliError> {
    let mut search = Search::new(scenario.clone(), query.clone());
    let answer = loop {
        if let Some(answer) = search.advance(u64::MAX, &mut |_| {}) {
            break answer;
        }
    };
    let report = SearchReport::new(scenario, &query, &answer, &search, Language::En);
    if json {
        output::json(out, &report)?;
    } else {
        output::search(out, &report)?;
    }
    Ok(status(search.verdict()))
}
