//! Finds scenarios in the answer of a chat program, whose fences name any language or none.

use super::indentation::is_code;
use super::{FencedBlock, TextKind, characters, fenced_blocks, fences, with_line_feeds};

/// Returns the blocks that begin with `scenario`, although their fences do not say `crashpoint`.
pub(crate) fn unmarked_blocks(text: &str) -> Vec<FencedBlock> {
    let text = fences::unquoted(&characters::plain(&with_line_feeds(text), TextKind::Document));
    let mut blocks = fenced_blocks(&text);
    blocks.retain(|block| !block.is_scenario() && begins_with_scenario(&block.text));
    blocks
}

/// Returns the number of lines that are `scenario` and an id.
pub(super) fn headings(text: &str) -> usize {
    text.lines().filter(|line| words_after_keyword(line) == Some(1)).count()
}

fn begins_with_scenario(text: &str) -> bool {
    let first = text.lines().find(|line| is_code(line));
    first.and_then(words_after_keyword).is_some()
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
