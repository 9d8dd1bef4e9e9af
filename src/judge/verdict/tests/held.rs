//! Stuck, blocked and dead-lettered: causes without effect that are still held, and leftovers of a `no` promise.

use super::stage::*;
use crate::base::value::Value;
use crate::judge::verdict::{FindingDetails, QueuedMessage};
use crate::model::program::{EffectCount, FindingKind, PromiseKind, Relation};

/// An order whose event was never sent, with its outbox row.
fn unsent(sent: bool) -> Stage {
    let mut stage = Stage::default();
    stage.insert(ORDERS, 1, 1, order(1));
    stage.insert(OUTBOX, 1, 1, outbox("evt-1", sent));
    stage
}

#[test]
fn a_cause_that_waits_in_the_outbox_is_stuck() {
    let stage = unsent(false);
    let found = stage.judge(vec![event_for_each_order(EffectCount::One)]);
    assert_eq!((found[0].kind, &found[0].subject.key), (FindingKind::Stuck, &key(1)));
    let FindingDetails::Pairing { held: Some(held), .. } = &found[0].details else {
        panic!("expected the outbox row");
    };
    assert_eq!((held.subject.relation, held.since), (OUTBOX, 1_000));
}

#[test]
fn a_cause_is_lost_if_the_outbox_row_does_not_satisfy_the_condition() {
    assert_eq!(
        unsent(true).findings(event_for_each_order(EffectCount::One)),
        [(FindingKind::Lost, key(1))]
    );
}

#[test]
fn a_cause_is_lost_if_the_outbox_row_was_deleted() {
    let mut stage = unsent(false);
    stage.delete(OUTBOX, 2, 1, outbox("evt-1", false));
    assert_eq!(
        stage.findings(event_for_each_order(EffectCount::One)),
        [(FindingKind::Lost, key(1))]
    );
}

#[test]
fn a_cause_is_blocked_while_a_service_tries_to_process_it() {
    let mut stage = unsent(false);
    stage.attempts.everything = true;
    assert_eq!(
        stage.findings(event_for_each_order(EffectCount::One)),
        [(FindingKind::Blocked, key(1))]
    );
}

#[test]
fn endless_redelivery_blocks_the_message_and_all_later_ones() {
    let mut stage = Stage::default();
    for (identity, deliveries) in [(1, 1), (2, 40), (3, 0)] {
        let row = message(&format!("evt-{identity}"));
        stage.accept(EVENTS, 1, identity, row.clone());
        stage
            .messages
            .entry(0)
            .or_default()
            .push(queued(identity, row, deliveries));
    }
    let no_events = || PromiseKind::No(all(EVENTS));
    let untried = stage.findings(no_events());
    assert!(untried.iter().all(|(kind, _)| *kind == FindingKind::Stuck));
    stage.attempts.add_message(0, 2);
    assert_eq!(
        stage.findings(no_events()),
        [
            (FindingKind::Stuck, Value::text("evt-1")),
            (FindingKind::Blocked, Value::text("evt-2")),
            (FindingKind::Blocked, Value::text("evt-3"))
        ]
    );
}

#[test]
fn a_message_behind_another_one_of_its_group_is_blocked() {
    let mut stage = Stage::default();
    let (head, next) = (message("evt-1"), message("evt-2"));
    stage.accept(EVENTS, 1, 1, head.clone());
    stage.accept(EVENTS, 2, 2, next.clone());
    let held_back = QueuedMessage {
        held_back: true,
        ..queued(2, next, 0)
    };
    stage.messages.insert(0, vec![queued(1, head, 1), held_back]);
    assert_eq!(
        stage.findings(PromiseKind::No(all(EVENTS))),
        [
            (FindingKind::Stuck, Value::text("evt-1")),
            (FindingKind::Blocked, Value::text("evt-2"))
        ]
    );
}

#[test]
fn a_row_that_a_no_promise_forbids_is_stuck() {
    let mut stage = unsent(false);
    stage.insert(OUTBOX, 3, 2, outbox("evt-2", true));
    let unsent = || PromiseKind::No(only(OUTBOX, not(own("sent"))));
    let found = stage.judge(vec![unsent()]);
    assert_eq!(found.len(), 1);
    assert_eq!(
        (found[0].kind, &found[0].subject.key),
        (FindingKind::Stuck, &Value::text("evt-1"))
    );
    stage.update(OUTBOX, 5, 1, outbox("evt-1", true));
    assert_eq!(stage.findings(unsent()), []);
}

