//! The order of values that do not sort as they are stored: JSON, `citext`, enums, and texts in a language.

use super::super::types::Type;
use super::{Compiler, Typed, enums, equality, json};
use crate::base::value::Value;
use crate::model::expression::{Collation, Expr, Function, KEY_SEPARATOR};
use crate::model::sql::EnumType;
use std::rc::Rc;

/// An order in which `min` and `max` can be found, because each key tells its value.
pub enum ValueOrder {
    AsStored,
    Enum(Rc<EnumType>),
    Language,
}

impl ValueOrder {
    pub fn key(&self, value: Expr) -> Expr {
        match self {
            ValueOrder::AsStored => value,
            ValueOrder::Enum(kind) => Expr::EnumPosition(Box::new(value), Rc::clone(kind)),
            ValueOrder::Language => Function::CollationKey.call(vec![value]),
        }
    }

    pub fn value(&self, key: Expr) -> Expr {
        match self {
            ValueOrder::AsStored => key,
            ValueOrder::Enum(kind) => enums::label(key, kind),
            ValueOrder::Language => {
                let [separator, part] = [Value::text(KEY_SEPARATOR), Value::Int(3)].map(Expr::Literal);
                Function::SplitPart.call(vec![key, separator, part])
            }
        }
    }
}

impl Compiler<'_> {
    pub fn order_of(&self, kind: &Type) -> ValueOrder {
        if let Some(labels) = kind.enum_order() {
            return ValueOrder::Enum(Rc::clone(labels));
        }
        let collation = match (kind, &self.sql) {
            (Type::Collated(collation), Some(_)) => *collation,
            (Type::Text | Type::UntypedText | Type::CaseFree, Some(sql)) => {
                self.symbols.declared.collation(sql.database)
            }
            _ => Collation::Bytes,
        };
        match collation {
            Collation::Bytes => ValueOrder::AsStored,
            Collation::Language => ValueOrder::Language,
        }
    }

    pub fn sort_key(&self, key: Typed) -> Expr {
        match key.kind {
            Type::Json => json::sort_key(key.expr),
            _ => self.order_of(&key.kind).key(equality::comparable(key)),
        }
    }

    /// The operands of `<` and its relatives.
    pub(super) fn in_common_order(&self, left: &Typed, right: &Typed) -> (Expr, Expr) {
        let operands = [left.expr.clone(), right.expr.clone()];
        if json::are_json(left, right) {
            return operands.map(json::sort_key).into();
        }
        let labels = left.kind.enum_type().or(right.kind.enum_type());
        let order = match (&left.kind, &right.kind) {
            _ if let Some(kind) = labels.or_else(|| enums::common_order([left, right].into_iter())) => {
                ValueOrder::Enum(Rc::clone(kind))
            }
            (own @ (Type::Collated(_) | Type::Uuid), _) | (_, own @ (Type::Collated(_) | Type::Uuid)) => {
                self.order_of(own)
            }
            // A literal beside a value of unknown type may be a number.
            (Type::UntypedText, other) | (other, Type::UntypedText) if !other.is_known() => ValueOrder::AsStored,
            (one, other) if one.is_text() || other.is_text() => self.order_of(&Type::Text),
            _ => ValueOrder::AsStored,
        };
        operands.map(|operand| order.key(operand)).into()
    }
}
