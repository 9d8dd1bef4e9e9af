//! The result of a check as SARIF 2.1.0, with the properties that GitHub's code scanning requires.

use super::findings::{CheckFinding, findings};
use super::identity::hash;
use super::problem::{CheckProblem, ExaminedScenario, ProblemKind};
use super::report::{drafts, level, problems};
use crate::judge::verdict::Verdict;
use serde_json::{Value, json};
use std::collections::BTreeMap;
use std::fmt::Write as _;
use std::io::{self, Write};

/// Prints the report. Build servers close what is no longer in it, so it is complete even without findings.
pub fn sarif(out: &mut impl Write, examined: &[ExaminedScenario]) -> io::Result<()> {
    let kinds: BTreeMap<&str, ProblemKind> = problems(examined)
        .map(|(_, problem)| (problem.kind.name(), problem.kind))
        .collect();
    let rules: Vec<Value> = kinds.into_values().map(rule).collect();
    let mut occurrences: BTreeMap<(&str, String), u32> = BTreeMap::new();
    let mut results = Vec::new();
    for finding in findings(examined) {
        // Released fingerprints count each problem, also those that are now part of another finding.
        let mut numbered = |problem: &CheckProblem| {
            let fingerprint = fingerprint(finding.scenario, problem);
            let occurrence = occurrences
                .entry((&finding.scenario.file.name, fingerprint.clone()))
                .or_default();
            *occurrence += 1;
            format!("{fingerprint}:{occurrence}")
        };
        results.push(result(&finding, &numbered(finding.first)));
        finding.others.iter().for_each(|other| _ = numbered(other));
    }
    let report = json!({
        "$schema": "https://json.schemastore.org/sarif-2.1.0.json",
        "version": "2.1.0",
        "runs": [{
            "tool": { "driver": { "name": "crashpoint", "version": env!("CARGO_PKG_VERSION"), "rules": rules } },
            "columnKind": "unicodeCodePoints",
            "results": results,
            "properties": { "drafts": drafts(examined) },
        }],
    });
    serde_json::to_writer_pretty(&mut *out, &report)?;
    writeln!(out)
}

fn rule(kind: ProblemKind) -> Value {
    let name = kind.name().replace('-', " ");
    let broken = format!("A run of the design breaks a promise, with the verdict \"{name}\".");
    let (description, help) = match kind {
        ProblemKind::Invalid => ("The scenario has an error, so it was not checked.", "Correct the line."),
        ProblemKind::Unread => (
            "The file or diagram could not be read completely, so it was not checked.",
            "Correct the line, or leave the diagram out with the comment `crashpoint: skip`.",
        ),
        ProblemKind::Draft => (
            "The reading of the diagram has guesses that nobody has confirmed.",
            "`crashpoint import --annotate` writes them into the diagram. Correct them, and delete `(guess)`.",
        ),
        ProblemKind::Doubt => (
            "The design keeps its promises at every crash point, and may still be wrong.",
            "Watch its run. Mend the design, say by a promise what is meant, or accept the doubt in the baseline.",
        ),
        ProblemKind::Expectation => (
            "The `expect` line names a result that no run has.",
            "Change or remove the `expect` line.",
        ),
        ProblemKind::Verdict(Verdict::NotHit) => (
            "A fault of the scenario never strikes, so its run proves nothing.",
            "Move the fault to a step that the run reaches.",
        ),
        ProblemKind::Verdict(Verdict::NothingPromised) => (
            "The promises leave open what a fault can break.",
            "Add a promise; `crashpoint run` suggests one.",
        ),
        ProblemKind::Verdict(Verdict::Unknown) => (
            "A run was stopped before its result was known, or a diagram shows something that cannot be modelled.",
            "End the run with `until`, or raise `--events`.",
        ),
        ProblemKind::Verdict(_) => (
            &*broken,
            "`crashpoint open` shows the run, and `crashpoint repair` searches for changes that make the design hold.",
        ),
    };
    json!({
        "id": kind.name(),
        "shortDescription": { "text": name },
        "fullDescription": { "text": description },
        "help": { "text": help },
    })
}

/// Stays the same when the line moves and, in a diagram, when its prose changes.
fn fingerprint(scenario: &ExaminedScenario, problem: &CheckProblem) -> String {
    match scenario.identity(problem) {
        Some(identity) => hash([problem.kind.name(), &identity]),
        None => hash([problem.kind.name(), &scenario.id, problem.words().0, problem.words().1]),
    }
}

fn result(finding: &CheckFinding<'_>, fingerprint: &str) -> Value {
    let (scenario, problem) = (finding.scenario, finding.first);
    let place = |line: u32, column: u32, last: u32| {
        let end = (scenario.file.width(last) + 1).max(column);
        json!({
            "artifactLocation": { "uri": uri(&scenario.file.name) },
            "region": { "startLine": line, "startColumn": column, "endLine": last, "endColumn": end },
        })
    };
    let promise = problem.promise.iter();
    let related: Vec<Value> = promise
        .map(|(line, text)| json!({ "id": 1, "physicalLocation": place(*line, 1, *line), "message": { "text": literal(text) } }))
        .collect();
    // GitHub shows a related location only where the message links it.
    let link = if related.is_empty() {
        ""
    } else {
        " See [the broken promise](1)."
    };
    let message = literal(format!("{} {}", problem.message, finding.reason()).trim_end()) + link;
    json!({
        "ruleId": problem.kind.name(),
        "level": level(problem),
        "message": { "text": message },
        "locations": [{ "physicalLocation": place(problem.line, problem.column, finding.end_line()) }],
        "relatedLocations": related,
        "properties": { "draft": scenario.draft.is_some() },
        // GitHub reads only the second.
        "partialFingerprints": {
            "crashpoint/v1": format!("{} {} {}", scenario.id, problem.kind.name(), problem.fault),
            "primaryLocationLineHash": fingerprint,
        },
    })
}

/// In a message `{0}` is a placeholder, and `[text](1)` a link.
fn literal(text: &str) -> String {
    let text = text.replace('{', "{{").replace('}', "}}");
    text.replace('[', "\\[").replace(']', "\\]")
}

/// Returns a relative path as a URI reference, and an absolute one as a `file` URI.
fn uri(path: &str) -> String {
    let (start, path) = match path.as_bytes() {
        [b'/', ..] => ("file://".to_owned(), path),
        [drive, b':', b'/', ..] if cfg!(windows) => (format!("file:///{}:", char::from(*drive)), &path[2..]),
        _ => (String::new(), path),
    };
    let mut uri = start;
    for byte in path.bytes() {
        match byte {
            b'a'..=b'z' | b'A'..=b'Z' | b'0'..=b'9' | b'-' | b'_' | b'.' | b'~' | b'/' => uri.push(char::from(byte)),
            // Writing to a string cannot fail.
            _ => _ = write!(uri, "%{byte:02X}"),
        }
    }
    uri
}
