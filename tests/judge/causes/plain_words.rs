//! The sentences of the page have no step ids, no qualified names and no phrases of a log.

use crate::support::{self, sample};
use crashpoint::app::picker::patterns::PATTERNS;
use crashpoint::base::texts::Language;
use crashpoint::catalog::scenarios;
use crashpoint::engine::simulation::{EVENTS_MAX, run};
use crashpoint::judge::describe;
use crashpoint::judge::journey::Journeys;
use crashpoint::judge::story::{Story, breaches};
use crashpoint::judge::verdict::assess;
use crashpoint::judge::why::Explainer;
use crashpoint::model::program::{Fault, Program, Scenario, product};
use std::collections::BTreeSet;

const LOG_PHRASES: [&str; 11] = [
    "What happened:",
    "The trigger:",
    "Der Ablauf:",
    "Auslöser:",
    "not executed",
    "nicht ausgeführt",
    "outcome unknown",
    "aborts its work",
    "what was promised for",
    "meeting the condition",
    "value is as promised",
];

/// Result, cause, symptoms, faults, and the player's sentence for each event.
fn sentences(scenario: &Scenario, faults: &[Fault]) -> Vec<String> {
    let (program, trace) = (&scenario.program, run(&scenario.program, faults, EVENTS_MAX));
    let assessment = assess(scenario, faults, &trace.last, trace.ended);
    let (journeys, explainer) = (Journeys::of(scenario, &trace), Explainer::new(scenario, &trace));
    let worst = assessment.findings.first();
    let why = worst.map_or_else(|| explainer.why_healthy(), |finding| explainer.why(finding));
    let mut all = Vec::new();
    for language in Language::ALL {
        let story = Story::new(&trace, &journeys, faults, language);
        let end = story.end(
            &assessment,
            &breaches(scenario, &trace, &assessment, &journeys, language),
        );
        all.extend([
            assessment.sentence(scenario, faults, language),
            why.conclusion(program, language),
            end.to_string(),
        ]);
        all.extend(worst.map(|finding| why.signature(finding, scenario, language)));
        all.extend(faults.iter().map(|fault| describe::fault(fault, program, language)));
        all.extend((0..trace.events.len().min(200) as u32).map(|event| story.sentence(event).to_string()));
    }
    all
}

/// Step ids, and qualified names that no second table or queue makes necessary.
fn ids(program: &Program) -> Vec<String> {
    let steps = program.services.iter().flat_map(|service| &service.steps);
    let mut ids: Vec<String> = steps
        .filter(|step| step.contains('-'))
        .map(ToString::to_string)
        .collect();
    let named = |name: &str| {
        program
            .relations()
            .filter(|own| program.short_relation_name(*own) == name)
            .count()
    };
    let single = program
        .relations()
        .filter(|own| named(program.short_relation_name(*own)) == 1);
    ids.extend(
        single
            .map(|own| program.relation_name(own))
            .filter(|name| name.contains('.')),
    );
    ids
}

fn assert_plain(id: &str, program: &Program, sentences: &BTreeSet<String>) {
    let ids = ids(program);
    for sentence in sentences {
        // A label is the author's own word for a step, and stands in quotation marks.
        let is_bare = |word: &str| {
            sentence
                .replace(&format!("“{word}”"), "")
                .replace(&format!("„{word}“"), "")
                .contains(word)
        };
        let found = ids
            .iter()
            .map(String::as_str)
            .chain(LOG_PHRASES)
            .find(|word| is_bare(word));
        assert_eq!(found, None, "{id}: {sentence}");
    }
}

fn without_own_sentences(text: &str) -> Scenario {
    let mut scenario = support::read(text);
    scenario
        .promises
        .iter_mut()
        .for_each(|promise| promise.sentences.clear());
    scenario
}

/// `--nocapture` prints the sentences, for reading.
#[test]
fn the_tours_are_told_in_plain_words_at_every_crash_point() {
    let mut printed = BTreeSet::new();
    for id in PATTERNS.iter().flat_map(|pattern| pattern.stories) {
        let text = scenarios::find(id).expect("a preset").text;
        let mut all = BTreeSet::new();
        for scenario in [support::read(text), without_own_sentences(text)] {
            all.extend(sentences(&scenario, &support::faults(&scenario)));
            for point in run(&scenario.program, &[], EVENTS_MAX).crash_points {
                all.extend(sentences(&scenario, &[Fault::Crash(point.point, Some(5_000))]));
            }
        }
        assert_plain(id, &support::read(text).program, &all);
        printed.extend(all);
    }
    assert!(printed.len() > 300, "{}", printed.len());
    println!("{}", Vec::from_iter(printed).join("\n"));
}

#[test]
fn other_faults_and_texts_without_sentences_are_told_in_plain_words() {
    for preset in sample::presets() {
        let scenario = without_own_sentences(preset.text);
        let all = sentences(&scenario, &support::faults(&scenario));
        assert_plain(preset.id, &scenario.program, &all.into_iter().collect());
    }
}

#[test]
fn a_generic_broker_is_the_broker_and_the_outage_comes_first() {
    let text = scenarios::find("O1").expect("a preset").text;
    let scenario = support::read(&text.replace("crash after Shop.commit.1 restart 5s", "down rabbit at 0s for 30s"));
    let all = sentences(&scenario, &support::faults(&scenario));
    assert!(
        all[1].starts_with("The broker was down for 30 s; Shop failed at the publish"),
        "{}",
        all[1]
    );
    assert!(all.iter().all(|sentence| !sentence.contains("rabbit")), "{all:?}");
}

#[test]
fn a_rolled_back_order_owes_no_event() {
    let text = scenarios::find("O1").expect("a preset").text;
    let scenario = support::read(&text.replace("Shop.commit.1", "Shop.insert-orders.1"));
    let all = sentences(&scenario, &support::faults(&scenario));
    assert_eq!(all[0], "The order was not saved, so the event is not owed.");
}

#[test]
fn assumed_defaults_are_said_in_words() {
    let mut said = 0;
    for product in product::all() {
        let text = format!(
            "scenario s\nbroker b like {}\n  queue q\nservice A\n  at 0s publish q (id = 1, key = 1)\nservice B\n  receive q as m\n    ack m\n",
            product.name
        );
        let assumed = crashpoint::model::program::settings::assumed(&support::read(&text), i64::MAX / 2);
        let defaults = Vec::from_iter(assumed.iter().map(|assumed| assumed.default));
        for language in Language::ALL {
            let sentence = describe::default_names(&defaults, language);
            assert!(!sentence.contains('='), "{sentence}");
            said += usize::from(!sentence.is_empty());
        }
    }
    assert!(said >= 12, "{said}");
}
