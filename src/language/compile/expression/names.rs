//! Name resolution in expressions: variables, columns, the rows of a promise.

use super::super::symbols::{number, unknown};
use super::super::types::{RowShape, Type};
use super::super::variables::Variables;
use super::{Aggregates, Compiler, InSql, Names, PromiseShapes, RowScope, ScopeSource, Typed, typed, unknown_in_sql};
use crate::base::value::{Name, Value};
use crate::language::ast::Ident;
use crate::language::diagnostics::{NameKind, Problem, Span};
use crate::model::expression::{Expr, Function, Slot};
use crate::model::program::{AssignTarget, CAUSE, EFFECT, OWN};

impl Compiler<'_> {
    pub(super) fn name(&mut self, path: &[Ident], span: Span) -> Typed {
        if self.sql.is_some() {
            return self.column(path, span);
        }
        match self.names {
            Names::Constant => match path.first() {
                Some(first) if self.is_default && Self::sql_constant(&first.text).is_some() => {
                    typed(Expr::Call(Function::Now, Vec::new()), Type::Time)
                }
                Some(first) => self.report(span, Problem::NoVariableHere(first.text.clone())),
                None => typed(Expr::Literal(Value::Null), Type::Any),
            },
            Names::Program(variables) => self.program_name(variables, path),
            Names::Promise(rows) => self.promise_name(rows, path, span),
        }
    }

    /// `:a.b`.
    pub(super) fn variable(&mut self, path: &[Ident], span: Span) -> Typed {
        let Some(first) = path.first() else {
            return typed(Expr::Literal(Value::Null), Type::Any); // a path is never empty
        };
        if self.sql.is_none() {
            return self.report(span, Problem::Colon(first.text.clone()));
        }
        let value = match self.names {
            Names::Program(variables) => self.program_name(variables, path),
            Names::Promise(rows) => self.promise_name(rows, path, span),
            Names::Constant => return self.report(span, Problem::NoVariableHere(first.text.clone())),
        };
        self.parameter(value)
    }

    pub(super) fn parameter(&mut self, value: Typed) -> Typed {
        let known = self.parameters.iter().position(|(expr, _)| *expr == value.expr);
        let index = known.unwrap_or_else(|| {
            self.parameters.push((value.expr, value.kind.clone()));
            self.parameters.len() - 1
        });
        typed(Expr::Parameter(Slot::try_from(index).unwrap_or(Slot::MAX)), value.kind)
    }

    pub(super) fn me(&mut self, colon: bool, span: Span) -> Typed {
        let me = typed(Expr::Me, Type::Text);
        match (self.sql.is_some(), colon) {
            (true, true) => match self.names {
                Names::Program(_) => self.parameter(me),
                _ => self.report(span, Problem::NoVariableHere(Name::from("self"))),
            },
            (true, false) => self.report(span, Problem::NoColon(Name::from("self"))),
            (false, true) => self.report(span, Problem::Colon(Name::from("self"))),
            (false, false) => me,
        }
    }

    pub(super) fn program_name(&mut self, variables: &Variables, path: &[Ident]) -> Typed {
        let Some((first, fields)) = path.split_first() else {
            return typed(Expr::Literal(Value::Null), Type::Any); // a path is never empty
        };
        let Some((place, kind)) = variables.find(&first.text) else {
            return self.fail(unknown(NameKind::Variable, first, variables.known()));
        };
        // The field of a list is that of its first row, which would leave out the other messages without a word.
        if let (AssignTarget::Local(slot), Some(field)) = (place, fields.first())
            && variables.batches.contains(&slot)
        {
            let (batch, field) = (first.text.clone(), field.text.clone());
            return self.report(first.span, Problem::FieldOfBatch { batch, field });
        }
        let expr = match place {
            AssignTarget::Local(slot) => Expr::Local(slot),
            AssignTarget::Memory(slot) => Expr::Memory(slot),
        };
        let start = typed(expr, kind.clone());
        self.fields(start, first, fields)
    }

    /// `.b.c` after a value.
    pub(super) fn fields(&mut self, start: Typed, owner: &Ident, fields: &[Ident]) -> Typed {
        let mut value = start;
        let mut owner = owner;
        for field in fields {
            let row = match &value.kind {
                Type::List(items) => (**items).clone(),
                other => other.clone(),
            };
            let kind = match row {
                Type::Nothing | Type::Any => Type::Any,
                Type::Row(shape) => match shape.iter().find(|(name, _)| *name == field.text) {
                    Some((_, kind)) => kind.clone(),
                    None => {
                        let known = shape.iter().map(|(name, _)| name.clone()).collect();
                        return self.fail(unknown(NameKind::Field, field, known));
                    }
                },
                other => {
                    let problem = Problem::NoFields {
                        name: owner.text.clone(),
                        found: other.name(),
                    };
                    return self.report(owner.span, problem);
                }
            };
            value = typed(Expr::Field(Box::new(value.expr), field.text.clone()), kind);
            owner = field;
        }
        value
    }

    pub(super) fn promise_name(&mut self, rows: PromiseShapes<'_>, path: &[Ident], span: Span) -> Typed {
        let Some((first, fields)) = path.split_first() else {
            return typed(Expr::Literal(Value::Null), Type::Any); // a path is never empty
        };
        let row = |slot: Slot, shape: &RowShape| typed(Expr::Local(slot), Type::Row(shape.clone()));
        let named = [("effect", EFFECT, rows.effect), ("cause", CAUSE, rows.cause)];
        if !fields.is_empty() {
            for (name, slot, shape) in named {
                if let (true, Some(shape)) = (&*first.text == name, shape) {
                    return self.fields(row(slot, shape), first, fields);
                }
            }
        }
        match rows.own {
            Some(shape) => self.fields(row(OWN, shape), first, path),
            None if rows.effect.is_some() || rows.cause.is_some() => {
                self.report(span, Problem::NoRow(first.text.clone()))
            }
            None => self.report(span, Problem::NoVariableHere(first.text.clone())),
        }
    }

    /// A column of the innermost select, or of an enclosing one. An exact name precedes one that differs in capitals only.
    pub(super) fn column(&mut self, path: &[Ident], span: Span) -> Typed {
        let (table, name) = match path {
            [name] => (None, name),
            // A schema in front of the table has no meaning here.
            [table, name] | [_, table, name] => (Some(table), name),
            _ => return self.report(span, unknown_in_sql("a.b.c")),
        };
        let Some(sql) = self.sql.clone() else {
            return typed(Expr::Literal(Value::Null), Type::Any); // called inside SQL only
        };
        for (depth, level) in sql.levels.iter().rev().enumerate() {
            let depth = u8::try_from(depth).unwrap_or(u8::MAX); // bounded by the nesting of expressions
            match level.find(table, name) {
                Ok(None) => {}
                Ok(Some((column, kind))) => {
                    if depth == 0 && sql.aggregates == Aggregates::Allowed {
                        self.bare.push(name.clone());
                    }
                    return typed(Expr::Column { depth, column }, kind);
                }
                Err(choices) => {
                    let (thing, name) = (NameKind::Column, name.text.clone());
                    return self.report(span, Problem::Ambiguous { thing, name, choices });
                }
            }
        }
        if name.text.eq_ignore_ascii_case("xmin")
            && let Some(xmin) = Self::xmin(&sql, table)
        {
            return xmin;
        }
        if let Some(system) = ["xmax", "cmin", "cmax", "tableoid"]
            .into_iter()
            .find(|system| name.text.eq_ignore_ascii_case(system))
        {
            return self.report(span, Problem::NotInSql(system.to_owned()));
        }
        if let Some(outer) = self.promise_column(&sql, table, name, span) {
            return self.parameter(outer);
        }
        match (table, Self::whole_row(&sql, name)) {
            (None, Some(row)) if self.count_fields(span, &row.kind).is_some() => row,
            _ => self.no_column(&sql, table, name, span),
        }
    }

    /// A column of a promise's row within a select: `cause.id`, or one of the set's own row, as of an enclosing select.
    fn promise_column(&mut self, sql: &InSql, table: Option<&Ident>, name: &Ident, span: Span) -> Option<Typed> {
        let Names::Promise(rows) = self.names else { return None };
        let mut sources = sql.levels.iter().flat_map(|level| &level.sources);
        let path = match table {
            None if rows.own?.iter().any(|(column, _)| *column == name.text) => vec![name.clone()],
            None => return None,
            Some(table) if sources.any(|source| source.is_called(table)) => return None,
            Some(table) if rows.table == Some(&table.text) => vec![name.clone()],
            Some(table) => {
                let row = [("effect", rows.effect), ("cause", rows.cause)].into_iter();
                row.filter(|(own, _)| **own == *table.text)
                    .find_map(|(_, shape)| shape)?;
                vec![table.clone(), name.clone()]
            }
        };
        Some(self.promise_name(rows, &path, span))
    }

    /// The name of a table or select as a value: its row.
    fn whole_row(sql: &InSql, name: &Ident) -> Option<Typed> {
        let levels = (0..).zip(sql.levels.iter().rev());
        let mut sources = levels.flat_map(|(depth, level)| level.sources.iter().map(move |source| (depth, source)));
        let (depth, source) = sources.find(|(_, source)| source.is_called(name))?;
        let columns = (source.start..).zip(&source.columns);
        let columns = columns.map(|(column, _)| Expr::Column { depth, column }).collect();
        let names = source.columns.iter().map(|(name, _)| name.clone()).collect();
        let shape: RowShape = source.columns.iter().cloned().collect();
        Some(typed(Expr::Record(names, columns), Type::Row(shape)))
    }

    /// The system column `xmin`: the transaction that wrote the row.
    fn xmin(sql: &InSql, table: Option<&Ident>) -> Option<Typed> {
        let ctid = Ident::new("ctid", Span::default());
        for (depth, level) in sql.levels.iter().rev().enumerate() {
            let source = level
                .sources
                .iter()
                .find(|source| table.is_none_or(|table| source.is_called(table)));
            if let (Some(number), Ok(Some((column, _)))) =
                (source.and_then(|source| source.table), level.find(table, &ctid))
            {
                let depth = u8::try_from(depth).unwrap_or(u8::MAX); // bounded by the nesting of expressions
                let arguments = vec![
                    Expr::Literal(Value::Int(i64::from(number))),
                    Expr::Column { depth, column },
                ];
                return Some(typed(Expr::Call(Function::RowXmin, arguments), Type::BigInt));
            }
        }
        None
    }

    fn no_column(&mut self, sql: &InSql, table: Option<&Ident>, name: &Ident, span: Span) -> Typed {
        let sources = || sql.levels.iter().rev().flat_map(|level| &level.sources);
        if let Some(table) = table {
            if !sources().any(|source| source.is_called(table)) {
                if self.is_variable(&table.text) {
                    return self.report(span, Problem::NoColon(table.text.clone()));
                }
                let tables = sql.levels.iter().flat_map(|level| &level.sources);
                return self.fail(unknown(
                    NameKind::Table,
                    table,
                    tables.map(|source| source.name.clone()).collect(),
                ));
            }
        } else if let Some(found) = Self::sql_constant(&name.text) {
            return found;
        } else if self.is_variable(&name.text) {
            return self.report(span, Problem::NoColon(name.text.clone()));
        }
        let known = sources().filter(|source| table.is_none_or(|table| source.is_called(table)));
        let known = known.flat_map(|source| &source.columns).map(|(name, _)| name.clone());
        self.fail(unknown(NameKind::Column, name, known.collect()))
    }

    pub(super) fn is_variable(&self, name: &str) -> bool {
        matches!(self.names, Names::Program(variables) if variables.find(name).is_some())
    }
}

