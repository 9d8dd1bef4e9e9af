//! The result of a check as JUnit XML, in the schema of Jenkins's xUnit plugin.

use super::problem::{CheckProblem, ExaminedScenario};
use crate::export::share::xml::escaped as xml;
use std::io::{self, Write};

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
        let written = [String::new()];
        let tests: Vec<(&String, Vec<&CheckProblem>)> = (written.iter().chain(&scenario.tried))
            .map(|fault| {
                let own = scenario.problems.iter().filter(|problem| problem.fault == *fault);
                (fault, own.collect())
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
        for (fault, problems) in tests {
            test(out, scenario, fault, &problems)?;
        }
        if let Some(draft) = scenario.draft_remark() {
            writeln!(out, "    <system-out>{}</system-out>", xml(&draft.text))?;
        }
        writeln!(out, "  </testsuite>")?;
    }
    writeln!(out, "</testsuites>")
}

fn test(out: &mut impl Write, scenario: &ExaminedScenario, fault: &str, problems: &[&CheckProblem]) -> io::Result<()> {
    let name = if fault.is_empty() { "as written" } else { fault };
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
