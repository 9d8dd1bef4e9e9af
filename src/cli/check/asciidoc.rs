//! Finds the listing, literal and comment blocks of AsciiDoc.

use crate::language::input::FencedBlock;

/// Returns the blocks of a clean text. A marked scenario without delimiters ends at the next empty line.
pub fn blocks(text: &str) -> Vec<FencedBlock> {
    let mut blocks = Vec::new();
    let mut notation = String::new();
    let mut lines = (1..).zip(text.lines().map(str::trim_end)).peekable();
    while let Some((number, line)) = lines.next() {
        if let Some(attributes) = line.strip_prefix('[').and_then(|rest| rest.strip_suffix(']')) {
            notation = language_of(attributes).unwrap_or(notation);
            continue;
        }
        if is_title(line) || line.starts_with("// ") {
            continue;
        }

        let mut block = FencedBlock {
            line: number,
            notation: std::mem::take(&mut notation),
            text: String::new(),
            is_closed: true,
        };
        let end = match is_delimiter(line) {
            true => line,
            false if block.is_marked_scenario() && !line.is_empty() && !line.starts_with("```") => {
                (block.line, block.text) = (number - 1, format!("{line}\n"));
                ""
            }
            false => continue,
        };
        while let Some((_, line)) = lines.next_if(|(_, line)| *line != end) {
            block.text.extend([line, "\n"]);
        }
        block.is_closed = lines.next().is_some() || end.is_empty();
        if end.starts_with('/') {
            "comment".clone_into(&mut block.notation);
        }
        blocks.push(block);
    }
    blocks
}

/// Of a listing, a literal block or a comment.
fn is_delimiter(line: &str) -> bool {
    line.len() >= 4 && ['-', '.', '/'].iter().any(|sign| line.chars().all(|own| own == *sign))
}

fn is_title(line: &str) -> bool {
    line.starts_with('.') && !line.starts_with("..")
}

/// Reads `source,crashpoint`, `,crashpoint`, `source%linenums,crashpoint` and `crashpoint`. `None` for an anchor or a role.
fn language_of(attributes: &str) -> Option<String> {
    let mut positional = attributes.split(',').map(str::trim).filter(|own| !own.contains('='));
    let style = positional.next()?.split(['%', '#', '.', '[']).next()?;
    let language = match style {
        "" => positional.next()?,
        "source" | "listing" | "literal" => positional.next().unwrap_or_default(),
        other => other,
    };
    Some(language.trim_matches('"').to_ascii_lowercase())
}
