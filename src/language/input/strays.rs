//! Finds the parts of a design that its fences would keep from being read.

use super::indentation::is_code;
use super::{FencedBlock, TextKind, characters, fenced_blocks, fences, headings, with_line_feeds};
use crate::language::{self, FAULT_LINE_WORDS};

/// A line of a file, and what is wrong with it.
pub(crate) type Stray = (u32, &'static str);

const UNCLOSED: &str = "this fence is not closed, so the scenario that follows cannot be told from the text around it. \
    End the block with the same fence, in a line of its own.";

const OUTSIDE: &str = "this line stands outside the fence of the scenario, so it would have no effect. \
    Move it into the block, or remove the fences.";

/// Returns the first fence that is not closed, if that can hide a scenario or its end.
pub(crate) fn unclosed_fence(text: &str) -> Option<Stray> {
    let (text, blocks) = with_blocks(text);
    let open = blocks.iter().find(|block| !block.is_closed)?;
    let is_in_closed_block = |number: u32| blocks.iter().any(|block| block.is_closed && block.has_line(number));
    let mut lines = (1..).zip(text.lines());
    let has_heading = lines.any(|(number, line)| is_written_heading(line) && !is_in_closed_block(number));
    (open.is_scenario() || has_heading).then_some((open.line, UNCLOSED))
}

/// Returns the first promise, fault or expectation outside the fence around the scenario of a `.crash` file.
pub(crate) fn outside_fence(text: &str) -> Option<Stray> {
    let part = super::scenario_of_answer(text)?;
    let (text, blocks) = with_blocks(text);
    let block = blocks.iter().find(|block| block.has_line(part.lines_before + 1))?;
    let belongs_inside = |line: &str| match line.split_whitespace().next() {
        Some("promise") => true,
        // Prose can begin with such a word, too.
        Some(word) if FAULT_LINE_WORDS.contains(&word) || ["expect", "allow"].contains(&word) => {
            language::is_valid(&format!("{}\n{line}\n", part.text))
        }
        _ => false,
    };
    let mut lines = (1..).zip(text.lines());
    let (number, _) = lines.find(|(number, line)| !block.has_line(*number) && belongs_inside(line.trim()))?;
    Some((number, OUTSIDE))
}

/// Returns the numbers of the lines that are `scenario` and an id, above a line that only a scenario has.
pub(crate) fn beginnings(lines: &[&str]) -> Vec<u32> {
    const DECLARATIONS: [&str; 7] = ["title", "about", "until", "database", "broker", "outside", "service"];
    let goes_on = |number: u32| {
        let next = lines[number as usize..].iter().find(|line| is_code(line));
        next.and_then(|line| line.split_whitespace().next())
            .is_some_and(|word| DECLARATIONS.contains(&word))
    };
    let numbered = (1..).zip(lines);
    let headings = numbered.filter(|(number, line)| is_written_heading(line) && goes_on(*number));
    headings.map(|(number, _)| number).collect()
}

/// Prose can have the word with a capital.
fn is_written_heading(line: &str) -> bool {
    line.trim_start().starts_with("scenario") && headings::is_heading(line)
}

fn with_blocks(text: &str) -> (String, Vec<FencedBlock>) {
    let text = fences::unquoted(&characters::plain(&with_line_feeds(text), TextKind::Document));
    let blocks = fenced_blocks(&text);
    (text, blocks)
}
