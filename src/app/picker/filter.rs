//! Filters of the picker: verdict, pattern and system.

use crate::app::core::presets::PresetEntry;
use crate::base::sorting::SharedSort;
use crate::judge::verdict::Verdict;
use std::rc::Rc;

/// An empty text and `None` let every scenario pass.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct PickerFilter {
    pub verdict: Option<Verdict>,
    pub pattern: String,
    pub system: String,
}

impl PickerFilter {
    pub fn passes(&self, entry: &PresetEntry) -> bool {
        let has =
            |values: &[Rc<str>], wanted: &str| wanted.is_empty() || values.iter().any(|value| value.contains(wanted));
        (self.verdict.is_none() || entry.expected == self.verdict)
            && has(entry.facets.pattern.as_slice(), &self.pattern)
            && has(&entry.facets.systems, &self.system)
    }
}

/// Returns the values to choose from, sorted. `MassTransit` stands for `MassTransit bus outbox`, too.
pub fn choices(mut values: Vec<&str>) -> Vec<&str> {
    values.sort_shared_by_key(|value| value.to_ascii_lowercase());
    values.dedup_by(|longer, shorter| longer.starts_with(*shorter));
    values
}
