//! A connection to RabbitMQ: publisher confirms, one `basic.get` at a time, manual acknowledgement.

use super::super::protocol::{Message, decode};
use super::request::RequestError;
use crashpoint::base::value::Value;
use crashpoint::model::program::TransactionAction;
use lapin::options::{
    BasicAckOptions, BasicGetOptions, BasicNackOptions, BasicPublishOptions, ConfirmSelectOptions,
    ExchangeDeclareOptions, QueueDeclareOptions,
};
use lapin::types::{AMQPValue, FieldTable, ShortString};
use lapin::{BasicProperties, Channel, Connection, ConnectionProperties, ExchangeKind};
use serde_json::Value as Json;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::future::Future;

/// Longest wait for a publisher confirm.
const WAIT_MAX: std::time::Duration = std::time::Duration::from_secs(10);

pub struct Rabbit {
    /// Dropping it closes the channels.
    connection: Connection,
    /// Has publisher confirms.
    channel: Channel,
    /// Gets the deliveries. For a service with transactions it is a second channel in transaction mode, because a channel with confirms
    /// cannot have that mode, and only the channel of a delivery can acknowledge it.
    receiving: Channel,
    transacts: bool,
    /// Delivery tags at the start of the open transaction; a rollback makes them valid again.
    transaction: RefCell<Option<Tags>>,
    /// Delivery tags of unacknowledged deliveries.
    tags: RefCell<Tags>,
}

type Tags = BTreeMap<(u16, u32), u64>;

/// Address of the broker. The heartbeat is in seconds; 0 takes the one that the server proposes.
pub fn address(port: u16, heartbeat: u16) -> String {
    format!("amqp://guest:guest@127.0.0.1:{port}/%2f?heartbeat={heartbeat}")
}

impl Rabbit {
    pub async fn connect(port: u16, heartbeat: u16, transacts: bool) -> Result<Rabbit, RequestError> {
        let address = address(port, heartbeat);
        let connecting = Connection::connect(&address, ConnectionProperties::default());
        let connected = tokio::time::timeout(WAIT_MAX, connecting).await;
        let connection = connected
            .map_err(RequestError::unreachable)?
            .map_err(RequestError::unreachable)?;
        let channel = connection.create_channel().await.map_err(RequestError::unreachable)?;
        let selected = channel.confirm_select(ConfirmSelectOptions::default()).await;
        selected.map_err(RequestError::unreachable)?;
        let mut receiving = channel.clone();
        if transacts {
            receiving = connection.create_channel().await.map_err(RequestError::unreachable)?;
            receiving.tx_select().await.map_err(RequestError::unreachable)?;
        }
        Ok(Rabbit {
            connection,
            channel,
            receiving,
            transacts,
            transaction: RefCell::default(),
            tags: RefCell::default(),
        })
    }

    pub fn is_closed(&self) -> bool {
        !self.channel.status().connected() || !self.receiving.status().connected()
    }

    /// Closes the connection after a timeout, and waits until the library knows it.
    pub async fn close(&self) {
        // The proxy may have closed it already.
        let _ = tokio::time::timeout(WAIT_MAX, self.connection.close(200, "timeout".into())).await;
    }

    pub fn holds_deliveries(&self) -> bool {
        !self.tags.borrow().is_empty()
    }

    pub async fn publish(
        &self,
        to: &str,
        row: &Json,
        (publication, volatile): (u32, bool),
        gate: impl Future<Output = ()>,
    ) -> Result<Json, RequestError> {
        let payload = payload(row);
        let properties = BasicProperties::default()
            .with_message_id(ShortString::from(publication.to_string()))
            .with_delivery_mode(if volatile { 1 } else { 2 });
        gate.await;
        let options = BasicPublishOptions::default();
        if self.is_in_transaction() {
            let channel = &self.receiving;
            let held = channel.basic_publish(to.into(), "".into(), options, payload.as_bytes(), properties);
            held.await.map_err(problem)?;
            // A publish in a transaction has no confirm; the answer to this request shows that the broker has received
            // it.
            let options = ExchangeDeclareOptions {
                passive: true,
                ..ExchangeDeclareOptions::default()
            };
            let asked = channel.exchange_declare(to.into(), ExchangeKind::Fanout, options, FieldTable::default());
            asked.await.map_err(RequestError::unknown)?;
            return Ok(Json::Null);
        }
        let published = self
            .channel
            .basic_publish(to.into(), "".into(), options, payload.as_bytes(), properties)
            .await;
        let confirm = published
            .map_err(RequestError::unknown)?
            .await
            .map_err(RequestError::unknown)?;
        match confirm.is_nack() {
            true => Err(RequestError::refused("the broker refuses the message")),
            false => Ok(Json::Null),
        }
    }

    pub fn is_in_transaction(&self) -> bool {
        self.transaction.borrow().is_some()
    }

    /// Begins, commits or rolls back a transaction.
    pub async fn transact(
        &self,
        action: &TransactionAction,
        gate: impl Future<Output = ()>,
    ) -> Result<(), RequestError> {
        match (action, self.is_in_transaction()) {
            (TransactionAction::Begin, false) => {
                gate.await;
                // The channel has this mode already; a fault needs a request to strike.
                self.transaction.replace(Some(self.tags.borrow().clone()));
                self.receiving.tx_select().await.map_err(problem)
            }
            (TransactionAction::Commit, _) => {
                gate.await;
                let committed = self.receiving.tx_commit().await.map_err(problem);
                // Without an answer the program has not seen its transaction end.
                if committed.as_ref().err().is_none_or(|error| error.closes) {
                    self.transaction.take();
                }
                committed
            }
            (TransactionAction::Rollback, _) => {
                gate.await;
                self.roll_back().await
            }
            (TransactionAction::Begin, true) => Err(RequestError::refused("a transaction is already open")),
            _ => Err(RequestError::refused("AMQP has no two-phase commit")),
        }
    }

