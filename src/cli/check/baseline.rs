//! Known problems: the JSON report of an earlier check.
//!
//! A problem of a scenario is recognised by its file, scenario, kind, promise and fault. Its line may change. In a diagram the last
//! three follow from prose and position, so there each known problem hides the one problem that is most like it.
//!
//! A further step in a known stretch of crash points is not new; a further broken promise is. A doubt, and a trial that fails, is
//! recognised by its file, scenario, kind and subject. A diagram that gains an arrow and rewords others in one change needs a new baseline.

use super::documents::{LineRemark, SourceFile};
use super::paths::{is_same_file, normalised};
use super::problem::{CheckProblem, ExaminedScenario, ProblemKind};
use crate::cli::CliError;
use crate::cli::source::{name_of, read_document};
use serde_json::{Value, json};
use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

#[derive(Debug, Default)]
pub struct Baseline {
    /// Each problem, with the index of its finding in the report.
    problems: Vec<(usize, ProblemKey)>,
    /// The file of each draft.
    drafts: Vec<PathBuf>,
}

/// The result of comparing a check with its baseline.
pub struct BaselineUse {
    /// Number of findings that it hides.
    pub known: usize,
    pub known_doubts: usize,
    /// Number of its findings that no longer happen, and a remark for each kind and scenario.
    pub gone: usize,
    pub remarks: Vec<(SourceFile, LineRemark)>,
}

#[derive(Debug)]
struct ProblemKey {
    file: PathBuf,
    kind: String,
    scenario: String,
    promise: String,
    fault: String,
    line: u64,
    /// Empty for a scenario, and in a baseline of release 7147834.
    identity: String,
    wording: String,
    /// A trial that fails, or a doubt of a report that did not tell these from other doubts.
    may_be_failed_trial: bool,
}

/// Tests whether a known problem (left) is a present one of a diagram, the strictest first.
const LIKENESSES: [fn(&ProblemKey, &ProblemKey) -> bool; 6] = [
    // The diagram is unchanged.
    |known, found| known.identity == found.identity && known.wording == found.wording && known.has_words_of(found),
    // Prose has changed that gives no names.
    |known, found| known.identity == found.identity && known.has_words_of(found),
    // An arrow was reworded.
    |known, found| known.identity == found.identity,
    // An arrow was added or removed.
    |known, found| known.scenario == found.scenario && known.has_words_of(found),
    // The same, and the diagram has another number.
    |known, found| known.scenario.starts_with("diagram-") && known.has_words_of(found),
    // An arrow was reworded, and the baseline has no identity.
    |known, found| known.identity.is_empty() && (&known.scenario, known.line) == (&found.scenario, found.line),
];

impl ProblemKey {
    fn of(scenario: &ExaminedScenario, problem: &CheckProblem) -> ProblemKey {
        ProblemKey {
            file: normalised(&scenario.file.name),
            kind: problem.kind.name().to_owned(),
            scenario: scenario.id.clone(),
            promise: problem.words().0.to_owned(),
            fault: problem.words().1.to_owned(),
            line: problem.line.into(),
            identity: scenario.identity(problem).unwrap_or_default(),
            wording: (scenario.diagram.as_ref()).map_or_else(String::new, |diagram| diagram.wording.clone()),
            may_be_failed_trial: problem.trial().is_some(),
        }
    }

    /// `problem` is the finding itself, or an entry of its list `same_cause`.
    fn parse(finding: &Value, problem: &Value) -> Option<ProblemKey> {
        let text = |key: &str| Some(problem.get(key).or(finding.get(key))?.as_str()?.to_owned());
        Some(ProblemKey {
            file: normalised(&text("file")?),
            kind: text("kind")?,
            scenario: text("scenario")?,
            promise: text("promise")?,
            fault: text("fault")?,
            line: problem.get("line").and_then(Value::as_u64).unwrap_or(0),
            identity: text("identity").unwrap_or_default(),
            wording: text("wording").unwrap_or_default(),
            may_be_failed_trial: false,
        })
    }

