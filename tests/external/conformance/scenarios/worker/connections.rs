//! Connections of a process: one per task and party, opened when needed.

use super::super::broker;
use super::super::protocol::{Answer, Event, Init, Message, Payload};
use super::connection::Connection;
use super::core_nats::CoreNats;
use super::jetstream::{HeldDeliveries, Jetstream};
use super::postgres::Postgres;
use super::rabbitmq::Rabbit;
use super::request::{PreparedRequest, RequestError, send};
use super::send_event;
use crashpoint::base::value::Millis;
use crashpoint::engine::simulation::trace::Party;
use crashpoint::model::program::{Instruction, Program, Request};
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::future::Future;
use std::rc::{Rc, Weak};
use std::time::{Duration, Instant};
use tokio::sync::oneshot;
use tokio::task::AbortHandle;

/// Longest time to notice a closed connection.
const WAIT_MAX: Duration = Duration::from_secs(10);

pub struct Connections {
    pub program: Rc<Program>,
    pub init: Rc<Init>,
    tasks: RefCell<BTreeMap<u32, TaskConnections>>,
    /// Connections of ended tasks, for reuse.
    idle: RefCell<Vec<(Party, Connection)>>,
    /// Unacknowledged deliveries of JetStream.
    held: HeldDeliveries,
    /// By delivery of RabbitMQ, the connection that received it. No other one can acknowledge it.
    receivers: RefCell<BTreeMap<(u16, u32), Weak<Rabbit>>>,
    /// By task, the connection on which it listens.
    listeners: RefCell<BTreeMap<u32, Rc<CoreNats>>>,
    /// Asynchronous publishes that are not sent yet.
    buffered: RefCell<BTreeMap<u32, (u32, PreparedRequest)>>,
}

#[derive(Default)]
struct TaskConnections {
    open: BTreeMap<Party, Connection>,
    /// Connection and task of the last request.
    last: Option<(Option<Party>, AbortHandle)>,
    release: Option<oneshot::Sender<()>>,
}

impl Connections {
    pub fn new(program: Rc<Program>, init: Rc<Init>) -> Connections {
        Connections {
            program,
            init,
            tasks: RefCell::default(),
            idle: RefCell::default(),
            held: HeldDeliveries::default(),
            receivers: RefCell::default(),
            listeners: RefCell::default(),
            buffered: RefCell::default(),
        }
    }

    fn with<T>(&self, task: u32, change: impl FnOnce(&mut TaskConnections) -> T) -> T {
        change(self.tasks.borrow_mut().entry(task).or_default())
    }

    /// The connection that a request must use, if the task has it.
    fn own_connection(&self, task: u32, prepared: &PreparedRequest) -> Option<Connection> {
        let party = prepared.party(&self.program, self.init.service)?;
        let known = self.with(task, |of| of.open.get(&party).cloned());
        known.filter(|known| !known.is_replaceable(prepared.begins(&self.program, self.init.service)))
    }

    /// True if the request acknowledges a delivery of a connection that has ended.
    pub fn is_stale(&self, prepared: &PreparedRequest) -> bool {
        let Payload::Delivery(queue, delivery) = prepared.payload else {
            return false;
        };
        let receiver = self.receivers.borrow().get(&(queue, delivery)).map(Weak::upgrade);
        receiver.is_some_and(|receiver| receiver.is_none_or(|receiver| receiver.is_closed()))
    }

    /// True if the request belongs to a connection that has ended.
    pub fn has_ended(&self, task: u32, prepared: &PreparedRequest) -> bool {
        self.is_stale(prepared) || self.own_connection(task, prepared).is_some_and(|own| own.is_closed())
    }

    /// Returns the connection of a request. Errors: the party is unreachable.
    pub async fn connection_for(&self, task: u32, prepared: &PreparedRequest) -> Result<Connection, RequestError> {
        match (
            self.own_connection(task, prepared),
            prepared.party(&self.program, self.init.service),
        ) {
            (Some(own), _) => Ok(own),
            (None, Some(party)) => self.replace(task, party).await,
            (None, None) => Err(RequestError::refused("the request has no party")),
        }
    }

    /// Returns the task's connection to a party, opens it if needed. Errors: the party is unreachable.
    pub async fn connection(&self, task: u32, party: Party) -> Result<Connection, RequestError> {
        let known = self.with(task, |of| of.open.get(&party).cloned());
        match known.filter(|known| !known.is_replaceable(false)) {
            Some(known) => Ok(known),
            None => self.replace(task, party).await,
        }
    }

