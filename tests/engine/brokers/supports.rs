//! Product files are complete: each word of the language is supported or refused, and each rule has a scenario that shows it.

use crate::support::{faults, read, run_text};
use crashpoint::base::texts::Language;
use crashpoint::judge::verdict;
use crashpoint::language::{GRAMMAR, product_choice};
use crashpoint::model::program::product::{self, Clause, Product};

/// Rules of the grammar whose words can concern a broker.
const RULES: [&str; 6] = ["broker", "rule", "setting", "client", "trigger", "request"];

/// Words of these rules that are no clause. A new word belongs here only if no product can lack it.
const NEUTRAL: [&str; 3] = [
    // Declarations, and requests that every client library has.
    "broker, like, queue, topic, to, client, receive, as, publish, async, confirm",
    // Words that do not concern a broker.
    "at, times, every, start, stop, handle, follow, at end, call, sleep",
    // Values and parts of clauses.
    "refused, confirmed, accepted, ignored, steals, closes, while queued, after, by, within, drops oldest, dropped, counted, uncounted, kept, \
     any, on, off, beginning, end, committed, uncommitted",
];

/// The quoted words of the grammar's rules that concern brokers.
fn words_of_brokers() -> Vec<&'static str> {
    let grammar = GRAMMAR
        .split("```text\nfile")
        .nth(1)
        .and_then(|rest| rest.split("```").next());
    let (mut rule, mut words) = ("", Vec::new());
    for line in grammar.expect("the grammar").lines() {
        if !line.starts_with(' ') {
            rule = line.split(' ').next().unwrap_or_default();
        }
        words.extend(line.split('"').skip(1).step_by(2).filter(|_| RULES.contains(&rule)));
    }
    words
}

#[test]
fn every_word_about_brokers_is_a_clause_or_the_same_for_all_products() {
    let words = words_of_brokers();
    assert!(
        ["lease", "overflow", "auto commit", "redrive"]
            .iter()
            .all(|word| words.contains(word))
    );
    let clauses = Clause::all().flat_map(|clause| clause.text().split(", "));
    let neutral = NEUTRAL.iter().flat_map(|group| group.split(", "));
    let known: Vec<&str> = clauses.flat_map(|text| text.split(" … ")).chain(neutral).collect();
    let unknown: Vec<&str> = words.into_iter().filter(|word| !known.contains(word)).collect();
    assert_eq!(unknown, [""; 0], "add each to src/model/program/product/clause.rs");
}

#[test]
fn every_product_either_supports_or_refuses_every_clause() {
    for product in product::all() {
        for clause in Clause::all() {
            let is_supported = product.details().supports.contains(&clause);
            let is_refused = product.unsupported(clause).is_some();
            assert_ne!(is_supported, is_refused, "{}: `{}`", product.name, clause.text());
        }
    }
}

#[test]
fn a_default_is_the_same_as_its_words_in_a_text() {
    for product in product::all() {
        for default in product.details().defaults {
            let (head, words) = (
                format!("scenario s\nbroker b like {}\n  queue q", product.name),
                default.words(),
            );
            let service = "service S\n  receive q as m ack m\n";
            let open = read(&format!("{head}\n{service}"));
            let in_queue = crashpoint::language::parse(&format!("{head} {words}\n{service}"));
            let stated = in_queue.unwrap_or_else(|_| read(&format!("{head}\n{service}  client b {words}\n")));
            assert_eq!(stated.program.queues, open.program.queues, "{}: {words}", product.name);
            assert_eq!(stated.notes, open.notes, "{}: {words}", product.name);
        }
    }
}

/// The fixture with this product for its first broker that has one.
fn fixture(name: &str, product: Option<&Product>) -> Option<String> {
    let path = format!("{}/tests/fixtures/brokers/{name}.crash", crate::ROOT);
    let text = std::fs::read_to_string(path).ok()?;
    let program = read(&text).program;
    let broker = program.brokers.iter().find(|broker| broker.product.is_some())?;
    Some(product_choice::set_product(&text, &broker.name, product.map(|product| product.name)).unwrap_or(text))
}

/// A scenario shows a rule if its `expect` line is met, and if its run is different with another product or without one.
fn problem(name: &str, product: &Product) -> Option<String> {
    let Some(text) = fixture(name, Some(product)) else {
        return Some("no such file, or no `like` in it".to_owned());
    };
    let (scenario, trace) = (read(&text), run_text(&text));
    if !scenario.has_expectation {
        return Some("no `expect` line".to_owned());
    }
    let assessment = verdict::assess(&scenario, &faults(&scenario), &trace.last, trace.ended);
    let others = [None].into_iter().chain(product::all().iter().map(Some));
    let texts = others.filter_map(|other| fixture(name, other));
    let mut valid = texts.filter(|text| crashpoint::language::parse(text).is_ok());
    let differs = valid.any(|text| run_text(&text).hash() != trace.hash());
    let unmet = verdict::unmet_expectation(&scenario, &assessment, Language::En);
    unmet.or_else(|| (!differs).then(|| "the same run with every product".to_owned()))
}

#[test]
fn every_rule_has_a_scenario_that_shows_it() {
    let mut problems = Vec::new();
    for product in product::all() {
        for (rule, names) in product.rules.iter().zip(product.details().scenarios) {
            if names.is_empty() {
                problems.push(format!("{}: no scenario for: {}", product.name, rule.sentence("en")));
            }
            let found = |name: &&str| Some(format!("{}: {name}: {}", product.name, problem(name, product)?));
            problems.extend(names.iter().filter_map(found));
        }
    }
    assert!(problems.is_empty(), "{}", problems.join("\n"));
}

#[test]
fn only_products_with_a_server_in_the_conformance_tests_count_as_compared() {
    let results = include_str!("../../../src/catalog/checked.txt");
    for product in product::all() {
        let is_run = results.contains(product.short_title());
        assert_eq!(product.details().compared, is_run, "{}", product.name);
    }
}

#[test]
fn every_rule_of_kafka_and_artemis_was_played_on_the_real_server_or_names_the_documentation() {
    let report = include_str!("../../external/conformance/REPORT.md");
    for product in ["kafka", "artemis"].into_iter().filter_map(product::find) {
        let start = format!("- Run on {}: ", product.short_title());
        let lists = || report.lines().filter_map(|line| line.strip_prefix(&start));
        let is_played = |name: &&str| lists().any(|list| list.split(", ").any(|played| played == *name));
        // Seven days cannot be played; the report compares the number.
        let is_default =
            |name: &&str| *name == "kafka-default-retention" && report.contains("`retention.ms=604800000` is");
        for (rule, names) in product.rules.iter().zip(product.details().scenarios) {
            let sentence = rule.sentence("en");
            let is_compared = names.iter().any(|name| is_played(name) || is_default(name));
            assert!(is_compared || sentence.contains("from the documentation"), "{sentence}");
        }
    }
}
