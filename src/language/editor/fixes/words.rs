//! Words of other languages: `words.txt` has what to write instead.

use super::places::LinePlace;
use super::{Correction, ErrorContext, FixAction, is_name, replace};
use crate::language::diagnostics::{Fix, Mistake};
use crate::language::lexer::{Token, TokenKind};

static WORDS: &str = include_str!("words.txt");

/// Sections of the file for words within a line, each with a word that the parser expects only there.
const SECTIONS: [(&str, &str); 5] = [
    ("lease", "rule"),
    ("deadlock", "error"),
    ("phantom", "finding"),
    ("timestamptz", "type"),
    ("null", "value"),
];

/// Replacement for a word, as the file has it. `found` can be two words joined with `_`.
pub fn instead(section: &str, found: &str) -> Option<&'static str> {
    replacements(section, found).next()
}

/// True if the section has `wanted` as one of the replacements of a word.
pub fn stands_for(section: &str, found: &str, wanted: &str) -> bool {
    replacements(section, found).any(|known| known == wanted)
}

fn replacements(section: &str, found: &str) -> impl Iterator<Item = &'static str> {
    let found = found.to_ascii_lowercase();
    let mut sections = WORDS.split("\n[").filter_map(|part| part.split_once("]\n"));
    let (_, entries) = sections.find(|(name, _)| *name == section).unwrap_or_default();
    let entries = entries.lines().filter_map(|line| line.split_once(": "));
    entries.filter_map(move |(wanted, words)| super::among(&found, words).then_some(wanted))
}

/// A line that begins with a word of another language, wherever the parser noticed it: `catch (e)` looks like the call of a handler.
pub fn first_word(context: &ErrorContext<'_, '_>) -> Vec<Correction> {
    let source = context.source;
    let lines = [context.line, source.statement(context.line)];
    let advice = lines.into_iter().find_map(|line| {
        let tokens = &source.lines.get(line)?.tokens;
        let place = LinePlace::of(source, line)?;
        let first = tokens.first().filter(|first| is_name(first))?;
        // Variables, handlers and steps can have any name.
        let is_own = match tokens.get(1).map(|second| second.text) {
            Some("=" | ".") => true,
            Some("(") => context.service_with(first.text).is_some(),
            Some(":") => place == LinePlace::Trigger && tokens.len() > 2,
            _ => false,
        };
        let advice = advice(&context.at_token(line, 0), place.section()).filter(|_| !is_own)?;
        Some(advice.at(first.span))
    });
    advice.into_iter().collect()
}

/// A word of another language within a line.
pub fn rule(context: &ErrorContext<'_, '_>) -> Vec<Correction> {
    let section = SECTIONS.iter().find(|(word, _)| context.expects_word(word));
    let advice = section.and_then(|(_, section)| advice(context, section));
    advice.into_iter().collect()
}

/// Entry of the section for the next word, or the next two.
pub fn advice(context: &ErrorContext<'_, '_>, section: &str) -> Option<Correction> {
    let found = context.found().filter(|found| is_name(found))?;
    let pair = context.ahead(1).filter(|next| is_name(next));
    let pair = pair.and_then(|next| Some((instead(section, &format!("{}_{}", found.text, next.text))?, next)));
    let (wanted, last) = match pair {
        Some(pair) => pair,
        None => (instead(section, found.text)?, found),
    };
    let range = context.range_to(found, last);
    let next = context.tokens().iter().find(|token| token.start >= last.end());
    let is_declared = |word: &str| {
        let mut lines = context.source.lines.iter().filter(|line| line.starts_with(word));
        lines.any(|line| {
            line.tokens
                .get(1)
                .zip(next)
                .is_some_and(|(own, next)| own.text == next.text)
        })
    };
    let wanted = match wanted {
        "publish" if is_declared("outside") => "call",
        "call" if is_declared("queue") || is_declared("topic") => "publish",
        // `on POST /signup`
        "receive" if context.tokens().iter().any(|token| token.is_symbol("/")) => {
            let name = context
                .tokens()
                .iter()
                .rfind(|token| is_name(token))
                .map_or("", |name| name.text);
            return Some(Correction::known(Mistake::Form(format!("handle {name}()")), []));
        }
        other => other,
    };
    if let Some(mistake) = wanted.strip_prefix('!') {
        return Some(without_equivalent(context, found, mistake));
    }
    if wanted == "-" {
        return Some(left_out(context, found, last));
    }
    if let Some(wanted) = wanted.strip_suffix(" …") {
        return Some(context.instead(context.to_end(found), wanted));
    }
    if wanted.contains("{}") || wanted.contains("{+1}") {
        return with_next_word(context, found, last, wanted);
    }
    let closing = context
        .tokens()
        .iter()
        .find(|token| token.is_symbol(")") && token.start > found.start);
    let is_call = wanted.ends_with(')') && context.ahead(1).is_some_and(|open| open.is_symbol("("));
    let range = match closing.filter(|_| is_call) {
        Some(closing) => context.range_to(found, closing),
        None => range,
    };
    Some(context.instead(range, wanted))
}

