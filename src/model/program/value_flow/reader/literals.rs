//! Follows the values that a program writes out, also through the fields of JSON.

use super::super::Holder;
use super::Reader;
use crate::base::value::Value;
use crate::model::expression::{Expr, Function};

impl Reader<'_> {
    /// `None` for an expression that is read as usual.
    pub(super) fn literal_sources(&mut self, expr: &Expr) -> Option<Vec<Holder>> {
        if let Expr::Literal(value) = expr {
            return Some(vec![Holder::Literal(value.clone())]);
        }
        match expr.as_call()? {
            (Function::JsonPart | Function::JsonText, [_, key]) => Some(vec![self.json_field(key)?]),
            (Function::JsonObject, arguments) => {
                for [key, value] in arguments.as_chunks().0 {
                    self.assign(self.json_field(key)?, value);
                }
                Some(Vec::new())
            }
            _ => None,
        }
    }

    fn json_field(&self, key: &Expr) -> Option<Holder> {
        match self.unwrapped(key) {
            Expr::Literal(Value::Text(name)) => Some(Holder::Field(name.clone())),
            _ => None,
        }
    }
}
