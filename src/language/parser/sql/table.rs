//! The columns and constraints of a table.

use super::foreign_key::references;
use super::sequence;
use crate::language::ast::{
    CheckRule, CheckSyntax, ColumnSyntax, ColumnType, Copied, Expression, ExpressionKind, Ident, Identity,
    SequenceOptions, TableChange, TableSyntax, TableUnique, TypeDetail,
};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::diagnostics::{COMPUTED_COLUMN, TokenClass};
use crate::language::lexer::{Token, TokenKind, tokens};
use crate::language::parser::expression::{collation, type_name, written_expression};
use crate::language::parser::once;
use crate::language::parser::sql_names::{columns, qualified};
use crate::language::parser::unsupported::refused;
use crate::model::expression::SqlType;

/// The columns and constraints of an outside party, in parentheses.
pub fn table(cursor: &mut Cursor<'_>, name: Ident) -> Parsed<TableSyntax> {
    let before = cursor.set_sql(true);
    let mut table = TableSyntax::new(name);
    cursor.require_symbol("(")?;
    entry(cursor, &mut table)?;
    while cursor.symbol(",") {
        entry(cursor, &mut table)?;
    }
    cursor.require_symbol(")")?;
    cursor.set_sql(before);
    Ok(table)
}

/// The parentheses of a table in a database, as the changes that make it of an empty one.
pub(super) fn entries(cursor: &mut Cursor<'_>, table: &Ident, may_be_empty: bool) -> Parsed<Vec<TableChange>> {
    cursor.require_symbol("(")?;
    let mut changes = Vec::new();
    if !(may_be_empty && cursor.at_symbol(")")) {
        changes.push(addition(cursor, table, false)?);
        while cursor.symbol(",") {
            changes.push(addition(cursor, table, false)?);
        }
    }
    cursor.require_symbol(")")?;
    skip_storage_parameters(cursor);
    if cursor.at_word("partition") || cursor.at_word("inherits") {
        let words = cursor.peek().map_or("", |token| token.text).to_ascii_lowercase();
        return Err(refused(cursor, &words));
    }
    Ok(changes)
}

/// A column, a constraint, or `like`.
pub(super) fn addition(cursor: &mut Cursor<'_>, table: &Ident, may_exist: bool) -> Parsed<TableChange> {
    if cursor.at_word("like") && !names_column(cursor) && cursor.sql_words("like") {
        return Ok(TableChange::Like(qualified(cursor)?, copied(cursor)?));
    }
    let mut added = TableSyntax::new(table.clone());
    entry(cursor, &mut added)?;
    Ok(TableChange::Add { added, may_exist })
}

/// True if a type of PostgreSQL follows the next word.
fn names_column(cursor: &Cursor<'_>) -> bool {
    let mut second = Cursor::new(Vec::from_iter(cursor.peek_second().cloned()));
    second.set_sql(true);
    type_name(&mut second).is_ok_and(|kind| kind.enum_type.is_none())
}

/// The options behind `like TABLE`.
fn copied(cursor: &mut Cursor<'_>) -> Parsed<Copied> {
    let mut copied = Copied::default();
    loop {
        let is_included = cursor.sql_words("including");
        if !is_included && !cursor.sql_words("excluding") {
            return Ok(copied);
        }
        let option = cursor.field()?;
        for (name, part) in [
            ("constraints", &mut copied.checks),
            ("defaults", &mut copied.defaults),
            ("identity", &mut copied.identity),
            ("indexes", &mut copied.keys),
        ] {
            if option.is(name) || option.is("all") {
                *part = is_included;
            }
        }
    }
}

/// Consumes `with (fillfactor = 70)`, which has no effect on results.
fn skip_storage_parameters(cursor: &mut Cursor<'_>) {
    if cursor.sql_eat("with") {
        cursor.skip_parentheses();
    }
}

/// A constraint or a column.
fn entry(cursor: &mut Cursor<'_>, table: &mut TableSyntax) -> Parsed<()> {
    match table_constraint(cursor, table)? {
        true => Ok(()),
        false => column(cursor, table),
    }
}

/// `constraint NAME`.
fn constraint_name(cursor: &mut Cursor<'_>) -> Parsed<Option<Ident>> {
    let is_name = |token: &Token<'_>| matches!(token.kind, TokenKind::Word | TokenKind::Quoted(_));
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
        skip_storage_parameters(cursor);
    } else if cursor.eat("unique") {
        let unique = constraint(cursor, false, name)?;
        table.uniques.push(unique);
        skip_storage_parameters(cursor);
    } else if checks && cursor.sql_eat("check") {
        check(cursor, table, name)?;
    } else if cursor.sql_eat("foreign key") {
        cursor.require_symbol("(")?;
        let own = columns(cursor)?;
        cursor.require("references")?;
        references(cursor, table, name, own)?;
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
    Ok(TableUnique::constraint(columns(cursor)?, primary, name))
}

/// After `check`.
fn check(cursor: &mut Cursor<'_>, table: &mut TableSyntax, name: Option<Ident>) -> Parsed<()> {
    cursor.require_symbol("(")?;
    let condition = written_expression(cursor)?;
    cursor.require_symbol(")")?;
    cursor.sql_words("no inherit");
    let rule = CheckRule::Check(name);
    table.checks.push(CheckSyntax { condition, rule });
    Ok(())
}

