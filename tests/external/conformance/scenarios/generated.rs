//! Generated programs with generated faults, from `tests/generated/real.txt`. A program that disagrees is shrunk.

use super::cell::{self, Cell, CellResult, GENERATED, Judge};
use super::pool::run_cells;
use crate::grammar::{Grammar, Writer, indentation};
use crate::options::Options;
use crashpoint::engine::simulation::trace::{Ended, Injectable, StepOccurrence};
use crashpoint::engine::simulation::{self, Trace};
use crashpoint::language;
use crashpoint::model::program::{Fault, Program, Request, TransactionAction};

/// A longer run has a loop without an end, in which a real run would stop at another place.
const EVENTS_MAX: u32 = 600;

/// Disagreements of a system that are shrunk.
const SHRUNK_MAX: usize = 3;

/// Returns the engine's run; none if the text is invalid, or does not come to rest.
fn run(text: &str) -> Option<Trace> {
    let scenario = language::parse(text).ok()?;
    let faults: Vec<Fault> = scenario.faults.iter().map(|line| line.fault.clone()).collect();
    let trace = simulation::run(&scenario.program, &faults, EVENTS_MAX);
    (trace.ended == Ended::Rest).then_some(trace)
}

/// Returns the programs of `--programs`, from `--seed` on. `clock` is `virtual` or `real`.
pub fn cells(system: &'static str, clock: &str, options: &Options) -> Vec<Cell> {
    let grammar = Grammar::read_file("real.txt");
    let cell = |seed: u64| Cell {
        id: format!("{GENERATED}{seed}"),
        system,
        text: write(&grammar, seed, system, clock),
        fault: None,
    };
    (options.seed..).take(options.programs).map(cell).collect()
}

/// Each fault strikes a step of the run with the earlier faults, so that it can strike a retry, too.
fn write(grammar: &Grammar, seed: u64, system: &str, clock: &str) -> String {
    let mut writer = Writer::new(grammar, seed);
    writer.set("product", system);
    writer.set("clock", clock);
    let mut text = super::written::with_system(&writer.write("scenario"), "b", system);
    for _ in 0..1 + writer.random.below(2) {
        let trace = run(&text).unwrap_or_else(|| panic!("the program is invalid or endless:\n{text}"));
        let is_step = |visit: &&StepOccurrence| visit.injectable != Injectable::Answer;
        let visits: Vec<&StepOccurrence> = trace.visits.iter().filter(is_step).collect();
        let Some(visit) = writer.random.choose(&visits) else {
            break;
        };
        let Some(step) = trace.program.step_name(visit.step) else {
            break;
        };
        writer.set("step", &step.to_string());
        writer.set("service", &step.service);
        writer.set("request", kind_of_request(&trace.program, visit, system));
        let longer = text.clone() + &writer.write("fault");
        // The harness lets one fault strike at a step.
        if !text.contains(&format!(" {step}")) && run(&longer).is_some() {
            text = longer;
        }
    }
    text
}

/// The `request` of the grammar's faults.
fn kind_of_request(program: &Program, visit: &StepOccurrence, system: &str) -> &'static str {
    let service = program.service_of(visit.step.instance);
    let requests = || service.into_iter().flat_map(|service| service.requests());
    let transacts = requests().any(|(.., request)| matches!(request, Request::Transaction { .. }));
    let own = requests().find_map(|(step, _, request)| (step == visit.step.step).then_some(request));
    match (own, system) {
        (Some(Request::Sql { .. }), _) => "sql",
        (Some(Request::CallOutside { .. }), _) => "outside",
        (Some(Request::Sleep(_)) | None, _) => "none",
        (Some(Request::Transaction { action, .. }), "kafka" | "artemis") if *action == TransactionAction::Begin => {
            "none"
        }
        (Some(Request::Ack(_)), "artemis") if transacts => "none",
        (Some(Request::Publish { .. }), "artemis") if transacts => "unanswered",
        _ => "broker",
    }
}

/// Shrinks the first disagreements, prints them, and returns them as a section of the report.
pub fn shrink_first(judge: &Judge<'_>, results: &[(Cell, CellResult)], at_once: usize, options: &Options) -> String {
    let disagrees = |(cell, done): &&(Cell, CellResult)| cell.is_generated() && done.outcome.difference().is_some();
    let count = if options.shrink { SHRUNK_MAX } else { 0 };
    let section = |(cell, _): &(Cell, CellResult)| {
        let (text, difference) = shrink(judge, cell, at_once);
        let section = format!(
            "\n### {} on {}, shrunk\n\n{difference}\n\n```text\n{text}```\n",
            cell.id, cell.system
        );
        println!("{section}");
        section
    };
    results.iter().filter(disagrees).take(count).map(section).collect()
}

/// Removes lines with their blocks while the real run still disagrees. Returns the text and its last difference.
///
/// A line whose removal once ended the disagreement is not tried again, so only the first round has many real runs.
fn shrink(judge: &Judge<'_>, cell: &Cell, at_once: usize) -> (String, String) {
    let lines: Vec<&str> = cell.text.lines().collect();
    let (mut removed, mut difference) = (Vec::new(), "No shorter text disagrees.".to_string());
    let mut open: Vec<usize> = (0..lines.len()).collect();
    loop {
        let current = without(&lines, &removed);
        let shorter = |cut: &[usize]| {
            let text = without(&lines, &[&removed, cut].concat());
            (text != current && run(&text).is_some()).then(|| Cell { text, ..cell.clone() })
        };
        let disagreeing = |cuts: Vec<&[usize]>| -> Vec<(Vec<usize>, String)> {
            let (cuts, cells): (Vec<&[usize]>, Vec<Cell>) =
                cuts.into_iter().filter_map(|cut| Some((cut, shorter(cut)?))).unzip();
            let found = run_cells(&cells, at_once, None, &|cell| cell::run_once(judge, cell));
            let both = cuts.into_iter().zip(found);
            both.filter_map(|(cut, done)| Some((cut.to_vec(), done.outcome.difference()?.to_string())))
                .collect()
        };
        let single = disagreeing(open.chunks(1).collect());
        let needless: Vec<usize> = single.iter().map(|(cut, _)| cut[0]).collect();
        // A declaration can be removed only after its last use.
        open.retain(|line| needless.contains(line) || shorter(&[*line]).is_none());
        let mut compatible: Vec<usize> = Vec::new();
        for line in needless {
            let longer = [&compatible[..], &[line]].concat();
            if shorter(&longer).is_some() {
                compatible = longer;
            }
        }
        let together = disagreeing((2..=compatible.len()).map(|count| &compatible[..count]).collect());
        let Some((cut, found)) = together.last().or(single.first()) else {
            return (current, difference);
        };
        removed.extend(cut);
        difference.clone_from(found);
        println!(
            "... {} has {} lines",
            cell.id,
            without(&lines, &removed).lines().count()
        );
    }
}

/// The text without these lines and the deeper lines below them.
fn without(lines: &[&str], cut: &[usize]) -> String {
    let mut depth = None;
    let is_kept = |(number, line): &(usize, &&str)| {
        let own = indentation(line).len();
        depth = depth
            .filter(|depth| own > *depth)
            .or(cut.contains(number).then_some(own));
        depth.is_none()
    };
    lines
        .iter()
        .enumerate()
        .filter(is_kept)
        .map(|(_, line)| format!("{line}\n"))
        .collect()
}
