//! Names of types, and the limits that some of them set.

use super::{name, node};
use crate::base::value::Value;
use crate::language::ast::{CheckRule, CheckSyntax, Expression, ExpressionKind, Ident, TypeDetail};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::diagnostics::nearest;
use crate::language::lexer::TokenKind;
use crate::language::parser::sql_names::qualified;
use crate::model::expression::{Collation, FloatWidth, Operator, SqlType};

/// A type as it is written.
pub struct TypeName {
    pub kind: SqlType,
    pub detail: TypeDetail,
    /// A name that is no type of PostgreSQL.
    pub enum_type: Option<Ident>,
    pub limit: Option<TypeLimit>,
}

/// Limit of a type that its values must keep.
#[derive(Clone, Copy)]
pub enum TypeLimit {
    SmallInt,
    Characters(i64),
}

impl TypeLimit {
    pub fn check(self, cursor: &Cursor<'_>, column: &Ident) -> Parsed<CheckSyntax> {
        let of = |value: Expression, operator, limit| {
            let span = column.span;
            let limit = node(cursor, span, 1, ExpressionKind::Literal(Value::Int(limit)))?;
            let levels = value.levels + 1;
            node(cursor, span, levels, ExpressionKind::Binary(operator, value, limit))
        };
        let limited = column.text.clone();
        let column = name(cursor, vec![column.clone()])?;
        let (condition, message) = match self {
            TypeLimit::SmallInt => {
                let low = of(column.clone(), Operator::GreaterOrEqual, i64::from(i16::MIN))?;
                let high = of(column, Operator::LessOrEqual, i64::from(i16::MAX))?;
                let both = ExpressionKind::Binary(Operator::And, low.clone(), high);
                (node(cursor, low.span, 3, both)?, "smallint out of range".to_owned())
            }
            TypeLimit::Characters(count) => {
                let length = Ident::new("length", column.span);
                let length = node(cursor, column.span, 2, ExpressionKind::Call(length, vec![column]))?;
                let message = format!("value too long for type character varying({count})");
                (of(length, Operator::LessOrEqual, count)?, message)
            }
        };
        let rule = CheckRule::Type(limited, message);
        Ok(CheckSyntax { condition, rule })
    }
}

const TYPES: [(&str, SqlType); 9] = [
    ("int", SqlType::Int),
    ("integer", SqlType::Int),
    ("bigint", SqlType::BigInt),
    ("text", SqlType::Text),
    ("boolean", SqlType::Boolean),
    ("bool", SqlType::Boolean),
    ("timestamptz", SqlType::Timestamptz),
    ("interval", SqlType::Interval),
    ("timestamp with time zone", SqlType::Timestamptz),
];

/// Further names of types. The time zone of every session is UTC, so both kinds of timestamps are the same.
const OTHER_TYPES: [(&str, SqlType); 30] = [
    ("smallint", SqlType::Int),
    ("int2", SqlType::Int),
    ("int4", SqlType::Int),
    ("int8", SqlType::BigInt),
    ("numeric", SqlType::Numeric),
    ("decimal", SqlType::Numeric),
    ("real", SqlType::Numeric),
    ("double precision", SqlType::Numeric),
    ("float", SqlType::Numeric),
    ("float4", SqlType::Numeric),
    ("float8", SqlType::Numeric),
    ("varchar", SqlType::Text),
    ("character varying", SqlType::Text),
    ("character", SqlType::Text),
    ("char", SqlType::Text),
    ("bpchar", SqlType::Text),
    ("citext", SqlType::Text),
    ("name", SqlType::Text),
    ("json", SqlType::Text),
    ("jsonb", SqlType::Text),
    ("uuid", SqlType::Text),
    ("bytea", SqlType::Text),
    ("xml", SqlType::Text),
    ("regclass", SqlType::Text),
    ("inet", SqlType::Text),
    ("hstore", SqlType::Text),
    ("timestamp", SqlType::Timestamptz),
    // Ids of transactions.
    ("xid8", SqlType::BigInt),
    ("xid", SqlType::BigInt),
    ("pg_snapshot", SqlType::Text),
];

/// Types of other databases. Any other unknown name is an enum, whose values are texts.
const FOREIGN_TYPES: [&str; 14] = [
    "blob",
    "clob",
    "datetime",
    "datetime2",
    "date",
    "double",
    "longtext",
    "mediumtext",
    "number",
    "nvarchar",
    "string",
    "time",
    "tinyint",
    "varchar2",
];

