//! Cleans a text as people save, send or paste it. Every way into the page and the command line passes through here.
//!
//! Rules that a change must not break:
//!
//! - Each line keeps its number.
//! - A scenario that the language accepts changes only in its byte-order mark and line ends. Texts in straight quotes never change.
//! - Anything ambiguous stays as it is, so that its reader reports it.
//!
//! It replaces no-break spaces, typographic quotes and tabs, and removes invisible characters, colour codes, and a fence,
//! `>` or indentation around the whole text.

mod answers;
mod characters;
mod encoding;
mod fences;
mod headings;
mod indentation;
mod parts;
pub(crate) mod strays;

pub use encoding::{NotText, decoded};
pub use fences::{FencedBlock, fenced_blocks};
pub(crate) use parts::scenario_of_answer;
pub use parts::{ScenarioPart, joined, scenarios, scenarios_in_any_text};

use crate::language;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TextKind {
    /// Scenarios, and other texts with their quotes, comments and indentation.
    Scenario,
    /// A diagram, a Markdown file, a script, a log or JSON. Its tabs stay.
    Document,
}

/// Removes what editors, mail and chat programs add to a text: a byte-order mark, other line ends, no-break spaces, typographic
/// quotes, a fence around it, a common indentation, and in a scenario tabs.
pub fn clean(text: &str, kind: TextKind) -> String {
    let text = with_line_feeds(text);
    match kind {
        TextKind::Scenario if language::is_valid(&text) => text,
        TextKind::Scenario => {
            let text = fences::unwrapped(&fences::unquoted(&text), |_| true);
            parts::with_separators(&text).into_iter().map(clean_scenario).collect()
        }
        TextKind::Document => {
            let text = fences::unquoted(&characters::plain(&text, kind));
            let text = fences::unwrapped(&text, |block| {
                !block.is_marked_scenario() && !block.begins_with_scenario() && !block.is_diagram()
            });
            indentation::without_common(&text, |_| true)
        }
    }
}

fn clean_scenario(text: &str) -> String {
    if language::is_valid(text) {
        return text.to_owned();
    }
    let text = indentation::without_common(&characters::plain(text, TextKind::Scenario), indentation::is_code);
    indentation::without_tabs(text)
}

/// Returns the text without a byte-order mark, and with `\n` at the end of its lines.
pub(crate) fn with_line_feeds(text: &str) -> String {
    // Old Windows programs end a file with Ctrl-Z.
    let text = text.trim_start_matches('\u{feff}').trim_end_matches('\u{1a}');
    if !text.trim_end().contains('\n') {
        let text = text.replace("\r\n", "\n");
        return text.replace(['\r', '\u{85}', '\u{2028}', '\u{2029}'], "\n");
    }
    // A carriage return within a line can be part of a quoted text.
    let lines: Vec<&str> = text.split('\n').map(|line| line.trim_end_matches('\r')).collect();
    lines.join("\n")
}
