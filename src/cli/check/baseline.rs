//! Known problems: the JSON report of an earlier check.
//!
//! A problem is recognised by its file, scenario, kind, promise and fault. Its line may change.

use super::examine::{CheckProblem, ExaminedScenario};
use crate::cli::CliError;
use crate::cli::source::{name_of, read_bytes};
use serde_json::Value;
use std::collections::BTreeSet;
use std::path::Path;

#[derive(Debug, Default)]
pub struct Baseline(BTreeSet<[String; 5]>);

impl Baseline {
    /// # Errors
    /// The file cannot be read, or is no report.
    pub fn read(path: &Path) -> Result<Baseline, CliError> {
        let content = read_bytes(path, "a baseline", usize::MAX)?;
        let path = name_of(path);
        Baseline::parse(&content).ok_or_else(|| {
            CliError::Input(format!(
                "{path}: expected the report of `crashpoint check --format json`"
            ))
        })
    }

    fn parse(content: &[u8]) -> Option<Baseline> {
        let report: Value = serde_json::from_slice(content).ok()?;
        let text = |finding: &Value, key: &str| Some(finding.get(key)?.as_str()?.to_owned());
        let known = report.get("findings")?.as_array()?.iter().map(|finding| {
            Some([
                text(finding, "file")?,
                text(finding, "scenario")?,
                text(finding, "kind")?,
                text(finding, "promise")?,
                text(finding, "fault")?,
            ])
        });
        known.collect::<Option<_>>().map(Baseline)
    }

    /// An error of the text is never known: nothing was checked.
    pub fn has(&self, scenario: &ExaminedScenario, problem: &CheckProblem) -> bool {
        let promise = problem.promise.as_ref().map(|(_, text)| text.clone());
        let key = [
            scenario.file.clone(),
            scenario.id.clone(),
            problem.kind.to_owned(),
            promise.unwrap_or_default(),
            problem.fault.clone(),
        ];
        problem.kind != "invalid" && self.0.contains(&key)
    }
}
