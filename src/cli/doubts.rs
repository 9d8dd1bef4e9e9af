//! The doubts of a design, as the commands print them.

use super::address::{PageAddress, fragment};
use super::terminal::{ERROR, WARNING, painted};
use crate::base::texts::Language;
use crate::change::suggest::DoubtAnswers;
use crate::judge::verdict::Verdict;
use crate::model::program::Scenario;
use crate::search::{CheckLimits, CheckOptions, DesignCheck, DesignResult, Doubt, DoubtKind, Unfinished};
use serde::Serialize;
use std::io::{self, Write};
use std::rc::Rc;

/// A doubt in JSON. Unlike a [`Doubt`] of the check it has one language, and a link.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct DoubtReport {
    pub kind: DoubtKind,
    pub subject: String,
    pub line: u32,
    pub message: String,
    /// The verdict and its cause, if its run makes the design fail.
    pub verdict: Option<&'static str>,
    pub why: Option<String>,
    /// The fault line that was added for its run.
    pub fault: Option<String>,
    /// Part of the address of its run from `#` on. Null without a run, or if the text is too long for a link.
    pub link: Option<String>,
    /// Of a difference: the line that accepts it, and the promise that forbids it.
    pub allow: Option<String>,
    pub forbid: Option<String>,
}

/// The result that a command adds to its own, within a fixed budget of work.
pub(super) fn quick_result(text: &str, scenario: &Rc<Scenario>) -> DesignResult {
    quick_check(text, scenario).finish().result()
}

pub(super) fn quick_check(text: &str, scenario: &Rc<Scenario>) -> DesignCheck {
    DesignCheck::of(
        text,
        scenario,
        CheckOptions::crashes(&scenario.bare_faults()),
        CheckLimits::QUICK,
    )
}

/// Names of the searches in the key `unfinished` of the reports.
pub(super) const CRASH_POINTS: &str = "crash-points";
pub(super) const DOUBTS: &str = "doubts";
pub(super) const REPAIRS: &str = "repairs";

/// The searches of a check that a limit has ended.
pub(super) fn unfinished(result: &DesignResult) -> Vec<&'static str> {
    match result.unfinished {
        None => Vec::new(),
        Some(Unfinished::CrashPoints) => vec![CRASH_POINTS],
        Some(Unfinished::Doubts) => vec![DOUBTS],
    }
}

impl DoubtReport {
    pub(super) fn all(doubts: &[Doubt], language: Language) -> Vec<DoubtReport> {
        let report = |doubt: &Doubt| {
            let answers = DoubtAnswers::of(doubt);
            DoubtReport {
                kind: doubt.kind,
                subject: doubt.subject.clone(),
                line: doubt.line,
                message: doubt.sentence(language).to_owned(),
                verdict: doubt.verdict().map(Verdict::name),
                why: doubt.cause(language),
                fault: doubt.fault.as_ref().map(ToString::to_string),
                link: DoubtAnswers::shown_run(answers.as_ref(), doubt)
                    .and_then(|text| Some(format!("#{}", fragment(&text).ok()?))),
                allow: answers.as_ref().map(|answers| answers.allowance.clone()),
                forbid: answers.and_then(|answers| answers.promise),
            }
        };
        doubts.iter().map(report).collect()
    }

    /// Its cause or the two lines that answer it, then the way to its run.
    pub(super) fn next_steps(&self) -> Vec<String> {
        let allow = self
            .allow
            .iter()
            .map(|line| format!("If that is intended, add `{line}`."));
        let place = if self.kind == DoubtKind::Difference {
            ""
        } else {
            " to that run"
        };
        let forbid = self
            .forbid
            .iter()
            .map(|line| format!("To forbid it, add `{line}`{place}."));
        (self.why.iter().cloned())
            .chain(allow)
            .chain(forbid)
            .chain([self.way_to_run()])
            .filter(|step| !step.is_empty())
            .collect()
    }

    /// The link to its run. If the address of the page is unknown, the command that opens the run.
    pub(super) fn run_address(&self) -> Option<String> {
        let link = self.link.as_ref()?;
        let address = PageAddress { url: None }.link(&link[1..]);
        Some(address.unwrap_or_else(|| format!("crashpoint open '{link}'")))
    }

    /// Says how to watch its run; empty if it has none.
    fn way_to_run(&self) -> String {
        match (self.run_address(), &self.fault) {
            (Some(address), _) => format!("Watch that run: {address}"),
            (None, Some(fault)) => format!("The text is too long for a link. That run has the line `{fault}`."),
            (None, None) => String::new(),
        }
    }
}

pub(super) fn print(out: &mut impl Write, doubts: &[DoubtReport]) -> io::Result<()> {
    for doubt in doubts {
        let label = match doubt.verdict {
            Some(_) => painted(ERROR, "the design fails"),
            None => painted(WARNING, "doubt"),
        };
        writeln!(out, "  {label}: {}", doubt.message)?;
        for step in doubt.next_steps() {
            writeln!(out, "    {step}")?;
        }
    }
    Ok(())
}