    async fn replace(&self, task: u32, party: Party) -> Result<Connection, RequestError> {
        let reused = {
            let mut idle = self.idle.borrow_mut();
            idle.retain(|(_, connection)| !connection.is_closed());
            let found = idle.iter().position(|(of, _)| *of == party);
            found.map(|at| idle.swap_remove(at).1)
        };
        let connection = match reused {
            Some(connection) => connection,
            None => self.open(party).await?,
        };
        self.with(task, |of| of.open.insert(party, connection.clone()));
        Ok(connection)
    }

    async fn open(&self, party: Party) -> Result<Connection, RequestError> {
        match party {
            Party::Database(database) => {
                let (port, schema) = &self.init.databases[usize::from(database)];
                Ok(Connection::Postgres(Rc::new(Postgres::connect(*port, schema).await?)))
            }
            Party::Broker(broker) => {
                let port = self.init.brokers[usize::from(broker)];
                match self.init.system.as_str() {
                    "rabbitmq" => Ok(Connection::Rabbit(Rc::new(
                        Rabbit::connect(port, self.init.heartbeat, self.transacts()).await?,
                    ))),
                    "nats" => Ok(Connection::CoreNats(Rc::new(CoreNats::connect(port).await?))),
                    _ => Ok(Connection::Jetstream(Rc::new(
                        Jetstream::connect(port, Rc::clone(&self.held)).await?,
                    ))),
                }
            }
            Party::Outside(_) | Party::Service(_) => Err(RequestError::refused("no connection to this party")),
        }
    }

    /// True if the service has a broker transaction.
    fn transacts(&self) -> bool {
        let mut code = self.program.services[self.init.service].code.iter();
        code.any(|instruction| match instruction {
            Instruction::Step { request, .. } => matches!(request, Request::Transaction { .. }),
            _ => false,
        })
    }

    /// Point right before sending: with `hold`, waits for `Release`.
    fn gate(&self, task: u32, hold: bool) -> impl Future<Output = ()> + use<> {
        let (release, released) = oneshot::channel();
        if !hold {
            // The receiver exists until the future ends.
            let _ = release.send(());
        } else {
            self.with(task, |of| of.release = Some(release));
        }
        async move {
            if hold {
                send_event(&Event::Holding { task });
            }
            // An error means that the request is not needed any more.
            let _ = released.await;
        }
    }

    /// Buffers a message.
    pub fn buffer(&self, task: u32, number: u32, prepared: PreparedRequest) {
        self.buffered.borrow_mut().insert(number, (task, prepared));
    }

    /// Sends a buffered message and reports its result.
    pub fn send_buffered(self: &Rc<Self>, number: u32, stamp: (u32, Millis), hold: bool) {
        let Some((task, prepared)) = self.buffered.borrow_mut().remove(&number) else {
            let answer = Answer::failed(crashpoint::model::expression::ErrorClass::Error, "no buffered message");
            return send_event(&Event::Sent { number, answer });
        };
        let (connections, gate) = (Rc::clone(self), self.gate(task, hold));
        tokio::task::spawn_local(async move {
            let answer = match send(&connections, task, &prepared, stamp, gate).await {
                Ok(value) => Answer::Ok(value),
                Err(problem) => Answer::failed(problem.class, problem.detail),
            };
            send_event(&Event::Sent { number, answer });
        });
    }

    /// Sends a request and reports its answer.
    pub fn send_request(self: &Rc<Self>, task: u32, prepared: PreparedRequest, stamp: (u32, Millis), hold: bool) {
        let (connections, gate) = (Rc::clone(self), self.gate(task, hold));
        let party = prepared.party(&self.program, self.init.service);
        let running = tokio::task::spawn_local(async move {
            if hold {
                connections.sync(task, &prepared).await;
            }
            let (answer, closes) = match send(&connections, task, &prepared, stamp, gate).await {
                Ok(value) => (Answer::Ok(value), false),
                Err(problem) => (Answer::failed(problem.class, problem.detail), problem.closes),
            };
            send_event(&Event::Answered { task, answer, closes });
        });
        self.with(task, |of| of.last = Some((party, running.abort_handle())));
    }

    pub fn release(&self, task: u32) {
        if let Some(release) = self.with(task, |of| of.release.take()) {
            let _ = release.send(());
        }
    }

    pub fn get(self: &Rc<Self>, task: u32, queue: u16, delivery: u32) {
        let connections = Rc::clone(self);
        tokio::task::spawn_local(async move {
            let party = Party::Broker(connections.program.queues[usize::from(queue)].broker);
            let name = connections.queue_name(queue);
            if connections.init.system == "nats" {
                let message = connections.hear(task, queue).await;
                return send_event(&Event::Received { task, message });
            }
            let message = match connections.connection(task, party).await {
                Ok(Connection::Rabbit(rabbit)) => {
                    (connections.receivers.borrow_mut()).insert((queue, delivery), Rc::downgrade(&rabbit));
                    rabbit.get(&name, (queue, delivery)).await
                }
                Ok(Connection::Jetstream(jetstream)) => jetstream.get(&name, (queue, delivery)).await,
                _ => None,
            };
            send_event(&Event::Received { task, message });
        });
    }

