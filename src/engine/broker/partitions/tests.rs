//! Partitions and consumer groups: each rule by itself, then random operations against a reference model.

use super::append::partition_of;
use super::*;
use crate::base::fact::Stamp;
use crate::base::value::{Millis, Name, Row, Value};
use crate::engine::broker::{Broker, BrokerEvent, HandleOutcome};
use crate::engine::invariant::{Checked, EndedTurn, assert_breaks};
use crate::model::program::{Exhausted, QueueRules, QueueSchema};
use std::collections::{BTreeMap, BTreeSet};

const PARTITIONS: u32 = 3;

fn schema(lease: Option<Millis>, attempts: Option<u32>) -> QueueSchema {
    QueueSchema {
        rules: QueueRules {
            lease,
            attempts,
            partitions: Some(PARTITIONS),
            ..QueueRules::default()
        },
        exhausted: Exhausted::Drop,
        groups: ["a", "b"].map(Name::from).into(),
        fields: [Name::from("key")].into_iter().collect(),
        ..QueueSchema::plain(Name::from("q"), 0)
    }
}

fn row(key: Value) -> Row {
    Row::new([Name::from("key")].into_iter().collect(), vec![key])
}

fn at(at: Millis) -> Stamp {
    Stamp { event: at as u32, at }
}

struct TestPartitions {
    schemas: Vec<QueueSchema>,
    broker: Broker,
    events: Vec<BrokerEvent>,
}

impl TestPartitions {
    fn new(schema: QueueSchema) -> TestPartitions {
        TestPartitions {
            broker: Broker::new(1),
            schemas: vec![schema],
            events: Vec::new(),
        }
    }
    fn publish(&mut self, key: Value) -> u32 {
        self.broker
            .publish(&self.schemas, 0, row(key), None, at(1), &mut self.events)
            .expect("there is room")
    }
    fn receive(&mut self, group: u16, receiver: Receiver) {
        self.broker.join(
            &self.schemas,
            (0, group),
            receiver,
            MemberRules::default(),
            &mut self.events,
        );
        self.broker.receive(&self.schemas, 0, receiver, at(2), &mut self.events);
        assert_eq!(self.check(), Ok(()));
    }
    fn check(&self) -> Checked {
        self.broker.check(&self.schemas[0], 0, EndedTurn::default())
    }
    fn rebalance(&mut self, group: u16) -> Option<u32> {
        self.broker.rebalance(&self.schemas, 0, group, at(3), &mut self.events)
    }
    fn ack(&mut self, delivery: u32) -> HandleOutcome {
        self.broker.ack(&self.schemas, 0, delivery, at(4), &mut self.events)
    }
    fn nack(&mut self, delivery: u32, dead: bool) -> HandleOutcome {
        self.broker
            .nack(&self.schemas, 0, delivery, None, dead, at(4), &mut self.events)
    }
    fn disconnect(&mut self, receiver: Receiver, now: Millis) {
        self.broker
            .disconnect(&self.schemas, None, receiver, None, at(now), &mut self.events);
    }
    /// Receiver and message of each delivery so far.
    fn delivered(&self) -> Vec<(Receiver, u32)> {
        let message = |delivery: u32| self.broker.queue(0).message_of(delivery).expect("it was delivered");
        let pick = |h: &BrokerEvent| match h {
            BrokerEvent::Delivered { receiver, delivery, .. } => Some((*receiver, message(*delivery))),
            _ => None,
        };
        self.events.iter().filter_map(pick).collect()
    }
    /// Sums over the partitions: committed offsets, messages.
    fn positions(&self, group: usize) -> (u32, u32) {
        let positions = &self.broker.groups(0)[group].positions;
        let sum = |(a, b): (u32, u32), (c, d): &(u32, u32)| (a + c, b + d);
        positions.iter().fold((0, 0), sum)
    }
}

/// Receiver 7 has the only message.
fn with_one_delivery(schema: QueueSchema) -> TestPartitions {
    let mut test = TestPartitions::new(schema);
    test.publish(Value::Int(1));
    test.receive(0, 7);
    test.rebalance(0);
    assert_eq!((test.delivered(), test.check()), (vec![(7, 1)], Ok(())));
    test
}

