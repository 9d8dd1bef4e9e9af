//! Changes outside the table of named edits: other values of the numbers of a text.
//!
//! A lease, grace period, age, retention or `dedupe` is only raised. So is `within`, but not up to `until`, and not against a lost request
//! or reply. The interval of a poll, the times and arguments of inputs, and the delay of a handler's message never change.

use crate::base::translated::Translated;
use crate::change::bound::{NumberKind, all_numbers};
use crate::change::edits::reading::editable::Editable;
use crate::language::outline::{Block, Words};
use crate::model::program::part::Part;
use crate::model::program::{FaultKind, Scenario};

/// Limit of numbers that are varied. The most relevant ones are taken.
const NUMBERS_MAX: usize = 4;

/// The name of such a change among the edits of an offer.
pub(crate) const NUMBER: &str = "number";

/// A number with its new value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct ChangedSetting {
    /// "Time limit".
    pub label: Translated,
    pub value: Translated,
}

/// Returns each change with its text, in the order in which they are tried.
pub(crate) fn all(text: &str, scenario: &Scenario) -> Vec<(ChangedSetting, String)> {
    let mut changes = Vec::new();
    let numbers = all_numbers(text, scenario);
    // The user cannot configure how long work takes.
    let is_set = |kind| !matches!(kind, NumberKind::Takes | NumberKind::Sleep | NumberKind::Circumstance);
    // Nor can the user decide when inputs come.
    let outline = Editable::new(text, scenario);
    let triggers = outline.declared("service").flat_map(|service| &service.children);
    let (inputs, handlers): (Vec<_>, Vec<_>) = triggers
        .filter(|own| own.is("at") || own.is("handle"))
        .partition(|own| own.is("at"));
    let is_input = |kind, line: u32| match kind {
        NumberKind::Every => inputs.iter().any(|input| input.line == line),
        // A delayed message of a called service stands for its callback.
        NumberKind::Delay => inputs
            .iter()
            .chain(&handlers)
            .flat_map(|input| input.descendants())
            .any(|own| own.line == line),
        // A duration in the row or the arguments of an input is data.
        _ => inputs.iter().flat_map(|input| input.descendants()).any(|own| {
            own.line == line && (own.words.has("insert into") || !own.words.has("now") && !own.words.has("within"))
        }),
    };
    // Nor how a provider sends its web hooks.
    let hooks = scenario.program.outsides.iter().filter_map(|party| party.callback);
    let hooks = hooks.filter_map(|hook| outline.declaration(Part::Queue(hook.queue)));
    let of_provider = Vec::from_iter(hooks.chain(outline.declared("outside")).map(|block| block.line));
    let mut faults = scenario.faults.iter().map(|line| line.fault.kind());
    let has_loss = faults.any(|kind| matches!(kind, FaultKind::LoseRequest | FaultKind::LoseReply));
    for number in numbers
        .iter()
        .filter(|number| {
            is_set(number.kind) && !is_input(number.kind, number.line) && !of_provider.contains(&number.line)
        })
        .take(NUMBERS_MAX)
    {
        // Rarer polls and fewer attempts only make a failure less likely, and a shorter lease or memory can end during any work.
        let may_cure = |value: &i64| match number.kind {
            // Another interval only moves a poll out of the way of this run, and into that of another.
            NumberKind::Every => false,
            // An expiry that the text states ends messages which the product's default leaves in their queue.
            NumberKind::Expires
                if !outline
                    .declared("broker")
                    .flat_map(Block::descendants)
                    .any(|own| own.words.has("expires")) =>
            {
                false
            }
            NumberKind::Lease
            | NumberKind::Grace
            | NumberKind::Age
            | NumberKind::Retention
            | NumberKind::Expires
            | NumberKind::Dedupe => number.value.is_some_and(|own| *value > own),
            // No wait brings back what is lost. A longer one only lets a lease or another timer end first.
            NumberKind::Within if has_loss => false,
            // A shorter one ends work that is slow and sound.
            NumberKind::Within if number.value.is_some_and(|own| *value < own) => false,
            // A time limit behind the end of the run only hides what follows it.
            NumberKind::Within => scenario.program.until.is_none_or(|until| *value < until),
            kind => !kind.is_count() || Some(*value) > number.value,
        };
        changes.extend(number.other_values(&numbers).into_iter().filter(may_cure).map(|value| {
            let setting = ChangedSetting {
                label: Translated::new(|language| number.label(language)),
                value: Translated::new(|language| number.shown(value, language)),
            };
            (setting, number.with_value(text, value))
        }));
    }
    changes
}

#[cfg(test)]
mod tests {
    #[test]
    fn the_argument_of_an_input_is_no_setting() {
        let text = include_str!("../../../../tests/fixtures/offers/duration-as-argument.crash");
        let scenario = crate::change::edits::read(text).expect("a scenario");
        let inputs =
            |text: &str| Vec::from_iter(text.lines().filter(|line| line.contains("if self")).map(str::to_owned));
        let changed = super::all(text, &scenario);
        assert!(!changed.is_empty() && changed.iter().all(|(_, own)| inputs(own) == inputs(text)));
    }
}
