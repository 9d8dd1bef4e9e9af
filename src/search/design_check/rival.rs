//! Adds a rival for each input: a later copy that differs in every value that identifies its item. The other values stay, so that both meet
//! at the same account or stock.

use super::input_values::{InputValue, initial_rows, input_values, other_id, with_distinct_numbers};
use super::second_item::{later_copy, makes_id};
use crate::base::value::Millis;
use crate::language::outline::{Outline, Splice, Word, Words};
use crate::language::parse_if_valid;
use crate::model::program::Program;
use crate::model::program::value_flow::{Holder, ItemIds};

/// Inputs with more values get no rivals.
const VALUES_MAX: usize = 200;

struct Rivals<'a> {
    outline: &'a Outline<'a>,
    values: Vec<InputValue<'a>>,
    ids: ItemIds,
}

pub(super) fn with_rivals(text: &str, gap: Millis) -> Option<String> {
    with_chosen_rivals(text, gap, &|inputs| inputs)
}

/// Only one input gets a rival. The last one has the number 0.
pub(super) fn with_rival_of(text: &str, gap: Millis, from_end: usize) -> Option<String> {
    with_chosen_rivals(text, gap, &|inputs| {
        Vec::from_iter(inputs.into_iter().nth_back(from_end))
    })
}

fn with_chosen_rivals(text: &str, gap: Millis, choose: &dyn Fn(Vec<Splice>) -> Vec<Splice>) -> Option<String> {
    let outline = &Outline::new(text);
    let values = input_values(outline, &["at"]);
    if values.len() > VALUES_MAX {
        return None;
    }

    let scenario = parse_if_valid(&with_distinct_numbers(outline, &values))?;
    let holders = Vec::from_iter(values.iter().map(|value| value.holder.clone()));
    let ids = ItemIds::among(&holders, &scenario);
    let rivals = Rivals { outline, values, ids };

    let mut splices = choose(rivals.inputs(gap));
    splices.first()?;
    splices.extend(rivals.initial_rows(&scenario.program));
    Some(outline.spliced(splices))
}

impl Rivals<'_> {
    fn inputs(&self, gap: Millis) -> Vec<Splice> {
        let all = 0..self.values.len();
        let mut keys = all.clone().filter(|value| self.ids.is_message_key(*value));
        let changes_keys = keys.all(|key| self.ids.contains(key) || self.repeats_id(key));
        let changed = all.filter(|value| self.ids.contains(*value) || changes_keys && self.ids.is_message_key(*value));
        let changed = Vec::from_iter(changed.map(|value| &self.values[value]));

        let mut splices = Vec::new();
        for input in self.outline.members("service", "at") {
            let values = changed
                .iter()
                .filter(|value| (input.line..=input.last_line).contains(&value.line));
            let changes = Vec::from_iter(values.map(|value| (value.span(), other_id(value.text))));
            if !changes.is_empty() || makes_id(input) {
                splices.extend(later_copy(self.outline, input, gap, changes));
            }
        }
        splices
    }

    /// True for `key = 'order-7'` beside `order_id = 7`. A key that may name the account stays, since the design may rely on its order.
    fn repeats_id(&self, key: usize) -> bool {
        let mut repeated = Vec::new();
        for (index, value) in self.values.iter().enumerate() {
            if index != key && value.line == self.values[key].line && self.values[key].text.ends_with(value.text) {
                repeated.push(index);
            }
        }
        !repeated.is_empty() && repeated.iter().all(|value| self.ids.contains(*value))
    }

    /// Copies the rows that an item finds by its id, such as the order that a payment is for.
    fn initial_rows(&self, program: &Program) -> Vec<Splice> {
        let rows = initial_rows(self.outline, program).into_iter();
        Vec::from_iter(rows.filter_map(|(row, columns)| self.copied_row(row, &columns)))
    }

    fn copied_row(&self, row: &[Word<'_>], columns: &[Holder]) -> Option<Splice> {
        let old = Vec::from_iter(row.inside()?.items().into_iter().map(|cell| self.outline.code(cell)));
        let new = Vec::from_iter(
            old.iter()
                .zip(columns)
                .map(|(cell, column)| self.copied_cell(cell, column)),
        );
        let start = row.span().start;
        (new != old).then(|| (start..start, format!("({}), ", new.join(", "))))
    }

    fn copied_cell(&self, cell: &str, column: &Holder) -> String {
        for (index, value) in self.values.iter().enumerate() {
            if value.text == cell.trim_matches('\'') && self.ids.finds_row_by(index, column) {
                return cell.replacen(value.text, &other_id(value.text), 1);
            }
        }
        cell.to_owned()
    }
}
