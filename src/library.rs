//! The documented interface of the crate: [`load`], then a run, a sweep or a search. `lib.rs` exports it.
//!
//! Rules that a change must not break:
//! - The answers are those of the command line; only a draft is never healthy here, since a test has no place for its flag.
//! - No type of the rooms appears in it, except `Verdict` and `FindingKind`.
//! - `Debug` prints what `Display` prints, because `unwrap`, `?` and `assert_eq!` show it in a failed test.
#![warn(missing_docs)]

/// Implements `Debug` by `Display`.
macro_rules! debug_as_display {
    ($name:ty) => {
        impl std::fmt::Debug for $name {
            fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
                std::fmt::Display::fmt(self, f)
            }
        }
    };
}

mod doubt;
mod error;
mod run;
mod search;
mod sweep;

pub use doubt::Doubt;
pub use error::{LineError, LoadError};
pub use run::{ExplainedFinding, Run};
pub use search::{SearchOptions, SearchOutcome};
pub use sweep::{CrashResult, Sweep};

use crate::base::limits;
use crate::base::texts::Language;
use crate::base::value::Millis;
use crate::judge::describe;
use crate::judge::verdict::Verdict;
use crate::language::input;
use crate::model::draft::Draft;
use crate::model::program::{Fault, Scenario};
use std::fmt;
use std::rc::Rc;

const LANGUAGE: Language = Language::En;

/// Reads the text of one scenario, as the command line reads a file. It may be indented as a whole, or stand in a `crashpoint` block
/// of Markdown.
///
/// # Errors
/// The text has errors, or several scenarios.
pub fn load(text: &str) -> Result<Simulation, LoadError> {
    let mut parts = input::scenarios_in_any_text(text);
    if parts.is_empty() {
        parts = input::scenarios(text);
    }
    let [part] = parts.as_slice() else {
        return Err(LoadError::several(&parts));
    };
    let text = part.in_place();
    let scenario = crate::judge::load::read(&text).map_err(|errors| LoadError::in_text(&text, &errors))?;
    Ok(Simulation {
        scenario: Rc::new(scenario),
        draft: Draft::of(&text),
        text: Rc::from(&*text),
        events_max: limits::RUN_EVENTS,
    })
}

/// A loaded scenario. It is cheap to clone, and stays on its thread.
#[derive(Clone)]
#[non_exhaustive]
#[must_use]
pub struct Simulation {
    text: Rc<str>,
    scenario: Rc<Scenario>,
    draft: Option<Draft>,
    events_max: u32,
}

impl Simulation {
    /// Runs the scenario with the faults of its text, like `crashpoint run`.
    pub fn run(&self) -> Run {
        Run::of_text(self)
    }

    /// Runs the scenario once for each crash point, with a restart after 5 s, like `crashpoint sweep`. The crashes and pauses of the
    /// text are left out; its other faults are part of every run. If all crash points hold, further trials follow.
    pub fn sweep(&self) -> Sweep {
        Sweep::of(self)
    }

    /// Searches for the smallest combination of faults that breaks a promise, like `crashpoint sweep --faults`. `search(2)` tries up
    /// to two crashes; [`SearchOptions`] chooses other faults. The faults of the text count as in a [sweep](Simulation::sweep).
    pub fn search(&self, options: impl Into<SearchOptions>) -> SearchOutcome {
        SearchOutcome::of(self, options.into())
    }

    /// Stops each run after this number of events in place of 1,000,000, like `--events`. A stopped run is never healthy.
    pub fn with_event_limit(self, events_max: u32) -> Simulation {
        Simulation { events_max, ..self }
    }

    /// Returns the name after `scenario`.
    pub fn id(&self) -> &str {
        &self.scenario.id
    }

    /// True if the text was imported from a diagram and rests on guesses. Where the command line says "healthy" and flags the result
    /// as a draft, the verdict here is [`Verdict::Unknown`].
    pub fn is_draft(&self) -> bool {
        self.draft.is_some()
    }

    fn own_faults(&self) -> Vec<Fault> {
        self.scenario.bare_faults()
    }

    /// Returns the verdict that users get for the one that was computed.
    fn confirmed(&self, verdict: Verdict) -> Verdict {
        match self.draft {
            Some(_) => verdict.min(Verdict::Unknown),
            None => verdict,
        }
    }

    /// Returns the notes of every result: why the text is a draft, and what its broker products do not support.
    fn notes(&self) -> Vec<String> {
        let draft = self.draft.iter().map(|draft| {
            let reasons = draft.sentences(LANGUAGE).join(" ");
            format!("This result is a draft, so it is never healthy. {reasons}")
        });
        let unsupported = self.scenario.notes.iter();
        let unsupported = unsupported.map(|note| format!("line {}: {}", note.line, describe::note(note, LANGUAGE)));
        let skipped = describe::skipped_parts(&self.scenario, 0, LANGUAGE).into_iter();
        draft
            .chain(unsupported)
            .chain(skipped.map(|(_, sentence)| sentence))
            .collect()
    }

    /// Returns the misleading spellings of a design that does not hold. For any other they are doubts.
    fn spelling_notes(&self, verdict: Verdict) -> Vec<String> {
        crate::search::spelling_notes(&self.scenario.program, verdict, LANGUAGE)
    }

    /// Returns the defaults of broker products that a run of this length assumes.
    fn assumed_settings(&self, length: Millis) -> impl Iterator<Item = String> {
        let assumed = describe::assumed_settings(&self.scenario, length, LANGUAGE);
        assumed.into_iter().map(|(_, sentence)| sentence)
    }
}

impl fmt::Debug for Simulation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Simulation")
            .field("id", &self.id())
            .field("is_draft", &self.is_draft())
            .finish_non_exhaustive()
    }
}

/// Writes each line below the text so far, after `prefix`. Characters of a scenario that would act on a terminal are escaped.
fn write_lines(f: &mut fmt::Formatter<'_>, prefix: &str, lines: &[String]) -> fmt::Result {
    let mut lines = lines.iter().map(|line| crate::base::printable::escaped(line));
    lines.try_for_each(|line| write!(f, "\n{prefix}{line}"))
}
