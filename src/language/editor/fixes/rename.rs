//! Names that cannot stay: reserved words, and hyphens or dots where they mean something else. One edit renames all their uses.

use super::{Correction, ErrorContext, FixAction, LinedText, among, is_name, is_one_of, replace};
use crate::language::diagnostics::{Fix, Mistake, Problem};
use crate::language::lexer::Token;
use std::ops::Range;

/// Rounds in which the parser and the compiler show further uses. A line has one syntax error at a time.
const ROUNDS_MAX: usize = 8;

pub fn rule(context: &ErrorContext<'_, '_>) -> Vec<Correction> {
    let advice = match &context.diagnostic.problem {
        Problem::Reserved(name) => with_signs(context).or_else(|| reserved(context, name)),
        Problem::Expected { .. } | Problem::Unknown { .. } => with_signs(context),
        _ => None,
    };
    advice.into_iter().collect()
}

/// `table order-items`, `order-id = 1`, `service shop.api`.
fn with_signs(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let declares = context
        .tokens()
        .first()
        .is_some_and(|first| is_one_of(first, "database broker outside service"));
    let signs = if declares { "- ." } else { "-" };
    let (first, last) = context.adjacent_run(|token| is_name(token) || among(token.text, signs));
    let (start, end) = (context.tokens().get(first)?, context.tokens().get(last)?);
    let range = context.range_to(start, end);
    let old = context.source.slice(range.clone());
    let is_fault = context.text_line()?.indentation() == 0 && !declares && !context.tokens()[0].is_word("promise");
    if first == last || !is_name(start) || !is_name(end) || is_fault {
        return None;
    }
    let new = old.replace(['-', '.'], "_");
    let lines = context.source.lines.iter();
    let uses = lines.flat_map(|line| {
        let ends = |at: usize| line.tokens.iter().any(|token| token.end() == at);
        let is_use =
            move |token: &&Token<'_>| line.text[token.start..].starts_with(old) && ends(token.start + old.len());
        line.tokens
            .iter()
            .filter(is_use)
            .map(|token| line.range(token).start..line.range(token).start + old.len())
    });
    let fix = edit(
        context.source.text,
        &replaced(context.source.text, uses.collect(), &new),
        &new,
    );
    let mistake = Mistake::Instead {
        found: old.to_owned(),
        wanted: new,
    };
    Some(Correction::guess(mistake, [fix]).at(start.span.to(end.span)))
}

fn reserved(context: &ErrorContext<'_, '_>, name: &str) -> Option<Correction> {
    let is_table = context
        .previous()
        .is_some_and(|word| is_one_of(word, "table queue topic from into update join"));
    let new = match context.ahead(1) {
        _ if is_table => format!("{name}s"),
        Some(open) if open.is_symbol("(") => format!("do_{name}"),
        _ => format!("this_{name}"),
    };
    // A stray keyword is no name: renaming it would leave an unknown one.
    let mut text = context.source.text.to_owned();
    for _ in 0..ROUNDS_MAX {
        let (source, checked) = (LinedText::new(&text), context.trial.checked(&text)?);
        let uses = checked.diagnostics.iter().filter_map(|error| match &error.problem {
            Problem::Reserved(own) | Problem::Unknown { name: own, .. } if **own == *name => {
                let start = source.offset(error.line, error.column);
                Some(start..start + name.len()).filter(|range| source.slice(range.clone()) == name)
            }
            _ => None,
        });
        let mut uses = Vec::from_iter(uses);
        if uses.is_empty() {
            // Steps are named after their table or queue.
            let faults = source
                .lines
                .iter()
                .filter(|line| line.indentation() == 0 && !line.starts_with("scenario"));
            let steps = faults.flat_map(|line| {
                let is_step = |two: &&[Token<'_>]| is_table && two[0].is_symbol("-") && two[1].text == name;
                line.tokens.windows(2).filter(is_step).map(|two| line.range(&two[1]))
            });
            uses.extend(steps);
            let fix = edit(context.source.text, &replaced(&text, uses, &new), &new);
            return Some(Correction {
                is_guess: true,
                ..Correction::edit([fix])
            });
        }
        text = replaced(&text, uses, &new);
    }
    None
}

fn replaced(text: &str, mut ranges: Vec<Range<usize>>, new: &str) -> String {
    use crate::base::sorting::SharedSort;
    ranges.sort_shared_by_key(|range| range.start);
    ranges.dedup_by(|later, earlier| later.start < earlier.end);
    let mut text = text.to_owned();
    ranges
        .into_iter()
        .rev()
        .for_each(|range| text.replace_range(range, new));
    text
}

/// The edit from the first changed line to the last.
fn edit(before: &str, after: &str, new: &str) -> Fix {
    let pairs = Vec::from_iter(before.split_inclusive('\n').zip(after.split_inclusive('\n')));
    let length = |(same, _): &(&str, &str)| same.len();
    let start: usize = pairs.iter().take_while(|(old, new)| old == new).map(length).sum();
    let rest: usize = pairs.iter().rev().take_while(|(old, new)| old == new).map(length).sum();
    let rest = rest + usize::from(before[..before.len() - rest].ends_with('\n'));
    let text = after.get(start..after.len() - rest).unwrap_or_default();
    replace(
        start..(before.len() - rest).max(start),
        text,
        FixAction::Write(new.to_owned()),
    )
}
