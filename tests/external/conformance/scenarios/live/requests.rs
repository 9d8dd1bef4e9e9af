//! Sends the request of a step with its client library.

use super::super::broker::id_of;
use super::super::protocol::{Answer, Payload, decode, encode};
use super::super::proxy::Loss;
use super::super::sql_text;
use super::super::worker::{Postgres, RequestError, sql_of};
use super::clock::BUFFER;
use super::jvm::HARNESS;
use super::link::{Link, LinkState};
use super::observe::Body;
use super::pass::{ANSWER, Pass};
use super::process::{BROKER, Client, Session};
use crashpoint::base::value::{Row, Value};
use crashpoint::model::expression::ErrorClass;
use crashpoint::model::program::{Destination, FaultKind, Party, Request, Side, StepId, TransactionAction};
use crashpoint::model::sql::Statement;
use serde_json::{Value as Json, json};
use std::rc::Rc;
use std::time::{Duration, Instant};

/// Time for which a client waits for the lost answer of an outside party.
const TIMEOUT: i64 = 5_000;

/// Longer than the default of a send buffer, at the buffer's scale.
const BUFFERED: Duration = Duration::from_millis(7 * BUFFER as u64);

impl Pass {
    /// A fault *during* a request to a server strikes after the server has got it, and before the program has the answer.
    pub async fn send(&mut self, request: &Request, payload: &Payload, visit: Option<StepId>) -> Answer {
        let process = Rc::clone(&self.process);
        let fault = visit.and_then(|visit| self.stage.fault_of_request(visit));
        let during = async || {
            if let Some(visit) = visit {
                process.strike(Side::During, visit).await;
            }
        };
        match (request, payload) {
            (Request::Sleep(_), Payload::Time(time)) => {
                let end = self.stage.now() + time;
                during().await;
                self.stage.run.clock.sleep(end - self.stage.now()).await;
                Answer::Ok(Json::Null)
            }
            (Request::CallOutside { outside, .. }, Payload::Row(row)) => {
                let call = self.call_outside(*outside, row_in(row), fault);
                during().await;
                call.await
            }
            (Request::Confirm(_), _) => {
                during().await;
                self.ask_broker(request, payload, fault).await
            }
            (
                Request::Sql {
                    database, statement, ..
                },
                _,
            ) => {
                let answer = self.ask_database(*database, statement, fault).await;
                during().await;
                answer.unwrap_or_else(|error| Answer::failed(error.class, error.detail))
            }
            _ => {
                let answer = self.ask_broker(request, payload, fault).await;
                during().await;
                answer
            }
        }
    }

    /// Begins a call, which outlasts its process.
    fn call_outside(&self, outside: u16, row: Row, fault: Option<FaultKind>) -> impl Future<Output = Answer> + use<> {
        let (stage, work, sent) = (Rc::clone(&self.stage), self.stage.work(), self.stage.now());
        let is_reached = stage.link_state(&self.process, Party::Outside(outside)) == LinkState::Open;
        let call = tokio::task::spawn_local(async move {
            let (clock, _work) = (&stage.run.clock, work);
            let answer = match fault {
                Some(FaultKind::LoseRequest) => Answer::Ok(Json::Null),
                _ if !is_reached => return Answer::failed(ErrorClass::Unreachable, "the party is unreachable"),
                Some(FaultKind::Refuse) => return Answer::failed(ErrorClass::Refused, "refused"),
                _ => {
                    clock.sleep(stage.program.outsides[usize::from(outside)].takes).await;
                    stage.take_effect(outside, row)
                }
            };
            if fault.is_none() {
                return answer;
            }
            clock.sleep(sent + TIMEOUT - clock.now()).await;
            Answer::failed(ErrorClass::Timeout, "no answer")
        });
        async { (call.await).unwrap_or_else(|error| Answer::failed(ErrorClass::Error, error)) }
    }

