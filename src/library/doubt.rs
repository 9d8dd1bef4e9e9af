//! A reason why a design that holds may still be wrong.

use super::LANGUAGE;
use crate::search;
use std::fmt;

/// A reason why a design may be wrong although it keeps its promises at every crash point. It prints its line and its sentence.
#[derive(Clone, PartialEq, Eq)]
#[non_exhaustive]
pub struct Doubt {
    /// Its kind, as in JSON: `difference`, `timing`, `second-item`, `spelling`, and others.
    pub kind: &'static str,
    /// The line that it is about, from 1.
    pub line: u32,
    /// "Holds, but `amount` in `db.totals` ends as 20 instead of 10 if Worker crashes after insert-totals."
    pub message: String,
    /// A scenario whose run shows it, for [`load`](crate::load). `None` if it is only about its line.
    pub text: Option<String>,
    /// Its run breaks a promise or has no end, so the design fails.
    pub is_failure: bool,
}

impl Doubt {
    pub(super) fn of(doubt: &search::Doubt) -> Doubt {
        Doubt {
            kind: doubt.kind.name(),
            line: doubt.line,
            message: doubt.sentence(LANGUAGE).to_owned(),
            text: doubt.text.clone(),
            is_failure: doubt.failure.is_some(),
        }
    }
}

impl fmt::Display for Doubt {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.message)
    }
}

debug_as_display!(Doubt);
