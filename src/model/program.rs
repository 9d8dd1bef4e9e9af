//! The compiled scenario: services as flat instruction lists, schemas of the parties, faults and promises.
//!
//! `language` produces it, `simulation` runs it, `verdict` checks its promises. Of the source text it keeps line numbers only.

pub(crate) mod chance;
pub(crate) mod conditions;
pub(crate) mod control_flow;
pub mod design;
mod fault;
mod finding;
mod fingerprint;
pub(crate) mod id_series;
pub(crate) mod inputs;
mod intake;
mod lookup;
mod missing_site;
pub(crate) mod part;
pub mod product;
mod promise;
mod queue;
mod reading;
pub(crate) mod routes;
mod service;
pub mod settings;
pub(crate) mod table_access;
pub(crate) mod value_flow;

use crate::base::value::{Millis, Name, Row, Value};
use crate::model::expression::{Expr, evaluate};
use crate::model::sql::{DatabaseSchema, TableSchema};
use std::rc::Rc;

pub use fault::{
    DURATION_DEFAULT, Fault, FaultKind, FaultLine, FaultLocation, FaultTime, Point, ProcessName, RESTART_DEFAULT, Side,
    StepName, StepVisits,
};
pub use finding::{ExpectedFinding, FindingKind};
pub use fingerprint::Fingerprint;
pub use intake::Intake;
pub(crate) use lookup::TableColumn;
pub use lookup::{InstanceId, Party, StepId};
pub use missing_site::MissingSite;
pub(crate) use promise::tables_of;
pub use promise::{
    CAUSE, EFFECT, EffectCount, OWN, Promise, PromiseKind, PromiseScope, Relation, RowSet, Sentence, SentencePart,
};
pub use queue::{Dedupe, Exhausted, QueueRules, QueueSchema, StaleHandle, Topic, Unroutable};
pub use service::{
    AssignTarget, Destination, FollowStart, Handler, Instruction, Pc, ReplyTimeout, Request, Service,
    TransactionAction, Trigger, TriggerKind,
};

/// A parsed scenario text.
#[derive(Clone, Debug, PartialEq)]
pub struct Scenario {
    pub id: Name,
    /// Titles by language code ("en", "de").
    pub title: Vec<(Name, Rc<str>)>,
    /// One or two sentences by language code.
    pub about: Vec<(Name, Rc<str>)>,
    /// Ids of the other designs of the same problem.
    pub variants: Vec<Name>,
    /// Product that the scenario is about ("Debezium").
    pub system: Option<Rc<str>>,
    /// Pattern that it is an example of ("outbox relay").
    pub pattern: Option<Rc<str>>,
    /// URLs of the bug reports or documentation pages it is based on.
    pub reports: Vec<Rc<str>>,
    pub program: Rc<Program>,
    pub faults: Vec<FaultLine>,
    pub promises: Vec<Promise>,
    pub expected: Vec<ExpectedFinding>,
    /// The text has an `expect` line; that of `expect healthy` gives no expected finding.
    pub has_expectation: bool,
    /// Words that the brokers' products do not support, in source order.
    pub notes: Vec<Note>,
}

impl Scenario {
    /// The faults of the text, without the numbers of their lines.
    pub fn bare_faults(&self) -> Vec<Fault> {
        self.faults.iter().map(|line| line.fault.clone()).collect()
    }
}

/// A word of the text that has no effect, with the reason.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Note {
    /// From 1.
    pub line: u32,
    pub clause: product::Clause,
    pub broker: Name,
    /// Title of the broker's product.
    pub product: &'static str,
    pub reason: &'static product::DocumentedRule,
}

/// Everything a run needs except its faults.
#[derive(Clone, Debug, PartialEq)]
pub struct Program {
    pub databases: Vec<DatabaseSchema>,
    pub brokers: Vec<BrokerSchema>,
    /// Queues of all brokers, in source order. A queue's number is its index here.
    pub queues: Vec<QueueSchema>,
    pub topics: Vec<Topic>,
    pub outsides: Vec<Outside>,
    pub services: Vec<Service>,
    /// `until`: latest end of the run.
    pub until: Option<Millis>,
    pub settings: Rc<settings::Settings>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct BrokerSchema {
    pub name: Name,
    /// It takes part in two-phase commits: `prepare transaction` is not refused.
    pub two_phase: bool,
    /// If one queue of a topic is full, a publish is refused, and the other queues accept the message all the same. Else none does.
    pub partial_publish: bool,
    /// A client that is silent for this time loses its connection.
    pub heartbeat: Option<Millis>,
    pub product: Option<&'static product::Product>,
}

impl BrokerSchema {
    /// A broker without a product.
    pub fn plain(name: Name) -> BrokerSchema {
        BrokerSchema {
            name,
            two_phase: true,
            partial_publish: false,
            heartbeat: None,
            product: None,
        }
    }
}

/// An outside party (bank, mail service): every call that arrives is an effect that cannot be rolled back.
#[derive(Clone, Debug, PartialEq)]
pub struct Outside {
    /// Its columns are the call's fields; a unique constraint is its idempotency key.
    pub record: TableSchema,
    /// Time from arrival to effect.
    pub takes: Millis,
    pub callback: Option<Callback>,
    /// A call that meets this condition on the record is refused, always and without an effect.
    pub refusal: Option<Expr>,
}

impl Outside {
    /// `None` if it accepts a call with these values. A condition that is null, or cannot be computed, is not met.
    pub fn reason_to_refuse(&self, call: &Row) -> Option<String> {
        let party = &self.record.name;
        let mut cells = self.record.columns.iter().zip(call.values());
        if let Some((column, _)) = cells.find(|(column, value)| column.not_null && **value == Value::Null) {
            return Some(format!("{party}: {} must not be null", column.name));
        }
        let is_declined = evaluate(self.refusal.as_ref()?, call) == Ok(Value::Bool(true));
        is_declined.then(|| format!("{party} declines this call"))
    }
}

/// A web hook: the message that an outside party sends for each call that it carries out.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Callback {
    pub queue: u16,
    pub after: Option<Millis>,
}

impl Callback {
    /// The field in which the message has a column of the call. Its `id` is its own.
    pub(crate) fn field_of(column: &Name) -> Name {
        match &**column {
            "id" => "call_id".into(),
            _ => column.clone(),
        }
    }
}
