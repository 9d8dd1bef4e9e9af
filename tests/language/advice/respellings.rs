//! Property: a valid text with one slip is cured to the same scenario, or not cured at all.

use super::cured;
use crate::support::sample;
use crashpoint::catalog::scenarios::Preset;
use crashpoint::language::parse;
use crashpoint::model::program::Scenario;
use std::collections::BTreeSet;

/// Spellings of other languages for the same thing.
const SYNONYMS: &str = "publish:send sleep:wait ack:acknowledge nack:reject repeat:loop fail:raise receive:consume handle:def \
    database:db service:worker promise:assert lease:visibility dead:dlq expires:ttl grouped:fifo crash:kill pause:freeze refuse:reject \
    down:outage cut:partition delay:slow and:&& =:== <>:!== null:None text:string like:as as:into matching:on on:uses one:1 \
    reply:response lost:missing memory:var";

/// Settings of other products. None of them has a word here, so none may be cured into the word that it replaces, or into another.
const FOREIGN: &str = "concurrency priority jitter weight";

/// Words that carry no meaning of their own: a line without one of them still says the same.
const JOINING: &str = "as by each for from in into of on set to values where times every at restart effect. cause.";

/// Ways to write a time, from its number and its unit.
fn times(number: &str, unit: &str) -> Vec<String> {
    let long = match unit {
        "ms" => "milliseconds",
        "s" => "seconds",
        "min" => "minutes",
        "h" => "hours",
        "d" => "days",
        _ => return Vec::new(),
    };
    let mut spellings = vec![
        format!("{number} {unit}"),
        format!("{number} {long}"),
        format!("{number}{long}"),
        format!("{number}.0 {unit}"),
        number.to_owned(),
    ];
    spellings.extend((unit == "s").then(|| format!("{number}000 ms")));
    spellings
}

/// Slips in one word.
fn slips(word: &str) -> Vec<String> {
    let digits = word.find(|c: char| !c.is_ascii_digit()).unwrap_or(word.len());
    let mut slips = if digits > 0 {
        times(&word[..digits], &word[digits..])
    } else {
        Vec::new()
    };
    let synonyms = SYNONYMS.split(' ').filter_map(|pair| pair.split_once(':'));
    slips.extend(
        synonyms
            .filter(|(own, _)| *own == word)
            .map(|(_, other)| other.to_owned()),
    );
    if word.len() > 3 && word.bytes().all(|letter| letter.is_ascii_lowercase()) {
        slips.push(format!("{}{}", &word[..2], &word[3..]));
        slips.push(format!("{}{}{}{}", &word[..1], &word[2..3], &word[1..2], &word[3..]));
    }
    for joining in JOINING.split(' ') {
        let is_left_out = |rest: &&str| rest.is_empty() || joining.ends_with('.');
        slips.extend(word.strip_prefix(joining).filter(is_left_out).map(str::to_owned));
    }
    if let Some(text) = word.strip_prefix('\'').and_then(|rest| rest.strip_suffix('\'')) {
        slips.extend([format!("\"{text}\""), format!("‘{text}’")]);
    }
    slips.extend(word.strip_prefix(':').map(|name| format!("${name}")));
    slips.extend(word.strip_suffix(',').map(str::to_owned));
    slips
}

/// The line with one slip each.
fn respelled(line: &str) -> Vec<String> {
    let code = line.trim_start();
    let words: Vec<&str> = code.split(' ').collect();
    let with = |at: usize, replaced: usize, text: &str| {
        let words = [&words[..at], &[text], &words[at + replaced..]].concat();
        let words: Vec<&str> = words.into_iter().filter(|word| !word.is_empty()).collect();
        format!("{}{}", &line[..line.len() - code.len()], words.join(" "))
    };
    let mut lines = vec![format!("{line};"), format!("{line}:")];
    for (at, word) in words.iter().enumerate() {
        // A column that is declared or set under a different name is no typing error.
        let begins_item =
            at > 0 && words[at - 1].ends_with(',') && (words[0] == "table" || words.get(at + 1) == Some(&"="));
        if !begins_item {
            lines.extend(slips(word).iter().map(|slip| with(at, 1, slip)));
        }
        if at > 0 && word.starts_with(|first: char| first.is_ascii_digit()) {
            lines.push(with(at - 1, 1, &format!("{}:", words[at - 1])));
        }
    }
    // The last clause first.
    if let [first, middle @ .., word, value] = words.as_slice()
        && ["restart", "for", "by", "grace", "attempts", "as", "within"].contains(word)
    {
        lines.push(with(
            0,
            words.len(),
            &format!("{first} {word} {value} {}", middle.join(" ")),
        ));
    }
    lines
}

