//! Completion: the words and names that may stand at the caret.
//!
//! The parser reads the section up to the caret and reports what it expects there; [`names`] finds the names that fit.

mod names;

use crate::base::value::Name;
use crate::language::cursor::CARET;
use crate::language::diagnostics::{Expected, Problem, TokenClass};
use crate::language::lexer::{Token, TokenKind};
use crate::language::lines::{self, SourceLine};
use crate::language::parser::Parser;
use names::KnownNames;

/// First words of the lines below a promise. The parser would take any other word there as a part of the promise.
const BELOW_PROMISE: [&str; 12] = [
    "waiting in",
    "unless",
    "healthy",
    "lost",
    "duplicate",
    "phantom",
    "wrong value",
    "out of order",
    "stuck",
    "blocked",
    "dead-lettered",
    "growth",
];

/// Completions at the caret.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Completions {
    /// Start of the typed part, in bytes.
    pub start: usize,
    /// The most likely first. Each begins with the typed part, ignoring case.
    pub suggestions: Vec<Suggestion>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Suggestion {
    pub text: Name,
    /// A word of the language; else a name of the text.
    pub is_word: bool,
}

/// Finds the words and names that may stand at a byte offset of a text, also if the text has errors.
pub fn completions(text: &str, caret: usize) -> Completions {
    let Some(before) = text.get(..caret) else {
        return Completions::default();
    };
    let typed = |is_part: fn(char) -> bool| before.trim_end_matches(is_part).len();
    // Steps and products have hyphens in their names.
    let whole = typed(|sign| is_word_part(sign) || sign == '-');
    let word = typed(is_word_part);
    let hyphenated = (whole < word).then(|| completions_from(text, whole, caret, true));
    match hyphenated.filter(|found| !found.suggestions.is_empty()) {
        Some(found) => found,
        None => completions_from(text, word, caret, false),
    }
}

/// True if the line that ends at a byte offset can have a block below it.
pub fn opens_block(text: &str, end: usize) -> bool {
    let Some(source) = section(text, end) else { return false };
    let line = source.trim_end_matches('\0').rsplit('\n').next().unwrap_or_default();
    let first = line.split_whitespace().next().unwrap_or_default();
    let is_declaration = ["scenario", "database", "broker", "service"].contains(&first) && line.starts_with(first);
    is_declaration
        || !line.trim().is_empty() && place(&source).is_some_and(|place| place.expects(TokenClass::Statement))
}

fn is_word_part(sign: char) -> bool {
    sign.is_alphanumeric() || sign == '_'
}

fn completions_from(text: &str, start: usize, caret: usize, is_hyphenated: bool) -> Completions {
    let typed = text[start..caret].to_lowercase();
    let source = section(text, start).filter(|_| !typed.starts_with(|sign: char| sign.is_ascii_digit()));
    let Some(place) = source.as_ref().and_then(|source| place(source)) else {
        return Completions::default();
    };
    let takes_hyphens =
        place.expects(TokenClass::Step) || place.expects(TokenClass::Id) || place.expects(TokenClass::Name);
    if is_hyphenated && !takes_hyphens {
        return Completions::default();
    }
    let names = names::fitting(&place, &KnownNames::of(text), &text[caret..]);
    let mut suggestions: Vec<Suggestion> = Vec::new();
    let mut add = |text: Name, is_word| {
        let is_known = suggestions.iter().any(|known| known.text == text);
        if !is_known && text.to_lowercase().starts_with(&typed) {
            suggestions.push(Suggestion { text, is_word });
        }
    };
    // A statement begins with a word more often than with the name of a handler.
    let (first, last) = match place.expects(TokenClass::Statement) {
        true => (Vec::new(), names),
        false => (names, Vec::new()),
    };
    first.into_iter().for_each(|name| add(name, false));
    let words = place.words(text[..start].trim_end_matches([' ', '\t']), start);
    words.into_iter().for_each(|word| add(Name::from(word), true));
    last.into_iter().for_each(|name| add(name, false));
    Completions { start, suggestions }
}

