//! Finds the times for which a program waits. A run that needs an end and has no `until` must outlast them.

use crate::base::value::Millis;
use crate::language::interval;
use crate::language::lexer::{Token, TokenKind};
use crate::language::lines::SourceLine;
use crate::model::program::settings::Timers;

pub(super) fn of(lines: &[SourceLine<'_>]) -> Timers {
    let mut timers = Timers::default();
    let is_program = |line: &&SourceLine<'_>| {
        ["database", "broker", "outside", "service"]
            .iter()
            .any(|word| line.starts_with(word))
    };
    for section in lines.iter().filter(is_program) {
        let tokens = section.all_tokens();
        for at in 1..tokens.len() {
            // The other times of a broker are limits for which nobody waits.
            let counts = !section.starts_with("broker") || tokens[at - 1].is_word("lease");
            timers.seconds.extend(seconds_at(&tokens, at));
            if let Some(time) = time_at(&tokens, at).filter(|_| counts) {
                timers.add(time, tokens[at - 1].is_word("every"));
                if !tokens[at - 1].is_word("at") && !tokens[at - 1].is_word("from") {
                    timers.waits.push(time);
                }
                if !["at", "every", "from", "sleep", "takes", "after"]
                    .iter()
                    .any(|word| tokens[at - 1].is_word(word))
                    && time > 0
                {
                    timers.ages.push(time);
                }
            }
        }
    }
    timers
}

/// A number that follows `extract(epoch from …)` and a comparison.
fn seconds_at(tokens: &[Token<'_>], at: usize) -> Option<Millis> {
    let TokenKind::Int(seconds) = tokens[at].kind else {
        return None;
    };
    let is_compared = tokens[at - 1].text.contains(['<', '>', '=']);
    let mut clause = tokens[..at]
        .iter()
        .rev()
        .take_while(|token| !token.is_word("and") && token.span.line == tokens[at].span.line);
    (is_compared && clause.any(|token| token.is_word("epoch"))).then(|| seconds.saturating_mul(1_000))
}

/// `30s`, `'5 minutes'`, `90 * interval '1 second'` and `mins => 5`.
fn time_at(tokens: &[Token<'_>], at: usize) -> Option<Millis> {
    let number = |distance: usize| match tokens.get(at.checked_sub(distance)?)?.kind {
        TokenKind::Int(number) => Some(number),
        _ => None,
    };
    match &tokens[at].kind {
        TokenKind::Time(time) => Some(*time),
        TokenKind::Text(text) => {
            let factor = number(3).filter(|_| tokens[at - 2].is_symbol("*"));
            Some(interval::parse(text)?.saturating_mul(factor.unwrap_or(1)))
        }
        TokenKind::Int(count) if at > 2 && tokens[at - 1].is_symbol(">") && tokens[at - 2].is_symbol("=") => {
            interval::parse(&format!("{count} {}", tokens[at - 3].text))
        }
        _ => None,
    }
}
