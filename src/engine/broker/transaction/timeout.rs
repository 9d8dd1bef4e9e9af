//! Transaction timeout: the broker aborts a transaction that stays open for too long.
//!
//! The time counts from the first publish or acknowledgement, because Kafka's coordinator learns of a transaction only then. It does
//! not learn of a crash, so the durable transaction of a crashed process stays open until its timeout.

use crate::engine::broker::{Broker, Receiver};
use crate::model::program::InstanceId;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Clock {
    NotStarted,
    Running,
}

impl Broker {
    /// Gives the transaction that a receiver has just opened the settings of its client.
    pub(crate) fn configure_transaction(
        &mut self,
        broker: u16,
        receiver: Receiver,
        has_timeout: bool,
        is_durable: bool,
    ) {
        if let Some(transaction) = self.transactions.open.get_mut(&(broker, receiver)) {
            transaction.clock = has_timeout.then_some(Clock::NotStarted);
            transaction.is_durable = is_durable;
        }
    }

    /// Returns the number of a receiver's transaction if its time begins to run now.
    pub(crate) fn start_clock(&mut self, broker: u16, receiver: Receiver) -> Option<u32> {
        let transaction = self.transactions.open.get_mut(&(broker, receiver))?;
        (transaction.clock == Some(Clock::NotStarted)).then_some(())?;
        transaction.clock = Some(Clock::Running);
        Some(transaction.number)
    }

    /// Broker and receiver of a transaction that is open.
    pub(crate) fn owner_of_transaction(&self, number: u32) -> Option<(u16, Receiver)> {
        let mut open = self.transactions.open.iter();
        let (key, _) = open.find(|(_, own)| own.number == number)?;
        Some(*key)
    }

    /// Keeps the durable transactions of a receiver open beyond its end, if a timeout will end them.
    pub(crate) fn abandon_transactions(&mut self, receiver: Receiver, process: InstanceId) {
        let open = self.transactions.open.iter();
        let kept = open.filter(|(key, own)| key.1 == receiver && own.is_durable && own.clock == Some(Clock::Running));
        let kept: Vec<(u16, Receiver)> = kept.map(|(key, _)| *key).collect();
        for key in &kept {
            if let Some(transaction) = self.transactions.open.get_mut(key) {
                transaction.abandoned_by = Some(process);
            }
        }
    }

    /// Numbers of the transactions that a process has abandoned.
    pub(crate) fn abandoned_by(&self, process: InstanceId) -> Vec<u32> {
        let open = self.transactions.open.values();
        let abandoned = open.filter(|own| own.abandoned_by == Some(process));
        abandoned.map(|own| own.number).collect()
    }

    pub(in crate::engine::broker) fn has_abandoned_transaction(&self) -> bool {
        self.transactions.open.values().any(|own| own.abandoned_by.is_some())
    }
}
