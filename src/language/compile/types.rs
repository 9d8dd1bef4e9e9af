//! Static types of expressions.

use crate::base::value::{Name, Value};
use crate::model::expression::{Collation, FloatWidth, Function, SqlType, TypeDetail};
use crate::model::sql::EnumType;
use std::rc::Rc;

/// Maximum nesting of list and row types; deeper ones are [`Type::Any`].
const DEPTH_MAX: usize = 4;

#[derive(Clone, Debug, PartialEq)]
pub enum Type {
    /// Only null so far: compatible with every type.
    Nothing,
    /// Unknown, or more than one type.
    Any,
    /// 32 bits in SQL, and 64 outside of it.
    Int,
    /// It fits wherever an `Int` does.
    BigInt,
    /// Likewise.
    SmallInt,
    Text,
    Bool,
    Time,
    Interval,
    Receipt,
    /// Result of an asynchronous publish.
    Handle,
    Row(RowShape),
    List(Rc<Type>),
    /// A decimal number of SQL.
    Numeric,
    /// It fits wherever a `Numeric` does.
    Float(FloatWidth),
    /// A text with an order of its own.
    Collated(Collation),
    /// A text that is one of the labels of this type.
    Enum(Rc<EnumType>),
    /// A text that a cast or a function gives the order of this type. Unlike `Enum`, it may be compared with any text.
    Label(Rc<EnumType>),
    /// A text that is `json` or `jsonb`. It fits wherever a text does, so that stored scenarios keep loading.
    Json,
    /// A text that may be JSON: a quoted literal, or the field of a message.
    UntypedText,
    /// A text that is a uuid in its usual spelling, or a placeholder for one.
    Uuid,
    /// A text that is `citext`.
    CaseFree,
    /// A text that is an array with items of this type.
    Array(SqlType),
}

/// The fields of a row.
pub type RowShape = Rc<[(Name, Type)]>;

impl Type {
    pub fn list(items: Type) -> Type {
        Type::List(Rc::new(items))
    }

    /// `None` if the detail changes no operator.
    pub fn of_detail(detail: TypeDetail) -> Option<Type> {
        Some(match detail {
            TypeDetail::Json { .. } => Type::Json,
            TypeDetail::CaseFree => Type::CaseFree,
            TypeDetail::SmallInt => Type::SmallInt,
            TypeDetail::Float(width) => Type::Float(width),
            TypeDetail::Collated(collation) => Type::Collated(collation),
            TypeDetail::Array(items) => Type::Array(items),
            TypeDetail::Plain | TypeDetail::Uuid | TypeDetail::Decimal { .. } => return None,
        })
    }

