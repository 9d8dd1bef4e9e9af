//! Recursive-descent parser from the line tree to the abstract syntax tree.
//!
//! Error recovery: a line with a syntax error is reported and skipped. Must not resolve names: `compile` does.

mod batch;
mod declaration;
mod expression;
mod promise;
mod schema;
mod service;
mod settings;
mod sql;
mod sql_names;
mod statement;
mod timers;
mod unread;
mod unsupported;
mod uuids;

pub(crate) use schema::Schema;
pub(crate) use sql::session_setting;
pub(crate) use sql_names::identifier;

use super::ast::{File, Ident, SelectSyntax};
use super::cursor::{Cursor, Parsed};
use super::diagnostics::{Diagnostic, NameKind, Problem};
use super::fault;
use super::lines::SourceLine;
use crate::base::limits;
use crate::base::value::{Name, Value};
use crate::model::program::{ExpectedFinding, FaultLine, FindingKind};
pub(crate) use unread::Unread;

#[derive(Default)]
pub struct Parser {
    pub diagnostics: Vec<Diagnostic>,
    pub(crate) unread: Unread,
    /// Blocks around the current statement.
    levels: usize,
}

impl Parser {
    pub fn file(&mut self, lines: &[SourceLine<'_>]) -> File {
        let mut file = File::default();
        self.check_first(lines.first());
        for line in lines {
            if self.diagnostics.len() >= limits::ERRORS {
                self.unread.is_all = true;
                break;
            }
            if line.broken {
                self.unread.add(line);
                continue;
            }
            self.check_indentation(line);
            let mut cursor = Cursor::new(line.tokens.clone());
            let read = self.section(&mut file, &mut cursor, line);
            self.keep(read);
        }
        declaration::read_topics_as_logs(&mut file);
        file.timers = timers::of(lines);
        file.respells_uuids = lines.iter().any(uuids::respells);
        file.converts_times = lines.iter().any(converts_times);
        file
    }

    /// Requires `scenario` as the first word of the text.
    fn check_first(&mut self, first: Option<&SourceLine<'_>>) {
        let mut cursor = Cursor::new(first.map_or_else(Vec::new, |line| line.tokens.clone()));
        if first.is_none_or(|line| !line.broken)
            && let Err(mut problem) = cursor.require("scenario")
        {
            problem.line = problem.line.max(1);
            problem.column = problem.column.max(1);
            self.diagnostics.push(*problem);
            self.unread.is_all = true;
        }
    }

    fn section<'t>(&mut self, file: &mut File, cursor: &mut Cursor<'t>, line: &SourceLine<'t>) -> Parsed<()> {
        if cursor.eat("scenario") {
            self.scenario(file, cursor, line)
        } else if cursor.eat("database") {
            let database = self.database(cursor, line);
            self.declared(line, database, &mut file.databases)
        } else if cursor.eat("broker") {
            let broker = self.broker(cursor, line);
            self.declared(line, broker, &mut file.brokers)
        } else if cursor.eat("outside") {
            self.continues(cursor, line);
            let outside = declaration::outside(cursor);
            self.declared(line, outside, &mut file.outsides)
        } else if cursor.eat("service") {
            let service = self.service(cursor, line);
            self.declared(line, service, &mut file.services)
        } else if cursor.eat("promise") {
            file.promises.push(self.promise(cursor, line)?);
            Ok(())
        } else if cursor.eat("allow") {
            self.continues(cursor, line);
            allow(file, cursor)
        } else if cursor.eat("expect") {
            self.continues(cursor, line);
            expect(file, cursor)
        } else {
            self.continues(cursor, line);
            // It can be a misspelled declaration.
            let is_fault = fault::FAULT_LINE_WORDS.iter().any(|word| line.starts_with(word));
            if !is_fault && !line.children.is_empty() {
                self.unread.add(line);
            }
            let fault = fault::read(cursor)?;
            cursor.finish()?;
            let line = line.number;
            file.faults.push(FaultLine { line, fault });
            Ok(())
        }
    }

    /// Adds a declaration, or records that one is missing.
    fn declared<T>(&mut self, line: &SourceLine<'_>, declaration: Parsed<T>, all: &mut Vec<T>) -> Parsed<()> {
        match declaration {
            Ok(declaration) => {
                all.push(declaration);
                Ok(())
            }
            Err(problem) => {
                self.unread.add(line);
                Err(problem)
            }
        }
    }

    /// Reports an error and continues.
    fn keep<T>(&mut self, parsed: Parsed<T>) -> Option<T> {
        match parsed {
            Ok(value) => Some(value),
            Err(problem) => {
                self.diagnostics.push(*problem);
                None
            }
        }
    }

