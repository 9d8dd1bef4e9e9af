//! Decides which designs are offered, and in which order.
//!
//! `vetoes` drops the edits that do harm. `judgement`, `progress` and `choices` say what each kind of offer must achieve, and `caveats` what it must admit.
//! The `shortlist` has the designs that compete for each slot, in the order of `preferences`; `rank` orders the finished offers.
//!
//! Each veto and each rule of order has a name and a *witness*: a text whose offers change without it. A rule without one is to be deleted.

pub(super) mod caveats;
pub(super) mod choices;
pub(super) mod judgement;
mod preferences;
pub(super) mod progress;
pub(super) mod rank;
pub(super) mod shortlist;
pub(super) mod vetoes;
pub(super) mod witnesses;

/// For tests: the names of all rules of order.
#[cfg(feature = "test-rooms")]
pub fn ranking_rule_names() -> Vec<&'static str> {
    preferences::names().chain(rank::names()).collect()
}
