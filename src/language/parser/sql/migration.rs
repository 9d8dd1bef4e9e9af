//! The statements that change declared tables, indexes and sequences. `earlier_rows` keeps the rows that were inserted before.

use super::earlier_rows::{Conversion, is_into};
use super::semicolon;
use super::sequence::SequenceOptions;
use super::table::{entry, identity, tokens_of_item, words_of_item};
use crate::base::value::Name;
use crate::language::ast::{
    CheckRule, CheckSyntax, DatabaseSyntax, Expression, Ident, IndexSyntax, Qualified, TableSyntax,
};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::diagnostics::{Diagnostic, Mistake, NameKind, Problem, TokenClass, nearest};
use crate::language::parser::expression::{TypeName, expression, type_name};
use crate::language::parser::sql_names::qualified;
use crate::language::parser::unsupported::refused;

/// Changes of a table that change no result. A trigger has its own error.
const WITHOUT_EFFECT: [&str; 6] = [
    "owner to",
    "replica identity",
    "disable trigger",
    "enable trigger",
    "enable always trigger",
    "enable replica trigger",
];

pub enum Migration {
    Table(Qualified, Vec<TableChange>),
    /// The name, and true with `if exists`.
    DropIndex(Ident, bool),
    /// With `if exists`.
    DropTables(Vec<Ident>),
    /// With its name in lower case.
    NewSequence(String, SequenceOptions),
    Sequence(String, SequenceOptions),
}

pub enum TableChange {
    /// A column or a constraint, and true with `if not exists`.
    Add(TableSyntax, bool),
    Column(Ident, ColumnChange),
    /// The name, and true with `if exists`.
    DropConstraint(Ident, bool),
    Unlogged(bool),
    WithoutEffect,
}

pub enum ColumnChange {
    Default(Option<Expression>),
    NotNull(bool),
    Identity(SequenceOptions),
    /// `restart`, or `set increment by`.
    Sequence(SequenceOptions),
    WithoutEffect,
    /// With the limit of the new type.
    Type(TypeName, Option<CheckSyntax>, Option<Conversion>),
}

/// Settings that change what the statements of every session do.
const SESSION_SETTINGS: [&str; 8] = [
    "default_transaction_isolation",
    "default_transaction_read_only",
    "idle_in_transaction_session_timeout",
    "lock_timeout",
    "session_replication_role",
    "statement_timeout",
    "synchronous_commit",
    "transaction_timeout",
];

/// The one of these that `alter database`, `alter role` or `alter system` sets.
pub(crate) fn session_setting(words: &[&str]) -> Option<&'static str> {
    let is_set = |setting: &&str| {
        let mut pairs = words.windows(2);
        pairs.any(|pair| pair[0].eq_ignore_ascii_case("set") && pair[1].eq_ignore_ascii_case(setting))
    };
    let alters = words.first()?.eq_ignore_ascii_case("alter");
    let has_sessions = ["database", "role", "user", "system"]
        .iter()
        .any(|object| words.get(1).is_some_and(|word| word.eq_ignore_ascii_case(object)));
    SESSION_SETTINGS
        .into_iter()
        .find(is_set)
        .filter(|_| alters && has_sessions)
}

pub fn is_at_migration(cursor: &Cursor<'_>) -> bool {
    let makes_sequence = cursor.at_word("create") && cursor.peek_second().is_some_and(|word| word.is_word("sequence"));
    makes_sequence || cursor.at_word("alter") || cursor.at_word("drop")
}

