//! The messages that transactions hold, for the picture and the verdict.

use super::BrokerTransaction;
use crate::base::value::{Name, Row};
use crate::engine::broker::{Broker, Message, Queue, Receiver};

/// Owner of a transaction.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum TransactionOwner<'a> {
    /// The receiver whose transaction is open.
    Open(Receiver),
    /// The identifier; anyone who knows it can decide.
    Prepared(&'a Name),
}

/// A message that a transaction holds.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct HeldMessage<'a> {
    pub holder: TransactionOwner<'a>,
    pub row: &'a Row,
    /// The acknowledged message of a prepared transaction; none for a publish.
    pub message: Option<&'a Message>,
}

impl Broker {
    /// Messages of a queue that transactions hold: publishes, and acknowledgements of prepared transactions.
    pub fn held(&self, queue: u16) -> impl Iterator<Item = HeldMessage<'_>> {
        let open = self
            .transactions
            .open
            .iter()
            .filter(|(_, own)| own.abandoned_by.is_none());
        let open = open.map(|((_, receiver), transaction)| (TransactionOwner::Open(*receiver), transaction));
        let prepared = self.transactions.prepared.iter();
        let prepared =
            prepared.map(|((_, identifier), transaction)| (TransactionOwner::Prepared(identifier), transaction));
        open.chain(prepared)
            .flat_map(move |(holder, transaction)| transaction.held(holder, queue, self.queue(queue)))
    }
}

impl BrokerTransaction {
    fn held<'a>(
        &'a self,
        holder: TransactionOwner<'a>,
        queue: u16,
        state: &'a Queue,
    ) -> impl Iterator<Item = HeldMessage<'a>> {
        let publishes = self.publishes.iter().filter(move |publish| publish.queue == queue);
        let publishes = publishes.map(move |publish| HeldMessage {
            holder,
            row: &publish.row,
            message: None,
        });
        let acknowledged = self.acknowledged.iter().filter(move |(of, _)| *of == queue);
        let acknowledged = acknowledged.filter_map(|(_, message)| state.in_doubt(*message));
        let acknowledged = acknowledged.map(move |message| HeldMessage {
            holder,
            row: &message.row,
            message: Some(message),
        });
        publishes.chain(acknowledged)
    }
}
