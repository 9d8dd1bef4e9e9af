//! Message groups, deduplication, full queues and expiry.

use super::*;
use crate::model::program::{Dedupe, QueueRules};

fn leased() -> QueueSchema {
    schema(Some(30), None, Exhausted::Drop)
}

fn leased_with(change: impl Fn(&mut QueueRules)) -> QueueSchema {
    let mut schema = leased();
    change(&mut schema.rules);
    schema
}

fn grouped() -> TestBroker {
    TestBroker::new(vec![leased_with(|rules| {
        rules.grouped = true;
    })])
}

/// Three messages of group 1 and one of group 2.
fn filled() -> TestBroker {
    let mut test = grouped();
    for (id, key) in [(1, 1), (2, 1), (3, 2), (4, 1)] {
        test.publish_row(keyed(Some(id), Some(key)), 0).expect("a number");
    }
    test
}

#[test]
fn a_message_group_has_one_message_in_flight_and_blocks_no_other_group() {
    let mut test = filled();
    for receiver in 1..=3 {
        test.receive(receiver, 1);
    }
    assert_eq!(test.held(), [1, 3], "2 and 4 wait for 1");
    assert!(test.broker.queue(0).is_held_back(2));
    assert!(!test.broker.queue(0).is_held_back(3));
    assert_eq!(test.ack(1, 2), Ok(()));
    assert_eq!(test.held(), [2, 3], "the third receiver waited for it");
}

#[test]
fn a_new_message_or_a_longer_lease_does_not_unlock_a_message_group() {
    let mut test = filled();
    test.receive(1, 1);
    test.receive(2, 1);
    test.receive(3, 1);
    assert_eq!(test.extend(1, Some(500), 2), Ok(()));
    test.publish_row(keyed(Some(5), Some(1)), 3).expect("a number");
    test.end_lease(1, 502);
    assert_eq!(test.held(), [1, 3], "1 is redelivered before 2");
}

#[test]
fn a_message_that_waits_for_redelivery_locks_its_group_and_comes_first() {
    let mut test = filled();
    test.receive(1, 1);
    assert_eq!(test.nack(1, Some(10), false, 2), Ok(()));
    test.receive(1, 3);
    assert_eq!(test.held(), [3], "only the other group");
    test.receive(1, 4);
    test.due(1, 12);
    assert_eq!(test.held(), [1, 3]);
}

#[test]
fn a_dead_letter_unlocks_its_message_group() {
    let mut test = filled();
    test.receive(1, 1);
    assert_eq!(test.nack(1, None, true, 2), Ok(()));
    test.receive(1, 3);
    assert_eq!(test.held(), [2]);
}

#[test]
fn delayed_publishes_and_messages_without_key_lock_no_group() {
    let mut test = grouped();
    test.publish_after(keyed(Some(1), Some(1)), Some(10), 0)
        .expect("a number");
    for id in 2..=4 {
        let key = (id == 2).then_some(1);
        test.publish_row(keyed(Some(id), key), 0).expect("a number");
    }
    for receiver in 1..=3 {
        test.receive(receiver, 1);
    }
    assert_eq!(test.held(), [2, 3, 4]);
}

#[test]
fn a_stale_handle_cannot_take_a_message_of_a_locked_group() {
    let mut test = TestBroker::new(vec![leased_with(|rules| {
        rules.grouped = true;
        rules.stale = Some(StaleHandle::Steals);
    })]);
    // The publisher delays 1, so 2 is delivered first and returns behind it.
    test.publish_after(keyed(Some(1), Some(1)), Some(10), 0)
        .expect("a number");
    test.publish_row(keyed(Some(2), Some(1)), 0).expect("a number");
    test.receive(1, 0);
    test.due(1, 10);
    test.end_lease(1, 30);
    test.receive(1, 31);
    assert_eq!(test.held(), [1]);
    assert_eq!(test.extend(1, None, 32), Ok(()));
    assert_eq!(test.held(), [1]);
}

#[test]
fn a_lease_taken_with_a_stale_handle_ends_too() {
    let mut test = TestBroker::new(vec![leased_with(|rules| {
        rules.stale = Some(StaleHandle::Steals);
    })]);
    test.publish(1, 0);
    test.receive(1, 0);
    test.end_lease(1, 30);
    assert_eq!(test.extend(1, None, 35), Ok(()));
    assert_eq!(
        test.events.last(),
        Some(&BrokerEvent::Leased {
            queue: 0,
            delivery: 1,
            lease_ends: 65
        })
    );
}