#[test]
fn an_acknowledged_message_is_not_left() {
    let mut stage = Stage::default();
    stage.accept(EVENTS, 1, 1, message("evt-1"));
    assert_eq!(stage.findings(PromiseKind::No(all(EVENTS))), []);
}

#[test]
fn a_message_in_a_dead_letter_queue_is_dead_lettered() {
    let mut stage = Stage::default();
    stage.messages.insert(1, vec![queued(1, message("evt-1"), 0)]);
    stage.given_up.insert(0, vec![queued(7, message("evt-1"), 5)]);
    let expected = [(FindingKind::DeadLettered, Value::text("evt-1"))];
    assert_eq!(stage.findings(PromiseKind::No(all(EVENTS_DEAD))), expected);
    assert_eq!(stage.findings(PromiseKind::No(all(Relation::Dead(0)))), expected);
    assert_eq!(stage.findings(PromiseKind::No(all(EVENTS))), []);
}

#[test]
fn a_dead_letter_that_stays_in_its_queue_is_stuck() {
    let mut stage = Stage::default();
    stage.given_up.insert(1, vec![queued(1, message("evt-1"), 3)]);
    stage.attempts.everything = true;
    let left = PromiseKind::No(all(Relation::Dead(1)));
    // It is in no dead-letter queue, and the repeated step cannot redeliver it.
    assert_eq!(stage.findings(left), [(FindingKind::Stuck, Value::text("evt-1"))]);
}

#[test]
fn a_cause_whose_message_is_a_dead_letter_is_dead_lettered() {
    let mut stage = Stage::default();
    stage.insert(ORDERS, 1, 1, order(1));
    let promise = || PromiseKind::Each {
        count: EffectCount::One,
        effect: all(BANK),
        cause: all(ORDERS),
        matching: equal(effect("order_id"), cause("id")),
        waiting: vec![only(EVENTS, equal(own("id"), event_of_cause()))],
    };
    assert_eq!(stage.findings(promise()), [(FindingKind::Lost, key(1))]);
    stage.given_up.insert(0, vec![queued(1, message("evt-1"), 5)]);
    assert_eq!(stage.findings(promise()), [(FindingKind::DeadLettered, key(1))]);
    // A copy of the event is in the queue: the worse kind is reported.
    stage.messages.insert(0, vec![queued(2, message("evt-1"), 0)]);
    assert_eq!(stage.findings(promise()), [(FindingKind::Stuck, key(1))]);
}

#[test]
fn a_cause_that_is_itself_a_dead_letter_is_dead_lettered() {
    let mut stage = Stage::default();
    stage.accept(EVENTS, 1, 1, message("1"));
    stage.accept(EVENTS, 2, 2, message("2"));
    stage.given_up.insert(0, vec![queued(2, message("2"), 5)]);
    let promise = PromiseKind::Each {
        count: EffectCount::One,
        effect: all(BANK),
        cause: all(EVENTS),
        matching: equal(effect("order_id"), cause("id")),
        waiting: Vec::new(),
    };
    assert_eq!(
        stage.findings(promise),
        [
            (FindingKind::Lost, Value::text("1")),
            (FindingKind::DeadLettered, Value::text("2"))
        ]
    );
}

#[test]
fn a_holder_without_a_condition_on_the_cause_holds_every_cause() {
    let mut stage = Stage::default();
    stage.insert(ORDERS, 1, 1, order(1));
    let promise = || PromiseKind::Each {
        count: EffectCount::One,
        effect: all(BANK),
        cause: all(ORDERS),
        matching: equal(effect("order_id"), cause("id")),
        waiting: vec![all(EVENTS)],
    };
    assert_eq!(stage.findings(promise()), [(FindingKind::Lost, key(1))]);
    stage.messages.insert(0, vec![queued(1, message("batch"), 0)]);
    assert_eq!(stage.findings(promise()), [(FindingKind::Stuck, key(1))]);
}
