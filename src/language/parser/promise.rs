//! Parser for promises and their sentences.

use super::expression::{expression, path};
use super::{Parser, kind, sql};
use crate::base::value::Name;
use crate::language::ast::{PromiseKindSyntax, PromiseSyntax, RowSetSyntax, SentencePartSyntax, SentenceSyntax};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::diagnostics::{Diagnostic, Problem, Span, TokenClass};
use crate::language::lexer::{self, Token};
use crate::language::lines::SourceLine;
use crate::model::program::EffectCount;
use std::rc::Rc;

/// First words of the lines in a promise's block. Deeper lines before them continue the promise itself.
const BLOCK_STARTS: [&str; 12] = [
    "waiting",
    "unless",
    "healthy",
    "phantom",
    "lost",
    "duplicate",
    "wrong",
    "out",
    "stuck",
    "blocked",
    "dead",
    "growth",
];

impl Parser {
    /// After `promise`.
    pub(super) fn promise<'t>(&mut self, cursor: &mut Cursor<'t>, line: &SourceLine<'t>) -> Parsed<PromiseSyntax> {
        let starts_block = |line: &SourceLine<'_>| BLOCK_STARTS.iter().any(|word| line.starts_with(word));
        let continued = line
            .children
            .iter()
            .position(starts_block)
            .unwrap_or(line.children.len());
        let (continuation, block) = line.children.split_at(continued); // a position within the list, or its length
        for child in continuation {
            cursor.extend(child.tokens.clone());
            cursor.extend(child.continuation().0);
        }
        let condition = written_condition(&Vec::from_iter((0..).map_while(|distance| cursor.peek_at(distance))));
        let kind = promise_kind(cursor)?;
        cursor.finish()?;
        let mut promise = PromiseSyntax {
            line: line.number,
            kind,
            condition,
            unless: Vec::new(),
            sentences: Vec::new(),
        };
        for child in block {
            self.check_indentation(child);
            let mut cursor = Cursor::new(child.tokens.clone());
            if child.broken | self.continues(&mut cursor, child) {
                continue;
            }
            let read = promise_line(&mut promise, &mut cursor).and_then(|()| cursor.finish());
            self.keep(read);
        }
        Ok(promise)
    }
}

