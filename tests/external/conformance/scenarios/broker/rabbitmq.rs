//! Queues on RabbitMQ. Each destination is a fanout exchange. Each queue has an audit queue with the same messages,
//! from which the scheduler reads what was accepted.

use super::super::worker::{rabbit_address, rabbit_message};
use super::super::written::ServerDefaults;
use super::{BrokerError, StoredMessage, refuses_when_full, row_of};
use crashpoint::base::value::Millis;
use crashpoint::model::program::{Exhausted, Program};
use lapin::options::{
    BasicAckOptions, BasicGetOptions, ExchangeDeclareOptions, ExchangeDeleteOptions, QueueBindOptions,
    QueueDeclareOptions, QueueDeleteOptions,
};
use lapin::types::{AMQPValue, FieldTable};
use lapin::{Channel, Connection, ConnectionProperties, ExchangeKind};
use std::rc::Rc;
use tokio::runtime::Handle;

pub struct Rabbit {
    runtime: Handle,
    program: Rc<Program>,
    prefix: String,
    /// All queues of the scenario are quorum queues.
    quorum: bool,
    connection: Connection,
    channel: Channel,
}

async fn connect(port: u16) -> Result<(Connection, Channel), lapin::Error> {
    let connection = Connection::connect(&rabbit_address(port, 0), ConnectionProperties::default()).await?;
    let channel = connection.create_channel().await?;
    Ok((connection, channel))
}

impl Rabbit {
    /// Errors: the server is unreachable.
    pub async fn defaults(port: u16) -> Result<ServerDefaults, BrokerError> {
        // A dropped channel would begin to close, and the connection could not.
        let (connection, _channel) = connect(port).await?;
        let seconds = connection.configuration().heartbeat();
        // The answer is known, whatever becomes of the connection.
        let _ = connection.close(200, "done".into()).await;
        Ok(ServerDefaults {
            heartbeat: (seconds > 0).then(|| Millis::from(seconds) * 1_000),
            ..ServerDefaults::default()
        })
    }

    /// Connects and declares the queues. Errors: the broker rejects one.
    pub fn new(
        runtime: &Handle,
        port: u16,
        prefix: &str,
        program: &Rc<Program>,
        quorum: bool,
    ) -> Result<Rabbit, BrokerError> {
        let (connection, channel) = runtime.block_on(connect(port))?;
        let rabbit = Rabbit {
            runtime: runtime.clone(),
            program: Rc::clone(program),
            prefix: prefix.to_string(),
            quorum,
            connection,
            channel,
        };
        runtime.block_on(rabbit.make())?;
        Ok(rabbit)
    }

    /// Connects again after a restart of the server.
    pub fn reconnect(&mut self, port: u16) -> Result<(), BrokerError> {
        (self.connection, self.channel) = self.runtime.block_on(connect(port))?;
        Ok(())
    }

    fn queue(&self, queue: u16) -> String {
        format!("{}{}", self.prefix, self.program.queues[usize::from(queue)].name)
    }

    fn audit_queue(&self, queue: u16) -> String {
        format!("{}.accepted", self.queue(queue))
    }

    /// Gets what a full queue refuses, and what its receivers reject.
    fn refused_queue(&self, queue: u16) -> String {
        format!("{}.refused", self.queue(queue))
    }

    /// Exchanges and the queues bound to them.
    fn destinations(&self) -> Vec<(String, Vec<u16>)> {
        let queues = (0..self.program.queues.len() as u16).map(|queue| (self.queue(queue), vec![queue]));
        let topics = self.program.topics.iter();
        let topics = topics.map(|topic| (format!("{}{}", self.prefix, topic.name), topic.queues.clone()));
        queues.chain(topics).collect()
    }

    async fn make(&self) -> Result<(), lapin::Error> {
        for queue in 0..self.program.queues.len() as u16 {
            let (options, arguments) = (QueueDeclareOptions::durable(), self.arguments(queue));
            self.channel
                .queue_declare(self.queue(queue).into(), options, arguments)
                .await?;
            let options = QueueDeclareOptions::durable();
            let none = FieldTable::default();
            for name in [self.audit_queue(queue), self.refused_queue(queue)] {
                self.channel.queue_declare(name.into(), options, none.clone()).await?;
            }
        }
        for (exchange, queues) in self.destinations() {
            let options = ExchangeDeclareOptions {
                durable: true,
                ..ExchangeDeclareOptions::default()
            };
            let none = FieldTable::default();
            let kind = ExchangeKind::Fanout;
            self.channel
                .exchange_declare(exchange.as_str().into(), kind, options, none)
                .await?;
            for name in queues
                .iter()
                .flat_map(|queue| [self.queue(*queue), self.audit_queue(*queue)])
            {
                let (options, none) = (QueueBindOptions::default(), FieldTable::default());
                let from = exchange.as_str().into();
                self.channel
                    .queue_bind(name.into(), from, "".into(), options, none)
                    .await?;
            }
        }
        Ok(())
    }