/// The tokens up to the next comma, semicolon or closing parenthesis of this level.
pub(super) fn tokens_of_item<'t>(cursor: &Cursor<'t>) -> Vec<Token<'t>> {
    let mut depth = 0;
    let is_inside = |token: &&Token<'_>| {
        depth += i32::from(token.is_symbol("(") || token.is_symbol("["));
        depth -= i32::from(token.is_symbol(")") || token.is_symbol("]"));
        depth > 0 || depth == 0 && !token.is_symbol(",") && !token.is_symbol(";")
    };
    let ahead = (0..).map_while(|distance| cursor.peek_at(distance));
    ahead.take_while(is_inside).cloned().collect()
}

pub(super) fn name_of<'t>(token: &'t Token<'_>) -> &'t str {
    match &token.kind {
        TokenKind::Quoted(name) => name,
        _ => token.text,
    }
}

fn column(cursor: &mut Cursor<'_>, table: &mut TableSyntax) -> Parsed<()> {
    let name = cursor.name_as(TokenClass::Column)?;
    let mut column = match serial_type(cursor) {
        Some(kind) => ColumnSyntax::serial(name.clone(), kind),
        None => {
            let (kind, limit) = column_type(cursor, &name)?;
            table.checks.extend(limit);
            ColumnSyntax::new(name.clone(), kind)
        }
    };
    let mut default = None;
    loop {
        let constraint = constraint_name(cursor)?;
        let unique = |primary| TableUnique::constraint(vec![name.clone()], primary, constraint.clone());
        if cursor.eat("primary key") {
            table.uniques.push(unique(true));
            skip_storage_parameters(cursor);
        } else if cursor.eat("unique") {
            table.uniques.push(unique(false));
            skip_storage_parameters(cursor);
        } else if cursor.eat("not null") {
            column.not_null = true;
        } else if cursor.eat("default") {
            once("default", &mut default, cursor, written_expression)?;
        } else if cursor.sql_eat("check") {
            check(cursor, table, constraint)?;
        } else if let Some((identity, options)) = identity(cursor)? {
            column.set_identity(identity, &options);
        } else if cursor.at_word("generated") {
            return Err(refused(cursor, COMPUTED_COLUMN));
        } else if cursor.sql_eat("references") {
            references(cursor, table, constraint, vec![name.clone()])?;
        } else if cursor.at_word("collate") {
            collate(cursor, &mut column.of_type)?;
        } else if !cursor.eat("null") {
            break;
        }
    }
    if !column.serial {
        column.set_default(default);
    }
    table.columns.push(column);
    Ok(())
}

/// Gives a plain text the collation that may come next.
pub(super) fn collate(cursor: &mut Cursor<'_>, kind: &mut ColumnType) -> Parsed<()> {
    if let (Some(collation), TypeDetail::Plain) = (collation(cursor)?, kind.detail) {
        kind.detail = TypeDetail::Collated(collation);
    }
    Ok(())
}

fn serial_type(cursor: &mut Cursor<'_>) -> Option<ColumnType> {
    let (kind, written) = if cursor.eat("serial") || cursor.sql_words("smallserial") {
        (SqlType::Int, "int")
    } else if cursor.eat("bigserial") {
        (SqlType::BigInt, "bigint")
    } else {
        return None;
    };
    Some(ColumnType {
        kind,
        detail: TypeDetail::Plain,
        enum_type: None,
        written: written.into(),
    })
}

/// The type of a column, and the check of its limit.
pub(super) fn column_type(cursor: &mut Cursor<'_>, column: &Ident) -> Parsed<(ColumnType, Option<CheckSyntax>)> {
    let (name, written) = cursor.with_text(type_name)?;
    let limit = name.limit.map(|limit| limit.check(cursor, column)).transpose()?;
    let is_array = matches!(name.detail, TypeDetail::Array(_));
    let kind = ColumnType {
        kind: if is_array { SqlType::Text } else { name.kind },
        detail: name.detail,
        enum_type: name.enum_type.filter(|_| !is_array),
        written,
    };
    Ok((kind, limit))
}

/// The check of the limit that the type of a column sets.
pub fn limit_of(column: &ColumnSyntax) -> Parsed<Option<CheckSyntax>> {
    let mut cursor = Cursor::new(tokens(&column.of_type.written, column.name.span.line));
    cursor.set_sql(true);
    Ok(column_type(&mut cursor, &column.name)?.1)
}

/// Consumes `generated … as identity`, if it comes next.
pub(super) fn identity(cursor: &mut Cursor<'_>) -> Parsed<Option<(Identity, SequenceOptions)>> {
    let identity = if cursor.sql_eat("generated always as identity") {
        Identity::Always
    } else if cursor.sql_eat("generated by default as identity") {
        Identity::ByDefault
    } else {
        return Ok(None);
    };
    if !cursor.sql_symbol("(") {
        return Ok(Some((identity, SequenceOptions::default())));
    }
    let options = SequenceOptions::read(cursor)?;
    cursor.require_symbol(")")?;
    Ok(Some((identity, options)))
}

impl ColumnSyntax {
    /// A default from a sequence makes a serial column.
    pub fn set_default(&mut self, default: Option<Expression>) {
        let drawn = default.as_ref().and_then(|value| match &*value.node {
            ExpressionKind::Call(name, arguments) if name.is("nextval") => arguments.first(),
            _ => None,
        });
        (self.serial, self.sequence) = (drawn.is_some(), drawn.and_then(sequence::named_by));
        (self.identity, self.new_sequence) = (None, None);
        self.default = default.filter(|_| !self.serial);
    }
}
