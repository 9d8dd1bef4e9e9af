//! Queues on NATS JetStream: a work-queue stream with one consumer each. A topic is a stream that the streams of its
//! queues use as source.
//!
//! Virtual time does not advance while the scheduler works, so leases must not expire by the server's clock: the
//! consumer's ack wait is an hour. A lease that ends in virtual time is ended by a `-NAK`. That puts the message into the
//! redelivery queue that the server's timer would put it in, and the server answers when it is there. Nothing shows when
//! the timer has run, and a short ack wait would end other leases on a busy machine. A nack delay is a lease without a
//! consumer.
//!
//! A deduplication window ends by a short one, which is in force until the server has forgotten the id.

use super::super::worker::{CONSUMER, PUBLICATION};
use super::super::written::ServerDefaults;
use super::{BrokerError, ExpiredId, NEVER, StoredMessage, refuses_when_full, row_of};
use async_nats::jetstream::consumer::{AckPolicy, pull};
use async_nats::jetstream::context::PublishErrorKind;
use async_nats::jetstream::message::{PublishMessage, StreamMessage};
use async_nats::jetstream::stream::{Config, DiscardPolicy, RetentionPolicy, Source, StorageType, Stream};
use async_nats::jetstream::{self, AckKind, Context};
use crashpoint::base::value::Millis;
use crashpoint::model::program::{Dedupe, Destination, Program};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::{Duration, Instant};
use tokio::runtime::Handle;

/// Shortest deduplication window of a stream.
const DEDUPE_WINDOW_MIN: Duration = Duration::from_millis(100);
/// Header of a message copied from another stream.
const STREAM_SOURCE: &str = "Nats-Stream-Source";
const WAIT_MAX: Duration = Duration::from_secs(10);
/// No stream of a cell has this many messages.
const UNREACHED_SEQUENCE: u64 = 1 << 40;

pub struct Jetstream {
    runtime: Handle,
    program: Rc<Program>,
    prefix: String,
    context: Context,
    streams: Vec<Stream>,
    topics: Vec<Stream>,
    /// By queue, number of copies from topics.
    copied: Vec<u64>,
    /// By queue, the last sequence number that was read.
    last_read: Vec<u64>,
}

/// Reads a reply subject, `$JS.ACK.stream.consumer.deliveries.sequence.…`.
fn stream_sequence(reply: &str) -> Result<u64, BrokerError> {
    Ok(reply
        .split('.')
        .nth(5)
        .ok_or("no reply subject of JetStream")?
        .parse()?)
}

impl Jetstream {
    /// Creates a stream and a consumer without settings, and reads those that the server gives them.
    pub async fn defaults(port: u16) -> Result<ServerDefaults, BrokerError> {
        let context = jetstream::new(async_nats::connect(format!("nats://127.0.0.1:{port}")).await?);
        let stream = context.create_stream("defaults").await?;
        let consumer = stream.create_consumer(pull::Config::default()).await?;
        let millis = |time: Duration| Millis::try_from(time.as_millis()).ok().filter(|time| *time > 0);
        Ok(ServerDefaults {
            lease: millis(consumer.cached_info().config.ack_wait),
            dedupe: millis(stream.cached_info().config.duplicate_window),
            heartbeat: None,
        })
    }

    /// Connects and creates streams and consumers. Errors: the server rejects one.
    pub fn new(runtime: &Handle, port: u16, prefix: &str, program: &Rc<Program>) -> Result<Jetstream, BrokerError> {
        let mut broker = Jetstream {
            runtime: runtime.clone(),
            program: Rc::clone(program),
            prefix: prefix.to_string(),
            context: runtime.block_on(async {
                let client = async_nats::connect(format!("nats://127.0.0.1:{port}")).await?;
                Ok::<_, async_nats::ConnectError>(jetstream::new(client))
            })?,
            streams: Vec::new(),
            topics: Vec::new(),
            copied: vec![0; program.queues.len()],
            last_read: vec![0; program.queues.len()],
        };
        for topic in program.topics.iter().filter(|topic| !topic.queues.is_empty()) {
            let stream = runtime.block_on(broker.make_topic(&topic.name))?;
            broker.topics.push(stream);
        }
        for queue in 0..program.queues.len() as u16 {
            let stream = runtime.block_on(broker.make(queue))?;
            broker.streams.push(stream);
        }
        Ok(broker)
    }

    fn name(&self, queue: u16) -> String {
        format!("{}{}", self.prefix, self.program.queues[usize::from(queue)].name)
    }

