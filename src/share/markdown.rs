//! Texts of a scenario inside Markdown.

/// Returns the text so that GitHub and GitLab show it as it is: no emphasis, link, element, mention or issue number.
pub fn escaped(text: &str) -> String {
    let mut escaped = String::with_capacity(text.len());
    let mut before = ' ';
    for letter in text.chars() {
        match letter {
            '\\' | '`' | '*' | '[' | ']' | '<' | '>' | '|' | '~' | '&' | '$' => escaped.extend(['\\', letter]),
            // Inside a word it is a letter: `order_lines`.
            '_' if !before.is_alphanumeric() => escaped.push_str("\\_"),
            // A word joiner ends the mention or number.
            '@' | '#' if !before.is_alphanumeric() => escaped.extend([letter, '\u{2060}']),
            '\n' | '\r' => escaped.push(' '),
            _ => escaped.push(letter),
        }
        before = letter;
    }
    escaped
}

/// Returns the text as code, whatever backticks it has.
pub fn code(text: &str) -> String {
    let longest = backticks(text);
    let fence = "`".repeat(longest + 1);
    match longest {
        0 => format!("`{text}`"),
        _ => format!("{fence} {text} {fence}"),
    }
}

/// Returns the text as a block of code in a notation, whatever backticks it has.
pub(super) fn fenced(notation: &str, text: &str) -> String {
    let fence = "`".repeat(backticks(text).max(2) + 1);
    format!("{fence}{notation}\n{text}\n{fence}")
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
        assert_eq!(escaped("a@b"), "a@b");
    }

    #[test]
    fn code_may_have_backticks() {
        assert_eq!(code("a"), "`a`");
        assert_eq!(fenced("diff", " ```"), "````diff\n ```\n````");
        assert_eq!(code("a ``b`` c"), "``` a ``b`` c ```");
    }
}
