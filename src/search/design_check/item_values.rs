//! Tells the values that name an item, or what it refers to, from its tags, counts and amounts.
//!
//! A copy of an item may differ only in the former. With another tag or count it would describe another program.

use super::input_values::{InputValue, initial_values, input_values, other_id, with_distinct_numbers};
use crate::base::sorting::SharedSort;
use crate::language::outline::{Outline, Splice};
use crate::language::parse_if_valid;
use crate::model::program::value_flow::ItemIds;
use std::ops::Range;

/// The values of the inputs and initial rows of a design, each in the order of the text.
pub(super) struct ItemValues<'t> {
    ids: Vec<InputValue<'t>>,
    /// The others, as far as they have a digit.
    numbers: Vec<InputValue<'t>>,
}

impl<'t> ItemValues<'t> {
    pub fn of(outline: &Outline<'t>) -> Option<ItemValues<'t>> {
        let mut values = input_values(outline, &["at", "start"]);
        let scenario = parse_if_valid(&with_distinct_numbers(outline, &values))?;
        values.extend(initial_values(outline, &scenario.program));
        values.sort_shared_by_key(|value| value.span().start);

        let holders = Vec::from_iter(values.iter().map(|value| value.holder.clone()));
        let roles = ItemIds::among(&holders, &scenario);
        let (mut ids, mut numbers) = (Vec::new(), Vec::new());
        for (index, value) in values.into_iter().enumerate() {
            // A word that only selects a shared row, such as the name of a counter, is a part of the program.
            let has_digit = value.text.contains(|sign: char| sign.is_ascii_digit());
            if roles.contains(index) || has_digit && roles.is_reference(index) {
                ids.push(value);
            } else if has_digit {
                numbers.push(value);
            }
        }
        Some(ItemValues { ids, numbers })
    }

    /// The ids in a part of the text.
    pub fn ids(&self, part: &Range<usize>) -> &[InputValue<'t>] {
        within(&self.ids, part)
    }

    /// False for a job without values, such as a round of a clean-up.
    pub fn has_item(&self, part: &Range<usize>) -> bool {
        !self.ids(part).is_empty() || !within(&self.numbers, part).is_empty()
    }

    /// Gives each id in a part of the text another value.
    pub fn changes(&self, part: &Range<usize>) -> Vec<Splice> {
        self.ids(part).iter().map(changed).collect()
    }
}

pub(super) fn changed(id: &InputValue<'_>) -> Splice {
    (id.span(), other_id(id.text))
}

fn within<'v, 't>(values: &'v [InputValue<'t>], part: &Range<usize>) -> &'v [InputValue<'t>] {
    let index = |at: usize| values.partition_point(|value| value.span().start < at);
    &values[index(part.start)..index(part.end)]
}
