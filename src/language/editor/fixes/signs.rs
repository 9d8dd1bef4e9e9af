//! Operators, comments, brackets and punctuation of other languages.

use super::{Correction, ErrorContext, FixAction, is_adjacent, is_name, replace, words, write};
use crate::language::diagnostics::{Mistake, Problem};
use crate::language::lexer::{Token, TokenKind};
use std::ops::Range;

const SIGNS: &str = "=!&|<>:~+-*/";

pub fn rule(context: &ErrorContext<'_, '_>) -> Vec<Correction> {
    if !matches!(
        context.diagnostic.problem,
        Problem::Expected { .. } | Problem::UnknownCharacter(_)
    ) {
        return Vec::new();
    }
    let rules = [
        comment,
        psql_condition,
        psql_quit,
        compound_assignment,
        field_assignment,
        operator,
        or_sign,
        parameter,
        colon,
        semicolon,
        brace,
        bracket,
        conditional,
        division,
    ];
    rules.iter().find_map(|rule| rule(context)).into_iter().collect()
}

/// An `\if` of psql is in the text only if its condition is a variable.
fn psql_condition(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let command = context
        .ahead(1)
        .filter(|word| word.is_word("if") || word.is_word("elif"))?;
    let mistake = Mistake::NoSqlFor {
        construct: format!("\\{} :VARIABLE", command.text),
        wanted: format!("\\{} true", command.text),
    };
    (context.found()?.text == "\\").then(|| Correction::known(mistake, []))
}

/// A `\q` of psql is in the text only if statements follow it.
fn psql_quit(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let command = context
        .ahead(1)
        .filter(|word| word.is_word("q") || word.is_word("quit"))?;
    let mistake = Mistake::NoSqlFor {
        construct: format!("\\{}", command.text),
        wanted: "\\if false … \\endif".to_owned(),
    };
    (context.found()?.text == "\\").then(|| Correction::known(mistake, []))
}

/// `// …` and `# …`.
fn comment(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let (found, next) = (context.found()?, context.ahead(1));
    let start = context.range(found).start;
    let length = match found.text {
        "/" if next.is_some_and(|next| next.is_symbol("/") && is_adjacent(found, next)) => 2,
        "#" if context.at == 0 || next.is_none_or(|next| !is_adjacent(found, next)) => 1,
        _ => return None,
    };
    Some(Correction::known(
        Mistake::Comment,
        [write(start..start + length, "--")],
    ))
}

/// `x += 1`, `x++` and `x := 1`, also after `set`.
fn compound_assignment(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let tokens = context.tokens().get(context.at.saturating_sub(1)..)?;
    let at = tokens.windows(3).take(2).position(|three| {
        matches!(three, [name, sign, second] if is_name(name)
            && "+-*:".contains(sign.text)
            && is_adjacent(sign, second)
            && (second.is_symbol("=") || second.text == sign.text))
    })?;
    let (name, sign, second) = (tokens.get(at)?, tokens.get(at + 1)?, tokens.get(at + 2)?);
    let (last, value) = match tokens.get(at + 3).filter(|_| second.is_symbol("=")) {
        Some(value) => (value, value.text),
        None => (second, "1"),
    };
    // `x -= a + b` is not `x = x - a + b`.
    let (last, value) = match tokens
        .last()
        .filter(|_| "-*".contains(sign.text) && tokens.len() > at + 4)
    {
        Some(end) if context.at <= 2 => (end, format!("({})", context.source.slice(context.range_to(last, end)))),
        Some(_) if tokens.get(at + 4).is_some_and(|next| "+-".contains(next.text)) => return None,
        _ => (last, value.to_owned()),
    };
    let wanted = match sign.text {
        ":" => format!("{} = {value}", name.text),
        sign => format!("{0} = {0} {sign} {value}", name.text),
    };
    Some(context.instead(context.range_to(name, last), &wanted))
}

/// `row.id = 3`.
fn field_assignment(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let (name, [dot, field, equals]) = (context.found()?, context.tokens().get(context.at + 1..context.at + 4)?) else {
        return None;
    };
    let is_assignment = is_name(name) && dot.is_symbol(".") && is_name(field) && equals.is_symbol("=");
    (is_assignment && context.at == 0).then(|| Correction::known(Mistake::FieldAssigned, []))
}

/// The signs around the error that are written without a space between them.
fn joined_signs(context: &ErrorContext<'_, '_>) -> Option<Range<usize>> {
    let is_sign = |token: &Token<'_>| token.text.chars().all(|sign| SIGNS.contains(sign));
    context.found().filter(|found| is_sign(found))?;
    let tokens = context.tokens();
    let (first, last) = context.adjacent_run(is_sign);
    Some(context.range_to(tokens.get(first)?, tokens.get(last)?))
}

fn operator(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let range = joined_signs(context)?;
    let mut wanted = words::instead("sign", context.source.slice(range.clone()))?;
    if wanted == ">=" && !context.is_clean(&write(range.clone(), wanted)) {
        // `id => 1` for the field of a request.
        wanted = "=";
    }
    // `!rows` and `a&&b` need spaces around the word.
    let is_word = wanted.starts_with(char::is_alphabetic);
    let ends_apart = context.source.slice(0..range.start).ends_with([' ', '(']);
    let begins_apart = context
        .source
        .slice(range.end..context.source.text.len())
        .starts_with(' ');
    let space = |is_there: bool| if is_word && !is_there { " " } else { "" };
    Some(context.instead(range, &format!("{}{wanted}{}", space(ends_apart), space(begins_apart))))
}

