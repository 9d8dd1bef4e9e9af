//! One life of a service's instance: its tasks and its clients.

use super::super::scheduler::Party;
use super::super::worker::{Interpreter, Postgres};
use super::jvm::{Jvm, Thrown};
use super::layout::sends;
use super::link::{Link, LinkState};
use super::stage::Stage;
use super::wire::Wire;
use crashpoint::base::value::Millis;
use crashpoint::model::program::{Request, Service, TriggerKind};
use serde_json::{Value as Json, json};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;
use std::sync::Arc;
use std::time::Duration;
use tokio::sync::watch;
use tokio::task::AbortHandle;

/// The scenarios of this part have at most one broker.
pub const BROKER: Party = Party::Broker(0);

/// Longest time that the clock waits for a client to connect.
const CONNECTING: Duration = Duration::from_secs(30);

/// A client of the broker in the Java process.
pub struct Client {
    name: String,
    jvm: Arc<Jvm>,
    pub link: Rc<Link>,
}

impl Client {
    pub fn call(&self, action: &str, with: Json) -> impl Future<Output = Result<Json, Thrown>> + use<> {
        self.jvm.call(&self.name, action, with)
    }
}

/// A session of the database, and its link.
pub type Session = (Rc<Postgres>, Rc<Link>);

pub struct Process {
    pub stage: Rc<Stage>,
    pub instance: u16,
    pub service: usize,
    pub interpreter: RefCell<Interpreter>,
    pub has_ended: Cell<bool>,
    pub is_stopping: Cell<bool>,
    /// Number of the passes that run.
    pub passes: watch::Sender<u32>,
    pub frozen_until: Cell<Millis>,
    /// Clients and sessions that no pass uses.
    pub idle_clients: RefCell<Vec<Rc<Client>>>,
    pub idle_sessions: RefCell<Vec<(u16, Session)>>,
    /// By the number of a delivery, its client and tag.
    pub receipts: RefCell<BTreeMap<u32, (Rc<Client>, u32)>>,
    /// By the handle of an asynchronous publish, its client.
    pub handles: RefCell<BTreeMap<u32, Rc<Client>>>,
    clients: RefCell<Vec<Rc<Client>>>,
    slots: Cell<u32>,
    tasks: RefCell<Vec<AbortHandle>>,
}

impl Process {
    /// Connects the clients of a new process, then starts its triggers.
    pub async fn start(stage: Rc<Stage>, instance: u16) {
        let Some((service, _, number)) = stage.program.process(instance) else {
            return;
        };
        let service = usize::from(service);
        let interpreter = Interpreter::new(Rc::clone(&stage.program), &stage.text, service, number);
        let process = Rc::new(Process {
            stage: Rc::clone(&stage),
            instance,
            service,
            interpreter: RefCell::new(interpreter),
            has_ended: Cell::new(false),
            is_stopping: Cell::new(false),
            passes: watch::Sender::new(0),
            frozen_until: Cell::new(0),
            idle_clients: RefCell::default(),
            idle_sessions: RefCell::default(),
            receipts: RefCell::default(),
            handles: RefCell::default(),
            clients: RefCell::default(),
            slots: Cell::new(0),
            tasks: RefCell::default(),
        });
        process.log(|| "starts".to_string());
        let _hold = stage.run.clock.hold(CONNECTING, Duration::ZERO);
        stage.run.processes.borrow_mut().insert(instance, Rc::clone(&process));
        let uses_broker = |request: &Request| matches!(request, Request::Publish { .. } | Request::Transaction { .. });
        let mut needs_client = sends(process.code(), uses_broker);
        for (index, trigger) in (0..).zip(&process.code().triggers) {
            match trigger.kind {
                TriggerKind::Receive { .. } => process.start_receiver(index).await,
                TriggerKind::Handle { .. } | TriggerKind::Stop => {}
                _ if std::mem::take(&mut needs_client) => {
                    let client = process.open_client(None, process.link(BROKER).await).await;
                    process.idle_clients.borrow_mut().push(client);
                }
                _ => {}
            }
        }
        process.start_timers();
    }

    pub fn code(&self) -> &Service {
        &self.stage.program.services[self.service]
    }

