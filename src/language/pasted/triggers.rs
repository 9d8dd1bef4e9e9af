//! Reads a trigger and its PL/pgSQL function, as far as it takes to tell that they only notify or set columns of the new row.

use super::usage::CHANGES;
use super::words::{calls, has, has_pair, is_at, name, name_at, names_within};
use crate::language::compile::is_function;
use crate::language::diagnostics::Problem;
use crate::language::lexer::{Token, TokenKind};
use crate::language::lines::{ObjectKind, ScriptObject};
use std::collections::BTreeSet;

/// Words of the statements that change rows, run other code, or wait.
pub(super) const WRITING: &str =
    "insert update delete merge truncate call execute lock share copy refresh nextval setval";

/// Words of the statements that can raise an error, or change the schema.
const UNSAFE: &str = "exception assert strict create alter drop commit rollback";

/// Functions that Crashpoint lacks and that have no effect, and keywords that a parenthesis can follow.
const WITHOUT_EFFECT: [&str; 39] = [
    "and",
    "any",
    "array",
    "array_to_string",
    "btrim",
    "cast",
    "concat_ws",
    "current_schema",
    "current_setting",
    "date_trunc",
    "else",
    "elsif",
    "exists",
    "extract",
    "format",
    "from",
    "if",
    "in",
    "json_build_array",
    "jsonb_build_array",
    "left",
    "not",
    "numeric",
    "octet_length",
    "or",
    "row",
    "row_to_json",
    "select",
    "setweight",
    "statement_timestamp",
    "then",
    "timezone",
    "to_json",
    "to_jsonb",
    "to_tsvector",
    "trim",
    "varchar",
    "when",
    "where",
];

/// Trigger functions of PostgreSQL that set the column which their first argument names.
const SETTING_COLUMN: [&str; 3] = [
    "moddatetime",
    "tsvector_update_trigger",
    "tsvector_update_trigger_column",
];

/// `create trigger`, or the head of a rule.
pub(super) struct Trigger<'a, 't> {
    pub table: String,
    /// Those of [`CHANGES`] that fire it.
    pub changes: BTreeSet<&'static str>,
    /// It runs before each row, so that its result decides what is written.
    pub decides_row: bool,
    pub function: Option<String>,
    /// From the name of the function on.
    call: &'a [Token<'t>],
}

impl<'a, 't> Trigger<'a, 't> {
    /// `before_table` is the word in front of the table.
    pub fn read(tokens: &'a [Token<'t>], before_table: &str) -> Option<Trigger<'a, 't>> {
        let on = tokens.iter().position(|token| token.is_word(before_table))?;
        let execute = tokens.iter().position(|token| token.is_word("execute"));
        let call = execute.and_then(|at| tokens.get(at + 2..)).unwrap_or_default();
        Some(Trigger {
            table: name_at(tokens, on + 1)?,
            changes: CHANGES
                .into_iter()
                .filter(|change| has(&tokens[..on], change))
                .collect(),
            decides_row: has(&tokens[..on], "before") && has_pair(tokens, "each for", "row"),
            function: name_at(call, 0),
            call,
        })
    }

    /// The column that it sets with a function of PostgreSQL.
    pub fn column_of_builtin(&self) -> Option<String> {
        self.function
            .as_deref()
            .filter(|function| SETTING_COLUMN.contains(function))?;
        let open = self.call.iter().position(|token| token.is_symbol("("))?;
        names_within(self.call.get(open + 1)?).into_iter().next()
    }

    /// The columns that a function sets when these changes fire it. `None` if it can do more than that and notify.
    pub fn columns_set_by(&self, function: &[Token<'_>], changes: &BTreeSet<&str>) -> Option<Vec<String>> {
        let body = &function[function.iter().position(|token| token.text == "$")?..];
        let has_long_text = body
            .iter()
            .any(|token| matches!(token.kind, TokenKind::Wrong(Problem::OpenText(_))));
        let is_readable = has(body, "begin") && !has_long_text;
        if !is_readable || has(body, WRITING) || has(body, UNSAFE) || !calls(body).iter().all(|name| is_harmless(name))
        {
            return None;
        }

        if raises_error(body) {
            return None;
        }

        let mut columns = Vec::new();
        for at in 1..body.len() {
            let begins_statement = is_at(body, at - 1, "; begin then else loop");
            let rest = &body[at + 1..];
            let is_fine = match name(&body[at]).as_deref() {
                Some("return") => !self.decides_row || keeps_row(rest, changes),
                Some("into") => !has(
                    rest.split(|token| token.is_symbol(";") || token.is_word("from"))
                        .next()?,
                    "new",
                ),
                Some("new") if begins_statement && is_at(rest, 0, ".") => {
                    columns.extend(rest.get(1).and_then(name).filter(|_| is_at(rest, 2, ": = [ .")));
                    true
                }
                Some("new") => !begins_statement,
                _ => true,
            };
            if !is_fine {
                return None;
            }
        }
        Some(columns)
    }
}

/// True for a trigger whose texts name the column that it sets.
pub(in crate::language) fn has_column_as_text(object: &ScriptObject<'_>) -> bool {
    object.kind == ObjectKind::Trigger
        && Trigger::read(&object.tokens, "on").is_some_and(|trigger| trigger.column_of_builtin().is_some())
}

/// True for a `raise` that is no mere message.
fn raises_error(body: &[Token<'_>]) -> bool {
    (0..body.len()).any(|at| is_at(body, at, "raise") && !is_at(body, at + 1, "debug log info notice warning"))
}

fn is_harmless(function: &str) -> bool {
    WITHOUT_EFFECT.contains(&function) || is_function(function) && !function.contains("advisory")
}

/// True if this result lets the changes happen. `null` skips a row, and so does `new` in a delete, where it is null.
fn keeps_row(result: &[Token<'_>], changes: &BTreeSet<&str>) -> bool {
    let row = |change: &str| if change == "delete" { "old" } else { "new" };
    is_at(result, 1, ";") && changes.iter().all(|change| is_at(result, 0, row(change)))
}
