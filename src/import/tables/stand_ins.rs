//! Harmless values for the rows of a dump. Equal values stay equal, so keys still match.
//!
//! Numbers also keep their order, among themselves and to those of the design. So a row still passes `check (age >= 18)`.

use crate::base::sorting::SharedSort;
use crate::import::script::{SqlWord, SqlWordKind};
use std::collections::{BTreeMap, BTreeSet};

pub struct StandIns {
    /// The values of the design.
    kept: BTreeSet<String>,
    numbers: BTreeMap<String, String>,
    texts: BTreeMap<String, String>,
}

impl StandIns {
    /// `values` are those of all rows.
    pub fn new<'v>(kept: BTreeSet<String>, values: impl Iterator<Item = &'v [SqlWord]>) -> StandIns {
        let words = values.flat_map(|value| &value[..type_start(value)]);
        let numbers = words.filter(|word| word.kind == SqlWordKind::Number);
        let numbers = numbers.map(|word| word.text.as_str()).collect();
        StandIns {
            numbers: in_same_order(numbers, &kept),
            texts: BTreeMap::new(),
            kept,
        }
    }

    pub fn put_into(&mut self, value: &mut [SqlWord]) {
        let type_start = type_start(value);
        for (index, word) in value.iter_mut().enumerate() {
            let is_data = word.kind == SqlWordKind::Text || word.kind == SqlWordKind::Number && index < type_start;
            if is_data && !self.kept.contains(&word.text) {
                word.text = self.of(&word.text);
            }
        }
    }

    fn of(&mut self, value: &str) -> String {
        if let Some(number) = self.numbers.get(value) {
            return number.clone();
        }
        // The column can have a short length, or be a number.
        let is_short = value.len() < 8 || hundredths(value).is_some();
        let harmless = format!("{}{}", if is_short { "" } else { "text " }, self.texts.len() + 2);
        self.texts.entry(value.to_owned()).or_insert(harmless).clone()
    }
}

/// Index of the cast in `1.5::numeric(10,2)`, or the length of a value without one.
fn type_start(value: &[SqlWord]) -> usize {
    value.iter().position(|word| word.is(":: as")).unwrap_or(value.len())
}

/// Gives each number the next whole number after the stand-in before it, or the next hundredth if that would be too large.
fn in_same_order(numbers: BTreeSet<&str>, kept: &BTreeSet<String>) -> BTreeMap<String, String> {
    let limits = kept
        .iter()
        .map(String::as_str)
        .filter(|value| hundredths(value).is_some());
    let all = BTreeSet::from_iter(limits.chain(numbers)).into_iter();
    let mut ordered = Vec::from_iter(all.map(|number| (hundredths(number).unwrap_or(i128::MAX), number)));
    ordered.sort_shared();

    let (mut stand_ins, mut last) = (BTreeMap::new(), 0_i128);
    for (size, number) in ordered {
        if kept.contains(number) {
            last = last.max(size);
            continue;
        }
        let whole = (last / 100 + 1).saturating_mul(100);
        last = if whole <= size { whole } else { last + 1 };
        let stand_in = match last % 100 {
            0 => (last / 100).to_string(),
            fraction => format!("{}.{fraction:02}", last / 100),
        };
        stand_ins.insert(number.to_owned(), stand_in);
    }
    stand_ins
}

/// 8123456 for `81234.567`. `None` for a text, and for a number with an exponent or more than 36 digits.
fn hundredths(number: &str) -> Option<i128> {
    let (whole, fraction) = number.split_once('.').filter(|_| number != ".").unwrap_or((number, ""));
    let digits = format!("{whole}{fraction:0<2.2}");
    digits.parse().ok().filter(|_| !number.is_empty())
}
