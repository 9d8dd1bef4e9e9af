//! Functions, procedures and triggers of a pasted script. Their bodies are in another language, so each is skipped as one error.

use super::flat::{FlatLine, is_among};
use crate::language::diagnostics::{DO_BLOCK, Diagnostic, Fix, FixAction, Mistake, NOTIFYING_TRIGGER, Problem};
use crate::language::lexer::Token;
use std::collections::BTreeSet;
use std::iter::Peekable;

/// First words of the lines that can follow a routine without a semicolon.
const NEXT: &str = "create alter table insert drop comment grant database broker outside service promise";

struct Routine<'t> {
    error: Diagnostic,
    tokens: Vec<Token<'t>>,
}

/// Removes the routines from the lines of a text, and reports them. Also returns the tokens of those that may declare something.
pub(super) fn without<'t>(
    text: &str,
    lines: Vec<FlatLine<'t>>,
    diagnostics: &mut Vec<Diagnostic>,
) -> (Vec<FlatLine<'t>>, Vec<Token<'t>>) {
    let (mut kept, mut routines) = (Vec::new(), Vec::new());
    let mut lines = lines.into_iter().peekable();
    while let Some(first) = lines.next() {
        match error(&first, lines.peek()) {
            Some(error) => routines.push(Routine {
                error,
                tokens: take_routine(first, &mut lines),
            }),
            None => kept.push(first),
        }
    }

    let declaring = routines.iter().filter(|routine| routine.may_declare());
    let skipped = declaring.flat_map(|routine| routine.tokens.clone()).collect();
    diagnostics.extend(errors(text, routines));
    (kept, skipped)
}

/// Takes the further lines of the routine that begins in this one, and returns all its tokens.
fn take_routine<'t>(
    mut line: FlatLine<'t>,
    lines: &mut Peekable<impl Iterator<Item = FlatLine<'t>>>,
) -> Vec<Token<'t>> {
    let (indentation, mut open_quote, mut tokens) = (line.indentation, None, Vec::new());
    loop {
        open_quote = quote_after(line.text, open_quote);
        let belongs_to_it = |next: &FlatLine<'_>| match open_quote {
            Some(_) => next.indentation > 0 || !next.begins("service promise"),
            None if line.ends_with(";") => false,
            None => {
                next.indentation > indentation || !next.begins(NEXT) || line.ends_with("after before or of new old")
            }
        };
        let next = lines.next_if(belongs_to_it);
        tokens.extend(line.tokens);
        match next {
            Some(next) => line = next,
            None => return tokens,
        }
    }
}

/// A function and the triggers that execute it are one error.
fn errors(text: &str, routines: Vec<Routine<'_>>) -> Vec<Diagnostic> {
    let notifiers = Vec::from_iter(
        routines
            .iter()
            .filter(|routine| routine.only_notifies())
            .filter_map(Routine::function),
    );
    let (notifying, others): (Vec<_>, Vec<_>) = routines
        .into_iter()
        .partition(|routine| routine.function().is_some_and(|name| notifiers.contains(&name)));

    let (mut errors, mut reported) = (Vec::from_iter(removal(text, &notifying)), BTreeSet::new());
    for routine in others {
        if routine.function().is_none_or(|name| reported.insert(name)) {
            errors.push(routine.error);
        }
    }
    errors
}

impl Routine<'_> {
    fn is_do_block(&self) -> bool {
        self.tokens[0].is_word("do")
    }

    fn may_declare(&self) -> bool {
        self.is_do_block() || self.tokens.iter().skip(1).any(|token| is_among(token, "create alter"))
    }

    /// The function that it declares or, as a trigger, executes.
    fn function(&self) -> Option<String> {
        if self.is_do_block() {
            return None;
        }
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

fn error(line: &FlatLine<'_>, next: Option<&FlatLine<'_>>) -> Option<Diagnostic> {
    let mut words = line
        .tokens
        .iter()
        .skip(1)
        .chain(next.into_iter().flat_map(|next| &next.tokens));
    let object = words.find(|word| !is_among(word, "or replace constraint event"))?;
    let (span, construct) = if line.begins("create") && is_among(object, "trigger function procedure") {
        let place = if object.span.line == line.number {
            object
        } else {
            &line.tokens[0]
        };
        (place.span, format!("create {}", object.text.to_ascii_lowercase()))
    } else if line.begins("do") && (object.text == "$" || object.is_word("language")) {
        (line.tokens[0].span, DO_BLOCK.to_owned())
    } else {
        return None;
    };
    Some(Diagnostic::new(span, Problem::Mistake(Mistake::Routine(construct))))
}

/// Returns the tag of the `$$` or `$body$` that is open behind a line. Quotes with other tags can stand inside it.
pub(super) fn quote_after<'t>(mut text: &'t str, mut open: Option<&'t str>) -> Option<&'t str> {
    while let Some((_, rest)) = text.split_once('$') {
        text = rest;
        let Some((tag, after)) = rest.split_once('$') else {
            break;
        };
        let is_tag = tag.chars().all(|letter| letter.is_alphanumeric() || letter == '_');
        if is_tag && open.is_none_or(|open| open == tag) {
            (text, open) = (after, open.xor(Some(tag)));
        }
    }
    open
}
