//! Writes the scenarios' chapter of the report: tables, and a line per scenario for the page.

use super::cell::{Cell, CellResult, Outcome};
use super::selection::{self, ScenarioSource};
use super::systems::{server_of, title};
use crate::options::Options;
use crate::report::{
    GENERATED, GENERATED_JAVA, JAVA, SCENARIOS, SELECTED, SELECTED_JAVA, load, save, write_chapter, written_by,
};
use std::fmt::Write;

/// The results that the page shows.
const CHECKED: &str = "src/catalog/checked.txt";

/// Products with rules in the engine but without a conformance test.
const NOT_TESTED: &str =
    "Amazon SQS and Azure Service Bus are cloud services. Their rules follow the documentation only.";

#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Chapter {
    /// All scenarios on RabbitMQ and NATS.
    Scenarios,
    Selected,
    Java,
    SelectedJava,
    Generated,
    GeneratedJava,
}

/// Number of cells, of those that agree, and of those that could not be run.
#[derive(Clone, Copy, Default)]
struct Count {
    cells: usize,
    /// Includes those of `other_order`.
    agree: usize,
    other_order: usize,
    not_run: usize,
    /// Agreeing cells that disagreed or were not run at first.
    repeated: usize,
}

impl Count {
    fn of<'a>(results: impl Iterator<Item = &'a (Cell, CellResult)>) -> Count {
        results.fold(Count::default(), |mut count, (_, done)| {
            count.cells += 1;
            let other_order = matches!(done.outcome, Outcome::OtherOrder { .. });
            count.other_order += usize::from(other_order);
            count.agree += usize::from(other_order || done.outcome == Outcome::Agrees);
            count.repeated += usize::from(done.outcome.agrees() && done.disagreed_before.is_some());
            count.not_run += usize::from(matches!(done.outcome, Outcome::NotRun(_)));
            count
        })
    }

    fn run(self) -> usize {
        self.cells - self.not_run
    }

    /// The last columns of the chapter's first table.
    fn columns(self) -> String {
        let disagree = self.run() - self.agree;
        let numbers = [
            self.cells,
            self.not_run,
            disagree,
            self.agree,
            self.other_order,
            self.repeated,
        ];
        numbers.map(|number| number.to_string()).join(" | ")
    }
}

/// Writes the chapter of RabbitMQ and NATS; `sources` are all scenarios.
pub fn write_scenarios(
    versions: &[(&str, String)],
    results: &[(Cell, CellResult)],
    sources: &[ScenarioSource],
    options: &Options,
) {
    if !options.all || options.only.is_some() || options.system.is_some() {
        return write(Chapter::Selected, versions, results, "", options);
    }
    let mut appendix = String::new();
    for system in distinct(results, |cell| cell.system) {
        let _ = writeln!(appendix, "\n### Not run on {}\n", title(system));
        for line in selection::not_checked(sources, system, &options.servers) {
            let _ = writeln!(appendix, "- {line}");
        }
    }
    let _ = writeln!(appendix, "\n### Not tested\n\n{NOT_TESTED}");
    write(Chapter::Scenarios, versions, results, &appendix, options);
}

/// Writes a chapter of the report, and renews its lines of `checked.txt`.
pub fn write(
    chapter: Chapter,
    versions: &[(&str, String)],
    results: &[(Cell, CellResult)],
    appendix: &str,
    options: &Options,
) {
    let (name, part) = match chapter {
        Chapter::Scenarios => (SCENARIOS, "scenarios"),
        Chapter::Selected => (SELECTED, "scenarios"),
        Chapter::Java => (JAVA, "java"),
        Chapter::SelectedJava => (SELECTED_JAVA, "java"),
        Chapter::Generated => (GENERATED, "scenarios"),
        Chapter::GeneratedJava => (GENERATED_JAVA, "java"),
    };
    let mut out = written_by(options, &arguments(part, options));
    heading(&mut out, versions, results, &distinct(results, |cell| cell.system));
    if options.programs == 0 {
        names(&mut out, results);
    }
    disagreeing(&mut out, results);
    other_order(&mut out, results);
    repeated(&mut out, results);
    not_run(&mut out, results);
    out += appendix;
    write_chapter(name, &out);
    let is_renewed = |line: &str| {
        let is_java = ["kafka", "artemis"].iter().any(|system| line.contains(title(system)));
        let is_run = |(cell, _): &(Cell, CellResult)| line.split(' ').next() == Some(cell.id.as_str());
        is_java == matches!(chapter, Chapter::Java | Chapter::SelectedJava)
            && (chapter == Chapter::Scenarios || results.iter().any(is_run))
    };
    let before = load(CHECKED);
    let renewed = checked(versions, results);
    let kept = before.lines().filter(|line| !is_renewed(line));
    save(
        CHECKED,
        &(kept.chain(renewed.lines()).collect::<Vec<_>>().join("\n") + "\n"),
    );
}

