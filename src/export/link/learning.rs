//! Links to lessons, and to a scenario whose result is covered. Frozen once released, as the numbered formats are.
//!
//! ```text
//! link    = "learn"                                      the list of lessons
//!         | "learn/" lesson ["/" STEP ["/" round]]       without a step: the first
//!         | "predict/" scenario                          any link to one scenario: "predict/O5"
//! lesson  = ID                                           one that comes with the page
//!         | "s." DATA "/" CHECK                          any other, compressed
//! round   = "again"                                      the second try of a missed bet
//!         | "end"                                        the page after the lesson
//! ```
//!
//! `DATA` and `CHECK` are those of format 1. The step follows the checksum, so that a trainer can write it by hand.

use super::{LinkError, TEXT_LIMIT, received, short_enough, v1};
use std::rc::Rc;

/// Fragment of the list of lessons.
pub const OVERVIEW: &str = "learn";
pub(super) const PREDICT: &str = "predict/";
const TEXT: &str = "s.";

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LearningLink {
    Overview,
    Lesson(LessonLink),
    /// [`super::read`] gives its scenario.
    Prediction,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LessonLink {
    pub source: LessonSource,
    /// Id of a step; `None`: the first.
    pub step: Option<String>,
    pub round: Round,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum LessonSource {
    /// Id of a lesson that comes with the page.
    BuiltIn(String),
    /// A lesson's file, byte for byte.
    Text(Rc<str>),
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Round {
    #[default]
    First,
    /// The second try of a missed bet.
    Again,
    /// The page after the last step.
    End,
}

impl LessonLink {
    /// The link to the first step.
    pub fn start(source: LessonSource) -> LessonLink {
        LessonLink {
            source,
            step: None,
            round: Round::First,
        }
    }

    /// Returns the fragment, without `#`.
    ///
    /// # Errors
    /// `TooLarge` or `TooLong` if no version could open the link.
    pub fn encode(&self) -> Result<String, LinkError> {
        let lesson = match &self.source {
            LessonSource::BuiltIn(id) => format!("{OVERVIEW}/{id}"),
            LessonSource::Text(text) if text.len() > TEXT_LIMIT => return Err(LinkError::TooLarge),
            LessonSource::Text(text) => v1::sealed(format!("{OVERVIEW}/{TEXT}{}", v1::encoded_lesson(text))),
        };
        let round = match self.round {
            Round::First => "",
            Round::Again => "/again",
            Round::End => "/end",
        };
        short_enough(match &self.step {
            Some(step) => format!("{lesson}/{step}{round}"),
            None => lesson,
        })
    }
}

/// Returns the link that opens the scenario of this fragment with its result covered.
///
/// # Errors
/// `TooLong` if no version could open the link.
pub fn prediction(scenario: &str) -> Result<String, LinkError> {
    short_enough(format!("{PREDICT}{scenario}"))
}

/// Whether a fragment that the page has written is one of these links.
pub fn is_learning(fragment: &str) -> bool {
    fragment.split('/').next() == Some(OVERVIEW) || fragment.starts_with(PREDICT)
}

/// Reads an address or a fragment. Returns `None` for a link of another kind.
pub fn read(received: &str) -> Option<Result<LearningLink, LinkError>> {
    let fragment = received::fragment(received).ok()?;
    if fragment.starts_with(PREDICT) {
        return Some(Ok(LearningLink::Prediction));
    }
    let parts: Vec<&str> = fragment.trim_end_matches('/').split('/').collect();
    Some(match parts.as_slice() {
        [OVERVIEW] => Ok(LearningLink::Overview),
        [OVERVIEW, data, rest @ ..] if data.starts_with(TEXT) => own_lesson(data, rest),
        [OVERVIEW, id, rest @ ..] => lesson(LessonSource::BuiltIn((*id).to_owned()), rest),
        _ => return None,
    })
}

fn own_lesson(data: &str, parts: &[&str]) -> Result<LearningLink, LinkError> {
    let (check, rest) = parts.split_first().ok_or(LinkError::Truncated)?;
    v1::opened(&format!("{OVERVIEW}/{data}/{check}"))?;
    lesson(LessonSource::Text(v1::unpacked(&data[TEXT.len()..])?.into()), rest)
}

fn lesson(source: LessonSource, parts: &[&str]) -> Result<LearningLink, LinkError> {
    let round = match parts {
        [] | [_] => Round::First,
        [_, "again"] => Round::Again,
        [_, "end"] => Round::End,
        [_, others @ ..] => return Err(LinkError::UnknownPart(others.join("/"))),
    };
    Ok(LearningLink::Lesson(LessonLink {
        source,
        step: parts.first().map(|step| (*step).to_owned()),
        round,
    }))
}
