//! A band of the page that keeps its height: sentences that would make it higher are hidden whole, the last one first.

use super::{elements, set_property};
use gloo::utils::{document_element, window};
use web_sys::Element;
use yew::NodeRef;

/// The sentences that may give way, in the order in which they get room.
const OPTIONAL: [&str; 4] = [
    "[data-optional=cause][data-crash]",
    "[data-optional=cause]:not([data-crash])",
    "[data-optional=caveat]",
    "[data-optional=detail]",
];

/// The height that a band has had, and its width and the window's height at that time.
#[derive(Clone, Copy, Default)]
pub struct KeptHeight {
    room: (i32, i32),
    height: f64,
    /// The reader has asked for all sentences.
    pub is_open: bool,
}

impl KeptHeight {
    pub fn toggle(&mut self) {
        *self = KeptHeight {
            is_open: !self.is_open,
            ..KeptHeight::default()
        };
    }

    /// Shows the optional sentences that fit. The band grows for the others if `may_grow`, and shrinks only in a new room.
    /// Paragraphs that would make it grow become one, if `data-may-run-in` allows that.
    pub fn fit(&mut self, band: &NodeRef, may_grow: bool) {
        let Some(element) = band.cast::<Element>() else { return };
        let optional = OPTIONAL.map(|selector| element.query_selector_all(selector));
        let optional: Vec<Element> = optional.iter().flatten().flat_map(elements).collect();
        let show = |count: usize| {
            for (index, sentence) in optional.iter().enumerate() {
                let _ = sentence.toggle_attribute_with_force("hidden", index >= count);
            }
            element.get_bounding_client_rect().height()
        };
        let least = if self.is_open { optional.len() } else { 0 };
        // A band that is held keeps its place anyway, and each step of a drag would need two more layouts.
        if may_grow && let Ok(Some(paragraphs)) = element.query_selector("[data-may-run-in]") {
            let _ = paragraphs.remove_attribute("data-runs-in");
            show(least);
            let _ = paragraphs.toggle_attribute_with_force("data-runs-in", exceeds_least_height(&paragraphs));
        }
        let fitting = |height: f64| {
            (least..=optional.len())
                .rev()
                .find(|count| show(*count) <= height + 0.5)
        };
        let is_fitted = fitting(self.height).is_some();
        let room = (element.client_width(), document_element().client_height());
        if may_grow && (!is_fitted || room != self.room) {
            set_property(band, "min-height", "");
            (self.room, self.height) = (room, show(least));
            set_property(band, "min-height", &format!("{}px", self.height));
            fitting(self.height);
        }
    }
}

/// Folds the last entries of a line until it has its least height. An entry that may fold has `data-rest`: the words for it and all
/// later ones. The first folded entry gets `data-folds`, and the stylesheet does the rest.
pub fn fold_line(line: &NodeRef) {
    let Some(line) = line.cast::<Element>() else { return };
    let unfold = || {
        if let Ok(Some(folded)) = line.query_selector("[data-folds]") {
            let _ = folded.remove_attribute("data-folds");
        }
    };
    // The entry that was folded may no longer be one that can fold.
    unfold();

    let found = line.query_selector_all("[data-rest]");
    let mut entries: Vec<Element> = found.iter().flat_map(elements).collect();
    while let Some(entry) = entries.pop().filter(|_| exceeds_least_height(&line)) {
        unfold();
        let _ = entry.set_attribute("data-folds", "");
    }
}

fn exceeds_least_height(element: &Element) -> bool {
    let style = window().get_computed_style(element).ok().flatten();
    let least = style.and_then(|style| style.get_property_value("min-height").ok());
    f64::from(element.client_height()) > js_sys::parse_float(&least.unwrap_or_default()) + 1.0
}
