//! Loads a text and draws conclusions from its runs: verdict, explanations, searches, repairs, costs and grades.
//!
//! | part | module | job |
//! |---|---|---|
//! | entry | `library` | the documented interface: `load`, then a run, a sweep or a search |
//! | | `load` | reads a text and reports all its errors, those of its initial rows included |
//! | judging | `verdict` | checks the promises |
//! | | `search` | the check of a design; the smallest combination of faults that breaks a promise |
//! | | `costs` | writes, messages, rows and delays of a run |
//! | telling | `why` | the cause of a finding, and what saved a healthy run |
//! | | `journey` | the rows, messages, variables and calls that carry each item |
//! | | `story` | one sentence for each event; the decisive events of a run |
//! | | `excerpt` | the item that a large run follows, and the events that show it |
//! | | `describe` | events and faults in words |
//! | changing | `suggest` | writes missing promises |
//! | | `edits` | named changes of a text: repairs, switches and moved steps |
//! | | `bound` | the values of a timeout, retention or count with which a design holds |
//! | | `lessons` | reads lessons, and grades bets, finds and repairs by runs |
//!
//! # Where to change what
//!
//! | to change | code, in `src/analysis` | tests, in `tests/analysis` |
//! |---|---|---|
//! | when an item is lost, duplicate or phantom | `verdict/each.rs` | `promises` |
//! | stuck, blocked, dead-lettered | `verdict/leftovers.rs` | `stuck_or_blocked.rs` |
//! | out of order; wrong value and growth | `verdict/order.rs`; `verdict/end.rs` | beside the code |
//! | healthy, not hit, nothing promised, unknown | `verdict/assessment.rs` | `assessment.rs` |
//! | whether a design holds | `search/design_check.rs` | `green` |
//! | a doubt | `search/comparison.rs`, `search/design_check/trials.rs`, `search/spellings.rs` | `green` |
//! | which of several causes is given | `why/table.rs` | `causes` |
//! | an item's journey; the player's sentences | `journey.rs`; `story.rs` | `picture` |
//! | the text that a repair writes | `edits/table.rs` | `offers` |
//! | whether a repair is offered | `edits/rules` | `offers` |
//! | a switch | `edits/switches` | `switches` |
//! | an addition, a renaming or a removal | `edits/building` | `tests/app/building` |
//! | the numbers that have a bound; their range | `bound/places.rs`; `bound/scale.rs` | `bound` |
//!
//! The order of `FindingKind`, in `src/model/program/finding.rs`, says which kind of finding is worse.

pub mod bound;
pub mod costs;
pub mod describe;
pub mod edits;
pub(crate) mod excerpt;
pub mod journey;
pub mod lessons;
pub(crate) mod library;
pub mod load;
pub mod search;
pub mod story;
pub mod suggest;
pub(crate) mod translated;
pub mod verdict;
pub mod why;
