//! Statements of SQL. They and expressions contain each other, so both are one tree; `sql` exports this part.

use super::{Expr, Function, SqlType};
use crate::base::value::Name;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Hash)]
pub enum Statement {
    Begin(Isolation),
    Commit,
    Rollback,
    Savepoint(Name),
    RollbackTo(Name),
    /// First phase of a two-phase commit, with the identifier: a text or a parameter.
    PrepareTransaction(Expr),
    CommitPrepared(Expr),
    RollbackPrepared(Expr),
    Select(Rc<Select>),
    Insert(Insert),
    Update(Update),
    Delete(Delete),
    With(Rc<With>),
}

/// Several statements on one snapshot: `with` whose parts change rows. A part that only reads is a [`RowSource::Select`].
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct With {
    /// In the order in which PostgreSQL executes them.
    pub steps: Vec<Rc<Statement>>,
    /// The step whose result is that of the statement.
    pub main: usize,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum Isolation {
    ReadCommitted,
    RepeatableRead,
    Serializable,
}

#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Select {
    /// Index into the database's tables. With a join: its first table, or [`NO_TABLE`].
    pub table: u16,
    /// `None`: the rows of `table`.
    pub join: Option<Rc<Join>>,
    pub items: Items,
    pub filter: Option<Expr>,
    pub groups: Option<Groups>,
    /// `row_number()`: their values are further columns of the row.
    pub windows: Vec<Window>,
    pub order_by: Vec<OrderBy>,
    pub limit: Option<Expr>,
    pub offset: Option<Expr>,
    pub lock: Option<RowLock>,
}

/// `group by` and `having`. The items and the order of their select are computed for each group.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Groups {
    /// Without keys there is one group, also if it has no rows.
    pub keys: Vec<Expr>,
    pub having: Option<Expr>,
}

/// Table of a select that reads none.
pub const NO_TABLE: u16 = u16::MAX;

/// The rows of `from`, or of a changed table with the rows of its `from` or `using`.
///
/// A joined row has the columns of all parts in text order, then the `ctid` of each part. Without parts there is one row.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Join {
    pub parts: Vec<JoinPart>,
    /// The names of all columns.
    pub names: Rc<[Name]>,
}

#[derive(Clone, Debug, PartialEq, Hash)]
pub struct JoinPart {
    pub rows: RowSource,
    /// Position of its first column, and number of its columns.
    pub start: u16,
    pub width: u16,
    /// Condition of `on`.
    pub on: Option<Expr>,
    /// `left join`: without a matching row its columns are null.
    pub optional: bool,
    /// `for update` locks its rows.
    pub locked: bool,
}

impl JoinPart {
    /// Positions of its columns.
    pub fn columns(&self) -> std::ops::Range<u16> {
        self.start..self.start + self.width
    }
}

#[derive(Clone, Debug, PartialEq, Hash)]
pub enum RowSource {
    Table(u16),
    Select(Rc<Select>),
    Union(Rc<Union>),
    /// The rows that the last round of a recursive union has found.
    WorkingTable,
    /// The rows that a step of the same [`With`] returns.
    Step(Rc<Statement>),
    /// `unnest(a, b)`: arrays with the types of their items, which can depend on the parts before. A further column counts the rows.
    Unnest(Vec<(Expr, SqlType)>),
}

/// `union`, also that of `with recursive`.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Union {
    pub selects: Vec<Rc<Select>>,
    /// `union all` keeps equal rows.
    pub all: bool,
    /// For each column, the function that gives its equal values one spelling.
    pub spellings: Vec<Option<Function>>,
    /// The last select reads the [`RowSource::WorkingTable`]. It is repeated until it finds no row.
    pub recursive: bool,
}

/// `row_number() over (partition by … order by …)`.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Window {
    pub partition_by: Vec<Expr>,
    pub order_by: Vec<OrderBy>,
}

/// Select items or a `returning` clause: expressions and their names.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Items {
    pub names: Rc<[Name]>,
    pub exprs: Vec<Expr>,
    /// True if an item has an aggregate, and there are no [`Groups`]: then there is exactly one result row.
    pub aggregates: bool,
}

#[derive(Clone, Debug, PartialEq, Hash)]
pub struct OrderBy {
    pub expr: Expr,
    pub descending: bool,
}

/// `for update`, `for share` and the two between.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct RowLock {
    pub strength: LockStrength,
    pub wait: LockWait,
}

/// Strength of a row lock, weakest first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum LockStrength {
    KeyShare,
    Share,
    NoKeyUpdate,
    Update,
}

/// Behaviour of `for update` at a row that another transaction has locked.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub enum LockWait {
    Wait,
    NoWait,
    SkipLocked,
}

#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Insert {
    pub table: u16,
    /// The named columns; all others get their default.
    pub columns: Vec<u16>,
    pub rows: Vec<Vec<Expr>>,
    /// `insert … select`: its rows are inserted instead of `rows`.
    pub select: Option<Rc<Select>>,
    pub on_conflict: Option<OnConflict>,
    pub returning: Option<Items>,
}

/// `on conflict [(columns)] do …`.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct OnConflict {
    /// Index into the table's unique constraints; `None`: any of them.
    pub unique: Option<u16>,
    /// `None`: `do nothing`.
    pub update: Option<ConflictUpdate>,
}

/// `do update set … where …`. The columns of `excluded`, the row that was not inserted, follow those of the existing row.
#[derive(Clone, Debug, PartialEq, Hash)]
pub struct ConflictUpdate {
    pub set: Vec<(u16, Expr)>,
    pub filter: Option<Expr>,
}

#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Update {
    pub table: u16,
    /// With `from`: the table is the first part.
    pub join: Option<Rc<Join>>,
    pub set: Vec<(u16, Expr)>,
    pub filter: Option<Expr>,
    pub returning: Option<Items>,
}

#[derive(Clone, Debug, PartialEq, Hash)]
pub struct Delete {
    pub table: u16,
    /// With `using`: the table is the first part.
    pub join: Option<Rc<Join>>,
    pub filter: Option<Expr>,
    pub returning: Option<Items>,
}
