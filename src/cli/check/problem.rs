//! The results of a check.

use super::documents::{LineRemark, SourceFile};
use super::identity::DiagramIdentity;
use crate::base::texts::Language;
use crate::cli::doubts::DoubtReport;
use crate::cli::output::ScopeReport;
use crate::export::json::AssumedSettingReport;
use crate::judge::verdict::Verdict;
use crate::model::draft::Draft;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ProblemKind {
    /// Of a run. Never healthy.
    Verdict(Verdict),
    /// An error of the text.
    Invalid,
    /// A line or file that was not read.
    Unread,
    /// An `expect` line that is not met.
    Expectation,
    /// Guesses in a diagram that must be confirmed.
    Draft,
    /// It is a problem until it is set apart from the findings.
    Doubt,
}

impl ProblemKind {
    pub const UNKNOWN: ProblemKind = ProblemKind::Verdict(Verdict::Unknown);
    pub const NOTHING_PROMISED: ProblemKind = ProblemKind::Verdict(Verdict::NothingPromised);

    /// Its name in reports and baselines.
    pub fn name(self) -> &'static str {
        match self {
            ProblemKind::Verdict(verdict) => verdict.name(),
            ProblemKind::Invalid => "invalid",
            ProblemKind::Unread => "unread",
            ProblemKind::Expectation => "expectation",
            ProblemKind::Draft => "draft",
            ProblemKind::Doubt => "doubt",
        }
    }
}

/// A problem of a scenario.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CheckProblem {
    /// Place in the file, from 1.
    pub line: u32,
    pub column: u32,
    pub kind: ProblemKind,
    /// Fault line that the check has added, `crash after Shop.commit.1`; empty for a run without it.
    pub fault: String,
    /// The first crash of the stretch in which a crash breaks this promise; empty without `fault`.
    pub cause: String,
    /// "order 1001"; empty if the problem is about the whole scenario.
    pub subject: String,
    /// "lost if Shop crashes after commit: Order 1001 is saved, but its event was never sent."
    pub message: String,
    /// The reason; empty if the run does not show it.
    pub why: String,
    /// The promise that is broken, as the text has it, and its line in the file.
    pub promise: Option<(u32, String)>,
    /// For an error of the text: its line with a caret, ready for standard output.
    pub excerpt: Option<String>,
    /// Of a doubt, and of a finding that another trial than a single crash shows.
    pub doubt: Option<DoubtReport>,
}

impl CheckProblem {
    /// Its place in a report: by line, but a difference comes after every broken promise.
    pub fn rank(&self) -> (bool, u32, u32) {
        let is_difference = self.doubt.as_ref().is_some_and(|doubt| doubt.allow.is_some());
        (is_difference, self.line, self.column)
    }

    pub fn new(kind: ProblemKind, message: String) -> CheckProblem {
        CheckProblem {
            line: 0,
            column: 0,
            kind,
            fault: String::new(),
            cause: String::new(),
            subject: String::new(),
            message,
            why: String::new(),
            promise: None,
            excerpt: None,
            doubt: None,
        }
    }

    /// Empty if no promise is broken.
    pub fn promise_text(&self) -> &str {
        self.promise.as_ref().map_or("", |(_, text)| text)
    }

    /// The two texts by which a baseline recognises it: promise and fault, or subject and kind of a doubt.
    pub fn words(&self) -> (&str, &str) {
        match &self.doubt {
            Some(doubt) => (&doubt.subject, doubt.kind.name()),
            None => (self.promise_text(), &self.fault),
        }
    }

    /// The trial that shows this finding, unless that is a single crash or the run as written.
    pub fn trial(&self) -> Option<&DoubtReport> {
        self.doubt.as_ref().filter(|doubt| doubt.verdict.is_some())
    }

    /// True if the problem has prevented the check.
    pub fn is_unchecked(&self) -> bool {
        matches!(self.kind, ProblemKind::Invalid | ProblemKind::Unread)
    }

    /// A warning says that the check proves nothing.
    pub fn is_warning(&self) -> bool {
        matches!(
            self.kind,
            ProblemKind::Verdict(Verdict::NotHit | Verdict::NothingPromised | Verdict::Unknown) | ProblemKind::Doubt
        )
    }
}

