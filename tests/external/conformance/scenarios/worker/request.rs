//! Sends a request to its party.

use super::super::protocol::{Payload, encode, party_of};
use super::super::sql_text;
use super::connection::Connection;
use super::connections::Connections;
use super::send_event;
use crashpoint::base::value::{Millis, Value};
use crashpoint::engine::simulation::trace::Party;
use crashpoint::model::expression::{ErrorClass, Expr};
use crashpoint::model::program::{Destination, Instruction, Program, Request, Service, TransactionAction};
use crashpoint::model::sql::{Isolation, Statement};
use serde_json::{Value as Json, json};
use std::future::Future;
use std::rc::Rc;
use tokio::io::{AsyncBufReadExt, AsyncWriteExt, BufReader};
use tokio::net::TcpStream;

/// A request with evaluated arguments.
#[derive(Clone)]
pub struct PreparedRequest {
    pub pc: u32,
    pub line: u32,
    pub parameters: Vec<(Expr, Value)>,
    pub payload: Payload,
}

/// Error of a request.
#[derive(Debug)]
pub struct RequestError {
    pub class: ErrorClass,
    pub detail: String,
    /// The broker closed the channel.
    pub closes: bool,
}

impl RequestError {
    pub fn new(class: ErrorClass, detail: impl ToString) -> RequestError {
        RequestError {
            class,
            detail: detail.to_string(),
            closes: false,
        }
    }

    pub fn refused(detail: impl ToString) -> RequestError {
        RequestError::new(ErrorClass::Refused, detail)
    }

    pub fn unreachable(detail: impl ToString) -> RequestError {
        RequestError::new(ErrorClass::Unreachable, detail)
    }

    /// The connection ended before the answer, so the outcome is unknown.
    pub fn unknown(detail: impl ToString) -> RequestError {
        RequestError::new(ErrorClass::Timeout, detail)
    }
}

impl PreparedRequest {
    fn request<'p>(&self, program: &'p Program, service: usize) -> Option<&'p Request> {
        match program.services[service].code.get(self.pc as usize) {
            Some(Instruction::Step { request, .. }) => Some(request),
            _ => None,
        }
    }

    /// True if the request begins a transaction.
    pub fn begins(&self, program: &Program, service: usize) -> bool {
        match self.request(program, service) {
            Some(Request::Sql { statement, .. }) => matches!(statement, Statement::Begin(_)),
            Some(Request::Transaction { action, .. }) => *action == TransactionAction::Begin,
            _ => false,
        }
    }

    /// Party whose connection the request uses.
    pub fn party(&self, program: &Program, service: usize) -> Option<Party> {
        party_of(program, self.request(program, service)?, &self.payload)
    }
}

/// Prepares the request, waits at the gate, sends it and returns the answer.
pub async fn send(
    connections: &Rc<Connections>,
    task: u32,
    prepared: &PreparedRequest,
    (publication, now): (u32, Millis),
    gate: impl Future<Output = ()>,
) -> Result<Json, RequestError> {
    let program = Rc::clone(&connections.program);
    let nothing = || RequestError::new(ErrorClass::Error, "no such request");
    let service = connections.init.service;
    let request = prepared.request(&program, service).ok_or_else(nothing)?;
    if let Request::CallOutside { outside, .. } = request {
        return call_outside(connections, *outside, &prepared.payload, gate).await;
    }
    if connections.is_stale(prepared) {
        return Err(RequestError::refused("the channel of the delivery is closed"));
    }
    let connection = connections.connection_for(task, prepared).await?;
    match (connection, request) {
        (Connection::Postgres(postgres), Request::Sql { statement, .. }) => {
            let init = &connections.init;
            let sql = sql_of(
                (&init.text, &program.services[service], &init.prefix),
                prepared,
                statement,
            )?;
            let say_pid = |pid| send_event(&super::super::protocol::Event::Running { task, pid });
            postgres.set_now(&sql_text::quoted_instant(now)).await;
            postgres.run(&sql, statement, gate, say_pid).await
        }
        (connection, Request::Publish { destination, .. }) => {
            let Payload::Row(row) = &prepared.payload else {
                return Err(nothing());
            };
            let name = match destination {
                Destination::Queue(queue) => program.queues[usize::from(*queue)].name.clone(),
                Destination::Topic(topic) => program.topics[usize::from(*topic)].name.clone(),
            };
            let to = format!("{}{name}", connections.init.prefix);
            match connection {
                Connection::Rabbit(rabbit) => {
                    let volatile = |queue: &u16| program.queues[usize::from(*queue)].rules.volatile;
                    let volatile = matches!(destination, Destination::Queue(queue) if volatile(queue));
                    rabbit.publish(&to, row, (publication, volatile), gate).await
                }
                Connection::Jetstream(jetstream) => jetstream.publish(&to, row, publication, gate).await,
                Connection::CoreNats(nats) => nats.publish(&to, row, publication, gate).await,
                Connection::Postgres(_) => Err(nothing()),
            }
        }
        (Connection::Rabbit(rabbit), Request::Transaction { action, .. }) => {
            rabbit.transact(action, gate).await?;
            Ok(Json::Null)
        }
        (connection, Request::Ack(_) | Request::Nack { .. } | Request::Extend { .. }) => {
            let Payload::Delivery(queue, delivery) = prepared.payload else {
                return Err(nothing());
            };
            settle(
                &connection,
                &connections.queue_name(queue),
                (queue, delivery),
                request,
                gate,
            )
            .await?;
            Ok(Json::Null)
        }
        _ => Err(nothing()),
    }
}

