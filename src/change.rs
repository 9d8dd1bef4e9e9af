//! Changes the text of a design, and lets `search` decide whether the result is better.
//!
//! | module | job |
//! |---|---|
//! | `suggest` | writes missing promises |
//! | `edits` | named changes of a text: repairs, switches and moved steps |
//! | `bound` | the values of a timeout, retention or count with which a design holds |
//!
//! # Where to change what
//!
//! | to change | code, in `src/change` | tests, in `tests/change` |
//! |---|---|---|
//! | the text that a repair writes | `edits/table.rs` | `offers` |
//! | whether a repair is offered | `edits/rules` | `offers` |
//! | a switch | `edits/switches` | `switches` |
//! | an addition, a renaming or a removal | `edits/building` | `tests/app/building` |
//! | the numbers that have a bound; their range | `bound/places.rs`; `bound/scale.rs` | `bound` |

pub mod bound;
pub mod edits;
pub mod suggest;
