//! Extracts the fragment from pasted text.
//!
//! Removes quotes, brackets and markup around the link, punctuation and tracking parameters after it, line breaks that mail programs
//! insert, and percent-encoding (even twice). An intact link stays unchanged.

mod end;

use super::{FRAGMENT_LIMIT, LinkError};
use percent_encoding::percent_decode_str;

/// Layers of percent-encoding that are decoded; a link in a chat behind a redirect has two.
const ENCODINGS: usize = 3;

/// Returns the fragment without `#`. It has only ASCII letters, digits and `- _ . ~ , = /`.
pub fn fragment(received: &str) -> Result<String, LinkError> {
    let address = markdown_target(received).unwrap_or(received);
    let raw = after_hash(address.trim_matches(is_surrounding))?;
    let raw = end::before_markup(raw, received);
    let characters = raw.chars().count();
    if characters > FRAGMENT_LIMIT {
        return Err(LinkError::TooLong { characters });
    }

    // A browser encodes what was copied with the link, so its end is looked for again.
    let decoded = percent_decoded(raw);
    let joined = joined_pieces(end::before_markup(decoded.trim_start_matches(is_surrounding), received));
    let fragment = without_final_punctuation(&joined);
    if fragment.is_empty() {
        return Err(LinkError::Empty);
    }
    match fragment.chars().enumerate().find(|(_, c)| !is_link_character(*c)) {
        Some((index, found)) => Err(LinkError::BadCharacter {
            position: index + 1,
            found,
        }),
        None => Ok(fragment.to_owned()),
    }
}

/// Returns the text from the target of `[label](target)` on. The label can have a `#`, too.
fn markdown_target(received: &str) -> Option<&str> {
    let mut targets = received.split("](").skip(1);
    targets.find(|rest| rest.split(')').next().is_some_and(|target| target.contains('#')))
}

/// Joins the pieces of a link that was broken into lines. Words after a complete link are no such pieces.
fn joined_pieces(text: &str) -> String {
    let mut joined = String::new();
    for piece in text.split(is_invisible).filter(|piece| !piece.is_empty()) {
        if end::is_complete(without_final_punctuation(&joined)) {
            break;
        }
        // A line can be broken within `%xx`.
        joined = percent_decoded(&(joined + piece));
    }
    joined
}

fn without_final_punctuation(text: &str) -> &str {
    let bare = text.trim_end_matches(|c| c == '/' || is_surrounding(c));
    // `1/` is a truncated link, and `1` would be the id of a preset.
    if bare.bytes().all(|byte| byte.is_ascii_digit()) {
        return text.trim_end_matches(is_surrounding);
    }
    bare
}

/// Returns the text after the first `#`, encoded or not. Without a `#`, the text is the fragment unless it is an address.
fn after_hash(received: &str) -> Result<&str, LinkError> {
    let after = |mark: &str| received.split_once(mark).map(|(_, after)| after);
    match after("#").or_else(|| after("%23")) {
        Some(fragment) => Ok(fragment),
        None if received.contains("://") || received.contains("%3A%2F%2F") => Err(LinkError::NotOurs),
        None => Ok(received),
    }
}

/// Characters around a link in a sentence, in quotes or in brackets. A link begins with a digit and ends with a letter or digit, so
/// none of them belongs to it.
fn is_surrounding(c: char) -> bool {
    !c.is_alphanumeric() && !matches!(c, '#' | '%' | '/')
}

/// Characters inserted by programs that break long lines.
fn is_invisible(c: char) -> bool {
    c.is_whitespace() || matches!(c, '\u{ad}' | '\u{200b}' | '\u{2060}' | '\u{feff}')
}

fn is_link_character(c: char) -> bool {
    c.is_ascii_alphanumeric() || matches!(c, '-' | '_' | '.' | '~' | ',' | '=' | '/')
}

/// What cannot be decoded stays, and is reported if it is part of the link.
fn percent_decoded(text: &str) -> String {
    let mut decoded = text.to_owned();
    for _ in 0..ENCODINGS {
        decoded = percent_decode_str(&decoded).decode_utf8_lossy().into_owned();
    }
    decoded
}
