//! Brokers and their clients, as the products behave.

mod batches;
mod consumers;
mod disorder;
mod handlers;
mod kafka;
mod limits;
mod partial_success;
mod queues;
mod retries;
mod rule_borders;
mod settings;
mod supports;
