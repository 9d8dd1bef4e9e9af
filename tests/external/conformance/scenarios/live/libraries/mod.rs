//! Compares the presets of Camel, Debezium and Spring Modulith with small real applications that halt at the preset's crash.

mod list;
mod run;

use super::super::selection::is_named;
use super::super::systems::title;
use super::servers::LiveServers;
use crate::options::Options;
use crate::report::{LIBRARIES as CHAPTER, write_chapter, written_by};
use crate::summary::{Case, Summary, Verdict, today};
use list::{LIBRARIES, Library};
use std::fmt::Write;

/// Applications that run side by side; they mostly wait.
const AT_ONCE: usize = 4;

const PRESETS: &str = "presets";
const CONTROLS: &str = "controls, which must differ";

const INTRODUCTION: &str = "\
Each application halts at its preset's crash, starts again and runs until it is at rest. Compared are the rows of all tables, the ids of
Camel's repository, the publications of Modulith's registry, and the bodies of accepted and remaining messages. No run is repeated.
A control is the same application with one wrong setting; its result must differ from the preset's.

Not compared: other crash points, Debezium's stored offset and Kafka Connect's exactly-once mode. Debezium runs in a standalone Connect
worker without a snapshot, and the consumer of `debezium-inbox` reads after the restart. `spring-modulith` and `spring-modulith-republish`
describe 2.2 and run on the version below, so the completion inside the listener's transaction is from the documentation.";

pub fn run(options: &Options) -> Vec<Summary> {
    let mut table = String::new();
    let mut compare = |library: &Library| {
        let wanted = |(preset, _): &(&str, &str)| options.only.as_ref().is_none_or(|only| is_named(preset, only));
        let runs: Vec<_> = library
            .runs
            .iter()
            .copied()
            .chain([library.control])
            .filter(wanted)
            .collect();
        let summary = (!runs.is_empty()).then(|| compare_library(library, &runs, options, &mut table))?;
        Some(summary.unwrap_or_else(|reason| Summary::skipped(library.title, PRESETS, reason)))
    };
    let summaries: Vec<Summary> = LIBRARIES.iter().filter_map(&mut compare).collect();
    if options.report && options.only.is_none() {
        write_report(&summaries, &table, options);
    }
    summaries
}

/// Adds a line for each run to `table`. Errors: the jars are missing, or a server does not start.
fn compare_library(
    library: &Library,
    runs: &[(&str, &str)],
    options: &Options,
    table: &mut String,
) -> Result<Summary, String> {
    let version =
        version(library).ok_or("the jars are missing; run `make conformance-java CONFORMANCE=--libraries`")?;
    let servers = LiveServers::start(library.broker, &options.servers, options.trace)?;
    let play = |(preset, settings): (&str, &str)| {
        run::differences(&servers, library, preset, settings).map_err(|error| error.to_string())
    };
    let mut results = Vec::new();
    for group in runs.chunks(AT_ONCE) {
        std::thread::scope(|scope| {
            let threads: Vec<_> = group.iter().map(|run| scope.spawn(|| play(*run))).collect();
            let joined = threads.into_iter().map(|thread| thread.join());
            results.extend(joined.map(|result| result.unwrap_or(Err("the harness panicked".to_string()))));
        });
    }
    let mut cases = Vec::new();
    for (run @ (preset, settings), result) in runs.iter().zip(results) {
        let is_control = *run == library.control;
        let (verdict, shown) = judged(result, is_control);
        println!("{preset} with {settings}: {shown}");
        // Writing to a string does not fail.
        let role = if is_control { ", control" } else { "" };
        let _ = writeln!(table, "| {preset}{role} | `{settings}` | {shown} |");
        let kind = if is_control { CONTROLS } else { PRESETS }.to_string();
        let name = preset.to_string();
        cases.push(Case { kind, name, verdict });
    }
    Ok(Summary {
        system: library.title.to_string(),
        version,
        date: today(),
        settings: match library.folder {
            "modulith" => format!("PostgreSQL {}", servers.postgres.version()),
            _ => format!("{} {}", title(library.broker), servers.version()),
        },
        cases,
        not_checked: Vec::new(),
    })
}

/// Returns the verdict, and the result in words.
fn judged(result: Result<Vec<String>, String>, is_control: bool) -> (Verdict, String) {
    let differences = match result {
        Ok(differences) => differences,
        Err(reason) => return (Verdict::Skipped(reason.clone()), format!("not run: {reason}")),
    };
    let shown = match differences.is_empty() {
        true => "the same".to_string(),
        false => format!("differs: {}", differences.join("; ")),
    };
    match differences.is_empty() == is_control {
        true => (Verdict::Disagrees(shown.clone()), shown),
        false => (Verdict::Agrees, shown),
    }
}

fn version(library: &Library) -> Option<String> {
    std::fs::read_dir(run::jars(library)).ok()?.find_map(|entry| {
        let name = entry.ok()?.file_name().into_string().ok()?;
        Some(name.strip_prefix(library.jar)?.strip_suffix(".jar")?.to_string())
    })
}

fn write_report(summaries: &[Summary], table: &str, options: &Options) {
    let mut out = format!(
        "{}\n\n{INTRODUCTION}\n\n\
         | library | version | servers | not run | disagreeing | agreeing | controls that differ |\n|---|---|---|---:|---:|---:|---:|\n",
        written_by(options, "java --libraries")
    );
    for summary in summaries {
        let counts = summary.counts();
        let [agree, disagree, not_run] = counts.get(PRESETS).copied().unwrap_or_default();
        let [differ, ..] = counts.get(CONTROLS).copied().unwrap_or_default();
        let (system, version, servers) = (&summary.system, &summary.version, &summary.settings);
        let _ = writeln!(
            out,
            "| {system} | {version} | {servers} | {not_run} | {disagree} | {agree} | {differ} of 1 |"
        );
    }
    out += "\n| preset | settings of the application | real result and the engine's |\n|---|---|---|\n";
    write_chapter(CHAPTER, &(out + table));
}