#[test]
fn each_invariant_fires_on_a_state_that_breaks_it() {
    let breaks = |words: &str, corrupt: fn(&mut Partitions)| {
        let mut test = with_one_delivery(schema(None, None));
        test.broker.queues[0].with_partitions(|_, partitions| corrupt(partitions));
        assert_breaks(test.check(), words);
    };
    breaks("in one log", |partitions| partitions.clear());
    breaks("has a handle", |partitions| partitions.handles = Log::new());
    breaks("within its log", |partitions| partitions.groups[0].committed[0] = 2);
    breaks("within its log", |partitions| partitions.groups[1].next[1] = 2);
    breaks("within its log", |partitions| partitions.starts[2] = 2);
    breaks("by a member", |partitions| partitions.groups[0].readers[0] = Some(8));
}

#[test]
fn an_acknowledgement_after_the_loss_of_the_log_skips_no_message() {
    let mut volatile = schema(None, None);
    (volatile.rules.volatile, volatile.rules.stale) = (true, Some(StaleHandle::Accepted));
    let mut test = with_one_delivery(volatile);
    test.broker.down(&test.schemas, 0, at(4), &mut test.events);
    assert_eq!(test.ack(1), Ok(()));
    test.publish(Value::Int(1));
    test.receive(0, 7);
    test.rebalance(0);
    assert_eq!(test.delivered(), [(7, 1), (7, 2)]);
}

#[test]
fn the_partition_is_the_hash_of_the_key_or_the_message_number() {
    // FNV-1a, 64 bits, of "" is 0xcbf29ce484222325, of "a" 0xaf63dc4c8601ec8c.
    assert_eq!(
        partition_of(Some(&Value::text("")), 1, 10),
        (0xcbf2_9ce4_8422_2325_u64 % 10) as usize
    );
    assert_eq!(
        partition_of(Some(&Value::text("a")), 1, 10),
        (0xaf63_dc4c_8601_ec8c_u64 % 10) as usize
    );
    assert_eq!(partition_of(Some(&Value::Null), 7, 3), 1);
    assert_eq!(partition_of(None, 6, 3), 0);
    assert_eq!(
        partition_of(Some(&Value::Int(4711)), 1, 64),
        partition_of(Some(&Value::text("4711")), 2, 64)
    );
}

#[test]
fn every_consumer_group_gets_every_message_independently() {
    let mut test = TestPartitions::new(schema(None, None));
    test.receive(0, 1);
    test.receive(1, 2);
    test.rebalance(0);
    test.rebalance(1);
    test.publish(Value::text("k"));
    assert_eq!(test.delivered(), [(1, 1), (2, 1)]);
    assert_eq!(test.ack(1), Ok(()));
    assert_eq!(
        test.broker.queue(0).present().count(),
        1,
        "group b has not acknowledged it"
    );
    assert_eq!(test.ack(2), Ok(()));
    assert_eq!(test.broker.queue(0).present().count(), 0);
    assert_eq!(test.broker.facts(0).len(), 1);
}

#[test]
fn deliveries_wait_for_the_rebalance() {
    let mut test = TestPartitions::new(schema(None, None));
    test.publish(Value::Null);
    test.receive(0, 1);
    assert_eq!(test.delivered(), []);
    assert_eq!(test.rebalance(0), Some(1));
    assert_eq!(test.delivered(), [(1, 1)]);
    assert_eq!(test.rebalance(0), None, "the members have not changed");
}

#[test]
fn a_rebalance_assigns_partitions_in_the_order_of_joining() {
    let mut test = TestPartitions::new(schema(None, None));
    test.receive(0, 9);
    test.receive(0, 5);
    test.rebalance(0);
    // Message 1 is in partition 1 (second member), 2 in partition 2 and 3 in partition 0 (first member).
    test.publish(Value::Null);
    test.publish(Value::Null);
    test.publish(Value::Null);
    assert_eq!(test.delivered(), [(5, 1), (9, 2)]);
    test.broker.finish_delivery(&test.schemas, 0, 2);
    test.receive(0, 9);
    assert_eq!(test.delivered(), [(5, 1), (9, 2), (9, 3)]);
}

