//! Compiler for promises.

use super::expression::{Compiler, Names, PromiseShapes, equality, shape_of};
use super::operators;
use super::symbols::{Symbols, unknown};
use super::types::{RowShape, Type};
use crate::base::value::Name;
use crate::language::ast::{self, Expression, File, Ident};
use crate::language::diagnostics::{Diagnostic, NameKind, Problem};
use crate::model::expression::{Expr, Operator};
use crate::model::program::settings::AllowedDifference;
use crate::model::program::{EffectCount, Promise, PromiseKind, Relation, RowSet, Sentence, SentencePart};
use std::rc::Rc;

/// Compiles the promises of a file. One with an error is reported and left out.
pub fn promises(file: &File, symbols: &Symbols, diagnostics: &mut Vec<Diagnostic>) -> Vec<Promise> {
    let mut compiler = PromiseCompiler { symbols, diagnostics };
    file.promises
        .iter()
        .filter_map(|promise| compiler.promise(promise))
        .collect()
}

/// Compiles the places behind `allow differences in`. One with an error is reported and left out.
pub fn allowed_differences(
    file: &File,
    symbols: &Symbols,
    diagnostics: &mut Vec<Diagnostic>,
) -> Vec<AllowedDifference> {
    let mut allowed = Vec::new();
    for path in &file.allowed_differences {
        match allowed_difference(path, symbols) {
            Ok(place) => allowed.push(place),
            Err(diagnostic) => diagnostics.push(diagnostic),
        }
    }
    allowed
}

fn allowed_difference(path: &[Ident], symbols: &Symbols) -> Result<AllowedDifference, Diagnostic> {
    let with_column = path
        .split_last()
        .and_then(|(column, owner)| Some((relation(owner, symbols).ok()?, column)));
    let Some((relation, column)) = with_column else {
        return relation(path, symbols).map(|relation| AllowedDifference { relation, column: None });
    };

    let known: Vec<Name> = shape(relation, symbols).iter().map(|(name, _)| name.clone()).collect();
    if !known.contains(&column.text) {
        return Err(unknown(NameKind::Column, column, known));
    }
    Ok(AllowedDifference {
        relation: relation.source(),
        column: Some(column.text.to_string()),
    })
}

struct PromiseCompiler<'a> {
    symbols: &'a Symbols,
    diagnostics: &'a mut Vec<Diagnostic>,
}

