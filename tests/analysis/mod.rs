//! Verdicts, causes, searches and repairs, on whole scenarios.

mod assessment;
mod bound;
pub(crate) mod causes;
mod costs;
mod design_number;
mod green;
mod lessons;
mod library;
pub(crate) mod offers;
mod picture;
mod promises;
mod public_reports;
mod search;
mod stuck_or_blocked;
mod suggested_keys;
mod suggestions;
mod switches;
pub(crate) mod verdict;
