//! Verdicts on whole scenarios: they do not depend on names, every finding has a sentence, and the JSON has its documented shape.

mod excuses;
mod gaps;
mod kinds;

use crate::support::sample;
use crate::support::whole_sweep;
use crashpoint::base::texts::Language;
use crashpoint::engine::simulation::{self, EVENTS_MAX, FaultFilter, Trace};
use crashpoint::export::json::{RunReport, SweepReport};
use crashpoint::judge::verdict::{self, Finding};
use crashpoint::judge::why::Explainer;
use crashpoint::language;
use crashpoint::model::program;
use program::{Fault, FindingKind, Scenario};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

pub fn judged(text: &str) -> (Scenario, Trace, Vec<Finding>) {
    let scenario = language::parse(text).unwrap_or_else(|errors| panic!("{errors:?} in\n{text}"));
    let faults: Vec<Fault> = scenario.faults.iter().map(|line| line.fault.clone()).collect();
    let trace = simulation::run(&scenario.program, &faults, EVENTS_MAX);
    let findings = verdict::judge(&scenario, &trace.last);
    (scenario, trace, findings)
}

/// Returns the parts of findings that do not depend on names.
fn without_names(findings: &[Finding]) -> Vec<(FindingKind, String, Vec<u32>)> {
    let parts = findings
        .iter()
        .map(|f| (f.kind, f.subject.key.to_string(), f.facts.clone()));
    parts.collect()
}

/// Returns the names that a scenario defines.
fn defined_names(text: &str) -> BTreeSet<String> {
    let keywords = [
        "scenario", "database", "table", "broker", "queue", "topic", "outside", "service",
    ];
    let mut names = BTreeSet::new();
    for line in text.lines() {
        let mut words = line.split_whitespace();
        if words.next().is_some_and(|first| keywords.contains(&first)) {
            names.extend(words.next().map(str::to_owned));
        }
    }
    names
}

/// Renames everything in a scenario and removes its `expect` lines.
fn renamed(text: &str) -> String {
    let names: BTreeMap<String, String> = defined_names(text)
        .into_iter()
        .map(|name| (name.clone(), format!("Q{name}q")))
        .collect();
    let mut changed = String::new();
    for line in text
        .lines()
        .filter(|line| !line.starts_with("expect") && !line.trim_start().starts_with("variants"))
    {
        let mut word = String::new();
        let mut is_product = false;
        for letter in line.chars().chain(['\n']) {
            if letter.is_alphanumeric() || letter == '_' {
                word.push(letter);
                continue;
            }
            // After `like` comes a product, which may have the same name as a broker.
            let new = names.get(&word).filter(|_| !is_product).unwrap_or(&word);
            changed.push_str(new);
            changed.push(letter);
            is_product = word == "like";
            word.clear();
        }
    }
    changed
}

#[test]
fn findings_do_not_depend_on_names() {
    for preset in sample::presets() {
        let (_, _, before) = judged(preset.text);
        let (_, _, after) = judged(&renamed(preset.text));
        assert_eq!(without_names(&before), without_names(&after), "{}", preset.id);
    }
}

#[test]
fn every_finding_of_every_sweep_has_a_sentence_and_a_causal_chain() {
    for preset in sample::presets() {
        let (scenario, trace, findings) = judged(preset.text);
        for finding in &findings {
            let why = Explainer::new(&scenario, &trace).why(finding);
            assert!(
                finding.facts.iter().all(|fact| why.events.contains(fact)),
                "{}",
                preset.id
            );
            for language in [Language::En, Language::De] {
                let conclusion = why.conclusion(&scenario.program, language);
                let is_required = matches!(
                    finding.kind,
                    FindingKind::Phantom
                        | FindingKind::Lost
                        | FindingKind::Duplicate
                        | FindingKind::OutOfOrder
                        | FindingKind::DeadLettered
                );
                assert!(!conclusion.contains(['{', '}']), "{}: {conclusion}", preset.id);
                assert!(conclusion.ends_with('.') || !is_required, "{}: {finding:?}", preset.id);
            }
        }
        let mut bare = scenario.clone();
        bare.promises.iter_mut().for_each(|promise| promise.sentences.clear());
        crate::support::sweep(
            &scenario.program,
            &[],
            &FaultFilter::CRASH,
            EVENTS_MAX,
            &mut |crash, world, _| {
                let point = crash.location().point().expect("a crash point");
                for finding in verdict::judge(&scenario, world) {
                    for language in [Language::En, Language::De] {
                        let general = verdict::sentence(&finding, &bare, language);
                        let signature = verdict::signature(&finding, &scenario, language);
                        assert!(general.ends_with('.'), "{} {}: {general}", preset.id, point);
                        assert!(!signature.is_empty(), "{} {}", preset.id, point);
                    }
                }
            },
        );
    }
}

