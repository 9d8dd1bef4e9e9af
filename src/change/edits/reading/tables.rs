//! The tables of a text: each as it is compiled, with the statement that declares it. A script can alter a table later, and spell its
//! name in many ways, so only the compiled one says what it has.

use super::editable::{Editable, free};
use super::words::mentions;
use crate::language::ast::DEFAULT_SCHEMA;
use crate::language::identifier;
use crate::language::outline::{Block, Body, Splice, Word, Words};
use crate::model::program::Relation;
use crate::model::sql::TableSchema;

#[derive(Clone, Copy)]
pub struct DeclaredTable<'d> {
    pub relation: Relation,
    pub schema: &'d TableSchema,
    pub database: &'d Block<'d>,
    /// Its `table` or `create table`.
    pub declaration: &'d Block<'d>,
}

impl<'d> DeclaredTable<'d> {
    /// As a statement must write it: with the quotes and the schema of its declaration, unless it was renamed since.
    pub fn name(&self) -> String {
        let words = &self.declaration.words;
        match &words[..words.locate("(").map_or(0, |open| open.start)] {
            [.., last] if !self.schema.name.eq_ignore_ascii_case(last.name()) => identifier(&self.schema.name),
            [.., schema, dot, name] if dot.is(".") && !schema.is(DEFAULT_SCHEMA) => {
                format!("{}.{}", schema.text, name.text)
            }
            [.., name] => name.text.to_owned(),
            [] => identifier(&self.schema.name),
        }
    }

    /// The columns and constraints in its declaration.
    pub fn items(&self) -> Vec<&'d [Word<'d>]> {
        self.declaration.words.inside().unwrap_or_default().items()
    }
}

impl Editable<'_> {
    /// `None` for a queue or an outside party.
    pub fn table(&self, relation: Relation) -> Option<DeclaredTable<'_>> {
        let schema = self.scenario.program.table_schema(relation)?;
        let first_line = schema.columns.iter().map(|column| column.line).min()?;
        let [database, declaration, ..] = self.path_to(first_line)[..] else {
            return None;
        };
        Some(DeclaredTable {
            relation,
            schema,
            database,
            declaration,
        })
    }

    pub fn tables(&self) -> impl Iterator<Item = DeclaredTable<'_>> {
        self.scenario
            .program
            .relations()
            .filter_map(|relation| self.table(relation))
    }

    pub fn tables_in(&self, database: &Block<'_>) -> impl Iterator<Item = DeclaredTable<'_>> {
        self.tables().filter(|table| table.database.line == database.line)
    }

    /// The statements that belong to a table alone: its declaration, and those that add its keys, indexes and comments.
    pub fn statements_of<'d>(&self, table: &DeclaredTable<'d>) -> Vec<&'d Block<'d>> {
        let is_about_it = |statement: &&Block<'_>| {
            let mut named = self
                .tables_in(table.database)
                .filter(|other| mentions(&statement.words, &other.schema.name));
            named.next().is_some_and(|first| first.relation == table.relation) && named.next().is_none()
        };
        let later = table
            .database
            .children
            .iter()
            .filter(|statement| statement.line > table.declaration.line);
        let changes = later.filter(|statement| !statement.is("insert") && !statement.is("table"));
        std::iter::once(table.declaration)
            .chain(changes.filter(is_about_it))
            .collect()
    }

    /// The table that a line writes to, or else the first one that it reads.
    pub fn table_at(&self, line: &Block<'_>) -> Option<DeclaredTable<'_>> {
        let step = self.steps_at(line).next()?;
        self.table(*step.targets().first().or(step.sources().first())?)
    }

    /// Returns an unused table name. For a service with several databases, it must be unused in every database.
    pub fn free_table(&self, body: &Body<'_>, database: &Block<'_>, name: &str) -> String {
        let is_seen = |table: &DeclaredTable<'_>| table.database.line == database.line || body.database().is_none();
        free(name, |name| {
            let mut known = self.tables().filter(is_seen);
            known.any(|table| table.schema.name.eq_ignore_ascii_case(name))
        })
    }

    /// Adds a statement to a database, behind the last one that gives it a column.
    pub fn with_table(&self, database: &Block<'_>, statement: &str) -> Splice {
        let columns = self.tables_in(database).flat_map(|table| &table.schema.columns);
        let last_line = columns.map(|column| column.line).max();
        let behind = last_line.and_then(|line| self.block_at(line)).unwrap_or(database);
        // A script can stand in the first column. Our own lines cannot, and are as deep as its first line is, or is taken to be.
        let depth = database.children.first().map_or(0, |first| self.indentation(first));
        let indentation = " ".repeat(if depth == 0 { 2 } else { depth });
        let (at, like) = (self.lines(behind).end, self.lines(database).start);
        self.new_lines(at, like, &format!("{indentation}{statement}"))
    }

    /// Adds a column to a table, before its constraints. Returns its name, which may get a number.
    pub fn with_column(&self, table: DeclaredTable<'_>, name: &str, kind: &str) -> Option<(String, Splice)> {
        const CONSTRAINTS: [&str; 5] = ["primary", "unique", "constraint", "check", "foreign"];
        let name = free(name, |name| table.schema.column(name).is_some());
        let mut items = table.items().into_iter();
        let last = items.rfind(|item| !CONSTRAINTS.iter().any(|word| item.begins(word)))?;
        Some((name.clone(), self.appended(last, &format!(", {name} {kind}"))))
    }
}