pub fn migration(cursor: &mut Cursor<'_>) -> Parsed<Migration> {
    let other = refused(cursor, if cursor.at_word("drop") { "drop" } else { "alter" });
    cursor.set_sql(true);
    if let Some(setting) = session_setting(&Vec::from_iter(tokens_of_item(cursor).iter().map(|token| token.text))) {
        let problem = Problem::Mistake(Mistake::SessionSetting(setting));
        return Err(Box::new(Diagnostic::new(cursor.span(), problem)));
    }
    let migration = if cursor.sql_words("create sequence") {
        cursor.sql_words("if not exists");
        let (name, options) = sequence(cursor)?;
        Migration::NewSequence(name, options)
    } else if cursor.sql_words("alter sequence") {
        cursor.sql_words("if exists");
        let (name, options) = sequence(cursor)?;
        Migration::Sequence(name, options)
    } else if cursor.sql_words("drop table if exists") {
        let mut names = vec![qualified(cursor)?.name];
        while cursor.sql_symbol(",") {
            names.push(qualified(cursor)?.name);
        }
        cursor.skip_rest();
        Migration::DropTables(names)
    } else if cursor.sql_eat("drop index") {
        cursor.sql_words("concurrently");
        let may_lack = cursor.sql_eat("if exists");
        Migration::DropIndex(qualified(cursor)?.name, may_lack)
    } else if cursor.sql_eat("alter table") {
        cursor.sql_eat("if exists");
        cursor.sql_words("only");
        let (table, mut changes) = (qualified(cursor)?, Vec::new());
        if WITHOUT_EFFECT.iter().any(|words| cursor.sql_words(words)) {
            cursor.skip_rest();
        }
        while !cursor.at_end() && !cursor.at_symbol(";") && (changes.is_empty() || cursor.symbol(",")) {
            changes.push(table_change(cursor, &table.name)?.ok_or_else(|| other.clone())?);
        }
        Migration::Table(table, changes)
    } else {
        return Err(other);
    };
    semicolon(cursor);
    Ok(migration)
}

/// The name of a sequence and its options.
fn sequence(cursor: &mut Cursor<'_>) -> Parsed<(String, SequenceOptions)> {
    let name = qualified(cursor)?.name.text.to_lowercase();
    let options = SequenceOptions::read(cursor)?;
    if cursor.sql_words("owned by") || cursor.sql_words("owner to") || cursor.sql_words("set schema") {
        cursor.skip_rest();
    }
    Ok((name, options))
}

fn table_change(cursor: &mut Cursor<'_>, table: &Ident) -> Parsed<Option<TableChange>> {
    Ok(Some(if cursor.sql_words("add") {
        cursor.sql_words("column");
        let (may_exist, mut added) = (cursor.sql_eat("if not exists"), TableSyntax::new(table.clone()));
        entry(cursor, &mut added)?;
        // It spares the rows that exist, and the table has none yet.
        cursor.sql_words("not valid");
        TableChange::Add(added, may_exist)
    } else if cursor.sql_eat("drop constraint") {
        let may_lack = cursor.sql_eat("if exists");
        TableChange::DropConstraint(cursor.name()?, may_lack)
    } else if skip_storage_parameters(cursor) {
        TableChange::WithoutEffect
    } else if cursor.sql_words("set unlogged") {
        TableChange::Unlogged(true)
    } else if cursor.sql_words("set logged") {
        TableChange::Unlogged(false)
    } else if cursor.at_word("alter") {
        let other = refused(cursor, "alter column");
        cursor.eat("alter");
        cursor.sql_words("column");
        let name = cursor.name_as(TokenClass::Column)?;
        let change = column_change(cursor, &name)?.ok_or(other)?;
        TableChange::Column(name, change)
    } else {
        return Ok(None);
    }))
}

/// Consumes `set (fillfactor = 70)` or `reset (fillfactor)`, if that comes next.
fn skip_storage_parameters(cursor: &mut Cursor<'_>) -> bool {
    let has_list = cursor.peek_second().is_some_and(|token| token.is_symbol("("));
    let is_found = has_list && (cursor.sql_words("set") || cursor.sql_words("reset"));
    if is_found {
        cursor.skip_parentheses();
    }
    is_found
}

