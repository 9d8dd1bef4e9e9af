//! Syntax of brokers and outside parties.

use super::tables::TableSyntax;
use super::{Expression, Ident, Qualified};
use crate::base::value::Millis;
use crate::model::program::product::Clause;
use crate::model::program::settings::table::SettingValue;
use crate::model::program::{Exhausted, QueueRules, Unroutable};

#[derive(Clone, Debug, PartialEq)]
pub struct BrokerSyntax {
    pub name: Ident,
    /// Behind `like`.
    pub product: Option<Ident>,
    pub queues: Vec<QueueSyntax>,
    pub topics: Vec<TopicSyntax>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct QueueSyntax {
    pub name: Ident,
    pub rules: QueueRules,
    pub exhausted: Option<Exhausted<Qualified>>,
    pub settings: Vec<SettingSyntax>,
}

/// A setting of a queue or client.
#[derive(Clone, Debug, PartialEq)]
pub struct SettingSyntax {
    pub clause: Clause,
    pub line: u32,
    /// Without its queue, which is not resolved yet.
    pub(crate) value: SettingValue,
    pub queue: Option<Qualified>,
}

/// The `client` lines of a service about one broker.
#[derive(Clone, Debug, PartialEq)]
pub struct ClientSyntax {
    pub broker: Ident,
    pub settings: Vec<SettingSyntax>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct TopicSyntax {
    pub name: Ident,
    pub queues: Vec<Qualified>,
    pub unroutable: Option<Unroutable>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct OutsideSyntax {
    pub record: TableSyntax,
    pub takes: Millis,
    /// The queue of `calls back`, and its `after`.
    pub callback: Option<(Qualified, Option<Millis>)>,
    /// The condition of `refuses if`.
    pub refusal: Option<Expression>,
}
