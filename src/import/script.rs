//! Splits SQL into statements and their words, with the lexer of the language.
//!
//! Only the notations that a scenario lacks are read here: dollar quotes, the quotes of MySQL and SQL Server, and the commands of their
//! clients.

mod words;

pub(super) use words::{SqlWord, SqlWordKind, SqlWords, items, printed, quoted_text, without_values};

use crate::base::limits;
use crate::language::{TokenKind, first_token};

pub(super) struct SqlStatement {
    /// Line of its first word, from 1.
    pub line: u32,
    pub words: Vec<SqlWord>,
    /// Rows followed `copy … from stdin`.
    pub has_data: bool,
    /// It has more words than the tables of a script may have bytes. `words` are the first ones.
    pub is_cut: bool,
}

/// The statements of a script, without comments and without the data of `copy`.
pub(super) struct Statements<'t> {
    rest: &'t str,
    line: u32,
    at_line_start: bool,
    /// `;`, or what MySQL's `delimiter` has set.
    delimiter: &'t str,
    /// MySQL: a backslash in a text takes the next character as it is.
    has_escapes: bool,
    /// The rest of a statement that was cut comes next.
    is_cut: bool,
}

impl<'t> Statements<'t> {
    pub fn of(script: &'t str) -> Statements<'t> {
        Statements {
            rest: script,
            line: 1,
            at_line_start: true,
            delimiter: ";",
            has_escapes: false,
            is_cut: false,
        }
    }

    fn skip(&mut self, length: usize) {
        let (skipped, rest) = self.rest.split_at(length);
        self.line += skipped.bytes().map(|letter| u32::from(letter == b'\n')).sum::<u32>();
        self.rest = rest;
    }

    fn line_length(&self) -> usize {
        self.rest.find('\n').unwrap_or(self.rest.len())
    }

    /// Skips spaces and comments. Returns true if there were any.
    fn skip_space(&mut self) -> bool {
        let before = self.rest.len();
        loop {
            let line = self.line;
            self.skip(self.rest.len() - self.rest.trim_start().len());
            self.at_line_start |= self.line > line;
            let length = if self.rest.starts_with("--") || self.at_line_start && self.rest.starts_with(['#', '\\']) {
                Some(self.line_length())
            } else {
                comment_length(self.rest)
            };
            match length {
                Some(length) => self.skip(length),
                None => return self.rest.len() < before,
            }
        }
    }

    /// Skips a line that ends a statement by itself: `GO`, `DELIMITER //`, or a fence of Markdown.
    fn skip_separator(&mut self) -> bool {
        let line = self.rest[..self.line_length()].trim_end();
        match line.split_once(' ') {
            Some((word, sign)) if word.eq_ignore_ascii_case("delimiter") && sign.trim().len() <= 2 => {
                self.delimiter = sign.trim()
            }
            _ if line.eq_ignore_ascii_case("go") || line.starts_with("```") => {}
            _ => return false,
        }
        self.skip(line.len());
        true
    }

    /// Skips the rows of `copy`. Returns true if there were any.
    fn skip_data(&mut self) -> bool {
        let length = self.rest.find("\n\\.").unwrap_or(self.rest.len());
        let has_data = !self.rest[..length].trim().is_empty();
        self.skip(length);
        has_data
    }

    /// Kind, content and length of the next word.
    fn word(&mut self, first: char, previous: Option<&SqlWord>, is_spaced: bool) -> (SqlWordKind, String, usize) {
        let rest = self.rest;
        let enclosed = |kind, open: usize, close: &str| match rest[open..].find(close) {
            Some(end) => (kind, rest[open..open + end].to_owned(), open + end + close.len()),
            None => unclosed(rest),
        };
        let is_index = || previous.is_some_and(|word| word.is("array") || !is_spaced && !word.is(". ( ,"));
        match first {
            '`' => {
                self.has_escapes = true;
                enclosed(SqlWordKind::Name, 1, "`")
            }
            '[' if !is_index() && rest[1..].starts_with(|c: char| c.is_alphabetic() || c == '_') => {
                enclosed(SqlWordKind::Name, 1, "]")
            }
            '$' if let Some(tag) = dollar_tag(rest) => enclosed(SqlWordKind::Text, tag.len(), tag),
            'e' | 'E' if rest[1..].starts_with('\'') => escaped(rest, 2),
            '\'' if self.has_escapes => escaped(rest, 1),
            'n' | 'N' if rest[1..].starts_with('\'') => {
                let (kind, text, length) = lexed(&rest[1..]);
                (kind, text, length + 1)
            }
            _ => lexed(rest),
        }
    }

    fn statement(&mut self) -> Option<SqlStatement> {
        let (mut words, mut nesting, mut line) = (Vec::<SqlWord>::new(), Nesting::default(), self.line);
        while words.len() < limits::SCRIPT_TABLES_BYTES {
            let is_spaced = self.skip_space();
            let Some(first) = self.rest.chars().next() else { break };
            let is_delimiter = self.rest.starts_with(self.delimiter) && (nesting.blocks <= 0 || self.delimiter != ";");
            if is_delimiter {
                self.skip(self.delimiter.len());
                self.at_line_start = false;
            }
            if is_delimiter || self.at_line_start && self.skip_separator() {
                match words.is_empty() {
                    true => continue,
                    false => break,
                }
            }
            if words.is_empty() {
                line = self.line;
            } else if nesting.is_outside()
                && (self.at_line_start || may_end(&words))
                && begins_statement(self.rest, &words[0])
            {
                // SQL Server needs no semicolon, and the last statement of a file may lack it.
                break;
            }
            let (kind, text, length) = self.word(first, words.last(), is_spaced);
            self.skip(length);
            self.at_line_start = false;
            words.push(SqlWord {
                kind,
                text,
                first,
                is_spaced,
            });
            nesting.follow(&words);
        }
        self.is_cut = words.len() == limits::SCRIPT_TABLES_BYTES;
        Some(SqlStatement {
            line,
            has_data: words.first()?.is("copy") && SqlWords(&words).has("stdin") && self.skip_data(),
            is_cut: self.is_cut,
            words,
        })
    }
}

impl Iterator for Statements<'_> {
    type Item = SqlStatement;

