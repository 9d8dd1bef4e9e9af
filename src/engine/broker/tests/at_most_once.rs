//! At-most-once delivery: who gets a message, and when it is lost.

use super::*;

fn listening() -> TestBroker {
    let mut schema = schema(None, None, Exhausted::Keep);
    schema.rules.at_most_once = true;
    TestBroker::new(vec![schema])
}

/// Messages that were dropped, and whether a receiver had them.
fn dropped(test: &TestBroker) -> Vec<(u32, bool)> {
    let pick = |event: &BrokerEvent| match event {
        BrokerEvent::Dropped { message, delivered, .. } => Some((*message, *delivered)),
        _ => None,
    };
    test.events.iter().filter_map(pick).collect()
}

impl TestBroker {
    /// Lets the receivers accept what is offered, in this order.
    fn accept(&mut self, receivers: &[Receiver]) {
        for receiver in receivers {
            self.broker.accept_offer(0, *receiver, &mut self.events);
        }
    }
}

#[test]
fn a_message_that_nobody_listens_for_is_dropped() {
    let mut test = listening();
    test.publish(1, 0);
    test.receive(7, 1);
    test.publish(2, 2);
    assert_eq!(dropped(&test), [(1, false)]);
    assert_eq!(test.held(), [2]);
}

#[test]
fn a_busy_receiver_still_gets_messages() {
    let mut test = listening();
    test.receive(7, 0);
    test.publish(1, 1);
    test.publish(2, 2);
    assert_eq!(test.delivered(), [(7, 1), (7, 2)]);
}

#[test]
fn the_first_listener_that_accepts_a_message_gets_it() {
    let mut test = listening();
    test.receive(7, 0);
    test.receive(3, 0);
    test.publish(1, 1);
    let offers = |test: &TestBroker| {
        let offered = test.events.iter().filter_map(|event| match event {
            BrokerEvent::Offered { receiver, .. } => Some(*receiver),
            _ => None,
        });
        offered.collect::<Vec<_>>()
    };
    assert_eq!(offers(&test), [7, 3]);
    test.accept(&[7, 3]);
    test.publish(2, 2);
    assert_eq!(offers(&test), [7, 3, 3, 7], "by default they take turns");
    test.accept(&[7, 3]);
    assert_eq!(test.delivered(), [(7, 1), (7, 2)]);
}

#[test]
fn an_offered_message_is_dropped_if_all_listeners_are_gone() {
    let mut test = listening();
    test.receive(7, 0);
    test.receive(3, 0);
    test.publish(1, 1);
    test.disconnect(7, 1);
    test.disconnect(3, 1);
    test.accept(&[7, 3]);
    assert_eq!(dropped(&test), [(1, false)]);
}

#[test]
fn acknowledgements_have_no_effect_and_nothing_is_redelivered() {
    let mut test = listening();
    test.receive(7, 0);
    for id in 1..=3 {
        test.publish(id, 1);
    }
    assert_eq!(test.ack(1, 2), Ok(()));
    assert_eq!(test.nack(2, None, false, 2), Ok(()));
    test.disconnect(7, 3);
    assert_eq!(dropped(&test), [(2, true), (1, true), (3, true)]);
    test.receive(3, 4);
    assert_eq!(test.delivered().len(), 3);
    assert_eq!(test.broker.queue(0).message_count(), 0);
}

#[test]
fn an_outage_of_the_broker_costs_the_connection_but_no_received_message() {
    let mut test = listening();
    test.receive(7, 0);
    test.publish(1, 1);
    let cut_off = test.broker.down(&test.schemas, 0, at(2), &mut test.events);
    assert_eq!(cut_off, [7]);
    assert_eq!(test.held(), [1]);
    test.publish(2, 3);
    assert_eq!(dropped(&test), [(2, false)]);
}
