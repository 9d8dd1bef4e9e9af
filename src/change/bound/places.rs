//! Finds the places of a text where a number stands or can be added. Reads only the outline.

use super::NumberKind;
use crate::base::value::Duration;
use crate::language::outline::{Block, Outline, Splice, Word, WordKind, Words};
use crate::language::parse_interval;
use std::collections::BTreeMap;
use std::ops::{Range, RangeInclusive};

const QUEUE_RULES: [NumberKind; 4] = [
    NumberKind::Lease,
    NumberKind::Attempts,
    NumberKind::Expires,
    NumberKind::Dedupe,
];

/// Parts of the names of columns and variables that count attempts. Others do so if an error adds to them.
const COUNTERS: [&str; 5] = ["attempt", "tries", "retry", "deliveries", "failures"];

pub(super) struct NumberPlace {
    pub kind: NumberKind,
    pub subject: String,
    /// Index among the places of the same kind and subject.
    pub ordinal: usize,
    pub line: u32,
    pub lines: RangeInclusive<u32>,
    pub value: Option<i64>,
    /// Only for the rule of a queue.
    pub broker: Option<String>,
    /// The largest value that the product of that broker accepts.
    pub most: Option<i64>,
    /// Empty if the clause is missing.
    span: Range<usize>,
    is_quoted: bool,
}

impl NumberPlace {
    fn of(word: &Word<'_>, block: &Block<'_>, kind: NumberKind, subject: &str) -> NumberPlace {
        NumberPlace {
            kind,
            subject: subject.to_owned(),
            ordinal: 0,
            line: word.line,
            lines: block.line..=block.words.last().map_or(block.line, |last| last.line),
            value: value_of(word),
            broker: None,
            most: None,
            span: word.span(),
            is_quoted: word.kind == WordKind::Text,
        }
    }

    /// The clause of a declaration that begins with the name of the kind, or the place to add it.
    fn clause(block: &Block<'_>, kind: NumberKind) -> NumberPlace {
        let is_clause = |pair: &&[Word<'_>]| {
            pair[0].is(kind.name()) && matches!(pair[1].kind, WordKind::Time(_) | WordKind::Int(_))
        };
        let end = block.words.span().end;
        match block.words.windows(2).find(is_clause) {
            Some(pair) => NumberPlace::of(&pair[1], block, kind, block.name()),
            None => NumberPlace {
                span: end..end,
                value: (kind == NumberKind::Takes).then_some(0),
                ..NumberPlace::of(&block.words[0], block, kind, block.name())
            },
        }
    }

    pub fn is_written(&self) -> bool {
        !self.span.is_empty()
    }

    pub fn splice(&self, value: i64) -> Splice {
        let written = match self.kind.is_count() {
            true => value.to_string(),
            false => Duration(value).to_string(),
        };
        let new = match self.is_written() {
            true if self.value == Some(value) => return (0..0, String::new()),
            true if self.is_quoted => format!("'{written}'"),
            true => written,
            false => format!(" {} {written}", self.kind.name()),
        };
        (self.span.clone(), new)
    }
}

fn value_of(word: &Word<'_>) -> Option<i64> {
    match word.kind {
        WordKind::Time(value) | WordKind::Int(value) => Some(value),
        WordKind::Text => parse_interval(word.text.trim_matches('\'')),
        WordKind::Name | WordKind::Quoted | WordKind::Other => None,
    }
}

pub(super) fn places(outline: &Outline<'_>) -> Vec<NumberPlace> {
    let mut found = Vec::new();
    for broker in outline.declared("broker") {
        for queue in broker.children.iter().filter(|block| block.is("queue")) {
            found.extend(QUEUE_RULES.map(|kind| NumberPlace {
                broker: Some(broker.name().to_owned()),
                ..NumberPlace::clause(queue, kind)
            }));
        }
    }
    found.extend(
        outline
            .declared("outside")
            .map(|party| NumberPlace::clause(party, NumberKind::Takes)),
    );
    let (deletes, counters) = (deletes(outline), counters_of_errors(outline));
    for owner in outline.declared("database").chain(outline.declared("service")) {
        let members = owner.children.iter().filter(|block| !block.is("client"));
        let blocks = members.flat_map(Block::descendants);
        // Initial rows are data, not design.
        for block in blocks.filter(|block| owner.is("service") || !block.is("insert")) {
            let at = |index| in_statement(block, index, owner.name(), &deletes, &counters);
            found.extend((1..block.words.len()).filter_map(at));
        }
    }
    found.extend(outline.faults().flat_map(in_fault));
    let mut counts: BTreeMap<(NumberKind, String), usize> = BTreeMap::new();
    for place in &mut found {
        let count = counts.entry((place.kind, place.subject.clone())).or_default();
        place.ordinal = *count;
        *count += 1;
    }
    found
}

fn in_fault(block: &Block<'_>) -> Vec<NumberPlace> {
    let times = block
        .words
        .windows(2)
        .filter(|pair| matches!(pair[1].kind, WordKind::Time(_)));
    let place = |pair: &[Word<'_>]| {
        let cause = if pair[0].is("for") || pair[0].is("by") {
            block.words[0]
        } else {
            pair[0]
        };
        match pair[0].is("grace") {
            true => {
                let process = block.words[1..]
                    .iter()
                    .find(|word| !["before", "during", "after"].iter().any(|side| word.is(side)));
                NumberPlace::of(&pair[1], block, NumberKind::Grace, process.map_or("", |word| word.text))
            }
            false => NumberPlace::of(&pair[1], block, NumberKind::Circumstance, &cause.text.to_lowercase()),
        }
    };
    times.map(place).collect()
}

