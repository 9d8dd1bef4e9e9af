//! Brokers and their clients, as the products behave.

mod batches;
mod clients;
mod consumers;
mod disorder;
mod handlers;
mod kafka;
mod limits;
mod partial_success;
mod partitions;
mod products;
mod queues;
mod retries;
mod rule_borders;
mod rules;
mod settings;
mod supports;