    /// The next message that has arrived at a listener.
    async fn hear(&self, task: u32, queue: u16) -> Option<Message> {
        let known = self.listeners.borrow().get(&task).cloned();
        let listener = match known {
            Some(listener) => listener,
            None => {
                let port = self.init.brokers[usize::from(self.program.queues[usize::from(queue)].broker)];
                let listener = Rc::new(CoreNats::connect(port).await.ok()?);
                self.listeners.borrow_mut().insert(task, Rc::clone(&listener));
                listener
            }
        };
        let subjects = broker::subjects(&self.program, &self.init.prefix, queue);
        listener.get(&self.queue_name(queue), subjects).await
    }

    pub fn renew(self: &Rc<Self>, task: u32, queue: u16, delivery: u32) {
        let connections = Rc::clone(self);
        tokio::task::spawn_local(async move {
            let party = Party::Broker(connections.program.queues[usize::from(queue)].broker);
            let answer = match connections.connection(task, party).await {
                Ok(Connection::Jetstream(jetstream)) => jetstream.extend((queue, delivery)).await,
                _ => Err(RequestError::refused("nothing to prolong")),
            };
            let answer = match answer {
                Ok(()) => Answer::Ok(serde_json::Value::Null),
                Err(problem) => Answer::failed(problem.class, problem.detail),
            };
            let closes = false;
            send_event(&Event::Answered { task, answer, closes });
        });
    }

    /// Name of a queue on the real broker.
    pub fn queue_name(&self, queue: u16) -> String {
        format!("{}{}", self.init.prefix, self.program.queues[usize::from(queue)].name)
    }

    pub async fn end_pass(&self, task: u32, give_back: Vec<(u16, u32)>) {
        let open: Vec<Connection> = self.with(task, |of| of.open.values().cloned().collect());
        for connection in open {
            match connection {
                Connection::Postgres(postgres) => postgres.end_pass().await,
                Connection::Rabbit(rabbit) => {
                    rabbit.end_pass().await;
                    for delivery in &give_back {
                        rabbit.give_back(*delivery).await;
                    }
                }
                Connection::Jetstream(_) | Connection::CoreNats(_) => {}
            }
        }
    }

    /// Keeps connections without open deliveries for the next task.
    pub fn end_task(&self, task: u32) {
        let Some(of) = self.tasks.borrow_mut().remove(&task) else {
            return;
        };
        let mut idle = self.idle.borrow_mut();
        for (party, connection) in of.open {
            let clean = match &connection {
                Connection::Postgres(postgres) => !postgres.is_closed(),
                Connection::Rabbit(rabbit) => !rabbit.holds_deliveries(),
                Connection::Jetstream(_) | Connection::CoreNats(_) => true,
            };
            if clean {
                idle.push((party, connection));
            }
        }
    }

    /// Waits for the answers to all earlier messages: the client closes prepared statements asynchronously.
    async fn sync(&self, task: u32, prepared: &PreparedRequest) {
        if let Ok(Connection::Postgres(postgres)) = self.connection_for(task, prepared).await {
            postgres.sync().await;
        }
    }

    /// Waits until all connections to a party are closed.
    pub async fn await_disconnect(&self, party: Party) {
        let is_open = || {
            let (tasks, idle) = (self.tasks.borrow(), self.idle.borrow());
            let idle = idle.iter().filter(|(of, _)| *of == party).map(|(_, idle)| idle);
            let mut all = tasks.values().filter_map(|of| of.open.get(&party)).chain(idle);
            // The client of NATS connects again by itself.
            all.any(|own| matches!(own, Connection::Postgres(_) | Connection::Rabbit(_)) && !own.is_closed())
        };
        let start = Instant::now();
        while is_open() && start.elapsed() < WAIT_MAX {
            tokio::time::sleep(Duration::from_millis(1)).await;
        }
    }

    /// Abandons the last request and closes its connection.
    pub async fn close_last_connection(&self, task: u32) {
        self.listeners.borrow_mut().remove(&task);
        let Some((party, running)) = self.with(task, |of| of.last.take()) else {
            return;
        };
        running.abort();
        let Some(party) = party else { return };
        if let Some(connection) = self.with(task, |of| of.open.remove(&party))
            && connection.close().await
        {
            self.with(task, |of| of.open.insert(party, connection));
        }
    }
}
