//! Changes outside the table of named edits: other choices of switches, and other values of numbers.

use super::switches::{self, SwitchKind};
use crate::analysis::bound::{NumberKind, all_numbers};
use crate::analysis::translated::Translated;
use crate::model::program::Scenario;

/// Limit of numbers that are varied. The most relevant ones are taken.
const NUMBERS_MAX: usize = 4;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum SettingKind {
    Switch,
    Number,
    /// Another broker product: the largest change of all.
    Product,
}

/// A switch or number with its new value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct ChangedSetting {
    pub kind: SettingKind,
    /// "Instances", "Time limit".
    pub label: Translated,
    pub value: Translated,
}

impl SettingKind {
    /// Its name among the edits of an offer.
    pub fn name(self) -> &'static str {
        match self {
            SettingKind::Switch => "switch",
            SettingKind::Number => "number",
            SettingKind::Product => "product",
        }
    }
}

/// Returns each change with its text, in the order in which they are tried.
pub(super) fn all(text: &str, scenario: &Scenario) -> Vec<(ChangedSetting, String)> {
    let (mut changes, mut products) = (Vec::new(), Vec::new());
    for switch in switches::switches(text, scenario) {
        // The generic broker is not a real product.
        for choice in switch.choices().iter().filter(|choice| choice.name() != "generic") {
            let (kind, list) = match switch.kind() {
                SwitchKind::Broker => (SettingKind::Product, &mut products),
                _ => (SettingKind::Switch, &mut changes),
            };
            let setting = ChangedSetting {
                kind,
                label: Translated::new(|language| switch.label(language)),
                value: Translated::new(|language| choice.label(language)),
            };
            list.extend(
                switch
                    .unmarked(text, scenario, choice.name())
                    .map(|text| (setting, text)),
            );
        }
    }
    let numbers = all_numbers(text, scenario);
    // The user cannot configure how long work takes.
    let is_set = |kind| !matches!(kind, NumberKind::Takes | NumberKind::Sleep | NumberKind::Circumstance);
    for number in numbers.iter().filter(|number| is_set(number.kind)).take(NUMBERS_MAX) {
        // Rarer polls and fewer attempts only make a failure less likely.
        let may_cure = |value: &i64| match number.kind {
            NumberKind::Every => Some(*value) < number.value,
            kind => !kind.is_count() || Some(*value) > number.value,
        };
        changes.extend(number.other_values(&numbers).into_iter().filter(may_cure).map(|value| {
            let setting = ChangedSetting {
                kind: SettingKind::Number,
                label: Translated::new(|language| number.label(language)),
                value: Translated::new(|language| number.shown(value, language)),
            };
            (setting, number.with_value(text, value))
        }));
    }
    changes.extend(products);
    changes
}
