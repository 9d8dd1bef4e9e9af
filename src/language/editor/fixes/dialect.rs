//! Pasted scripts with many errors of one cause: tables of another database, and the uses of a function.

use super::{LinedText, TextLine, among, is_name, is_one_of};
use crate::language::diagnostics::{Diagnostic, Mistake, Problem, Span};
use crate::language::lexer::Token;
use std::ops::Range;

/// Words of MySQL, SQL Server, SQLite and Oracle that PostgreSQL's tables do not have.
const FOREIGN: &str = "auto_increment autoincrement unsigned engine charset tinyint mediumint longtext mediumtext longblob blob datetime \
    datetime2 datetimeoffset nvarchar uniqueidentifier varbinary varchar2 clob clustered nonclustered newid getdate getutcdate";

const DECLARATIONS: &str = "database broker outside service promise expect crash";

/// The lines below the `database` around a line, however they are indented.
fn script(source: &LinedText<'_>, line: usize) -> Option<Range<usize>> {
    let declares = |line: &TextLine<'_>| line.indentation() == 0 && among(&line.first_word(), DECLARATIONS);
    let head = source.lines.get(..=line)?.iter().rposition(declares)?;
    let below = source
        .lines
        .iter()
        .skip(head + 1)
        .take_while(|line| !declares(line))
        .count();
    let last = (head + 1..=head + below).rfind(|index| !source.lines[*index].is_blank())?;
    (source.lines[head].starts_with("database") && head < line).then_some(head + 1..last + 1)
}

/// The first word of a `create table` that shows another dialect.
fn foreign_word(lines: &[TextLine<'_>]) -> Option<(Span, String)> {
    let tokens = Vec::from_iter(lines.iter().flat_map(|line| &line.tokens));
    let start = tokens
        .windows(2)
        .position(|two| two[0].is_word("create") && two[1].is_word("table"))?;
    let foreign = |three: &[&Token<'_>]| {
        let [before, word, next] = three else { return None };
        // A column may have such a name, and an array has brackets too.
        let is_type = is_one_of(word, FOREIGN) && !among(before.text, "( , table");
        let is_quoted = word.text == "`" || word.is_symbol("[") && is_name(next) && !before.is_word("array");
        match word.text {
            _ if is_type => Some((word.span, word.text.to_owned())),
            "[" if is_quoted => Some((word.span, format!("[{}]", next.text))),
            _ => is_quoted.then(|| (word.span, format!("‘{}’", next.text))),
        }
    };
    let mut found = tokens[start..].windows(3).filter_map(foreign).peekable();
    let first = found.peek().cloned();
    // A word says more than a pair of quotes.
    found.find(|(_, text)| text.starts_with(char::is_alphabetic)).or(first)
}

/// Replaces the errors of a script in another dialect by one, and leaves out the uses of a routine.
pub fn condensed(source: &LinedText<'_>, diagnostics: Vec<Diagnostic>) -> Vec<Diagnostic> {
    let line_of = |error: &Diagnostic| (error.line as usize).saturating_sub(1);
    let is_routine =
        |error: &Diagnostic| matches!(error.problem, Problem::Mistake(Mistake::Routine(_) | Mistake::DoBlock));
    let name = |error: &Diagnostic| {
        let tokens = &source.lines.get(line_of(error))?.tokens;
        Some(tokens.windows(2).find(|two| two[1].is_symbol("("))?[0].text)
    };
    let routines = Vec::from_iter(diagnostics.iter().filter(|error| is_routine(error)).filter_map(name));
    let (mut kept, mut foreign) = (Vec::new(), Vec::<Range<usize>>::new());
    for error in diagnostics {
        let line = line_of(&error);
        if foreign.iter().any(|lines| lines.contains(&line)) {
            continue;
        }
        let lines = script(source, line).unwrap_or_default();
        let tokens = source.lines.get(line).map_or(&[][..], |line| &line.tokens);
        if let Some((span, found)) = foreign_word(&source.lines[lines.clone()]) {
            kept.push(Diagnostic::new(span, Problem::Mistake(Mistake::OtherDialect(found))));
            foreign.push(lines);
        } else if is_routine(&error) || !tokens.iter().any(|token| routines.contains(&token.text)) {
            kept.push(error);
        }
    }
    kept
}

/// For the error of a script in another dialect: the bytes of that script.
pub(crate) fn foreign_tables(text: &str, error: &Diagnostic) -> Option<Range<usize>> {
    if !matches!(error.problem, Problem::Mistake(Mistake::OtherDialect(_))) {
        return None;
    }
    let source = LinedText::new(text);
    Some(source.range(&script(&source, (error.line as usize).checked_sub(1)?)?))
}
