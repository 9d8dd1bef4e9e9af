//! Lines of a text without comments and line ends.

use crate::language::Class;
use crate::language::highlight;

/// A line without its comment and end; none for blank lines and comments.
pub(super) fn code_of(line: &str) -> Option<&str> {
    let parts = highlight(line);
    let comment = parts.iter().find(|(_, class)| *class == Class::Comment);
    let code = line
        .get(..comment.map_or(line.len(), |(place, _)| place.start))?
        .trim_end();
    (!code.trim().is_empty()).then_some(code)
}

pub(super) fn indentation(line: &str) -> usize {
    line.len() - line.trim_start_matches(' ').len()
}

pub(super) fn line_end(text: &str) -> &'static str {
    if text.contains("\r\n") { "\r\n" } else { "\n" }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn comments_and_line_ends_are_removed() {
        assert_eq!(code_of("  begin  -- here\r\n"), Some("  begin"));
        assert_eq!(
            code_of("insert into t (a) values ('--')"),
            Some("insert into t (a) values ('--')")
        );
        assert_eq!(code_of("   -- a comment"), None);
        assert_eq!(code_of("  \n"), None);
    }
}