    fn next(&mut self) -> Option<SqlStatement> {
        while self.is_cut {
            self.statement();
        }
        self.statement()
    }
}

/// Open parentheses, and the open blocks of a function whose body has no quotes.
#[derive(Default)]
struct Nesting {
    parentheses: i32,
    blocks: i32,
    is_routine: bool,
}

impl Nesting {
    fn is_outside(&self) -> bool {
        self.parentheses <= 0 && !self.is_routine
    }

    /// Takes the last word into account.
    fn follow(&mut self, words: &[SqlWord]) {
        let [.., before, word] = words else { return };
        self.parentheses += i32::from(word.is("(")) - i32::from(word.is(")"));
        self.is_routine = self.is_routine || words.len() < 12 && is_routine(words);
        if self.is_routine && self.parentheses == 0 {
            // `end if` closes no block.
            let opens = match before.is("end") {
                true => word.is("if loop while repeat"),
                false => word.is("begin case"),
            };
            self.blocks += i32::from(opens) - i32::from(word.is("end"));
        }
    }
}

/// True for a statement that makes a function or a trigger.
pub(super) fn is_routine(words: &[SqlWord]) -> bool {
    let mut head = words.iter().take_while(|word| !word.is("( table index type view"));
    words[0].is("create") && head.any(|word| word.is("function procedure proc trigger rule"))
}

/// True if another statement can follow these words in the same line.
fn may_end(words: &[SqlWord]) -> bool {
    words[0].is("if create alter drop insert") && words.last().is_some_and(|last| !last.is("grant revoke ,"))
}

/// `first` is the first word of the open statement.
fn begins_statement(rest: &str, first: &SqlWord) -> bool {
    let begins = |words: &&str| rest.get(..words.len()).unwrap_or_default().eq_ignore_ascii_case(words);
    let is_further_insert = first.is("set insert") && begins(&"insert ");
    is_further_insert
        || ["create ", "alter table ", "drop table ", "set identity_insert "]
            .iter()
            .any(begins)
}

/// The next token of the language.
fn lexed(rest: &str) -> (SqlWordKind, String, usize) {
    let (kind, length) = first_token(rest);
    let written = |kind, length: usize| (kind, rest[..length].to_owned(), length);
    match kind {
        TokenKind::Word => written(SqlWordKind::Plain, length),
        TokenKind::Int(_) | TokenKind::Time(_) | TokenKind::NumberLike(_) => {
            // The language has no fractions.
            let fraction = rest.len() - rest.trim_start_matches(|c: char| c.is_ascii_digit() || c == '.').len();
            written(SqlWordKind::Number, length.max(fraction))
        }
        TokenKind::Text(text) => (SqlWordKind::Text, text.to_string(), length),
        TokenKind::Quoted(text) => (SqlWordKind::Name, text.to_string(), length),
        // A comment that ends has been skipped.
        TokenKind::Comment => unclosed(rest),
        TokenKind::Wrong(_) if rest.starts_with(['\'', '"']) => unclosed(rest),
        TokenKind::Symbol(_) | TokenKind::Placeholder | TokenKind::Wrong(_) => written(SqlWordKind::Sign, length),
    }
}

fn unclosed(rest: &str) -> (SqlWordKind, String, usize) {
    (SqlWordKind::Unclosed, String::new(), rest.len())
}

/// Length of a comment `/* … */`, which can contain others in PostgreSQL.
fn comment_length(rest: &str) -> Option<usize> {
    let first = rest.strip_prefix("/*")?.find("*/")? + 4;
    let mut end = first;
    for _ in rest[2..first - 2].matches("/* ") {
        match rest[end..].find("*/") {
            Some(next) => end += next + 2,
            None => return Some(first),
        }
    }
    Some(end)
}

/// The tag that begins a text in dollar signs: `$$`, `$body$`.
fn dollar_tag(rest: &str) -> Option<&str> {
    let end = 1 + rest[1..].find(|c: char| !c.is_alphanumeric() && c != '_')?;
    let is_tag = rest[end..].starts_with('$') && !rest[1..].starts_with(|c: char| c.is_ascii_digit());
    is_tag.then(|| &rest[..=end])
}

/// A text with backslashes, whose content begins at `start`.
fn escaped(rest: &str, start: usize) -> (SqlWordKind, String, usize) {
    let (mut text, mut letters) = (String::new(), rest[start..].char_indices().peekable());
    while let Some((at, letter)) = letters.next() {
        match letter {
            '\\' => text.extend(letters.next().map(|(_, next)| match next {
                'n' => '\n',
                'r' => '\r',
                't' => '\t',
                other => other,
            })),
            '\'' if letters.next_if(|(_, next)| *next == '\'').is_none() => {
                return (SqlWordKind::Text, text, start + at + 1);
            }
            other => text.push(other),
        }
    }
    unclosed(rest)
}