/// See [`Promise::condition`](crate::model::program::Promise::condition).
fn written_condition(tokens: &[&Token<'_>]) -> Name {
    let behind =
        |tokens: &[&Token<'_>], word: &str| tokens.iter().position(|token| token.is_word(word)).map(|at| at + 1);
    let condition = match tokens {
        [first, equation @ ..] if first.is_word("value") => equation,
        _ => {
            let end = behind(tokens, "matching").map_or(tokens.len(), |next| next - 1);
            let set = &tokens[behind(&tokens[..end], "each").unwrap_or(0)..end];
            behind(set, "where").map_or(&[][..], |start| &set[start..])
        }
    };
    let mut text = String::new();
    for (index, token) in condition.iter().enumerate() {
        let before = index.checked_sub(1).map(|before| condition[before]);
        if before.is_some_and(|before| before.start + before.text.len() != token.start) {
            text.push(' ');
        }
        text.push_str(token.text);
    }
    text.into()
}

fn promise_kind(cursor: &mut Cursor<'_>) -> Parsed<PromiseKindSyntax> {
    if cursor.eat("value") {
        cursor.require_symbol("(")?;
        let select = sql::select(cursor)?;
        cursor.require_symbol(")")?;
        cursor.require_symbol("=")?;
        return Ok(PromiseKindSyntax::Value(select, expression(cursor)?));
    }
    if cursor.eat("no") {
        return set(cursor).map(PromiseKindSyntax::No);
    }
    let count = if cursor.eat("one") {
        EffectCount::One
    } else if cursor.eat("at most one") {
        EffectCount::AtMostOne
    } else if cursor.eat("at least one") {
        EffectCount::AtLeastOne
    } else if cursor.eat("at most") {
        let most = cursor.int()?;
        return set(cursor).map(|set| PromiseKindSyntax::AtMost(most, set));
    } else {
        return about_set(cursor);
    };
    let effect = set(cursor)?;
    cursor.require("for each")?;
    let cause = set(cursor)?;
    cursor.require("matching")?;
    Ok(PromiseKindSyntax::Each {
        count,
        effect,
        cause,
        matching: expression(cursor)?,
        waiting: Vec::new(),
    })
}

/// A promise that begins with its set.
fn about_set(cursor: &mut Cursor<'_>) -> Parsed<PromiseKindSyntax> {
    let set = set(cursor)?;
    match cursor.eat("agrees with") {
        true => agreement(set, cursor),
        false => in_order(set, cursor),
    }
}

fn agreement(effect: RowSetSyntax, cursor: &mut Cursor<'_>) -> Parsed<PromiseKindSyntax> {
    let cause = set(cursor)?;
    cursor.require("matching")?;
    let matching = expression(cursor)?;
    let comparing = cursor.eat("comparing").then(|| expression(cursor)).transpose()?;
    Ok(PromiseKindSyntax::Agree {
        effect,
        cause,
        matching,
        comparing,
    })
}

fn in_order(set: RowSetSyntax, cursor: &mut Cursor<'_>) -> Parsed<PromiseKindSyntax> {
    cursor.require("in order of")?;
    let of = expression(cursor)?;
    let per = if cursor.eat("per") {
        Some(expression(cursor)?)
    } else {
        None
    };
    Ok(PromiseKindSyntax::InOrder { set, of, per })
}

fn set(cursor: &mut Cursor<'_>) -> Parsed<RowSetSyntax> {
    let path = path(cursor)?;
    let filter = if cursor.eat("where") {
        Some(expression(cursor)?)
    } else {
        None
    };
    Ok(RowSetSyntax { path, filter })
}

/// A line in a promise's block.
fn promise_line(promise: &mut PromiseSyntax, cursor: &mut Cursor<'_>) -> Parsed<()> {
    if let PromiseKindSyntax::Each { waiting, .. } = &mut promise.kind
        && cursor.eat("waiting in")
    {
        waiting.push(set(cursor)?);
        return Ok(());
    }
    if cursor.eat("unless") {
        let place = cursor.last_span();
        promise.unless.push((place, set(cursor)?));
        return Ok(());
    }
    let kind = if cursor.eat("healthy") {
        None
    } else {
        Some(kind(cursor)?)
    };
    let language = cursor.name_as(TokenClass::LanguageCode)?;
    let text = cursor.quoted()?;
    let parts = parts(&text, cursor.last_span())?;
    promise.sentences.push(SentenceSyntax {
        kind,
        language: language.text,
        parts,
    });
    Ok(())
}

/// Splits a sentence at its `{expr}`s. `span` is that of the text with its quotes.
fn parts(text: &Rc<str>, span: Span) -> Parsed<Vec<SentencePartSyntax>> {
    let mut parts = Vec::new();
    let mut rest: &str = text;
    let mut column = span.column + 1;
    while let Some((before, inside)) = rest.split_once('{') {
        column += characters(before) + 1;
        if !before.is_empty() {
            parts.push(SentencePartSyntax::Text(before.into()));
        }
        let Some((inside, after)) = inside.split_once('}') else {
            return Err(Box::new(Diagnostic::new(span, Problem::OpenText('{'))));
        };
        parts.push(SentencePartSyntax::Value(value(inside, span.line, column)?));
        column += characters(inside) + 1;
        rest = after;
    }
    if !rest.is_empty() {
        parts.push(SentencePartSyntax::Text(rest.into()));
    }
    Ok(parts)
}

fn characters(text: &str) -> u32 {
    u32::try_from(text.chars().count()).unwrap_or(u32::MAX)
}

/// The expression between braces.
fn value(inside: &str, line: u32, column: u32) -> Parsed<crate::language::ast::Expression> {
    let mut tokens: Vec<Token<'_>> = lexer::tokens(inside, line);
    for token in &mut tokens {
        token.span.column += column - 1;
    }
    if tokens.is_empty() {
        return Err(Cursor::new(Vec::new()).wanted(TokenClass::Expression)).map_err(|mut problem: Box<Diagnostic>| {
            (problem.line, problem.column) = (line, column);
            problem
        });
    }
    let mut cursor = Cursor::new(tokens);
    let value = expression(&mut cursor)?;
    cursor.finish()?;
    Ok(value)
}
