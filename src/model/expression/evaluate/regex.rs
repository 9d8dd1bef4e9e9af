//! The regular expressions that mean the same to PostgreSQL, in each locale, as to the library that runs them.

use regex_lite::{Regex, RegexBuilder};

/// Bytes of a compiled pattern. It bounds the work for each character of a text.
const SIZE_MAX: usize = 1 << 16;

/// `None` for any other pattern: one with flags, a look-around, a back reference or a class of letters such as `\w`.
pub(crate) fn regex(pattern: &str, ignores_case: bool) -> Option<Regex> {
    let mut characters = pattern.chars();
    while let Some(character) = characters.next() {
        let rest = characters.as_str();
        let is_shared = match character {
            '\\' => characters.next().is_some_and(|escaped| {
                "dDsSnrt".contains(escaped) || escaped.is_ascii_punctuation() && !"<>".contains(escaped)
            }),
            '(' => !rest.starts_with('?') || rest.starts_with("?:"),
            '[' if rest.starts_with(':') => [":digit:]", ":xdigit:]", ":space:]"]
                .iter()
                .any(|class| rest.starts_with(class)),
            _ => character.is_ascii() || !ignores_case,
        };
        if !is_shared {
            return None;
        }
    }
    RegexBuilder::new(pattern)
        .case_insensitive(ignores_case)
        .dot_matches_new_line(true)
        .size_limit(SIZE_MAX)
        .build()
        .ok()
}