fn column_change(cursor: &mut Cursor<'_>, column: &Ident) -> Parsed<Option<ColumnChange>> {
    Ok(if cursor.eat("set default") {
        Some(ColumnChange::Default(Some(expression(cursor)?)))
    } else if cursor.eat("drop default") {
        Some(ColumnChange::Default(None))
    } else if cursor.eat("set not null") {
        Some(ColumnChange::NotNull(true))
    } else if cursor.eat("drop not null") {
        Some(ColumnChange::NotNull(false))
    } else if skip_storage_parameters(cursor) {
        Some(ColumnChange::WithoutEffect)
    } else if cursor.sql_words("set storage") || cursor.sql_words("set statistics") {
        cursor.skip_list_item();
        Some(ColumnChange::WithoutEffect)
    } else if cursor.sql_words("set data type") || cursor.sql_eat("type") {
        Some(new_type(cursor, column)?)
    } else if cursor.at_word("restart") || cursor.peek_second().is_some_and(|word| word.is_word("increment")) {
        cursor.sql_words("set");
        Some(ColumnChange::Sequence(SequenceOptions::read(cursor)?))
    } else if cursor.sql_words("add") {
        identity(cursor)?.map(ColumnChange::Identity)
    } else {
        None
    })
}

fn new_type(cursor: &mut Cursor<'_>, column: &Ident) -> Parsed<ColumnChange> {
    let kind = type_name(cursor)?;
    let limit = kind.limit.map(|limit| limit.check(cursor, column)).transpose()?;
    if cursor.sql_words("collate") {
        qualified(cursor)?;
    }
    let using = cursor.sql_eat("using").then(|| conversion(cursor));
    Ok(ColumnChange::Type(kind, limit, using))
}

fn conversion(cursor: &mut Cursor<'_>) -> Conversion {
    let (mut inner, words) = (Cursor::new(tokens_of_item(cursor)), words_of_item(cursor));
    inner.set_sql(true);
    let value = expression(&mut inner).and_then(|value| inner.finish().map(|()| value));
    cursor.skip_list_item();
    Conversion { value, words }
}

impl Migration {
    pub fn apply(self, database: &mut DatabaseSyntax) -> Parsed<()> {
        match self {
            Migration::DropIndex(name, may_lack) => {
                let names = database.indexes.iter().flat_map(|index| &index.name);
                let known = Vec::from_iter(names.map(|own| own.text.clone()));
                database
                    .indexes
                    .retain(|index| !index.name.as_ref().is_some_and(|own| is_named(&own.text, &name)));
                require(&name, may_lack, known)
            }
            Migration::DropTables(names) => names.iter().try_for_each(|name| drop_table(name, database)),
            Migration::NewSequence(name, options) => {
                database.sequences.entry(name).or_insert(options.numbering());
                Ok(())
            }
            Migration::Sequence(name, options) => change_sequence(&name, &options, database),
            Migration::Table(name, changes) => {
                let tables = &database.tables;
                let Some(table) = tables.iter().position(|table| is_named(&table.name.text, &name.name)) else {
                    let known = tables.iter().map(|table| table.name.text.clone());
                    return Err(unknown(NameKind::Table, &name.name, known.collect()));
                };
                changes
                    .into_iter()
                    .try_for_each(|change| change.apply(&name, table, database))
            }
        }
    }
}

/// A table that stands only below the statement is not yet there.
fn drop_table(name: &Ident, database: &mut DatabaseSyntax) -> Parsed<()> {
    let is_it = |table: &TableSyntax| is_named(&table.name.text, name);
    let mut tables = database.tables.iter();
    let Some(position) = tables.position(|table| is_it(table) && table.name.span.line < name.span.line) else {
        return Ok(());
    };
    if !tables.any(is_it) {
        let problem = Problem::Mistake(Mistake::DropsTable(name.text.to_string()));
        return Err(Box::new(Diagnostic::new(name.span, problem)));
    }

    let dropped = database.tables.remove(position);
    database.initial.retain(|insert| !is_into(insert, &dropped));
    database.indexes.retain(|index| !is_named(&index.table.name.text, name));
    for table in &mut database.tables {
        let is_gone = |parent: &Ident| is_named(&parent.text, name) && parent.span.line < name.span.line;
        table.foreign_keys.retain(|key| !is_gone(&key.parent.name));
    }
    Ok(())
}

fn change_sequence(name: &str, options: &SequenceOptions, database: &mut DatabaseSyntax) -> Parsed<()> {
    if options.changes_values() {
        database.draw_numbers(name)?;
    }
    if let Some(numbering) = database.sequences.get_mut(name) {
        options.change(numbering);
    }
    Ok(())
}

