//! The number of instances in other words: `instances 2`, `replicas: 2` or `2 instances`, in the line of a service or below it.

use super::{Correction, ErrorContext, FixAction, among, is_one_of, replace};
use crate::language::diagnostics::Mistake;
use crate::language::lexer::{Token, TokenKind};

const WORDS: &str = "instances instance replicas";

pub fn rule(context: &ErrorContext<'_, '_>) -> Vec<Correction> {
    Vec::from_iter(advice(context))
}

/// Returns the number and the last token of such words at the error.
fn count<'c, 't>(context: &ErrorContext<'c, 't>) -> Option<(i64, &'c Token<'t>)> {
    let rest = context.tokens().get(context.at..)?;
    let mut words = rest.iter().filter(|token| !among(token.text, ": ="));
    let (first, last) = (words.next()?, words.next()?);
    match (&first.kind, &last.kind) {
        (_, TokenKind::Int(count)) if is_one_of(first, WORDS) => Some((*count, last)),
        (TokenKind::Int(count), _) if is_one_of(last, WORDS) => Some((*count, last)),
        _ => None,
    }
}

fn advice(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let (source, (count, last)) = (context.source, count(context)?);
    let header = match context.at {
        0 => source.parent(context.line)?,
        _ => context.line,
    };
    let header = source.lines.get(header).filter(|line| line.starts_with("service"))?;
    let name = header.tokens.get(1)?;
    let (words, name_end) = (context.range_to(context.found()?, last), header.range(name).end);
    let between = source.slice(name_end..words.start).trim_end();
    let wanted = format!("service {} x{count}", name.text);
    let mistake = Mistake::Instead {
        found: source.slice(words.clone()).to_owned(),
        wanted: wanted.clone(),
    };
    let fix = replace(
        name_end..words.end,
        format!(" x{count}{between}"),
        FixAction::Write(wanted),
    );
    (name_end < words.start).then(|| Correction::known(mistake, [fix]))
}
