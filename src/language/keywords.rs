//! Keywords of the language. The parser accepts no others, and the reference explains each of them.

use super::GRAMMAR;
use crate::base::sorting::SharedSort;
use std::sync::LazyLock;

/// Words of SQL in the grammar that are ordinary names everywhere else.
const CONTEXTUAL: [&str; 10] = [
    "action",
    "add",
    "column",
    "data",
    "notify",
    "ordinality",
    "recursive",
    "rename",
    "union",
    "unlogged",
];

/// Returns all keywords, sorted: the quoted words of the grammar in the reference.
pub fn all() -> &'static [&'static str] {
    static ALL: LazyLock<Vec<&str>> = LazyLock::new(|| quoted(|_| true));
    &ALL
}

/// The keywords outside the rules of settings. The words of settings are ordinary names in other lines: `send`, `session`.
fn general() -> &'static [&'static str] {
    static GENERAL: LazyLock<Vec<&str>> = LazyLock::new(|| quoted(|rules| !rules.starts_with("setting ")));
    &GENERAL
}

/// The quoted words of some paragraphs of the grammar, sorted.
fn quoted(is_wanted: fn(&str) -> bool) -> Vec<&'static str> {
    let is_grammar = |fence: &&str| fence.split_whitespace().take(2).eq(["text", "file"]);
    let grammar = GRAMMAR.split("```").find(is_grammar).unwrap_or_default();
    let paragraphs = grammar.split("\n\n").filter(|rules| is_wanted(rules));
    let quoted = paragraphs.flat_map(|rules| rules.split('"').skip(1).step_by(2));
    let mut words: Vec<&str> = quoted.flat_map(|words| words.split(' ')).collect();
    words.retain(|word| !CONTEXTUAL.contains(word));
    words.sort_shared();
    words.dedup();
    words
}

/// Keywords that cannot be names, because they end an expression or a list of names.
pub const RESERVED: [&str; 28] = [
    "and", "as", "asc", "default", "delete", "desc", "else", "exists", "false", "for", "from", "if", "in", "insert",
    "into", "is", "limit", "not", "null", "on", "or", "order", "select", "self", "set", "true", "values", "where",
];

/// True for a keyword, ignoring case.
pub fn is_keyword(word: &str) -> bool {
    contains(general(), word)
}

/// True for a keyword of a line that can have settings, ignoring case.
pub fn is_keyword_among_settings(word: &str) -> bool {
    contains(all(), word)
}

/// True for a word that cannot be a name, ignoring case.
pub fn is_reserved(word: &str) -> bool {
    contains(&RESERVED, word)
}

fn contains(sorted: &[&str], word: &str) -> bool {
    sorted.binary_search(&word.to_ascii_lowercase().as_str()).is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn reserved_words_are_sorted_keywords() {
        assert!(RESERVED.is_sorted());
        assert!(RESERVED.iter().all(|word| is_keyword(word)));
    }
}
