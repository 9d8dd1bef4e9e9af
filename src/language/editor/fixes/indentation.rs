//! Tabs, lines that are too deep or not deep enough, and `on` lines in the wrong column.

use super::places::{LinePlace, is_statement, shown};
use super::{Correction, ErrorContext, LinedText, is_one_of, replace};
use crate::base::sorting::SharedSort;
use crate::language::diagnostics::{Fix, FixAction, Mistake, NameKind, Problem, TokenClass};
use std::ops::Range;

const ERROR_CLASSES: &str = "duplicate serialization deadlock aborted refused unreachable timeout error errors";

/// Lines that can be missing an indentation, for one block.
const BLOCK_LINES_MAX: usize = 12;

pub fn rule(context: &ErrorContext<'_, '_>) -> Vec<Correction> {
    match &context.diagnostic.problem {
        Problem::Tab => vec![Correction::edit(without_tabs(context.source))],
        Problem::Indentation | Problem::StrayOn | Problem::StrayElse => vec![Correction::edit(other_columns(context))],
        Problem::Expected { .. } if context.expects(TokenClass::DeeperLine) && context.found().is_none() => {
            vec![no_block(context)]
        }
        Problem::Expected { .. }
        | Problem::Unknown {
            thing: NameKind::Database,
            ..
        } => deep_on(context).into_iter().chain(too_deep(context)).collect(),
        _ => Vec::new(),
    }
}

/// Replaces the tabs of the whole text, so that one edit is enough.
fn without_tabs(source: &LinedText<'_>) -> Option<Fix> {
    let indentation = |line: &str| line.len() - line.trim_start_matches(' ').len();
    let widths = source.text.lines().map(indentation).filter(|width| *width > 0);
    let width = widths.min().unwrap_or(2);
    let has_tab = |line: &&super::TextLine<'_>| line.text.contains('\t');
    let first = source.lines.iter().find(has_tab)?;
    let last = source.lines.iter().rfind(has_tab)?;
    let range = first.start..last.start + last.text.len();
    let spaces = source.slice(range.clone()).replace('\t', &" ".repeat(width));
    Some(replace(range, spaces, FixAction::ReplaceTabs))
}

/// Moves the line to the columns of the lines above it, the nearest one first.
fn other_columns(context: &ErrorContext<'_, '_>) -> Vec<Fix> {
    let own = context.source.indentation(context.line);
    let mut columns: Vec<usize> = Vec::new();
    let above = context.source.lines.get(..context.line).unwrap_or_default();
    for line in above.iter().rev().filter(|line| !line.is_blank()) {
        if columns.last().is_none_or(|last| line.indentation() < *last) {
            columns.push(line.indentation());
        }
        if line.indentation() == 0 {
            break;
        }
    }
    columns.retain(|column| *column != own);
    columns.sort_shared_by_key(|column| column.abs_diff(own));
    let block = context.source.block(context.line);
    let fixes = columns
        .into_iter()
        .map(|column| context.source.move_to(block.clone(), column));
    fixes.collect()
}

/// A line with an empty block, although lines in its own column may belong to it.
fn no_block(context: &ErrorContext<'_, '_>) -> Correction {
    let source = context.source;
    let header = source.statement(context.line);
    let own = source.indentation(header);
    let mut ends = Vec::new();
    let mut next = context.line + 1;
    while let Some(line) = source
        .lines
        .get(next)
        .filter(|line| !line.is_blank() && line.indentation() == own)
        && ends.len() < BLOCK_LINES_MAX
        && !line.starts_with("on")
        && !line.starts_with("else")
    {
        next = source.block(next).end;
        ends.push(next);
    }
    // The block of a condition is mostly one statement, that of a loop or a service everything that follows.
    let line = source.lines.get(header);
    let first = line.and_then(|line| line.tokens.first());
    if !first.is_some_and(|first| is_one_of(first, "if else on")) {
        ends.reverse();
    }
    let deeper = |end: usize| {
        let lines = context.line + 1..end;
        let text = source.moved(&lines, own + 2);
        replace(source.range(&lines), text, FixAction::Indent)
    };
    let name = line.map_or_else(String::new, |line| shown(line.code()));
    Correction::known(Mistake::NoBlock(name), ends.into_iter().map(deeper))
}

/// An `on` line that is deeper than its statement and was read as a part of it.
fn deep_on(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let source = context.source;
    let catches = |line: &usize| {
        let tokens = source.lines.get(*line).map(|line| line.tokens.as_slice());
        matches!(tokens, Some([on, class, ..]) if on.is_word("on") && is_one_of(class, ERROR_CLASSES))
    };
    let on = std::iter::once(context.line)
        .chain(source.parents(context.line))
        .find(catches)?;
    let statement = source.parent(on)?;
    let span = source.lines.get(on)?.tokens.first()?.span;
    let fix = source.move_to(source.block(on), source.indentation(statement));
    Some(Correction::guess(Mistake::DeepOn, [fix]).at(span))
}

/// A statement that continues the line above it, because it is deeper.
fn too_deep(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let source = context.source;
    if LinePlace::of(source, context.line).is_some() || !is_statement(source, context.line) {
        return None;
    }
    let above = source.parent(context.line)?;
    let column = source.indentation(above);
    let span = source.lines.get(context.line)?.tokens.first()?.span;
    let mistake = Mistake::TooDeep {
        above: shown(source.lines.get(above)?.code()),
        column: column + 1,
    };
    let fix = source.move_to(continued_lines(source, context.line), column);
    Some(Correction::guess(mistake, [fix]).at(span))
}

/// The line with its block and the lines below it in the same column, which are too deep as well.
fn continued_lines(source: &LinedText<'_>, line: usize) -> Range<usize> {
    let own = source.indentation(line);
    let mut end = source.block(line).end;
    while source
        .lines
        .get(end)
        .is_some_and(|next| !next.is_blank() && next.indentation() == own)
    {
        end = source.block(end).end;
    }
    line..end
}
