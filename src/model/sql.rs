//! The SQL subset as data: schemas and statements with resolved names.
//!
//! `language` writes them and `database` executes them; this module must not depend on either. PostgreSQL 15 accepts the same text.

mod extent;
mod foreign_key;
mod parts;

pub use crate::model::expression::enum_type::EnumType;
pub use crate::model::expression::statement::{
    ConflictUpdate, Delete, Groups, Insert, Isolation, Items, Join, JoinPart, LockStrength, LockWait, NO_TABLE,
    OnConflict, OrderBy, RowLock, RowSource, Select, Statement, Union, Update, Window, With,
};
pub(crate) use extent::{Excess, Extent};
pub use foreign_key::{ForeignKey, ParentKey, ReferentialAction};
pub use parts::tables;

use crate::base::value::{Name, Value};
use crate::model::expression::{Expr, Failure, SqlType, StoredForm, TypeDetail};
use std::rc::Rc;

/// A table, or an outside party's record of effects.
#[derive(Clone, Debug, PartialEq)]
pub struct TableSchema {
    pub name: Name,
    /// The column names, shared by all rows of the table.
    pub names: Rc<[Name]>,
    pub columns: Vec<Column>,
    /// Unique constraints in text order, with the primary key.
    pub uniques: Vec<Unique>,
    pub checks: Vec<Check>,
    pub foreign_keys: Vec<ForeignKey>,
    /// A crash of its database empties it.
    pub is_unlogged: bool,
}

/// A condition that every row must meet: of a `check`, or of a type with a limit (`varchar(20)`, `smallint`).
#[derive(Clone, Debug, PartialEq)]
pub struct Check {
    /// Message of the error.
    pub violation: Name,
    /// Violated if it is false; null is accepted.
    pub condition: Expr,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Column {
    pub name: Name,
    /// Of its declaration.
    pub line: u32,
    pub kind: SqlType,
    pub detail: TypeDetail,
    /// `None` if it stores each value as it is.
    pub stored_form: Option<StoredForm>,
    pub not_null: bool,
    pub enum_type: Option<Rc<EnumType>>,
    pub default: Default,
    /// Gives the values of [`Default::Serial`].
    pub sequence: Sequence,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Sequence {
    pub first: i64,
    pub step: i64,
    /// `generated always`: a statement may give the column no other value.
    pub is_always: bool,
    /// The table and the position of an earlier column that draws from the same sequence.
    pub shared_with: Option<(u16, usize)>,
}

impl Sequence {
    pub const FROM_ONE: Sequence = Sequence {
        first: 1,
        step: 1,
        is_always: false,
        shared_with: None,
    };
}

impl Column {
    /// A value in the form of the declared type.
    pub(crate) fn stored(&self, value: Value) -> Result<Value, Failure> {
        match self.stored_form {
            Some(form) => form.of(&value),
            None => Ok(value),
        }
    }
}

/// Value of a column that an insert does not name.
#[derive(Clone, Debug, PartialEq)]
pub enum Default {
    Null,
    Expr(Expr),
    /// `serial`, `bigserial`: the next value of the column's sequence; never reused.
    Serial,
}

/// A unique index. Messages show its PostgreSQL name (`orders_pkey`, `inbox_consumer_message_id_key`).
#[derive(Clone, Debug, PartialEq)]
pub struct Unique {
    pub name: Name,
    pub columns: Vec<u16>,
    pub primary: bool,
    /// Condition of a partial index: it has only the rows that meet it.
    pub filter: Option<Expr>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DatabaseSchema {
    pub name: Name,
    pub tables: Vec<TableSchema>,
    /// Inserts before time 0, in text order.
    pub initial: Vec<Insert>,
    /// A statement or a default asks for ids of transactions.
    pub has_transaction_ids: bool,
    /// Part of each uuid that it draws; see `program::id_series`.
    pub id_series: u16,
    /// Set only by a trial.
    pub mysql_rule: Option<MySqlRule>,
}

/// A rule of InnoDB that differs from PostgreSQL's.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum MySqlRule {
    /// A duplicate key undoes only its statement, and the transaction goes on.
    DuplicateKey,
    /// At repeatable read, a statement that writes or locks sees the newest committed rows, and not the snapshot.
    RepeatableRead,
}

impl DatabaseSchema {
    /// Each with the number of its table.
    pub(crate) fn foreign_keys(&self) -> impl Iterator<Item = (u16, &ForeignKey)> {
        let tables = (0..).zip(&self.tables);
        tables.flat_map(|(table, schema)| schema.foreign_keys.iter().map(move |key| (table, key)))
    }
}

impl TableSchema {
    /// Makes it equal to the same declaration in other lines.
    pub fn forget_lines(&mut self) {
        self.columns.iter_mut().for_each(|column| column.line = 0);
    }

    /// The first column that is unique by itself.
    pub(crate) fn single_key(&self) -> Option<&Name> {
        let key = self.uniques.iter().find(|key| key.columns.len() == 1)?;
        self.names.get(usize::from(key.columns[0]))
    }

    /// True for a unique key that has no serial number.
    pub(crate) fn is_chosen(&self, key: &Unique) -> bool {
        let is_serial = |column: &u16| self.columns[usize::from(*column)].default == Default::Serial;
        !key.columns.iter().any(is_serial)
    }

    /// A column by its name; an exact name precedes one that differs in capitals only.
    pub fn column(&self, name: &str) -> Option<u16> {
        let exact = self.names.iter().position(|n| &**n == name);
        let position = exact.or_else(|| self.names.iter().position(|n| n.eq_ignore_ascii_case(name)))?;
        u16::try_from(position).ok()
    }
}

/// Values of a statement's `:variables`, bound when it is sent.
pub type Parameters = Rc<[Value]>;