#[test]
fn the_deduplication_window_outlives_the_message() {
    let mut test = TestBroker::new(vec![leased_with(|rules| {
        rules.dedupe = Some(Dedupe::Within(100));
    })]);
    assert_eq!(test.publish(7, 0), 1);
    test.receive(1, 0);
    assert_eq!(test.ack(1, 1), Ok(()));
    assert_eq!(test.publish(7, 3), 1, "a duplicate of message 1");
    assert_eq!(test.events.last(), Some(&BrokerEvent::Copy { queue: 0, message: 1 }));
    assert_eq!(test.broker.facts(0).len(), 1, "a duplicate adds no fact");
    assert_eq!(test.publish(7, 99), 1, "a duplicate does not extend the window");
    assert_eq!(test.publish(7, 100), 2);
}

#[test]
fn deduplication_while_queued_ends_with_the_message() {
    let mut test = TestBroker::new(vec![leased_with(|rules| {
        rules.dedupe = Some(Dedupe::WhileQueued);
    })]);
    assert_eq!(test.publish(7, 0), 1);
    assert_eq!(test.publish(7, 1), 1);
    test.receive(1, 2);
    assert_eq!(test.publish(7, 3), 1, "a message in flight counts as queued");
    assert_eq!(test.ack(1, 4), Ok(()));
    assert_eq!(test.publish(7, 5), 2);
}

#[test]
fn deduplication_ignores_messages_without_id() {
    let mut test = TestBroker::new(vec![leased_with(|rules| {
        rules.dedupe = Some(Dedupe::Within(100));
    })]);
    assert_eq!(test.publish_row(keyed(None, None), 0), Ok(1));
    assert_eq!(test.publish_row(keyed(None, None), 1), Ok(2));
}

#[test]
fn a_full_queue_refuses_new_messages_and_confirms_duplicates() {
    let mut test = TestBroker::new(vec![leased_with(|rules| {
        rules.capacity = Some(2);
        rules.dedupe = Some(Dedupe::WhileQueued);
    })]);
    test.publish(1, 0);
    test.publish(2, 0);
    test.receive(1, 0);
    let refused = test
        .publish_row(row(3), 1)
        .expect_err("a message in flight uses capacity");
    assert_eq!(
        (refused.class, &*refused.detail),
        (ErrorClass::Refused, "queue q is full")
    );
    assert_eq!(test.publish(2, 1), 2);
    assert_eq!(test.ack(1, 2), Ok(()));
    assert_eq!(test.publish(3, 3), 3);
}

#[test]
fn a_message_expires_in_the_queue_or_when_it_returns_from_flight() {
    for (dead, moved) in [(Some(1), 1), (None, 0)] {
        let mut schema = leased_with(|rules| {
            rules.expires = Some(20);
        });
        schema.exhausted = dead.map_or(Exhausted::Drop, Exhausted::Dead);
        let mut test = TestBroker::new(vec![schema, leased()]);
        test.publish(1, 0);
        test.publish(2, 0);
        test.receive(1, 1);
        assert!(!test.expire(1, 20), "it is in flight");
        assert!(test.expire(2, 20));
        assert_eq!(
            test.events.iter().find(|h| matches!(h, BrokerEvent::Expired { .. })),
            Some(&BrokerEvent::Expired {
                queue: 0,
                message: 2,
                dead
            })
        );
        assert_eq!(test.ready(1).len(), moved);
        test.end_lease(1, 31);
        assert_eq!(test.broker.queue(0).message_count(), 0);
        assert_eq!(test.ready(1).len(), 2 * moved);
        assert!(!test.broker.waits_for_time());
    }
}

#[test]
fn an_expired_message_unlocks_its_group() {
    let rules = leased_with(|rules| {
        rules.grouped = true;
        rules.expires = Some(20);
    });
    let mut test = TestBroker::new(vec![rules]);
    test.publish_row(keyed(Some(1), Some(1)), 0).expect("a number");
    test.receive(1, 1);
    assert_eq!(test.nack(1, Some(100), false, 2), Ok(()));
    test.publish_row(keyed(Some(2), Some(1)), 3).expect("a number");
    test.receive(1, 4);
    assert_eq!(test.held(), [0; 0]);
    assert!(test.expire(1, 20));
    assert_eq!(test.held(), [2]);
}
