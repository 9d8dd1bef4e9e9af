//! Meanings of the words in a diagram, in many languages. The table is `words.txt`.

use std::collections::BTreeMap;
use std::sync::LazyLock;

static TABLE: &str = include_str!("words.txt");

static DICTIONARY: LazyLock<Dictionary> = LazyLock::new(Dictionary::new);

/// Letters of the longest word that is looked up in a text without spaces.
const JOINED_MAX: usize = 12;

macro_rules! meanings {
    ($($name:ident)*) => {
        /// Meaning of a word. The names are those of the table.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        #[repr(u8)]
        pub(crate) enum Meaning { $($name),* }

        const MEANINGS: &[(&str, Meaning)] = &[$((stringify!($name), Meaning::$name)),*];
    };
}

meanings! {
    Begin Commit Rollback Prepare Together Transaction Starts Ends
    Insert Update Amount Delete Read Keyed Working Lease Claims
    Publish Receive Ack AutoAck LateAck Nack Answer Accepted Wish Race TwoPhase
    Seen Unseen Processed Persist Resumes Outbox Unsent Hook Fail Not Retry Every Async Effect External Compute
    User Database Layer Broker Outside Agent Acting Cache Follows Relays Timer
    And Stop
}

/// A set of meanings.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(crate) struct Meanings(u64);

impl Meanings {
    pub fn has(self, meaning: Meaning) -> bool {
        self.0 & 1 << meaning as u64 != 0
    }

    pub fn has_any(self, meanings: &[Meaning]) -> bool {
        meanings.iter().any(|meaning| self.has(*meaning))
    }

    /// The text says this, and neither denies it nor only wishes it: `no key`, `TODO: add a key`.
    pub fn affirms(self, meaning: Meaning) -> bool {
        self.has(meaning) && !self.has_any(&[Meaning::Not, Meaning::Wish])
    }

    fn is_empty(self) -> bool {
        self.0 == 0
    }
}

/// A word of a text: a part of `createOrder` or `order_created`, or two words that mean something together.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct ProseWord<'t> {
    pub text: &'t str,
    pub meanings: Meanings,
    /// Offset in the text, in bytes.
    pub at: usize,
}

impl ProseWord<'_> {
    pub fn is(&self, meaning: Meaning) -> bool {
        self.meanings.has(meaning)
    }

    pub fn is_any(&self, meanings: &[Meaning]) -> bool {
        self.meanings.has_any(meanings)
    }

    pub fn spells(&self, text: &str) -> bool {
        self.text.eq_ignore_ascii_case(text)
    }

    pub fn is_number(&self) -> bool {
        self.text.parse::<u32>().is_ok()
    }

    pub fn end(&self) -> usize {
        self.at + self.text.len()
    }
}

/// Splits a text into its words.
pub(crate) fn words(text: &str) -> Vec<ProseWord<'_>> {
    let mut words: Vec<ProseWord<'_>> = Vec::new();
    for (at, part) in parts(text) {
        if part.starts_with(is_joined) {
            DICTIONARY.add_joined(part, at, &mut words);
            continue;
        }
        let (lower, end) = (part.to_lowercase(), at + part.len());
        let (at, meanings) = DICTIONARY
            .phrase(&words, at, &lower)
            .unwrap_or_else(|| (at, DICTIONARY.meanings(&lower, 0)));
        while words.pop_if(|word| word.at >= at).is_some() {}
        let text = &text[at..end];
        words.push(ProseWord { text, meanings, at });
    }
    words
}

/// Returns all that a text says.
pub(crate) fn meanings(text: &str) -> Meanings {
    Meanings(words(text).iter().fold(0, |all, word| all | word.meanings.0))
}

/// Returns the words of a list at the end of the table.
pub(crate) fn listed_words(name: &str) -> impl Iterator<Item = &'static str> {
    let list = TABLE
        .lines()
        .rev()
        .find_map(|line| line.strip_prefix(name)?.strip_prefix(':'));
    list.unwrap_or_default().split_whitespace()
}

/// Splits a text into what stands outside and inside of brackets.
pub(crate) fn without_brackets(text: &str) -> (String, String) {
    let (mut outside, mut inside, mut depth) = (String::new(), String::new(), 0_u32);
    for letter in text.chars() {
        match letter {
            '(' | '{' | '[' | '（' => depth += 1,
            ')' | '}' | ']' | '）' => depth = depth.saturating_sub(1),
            _ if depth > 0 => inside.push(letter),
            _ => outside.push(letter),
        }
    }
    (outside, inside)
}

/// Meanings of one entry: of the word itself, and of every word that begins with it.
type WordMeanings = (Meanings, Meanings);