impl PromiseCompiler<'_> {
    fn promise(&mut self, promise: &ast::PromiseSyntax) -> Option<Promise> {
        let (mut own, mut effect, mut cause) = (None, None, None);
        let kind = match &promise.kind {
            ast::PromiseKindSyntax::Each {
                count,
                effect: effects,
                cause: causes,
                matching,
                waiting,
            } => {
                let (effects, causes) = (self.set(effects, None), self.set(causes, None));
                let ((effects, effect_shape), (causes, cause_shape)) = (effects?, causes?);
                (effect, cause) = (Some(effect_shape), Some(cause_shape));
                let matching = self.pair(&effect, &cause).condition(matching);
                let waiting = waiting.iter().map(|set| Some(self.set(set, cause.as_ref())?.0));
                PromiseKind::Each {
                    count: *count,
                    effect: effects,
                    cause: causes,
                    matching,
                    waiting: waiting.collect::<Option<Vec<RowSet>>>()?,
                }
            }
            ast::PromiseKindSyntax::InOrder { set, of, per } => {
                let (set, shape) = self.set(set, None)?;
                let of = self.own(&shape, set.relation, None).any(of);
                let of = self.own(&shape, set.relation, None).order_of(&of.kind).key(of.expr);
                let per = per
                    .as_ref()
                    .map(|per| self.own(&shape, set.relation, None).any(per).expr);
                own = Some(shape);
                PromiseKind::InOrder { set, of, per }
            }
            ast::PromiseKindSyntax::No(set) => {
                let (set, shape) = self.set(set, None)?;
                own = Some(shape);
                PromiseKind::No(set)
            }
            ast::PromiseKindSyntax::AtMost(most, set) => {
                let (set, shape) = self.set(set, None)?;
                own = Some(shape);
                PromiseKind::AtMost(*most, set)
            }
            ast::PromiseKindSyntax::Value(select, equals) => self.value(select, equals)?,
            ast::PromiseKindSyntax::Agree {
                effect: effects,
                cause: causes,
                matching,
                comparing,
            } => {
                let (effects, causes) = (self.set(effects, None), self.set(causes, None));
                let ((effects, effect_shape), (causes, cause_shape)) = (effects?, causes?);
                (effect, cause) = (Some(effect_shape), Some(cause_shape));
                let mut compiler = self.pair(&effect, &cause);
                PromiseKind::Agree {
                    effect: effects,
                    cause: causes,
                    matching: compiler.condition(matching),
                    comparing: comparing.as_ref().map(|comparing| compiler.condition(comparing)),
                }
            }
        };
        let unless = self.unless(promise, own.as_ref().or(cause.as_ref()))?;
        let rows = PromiseShapes {
            own: own.as_ref(),
            effect: effect.as_ref(),
            cause: cause.as_ref(),
            table: None,
        };
        let sentences = promise
            .sentences
            .iter()
            .map(|sentence| self.sentence(sentence, rows))
            .collect();
        Some(Promise {
            condition: promise.condition.clone(),
            line: promise.line,
            kind,
            unless,
            sentences,
        })
    }

    /// The sets of `unless`. `excused` is the shape of the causes, or of the promise's own rows.
    fn unless(&mut self, promise: &ast::PromiseSyntax, excused: Option<&RowShape>) -> Option<Vec<RowSet>> {
        let nothing_to_excuse = match promise.kind {
            ast::PromiseKindSyntax::Each {
                count: EffectCount::AtMostOne,
                ..
            } => Some(Problem::ExcusedAtMostOne),
            ast::PromiseKindSyntax::Value(..) => Some(Problem::ExcusedValue),
            _ => None,
        };
        if let (Some(problem), Some((place, _))) = (nothing_to_excuse, promise.unless.first()) {
            self.diagnostics.push(Diagnostic::new(*place, problem));
            return None;
        }
        let sets = promise.unless.iter().map(|(_, set)| Some(self.set(set, excused)?.0));
        sets.collect()
    }

    fn compiler<'s>(&'s mut self, rows: PromiseShapes<'s>) -> Compiler<'s> {
        Compiler::new(self.symbols, Names::Promise(rows), self.diagnostics)
    }

    /// A compiler for conditions about a row of a set.
    fn own<'s>(&'s mut self, shape: &'s RowShape, relation: Relation, cause: Option<&'s RowShape>) -> Compiler<'s> {
        let symbols = self.symbols;
        let table = match relation.source() {
            Relation::Table { database, table } => symbols.table_schema(database, table),
            _ => None,
        };
        self.compiler(PromiseShapes {
            own: Some(shape),
            table: table.map(|schema| &schema.name),
            effect: None,
            cause,
        })
    }

    /// A compiler for conditions about an effect and a cause.
    fn pair<'s>(&'s mut self, effect: &'s Option<RowShape>, cause: &'s Option<RowShape>) -> Compiler<'s> {
        self.compiler(PromiseShapes {
            effect: effect.as_ref(),
            cause: cause.as_ref(),
            ..PromiseShapes::default()
        })
    }

    /// A set and the shape of its rows. The filter of `waiting in` and `unless` can use `cause`.
    fn set(&mut self, set: &ast::RowSetSyntax, cause: Option<&RowShape>) -> Option<(RowSet, RowShape)> {
        let relation = relation(&set.path, self.symbols)
            .map_err(|problem| self.diagnostics.push(problem))
            .ok()?;
        let shape = shape(relation, self.symbols);
        let filter = set
            .filter
            .as_ref()
            .map(|filter| self.own(&shape, relation, cause).condition(filter));
        Some((RowSet { relation, filter }, shape))
    }

    fn value(&mut self, select: &ast::SelectSyntax, equals: &Expression) -> Option<PromiseKind> {
        let mut compiler = self.compiler(PromiseShapes::default());
        let database = compiler.database_of(select)?;
        let (mut compiled, shape) = compiler.select(database, select)?;
        let kind = match &*shape {
            [(_, kind)] => kind.clone(),
            several => {
                let problem = Problem::OneColumn(several.len());
                self.diagnostics.push(Diagnostic::new(select.span, problem));
                Type::Any
            }
        };
        let mut compiler = self.compiler(PromiseShapes::default());
        let mut value = compiler.any(equals);
        compiler.adapt(&mut value, &kind, equals.span);
        if operators::result(Operator::Equal, &kind, &value.kind).is_none() {
            let problem = Problem::Operator {
                operator: "=",
                left: kind.name(),
                right: Some(value.kind.name()),
            };
            compiler.report(equals.span, problem);
        }
        equality::normalise_with_column(&mut value, &mut compiled, 0, &kind);
        let equals: Expr = value.expr;
        Some(PromiseKind::Value {
            database,
            select: Rc::new(compiled),
            equals,
        })
    }

    fn sentence(&mut self, sentence: &ast::SentenceSyntax, rows: PromiseShapes<'_>) -> Sentence {
        let parts = sentence.parts.iter().map(|part| match part {
            ast::SentencePartSyntax::Text(text) => SentencePart::Text(text.clone()),
            ast::SentencePartSyntax::Value(value) => {
                let mut compiler = Compiler::new(self.symbols, Names::Promise(rows), self.diagnostics);
                compiler.refuses_selects = Some(Problem::SelectInSentence);
                SentencePart::Value(compiler.any(value).expr)
            }
        });
        Sentence {
            kind: sentence.kind,
            language: sentence.language.clone(),
            parts: parts.collect(),
        }
    }
}

