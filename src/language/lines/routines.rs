//! Functions, procedures and triggers of a pasted script. Their bodies are in another language, so each is skipped as one error.

use super::flat::{FlatLine, is_among};
use crate::language::diagnostics::{Diagnostic, Fix, FixAction, Mistake, NOTIFYING_TRIGGER, Problem};
use crate::language::lexer::Token;

/// First words of the lines that can follow a routine without a semicolon.
const NEXT: &str = "create alter table insert drop comment grant database broker outside service promise";

struct Routine<'t> {
    error: Diagnostic,
    tokens: Vec<Token<'t>>,
}

/// Removes the routines from the lines of a text, and reports them.
pub(super) fn without<'t>(
    text: &str,
    lines: Vec<FlatLine<'t>>,
    diagnostics: &mut Vec<Diagnostic>,
) -> Vec<FlatLine<'t>> {
    let (mut kept, mut routines) = (Vec::new(), Vec::new());
    let mut lines = lines.into_iter().peekable();
    while let Some(first) = lines.next() {
        let Some(error) = error(&first) else {
            kept.push(first);
            continue;
        };
        let mut tokens = Vec::new();
        let (indentation, mut line, mut is_in_body) = (first.indentation, first, false);
        loop {
            tokens.extend(line.tokens.iter().cloned());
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
        routines.push(Routine { error, tokens });
    }

    let notifiers = Vec::from_iter(
        routines
            .iter()
            .filter(|routine| routine.only_notifies())
            .filter_map(Routine::function),
    );
    let (notifying, others): (Vec<_>, Vec<_>) = routines
        .into_iter()
        .partition(|routine| routine.function().is_some_and(|name| notifiers.contains(&name)));
    diagnostics.extend(
        others
            .into_iter()
            .map(|routine| routine.error)
            .chain(removal(text, &notifying)),
    );
    kept
}

impl Routine<'_> {
    /// The function that it declares or, as a trigger, executes.
    fn function(&self) -> Option<String> {
        let rest = self
            .tokens
            .iter()
            .skip_while(|token| !is_among(token, "function procedure"));
        Some(
            rest.take_while(|token| !token.is_symbol("("))
                .last()?
                .text
                .to_lowercase(),
        )
    }

    /// True for the function of a trigger that sends a notification, and changes nothing.
    fn only_notifies(&self) -> bool {
        let has = |words| self.tokens.iter().any(|token| is_among(token, words));
        let may_change = self.tokens.windows(2).any(|two| {
            let assigns_row = (two[0].is_symbol(";") || is_among(&two[0], "begin then else")) && two[1].is_word("new");
            assigns_row || two[0].is_word("perform") && !two[1].is_word("pg_notify")
        });
        has("trigger")
            && has("notify pg_notify")
            && !has("insert update delete merge call execute exception")
            && !may_change
    }

    fn has_line(&self, line: u32) -> bool {
        self.error.line <= line && self.tokens.last().is_some_and(|last| line <= last.span.line)
    }
}

/// One error for all these routines, with the correction that removes them.
fn removal(text: &str, routines: &[Routine<'_>]) -> Option<Diagnostic> {
    let first = &routines.first()?.error;
    let last_line = routines.last()?.tokens.last()?.span.line;

    let (mut range, mut between) = (0..0, String::new());
    for (number, line) in (1..=last_line).zip(text.split_inclusive('\n')) {
        range.end += line.len();
        if number < first.line {
            range.start = range.end;
        } else if !routines.iter().any(|routine| routine.has_line(number)) {
            between.push_str(line);
        }
    }

    let mut error = Diagnostic::new(
        first.span(),
        Problem::Mistake(Mistake::NoSqlClause(NOTIFYING_TRIGGER.to_owned())),
    );
    error.fix = Some(Box::new(Fix {
        action: FixAction::Remove(NOTIFYING_TRIGGER.to_owned()),
        range,
        text: between,
    }));
    Some(error)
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
