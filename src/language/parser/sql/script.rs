//! The statements below `database`. `migration` reads the changes of a table, and `schema` applies all of them.

use super::change::insert;
use super::index::index;
use super::migration::{alter_table, skip_drop_behavior};
use super::semicolon;
use super::sequence::name_within;
use super::table::{entries, tokens_of_item};
use crate::base::value::Name;
use crate::language::ast::{
    DEFAULT_SCHEMA, Dropped, EnumChange, EnumSyntax, Neighbour, Qualified, ScriptStatement, SequenceChange,
    SequenceOptions, TableChange,
};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::diagnostics::{Diagnostic, Mistake, Problem};
use crate::language::lexer::TokenKind;
use crate::language::parser::sql_names::qualified;
use crate::language::parser::unsupported::refused;

/// Statements of a migration that change no result.
const WITHOUT_EFFECT: [&str; 11] = [
    "analyze",
    "create database",
    "drop extension",
    "set",
    "drop function",
    "drop trigger",
    "drop type if exists",
    "create schema",
    "create extension",
    "comment on",
    "grant",
];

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

/// The statements of one line that have an effect. Only those without one, and `set search_path`, can be followed by another.
pub fn script_line(cursor: &mut Cursor<'_>) -> Parsed<Vec<ScriptStatement>> {
    cursor.set_sql(true);
    let mut statements = Vec::new();
    loop {
        if let Some(schema) = search_path(cursor) {
            statements.push(ScriptStatement::SearchPath(schema));
        } else if !is_without_effect(cursor) {
            statements.push(statement(cursor)?);
            semicolon(cursor);
            return Ok(statements);
        }
        cursor.skip_rest();
        cursor.sql_symbol(";");
        if cursor.at_end() {
            return Ok(statements);
        }
    }
}

/// Consumes the beginning of `set search_path`, and returns the schema of new tables.
fn search_path(cursor: &mut Cursor<'_>) -> Option<Name> {
    if !cursor.sql_words("set search_path") && !cursor.sql_words("set schema") {
        return None;
    }
    let mut ahead = (0..).map_while(|distance| cursor.peek_at(distance));
    let first = ahead.find_map(|token| match &token.kind {
        TokenKind::Text(name) | TokenKind::Quoted(name) => Some(name.clone()).filter(|name| &**name != "$user"),
        TokenKind::Word if !token.is_word("to") => Some(Name::from(token.text)),
        _ => None,
    });
    let named = first.filter(|name| !name.is_empty() && !name.eq_ignore_ascii_case("default"));
    Some(named.unwrap_or_else(|| DEFAULT_SCHEMA.into()))
}

/// Consumes the beginning of a statement that changes no result, if one comes next.
fn is_without_effect(cursor: &mut Cursor<'_>) -> bool {
    let is_word = cursor.peek().is_some_and(|token| token.kind == TokenKind::Word);
    let drops_columns = cursor.peek_second().is_some_and(|word| word.is_word("type")) && cursor.ahead("cascade");
    is_word
        && !drops_columns
        && (declares_partition(cursor) || WITHOUT_EFFECT.iter().any(|words| cursor.sql_words(words)))
}

/// True for `create table … partition of` and `alter table … attach partition`. The rows stay in the whole table.
fn declares_partition(cursor: &Cursor<'_>) -> bool {
    let head = Vec::from_iter(
        (0..)
            .map_while(|distance| cursor.peek_at(distance))
            .take_while(|token| !token.is_symbol("(")),
    );
    let has = |first, second| {
        head.windows(2)
            .any(|two| two[0].is_word(first) && two[1].is_word(second))
    };
    has("partition", "of") || has("attach", "partition")
}

