//! Texts in other quotes, times without a unit or with a space, decimals.

use super::{Correction, ErrorContext, is_adjacent, words, write};
use crate::base::value::{Duration, Millis};
use crate::language::diagnostics::{Mistake, Problem, TokenClass};
use crate::language::lexer::{self, Token, TokenKind};

/// Opening quotes of word processors and other languages, each with its closing one.
const QUOTES: [(char, char); 6] = [('“', '”'), ('„', '“'), ('‘', '’'), ('’', '’'), ('«', '»'), ('`', '`')];

pub fn rule(context: &ErrorContext<'_, '_>) -> Vec<Correction> {
    let advice = match &context.diagnostic.problem {
        Problem::OpenText(quote) => open_text(context, *quote),
        Problem::UnknownCharacter(found) => other_quotes(context, *found),
        Problem::UnknownUnit(_) => number(context),
        Problem::Expected { .. } => number(context)
            .or_else(|| double_quotes(context))
            .or_else(|| template(context)),
        _ => None,
    };
    advice.into_iter().collect()
}

/// A text without the quotes of any notation around it.
pub fn unquoted(text: &str) -> &str {
    let mut quotes = QUOTES
        .into_iter()
        .chain([('"', '"'), ('\'', '\''), ('”', '”'), ('»', '«')]);
    let inner = quotes.find_map(|(opening, closing)| text.strip_prefix(opening)?.strip_suffix(closing));
    inner.unwrap_or(text)
}

/// `500 ms` and `2 minutes`, wherever the parser noticed them.
pub fn spaced_time(context: &ErrorContext<'_, '_>) -> Vec<Correction> {
    let near = [context.previous(), context.found()].into_iter().flatten();
    let mut numbers = near.filter(|token| matches!(token.kind, TokenKind::Int(_)));
    let advice = numbers.find_map(|number| {
        let start = context.range(number).start;
        let before = context.source.slice(0..start);
        let written = WrittenNumber::read(context.source.slice(context.to_end(number)))?;
        let wanted = written.time(written.unit?).filter(|_| !before.ends_with('.'))?;
        let advice = context.instead(start..start + written.length, &wanted);
        let is_time = |fix| context.trial.is_accepted(context.source, context.line, fix);
        advice.fixes.iter().all(is_time).then_some(advice)
    });
    advice.into_iter().collect()
}

/// A quote is missing at the end, or one within the text is not doubled.
fn open_text(context: &ErrorContext<'_, '_>, quote: char) -> Option<Correction> {
    let (line, found) = (context.text_line()?, context.found()?);
    let end = line.start + line.text.trim_end().len();
    // `'it's'` is a text, a word and the beginning of another text.
    let text = context.at.checked_sub(2).and_then(|at| line.tokens.get(at));
    if let Some(text) = text.filter(|text| matches!(text.kind, TokenKind::Text(_) | TokenKind::Quoted(_))) {
        let range = context.range(text).start..context.range(found).start + 1;
        let inner = context.source.slice(range.start + 1..range.end - 1);
        let wanted = format!("{quote}{}{quote}", inner.replace(quote, &format!("{quote}{quote}")));
        return Some(context.guess_instead(range, &wanted));
    }
    // The text can end before a sign that belongs to the statement.
    let start = context.range(found).start;
    let rest = context.source.slice(start..end);
    let ends = [rest.find([')', ',']), Some(rest.len())];
    let closed = |end: usize| {
        let (text, after) = rest.split_at(end);
        write(start..start + rest.len(), format!("{text}{quote}{after}"))
    };
    let edits = ends.into_iter().flatten().map(closed);
    Some(Correction {
        is_guess: true,
        ..Correction::edit(edits)
    })
}

