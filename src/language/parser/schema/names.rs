//! The names of constraints, indexes and sequences.
//!
//! A part without a name gets PostgreSQL's when it is made. It keeps that name if its table or column is renamed.

use super::{Schema, unknown};
use crate::language::ast::{
    CheckRule, Expression, Ident, IndexSyntax, Qualified, TableSyntax, TableUnique, constraint_name,
};
use crate::language::cursor::Parsed;
use crate::language::diagnostics::NameKind;
use std::collections::BTreeSet;

impl Schema {
    pub(super) fn name_new_parts(&mut self, table: usize) {
        self.tables[table].name_constraints();
        for column in 0..self.tables[table].columns.len() {
            let own = &self.tables[table].columns[column];
            if own.serial && (own.sequence.is_none() || own.new_sequence.is_some()) {
                self.make_sequence(table, column);
            }
        }
    }

    pub(super) fn create_index(&mut self, index: IndexSyntax) -> Parsed<()> {
        let table = self.table(&index.table)?;
        let is_taken = |name: &Ident| {
            let mut neighbours = self
                .tables
                .iter()
                .filter(|other| other.schema == self.tables[table].schema);
            neighbours.any(|other| other.has_index(&name.text))
        };
        if index.may_exist && index.name.as_ref().is_some_and(is_taken) {
            return Ok(());
        }

        let own = &mut self.tables[table];
        let mut key = TableUnique::constraint(index.columns, false, None);
        (key.is_index, key.filter) = (true, index.filter);
        let name = index
            .name
            .unwrap_or_else(|| own.free_name(key.usual_name(&own.name.text)));
        if index.is_unique {
            key.name = Some(name);
            own.uniques.push(key);
        } else {
            own.plain_indexes.push(name);
        }
        Ok(())
    }

    /// Two schemas can have an index of one name.
    pub(super) fn table_of_index(&self, name: &Qualified) -> Parsed<usize> {
        let found =
            Vec::from_iter((0..self.tables.len()).filter(|table| self.tables[*table].has_index(&name.name.text)));
        let is_in_schema = |table: &usize| self.tables[*table].schema.eq_ignore_ascii_case(self.schema_of(name));
        let only = found.first().copied().filter(|_| found.len() == 1);
        let known = self.tables.iter().flat_map(TableSyntax::index_names);
        let meant = found.iter().copied().find(is_in_schema).or(only);
        meant.ok_or_else(|| unknown(NameKind::Constraint, &name.name, known))
    }
}

impl TableSyntax {
    fn index_names(&self) -> impl Iterator<Item = &Ident> {
        let keys = self.uniques.iter().flat_map(|key| &key.name);
        keys.chain(&self.plain_indexes)
    }

    fn has_index(&self, name: &str) -> bool {
        self.index_names().any(|own| own.is(name))
    }

    fn constraint_names(&self) -> impl Iterator<Item = &Ident> {
        let checks = self.checks.iter().filter_map(|check| match &check.rule {
            CheckRule::Check(name) => name.as_ref(),
            CheckRule::Type(..) => None,
        });
        let foreign_keys = self.foreign_keys.iter().flat_map(|key| &key.name);
        self.index_names().chain(foreign_keys).chain(checks)
    }

    pub(super) fn require_constraint(&self, name: &Ident) -> Parsed<()> {
        match self.constraint_names().any(|own| own.is(&name.text)) {
            true => Ok(()),
            false => Err(unknown(NameKind::Constraint, name, self.constraint_names())),
        }
    }

    /// Also renames an index.
    pub(super) fn rename_constraint(&mut self, name: &Ident, to: &Ident) -> Parsed<()> {
        self.require_constraint(name)?;
        let checks = self.checks.iter_mut().filter_map(|check| match &mut check.rule {
            CheckRule::Check(name) => name.as_mut(),
            CheckRule::Type(..) => None,
        });
        let keys = self.uniques.iter_mut().flat_map(|key| &mut key.name);
        let foreign_keys = self.foreign_keys.iter_mut().flat_map(|key| &mut key.name);
        for own in checks.chain(keys).chain(foreign_keys).chain(&mut self.plain_indexes) {
            if own.is(&name.text) {
                own.text = to.text.clone();
            }
        }
        Ok(())
    }

    fn name_constraints(&mut self) {
        while let Some(at) = self.uniques.iter().position(|key| key.name.is_none()) {
            self.uniques[at].name = Some(self.free_name(self.uniques[at].usual_name(&self.name.text)));
        }
        while let Some(at) = self.foreign_keys.iter().position(|key| key.name.is_none()) {
            self.foreign_keys[at].name = Some(self.free_name(self.foreign_keys[at].usual_name(&self.name.text)));
        }
        while let Some(at) = self
            .checks
            .iter()
            .position(|check| check.rule == CheckRule::Check(None))
        {
            let name = self.free_name(self.usual_check_name(&self.checks[at].condition));
            self.checks[at].rule = CheckRule::Check(Some(name));
        }
    }

    /// PostgreSQL names a check after its column, if it has only one.
    pub fn usual_check_name(&self, condition: &Expression) -> String {
        let named = condition.column_names();
        let columns = self.columns.iter().map(|column| &column.name);
        let mut read = Vec::from_iter(columns.filter(|name| named.iter().any(|own| name.is(own))).cloned());
        read.truncate(usize::from(read.len() == 1));
        constraint_name(&self.name.text, &read, "check")
    }

    fn free_name(&self, usual: String) -> Ident {
        let taken = BTreeSet::from_iter(
            self.constraint_names()
                .map(|name| &*name.text)
                .filter(|name| name.starts_with(&usual)),
        );
        Ident::new(&free_name(usual.clone(), |name| taken.contains(name)), self.name.span)
    }
}

/// The usual name, or the first one with a number behind it that is not taken.
pub(super) fn free_name(usual: String, is_taken: impl Fn(&str) -> bool) -> String {
    if !is_taken(&usual) {
        return usual;
    }
    let mut numbered = (1_u32..).map(|number| format!("{usual}{number}"));
    numbered.find(|name| !is_taken(name)).unwrap_or_default()
}
