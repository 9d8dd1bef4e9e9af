//! Messages of open and aborted transactions in a log (`isolation.level`).
//!
//! A queue that has a reader of uncommitted messages accepts them at their publish. Its other readers stop at the first message of an
//! open transaction and pass over those of an aborted one. Without such a reader it accepts them at the commit; with Kafka they have
//! their place in the log from their publish on all the same.

use super::{LogPosition, MemberRules, Partitions};
use crate::base::fact::Stamp;
use crate::base::fingerprint::Fingerprint;
use crate::base::value::Row;
use crate::engine::broker::context::Context;
use crate::engine::broker::{Broker, BrokerEvent, Message, RecordChange};
use crate::model::expression::Failure;
use crate::model::program::QueueSchema;

impl Partitions {
    /// The first message from a position on that a member may read.
    pub(super) fn first_readable(&self, mut position: LogPosition, rules: MemberRules) -> Option<LogPosition> {
        if rules.reads_uncommitted {
            return Some(position);
        }
        while self.aborted.contains_key(&self.message(position)?.number) {
            position.offset += 1;
        }
        (!self.undecided.contains_key(&self.message(position)?.number)).then_some(position)
    }

    /// The end of a partition as a member sees it: for committed messages, the first one of an open transaction.
    pub(super) fn end_for(&self, partition: usize, rules: MemberRules) -> u32 {
        let open = self.undecided.keys().filter_map(|message| self.position_of(*message));
        let open = open.filter(|position| position.partition == partition && !rules.reads_uncommitted);
        let end = self.logs[partition].len() as u32; // messages have 32-bit numbers
        open.map(|position| position.offset).min().unwrap_or(end)
    }
}

impl Broker {
    /// Appends a message of an open transaction to its partition.
    pub(crate) fn publish_uncommitted(
        &mut self,
        schemas: &[QueueSchema],
        (queue, transaction): (u16, u32),
        row: Row,
        stamp: Stamp,
        events: &mut Vec<BrokerEvent>,
    ) -> Result<u32, Failure> {
        self.create_partitions(schemas, queue);
        // The mark comes first, because the publish delivers at once.
        let next = self.queue(queue).accepted_count() + 1;
        self.queues[usize::from(queue)].with_partitions(|_, all| all.undecided.insert_mut(next, transaction));
        let stored = self.publish(schemas, queue, row, None, stamp, events);
        if stored != Ok(next) {
            self.queues[usize::from(queue)].with_partitions(|_, all| all.undecided.remove_mut(&next));
        }
        stored
    }

    /// Gives a message of an open transaction its place, and returns its number. None without partitions.
    pub(in crate::engine::broker) fn reserve_record(
        &mut self,
        schemas: &[QueueSchema],
        (queue, transaction): (u16, u32),
        row: &Row,
    ) -> Option<u32> {
        schemas[usize::from(queue)].rules.partitions?;
        let number = self.queues[usize::from(queue)].next_message();
        let place = Message {
            number,
            row: row.clone(),
            deliveries: 0,
            ready_by: 0,
            origin: (queue, number),
            group: None,
            expires_at: None,
        };
        self.append_to_partition(schemas, queue, place).ok()?;
        self.queues[usize::from(queue)].with_partitions(|_, all| {
            all.undecided.insert_mut(number, transaction);
            all.reserved.insert_mut(number, ());
            number
        })
    }

    /// Accepts a message in its reserved place. Returns its number.
    pub(in crate::engine::broker) fn release_record(
        &mut self,
        (queue, number): (u16, u32),
        row: Row,
        context: &mut Context,
    ) -> u32 {
        let message = self.store(context.schema(queue), (queue, number), row, context.stamp);
        context.events.extend(message.expiry(queue));
        self.queues[usize::from(queue)].with_partitions(|_, all| {
            all.undecided.remove_mut(&number);
            all.reserved.remove_mut(&number);
            let LogPosition { partition, offset } = all.position_of(number)?;
            Some(all.logs[partition].set_mut(offset as usize, message))
        });
        self.assign(queue, context);
        number
    }

    /// Decides the messages whose transaction has ended: those of `committed` count, all others are aborted.
    pub(crate) fn decide_records(
        &mut self,
        schemas: &[QueueSchema],
        committed: Option<u32>,
        stamp: Stamp,
        events: &mut Vec<BrokerEvent>,
    ) {
        let context = &mut Context { schemas, stamp, events };
        let ended = self
            .undecided()
            .filter(|(.., own)| self.owner_of_transaction(*own).is_none());
        for (queue, message, transaction) in ended.collect::<Vec<_>>() {
            self.queues[usize::from(queue)].with_partitions(|_, partitions| {
                partitions.undecided.remove_mut(&message);
                if committed != Some(transaction) {
                    partitions.aborted.insert_mut(message, ());
                    if !partitions.reserved.remove_mut(&message) {
                        let change = RecordChange::Aborted;
                        context.events.push(BrokerEvent::Record { queue, message, change });
                    }
                }
            });
            self.assign(queue, context);
        }
    }

    pub(in crate::engine::broker) fn hash_undecided_into(&self, print: &mut Fingerprint) {
        for (queue, message, transaction) in self.undecided() {
            print.number(queue);
            print.number(message);
            let owner = self.owner_of_transaction(transaction);
            print.optional(owner, |print, (_, receiver)| print.session(receiver));
        }
    }

    /// Queue, number and transaction of each message of an open transaction.
    fn undecided(&self) -> impl Iterator<Item = (u16, u32, u32)> + '_ {
        let logs = (0u16..).zip(&self.queues);
        let logs = logs.filter_map(|(queue, state)| Some((queue, state.partitions.as_ref()?)));
        logs.flat_map(|(queue, all)| all.undecided.iter().map(move |(message, own)| (queue, *message, *own)))
    }
}
