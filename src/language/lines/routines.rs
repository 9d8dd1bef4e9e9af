//! Functions, procedures and triggers of a pasted script. Their bodies are in another language, so each is skipped as one error.

use super::flat::{FlatLine, is_among};
use crate::language::diagnostics::{Diagnostic, Mistake, Problem};

/// First words of the lines that can follow a routine without a semicolon.
const NEXT: &str = "create alter table insert drop comment grant database broker outside service promise";

/// Removes the routines, and reports them.
pub(super) fn without<'t>(lines: Vec<FlatLine<'t>>, diagnostics: &mut Vec<Diagnostic>) -> Vec<FlatLine<'t>> {
    let mut kept = Vec::new();
    let mut lines = lines.into_iter().peekable();
    while let Some(first) = lines.next() {
        let Some(error) = error(&first) else {
            kept.push(first);
            continue;
        };
        diagnostics.push(error);
        let (indentation, mut line, mut is_in_body) = (first.indentation, first, false);
        loop {
            is_in_body ^= dollar_quotes(line.text) % 2 == 1;
            let is_ended = !is_in_body && line.tokens.last().is_some_and(|last| last.is_symbol(";"));
            let is_own = |next: &FlatLine<'_>| match is_in_body {
                true => next.indentation > 0 || !next.begins("service promise"),
                false => !is_ended && (next.indentation > indentation || !next.begins(NEXT)),
            };
            match lines.next_if(is_own) {
                Some(next) => line = next,
                None => break,
            }
        }
    }
    kept
}

fn error(line: &FlatLine<'_>) -> Option<Diagnostic> {
    let mut words = line.tokens.iter().skip(1);
    let object = words.find(|word| !is_among(word, "or replace constraint"))?;
    let (span, construct) = match line.begins("create") && is_among(object, "trigger function procedure") {
        true => (object.span, format!("create {}", object.text.to_ascii_lowercase())),
        false if line.begins("do") && object.text == "$" => (line.tokens[0].span, "do $$ … $$".to_owned()),
        false => return None,
    };
    Some(Diagnostic::new(span, Problem::Mistake(Mistake::Routine(construct))))
}

/// Counts `$$` and `$body$`.
fn dollar_quotes(mut text: &str) -> usize {
    let mut count = 0;
    while let Some((_, rest)) = text.split_once('$') {
        text = rest;
        if let Some(after) = rest
            .trim_start_matches(|letter: char| letter.is_alphabetic() || letter == '_')
            .strip_prefix('$')
        {
            (text, count) = (after, count + 1);
        }
    }
    count
}
