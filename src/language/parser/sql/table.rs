//! Tables, their types and constraints, and indexes.

use super::foreign_key::references;
use super::select::filter;
use super::semicolon;
use super::sequence::{self, SequenceOptions};
use crate::language::ast::{
    CheckRule, CheckSyntax, ColumnSyntax, EnumSyntax, Expression, ExpressionKind, Ident, IndexSyntax, Numbering,
    TableSyntax, TableUnique, TypeDetail, constraint_name as constraint_name_of,
};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::diagnostics::{COMPUTED_COLUMN, TokenClass};
use crate::language::lexer::{Token, TokenKind};
use crate::language::parser::expression::{TypeName, expression, type_name};
use crate::language::parser::once;
use crate::language::parser::sql_names::{columns, qualified};
use crate::language::parser::unsupported::refused;
use crate::model::expression::SqlType;

/// A `create` statement.
pub enum Created {
    Table(TableSyntax),
    Index(NewIndex),
    Enum(EnumSyntax),
}

/// After `create`.
pub fn create(cursor: &mut Cursor<'_>) -> Parsed<Created> {
    let before = cursor.set_sql(true);
    let created = if cursor.eat("table") {
        Created::Table(created_table(cursor, false)?)
    } else if cursor.sql_words("unlogged table") {
        Created::Table(created_table(cursor, true)?)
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
    } else {
        return Err(cursor.failure());
    };
    semicolon(cursor);
    cursor.set_sql(before);
    Ok(created)
}

fn created_table(cursor: &mut Cursor<'_>, is_unlogged: bool) -> Parsed<TableSyntax> {
    cursor.sql_eat("if not exists");
    let name = qualified(cursor)?.name;
    Ok(TableSyntax {
        is_unlogged,
        ..table(cursor, name)?
    })
}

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