    /// Parses each line of a block of declarations with `read`.
    fn declarations<T>(
        &mut self,
        lines: &[SourceLine<'_>],
        mut read: impl FnMut(&mut Cursor<'_>) -> Parsed<T>,
    ) -> Vec<T> {
        let mut all = Vec::new();
        for line in lines {
            self.check_indentation(line);
            let mut cursor = Cursor::new(line.tokens.clone());
            if line.broken | self.continues(&mut cursor, line) {
                self.unread.add(line);
                continue;
            }
            let declaration = read(&mut cursor).and_then(|read| cursor.finish().map(|()| read));
            let kept = self.declared(line, declaration, &mut all);
            self.keep(kept);
        }
        all
    }

    /// Appends the deeper lines as a continuation. True if one of them is broken (reported).
    fn continues<'t>(&mut self, cursor: &mut Cursor<'t>, line: &SourceLine<'t>) -> bool {
        let (tokens, broken) = line.continuation();
        cursor.extend(tokens);
        broken
    }

    fn check_indentation(&mut self, line: &SourceLine<'_>) {
        if line.ragged {
            self.diagnostics
                .push(Diagnostic::new(line.span(), Problem::Indentation));
        }
    }
}

/// True if a sub-select comes next.
fn at_select(cursor: &Cursor<'_>) -> bool {
    cursor.at_word("select") || (cursor.in_sql() && cursor.at_word("with"))
}

/// A sub-select up to its closing parenthesis. Expressions and `from` recur into `sql` only through this function.
fn sub_select(cursor: &mut Cursor<'_>) -> Parsed<SelectSyntax> {
    cursor.enter()?;
    let select = sql::select(cursor)?;
    cursor.leave();
    cursor.require_symbol(")")?;
    Ok(select)
}

/// After `allow`.
fn allow(file: &mut File, cursor: &mut Cursor<'_>) -> Parsed<()> {
    cursor.require("differences in")?;
    loop {
        file.allowed_differences.push(expression::path(cursor)?);
        if !cursor.symbol(",") {
            return cursor.finish();
        }
    }
}

/// After `expect`.
fn expect(file: &mut File, cursor: &mut Cursor<'_>) -> Parsed<()> {
    if file.expected.is_some() {
        return Err(twice("expect", cursor));
    }
    let mut expected = Vec::new();
    if !cursor.eat("healthy") {
        loop {
            let kind = kind(cursor)?;
            let subject = if cursor.at_end() { None } else { subject(cursor)? };
            expected.push(ExpectedFinding { kind, subject });
            if !cursor.symbol(",") {
                break;
            }
        }
    }
    cursor.finish()?;
    file.expected = Some(expected);
    Ok(())
}

/// Parses a clause that is allowed once.
fn once<'t, T>(
    clause: &str,
    place: &mut Option<T>,
    cursor: &mut Cursor<'t>,
    read: impl FnOnce(&mut Cursor<'t>) -> Parsed<T>,
) -> Parsed<()> {
    if place.is_some() {
        return Err(twice(clause, cursor));
    }
    *place = Some(read(cursor)?);
    Ok(())
}

/// Error for a repeated clause.
fn twice(clause: &str, cursor: &Cursor<'_>) -> Box<Diagnostic> {
    let problem = Problem::Twice {
        thing: NameKind::Clause,
        name: Name::from(clause),
    };
    Box::new(Diagnostic::new(cursor.last_span(), problem))
}

const KINDS: [(&str, FindingKind); 8] = [
    ("phantom", FindingKind::Phantom),
    ("lost", FindingKind::Lost),
    ("duplicate", FindingKind::Duplicate),
    ("wrong value", FindingKind::WrongValue),
    ("out of order", FindingKind::OutOfOrder),
    ("stuck", FindingKind::Stuck),
    ("blocked", FindingKind::Blocked),
    ("growth", FindingKind::Growth),
];

/// A kind of finding.
fn kind(cursor: &mut Cursor<'_>) -> Parsed<FindingKind> {
    if let Some((_, kind)) = KINDS.iter().find(|(words, _)| cursor.eat(words)) {
        return Ok(*kind);
    }
    if cursor.eat("dead") {
        cursor.require_symbol("-")?;
        cursor.require("lettered")?;
        return Ok(FindingKind::DeadLettered);
    }
    Err(cursor.failure())
}

/// The subject of an expected finding: a number or a text.
fn subject(cursor: &mut Cursor<'_>) -> Parsed<Option<Value>> {
    use super::diagnostics::TokenClass;
    use super::lexer::TokenKind;
    match cursor.peek().map(|token| &token.kind) {
        Some(TokenKind::Text(_)) => Ok(Some(Value::Text(cursor.text()?))),
        Some(TokenKind::Int(_)) => Ok(Some(Value::Int(cursor.int()?))),
        Some(TokenKind::Symbol("-")) => Ok(Some(Value::Int(cursor.signed()?))),
        Some(TokenKind::Symbol(",")) => Ok(None),
        _ => Err(cursor.wanted(TokenClass::Literal)),
    }
}

/// Names separated by commas.
fn names(cursor: &mut Cursor<'_>) -> Parsed<Vec<Ident>> {
    let mut names = vec![cursor.name()?];
    while cursor.symbol(",") {
        names.push(cursor.name()?);
    }
    Ok(names)
}

fn converts_times(line: &SourceLine<'_>) -> bool {
    let mut tokens = line.tokens.iter();
    tokens.any(|token| {
        ["extract", "date_part", "to_timestamp"]
            .iter()
            .any(|word| token.is_word(word))
    }) || line.children.iter().any(converts_times)
}
