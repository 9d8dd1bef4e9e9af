//! State of one real-time run, shared by its processes.

use super::super::admin_session::AdminSession;
use super::super::outside::Effects;
use super::super::protocol::Fresh;
use super::super::scheduler::{ObservedWorld, Party};
use super::clock::Clock;
use super::jvm::Jvm;
use super::link::{Link, LinkState};
use super::observe::Stored;
use super::process::Process;
use super::servers::Broker;
use super::stated::Stated;
use crashpoint::base::fact::Stamp;
use crashpoint::base::value::Millis;
use crashpoint::model::program::{Fault, Program};
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::{Rc, Weak};
use std::sync::Arc;

/// A link with its process and its party.
type OwnedLink = (Weak<Process>, Party, Rc<Link>);

/// Queue, consumer group and id of a message.
type MessageOfGroup = (u16, Option<u16>, String);

pub struct Stage {
    pub system: &'static str,
    pub text: String,
    /// Compiled with its product; only its code and names are used.
    pub program: Rc<Program>,
    pub stated: Stated,
    pub faults: Vec<Fault>,
    /// Prefix of all names of this cell.
    pub prefix: String,
    pub postgres: u16,
    pub broker: Arc<Broker>,
    /// By instance, the Java process of its clients.
    pub jvms: Vec<Arc<Jvm>>,
    pub admin: Rc<AdminSession>,
    pub observed: RefCell<Option<ObservedWorld>>,
    pub effects: RefCell<Effects>,
    pub trace: bool,
    pub run: RunState,
}

/// What a run begins without.
#[derive(Default)]
pub struct RunState {
    pub clock: Clock,
    /// The running processes, by instance.
    pub processes: RefCell<BTreeMap<u16, Rc<Process>>>,
    /// All links so far.
    pub links: RefCell<Vec<OwnedLink>>,
    pub down: RefCell<Vec<Party>>,
    pub cuts: RefCell<Vec<[Party; 2]>>,
    /// By instance and step.
    pub visits: RefCell<BTreeMap<(u16, u16), u32>>,
    /// Indices of the faults that have struck.
    pub struck: RefCell<Vec<usize>>,
    pub fresh: RefCell<Fresh>,
    /// Queue and time of each publish.
    pub publishes: RefCell<Vec<(Option<u16>, Stamp)>>,
    /// Deliveries so far; the broker's own count if it has one.
    pub deliveries: RefCell<BTreeMap<MessageOfGroup, u32>>,
    /// By queue, the accepted messages that were read so far.
    pub accepted: RefCell<BTreeMap<u16, Vec<Stored>>>,
    /// Closings of clients, which must end before the links do.
    pub closings: RefCell<Vec<tokio::task::JoinHandle<()>>>,
    /// First failure of the harness.
    pub failure: RefCell<Option<String>>,
    pub last_work: Cell<Millis>,
    numbers: Cell<u32>,
    work: Cell<u32>,
}

/// While it exists, the run is not at rest.
pub struct Work(Rc<Stage>);

impl Drop for Work {
    fn drop(&mut self) {
        let run = &self.0.run;
        run.work.set(run.work.get() - 1);
        run.last_work.set(run.clock.now());
    }
}

impl Stage {
    pub fn now(&self) -> Millis {
        self.run.clock.now()
    }

    pub fn work(self: &Rc<Self>) -> Work {
        self.run.work.set(self.run.work.get() + 1);
        Work(Rc::clone(self))
    }

    pub fn has_work(&self) -> bool {
        self.run.work.get() > 0
    }

    /// Runs `action` at this time. The run does not end before.
    pub fn at(self: &Rc<Self>, at: Millis, action: impl Future<Output = ()> + 'static) {
        let (stage, work) = (Rc::clone(self), self.work());
        tokio::task::spawn_local(async move {
            stage.run.clock.reach(at).await;
            action.await;
            drop(work);
        });
    }

    pub fn next_number(&self) -> u32 {
        self.run.numbers.set(self.run.numbers.get() + 1);
        self.run.numbers.get()
    }

    pub fn stamp(&self) -> Stamp {
        Stamp {
            event: self.next_number(),
            at: self.now(),
        }
    }

    /// Ends the run without a result.
    pub fn fail(&self, reason: impl ToString) {
        self.run.failure.borrow_mut().get_or_insert(reason.to_string());
    }

    pub fn log(&self, line: impl FnOnce() -> String) {
        if self.trace {
            println!("{} {:>7} {}", self.prefix, self.now(), line());
        }
    }

    pub fn link_state(&self, process: &Process, party: Party) -> LinkState {
        let own = Party::Service(process.service as u16);
        let separates = |ends: &[Party; 2]| ends.contains(&own) && ends.contains(&party);
        if process.has_ended.get() || self.run.down.borrow().contains(&party) {
            LinkState::Closed
        } else if self.run.cuts.borrow().iter().any(separates) {
            LinkState::Cut
        } else {
            LinkState::Open
        }
    }

    /// Gives each link the state that follows from the outages, cuts and crashes.
    pub fn update_links(&self) {
        for (process, party, link) in self.run.links.borrow().iter() {
            let state = process.upgrade().map(|process| self.link_state(&process, *party));
            link.set(state.unwrap_or(LinkState::Closed));
        }
    }
}
