//! Syntax of promises.

use super::sql::SelectSyntax;
use super::{Expression, Ident};
use crate::base::value::Name;
use crate::language::diagnostics::Span;
use crate::model::program::{EffectCount, FindingKind};
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq)]
pub struct PromiseSyntax {
    pub line: u32,
    pub kind: PromiseKindSyntax,
    pub condition: Name,
    /// With the place of its `unless`.
    pub unless: Vec<(Span, RowSetSyntax)>,
    pub sentences: Vec<SentenceSyntax>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum PromiseKindSyntax {
    Each {
        count: EffectCount,
        effect: RowSetSyntax,
        cause: RowSetSyntax,
        matching: Expression,
        waiting: Vec<RowSetSyntax>,
    },
    InOrder {
        set: RowSetSyntax,
        of: Expression,
        per: Option<Expression>,
    },
    No(RowSetSyntax),
    AtMost(i64, RowSetSyntax),
    Value(SelectSyntax, Expression),
    Agree {
        effect: RowSetSyntax,
        cause: RowSetSyntax,
        matching: Expression,
        comparing: Option<Expression>,
    },
}

/// `shop.outbox`, `rabbit.events.dead` or `bank`, optionally with `where`.
#[derive(Clone, Debug, PartialEq)]
pub struct RowSetSyntax {
    pub path: Vec<Ident>,
    pub filter: Option<Expression>,
}

#[derive(Clone, Debug, PartialEq)]
pub struct SentenceSyntax {
    pub kind: Option<FindingKind>,
    pub language: Name,
    pub parts: Vec<SentencePartSyntax>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum SentencePartSyntax {
    Text(Rc<str>),
    Value(Expression),
}

impl PromiseSyntax {
    /// The sets that it reads.
    pub fn sets(&self) -> impl Iterator<Item = &RowSetSyntax> {
        use PromiseKindSyntax::{Agree, AtMost, Each, InOrder, No, Value};
        let own = match &self.kind {
            Each {
                effect, cause, waiting, ..
            } => [effect, cause].into_iter().chain(waiting).collect(),
            Agree { effect, cause, .. } => vec![effect, cause],
            InOrder { set, .. } | No(set) | AtMost(_, set) => vec![set],
            Value(..) => Vec::new(),
        };
        own.into_iter().chain(self.unless.iter().map(|(_, set)| set))
    }
}