/// `a > 0 || b > 0`, which joins the texts `0` and `b`.
fn or_sign(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let found = context.found()?;
    let compares = super::among(found.text, "= < > <= >= <> !=");
    let before = context.tokens().get(..context.at).filter(|_| compares)?;
    let sign = before.iter().rfind(|token| token.is_symbol("||"))?;
    Some(context.guess_instead(context.range(sign), "or").at(sign.span))
}

/// `${id}`, `{id}`, `#{id}`, `$id`, `%(id)s` for a variable.
fn parameter(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let first = context.found().filter(|found| "$#{%".contains(found.text))?;
    let rest = context.tokens().get(context.at..)?;
    let at = rest.iter().position(is_name).filter(|at| *at <= 2)?;
    let last = rest
        .get(at + 1)
        .filter(|last| last.is_symbol("}") || last.is_symbol(")"));
    let name = rest.get(at)?;
    let range = context.range_to(first, last.filter(|_| at > 0).unwrap_or(name));
    let in_sql = context.guess_instead(range.clone(), &format!(":{}", name.text));
    match in_sql.fixes.iter().any(|fix| context.is_clean(fix)) {
        true => Some(in_sql),
        false => Some(context.guess_instead(range, name.text)),
    }
}

/// `:` at the end of a line.
fn colon(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let source = context.source;
    let own = source.statement(context.line);
    // `try:` and its block were read as a step with a name.
    let lines = std::iter::once(own).chain(source.parents(context.line));
    let ends = lines.filter_map(|line| {
        let line = source.lines.get(line)?;
        Some((line, line.tokens.last().filter(|last| last.is_symbol(":"))?))
    });
    let is_error = |colon: &Token<'_>| colon.span == context.diagnostic.span();
    let (line, colon) = ends
        .into_iter()
        .find(|(line, colon)| is_error(colon) || line.tokens.len() == 2)?;
    let fix = replace(line.range(colon), "", FixAction::Remove(":".to_owned()));
    Some(Correction::known(Mistake::LeaveOut(":".to_owned()), [fix]).at(colon.span))
}

/// `;` between or after statements.
fn semicolon(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let found = context.found().filter(|found| found.is_symbol(";"))?;
    let Some(next) = context.ahead(1) else {
        let fix = replace(context.range(found), "", FixAction::Remove(";".to_owned()));
        return Some(Correction::known(Mistake::LeaveOut(";".to_owned()), [fix]));
    };
    let indentation = " ".repeat(context.text_line()?.indentation());
    let range = context.range(found).start..context.range(next).start;
    let fix = replace(range, format!("\n{indentation}"), FixAction::BeginLine);
    Some(Correction::known(Mistake::OneStatement, [fix]))
}

/// Braces around a block.
fn brace(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let is_brace = |found: &&Token<'_>| found.is_symbol("{") || found.is_symbol("}");
    let found = context
        .found()
        .filter(is_brace)
        .filter(|_| !context.expects_word("("))?;
    let line = context.text_line()?;
    let range = match context.previous() {
        _ if line.tokens.len() == 1 => line.start.saturating_sub(1)..line.start + line.text.len(),
        Some(previous) => context.range(previous).end..context.range(found).end,
        None => context.range(found).start..context.range(context.ahead(1)?).start,
    };
    let fix = replace(range, "", FixAction::Remove(found.text.to_owned()));
    Some(Correction::known(Mistake::Braces, [fix]))
}

/// `rows[0].id`, `m['id']` and `[1, 2]`.
fn bracket(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let tokens = context.tokens();
    let is_open = |at: &usize| tokens.get(*at).is_some_and(|token| token.is_symbol("["));
    let open = [context.at, context.at.wrapping_sub(1)].into_iter().find(is_open)?;
    let is_list = |list: &&Token<'_>| is_name(list) && tokens.get(open).is_some_and(|open| is_adjacent(list, open));
    let list = open.checked_sub(1).and_then(|at| tokens.get(at)).filter(is_list);
    let (Some(list), [index, closing, ..]) = (list, tokens.get(open + 1..)?) else {
        return Some(Correction::known(Mistake::List, []));
    };
    let wanted = match &index.kind {
        TokenKind::Text(field) | TokenKind::Quoted(field) => format!("{}.{field}", list.text),
        _ => list.text.to_owned(),
    };
    let advice = context.instead(context.range_to(list, closing), &wanted);
    let no_index = Mistake::Index(list.text.to_owned());
    closing.is_symbol("]").then_some(match index.kind {
        TokenKind::Text(_) | TokenKind::Quoted(_) => advice,
        TokenKind::Int(0) => Correction::known(no_index, advice.fixes),
        _ => Correction::known(no_index, []),
    })
}

/// `x = a ? b : c` and `x = b if a else c`.
fn conditional(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let found = context
        .found()
        .filter(|found| found.text == "?" || found.is_word("if"))?;
    let is_value = context.tokens().get(1).is_some_and(|equals| equals.is_symbol("=")) && found.start > 0;
    is_value.then(|| Correction::known(Mistake::Conditional, []))
}

/// Division outside SQL.
fn division(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let found = context.found().filter(|found| super::among(found.text, "/ % ^"))?;
    let follows_value = context.expects_word("or");
    follows_value.then(|| Correction::known(Mistake::Division(found.text.to_owned()), []))
}
