//! Finds the end of a link in the text that follows its `#`.
//!
//! A damaged link must not end early: `1/O5` is a link too, but has none of the faults of `1/O5~k3f9/…`.

use crate::export::link::checksum::{HASH_DIGITS, is_digit};
use crate::export::link::v1;

const OPENING_MARKS: [char; 12] = ['<', '(', '[', '"', '\'', '`', '“', '„', '‘', '‚', '«', '»'];
/// Slack writes `<address|label>`.
const CLOSING_MARKS: [char; 13] = ['|', '>', ')', ']', '"', '\'', '`', '”', '“', '’', '‘', '»', '«'];

/// Returns the text up to a closing mark or a parameter such as `?utm_source=mail`. `address` also has the text before the `#`.
pub(super) fn before_markup<'t>(text: &'t str, address: &str) -> &'t str {
    let text = before_parameters(text).trim_start_matches(CLOSING_MARKS);
    let Some((link, _)) = text.split_once(CLOSING_MARKS) else {
        return text;
    };
    let is_enclosed = address
        .split_once('#')
        .is_some_and(|(before, _)| before.contains(OPENING_MARKS));
    if is_enclosed || !ends_after_id(link) {
        link
    } else {
        text
    }
}

/// True for `1/O5` and `1/O5~`.
fn ends_after_id(link: &str) -> bool {
    let id = link.trim_end_matches(['.', '~']).strip_prefix("1/");
    id.is_some_and(|id| !id.contains(['/', '.', '~']))
}

fn before_parameters(text: &str) -> &str {
    let Some((link, parameters)) = text.split_once(['?', '&']) else {
        return text;
    };
    let parameters = parameters.trim_start_matches("amp;");
    let after_name = parameters.trim_start_matches(|c: char| c.is_ascii_alphanumeric() || matches!(c, '_' | '-' | '.'));
    if after_name.starts_with('=') || is_complete(link) {
        link
    } else {
        text
    }
}

/// True for the link of a scenario or comparison that ends with its hash or its checksum.
pub(super) fn is_complete(link: &str) -> bool {
    if let Some((id, hash)) = link.strip_prefix("1/").and_then(|preset| preset.split_once('.'))
        && !id.contains('/')
    {
        return hash.len() == HASH_DIGITS && hash.bytes().all(is_digit);
    }
    // The link of a lesson goes on after its checksum.
    link.starts_with(|c: char| c.is_ascii_digit()) && v1::opened(link).is_ok()
}
