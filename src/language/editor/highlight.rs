//! Syntax highlighting: classifies the words of a line.
//!
//! Works on single lines, also invalid ones, so that it keeps up with typing.

use crate::language::keywords;
use crate::language::lexer::{self, Token, TokenKind};
use std::ops::Range;

/// Syntax class of a word.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Class {
    Keyword,
    Name,
    Text,
    /// Numbers and times.
    Number,
    Comment,
}

/// Byte ranges of the words of a line with their classes. Symbols, whitespace and invalid tokens are left out.
pub fn highlight(line: &str) -> Vec<(Range<usize>, Class)> {
    let tokens = lexer::tokens(line, 1);
    let mut parts = Vec::new();
    let mut previous: Option<&Token<'_>> = None;
    let has_settings = matches!(&tokens[..], [first, name, ..]
        if (first.is_word("queue") || first.is_word("client")) && name.kind == TokenKind::Word);
    for (index, token) in tokens.iter().enumerate() {
        // The second word of such a line is a name, as is the queue behind `dead` or `to`.
        let names_queue = previous.is_some_and(|previous| previous.is_word("dead") || previous.is_word("to"));
        let is_keyword = match has_settings && index != 1 && !names_queue {
            true => keywords::is_keyword_among_settings(token.text),
            // `batch` is a common name of a variable, and a keyword only before its size.
            false if token.is_word("batch") => matches!(
                tokens.get(index + 1),
                Some(Token {
                    kind: TokenKind::Int(_),
                    ..
                })
            ),
            false => keywords::is_keyword(token.text),
        };
        // `order.id`, `order-api`
        let is_owner = tokens.get(index + 1).is_some_and(|next| {
            next.start == token.end() && (next.is_symbol(".") || next.is_symbol("-") && !token.is_word("dead"))
        });
        if let Some(class) = class(token, previous, is_keyword && !is_owner) {
            parts.push((token.start..token.end(), class));
        }
        previous = Some(token);
    }
    parts
}

fn class(token: &Token<'_>, previous: Option<&Token<'_>>, is_keyword: bool) -> Option<Class> {
    match token.kind {
        TokenKind::Word if is_keyword && !is_name(token, previous) => Some(Class::Keyword),
        TokenKind::Word | TokenKind::NumberLike(_) => Some(Class::Name),
        TokenKind::Int(_) | TokenKind::Time(_) => Some(Class::Number),
        TokenKind::Text(_) | TokenKind::Quoted(_) => Some(Class::Text),
        TokenKind::Comment => Some(Class::Comment),
        TokenKind::Symbol(_) | TokenKind::Wrong(_) | TokenKind::Placeholder => None,
    }
}

/// Directly after a dot, a colon or a hyphen a keyword is a name.
fn is_name(token: &Token<'_>, previous: Option<&Token<'_>>) -> bool {
    previous.is_some_and(|previous| {
        previous.end() == token.start && [".", ":", "-"].iter().any(|symbol| previous.is_symbol(symbol))
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    fn shown(line: &str) -> Vec<(&str, Class)> {
        highlight(line)
            .into_iter()
            .map(|(range, class)| (&line[range], class))
            .collect()
    }

    #[test]
    fn keywords_names_literals_and_comments_are_classified() {
        use Class::*;
        assert_eq!(
            shown("  mark: update ausgänge set at = :row.at where id = 'é' and n > 5 -- later"),
            [
                ("mark", Name),
                ("update", Keyword),
                ("ausgänge", Name),
                ("set", Keyword),
                ("at", Keyword),
                ("row", Name),
                ("at", Name),
                ("where", Keyword),
                ("id", Name),
                ("'é'", Text),
                ("and", Keyword),
                ("n", Name),
                ("5", Number),
                ("-- later", Comment),
            ]
        );
        assert_eq!(
            shown("crash after Relay#2.publish-events.1 restart 5s"),
            [
                ("crash", Keyword),
                ("after", Keyword),
                ("Relay", Name),
                ("2", Number),
                ("publish", Name),
                ("events", Name),
                ("1", Number),
                ("restart", Keyword),
                ("5s", Number),
            ]
        );
        assert_eq!(shown("'open"), []);
    }
}
