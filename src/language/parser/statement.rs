//! Parser for statements with blocks, and for the `on` and `else` lines behind a statement.

mod requests;
mod simple;

use super::{Parser, expression};
use crate::base::limits;
use crate::language::ast::{Ident, OnBlock, StatementKindSyntax, StatementSyntax};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::diagnostics::{Diagnostic, Problem, TokenClass};
use crate::language::lines::SourceLine;
use crate::model::expression::ErrorClass;
use std::iter::Peekable;
use std::slice;

/// The next lines of the block. `on` and `else` lines directly after a statement belong to it.
pub(super) type Siblings<'l, 't> = Peekable<slice::Iter<'l, SourceLine<'t>>>;

impl Parser {
    fn block(&mut self, lines: &[SourceLine<'_>]) -> Vec<StatementSyntax> {
        let mut statements = Vec::new();
        let mut lines: Siblings<'_, '_> = lines.iter().peekable();
        while let Some(line) = lines.next() {
            self.check_indentation(line);
            let mut cursor = Cursor::new(line.tokens.clone());
            if let Some(problem) = stray(&mut cursor) {
                self.diagnostics.push(Diagnostic::new(line.span(), problem));
                continue;
            }
            statements.push(self.statement(&mut cursor, line, Some(&mut lines)));
        }
        statements
    }

    /// A block: the deeper lines, or one statement on the rest of this line.
    pub(super) fn block_of<'t>(
        &mut self,
        cursor: &mut Cursor<'t>,
        line: &SourceLine<'t>,
        siblings: Option<&mut Siblings<'_, 't>>,
    ) -> Parsed<Vec<StatementSyntax>> {
        if cursor.at_end() && line.children.is_empty() {
            return Err(cursor.wanted(TokenClass::DeeperLine));
        }
        if self.levels == limits::BLOCK_LEVELS {
            let levels_max = limits::BLOCK_LEVELS;
            return Err(Box::new(Diagnostic::new(
                cursor.span(),
                Problem::TooDeep { levels_max },
            )));
        }
        self.levels += 1;
        let block = match cursor.at_end() {
            true => self.block(&line.children),
            false => vec![self.statement(cursor, line, siblings)],
        };
        self.levels -= 1;
        Ok(block)
    }

    /// A statement with its deeper lines and its `on` and `else` lines.
    fn statement<'t>(
        &mut self,
        cursor: &mut Cursor<'t>,
        line: &SourceLine<'t>,
        mut siblings: Option<&mut Siblings<'_, 't>>,
    ) -> StatementSyntax {
        let span = cursor.span();
        let target = assigned(cursor);
        let mut label = if line.broken { None } else { cursor.label() };
        let mut kind = match self.statement_kind(cursor, line, siblings.as_deref_mut()) {
            _ if line.broken => StatementKindSyntax::Broken(target),
            Ok(kind) => kind,
            Err(problem) => {
                self.diagnostics.push(*problem);
                StatementKindSyntax::Broken(target)
            }
        };
        if let StatementKindSyntax::KeepBlock { block, .. }
        | StatementKindSyntax::For {
            block, batch: Some(_), ..
        } = &mut kind
            && let [statement] = block.as_mut_slice()
            && statement.label.is_none()
            && is_step(&statement.kind)
        {
            // A label in front of `keep`, or of a request with `for each`, names its only step.
            statement.label = label.take();
        }
        if let Some(label) = label.as_ref().filter(|_| !is_step(&kind)) {
            self.diagnostics.push(Diagnostic::new(label.span, Problem::NotAStep));
        }
        let handlers = match siblings {
            Some(siblings) if takes_handlers(&kind) => self.handlers(siblings),
            _ => Vec::new(),
        };
        StatementSyntax {
            span,
            label,
            kind,
            handlers,
        }
    }

    fn statement_kind<'t>(
        &mut self,
        cursor: &mut Cursor<'t>,
        line: &SourceLine<'t>,
        siblings: Option<&mut Siblings<'_, 't>>,
    ) -> Parsed<StatementKindSyntax> {
        if line.broken {
            return Ok(StatementKindSyntax::Done); // replaced by the caller; the error is already reported
        }
        if !is_assignment(cursor) {
            if cursor.eat("try") {
                return self.block_of(cursor, line, None).map(StatementKindSyntax::Try);
            } else if cursor.eat("if") {
                return self.condition(cursor, line, siblings);
            } else if cursor.eat("for") {
                let item = cursor.name()?;
                cursor.require("in")?;
                let list = expression::expression(cursor)?;
                let block = self.block_of(cursor, line, siblings)?;
                return Ok(StatementKindSyntax::For {
                    item,
                    list,
                    block,
                    batch: None,
                });
            } else if cursor.eat("repeat") {
                return self.repeat(cursor, line, siblings);
            } else if is_keep_block(cursor) && cursor.eat("keep every") {
                let (every, times) = (cursor.span_of_time()?, times(cursor)?);
                let block = self.block_of(cursor, line, siblings)?;
                return Ok(StatementKindSyntax::KeepBlock { every, times, block });
            }
        }
        if self.continues(cursor, line) {
            return Ok(StatementKindSyntax::Broken(assigned(cursor)));
        }
        let kind = simple::simple(cursor)?;
        cursor.finish()?;
        Ok(kind)
    }

    fn condition<'t>(
        &mut self,
        cursor: &mut Cursor<'t>,
        line: &SourceLine<'t>,
        mut siblings: Option<&mut Siblings<'_, 't>>,
    ) -> Parsed<StatementKindSyntax> {
        let condition = expression::expression(cursor)?;
        let then = self.block_of(cursor, line, siblings.as_deref_mut())?;
        let mut otherwise = Vec::new();
        if let Some(siblings) = siblings
            && let Some(line) = siblings.next_if(|line| line.starts_with("else"))
        {
            self.check_indentation(line);
            let mut cursor = Cursor::new(line.tokens.clone());
            cursor.eat("else");
            otherwise = self.block_of(&mut cursor, line, Some(siblings))?;
        }
        Ok(StatementKindSyntax::If {
            condition,
            then,
            otherwise,
        })
    }

    fn repeat<'t>(
        &mut self,
        cursor: &mut Cursor<'t>,
        line: &SourceLine<'t>,
        siblings: Option<&mut Siblings<'_, 't>>,
    ) -> Parsed<StatementKindSyntax> {
        let mut times = None;
        if cursor.ahead("times") && !cursor.at_word("every") {
            times = Some(expression::expression(cursor)?);
            cursor.require("times")?;
        }
        let every = if cursor.eat("every") {
            Some(cursor.span_of_time()?)
        } else {
            None
        };
        let block = self.block_of(cursor, line, siblings)?;
        Ok(StatementKindSyntax::Repeat { times, every, block })
    }

    /// The `on` lines that follow.
    fn handlers<'t>(&mut self, siblings: &mut Siblings<'_, 't>) -> Vec<OnBlock> {
        let mut handlers = Vec::new();
        while let Some(line) = siblings.next_if(|line| line.starts_with("on")) {
            self.check_indentation(line);
            if line.broken {
                continue;
            }
            let mut cursor = Cursor::new(line.tokens.clone());
            cursor.eat("on");
            let read = classes(&mut cursor).and_then(|classes| {
                let is_empty = cursor.at_end() && line.children.is_empty();
                let block = if is_empty {
                    Vec::new()
                } else {
                    self.block_of(&mut cursor, line, None)?
                };
                Ok(OnBlock { classes, block })
            });
            handlers.extend(self.keep(read));
        }
        handlers
    }
}

