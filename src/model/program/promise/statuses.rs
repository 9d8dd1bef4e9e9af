//! The promises that are about a status. Results speak of them in words, and additions keep them true.

use super::{CAUSE, EFFECT, OWN, Promise, PromiseKind, RowSet};
use crate::base::value::{Name, Value};
use crate::model::expression::{Expr, Operator, Slot};
use crate::model::program::{Program, Relation};

impl Promise {
    /// The statuses in which rows may end: `no shop.orders where status not in ('billed', 'cancelled')`.
    pub(crate) fn final_statuses(&self, program: &Program) -> Option<Vec<&Name>> {
        let PromiseKind::No(RowSet { relation, filter }) = &self.kind else {
            return None;
        };
        let (_, column) = program.status_column(*relation)?;
        match filter.as_ref()? {
            Expr::Not(condition) => accepted(condition, OWN, column),
            Expr::Binary(Operator::NotEqual, field, status) if is_field(field, OWN, column) => {
                Some(vec![text(status)?])
            }
            _ => None,
        }
    }

    /// The status that a row has exactly where its cause has it: `comparing (effect.status = 'cancelled') = (cause.status = 'cancelled')`.
    pub(crate) fn shared_status(&self, program: &Program) -> Option<&Name> {
        let PromiseKind::Agree {
            effect,
            cause,
            comparing: Some(Expr::Binary(Operator::Equal, left, right)),
            ..
        } = &self.kind
        else {
            return None;
        };
        let of_effect = accepted(left, EFFECT, program.status_column(effect.relation)?.1)?;
        let of_cause = accepted(right, CAUSE, program.status_column(cause.relation)?.1)?;
        (of_effect.len() == 1 && of_effect == of_cause).then(|| of_effect[0])
    }

    /// The table and the status of its only excuse: `unless shop.orders where id = cause.id and status = 'cancelled'`.
    pub(crate) fn excusing_status(&self, program: &Program) -> Option<(Relation, &Name)> {
        let [
            RowSet {
                relation,
                filter: Some(Expr::Binary(Operator::And, left, right)),
            },
        ] = &self.unless[..]
        else {
            return None;
        };
        let (_, column) = program.status_column(*relation)?;
        let statuses = accepted(right, OWN, column).or_else(|| accepted(left, OWN, column))?;
        (statuses.len() == 1).then(|| (*relation, statuses[0]))
    }
}

/// The values of `status = 'paid'`, or of `status in ('paid', 'billed')`.
fn accepted<'e>(condition: &'e Expr, row: Slot, column: &Name) -> Option<Vec<&'e Name>> {
    match condition {
        Expr::Binary(Operator::Equal, field, status) if is_field(field, row, column) => Some(vec![text(status)?]),
        Expr::InList(field, statuses) if is_field(field, row, column) => statuses.iter().map(text).collect(),
        _ => None,
    }
}

fn is_field(expr: &Expr, row: Slot, column: &Name) -> bool {
    matches!(expr, Expr::Field(owner, name) if **owner == Expr::Local(row) && name == column)
}

fn text(expr: &Expr) -> Option<&Name> {
    match expr.written_operand() {
        Expr::Literal(Value::Text(text)) => Some(text),
        _ => None,
    }
}
