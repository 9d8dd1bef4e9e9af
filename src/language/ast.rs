//! Abstract syntax tree: names are unresolved and have spans.
//!
//! This file has the whole text, and the names and expressions that all its parts use.

mod migrations;
mod parties;
mod promises;
mod services;
mod sql;
mod tables;

pub use crate::model::expression::TypeDetail;
pub use migrations::*;
pub use parties::*;
pub use promises::*;
pub use services::*;
pub use sql::*;
pub use tables::*;

use super::diagnostics::Span;
use crate::base::value::{Millis, Name, Value};
use crate::model::expression::{Function, Operator, SqlType};
use crate::model::program::{ExpectedFinding, FaultLine};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq)]
pub struct Ident {
    pub text: Name,
    pub span: Span,
}

impl Ident {
    pub fn new(text: &str, span: Span) -> Ident {
        Ident {
            text: Name::from(text),
            span,
        }
    }

    /// Capitals do not matter in the names of SQL.
    pub fn is(&self, name: &str) -> bool {
        self.text.eq_ignore_ascii_case(name)
    }
}

/// `orders` or `shop.orders`.
#[derive(Clone, Debug, PartialEq)]
pub struct Qualified {
    pub owner: Option<Ident>,
    pub name: Ident,
}

impl Qualified {
    pub fn span(&self) -> Span {
        self.owner
            .as_ref()
            .map_or(self.name.span, |owner| owner.span.to(self.name.span))
    }
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct File {
    pub scenario: ScenarioHeader,
    pub databases: Vec<DatabaseSyntax>,
    pub brokers: Vec<BrokerSyntax>,
    pub outsides: Vec<OutsideSyntax>,
    pub services: Vec<ServiceSyntax>,
    pub faults: Vec<FaultLine>,
    pub promises: Vec<PromiseSyntax>,
    /// The paths behind `allow differences in`.
    pub allowed_differences: Vec<Vec<Ident>>,
    pub expected: Option<Vec<ExpectedFinding>>,
    /// The text can make a uuid in another spelling than the usual one.
    pub respells_uuids: bool,
    /// It may turn a number into a time, or a time into a number.
    pub converts_times: bool,
    pub timers: crate::model::program::settings::Timers,
}

#[derive(Clone, Debug, Default, PartialEq)]
pub struct ScenarioHeader {
    pub id: Option<Name>,
    pub title: Vec<(Name, Rc<str>)>,
    pub about: Vec<(Name, Rc<str>)>,
    pub variants: Vec<Name>,
    pub system: Option<Rc<str>>,
    pub pattern: Option<Rc<str>>,
    pub reports: Vec<Rc<str>>,
    pub until: Option<Millis>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Expression {
    pub span: Span,
    /// Levels of nesting, itself included.
    pub levels: u32,
    /// Shared, because `between`, `is true` and others repeat their operand: nested copies would grow exponentially.
    pub node: Rc<ExpressionKind>,
    /// Its text on one line, if it is a default, a condition of a table or an inserted value. A migration rewrites these.
    pub written: Option<Rc<str>>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum ExpressionKind {
    Literal(Value),
    /// `a`, `a.b`.
    Name(Vec<Ident>),
    /// `:a`, `:a.b`.
    Variable(Vec<Ident>),
    /// `(row).a`.
    FieldOf(Expression, Ident),
    /// `self` or `:self`; true with the colon.
    Me(bool),
    EmptyList,
    Not(Expression),
    Negate(Expression),
    Binary(Operator, Expression, Expression),
    /// True for `is not null`.
    IsNull(Expression, bool),
    InList(Expression, Vec<Expression>),
    InValue(Expression, Expression),
    InSelect(Expression, SelectSyntax),
    Exists(SelectSyntax),
    Scalar(SelectSyntax),
    Cast(Expression, SqlType),
    /// `x::jsonb`, `x::uuid`, `x::numeric(10, 2)`.
    DetailedCast(Expression, SqlType, TypeDetail),
    /// `x::int[]`, with the type of the items.
    ArrayCast(Expression, SqlType),
    /// `x::job_state`, to a type that PostgreSQL does not have by itself.
    EnumCast(Expression, Ident),
    /// `x::varchar(20)`.
    CutText(Expression, i64),
    Call(Ident, Vec<Expression>),
    /// `count(*)`.
    CountAll,
    /// `case when … then … else … end`.
    Case(Vec<(Expression, Expression)>, Option<Expression>),
    /// `(a, b)`.
    Tuple(Vec<Expression>),
    /// `default` among the values of an insert.
    Default,
    /// A function with a syntax of its own: `a like b`, `extract(epoch from a)`.
    Builtin(Function, Vec<Expression>),
    /// `row_number() over (partition by … order by …)`.
    RowNumber(Vec<Expression>, Vec<(Expression, bool)>),
}
