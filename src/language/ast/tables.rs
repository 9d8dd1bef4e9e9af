//! Syntax of a database: its tables as they are after its last statement.

use super::sql::InsertSyntax;
use super::{Expression, Ident, Qualified, SequenceOptions, TypeDetail};
use crate::base::value::Name;
use crate::language::diagnostics::Span;
use crate::model::expression::{Collation, SqlType};
use crate::model::sql::ReferentialAction;
use std::collections::BTreeMap;
use std::rc::Rc;

/// The schema of a table whose statement names none.
pub const DEFAULT_SCHEMA: &str = "public";

#[derive(Clone, Debug, PartialEq)]
pub struct DatabaseSyntax {
    pub name: Ident,
    pub tables: Vec<TableSyntax>,
    pub enums: Vec<EnumSyntax>,
    pub initial: Vec<InsertSyntax>,
    pub sequences: Sequences,
    pub collation: Option<Collation>,
}

/// Stands for the condition of a `check` that cannot be read and that matters. It is an error, unless a later statement drops the check.
pub const UNREADABLE_CHECK: &str = "crashpoint_unreadable_check";

/// By their name in lower case.
pub type Sequences = BTreeMap<String, Numbering>;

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
    /// `None` if each value is drawn singly.
    pub cache: Option<SequenceCache>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct SequenceCache {
    pub size: i64,
    pub place: Span,
}

impl Numbering {
    pub const FROM_ONE: Numbering = Numbering {
        start: 1,
        last: None,
        first: 1,
        step: 1,
        cache: None,
    };

    pub fn next(&self) -> i64 {
        self.last.map_or(self.first, |last| last.saturating_add(self.step))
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
    pub schema: Name,
    pub name: Ident,
    pub columns: Vec<ColumnSyntax>,
    /// In the order in which they were made, and are checked.
    pub uniques: Vec<TableUnique>,
    pub checks: Vec<CheckSyntax>,
    pub foreign_keys: Vec<ForeignKeySyntax>,
    /// The indexes that are not unique. They change no result, but can be dropped.
    pub plain_indexes: Vec<Ident>,
    pub is_unlogged: bool,
    /// The place of a `disable trigger all` that is still in force.
    pub disabled_triggers: Option<Span>,
}

impl TableSyntax {
    pub fn new(name: Ident) -> TableSyntax {
        TableSyntax {
            schema: DEFAULT_SCHEMA.into(),
            name,
            columns: Vec::new(),
            uniques: Vec::new(),
            checks: Vec::new(),
            foreign_keys: Vec::new(),
            plain_indexes: Vec::new(),
            is_unlogged: false,
            disabled_triggers: None,
        }
    }

    pub fn column(&self, name: &str) -> Option<usize> {
        self.columns.iter().position(|column| column.name.is(name))
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct ForeignKeySyntax {
    pub name: Option<Ident>,
    pub columns: Vec<Ident>,
    pub parent: Qualified,
    /// Empty: the primary key.
    pub parent_columns: Vec<Ident>,
    pub on_delete: ReferentialAction,
    pub on_update: ReferentialAction,
    pub is_deferred: bool,
}

impl ForeignKeySyntax {
    /// The name that PostgreSQL gives it.
    pub fn usual_name(&self, table: &str) -> String {
        constraint_name(table, &self.columns, "fkey")
    }

    pub fn name_in(&self, table: &str) -> String {
        let written = self.name.as_ref().map(|name| name.text.to_string());
        written.unwrap_or_else(|| self.usual_name(table))
    }
}

#[derive(Clone, Debug, PartialEq)]
pub struct ColumnSyntax {
    pub name: Ident,
    pub of_type: ColumnType,
    pub not_null: bool,
    pub default: Option<Expression>,
    /// Its default comes from a sequence.
    pub serial: bool,
    /// The name of that sequence, in lower case.
    pub sequence: Option<String>,
    /// The sequence that `serial` or `generated` makes, until the database has it.
    pub new_sequence: Option<Numbering>,
    pub identity: Option<Identity>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ColumnType {
    pub kind: SqlType,
    pub detail: TypeDetail,
    /// The name of an enum type.
    pub enum_type: Option<Ident>,
    pub written: Rc<str>,
}

/// The words between `generated` and `as identity`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub enum Identity {
    Always,
    ByDefault,
}

impl ColumnSyntax {
    pub fn new(name: Ident, of_type: ColumnType) -> ColumnSyntax {
        ColumnSyntax {
            name,
            of_type,
            not_null: false,
            default: None,
            serial: false,
            sequence: None,
            new_sequence: None,
            identity: None,
        }
    }

    pub fn serial(name: Ident, of_type: ColumnType) -> ColumnSyntax {
        ColumnSyntax {
            not_null: true,
            serial: true,
            new_sequence: Some(Numbering::FROM_ONE),
            ..ColumnSyntax::new(name, of_type)
        }
    }

    pub fn set_identity(&mut self, identity: Identity, options: &SequenceOptions) {
        (self.serial, self.not_null, self.identity) = (true, true, Some(identity));
        (self.sequence, self.new_sequence) = (options.name.clone(), Some(options.numbering()));
    }

    /// The name and the state of the sequence from which it draws.
    pub fn sequence_among(&self, sequences: &Sequences) -> (&str, Numbering) {
        let name = self.sequence.as_deref().unwrap_or_default();
        (name, sequences.get(name).copied().unwrap_or(Numbering::FROM_ONE))
    }
}

/// Unique constraint of a column or of the table, or a unique index.
#[derive(Clone, Debug, PartialEq)]
pub struct TableUnique {
    pub columns: Vec<Ident>,
    pub primary: bool,
    pub is_index: bool,
    pub name: Option<Ident>,
    pub filter: Option<Expression>,
}

impl TableUnique {
    pub fn constraint(columns: Vec<Ident>, primary: bool, name: Option<Ident>) -> TableUnique {
        TableUnique {
            columns,
            primary,
            is_index: false,
            name,
            filter: None,
        }
    }

    /// The name that PostgreSQL gives it.
    pub fn usual_name(&self, table: &str) -> String {
        match self.primary {
            true => format!("{table}_pkey"),
            false => constraint_name(table, &self.columns, if self.is_index { "idx" } else { "key" }),
        }
    }

    pub fn name_in(&self, table: &str) -> String {
        let written = self.name.as_ref().map(|name| name.text.to_string());
        written.unwrap_or_else(|| self.usual_name(table))
    }
}

/// A condition on every row.
#[derive(Clone, Debug, PartialEq)]
pub struct CheckSyntax {
    pub condition: Expression,
    pub rule: CheckRule,
}

#[derive(Clone, Debug, PartialEq)]
pub enum CheckRule {
    /// `check (…)`, with its name.
    Check(Option<Ident>),
    /// The limit of a type: its column, and the message of its violation.
    Type(Name, String),
}

/// `inbox_consumer_id_key`.
pub fn constraint_name(table: &str, columns: &[Ident], kind: &str) -> String {
    let columns = columns.iter().map(|column| &*column.text);
    let parts: Vec<&str> = [table].into_iter().chain(columns).chain([kind]).collect();
    parts.join("_")
}
