//! Finds scenarios in the answer of a chat program, whose fences name any language or none.

use super::{FencedBlock, TextKind, characters, fenced_blocks, fences, with_line_feeds};

/// Returns the blocks that begin with `scenario`, although their fences do not say `crashpoint`.
pub(super) fn unmarked_blocks(text: &str) -> Vec<FencedBlock> {
    let text = fences::unquoted(&characters::plain(&with_line_feeds(text), TextKind::Document));
    let mut blocks = fenced_blocks(&text);
    blocks.retain(|block| !block.is_marked_scenario() && block.begins_with_scenario());
    blocks
}