/// A number of other languages: `5 s`, `5 seconds`, `5sec`, `1.5s`, a time without a unit, `1.5`, `1_000`.
fn number(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let tokens = context.tokens();
    let is_number = |at: &usize| {
        let kind = tokens.get(*at).map(|token| &token.kind);
        matches!(kind, Some(TokenKind::Int(_) | TokenKind::NumberLike(_)))
    };
    let first = [context.at.checked_sub(1), Some(context.at)]
        .into_iter()
        .flatten()
        .find(is_number);
    let Some((first, token)) = first.and_then(|first| Some((first, tokens.get(first)?))) else {
        // `every minute`
        let unit = context.found().filter(|_| context.expects(TokenClass::Time))?;
        let wanted = format!("1{}", words::instead("unit", unit.text)?);
        return Some(context.instead(context.range(unit), &wanted));
    };
    let start = context.range(token).start;
    let text = context.source.slice(context.to_end(token));
    let written = WrittenNumber::read(text)?;
    let range = start..start + written.length;
    let is_time = context.expects(TokenClass::Time) || tokens.get(first.checked_sub(1)?)?.is_word("sleep");
    match written.unit {
        Some(unit) => Some(context.guess_instead(range, &written.time(unit)?)),
        None if is_time && !written.digits.contains('_') => Some(without_unit(written.time(unit_of(written.digits))?)),
        None if written.digits.contains('_') => Some(context.guess_instead(range, &written.digits.replace('_', ""))),
        None if written.decimals.is_empty() => None,
        None => {
            let is_whole = written.decimals.bytes().all(|digit| digit == b'0');
            let fix = is_whole.then(|| write(range, written.digits));
            Some(Correction::known(Mistake::WholeNumber, fix))
        }
    }
}

/// A time without a unit. It gets no edit: `500` can be seconds or milliseconds.
pub fn without_unit(example: String) -> Correction {
    Correction::known(Mistake::NoUnit(example), [])
}

/// The unit for the example of a time without one.
pub fn unit_of(digits: &str) -> &'static str {
    if digits.ends_with("00") { "ms" } else { "s" }
}

/// A number with its decimals and its unit, as people write them.
struct WrittenNumber<'t> {
    digits: &'t str,
    decimals: &'t str,
    /// As the language writes it.
    unit: Option<&'static str>,
    length: usize,
}

