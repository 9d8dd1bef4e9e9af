//! Passes of a process: begin, run instructions between two requests in zero time, end.

use crate::model::expression::Failure;

mod batch;
mod begin;
mod end;
mod instructions;
mod scope;

pub(super) use scope::{LifeScope, TaskScope};

/// Result of a pass.
enum PassEnd {
    Done,
    Failed { line: u32, failure: Failure },
}
