//! Calls that work in SQL and outside of it: JSON, generated values. Also the field of all rows of a list.

use super::super::types::Type;
use super::{Compiler, Names, Typed, json, typed};
use crate::base::value::Value;
use crate::language::ast::{Expression, ExpressionKind, Ident};
use crate::language::diagnostics::Problem;
use crate::model::expression::{Expr, Function, UUID_PREFIXES};

#[derive(Clone, Copy)]
enum FurtherCall {
    JsonOperator(Function),
    JsonObject,
    Generated(GeneratedValue),
}

#[derive(Clone, Copy)]
enum GeneratedValue {
    Uuid,
    OrderedUuid,
    Random,
}

const CALLS: [(&str, FurtherCall); 9] = [
    ("->", FurtherCall::JsonOperator(Function::JsonPart)),
    ("->>", FurtherCall::JsonOperator(Function::JsonText)),
    ("jsonb_build_object", FurtherCall::JsonObject),
    ("json_build_object", FurtherCall::JsonObject),
    ("gen_random_uuid", FurtherCall::Generated(GeneratedValue::Uuid)),
    ("uuid_generate_v4", FurtherCall::Generated(GeneratedValue::Uuid)),
    ("uuidv4", FurtherCall::Generated(GeneratedValue::Uuid)),
    ("uuidv7", FurtherCall::Generated(GeneratedValue::OrderedUuid)),
    ("random", FurtherCall::Generated(GeneratedValue::Random)),
];

impl FurtherCall {
    fn named(name: &str) -> Option<FurtherCall> {
        let (_, call) = CALLS.into_iter().find(|(known, _)| known.eq_ignore_ascii_case(name))?;
        Some(call)
    }
}

pub fn is_further_function(name: &str) -> bool {
    FurtherCall::named(name).is_some()
}

pub(crate) fn is_uuid_function(name: &str) -> bool {
    matches!(
        FurtherCall::named(name),
        Some(FurtherCall::Generated(
            GeneratedValue::Uuid | GeneratedValue::OrderedUuid
        ))
    )
}

impl Compiler<'_> {
    /// `None` for other names.
    pub(super) fn further_call(&mut self, name: &Ident, arguments: &[Expression]) -> Option<Typed> {
        let call = FurtherCall::named(&name.text)?;
        let count = arguments.len();
        Some(match (call, arguments) {
            (FurtherCall::JsonOperator(function), [document, key]) => self.json_part(function, document, key),
            (FurtherCall::JsonOperator(_), _) => self.argument_count(name, 2, count),
            (FurtherCall::JsonObject, _) if count % 2 == 1 => self.argument_count(name, count + 1, count),
            (FurtherCall::JsonObject, _) => {
                let values = arguments
                    .iter()
                    .map(|argument| json::field_value(self.any(argument)))
                    .collect();
                typed(Function::JsonObject.call(values), Type::Json)
            }
            // A promise must give the same result each time it is asked.
            (FurtherCall::Generated(_), _) if matches!(self.names, Names::Promise(_)) => return None,
            (FurtherCall::Generated(value), []) => self.generated(value),
            (FurtherCall::Generated(_), _) => self.argument_count(name, 0, count),
        })
    }

    fn json_part(&mut self, function: Function, document: &Expression, key: &Expression) -> Typed {
        let document = self.wanted(document, &Type::Text);
        let Typed { expr, kind } = self.any(key);
        if !kind.fits(&Type::Text) && !kind.fits(&Type::Int) {
            return self.report(
                key.span,
                Problem::WrongType {
                    wanted: "text",
                    found: kind.name(),
                },
            );
        }
        let result = if function == Function::JsonPart {
            Type::Json
        } else {
            Type::Text
        };
        typed(function.call(vec![document, expr]), result)
    }

    /// In SQL the database's counter of uuids gives the value, and elsewhere a counter of `fresh`.
    fn generated(&self, value: GeneratedValue) -> Typed {
        let new_id = |prefix: &str| {
            if self.sql.is_some() || self.is_default {
                return Expr::Call(Function::Uuid, Vec::new());
            }
            Expr::Call(Function::Fresh, vec![Expr::Literal(Value::text(prefix))])
        };

        let [version_4, version_7] = UUID_PREFIXES;
        match value {
            GeneratedValue::Uuid => typed(new_id(version_4), Type::Text),
            GeneratedValue::OrderedUuid => match new_id(version_7) {
                of_database @ Expr::Call(Function::Uuid, _) => {
                    typed(Function::OrderedUuid.call(vec![of_database]), Type::Text)
                }
                of_service => typed(of_service, Type::Text),
            },
            GeneratedValue::Random => typed(Function::Random.call(vec![new_id("random()")]), Type::Numeric),
        }
    }

    /// `:rows.id` where SQL wants an array: the ids of all rows. `None` for any other expression, and for a column of arrays.
    pub(super) fn field_of_each(&mut self, expression: &Expression) -> Option<Typed> {
        let (ExpressionKind::Variable(path), Names::Program(variables), Some(_)) =
            (&*expression.node, self.names, &self.sql)
        else {
            return None;
        };
        let [list, field] = &path[..] else { return None };
        let is_list = matches!(variables.find(&list.text)?, (_, Type::List(_) | Type::Any));
        if !is_list || self.symbols.declared.is_array(&field.text) {
            return None;
        }

        let rows = self.program_name(variables, &path[..1]);
        let of_first = self.fields(rows.clone(), list, &path[1..]);
        if matches!(of_first.kind, Type::List(_)) {
            return None;
        }
        let each = Function::FieldOfEach.call(vec![rows.expr, Expr::Literal(Value::Text(field.text.clone()))]);
        Some(self.parameter(typed(each, Type::list(of_first.kind))))
    }
}