const STUCK: &str = "
scenario T
database shop
  table orders (id int primary key, at timestamptz, paid boolean)
broker rabbit
  queue events lease 30s
outside bank (order_id int unique, amount int)
service Shop on shop
  at 0s
    insert into orders (id, at, paid) values (7, now(), true)
    publish events (id = 'evt-7', body = 'OrderPlaced 7')
    call bank (order_id = 7, amount = 120)
crash after Shop.publish-events.9 restart 5s
promise one bank for each shop.orders matching effect.order_id = cause.id
promise no rabbit.events
expect stuck
";

#[test]
fn the_run_report_has_its_documented_shape() {
    let (scenario, trace, _) = judged(STUCK);
    let faults: Vec<Fault> = scenario.faults.iter().map(|line| line.fault.clone()).collect();
    let assessment = verdict::assess(&scenario, &faults, &trace.last, trace.ended);
    let report = RunReport::new(&scenario, &trace, &assessment, Language::En);
    let json = serde_json::to_string(&report).expect("a report is JSON");
    // The insert takes effect at 1 ms, the publish at 3 ms.
    let expected = r#"{"scenario":"T","verdict":"stuck","numbers":"1 left in the queue “events”; 1 order → 1 call to bank.","expectation":null,"survived":null,"findings":[{"kind":"stuck","subject":"event evt-7",
"message":"Event evt-7 is still in the queue “events”, and nothing will process it.",
"signature":"'evt-7' in the queue “events”, accepted at 0.003 s","why":"No process receives messages from the queue “events”.","events":[1,0,2]}],
"notes":["This did not happen: Shop crashes after the publish (9th time). The run never gets there."],
"suggestions":[],
"not_reached":["crash after Shop.publish-events.9 restart 5s"],
"databases":{"shop":{"orders":[{"id":7,"at":1,"paid":true}]}},
"queues":{"events":{"ready":[{"id":"evt-7","body":"OrderPlaced 7","deliveries":0}],"in_flight":[],"delayed":[],"held":[],"dead":[]}},
"outside":{"bank":[{"order_id":7,"amount":120}]},"events":3,"ended":"rest","trace_hash":"HASH"}"#;
    let expected = expected.replace('\n', "").replace("HASH", &trace.hash());
    assert_eq!(json, expected);
}

#[test]
fn the_sweep_report_counts_verdicts() {
    let (scenario, _, _) = judged(STUCK);
    let mut report = SweepReport::new(&scenario);
    for swept in whole_sweep(&Rc::new(scenario), &[], EVENTS_MAX).points {
        report.add(&swept.point, swept.verdict.expect("a verdict"));
    }
    let json = serde_json::to_string(&report).expect("a report is JSON");
    // Without a commit there is no cause; a committed order without a transfer is lost; the last crash leaves the message.
    let expected = r#"{"scenario":"T","points":[{"point":"before Shop.insert-orders.1","verdict":"healthy"},
{"point":"after Shop.insert-orders.1","verdict":"lost"},{"point":"after Shop.publish-events.1","verdict":"lost"},
{"point":"after Shop.call-bank.1","verdict":"stuck"}],"counts":{"healthy":1,"lost":2,"stuck":1}}"#;
    assert_eq!(json, expected.replace('\n', ""));
}

#[test]
fn one_effect_for_two_rows_is_not_healthy_unless_they_may_share_it() {
    let verdict = |count: &str| {
        let (scenario, trace, _) = judged(&format!(
            "scenario s
database db
  table orders (id serial primary key, customer int)
outside bank (customer int unique)
service Shop on db
  at 1s times 2 every 10s
    insert into orders (customer) values (7)
    call bank (customer = 7)
promise {count} bank for each db.orders matching effect.customer = cause.customer
"
        ));
        verdict::assess(&scenario, &[], &trace.last, trace.ended).verdict.name()
    };
    assert_eq!(verdict("one"), "nothing-promised");
    assert_eq!(verdict("at least one"), "healthy");
}
