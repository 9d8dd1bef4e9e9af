//! The slider of a number, and the search for the values at which the design holds.

use super::stops::Stops;
use crate::app::core::scenario::LoadedScenario;
use crate::app::core::slices::{SLICE, Sliced};
use crate::change::bound::{self, Bound, BoundSearch, Number, Scale};
use crate::judge::load;
use std::rc::Rc;

/// Texts that are equal with this value differ in nothing but the number.
const ANY_VALUE: i64 = 1_000;

#[derive(Clone, Debug)]
pub struct Slider {
    /// As it is in `text`.
    pub number: Number,
    /// The open text, as of the last change that was not part of a drag.
    text: Rc<str>,
    /// The texts that the search is about, with [`ANY_VALUE`]: its own, and those of the runs at its borders that were shown.
    searched: Vec<String>,
    /// It stays when the value changes, and grows if the search finds a border beyond it.
    pub scale: Scale,
    pub stops: Stops,
    search: Option<Sliced<BoundSearch>>,
    /// As far as the search has got.
    pub bound: Option<Rc<Bound>>,
}

impl Slider {
    pub fn new(key: &str, loaded: &LoadedScenario) -> Option<Slider> {
        // After a drag the loaded scenario has the faults from before it.
        let scenario = load::read(&loaded.text).ok()?;
        let number = find(key, loaded)?;
        Some(Slider {
            text: loaded.text.clone(),
            searched: vec![number.with_value(&loaded.text, ANY_VALUE)],
            scale: number.scale(),
            stops: Stops::of(number.scale()),
            search: Some(Sliced::new(BoundSearch::new(&loaded.text, &scenario, &number))),
            bound: None,
            number,
        })
    }

    /// Returns the slider for the open text. The search stays while only the value changes, or one of its own runs is shown.
    pub fn follow(mut self, loaded: &LoadedScenario) -> Option<Slider> {
        if Rc::ptr_eq(&self.text, &loaded.text) {
            return Some(self);
        }
        let key = self.number.key();
        (self.number, self.text) = (find(&key, loaded)?, loaded.text.clone());
        let neutral = self.number.with_value(&self.text, ANY_VALUE);
        if self.witness_texts().any(|text| *text == *loaded.text) && !self.searched.contains(&neutral) {
            self.searched.push(neutral.clone());
        }
        match self.searched.contains(&neutral) && self.has_value_on_scale() {
            true => Some(self),
            false => Slider::new(&key, loaded),
        }
    }

    /// A typed value can lie beyond the scale.
    fn has_value_on_scale(&self) -> bool {
        let (scale, value) = (self.scale, self.number.value);
        value.is_none_or(|value| (scale.min..=scale.max).contains(&value))
    }

    fn witness_texts(&self) -> impl Iterator<Item = &str> {
        let rows = self.bound.iter().flat_map(|bound| &bound.rows);
        let borders = rows.flat_map(|row| &row.borders);
        borders.flat_map(|border| [border.below.text.as_str(), border.above.text.as_str()])
    }

    pub fn with_value(&self, value: i64) -> String {
        match self.number.value == Some(value) {
            // The reader's spelling stays: `1min` does not become `60s`.
            true => self.text.to_string(),
            false => self.number.with_value(&self.text, value),
        }
    }

    pub fn is_pending(&self) -> bool {
        self.search.is_some()
    }

    /// Computes one slice.
    pub fn advance(&mut self) {
        let Some(job) = self.search.clone() else { return };
        let mut search = job.borrow_mut();
        if search.advance(SLICE) {
            self.search = None;
        }
        let bound = search.bound();
        if bound.scale != self.scale {
            (self.scale, self.stops) = (bound.scale, Stops::of(bound.scale));
        }
        self.bound = Some(Rc::new(bound));
    }
}

fn find(key: &str, loaded: &LoadedScenario) -> Option<Number> {
    let mut numbers = bound::numbers(&loaded.text, &loaded.scenario).into_iter();
    numbers.find(|number| number.key() == key)
}
