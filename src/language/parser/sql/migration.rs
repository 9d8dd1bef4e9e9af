//! `alter table`.

use super::table::{addition, collate, column_type, identity, tokens_of_item};
use crate::language::ast::{ColumnChange, Expression, Ident, Identity, ScriptStatement, SequenceOptions, TableChange};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::diagnostics::TokenClass;
use crate::language::parser::expression::written_expression;
use crate::language::parser::sql_names::qualified;
use crate::language::parser::unsupported::refused;

/// Changes of a table that change no result. A trigger has its own error.
const WITHOUT_EFFECT: [&str; 9] = [
    "owner to",
    "replica identity",
    "disable trigger",
    "enable trigger",
    "enable always trigger",
    "enable replica trigger",
    "validate constraint",
    "cluster on",
    "set tablespace",
];

/// After `alter table`. `None` if a change is not simulated.
pub(super) fn alter_table(cursor: &mut Cursor<'_>) -> Parsed<Option<ScriptStatement>> {
    let may_lack = cursor.sql_eat("if exists");
    cursor.sql_words("only");
    let (name, mut changes) = (qualified(cursor)?, Vec::new());
    while !cursor.at_end() && !cursor.at_symbol(";") && (changes.is_empty() || cursor.symbol(",")) {
        let Some(change) = table_change(cursor, &name.name)? else {
            return Ok(None);
        };
        changes.push(change);
    }
    Ok(Some(ScriptStatement::AlterTable {
        name,
        may_lack,
        changes,
    }))
}

fn table_change(cursor: &mut Cursor<'_>, table: &Ident) -> Parsed<Option<TableChange>> {
    let place = cursor.span();
    Ok(Some(if cursor.sql_words("add") {
        cursor.sql_words("column");
        let may_exist = cursor.sql_eat("if not exists");
        let change = addition(cursor, table, may_exist)?;
        // It spares the rows that exist. Here they are checked too.
        cursor.sql_words("not valid");
        change
    } else if cursor.sql_eat("drop constraint") {
        let (may_lack, name) = dropped_name(cursor)?;
        TableChange::DropConstraint { name, may_lack }
    } else if cursor.sql_words("drop column") || cursor.sql_words("drop") {
        let (may_lack, name) = dropped_name(cursor)?;
        TableChange::DropColumn { name, may_lack }
    } else if cursor.sql_words("rename") {
        renaming(cursor)?
    } else if cursor.sql_words("set schema") {
        TableChange::Schema(cursor.name()?)
    } else if cursor.sql_words("set unlogged") {
        TableChange::Unlogged(true)
    } else if cursor.sql_words("set logged") {
        TableChange::Unlogged(false)
    } else if cursor.sql_words("disable trigger all") {
        TableChange::DisabledTriggers(Some(place))
    } else if cursor.sql_words("enable trigger all") {
        TableChange::DisabledTriggers(None)
    } else if skip_storage_parameters(cursor) || WITHOUT_EFFECT.iter().any(|words| cursor.sql_words(words)) {
        cursor.skip_list_item();
        TableChange::WithoutEffect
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

/// A name, and true if `if exists` stands before it.
fn dropped_name(cursor: &mut Cursor<'_>) -> Parsed<(bool, Ident)> {
    let (may_lack, name) = (cursor.sql_eat("if exists"), cursor.name()?);
    skip_drop_behavior(cursor);
    Ok((may_lack, name))
}

/// After `rename`.
fn renaming(cursor: &mut Cursor<'_>) -> Parsed<TableChange> {
    if cursor.sql_eat("to") {
        return cursor.name().map(TableChange::Rename);
    }
    let is_constraint = !cursor.sql_words("column") && cursor.sql_eat("constraint");
    let name = cursor.name()?;
    cursor.require("to")?;
    let to = cursor.name()?;
    Ok(match is_constraint {
        true => TableChange::RenameConstraint { name, to },
        false => TableChange::Column(name, ColumnChange::Rename(to)),
    })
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
    const STORAGE: [&str; 3] = ["set storage", "set statistics", "set compression"];
    Ok(if cursor.eat("set default") {
        Some(ColumnChange::Default(Some(written_expression(cursor)?)))
    } else if cursor.eat("drop default") || cursor.sql_words("drop identity") {
        Some(ColumnChange::Default(None))
    } else if cursor.eat("set not null") {
        Some(ColumnChange::NotNull(true))
    } else if cursor.eat("drop not null") {
        Some(ColumnChange::NotNull(false))
    } else if cursor.sql_words("set generated always") {
        Some(ColumnChange::SetIdentity(Identity::Always))
    } else if cursor.sql_words("set generated by default") {
        Some(ColumnChange::SetIdentity(Identity::ByDefault))
    } else if skip_storage_parameters(cursor) || STORAGE.iter().any(|words| cursor.sql_words(words)) {
        cursor.skip_list_item();
        Some(ColumnChange::WithoutEffect)
    } else if cursor.sql_words("set data type") || cursor.sql_eat("type") {
        Some(new_type(cursor, column)?)
    } else if cursor.at_word("restart") || cursor.peek_second().is_some_and(|word| word.is_word("increment")) {
        cursor.sql_words("set");
        Some(ColumnChange::Sequence(SequenceOptions::read(cursor)?))
    } else if cursor.sql_words("add") {
        identity(cursor)?.map(|(identity, options)| ColumnChange::AddIdentity(identity, options))
    } else {
        None
    })
}

fn new_type(cursor: &mut Cursor<'_>, column: &Ident) -> Parsed<ColumnChange> {
    let (mut to, limit) = column_type(cursor, column)?;
    collate(cursor, &mut to)?;
    let using = cursor.sql_eat("using").then(|| conversion(cursor));
    Ok(ColumnChange::Type { to, limit, using })
}

/// Consumes the expression behind `using`, also if it cannot be read.
fn conversion(cursor: &mut Cursor<'_>) -> Parsed<Expression> {
    let mut inner = Cursor::new(tokens_of_item(cursor));
    inner.set_sql(true);
    cursor.skip_list_item();
    let value = written_expression(&mut inner)?;
    inner.finish().map(|()| value)
}

/// Consumes `cascade` or `restrict`. What depends on the dropped part goes with it: without `cascade`, the script would fail.
pub(super) fn skip_drop_behavior(cursor: &mut Cursor<'_>) {
    if !cursor.sql_words("cascade") {
        cursor.sql_words("restrict");
    }
}
