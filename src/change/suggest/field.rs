//! The fields that can be part of a key: columns with a number or a text, and such values within JSON.

use super::written::text_value;
use crate::base::value::{Name, Row, Value};
use crate::model::expression::{Expr, Function, Slot, SqlType};
use serde_json::Value as Json;

/// Levels of objects that are looked into.
const JSON_LEVELS: usize = 3;

/// Fields of one row that are compared at most.
const FIELDS_MAX: usize = 64;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Field {
    pub column: Name,
    /// The keys that lead to it in the JSON of the column. Empty for the column itself.
    pub path: Vec<Name>,
    /// The type of a number in JSON, which `->>` gives as a text.
    pub cast: Option<SqlType>,
}

impl Field {
    pub fn of_column(column: &Name) -> Field {
        Field {
            column: column.clone(),
            path: Vec::new(),
            cast: None,
        }
    }

    /// Returns the fields of a row with their values, the columns first.
    pub fn all_of(row: &Row) -> Vec<(Field, Value)> {
        let (mut columns, mut in_json) = (Vec::new(), Vec::new());
        for (column, value) in row.fields() {
            if matches!(value, Value::Int(_) | Value::Text(_)) {
                columns.push((Field::of_column(column), value.clone()));
            }
            if let Value::Text(text) = value
                && let Ok(object @ Json::Object(_)) = serde_json::from_str(text)
            {
                Field::of_column(column).add_values(&object, &mut in_json);
            }
        }
        columns.into_iter().chain(in_json).take(FIELDS_MAX).collect()
    }

    fn add_values(mut self, json: &Json, found: &mut Vec<(Field, Value)>) {
        match json {
            Json::String(text) => found.push((self, Value::text(text))),
            Json::Number(number) => {
                let Some(number) = number.as_i64() else { return };
                self.cast = Some(i32::try_from(number).map_or(SqlType::BigInt, |_| SqlType::Int));
                found.push((self, Value::Int(number)));
            }
            Json::Object(fields) if self.path.len() < JSON_LEVELS => {
                for (key, value) in fields {
                    self.clone().with_key(key).add_values(value, found);
                }
            }
            _ => {}
        }
    }

    fn with_key(mut self, key: &str) -> Field {
        self.path.push(key.into());
        self
    }

    /// Returns the fields of a row that an expression reads, without their casts.
    pub fn read_by(expr: &Expr, row: Slot) -> Vec<Field> {
        if let Some(field) = Field::named_by(expr, row) {
            return vec![field];
        }
        let mut fields = Vec::new();
        expr.for_each_operand(&mut |operand| fields.extend(Field::read_by(operand, row)));
        fields
    }

    fn named_by(expr: &Expr, row: Slot) -> Option<Field> {
        use Function::{JsonPart, JsonText};
        match (expr, expr.as_call()) {
            (Expr::Field(of, column), _) if **of == Expr::Local(row) => Some(Field::of_column(column)),
            (Expr::Cast(value, _), _) => Field::named_by(value, row),
            (_, Some((JsonPart | JsonText, [json, Expr::Literal(Value::Text(key))]))) => {
                Some(Field::named_by(json, row)?.with_key(key))
            }
            _ => None,
        }
    }

    /// True for the same field, whatever its cast is.
    pub fn is(&self, other: &Field) -> bool {
        self.column == other.column && self.path == other.path
    }

    /// `order` for `body->>'order'`.
    pub fn name(&self) -> &Name {
        self.path.last().unwrap_or(&self.column)
    }

    /// Returns its value, given that of its column.
    pub fn within(&self, column: Expr) -> Expr {
        let Some((last, objects)) = self.path.split_last() else {
            return column;
        };
        let part = |json, key: &Name| Function::JsonPart.call(vec![json, text_value(key)]);
        let text = Function::JsonText.call(vec![objects.iter().fold(column, part), text_value(last)]);
        match self.cast {
            Some(kind) => Expr::Cast(Box::new(text), kind),
            None => text,
        }
    }
}
