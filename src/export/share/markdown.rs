//! Texts of a scenario inside Markdown.

use crate::base::code_spans::split_at_code;
use crate::base::printable;

/// An invisible character that breaks up a mention, a reference, an address or the name of an emoji. A backslash cannot: GitHub looks
/// for these after it has removed the escapes.
const WORD_JOINER: char = '\u{2060}';

/// Returns the text so that GitHub and GitLab show it as it is: no emphasis, list, link, element, mention, reference or emoji.
pub fn escaped(text: &str) -> String {
    let text = text.trim_start();
    let mut escaped = String::with_capacity(text.len());
    for (at, letter) in text.char_indices() {
        let (before, after) = (&text[..at], &text[at + letter.len_utf8()..]);
        if is_markup(before, letter, after) {
            escaped.push('\\');
        }
        printable::push(&mut escaped, if matches!(letter, '\n' | '\r') { ' ' } else { letter });
        if begins_reference(&text[..at + letter.len_utf8()], letter, after) {
            escaped.push(WORD_JOINER);
        }
    }
    escaped
}

fn is_markup(before: &str, letter: char, after: &str) -> bool {
    match letter {
        '\\' | '`' | '*' | '[' | ']' | '<' | '>' | '|' | '~' | '&' | '$' => true,
        // Inside a word it is a letter: `order_lines`.
        '_' => !before.ends_with(char::is_alphanumeric),
        // Lists, rules and headings; `/close` is a command of GitLab.
        '-' | '+' | '=' | '/' | '#' => before.is_empty(),
        '.' | ')' => after.starts_with(' ') && before.len() <= 9 && before.parse::<u32>().is_ok(),
        _ => false,
    }
}

/// `text` ends with `letter`.
fn begins_reference(text: &str, letter: char, after: &str) -> bool {
    let ends_with = |end: &str| {
        let start = text.len().checked_sub(end.len());
        start
            .and_then(|start| text.get(start..))
            .is_some_and(|own| own.eq_ignore_ascii_case(end))
    };
    let is_before_digit = after.starts_with(|next: char| next.is_ascii_digit());
    let is_within_word = after.starts_with(|next: char| !next.is_whitespace());
    match letter {
        '@' | '#' | '%' => is_within_word,
        // Not in a time of day.
        ':' => {
            is_within_word && !(is_before_digit && text[..text.len() - 1].ends_with(|last: char| last.is_ascii_digit()))
        }
        '!' => is_before_digit,
        '-' => is_before_digit && ends_with("gh-"),
        _ => after.starts_with('.') && ends_with("www"),
    }
}

/// Returns the text as code, whatever backticks it has.
pub fn code(text: &str) -> String {
    let text = &printable::escaped(text).replace('\n', " ");
    let longest = backticks(text);
    let fence = "`".repeat(longest + 1);
    match longest {
        0 => format!("`{text}`"),
        _ => format!("{fence} {text} {fence}"),
    }
}

/// As [`escaped`], but the parts between two backticks stay code.
pub fn with_code(text: &str) -> String {
    with_code_as(text, code)
}

/// The same within a table, where a bar ends the cell even in code.
pub(super) fn cell(text: &str) -> String {
    with_code_as(text, |inner| code(inner).replace('|', "\\|"))
}

fn with_code_as(text: &str, code: impl Fn(&str) -> String) -> String {
    let mut written = String::new();
    let mut rest = text;
    while let Some((prose, inner, after)) = split_at_code(rest) {
        written += &continued(&written, prose);
        written += &code(inner);
        rest = after;
    }
    let last = continued(&written, rest);
    written + &last
}

/// Escapes prose that follows `written`, and keeps the space between them.
fn continued(written: &str, prose: &str) -> String {
    let has_space = !written.is_empty() && prose.starts_with(char::is_whitespace);
    format!("{}{}", if has_space { " " } else { "" }, escaped(prose))
}

/// Returns the text as a block of code in a notation, whatever backticks it has.
pub(super) fn fenced(notation: &str, text: &str) -> String {
    let fence = "`".repeat(backticks(text).max(2) + 1);
    format!("{fence}{notation}\n{}\n{fence}", printable::escaped(text))
}

/// Length of the longest run of backticks.
fn backticks(text: &str) -> usize {
    text.split(|letter| letter != '`').map(str::len).max().unwrap_or(0)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_text_is_shown_as_it_is() {
        assert_eq!(escaped("Order *1* in order_lines"), "Order \\*1\\* in order_lines");
        assert_eq!(escaped("<img> _x_"), "\\<img\\> \\_x_");
        assert_eq!(escaped("@all, see #12"), "@\u{2060}all, see #\u{2060}12");
        assert_eq!(escaped("at 10:30, 50% of"), "at 10:30, 50% of");
    }

    #[test]
    fn code_may_have_backticks() {
        assert_eq!(code("a"), "`a`");
        assert_eq!(fenced("diff", " ```"), "````diff\n ```\n````");
        assert_eq!(code("a ``b`` c"), "``` a ``b`` c ```");
    }
}
