//! The words that a name consists of.

use std::ops::Range;

/// The bytes of each word: `Mail` and `Worker` in `MailWorker` and `mail_worker`, `CRM` and `Relay` in `CRMRelay`.
pub fn word_spans(name: &str) -> Vec<Range<usize>> {
    let mut spans: Vec<Range<usize>> = Vec::new();
    for (at, character) in name.char_indices().filter(|(_, character)| character.is_alphanumeric()) {
        let end = at + character.len_utf8();
        let is_within_capitals =
            name[..at].ends_with(char::is_uppercase) && !name[end..].starts_with(char::is_lowercase);
        let continues = !character.is_uppercase() || is_within_capitals;
        match spans.last_mut() {
            Some(word) if word.end == at && continues => word.end = end,
            _ => spans.push(at..end),
        }
    }
    spans
}

pub fn words(name: &str) -> impl Iterator<Item = &str> {
    word_spans(name).into_iter().map(|span| &name[span])
}