/// A replacement that takes in the word after `last`.
fn with_next_word(
    context: &ErrorContext<'_, '_>,
    first: &Token<'_>,
    last: &Token<'_>,
    wanted: &str,
) -> Option<Correction> {
    let mut after = context.tokens().iter().filter(|token| token.start >= last.end());
    let next = after.find(|token| !super::among(token.text, ": ="))?;
    let wanted = match next.kind {
        TokenKind::Int(count) => wanted.replace("{+1}", &count.saturating_add(1).to_string()),
        _ => wanted.replace("{}", next.text),
    };
    (!wanted.contains('{')).then(|| context.instead(context.range_to(first, next), &wanted))
}

/// Removes words with the space after them; the whole line if it has no others.
pub fn left_out(context: &ErrorContext<'_, '_>, first: &Token<'_>, last: &Token<'_>) -> Correction {
    let words = context.range_to(first, last);
    let next = context.tokens().iter().find(|token| token.start >= last.end());
    let line = context.text_line().filter(|_| context.at == 0 && next.is_none());
    let range = match (line, next) {
        // With the line break in front of it.
        (Some(line), _) => line.start.saturating_sub(1)..line.start + line.text.len(),
        (None, Some(next)) => words.start..context.range(next).start,
        (None, None) => context.source.slice(0..words.start).trim_end().len()..words.end,
    };
    let text = context.source.slice(words).to_owned();
    let fix = replace(range, "", FixAction::Remove(text.clone()));
    Correction::known(Mistake::LeaveOut(text), [fix])
}

fn without_equivalent(context: &ErrorContext<'_, '_>, found: &Token<'_>, mistake: &str) -> Correction {
    let mistake = match mistake {
        "catch" => return catch(context, found),
        "while" => return Correction::known(Mistake::While, while_loop(context, found)),
        "print" => Mistake::Print,
        "finally" => Mistake::Finally,
        "empty" => Mistake::Empty,
        _ => Mistake::Switch(found.text.to_owned()),
    };
    Correction::known(mistake, [])
}

/// `catch (e)` and `except timeout`. A class of errors that the language lacks gets no edit: `on error` would catch more.
fn catch(context: &ErrorContext<'_, '_>, found: &Token<'_>) -> Correction {
    let after = context.tokens().iter().skip(context.at + 1);
    let is_class = |word: &&Token<'_>| is_name(word) && instead("caught", word.text).is_none();
    let classes: Vec<&str> = after.filter(is_class).map(|word| word.text).collect();
    let class = match classes.as_slice() {
        [] => "error",
        [class] => instead("error", class).unwrap_or(class),
        _ => "",
    };
    let advice = context.instead(context.to_end(found), &format!("on {class}"));
    match super::among(
        class,
        "error duplicate serialization deadlock aborted refused unreachable timeout",
    ) {
        true => advice,
        false => Correction::known(Mistake::Form("on CLASS".to_owned()), []),
    }
}

/// `while x < 3` as a loop that ends when the condition is no longer true.
fn while_loop(context: &ErrorContext<'_, '_>, found: &Token<'_>) -> Option<Fix> {
    let condition = context.source.slice(context.to_end(context.ahead(1)?));
    let condition = condition.trim_end_matches([':', '{', ' ']);
    let block = context.source.next(context.line)?;
    let indentation = context.source.indentation(block);
    if indentation <= context.source.indentation(context.line) {
        return None;
    }
    let negated = if found.is_word("until") { "" } else { "not " };
    let text = format!("repeat\n{}if {negated}({condition}) break", " ".repeat(indentation));
    Some(replace(
        context.to_end(found),
        text,
        FixAction::Write("repeat".to_owned()),
    ))
}
