//! Parser for services and their triggers.

use super::sql_names::qualified;
use super::statement::Siblings;
use super::{Parser, expression, names, settings};
use crate::base::limits;
use crate::language::ast::{Ident, ServiceSyntax, TriggerKindSyntax, TriggerSyntax};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::diagnostics::{Diagnostic, Problem, TokenClass};
use crate::language::lexer::{Token, TokenKind};
use crate::language::lines::SourceLine;

impl Parser {
    /// After `service`.
    pub(super) fn service(&mut self, cursor: &mut Cursor<'_>, line: &SourceLine<'_>) -> Parsed<ServiceSyntax> {
        let name = cursor.name()?;
        let instances = instances(cursor)?;
        let databases = if cursor.eat("on") { names(cursor)? } else { Vec::new() };
        let from = if cursor.eat("from") { cursor.time()? } else { 0 };
        cursor.finish()?;
        if line.children.is_empty() {
            return Err(cursor.wanted(TokenClass::DeeperLine));
        }
        let mut service = ServiceSyntax {
            name,
            instances,
            databases,
            from,
            memory: Vec::new(),
            clients: Vec::new(),
            triggers: Vec::new(),
        };
        let mut lines: Siblings<'_, '_> = line.children.iter().peekable();
        while let Some(line) = lines.next() {
            self.check_indentation(line);
            if line.broken {
                self.unread.add(line);
                continue;
            }
            let mut cursor = Cursor::new(line.tokens.clone());
            let read = self.member(&mut service, &mut cursor, line, &mut lines);
            if read.is_err() {
                self.unread.add(line);
            }
            self.keep(read);
        }
        Ok(service)
    }

    /// A line below `service`: a variable of the instance, its settings as a client, or a trigger with its block.
    fn member<'t>(
        &mut self,
        service: &mut ServiceSyntax,
        cursor: &mut Cursor<'t>,
        line: &SourceLine<'t>,
        siblings: &mut Siblings<'_, 't>,
    ) -> Parsed<()> {
        if cursor.eat("memory") {
            if self.continues(cursor, line) {
                self.unread.add(line);
                return Ok(());
            }
            let name = cursor.name()?;
            cursor.require_symbol("=")?;
            let value = expression::expression(cursor)?;
            cursor.finish()?;
            service.memory.push((name, value));
            return Ok(());
        }
        if cursor.eat("client") {
            return match self.continues(cursor, line) {
                true => Ok(()),
                false => settings::client(cursor, &mut service.clients),
            };
        }
        let kind = trigger(cursor)?;
        let block = self.block_of(cursor, line, Some(siblings))?;
        service.triggers.push(TriggerSyntax {
            span: line.span(),
            kind,
            block,
        });
        Ok(())
    }
}

/// `x2` or `x 2`; defaults to 1.
fn instances(cursor: &mut Cursor<'_>) -> Parsed<u16> {
    let joined = cursor.peek().and_then(joined_instances);
    let count = match joined {
        Some(count) => {
            let place = cursor.span();
            cursor.field()?;
            u32::try_from(count)
                .ok()
                .filter(|count| (1..=limits::INSTANCES).contains(count))
                .ok_or_else(|| {
                    let (min, max) = (1, i64::from(limits::INSTANCES));
                    Box::new(Diagnostic::new(place, Problem::OutOfRange { min, max }))
                })?
        }
        None if cursor.eat("x") => cursor.count(1, i64::from(limits::INSTANCES))?,
        None => 1,
    };
    Ok(u16::try_from(count).unwrap_or(u16::MAX))
}

/// The number in `x2`.
fn joined_instances(token: &Token<'_>) -> Option<u64> {
    let digits = token.text.strip_prefix(['x', 'X'])?;
    if token.kind != TokenKind::Word || digits.is_empty() || !digits.bytes().all(|b| b.is_ascii_digit()) {
        return None;
    }
    Some(digits.parse().unwrap_or(u64::MAX))
}

fn trigger(cursor: &mut Cursor<'_>) -> Parsed<TriggerKindSyntax> {
    if cursor.eat("at") {
        at(cursor)
    } else if cursor.eat("every") {
        cursor.span_of_time().map(TriggerKindSyntax::Every)
    } else if cursor.eat("start") {
        Ok(TriggerKindSyntax::Start)
    } else if cursor.eat("stop") {
        Ok(TriggerKindSyntax::Stop)
    } else if cursor.eat("handle") {
        let name = cursor.name()?;
        cursor.require_symbol("(")?;
        let parameters = parameters(cursor)?;
        Ok(TriggerKindSyntax::Handle { name, parameters })
    } else if cursor.eat("receive") {
        let queue = qualified(cursor)?;
        let group = match cursor.eat("group") {
            true => Some(cursor.name()?),
            false => None,
        };
        let (prefetch, intake) = super::batch::prefetch_and_intake(cursor)?;
        cursor.require("as")?;
        let message = cursor.name()?;
        Ok(TriggerKindSyntax::Receive {
            queue,
            group,
            prefetch,
            intake,
            message,
        })
    } else if cursor.eat("follow") {
        let table = qualified(cursor)?;
        let after = if cursor.eat("after") {
            Some(expression::expression(cursor)?)
        } else {
            None
        };
        let at_end = after.is_none() && cursor.eat("at");
        if at_end {
            cursor.require("end")?;
        }
        cursor.require("as")?;
        let change = cursor.name()?;
        Ok(TriggerKindSyntax::Follow {
            table,
            after,
            at_end,
            change,
        })
    } else {
        Err(cursor.failure())
    }
}

fn at(cursor: &mut Cursor<'_>) -> Parsed<TriggerKindSyntax> {
    let at = cursor.time()?;
    let (mut times, mut every) = (1, 0);
    if cursor.eat("times") {
        times = cursor.count(1, 1_000_000)?;
        cursor.require("every")?;
        every = cursor.time()?;
    }
    Ok(TriggerKindSyntax::At { at, times, every })
}

fn parameters(cursor: &mut Cursor<'_>) -> Parsed<Vec<Ident>> {
    if cursor.symbol(")") {
        return Ok(Vec::new());
    }
    let parameters = names(cursor)?;
    cursor.require_symbol(")")?;
    Ok(parameters)
}
