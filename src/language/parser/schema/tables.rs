//! The changes of one table.

use super::{Schema, twice, unknown};
use crate::language::ast::{
    CheckRule, CheckSyntax, ColumnChange, Copied, Expression, Ident, Qualified, SequenceChange, TableChange,
    TableSyntax,
};
use crate::language::cursor::Parsed;
use crate::language::diagnostics::{NameKind, Problem};
use crate::language::parser::sql::limit_of;

impl Schema {
    /// Returns the first error. The other changes are made too, so that their columns cause no further errors.
    pub(super) fn change_table(&mut self, table: usize, changes: Vec<TableChange>) -> Parsed<()> {
        let mut result = Ok(());
        for change in changes {
            if !matches!(change, TableChange::Add { .. }) {
                self.name_new_parts(table);
            }
            result = result.and(self.change(table, change));
        }
        self.name_new_parts(table);
        result
    }

    fn change(&mut self, table: usize, change: TableChange) -> Parsed<()> {
        let own = &mut self.tables[table];
        match change {
            TableChange::Add { added, may_exist } => return self.add(table, added, may_exist),
            TableChange::Like(model, copied) => return self.add(table, self.copy_of(&model, copied)?, false),
            TableChange::Column(name, change) => {
                let column = own.existing_column(&name)?;
                return self.change_column(table, column, change);
            }
            TableChange::DropColumn { name, may_lack } if may_lack && own.column(&name.text).is_none() => {}
            TableChange::DropColumn { name, .. } => {
                let column = own.existing_column(&name)?;
                return self.drop_column(table, column);
            }
            TableChange::DropConstraint { name, may_lack } => match self.drop_constraint(table, &name) {
                Err(error) if may_lack && matches!(error.problem, Problem::Unknown { .. }) => {}
                dropped => return dropped,
            },
            TableChange::RenameConstraint { name, to } => return own.rename_constraint(&name, &to),
            TableChange::Rename(name) => {
                let owner = Some(Ident::new(&own.schema, name.span));
                return self.rename_table(table, &Qualified { owner, name });
            }
            TableChange::Schema(schema) => {
                let (owner, name) = (Some(schema), own.name.clone());
                return self.rename_table(table, &Qualified { owner, name });
            }
            TableChange::Unlogged(is_unlogged) => own.is_unlogged = is_unlogged,
            TableChange::DisabledTriggers(place) => own.disabled_triggers = place,
            TableChange::WithoutEffect => {}
        }
        Ok(())
    }

    fn add(&mut self, table: usize, mut added: TableSyntax, may_exist: bool) -> Parsed<()> {
        let is_known = |name: &&Ident| self.tables[table].column(&name.text).is_some();
        if let Some(known) = added.columns.iter().map(|column| &column.name).find(is_known) {
            return if may_exist {
                Ok(())
            } else {
                Err(twice(NameKind::Column, known))
            };
        }
        // The key keeps its parent if the search path changes, or another schema gets a table of this name.
        for key in &mut added.foreign_keys {
            let schema = self.position(&key.parent).map(|parent| &self.tables[parent].schema);
            if let Some(schema) = schema {
                key.parent.owner = Some(Ident::new(schema, key.parent.name.span));
            }
        }

        let own = &mut self.tables[table];
        own.columns.extend(added.columns);
        own.uniques.extend(added.uniques);
        own.checks.extend(added.checks);
        own.foreign_keys.extend(added.foreign_keys);
        Ok(())
    }

    /// The parts of a table that `like` copies. A default from a sequence goes on drawing from that sequence.
    fn copy_of(&self, model: &Qualified, copied: Copied) -> Parsed<TableSyntax> {
        let mut copy = self.tables[self.table(model)?].clone();
        let primary = copy
            .uniques
            .iter()
            .filter(|key| key.primary)
            .flat_map(|key| &key.columns);
        let primary = Vec::from_iter(primary.cloned());
        for column in &mut copy.columns {
            column.not_null |= primary.iter().any(|name| name.is(&column.name.text));
            if column.identity.is_some() && copied.identity {
                let mut numbering = column.sequence_among(&self.sequences).1;
                (numbering.first, numbering.last) = (numbering.start, None);
                (column.sequence, column.new_sequence) = (None, Some(numbering));
            } else if column.identity.is_some() || !copied.defaults {
                column.set_default(None);
            }
        }
        copy.checks
            .retain(|check| copied.checks || matches!(check.rule, CheckRule::Type(..)));
        copy.uniques.retain(|_| copied.keys);
        copy.uniques.iter_mut().for_each(|key| key.name = None);
        copy.foreign_keys.clear();
        Ok(copy)
    }