    /// As a pool does, it replaces a closed session only if the program holds nothing in it.
    async fn session(&mut self, database: u16, begins: bool) -> Result<Session, RequestError> {
        if let Some(own) = self
            .sessions
            .get(&database)
            .filter(|(own, _)| !own.is_replaceable(begins))
        {
            return Ok(own.clone());
        }
        let pooled = {
            let mut idle = self.process.idle_sessions.borrow_mut();
            idle.retain(|(_, (session, _))| !session.is_closed());
            let found = idle.iter().position(|(of, _)| *of == database);
            found.map(|at| idle.remove(at).1)
        };
        let session = match pooled {
            Some(session) => session,
            None => {
                let link = self.process.link(Party::Database(database)).await;
                let schema = &self.stage.admin.schemas()[usize::from(database)];
                (Rc::new(Postgres::connect(link.port, schema).await?), link)
            }
        };
        self.sessions.insert(database, session.clone());
        Ok(session)
    }

    async fn ask_database(
        &mut self,
        database: u16,
        statement: &Statement,
        fault: Option<FaultKind>,
    ) -> Result<Answer, RequestError> {
        let (stage, process) = (Rc::clone(&self.stage), Rc::clone(&self.process));
        let hold = self.hold(Party::Database(database));
        let (session, link) = self.session(database, matches!(statement, Statement::Begin(_))).await?;
        if fault == Some(FaultKind::Refuse) {
            return Err(session.refuse(statement).await);
        }
        let prepared = process.interpreter.borrow_mut().prepared_request(self.task);
        let prepared = process.or_fail(prepared.ok_or("no request is prepared")).await;
        let sql = sql_of((&stage.text, process.code(), &stage.prefix), &prepared, statement)?;
        session.set_now(&sql_text::quoted_instant(stage.now())).await;
        let loss = loss_of(fault);
        let hold = hold.filter(|_| loss == Loss::None);
        let answer = session.run(&sql, statement, async { link.lose(loss) }, drop).await;
        process.or_fail(stage.collect_rows(database).await).await;
        drop(hold);
        answer.map(Answer::Ok)
    }

    /// The client of the pass.
    async fn client(&mut self) -> Rc<Client> {
        let idle = || self.process.idle_clients.borrow_mut().pop();
        let client = match self.client.clone().or_else(idle) {
            Some(client) => client,
            None => self.process.open_client(None, self.process.link(BROKER).await).await,
        };
        Rc::clone(self.client.insert(client))
    }

    async fn ask_broker(&mut self, request: &Request, payload: &Payload, fault: Option<FaultKind>) -> Answer {
        let process = Rc::clone(&self.process);
        let (hold, loss) = (self.hold(BROKER), loss_of(fault));
        let handle = matches!(request, Request::Publish { asynchronous: true, .. }).then(|| self.stage.next_number());
        let call = self.call_of(request, payload, handle, fault == Some(FaultKind::Refuse));
        let (client, action, with) = process.or_fail(call.await).await;
        let hold = hold.filter(|_| loss == Loss::None);
        if loss != Loss::None {
            client.link.lose(loss);
        }
        let answer = client.call(action, with).await;
        // The library may have failed by itself, on a connection that had ended before.
        let is_sent = answer.is_ok() || client.link.has_lost();
        if handle.is_some() {
            drop(self.stage.run.clock.hold(BUFFERED, BUFFERED));
        } else if !is_sent {
            client.link.lose(Loss::None);
        } else if loss != Loss::None {
            process.or_fail(self.await_loss(&client.link).await).await;
        }
        if action == "publish" && self.stage.stated.queues.iter().any(|of| of.contains_key("expires")) {
            process.or_fail(self.stage.collect_before_expiry().await).await;
        }
        drop(hold);
        match answer {
            Ok(_) => Answer::Ok(encode(&handle.map_or(Value::Null, Value::Handle))),
            Err(thrown) if thrown.class == HARNESS => process.or_fail(Err(thrown.detail)).await,
            Err(thrown) => Answer::Failed(thrown.class, thrown.detail),
        }
    }