    fn parse_doubt(doubt: &Value) -> Option<ProblemKey> {
        let verdict = doubt.get("verdict");
        let words = json!({
            "kind": verdict.and_then(Value::as_str).unwrap_or(ProblemKind::Doubt.name()),
            "promise": doubt.get("subject")?,
            "fault": doubt.get("kind")?,
            "line": doubt.get("line"),
        });
        Some(ProblemKey {
            may_be_failed_trial: verdict.is_none() && doubt["allow"].is_null(),
            ..ProblemKey::parse(doubt, &words)?
        })
    }

    fn has_words_of(&self, other: &ProblemKey) -> bool {
        self.promise == other.promise && self.fault == other.fault
    }

    fn is_comparable(&self, other: &ProblemKey) -> bool {
        let is_same_kind = self.kind == other.kind || self.may_be_failed_trial && other.may_be_failed_trial;
        is_same_kind && is_same_file(&self.file, &other.file)
    }
}

impl Baseline {
    /// # Errors
    /// The file cannot be read, or is no report.
    pub fn read(path: &Path) -> Result<Baseline, CliError> {
        let invalid = |detail: String| {
            let path = name_of(path);
            CliError::Input(format!(
                "{path}: expected the report of `crashpoint check --format json`: {detail}"
            ))
        };
        let text = read_document(path, "a baseline", usize::MAX)?;
        let report: Value = serde_json::from_str(&text).map_err(|error| invalid(error.to_string()))?;
        let findings = report.get("findings").and_then(Value::as_array);
        let known = findings.and_then(|findings| {
            // A trial that fails stands among the doubts, too.
            let of_crashes = findings
                .iter()
                .enumerate()
                .filter(|(_, finding)| finding.get("trial").is_none());
            let keys = of_crashes.flat_map(|(index, finding)| {
                let others = finding
                    .get("same_cause")
                    .and_then(Value::as_array)
                    .into_iter()
                    .flatten();
                let problems = std::iter::once(finding).chain(others);
                problems.map(move |problem| Some((index, ProblemKey::parse(finding, problem)?)))
            });
            // A report of an earlier release has no doubts.
            let doubts = report.get("doubts").and_then(Value::as_array).into_iter().flatten();
            let doubts = (findings.len()..).zip(doubts);
            keys.chain(doubts.map(|(index, doubt)| Some((index, ProblemKey::parse_doubt(doubt)?))))
                .collect()
        });
        let problems = known.ok_or_else(|| invalid("`findings` is missing or incomplete".to_owned()))?;
        // A report of release 7147834 has no list of drafts.
        let drafts = report.get("drafts").unwrap_or(&report["findings"]).as_array();
        let files = drafts.into_iter().flatten().filter_map(|draft| draft["file"].as_str());
        Ok(Baseline {
            problems,
            drafts: files.map(normalised).collect(),
        })
    }

    /// Uses up a known draft of this file, if there is one.
    pub fn take_draft(&mut self, file: &SourceFile) -> bool {
        let name = normalised(&file.name);
        let known = self.drafts.iter().position(|known| is_same_file(known, &name));
        known.map(|index| self.drafts.swap_remove(index)).is_some()
    }

    /// Removes the known problems. An error of the text is never known: nothing was checked.
    pub fn remove_known(&self, examined: &mut [ExaminedScenario], paths: &[PathBuf]) -> BaselineUse {
        let all = super::report::problems(examined).enumerate();
        let found = all.filter(|(_, (_, problem))| !problem.is_unchecked());
        let found = found.map(|(index, (scenario, problem))| (index, ProblemKey::of(scenario, problem)));
        let (of_scenarios, of_diagrams): (Vec<_>, Vec<_>) = found.partition(|(_, key)| key.identity.is_empty());
        let mut pairs = self.most_alike(&of_diagrams);
        for (index, key) in of_scenarios {
            let is_same =
                |own: &ProblemKey| own.scenario == key.scenario && own.has_words_of(&key) && own.is_comparable(&key);
            pairs.extend(
                self.problems
                    .iter()
                    .filter(|(_, own)| is_same(own))
                    .map(|(entry, _)| (index, *entry)),
            );
        }
        let (known, used): (BTreeSet<usize>, BTreeSet<usize>) = pairs.into_iter().unzip();
        let mut result = self.unused(&used, examined, paths);
        let mut indices = 0..;
        for scenario in examined {
            let before = scenario.findings().len();
            let is_known = |_: &mut CheckProblem| indices.next().is_some_and(|index| known.contains(&index));
            let removed: Vec<CheckProblem> = scenario.problems.extract_if(.., is_known).collect();
            // A further step in a stretch that is known to be fatal is no new finding.
            let cause = |problem: &CheckProblem| (problem.kind, problem.cause.clone(), problem.promise.clone());
            let causes: BTreeSet<_> = removed.iter().filter(|own| !own.cause.is_empty()).map(cause).collect();
            scenario.problems.retain(|problem| !causes.contains(&cause(problem)));
            let doubts = removed
                .iter()
                .filter(|problem| problem.kind == ProblemKind::Doubt)
                .count();
            result.known_doubts += doubts;
            result.known += before - scenario.findings().len() - doubts;
        }
        result
    }

