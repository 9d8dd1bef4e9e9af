//! Deterministic simulation: runs a program in virtual time with fault injection and records the trace.
//!
//! - Time is in whole milliseconds. The agenda (event queue) is ordered by (time, sequence); no other order exists.
//! - The world is a value: [`run()`] keeps clones as checkpoints, [`Explorer`] branches from clones.
//! - A run never fails: errors are outcomes in the trace. Every run ends: quiescent, at `until`, at its budget, or when it only repeats itself.
//!
//! Must not depend on scenario texts, verdicts or the browser.

mod agenda;
mod async_publish;
mod attempts;
mod branch;
mod broker_disconnect;
mod canonical;
mod chance;
mod connection;
mod crash;
mod cut;
mod decisions;
mod disorder;
mod explore;
mod fault;
mod fingerprint;
mod fresh_ids;
mod futile_retries;
mod group_member;
mod growing_json;
mod history;
mod id_mask;
mod idle_counters;
mod idle_rounds;
mod injection;
mod invariants;
mod keep_block;
mod kernel;
mod lease_renewal;
mod lineage;
mod next_step;
mod outage;
mod outlook;
mod outside;
mod places;
mod process;
mod recorder;
mod recording;
mod repetition;
mod run;
mod shutdown;
mod start;
mod step;
mod timing;
pub mod trace;
mod world;

pub use crate::engine::broker::{GroupState, Message, TransactionOwner};
pub use crate::engine::database::UnmetCondition;
pub use attempts::Attempts;
pub(crate) use branch::{Branch, BranchRead, Lookup, MemoryContent};
pub use explore::{
    ExplorationControl, ExplorationCounts, ExplorationPlan, ExploredSet, Explorer, KEPT_MAX, Reordering,
};
pub use history::{ChangedRow, Pass, PassOutcome, RunHistory, StepDetail, UsedStatement};
pub use injection::{FaultFilter, InjectionSite};
pub use lineage::{Entry, Lineage, Source};
pub(crate) use outlook::Outlook;
pub(crate) use run::Input;
pub use run::{EVENTS_MAX, RunInProgress, Trace, beyond_until, end_of, run};
pub use start::check;
pub use timing::backoff;
pub use world::{Instance, World};
pub(crate) use world::{RepeatedWork, Repetition};
