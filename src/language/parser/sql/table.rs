//! Tables, their types and constraints, and indexes.

use super::select::filter;
use super::{columns, qualified, refused, semicolon, type_name};
use crate::expression::SqlType;
use crate::language::ast::{
    CheckRule, CheckSyntax, ColumnSyntax, EnumSyntax, ExpressionKind, Ident, IndexSyntax, TableSyntax, TableUnique,
};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::diagnostics::TokenClass;
use crate::language::lexer::TokenKind;
use crate::language::parser::expression::expression;
use crate::language::parser::once;

/// A `create` statement.
pub enum Created {
    Table(TableSyntax),
    Index(IndexSyntax),
    Enum(EnumSyntax),
}

/// Objects that `create` does not make here.
const OTHER_OBJECTS: [&str; 6] = ["database", "function", "procedure", "role", "trigger", "view"];

/// After `create`.
pub fn create(cursor: &mut Cursor<'_>) -> Parsed<Created> {
    let before = cursor.set_sql(true);
    let created = if cursor.eat("table") {
        cursor.sql_eat("if not exists");
        let name = qualified(cursor)?.name;
        Created::Table(table(cursor, name)?)
    } else if cursor.eat("unique index") {
        Created::Index(index(cursor, true)?)
    } else if cursor.eat("index") {
        Created::Index(index(cursor, false)?)
    } else if cursor.eat("type") {
        let name = qualified(cursor)?.name;
        cursor.require("as enum")?;
        cursor.require_symbol("(")?;
        let mut labels = vec![cursor.text()?];
        while cursor.symbol(",") {
            labels.push(cursor.text()?);
        }
        cursor.require_symbol(")")?;
        Created::Enum(EnumSyntax { name, labels })
    } else if let Some(object) = OTHER_OBJECTS.iter().find(|object| cursor.at_word(object)) {
        return Err(refused(cursor, &format!("create {object}")));
    } else {
        return Err(cursor.failure());
    };
    semicolon(cursor);
    cursor.set_sql(before);
    Ok(created)
}

/// Statements of a migration that change no result.
const WITHOUT_EFFECT: [&str; 7] = [
    "alter sequence",
    "create schema",
    "create extension",
    "create sequence",
    "comment on",
    "grant",
    "drop table if exists",
];

/// Consumes a statement that changes no result, if one comes next.
pub fn skip_statement(cursor: &mut Cursor<'_>) -> bool {
    let before = cursor.set_sql(true);
    let is_word = cursor.peek().is_some_and(|token| token.kind == TokenKind::Word);
    let found = is_word && WITHOUT_EFFECT.iter().any(|words| cursor.sql_words(words));
    if found {
        cursor.skip_rest();
    }
    cursor.set_sql(before);
    found
}

/// `alter table only orders add constraint orders_pkey primary key (id)`, as `pg_dump` writes a key.
pub fn added_key(cursor: &mut Cursor<'_>) -> Parsed<Created> {
    let other = refused(cursor, "alter");
    cursor.set_sql(true);
    if !cursor.sql_words("alter table") {
        return Err(other);
    }
    cursor.sql_words("only");
    let table = qualified(cursor)?;
    if cursor.sql_words("owner to") || cursor.sql_words("replica identity") {
        cursor.skip_rest();
        return Ok(Created::Index(IndexSyntax { table, unique: None }));
    }
    if cursor.at_word("alter") {
        return Err(refused(cursor, "alter column"));
    }
    let is_added = cursor.sql_words("add");
    let name = constraint_name(cursor)?;
    let primary = cursor.eat("primary key");
    if !is_added || !primary && !cursor.eat("unique") {
        return Err(other);
    }
    let unique = Some(constraint(cursor, primary, name)?);
    semicolon(cursor);
    Ok(Created::Index(IndexSyntax { table, unique }))
}

/// Columns and constraints in parentheses.
pub fn table(cursor: &mut Cursor<'_>, name: Ident) -> Parsed<TableSyntax> {
    let before = cursor.set_sql(true);
    let mut table = TableSyntax {
        name,
        columns: Vec::new(),
        uniques: Vec::new(),
        checks: Vec::new(),
    };
    cursor.require_symbol("(")?;
    loop {
        if !table_constraint(cursor, &mut table)? {
            column(cursor, &mut table)?;
        }
        if !cursor.symbol(",") {
            break;
        }
    }
    cursor.require_symbol(")")?;
    // Storage parameters have no effect on results.
    if cursor.sql_eat("with") {
        cursor.skip_parentheses();
    }
    if cursor.at_word("partition") || cursor.at_word("inherits") {
        let words = cursor.peek().map_or("", |token| token.text).to_ascii_lowercase();
        return Err(refused(cursor, &words));
    }
    cursor.set_sql(before);
    Ok(table)
}

/// `constraint NAME`.
fn constraint_name(cursor: &mut Cursor<'_>) -> Parsed<Option<Ident>> {
    let is_name =
        |token: &crate::language::lexer::Token<'_>| matches!(token.kind, TokenKind::Word | TokenKind::Quoted(_));
    let names = cursor.at_word("constraint") && cursor.peek_second().is_some_and(is_name);
    match names && cursor.sql_eat("constraint") {
        true => cursor.name().map(Some),
        false => Ok(None),
    }
}