/// Type of a cast or a column.
pub fn type_name(cursor: &mut Cursor<'_>) -> Parsed<TypeName> {
    let (mut limit, mut enum_type, mut detail) = (None, None, TypeDetail::Plain);
    let kind = if let Some((_, kind)) = TYPES.iter().find(|(words, _)| cursor.eat(words)) {
        cursor.skip_type_parentheses();
        *kind
    } else if let Some((name, kind)) = OTHER_TYPES.iter().find(|(words, _)| cursor.sql_words(words)) {
        match *name {
            "json" | "jsonb" => {
                detail = TypeDetail::Json {
                    is_binary: *name == "jsonb",
                }
            }
            "citext" => detail = TypeDetail::CaseFree,
            "uuid" => detail = TypeDetail::Uuid,
            "numeric" | "decimal" => detail = precision(cursor).unwrap_or(TypeDetail::Plain),
            "smallint" | "int2" => (limit, detail) = (Some(TypeLimit::SmallInt), TypeDetail::SmallInt),
            "real" | "float4" => detail = TypeDetail::Float(FloatWidth::Real),
            "double precision" | "float" | "float8" => {
                let is_short = matches!(precision(cursor), Some(TypeDetail::Decimal { digits: ..=24, .. }));
                detail = TypeDetail::Float(if is_short { FloatWidth::Real } else { FloatWidth::Double });
            }
            "varchar" | "character varying" | "character" | "char" => {
                let characters = cursor.peek_second().map(|token| token.kind.clone());
                if let (true, Some(TokenKind::Int(count))) = (cursor.at_symbol("("), characters) {
                    limit = Some(TypeLimit::Characters(count));
                }
            }
            _ => {}
        }
        cursor.skip_type_parentheses();
        *kind
    } else {
        enum_type = Some(enum_name(cursor)?);
        SqlType::Text
    };
    if kind == SqlType::Timestamptz && !cursor.sql_words("without time zone") {
        cursor.sql_words("with time zone");
    }
    while cursor.sql_symbol("[") {
        detail = TypeDetail::Array(kind);
        cursor.require_symbol("]")?;
    }
    Ok(TypeName {
        kind,
        detail,
        enum_type,
        limit,
    })
}

/// `collate "C"`, if that comes next. `None` also for `"default"`.
pub fn collation(cursor: &mut Cursor<'_>) -> Parsed<Option<Collation>> {
    if !cursor.sql_words("collate") {
        return Ok(None);
    }
    Ok(match &*qualified(cursor)?.name.text.to_ascii_lowercase() {
        "default" => None,
        "c" | "c.utf8" | "c.utf-8" | "posix" | "ucs_basic" | "pg_c_utf8" | "pg_unicode_fast" => Some(Collation::Bytes),
        _ => Some(Collation::Language),
    })
}

/// `(10)`, `(10, 2)` or `(10, -2)`, if that comes next.
fn precision(cursor: &Cursor<'_>) -> Option<TypeDetail> {
    use TokenKind::{Int, Symbol};
    let next = Vec::from_iter((0..5).map_while(|distance| Some(&cursor.peek_at(distance)?.kind)));
    let (digits, places) = match next[..] {
        [Symbol("("), Int(digits), Symbol(")"), ..] => (*digits, 0),
        [Symbol("("), Int(digits), Symbol(","), Int(places), ..] => (*digits, *places),
        [Symbol("("), Int(digits), Symbol(","), Symbol("-"), Int(places)] => (*digits, -places),
        _ => return None,
    };
    Some(TypeDetail::Decimal { digits, places })
}

fn enum_name(cursor: &mut Cursor<'_>) -> Parsed<Ident> {
    let known = || TYPES.iter().chain(&OTHER_TYPES).map(|(name, _)| *name);
    let is_enum = cursor.peek().is_some_and(|token| match token.kind {
        TokenKind::Quoted(_) => true,
        TokenKind::Word => {
            let word = token.text.to_ascii_lowercase();
            !FOREIGN_TYPES.contains(&word.as_str())
                && !crate::language::keywords::is_keyword(&word)
                && nearest(&word, known()).is_none()
        }
        _ => false,
    });
    match is_enum && cursor.in_sql() {
        true => qualified(cursor).map(|name| name.name),
        false => Err(cursor.failure()),
    }
}
