//! Syntax of services: triggers, statements and requests.

use super::parties::ClientSyntax;
use super::sql::SqlSyntax;
use super::{Expression, Ident, Qualified};
use crate::base::value::Millis;
use crate::language::diagnostics::Span;
use crate::model::expression::ErrorClass;
use crate::model::program::ReplyTimeout;

#[derive(Clone, Debug, PartialEq)]
pub struct ServiceSyntax {
    pub name: Ident,
    pub instances: u16,
    pub databases: Vec<Ident>,
    /// Time of the first start.
    pub from: Millis,
    pub memory: Vec<(Ident, Expression)>,
    pub clients: Vec<ClientSyntax>,
    pub triggers: Vec<TriggerSyntax>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct TriggerSyntax {
    pub span: Span,
    pub kind: TriggerKindSyntax,
    pub block: Vec<StatementSyntax>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum TriggerKindSyntax {
    At {
        at: Millis,
        times: u32,
        every: Millis,
    },
    Every(Millis),
    Start,
    Stop,
    Handle {
        name: Ident,
        parameters: Vec<Ident>,
    },
    Receive {
        queue: Qualified,
        prefetch: u32,
        intake: crate::model::program::Intake,
        group: Option<Ident>,
        message: Ident,
    },
    Follow {
        table: Qualified,
        after: Option<Expression>,
        at_end: bool,
        change: Ident,
    },
}

#[derive(Clone, Debug, PartialEq)]
pub struct StatementSyntax {
    /// The first token.
    pub span: Span,
    pub label: Option<Ident>,
    pub kind: StatementKindSyntax,
    pub handlers: Vec<OnBlock>,
}

/// A request with one entry for each item of a list.
#[derive(Clone, Debug, PartialEq)]
pub struct BatchSyntax {
    /// Variable for the items whose entries failed.
    pub into: Option<Ident>,
}

/// `on CLASS, CLASS` and its block.
#[derive(Clone, Debug, PartialEq)]
pub struct OnBlock {
    pub classes: Vec<ErrorClass>,
    pub block: Vec<StatementSyntax>,
}

#[derive(Clone, Debug, PartialEq)]
#[expect(clippy::large_enum_variant, reason = "a syntax tree is read once and dropped")]
pub enum StatementKindSyntax {
    /// Syntax error (reported), with the variable it would assign.
    Broken(Option<Ident>),
    Sql(Option<Ident>, SqlSyntax, Option<ReplyTimeout>),
    Request(Option<Ident>, RequestSyntax, Option<ReplyTimeout>),
    /// `x = expr`, or `x = handler(…)`.
    Assign(Ident, Expression),
    /// `handler(…)`.
    Inline(Ident, Vec<Expression>),
    Keep {
        message: Expression,
        every: Millis,
        times: Option<u32>,
    },
    /// `keep every 20s` and its block.
    KeepBlock {
        every: Millis,
        times: Option<u32>,
        block: Vec<StatementSyntax>,
    },
    Append(Expression, Ident),
    Done,
    Fail,
    Break,
    Continue,
    Return(Option<Expression>),
    Exit(Option<Millis>),
    Try(Vec<StatementSyntax>),
    If {
        condition: Expression,
        then: Vec<StatementSyntax>,
        otherwise: Vec<StatementSyntax>,
    },
    For {
        item: Ident,
        list: Expression,
        block: Vec<StatementSyntax>,
        /// `REQUEST for each item in list`: the block is that request.
        batch: Option<BatchSyntax>,
    },
    Repeat {
        times: Option<Expression>,
        every: Option<Millis>,
        block: Vec<StatementSyntax>,
    },
}

#[derive(Clone, Debug, PartialEq)]
pub enum RequestSyntax {
    Publish {
        destination: Qualified,
        fields: Vec<(Ident, Expression)>,
        after: Option<Millis>,
        asynchronous: bool,
    },
    Confirm(Expression),
    Ack(Expression),
    Nack {
        message: Expression,
        after: Option<Millis>,
        dead: bool,
    },
    Extend {
        message: Expression,
        by: Option<Millis>,
    },
    Redrive {
        from: Qualified,
        to: Qualified,
    },
    CallOutside {
        outside: Ident,
        fields: Vec<(Ident, Expression)>,
    },
    CallService {
        service: Ident,
        handler: Ident,
        arguments: Vec<Expression>,
    },
    Sleep(Expression),
}
