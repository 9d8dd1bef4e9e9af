//! Misspelled names, colons of variables, and databases that a service does not use.

use super::types::received_name;
use super::{Correction, ErrorContext, FixAction, forms, insert, is_name, is_one_of, replace, words, write};
use crate::language::diagnostics::{Fix, Mistake, NameKind, Problem, TokenClass, surely_meant};
use crate::language::lexer::TokenKind;

/// Errors of the compiler.
pub fn rule(context: &ErrorContext<'_, '_>) -> Vec<Correction> {
    let place = context.place();
    let text = context.source.slice(place.clone());
    let fix = match &context.diagnostic.problem {
        Problem::Unknown { near: Some(near), .. } => Some(write(place, &**near)),
        Problem::Unknown { thing, .. } => return unknown(context, *thing, text).into_iter().collect(),
        Problem::Colon(_) => Some(write(place, text.trim_start_matches(':'))),
        Problem::NoColon(_) => Some(write(place, format!(":{}", text.trim_start_matches('@')))),
        // `mail.email`: the first set of a promise is its effect.
        Problem::NoRow(name) if context.ahead(1).is_some_and(|dot| dot.is_symbol(".")) => {
            let lines = context
                .source
                .lines
                .get(context.source.section(context.line))
                .unwrap_or_default();
            let tokens = lines.iter().flat_map(|line| &line.tokens);
            let mut effect = tokens.take_while(|token| !is_one_of(token, "each with"));
            let row = if effect.any(|token| *token.text == **name) {
                "effect"
            } else {
                "cause"
            };
            let fix = context.found().map(|found| write(context.range(found), row));
            return vec![Correction {
                is_guess: true,
                ..Correction::edit(fix)
            }];
        }
        Problem::NoRow(name) => {
            let fix = column_of_promise(context, name).map(|column| write(place, column));
            return vec![Correction {
                is_guess: true,
                ..Correction::edit(fix)
            }];
        }
        Problem::ReturnOutsideHandler | Problem::BreakOutsideLoop => {
            context.found().map(|found| write(context.to_end(found), "done"))
        }
        Problem::NoValue => without_variable(context),
        Problem::OnNone { service } => used_database(context, service, None),
        Problem::NotOn { service, database, .. } => used_database(context, service, Some(&**database)),
        _ => None,
    };
    vec![Correction::edit(fix)]
}

/// Errors of the parser about a name.
pub fn syntax_rule(context: &ErrorContext<'_, '_>) -> Vec<Correction> {
    let advice = match &context.diagnostic.problem {
        Problem::NotAStep => without_label(context).map(|fix| Correction::edit([fix])),
        Problem::Expected { .. } if context.expects(TokenClass::Name) => missing_message(context),
        _ => None,
    };
    advice.into_iter().collect()
}

/// Returns `effect.NAME` or `cause.NAME`, whichever compiles in place of the bare name.
fn column_of_promise(context: &ErrorContext<'_, '_>, name: &str) -> Option<String> {
    let mut rows = vec!["effect", "cause"];
    rows.retain(|row| context.is_clean(&write(context.place(), format!("{row}.{name}"))));
    // If both rows have the column, it is the row that the line does not name yet.
    if rows.len() > 1 {
        rows.retain(|row| !context.tokens().iter().any(|token| token.is_word(row)));
    }
    match rows[..] {
        [row] => Some(format!("{row}.{name}")),
        _ => None,
    }
}