#[test]
fn an_ack_commits_the_offset_of_all_earlier_messages_too() {
    let mut test = TestPartitions::new(schema(None, None));
    test.receive(0, 1);
    test.rebalance(0);
    for _ in 0..3 {
        test.publish(Value::text("k"));
    }
    for delivery in 1..3 {
        test.broker.finish_delivery(&test.schemas, 0, delivery);
        test.receive(0, 1);
    }
    assert_eq!(test.delivered(), [(1, 1), (1, 2), (1, 3)]);
    assert_eq!(test.positions(0), (0, 3));
    assert_eq!(test.ack(2), Ok(()));
    assert_eq!(test.positions(0), (2, 3));
    assert_eq!(test.ack(1), Ok(()), "a committed offset never goes back");
    assert_eq!(test.positions(0), (2, 3));
}

#[test]
fn after_a_rebalance_reading_restarts_at_the_committed_offset_and_old_handles_are_stale() {
    let mut test = TestPartitions::new(schema(None, None));
    test.receive(0, 1);
    test.rebalance(0);
    test.publish(Value::text("k"));
    test.publish(Value::text("k"));
    test.ack(1).expect("a current handle");
    test.receive(0, 1);
    test.receive(0, 2);
    assert_eq!(test.rebalance(0), Some(2));
    let failure = test.ack(2).expect_err("an old generation");
    assert_eq!(
        &*failure.detail,
        "the receipt handle is of generation 1, its group is in generation 2"
    );
    test.disconnect(1, 5);
    test.rebalance(0);
    // Redelivers message 2, not message 1.
    assert_eq!(test.delivered().last(), Some(&(2, 2)));
    assert!(!test.delivered()[1..].contains(&(2, 1)));
    let mut lenient = schema(None, None);
    lenient.rules.stale = Some(StaleHandle::Accepted);
    test.schemas = vec![lenient];
    assert_eq!(test.ack(2), Ok(()));
    assert_eq!(test.positions(0), (2, 2));
}

#[test]
fn a_nack_causes_redelivery_until_the_last_attempt() {
    let mut test = TestPartitions::new(schema(None, Some(2)));
    test.receive(0, 1);
    test.rebalance(0);
    test.publish(Value::text("k"));
    test.publish(Value::text("k"));
    assert_eq!(test.nack(1, false), Ok(()));
    test.receive(0, 1);
    assert_eq!(test.delivered(), [(1, 1), (1, 1)]);
    assert_eq!(test.nack(2, false), Ok(()));
    assert!(test.events.contains(&BrokerEvent::Exhausted {
        queue: 0,
        message: 1,
        dead: None
    }));
    test.receive(0, 1);
    assert_eq!(test.delivered().last(), Some(&(1, 2)));
    assert_eq!(test.nack(3, true), Ok(()));
    assert_eq!(test.positions(0), (2, 2));
    assert!(
        test.broker
            .nack(&test.schemas, 0, 3, Some(5), false, at(5), &mut Vec::new())
            .is_err()
    );
}

#[test]
fn a_member_leaves_when_its_lease_or_its_session_timeout_ends() {
    let mut test = TestPartitions::new(schema(Some(30), None));
    test.receive(0, 1);
    test.receive(0, 2);
    test.rebalance(0);
    // No delivery in flight: the member has as long as a lease to return.
    test.disconnect(2, 10);
    assert_eq!(test.rebalance(0), None);
    assert!(test.events.contains(&BrokerEvent::SessionTimeout {
        queue: 0,
        receiver: 2,
        at: 40
    }));
    test.broker.end_session(&test.schemas, 0, 2, 39, &mut test.events);
    assert_eq!(test.rebalance(0), None);
    test.broker.end_session(&test.schemas, 0, 2, 40, &mut test.events);
    assert_eq!(test.rebalance(0), Some(2));
    assert_eq!(test.broker.groups(0)[0].members, [1]);
    // A delivery in flight: the end of its lease decides.
    test.publish(Value::text("k"));
    test.disconnect(1, 50);
    test.broker.end_session(&test.schemas, 0, 1, 100, &mut test.events);
    assert_eq!(test.rebalance(0), None);
    test.broker.end_lease(&test.schemas, 0, 1, at(101), &mut test.events);
    assert_eq!(test.rebalance(0), Some(3));
    assert_eq!(test.broker.groups(0)[0].members, [0; 0]);
    // The member returns in time.
    test.receive(0, 3);
    test.rebalance(0);
    test.broker.end_lease(&test.schemas, 0, 2, at(150), &mut test.events);
    test.receive(0, 4);
    test.rebalance(0);
    test.ack(3).expect("a current handle");
    test.disconnect(4, 200);
    test.receive(0, 4);
    test.broker.end_session(&test.schemas, 0, 4, 300, &mut test.events);
    assert_eq!(test.rebalance(0), None);
}

