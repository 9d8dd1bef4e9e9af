//! Promises: their kinds, and the rows that each is about.

mod statuses;

use super::FindingKind;
use crate::base::value::Name;
use crate::model::expression::{Expr, Query, Slot};
use crate::model::sql::Select;
use std::rc::Rc;

/// In promises: local with the effect's row.
pub const EFFECT: Slot = 0;
/// In promises: local with the cause's row.
pub const CAUSE: Slot = 1;
/// In a set's `where`, in `in order of` and `per`: local with the set's own row (bare columns).
pub const OWN: Slot = 2;

#[derive(Clone, Debug, PartialEq)]
pub struct Promise {
    pub line: u32,
    pub kind: PromiseKind,
    /// For results, as it is written: the `where` of `no`, of `at most` and of a cause, or the equation of `value`. Empty without one.
    pub condition: Name,
    /// `unless SET`: a cause or row with a partner here at the end is excused. In the conditions, `CAUSE` is that cause or row.
    pub unless: Vec<RowSet>,
    /// The scenario's own sentences for kept and broken promises; general ones replace those that are missing.
    pub sentences: Vec<Sentence>,
}

/// `lost en "Order {cause.id} is paid, nothing is shipped."` below a promise.
#[derive(Clone, Debug, PartialEq)]
pub struct Sentence {
    /// None: `healthy`.
    pub kind: Option<FindingKind>,
    /// Language code.
    pub language: Name,
    pub parts: Vec<SentencePart>,
}

#[derive(Clone, Debug, PartialEq)]
pub enum SentencePart {
    Text(Rc<str>),
    /// `{cause.id}`: can use those of [`EFFECT`], [`CAUSE`] and [`OWN`] that the promise has.
    Value(Expr),
}

#[derive(Clone, Debug, PartialEq)]
pub enum PromiseKind {
    /// `one effects for each causes matching … waiting in …`.
    Each {
        count: EffectCount,
        effect: RowSet,
        cause: RowSet,
        matching: Expr,
        waiting: Vec<RowSet>,
    },
    InOrder {
        set: RowSet,
        of: Expr,
        per: Option<Expr>,
    },
    No(RowSet),
    AtMost(i64, RowSet),
    /// `promise value (select …) = expr`, on committed rows at the end.
    Value {
        database: u16,
        select: Rc<Select>,
        equals: Expr,
    },
    /// `copy agrees with source matching … comparing …`, at the end. In the conditions the copy is the effect.
    Agree {
        effect: RowSet,
        cause: RowSet,
        matching: Expr,
        comparing: Option<Expr>,
    },
}