/// `shop.orders`, `shop.orders.changes`, `rabbit.events`, `rabbit.events.dead`, `bank`.
fn relation(path: &[Ident], symbols: &Symbols) -> Result<Relation, Diagnostic> {
    let Some((party, rest)) = path.split_first() else {
        return Err(Diagnostic::new(Default::default(), Problem::SelectHere)); // a path is never empty
    };
    let names = rest.iter().map(|ident| &*ident.text).collect::<Vec<_>>();
    if let Ok(database) = symbols.database(party) {
        // In `db.sales.orders` the schema has no meaning.
        let is_table = |name: &Ident| {
            symbols.databases[usize::from(database)]
                .tables
                .iter()
                .any(|table| table.name == name.text)
        };
        if let [schema, table, ..] = rest
            && !is_table(schema)
            && is_table(table)
        {
            return relation(&[&path[..1], &rest[1..]].concat(), symbols);
        }
        let Some(name) = rest.first() else {
            return Err(unknown(NameKind::Relation, party, relations(symbols)));
        };
        let qualified = ast::Qualified {
            owner: Some(party.clone()),
            name: name.clone(),
        };
        let (database, table) = symbols.table(&[database], &qualified, None)?;
        return match names.as_slice() {
            [_] => Ok(Relation::Table { database, table }),
            [_, "changes"] => Ok(Relation::Changes { database, table }),
            _ => Err(suffix(rest, "changes", party)),
        };
    }
    if symbols.brokers.iter().any(|broker| broker.name == party.text) {
        let Some(name) = rest.first() else {
            return Err(unknown(NameKind::Relation, party, relations(symbols)));
        };
        let queue = symbols.queue(&ast::Qualified {
            owner: Some(party.clone()),
            name: name.clone(),
        })?;
        return match names.as_slice() {
            [_] => Ok(Relation::Queue(queue)),
            [_, "dead"] => Ok(Relation::Dead(queue)),
            _ => Err(suffix(rest, "dead", party)),
        };
    }
    match (symbols.outside(party), rest.first()) {
        (Ok(outside), None) => Ok(Relation::Outside(outside)),
        (Ok(_), Some(extra)) => Err(unknown(NameKind::Relation, extra, vec![party.text.clone()])),
        (Err(_), _) => Err(unknown_relation(party, rest, symbols)),
    }
}

/// Error for a third name other than `wanted`.
fn suffix(rest: &[Ident], wanted: &str, party: &Ident) -> Diagnostic {
    let place = rest.get(1).unwrap_or(party);
    unknown(NameKind::Relation, place, vec![Name::from(wanted)])
}

/// Error for an unknown relation. It suggests one with the same last name.
fn unknown_relation(party: &Ident, rest: &[Ident], symbols: &Symbols) -> Diagnostic {
    let known = relations(symbols);
    let mut diagnostic = unknown(NameKind::Relation, party, known.clone());
    let last = rest.first().unwrap_or(party);
    if let Problem::Unknown { near, .. } = &mut diagnostic.problem
        && let Some(meant) = known.iter().find(|name| name.rsplit('.').next() == Some(&*last.text))
    {
        *near = Some(meant.clone());
    }
    diagnostic
}

/// Names of all relations.
fn relations(symbols: &Symbols) -> Vec<Name> {
    let tables = symbols.databases.iter().flat_map(|database| {
        let name =
            move |table: &crate::model::sql::TableSchema| Name::from(format!("{}.{}", database.name, table.name));
        database.tables.iter().map(name)
    });
    let queues = symbols.queues.iter().filter_map(|queue| {
        let broker = symbols.brokers.get(usize::from(queue.broker))?;
        Some(Name::from(format!("{}.{}", broker.name, queue.name)))
    });
    let outsides = symbols.outsides.iter().map(|outside| outside.record.name.clone());
    tables.chain(queues).chain(outsides).collect()
}

/// The fields of a relation's rows.
fn shape(relation: Relation, symbols: &Symbols) -> RowShape {
    match relation {
        Relation::Table { database, table } => shape_of(symbols, database, table).into(),
        Relation::Changes { database, table } => {
            let mut shape = shape_of(symbols, database, table);
            shape.push((Name::from("change"), Type::Text));
            shape.into()
        }
        Relation::Queue(queue) | Relation::Dead(queue) => symbols.message_shape(queue).into(),
        Relation::Outside(outside) => {
            let outside = symbols.outsides.get(usize::from(outside));
            outside
                .map_or_else(Vec::new, |outside| symbols.table_shape(relation, &outside.record))
                .into()
        }
    }
}