    async fn roll_back(&self) -> Result<(), RequestError> {
        self.tags
            .borrow_mut()
            .extend(self.transaction.take().unwrap_or_default());
        self.receiving.tx_rollback().await.map_err(problem)
    }

    /// In transaction mode, an acknowledgement outside the scenario's transactions needs a commit of its own.
    async fn commit_single(&self) -> Result<(), RequestError> {
        match self.transacts && !self.is_in_transaction() {
            true => self.receiving.tx_commit().await.map_err(problem),
            false => Ok(()),
        }
    }

    /// Rolls an open transaction back.
    pub async fn end_pass(&self) {
        if self.is_in_transaction() {
            // The channel may be closed already.
            let _ = self.roll_back().await;
        }
    }

    pub async fn get(&self, queue: &str, delivery: (u16, u32)) -> Option<Message> {
        let got = self.receiving.basic_get(queue.into(), BasicGetOptions::default()).await;
        let message = got.ok().flatten()?.delivery;
        self.tags.borrow_mut().insert(delivery, message.delivery_tag);
        read(&message)
    }

    pub async fn ack(&self, queue: &str, delivery: (u16, u32)) -> Result<(), RequestError> {
        let tag = self.tags.borrow_mut().remove(&delivery);
        // A delivery that is settled has no tag; the broker then closes the channel.
        let acked = self
            .receiving
            .basic_ack(tag.unwrap_or(u64::MAX >> 1), BasicAckOptions::default())
            .await;
        acked.map_err(RequestError::unknown)?;
        self.settled(queue).await
    }

    pub async fn nack(&self, queue: &str, delivery: (u16, u32), requeue: bool) -> Result<(), RequestError> {
        let tag = self.tags.borrow_mut().remove(&delivery);
        let options = BasicNackOptions {
            requeue,
            ..BasicNackOptions::default()
        };
        let nacked = self.receiving.basic_nack(tag.unwrap_or(u64::MAX >> 1), options).await;
        nacked.map_err(RequestError::unknown)?;
        self.settled(queue).await
    }

    /// Requeues the delivery of a failed pass.
    pub async fn give_back(&self, delivery: (u16, u32)) {
        // The borrow must end before the next await.
        let tag = self.tags.borrow_mut().remove(&delivery);
        if let Some(tag) = tag {
            let options = BasicNackOptions {
                requeue: true,
                ..BasicNackOptions::default()
            };
            // On a closed connection the broker has requeued it already.
            let _ = self.receiving.basic_nack(tag, options).await;
            let _ = self.commit_single().await;
        }
    }

    /// An acknowledgement has no answer; the answer to this request shows that the broker has received it.
    async fn settled(&self, queue: &str) -> Result<(), RequestError> {
        let options = QueueDeclareOptions {
            passive: true,
            ..QueueDeclareOptions::default()
        };
        self.commit_single().await?;
        let asked = self
            .receiving
            .queue_declare(queue.into(), options, FieldTable::default());
        asked.await.map(drop).map_err(problem)
    }
}

/// An error of the protocol is a refusal that closes the channel. After any other the outcome is unknown.
fn problem(error: lapin::Error) -> RequestError {
    match error.kind() {
        lapin::ErrorKind::ProtocolError(error) => RequestError {
            closes: true,
            ..RequestError::refused(error)
        },
        lapin::ErrorKind::InvalidChannelState(..) | lapin::ErrorKind::InvalidConnectionState(..) => {
            RequestError::unreachable(error)
        }
        _ => RequestError::unknown(error),
    }
}

/// Formats a message's fields as payload.
pub fn payload(row: &Json) -> String {
    let fields: BTreeMap<String, Json> = match decode(row) {
        Value::Row(row) => row
            .fields()
            .map(|(name, value)| (name.to_string(), super::super::protocol::encode(value)))
            .collect(),
        _ => BTreeMap::new(),
    };
    serde_json::to_string(&fields).unwrap_or_default()
}

/// Quorum queues report the number of earlier deliveries, except on the first one.
fn delivery_count(message: &lapin::message::Delivery) -> Option<u32> {
    let headers = message.properties.headers().as_ref()?;
    match headers.inner().get("x-delivery-count")? {
        AMQPValue::LongLongInt(count) => u32::try_from(*count).ok(),
        AMQPValue::LongInt(count) => u32::try_from(*count).ok(),
        AMQPValue::LongUInt(count) => Some(*count),
        _ => None,
    }
    .map(|before| before + 1)
}

/// Reads a message; none if the harness did not publish it.
pub fn read(message: &lapin::message::Delivery) -> Option<Message> {
    Some(Message {
        publication: message.properties.message_id().as_ref()?.as_str().parse().ok()?,
        fields: serde_json::from_slice(&message.data).ok()?,
        deliveries: delivery_count(message),
        redelivered: message.redelivered,
        reply: None,
    })
}
