//! Refuses a file that was not decoded to text. The program and the browser each decode UTF-8, and UTF-16 with a byte-order mark.

use super::TextKind;
use crate::base::texts::{self, Language};
use std::fmt;

/// A file in another encoding, or one that is no text at all.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct NotText {
    /// The first line that shows it.
    pub line: u32,
}

impl NotText {
    pub fn text(self, language: Language) -> String {
        texts::input_not_text(language, &self.line)
    }
}

impl fmt::Display for NotText {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.text(Language::En))
    }
}

/// Returns the result of a decoder if it is text. `has_errors`: the decoder has replaced bytes by U+FFFD.
///
/// # Errors
/// Bytes were replaced, or the text has a zero character, as UTF-32 and UTF-16 without a mark have. Below the first line of a scenario,
/// the language decides about a zero: it may stand in a comment or in quotes.
pub fn decoded(text: String, has_errors: bool, kind: TextKind) -> Result<String, NotText> {
    for (line, content) in (1..).zip(text.lines()) {
        let refuses_zero = line == 1 || kind == TextKind::Document;
        if (has_errors && content.contains(char::REPLACEMENT_CHARACTER)) || (refuses_zero && content.contains('\0')) {
            return Err(NotText { line });
        }
    }
    Ok(text)
}
