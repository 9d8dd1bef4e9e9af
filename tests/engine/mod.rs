//! Tests of the simulation: processes, faults, databases and brokers.

mod brokers;
mod connections;
mod isolation;
mod limits;
mod orders;
mod outages;
mod reply_timeouts;
mod shutdown;
mod simulation;
mod sql;
mod values;
mod web_hooks;