    async fn make_topic(&self, topic: &str) -> Result<Stream, BrokerError> {
        let name = format!("{}{topic}", self.prefix);
        let stream = Config {
            name: name.clone(),
            subjects: vec![name],
            storage: StorageType::File,
            duplicate_window: NEVER,
            ..Config::default()
        };
        Ok(self.context.create_stream(stream).await?)
    }

    /// Streams of the topics that a queue is bound to.
    fn topics_of(&self, queue: u16) -> impl Iterator<Item = &Stream> {
        let with_queues = self.program.topics.iter().filter(|topic| !topic.queues.is_empty());
        let all = with_queues.zip(&self.topics);
        all.filter(move |(topic, _)| topic.queues.contains(&queue))
            .map(|(_, stream)| stream)
    }

    /// Waits until all messages of its topics are copied; the server copies asynchronously.
    fn await_copies(&mut self, queue: u16) -> Result<(), BrokerError> {
        let index = usize::from(queue);
        let topics: Vec<Stream> = self.topics_of(queue).cloned().collect();
        let mut published = 0;
        for topic in topics {
            published += self.runtime.block_on(topic.get_info())?.state.messages;
        }
        let published_directly = self.last_read[index] - self.copied[index];
        let stream = self.streams[index].clone();
        let start = Instant::now();
        while self.runtime.block_on(stream.get_info())?.state.last_sequence < published + published_directly {
            if start.elapsed() > WAIT_MAX {
                return Err("a topic's message was not copied to its queue".into());
            }
            std::thread::sleep(Duration::from_millis(2));
        }
        Ok(())
    }

    async fn make(&self, queue: u16) -> Result<Stream, BrokerError> {
        let schema = &self.program.queues[usize::from(queue)];
        let name = self.name(queue);
        let window = match schema.rules.dedupe {
            Some(Dedupe::Within(_)) => NEVER,
            _ => DEDUPE_WINDOW_MIN,
        };
        let source = |topic: &Stream| Source {
            name: topic.cached_info().config.name.clone(),
            ..Source::default()
        };
        let sources: Vec<Source> = self.topics_of(queue).map(source).collect();
        let stream = Config {
            name: name.clone(),
            subjects: vec![name.clone()],
            retention: RetentionPolicy::WorkQueue,
            max_messages: schema.rules.capacity.map_or(-1, i64::from),
            discard: match refuses_when_full(&self.program, queue) {
                true => DiscardPolicy::New,
                false => DiscardPolicy::default(),
            },
            storage: if schema.rules.volatile {
                StorageType::Memory
            } else {
                StorageType::File
            },
            duplicate_window: window,
            sources: (!sources.is_empty()).then_some(sources),
            ..Config::default()
        };
        let stream = self.context.create_stream(stream).await?;
        stream.create_consumer(self.consumer(queue)).await?;
        Ok(stream)
    }

    /// After a restart of the server: the client reconnects by itself, but streams in memory must be created again.
    pub fn reconnect(&mut self) -> Result<(), BrokerError> {
        for queue in 0..self.program.queues.len() {
            if self.program.queues[queue].rules.volatile {
                self.streams[queue] = self.runtime.block_on(self.make(queue as u16))?;
                self.last_read[queue] = 0;
            }
        }
        Ok(())
    }

    fn consumer(&self, queue: u16) -> pull::Config {
        let schema = &self.program.queues[usize::from(queue)];
        pull::Config {
            durable_name: Some(CONSUMER.to_string()),
            ack_policy: AckPolicy::Explicit,
            ack_wait: NEVER,
            max_deliver: schema.rules.attempts.map_or(-1, i64::from),
            ..pull::Config::default()
        }
    }

    /// Ends the leases or delays of the deliveries `over`, in the order of the stream, as the server's timer does. A message stays with
    /// its consumer if it also has one of the deliveries `running`. Both are reply subjects.
    pub fn expire_leases(&self, over: &[String], running: &[String]) -> Result<(), BrokerError> {
        let mut by_sequence = BTreeMap::new();
        for reply in over {
            by_sequence.insert(stream_sequence(reply)?, reply);
        }
        for reply in running {
            by_sequence.remove(&stream_sequence(reply)?);
        }

        let client = self.context.client();
        for reply in by_sequence.into_values() {
            let asked = client.request(reply.clone(), AckKind::Nak(None).into());
            self.runtime
                .block_on(async { tokio::time::timeout(WAIT_MAX, asked).await })??;
        }
        Ok(())
    }

