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
pub(crate) mod suggest;
pub(crate) mod translated;
pub mod verdict;
pub(crate) mod why;
