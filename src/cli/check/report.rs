//! The result of a check as text, Markdown and JSON.

use super::documents::{LineRemark, SourceFile};
use super::findings::{CheckFinding, findings};
use super::problem::{CheckProblem, ExaminedScenario, ProblemKind};
use super::sentences::with_address;
use crate::cli::doubts::DoubtReport;
use crate::cli::terminal::{ERROR, STRONG, WARNING, painted, print_note};
use crate::export::share::markdown;
use crate::export::share::markdown::with_code;
use serde_json::{Value, json};
use std::io::{self, Write};

/// Bytes of the list in a comment. GitHub refuses a comment of more than 65,536 characters.
const LIST_MAX: usize = crate::base::limits::COMMENT_BYTES;

/// Every problem with its scenario, in the order of the files.
pub fn problems(examined: &[ExaminedScenario]) -> impl Iterator<Item = (&ExaminedScenario, &CheckProblem)> {
    examined.iter().flat_map(|scenario| {
        let problems = scenario.problems.iter();
        problems.map(move |problem| (scenario, problem))
    })
}

/// Returns the line of a diagram and its assumed answers, if a broken promise rests on them.
fn assumed_answers(scenario: &ExaminedScenario) -> Option<(u32, &str)> {
    let (line, _) = scenario.draft.as_ref()?;
    let is_broken = scenario.problems.iter().any(|problem| problem.promise.is_some());
    (is_broken && !scenario.assumed_answers.is_empty()).then_some((*line, scenario.assumed_answers.trim_start()))
}

/// Prints the format of compilers, which editors and build servers turn into links. Nothing if there is nothing new.
pub fn text(out: &mut impl Write, examined: &[ExaminedScenario]) -> io::Result<()> {
    for scenario in examined {
        let file = one_line(&scenario.file.name);
        for finding in scenario.findings() {
            finding_as_text(out, &file, &finding)?;
        }
        if let Some((line, answers)) = assumed_answers(scenario) {
            writeln!(out, "{file}:{line}:1: note: {}", one_line(answers))?;
        }
    }
    match problems(examined).count() {
        0 => Ok(()),
        _ => writeln!(out, "{}", summary(examined)),
    }
}

pub fn finding_as_text(out: &mut impl Write, file: &str, finding: &CheckFinding<'_>) -> io::Result<()> {
    let problem = finding.first;
    let CheckProblem { line, column, .. } = problem;
    let place = painted(STRONG, format!("{file}:{line}:{column}:"));
    let level = painted(if problem.is_warning() { WARNING } else { ERROR }, level(problem));
    writeln!(out, "{place} {level}: {}", one_line(&problem.message))?;
    if let Some(excerpt) = &problem.excerpt {
        writeln!(out, "{excerpt}")?;
    }
    if !problem.why.is_empty() {
        writeln!(out, "{file}:{line}:{column}: note: {}", one_line(&problem.why))?;
    }
    if let Some((line, promise)) = &problem.promise {
        let promise = promise.trim_start_matches("promise ");
        writeln!(out, "{file}:{line}:1: note: broken promise: {promise}")?;
    }
    match &*finding.extent() {
        "" => Ok(()),
        extent => writeln!(out, "{file}:{line}:{column}: note: {extent}"),
    }
}

/// Prints a remark that is no finding on standard error.
pub fn remark(level: &str, file: &SourceFile, remark: &LineRemark) {
    let note = format!("{}:{}:1: {level}: {}", file.name, remark.line, remark.text);
    print_note(&one_line(&note));
}

/// A line feed in a name or value must not begin a line that looks like a finding.
fn one_line(text: &str) -> String {
    text.replace('\n', "\\n")
}

/// Prints a list for a comment. Nothing if there is nothing new.
pub fn markdown(out: &mut impl Write, examined: &[ExaminedScenario]) -> io::Result<()> {
    if problems(examined).count() == 0 {
        return Ok(());
    }
    writeln!(out, "**Crashpoint: {}**\n", summary(examined))?;
    let (mut size, mut rest) = (0, findings(examined).count());
    for scenario in examined {
        let mut answers = assumed_answers(scenario).map(|(_, answers)| answers);
        for finding in scenario.findings() {
            let problem = finding.first;
            let place = markdown::code(&format!("{}:{}", scenario.file.name, problem.line));
            let mut item = format!("- {place} {}\n", with_code(&problem.message));
            let address = problem.doubt.as_ref().and_then(DoubtReport::run_address);
            let extent = finding.extent();
            let notes = [
                Some(&*problem.why),
                Some(&*extent),
                answers.take_if(|_| problem.promise.is_some()),
            ];
            for note in notes.into_iter().flatten().filter(|note| !note.is_empty()) {
                item += &format!("  <br>{}\n", with_address(note, address.as_deref()));
            }
            size += item.len();
            if size > LIST_MAX {
                return writeln!(out, "\nNot listed: {rest}. `crashpoint check` prints all.");
            }
            write!(out, "{item}")?;
            rest -= 1;
        }
    }
    Ok(())
}

