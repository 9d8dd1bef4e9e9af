//! Operators, and implicit conversions of types.

use super::super::operators::{self};
use super::super::types::Type;
use super::{Compiler, Typed, arrays, equality, json, numbers, typed};
use crate::base::value::{Name, Value};
use crate::language::ast::{Expression, ExpressionKind, TypeDetail};
use crate::language::diagnostics::{Problem, Span};
use crate::model::expression::{Expr, FloatStep, Function, Operator, SqlType};

/// True for an operand of SQL with at most 32 bits. A variable of the program counts as a `bigint`.
fn is_narrow(operand: &Typed) -> bool {
    let mut has_variable = false;
    operand
        .expr
        .visit(&mut |part| has_variable |= matches!(part, Expr::Parameter(_)));
    *operand.kind.general() == Type::Int && !has_variable
}

/// The parts of `a + b + c + …` that are checked for an overflow by themselves. A cast around each part doubles the nesting.
const CHECKED_PARTS_MAX: u32 = 8;

/// Removes the checks of the later parts of a long chain. Its first parts and its result are checked.
fn within_chain(first: Expr, written: &Expression, operator: Operator) -> Expr {
    match (first, &*written.node) {
        (Expr::Cast(part, SqlType::Int), ExpressionKind::Binary(inner, ..))
            if *inner == operator && written.levels > CHECKED_PARTS_MAX =>
        {
            *part
        }
        (other, _) => other,
    }
}

