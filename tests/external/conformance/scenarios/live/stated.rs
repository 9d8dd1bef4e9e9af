//! The settings that a text states in its `queue` and `client` lines.
//!
//! They are read from the text, because a compiled program also has the defaults of its product file, which must not reach a server.

use std::collections::BTreeMap;

/// Values by setting; times are milliseconds.
pub type Settings = BTreeMap<&'static str, String>;

/// Settings that the Java code knows.
const WITH_VALUE: [&str; 14] = [
    "partitions",
    "expires",
    "attempts",
    "dead",
    "dedupe",
    "session timeout",
    "poll timeout",
    "starts at",
    "reads",
    "idempotence",
    "transaction timeout",
    "send buffer",
    "retries",
    "auto commit",
];
const WITHOUT_VALUE: [&str; 2] = ["drop", "grouped"];
/// Settings that its clients and servers have anyway.
const ALWAYS: [&str; 3] = ["confirms on", "persistence on", "nacks counted"];

#[derive(Clone, Debug, Default)]
pub struct Stated {
    /// In the order of the text.
    pub queues: Vec<Settings>,
    /// By service.
    pub clients: Vec<Settings>,
}

impl Stated {
    /// Errors: a setting is unknown here.
    pub fn read(text: &str) -> Result<Stated, String> {
        let mut stated = Stated::default();
        for line in text.lines() {
            let code = line.split("--").next().unwrap_or_default();
            match code.split_whitespace().collect::<Vec<_>>().as_slice() {
                ["queue", _, words @ ..] => stated.queues.push(settings(words)?),
                ["service", ..] => stated.clients.push(Settings::new()),
                ["client", _, words @ ..] => {
                    let of_service = stated.clients.last_mut().ok_or("a client line has no service")?;
                    of_service.extend(settings(words)?);
                }
                _ => {}
            }
        }
        Ok(stated)
    }
}

fn settings(mut words: &[&str]) -> Result<Settings, String> {
    let mut found = Settings::new();
    while let Some(first) = words.first() {
        let begins = |name: &&str| words.starts_with(&name.split(' ').collect::<Vec<_>>());
        if ALWAYS.iter().any(begins) {
            words = &words[2..];
            continue;
        }
        let name = WITH_VALUE.into_iter().chain(WITHOUT_VALUE).find(begins);
        let name = name.ok_or(format!("the harness does not set `{first}`"))?;
        words = &words[name.split(' ').count()..];
        let mut value = String::new();
        if let (true, [word, rest @ ..]) = (WITH_VALUE.contains(&name), words) {
            value = millis(word).map_or(word.to_string(), |time| time.to_string());
            words = rest;
        }
        found.insert(name, value);
    }
    Ok(found)
}

fn millis(word: &str) -> Option<u64> {
    let units = [
        ("ms", 1),
        ("s", 1_000),
        ("min", 60_000),
        ("h", 3_600_000),
        ("d", 86_400_000),
    ];
    let read = |(unit, length): (&str, u64)| Some(word.strip_suffix(unit)?.parse::<u64>().ok()? * length);
    units.into_iter().find_map(read)
}
