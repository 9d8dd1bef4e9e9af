//! The slider of a number with its strips. Places are thousandths of the slider's length.

use crate::app::core::session::Session;
use crate::app::switches::slider::Slider;
use crate::app::switches::{BorderSide, Stops};
use crate::base::texts::{self, Language};
use crate::change::bound::{Bound, BoundRow, Outcome, ValueRange, Witness};
use crate::judge::verdict::Verdict;

/// Least distance between two labels of the scale, so that they fit a phone.
const MARK_DISTANCE: usize = 150;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SliderView {
    pub stops: Stops,
    /// That of the value; the last one if the text sets no limit.
    pub position: usize,
    pub place: usize,
    /// "30 s".
    pub value: String,
    /// The value with its outcomes, for screen readers.
    pub spoken: String,
    pub marks: Vec<SliderMark>,
    /// Empty while the result is covered.
    pub strips: Vec<BoundStripView>,
    /// None while the result is covered.
    pub summary: Option<Summary>,
}

/// A label of the scale.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SliderMark {
    pub place: usize,
    pub text: String,
    pub is_border: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct BoundStripView {
    /// "without a crash".
    pub label: String,
    /// The phrase of the slider's value, for a strip that is too narrow for its phrases; may be empty.
    pub at_value: String,
    pub segments: Vec<Segment>,
    /// The runs on both sides of each border.
    pub runs: Vec<[RunButton; 2]>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Segment {
    pub from: usize,
    pub to: usize,
    /// `holds`, `fails`, `fails-after-crash` or `unknown`.
    pub slug: &'static str,
    pub symbol: char,
    /// "holds from 41 s".
    pub phrase: String,
    /// "41 s to 120 s".
    pub range: String,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RunButton {
    pub side: BorderSide,
    pub verdict: Verdict,
    /// "40 s: Duplicate".
    pub label: String,
    pub is_shown: bool,
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Summary {
    pub headline: String,
    pub sentence: String,
    /// The faults and values that were tried.
    pub coverage: String,
    pub is_pending: bool,
}

/// `slide` is the value under a pointer that holds the slider.
pub(super) fn view(slider: &Slider, slide: Option<i64>, session: &Session) -> SliderView {
    let (number, language) = (&slider.number, session.language);
    let (stops, value) = (&slider.stops, slide.or(slider.number.value));
    let shows_outcomes = session.controls().shows_outcomes;
    let bound = slider.bound.as_deref().filter(|_| shows_outcomes);
    let shown = slide.map_or_else(|| number.shown_value(language), |value| number.shown(value, language));
    let on_scale = value.unwrap_or(i64::MAX);
    let outcomes = bound
        .zip(value)
        .map(|(bound, value)| outcomes_at(bound, value, language));
    SliderView {
        stops: stops.clone(),
        position: stops.position(on_scale),
        place: stops.place(on_scale),
        spoken: [vec![shown.clone()], outcomes.unwrap_or_default()].concat().join("; "),
        value: shown,
        marks: marks(slider, bound, language),
        strips: bound.map_or_else(Vec::new, |bound| strips(bound, &slider.stops, value, session)),
        summary: shows_outcomes.then(|| summary(slider, language)),
    }
}

fn outcomes_at(bound: &Bound, value: i64, language: Language) -> Vec<String> {
    let outcome = |row: &BoundRow| {
        let phrase = row.phrase(row.at(value)?, &bound.number, language);
        Some(format!("{}: {phrase}", row.label(language)))
    };
    bound.rows.iter().filter_map(outcome).collect()
}

/// Returns the first value after each border, and the landmarks of the scale, as far as they have room.
fn marks(slider: &Slider, bound: Option<&Bound>, language: Language) -> Vec<SliderMark> {
    let borders = bound.iter().flat_map(|bound| &bound.rows).flat_map(|row| &row.borders);
    let borders = borders.map(|border| (border.above.value, true));
    let mut marks: Vec<SliderMark> = Vec::new();
    for (value, is_border) in borders.chain(slider.stops.landmarks().map(|value| (value, false))) {
        let place = slider.stops.place(value);
        if marks.iter().all(|other| other.place.abs_diff(place) >= MARK_DISTANCE) {
            let text = slider.number.shown(value, language);
            marks.push(SliderMark { place, text, is_border });
        }
    }
    marks
}

fn strips(bound: &Bound, stops: &Stops, value: Option<i64>, session: &Session) -> Vec<BoundStripView> {
    let language = session.language;
    let strip = |(strip, row): (usize, &BoundRow)| {
        let run = |border, is_above, witness: &Witness| RunButton {
            side: BorderSide {
                strip,
                border,
                is_above,
            },
            verdict: witness.verdict,
            label: format!(
                "{}: {}",
                bound.number.shown(witness.value, language),
                witness.verdict.word(language)
            ),
            is_shown: !session.is_dragging() && *witness.text == *session.text,
        };
        let borders = row.borders.iter().enumerate();
        let segments = row
            .ranges
            .iter()
            .map(|range| segment(bound, row, range, stops, language));
        BoundStripView {
            label: row.label(language),
            at_value: value
                .and_then(|value| row.at(value))
                .map_or_else(String::new, |range| row.phrase(range, &bound.number, language)),
            segments: segments.collect(),
            runs: borders
                .map(|(index, border)| [run(index, false, &border.below), run(index, true, &border.above)])
                .collect(),
        }
    };
    bound.rows.iter().enumerate().map(strip).collect()
}

fn segment(bound: &Bound, row: &BoundRow, range: &ValueRange, stops: &Stops, language: Language) -> Segment {
    let (from, to) = stops.span(range.from, range.to);
    let (slug, symbol) = match range.outcome {
        Outcome::Holds => ("holds", Verdict::Healthy.symbol()),
        Outcome::Fails(kind) => ("fails", Verdict::Broken(kind).symbol()),
        Outcome::FailsAfterCrash(kind) => ("fails-after-crash", Verdict::Broken(kind).symbol()),
        Outcome::Unknown => ("unknown", Verdict::Unknown.symbol()),
    };
    Segment {
        from,
        to,
        slug,
        symbol,
        phrase: row.phrase(range, &bound.number, language),
        range: bound.span(range.from, range.to, language),
    }
}

/// A sentence about a part of the values could be wrong, so the sentence waits for the end of the search.
fn summary(slider: &Slider, language: Language) -> Summary {
    match slider.bound.as_ref().filter(|_| !slider.is_pending()) {
        Some(bound) => Summary {
            headline: bound.headline(language),
            sentence: bound.sentence(language),
            coverage: bound.coverage(language),
            is_pending: false,
        },
        None => Summary {
            sentence: texts::tray_trying_values(language).to_owned(),
            is_pending: true,
            ..Summary::default()
        },
    }
}