/// Arguments that select the scenarios of this run.
fn arguments(part: &str, options: &Options) -> String {
    let only = options.only.iter().map(|only| format!(" --only {only}"));
    let system = options.system.iter().map(|system| format!(" --system {system}"));
    let minutes = options.minutes.iter().map(|minutes| format!(" --minutes {minutes}"));
    let all = if options.all { " --all" } else { "" };
    let programs = match options.programs {
        0 => String::new(),
        count => format!(" --programs {count} --seed {}", options.seed),
    };
    let shrink = if options.shrink { " --shrink" } else { "" };
    format!(
        "{part}{all}{programs}{shrink}{}",
        only.chain(system).chain(minutes).collect::<String>()
    )
}

fn version<'v>(versions: &'v [(&str, String)], system: &str) -> &'v str {
    let known = versions.iter().find(|(name, _)| *name == server_of(system));
    known.map_or("", |(_, version)| version.as_str())
}

/// Distinct keys, in order of the run.
fn distinct<'a, K: PartialEq>(results: &'a [(Cell, CellResult)], key: impl Fn(&'a Cell) -> K) -> Vec<K> {
    let mut found = Vec::new();
    for (cell, _) in results {
        let key = key(cell);
        if !found.contains(&key) {
            found.push(key);
        }
    }
    found
}

fn heading(out: &mut String, versions: &[(&str, String)], results: &[(Cell, CellResult)], systems: &[&str]) {
    // Writing to a string does not fail.
    let _ = writeln!(
        out,
        "\n\n\
         A cell is a text as written, or with one added crash. Compared are the rows of all tables, accepted and remaining\n\
         messages with their delivery counts, effects of outside parties, and the verdict.\n\n\
         Simultaneous events can happen in any order. A real result that needs another order than the engine's default one\n\
         agrees too, and is also counted in a column of its own.\n\n\
         | system | version | scenarios | cells | not run | disagreeing | agreeing | of these with another event order | only when repeated |\n\
         |---|---|---:|---:|---:|---:|---:|---:|---:|"
    );
    let database = version(versions, "PostgreSQL");
    for system in systems {
        let of_system = |(cell, _): &&(Cell, CellResult)| cell.system == *system;
        let count = Count::of(results.iter().filter(of_system));
        let own: Vec<_> = results.iter().filter(of_system).cloned().collect();
        let scenarios = distinct(&own, |cell| &cell.id).len();
        let name = title(system);
        let _ = writeln!(
            out,
            "| {name} | {}, PostgreSQL {database} | {scenarios} | {} |",
            version(versions, system),
            count.columns()
        );
    }
    let total = Count::of(results.iter());
    let scenarios = distinct(results, |cell| &cell.id).len();
    let _ = writeln!(out, "| total | | {scenarios} | {} |", total.columns());
}

/// Names the scenarios of each system. `tests/engine/brokers/supports.rs` looks for those of a product's rules.
fn names(out: &mut String, results: &[(Cell, CellResult)]) {
    let _ = writeln!(out, "\n### Scenarios by system\n");
    let played = distinct(results, |cell| (cell.id.as_str(), cell.system));
    for system in distinct(results, |cell| cell.system) {
        let ids = played.iter().filter(|(_, own)| *own == system).map(|(id, _)| *id);
        let _ = writeln!(out, "- Run on {}: {}", title(system), Vec::from_iter(ids).join(", "));
    }
}