#[test]
fn a_broker_crash_keeps_committed_offsets_and_removes_all_members() {
    let mut test = TestPartitions::new(schema(None, None));
    test.receive(0, 1);
    test.rebalance(0);
    test.publish(Value::text("k"));
    test.publish(Value::text("k"));
    test.ack(1).expect("a current handle");
    test.receive(0, 1);
    test.broker.down(&test.schemas, 0, at(5), &mut test.events);
    assert!(test.ack(2).is_err());
    assert_eq!(test.positions(0), (1, 2));
    test.receive(0, 1);
    test.rebalance(0);
    assert_eq!(test.delivered().last(), Some(&(1, 2)));
}

mod reference_model {
    //! Lists, with every rule written out.

    use super::*;
    use proptest::prelude::*;

    #[derive(Clone, Debug)]
    enum GroupOperation {
        Publish(i64),
        Receive(Receiver),
        Rebalance(u16),
        Ack(u32),
        Nack(u32),
        FinishDelivery(u32),
        EndLease(u32),
        Disconnect(Receiver),
        EndSession(Receiver),
        Leave(Receiver),
    }

    fn operations() -> impl Strategy<Value = Vec<GroupOperation>> {
        let operation = prop_oneof![
            4 => (0i64..5).prop_map(GroupOperation::Publish),
            8 => (1u32..6).prop_map(GroupOperation::Receive),
            4 => (0u16..2).prop_map(GroupOperation::Rebalance),
            4 => (1u32..16).prop_map(GroupOperation::Ack),
            2 => (1u32..16).prop_map(GroupOperation::Nack),
            4 => (1u32..16).prop_map(GroupOperation::FinishDelivery),
            1 => (1u32..16).prop_map(GroupOperation::EndLease),
            1 => (1u32..6).prop_map(GroupOperation::Disconnect),
            1 => (1u32..6).prop_map(GroupOperation::EndSession),
            1 => (1u32..6).prop_map(GroupOperation::Leave),
        ];
        proptest::collection::vec(operation, 0..80)
    }

    #[derive(Clone, Default)]
    struct GroupModel {
        members: Vec<Receiver>,
        disconnected: BTreeSet<Receiver>,
        generation: u32,
        needs_rebalance: bool,
        stored: [usize; PARTITIONS as usize],
        next: [usize; PARTITIONS as usize],
        /// Every message that the group received.
        received: BTreeSet<u32>,
    }

    #[derive(Default)]
    struct PartitionModel {
        logs: [Vec<u32>; PARTITIONS as usize],
        groups: [GroupModel; 2],
        waiting: Vec<Receiver>,
        /// group, generation, partition, offset, receiver.
        handles: Vec<(usize, u32, usize, usize, Receiver)>,
        held: BTreeMap<u32, Receiver>,
        delivered: Vec<(Receiver, u32)>,
    }

    /// Even receivers belong to the first group, odd ones to the second.
    fn group(receiver: Receiver) -> usize {
        (receiver % 2) as usize
    }

