//! Protocol between the scheduler and the processes: one JSON message per line, over standard input and output.

pub use super::encoding::{decode, encode};
use crashpoint::base::value::{Millis, Value};
use crashpoint::engine::simulation::trace::Party;
use crashpoint::model::expression::{ErrorClass, Failure};
use crashpoint::model::program::{Destination, Program, Request};
use serde::{Deserialize, Serialize};
use serde_json::Value as Json;
use std::collections::BTreeMap;

/// Last number of `fresh` by prefix. The numbers are global to the run, so each message carries them.
pub type Fresh = BTreeMap<String, i64>;

/// Configuration of a process. Ports are those of its proxies on loopback, one per party.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Init {
    pub text: String,
    pub system: String,
    pub service: usize,
    /// Number of the instance, from 1.
    pub number: u16,
    /// By database: port and schema.
    pub databases: Vec<(u16, String)>,
    /// By broker.
    pub brokers: Vec<u16>,
    /// Heartbeat of connections to RabbitMQ, in seconds; 0 is the server's own.
    pub heartbeat: u16,
    /// Port of the recording server.
    pub outside: u16,
    /// Prefix of this cell's queue names.
    pub prefix: String,
}

/// Message from the scheduler.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Command {
    Init(Init),
    /// Starts a pass with these locals and runs it up to the next request.
    Start {
        task: u32,
        trigger: u16,
        locals: Vec<(u16, Json)>,
        now: Millis,
        fresh: Fresh,
    },
    /// Sends the task's next request. With `hold` the process connects and prepares, reports `Holding` and waits for
    /// `Release`.
    SendRequest {
        task: u32,
        hold: bool,
        publication: u32,
        now: Millis,
    },
    /// Puts the task's asynchronous publish into the client's buffer, under this number.
    Buffer {
        task: u32,
        number: u32,
    },
    /// Sends a buffered publish.
    SendBuffered {
        number: u32,
        hold: bool,
        publication: u32,
        now: Millis,
    },
    /// Sends the request that `hold` stopped.
    Release {
        task: u32,
    },
    /// Delivers the answer; the pass continues.
    Proceed {
        task: u32,
        answer: Answer,
        now: Millis,
        fresh: Fresh,
    },
    /// Receives a message from a queue, as the delivery of this number.
    Get {
        task: u32,
        queue: u16,
        delivery: u32,
    },
    /// Asks a follower for its stored offset.
    Position {
        task: u32,
        trigger: u16,
    },
    /// Asks for the change at this offset.
    Change {
        task: u32,
        trigger: u16,
        position: u32,
    },
    /// Renews the lease of a delivery in the background.
    Renew {
        task: u32,
        queue: u16,
        delivery: u32,
    },
    /// Ends a pass: rolls back open transactions; after a failure, requeues a delivery that is bound to the connection.
    EndPass {
        task: u32,
        give_back: Vec<(u16, u32)>,
    },
    /// Ends a task; its connections are reused or closed.
    EndTask {
        task: u32,
    },
    /// Waits until the process has noticed that this database or broker has closed its connections.
    AwaitDisconnect {
        database: Option<u16>,
        broker: Option<u16>,
    },
    /// Asks whether the task's next request belongs to a connection that has ended.
    Probe {
        task: u32,
    },
    /// Makes the database answer the task's statement with an error.
    Refuse {
        task: u32,
    },
    /// The request timed out: closes its connection, which stays the task's.
    CloseConnection {
        task: u32,
    },
}

/// Message from a process.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Event {
    Done,
    /// The task wants to send the request at this instruction. `renewals` are lease renewals started since the last
    /// message.
    NextRequest {
        pc: u32,
        payload: Payload,
        renewals: Vec<(u32, u16, u32)>,
        fresh: Fresh,
    },
    /// The task waits for the next round of a loop.
    Paused {
        until: Millis,
        renewals: Vec<(u32, u16, u32)>,
        fresh: Fresh,
    },
    Ended {
        end: PassEnd,
        fresh: Fresh,
    },
    Probed {
        has_ended: bool,
    },
    /// Connected and prepared, waits for `Release`.
    Holding {
        task: u32,
    },
    /// A statement runs in the server process of this id.
    Running {
        task: u32,
        pid: i32,
    },
    /// `closes`: the broker closed the channel because of the request.
    Answered {
        task: u32,
        answer: Answer,
        closes: bool,
    },
    /// Result of a buffered publish.
    Sent {
        number: u32,
        answer: Answer,
    },
    Received {
        task: u32,
        message: Option<Message>,
    },
    Positioned {
        task: u32,
        position: u32,
    },
    Changed {
        task: u32,
        change: Option<Json>,
    },
}

