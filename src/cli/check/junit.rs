//! The result of a check as JUnit XML, in the schema of Jenkins's xUnit plugin.

use super::problem::{CheckProblem, ExaminedScenario};
use crate::export::share::xml::escaped as xml;
use std::io::{self, Write};

const AS_WRITTEN: &str = "as written";

/// Prints a test suite for each scenario, with a test for the text as written and one for each crash point.
pub fn junit(out: &mut impl Write, examined: &[ExaminedScenario]) -> io::Result<()> {
    writeln!(
        out,
        "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n<testsuites name=\"crashpoint\">"
    )?;
    for scenario in examined {
        let name = if scenario.id.is_empty() {
            &scenario.file.name
        } else {
            &scenario.id
        };
        let mut names = [&[AS_WRITTEN.to_owned()], &scenario.tried[..]].concat();
        for trial in scenario
            .problems
            .iter()
            .filter(|problem| problem.trial().is_some())
            .map(test_name)
        {
            if !names.contains(&trial) {
                names.push(trial);
            }
        }
        let tests: Vec<(&String, Vec<&CheckProblem>)> = (names.iter())
            .map(|name| {
                let own = scenario.problems.iter().filter(|problem| test_name(problem) == *name);
                (name, own.collect())
            })
            .collect();
        let failed = tests.iter().filter(|(_, problems)| !problems.is_empty()).count();
        writeln!(
            out,
            "  <testsuite name=\"{}\" file=\"{}\" tests=\"{}\" failures=\"{failed}\" errors=\"0\">",
            xml(name),
            xml(&scenario.file.name),
            tests.len()
        )?;
        for (name, problems) in tests {
            test(out, scenario, name, &problems)?;
        }
        if let Some(draft) = scenario.draft_remark() {
            writeln!(out, "    <system-out>{}</system-out>", xml(&draft.text))?;
        }
        writeln!(out, "  </testsuite>")?;
    }
    writeln!(out, "</testsuites>")
}

/// "crash after Shop.commit.1", "lost-reply: lose reply Shop.call.1", or that of the run as written.
fn test_name(problem: &CheckProblem) -> String {
    match (problem.trial(), &*problem.fault) {
        (Some(trial), "") => trial.kind.name().to_owned(),
        (Some(trial), fault) => format!("{}: {fault}", trial.kind.name()),
        (None, "") => AS_WRITTEN.to_owned(),
        (None, fault) => fault.to_owned(),
    }
}

fn test(out: &mut impl Write, scenario: &ExaminedScenario, name: &str, problems: &[&CheckProblem]) -> io::Result<()> {
    write!(
        out,
        "    <testcase classname=\"{}\" name=\"{}\"",
        xml(&scenario.file.name),
        xml(name)
    )?;
    let Some(first) = problems.first() else {
        return writeln!(out, "/>");
    };
    // Readers expect one failure in a test.
    let all: Vec<String> = problems
        .iter()
        .map(|problem| {
            format!(
                "{}:{}: {}\n{}",
                scenario.file.name,
                problem.line,
                problem.message,
                scenario.reason(problem)
            )
        })
        .collect();
    writeln!(
        out,
        ">\n      <failure type=\"{}\" message=\"{}\">{}</failure>\n    </testcase>",
        first.kind.name(),
        xml(&first.message),
        xml(all.join("\n").trim_end())
    )
}
