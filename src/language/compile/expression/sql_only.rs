//! Expressions that exist in SQL only.

use super::super::operators;
use super::super::signatures::{self, Kind, Signature};
use super::super::types::Type;
use super::order::ValueOrder;
use super::{Compiler, Typed, arrays, json, numbers, typed};
use crate::base::limits;
use crate::base::value::{Name, Value};
use crate::language::ast::{Expression, Ident};
use crate::language::diagnostics::{Mistake, Problem, Span, surely_meant};
use crate::model::expression::{Expr, FloatStep, FloatWidth, Function, Operator, SqlType, regex};
use crate::model::sql::{OrderBy, Window};

impl Compiler<'_> {
    /// A function with a syntax of its own.
    pub(super) fn builtin(&mut self, function: Function, arguments: &[Expression], span: Span) -> Typed {
        let Some(signature) = signatures::signature_of(function) else {
            return self.report(span, Problem::NotInSql(format!("{function:?}"))); // every such function has one
        };
        self.call_by_signature(signature, &Ident::new(signature.name, span), arguments)
    }

    /// A call of a function that only SQL has; `None` for other names.
    pub(super) fn sql_call(&mut self, name: &Ident, arguments: &[Expression]) -> Option<Typed> {
        if self.sql.is_none() && !self.is_default {
            return None;
        }
        match (name.text.to_ascii_lowercase().as_str(), arguments) {
            ("mod", [dividend, divisor]) => return Some(self.binary(Operator::Modulo, dividend, divisor, name.span)),
            ("mod", _) | ("round" | "trunc", [_, _, _, ..]) => {
                return Some(self.argument_count(name, 2, arguments.len()));
            }
            ("round", [number, places]) => return Some(self.with_places(Function::Round, number, places)),
            ("trunc", [number, places]) => return Some(self.with_places(Function::Truncate, number, places)),
            _ => {}
        }
        if let Some(signature) = signatures::sql_function(&name.text) {
            return Some(self.call_by_signature(signature, name, arguments));
        }
        let known = signatures::FUNCTIONS.iter().map(|(known, _)| *known);
        let lower = name.text.to_ascii_lowercase();
        if surely_meant(&lower, known.chain(signatures::sql_function_names())).is_some() {
            return None;
        }
        self.report_missing_functions(arguments);
        Some(self.report(name.span, Problem::NotInSql(format!("{}()", name.text))))
    }

    fn with_places(&mut self, function: Function, number: &Expression, places: &Expression) -> Typed {
        let arguments = vec![
            self.argument(number, Kind::Numeric).expr,
            self.wanted(places, &Type::Int),
        ];
        typed(function.call(arguments), Type::Numeric)
    }

    fn call_by_signature(&mut self, signature: &Signature, name: &Ident, arguments: &[Expression]) -> Typed {
        let wanted = signature.arguments.len();
        if arguments.len() < wanted || (arguments.len() > wanted && !signature.more) {
            return self.argument_count(name, wanted, arguments.len());
        }
        let kinds = signature
            .arguments
            .iter()
            .chain(signature.arguments.last().into_iter().cycle());
        let (mut exprs, result) = match signature.result {
            Kind::Common => self.coalesce(arguments),
            usual => {
                let values = arguments
                    .iter()
                    .zip(kinds)
                    .map(|(argument, kind)| self.argument(argument, *kind));
                let (exprs, types): (Vec<Expr>, Vec<Type>) = values.map(|value| (value.expr, value.kind)).unzip();
                let is_case_free = types.first() == Some(&Type::CaseFree);
                match signature.function {
                    Function::Like if is_case_free => return typed(Function::ILike.call(exprs), Type::Bool),
                    Function::Matches => return self.regex_match(exprs, is_case_free, arguments[1].span),
                    Function::IMatches => return self.regex_match(exprs, true, arguments[1].span),
                    _ => {}
                }
                if usual == Kind::Numeric && types.iter().any(|kind| matches!(kind, Type::Float(_))) {
                    let result = match signature.function {
                        Function::Round => Function::Float(FloatStep::Whole),
                        other => other,
                    };
                    let double = numbers::step(FloatStep::To(FloatWidth::Double), result.call(exprs));
                    return typed(double, Type::Float(FloatWidth::Double));
                }
                (
                    exprs,
                    arrays::result(signature.function, &types).unwrap_or(usual.wanted()),
                )
            }
        };
        if signature.function == Function::NullIf && result == Type::Json {
            exprs.iter_mut().for_each(json::normalise);
        }
        let is_extreme = matches!(signature.function, Function::Least | Function::Greatest);
        let order = if is_extreme {
            self.order_of(&result)
        } else {
            ValueOrder::AsStored
        };
        let keys = exprs.into_iter().map(|expr| order.key(expr));
        typed(order.value(signature.function.call(keys.collect())), result)
    }

    /// The pattern must be written out, so that one that cannot be run is known before the run.
    fn regex_match(&mut self, operands: Vec<Expr>, ignores_case: bool, place: Span) -> Typed {
        let mut pattern = &operands[1];
        while let Expr::Cast(inner, SqlType::Text) = pattern {
            pattern = inner;
        }
        let is_readable = match pattern {
            Expr::Literal(Value::Text(text)) => regex(text, ignores_case).is_some(),
            other => matches!(other, Expr::Literal(Value::Null)),
        };
        if !is_readable {
            return self.report(place, Problem::Mistake(Mistake::UnreadablePattern));
        }
        let function = if ignores_case {
            Function::IMatches
        } else {
            Function::Matches
        };
        typed(function.call(operands), Type::Bool)
    }

    fn argument(&mut self, argument: &Expression, kind: Kind) -> Typed {
        let value = self.any(argument);
        match kind == Kind::Numeric && value.kind.is_number() {
            true => value,
            false => self.fitted(value, &kind.wanted(), argument.span),
        }
    }

    pub(super) fn case(&mut self, branches: &[(Expression, Expression)], otherwise: Option<&Expression>) -> Typed {
        let conditions: Vec<Expr> = branches
            .iter()
            .map(|(condition, _)| self.condition(condition))
            .collect();
        let values: Vec<Expression> = branches
            .iter()
            .map(|(_, value)| value)
            .chain(otherwise)
            .cloned()
            .collect();
        let (mut values, kind) = self.coalesce(&values);
        let otherwise = otherwise.and_then(|_| values.pop()).map(Box::new);
        typed(
            Expr::Case(conditions.into_iter().zip(values).collect(), otherwise),
            kind,
        )
    }

    /// `(a, b) = (c, d)` and the other comparisons of rows, as comparisons of their fields.
    pub(super) fn rows_compared(
        &mut self,
        operator: Operator,
        a: &[Expression],
        b: &[Expression],
        span: Span,
    ) -> Typed {
        if a.len() != b.len() || !operators::is_comparison(operator) {
            let (columns, values) = (a.len(), b.len());
            return self.report(span, Problem::ValueCount { columns, values });
        }
        // Each field nests the comparison one level deeper.
        let levels_max = limits::EXPRESSION_LEVELS;
        if a.len() > levels_max as usize {
            return self.report(span, Problem::ExpressionTooDeep { levels_max });
        }
        let join = |operator, left: Expr, right: Expr| Expr::Binary(operator, Box::new(left), Box::new(right));
        let mut fields = a.iter().zip(b).rev();
        let Some((last_a, last_b)) = fields.next() else {
            return typed(Expr::Literal(Value::Null), Type::Any); // a row has at least two fields
        };
        let mut compared = self.binary(operator, last_a, last_b, span).expr;
        let strict = match operator {
            Operator::LessOrEqual => Operator::Less,
            Operator::GreaterOrEqual => Operator::Greater,
            other => other,
        };
        for (a, b) in fields {
            let field = self.binary(strict, a, b, span).expr;
            compared = match operator {
                Operator::Equal => join(Operator::And, field, compared),
                Operator::NotEqual => join(Operator::Or, field, compared),
                // The first fields that differ decide.
                _ => {
                    let equal = self.binary(Operator::Equal, a, b, span).expr;
                    join(Operator::Or, field, join(Operator::And, equal, compared))
                }
            };
        }
        typed(compared, Type::Bool)
    }

    /// `row_number() over (…)`: a further column of the row.
    pub(in crate::language::compile) fn row_number(
        &mut self,
        partition_by: &[Expression],
        order_by: &[(Expression, bool)],
        span: Span,
    ) -> Typed {
        let level = self.sql.as_ref().and_then(|sql| sql.levels.last().cloned());
        let (Some(level), true) = (level, self.in_items) else {
            return self.report(
                span,
                Problem::NotInSql("row_number() with group by, or outside the items of a select".to_owned()),
            );
        };
        let partition_by = partition_by.iter().map(|key| self.written_key(key)).collect();
        let order_by = order_by.iter().map(|(key, descending)| OrderBy {
            expr: self.written_key(key),
            descending: *descending,
        });
        let window = Window {
            partition_by,
            order_by: order_by.collect(),
        };
        level.uses_ctid.set(true);
        // `order by` compiles the item of its alias once more.
        let known = self.windows.iter().position(|known| *known == window);
        let number = known.unwrap_or_else(|| {
            self.windows.push(window);
            self.windows.len() - 1
        });
        let position = usize::from(level.width) + level.sources.len() + number;
        let column = u16::try_from(position).unwrap_or(u16::MAX);
        typed(Expr::Column { depth: 0, column }, Type::BigInt)
    }

    fn written_key(&mut self, key: &Expression) -> Expr {
        let value = self.any(key);
        self.sort_key(value)
    }

    /// A value assigned to a column of another type that PostgreSQL converts.
    pub(super) fn assigned(value: Typed, kind: SqlType) -> Option<Expr> {
        let converts = matches!(
            (value.kind.general(), kind),
            (
                Type::Int | Type::BigInt | Type::Numeric | Type::Bool | Type::Time | Type::Interval,
                SqlType::Text
            ) | (Type::Numeric, SqlType::Int | SqlType::BigInt)
                | (Type::Int | Type::BigInt, SqlType::Numeric)
        );
        converts.then(|| Expr::Cast(Box::new(numbers::leaving_float(value, &kind.into())), kind))
    }

    /// `current_timestamp` and `localtimestamp`, which are written without parentheses.
    pub(super) fn sql_constant(name: &Name) -> Option<Typed> {
        let names = ["current_timestamp", "localtimestamp"];
        let is_now = names.iter().any(|known| name.eq_ignore_ascii_case(known));
        is_now.then(|| typed(Expr::Call(Function::Now, Vec::new()), Type::Time))
    }
}