/// Makes the database answer a statement with an error.
pub async fn refuse(connections: &Connections, task: u32, prepared: &PreparedRequest) {
    if let Some(Request::Sql { statement, .. }) = prepared.request(&connections.program, connections.init.service)
        && let Ok(Connection::Postgres(postgres)) = connections.connection_for(task, prepared).await
    {
        postgres.refuse(statement).await;
    }
}

async fn settle(
    connection: &Connection,
    queue: &str,
    delivery: (u16, u32),
    request: &Request,
    gate: impl Future<Output = ()>,
) -> Result<(), RequestError> {
    gate.await;
    match (connection, request) {
        (Connection::Rabbit(rabbit), Request::Ack(_)) => rabbit.ack(queue, delivery).await,
        (Connection::Rabbit(rabbit), Request::Nack { dead, .. }) => rabbit.nack(queue, delivery, !dead).await,
        (Connection::Jetstream(jetstream), Request::Ack(_)) => jetstream.ack(delivery).await,
        (Connection::Jetstream(jetstream), Request::Nack { dead: true, .. }) => jetstream.terminate(delivery).await,
        (Connection::Jetstream(jetstream), Request::Nack { after, .. }) => {
            jetstream.nack(delivery, after.is_some()).await
        }
        (Connection::Jetstream(jetstream), Request::Extend { .. }) => jetstream.extend(delivery).await,
        _ => Err(RequestError::refused("no such request")),
    }
}

/// SQL of the statement; transaction statements are generated. Names of prepared transactions are global to the server, and get the
/// cell's prefix.
pub fn sql_of(
    (text, service, prefix): (&str, &Service, &str),
    prepared: &PreparedRequest,
    statement: &Statement,
) -> Result<String, RequestError> {
    let parameter = |expr: &Expr| {
        let name = match (expr, prepared.parameters.first()) {
            (Expr::Literal(value), _) | (_, Some((_, value))) => value.to_string(),
            _ => String::new(),
        };
        sql_text::literal(&Value::text(format!("{prefix}{name}")))
    };
    Ok(match statement {
        Statement::Begin(Isolation::ReadCommitted) => "begin".to_string(),
        Statement::Begin(Isolation::RepeatableRead) => "begin isolation level repeatable read".to_string(),
        Statement::Begin(Isolation::Serializable) => "begin isolation level serializable".to_string(),
        Statement::Commit => "commit".to_string(),
        Statement::Rollback => "rollback".to_string(),
        Statement::Savepoint(name) => format!("savepoint {name}"),
        Statement::RollbackTo(name) => format!("rollback to {name}"),
        Statement::PrepareTransaction(name) => format!("prepare transaction {}", parameter(name)),
        Statement::CommitPrepared(name) => format!("commit prepared {}", parameter(name)),
        Statement::RollbackPrepared(name) => format!("rollback prepared {}", parameter(name)),
        _ => {
            let sql = sql_text::statement(text, prepared.line, statement);
            let missing = || RequestError::new(ErrorClass::Error, format!("no statement on line {}", prepared.line));
            sql_text::bind_parameters(&sql.ok_or_else(missing)?, service, &prepared.parameters)
        }
    })
}

/// Sends a line to the recording server and reads its answer.
async fn call_outside(
    connections: &Connections,
    outside: u16,
    payload: &Payload,
    gate: impl Future<Output = ()>,
) -> Result<Json, RequestError> {
    let stream = TcpStream::connect(("127.0.0.1", connections.init.outside)).await;
    let mut stream = BufReader::new(stream.map_err(RequestError::unreachable)?);
    let Payload::Row(row) = payload else {
        return Err(RequestError::refused("a call has fields"));
    };
    gate.await;
    let line = format!("{}\n", json!([outside, row]));
    let sent = stream.get_mut().write_all(line.as_bytes()).await;
    sent.map_err(RequestError::unknown)?;
    let mut answer = String::new();
    match stream.read_line(&mut answer).await {
        Ok(read) if read > 0 => match answer.trim() {
            "done" => Ok(encode(&Value::Null)),
            refusal => Err(RequestError::refused(refusal)),
        },
        _ => Err(RequestError::unknown("no answer")),
    }
}