/// Problem of an `on` or `else` line that belongs to no statement.
fn stray(cursor: &mut Cursor<'_>) -> Option<Problem> {
    if is_assignment(cursor) {
        None
    } else if cursor.at_word("on") {
        Some(Problem::StrayOn)
    } else if cursor.at_word("else") {
        Some(Problem::StrayElse)
    } else {
        None
    }
}

fn is_step(kind: &StatementKindSyntax) -> bool {
    matches!(
        kind,
        StatementKindSyntax::Sql(..)
            | StatementKindSyntax::Request(..)
            | StatementKindSyntax::Keep { .. }
            | StatementKindSyntax::Broken(_)
    )
}

/// Not `if`, `for`, `repeat` and `keep` with a block: an `on` line after their one-line block belongs to the statement in it.
fn takes_handlers(kind: &StatementKindSyntax) -> bool {
    !matches!(
        kind,
        StatementKindSyntax::If { .. }
            | StatementKindSyntax::For { batch: None, .. }
            | StatementKindSyntax::Repeat { .. }
            | StatementKindSyntax::KeepBlock { .. }
    )
}

/// `keep every 20s`, not `keep every every 20s` for a message named `every`.
fn is_keep_block(cursor: &Cursor<'_>) -> bool {
    let is_every = |distance| cursor.peek_at(distance).is_some_and(|token| token.is_word("every"));
    cursor.at_word("keep") && is_every(1) && !is_every(2)
}

fn is_assignment(cursor: &Cursor<'_>) -> bool {
    cursor.peek_second().is_some_and(|token| token.is_symbol("="))
}

/// The name before `=`.
fn assigned(cursor: &Cursor<'_>) -> Option<Ident> {
    let name = cursor.peek()?;
    is_assignment(cursor).then(|| Ident::new(name.text, name.span))
}

const CLASSES: [(&str, ErrorClass); 8] = [
    ("duplicate", ErrorClass::Duplicate),
    ("serialization", ErrorClass::Serialization),
    ("deadlock", ErrorClass::Deadlock),
    ("aborted", ErrorClass::Aborted),
    ("refused", ErrorClass::Refused),
    ("unreachable", ErrorClass::Unreachable),
    ("timeout", ErrorClass::Timeout),
    ("error", ErrorClass::Error),
];

fn classes(cursor: &mut Cursor<'_>) -> Parsed<Vec<ErrorClass>> {
    let mut classes = Vec::new();
    loop {
        match CLASSES.iter().find(|(word, _)| cursor.eat(word)) {
            Some((_, class)) => classes.push(*class),
            None => return Err(cursor.failure()),
        }
        if !cursor.symbol(",") {
            return Ok(classes);
        }
    }
}

/// `times 3` after `keep`.
fn times(cursor: &mut Cursor<'_>) -> Parsed<Option<u32>> {
    match cursor.eat("times") {
        true => cursor.count(1, 1_000_000).map(Some),
        false => Ok(None),
    }
}
