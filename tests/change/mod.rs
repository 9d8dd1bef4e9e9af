//! Offers, switches, bounds and suggested promises.

mod bound;
pub(crate) mod offers;
mod public_reports;
mod roles;
mod suggested_keys;
mod suggestions;
mod switches;
