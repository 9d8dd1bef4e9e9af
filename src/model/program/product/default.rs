//! Defaults of a product.

use super::Clause;
use crate::base::value::Millis;

/// The value of a clause that a text leaves out.
#[derive(Debug, PartialEq, Eq)]
pub struct ProductDefault {
    pub clause: Clause,
    /// The words behind the clause: `30s`, `drops oldest`.
    pub value: &'static str,
    /// The value, if it is a time.
    pub time: Option<Millis>,
    /// Setting and value in the product's own words: `auto.offset.reset=latest`.
    pub name: &'static str,
    pub url: &'static str,
}

impl ProductDefault {
    /// The default as a scenario text writes it: `starts at end`.
    pub fn words(&self) -> String {
        let clause = self.clause.text().split(',').next().unwrap_or_default();
        format!("{clause} {}", self.value)
    }

    /// The words, unless a text that states them means more than the default: a new group, commits of records in work, or a run that
    /// waits for the expiry.
    pub(crate) fn equivalent_words(&self) -> Option<String> {
        let means_more = matches!(self.clause, Clause::StartsAt | Clause::AutoCommit | Clause::Expires);
        (!means_more).then(|| self.words())
    }
}
