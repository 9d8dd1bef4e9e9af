//! Syntax of databases, brokers and outside parties.

use super::sql::InsertSyntax;
use super::{Expression, Ident, Qualified};
use crate::base::value::{Millis, Name};
use crate::model::expression::SqlType;
use crate::model::program::product::Clause;
use crate::model::program::settings::table::SettingValue;
use crate::model::program::{Exhausted, QueueRules, Unroutable};
use crate::model::sql::ReferentialAction;
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq)]
pub struct DatabaseSyntax {
    pub name: Ident,
    pub tables: Vec<TableSyntax>,
    pub indexes: Vec<IndexSyntax>,
    pub enums: Vec<EnumSyntax>,
    pub initial: Vec<InsertSyntax>,
    /// The sequences that a statement has made or changed, by their name in lower case.
    pub sequences: BTreeMap<String, Numbering>,
}

/// The state of a sequence in a script.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Numbering {
    /// Where `restart` begins.
    pub start: i64,
    /// The last value that a row of the script has got.
    pub last: Option<i64>,
    /// The first value since it was made or restarted.
    pub first: i64,
    pub step: i64,
}

impl Numbering {
    pub const FROM_ONE: Numbering = Numbering {
        start: 1,
        last: None,
        first: 1,
        step: 1,
    };

    pub fn next(&self) -> i64 {
        self.last.map_or(self.first, |last| last.saturating_add(self.step))
    }
}

impl DatabaseSyntax {
    /// The name and the state of the sequence from which a column draws.
    pub fn sequence_of(&self, table: &TableSyntax, column: &ColumnSyntax) -> (String, Numbering) {
        let usual = || constraint_name(&table.name.text, std::slice::from_ref(&column.name), "seq").to_lowercase();
        let name = column.sequence.clone().unwrap_or_else(usual);
        let numbering = self.sequences.get(&name).copied().unwrap_or(column.numbering);
        (name, numbering)
    }
}

/// `create type NAME as enum ('label', …)`.
#[derive(Clone, Debug, PartialEq)]
pub struct EnumSyntax {
    pub name: Ident,
    pub labels: Vec<Name>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct TableSyntax {
    pub name: Ident,
    pub columns: Vec<ColumnSyntax>,
    pub uniques: Vec<TableUnique>,
    pub checks: Vec<CheckSyntax>,
    pub foreign_keys: Vec<ForeignKeySyntax>,
    pub is_unlogged: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ForeignKeySyntax {
    /// The written name, or PostgreSQL's.
    pub name: Name,
    pub columns: Vec<Ident>,
    pub parent: Qualified,
    /// Empty: the primary key.
    pub parent_columns: Vec<Ident>,
    pub on_delete: ReferentialAction,
    pub on_update: ReferentialAction,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ColumnSyntax {
    pub detail: super::TypeDetail,
    pub name: Ident,
    pub kind: SqlType,
    /// The name of an enum type.
    pub enum_type: Option<Ident>,
    pub serial: bool,
    /// The name of its sequence in lower case, if the text gives one.
    pub sequence: Option<String>,
    /// The options of an identity column.
    pub numbering: Numbering,
    pub not_null: bool,
    pub default: Option<Expression>,
}

/// Unique constraint of a column or of the table, or a unique index.
#[derive(Clone, Debug, PartialEq)]
pub struct TableUnique {
    pub columns: Vec<Ident>,
    pub primary: bool,
    /// Name of the constraint, if the text gives one.
    pub name: Option<Ident>,
    pub filter: Option<Expression>,
}

/// A condition on every row.
#[derive(Clone, Debug, PartialEq)]
pub struct CheckSyntax {
    pub condition: Expression,
    pub rule: CheckRule,
}

#[derive(Clone, Debug, PartialEq)]
pub enum CheckRule {
    /// `check (…)`, with its name or its column.
    Check(Option<Ident>, Option<Ident>),
    /// The limit of a type: its column, and the message of its violation.
    Type(Name, String),
}

/// `create unique index … on TABLE (…)`.
#[derive(Clone, Debug, PartialEq)]
pub struct IndexSyntax {
    pub table: Qualified,
    /// `None` for an index that is not unique: it changes no result.
    pub unique: Option<TableUnique>,
    pub name: Option<Ident>,
}

impl TableUnique {
    /// The written name, or PostgreSQL's.
    pub fn name_in(&self, table: &str) -> String {
        match (&self.name, self.primary) {
            (Some(name), _) => name.text.to_string(),
            (None, true) => format!("{table}_pkey"),
            (None, false) => constraint_name(table, &self.columns, "key"),
        }
    }
}

impl CheckRule {
    /// The written name, or PostgreSQL's. The limit of a type has none.
    pub fn name_in(&self, table: &str) -> Option<String> {
        match self {
            CheckRule::Type(..) => None,
            CheckRule::Check(Some(name), _) => Some(name.text.to_string()),
            CheckRule::Check(None, column) => Some(constraint_name(table, column.as_slice(), "check")),
        }
    }
}

/// `inbox_consumer_id_key`.
pub fn constraint_name(table: &str, columns: &[Ident], kind: &str) -> String {
    let columns = columns.iter().map(|column| &*column.text);
    let parts: Vec<&str> = [table].into_iter().chain(columns).chain([kind]).collect();
    parts.join("_")
}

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
}