fn statement(cursor: &mut Cursor<'_>) -> Parsed<ScriptStatement> {
    if cursor.eat("table") {
        let name = cursor.name()?;
        Ok(ScriptStatement::CreateTable {
            changes: entries(cursor, &name, false)?,
            name: Qualified { owner: None, name },
            may_exist: false,
        })
    } else if cursor.at_word("alter") {
        alter(cursor)
    } else if cursor.at_word("drop") {
        drop_statement(cursor)
    } else if cursor.at_word("select") && cursor.ahead("setval") {
        setval(cursor)
    } else if let Some(verb) = ["update", "delete", "truncate", "copy"]
        .into_iter()
        .find(|verb| cursor.at_word(verb))
    {
        let problem = Problem::Mistake(Mistake::RowsInScript(verb));
        Err(Box::new(Diagnostic::new(cursor.span(), problem)))
    } else if cursor.eat("create") {
        create(cursor)
    } else if cursor.eat("insert into") {
        Ok(ScriptStatement::Insert(Box::new(insert(cursor)?)))
    } else {
        Err(cursor.failure())
    }
}

/// After `create`.
fn create(cursor: &mut Cursor<'_>) -> Parsed<ScriptStatement> {
    if cursor.eat("table") {
        create_table(cursor, false)
    } else if cursor.sql_words("unlogged table") {
        create_table(cursor, true)
    } else if cursor.eat("unique index") {
        index(cursor, true).map(ScriptStatement::CreateIndex)
    } else if cursor.eat("index") {
        index(cursor, false).map(ScriptStatement::CreateIndex)
    } else if cursor.sql_words("sequence") {
        let may_exist = cursor.sql_words("if not exists");
        let name = sequence_name(cursor)?;
        let options = sequence_options(cursor)?;
        Ok(ScriptStatement::Sequence(
            name,
            SequenceChange::Create { options, may_exist },
        ))
    } else if cursor.eat("type") {
        create_enum(cursor)
    } else {
        Err(cursor.failure())
    }
}

fn create_table(cursor: &mut Cursor<'_>, is_unlogged: bool) -> Parsed<ScriptStatement> {
    let may_exist = cursor.sql_eat("if not exists");
    let name = qualified(cursor)?;
    let mut changes = entries(cursor, &name.name, true)?;
    changes.push(TableChange::Unlogged(is_unlogged));
    Ok(ScriptStatement::CreateTable {
        name,
        may_exist,
        changes,
    })
}

fn create_enum(cursor: &mut Cursor<'_>) -> Parsed<ScriptStatement> {
    let name = qualified(cursor)?.name;
    cursor.require("as enum")?;
    cursor.require_symbol("(")?;
    let mut labels = vec![cursor.text()?];
    while cursor.symbol(",") {
        labels.push(cursor.text()?);
    }
    cursor.require_symbol(")")?;
    Ok(ScriptStatement::CreateEnum(EnumSyntax { name, labels }))
}

fn alter(cursor: &mut Cursor<'_>) -> Parsed<ScriptStatement> {
    if let Some(setting) = session_setting(&Vec::from_iter(tokens_of_item(cursor).iter().map(|token| token.text))) {
        let problem = Problem::Mistake(Mistake::SessionSetting(setting));
        return Err(Box::new(Diagnostic::new(cursor.span(), problem)));
    }
    let other = refused(cursor, "alter");
    let statement = if cursor.sql_eat("alter table") {
        alter_table(cursor)?
    } else if cursor.sql_words("alter sequence") {
        Some(alter_sequence(cursor)?)
    } else if cursor.sql_words("alter index") {
        rename_index(cursor)?
    } else if cursor.sql_words("alter type") {
        alter_enum(cursor)?
    } else {
        None
    };
    statement.ok_or(other)
}

fn rename_index(cursor: &mut Cursor<'_>) -> Parsed<Option<ScriptStatement>> {
    let (may_lack, name) = (cursor.sql_words("if exists"), qualified(cursor)?);
    let to = cursor.sql_words("rename to").then(|| cursor.name()).transpose()?;
    Ok(to.map(|to| ScriptStatement::RenameIndex { name, may_lack, to }))
}