/// The rows that a promise is about. Lanes, pictures, counts and the search use this and need not know the kinds.
#[derive(Clone, Copy, Debug)]
pub enum PromiseScope<'p> {
    /// Pairs of a cause and its effect, and the places where a cause can wait.
    Pairs {
        cause: &'p RowSet,
        effect: &'p RowSet,
        matching: &'p Expr,
        waiting: &'p [RowSet],
    },
    /// All rows that were ever in a set, in their order.
    History(&'p RowSet),
    /// The rows of a set at the end of the run.
    End(&'p RowSet),
    /// The tables of a query at the end of the run.
    Query { database: u16, select: &'p Select },
    /// Pairs of a row and its copy at the end of the run.
    Ends { cause: &'p RowSet, effect: &'p RowSet },
}

impl Promise {
    pub fn scope(&self) -> PromiseScope<'_> {
        match &self.kind {
            PromiseKind::Each {
                cause,
                effect,
                matching,
                waiting,
                ..
            } => PromiseScope::Pairs {
                cause,
                effect,
                matching,
                waiting,
            },
            PromiseKind::InOrder { set, .. } => PromiseScope::History(set),
            PromiseKind::No(set) | PromiseKind::AtMost(_, set) => PromiseScope::End(set),
            PromiseKind::Value { database, select, .. } => PromiseScope::Query {
                database: *database,
                select,
            },
            PromiseKind::Agree { cause, effect, .. } => PromiseScope::Ends { cause, effect },
        }
    }

    /// Returns all its sets, and all expressions that decide whether it is kept.
    fn sets_and_conditions(&self) -> (Vec<&RowSet>, Vec<&Expr>) {
        let (mut sets, mut exprs): (Vec<&RowSet>, Vec<&Expr>) = match &self.kind {
            PromiseKind::Each {
                effect,
                cause,
                matching,
                waiting,
                ..
            } => ([effect, cause].into_iter().chain(waiting).collect(), vec![matching]),
            PromiseKind::InOrder { set, of, per } => (vec![set], [of].into_iter().chain(per).collect()),
            PromiseKind::No(set) | PromiseKind::AtMost(_, set) => (vec![set], Vec::new()),
            PromiseKind::Value { equals, .. } => (Vec::new(), vec![equals]),
            PromiseKind::Agree {
                effect,
                cause,
                matching,
                comparing,
            } => (vec![effect, cause], [matching].into_iter().chain(comparing).collect()),
        };
        sets.extend(&self.unless);
        exprs.extend(sets.iter().copied().flat_map(|set| &set.filter));
        (sets, exprs)
    }

    /// Returns each field that its conditions name, with each of its relations, which need not have that field.
    pub(crate) fn fields(&self) -> Vec<(Relation, &Name)> {
        let (sets, conditions) = self.sets_and_conditions();
        let mut fields = Vec::new();
        for condition in conditions {
            for name in [EFFECT, CAUSE, OWN]
                .into_iter()
                .flat_map(|row| condition.fields_of(row))
            {
                fields.extend(sets.iter().map(|set| (set.relation.source(), name)));
            }
        }
        fields
    }

    /// Returns the selects in its conditions.
    pub(crate) fn queries(&self) -> Vec<&Query> {
        let mut queries = Vec::new();
        for expr in self.sets_and_conditions().1 {
            expr.visit(&mut |part| {
                if let Expr::Query(query) = part {
                    queries.push(&**query);
                }
            });
        }
        queries
    }

    /// Returns the relations of its sets, the cause before the effect.
    pub fn relations(&self) -> Vec<Relation> {
        match self.scope() {
            PromiseScope::Pairs { cause, effect, .. } | PromiseScope::Ends { cause, effect } => {
                vec![cause.relation, effect.relation]
            }
            PromiseScope::History(set) | PromiseScope::End(set) => vec![set.relation],
            PromiseScope::Query { .. } => Vec::new(),
        }
    }

    /// The same, or the tables that a promise of a value selects from.
    pub(crate) fn subjects(&self) -> Vec<Relation> {
        match self.scope() {
            PromiseScope::Query { database, select } => tables_of(database, select),
            _ => self.relations(),
        }
    }

    /// The relations of `unless`, `waiting in` and the selects in its conditions.
    pub(crate) fn excuses(&self) -> Vec<Relation> {
        let mut relations = Vec::from_iter(self.unless.iter().map(|set| set.relation));
        if let PromiseKind::Each { waiting, .. } = &self.kind {
            relations.extend(waiting.iter().map(|set| set.relation));
        }
        for query in self.queries() {
            relations.extend(tables_of(query.database, &query.select));
        }
        relations
    }
}

/// The tables that a select reads, at any depth.
pub(crate) fn tables_of(database: u16, select: &Select) -> Vec<Relation> {
    let outer = select.tables().into_iter();
    let mut tables = Vec::from_iter(outer.map(|table| Relation::Table { database, table }));
    for inner in select.selects() {
        tables.extend(tables_of(database, inner));
    }
    tables
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum EffectCount {
    One,
    AtMostOne,
    AtLeastOne,
}

/// A set of rows in a promise.
#[derive(Clone, Debug, PartialEq)]
pub struct RowSet {
    pub relation: Relation,
    pub filter: Option<Expr>,
}

impl RowSet {
    /// True if its condition reads this column.
    pub(crate) fn reads(&self, column: &str) -> bool {
        let mut is_read = false;
        if let Some(filter) = &self.filter {
            filter.visit(&mut |part| is_read |= matches!(part, Expr::Field(_, name) if &**name == column));
        }
        is_read
    }
}

/// Source of the rows of a set.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Relation {
    Table {
        database: u16,
        table: u16,
    },
    /// Every committed insert, update and delete after the initial rows: the columns (new values; the old ones of a delete), and
    /// `change` = 'insert' | 'update' | 'delete'.
    Changes {
        database: u16,
        table: u16,
    },
    Queue(u16),
    /// Messages dead-lettered from this queue.
    Dead(u16),
    Outside(u16),
}

impl Relation {
    /// The relation that has the facts of this one.
    pub fn source(self) -> Relation {
        match self {
            Relation::Changes { database, table } => Relation::Table { database, table },
            Relation::Dead(queue) => Relation::Queue(queue),
            Relation::Table { .. } | Relation::Queue(_) | Relation::Outside(_) => self,
        }
    }
}