fn disagreeing(out: &mut String, results: &[(Cell, CellResult)]) {
    let _ = writeln!(out, "\n### Disagreeing\n");
    let differs = |(cell, done): &(Cell, CellResult)| match &done.outcome {
        Outcome::Disagrees(difference) => Some(line(cell, &format!("{difference} | {}", distribution(done)))),
        _ => None,
    };
    table(
        out,
        "scenario | system | cell | differences | real verdicts",
        results.iter().filter_map(differs).collect(),
    );
}

fn other_order(out: &mut String, results: &[(Cell, CellResult)]) {
    let _ = writeln!(out, "\n### Agreeing with another event order\n");
    let agrees = |(cell, done): &(Cell, CellResult)| match done.outcome {
        Outcome::OtherOrder {
            default_order,
            other_orders,
        } => {
            let runs = format!("{default_order} | {other_orders} | {}", distribution(done));
            Some(line(cell, &runs))
        }
        _ => None,
    };
    table(
        out,
        "scenario | system | cell | runs with the default event order | runs with another | real verdicts",
        results.iter().filter_map(agrees).collect(),
    );
}

fn repeated(out: &mut String, results: &[(Cell, CellResult)]) {
    let _ = writeln!(out, "\n### Agreeing only when run again\n");
    let agrees_now = |(cell, done): &(Cell, CellResult)| {
        let difference = done.disagreed_before.as_ref().filter(|_| done.outcome.agrees())?;
        Some(line(cell, difference))
    };
    table(
        out,
        "scenario | system | cell | result of the earlier run",
        results.iter().filter_map(agrees_now).collect(),
    );
}

fn not_run(out: &mut String, results: &[(Cell, CellResult)]) {
    let _ = writeln!(out, "\n### Could not be run\n");
    let failed = |(cell, done): &(Cell, CellResult)| match &done.outcome {
        Outcome::NotRun(reason) => Some(line(cell, reason)),
        _ => None,
    };
    table(
        out,
        "scenario | system | cell | reason",
        results.iter().filter_map(failed).collect(),
    );
}

fn line(cell: &Cell, rest: &str) -> String {
    format!("{} | {} | `{}` | {rest}", cell.id, title(cell.system), cell.name())
}

fn table(out: &mut String, head: &str, lines: Vec<String>) {
    if lines.is_empty() {
        let _ = writeln!(out, "None.");
        return;
    }
    let columns = head.split('|').count();
    let _ = writeln!(out, "| {head} |\n|{}", "---|".repeat(columns));
    for line in lines {
        let _ = writeln!(out, "| {line} |");
    }
}

/// Real verdicts: `lost 1 (2 of 3), healthy (1 of 3)`.
fn distribution(done: &CellResult) -> String {
    let all: u32 = done.real.iter().map(|(_, times)| times).sum();
    let each = done.real.iter().map(|(verdict, times)| match all {
        1 => verdict.clone(),
        _ => format!("{verdict} ({times} of {all})"),
    });
    each.collect::<Vec<_>>().join(", ")
}

/// Lines of `O1 12 12 PostgreSQL 15.18, RabbitMQ 3.10.8`: scenario, cells, agreeing cells, systems.
fn checked(versions: &[(&str, String)], results: &[(Cell, CellResult)]) -> String {
    let short = |version: &str| version.split([' ', '-']).next().unwrap_or_default().to_string();
    let database = short(version(versions, "PostgreSQL"));
    let mut out = String::new();
    for id in distinct(results, |cell| &cell.id) {
        let of_scenario = |(cell, _): &&(Cell, CellResult)| cell.id == *id;
        let count = Count::of(results.iter().filter(of_scenario));
        let own: Vec<_> = results.iter().filter(of_scenario).cloned().collect();
        let systems: Vec<String> = distinct(&own, |cell| server_of(cell.system))
            .into_iter()
            .map(|system| format!("{} {}", title(system), short(version(versions, system))))
            .collect();
        // The harness has texts of its own, which the page does not show.
        let is_preset = crashpoint::catalog::scenarios::find(id).is_some();
        // Agreement in other cells says nothing about a story that was not run.
        let has_story = Count::of(own.iter().filter(|(cell, _)| cell.fault.is_none())).run() > 0;
        if has_story && is_preset {
            let _ = writeln!(
                out,
                "{id} {} {} PostgreSQL {database}, {}",
                count.run(),
                count.agree,
                systems.join(", ")
            );
        }
    }
    out
}