/// A scenario with the problems that its `expect` line does not name.
pub struct ExaminedScenario {
    pub file: SourceFile,
    /// Empty if nothing was run.
    pub id: String,
    pub diagram: Option<DiagramIdentity>,
    /// The faults that were tried, as fault lines: one for each crash point.
    pub tried: Vec<String>,
    /// The searches that a limit has ended.
    pub unfinished: Vec<&'static str>,
    pub scope: Option<ScopeReport>,
    pub problems: Vec<CheckProblem>,
    /// The doubts that the report does not list beside the findings.
    pub doubts: Vec<CheckProblem>,
    /// Settings without an effect, and assumed defaults.
    pub notes: Vec<LineRemark>,
    pub assumed: Vec<AssumedSettingReport>,
    /// For a diagram: its open questions with the answers that were taken, each behind a space.
    pub assumed_answers: String,
    /// With the first line of the scenario or diagram.
    pub draft: Option<(u32, Draft)>,
    /// The open guesses of a draft, each with its line.
    pub guesses: Vec<String>,
    /// As a draft it fails also without `--confirmed`.
    pub must_be_confirmed: bool,
    /// Parts of its text have no effect on the run, and a note says so.
    pub has_lines_left_out: bool,
}

impl ExaminedScenario {
    /// A file or diagram with lines that were not read.
    pub fn unread(file: &SourceFile, remarks: &[LineRemark]) -> ExaminedScenario {
        let problem = |remark: &LineRemark| CheckProblem {
            line: remark.line,
            column: 1,
            ..CheckProblem::new(ProblemKind::Unread, format!("not read: {}", remark.text))
        };
        ExaminedScenario {
            problems: remarks.iter().map(problem).collect(),
            ..ExaminedScenario::without_run(file)
        }
    }

    /// A diagram that stores nothing if its guesses are right.
    pub fn guessed_empty(file: &SourceFile, line: u32, guesses: &[String]) -> ExaminedScenario {
        let draft = Draft {
            guesses: guesses.len(),
            ..Draft::default()
        };
        ExaminedScenario {
            draft: Some((line, draft)),
            guesses: guesses.to_vec(),
            must_be_confirmed: true,
            ..ExaminedScenario::without_run(file)
        }
    }

    pub fn without_run(file: &SourceFile) -> ExaminedScenario {
        ExaminedScenario {
            file: file.clone(),
            id: String::new(),
            diagram: None,
            tried: Vec::new(),
            unfinished: Vec::new(),
            scope: None,
            problems: Vec::new(),
            doubts: Vec::new(),
            notes: Vec::new(),
            assumed: Vec::new(),
            assumed_answers: String::new(),
            draft: None,
            guesses: Vec::new(),
            must_be_confirmed: false,
            has_lines_left_out: false,
        }
    }

    /// Returns the reason of a problem with the answers that it rests on, for formats that show each problem by itself.
    pub fn reason(&self, problem: &CheckProblem) -> String {
        match problem.promise {
            Some(_) => format!("{}{}", problem.why, self.assumed_answers),
            None => problem.why.clone(),
        }
    }

    /// Says why the scenario is a draft, and how to confirm it.
    pub fn draft_remark(&self) -> Option<LineRemark> {
        let (line, draft) = self.draft.as_ref()?;
        let cure = match draft.guesses {
            0 => "",
            _ => " `crashpoint import --annotate` writes the guesses into the diagram, to correct and confirm them.",
        };
        Some(LineRemark {
            line: *line,
            text: format!("draft: {}{cure}", draft.sentences(Language::En).join(" ")),
        })
    }

    pub fn set_doubts_apart(&mut self) {
        self.doubts.extend(
            self.problems
                .extract_if(.., |problem| problem.kind == ProblemKind::Doubt),
        );
    }

    /// True for a draft without a finding, which says nothing about the design.
    pub fn is_silent_draft(&self) -> bool {
        self.draft.is_some() && self.problems.iter().all(|problem| problem.kind == ProblemKind::Doubt)
    }

    /// Makes a draft fail.
    pub fn require_confirmation(&mut self) {
        if let Some(LineRemark { line, mut text }) = self.draft_remark() {
            text.extend(self.guesses.iter().map(|guess| format!(" Open: {guess}.")));
            self.problems.insert(
                0,
                CheckProblem {
                    line,
                    column: 1,
                    ..CheckProblem::new(ProblemKind::Draft, text)
                },
            );
        }
    }

    /// False if a line was not read or has an error.
    pub fn was_read(&self) -> bool {
        !self.problems.iter().any(CheckProblem::is_unchecked)
    }

    /// Returns the identity of a problem in a diagram.
    pub fn identity(&self, problem: &CheckProblem) -> Option<String> {
        let diagram = self.diagram.as_ref()?;
        let (promise, fault) = problem.words();
        Some(diagram.at(problem.line, promise, fault))
    }
}