    /// Sets only what the text says. Dead letters go directly to their queue, not through its exchange, because
    /// they are not new publishes.
    fn arguments(&self, queue: u16) -> FieldTable {
        let (mut arguments, schema) = (FieldTable::default(), &self.program.queues[usize::from(queue)]);
        let text = |text: String| AMQPValue::LongString(text.into());
        if self.quorum {
            arguments.insert("x-queue-type".into(), text("quorum".to_string()));
        }
        if let Some(attempts) = schema.rules.attempts {
            let again = attempts.saturating_sub(1);
            arguments.insert("x-delivery-limit".into(), AMQPValue::LongInt(again as i32));
        }
        if let Some(capacity) = schema.rules.capacity {
            arguments.insert("x-max-length".into(), AMQPValue::LongInt(capacity as i32));
        }
        if refuses_when_full(&self.program, queue) {
            arguments.insert("x-overflow".into(), text("reject-publish-dlx".to_string()));
            arguments.insert("x-dead-letter-exchange".into(), text(String::new()));
            arguments.insert("x-dead-letter-routing-key".into(), text(self.refused_queue(queue)));
        }
        if let Exhausted::Dead(dead) = schema.exhausted {
            arguments.insert("x-dead-letter-exchange".into(), text(String::new()));
            arguments.insert("x-dead-letter-routing-key".into(), text(self.queue(dead)));
        }
        arguments
    }

    /// Receives and acknowledges all messages of a queue.
    fn drain(&self, name: &str, queue: u16) -> Result<Vec<StoredMessage>, BrokerError> {
        let mut found = Vec::new();
        self.runtime.block_on(async {
            while let Some(got) = self.channel.basic_get(name.into(), BasicGetOptions::default()).await? {
                self.channel
                    .basic_ack(got.delivery.delivery_tag, BasicAckOptions::default())
                    .await?;
                found.extend(rabbit_message(&got.delivery).map(|message| StoredMessage {
                    publication: message.publication,
                    row: row_of(&self.program, queue, &message.fields),
                    redelivered: message.redelivered,
                }));
            }
            Ok::<_, lapin::Error>(())
        })?;
        Ok(found)
    }

    pub fn accepted(&self, queue: u16) -> Result<Vec<StoredMessage>, BrokerError> {
        let mut accepted = self.drain(&self.audit_queue(queue), queue)?;
        if refuses_when_full(&self.program, queue) {
            // The audit queue also has what the full queue has refused.
            let refused = self.drain(&self.refused_queue(queue), queue)?;
            accepted.retain(|message| refused.iter().all(|other| other.publication != message.publication));
        }
        Ok(accepted)
    }

    pub fn remaining(&self, queue: u16) -> Result<Vec<StoredMessage>, BrokerError> {
        self.drain(&self.queue(queue), queue)
    }

    pub fn ready(&self, queue: u16) -> Option<u32> {
        let options = QueueDeclareOptions {
            passive: true,
            ..QueueDeclareOptions::default()
        };
        let asked = self
            .channel
            .queue_declare(self.queue(queue).into(), options, FieldTable::default());
        Some(self.runtime.block_on(asked).ok()?.message_count())
    }

    /// Deletes queues and exchanges and closes the connection.
    pub fn clear(&self) {
        self.runtime.block_on(async {
            // The server's temporary folder is removed anyway.
            for queue in 0..self.program.queues.len() as u16 {
                for name in [self.queue(queue), self.audit_queue(queue), self.refused_queue(queue)] {
                    let _ = self
                        .channel
                        .queue_delete(name.into(), QueueDeleteOptions::default())
                        .await;
                }
            }
            for (exchange, _) in self.destinations() {
                let _ = self
                    .channel
                    .exchange_delete(exchange.into(), ExchangeDeleteOptions::default())
                    .await;
            }
            let _ = self.connection.close(200, "done".into()).await;
        });
    }
}
