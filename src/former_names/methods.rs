//! Former names of methods and of variants without fields.

use crate::analysis::search::{CheckOptions, CrashSweep, EventLimit, Search, SearchAnswer, TriedSet};
use crate::analysis::verdict::Evidence;
use crate::base::fingerprint::Fingerprint;
use crate::base::value::{Millis, Row};
use crate::engine::broker::{Broker, BrokerEvent, HandleOutcome, Message, Queue, Receiver};
use crate::engine::database::Database;
use crate::engine::simulation::trace::Ended;
use crate::engine::simulation::{ExplorationControl, ExploredSet, Explorer, RunInProgress, World};
use crate::language::NameKind;
use crate::model::program::product::{self, Clause, Product};
use crate::model::program::{Fault, InstanceId, QueueSchema, Scenario};
use std::rc::Rc;

/// The `self` of `&self` or `&mut self`.
macro_rules! last {
    (mut $this:ident) => {
        $this
    };
    ($this:ident) => {
        $this
    };
}

/// Declares each `present as former(&self, …) -> …;` as a deprecated method that calls the present one.
macro_rules! forward {
    ($($present:ident as $former:ident(&$($receiver:ident)+ $(, $name:ident: $kind:ty)*) $(-> $result:ty)?;)+) => {$(
        #[deprecated = concat!("use `", stringify!($present), "`")]
        pub fn $former(&$($receiver)+ $(, $name: $kind)*) $(-> $result)? {
            Self::$present(last!($($receiver)+) $(, $name)*)
        }
    )+};
}

/// The ways to start a sweep that are older than [`crate::analysis::search::DesignCheck`].
impl CrashSweep {
    /// Runs the scenario without a crash, for at most `events_max` events. [`CrashSweep::advance`] tries the crashes.
    pub fn new(scenario: &Rc<Scenario>, faults: &[Fault], events_max: u32) -> CrashSweep {
        CrashSweep::start(scenario, &CheckOptions::crashes(faults), events_max)
    }

    /// Returns the complete sweep.
    pub fn of(scenario: &Rc<Scenario>, faults: &[Fault], events_max: u32) -> CrashSweep {
        let mut sweep = CrashSweep::new(scenario, faults, events_max);
        while !sweep.advance(u64::MAX) {}
        sweep
    }

    /// Returns the complete sweep; each run has this limit of events in place of the usual one.
    pub fn with_limit(scenario: &Rc<Scenario>, faults: &[Fault], events_max: u32) -> CrashSweep {
        let options = CheckOptions {
            events_max: EventLimit::Fixed(events_max),
            ..CheckOptions::crashes(faults)
        };
        let mut sweep = CrashSweep::start(scenario, &options, events_max);
        while !sweep.advance(u64::MAX) {}
        sweep
    }

    /// Tries all crashes if their runs together have at most about this number of events. Returns false if they would have more.
    pub fn finish_within(&mut self, events_max: usize) -> bool {
        self.is_within(events_max) && self.advance(u64::MAX)
    }
}

impl Queue {
    forward! {
        elapsed as over(&self, now: Millis) -> Vec<(u32, Option<u32>)>;
        in_doubt as doubtful(&self, message: u32) -> Option<&Message>;
    }
}

impl Broker {
    forward! {
        check_capacity as takes(&self, schemas: &[QueueSchema], queue: u16, row: &Row, now: Millis) -> HandleOutcome;
        hash_into as take_down(&self, schemas: &[QueueSchema], print: &mut Fingerprint);
        member_unreachable as silent(
            &mut self, schemas: &[QueueSchema], broker: u16, receiver: Receiver, now: Millis, events: &mut Vec<BrokerEvent>
        );
        stop_receiving_from as stop_asking(&mut self, schemas: &[QueueSchema], broker: Option<u16>, receiver: Receiver) -> bool;
    }
}

impl Database {
    forward! {
        hash_into as take_down(&self, print: &mut Fingerprint);
    }
}

impl Search {
    forward! {
        advance as go_on(&mut self, work: u64, each: &mut dyn FnMut(&TriedSet)) -> Option<SearchAnswer>;
    }
}

impl<V: Clone> Explorer<V> {
    forward! {
        advance as go_on(
            &mut self,
            work: u64,
            judge: &mut dyn FnMut(&World, Ended) -> V,
            each: &mut dyn FnMut(&ExploredSet<V>) -> ExplorationControl
        ) -> bool;
    }
}

impl RunInProgress {
    forward! {
        advance as go_on(&mut self, work: u64) -> bool;
    }
}

impl World {
    forward! {
        lock_waits as waits(&self) -> Vec<(InstanceId, u32, Millis)>;
        has_overdue_request as hangs(&self) -> bool;
        is_quiescent as rests(&self) -> bool;
    }
}

impl dyn Evidence + '_ {
    forward! {
        has_waiting_request as waits(&self) -> bool;
    }
}

impl Product {
    #[deprecated = "use `program::product::find`"]
    pub fn find(name: &str) -> Option<&'static Product> {
        product::find(name)
    }
}

#[allow(non_upper_case_globals, reason = "stands for a variant")]
impl Clause {
    #[deprecated = "use `Clause::PrepareTransaction`"]
    pub const Prepare: Clause = Clause::PrepareTransaction;
}

#[allow(non_upper_case_globals, reason = "stands for a variant")]
impl NameKind {
    #[deprecated = "use `NameKind::Product`"]
    pub const Profile: NameKind = NameKind::Product;
}