    impl PartitionModel {
        fn assign(&mut self) {
            for receiver in self.waiting.clone() {
                let number = group(receiver);
                let group_model = &mut self.groups[number];
                if group_model.needs_rebalance || !group_model.members.contains(&receiver) {
                    continue;
                }
                let mine = |p: &usize| group_model.members[p % group_model.members.len()] == receiver;
                let waiting = (0..self.logs.len()).filter(mine);
                let waiting = waiting.filter_map(|p| Some((*self.logs[p].get(group_model.next[p])?, p)));
                let Some((message, partition)) = waiting.min() else {
                    continue;
                };
                let offset = group_model.next[partition];
                group_model.next[partition] += 1;
                group_model.received.insert(message);
                self.handles
                    .push((number, group_model.generation, partition, offset, receiver));
                self.held.insert(self.handles.len() as u32, receiver);
                self.waiting.retain(|waiting| *waiting != receiver);
                self.delivered.push((receiver, message));
            }
        }
        fn leave(&mut self, receiver: Receiver) {
            let group_model = &mut self.groups[group(receiver)];
            if !group_model.members.contains(&receiver) {
                return;
            }
            group_model.members.retain(|member| *member != receiver);
            group_model.disconnected.remove(&receiver);
            group_model.needs_rebalance = true;
        }
        fn current(&self, delivery: u32) -> Option<(usize, usize, usize)> {
            let (number, generation, partition, offset, receiver) = *self.handles.get(delivery as usize - 1)?;
            let group_model = &self.groups[number];
            let current = group_model.generation == generation && group_model.members.contains(&receiver);
            current.then_some((number, partition, offset))
        }
        fn holds(&self, receiver: Receiver) -> bool {
            self.held.values().any(|holder| *holder == receiver)
        }
    }

    fn apply(test: &mut TestPartitions, model: &mut PartitionModel, leased: bool, operation: &GroupOperation) {
        match operation {
            GroupOperation::Publish(key) => {
                let number = test.publish(Value::Int(*key));
                model.logs[partition_of(Some(&Value::Int(*key)), number, model.logs.len())].push(number);
                model.assign();
            }
            // A receiver asks when it neither waits nor holds a delivery.
            GroupOperation::Receive(receiver) if !model.waiting.contains(receiver) && !model.holds(*receiver) => {
                test.receive(group(*receiver) as u16, *receiver);
                let group_model = &mut model.groups[group(*receiver)];
                group_model.disconnected.remove(receiver);
                if !group_model.members.contains(receiver) {
                    group_model.members.push(*receiver);
                    group_model.needs_rebalance = true;
                }
                model.waiting.push(*receiver);
                model.assign();
            }
            GroupOperation::Receive(_) => {}
            GroupOperation::Rebalance(number) => {
                let group_model = &mut model.groups[usize::from(*number)];
                let expected = group_model.needs_rebalance.then_some(group_model.generation + 1);
                assert_eq!(test.rebalance(*number), expected);
                if let Some(generation) = expected {
                    group_model.generation = generation;
                    group_model.needs_rebalance = false;
                    group_model.next = group_model.stored;
                    model.held.retain(|_, holder| group(*holder) != usize::from(*number));
                    model.assign();
                }
            }
            GroupOperation::Ack(delivery) => {
                let current = model.current(*delivery);
                assert_eq!(test.ack(*delivery).is_ok(), current.is_some());
                if let Some((number, partition, offset)) = current {
                    let receiver = model.handles[*delivery as usize - 1].4;
                    let group_model = &mut model.groups[number];
                    group_model.disconnected.remove(&receiver);
                    group_model.stored[partition] = group_model.stored[partition].max(offset + 1);
                    group_model.next[partition] = group_model.next[partition].max(offset + 1);
                    model.held.remove(delivery);
                }
            }
            GroupOperation::Nack(delivery) => {
                let current = model.current(*delivery);
                assert_eq!(test.nack(*delivery, false).is_ok(), current.is_some());
                if let Some((number, partition, offset)) = current {
                    let receiver = model.handles[*delivery as usize - 1].4;
                    let group_model = &mut model.groups[number];
                    group_model.disconnected.remove(&receiver);
                    if group_model.stored[partition] <= offset {
                        group_model.next[partition] = group_model.next[partition].min(offset);
                    }
                    model.held.remove(delivery);
                    model.assign();
                }
            }
            GroupOperation::FinishDelivery(delivery) => {
                test.broker.finish_delivery(&test.schemas, 0, *delivery);
                model.held.remove(delivery);
            }
            GroupOperation::EndLease(delivery) if leased => {
                test.broker
                    .end_lease(&test.schemas, 0, *delivery, at(0), &mut test.events);
                if let Some(receiver) = model.held.remove(delivery) {
                    model.leave(receiver);
                }
            }
            GroupOperation::EndLease(_) => {}
            GroupOperation::Disconnect(receiver) => {
                test.disconnect(*receiver, 0);
                model.waiting.retain(|waiting| waiting != receiver);
                match leased {
                    false => model.leave(*receiver),
                    true => {
                        let group_model = &mut model.groups[group(*receiver)];
                        if group_model.members.contains(receiver) {
                            group_model.disconnected.insert(*receiver);
                        }
                    }
                }
            }
            GroupOperation::EndSession(receiver) => {
                let schemas = &test.schemas;
                test.broker.end_session(schemas, 0, *receiver, 30, &mut test.events);
                if model.groups[group(*receiver)].disconnected.contains(receiver) && !model.holds(*receiver) {
                    model.leave(*receiver);
                }
            }
            GroupOperation::Leave(receiver) => {
                // The process has ended and does not wait any more.
                test.broker.stop_receiving(0, *receiver);
                test.broker.leave(*receiver, &mut test.events);
                model.waiting.retain(|waiting| waiting != receiver);
                model.leave(*receiver);
            }
        }
    }

