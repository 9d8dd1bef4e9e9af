//! The spelling of names: which are valid, and the words that they consist of.

use super::named::Named;
use crate::base::name_words::{word_spans, words};
use crate::base::translated::capitalised;
use crate::model::program::part::Part;
use std::ops::Range;

/// Characters of a name at most, as in PostgreSQL.
const LENGTH_MAX: usize = 63;

/// The name for what a user has typed: `Booking-API` for "Booking API". That of a table gets a `_`.
pub(crate) fn without_spaces(named: Named, typed: &str) -> String {
    let separator = match named {
        Named::Part(Part::Table { .. }) => "_",
        _ => "-",
    };
    Vec::from_iter(typed.split_whitespace()).join(separator)
}

pub(super) fn is_well_spelled(named: Named, name: &str) -> bool {
    let separators: &[char] = match named {
        Named::Part(Part::Table { .. }) => &[],
        _ if named.is_in_broker() => &['-', '.'],
        _ => &['-'],
    };
    let is_word = |word: &str| !word.is_empty() && word.chars().all(is_in_word);
    let begins_well = name.starts_with(|first: char| !first.is_numeric());
    begins_well && name.chars().count() <= LENGTH_MAX && name.split(separators).all(is_word)
}

pub(super) fn is_in_word(character: char) -> bool {
    character.is_alphanumeric() || character == '_'
}

/// A name as a part of other names: `order_service` for `OrderService`.
pub(super) fn lowercase(name: &str) -> String {
    Vec::from_iter(words(name)).join("_").to_lowercase()
}

/// Returns the bytes of the whole words in `name` that spell `origin`, whatever their case and separators.
pub(super) fn place_of(origin: &str, name: &str) -> Option<Range<usize>> {
    let letters = |name: &str| String::from_iter(words(name)).to_lowercase();
    let (wanted, spans) = (letters(origin), word_spans(name));
    let runs_from = |first: usize| {
        let start = spans[first].start;
        spans[first..].iter().map(move |last| start..last.end)
    };
    let mut runs = (0..spans.len()).flat_map(runs_from);
    runs.find(|run| letters(&name[run.clone()]) == wanted)
}

/// Writes `new` in place of `old` within a name, in the style of that name: `MailWorkerRelay`, `events_mail_worker`.
pub(super) fn with_replaced(name: &str, old: &str, new: &str) -> Option<String> {
    let place = place_of(old, name)?;
    let separator = ["-", "_"].into_iter().find(|separator| name.contains(separator));
    let replacement = if name[place.start..].starts_with(char::is_uppercase) {
        Vec::from_iter(words(new).map(capitalised)).join(separator.unwrap_or(""))
    } else {
        lowercase(new).replace('_', separator.unwrap_or("_"))
    };
    Some(format!("{}{replacement}{}", &name[..place.start], &name[place.end..]))
}

#[cfg(test)]
mod tests {
    use super::with_replaced;

    #[test]
    fn a_name_keeps_its_style_and_only_whole_words_are_replaced() {
        for (name, old, new, expected) in [
            ("warehouse", "Warehouse", "MailWorker", Some("mail_worker")),
            ("mailworker_db", "MailWorker", "CRM", Some("crm_db")),
            ("CRMRelay", "CRM", "Booking-API", Some("BookingAPIRelay")),
            (
                "seat-service-relay",
                "seat-service",
                "MailWorker",
                Some("mail-worker-relay"),
            ),
            ("orders.billing", "Billing", "Prüfung", Some("orders.prüfung")),
            ("workshop", "Shop", "Store", None),
            ("shop2", "Shop", "Store", None),
        ] {
            assert_eq!(with_replaced(name, old, new).as_deref(), expected);
        }
    }
}
