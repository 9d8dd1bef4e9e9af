//! `alter table`.

use super::definition::OPTIONS;
use super::dialect;
use super::schema::{ColumnDefault, ConstraintKind, Schema, is_among, require, same, schema_name};
use crate::import::script::{SqlWordKind, SqlWords, items};
use crate::import::sql_notes::{Applied, SqlNote};

/// Changes of a table or column that change no result.
const WITHOUT_EFFECT: &str = "owner to|replica identity|validate constraint|check constraint|cluster on|set (|reset (|\
    set tablespace|set logged|set statistics|set storage|set compression|set generated|enable keys|disable keys";

impl Schema {
    /// After `alter table`.
    pub fn alter_table(&mut self, mut words: SqlWords<'_>) -> Applied {
        let may_lack = words.eat("if exists");
        words.eat("only");
        let table = match self.table(&mut words) {
            Err(SqlNote::UnknownName) if may_lack => return Ok(()),
            found => found?,
        };
        words.eat("with check|with nocheck");
        let mut is_adding = false;
        for action in items(words.0) {
            // SQL Server: `add a int, b int`.
            is_adding =
                action[0].is("add") || is_adding && !action[0].is("alter drop rename modify change set reset validate");
            self.change(table, action, if is_adding { Schema::add } else { Schema::action })?;
        }
        Ok(())
    }

    fn add(&mut self, table: usize, mut words: SqlWords<'_>) -> Applied {
        words.eat("add");
        let (is_column, may_exist) = (words.eat("column"), words.eat("if not exists"));
        let add = if is_column {
            Schema::add_column
        } else {
            Schema::add_entry
        };
        add(self, table, words).or_else(|reason| require(may_exist && reason == SqlNote::Twice, reason))
    }

    fn action(&mut self, table: usize, mut words: SqlWords<'_>) -> Applied {
        match words.one_of("drop|alter column|alter|modify|change|rename to|set schema|rename") {
            Ok("drop") => self.drop_part(table, words),
            Ok("alter column" | "alter") => self.alter_column(table, words),
            Ok(verb @ ("modify" | "change")) => self.replace_column(table, verb == "change", words),
            Ok("rename") => self.rename_part(table, words),
            Ok(verb) => self.rename_table(table, verb == "set schema", words.qualified()?.1),
            Err(reason) => require(words.at(WITHOUT_EFFECT), reason),
        }
    }

    /// MySQL replaces the whole definition.
    fn replace_column(&mut self, table: usize, has_new_name: bool, mut words: SqlWords<'_>) -> Applied {
        words.eat("column");
        let column = self.column(table, &mut words)?;
        if has_new_name {
            self.rename_column(table, column, words.name()?);
        }
        let own = &mut self.tables[table].columns[column];
        (own.not_null, own.default) = (false, ColumnDefault::None);
        self.define_column(table, column, words);
        Ok(())
    }

    fn rename_table(&mut self, table: usize, is_schema: bool, new: String) -> Applied {
        let mut name = self.tables[table].name.clone();
        match is_schema {
            true => name.schema = schema_name(new),
            false => name.name = new,
        }
        require(self.position(&name).is_none_or(|other| other == table), SqlNote::Twice)?;
        self.references_to(table).for_each(|parent| parent.0 = name.clone());
        self.tables[table].name = name;
        Ok(())
    }

    fn alter_column(&mut self, table: usize, mut words: SqlWords<'_>) -> Applied {
        let column = self.column(table, &mut words)?;
        let own = &mut self.tables[table].columns[column];
        if words.eat("set default") {
            self.set_default(table, column, words.0);
        } else if words.at("drop default|drop identity") {
            own.default = ColumnDefault::None;
        } else if let Ok(change) = words.one_of("set not null|drop not null") {
            own.not_null = change == "set not null";
        } else if words.eat("set data type|type") {
            own.kind = dialect::column_type(words.until(OPTIONS)).0;
            if words.has("using") && !self.tables[table].rows.is_empty() {
                self.note_part(table, SqlNote::NotSimulated, words.0);
            }
        } else if words.eat("add") {
            return self.column_option(table, column, &mut words);
        } else if words.at("restart") {
            return Err(SqlNote::CountsFromOne);
        } else if words.at("set|drop|reset") {
            words.one_of(WITHOUT_EFFECT)?;
        } else {
            // SQL Server: `alter column total bigint not null`.
            self.define_column(table, column, words);
        }
        Ok(())
    }

    /// After `drop`.
    fn drop_part(&mut self, table: usize, mut words: SqlWords<'_>) -> Applied {
        if words.eat("primary key") {
            self.tables[table].drop_constraints(|key| key.rule == ConstraintKind::Primary);
            return Ok(());
        }
        // `drop key` alone drops a column of this name.
        let is_constraint = words.0.len() > 1 && words.eat("constraint|foreign key|index|key|check");
        words.eat("column");
        let may_lack = words.eat("if exists");
        let name = words.name()?;
        let own = &mut self.tables[table];
        let is_known = if is_constraint {
            own.drop_constraints(|key| same(&key.name, &name)) || is_among(&self.plain_indexes, &name)
        } else if let Some(column) = own.column(&name) {
            // As in PostgreSQL the constraints of a column go with it.
            own.columns.remove(column);
            own.drop_constraints(|key| is_among(&key.columns, &name));
            own.drop_constraints(|key| key.condition.iter().any(|word| word.names(&name)));
            for row in &mut own.rows {
                row.values.retain(|(column, _)| !same(column, &name));
            }
            true
        } else {
            false
        };
        require(is_known || may_lack, SqlNote::UnknownName)
    }

    /// After `rename`: a column or a constraint.
    fn rename_part(&mut self, table: usize, mut words: SqlWords<'_>) -> Applied {
        let object = words.one_of("column|constraint|index").unwrap_or("column");
        let [old, _, new] = words.0 else {
            return Err(SqlNote::NotSimulated);
        };
        if object == "column" {
            let column = self.column(table, &mut words)?;
            self.rename_column(table, column, new.text.clone());
        } else {
            let mut keys = self.tables[table].constraints.iter_mut();
            let key = keys.find(|key| old.names(&key.name)).ok_or(SqlNote::UnknownName)?;
            (key.name, key.is_named) = (new.text.clone(), true);
        }
        Ok(())
    }

    fn rename_column(&mut self, table: usize, column: usize, new: String) {
        let old = self.tables[table].columns[column].name.clone();
        let rename = |name: &mut String| {
            if same(name, &old) {
                name.clone_from(&new);
            }
        };
        let references = self.references_to(table);
        references.flat_map(|parent| &mut parent.1).for_each(rename);
        let own = &mut self.tables[table];
        rename(&mut own.columns[column].name);
        let values = own.rows.iter_mut().flat_map(|row| &mut row.values);
        values.for_each(|(name, _)| rename(name));
        for key in &mut own.constraints {
            key.columns.iter_mut().for_each(rename);
            for word in key.condition.iter_mut().filter(|word| word.names(&old)) {
                (word.kind, word.text) = (SqlWordKind::Name, new.clone());
            }
        }
    }
}