    pub fn log(&self, line: impl FnOnce() -> String) {
        let name = || self.stage.program.instance_name(self.instance);
        self.stage.log(|| format!("{} {}", name(), line()));
    }

    /// The task ends with the process.
    pub fn spawn(&self, task: impl Future<Output = ()> + 'static) {
        if !self.has_ended.get() {
            let mut tasks = self.tasks.borrow_mut();
            tasks.retain(|task| !task.is_finished());
            tasks.push(tokio::task::spawn_local(task).abort_handle());
        }
    }

    /// Waits while the process is frozen.
    pub async fn awake(&self) {
        while self.frozen_until.get() > self.stage.now() {
            self.stage.run.clock.reach(self.frozen_until.get()).await;
        }
    }

    /// Waits for ever after a failure of the harness, which ends the run.
    pub async fn or_fail<T>(&self, result: Result<T, impl ToString>) -> T {
        match result.map_err(|reason| self.stage.fail(reason)) {
            Ok(value) => value,
            Err(()) => std::future::pending().await,
        }
    }

    pub async fn link(self: &Rc<Self>, party: Party) -> Rc<Link> {
        let stage = &self.stage;
        let (port, wire) = match (party, stage.system) {
            (Party::Database(_), _) => (stage.postgres, Wire::Postgres),
            (_, "kafka") => (stage.broker.port, Wire::Kafka),
            (_, "artemis") => (stage.broker.port, Wire::Artemis),
            _ => (stage.broker.port, Wire::Amqp),
        };
        let link = self
            .or_fail(Link::new(port, wire, stage.link_state(self, party)).await)
            .await;
        let entry = (Rc::downgrade(self), party, Rc::clone(&link));
        stage.run.links.borrow_mut().push(entry);
        link
    }

    /// Creates a client; with a trigger, the one of its receiver.
    pub async fn open_client(self: &Rc<Self>, trigger: Option<u16>, link: Rc<Link>) -> Rc<Client> {
        let stage = &self.stage;
        let slot = self.slots.replace(self.slots.get() + 1);
        let client = Rc::new(Client {
            name: format!("{}{}", stage.prefix, stage.next_number()),
            jvm: Arc::clone(&stage.jvms[usize::from(self.instance)]),
            link,
        });
        // The same in each life of the instance.
        let name = format!("{}{}-{slot}", stage.prefix, self.instance);
        let options = stage.client_options(self.service, trigger, &name, client.link.port);
        let created = client.call(&format!("{}-client", stage.system), options).await;
        self.or_fail(created.map_err(|thrown| thrown.detail)).await;
        self.clients.borrow_mut().push(Rc::clone(&client));
        // Else the program's first request connects.
        if stage.link_state(self, BROKER) == LinkState::Open {
            let connected = client.call("connect", Json::Null).await;
            self.log(|| format!("connects: {connected:?}"));
        }
        client
    }

    pub async fn close_clients(&self) {
        for client in self.clients.take() {
            let closed = client.call("close", json!(true)).await;
            self.log(|| format!("closes: {closed:?}"));
        }
    }

    /// Ends all connections at once, as the system does for a killed process, and then its tasks and clients.
    pub fn kill(&self) {
        self.has_ended.set(true);
        self.stage.update_links();
        self.stage.run.processes.borrow_mut().remove(&self.instance);
        self.tasks.take().iter().for_each(AbortHandle::abort);
        let clients = self.clients.take();
        let closing = tokio::task::spawn_local(async move {
            // The links close first.
            tokio::time::sleep(Duration::from_millis(10)).await;
            for client in clients {
                // A client without connections may throw.
                let _ = client.call("close", json!(false)).await;
            }
        });
        self.stage.run.closings.borrow_mut().push(closing);
    }

    /// Kills the process, and starts a new one after this time.
    pub fn crash(&self, restart: Option<Millis>) {
        self.log(|| "ends".to_string());
        self.kill();
        if let Some(time) = restart {
            let start: std::pin::Pin<Box<dyn Future<Output = ()>>> =
                Box::pin(Process::start(Rc::clone(&self.stage), self.instance));
            self.stage.at(self.stage.now() + time, start);
        }
    }
}
