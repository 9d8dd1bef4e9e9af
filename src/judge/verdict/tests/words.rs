//! Sentences and signatures, in both languages; sentences of the scenario text.

use super::stage::*;
use crate::base::texts::Language::{self, De, En};
use crate::judge::verdict::{headline, judge, sentence, signature, subject_label};
use crate::model::program::{CAUSE, EffectCount, FindingKind, OWN, PromiseKind, Sentence, SentencePart};
use std::rc::Rc;

/// Returns sentence and signature of the worst finding.
fn texts(stage: &Stage, promise: PromiseKind, language: Language) -> (String, String) {
    let scenario = scenario(vec![promise]);
    let found = judge(&scenario, stage);
    (
        sentence(&found[0], &scenario, language),
        signature(&found[0], &scenario, language),
    )
}

fn each() -> PromiseKind {
    event_for_each_order(EffectCount::One)
}

#[test]
fn lost_names_the_missing_effect_and_the_empty_outbox() {
    let mut stage = Stage::default();
    stage.insert(ORDERS, 1, 1, order(1001));
    let (sentence, signature) = texts(&stage, each(), En);
    assert_eq!(
        sentence,
        "Order 1001 is saved, but its message never reaches the queue “events”."
    );
    assert_eq!(
        signature,
        "the table “orders” has 1001; the queue “events” has nothing with id = 'evt-1001'; it does not wait in the outbox"
    );
    let (sentence, signature) = texts(&stage, each(), De);
    assert_eq!(
        sentence,
        "Bestellung 1001 ist gespeichert, aber die Nachricht dazu kommt nie in Queue events an."
    );
    assert_eq!(
        signature,
        "Tabelle orders hat 1001; Queue events hat nichts mit id = 'evt-1001'; es wartet nicht in Tabelle outbox"
    );
    stage.delete(ORDERS, 2, 1, order(1001));
    assert!(
        texts(&stage, each(), En)
            .1
            .starts_with("1001 is gone from the table “orders”; the queue “events” has nothing")
    );
}

#[test]
fn a_phantom_names_the_missing_cause() {
    let mut stage = Stage::default();
    stage.accept(EVENTS, 1, 1, message("evt-1002"));
    let (sentence, signature) = texts(&stage, each(), En);
    assert_eq!(
        sentence,
        "Event evt-1002 was in the queue “events”, but nothing in the table “orders” caused it."
    );
    assert_eq!(
        signature,
        "the queue “events” got 'evt-1002'; the table “orders” has nothing with id = 1002"
    );
}

#[test]
fn an_effect_before_its_cause_names_the_cause() {
    let mut stage = Stage::default();
    stage.accept(BANK, 1, 1, transfer(7));
    stage.insert(ORDERS, 2, 1, order(7));
    let (sentence, signature) = texts(&stage, transfer_for_each_order(), En);
    assert_eq!(
        sentence,
        "bank was called before order 7 was committed in the table “orders”."
    );
    assert_eq!(
        signature,
        "bank got 7; the table “orders” had nothing with id = 7 at that time"
    );
}

#[test]
fn a_duplicate_has_the_number_of_effects() {
    let mut stage = Stage::default();
    stage.insert(ORDERS, 1, 1, order(1003));
    stage.accept(EVENTS, 2, 1, message("evt-1003"));
    stage.accept(EVENTS, 3, 2, message("evt-1003"));
    let (sentence, signature) = texts(&stage, each(), En);
    assert_eq!(sentence, "The message for order 1003 reached the queue “events” twice.");
    assert_eq!(signature, "the queue “events” got 'evt-1003' twice");
}

#[test]
fn stuck_names_the_time_of_the_last_change() {
    let mut stage = Stage::default();
    stage.insert(ORDERS, 1, 1, order(1));
    stage.insert(OUTBOX, 1, 1, outbox("evt-1", false));
    let (sentence, signature) = texts(&stage, each(), En);
    assert_eq!(
        sentence,
        "Order 1 is saved, but it still waits in the outbox, and nothing will process it."
    );
    assert_eq!(signature, "'evt-1' in the outbox, unchanged since 1.000 s");
}

#[test]
fn a_long_sequence_is_shortened_around_the_late_item() {
    let mut stage = Stage::default();
    let ids = (1..=20).chain([3_000, 21]).chain(3_001..3_020);
    for (number, id) in (1u32..).zip(ids) {
        stage.accept(EVENTS, number, u64::from(number), message(&format!("{id:04}")));
    }
    let promise = PromiseKind::InOrder {
        set: all(EVENTS),
        of: own("id"),
        per: None,
    };
    let (_, signature) = texts(&stage, promise, En);
    assert_eq!(
        signature,
        "sequence … 0018 0019 0020 3000 0021 3001 3002 3003 … in the queue “events”"
    );
}

#[test]
fn a_sentence_of_the_scenario_applies_to_its_kind_and_language() {
    let mut stage = Stage::default();
    stage.insert(ORDERS, 1, 1, order(1001));
    let mut scenario = scenario(vec![each()]);
    let id =
        crate::model::expression::Expr::Field(Box::new(crate::model::expression::Expr::Local(CAUSE)), Rc::from("id"));
    let written = |kind, parts| Sentence {
        kind,
        language: Rc::from("en"),
        parts,
    };
    scenario.promises[0].sentences = vec![
        written(
            Some(FindingKind::Duplicate),
            vec![SentencePart::Text(Rc::from("wrong kind"))],
        ),
        written(
            Some(FindingKind::Lost),
            vec![
                SentencePart::Text(Rc::from("Nothing will be shipped for ")),
                SentencePart::Value(id),
                SentencePart::Text(Rc::from(".")),
            ],
        ),
        written(None, vec![SentencePart::Text(Rc::from("Everything was announced."))]),
    ];
    let found = judge(&scenario, &stage);
    assert_eq!(sentence(&found[0], &scenario, En), "Nothing will be shipped for 1001.");
    assert_eq!(sentence(&found[0], &scenario, De), "Nothing will be shipped for 1001.");
    assert_eq!(
        headline(&found, &scenario, En),
        "Lost. Nothing will be shipped for 1001."
    );
    assert_eq!(headline(&[], &scenario, En), "Healthy. Everything was announced.");
    assert_eq!(headline(&[], &scenario, De), "Intakt. Everything was announced.");
}

#[test]
fn a_sentence_of_the_scenario_may_use_columns() {
    let mut stage = Stage::default();
    stage.messages.insert(0, vec![queued(1, message("evt-9"), 0)]);
    let mut scenario = scenario(vec![PromiseKind::No(all(EVENTS))]);
    let id =
        crate::model::expression::Expr::Field(Box::new(crate::model::expression::Expr::Local(OWN)), Rc::from("id"));
    scenario.promises[0].sentences = vec![Sentence {
        kind: Some(FindingKind::Stuck),
        language: Rc::from("de"),
        parts: vec![SentencePart::Value(id), SentencePart::Text(Rc::from(" liegt."))],
    }];
    let found = judge(&scenario, &stage);
    assert_eq!(sentence(&found[0], &scenario, De), "evt-9 liegt.");
}

#[test]
fn a_subject_is_named_by_the_singular_of_its_relation() {
    let mut stage = Stage::default();
    stage.insert(ORDERS, 1, 1, order(1001));
    let scenario = scenario(vec![each()]);
    let found = judge(&scenario, &stage);
    assert_eq!(subject_label(&found[0].subject, &scenario.program), "order 1001");
}
