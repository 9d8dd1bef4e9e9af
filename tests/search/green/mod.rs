//! *Healthy* is a claim with five conditions (`search/design_check.rs`): examples that once were falsely green, and properties.

mod allowed;
mod clients;
mod doubts;
mod endless;
mod every_fault;
mod failing_requests;
mod lost_replies;
mod mutations;
mod new_ids;
mod poller_races;
mod products;
mod properties;
mod races;
mod random_faults;
mod respelled_races;
mod runs;
mod slow_timers;
mod timings;
mod trials;
mod waiting_polls;

use crate::texts::*;
