//! The reader of schemas: applies the statements of a script in their order, as PostgreSQL does.
//!
//! It serves the lines below `database` (`block`) and the import. `tables`, `enums` and `sequences` change these, `names` has the
//! names of constraints, `rows` keeps the rows that were inserted before a change,
//! and `rewrite` changes the text of an expression.
//!
//! Must not check what the compiler checks: the types of values, and the columns and parents of keys.

mod block;
mod enums;
mod names;
mod rewrite;
mod rows;
mod sequences;
mod tables;

use super::sql::script_line;
use super::sql_names::qualified;
use crate::base::value::Name;
use crate::language::ast::{
    DEFAULT_SCHEMA, Dropped, EnumSyntax, Ident, InsertSyntax, Qualified, ScriptStatement, Sequences, TableSyntax,
};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::diagnostics::{Diagnostic, Mistake, NameKind, Problem, nearest};
use crate::language::lexer::tokens;

/// A database, as the statements so far have left it.
pub(crate) struct Schema {
    pub tables: Vec<TableSyntax>,
    pub enums: Vec<EnumSyntax>,
    pub inserts: Vec<ScriptInsert>,
    pub sequences: Sequences,
    /// The schema of a new table whose statement names none.
    search_path: Name,
    /// The names in the statements that have dropped a table.
    dropped: Vec<Ident>,
}

pub(crate) struct ScriptInsert {
    /// Its position in [`Schema::tables`]. `None` if the script had not made it yet.
    pub table: Option<usize>,
    pub syntax: InsertSyntax,
    /// Its `on conflict` may have met a key that a later statement has dropped.
    pub has_lost_its_key: bool,
}

impl Schema {
    pub fn new() -> Schema {
        Schema {
            tables: Vec::new(),
            enums: Vec::new(),
            inserts: Vec::new(),
            sequences: Sequences::new(),
            search_path: DEFAULT_SCHEMA.into(),
            dropped: Vec::new(),
        }
    }

    /// Applies one statement, which stands on one line.
    pub fn read(&mut self, statement: &str, line: u32) -> Parsed<()> {
        let statements = parse(statement, line)?;
        statements.into_iter().try_for_each(|statement| self.apply(statement))
    }

    /// True if a statement has no syntax error.
    pub fn can_read(statement: &str) -> bool {
        parse(statement, 1).is_ok()
    }

    /// The table with this name in its schema. Without a schema the name can also mean the only such table of another one.
    pub fn position(&self, name: &Qualified) -> Option<usize> {
        let mut named = (0..self.tables.len()).filter(|table| self.tables[*table].name.is(&name.name.text));
        self.exact_position(name)
            .or_else(|| match (&name.owner, named.next(), named.next()) {
                (None, only, None) => only,
                _ => None,
            })
    }

    /// The table that a statement means by this text.
    pub fn table_named(&self, name: &str) -> Option<&TableSyntax> {
        let mut cursor = Cursor::new(tokens(name, 1));
        cursor.set_sql(true);
        Some(&self.tables[self.position(&qualified(&mut cursor).ok()?)?])
    }

    fn exact_position(&self, name: &Qualified) -> Option<usize> {
        let schema = self.schema_of(name);
        let is_it = |table: &TableSyntax| table.name.is(&name.name.text) && table.schema.eq_ignore_ascii_case(schema);
        self.tables.iter().position(is_it)
    }

    fn schema_of<'n>(&'n self, name: &'n Qualified) -> &'n Name {
        name.owner.as_ref().map_or(&self.search_path, |owner| &owner.text)
    }

    /// The position of a table that must exist.
    fn table(&self, name: &Qualified) -> Parsed<usize> {
        let known = self.tables.iter().map(|table| &table.name);
        self.position(name)
            .ok_or_else(|| unknown(NameKind::Table, &name.name, known))
    }