/// Consumes a statement that changes no result, if one comes next.
pub fn skip_statement(cursor: &mut Cursor<'_>) -> bool {
    let before = cursor.set_sql(true);
    let is_word = cursor.peek().is_some_and(|token| token.kind == TokenKind::Word);
    let found = is_word && (declares_partition(cursor) || WITHOUT_EFFECT.iter().any(|words| cursor.sql_words(words)));
    if found {
        cursor.skip_rest();
        cursor.sql_symbol(";");
    }
    cursor.set_sql(before);
    found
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

/// Columns and constraints in parentheses.
pub fn table(cursor: &mut Cursor<'_>, name: Ident) -> Parsed<TableSyntax> {
    let before = cursor.set_sql(true);
    let mut table = TableSyntax::new(name);
    cursor.require_symbol("(")?;
    loop {
        entry(cursor, &mut table)?;
        if !cursor.symbol(",") {
            break;
        }
    }
    cursor.require_symbol(")")?;
    skip_storage_parameters(cursor);
    if cursor.at_word("partition") || cursor.at_word("inherits") {
        let words = cursor.peek().map_or("", |token| token.text).to_ascii_lowercase();
        return Err(refused(cursor, &words));
    }
    cursor.set_sql(before);
    Ok(table)
}

/// Consumes `with (fillfactor = 70)`, which has no effect on results.
fn skip_storage_parameters(cursor: &mut Cursor<'_>) {
    if cursor.sql_eat("with") {
        cursor.skip_parentheses();
    }
}

impl TableSyntax {
    pub(super) fn new(name: Ident) -> TableSyntax {
        TableSyntax {
            name,
            columns: Vec::new(),
            uniques: Vec::new(),
            checks: Vec::new(),
            foreign_keys: Vec::new(),
            is_unlogged: false,
        }
    }
}

/// A constraint or a column.
pub(super) fn entry(cursor: &mut Cursor<'_>, table: &mut TableSyntax) -> Parsed<()> {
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
        check(cursor, table, name, None)?;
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
    let words = words_of_item(cursor);
    let condition = expression(cursor)?;
    cursor.require_symbol(")")?;
    cursor.sql_words("no inherit");
    // PostgreSQL names a check after its column, if it has only one.
    let names = table.columns.iter().map(|column| &column.name);
    let read = Vec::from_iter(names.filter(|name| words.contains(&name.text.to_lowercase())));
    let only = read.first().copied().filter(|_| read.len() == 1);
    let rule = CheckRule::Check(name, column.or(only).cloned());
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

/// Their texts, in lower case and without the quotes of a name.
pub(super) fn words_of_item(cursor: &Cursor<'_>) -> Vec<String> {
    let tokens = tokens_of_item(cursor);
    Vec::from_iter(tokens.iter().map(|token| name_of(token).to_lowercase()))
}

fn name_of<'t>(token: &'t Token<'_>) -> &'t str {
    match &token.kind {
        TokenKind::Quoted(name) => name,
        _ => token.text,
    }
}

fn column(cursor: &mut Cursor<'_>, table: &mut TableSyntax) -> Parsed<()> {
    let name = cursor.name_as(TokenClass::Column)?;
    let mut column = ColumnSyntax::new(name.clone());
    if cursor.eat("serial") || cursor.sql_words("smallserial") {
        column.serial = true;
    } else if cursor.eat("bigserial") {
        (column.kind, column.serial) = (SqlType::BigInt, true);
    } else {
        let kind = type_name(cursor)?;
        if let Some(limit) = kind.limit {
            table.checks.push(limit.check(cursor, &name)?);
        }
        column.set_type(kind);
    }
    column.not_null = column.serial;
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
            skip_storage_parameters(cursor);
        } else if cursor.eat("unique") {
            table.uniques.push(unique(false));
            skip_storage_parameters(cursor);
        } else if cursor.eat("not null") {
            column.not_null = true;
        } else if cursor.eat("default") {
            once("default", &mut default, cursor, expression)?;
        } else if cursor.sql_eat("check") {
            check(cursor, table, constraint, Some(&name))?;
        } else if let Some(options) = identity(cursor)? {
            column.set_identity(&options);
        } else if cursor.at_word("generated") {
            return Err(refused(cursor, COMPUTED_COLUMN));
        } else if cursor.sql_eat("references") {
            references(cursor, table, constraint, vec![name.clone()])?;
        } else if cursor.sql_words("collate") {
            qualified(cursor)?;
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

/// Consumes `generated … as identity`, if it comes next.
pub(super) fn identity(cursor: &mut Cursor<'_>) -> Parsed<Option<SequenceOptions>> {
    if !cursor.sql_eat("generated always as identity") && !cursor.sql_eat("generated by default as identity") {
        return Ok(None);
    }
    if !cursor.sql_symbol("(") {
        return Ok(Some(SequenceOptions::default()));
    }
    let options = SequenceOptions::read(cursor)?;
    cursor.require_symbol(")")?;
    Ok(Some(options))
}

impl ColumnSyntax {
    fn new(name: Ident) -> ColumnSyntax {
        ColumnSyntax {
            detail: TypeDetail::Plain,
            name,
            kind: SqlType::Int,
            enum_type: None,
            serial: false,
            sequence: None,
            numbering: Numbering::FROM_ONE,
            not_null: false,
            default: None,
        }
    }

    pub(super) fn set_type(&mut self, written: TypeName) {
        let is_array = matches!(written.detail, TypeDetail::Array(_));
        self.detail = written.detail;
        self.kind = if is_array { SqlType::Text } else { written.kind };
        self.enum_type = written.enum_type.filter(|_| !is_array);
    }

    pub(super) fn set_identity(&mut self, options: &SequenceOptions) {
        (self.serial, self.not_null) = (true, true);
        (self.sequence, self.numbering) = (options.name.clone(), options.numbering());
    }

    /// A default from a sequence makes a serial column.
    pub(super) fn set_default(&mut self, default: Option<Expression>) {
        let drawn = default.as_ref().and_then(|value| match &*value.node {
            ExpressionKind::Call(name, arguments) if name.text.eq_ignore_ascii_case("nextval") => arguments.first(),
            _ => None,
        });
        (self.serial, self.sequence) = (drawn.is_some(), drawn.and_then(sequence::named_by));
        self.default = default.filter(|_| !self.serial);
    }
}

/// After `create index`. Only a unique index can change a result.
fn index(cursor: &mut Cursor<'_>, is_unique: bool) -> Parsed<NewIndex> {
    cursor.sql_words("concurrently");
    let may_exist = cursor.sql_eat("if not exists");
    let name = match cursor.at_word("on") {
        true => None,
        false => Some(cursor.name()?),
    };
    cursor.require("on")?;
    if cursor
        .peek_second()
        .is_some_and(|name| !name.is_symbol("(") && !name.is_symbol(".") && !name.is_word("using"))
    {
        cursor.sql_words("only");
    }
    let table = qualified(cursor)?;
    if cursor.sql_eat("using") {
        cursor.name()?;
    }
    let (mut unique, columns) = (None, first_names_in_parentheses(cursor));
    if is_unique {
        cursor.require_symbol("(")?;
        unique = Some(TableUnique {
            columns: index_columns(cursor)?,
            primary: false,
            name: name.clone(),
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
    if cursor.sql_words("tablespace") {
        cursor.name()?;
    }
    let filter = filter(cursor)?;
    if let Some(unique) = &mut unique {
        unique.filter = filter;
    }
    Ok(NewIndex {
        usual_name: constraint_name_of(&table.name.text, &columns, "idx"),
        index: IndexSyntax { table, unique, name },
        may_exist,
    })
}

/// The name with which each item in the next parentheses begins.
fn first_names_in_parentheses(cursor: &Cursor<'_>) -> Vec<Ident> {
    let tokens = tokens_of_item(cursor);
    let list = tokens.split(|token| token.is_symbol(")")).next().unwrap_or_default();
    let firsts = list
        .windows(2)
        .filter(|pair| pair[0].is_symbol("(") || pair[0].is_symbol(","));
    Vec::from_iter(firsts.map(|pair| Ident::new(name_of(&pair[1]), pair[1].span)))
}

/// `create index`.
pub struct NewIndex {
    index: IndexSyntax,
    /// The name that PostgreSQL gives it if the text has none.
    usual_name: String,
    may_exist: bool,
}

impl NewIndex {
    pub fn add_to(mut self, indexes: &mut Vec<IndexSyntax>) {
        let is_taken = |name: &str| {
            let mut known = indexes.iter().flat_map(|index| &index.name);
            known.any(|known| known.text.eq_ignore_ascii_case(name))
        };
        match &self.index.name {
            Some(name) if self.may_exist && is_taken(&name.text) => return,
            Some(_) => {}
            None => {
                let numbered = (1..).map(|number| format!("{}{number}", self.usual_name));
                let free = [self.usual_name.clone()]
                    .into_iter()
                    .chain(numbered)
                    .find(|name| !is_taken(name));
                self.index.name = free.map(|name| Ident::new(&name, self.index.table.name.span));
            }
        }
        if let Some(unique) = &mut self.index.unique {
            unique.name.clone_from(&self.index.name);
        }
        indexes.push(self.index);
    }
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