/// A constraint of the table; false if a column comes next.
fn table_constraint(cursor: &mut Cursor<'_>, table: &mut TableSyntax) -> Parsed<bool> {
    let name = constraint_name(cursor)?;
    let checks = cursor.at_word("check") && cursor.peek_second().is_some_and(|token| token.is_symbol("("));
    if cursor.eat("primary key") {
        let unique = constraint(cursor, true, name)?;
        table.uniques.push(unique);
    } else if cursor.eat("unique") {
        let unique = constraint(cursor, false, name)?;
        table.uniques.push(unique);
    } else if checks && cursor.sql_eat("check") {
        check(cursor, table, name, None)?;
    } else if cursor.at_word("foreign") && cursor.peek_second().is_some_and(|token| token.is_word("key")) {
        return Err(refused(cursor, "foreign key"));
    } else if cursor.at_word("exclude") && !cursor.peek_second().is_some_and(|token| token.kind == TokenKind::Word) {
        return Err(refused(cursor, "exclude"));
    } else if name.is_some() {
        return Err(cursor.failure());
    } else {
        return Ok(false);
    }
    Ok(true)
}

fn constraint(cursor: &mut Cursor<'_>, primary: bool, name: Option<Ident>) -> Parsed<TableUnique> {
    cursor.require_symbol("(")?;
    Ok(TableUnique {
        columns: columns(cursor)?,
        primary,
        name,
        filter: None,
    })
}

/// After `check`.
fn check(cursor: &mut Cursor<'_>, table: &mut TableSyntax, name: Option<Ident>, column: Option<&Ident>) -> Parsed<()> {
    cursor.require_symbol("(")?;
    let condition = expression(cursor)?;
    cursor.require_symbol(")")?;
    let rule = CheckRule::Check(name, column.cloned());
    table.checks.push(CheckSyntax { condition, rule });
    Ok(())
}

fn column(cursor: &mut Cursor<'_>, table: &mut TableSyntax) -> Parsed<()> {
    let name = cursor.name_as(TokenClass::Column)?;
    let mut enum_type = None;
    let (kind, mut serial) = if cursor.eat("serial") || cursor.sql_words("smallserial") {
        (SqlType::Int, true)
    } else if cursor.eat("bigserial") {
        (SqlType::BigInt, true)
    } else {
        let kind = type_name(cursor)?;
        if let Some(limit) = kind.limit {
            table.checks.push(limit.check(cursor, &name)?);
        }
        enum_type = kind.enum_type.filter(|_| !kind.is_array);
        (if kind.is_array { SqlType::Text } else { kind.kind }, false)
    };
    let mut not_null = serial;
    let mut default = None;
    loop {
        let constraint = constraint_name(cursor)?;
        let unique = |primary| TableUnique {
            columns: vec![name.clone()],
            primary,
            name: constraint.clone(),
            filter: None,
        };
        if cursor.eat("primary key") {
            table.uniques.push(unique(true));
        } else if cursor.eat("unique") {
            table.uniques.push(unique(false));
        } else if cursor.eat("not null") {
            not_null = true;
        } else if cursor.eat("default") {
            once("default", &mut default, cursor, expression)?;
        } else if cursor.sql_eat("check") {
            check(cursor, table, constraint, Some(&name))?;
        } else if cursor.sql_eat("generated always as identity") || cursor.sql_eat("generated by default as identity") {
            cursor.skip_parentheses();
            (serial, not_null) = (true, true);
        } else if cursor.at_word("generated") {
            return Err(refused(cursor, "generated always as (…) stored"));
        } else if cursor.at_word("references") {
            return Err(refused(cursor, "references"));
        } else if cursor.sql_words("collate") {
            cursor.name()?;
        } else if !cursor.eat("null") {
            break;
        }
    }
    // A default from a sequence makes a serial column.
    if let Some(ExpressionKind::Call(function, _)) = default.as_ref().map(|value| &*value.node)
        && function.text.eq_ignore_ascii_case("nextval")
    {
        serial = true;
    }
    table.columns.push(ColumnSyntax {
        name,
        kind,
        enum_type,
        serial,
        not_null,
        default: default.filter(|_| !serial),
    });
    Ok(())
}

/// After `create index`. Only a unique index can change a result.
fn index(cursor: &mut Cursor<'_>, is_unique: bool) -> Parsed<IndexSyntax> {
    cursor.sql_words("concurrently");
    cursor.sql_eat("if not exists");
    let name = match cursor.at_word("on") {
        true => None,
        false => Some(cursor.name()?),
    };
    cursor.require("on")?;
    let table = qualified(cursor)?;
    if cursor.sql_eat("using") {
        cursor.name()?;
    }
    let mut unique = None;
    if is_unique {
        cursor.require_symbol("(")?;
        unique = Some(TableUnique {
            columns: index_columns(cursor)?,
            primary: false,
            name,
            filter: None,
        });
    } else {
        cursor.skip_parentheses();
    }
    if cursor.sql_words("include") || cursor.sql_eat("with") {
        cursor.skip_parentheses();
    }
    if cursor.sql_words("nulls not distinct") {
        return Err(refused(cursor, "nulls not distinct"));
    }
    let filter = filter(cursor)?;
    if let Some(unique) = &mut unique {
        unique.filter = filter;
    }
    Ok(IndexSyntax { table, unique })
}

fn index_columns(cursor: &mut Cursor<'_>) -> Parsed<Vec<Ident>> {
    let mut columns = Vec::new();
    loop {
        let is_expression = cursor.peek().is_some_and(|token| token.is_symbol("("))
            || cursor.peek_second().is_some_and(|token| token.is_symbol("("));
        if is_expression {
            return Err(refused(cursor, "unique index on an expression"));
        }
        columns.push(cursor.name_as(TokenClass::Column)?);
        if !cursor.eat("desc") {
            cursor.eat("asc");
        }
        if !cursor.sql_eat("nulls first") {
            cursor.sql_eat("nulls last");
        }
        if !cursor.symbol(",") {
            cursor.require_symbol(")")?;
            return Ok(columns);
        }
    }
}
