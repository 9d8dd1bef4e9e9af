//! Makes one token of a name with hyphens or dots, such as `mail-worker` and `orders.created`.
//!
//! Only where no expression can stand, so `x-y` stays a subtraction. Fault lines have their own rule, in `fault`.

use super::flat::{FlatLine, is_among};
use crate::language::lexer::{Token, TokenKind};
use std::collections::BTreeSet;

#[derive(Clone, Copy, PartialEq)]
enum NamePlace {
    /// A database, broker, outside party, service or table of a named database: only hyphens.
    Party,
    /// A new name, with dots too.
    Declared,
    /// A queue or topic, with or without its broker.
    Queue,
    /// The set of a promise.
    Set,
}

/// The declared names.
#[derive(Default)]
struct KnownNames<'t> {
    databases: BTreeSet<&'t str>,
    brokers: BTreeSet<&'t str>,
    queues: BTreeSet<&'t str>,
}

/// `texts` has the text of each line.
pub(super) fn join<'t>(lines: &mut [FlatLine<'t>], texts: &[&'t str]) {
    let mut known = KnownNames::default();
    for line in lines.iter().filter(|line| line.tokens.len() > 1) {
        let name = spelling(&line.tokens[1..1 + run(&line.tokens[1..], "- .")], texts);
        known.databases.extend(line.begins("database").then_some(name));
        known.brokers.extend(line.begins("broker").then_some(name));
        known.queues.extend(line.begins("queue topic").then_some(name));
    }
    let mut section = "";
    for line in lines {
        if line.indentation == 0 {
            section = line.tokens[0].text;
        }
        let mut at = 1;
        while at + 2 < line.tokens.len() {
            if run(&line.tokens[at..], "- .") > 1
                && let Some(place) = known.place(line, at, section, texts)
            {
                known.join(&mut line.tokens, at, place, texts);
            }
            at += run(&line.tokens[at..], "- .");
        }
    }
}

impl<'t> KnownNames<'t> {
    fn place(&self, line: &FlatLine<'t>, at: usize, section: &str, texts: &[&'t str]) -> Option<NamePlace> {
        let follows = |words: &str| is_among(&line.tokens[at - 1], words);
        let is_in = |word: &str| section.eq_ignore_ascii_case(word);
        let is_header = line.indentation == 0 && line.begins("database broker outside service");
        let is_transaction = || {
            line.tokens[..at]
                .iter()
                .rev()
                .take(4)
                .any(|word| is_among(word, "begin commit rollback savepoint prepare"))
        };
        let is_database = || {
            self.databases
                .contains(spelling(&line.tokens[at..at + run(&line.tokens[at..], "-")], texts))
        };
        let is_count = matches!(line.tokens[at - 1].kind, TokenKind::Int(_));
        if is_in("promise") && (follows("promise one each no unless with") || is_count || at == 2 && follows("in"))
            || is_in("allow") && follows("in ,")
        {
            Some(NamePlace::Set)
        } else if is_in("broker") && at == 1 && follows("queue topic") || follows("group") && line.begins("receive") {
            Some(NamePlace::Declared)
        } else if follows("publish receive redrive dead to") || is_in("broker") && follows(",") {
            Some(NamePlace::Queue)
        } else {
            let is_party = is_header && (at == 1 || line.begins("service") && follows("on ,"))
                || follows("call client")
                || follows("on") && is_transaction()
                || follows("from into update join follow") && is_database();
            is_party.then_some(NamePlace::Party)
        }
    }

    fn join(&self, tokens: &mut Vec<Token<'t>>, at: usize, place: NamePlace, texts: &[&'t str]) {
        let whole = run(&tokens[at..], "- .");
        let first = run(&tokens[at..], "-");
        let name = |from: usize, to: usize| spelling(tokens.get(at + from..at + to).unwrap_or_default(), texts);
        let is_queue = |from, to| self.queues.contains(name(from, to));
        let has_broker = self.brokers.contains(name(0, first));
        // The tokens behind the owner, if the name has one.
        let behind_owner = match place {
            NamePlace::Declared => None,
            NamePlace::Queue
                if is_queue(0, whole) || !has_broker && !self.queues.is_empty() && !is_queue(first + 1, whole) =>
            {
                None
            }
            NamePlace::Queue => Some(whole),
            // `bus.placed.dead`
            NamePlace::Set if has_broker => (first + 2..=whole).rfind(|to| is_queue(first + 1, *to)).or(Some(whole)),
            NamePlace::Set => Some(first + 1 + run(tokens.get(at + first + 1..).unwrap_or_default(), "-")),
            NamePlace::Party => Some(0),
        };
        if let Some(end) = behind_owner.filter(|end| *end > first + 1 && whole > first) {
            merge(tokens, at + first + 1, at + end, texts);
        }
        merge(tokens, at, at + behind_owner.map_or(whole, |_| first), texts);
    }
}

/// The number of tokens in a name whose parts these signs join; at least 1.
fn run(tokens: &[Token<'_>], signs: &str) -> usize {
    let touch = |one: &Token<'_>, next: &Token<'_>| one.span.line == next.span.line && one.end() == next.start;
    let mut length = 1;
    while let Some([last, sign, part]) = tokens.get(length - 1..length + 2)
        && tokens[0].kind == TokenKind::Word
        && is_among(sign, signs)
        && part.is_name_part()
        && touch(last, sign)
        && touch(sign, part)
    {
        length += 2;
    }
    length
}

/// The text of tokens that touch each other.
fn spelling<'t>(tokens: &[Token<'t>], texts: &[&'t str]) -> &'t str {
    let ends = tokens.first().zip(tokens.last());
    let text = ends.and_then(|(first, last)| texts.get(first.span.line as usize - 1)?.get(first.start..last.end()));
    text.unwrap_or_default()
}

fn merge<'t>(tokens: &mut Vec<Token<'t>>, from: usize, to: usize, texts: &[&'t str]) {
    let (text, span) = (
        spelling(&tokens[from..to], texts),
        tokens[from].span.to(tokens[to - 1].span),
    );
    (tokens[from].text, tokens[from].span) = (text, span);
    tokens.drain(from + 1..to);
}
