//! The deciding read: the read that made a process take a branch, miss a row or repeat work, and the last write of what it read.
//!
//! A journey says where an item went. This says why. The reasons for each kind of finding choose the branch or statement; the
//! sentences about it are the same for all of them.

mod branches;
mod misses;
mod writes;

pub(super) use branches::Skip;
pub(super) use writes::{DecidingWrite, Written};
