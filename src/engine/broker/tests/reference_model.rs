//! Reference model of a queue: a plain list of messages and their states.

use super::*;
use crate::model::program::{Dedupe, QueueRules};
use proptest::prelude::*;

#[derive(Clone, Debug)]
enum QueueOperation {
    Publish {
        id: Option<i64>,
        key: Option<i64>,
        after: Option<Millis>,
    },
    Receive(Receiver),
    Ack(u32),
    Nack {
        delivery: u32,
        after: Option<Millis>,
        dead: bool,
    },
    Extend(u32),
    Disconnect(Receiver),
    /// Time advances, and timers fire.
    AdvanceTime(Millis),
}

fn operations() -> impl Strategy<Value = Vec<QueueOperation>> {
    let maybe = |range| proptest::option::of(range);
    let publish = (maybe(0i64..4), maybe(0i64..3), maybe(1i64..20));
    let nack = (1u32..16, maybe(1i64..20), proptest::bool::weighted(0.2));
    let operation = prop_oneof![
        4 => publish.prop_map(|(id, key, after)| QueueOperation::Publish { id, key, after }),
        4 => (1u32..4).prop_map(QueueOperation::Receive),
        3 => (1u32..16).prop_map(QueueOperation::Ack),
        2 => nack.prop_map(|(delivery, after, dead)| QueueOperation::Nack { delivery, after, dead }),
        1 => (1u32..16).prop_map(QueueOperation::Extend),
        1 => (1u32..4).prop_map(QueueOperation::Disconnect),
        3 => (1i64..25).prop_map(QueueOperation::AdvanceTime),
    ];
    proptest::collection::vec(operation, 0..60)
}