    fn apply(&mut self, statement: ScriptStatement) -> Parsed<()> {
        match statement {
            ScriptStatement::CreateTable {
                name,
                may_exist,
                changes,
            } => match self.exact_position(&name) {
                Some(_) if may_exist => Ok(()),
                Some(_) => Err(twice(NameKind::Table, &name.name)),
                None => {
                    self.tables.push(TableSyntax {
                        schema: self.schema_of(&name).clone(),
                        ..TableSyntax::new(name.name)
                    });
                    self.change_table(self.tables.len() - 1, changes)
                }
            },
            ScriptStatement::AlterTable { name, may_lack, .. } if may_lack && self.position(&name).is_none() => Ok(()),
            ScriptStatement::AlterTable { name, changes, .. } => self.change_table(self.table(&name)?, changes),
            ScriptStatement::CreateIndex(index) => self.create_index(index),
            ScriptStatement::RenameIndex { name, may_lack, to } => match self.table_of_index(&name) {
                Ok(table) => self.tables[table].rename_constraint(&name.name, &to),
                Err(_) if may_lack => Ok(()),
                Err(error) => Err(error),
            },
            ScriptStatement::CreateEnum(created) => {
                // The script has dropped the earlier one.
                self.enums.retain(|known| !known.name.is(&created.name.text));
                self.enums.push(created);
                Ok(())
            }
            ScriptStatement::AlterEnum(name, change) => self.change_enum(&name, change),
            ScriptStatement::Sequence(name, change) => self.change_sequence(&name, change),
            ScriptStatement::Drop {
                object,
                names,
                may_lack,
            } => {
                let dropped = names.iter().map(|name| self.drop_object(object, name));
                let mut errors = Vec::from_iter(dropped.filter_map(Result::err)).into_iter();
                let counts = |error: &Diagnostic| !may_lack || !matches!(error.problem, Problem::Unknown { .. });
                errors.find(|error| counts(error)).map_or(Ok(()), Err)
            }
            ScriptStatement::SearchPath(schema) => {
                self.search_path = schema;
                Ok(())
            }
            ScriptStatement::Insert(mut syntax) => {
                // The rows of a script are examples, or come from a dump.
                syntax.overrides = true;
                let table = self.position(&syntax.table);
                self.inserts.push(ScriptInsert {
                    table,
                    syntax: *syntax,
                    has_lost_its_key: false,
                });
                Ok(())
            }
        }
    }

    fn drop_object(&mut self, object: Dropped, name: &Qualified) -> Parsed<()> {
        match object {
            Dropped::Table => {
                let table = self.table(name)?;
                self.require_independent_rows()?;
                self.drop_table(table);
                self.dropped.push(name.name.clone());
            }
            Dropped::Index => {
                let table = self.table_of_index(name)?;
                self.drop_constraint(table, &name.name)?;
            }
            Dropped::Schema => {
                while let Some(table) = self.tables.iter().position(|table| name.name.is(&table.schema)) {
                    self.drop_table(table);
                }
            }
            Dropped::Type => {
                for table in 0..self.tables.len() {
                    while let Some(column) = self.tables[table].column_of_enum(&name.name) {
                        self.drop_column(table, column)?;
                    }
                }
            }
        }
        Ok(())
    }

    /// `disable trigger all` also stops the checks of foreign keys.
    pub fn disabled_foreign_keys(&self) -> Vec<Diagnostic> {
        let has_key = |table: usize| {
            let mut keys = self.tables.iter().flat_map(|child| &child.foreign_keys);
            !self.tables[table].foreign_keys.is_empty() || keys.any(|key| self.position(&key.parent) == Some(table))
        };
        let places =
            (0..self.tables.len()).filter_map(|table| self.tables[table].disabled_triggers.filter(|_| has_key(table)));
        let mistake = Mistake::NoSqlFor {
            construct: "disable trigger all".to_owned(),
            wanted: "drop constraint FOREIGN_KEY".to_owned(),
        };
        Vec::from_iter(places.map(|place| Diagnostic::new(place, Problem::Mistake(mistake.clone()))))
    }

    /// Drops the tables without columns, and returns their names.
    pub fn drop_empty_tables(&mut self) -> Vec<Ident> {
        let mut names = Vec::new();
        while let Some(table) = self.tables.iter().position(|table| table.columns.is_empty()) {
            names.push(self.tables[table].name.clone());
            self.drop_table(table);
        }
        names
    }
}

fn parse(statement: &str, line: u32) -> Parsed<Vec<ScriptStatement>> {
    let mut cursor = Cursor::new(tokens(statement, line));
    let statements = script_line(&mut cursor)?;
    cursor.finish().map(|()| statements)
}

fn unknown<'k>(thing: NameKind, name: &Ident, known: impl Iterator<Item = &'k Ident>) -> Box<Diagnostic> {
    let known = Vec::from_iter(known.map(|own| own.text.clone()));
    let problem = Problem::Unknown {
        thing,
        name: name.text.clone(),
        near: nearest(&name.text, known.iter().map(|own| &**own)).map(Name::from),
        known,
    };
    Box::new(Diagnostic::new(name.span, problem))
}

fn twice(thing: NameKind, name: &Ident) -> Box<Diagnostic> {
    let name_text = name.text.clone();
    Box::new(Diagnostic::new(name.span, Problem::Twice { thing, name: name_text }))
}
