//! Turns the blocks of a document into scenarios, and accounts for those that it passes over.

use super::diagram_lines::says_skip;
use super::documents::{Found, LeftOut, SourceFile};
use crate::language::input::{FencedBlock, strays};

const UNCLOSED: &str = "this block is not closed. End it with the same line that begins it.";

const LOOSE: &str = "this scenario stands in no block, so its end is not known. \
    Put it into a block that is marked as `crashpoint`, or leave it out with `-- crashpoint: skip` in the next line.";

/// `text` is that of the whole document.
pub fn scenarios(file: &SourceFile, text: &str, blocks: &[FencedBlock]) -> Vec<Found> {
    let lines = Vec::from_iter(text.lines());
    let read = |block: &FencedBlock| match block.is_closed {
        _ if is_skipped(block, &lines) => vec![file.left_out(LeftOut::SkippedBlock)],
        true => file.scenarios(block.scenarios()),
        false => vec![file.unread(block.line, UNCLOSED.to_owned())],
    };
    blocks
        .iter()
        .filter(|block| block.is_scenario())
        .flat_map(read)
        .collect()
}

/// Reports each scenario that stands in no block, such as one that is only indented.
pub fn loose_scenarios(file: &SourceFile, text: &str, blocks: &[FencedBlock]) -> Vec<Found> {
    let lines = Vec::from_iter(text.lines());
    let mut loose = strays::beginnings(&lines);
    loose.retain(|line| !blocks.iter().any(|block| block.has_line(*line)));
    let report = |line: u32| {
        let block = FencedBlock {
            line,
            notation: String::new(),
            text: lines.get(line as usize).copied().unwrap_or_default().to_owned(),
            is_closed: true,
        };
        match is_skipped(&block, &lines) {
            true => file.left_out(LeftOut::SkippedBlock),
            false => file.unread(line, LOOSE.to_owned()),
        }
    };
    loose.into_iter().map(report).collect()
}

/// The comment stands in the block, or as a comment of the document right above it.
fn is_skipped(block: &FencedBlock, lines: &[&str]) -> bool {
    let before = lines.iter().take((block.line as usize).saturating_sub(1)).rev();
    let above = before
        .map(|line| line.trim())
        .find(|line| !line.is_empty() && !line.starts_with(['[', '.']));
    let of_document = above.and_then(|line| ["<!--", "//", "{/*"].iter().find_map(|sign| line.strip_prefix(sign)));
    let own = block
        .text
        .lines()
        .filter_map(|line| line.trim_start().strip_prefix("--"));
    own.chain(of_document).any(says_skip)
}
