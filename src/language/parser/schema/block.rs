//! The lines below `database`, which can be typed by hand as well as pasted.

use super::Schema;
use crate::language::ast::{DatabaseSyntax, Dropped, EnumChange, Ident, Qualified, ScriptStatement, TableChange};
use crate::language::diagnostics::{Diagnostic, Mistake, Problem};

impl Schema {
    /// The database of these statements, and their errors.
    ///
    /// Unlike in PostgreSQL, a table can stand below the statements that change it, and their prefix can name the database.
    pub(in crate::language::parser) fn of_script(
        name: Ident,
        mut statements: Vec<ScriptStatement>,
    ) -> (DatabaseSyntax, Vec<Diagnostic>) {
        let free = statements.iter().position(fixes_order).unwrap_or(statements.len());
        let ordered = statements.split_off(free);
        let is_table = |statement: &ScriptStatement| matches!(statement, ScriptStatement::CreateTable { .. });
        let (tables, others): (Vec<_>, Vec<_>) = statements.into_iter().partition(is_table);

        let (mut schema, mut errors) = (Schema::new(), Vec::new());
        for mut statement in tables.into_iter().chain(others).chain(ordered) {
            if let Some(table) = changed_table(&mut statement)
                && schema.position(table).is_none()
            {
                table.owner = None;
            }
            errors.extend(schema.apply(statement).err().map(|error| *error));
        }
        errors.extend(schema.dropped_for_good());
        errors.extend(schema.disabled_foreign_keys());
        for empty in schema.drop_empty_tables() {
            let problem = Problem::NotInSql(format!("create table {} ()", empty.text));
            errors.push(Diagnostic::new(empty.span, problem));
        }
        let stale = schema.inserts.iter().filter(|insert| insert.has_lost_its_key);
        let places = stale.filter_map(|insert| Some(insert.syntax.on_conflict.as_ref()?.span));
        errors.extend(places.map(|place| Diagnostic::new(place, Problem::Mistake(Mistake::ConflictWithDroppedKey))));
        schema.insert_parents_first();
        let database = DatabaseSyntax {
            name,
            tables: schema.tables,
            enums: schema.enums,
            initial: Vec::from_iter(schema.inserts.into_iter().map(|insert| insert.syntax)),
            sequences: schema.sequences,
            collation: None,
        };
        (database, errors)
    }

    /// A `drop table` that leaves no table of this name mostly belongs to the Down part of a migration.
    fn dropped_for_good(&self) -> Vec<Diagnostic> {
        let is_gone = |name: &&Ident| !self.tables.iter().any(|table| table.name.is(&name.text));
        let error =
            |name: &Ident| Diagnostic::new(name.span, Problem::Mistake(Mistake::DropsTable(name.text.to_string())));
        self.dropped.iter().filter(is_gone).map(error).collect()
    }
}

/// True for a statement whose effect depends on which tables stand above it.
fn fixes_order(statement: &ScriptStatement) -> bool {
    let depends = |change: &TableChange| {
        matches!(
            change,
            TableChange::Rename(_) | TableChange::Schema(_) | TableChange::Like(..)
        )
    };
    match statement {
        ScriptStatement::CreateTable { changes, .. } | ScriptStatement::AlterTable { changes, .. } => {
            changes.iter().any(depends)
        }
        ScriptStatement::Drop { object, .. } => *object != Dropped::Index,
        ScriptStatement::SearchPath(_) | ScriptStatement::AlterEnum(_, EnumChange::Rename(_)) => true,
        _ => false,
    }
}

/// The table that a statement needs.
fn changed_table(statement: &mut ScriptStatement) -> Option<&mut Qualified> {
    match statement {
        ScriptStatement::AlterTable {
            name, may_lack: false, ..
        } => Some(name),
        ScriptStatement::CreateIndex(index) => Some(&mut index.table),
        _ => None,
    }
}