    /// Name in diagnostics: PostgreSQL's, if it has the type.
    pub fn name(&self) -> &'static str {
        match self {
            Type::Nothing => "null",
            Type::Any => "unknown",
            Type::Int | Type::BigInt | Type::SmallInt => "int",
            Type::Text
            | Type::Enum(_)
            | Type::Label(_)
            | Type::Json
            | Type::UntypedText
            | Type::Uuid
            | Type::CaseFree
            | Type::Collated(_)
            | Type::Array(_) => "text",
            Type::Bool => "boolean",
            Type::Time => "timestamptz",
            Type::Interval => "interval",
            Type::Receipt => "receipt",
            Type::Handle => "publish handle",
            Type::Row(_) => "row",
            Type::List(_) => "list",
            Type::Numeric | Type::Float(_) => "numeric",
        }
    }

    /// The type whose operators and casts it has.
    pub fn general(&self) -> &Type {
        match self {
            Type::SmallInt => &Type::Int,
            Type::Float(_) => &Type::Numeric,
            other => other,
        }
    }

    /// Names of the fields of a row, or of the rows of a list.
    pub fn fields(&self) -> Vec<Name> {
        match self {
            Type::Row(shape) => shape.iter().map(|(name, _)| name.clone()).collect(),
            Type::List(items) => items.fields(),
            _ => Vec::new(),
        }
    }

    /// The type of a value, of the items of a list, or of the first field of its rows.
    pub fn first_value(&self) -> &Type {
        match self {
            Type::List(items) => items.first_value(),
            Type::Row(shape) => shape.first().map_or(&Type::Any, |(_, first)| first.first_value()),
            other => other,
        }
    }

    /// The type of a value, of the items of a list, or of the first field of its rows, as an array has it. Text if it is not known.
    pub fn as_item(&self) -> SqlType {
        match self.first_value().general() {
            Type::Int | Type::BigInt => SqlType::BigInt,
            Type::Numeric => SqlType::Numeric,
            Type::Bool => SqlType::Boolean,
            Type::Time => SqlType::Timestamptz,
            Type::Interval => SqlType::Interval,
            _ => SqlType::Text,
        }
    }

    pub fn is_number(&self) -> bool {
        self.is_whole() || *self.general() == Type::Numeric
    }

    pub fn is_whole(&self) -> bool {
        matches!(self.general(), Type::Int | Type::BigInt)
    }

    /// The type to which SQL converts both: as [`Type::join`], but a whole number beside a decimal one becomes decimal.
    pub fn common(&self, other: &Type) -> Type {
        match self.is_number() && other.is_number() && !self.fits(other) {
            true if self.is_whole() => other.clone(),
            true => self.clone(),
            false => self.join(other),
        }
    }

    pub fn enum_type(&self) -> Option<&Rc<EnumType>> {
        match self {
            Type::Enum(kind) => Some(kind),
            _ => None,
        }
    }

    /// The enum type whose order it has.
    pub fn enum_order(&self) -> Option<&Rc<EnumType>> {
        match self {
            Type::Enum(kind) | Type::Label(kind) => Some(kind),
            _ => None,
        }
    }

    /// The function that gives its equal values one spelling, if they can have several.
    pub fn spelling(&self) -> Option<Function> {
        match self {
            Type::Json => Some(Function::NormalJson),
            Type::CaseFree => Some(Function::Lower),
            _ => None,
        }
    }

    pub fn is_text(&self) -> bool {
        self.name() == Type::Text.name()
    }

    /// True for a received message, and for a type that is not known.
    pub fn is_message(&self) -> bool {
        match self {
            Type::Row(shape) => shape.iter().any(|(_, kind)| *kind == Type::Receipt),
            kind => !kind.is_known(),
        }
    }

    pub fn is_known(&self) -> bool {
        !matches!(self, Type::Nothing | Type::Any)
    }

    /// True if the types are compatible, as far as they are known.
    pub fn fits(&self, other: &Type) -> bool {
        !self.is_known() || !other.is_known() || self.name() == other.name()
    }

    /// Type of a value that has one of the two types.
    pub fn join(&self, other: &Type) -> Type {
        match (self, other) {
            (Type::Nothing, known) | (known, Type::Nothing) => known.clone(),
            (Type::List(a), Type::List(b)) => Type::list(a.join(b)),
            (Type::Row(a), Type::Row(b)) => join_shapes(a, b),
            (a, b) if a == b => a.clone(),
            (Type::SmallInt, Type::Int) | (Type::Int, Type::SmallInt) => Type::Int,
            (a, b) if a.is_whole() && b.is_whole() => Type::BigInt,
            (Type::Float(_), Type::Float(_)) => Type::Float(FloatWidth::Double),
            (float @ Type::Float(_), Type::Numeric) | (Type::Numeric, float @ Type::Float(_)) => float.clone(),
            (own @ Type::Collated(_), Type::UntypedText) | (Type::UntypedText, own @ Type::Collated(_)) => own.clone(),
            (Type::CaseFree, Type::UntypedText) | (Type::UntypedText, Type::CaseFree) => Type::CaseFree,
            (Type::Json, Type::UntypedText) | (Type::UntypedText, Type::Json) => Type::Json,
            (array @ Type::Array(_), Type::Array(_) | Type::UntypedText)
            | (Type::UntypedText, array @ Type::Array(_)) => array.clone(),
            (a, b) if let Some(kind) = a.enum_order().filter(|_| a.enum_order() == b.enum_order()) => {
                Type::Label(Rc::clone(kind))
            }
            (a, b) if a.is_text() && b.is_text() => Type::Text,
            _ => Type::Any,
        }
    }

    /// The type with which a value arrives in a message. A receiver cannot tell a text from JSON.
    pub fn in_message(&self) -> &Type {
        match self {
            Type::Text | Type::Uuid | Type::CaseFree | Type::Collated(_) => &Type::UntypedText,
            other => other,
        }
    }

    /// Limits the nesting, so that the type of a list that is appended to itself is finite.
    pub fn flattened(self) -> Type {
        self.cut(DEPTH_MAX)
    }

    fn cut(self, depth: usize) -> Type {
        match self {
            Type::Row(_) | Type::List(_) if depth == 0 => Type::Any,
            Type::List(items) => Type::list((*items).clone().cut(depth - 1)),
            Type::Row(shape) => {
                let fields = shape
                    .iter()
                    .map(|(name, kind)| (name.clone(), kind.clone().cut(depth - 1)));
                Type::Row(fields.collect())
            }
            other => other,
        }
    }
}

fn join_shapes(a: &RowShape, b: &RowShape) -> Type {
    let same = a.len() == b.len() && a.iter().zip(b.iter()).all(|(a, b)| a.0 == b.0);
    if !same {
        return Type::Any;
    }
    let fields = a.iter().zip(b.iter()).map(|(a, b)| (a.0.clone(), a.1.join(&b.1)));
    Type::Row(fields.collect())
}

impl From<SqlType> for Type {
    fn from(kind: SqlType) -> Type {
        match kind {
            SqlType::Int => Type::Int,
            SqlType::BigInt => Type::BigInt,
            SqlType::Text => Type::Text,
            SqlType::Boolean => Type::Bool,
            SqlType::Timestamptz => Type::Time,
            SqlType::Interval => Type::Interval,
            SqlType::Numeric => Type::Numeric,
        }
    }
}

/// The type of a literal.
pub fn of_value(value: &Value) -> Type {
    match value {
        Value::Null => Type::Nothing,
        Value::Bool(_) => Type::Bool,
        Value::Int(whole) if i32::try_from(*whole).is_err() => Type::BigInt,
        Value::Int(_) => Type::Int,
        Value::Text(_) => Type::UntypedText,
        Value::Time(_) => Type::Time,
        Value::Interval(_) => Type::Interval,
        Value::Receipt { .. } => Type::Receipt,
        Value::Handle(_) => Type::Handle,
        Value::Numeric(_) => Type::Numeric,
        Value::Row(_) | Value::List(_) => Type::Any,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn join_gives_the_common_type() {
        let row = |kind: Type| Type::Row([(Name::from("id"), kind)].into());
        assert_eq!(Type::Nothing.join(&Type::Int), Type::Int);
        assert_eq!(Type::Int.join(&Type::Text), Type::Any);
        assert_eq!(
            Type::list(row(Type::Int)).join(&Type::list(row(Type::Text))),
            Type::list(row(Type::Any))
        );
        assert_eq!(row(Type::Int).join(&Type::list(Type::Int)), Type::Any);
    }

    #[test]
    fn recursive_types_are_finite() {
        let mut list = Type::Int;
        for _ in 0..10 {
            list = Type::list(list).flattened();
        }
        let deeper = Type::list(list.clone()).flattened();
        assert_eq!(deeper, list);
    }
}
