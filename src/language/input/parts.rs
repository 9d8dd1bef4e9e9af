//! Texts with several scenarios: the file of *Save all*, and Markdown.

use super::indentation::is_code;
use super::{FencedBlock, TextKind, answers, clean, fenced_blocks, headings};
use crate::language;

/// A comment of the scenario language, so that each part can be read alone.
const SEPARATOR: &str = "-- ---------- next scenario ----------";

/// A clean scenario text and its place in a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScenarioPart {
    pub lines_before: u32,
    pub text: String,
}

impl ScenarioPart {
    /// Returns the text below empty lines, so that its lines have the numbers of the file.
    pub fn in_place(&self) -> String {
        "\n".repeat(self.lines_before as usize) + &self.text
    }
}

/// Returns the file of *Save all*.
pub fn joined<'a>(texts: impl IntoIterator<Item = &'a str>) -> String {
    let texts: Vec<String> = texts.into_iter().map(|text| format!("{}\n", text.trim_end())).collect();
    texts.join(&format!("{SEPARATOR}\n"))
}

fn is_separator(line: &str) -> bool {
    line.split_whitespace().eq(SEPARATOR.split(' '))
}

/// Cuts a text before and after each separator.
pub(super) fn with_separators(text: &str) -> Vec<&str> {
    let (mut pieces, mut start, mut at) = (Vec::new(), 0, 0);
    for line in text.split_inclusive('\n') {
        if is_separator(line) {
            pieces.extend([&text[start..at], line]);
            start = at + line.len();
        }
        at += line.len();
    }
    pieces.push(&text[start..]);
    pieces
}

/// Returns the scenarios of a `.crash` file or a block: at least one, even if it is empty.
pub fn scenarios(text: &str) -> Vec<ScenarioPart> {
    let empty_lines = |text: &str| text.lines().take_while(|line| line.trim().is_empty()).count();
    let (before, text) = (empty_lines(text), clean(text, TextKind::Scenario));
    // The lines up to a removed fence are no part of the scenario.
    let fence_lines = if text.starts_with(&"\n".repeat(before + 1)) {
        before + 1
    } else {
        0
    };
    let (text, first_line) = (text[fence_lines..].to_owned(), u32::try_from(fence_lines).unwrap_or(0));
    let pieces = with_separators(&text);
    let mut parts = Vec::new();
    // Within one valid scenario a separator is an ordinary comment.
    if pieces.len() > 1 && !language::is_valid(&text) {
        let mut lines_before = first_line;
        for piece in pieces {
            if !piece.trim().is_empty() && !is_separator(piece) {
                let text = piece.to_owned();
                parts.push(ScenarioPart { lines_before, text });
            }
            lines_before += u32::try_from(piece.lines().count()).unwrap_or(0);
        }
    }
    if parts.is_empty() {
        parts.push(ScenarioPart {
            lines_before: first_line,
            text,
        });
    }
    parts
}

/// Returns the scenarios of a text whose kind is not known, or of its `crashpoint` blocks. Without such a block, all blocks that begin
/// with `scenario` count. Empty for a diagram, a log or prose.
pub fn scenarios_in_any_text(text: &str) -> Vec<ScenarioPart> {
    let parts = scenarios(text);
    let begins = |line: &str| line.get(..9).is_some_and(|word| word.eq_ignore_ascii_case("scenario "));
    let first = &parts[0].text;
    let mut blocks = fenced_blocks(&clean(text, TextKind::Document));
    // A document with a diagram can have a sentence that begins with this word.
    let is_scenario = match blocks.is_empty() {
        true => parts.len() > 1 || first.lines().any(begins),
        false => first.lines().find(|line| is_code(line)).is_some_and(begins) && fenced_blocks(first).is_empty(),
    };
    if is_scenario || language::is_valid(first) {
        return parts;
    }

    blocks.retain(FencedBlock::is_marked_scenario);
    if blocks.is_empty() {
        blocks = answers::unmarked_blocks(text);
    }
    blocks.iter().flat_map(FencedBlock::scenarios).collect()
}

/// Returns the only scenario of a text, if it stands in a block. To take it drops nothing but prose and other languages.
pub(crate) fn scenario_of_answer(text: &str) -> Option<ScenarioPart> {
    let has_fence = text.contains("```") || text.contains("~~~");
    // An answer can be pasted before or after another scenario.
    if !has_fence || headings::count(text) > 1 {
        return None;
    }
    let [part] = <[_; 1]>::try_from(scenarios_in_any_text(text)).ok()?;
    (part.lines_before > 0).then_some(part)
}

impl FencedBlock {
    /// Returns the scenarios of the block, with their places in its document.
    pub fn scenarios(&self) -> Vec<ScenarioPart> {
        let mut parts = scenarios(&self.text);
        parts.iter_mut().for_each(|part| part.lines_before += self.line);
        parts
    }
}