/// A received message.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct Message {
    pub publication: u32,
    /// By field name.
    pub fields: BTreeMap<String, Json>,
    /// None if the broker does not count deliveries.
    pub deliveries: Option<u32>,
    pub redelivered: bool,
    /// Reply subject of the acknowledgement in JetStream.
    pub reply: Option<String>,
}

/// Evaluated arguments of a request, as far as the scheduler needs them.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum Payload {
    Nothing,
    Time(Millis),
    Arguments(Vec<Json>),
    Delivery(u16, u32),
    /// Asynchronous publish that `confirm` waits for.
    Handle(u32),
    /// Message to publish.
    Row(Json),
    /// An expression failed; nothing was sent. Line, error class, detail.
    Failure(u32, String, String),
}

#[derive(Clone, Debug, Serialize, Deserialize)]
pub enum PassEnd {
    Done(Json),
    Failed { class: String, detail: String },
    Exit { restart: Option<Millis> },
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Answer {
    Ok(Json),
    /// Error class and detail.
    Failed(String, String),
}

impl Answer {
    pub fn failed(class: ErrorClass, detail: impl ToString) -> Answer {
        Answer::Failed(class_name(class).to_string(), detail.to_string())
    }

    /// Number of returned or changed rows, if any.
    pub fn rows(&self) -> Option<u32> {
        match self {
            Answer::Ok(value) => match decode(value) {
                Value::List(rows) => u32::try_from(rows.len()).ok(),
                Value::Int(count) => u32::try_from(count).ok(),
                _ => None,
            },
            Answer::Failed(..) => None,
        }
    }

    pub fn result(&self) -> Result<Value, Failure> {
        match self {
            Answer::Ok(value) => Ok(decode(value)),
            Answer::Failed(class, detail) => Err(Failure::new(class_of(class), detail)),
        }
    }
}

/// Party that a request is for, if any.
pub fn party_of(program: &Program, request: &Request, payload: &Payload) -> Option<Party> {
    Some(match (request, payload) {
        (Request::Sql { database, .. }, _) => Party::Database(*database),
        (Request::Publish { destination, .. }, _) => broker_of(program, *destination),
        (_, Payload::Delivery(queue, _)) => broker_of(program, Destination::Queue(*queue)),
        (Request::Transaction { broker, .. }, _) => Party::Broker(*broker),
        (Request::CallOutside { outside, .. }, _) => Party::Outside(*outside),
        (Request::CallService { service, .. }, _) => Party::Service(*service),
        _ => return None,
    })
}

/// Broker of a queue or topic.
pub fn broker_of(program: &Program, to: Destination) -> Party {
    Party::Broker(match to {
        Destination::Queue(queue) => program.queues[usize::from(queue)].broker,
        Destination::Topic(topic) => program.topics[usize::from(topic)].broker,
    })
}

const CLASSES: [(ErrorClass, &str); 8] = [
    (ErrorClass::Duplicate, "duplicate"),
    (ErrorClass::Serialization, "serialization"),
    (ErrorClass::Deadlock, "deadlock"),
    (ErrorClass::Aborted, "aborted"),
    (ErrorClass::Refused, "refused"),
    (ErrorClass::Unreachable, "unreachable"),
    (ErrorClass::Timeout, "timeout"),
    (ErrorClass::Error, "error"),
];

pub fn class_name(class: ErrorClass) -> &'static str {
    let known = CLASSES.iter().find(|(known, _)| *known == class);
    known.map_or("error", |(_, name)| name)
}

pub fn class_of(name: &str) -> ErrorClass {
    let known = CLASSES.iter().find(|(_, known)| *known == name);
    known.map_or(ErrorClass::Error, |(class, _)| *class)
}