fn alter_enum(cursor: &mut Cursor<'_>) -> Parsed<Option<ScriptStatement>> {
    let name = qualified(cursor)?.name;
    let change = if cursor.sql_words("rename to") {
        EnumChange::Rename(cursor.name()?)
    } else if cursor.sql_words("add value") {
        cursor.sql_words("if not exists");
        let label = cursor.text()?;
        let neighbour = if cursor.sql_words("before") {
            Some(Neighbour::Before(cursor.text()?))
        } else if cursor.sql_words("after") {
            Some(Neighbour::After(cursor.text()?))
        } else {
            None
        };
        EnumChange::Add { label, neighbour }
    } else {
        return Ok(None);
    };
    Ok(Some(ScriptStatement::AlterEnum(name, change)))
}

fn alter_sequence(cursor: &mut Cursor<'_>) -> Parsed<ScriptStatement> {
    cursor.sql_words("if exists");
    let name = sequence_name(cursor)?;
    let change = match cursor.sql_words("rename to") {
        true => SequenceChange::Rename(sequence_name(cursor)?),
        false => SequenceChange::Options(sequence_options(cursor)?),
    };
    Ok(ScriptStatement::Sequence(name, change))
}

fn sequence_name(cursor: &mut Cursor<'_>) -> Parsed<String> {
    Ok(qualified(cursor)?.name.text.to_lowercase())
}

fn sequence_options(cursor: &mut Cursor<'_>) -> Parsed<SequenceOptions> {
    let options = SequenceOptions::read(cursor)?;
    if cursor.sql_words("owned by") || cursor.sql_words("owner to") || cursor.sql_words("set schema") {
        cursor.skip_rest();
    }
    Ok(options)
}

/// `select setval('ids', 7, true)`, as a dump writes it.
fn setval(cursor: &mut Cursor<'_>) -> Parsed<ScriptStatement> {
    let mistake = Mistake::NoSqlFor {
        construct: "select … setval(…)".to_owned(),
        wanted: "select setval('SEQUENCE', NUMBER)".to_owned(),
    };
    let other = Box::new(Diagnostic::new(cursor.span(), Problem::Mistake(mistake)));
    plain_setval(cursor).ok().flatten().ok_or(other)
}

fn plain_setval(cursor: &mut Cursor<'_>) -> Parsed<Option<ScriptStatement>> {
    cursor.require("select")?;
    if !qualified(cursor)?.name.is("setval") {
        return Ok(None);
    }
    cursor.require_symbol("(")?;
    let name = name_within(&cursor.text()?);
    cursor.require_symbol(",")?;
    let value = cursor.signed()?;
    let change = if cursor.symbol(",") && !cursor.eat("true") {
        cursor.require("false")?;
        SequenceChange::Options(SequenceOptions {
            restart: Some(Some(value)),
            ..SequenceOptions::default()
        })
    } else {
        SequenceChange::Last(value)
    };
    cursor.require_symbol(")")?;
    Ok(Some(ScriptStatement::Sequence(name, change)))
}

fn drop_statement(cursor: &mut Cursor<'_>) -> Parsed<ScriptStatement> {
    let cascades = cursor.ahead("cascade");
    let object = if cursor.sql_words("drop table") {
        Dropped::Table
    } else if cursor.sql_eat("drop index") {
        cursor.sql_words("concurrently");
        Dropped::Index
    } else if cascades && cursor.sql_words("drop schema") {
        Dropped::Schema
    } else if cascades && cursor.sql_words("drop type") {
        Dropped::Type
    } else {
        return Err(refused(cursor, "drop"));
    };
    let may_lack = cursor.sql_eat("if exists");
    let mut names = vec![qualified(cursor)?];
    while cursor.sql_symbol(",") {
        names.push(qualified(cursor)?);
    }
    skip_drop_behavior(cursor);
    Ok(ScriptStatement::Drop {
        object,
        names,
        may_lack,
    })
}