struct Dictionary {
    entries: BTreeMap<&'static str, WordMeanings>,
    /// Endings of words that are written together: `Bestelldatenbank`.
    endings: Vec<(&'static str, Meaning)>,
}

impl Dictionary {
    fn new() -> Dictionary {
        let mut entries: BTreeMap<&'static str, WordMeanings> = BTreeMap::new();
        let mut endings = Vec::new();
        for line in TABLE.lines() {
            let (name, words) = line.split_once(':').unwrap_or_default();
            let Some((_, meaning)) = MEANINGS.iter().find(|(known, _)| known.eq_ignore_ascii_case(name)) else {
                continue;
            };
            for word in words.split_whitespace() {
                if let Some(ending) = word.strip_prefix('*') {
                    endings.push((ending, *meaning));
                    continue;
                }
                let stem = word.trim_end_matches('*');
                let (exact, beginning) = entries.entry(stem).or_default();
                let meanings = if stem == word { exact } else { beginning };
                meanings.0 |= 1 << *meaning as u64;
            }
        }
        Dictionary { entries, endings }
    }

    /// Returns the start and the meanings of the entry that a part of a text completes: `if not exists`, `roll back`.
    fn phrase(&self, before: &[ProseWord<'_>], at: usize, lower: &str) -> Option<(usize, Meanings)> {
        let joined = |count: usize, sign: &str| {
            let first = &before[before.len().checked_sub(count)?..];
            let start: String = first.iter().map(|word| word.text.to_lowercase() + sign).collect();
            let found = self.meanings(&format!("{start}{lower}"), start.len());
            (!found.is_empty()).then_some((first[0].at, found))
        };
        // `SQLite` and `PayPal` have a hump, but are one word.
        let has_hump = before.last()?.end() == at;
        joined(2, "_")
            .or_else(|| joined(1, "_"))
            .or_else(|| joined(1, "").filter(|_| has_hump))
    }

    /// Returns the meanings of the longest entry that the word begins with, if that has more than `least` bytes.
    fn meanings(&self, word: &str, least: usize) -> Meanings {
        let ends = (least + 1..=word.len()).rev().filter(|end| word.is_char_boundary(*end));
        for end in ends {
            if let Some((exact, beginning)) = self.entries.get(&word[..end]) {
                let found = beginning.0 | if end == word.len() { exact.0 } else { 0 };
                if found != 0 {
                    return Meanings(found);
                }
            }
        }
        let ending = self
            .endings
            .iter()
            .find(|(ending, _)| least == 0 && word.ends_with(ending));
        Meanings(ending.map_or(0, |(_, meaning)| 1 << *meaning as u64))
    }

    /// Splits a text without spaces into the words that are known and what is between them.
    fn add_joined<'t>(&self, part: &'t str, at: usize, words: &mut Vec<ProseWord<'t>>) {
        let mut add = |start: usize, end: usize, meanings| {
            let (text, at) = (&part[start..end], at + start);
            words.extend((start < end).then_some(ProseWord { text, meanings, at }));
        };
        let (mut unknown, mut here) = (0, 0);
        while let Some(letter) = part[here..].chars().next() {
            let ends = part[here..]
                .char_indices()
                .take(JOINED_MAX)
                .map(|(start, c)| here + start + c.len_utf8());
            // A single syllable of Korean is a word only by itself.
            let is_word = |end: usize| end - here > letter.len_utf8() || !is_hangul(letter) || part.len() == end - here;
            let known = ends
                .filter(|end| is_word(*end))
                .filter_map(|end| Some((end, self.entries.get(&part[here..end])?)));
            match known.last() {
                Some((end, (exact, beginning))) => {
                    add(unknown, here, Meanings::default());
                    add(here, end, Meanings(exact.0 | beginning.0));
                    (unknown, here) = (end, end);
                }
                None => here += letter.len_utf8(),
            }
        }
        add(unknown, part.len(), Meanings::default());
    }
}

/// True for scripts that write words without spaces, or join them: Chinese, Japanese, Korean.
pub(crate) fn is_joined(letter: char) -> bool {
    ('\u{2e80}'..'\u{fb00}').contains(&letter)
}

fn is_hangul(letter: char) -> bool {
    ('\u{ac00}'..'\u{d7b0}').contains(&letter)
}

/// Splits a text at spaces and signs, and names at their humps and underscores. Returns each part with its place.
fn parts(text: &str) -> Vec<(usize, &str)> {
    let mut parts = Vec::new();
    let mut start = 0;
    let mut letters = text.char_indices().peekable();
    let mut before: Option<char> = None;
    while let Some((at, letter)) = letters.next() {
        let next = letters.peek().map(|(_, next)| *next);
        let is_hump = |before: char| {
            before.is_lowercase() && letter.is_uppercase()
                || before.is_uppercase() && letter.is_uppercase() && next.is_some_and(char::is_lowercase)
                || is_joined(before) != is_joined(letter)
        };
        let is_sign = !letter.is_alphanumeric();
        if is_sign || before.is_some_and(is_hump) {
            if start < at {
                parts.push((start, &text[start..at]));
            }
            start = if is_sign { at + letter.len_utf8() } else { at };
        }
        before = (!is_sign).then_some(letter);
    }
    if start < text.len() {
        parts.push((start, &text[start..]));
    }
    parts
}
