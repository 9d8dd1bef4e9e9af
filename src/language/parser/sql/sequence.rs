//! The options of a sequence: in `create sequence`, `alter sequence` and an identity column.

use crate::base::value::Value;
use crate::language::ast::{Expression, ExpressionKind, SequenceCache, SequenceOptions};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::diagnostics::{Diagnostic, Mistake, Problem};
use crate::language::parser::expression::type_name;
use crate::language::parser::sql_names::qualified;

/// A run never draws so many values that a larger `maxvalue` would stop it.
const REACHABLE_MAX: i64 = i16::MAX as i64;

impl SequenceOptions {
    /// Reads as many options as come next.
    pub fn read(cursor: &mut Cursor<'_>) -> Parsed<SequenceOptions> {
        let mut options = SequenceOptions::default();
        while options.read_one(cursor)? {}
        Ok(options)
    }

    fn read_one(&mut self, cursor: &mut Cursor<'_>) -> Parsed<bool> {
        let place = cursor.span();
        if cursor.sql_words("start with") || cursor.sql_words("start") {
            self.start = Some(cursor.signed()?);
        } else if cursor.sql_words("increment by") || cursor.sql_words("increment") {
            self.step = Some(cursor.signed()?);
        } else if cursor.sql_words("restart") {
            cursor.sql_words("with");
            self.restart = Some(cursor.signed().ok());
        } else if cursor.sql_words("minvalue") {
            self.smallest = Some(cursor.signed()?);
        } else if cursor.sql_words("maxvalue") {
            let largest = *self.largest.insert(cursor.signed()?);
            if largest < REACHABLE_MAX && self.step.is_none_or(i64::is_positive) {
                let mistake = Mistake::NoSqlFor {
                    construct: format!("maxvalue {largest}"),
                    wanted: format!("check (COLUMN <= {largest})"),
                };
                return Err(Box::new(Diagnostic::new(place, Problem::Mistake(mistake))));
            }
        } else if cursor.sql_words("sequence name") {
            self.name = Some(qualified(cursor)?.name.text.to_lowercase());
        } else if cursor.sql_words("cache") {
            let size = cursor.int()?;
            self.cache = Some(SequenceCache { size, place });
        } else if cursor.sql_words("as") {
            type_name(cursor)?;
        } else {
            let without_effect = ["no minvalue", "no maxvalue", "no cycle", "cycle"];
            return Ok(without_effect.iter().any(|words| cursor.sql_words(words)));
        }
        Ok(true)
    }
}

/// The sequence of `nextval('public.ids'::regclass)`, in lower case.
pub fn named_by(argument: &Expression) -> Option<String> {
    match &*argument.node {
        ExpressionKind::Literal(Value::Text(name)) => Some(name_within(name)),
        ExpressionKind::Cast(inner, _) => named_by(inner),
        _ => None,
    }
}

/// The name of the sequence in a text such as `public."Ids"`, in lower case.
pub fn name_within(text: &str) -> String {
    text.rsplit('.').next().unwrap_or(text).replace('"', "").to_lowercase()
}