impl ColumnChange {
    fn apply(self, (table, column): (usize, usize), database: &mut DatabaseSyntax) -> Parsed<()> {
        match self {
            ColumnChange::Default(default) => {
                database.write_default(table, column)?;
                database.tables[table].columns[column].set_default(default);
            }
            ColumnChange::Identity(options) => {
                database.write_default(table, column)?;
                database.tables[table].columns[column].set_identity(&options);
            }
            ColumnChange::Sequence(options) => {
                let table = &database.tables[table];
                let (name, _) = database.sequence_of(table, &table.columns[column]);
                change_sequence(&name, &options, database)?;
            }
            ColumnChange::NotNull(not_null) => database.tables[table].columns[column].not_null = not_null,
            ColumnChange::WithoutEffect => {}
            ColumnChange::Type(kind, limit, using) => {
                database.convert_rows(table, column, using)?;
                let TableSyntax { columns, checks, .. } = &mut database.tables[table];
                let column = &mut columns[column];
                column.set_type(kind);
                checks.retain(
                    |check| !matches!(&check.rule, CheckRule::Type(limited, _) if is_named(limited, &column.name)),
                );
                checks.extend(limit);
            }
        }
        Ok(())
    }
}

impl TableChange {
    fn apply(self, name: &Qualified, number: usize, database: &mut DatabaseSyntax) -> Parsed<()> {
        let (table, indexes) = (&mut database.tables[number], &mut database.indexes);
        let position = |name: &Ident| table.columns.iter().position(|own| is_named(&own.name.text, name));
        match self {
            TableChange::Add(added, true) if added.columns.iter().any(|new| position(&new.name).is_some()) => {}
            TableChange::Add(added, _) => {
                table.columns.extend(added.columns);
                table.checks.extend(added.checks);
                table.foreign_keys.extend(added.foreign_keys);
                // Keys are checked in the order in which they were made.
                indexes.extend(added.uniques.into_iter().map(|unique| IndexSyntax {
                    table: name.clone(),
                    unique: Some(unique),
                    name: None,
                }));
            }
            TableChange::Column(name, change) => {
                let Some(column) = position(&name) else {
                    let known = table.columns.iter().map(|column| column.name.text.clone());
                    return Err(unknown(NameKind::Column, &name, known.collect()));
                };
                return change.apply((number, column), database);
            }
            TableChange::Unlogged(is_unlogged) => table.is_unlogged = is_unlogged,
            TableChange::WithoutEffect => {}
            TableChange::DropConstraint(name, may_lack) => {
                return require(&name, may_lack, dropped(&name, table, indexes));
            }
        }
        Ok(())
    }
}

/// Drops a constraint. Returns the names of all that the table had.
fn dropped(name: &Ident, table: &mut TableSyntax, indexes: &mut Vec<IndexSyntax>) -> Vec<Name> {
    let mut known = Vec::new();
    let mut stays = |own: &str| {
        known.push(Name::from(own));
        !is_named(own, name)
    };
    let owner = &table.name;
    table.uniques.retain(|unique| stays(&unique.name_in(&owner.text)));
    table.foreign_keys.retain(|key| stays(&key.name));
    table
        .checks
        .retain(|check| check.rule.name_in(&owner.text).is_none_or(|own| stays(&own)));
    indexes.retain(|index| {
        let unique = index
            .unique
            .as_ref()
            .filter(|_| is_named(&index.table.name.text, owner));
        unique.is_none_or(|unique| stays(&unique.name_in(&owner.text)))
    });
    known
}

fn is_named(own: &str, name: &Ident) -> bool {
    own.eq_ignore_ascii_case(&name.text)
}

fn require(name: &Ident, may_lack: bool, known: Vec<Name>) -> Parsed<()> {
    match may_lack || known.iter().any(|own| is_named(own, name)) {
        true => Ok(()),
        false => Err(unknown(NameKind::Constraint, name, known)),
    }
}

fn unknown(thing: NameKind, name: &Ident, known: Vec<Name>) -> Box<Diagnostic> {
    let problem = Problem::Unknown {
        thing,
        name: name.text.clone(),
        near: nearest(&name.text, known.iter().map(|own| &**own)).map(Name::from),
        known,
    };
    Box::new(Diagnostic::new(name.span, problem))
}