    /// Returns the index of each problem that is paired with a known one, and that of the known finding.
    fn most_alike(&self, found: &[(usize, ProblemKey)]) -> Vec<(usize, usize)> {
        let mut unpaired: Vec<&(usize, ProblemKey)> = self.problems.iter().collect();
        let mut paired = BTreeMap::new();
        for is_like in LIKENESSES {
            for (index, key) in found {
                let is_partner = |(_, known): &&(usize, ProblemKey)| is_like(known, key) && known.is_comparable(key);
                if !paired.contains_key(index)
                    && let Some(partner) = unpaired.iter().position(is_partner)
                {
                    paired.insert(*index, unpaired.remove(partner).0);
                }
            }
        }
        paired.into_iter().collect()
    }

    /// Reports the other findings of the baseline, as far as this check has read their files.
    fn unused(&self, used: &BTreeSet<usize>, examined: &[ExaminedScenario], paths: &[PathBuf]) -> BaselineUse {
        let paths: Vec<PathBuf> = paths.iter().map(|path| normalised(&path.to_string_lossy())).collect();
        let files: Vec<(PathBuf, bool)> = examined
            .iter()
            .map(|own| (normalised(&own.file.name), own.was_read()))
            .collect();
        let was_checked = |key: &ProblemKey| {
            let mut same = files
                .iter()
                .filter(|(file, _)| is_same_file(file, &key.file))
                .peekable();
            let is_named = same.peek().is_some() || paths.iter().any(|path| key.file.starts_with(path));
            is_named && same.all(|(_, was_read)| *was_read)
        };
        let mut gone: BTreeMap<(&Path, &str, &str), (u64, BTreeSet<usize>)> = BTreeMap::new();
        let never_hidden = [ProblemKind::Draft, ProblemKind::Invalid, ProblemKind::Unread].map(ProblemKind::name);
        for (entry, key) in &self.problems {
            if !used.contains(entry) && !never_hidden.contains(&&*key.kind) && was_checked(key) {
                let group = gone.entry((&key.file, &key.scenario, &key.kind));
                group.or_insert((key.line, BTreeSet::new())).1.insert(*entry);
            }
        }
        let remarks = gone.iter().map(|((file, scenario, kind), (line, entries))| {
            let subject = match entries.len() {
                _ if *kind == ProblemKind::Doubt.name() => {
                    let gone = self.problems.iter().filter(|(entry, _)| entries.contains(entry));
                    let subjects = Vec::from_iter(gone.map(|(_, key)| &*key.promise)).join("`, `");
                    format!("the doubt of {scenario} about `{subjects}` is gone")
                }
                1 => format!("the finding `{kind}` of {scenario} no longer happens"),
                count => format!("{count} findings `{kind}` of {scenario} no longer happen"),
            };
            let text =
                format!("baseline: {subject}. Write the baseline anew, or it will hide the fault if that comes back.");
            let line = u32::try_from(*line).unwrap_or(1).max(1);
            (
                SourceFile::new(file.display().to_string(), ""),
                LineRemark { line, text },
            )
        });
        BaselineUse {
            known: 0,
            known_doubts: 0,
            gone: gone.values().map(|(_, entries)| entries.len()).sum(),
            remarks: remarks.collect(),
        }
    }
}
