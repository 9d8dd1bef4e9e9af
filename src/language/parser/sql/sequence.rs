//! The options of a sequence: in `create sequence`, `alter sequence` and an identity column.

use crate::base::value::Value;
use crate::language::ast::{Expression, ExpressionKind, Numbering};
use crate::language::cursor::{Cursor, Parsed};
use crate::language::diagnostics::{Diagnostic, Mistake, Problem};
use crate::language::parser::expression::type_name;
use crate::language::parser::sql_names::qualified;

/// A run never draws so many values that a larger `maxvalue` would stop it.
const REACHABLE_MAX: i64 = i16::MAX as i64;

#[derive(Default)]
pub struct SequenceOptions {
    /// `sequence name`, in lower case.
    pub name: Option<String>,
    start: Option<i64>,
    step: Option<i64>,
    smallest: Option<i64>,
    largest: Option<i64>,
    /// `restart`, with its value.
    restart: Option<Option<i64>>,
}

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
            cursor.int()?;
        } else if cursor.sql_words("as") {
            type_name(cursor)?;
        } else {
            let without_effect = ["no minvalue", "no maxvalue", "no cycle", "cycle"];
            return Ok(without_effect.iter().any(|words| cursor.sql_words(words)));
        }
        Ok(true)
    }

    /// A new sequence with these options.
    pub fn numbering(&self) -> Numbering {
        let step = self.step.unwrap_or(1);
        let end = if step < 0 { self.largest } else { self.smallest };
        let start = self.start.or(end).unwrap_or(step.signum());
        Numbering {
            start,
            last: None,
            first: start,
            step,
        }
    }

    pub fn changes_values(&self) -> bool {
        self.step.is_some() || self.restart.is_some()
    }

    pub fn change(&self, numbering: &mut Numbering) {
        numbering.start = self.start.unwrap_or(numbering.start);
        numbering.step = self.step.unwrap_or(numbering.step);
        if let Some(first) = self.restart {
            (numbering.first, numbering.last) = (first.unwrap_or(numbering.start), None);
        }
    }
}

/// The sequence of `nextval('public.ids'::regclass)`, in lower case.
pub fn named_by(argument: &Expression) -> Option<String> {
    match &*argument.node {
        ExpressionKind::Literal(Value::Text(name)) => Some(name.rsplit('.').next()?.replace('"', "").to_lowercase()),
        ExpressionKind::Cast(inner, _) => named_by(inner),
        _ => None,
    }
}
