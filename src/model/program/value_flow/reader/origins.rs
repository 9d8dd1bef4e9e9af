//! The further rules with which the reader follows a value back to its origins.

use super::super::Holder;
use super::Reader;
use crate::base::value::{Name, Value};
use crate::model::expression::{Expr, Function, Operator};

/// The name of the field that stands for the first one of a row, whatever its own name is.
const FIRST_FIELD: &str = "";

impl Reader<'_> {
    /// Moves the sources of the first field of a statement's rows to [`FIRST_FIELD`], so that they do not pass for the whole row.
    pub(super) fn set_first_field(&mut self, sources: Vec<Holder>) {
        self.copy(sources, self.field(&Name::from(FIRST_FIELD)));
    }

    /// Returns the holders whose values are in that of an expression. `None` where the usual rules hold.
    pub(super) fn origins_of(&mut self, expr: &Expr) -> Option<Vec<Holder>> {
        use Function::{FieldOfEach, JsonObject, JsonPart, JsonText};
        use Operator::{Add, Concatenate, Divide, Equal, Modulo, Multiply, Subtract};
        Some(match (expr, expr.as_call()) {
            (Expr::Literal(Value::Null), _) => Vec::new(),
            (Expr::Literal(value), _) => vec![Holder::Literal(value.clone())],
            (Expr::Field(rows, name), _) => self.fields_in(rows, name),
            (Expr::Only(rows), _) => self.fields_in(rows, &Name::from(FIRST_FIELD)),
            (_, Some((FieldOfEach | JsonPart | JsonText, [rows, Expr::Literal(Value::Text(name))]))) => {
                self.fields_in(rows, name)
            }
            (_, Some((JsonObject, pairs))) => vec![self.object(pairs)],
            (Expr::Record(names, values), _) => vec![self.record(names, values)],
            (Expr::Binary(Equal, left, right), _) => {
                self.equate(left, right);
                self.equate(right, left);
                Vec::new()
            }
            (Expr::Binary(Concatenate, ..) | Expr::Call(Function::Concat, _), _) => vec![self.text(expr)],
            (Expr::Call(Function::Now | Function::Clock | Function::Uuid | Function::Fresh, _), _) => return None,
            (Expr::Binary(Add | Subtract | Multiply | Divide | Modulo, ..) | Expr::Call(..), _) => self.operands(expr),
            _ => return None,
        })
    }

    /// Beside a variable a literal is only decoration: `'evt-' || id` is not written out.
    fn operands(&mut self, expr: &Expr) -> Vec<Holder> {
        let is_literal = |operand: &&Expr| matches!(operand, Expr::Literal(_));
        let mut operands = Vec::new();
        expr.for_each_operand(&mut |operand| operands.push(operand));
        if !operands.iter().all(is_literal) {
            operands.retain(|operand| !is_literal(operand));
        }
        operands.into_iter().flat_map(|operand| self.reads(operand)).collect()
    }

    fn text(&mut self, expr: &Expr) -> Holder {
        let parts = self.operands(expr);
        self.made += 1;
        let text = Holder::Text(self.made);
        self.copy(parts, text.clone());
        text
    }

    fn record(&mut self, names: &[Name], values: &[Expr]) -> Holder {
        let record = self.new_holder();
        for (name, value) in names.iter().zip(values) {
            self.assign(self.field_of(&record, name), value);
        }
        record
    }

    /// With `where id = :order` the program says that the variable holds a value of that column.
    fn equate(&mut self, column: &Expr, value: &Expr) {
        let column = column.written_operand();
        if !matches!(self.unwrapped(column), Expr::Column { .. }) {
            return;
        }
        let Some(column) = self.reads(column).pop() else { return };
        for holder in self.reads(value) {
            match holder {
                Holder::Literal(_) => self.copy(vec![holder], column.clone()),
                _ => self.copy(vec![column.clone()], holder),
            }
        }
    }
}
