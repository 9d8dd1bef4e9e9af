//! Tells the first line of a scenario from other lines that begin with its keyword.

use super::indentation::is_code;

/// Returns the number of lines that are `scenario` and an id.
pub(super) fn count(text: &str) -> usize {
    text.lines().filter(|line| is_heading(line)).count()
}

pub(super) fn is_heading(line: &str) -> bool {
    words_after_keyword(line) == Some(1)
}

pub(super) fn begins_with_scenario(text: &str) -> bool {
    let first = text.lines().find(|line| is_code(line));
    first.and_then(words_after_keyword).is_some()
}

/// True if a line declares a party, as `service Shop` does. YAML and Gherkin have a colon behind such a word.
pub(super) fn has_declaration(text: &str) -> bool {
    let mut first_words = text.lines().filter_map(|line| line.split_whitespace().next());
    first_words.any(|word| ["database", "broker", "outside", "service"].contains(&&*word.to_ascii_lowercase()))
}

/// Returns the number of words after `scenario`; `None` for other lines. Gherkin, RSpec and assignments begin with that word, too.
fn words_after_keyword(line: &str) -> Option<usize> {
    let code = line.split_once("--").map_or(line, |(code, _comment)| code);
    if code.contains([':', '=', '{', '(']) || code.trim_end().ends_with(" do") {
        return None;
    }
    let mut words = code.split_whitespace();
    words.next()?.eq_ignore_ascii_case("scenario").then(|| words.count())
}
