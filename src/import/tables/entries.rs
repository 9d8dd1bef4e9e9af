//! Translates columns, constraints and their changes, as MySQL, SQL Server and SQLite write them.

use super::dialect::{self, OPTIONS, key_columns};
use super::statements::{TableName, Translation};
use crate::import::script::{SqlWord, SqlWords, printed};
use crate::import::sql_notes::{Applied, SqlNote, require};
use crate::language::{Schema, identifier};

/// Changes of a table that only other databases have, and that change no result.
const WITHOUT_EFFECT: &str = "check constraint|enable keys|disable keys";

impl Translation {
    /// Adds a column or a constraint.
    pub fn add(&mut self, table: &TableName, mut words: SqlWords<'_>) -> Applied {
        words.eat("add");
        let (is_column, may_exist) = (words.eat("column"), words.eat("if not exists"));
        let added = if is_column {
            self.add_column(table, words)
        } else if words.at("constraint|primary key|unique|check (|foreign key|default|exclude using|exclude (") {
            self.add_constraint(table, words)
        } else if words.at("like") {
            self.alter(table, &format!("add {}", printed(words.0)), SqlNote::NotSimulated)
        } else if let Some(name) = dialect::plain_index(words) {
            self.apply(
                &format!("create index {name} on {} (expr)", table.full),
                SqlNote::NotSimulated,
            )
        } else {
            self.add_column(table, words)
        };
        added.or_else(|reason| require(may_exist && reason == SqlNote::Twice, reason))
    }

    fn add_column(&mut self, table: &TableName, mut words: SqlWords<'_>) -> Applied {
        let name = words.name()?;
        let kind = self.column_type(table, &name, &mut words);
        let options = self.column_options(table, &name, words).join(" ");
        let column = format!("add column {} {kind} {options}", identifier(&name));
        self.alter(table, &column, SqlNote::NotSimulated)
    }

    /// Consumes the type of a column, and returns one that the reader has.
    fn column_type(&mut self, table: &TableName, column: &str, words: &mut SqlWords<'_>) -> String {
        let has_type = words.at("character") || words.0.first().is_some_and(|first| !first.is(OPTIONS));
        let written = if has_type { words.until(OPTIONS) } else { &[] };
        let (kind, short) = (dialect::column_type(written), &table.short);
        if dialect::is_approximated(written) {
            self.note(
                SqlNote::OtherType,
                &format!("{short}.{column} {} → {kind}", printed(written)),
            );
        }
        let is_domain = self.domains.iter().any(|domain| domain.eq_ignore_ascii_case(&kind));
        if !is_domain && is_definition(&kind) {
            kind
        } else if self.schema.enums.iter().any(|known| known.name.is(&kind)) {
            // An enum can have a name that looks like a misspelled type.
            dialect::in_quotes(&kind)
        } else {
            self.note(SqlNote::AsText, &format!("{short}.{column} {kind}"));
            "text".to_owned()
        }
    }

    /// The options of a column that the reader has. The others get a note.
    fn column_options(&mut self, table: &TableName, column: &str, words: SqlWords<'_>) -> Vec<String> {
        let mut options = Vec::new();
        for written in dialect::options(words.0) {
            let subject = format!("{}.{column}: {}", table.short, printed(written));
            let mut words = SqlWords(written);
            let name = constraint_name(&mut words);
            if words.at("generated always as (|as") {
                // A computed column stays empty.
                self.note(SqlNote::NotSimulated, &subject);
                options.retain(|option: &String| !option.eq_ignore_ascii_case("not null"));
                break;
            }
            // MySQL moves the column, and an insert of SQL Server skips it.
            if words.at("after|first|identity") {
                self.unordered.push(table.short.clone());
            }
            self.note_key_options(table, written);
            let option = dialect::column_option(words);
            if option.is_empty() {
                continue;
            }
            if !is_definition(&format!("int {option}")) {
                match words.0[0].text.to_lowercase().as_str() {
                    "default" => self.note(SqlNote::Default, &format!("{}.{column} {option}", table.short)),
                    "check" | "references" => self.note_part(table, SqlNote::Constraint, words.0),
                    _ => self.note(SqlNote::NotSimulated, &subject),
                }
            } else if words.at("primary|unique|check|references") {
                options.push(format!("{name}{option}"));
            } else {
                options.push(option);
            }
        }
        options
    }

    fn add_constraint(&mut self, table: &TableName, mut words: SqlWords<'_>) -> Applied {
        let mut name = constraint_name(&mut words);
        let kind = words.one_of("default|check|primary key|unique key|unique index|unique|foreign key");
        let constraint = match kind.map_err(|_| SqlNote::Constraint)? {
            "default" => {
                // SQL Server: `default 0 for done`.
                let value = dialect::value(words.until("for"));
                require(words.eat("for"), SqlNote::UnknownName)?;
                let column = identifier(&words.name()?);
                return self.alter(table, &format!("alter {column} set default {value}"), SqlNote::Default);
            }
            "check" => format!("check ({})", printed(words.group().ok_or(SqlNote::Constraint)?)),
            kind => {
                self.note_key_options(table, words.0);
                words.eat("clustered|nonclustered|nulls not distinct");
                // MySQL names a key in its middle.
                if let Ok(own) = words.name() {
                    name = format!("constraint {} ", identifier(&own));
                }
                let columns = key_columns(&mut words)?;
                match kind {
                    "primary key" => format!("primary key ({columns})"),
                    "foreign key" => format!("foreign key ({columns}) {}", dialect::reference(words)),
                    _ => format!("unique ({columns})"),
                }
            }
        };
        self.alter(table, &format!("add {name}{constraint}"), SqlNote::Constraint)
    }

