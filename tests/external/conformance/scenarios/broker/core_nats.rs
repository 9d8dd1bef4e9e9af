//! Queues on NATS without JetStream: a queue is a subject and a queue group. Its members also subscribe to the subjects of the topics
//! that the queue is bound to.
//!
//! The scheduler subscribes to all subjects outside the groups, and so sees what the server accepts. The server's monitoring port says
//! who listens.

use super::super::worker::{Echo, core_nats_message};
use super::{BrokerError, StoredMessage, row_of};
use async_nats::Subscriber;
use crashpoint::model::program::Program;
use futures_util::{FutureExt, StreamExt};
use serde_json::Value as Json;
use std::io::{Read, Write};
use std::net::TcpStream;
use std::rc::Rc;
use tokio::runtime::Handle;

pub struct CoreNats {
    runtime: Handle,
    program: Rc<Program>,
    prefix: String,
    monitoring: u16,
    echo: Echo,
    /// With the queues that get the messages of the subject.
    subscriptions: Vec<(Subscriber, Vec<u16>)>,
    /// By queue, messages that are not read yet.
    accepted: Vec<Vec<StoredMessage>>,
}

/// Subjects of a queue: its own, and those of its topics.
pub fn subjects(program: &Program, prefix: &str, queue: u16) -> Vec<String> {
    let of_queue = destinations(program).filter(|(_, queues)| queues.contains(&queue));
    of_queue.map(|(name, _)| format!("{prefix}{name}")).collect()
}

/// Queues and topics, each with the queues that get its messages.
fn destinations(program: &Program) -> impl Iterator<Item = (&str, Vec<u16>)> {
    let queues = (0..)
        .zip(&program.queues)
        .map(|(number, queue)| (&*queue.name, vec![number]));
    let topics = program.topics.iter().map(|topic| (&*topic.name, topic.queues.clone()));
    queues.chain(topics)
}

async fn listen(
    port: u16,
    prefix: &str,
    program: &Program,
) -> Result<(Echo, Vec<(Subscriber, Vec<u16>)>), BrokerError> {
    let client = async_nats::connect(format!("nats://127.0.0.1:{port}")).await?;
    let mut subscriptions = Vec::new();
    for (name, queues) in destinations(program) {
        let subscription = client.subscribe(format!("{prefix}{name}")).await?;
        subscriptions.push((subscription, queues));
    }
    let echo = Echo::new(client).await?;
    // The server knows the subscriptions before the first publish.
    echo.round_trip().await?;
    Ok((echo, subscriptions))
}

impl CoreNats {
    /// Connects and subscribes. Errors: the server is unreachable.
    pub fn new(
        runtime: &Handle,
        (port, monitoring): (u16, u16),
        prefix: &str,
        program: &Rc<Program>,
    ) -> Result<CoreNats, BrokerError> {
        let (echo, subscriptions) = runtime.block_on(listen(port, prefix, program))?;
        Ok(CoreNats {
            runtime: runtime.clone(),
            program: Rc::clone(program),
            prefix: prefix.to_string(),
            monitoring,
            echo,
            subscriptions,
            accepted: vec![Vec::new(); program.queues.len()],
        })
    }

    /// Connects again after a restart of the server.
    pub fn reconnect(&mut self, port: u16) -> Result<(), BrokerError> {
        (self.echo, self.subscriptions) = self.runtime.block_on(listen(port, &self.prefix, &self.program))?;
        Ok(())
    }

    pub fn accepted(&mut self, queue: u16) -> Result<Vec<StoredMessage>, BrokerError> {
        self.runtime.block_on(self.echo.round_trip())?;
        for (subscription, queues) in &mut self.subscriptions {
            while let Some(Some(message)) = subscription.next().now_or_never() {
                let Some(message) = core_nats_message(&message) else {
                    continue;
                };
                for queue in queues.iter().copied() {
                    self.accepted[usize::from(queue)].push(StoredMessage {
                        publication: message.publication,
                        row: row_of(&self.program, queue, &message.fields),
                        redelivered: false,
                    });
                }
            }
        }
        Ok(std::mem::take(&mut self.accepted[usize::from(queue)]))
    }

    /// Number of members of the queue group. Errors: the server does not answer.
    pub fn listeners(&self, queue: u16) -> Result<usize, BrokerError> {
        let name = &self.program.queues[usize::from(queue)].name;
        let mut stream = TcpStream::connect(("127.0.0.1", self.monitoring))?;
        let request = format!("GET /subsz?subs=1&test={0}{name} HTTP/1.0\r\n\r\n", self.prefix);
        stream.write_all(request.as_bytes())?;
        let mut answer = String::new();
        stream.read_to_string(&mut answer)?;
        let (_, body) = answer.split_once("\r\n\r\n").ok_or("an answer without a body")?;
        let found: Json = serde_json::from_str(body)?;
        let subscriptions = found["subscriptions_list"].as_array().map_or(&[][..], Vec::as_slice);
        Ok(subscriptions.iter().filter(|one| one.get("qgroup").is_some()).count())
    }
}
