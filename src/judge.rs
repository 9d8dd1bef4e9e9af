//! Loads a text, judges one run of it, and tells what happened.
//!
//! | module | job |
//! |---|---|
//! | `load` | reads a text and reports all its errors, those of its initial rows included |
//! | `verdict` | checks the promises |
//! | `inputs_alone` | what breaks only because a fault has moved or stopped an input |
//! | `costs` | writes, messages, rows and delays of a run |
//! | `why` | the cause of a finding, and what saved a healthy run |
//! | `journey` | the rows, messages, variables and calls that carry each item |
//! | `story` | one sentence for each event; the decisive events of a run |
//! | `excerpt` | the item that a large run follows, and the events that show it |
//! | `describe` | events and faults in words |
//!
//! # Where to change what
//!
//! | to change | code, in `src/judge` | tests, in `tests/judge` |
//! |---|---|---|
//! | when an item is lost, duplicate or phantom | `verdict/each.rs` | `promises` |
//! | stuck, blocked, dead-lettered | `verdict/leftovers.rs` | `stuck_or_blocked.rs` |
//! | out of order; wrong value and growth | `verdict/order.rs`; `verdict/end.rs` | beside the code |
//! | healthy, not hit, nothing promised, unknown | `verdict/assessment.rs` | `assessment.rs` |
//! | which of several causes is given | `why/table.rs` | `causes` |
//! | an item's journey; the player's sentences | `journey.rs`; `story.rs` | `picture` |
//!
//! The order of `FindingKind`, in `src/model/program/finding.rs`, says which kind of finding is worse.

pub mod costs;
pub mod describe;
pub(crate) mod excerpt;
pub(crate) mod inputs_alone;
pub mod journey;
pub mod load;
pub mod story;
pub mod verdict;
pub mod why;