    fn rename_table(&mut self, table: usize, to: &Qualified) -> Parsed<()> {
        if self.exact_position(to).is_some_and(|other| other != table) {
            return Err(twice(NameKind::Table, &to.name));
        }
        self.require_independent_rows()?;
        for (child, key) in self.keys_to(table) {
            let parent = &mut self.tables[child].foreign_keys[key].parent;
            (parent.owner, parent.name.text) = (to.owner.clone(), to.name.text.clone());
        }
        for insert in self.inserts.iter_mut().filter(|insert| insert.table == Some(table)) {
            insert.syntax.table.name.text = to.name.text.clone();
        }
        self.tables[table].schema = self.schema_of(to).clone();
        self.tables[table].name.text = to.name.text.clone();
        Ok(())
    }

    /// The foreign keys that refer to a table: the position of each one's own table, and its position there.
    fn keys_to(&self, parent: usize) -> Vec<(usize, usize)> {
        let mut found = Vec::new();
        for (child, table) in self.tables.iter().enumerate() {
            for (position, key) in table.foreign_keys.iter().enumerate() {
                if key.parent.name.is(&self.tables[parent].name.text) && self.position(&key.parent) == Some(parent) {
                    found.push((child, position));
                }
            }
        }
        found
    }

    /// Drops the foreign keys that refer to a table, if `is_meant` holds for the columns that they refer to.
    fn drop_keys_to(&mut self, parent: usize, is_meant: impl Fn(&[Ident]) -> bool) {
        let primary = self.tables[parent].uniques.iter().find(|key| key.primary);
        let primary = primary.map_or_else(Vec::new, |key| key.columns.clone());
        for (child, key) in self.keys_to(parent).into_iter().rev() {
            let named = &self.tables[child].foreign_keys[key].parent_columns;
            if is_meant(if named.is_empty() { &primary } else { named }) {
                self.tables[child].foreign_keys.remove(key);
            }
        }
    }

    pub(super) fn drop_table(&mut self, table: usize) {
        self.drop_keys_to(table, |_| true);
        self.tables.remove(table);
        self.inserts.retain(|insert| insert.table != Some(table));
        for position in self.inserts.iter_mut().filter_map(|insert| insert.table.as_mut()) {
            *position -= usize::from(*position > table);
        }
    }

    /// Also drops an index. The foreign keys that need a dropped key go with it.
    pub(super) fn drop_constraint(&mut self, table: usize, name: &Ident) -> Parsed<()> {
        let own = &mut self.tables[table];
        own.require_constraint(name)?;
        let is_it = |own: &Option<Ident>| own.as_ref().is_some_and(|own| own.is(&name.text));
        let (dropped, others): (Vec<_>, Vec<_>) = own.uniques.iter().cloned().partition(|key| is_it(&key.name));
        for key in &dropped {
            // As in PostgreSQL, the columns of a dropped primary key stay `not null`.
            let is_in_key = |name: &Ident| key.primary && has(&key.columns, name);
            own.columns
                .iter_mut()
                .for_each(|column| column.not_null |= is_in_key(&column.name));
        }
        own.foreign_keys.retain(|key| !is_it(&key.name));
        own.checks
            .retain(|check| !matches!(&check.rule, CheckRule::Check(own) if is_it(own)));
        own.plain_indexes.retain(|index| !index.is(&name.text));

        let is_key =
            |key: &[Ident], columns: &[Ident]| key.len() == columns.len() && key.iter().all(|own| has(columns, own));
        self.drop_keys_to(table, |columns| {
            dropped.iter().any(|key| is_key(&key.columns, columns))
                && !others.iter().any(|key| is_key(&key.columns, columns))
        });
        self.tables[table].uniques = others;
        if !dropped.is_empty() {
            self.forget_key(table);
        }
        Ok(())
    }

