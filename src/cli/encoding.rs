//! Turns the bytes of a file into text.

use crate::language::input::{self, NotText, TextKind};

/// Reads UTF-8, or the encoding that a byte-order mark names. The mark is removed.
///
/// # Errors
/// See [`input::decoded`].
pub fn decode(bytes: &[u8], kind: TextKind) -> Result<String, NotText> {
    let (text, _, has_errors) = encoding_rs::UTF_8.decode(bytes);
    input::decoded(text.into_owned(), has_errors, kind)
}