    /// Makes a destination forget the ids that are at least as old as `expired`. False if it has also forgotten one of `kept`.
    pub fn expire_ids(&self, to: Destination, expired: &ExpiredId<'_>, kept: &[&str]) -> Result<bool, BrokerError> {
        let stream = match to {
            Destination::Queue(queue) => self.streams.get(usize::from(queue)),
            Destination::Topic(topic) => self.topic(topic),
        };
        let Some(stream) = stream else { return Ok(true) };
        let known = self.known_ids(stream, kept)?;
        let usual = stream.cached_info().config.clone();
        let short = Config {
            duplicate_window: expired.since.elapsed().max(DEDUPE_WINDOW_MIN),
            ..usual.clone()
        };

        self.runtime.block_on(self.context.update_stream(short))?;
        let start = Instant::now();
        while !self.known_ids(stream, &[expired.id])?.is_empty() {
            if start.elapsed() > WAIT_MAX {
                return Err("a message id outlives its window".into());
            }
            std::thread::sleep(Duration::from_millis(1));
        }
        self.runtime.block_on(self.context.update_stream(usual))?;
        Ok(self.known_ids(stream, &known)? == known)
    }

    /// Asks by publishes that cannot be stored: the server looks for a duplicate before it checks the expected sequence.
    fn known_ids<'i>(&self, stream: &Stream, ids: &[&'i str]) -> Result<Vec<&'i str>, BrokerError> {
        let mut known = Vec::new();
        for id in ids {
            let probe = PublishMessage::build()
                .message_id(id)
                .expected_last_sequence(UNREACHED_SEQUENCE);
            let sent = self
                .context
                .send_publish(stream.cached_info().config.name.clone(), probe);
            match self.runtime.block_on(async { sent.await?.await }) {
                Ok(answer) if answer.duplicate => known.push(*id),
                Ok(_) => return Err("the server has stored a probe for a message id".into()),
                Err(error) if error.kind() == PublishErrorKind::WrongLastSequence => {}
                Err(error) => return Err(error.into()),
            }
        }
        Ok(known)
    }

    fn topic(&self, topic: u16) -> Option<&Stream> {
        let name = &self.program.topics.get(usize::from(topic))?.name;
        let name = format!("{}{name}", self.prefix);
        self.topics
            .iter()
            .find(|stream| stream.cached_info().config.name == name)
    }

    fn read_message(&self, queue: u16, message: &StreamMessage) -> Option<StoredMessage> {
        let fields = serde_json::from_slice(&message.payload).ok()?;
        Some(StoredMessage {
            publication: message.headers.get(PUBLICATION)?.as_str().parse().ok()?,
            row: row_of(&self.program, queue, &fields),
            redelivered: false,
        })
    }

    pub fn accepted(&mut self, queue: u16) -> Result<Vec<StoredMessage>, BrokerError> {
        let index = usize::from(queue);
        self.await_copies(queue)?;
        let stream = self.streams[index].clone();
        let last = self.runtime.block_on(stream.get_info())?.state.last_sequence;
        let mut found = Vec::new();
        for sequence in self.last_read[index] + 1..=last {
            let message = self.runtime.block_on(stream.get_raw_message(sequence))?;
            self.copied[index] += u64::from(message.headers.get(STREAM_SOURCE).is_some());
            found.extend(self.read_message(queue, &message));
        }
        self.last_read[index] = last;
        Ok(found)
    }

    pub fn remaining(&mut self, queue: u16) -> Result<Vec<StoredMessage>, BrokerError> {
        let stream = self.streams[usize::from(queue)].clone();
        let state = self.runtime.block_on(stream.get_info())?.state;
        let mut found = Vec::new();
        if state.messages > 0 {
            for sequence in state.first_sequence..=state.last_sequence {
                // Acknowledged messages leave holes in the sequence.
                if let Ok(message) = self.runtime.block_on(stream.get_raw_message(sequence)) {
                    found.extend(self.read_message(queue, &message));
                }
            }
        }
        Ok(found)
    }

    pub fn clear(&self) {
        for queue in 0..self.program.queues.len() as u16 {
            // The server's temporary folder is removed anyway.
            let _ = self.runtime.block_on(self.context.delete_stream(self.name(queue)));
        }
        for topic in &self.topics {
            let name = &topic.cached_info().config.name;
            let _ = self.runtime.block_on(self.context.delete_stream(name));
        }
    }
}