/// A name without a similar one.
fn unknown(context: &ErrorContext<'_, '_>, thing: NameKind, text: &str) -> Option<Correction> {
    let place = context.place();
    let is_value = matches!(
        thing,
        NameKind::Variable | NameKind::Column | NameKind::Field | NameKind::Function | NameKind::Handler
    );
    let (found, previous) = (context.found()?, context.previous());
    if !is_value {
        return None;
    }
    // The first `=` of a line sets a variable.
    let is_compared = context.at > 2 && previous.is_some_and(|sign| super::among(sign.text, "= <> !="));
    if thing != NameKind::Column || is_compared {
        let advice = words::advice(context, "value").or_else(|| forms::loop_header(context));
        if advice.is_some() {
            return advice;
        }
    }
    let verb = context
        .tokens()
        .first()
        .filter(|verb| is_one_of(verb, "ack nack extend keep"));
    if let Some(message) = verb.and_then(|_| received_name(context)) {
        return Some(Correction::edit([write(place, message)]));
    }
    // `select id orders`: the table was read as another name of the column.
    let has = |word: &str| context.tokens().iter().any(|token| token.is_word(word));
    if let Some(table) = context
        .ahead(1)
        .filter(|table| is_name(table) && has("select") && !has("from"))
    {
        let mistake = Mistake::MissingBefore {
            missing: "from".to_owned(),
            before: table.text.to_owned(),
        };
        return Some(Correction::guess(
            mistake,
            [insert(context.range(table).start, "from ")],
        ));
    }
    let next = context.ahead(1).map_or("", |next| next.text);
    // `greet(name = 'x')`
    if next == "=" && previous.is_some_and(|previous| super::among(previous.text, "( ,")) && thing == NameKind::Variable
    {
        let value = context.ahead(2)?;
        let removed = context
            .source
            .slice(context.range_to(found, context.ahead(1)?))
            .to_owned();
        let range = place.start..context.range(value).start;
        let fix = replace(range, "", FixAction::Remove(removed.clone()));
        return Some(Correction::known(Mistake::LeaveOut(removed), [fix]));
    }
    if let Some(constant) = surely_meant(text, ["true", "false", "null"]).filter(|_| is_name(found)) {
        return Some(context.guess_instead(place, constant));
    }
    // `waiting in inbox where message_id = id`
    if is_compared && let Some(column) = column_of_promise(context, text) {
        return Some(context.guess_instead(place, &column));
    }
    // A text without quotes, or in double ones.
    let is_text = matches!(found.kind, TokenKind::Quoted(_)) || (is_compared && !super::among(next, ". ("));
    let wanted = format!("'{}'", text.trim_matches('"'));
    let fix = write(place, wanted.clone());
    is_text.then(|| Correction::guess(Mistake::SingleQuotes(wanted), [fix]))
}

/// `ack` without the name of the message, or with parentheses.
fn missing_message(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let verb = context
        .previous()
        .filter(|verb| is_one_of(verb, "ack nack extend keep"))?;
    let message = received_name(context)?;
    let wanted = format!("{} {message}", verb.text);
    match context.found().zip(context.ahead(1)) {
        Some((open, closing)) if open.is_symbol("(") => {
            Some(context.guess_instead(context.range_to(verb, closing), &wanted))
        }
        _ => {
            let fix = insert(context.range(verb).end, &format!(" {message}"));
            Some(Correction::guess(Mistake::MissingAtEnd(message.to_owned()), [fix]))
        }
    }
}

/// `x = commit`.
fn without_variable(context: &ErrorContext<'_, '_>) -> Option<Fix> {
    let name = context.at.checked_sub(2).and_then(|at| context.tokens().get(at))?;
    let equals = context.previous().filter(|sign| sign.is_symbol("="))?;
    let removed = context.source.slice(context.range_to(name, equals)).to_owned();
    let range = context.range(name).start..context.place().start;
    Some(replace(range, "", FixAction::Remove(removed)))
}

/// `mark: x = 1`, and `x: int = 1`.
fn without_label(context: &ErrorContext<'_, '_>) -> Option<Fix> {
    let mut after = context
        .tokens()
        .iter()
        .skip(context.at)
        .skip_while(|token| !token.is_symbol(":"));
    let (colon, next) = (after.next()?, after.next()?);
    let is_type = words::instead("type", next.text).is_some() || is_one_of(next, "int text boolean bool list");
    let (range, removed) = match after.next().filter(|sign| is_type && sign.is_symbol("=")) {
        Some(equals) => (
            context.range(colon).start..context.range(equals).start - 1,
            context.range_to(colon, next),
        ),
        None => {
            let start = context.place().start;
            (start..context.range(next).start, start..context.range(colon).end)
        }
    };
    let removed = context.source.slice(removed).to_owned();
    Some(replace(range, "", FixAction::Remove(removed)))
}

/// Adds `on DATABASE` to a service; without a name, the only database of the text.
fn used_database(context: &ErrorContext<'_, '_>, service: &str, database: Option<&str>) -> Option<Fix> {
    let source = context.source;
    let mut services = source.declarations("service").filter_map(|line| source.lines.get(line));
    let line = services.find(|line| line.tokens.get(1).is_some_and(|name| name.text == service))?;
    let name = match (database, context.program?.databases.as_slice()) {
        (Some(name), _) => name,
        (None, [only]) => &*only.name,
        _ => return None,
    };
    // In front of `from 1min`.
    let from = line.tokens.iter().position(|token| token.is_word("from"));
    let last = from
        .and_then(|from| line.tokens.get(from.checked_sub(1)?))
        .or(line.tokens.last())?;
    let before = match line.tokens.iter().any(|token| token.is_word("on")) {
        true => ",",
        false => " on",
    };
    let at = line.range(last).end;
    Some(replace(
        at..at,
        format!("{before} {name}"),
        FixAction::Insert(format!("on {name}")),
    ))
}
