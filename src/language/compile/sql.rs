//! Compiler for SQL statements: resolves tables and columns, and checks types.

mod changes;
mod from;
mod groups;
mod outside_sql;
mod select;
mod union;
mod unnest;
mod with;

use super::expression::{Aggregates, Compiler, InSql, Names, RowScope};
use super::symbols::Symbols;
use super::types::Type;
use crate::base::value::Name;
use crate::language::ast::{self, Ident, Qualified, SqlSyntax};
use crate::language::diagnostics::{Diagnostic, NameKind, Problem, Span};
use crate::model::expression::Expr;
use crate::model::sql::{Insert, Statement, TableSchema};
use std::rc::Rc;

/// A compiled statement.
pub struct CompiledSql {
    pub database: u16,
    pub statement: Statement,
    /// Type of the result: a list of rows, or a count.
    pub kind: Type,
    /// The step's name.
    pub step: String,
}

/// Initial rows of a database.
pub fn initial(
    database: u16,
    inserts: &[ast::InsertSyntax],
    symbols: &Symbols,
    diagnostics: &mut Vec<Diagnostic>,
) -> Vec<Insert> {
    let mut initial = Vec::new();
    for insert in inserts {
        if let Some((span, _)) = &insert.returning {
            diagnostics.push(Diagnostic::new(*span, Problem::NoReturningHere));
        }
        let mut compiler = Compiler::new(symbols, Names::Constant, diagnostics);
        match symbols.table_in_sql(&[database], &insert.table, None) {
            Ok((database, table)) => initial.extend(compiler.insert(database, table, insert).map(|(insert, _)| insert)),
            Err(problem) => compiler.diagnostics.push(problem),
        }
    }
    initial
}