/// Rules of a queue; its dead-letter queue has none.
fn rules() -> impl Strategy<Value = QueueSchema> {
    let exhausted = prop_oneof![Just(Exhausted::Dead(1)), Just(Exhausted::Drop), Just(Exhausted::Keep)];
    let dedupe = prop_oneof![
        Just(None),
        (1i64..40).prop_map(|time| Some(Dedupe::Within(time))),
        Just(Some(Dedupe::WhileQueued)),
        (1u32..5).prop_map(|count| Some(Dedupe::Last(count))),
    ];
    let expires = proptest::option::of((1i64..60, any::<bool>()));
    let counts = (proptest::option::of(1u32..6), proptest::option::of(1u32..4));
    (any::<bool>(), any::<bool>(), exhausted, dedupe, expires, counts).prop_map(
        |(leased, grouped, exhausted, dedupe, expires, (capacity, attempts))| QueueSchema {
            rules: QueueRules {
                lease: leased.then_some(30),
                grouped,
                dedupe,
                capacity,
                attempts,
                expires: expires.map(|(after, _)| after),
                drops_expired: expires.is_some_and(|(_, drops)| drops),
                ..QueueRules::default()
            },
            exhausted,
            ..QueueSchema::plain(Name::from("q"), 0)
        },
    )
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum MessageState {
    Ready,
    Delayed(Millis),
    /// Delivery, receiver, end of the lease.
    Held(u32, Receiver, Option<Millis>),
    Gone,
    /// Exhausted and kept by the queue.
    Kept,
    Dead,
}

#[derive(Clone, Debug)]
struct ModelMessage {
    id: Option<i64>,
    key: Option<i64>,
    accepted: Millis,
    deliveries: u32,
    state: MessageState,
}

impl ModelMessage {
    fn is_present(&self) -> bool {
        matches!(
            self.state,
            MessageState::Ready | MessageState::Delayed(_) | MessageState::Held(..)
        )
    }
    /// In flight, or waiting for redelivery.
    fn locks_its_group(&self) -> bool {
        match self.state {
            MessageState::Held(..) => true,
            MessageState::Delayed(_) => self.deliveries > 0,
            _ => false,
        }
    }
}

struct QueueModel {
    schema: QueueSchema,
    /// Message n is at index n - 1.
    messages: Vec<ModelMessage>,
    waiting: Vec<Receiver>,
    deliveries: u32,
    now: Millis,
}

impl QueueModel {
    fn publish(&mut self, id: Option<i64>, key: Option<i64>, after: Option<Millis>) -> Option<u32> {
        let is_original = |(index, item): (usize, &ModelMessage)| {
            let known = match self.schema.rules.dedupe {
                None => false,
                Some(Dedupe::Within(window)) => self.now < item.accepted + window,
                Some(Dedupe::WhileQueued) => item.is_present(),
                Some(Dedupe::Last(count)) => self.messages.len() - index <= count as usize,
            };
            known && id.is_some() && item.id == id
        };
        if let Some(index) = self.messages.iter().enumerate().position(is_original) {
            return Some(index as u32 + 1);
        }
        let here = self.messages.iter().filter(|item| item.is_present()).count();
        if self
            .schema
            .rules
            .capacity
            .is_some_and(|capacity| here >= capacity as usize)
        {
            return None;
        }
        self.messages.push(ModelMessage {
            id,
            key,
            accepted: self.now,
            deliveries: 0,
            state: after.map_or(MessageState::Ready, |after| MessageState::Delayed(self.now + after)),
        });
        self.assign();
        Some(self.messages.len() as u32)
    }

    fn assign(&mut self) {
        while !self.waiting.is_empty() {
            let grouped = self.schema.rules.grouped;
            let locked = |key: Option<i64>| {
                grouped
                    && key.is_some()
                    && self
                        .messages
                        .iter()
                        .any(|item| item.key == key && item.locks_its_group())
            };
            let next = self
                .messages
                .iter()
                .position(|item| item.state == MessageState::Ready && !locked(item.key));
            let Some(next) = next else { return };
            let receiver = self.waiting.remove(0);
            self.deliveries += 1;
            let lease_ends = self.schema.rules.lease.map(|lease| self.now + lease);
            self.messages[next].deliveries += 1;
            self.messages[next].state = MessageState::Held(self.deliveries, receiver, lease_ends);
        }
    }

    fn of_delivery(&self, delivery: u32) -> Option<usize> {
        let is_it = |item: &ModelMessage| matches!(item.state, MessageState::Held(number, ..) if number == delivery);
        self.messages.iter().position(is_it)
    }

    fn is_exhausted(&self, item: usize) -> bool {
        self.schema
            .rules
            .attempts
            .is_some_and(|attempts| self.messages[item].deliveries >= attempts)
    }

    fn is_expired(&self, item: usize) -> bool {
        let expires = self.schema.rules.expires;
        expires.is_some_and(|time| self.now >= self.messages[item].accepted + time)
    }

    fn expire(&mut self, item: usize) {
        let dead = self.schema.expired_to();
        self.messages[item].state = if dead.is_some() {
            MessageState::Dead
        } else {
            MessageState::Gone
        };
        self.assign();
    }

    fn give_up(&mut self, item: usize) {
        self.messages[item].state = match self.schema.exhausted {
            Exhausted::Dead(_) => MessageState::Dead,
            Exhausted::Drop => MessageState::Gone,
            Exhausted::Keep => MessageState::Kept,
        };
        self.assign();
    }

    fn return_message(&mut self, item: usize) {
        if self.is_exhausted(item) {
            self.give_up(item);
        } else if self.is_expired(item) {
            self.expire(item);
        } else {
            self.messages[item].state = MessageState::Ready;
            self.assign();
        }
    }

    fn nack(&mut self, item: usize, after: Option<Millis>, dead: bool) {
        match after {
            _ if dead => self.give_up(item),
            Some(after) if !self.is_exhausted(item) && !self.is_expired(item) => {
                self.messages[item].state = MessageState::Delayed(self.now + after);
            }
            _ => self.return_message(item),
        }
    }

    fn numbers(&self, which: impl Fn(&ModelMessage) -> bool) -> Vec<u32> {
        let numbered = (1u32..).zip(&self.messages);
        numbered.filter(|(_, item)| which(item)).map(|(n, _)| n).collect()
    }
}

/// The queue under test, its model, and the timers that the kernel would keep.
struct ModelComparison {
    test: TestBroker,
    model: QueueModel,
    /// In the order of their announcement.
    timers: Vec<(Millis, BrokerEvent)>,
}

impl ModelComparison {
    fn new(schema: QueueSchema) -> ModelComparison {
        let dead = QueueSchema::plain(Name::from("dead"), 0);
        ModelComparison {
            test: TestBroker::new(vec![schema.clone(), dead]),
            model: QueueModel {
                schema,
                messages: Vec::new(),
                waiting: Vec::new(),
                deliveries: 0,
                now: 0,
            },
            timers: Vec::new(),
        }
    }

    fn apply(&mut self, operation: &QueueOperation) {
        let (test, model) = (&mut self.test, &mut self.model);
        let now = model.now;
        match *operation {
            QueueOperation::Publish { id, key, after } => {
                let published = test.publish_after(keyed(id, key), after, now);
                assert_eq!(published.ok(), model.publish(id, key, after));
            }
            QueueOperation::Receive(receiver) => {
                test.receive(receiver, now);
                model.waiting.push(receiver);
                model.assign();
            }
            QueueOperation::Ack(delivery) => {
                let held = model.of_delivery(delivery);
                assert_eq!(test.ack(delivery, now).is_ok(), held.is_some());
                if let Some(item) = held {
                    model.messages[item].state = MessageState::Gone;
                    model.assign();
                }
            }
            QueueOperation::Nack { delivery, after, dead } => {
                let held = model.of_delivery(delivery);
                assert_eq!(test.nack(delivery, after, dead, now).is_ok(), held.is_some());
                if let Some(item) = held {
                    model.nack(item, after, dead);
                }
            }
            QueueOperation::Extend(delivery) => {
                let held = model
                    .of_delivery(delivery)
                    .filter(|_| model.schema.rules.lease.is_some());
                assert_eq!(test.extend(delivery, None, now).is_ok(), held.is_some());
                if let Some(MessageState::Held(.., ends)) = held.map(|item| &mut model.messages[item].state) {
                    *ends = Some(now + 30);
                }
            }
            QueueOperation::Disconnect(receiver) => {
                test.disconnect(receiver, now);
                model.waiting.retain(|waiting| *waiting != receiver);
                let of = |state: &MessageState| matches!(state, MessageState::Held(_, by, None) if *by == receiver);
                let mut returning: Vec<u32> = Vec::new();
                for item in model.messages.iter().filter(|item| of(&item.state)) {
                    if let MessageState::Held(delivery, ..) = item.state {
                        returning.push(delivery);
                    }
                }
                returning.sort_unstable();
                for delivery in returning {
                    if let Some(item) = model.of_delivery(delivery) {
                        model.return_message(item);
                    }
                }
            }
            QueueOperation::AdvanceTime(time) => self.advance_time(now + time),
        }
        self.note_timers();
    }

    fn note_timers(&mut self) {
        for event in std::mem::take(&mut self.test.events) {
            let at = match &event {
                BrokerEvent::Delivered { lease_ends, .. } => *lease_ends,
                BrokerEvent::Delayed { due, .. } => Some(*due),
                BrokerEvent::Expires { queue: 0, at, .. } => Some(*at),
                _ => None,
            };
            self.timers.extend(at.map(|at| (at, event)));
        }
    }

    fn advance_time(&mut self, until: Millis) {
        loop {
            self.note_timers();
            let first = (0..self.timers.len()).min_by_key(|index| (self.timers[*index].0, *index));
            let Some(first) = first.filter(|first| self.timers[*first].0 <= until) else {
                break;
            };
            let (at, due) = self.timers.remove(first);
            self.model.now = at;
            self.fire_timer(&due);
        }
        self.model.now = until;
    }

    fn fire_timer(&mut self, due: &BrokerEvent) {
        let now = self.model.now;
        match *due {
            BrokerEvent::Delivered { delivery, .. } => match self.test.broker.lease_ends(0, delivery) {
                Some(at) if at > now => self.timers.push((at, due.clone())),
                _ => {
                    self.test.end_lease(delivery, now);
                    if let Some(item) = self.model.of_delivery(delivery) {
                        self.model.return_message(item);
                    }
                }
            },
            BrokerEvent::Delayed { message, .. } => {
                self.test.due(message, now);
                let item = message as usize - 1;
                if matches!(self.model.messages[item].state, MessageState::Delayed(_)) {
                    self.model.messages[item].state = MessageState::Ready;
                    self.model.assign();
                }
            }
            BrokerEvent::Expires { message, .. } => {
                self.test.expire(message, now);
                let item = message as usize - 1;
                if matches!(
                    self.model.messages[item].state,
                    MessageState::Ready | MessageState::Delayed(_)
                ) {
                    self.model.expire(item);
                }
            }
            _ => {}
        }
    }

    fn compare(&self) {
        let (queue, model) = (self.test.broker.queue(0), &self.model);
        assert_eq!(
            self.test.ready(0),
            model.numbers(|item| item.state == MessageState::Ready)
        );
        let delayed: Vec<u32> = queue.delayed().map(|(_, message)| message.number).collect();
        assert_eq!(
            delayed,
            model.numbers(|item| matches!(item.state, MessageState::Delayed(_)))
        );
        let kept: Vec<u32> = queue.dead().map(|message| message.number).collect();
        assert_eq!(kept, model.numbers(|item| item.state == MessageState::Kept));
        let mut dead: Vec<u32> = self.test.broker.queue(1).present().map(|m| m.origin.1).collect();
        dead.sort_unstable();
        assert_eq!(dead, model.numbers(|item| item.state == MessageState::Dead));
        let mut held: Vec<(u32, u32)> = queue.in_flight().map(|h| (h.message.number, h.delivery)).collect();
        held.sort_unstable();
        let numbered = (1u32..).zip(&model.messages);
        let expected = numbered.filter_map(|(number, item)| match item.state {
            MessageState::Held(delivery, ..) => Some((number, delivery)),
            _ => None,
        });
        assert_eq!(held, expected.collect::<Vec<_>>());
        assert_eq!(
            queue.accepted.len(),
            model.messages.len(),
            "everything accepted is accounted for"
        );
        assert_eq!(
            queue.message_count(),
            model.messages.iter().filter(|item| item.is_present()).count()
        );
    }

    /// Invariants that hold whatever the model says.
    fn check(&self) {
        let queue = self.test.broker.queue(0);
        let mut messages: Vec<u32> = queue.in_flight().map(|held| held.message.number).collect();
        let count = messages.len();
        messages.sort_unstable();
        messages.dedup();
        assert_eq!(messages.len(), count, "one receiver per message");
        let mut groups: Vec<&Value> = queue
            .in_flight()
            .filter_map(|held| held.message.group.as_ref())
            .collect();
        let count = groups.len();
        groups.sort();
        groups.dedup();
        assert_eq!(groups.len(), count, "one message in flight per group");
    }
}

proptest! {
    #[test]
    fn a_queue_behaves_as_its_reference_model(rules in rules(), operations in operations()) {
        let mut comparison = ModelComparison::new(rules);
        for operation in &operations {
            comparison.apply(operation);
            comparison.compare();
            comparison.check();
        }
    }
}