    fn compare(test: &TestPartitions, model: &PartitionModel) {
        assert_eq!(test.delivered(), model.delivered);
        for (number, state) in test.broker.groups(0).iter().enumerate() {
            let group_model = &model.groups[number];
            assert_eq!(
                (state.generation, &state.members),
                (group_model.generation, &group_model.members)
            );
            let stored: Vec<usize> = state.positions.iter().map(|(stored, _)| *stored as usize).collect();
            assert_eq!(stored, group_model.stored);
        }
        let held: Vec<(u32, Receiver)> = test
            .broker
            .queue(0)
            .in_flight()
            .map(|h| (h.delivery, h.receiver))
            .collect();
        let expected: Vec<(u32, Receiver)> = model.held.iter().map(|(d, r)| (*d, *r)).collect();
        assert_eq!(held, expected);
    }

    /// New members read and acknowledge the rest, one member for each group.
    fn read_everything(test: &mut TestPartitions, model: &mut PartitionModel) {
        for receiver in 1..6 {
            apply(test, model, false, &GroupOperation::Leave(receiver));
        }
        for receiver in [6, 7] {
            apply(test, model, false, &GroupOperation::Receive(receiver));
            apply(test, model, false, &GroupOperation::Rebalance(group(receiver) as u16));
            while let Some(delivery) = model.held.iter().find(|(_, r)| **r == receiver).map(|(d, _)| *d) {
                apply(test, model, false, &GroupOperation::Ack(delivery));
                apply(test, model, false, &GroupOperation::Receive(receiver));
            }
        }
    }

    proptest! {
        #[test]
        fn every_group_reads_every_partition_in_order_at_least_once(operations in operations(), leased: bool) {
            let mut test = TestPartitions::new(schema(leased.then_some(30), None));
            let mut model = PartitionModel::default();
            let mut before: Vec<[usize; PARTITIONS as usize]> = model.groups.iter().map(|g| g.stored).collect();
            for operation in &operations {
                apply(&mut test, &mut model, leased, operation);
                compare(&test, &model);
                for (group_model, before) in model.groups.iter().zip(&mut before) {
                    let mut offsets = group_model.stored.iter().zip(*before);
                    assert!(offsets.all(|(now, then)| *now >= then), "offsets never go back");
                    *before = group_model.stored;
                }
            }
            read_everything(&mut test, &mut model);
            compare(&test, &model);
            let all: BTreeSet<u32> = model.logs.iter().flatten().copied().collect();
            for group_model in &model.groups {
                assert_eq!(group_model.received, all, "at least once for each group");
            }
            assert_eq!(test.broker.queue(0).present().count(), 0);
        }
    }
}