    /// Notes the options of a key that change a result, and that the translation drops.
    pub fn note_key_options(&mut self, table: &TableName, key: &[SqlWord]) {
        let mut rest = SqlWords(key);
        while !rest.0.is_empty() {
            let before = rest.0;
            let is_deferred_key = !SqlWords(key).has("references") && rest.eat("initially deferred");
            if is_deferred_key || rest.eat("nulls not distinct|match full") {
                self.note_part(table, SqlNote::NotSimulated, &before[..before.len() - rest.0.len()]);
            } else if rest.eat("ignore_dup_key = on|ignore_dup_key )|on conflict ignore") {
                // SQL Server and SQLite can drop a second row without an error.
                self.note_part(table, SqlNote::IgnoredDuplicates, key);
            } else {
                rest.take(1);
            }
        }
    }

    /// One change of `alter table`, but not `add`.
    pub fn change(&mut self, table: &TableName, mut words: SqlWords<'_>) -> Applied {
        let whole = words.0;
        // `drop key` alone drops a column of this name.
        let has_name = whole.len() > 2;
        let change = if words.eat("drop primary key") {
            let own = self.schema.table_named(&table.full).ok_or(SqlNote::UnknownName)?;
            let key = own.uniques.iter().find(|key| key.primary).ok_or(SqlNote::UnknownName)?;
            format!("drop constraint {}", identifier(&key.name_in(&own.name.text)))
        } else if has_name && words.eat("drop foreign key|drop index|drop key|drop check") {
            format!("drop constraint {}", printed(words.0))
        } else if words.eat("rename index|rename key") {
            format!("rename constraint {}", printed(words.0))
        } else if let Ok(verb) = words.one_of("modify column|modify|change column|change") {
            return self.replace_column(table, verb.starts_with("change"), words);
        } else if words.eat("alter column|alter") {
            return self.alter_column(table, words);
        } else if words.at(WITHOUT_EFFECT) {
            return Ok(());
        } else {
            printed(whole)
        };
        self.alter(table, &change, SqlNote::NotSimulated)
    }

    fn alter_column(&mut self, table: &TableName, mut words: SqlWords<'_>) -> Applied {
        let name = words.name()?;
        let column = identifier(&name);
        if words.eat("set default") {
            let value = dialect::value(words.0);
            self.alter(table, &format!("alter {column} set default {value}"), SqlNote::Default)
                .inspect_err(|_| self.drop_default(table, &column))
        } else if words.eat("set data type|type") {
            let change = format!("alter {column} type {}", self.column_type(table, &name, &mut words));
            let Some(using) = words.after("using") else {
                return self.alter(table, &change, SqlNote::NotSimulated);
            };
            let converted = self.alter(
                table,
                &format!("{change} using {}", printed(using)),
                SqlNote::NotSimulated,
            );
            // The type changes also if the rows cannot be converted.
            converted.or_else(|reason| self.alter(table, &change, reason).and(Err(reason)))
        } else if words.at("set|drop|reset|add|restart") {
            self.alter(
                table,
                &format!("alter {column} {}", printed(words.0)),
                SqlNote::NotSimulated,
            )
        } else {
            // SQL Server: `alter column total bigint not null`.
            self.define_again(table, &name, words)
        }
    }

    fn drop_default(&mut self, table: &TableName, column: &str) {
        // The caller has a note for a column that is missing.
        self.alter(table, &format!("alter {column} drop default"), SqlNote::Default)
            .ok();
    }

    /// MySQL replaces the whole definition.
    fn replace_column(&mut self, table: &TableName, has_new_name: bool, mut words: SqlWords<'_>) -> Applied {
        let old = words.name()?;
        let name = if has_new_name { words.name()? } else { old.clone() };
        let (old, column) = (identifier(&old), identifier(&name));
        let change =
            format!("rename column {old} to {column}, alter {column} drop default, alter {column} drop not null");
        self.alter(table, &change, SqlNote::NotSimulated)?;
        self.define_again(table, &name, words)
    }

    /// Gives a column a type and options.
    fn define_again(&mut self, table: &TableName, name: &str, mut words: SqlWords<'_>) -> Applied {
        let column = identifier(name);
        let mut changes = vec![format!(
            "alter {column} type {}",
            self.column_type(table, name, &mut words)
        )];
        for option in self.column_options(table, name, words) {
            let first = option.split([' ', '(']).next().unwrap_or_default().to_lowercase();
            changes.push(match first.as_str() {
                "null" => format!("alter {column} drop not null"),
                "not" | "default" => format!("alter {column} set {option}"),
                "generated" => format!("alter {column} add {option}"),
                "primary" | "unique" => format!("add {option} ({column})"),
                "references" => format!("add foreign key ({column}) {option}"),
                _ => format!("add {option}"),
            });
        }
        self.alter(table, &changes.join(", "), SqlNote::NotSimulated)
    }
}

/// True if the reader accepts these words behind the name of a column.
fn is_definition(words: &str) -> bool {
    Schema::can_read(&format!("create table t (c {words})"))
}

/// Consumes `constraint NAME`, and returns it with a space behind it.
fn constraint_name(words: &mut SqlWords<'_>) -> String {
    let has_name = words.eat("constraint") && !words.at("primary key|unique|foreign key|check (");
    let name = has_name.then(|| words.name().ok()).flatten();
    name.map_or_else(String::new, |name| format!("constraint {} ", identifier(&name)))
}
