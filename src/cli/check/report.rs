//! The result of a check as text, Markdown and JSON.

use super::examine::{CheckProblem, ExaminedScenario};
use crate::cli::terminal::{ERROR, STRONG, WARNING, painted};
use crate::share::markdown;
use serde_json::{Value, json};
use std::io::{self, Write};

/// Every problem with its scenario, in the order of the files.
pub fn problems(examined: &[ExaminedScenario]) -> impl Iterator<Item = (&ExaminedScenario, &CheckProblem)> {
    examined.iter().flat_map(|scenario| {
        let problems = scenario.problems.iter();
        problems.map(move |problem| (scenario, problem))
    })
}

/// Prints the format of compilers, which editors and build servers turn into links. Nothing if there is nothing new.
pub fn text(out: &mut impl Write, examined: &[ExaminedScenario]) -> io::Result<()> {
    for (scenario, problem) in problems(examined) {
        let CheckProblem { line, column, .. } = problem;
        let file = &scenario.file;
        let place = painted(STRONG, format!("{file}:{line}:{column}:"));
        let level = painted(if problem.is_warning() { WARNING } else { ERROR }, level(problem));
        writeln!(out, "{place} {level}: {}", problem.message)?;
        if let Some(excerpt) = &problem.excerpt {
            writeln!(out, "{excerpt}")?;
        }
        if !problem.why.is_empty() {
            writeln!(out, "{file}:{line}:{column}: note: {}", problem.why)?;
        }
        if let Some((line, promise)) = &problem.promise {
            let promise = promise.trim_start_matches("promise ");
            writeln!(out, "{file}:{line}:1: note: broken promise: {promise}")?;
        }
    }
    match problems(examined).count() {
        0 => Ok(()),
        _ => writeln!(out, "{}", summary(examined)),
    }
}

/// Prints a list for a comment. Nothing if there is nothing new.
pub fn markdown(out: &mut impl Write, examined: &[ExaminedScenario]) -> io::Result<()> {
    if problems(examined).count() == 0 {
        return Ok(());
    }
    writeln!(out, "**Crashpoint: {}**\n", summary(examined))?;
    for (scenario, problem) in problems(examined) {
        let place = markdown::code(&format!("{}:{}", scenario.file, problem.line));
        writeln!(out, "- {place} {}", markdown::escaped(&problem.message))?;
        if !problem.why.is_empty() {
            writeln!(out, "  <br>{}", markdown::escaped(&problem.why))?;
        }
    }
    Ok(())
}

/// Prints one object; its keys are a published format, and the format of a baseline.
pub fn json(out: &mut impl Write, examined: &[ExaminedScenario]) -> io::Result<()> {
    let findings: Vec<Value> = problems(examined)
        .map(|(scenario, problem)| {
            let promise = problem.promise.as_ref();
            json!({
                "file": scenario.file,
                "line": problem.line,
                "column": problem.column,
                "scenario": scenario.id,
                "level": level(problem),
                "kind": problem.kind,
                "fault": problem.fault,
                "subject": problem.subject,
                "message": problem.message,
                "why": problem.why,
                "promise": promise.map_or("", |(_, text)| text),
                "promise_line": promise.map(|(line, _)| line),
            })
        })
        .collect();
    let report = json!({ "scenarios": examined.len(), "findings": findings });
    // Indented, so that the difference of two baselines can be read.
    serde_json::to_writer_pretty(&mut *out, &report)?;
    writeln!(out)
}

pub fn level(problem: &CheckProblem) -> &'static str {
    match problem.is_warning() {
        true => "warning",
        false => "error",
    }
}

/// "2 new findings in 1 of 3 scenarios."
fn summary(examined: &[ExaminedScenario]) -> String {
    let found = problems(examined).count();
    let with = examined.iter().filter(|scenario| !scenario.problems.is_empty()).count();
    let findings = if found == 1 { "finding" } else { "findings" };
    match examined.len() {
        1 => format!("{found} new {findings}."),
        all => format!("{found} new {findings} in {with} of {all} scenarios."),
    }
}
