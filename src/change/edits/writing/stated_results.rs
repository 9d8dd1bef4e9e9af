//! Comments out the `expect` and `-- end` lines when the design changes, and restores them when the change is undone.
//!
//! Start of the mark on such a line; a checksum of the design follows. Links and files keep it, so its form must not change.

use crate::language::outline::{Block, Outline};

const OPENING: &str = "-- [result of design ";

/// Returns the new text with the results of the old design commented out, and those of the new design restored.
pub(crate) fn after_edit(old: &str, new: &str) -> String {
    let (old_mark, new_mark) = (mark(old), mark(new));
    let outline = Outline::new(new);
    let expectations: Vec<&Block<'_>> = outline.declared("expect").collect();
    let line = |(number, line): (u32, &str)| {
        let is_expected = expectations
            .iter()
            .any(|expectation| (expectation.line..=expectation.last_line).contains(&number));
        let is_stated = is_expected || line.starts_with("-- end ") && line.contains(':');
        match line.strip_prefix(&new_mark) {
            _ if old_mark == new_mark => line.to_owned(),
            Some(stated) => stated.to_owned(),
            None if is_stated => format!("{old_mark}{line}"),
            None => line.to_owned(),
        }
    };
    (1..).zip(new.split_inclusive('\n')).map(line).collect()
}

/// Returns the mark of a design: the FNV-1a hash of the words that affect a run.
fn mark(text: &str) -> String {
    let outline = Outline::new(text);
    let descriptions: Vec<u32> = outline.descriptions().map(|block| block.line).collect();
    let blocks = outline.blocks.iter().filter(|block| !block.is("expect"));
    let mut hash: u32 = 0x811c_9dc5;
    for block in blocks
        .flat_map(Block::descendants)
        .filter(|block| !descriptions.contains(&block.line))
    {
        let shape = block.children.len().to_string();
        let words = block.words.iter().map(|word| word.text).chain([&*shape]);
        for byte in words.flat_map(|word| word.bytes().chain(*b" ")) {
            hash = (hash ^ u32::from(byte)).wrapping_mul(0x0100_0193);
        }
    }
    format!("{OPENING}{hash:08x}] ")
}
