//! Broker products: one file each in `src/products/`, collected by the build script.
//!
//! A product sets the rules that the text of a queue leaves open, and lists the clauses that it does not support. A file:
//!
//! ```text
//! sequence 1                            place in the list
//! product RabbitMQ                      title
//! heartbeat 60s                         a field of `Product`
//! queue stale closes                    a field of its `QueueRules`
//! client batch 10                       a field of its `ClientRules`
//!
//! rule https://…                        documentation of a rule, and the rule in a sentence
//!   en …
//!   de …                                a missing language falls back to English
//!
//! unsupported lease, extend https://…   clauses without effect, and why
//!   en …
//! ```

mod clause;
#[cfg(test)]
mod collect;

use super::{Dedupe, QueueRules, StaleHandle, Unroutable};
use crate::texts;
use crate::value::Millis;
pub use clause::Clause;
use std::sync::LazyLock;

/// A broker product and its rules.
#[derive(Debug, Default, PartialEq)]
pub struct Product {
    /// The file's name without its ending, written behind `like`: `sqs-fifo`.
    pub name: &'static str,
    pub title: &'static str,
    /// Rules of a queue whose text does not set them.
    pub queue: QueueRules,
    /// Without a dead-letter queue, messages are dropped after their last delivery. Else they stay in the queue.
    pub drops_exhausted: bool,
    /// Replaces a `dedupe` clause that the product does not support.
    pub dedupe_instead: Option<Dedupe>,
    pub unroutable: Unroutable,
    /// Takes part in two-phase commits.
    pub two_phase: bool,
    /// A message that one queue of a topic refuses is accepted by the others.
    pub partial_publish: bool,
    /// A client that is silent for this time loses its connection.
    pub heartbeat: Option<Millis>,
    pub rules: &'static [DocumentedRule],
    pub unsupported: &'static [UnsupportedClauses],
}

/// A rule in a sentence, and the page of the product's documentation that states it.
#[derive(Debug, PartialEq, Eq)]
pub struct DocumentedRule {
    /// By language code, English first.
    pub sentences: &'static [(&'static str, &'static str)],
    pub url: &'static str,
}

/// Clauses of the scenario language that have no effect on a product.
#[derive(Debug, PartialEq)]
pub struct UnsupportedClauses {
    pub clauses: &'static [Clause],
    pub reason: DocumentedRule,
}

/// Rules for the requests of a product's clients.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
#[non_exhaustive]
pub struct ClientRules {
    /// One receive returns up to this number of messages of a group. None: one.
    pub batch: Option<u32>,
}

#[allow(clippy::needless_update, reason = "a product may set every rule")]
static ALL: LazyLock<(Vec<Product>, Vec<ClientRules>)> =
    LazyLock::new(|| include!(concat!(env!("OUT_DIR"), "/products.rs")).into_iter().unzip());

/// All products, in the sequence in which the page offers them.
pub fn all() -> &'static [Product] {
    &ALL.0
}

pub fn find(name: &str) -> Option<&'static Product> {
    all().iter().find(|product| product.name == name)
}

impl Product {
    /// The rules for its clients.
    pub fn client(&self) -> ClientRules {
        let mut known = ALL.0.iter().zip(&ALL.1);
        known
            .find(|(product, _)| product.name == self.name)
            .map(|(_, rules)| *rules)
            .unwrap_or_default()
    }

    /// The reason why a clause has no effect. None: it is supported.
    pub fn unsupported(&self, clause: Clause) -> Option<&'static DocumentedRule> {
        let entry = self.unsupported.iter().find(|entry| entry.clauses.contains(&clause));
        entry.map(|entry| &entry.reason)
    }
}

impl DocumentedRule {
    /// The sentence in a language; in English if there is none.
    pub fn sentence(&self, language: &str) -> &'static str {
        texts::translation(self.sentences, language)
            .copied()
            .unwrap_or_default()
    }
}

impl Clause {
    /// The clause as a scenario text writes it.
    pub fn text(self) -> &'static str {
        let known = clause::CLAUSES.iter().find(|(clause, _)| *clause == self);
        known.map_or("", |(_, text)| text)
    }
}