impl Compiler<'_> {
    /// A condition: a boolean or, outside SQL, a list or a row.
    pub fn condition(&mut self, expression: &Expression) -> Expr {
        let mut condition = self.any(expression);
        self.adapt(&mut condition, &Type::Bool, expression.span);
        let in_sql = self.sql.is_some();
        let is_condition = match &condition.kind {
            Type::Bool | Type::Nothing | Type::Any => true,
            Type::List(_) | Type::Row(_) => !in_sql,
            _ => false,
        };
        if !is_condition {
            let problem = Problem::WrongType {
                wanted: "boolean",
                found: condition.kind.name(),
            };
            self.report(expression.span, problem);
        }
        condition.expr
    }

    pub(super) fn negation(&mut self, operand: &Expression) -> Typed {
        let value = self.any(operand);
        if !matches!(
            value.kind.general(),
            Type::Int | Type::BigInt | Type::Numeric | Type::Interval | Type::Any | Type::Nothing
        ) {
            let problem = Problem::Operator {
                operator: "-",
                left: value.kind.name(),
                right: None,
            };
            return self.report(operand.span, problem);
        }
        typed(Expr::Negate(Box::new(value.expr)), value.kind)
    }

    pub(super) fn binary(&mut self, operator: Operator, left: &Expression, right: &Expression, span: Span) -> Typed {
        if matches!(operator, Operator::And | Operator::Or) {
            let (left, right) = (self.condition(left), self.condition(right));
            return typed(Expr::Binary(operator, Box::new(left), Box::new(right)), Type::Bool);
        }
        let (mut a, mut b) = (self.any(left), self.any(right));
        if operator == Operator::Concatenate
            && self.sql.is_some()
            && let Some(joined) = arrays::concatenation(&a, &b)
        {
            return joined;
        }
        if operator != Operator::Concatenate {
            // Beside an instant, a literal that is added is an interval.
            let beside = |kind: &Type| match kind {
                Type::Time if !operators::is_comparison(operator) => Type::Interval,
                other => other.clone(),
            };
            let (kind_a, kind_b) = (beside(&a.kind), beside(&b.kind));
            self.adapt(&mut a, &kind_b, left.span);
            self.adapt(&mut b, &kind_a, right.span);
        }
        let Some(kind) = operators::result(operator, &a.kind, &b.kind) else {
            let problem = Problem::Operator {
                operator: operator.symbol(),
                left: a.kind.name(),
                right: Some(b.kind.name()),
            };
            return self.report(span, problem);
        };
        if operator == Operator::Concatenate {
            return json::concatenation(a, b);
        }
        if let Some(width) = numbers::common_width([&mut a, &mut b]).filter(|_| kind.is_number()) {
            let marked = numbers::step(FloatStep::To(width), b.expr);
            return typed(
                Expr::Binary(operator, Box::new(a.expr), Box::new(marked)),
                Type::Float(width),
            );
        }
        if matches!(operator, Operator::Equal | Operator::NotEqual) {
            equality::normalise_all(&mut a, std::slice::from_mut(&mut b));
        } else if operators::is_comparison(operator) {
            equality::spell_alike(&mut a, std::slice::from_mut(&mut b));
            equality::ignore_case(&mut a, std::slice::from_mut(&mut b));
            (a.expr, b.expr) = self.in_common_order(&a, &b);
        }
        let grows = matches!(operator, Operator::Add | Operator::Subtract | Operator::Multiply);
        if grows && self.sql.is_some() && is_narrow(&a) && is_narrow(&b) {
            let result = Expr::Binary(
                operator,
                Box::new(within_chain(a.expr, left, operator)),
                Box::new(b.expr),
            );
            return numbers::checked(result, [&a.kind, &b.kind]);
        }
        typed(Expr::Binary(operator, Box::new(a.expr), Box::new(b.expr)), kind)
    }

    /// Converts a quoted literal to the type that its context requires, as PostgreSQL does.
    pub fn adapt(&mut self, value: &mut Typed, wanted: &Type, span: Span) {
        let Expr::Literal(Value::Text(text)) = &value.expr else {
            return;
        };
        if let Some(kind) = wanted.enum_type() {
            if kind.position(text).is_err() {
                let problem = Problem::BadLiteral {
                    text: text.to_string(),
                    wanted: "enum value",
                };
                *value = self.report(span, problem);
            }
            return;
        }
        if !matches!(
            wanted.general(),
            Type::Int | Type::BigInt | Type::Numeric | Type::Bool | Type::Interval | Type::Time
        ) {
            return;
        }
        match operators::read_literal(text, wanted) {
            Some(literal) => *value = typed(Expr::Literal(literal), wanted.clone()),
            None => {
                let problem = Problem::BadLiteral {
                    text: text.to_string(),
                    wanted: wanted.name(),
                };
                *value = self.report(span, problem);
            }
        }
    }

    /// A value assigned to a column. As in PostgreSQL, every scalar converts to text.
    pub fn stored(&mut self, expression: &Expression, column: &Name, kind: SqlType) -> Expr {
        let mut value = self.any(expression);
        let wanted = Type::from(kind);
        self.adapt(&mut value, &wanted, expression.span);
        // The column checks the range itself.
        if let (Expr::Cast(result, SqlType::Int), ExpressionKind::Binary(..), SqlType::Int) =
            (&value.expr, &*expression.node, kind)
        {
            return (**result).clone();
        }
        if value.kind.fits(&wanted) {
            return value.expr;
        }
        let found = value.kind.name();
        if let Some(converted) = Self::assigned(value, kind) {
            return converted;
        }
        let problem = Problem::ColumnType {
            column: column.clone(),
            column_type: wanted.name(),
            found,
        };
        self.report(expression.span, problem).expr
    }

    /// An expression that must have this type, if its type is known.
    pub fn wanted(&mut self, expression: &Expression, wanted: &Type) -> Expr {
        let value = self.any(expression);
        self.fitted(value, wanted, expression.span).expr
    }

    pub fn fitted(&mut self, mut value: Typed, wanted: &Type, span: Span) -> Typed {
        self.adapt(&mut value, wanted, span);
        if value.kind.fits(wanted) {
            return value;
        }
        let problem = Problem::WrongType {
            wanted: wanted.name(),
            found: value.kind.name(),
        };
        self.report(span, problem)
    }

    pub(super) fn in_list(&mut self, item: &Expression, list: &[Expression], span: Span) -> Typed {
        if let ExpressionKind::Tuple(fields) = &*item.node {
            return self.row_in_list(fields, list, span);
        }
        let mut value = self.any(item);
        let mut items: Vec<Typed> = list.iter().map(|item| self.any(item)).collect();
        if let [list] = &items[..]
            && matches!(list.kind, Type::List(_))
        {
            return equality::membership(value, list.clone());
        }
        let known = items
            .iter()
            .fold(value.kind.clone(), |known, item| match known.is_known() {
                true => known,
                false => item.kind.clone(),
            });
        self.adapt(&mut value, &known, item.span);
        for (other, place) in items.iter_mut().zip(list) {
            self.adapt(other, &value.kind.clone(), place.span);
            if operators::result(Operator::Equal, &value.kind, &other.kind).is_none() {
                let problem = Problem::Operator {
                    operator: if matches!(other.kind, Type::List(_)) { "in" } else { "=" },
                    left: value.kind.name(),
                    right: Some(other.kind.name()),
                };
                return self.report(span, problem);
            }
        }
        equality::normalise_all(&mut value, &mut items);
        let items = items.into_iter().map(|item| item.expr).collect();
        typed(Expr::InList(Box::new(value.expr), items), Type::Bool)
    }

    /// `(a, b) in ((1, 2), (3, 4))`.
    fn row_in_list(&mut self, fields: &[Expression], list: &[Expression], span: Span) -> Typed {
        let mut found = Vec::new();
        for item in list {
            let ExpressionKind::Tuple(values) = &*item.node else {
                let (columns, values) = (fields.len(), 1);
                return self.report(item.span, Problem::ValueCount { columns, values });
            };
            found.push(self.rows_compared(Operator::Equal, fields, values, span).expr);
        }
        typed(any_of(found), Type::Bool)
    }

    /// `x in rows`: items of a list, or the first fields of its rows.
    pub(super) fn in_value(&mut self, item: &Expression, list: &Expression) -> Typed {
        let item = self.any(item);
        let place = list.span;
        let list = self.field_of_each(list).unwrap_or_else(|| self.any(list));
        // In SQL an array is a text.
        let is_array = self.sql.is_some() && list.kind.is_text();
        if !is_array && !matches!(list.kind, Type::List(_) | Type::Any | Type::Nothing) {
            let problem = Problem::WrongType {
                wanted: "list",
                found: list.kind.name(),
            };
            return self.report(place, problem);
        }
        equality::membership(item, list)
    }

    pub(super) fn cast(&mut self, operand: &Expression, kind: SqlType, span: Span) -> Typed {
        self.cast_to(operand, kind, kind.into(), span)
    }

    /// `exact` is the type of the result, and `kind` that of its values.
    fn cast_to(&mut self, operand: &Expression, kind: SqlType, exact: Type, span: Span) -> Typed {
        let value = self.any(operand);
        if !operators::can_cast(&value.kind, kind) {
            let problem = Problem::Operator {
                operator: "::",
                left: value.kind.name(),
                right: Some(Type::from(kind).name()),
            };
            return self.report(span, problem);
        }
        typed(Expr::Cast(Box::new(numbers::leaving_float(value, &exact)), kind), exact)
    }

    pub(super) fn detailed_cast(
        &mut self,
        operand: &Expression,
        kind: SqlType,
        detail: TypeDetail,
        span: Span,
    ) -> Typed {
        let exact = Type::of_detail(detail).unwrap_or(kind.into());
        let plain = self.cast_to(operand, kind, exact, span);
        match (detail, self.symbols.declared.form(&plain.expr, detail)) {
            (TypeDetail::SmallInt, _) => typed(Function::SmallInt.call(vec![plain.expr]), plain.kind),
            (TypeDetail::Uuid, Some(uuid)) => typed(uuid, Type::Uuid),
            (_, Some(stored)) => typed(stored, plain.kind),
            (_, None) => plain,
        }
    }
}

/// Joins conditions by `or`, in halves: a long list must not become a deep tree.
fn any_of(mut conditions: Vec<Expr>) -> Expr {
    if conditions.len() < 2 {
        return conditions.pop().unwrap_or(Expr::Literal(Value::Null));
    }
    let later = conditions.split_off(conditions.len().div_ceil(2));
    Expr::Binary(Operator::Or, Box::new(any_of(conditions)), Box::new(any_of(later)))
}