/// The keywords and signs of a line: lines of one shape get the same advice.
fn shape(line: &str) -> String {
    let is_keyword = |word: &&str| include_str!("../../../src/language/grammar.md").contains(&format!("\"{word}\""));
    let words: Vec<&str> = line.split_whitespace().filter(is_keyword).take(6).collect();
    words.join(" ")
}

/// One line of each shape in these presets, with its text and its index.
fn lines_of(presets: &[&'static Preset]) -> Vec<(Vec<&'static str>, usize)> {
    let mut presets: Vec<&str> = presets.iter().map(|preset| preset.text).collect();
    presets.sort_by_key(|text| text.len());
    let mut shapes = BTreeSet::new();
    let mut found = Vec::new();
    for text in presets {
        let is_code = |line: &&str| !line.contains('"') && !line.contains("--");
        let lines: Vec<&str> = text.lines().filter(is_code).collect();
        if parse(&lines.join("\n")).is_ok() {
            let new = (1..lines.len()).filter(|at| lines[*at].is_ascii() && shapes.insert(shape(lines[*at])));
            found.extend(new.map(|at| (lines.clone(), at)));
        }
    }
    found
}

fn with_line(lines: &[&str], at: usize, line: &str) -> String {
    [&lines[..at], &[line], &lines[at + 1..]].concat().join("\n")
}

/// The cure of an error in this line. A slip that is noticed only elsewhere has given something another name.
fn cure_of_line(text: &str, at: usize) -> Option<String> {
    let error = parse(text).err()?.into_iter().next()?;
    cured(&error.fix.filter(|_| error.line as usize == at + 1)?.apply(text))
}

/// Everything that decides a run and its verdict.
fn meaning(scenario: &Scenario) -> String {
    format!(
        "{:?}",
        (
            &scenario.program,
            &scenario.faults,
            &scenario.promises,
            &scenario.expected
        )
    )
}

#[test]
#[ignore = "slow: make test-all"]
fn a_cure_gives_back_the_scenario_that_was_respelled() {
    let (mut cures, mut wrong) = (0, Vec::new());
    for (lines, at) in lines_of(&sample::slow_presets()) {
        let meant = meaning(&parse(&lines.join("\n")).expect("valid"));
        for slip in respelled(lines[at]) {
            let text = with_line(&lines, at, &slip);
            let Some(cure) = cure_of_line(&text, at) else {
                continue;
            };
            cures += 1;
            let errors = parse(&text).expect_err("a slip");
            let first = errors[0].fix.as_ref().expect("a cure").apply(&text);
            if errors.len() > 1 || parse(&first).is_err() {
                wrong.push(format!("{}\n{slip}\nnot one error with one correction\n", lines[at]));
            }
            if meaning(&parse(&cure).expect("cured")) != meant {
                let changed: Vec<&str> = cure.lines().filter(|line| !lines.contains(line)).collect();
                wrong.push(format!("{}\n{slip}\n{}\n", lines[at], changed.join("\n")));
            }
        }
    }
    assert!(
        wrong.is_empty(),
        "{} of {cures} (meant, written, cured):\n{}",
        wrong.len(),
        wrong.join("\n")
    );
    assert!(cures > 1_000 / sample::slow_distance(), "only {cures} slips are cured");
}

#[test]
fn a_setting_of_another_product_is_not_cured_into_one_of_this_language() {
    let settings = "prefetch group lease attempts capacity partitions expires dedupe within takes grace restart limit offset after";
    // `attempts` can be the name of a column, too.
    let has_setting = |line: &str, setting: &str| line.trim_start().contains(setting) && !line.contains("attempts =");
    let mut tried = 0;
    for (lines, at) in lines_of(&sample::presets()) {
        for setting in settings.split(' ').map(|setting| format!(" {setting} ")) {
            for foreign in FOREIGN.split(' ').filter(|_| has_setting(lines[at], &setting)) {
                let slip = lines[at].replacen(&setting, &format!(" {foreign} "), 1);
                let text = with_line(&lines, at, &slip);
                tried += 1;
                assert_eq!(cure_of_line(&text, at), None, "{slip}");
            }
        }
    }
    assert!(tried > 100 / sample::distance(), "{tried}");
}
