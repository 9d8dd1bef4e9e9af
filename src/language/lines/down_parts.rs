//! Skips the Down part of a pasted migration, which takes the migration back.
//!
//! No comment ends the last part of a file, so its columns must tell it from what the author has added below: a part ends at a statement
//! that begins in another column than its first statement. It also ends at the next Up, at a declaration and at a `table`.

use super::flat::FlatLine;
use super::routines::quote_after;
use super::scripts::is_declaration;
use crate::language::lexer::Token;
use crate::model::program::settings::SkippedDownPart;

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum MigrationPart {
    Up,
    Down,
}

impl MigrationPart {
    /// The part that begins at this line, in the notation of goose, dbmate or sql-migrate.
    pub(crate) fn beginning_at(line: &str) -> Option<MigrationPart> {
        let comment = line.trim_start().strip_prefix("--")?.trim_start();
        let mut tools = ["+goose ", "+migrate ", "migrate:"].into_iter();
        let part = tools
            .find_map(|tool| comment.strip_prefix(tool))?
            .split_whitespace()
            .next()?;
        match part.to_ascii_lowercase().as_str() {
            "up" => Some(MigrationPart::Up),
            "down" => Some(MigrationPart::Down),
            _ => None,
        }
    }
}

/// Removes the Down parts below `database`, and returns them too. `texts` are all lines of the text, those with only a comment too.
pub(super) fn without<'t>(lines: Vec<FlatLine<'t>>, texts: &[&str]) -> (Vec<FlatLine<'t>>, Vec<SkippedDownPart>) {
    let (mut kept, mut skipped) = (Vec::new(), Vec::new());
    let mut open: Option<DownPart<'t>> = None;
    let (mut is_in_database, mut unread) = (false, 0);
    for line in lines {
        for comment in &texts[unread..line.number as usize - 1] {
            if let Some(part) = MigrationPart::beginning_at(comment) {
                skipped.extend(open.take().and_then(|down| down.skipped));
                open = (part == MigrationPart::Down && is_in_database).then(|| DownPart::below(comment));
            }
        }
        unread = line.number as usize;

        if is_declaration(&line) {
            is_in_database = line.begins("database");
        }
        let ended = open.take_if(|down| down.ends_at(&line));
        skipped.extend(ended.and_then(|down| down.skipped));
        match &mut open {
            Some(down) => down.skip(line),
            None => kept.push(line),
        }
    }
    skipped.extend(open.and_then(|down| down.skipped));
    (kept, skipped)
}

/// The state of a Down part after the lines that have been read.
#[derive(Default)]
struct DownPart<'t> {
    column_of_comment: usize,
    /// That of its first statement.
    column: Option<usize>,
    /// The last statement has had no semicolon yet.
    is_in_statement: bool,
    /// The statements between `begin` and `commit` may be indented.
    is_in_transaction: bool,
    parentheses: i32,
    /// The tag of an open `$$`.
    quote: Option<&'t str>,
    skipped: Option<SkippedDownPart>,
}

impl<'t> DownPart<'t> {
    fn below(comment: &str) -> DownPart<'t> {
        DownPart {
            column_of_comment: column(comment),
            ..DownPart::default()
        }
    }

    fn ends_at(&self, line: &FlatLine<'_>) -> bool {
        if is_declaration(line) {
            return true;
        }
        if !self.begins_statement(line) {
            return false;
        }
        match self.column {
            _ if line.begins("table") => true,
            Some(first) => column(line.text) != first && !self.is_in_transaction,
            // Initial rows below an empty part.
            None => line.begins("insert") && column(line.text) != self.column_of_comment,
        }
    }

    fn begins_statement(&self, line: &FlatLine<'_>) -> bool {
        if self.quote.is_some() || line.text.trim().is_empty() {
            return false;
        }
        !self.is_in_statement || self.parentheses == 0 && is_no_clause(line)
    }

    fn skip(&mut self, mut line: FlatLine<'t>) {
        line.tokens.retain(|token| token.text != "\t");
        if line.tokens.is_empty() {
            return;
        }
        if self.begins_statement(&line) {
            self.begin_statement(&line);
        }
        if let Some(skipped) = &mut self.skipped {
            skipped.last_line = line.number;
        }
        for token in &line.tokens {
            self.parentheses += i32::from(token.is_symbol("(")) - i32::from(token.is_symbol(")"));
        }
        self.quote = quote_after(code(&line), self.quote);
        self.is_in_statement = !line.ends_with(";");
    }

    fn begin_statement(&mut self, line: &FlatLine<'_>) {
        self.column.get_or_insert(column(line.text));
        self.parentheses = 0;
        if line.begins("begin start commit end rollback") {
            self.is_in_transaction = line.begins("begin start");
        }
        let skipped = self.skipped.get_or_insert_with(|| SkippedDownPart {
            first_line: line.number,
            last_line: line.number,
            statements: Vec::new(),
        });
        skipped.statements.push(code(line).to_owned());
    }
}

/// True if the line begins a statement also after a missing semicolon. `alter`, `drop` and `insert` alone can begin a clause.
fn is_no_clause(line: &FlatLine<'_>) -> bool {
    let begins_with = |first, second| line.begins(first) && line.tokens.get(1).is_some_and(|word| word.is_word(second));
    line.begins("create table")
        || begins_with("alter", "table")
        || begins_with("drop", "index")
        || begins_with("insert", "into")
}

/// The line without its indentation and a comment at its end.
fn code<'t>(line: &FlatLine<'t>) -> &'t str {
    let end = line.tokens.last().map_or(0, Token::end);
    line.text[..end].trim_start()
}

/// A tab counts as one column.
fn column(line: &str) -> usize {
    line.len() - line.trim_start().len()
}
