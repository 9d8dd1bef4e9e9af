//! Syntax of SQL statements.

use super::{Expression, Ident, Qualified};
use crate::language::diagnostics::Span;
use crate::model::sql::{Isolation, RowLock};

#[derive(Clone, Debug, PartialEq)]
#[expect(clippy::large_enum_variant, reason = "a syntax tree is read once and dropped")]
pub enum SqlSyntax {
    Begin(Option<Ident>, Isolation),
    Commit(Option<Ident>),
    Rollback(Option<Ident>),
    Savepoint(Ident, Option<Ident>),
    RollbackTo(Ident, Option<Ident>),
    /// With the identifier of the transaction, like the next two.
    PrepareTransaction(Expression, Option<Ident>),
    CommitPrepared(Expression, Option<Ident>),
    RollbackPrepared(Expression, Option<Ident>),
    Select(SelectSyntax),
    Insert(InsertSyntax),
    Update(UpdateSyntax),
    Delete(DeleteSyntax),
    With(Vec<WithPart>, Box<SqlSyntax>),
}

/// `NAME [(columns)] as (statement)`.
#[derive(Clone, Debug, PartialEq)]
pub struct WithPart {
    /// `with recursive`: the last select of a union can read the rows of the part itself.
    pub recursive: bool,
    pub name: Ident,
    pub columns: Vec<Ident>,
    pub statement: SqlSyntax,
}

#[derive(Clone, Debug, PartialEq)]
pub struct SelectSyntax {
    pub span: Span,
    /// `with` in a sub-select.
    pub with: Vec<WithPart>,
    /// Empty without `from`.
    pub from: Vec<FromItem>,
    pub items: Vec<SelectItem>,
    pub filter: Option<Expression>,
    pub group_by: Vec<Expression>,
    pub having: Option<Expression>,
    pub order_by: Vec<(Expression, bool)>,
    pub limit: Option<Expression>,
    pub offset: Option<Expression>,
    pub lock: Option<LockSyntax>,
}

/// `for update of NAMES`; without names, of all tables.
#[derive(Clone, Debug, PartialEq)]
pub struct LockSyntax {
    pub lock: RowLock,
    pub of: Vec<Ident>,
}

/// One table or select in `from` or `using`.
#[derive(Clone, Debug, PartialEq)]
pub struct FromItem {
    pub span: Span,
    pub rows: FromRows,
    pub alias: Option<Ident>,
    /// New names of its first columns: `as t (a, b)`.
    pub columns: Vec<Ident>,
    /// `left join`.
    pub optional: bool,
    /// Condition of a join.
    pub on: Option<Expression>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum FromRows {
    Table(Qualified),
    Select(Box<SelectSyntax>),
    /// `select … union select …`, and `values (…), (…)`.
    Union(UnionSyntax),
    /// The arrays of `unnest`, and true `with ordinality`.
    Unnest(Vec<Expression>, bool),
}

#[derive(Clone, Debug, PartialEq)]
pub struct UnionSyntax {
    pub selects: Vec<SelectSyntax>,
    /// `union all` keeps equal rows.
    pub all: bool,
}

#[derive(Clone, Debug, PartialEq)]
pub enum SelectItem {
    /// `*`.
    All,
    /// `orders.*`.
    AllOf(Ident),
    /// `(row).*`.
    FieldsOf(Expression),
    Expression(Expression, Option<Ident>),
}

#[derive(Clone, Debug, PartialEq)]
pub struct InsertSyntax {
    pub table: Qualified,
    pub alias: Option<Ident>,
    /// `None`: all columns of the table.
    pub columns: Option<Vec<Ident>>,
    /// `overriding system value`.
    pub overrides: bool,
    pub rows: Vec<(Span, Vec<Expression>)>,
    pub select: Option<SelectSyntax>,
    pub on_conflict: Option<ConflictSyntax>,
    pub returning: Option<(Span, Vec<SelectItem>)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct ConflictSyntax {
    pub span: Span,
    pub columns: Vec<Ident>,
    /// Condition of a partial index.
    pub index_filter: Option<Expression>,
    pub constraint: Option<Ident>,
    /// `do update set … where …`.
    pub update: Option<ConflictUpdateSyntax>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct UpdateSyntax {
    pub table: Qualified,
    pub alias: Option<Ident>,
    pub from: Vec<FromItem>,
    pub set: Vec<(Ident, Expression)>,
    pub filter: Option<Expression>,
    pub returning: Option<(Span, Vec<SelectItem>)>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct DeleteSyntax {
    pub table: Qualified,
    pub alias: Option<Ident>,
    pub from: Vec<FromItem>,
    pub filter: Option<Expression>,
    pub returning: Option<(Span, Vec<SelectItem>)>,
}

/// `do update set …` with its condition.
pub type ConflictUpdateSyntax = (Vec<(Ident, Expression)>, Option<Expression>);