impl Compiler<'_> {
    /// A statement of a service that uses `databases`. None after an error (reported).
    pub fn sql(&mut self, sql: &SqlSyntax, databases: &[u16], service: &Name, span: Span) -> Option<CompiledSql> {
        let (database, statement, kind, step) = match sql {
            SqlSyntax::Begin(on, level) => (on, Statement::Begin(*level), Type::Nothing, "begin"),
            SqlSyntax::Commit(on) => (on, Statement::Commit, Type::Nothing, "commit"),
            SqlSyntax::Rollback(on) => (on, Statement::Rollback, Type::Nothing, "rollback"),
            SqlSyntax::Savepoint(name, on) => (on, Statement::Savepoint(name.text.clone()), Type::Nothing, "savepoint"),
            SqlSyntax::RollbackTo(name, on) => (
                on,
                Statement::RollbackTo(name.text.clone()),
                Type::Nothing,
                "rollback-to",
            ),
            SqlSyntax::PrepareTransaction(identifier, on) => {
                let statement = Statement::PrepareTransaction(self.identifier(identifier));
                (on, statement, Type::Nothing, "prepare-transaction")
            }
            SqlSyntax::CommitPrepared(identifier, on) => {
                let statement = Statement::CommitPrepared(self.identifier(identifier));
                (on, statement, Type::Nothing, "commit-prepared")
            }
            SqlSyntax::RollbackPrepared(identifier, on) => {
                let statement = Statement::RollbackPrepared(self.identifier(identifier));
                (on, statement, Type::Nothing, "rollback-prepared")
            }
            _ => return self.rows(sql, databases, service, span),
        };
        let database = self.transaction_database(database.as_ref(), databases, service, step, span)?;
        Some(CompiledSql {
            database,
            statement,
            kind,
            step: step.to_owned(),
        })
    }

    /// Identifier of a prepared transaction: a text or a variable.
    pub fn identifier(&mut self, identifier: &ast::Expression) -> Expr {
        let before = self.sql.replace(InSql::default());
        let value = self.any(identifier).expr;
        self.sql = before;
        value
    }

    /// Database of a transaction statement.
    fn transaction_database(
        &mut self,
        on: Option<&Ident>,
        databases: &[u16],
        service: &Name,
        word: &str,
        span: Span,
    ) -> Option<u16> {
        let found = match (on, databases) {
            (Some(name), _) => self.symbols.database(name).and_then(|database| {
                let problem = || {
                    let (service, table, database) = (service.clone(), name.text.clone(), name.text.clone());
                    Problem::NotOn {
                        service,
                        table,
                        database,
                    }
                };
                let is_on = databases.contains(&database);
                is_on
                    .then_some(database)
                    .ok_or_else(|| Diagnostic::new(name.span, problem()))
            }),
            (None, [one]) => Ok(*one),
            (None, []) => {
                let service = service.clone();
                Err(Diagnostic::new(span, Problem::OnNone { service }))
            }
            (None, several) => {
                let schemas = several
                    .iter()
                    .filter_map(|index| self.symbols.databases.get(usize::from(*index)));
                let choices = schemas.map(|schema| Name::from(format!("{word} on {}", schema.name)));
                let problem = Problem::Ambiguous {
                    thing: NameKind::Database,
                    name: Name::from(word),
                    choices: choices.collect(),
                };
                Err(Diagnostic::new(span, problem))
            }
        };
        found.map_err(|problem| self.diagnostics.push(problem)).ok()
    }

    /// A statement on rows.
    fn rows(&mut self, sql: &SqlSyntax, databases: &[u16], service: &Name, span: Span) -> Option<CompiledSql> {
        let first = with::first_table(sql, &mut Vec::new());
        let database = match first {
            Some(table) => match self.symbols.table_in_sql(databases, table, Some(service)) {
                Ok((database, _)) => database,
                Err(problem) => {
                    self.diagnostics.push(problem);
                    return None;
                }
            },
            None => self.transaction_database(None, databases, service, "select", span)?,
        };
        let (statement, kind) = self.statement(database, sql)?;
        // A select has been measured.
        if statement.writes() {
            self.measure(span, &|extent| extent.add_statement(&statement, 0))?;
        }
        Some(CompiledSql {
            database,
            statement,
            kind,
            step: with::step_name(sql),
        })
    }

    /// A statement on the tables of one database, and the type of its result.
    fn statement(&mut self, database: u16, sql: &SqlSyntax) -> Option<(Statement, Type)> {
        match sql {
            SqlSyntax::Insert(insert) => {
                let table = self.own_table(database, &insert.table)?;
                let (insert, kind) = self.insert(database, table, insert)?;
                Some((Statement::Insert(insert), kind))
            }
            SqlSyntax::Update(update) => {
                let table = self.own_table(database, &update.table)?;
                self.update(database, table, update)
            }
            SqlSyntax::Delete(delete) => {
                let table = self.own_table(database, &delete.table)?;
                self.delete(database, table, delete)
            }
            SqlSyntax::Select(select) => {
                let (select, shape) = self.select(database, select)?;
                Some((Statement::Select(Rc::new(select)), Type::list(Type::Row(shape))))
            }
            SqlSyntax::With(parts, main) => self.with(database, parts, main),
            _ => None, // a statement on transactions: handled by `sql`
        }
    }

    fn own_table(&mut self, database: u16, table: &Qualified) -> Option<u16> {
        let found = self.symbols.table_in_sql(&[database], table, None);
        let (_, index) = found.map_err(|problem| self.diagnostics.push(problem)).ok()?;
        // A step may come from real code with any schema. In a promise, the name in front chooses the database.
        if matches!(self.names, Names::Promise(_)) {
            self.diagnostics.extend(self.symbols.check_owner(table, database).err());
        }
        Some(index)
    }

    /// Enters the scope of joined rows. Returns the enclosing scope.
    fn enter(&mut self, database: u16, rows: Rc<RowScope>) -> Option<InSql> {
        let before = self.sql.take();
        let mut levels = before.as_ref().map_or_else(Vec::new, |sql| sql.levels.clone());
        levels.push(rows);
        self.sql = Some(InSql {
            database,
            levels,
            aggregates: Aggregates::Refused,
        });
        before
    }

    fn schema(&self, database: u16, table: u16) -> Option<&TableSchema> {
        self.symbols.table_schema(database, table)
    }
}