impl ScopeSource {
    pub fn is_called(&self, name: &Ident) -> bool {
        self.name.eq_ignore_ascii_case(&name.text)
    }
}

impl RowScope {
    /// Position and type of a column. Error: the tables that have it, if there are several.
    fn find(&self, table: Option<&Ident>, name: &Ident) -> Result<Option<(u16, Type)>, Vec<Name>> {
        let named = || {
            self.sources.iter().enumerate().filter(|(_, source)| match table {
                Some(table) => source.is_called(table),
                None => !source.qualified_only,
            })
        };
        let matches = |equal: fn(&str, &str) -> bool| {
            let mut found = Vec::new();
            for (_, source) in named() {
                let position = source.columns.iter().position(|(column, _)| equal(column, &name.text));
                found.extend(position.map(|position| (source, position)));
            }
            found
        };
        let mut found = matches(|a, b| a == b);
        if found.is_empty() {
            found = matches(str::eq_ignore_ascii_case);
        }
        match found.as_slice() {
            [] => {}
            [(source, position)] => {
                let kind = source
                    .columns
                    .get(*position)
                    .map_or(Type::Any, |(_, kind)| kind.clone());
                return Ok(Some((source.start + number(*position), kind)));
            }
            several => {
                let name = |(source, _): &(&ScopeSource, usize)| Name::from(format!("{}.{}", source.name, name.text));
                return Err(several.iter().map(name).collect());
            }
        }
        match named().next() {
            Some((position, _)) if name.text.eq_ignore_ascii_case("ctid") => {
                self.uses_ctid.set(true);
                Ok(Some((self.width + number(position), Type::Text)))
            }
            _ => Ok(None),
        }
    }
}