    /// A call may return before its request leaves. Errors: the library sends none, or waits for no reply.
    async fn await_loss(&self, link: &Link) -> Result<(), &'static str> {
        let (start, _hold) = (Instant::now(), self.stage.run.clock.hold(ANSWER, Duration::ZERO));
        while !link.has_lost() {
            if start.elapsed() > ANSWER {
                return Err("the library has no request or reply at this step that could be lost");
            }
            tokio::time::sleep(Duration::from_millis(5)).await;
        }
        Ok(())
    }

    /// The client, action and argument of a request.
    async fn call_of(
        &mut self,
        request: &Request,
        payload: &Payload,
        handle: Option<u32>,
        refused: bool,
    ) -> Result<(Rc<Client>, &'static str, Json), &'static str> {
        let (action, with) = match (request, payload) {
            (Request::Ack(_) | Request::Nack { .. }, Payload::Delivery(_, number)) => {
                let receipt = self.process.receipts.borrow().get(number).cloned();
                let (client, tag) = receipt.ok_or("the delivery is of another process")?;
                let action = match request {
                    Request::Nack { dead: true, .. } => "reject",
                    Request::Nack { .. } => "nack",
                    _ => "ack",
                };
                self.gave_back |= action == "nack";
                return Ok((client, action, json!(tag)));
            }
            (Request::Confirm(_), Payload::Handle(number)) => {
                let client = self.process.handles.borrow().get(number).cloned();
                return Ok((client.ok_or("the handle is unknown")?, "confirm", json!(number)));
            }
            (Request::Publish { destination, after, .. }, Payload::Row(row)) => {
                let mut message = self.outgoing(*destination, &row_in(row));
                message["delay"] = json!(after.unwrap_or(0));
                message["handle"] = json!(handle);
                message["oversized"] = json!(refused);
                ("publish", message)
            }
            (Request::Transaction { action, .. }, _) => {
                let name = match payload {
                    Payload::Arguments(name) => format!("{}{}", self.stage.prefix, decode(&name[0])),
                    _ => String::new(),
                };
                (action_name(action), json!(name))
            }
            _ => return Err("the harness does not support this request"),
        };
        let client = self.client().await;
        (self.process.handles.borrow_mut()).extend(handle.map(|handle| (handle, Rc::clone(&client))));
        Ok((client, action, with))
    }

    fn outgoing(&self, to: Destination, row: &Row) -> Json {
        let stage = &self.stage;
        let mut publishes = stage.run.publishes.borrow_mut();
        let body = Body::write(publishes.len(), row);
        let queue = match to {
            Destination::Queue(queue) => queue,
            Destination::Topic(topic) => {
                publishes.push((None, stage.stamp()));
                let name = format!("{}{}", stage.prefix, stage.program.topics[usize::from(topic)].name);
                return json!({ "to": name, "isTopic": true, "body": body });
            }
        };
        publishes.push((Some(queue), stage.stamp()));
        let number = publishes.iter().filter(|(of, _)| *of == Some(queue)).count() as u64;
        let states = |setting| stage.stated.queues[usize::from(queue)].contains_key(setting);
        let key = row.get("key").filter(|key| **key != Value::Null && states("grouped"));
        json!({
            "to": stage.queue_name(queue),
            "body": body,
            "id": id_of(row).filter(|_| states("dedupe")),
            "key": key.map(Value::to_string),
            "partition": stage.partition(queue, row, number),
        })
    }
}

fn action_name(action: &TransactionAction) -> &'static str {
    match action {
        TransactionAction::Begin => "begin",
        TransactionAction::Commit => "commit",
        TransactionAction::Rollback => "rollback",
        TransactionAction::Prepare(_) => "prepare",
        TransactionAction::CommitPrepared(_) => "commit-prepared",
        TransactionAction::RollbackPrepared(_) => "rollback-prepared",
    }
}

fn loss_of(fault: Option<FaultKind>) -> Loss {
    match fault {
        Some(FaultKind::LoseRequest) => Loss::Request,
        Some(FaultKind::LoseReply) => Loss::Reply,
        _ => Loss::None,
    }
}

fn row_in(json: &Json) -> Row {
    match decode(json) {
        Value::Row(row) => row,
        _ => Row::new(Rc::from([]), Vec::new()),
    }
}
