//! What is known of a design beside the faults that a sweep was asked to try. If those break nothing, it can still fail, or have doubts.

use crate::base::texts::Language;
use crate::cli::doubts::{self, DoubtReport, quick_result, unfinished};
use crate::cli::output;
use crate::cli::terminal::{ERROR, painted, set_doubt};
use crate::judge::verdict::Verdict;
use crate::model::program::Scenario;
use crate::search::with_trials;
use serde::Serialize;
use std::io::{self, Write};
use std::rc::Rc;

#[derive(Serialize)]
pub struct OtherTrials {
    /// Of the design.
    #[serde(skip)]
    pub verdict: Verdict,
    /// Of the run as written, if that fails.
    #[serde(skip)]
    written: Option<Verdict>,
    doubts: Vec<DoubtReport>,
    unfinished: Vec<&'static str>,
}

#[derive(Serialize)]
struct WithOtherTrials<'a, R> {
    #[serde(flatten)]
    report: &'a R,
    #[serde(flatten)]
    others: &'a OtherTrials,
}

impl OtherTrials {
    /// Tries nothing if the faults that were asked for break a promise.
    pub fn beside(asked: Verdict, text: &str, scenario: &Rc<Scenario>, written: Option<Verdict>) -> OtherTrials {
        let result = asked.kind().is_none().then(|| quick_result(text, scenario));
        let written = written.filter(|_| result.is_some());
        let found = result.as_ref().map_or(&[][..], |result| &result.doubts);
        set_doubt(!found.is_empty() || written.is_some());
        OtherTrials {
            verdict: with_trials(written.unwrap_or(asked), found),
            written,
            doubts: DoubtReport::all(found, Language::En),
            unfinished: result.as_ref().map_or_else(Vec::new, unfinished),
        }
    }

    pub fn print(&self, out: &mut impl Write) -> io::Result<()> {
        print_written_failure(out, self.written)?;
        doubts::print(out, &self.doubts)
    }

    pub fn print_json(&self, out: &mut impl Write, text: &str, report: &impl Serialize) -> io::Result<()> {
        output::flagged_json(out, text, &WithOtherTrials { report, others: self })
    }
}

pub fn print_written_failure(out: &mut impl Write, written: Option<Verdict>) -> io::Result<()> {
    let Some(verdict) = written else { return Ok(()) };
    writeln!(
        out,
        "  {}: With the crashes and pauses of the text, which a sweep leaves out: {}. See `crashpoint run`.",
        painted(ERROR, "the design fails"),
        verdict.name()
    )
}