/// Prints one object; its keys are a published format, and the format of a baseline.
pub fn json(out: &mut impl Write, examined: &[ExaminedScenario]) -> io::Result<()> {
    let findings = Vec::from_iter(findings(examined).map(|finding| finding_as_json(&finding)));
    let mut report = json!({ "scenarios": examined.len(), "findings": findings, "doubts": doubts(examined), "drafts": drafts(examined) });
    let assuming = examined.iter().filter(|scenario| !scenario.assumed.is_empty());
    let assumed: Vec<Value> = assuming
        .map(|scenario| json!({ "file": scenario.file.name, "scenario": scenario.id, "settings": scenario.assumed }))
        .collect();
    // Without products the key is left out, so that such a baseline stays as it is.
    if !assumed.is_empty() {
        report["assumed_settings"] = Value::from(assumed);
    }
    let unfinished: Vec<Value> = examined
        .iter()
        .filter(|scenario| !scenario.unfinished.is_empty())
        .map(|scenario| json!({ "file": scenario.file.name, "scenario": scenario.id, "searches": scenario.unfinished }))
        .collect();
    if !unfinished.is_empty() {
        report["unfinished"] = Value::from(unfinished);
    }
    let scopes = Vec::from_iter(examined.iter().filter_map(|scenario| {
        Some(json!({ "file": scenario.file.name, "scenario": scenario.id, "scope": scenario.scope.as_ref()? }))
    }));
    if !scopes.is_empty() {
        report["scopes"] = Value::from(scopes);
    }
    // Indented, so that the difference of two baselines can be read.
    serde_json::to_writer_pretty(&mut *out, &report)?;
    writeln!(out)
}

fn finding_as_json(finding: &CheckFinding<'_>) -> Value {
    let (scenario, problem) = (finding.scenario, finding.first);
    let other = |other: &&CheckProblem| {
        json!({
            "line": other.line,
            "fault": other.fault,
            "promise": other.promise_text(),
            "identity": scenario.identity(other),
        })
    };
    let mut entry = json!({
        "file": scenario.file.name,
        "line": problem.line,
        "end_line": finding.end_line(),
        "column": problem.column,
        "scenario": scenario.id,
        "level": level(problem),
        "kind": problem.kind.name(),
        "draft": scenario.draft.is_some(),
        "fault": problem.fault,
        "subject": problem.subject,
        "message": problem.message,
        "why": finding.reason(),
        "promise": problem.promise_text(),
        "promise_line": problem.promise.as_ref().map(|(line, _)| line),
        "identity": scenario.identity(problem),
        "wording": scenario.diagram.as_ref().map(|diagram| &diagram.wording),
        "same_cause": finding.others.iter().map(other).collect::<Vec<Value>>(),
    });
    if let Some(trial) = problem.trial() {
        entry["trial"] = json!(trial.kind);
        entry["link"] = json!(trial.link);
    }
    entry
}

/// A trial that fails is a finding, and also stands here under its kind.
fn doubts(examined: &[ExaminedScenario]) -> Vec<Value> {
    let entry = |scenario: &ExaminedScenario, problem: &CheckProblem| {
        let mut entry = json!(problem.doubt);
        entry["file"] = json!(scenario.file.name);
        entry["line"] = json!(problem.line);
        entry["scenario"] = json!(scenario.id);
        entry["identity"] = json!(scenario.identity(problem));
        entry["wording"] = json!(scenario.diagram.as_ref().map(|diagram| &diagram.wording));
        entry
    };
    let all = examined.iter().flat_map(|scenario| {
        let trials = scenario.problems.iter().filter(|problem| problem.trial().is_some());
        trials.chain(&scenario.doubts).map(move |doubt| entry(scenario, doubt))
    });
    all.collect()
}

/// Lists the drafts, with or without findings.
pub fn drafts(examined: &[ExaminedScenario]) -> Vec<Value> {
    let draft = |scenario: &ExaminedScenario| {
        let LineRemark { line, text } = scenario.draft_remark()?;
        Some(json!({ "file": scenario.file.name, "line": line, "scenario": scenario.id, "message": text }))
    };
    examined.iter().filter_map(draft).collect()
}

pub fn level(problem: &CheckProblem) -> &'static str {
    match problem.is_warning() {
        true => "warning",
        false => "error",
    }
}

/// "2 new findings in 1 of 3 scenarios."
fn summary(examined: &[ExaminedScenario]) -> String {
    let doubts = problems(examined)
        .filter(|(_, problem)| problem.kind == ProblemKind::Doubt)
        .count();
    let counts = [(findings(examined).count() - doubts, "finding"), (doubts, "doubt")].into_iter();
    let counts = counts.filter(|(count, _)| *count > 0);
    let found = counts.map(|(count, noun)| format!("{count} new {noun}{}", if count == 1 { "" } else { "s" }));
    let found = Vec::from_iter(found).join(" and ");
    let with = examined.iter().filter(|scenario| !scenario.problems.is_empty()).count();
    match examined.len() {
        1 => format!("{found}."),
        all => format!("{found} in {with} of {all} scenarios."),
    }
}