/// Returns the number at this word index, if any. The preceding word decides its kind.
fn in_statement(
    block: &Block<'_>,
    index: usize,
    owner: &str,
    deletes: &[&[Word<'_>]],
    counters: &[&str],
) -> Option<NumberPlace> {
    let (before, word, rest) = (&block.words[..index], &block.words[index], &block.words[index + 1..]);
    let previous = before.last()?;
    let (kind, subject) = match word.kind {
        WordKind::Time(_) if previous.is("at") => (NumberKind::Circumstance, "at"),
        WordKind::Time(_) if previous.is("every") && before.has("keep") => (NumberKind::Renewal, owner),
        WordKind::Time(_) if previous.is("every") => (NumberKind::Every, owner),
        // A batching window is not a timeout.
        WordKind::Time(_) if block.is("receive") && !before.has("as") => return None,
        WordKind::Time(_) if previous.is("within") => (NumberKind::Within, owner),
        WordKind::Name if previous.is("within") && word.is("forever") => (NumberKind::Within, owner),
        WordKind::Time(_) if previous.is("after") || previous.is("for") => (NumberKind::Delay, owner),
        WordKind::Time(_) if previous.is("by") => (NumberKind::Extension, owner),
        WordKind::Time(_) if previous.is("sleep") => match before {
            [label, colon, _] if colon.is(":") => (NumberKind::Sleep, label.text),
            _ => (NumberKind::Sleep, owner),
        },
        // The argument of an input.
        WordKind::Time(_) if block.is("at") && before.get(3).is_some_and(|open| open.is("(")) => {
            (NumberKind::Circumstance, "at")
        }
        WordKind::Time(_) => interval(block, before, owner, deletes),
        WordKind::Text if (previous.is("interval") || rest.begins(":: interval")) && value_of(word).is_some() => {
            interval(block, before, owner, deletes)
        }
        WordKind::Int(1..) if is_tries(before, rest, counters) => (NumberKind::Tries, owner),
        _ => return None,
    };
    Some(NumberPlace::of(word, block, kind, subject))
}

/// The names in front of `+ 1` in the handlers of errors.
fn counters_of_errors<'t>(outline: &'t Outline<'_>) -> Vec<&'t str> {
    let lines = outline.declared("service").flat_map(Block::descendants);
    let handlers = lines.filter(|line| line.is("on")).flat_map(Block::descendants);
    let sums = handlers.flat_map(|line| line.words.windows(3));
    sums.filter(|sum| sum[1..].begins("+ 1"))
        .map(|sum| sum[0].text)
        .collect()
}

fn is_tries(before: &[Word<'_>], rest: &[Word<'_>], counters: &[&str]) -> bool {
    match before {
        [.., last] if last.is("repeat") => rest.begins("times"),
        [.., last] if last.is("times") => before.has("keep"),
        [.., name, sign] if ["<", "<=", ">", ">="].iter().any(|known| sign.is(known)) => {
            let lowercase = name.text.to_lowercase();
            counters.contains(&name.text) || COUNTERS.iter().any(|part| lowercase.contains(part))
        }
        _ => false,
    }
}

/// Kind and table of an interval. It is a retention in a `delete`, and in a column that a `delete` compares with the time.
fn interval<'t>(
    block: &Block<'t>,
    before: &[Word<'t>],
    owner: &'t str,
    deletes: &[&[Word<'_>]],
) -> (NumberKind, &'t str) {
    let table = [
        "delete from",
        "insert into",
        "update",
        "table if not exists",
        "table",
        "from",
        "memory",
    ]
    .iter()
    .find_map(|phrase| last_part(before.behind(phrase)?));
    let assigned = before.windows(2).rfind(|pair| pair[1].is("=")).map(|pair| pair[0].text);
    let is_deleted_by = |delete: &&[Word<'_>]| {
        let is_same_table = last_part(delete).is_some_and(|name| Some(name) == table);
        is_same_table && assigned.is_none_or(|column| delete.has(column)) && !before.has("where")
    };
    let kind = match block.words.has("delete from") || deletes.iter().any(is_deleted_by) {
        true => NumberKind::Retention,
        false => NumberKind::Age,
    };
    (kind, table.unwrap_or(owner))
}

/// `inbox` of `inbox …` and of `public.inbox …`.
fn last_part<'t>(words: &[Word<'t>]) -> Option<&'t str> {
    match words {
        [_, dot, name, ..] if dot.is(".") => Some(name.text),
        [name, ..] if matches!(name.kind, WordKind::Name | WordKind::Quoted) => Some(name.name()),
        _ => None,
    }
}

/// The words after each `delete from` that compares with `now()` and subtracts no interval from it.
fn deletes<'o, 't>(outline: &'o Outline<'t>) -> Vec<&'o [Word<'t>]> {
    let blocks = outline.blocks.iter().filter(|block| block.is("service"));
    let deletes = blocks
        .flat_map(Block::descendants)
        .filter_map(|block| block.words.behind("delete from"));
    deletes
        .filter(|words| words.has("now (") && !words.has("now ( ) -"))
        .collect()
}
