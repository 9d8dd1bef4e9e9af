//! A connection to NATS without JetStream: publishes, and listens as a member of queue groups.

use super::super::protocol::Message;
use super::jetstream::PUBLICATION;
use super::rabbitmq::payload;
use super::request::RequestError;
use async_nats::{Client, HeaderMap, Subscriber, connection::State};
use futures_util::{FutureExt, StreamExt};
use serde_json::Value as Json;
use std::collections::BTreeMap;
use std::future::Future;
use std::time::Duration;
use tokio::sync::Mutex;
use tokio::time::timeout;

/// Time for an answer, and attempts: a client that reconnects loses what it was sending.
const ANSWER_MAX: Duration = Duration::from_secs(1);
const ATTEMPTS: u32 = 10;

/// A client and a subscription to its own messages.
pub struct Echo {
    client: Client,
    subject: String,
    /// With the number of the last message.
    echoes: Mutex<(Subscriber, u32)>,
}

impl Echo {
    pub async fn new(client: Client) -> Result<Echo, async_nats::SubscribeError> {
        let subject = client.new_inbox();
        let echoes = Mutex::new((client.subscribe(subject.clone()).await?, 0));
        Ok(Echo {
            client,
            subject,
            echoes,
        })
    }

    /// Sends a message to itself. When it is back, the server has processed everything that this client sent before, and the client has
    /// received everything that the server sent it before.
    pub async fn round_trip(&self) -> Result<(), async_nats::PublishError> {
        let (echoes, number) = &mut *self.echoes.lock().await;
        *number += 1;
        let sent = number.to_string();
        self.client.publish(self.subject.clone(), sent.clone().into()).await?;
        while echoes.next().await.is_some_and(|echo| echo.payload != sent) {}
        Ok(())
    }
}

pub struct CoreNats {
    client: Client,
    echo: Echo,
    /// By queue group, the subscriptions to its subjects.
    groups: Mutex<BTreeMap<String, Vec<Subscriber>>>,
}

impl CoreNats {
    pub async fn connect(port: u16) -> Result<CoreNats, RequestError> {
        let connected = async_nats::connect(format!("nats://127.0.0.1:{port}")).await;
        let client = connected.map_err(RequestError::unreachable)?;
        let echo = Echo::new(client.clone()).await.map_err(RequestError::unreachable)?;
        Ok(CoreNats {
            client,
            echo,
            groups: Mutex::default(),
        })
    }

    pub fn is_closed(&self) -> bool {
        self.client.connection_state() != State::Connected
    }

    /// The server does not confirm a publish; the round trip shows that it has processed it.
    pub async fn publish(
        &self,
        to: &str,
        row: &Json,
        publication: u32,
        gate: impl Future<Output = ()>,
    ) -> Result<Json, RequestError> {
        let mut headers = HeaderMap::new();
        headers.insert(PUBLICATION, publication.to_string().as_str());
        gate.await;
        let sent = self
            .client
            .publish_with_headers(to.to_string(), headers, payload(row).into());
        sent.await.map_err(RequestError::unknown)?;
        self.echo.round_trip().await.map_err(RequestError::unknown)?;
        Ok(Json::Null)
    }

    /// Listens as a member of the group, and returns the next message that has arrived. The client reconnects and subscribes again by
    /// itself, and keeps what it has received.
    pub async fn get(&self, group: &str, subjects: Vec<String>) -> Option<Message> {
        let mut groups = self.groups.lock().await;
        if !groups.contains_key(group) {
            let mut subscriptions = Vec::new();
            for subject in subjects {
                let subscription = self.client.queue_subscribe(subject, group.to_string()).await;
                subscriptions.push(subscription.ok()?);
            }
            groups.insert(group.to_string(), subscriptions);
        }
        for _ in 0..ATTEMPTS {
            if timeout(ANSWER_MAX, self.echo.round_trip()).await.is_ok() {
                break;
            }
        }
        let mut arrived = groups.get_mut(group)?.iter_mut();
        arrived
            .find_map(|subscription| subscription.next().now_or_never().flatten())
            .and_then(|message| read(&message))
    }
}

/// Reads a message; none if the harness did not publish it.
pub fn read(message: &async_nats::Message) -> Option<Message> {
    Some(Message {
        publication: message.headers.as_ref()?.get(PUBLICATION)?.as_str().parse().ok()?,
        fields: serde_json::from_slice(&message.payload).ok()?,
        deliveries: None,
        redelivered: false,
        reply: None,
    })
}
