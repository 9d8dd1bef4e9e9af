//! Prepares the operands of `=` and `in` where equal values can have different texts: JSON, uuids and `citext`.

use super::super::types::Type;
use super::json::{self, are_json};
use super::{Typed, typed};
use crate::base::value::Value;
use crate::model::expression::{Expr, Function, normal_uuid};
use crate::model::sql::Select;

/// Prepares a value and those that it is compared with.
pub fn normalise_all(value: &mut Typed, others: &mut [Typed]) {
    if others.iter().any(|other| are_json(value, other)) {
        json::normalise(&mut value.expr);
        others.iter_mut().for_each(|other| json::normalise(&mut other.expr));
    } else {
        spell_alike(value, others);
        ignore_case(value, others);
    }
}

/// A value in one spelling for all that are equal to it.
pub fn comparable(value: Typed) -> Expr {
    match value.kind.spelling() {
        Some(function) => function.call(vec![value.expr]),
        None => value.expr,
    }
}

/// Makes all operands lower case if one is `citext`. As in PostgreSQL, a column or a cast of the type `text` keeps them from that.
pub fn ignore_case(value: &mut Typed, others: &mut [Typed]) {
    let operands = || others.iter().chain([&*value]);
    let is_plain_text =
        |own: &Typed| own.kind == Type::Text && matches!(own.expr, Expr::Column { .. } | Expr::Cast(..));
    if operands().any(|own| own.kind == Type::CaseFree) && !operands().any(is_plain_text) {
        for operand in others.iter_mut().chain([value]) {
            operand.expr = Function::Lower.call(vec![operand.expr.clone()]);
        }
    }
}

/// Gives all operands the usual spelling of a uuid, if one of them is a uuid.
pub fn spell_alike(value: &mut Typed, others: &mut [Typed]) {
    if value.kind != Type::Uuid && others.iter().all(|other| other.kind != Type::Uuid) {
        return;
    }
    for operand in others.iter_mut().chain([value]) {
        if operand.kind == Type::Uuid {
            continue;
        }
        let normal = match &operand.expr {
            Expr::Literal(Value::Text(text)) if let Some(normal) = normal_uuid(text) => {
                Expr::Literal(Value::text(normal))
            }
            literal @ Expr::Literal(_) => literal.clone(),
            other => Function::NormalUuid.call(vec![other.clone()]),
        };
        *operand = typed(normal, Type::Uuid);
    }
}

/// Prepares a value and a column of a select. `kind` is the type of the column.
pub fn normalise_with_column(value: &mut Typed, select: &mut Select, column: usize, kind: &Type) {
    if let Some(item) = select.items.exprs.get_mut(column) {
        let mut selected = typed(item.clone(), kind.clone());
        normalise_all(value, std::slice::from_mut(&mut selected));
        *item = selected.expr;
    }
}

/// `item in list`, for a list of the program or an array.
pub fn membership(mut item: Typed, mut list: Typed) -> Typed {
    let listed = typed(list.expr.clone(), list.kind.first_value().clone());
    if matches!(list.kind, Type::List(_)) && are_json(&item, &listed) {
        json::normalise(&mut item.expr);
        json::normalise(&mut list.expr);
    } else if item.kind == Type::CaseFree {
        item.expr = Function::Lower.call(vec![item.expr]);
        list.expr = Function::Lower.call(vec![Function::ToArray.call(vec![list.expr])]);
    } else if item.kind == Type::Uuid {
        list.expr = Function::NormalUuids.call(vec![list.expr]);
    } else {
        spell_alike(&mut item, &mut [listed]);
    }
    typed(Expr::InValue(Box::new(item.expr), Box::new(list.expr)), Type::Bool)
}