impl<'t> WrittenNumber<'t> {
    /// `None` for a word that begins with a digit.
    fn read(text: &'t str) -> Option<WrittenNumber<'t>> {
        let split =
            |text: &'t str, belongs: fn(char) -> bool| text.split_at(text.find(|c| !belongs(c)).unwrap_or(text.len()));
        let (digits, rest) = split(text, |c| c.is_ascii_digit() || c == '_');
        let (decimals, rest) = match rest
            .strip_prefix('.')
            .filter(|rest| rest.starts_with(|c: char| c.is_ascii_digit()))
        {
            Some(rest) => split(rest, |c| c.is_ascii_digit()),
            None => ("", rest),
        };
        let end = text.len() - rest.len();
        let (unit, _) = split(rest.trim_start(), char::is_alphabetic);
        let known = words::instead("unit", unit);
        if known.is_none() && rest.starts_with(char::is_alphabetic) {
            return None;
        }
        let length = match known {
            Some(_) => text.len() - rest.trim_start().len() + unit.len(),
            None => end,
        };
        Some(WrittenNumber {
            digits,
            decimals,
            unit: known,
            length,
        })
    }

    /// The time with this unit; `1500ms` for `1.5s`. `None` for a part of a millisecond.
    fn time(&self, unit: &str) -> Option<String> {
        if self.decimals.is_empty() {
            return Some(format!("{}{unit}", self.digits));
        }
        let TokenKind::Time(unit) = lexer::tokens(&format!("1{unit}"), 1).first()?.kind else {
            return None;
        };
        let scale = Millis::checked_pow(10, self.decimals.len().try_into().ok()?)?;
        let count: Millis = [self.digits, self.decimals].concat().parse().ok()?;
        let scaled = count.checked_mul(unit)?;
        (scaled % scale == 0).then(|| Duration(scaled / scale).to_string())
    }
}

/// A text in double quotes, where those are for names or sentences, and the other way round.
fn double_quotes(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let found = context.found()?;
    let range = context.range(found);
    match &found.kind {
        TokenKind::Quoted(text) if context.expects(TokenClass::Name) && !context.expects(TokenClass::Expression) => {
            let name = text.to_string();
            Some(Correction::known(
                Mistake::QuotedName(name.clone()),
                [write(range, name)],
            ))
        }
        TokenKind::Quoted(text) => {
            let wanted = format!("'{}'", text.replace('\'', "''"));
            let wants_text = [TokenClass::Expression, TokenClass::Text, TokenClass::Literal];
            let advice = Correction::known(Mistake::SingleQuotes(wanted.clone()), [write(range, wanted)]);
            wants_text.iter().any(|class| context.expects(*class)).then_some(advice)
        }
        TokenKind::Text(text) if context.expects(TokenClass::Quoted) => {
            let wanted = format!("\"{text}\"");
            Some(Correction::known(
                Mistake::DoubleQuotes(wanted.clone()),
                [write(range, wanted)],
            ))
        }
        _ => None,
    }
}

/// Quotes from a word processor, backticks, and invisible characters.
fn other_quotes(context: &ErrorContext<'_, '_>, found: char) -> Option<Correction> {
    let start = context.place().start;
    let replaced = match found {
        '\u{a0}' | '\u{202f}' | '\u{2009}' | '\u{200b}' | '\u{feff}' => Some(" "),
        '–' | '−' | '—' => Some("-"),
        _ => None,
    };
    if let Some(wanted) = replaced {
        let range = start..start + found.len_utf8();
        let (found, wanted) = (found.escape_debug().to_string(), wanted.to_owned());
        let fix = write(range, wanted.clone());
        return Some(Correction::known(Mistake::Instead { found, wanted }, [fix]));
    }
    let (_, closing) = QUOTES.iter().find(|(opening, _)| *opening == found)?;
    let line = context.text_line()?;
    let rest = context
        .source
        .slice(start + found.len_utf8()..line.start + line.text.len());
    let inner = rest.get(..rest.find(*closing)?)?;
    let range = start..start + found.len_utf8() + inner.len() + closing.len_utf8();
    if found == '`' && inner.contains("${") {
        return Some(Correction::known(Mistake::Join, [write(range, joined(inner))]));
    }
    if found == '`' {
        // MySQL quotes all names of a line so.
        let whole = start..start + 2 + rest.rfind('`')?;
        let unquoted = context.source.slice(whole.clone()).replace('`', "");
        let fixes = [write(whole, unquoted), write(range, inner)];
        return Some(Correction::known(Mistake::QuotedName(inner.to_owned()), fixes));
    }
    let single = format!("'{inner}'");
    let advice = Correction::guess(Mistake::SingleQuotes(single.clone()), [write(range.clone(), single)]);
    if advice.fixes.iter().any(|fix| context.is_clean(fix)) {
        return Some(advice);
    }
    let double = format!("\"{inner}\"");
    Some(Correction::guess(
        Mistake::DoubleQuotes(double.clone()),
        [write(range, double)],
    ))
}

/// `f'order {id}'`.
fn template(context: &ErrorContext<'_, '_>) -> Option<Correction> {
    let (prefix, found) = (context.previous()?, context.found()?);
    let (TokenKind::Text(text) | TokenKind::Quoted(text)) = &found.kind else {
        return None;
    };
    let is_prefix = |prefix: &Token<'_>| prefix.text.len() == 1 && is_adjacent(prefix, found);
    let fix = write(context.range_to(prefix, found), joined(text));
    is_prefix(prefix).then(|| Correction::guess(Mistake::Join, [fix]))
}

/// A text with variables, as in `order ${id}` or `order {id}`, as an expression.
fn joined(template: &str) -> String {
    let mut parts = Vec::new();
    let mut rest = template;
    while let Some((text, after)) = rest.split_once('{')
        && let Some((value, after)) = after.split_once('}')
    {
        let text = text.strip_suffix('$').unwrap_or(text);
        parts.extend((!text.is_empty()).then(|| format!("'{text}'")));
        parts.push(value.trim().to_owned());
        rest = after;
    }
    parts.extend((!rest.is_empty()).then(|| format!("'{rest}'")));
    parts.join(" || ")
}
