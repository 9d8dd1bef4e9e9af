//! Broker products: one file each in `src/catalog/products/`, collected by the build script.
//!
//! A product sets the rules that the text leaves open, and lists each clause of the language as supported or unsupported. A file:
//!
//! ```text
//! sequence 1                            place in the list
//! product RabbitMQ                      title
//! compared                              the conformance tests run against its server
//! heartbeat 60s                         a field of `Product`
//! queue stale closes                    a field of its `QueueRules`
//! client batch 10                       a field of its `ClientRules`
//! fixed broker partial commit           a field of `BrokerSettings`; likewise `fixed queue` and `fixed client`
//! supports attempts, dead               clauses that work as the language describes them
//!
//! rule https://…                        documentation of a rule, and the rule in a sentence
//!   en …
//!   de …                                a missing language falls back to English
//!   scenario rabbitmq-max-length        the file in `tests/fixtures/brokers/` that shows it
//!   default lease 30s: AckWait=30s      a default as a text would write it, and in the product's own words
//!   limit lease 12h                     the longest time that the product accepts
//!   caveat lease                        a note states the rule if the text meets this clause; see `settings::caveats`
//!
//! advice sending https://…              how a team sends on this product; then `advice receiving`, how it acknowledges and fails
//!   en …
//!
//! unsupported lease, extend https://…   clauses without effect, and why
//!   en …
//! ```
//!
//! # To add a product
//!
//! 1. Write its file, and the scenario of each rule. `cargo test --test main brokers::supports` finds what is missing.
//! 2. A new field of that file is read in `src/model/program/product`.
//! 3. Add its name to `src/language/grammar.md` (PRODUCT) and to `docs/brokers.md`, and its word for a lease to each `bound.ftl`.
//! 4. Remove its advice from `src/language/diagnostics/other_brokers.rs`, and its words from `src/language/editor/fixes/unsupported.txt`.
//! 5. For a default that no text can state, add a row to `src/search/design_check/product_rules.rs`. Where its client libraries differ,
//!    add one to `client_rules.rs` beside it.

mod clause;
#[cfg(test)]
mod collect;
mod default;

use super::settings::{BrokerSettings, ClientSettings, QueueSettings};
use super::{Dedupe, QueueRules, StaleHandle, Unroutable};
use crate::base::texts;
use crate::base::value::Millis;
pub use clause::Clause;
pub use default::ProductDefault;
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
    /// `lease` and `attempts` are settings of its share groups, which are not simulated. To ignore them would hide a loss.
    pub share_groups: bool,
    /// A client that is silent for this time loses its connection.
    pub heartbeat: Option<Millis>,
    pub rules: &'static [DocumentedRule],
    pub unsupported: &'static [UnsupportedClauses],
}

/// A rule in a sentence, and the page of the product's documentation that states it.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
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
pub struct ClientRules {
    /// One receive returns at most this number of messages, also for `prefetch`, and one publish takes no more. None: `batch` has
    /// no limit, and `prefetch` fetches one by one.
    pub batch: Option<u32>,
    /// Stands for the many messages that a receiver without a stated `prefetch` fetches. It would change every run, so it is a trial.
    pub prefetch: Option<u32>,
    /// A publish waits for no confirm, unless the program asks for one. That is a trial too.
    pub unconfirmed: bool,
    /// Likewise: a message is not persistent, unless the program says so.
    pub transient: bool,
}

/// The longest time that a product accepts for a clause.
#[derive(Debug, PartialEq, Eq)]
pub struct ProductLimit {
    pub clause: Clause,
    pub most: Millis,
    pub rule: DocumentedRule,
}

/// The parts of a product file beside the fields of [`Product`].
#[derive(Debug, Default, PartialEq)]
pub struct ProductDetails {
    /// The conformance tests run against the real server. Else the rules are from its documentation.
    pub compared: bool,
    pub supports: &'static [Clause],
    pub defaults: &'static [ProductDefault],
    pub limits: &'static [ProductLimit],
    /// For each rule the names of the scenarios that show it.
    pub scenarios: &'static [&'static [&'static str]],
    /// Rules that a result states if it rests on the absence of the clause.
    pub(crate) caveats: &'static [(Clause, DocumentedRule)],
    /// For a review: how to send, and how to acknowledge and fail, so that the product does what a run does.
    pub advice: [DocumentedRule; 2],
    pub(crate) requests: ClientRules,
    pub(crate) queue: QueueSettings,
    pub(crate) broker: BrokerSettings,
    pub(crate) client: ClientSettings,
}

#[allow(clippy::needless_update, reason = "a product may set every rule")]
static ALL: LazyLock<(Vec<Product>, Vec<ProductDetails>)> =
    LazyLock::new(|| include!(concat!(env!("OUT_DIR"), "/products.rs")).into_iter().unzip());

/// All products, in the sequence in which the page offers them.
pub fn all() -> &'static [Product] {
    &ALL.0
}

pub fn find(name: &str) -> Option<&'static Product> {
    all().iter().find(|product| product.name == name)
}

impl Product {
    /// Returns empty details for a product that [`all`] does not list.
    pub fn details(&self) -> &'static ProductDetails {
        static EMPTY: LazyLock<ProductDetails> = LazyLock::new(ProductDetails::default);
        let (products, details) = &*ALL;
        let index = products.iter().position(|product| product.name == self.name);
        index.map_or(&*EMPTY, |index| &details[index])
    }

    /// The title without its kind of queue: "Amazon SQS".
    pub fn short_title(&self) -> &'static str {
        self.title.split(',').next().unwrap_or(self.title)
    }

    /// The rules for its clients.
    pub fn client(&self) -> ClientRules {
        self.details().requests
    }

    pub fn limit(&self, clause: Clause) -> Option<&'static ProductLimit> {
        self.details().limits.iter().find(|limit| limit.clause == clause)
    }

    /// The rule that has `caveat` with this clause.
    pub(crate) fn caveat(&self, clause: Clause) -> Option<&'static DocumentedRule> {
        let mut caveats = self.details().caveats.iter();
        caveats.find(|(own, _)| *own == clause).map(|(_, rule)| rule)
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
    pub fn all() -> impl Iterator<Item = Clause> {
        clause::CLAUSES.iter().map(|(clause, _)| *clause)
    }

    /// The clause as a scenario text writes it.
    pub fn text(self) -> &'static str {
        let known = clause::CLAUSES.iter().find(|(clause, _)| *clause == self);
        known.map_or("", |(_, text)| text)
    }
}

/// Returns the product that the name of a party mentions: `Kafka`, `Orders (RabbitMQ)`, `AmazonSQS`.
pub(crate) fn mentioned_in(name: &str) -> Option<&'static Product> {
    let name = name.to_lowercase();
    let words = [("kafka", "kafka"), ("rabbit", "rabbitmq"), ("sqs", "sqs")];
    let (_, product) = words.into_iter().find(|(word, _)| name.contains(word))?;
    // The FIFO queues of SQS have other rules.
    find(product).filter(|_| !name.contains("fifo"))
}
