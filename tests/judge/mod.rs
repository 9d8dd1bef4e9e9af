//! Verdicts, causes and journeys of single runs.

mod assessment;
pub(crate) mod causes;
mod costs;
mod picture;
mod promises;
mod stuck_or_blocked;
pub(crate) mod verdict;