    /// The constraints and indexes of a column go with it.
    pub(super) fn drop_column(&mut self, table: usize, column: usize) -> Parsed<()> {
        self.drop_values(table, column)?;
        let name = self.tables[table].columns[column].name.clone();
        self.drop_keys_to(table, |columns| has(columns, &name));

        if self.tables[table].uniques.iter().any(|key| has(&key.columns, &name)) {
            self.forget_key(table);
        }

        let own = &mut self.tables[table];
        let is_read = |condition: &Expression| condition.names_column(&name.text);
        own.columns.remove(column);
        own.uniques
            .retain(|key| !has(&key.columns, &name) && !key.filter.as_ref().is_some_and(is_read));
        own.foreign_keys.retain(|key| !has(&key.columns, &name));
        own.checks
            .retain(|check| !is_limit_of(check, &name) && !is_read(&check.condition));
        Ok(())
    }

    fn change_column(&mut self, table: usize, column: usize, change: ColumnChange) -> Parsed<()> {
        match change {
            ColumnChange::Default(default) => {
                self.write_default(table, column)?;
                self.tables[table].columns[column].set_default(default);
            }
            ColumnChange::AddIdentity(identity, options) => {
                self.write_default(table, column)?;
                self.tables[table].columns[column].set_identity(identity, &options);
            }
            ColumnChange::SetIdentity(identity) => self.tables[table].columns[column].identity = Some(identity),
            ColumnChange::Sequence(options) => {
                let name = self.tables[table].columns[column].sequence.clone().unwrap_or_default();
                self.change_sequence(&name, SequenceChange::Options(options))?;
            }
            ColumnChange::NotNull(not_null) => self.tables[table].columns[column].not_null = not_null,
            ColumnChange::Rename(to) => self.rename_column(table, column, &to)?,
            ColumnChange::Type { to, limit, using } => {
                self.convert_rows(table, column, using)?;
                let TableSyntax { columns, checks, .. } = &mut self.tables[table];
                columns[column].of_type = to;
                checks.retain(|check| !is_limit_of(check, &columns[column].name));
                checks.extend(limit);
            }
            ColumnChange::WithoutEffect => {}
        }
        Ok(())
    }

    fn rename_column(&mut self, table: usize, column: usize, to: &Ident) -> Parsed<()> {
        if self.tables[table].column(&to.text).is_some_and(|other| other != column) {
            return Err(twice(NameKind::Column, to));
        }
        self.require_independent_rows()?;
        let old = self.tables[table].columns[column].name.clone();
        let rename = |name: &mut Ident| {
            if name.is(&old.text) {
                name.text = to.text.clone();
            }
        };
        for (child, key) in self.keys_to(table) {
            let key = &mut self.tables[child].foreign_keys[key];
            key.parent_columns.iter_mut().for_each(rename);
        }
        for insert in self.inserts.iter_mut().filter(|insert| insert.table == Some(table)) {
            let conflict = insert
                .syntax
                .on_conflict
                .iter_mut()
                .map(|conflict| &mut conflict.columns);
            insert
                .syntax
                .columns
                .iter_mut()
                .chain(conflict)
                .flatten()
                .for_each(rename);
        }

        let own = &mut self.tables[table];
        rename(&mut own.columns[column].name);
        own.foreign_keys
            .iter_mut()
            .flat_map(|key| &mut key.columns)
            .for_each(rename);
        for key in &mut own.uniques {
            key.columns.iter_mut().for_each(rename);
            if let Some(filter) = &mut key.filter {
                filter.rename_column(&old.text, &to.text)?;
            }
        }
        for check in &mut own.checks {
            match is_limit_of(check, &old) {
                true => *check = limit_of(&own.columns[column])?.unwrap_or_else(|| check.clone()),
                false => check.condition.rename_column(&old.text, &to.text)?,
            }
        }
        Ok(())
    }
}

impl TableSyntax {
    fn existing_column(&self, name: &Ident) -> Parsed<usize> {
        let known = self.columns.iter().map(|column| &column.name);
        self.column(&name.text)
            .ok_or_else(|| unknown(NameKind::Column, name, known))
    }

    pub(super) fn column_of_enum(&self, name: &Ident) -> Option<usize> {
        let mut types = self.columns.iter().map(|column| &column.of_type.enum_type);
        types.position(|kind| kind.as_ref().is_some_and(|kind| kind.is(&name.text)))
    }
}

fn has(columns: &[Ident], name: &Ident) -> bool {
    columns.iter().any(|column| column.is(&name.text))
}

fn is_limit_of(check: &CheckSyntax, column: &Ident) -> bool {
    matches!(&check.rule, CheckRule::Type(limited, _) if column.is(limited))
}