/// The text from the last line without indentation up to a byte offset, with a sign that no token has at its end.
fn section(text: &str, end: usize) -> Option<String> {
    let before = text.get(..end)?;
    let line_start = |at: usize| before[..at].rfind('\n').map_or(0, |end| end + 1);
    let mut start = line_start(end);
    let continues = |start: usize| {
        let line = &before[start..];
        line.starts_with([' ', '\t', '\r', '\n']) || line.starts_with("--")
    };
    while start > 0 && continues(start) {
        start = line_start(start - 1);
    }
    Some(format!("{}\0", &before[start..]))
}

/// Tokens that the parser expects at the end of a text.
struct CursorPlace<'t> {
    expected: Vec<Expected>,
    /// First word of the section and the name after it.
    section: (&'t str, &'t str),
    /// The statement at the caret up to there, with its lines before.
    statement: Vec<Token<'t>>,
}

fn place(source: &str) -> Option<CursorPlace<'_>> {
    let mut lines = lines::tree(source, &mut Vec::new());
    let line = last_line(&mut lines)?;
    let caret = line.tokens.last_mut().filter(|last| last.text == "\0")?;
    caret.kind = TokenKind::Symbol(CARET);
    let span = caret.span;
    line.broken = line.tokens.iter().any(|token| token.diagnostic().is_some());
    let mut parser = Parser::default();
    parser.file(&lines);
    let found = parser.diagnostics.into_iter();
    let found = found.filter(|found| (found.line, found.column) == (span.line, span.column));
    let expected = found.flat_map(|found| match found.problem {
        Problem::Expected { expected, .. } => expected,
        _ => Vec::new(),
    });
    let expected = expected.collect();
    let word = |index: usize| lines.first()?.tokens.get(index).map(|token| token.text);
    let section = (word(0).unwrap_or_default(), word(1).unwrap_or_default());
    let mut statement = statement(&lines);
    statement.pop();
    Some(CursorPlace {
        expected,
        section,
        statement,
    })
}

fn last_line<'l, 't>(lines: &'l mut [SourceLine<'t>]) -> Option<&'l mut SourceLine<'t>> {
    let last = lines.last_mut()?;
    match last.children.is_empty() {
        true => Some(last),
        false => last_line(&mut last.children),
    }
}

/// The tokens of the last statement.
fn statement<'t>(lines: &[SourceLine<'t>]) -> Vec<Token<'t>> {
    let Some(last) = lines.last() else { return Vec::new() };
    // The lines below a promise speak of its rows.
    if !last.children.is_empty() && lines::takes_block(&last.tokens) && !last.starts_with("promise") {
        return statement(&last.children);
    }
    let mut tokens = last.tokens.clone();
    tokens.extend(last.continuation().0);
    tokens
}

impl CursorPlace<'_> {
    fn expects(&self, class: TokenClass) -> bool {
        self.expected.contains(&Expected::A(class))
    }

    /// The expected words of the language. `before` is the text before the word, without the spaces between.
    fn words(&self, before: &str, start: usize) -> Vec<&'static str> {
        let is_first = !before.is_empty();
        let words = self.expected.iter().filter_map(|expected| match expected {
            // A text has one scenario.
            Expected::Word("scenario") if is_first => None,
            Expected::Word(word) => Some(*word),
            Expected::Symbol(_) | Expected::A(_) => None,
        });
        let mut words: Vec<&'static str> = words.collect();
        if self.expects(TokenClass::Expression) {
            words.push("interval");
            words.extend(
                self.statement
                    .last()
                    .filter(|last| last.is_symbol("("))
                    .map(|_| "select"),
            );
        }
        let begins_line = before.is_empty() || before.ends_with('\n');
        if begins_line && self.section.0.eq_ignore_ascii_case("promise") && !self.statement.is_empty() {
            words.extend(BELOW_PROMISE);
        }
        if self.expects(TokenClass::Statement) {
            words.push("keep every");
            if begins_line {
                let sibling = sibling(before, start);
                words.extend(sibling.map(|_| "on"));
                words.extend(sibling.filter(|line| line.starts_with("if ")).map(|_| "else"));
            }
        }
        words
    }
}

/// The statement above in the same block, without its indentation.
fn sibling(before: &str, start: usize) -> Option<&str> {
    let indentation = start - before.len();
    let lines = before.lines().rev().filter(|line| !line.trim().is_empty());
    let mut outside = lines.skip_while(|line| line.len() - line.trim_start().len() > indentation);
    let line = outside.next()?;
    (line.len() - line.trim_start().len() == indentation).then(|| line.trim_start())
}
