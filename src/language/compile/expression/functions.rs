//! Calls of functions and aggregates.

use super::super::signatures::{self, Callee};
use super::super::symbols::unknown;
use super::super::types::Type;
use super::{Aggregates, Compiler, Names, Typed, enums, equality, typed};
use crate::base::value::{Name, Value};
use crate::language::ast::{Expression, Ident};
use crate::language::diagnostics::{Mistake, NameKind, Problem, Span};
use crate::model::expression::{Aggregate, Expr, Function};

impl Compiler<'_> {
    pub(super) fn call(&mut self, name: &Ident, arguments: &[Expression], span: Span) -> Typed {
        match signatures::function(&name.text) {
            Some(Callee::Function(function)) => self.function(function, name, arguments),
            Some(Callee::Aggregate(kind)) => match arguments {
                [argument] => self.aggregate(kind, Some(argument), span),
                _ => self.argument_count(name, 1, arguments.len()),
            },
            None => {
                if let Some(found) = self
                    .further_call(name, arguments)
                    .or_else(|| self.sql_call(name, arguments))
                {
                    return found;
                }
                let handlers = self.symbols.services.iter().flat_map(|service| &service.handlers);
                if handlers.into_iter().any(|handler| handler.name == name.text) {
                    return self.report(name.span, Problem::HandlerInExpression(name.text.clone()));
                }
                self.report_missing_functions(arguments);
                let everywhere = signatures::FUNCTIONS.iter().map(|(known, _)| *known);
                let in_sql = signatures::sql_function_names().filter(|_| self.sql.is_some() || self.is_default);
                let known = everywhere.chain(in_sql).map(Name::from).collect();
                self.fail(unknown(NameKind::Function, name, known))
            }
        }
    }

    /// Reports what the SQL lacks within the arguments of a function that is missing itself. Their other errors may only follow from it.
    pub(super) fn report_missing_functions(&mut self, arguments: &[Expression]) {
        let (known, bare) = (self.diagnostics.len(), self.bare.len());
        for argument in arguments {
            self.any(argument);
        }
        self.bare.truncate(bare);
        let mut found = self.diagnostics.split_off(known);
        found.retain(|error| error.problem.is_missing_function() || error.problem.is_limit());
        self.diagnostics.append(&mut found);
    }

    pub fn argument_count(&mut self, name: &Ident, wanted: usize, found: usize) -> Typed {
        let problem = Problem::ArgumentCount {
            name: name.text.clone(),
            wanted,
            found,
        };
        self.report(name.span, problem)
    }

    pub(super) fn function(&mut self, function: Function, name: &Ident, arguments: &[Expression]) -> Typed {
        let (exprs, kind) = match (function, arguments) {
            (Function::SplitPart, [text, delimiter, n]) => {
                let text = self.wanted(text, &Type::Text);
                let delimiter = self.wanted(delimiter, &Type::Text);
                (vec![text, delimiter, self.wanted(n, &Type::Int)], Type::Text)
            }
            (Function::Fresh, _) if self.sql.is_some() => return self.report(name.span, Problem::FreshInSql),
            (Function::Fresh, [prefix]) => (vec![self.wanted(prefix, &Type::Text)], Type::Text),
            (Function::Length, [of]) => (vec![self.text_or_list(of)], Type::Int),
            (Function::Coalesce, [_, ..]) => self.coalesce(arguments),
            (Function::Now, []) => (Vec::new(), Type::Time),
            (Function::Now, _) => return self.argument_count(name, 0, arguments.len()),
            (Function::Coalesce | Function::Length | Function::Fresh, _) => {
                return self.argument_count(name, 1, arguments.len());
            }
            (Function::SplitPart, _) => return self.argument_count(name, 3, arguments.len()),
            // These are compiled by their signature, or as an operator or a cast. Any other way is an error, not a wrong value.
            (
                Function::Clock
                | Function::Uuid
                | Function::Epoch
                | Function::MakeInterval
                | Function::Round
                | Function::Truncate
                | Function::Floor
                | Function::Ceiling
                | Function::Absolute
                | Function::Power
                | Function::Least
                | Function::Greatest
                | Function::NullIf
                | Function::Lower
                | Function::Upper
                | Function::Concat
                | Function::Like
                | Function::ILike
                | Function::Matches
                | Function::IMatches
                | Function::Array
                | Function::ToArray
                | Function::ArrayAppend
                | Function::ArrayRemove
                | Function::Cardinality
                | Function::Hash
                | Function::Md5
                | Function::JsonType
                | Function::Substring
                | Function::StartsWith
                | Function::Bits
                | Function::Exponential
                | Function::AdvisoryLock(_)
                | Function::AdvisoryUnlock
                | Function::TransactionId
                | Function::Snapshot
                | Function::SnapshotXmin
                | Function::SnapshotXmax
                | Function::VisibleInSnapshot
                | Function::RowXmin
                | Function::ToTimestamp
                | Function::Notify
                | Function::JsonPart
                | Function::JsonText
                | Function::JsonObject
                | Function::JsonMerge
                | Function::OrderedUuid
                | Function::Random
                | Function::FieldOfEach
                | Function::NestedJson
                | Function::NormalJson
                | Function::JsonSortKey
                | Function::ArrayAsJson
                | Function::JoinedArrays
                | Function::NormalUuid
                | Function::NormalUuids
                | Function::StoredJson
                | Function::SmallInt
                | Function::Float(_)
                | Function::CollationKey
                | Function::Fitted,
                _,
            ) => return self.report(name.span, Problem::NotInSql(format!("{}()", name.text))),
        };
        typed(Expr::Call(function, exprs), kind)
    }

    /// Argument of `length`.
    pub(super) fn text_or_list(&mut self, expression: &Expression) -> Expr {
        let value = self.any(expression);
        if !value.kind.is_text() && !matches!(value.kind, Type::List(_) | Type::Any | Type::Nothing) {
            let problem = Problem::WrongType {
                wanted: "text",
                found: value.kind.name(),
            };
            self.report(expression.span, problem);
        }
        value.expr
    }

    pub fn coalesce(&mut self, arguments: &[Expression]) -> (Vec<Expr>, Type) {
        let mut values: Vec<Typed> = arguments.iter().map(|argument| self.any(argument)).collect();
        let is_literal = |value: &&Typed| matches!(value.expr, Expr::Literal(Value::Text(_)));
        let others = values.iter().filter(|value| !is_literal(value));
        let common = others.fold(Type::Nothing, |known, value| known.common(&value.kind));
        for (value, place) in values.iter_mut().zip(arguments) {
            self.adapt(value, &common, place.span);
            value.widen(&common);
            if !value.kind.fits(&common) {
                let problem = Problem::WrongType {
                    wanted: common.name(),
                    found: value.kind.name(),
                };
                self.report(place.span, problem);
            }
        }
        if let [first, others @ ..] = &mut values[..] {
            equality::spell_alike(first, others);
        }
        let kind = values
            .iter()
            .fold(Type::Nothing, |known, value| known.join(&value.kind));
        let kind = match enums::common_order(values.iter()) {
            Some(order) if kind == Type::Text => Type::Label(order.clone()),
            _ => kind,
        };
        (values.into_iter().map(|value| value.expr).collect(), kind)
    }

    pub fn aggregate(&mut self, kind: Aggregate, argument: Option<&Expression>, span: Span) -> Typed {
        let state = self.sql.as_ref().map(|sql| sql.aggregates);
        if state != Some(Aggregates::Allowed) {
            return self.report(span, Problem::AggregateHere);
        }
        self.set_aggregates(Aggregates::Inside);
        let mut argument = argument.map(|argument| (self.any(argument), argument.span));
        self.set_aggregates(Aggregates::Allowed);
        self.aggregated = true;
        let result = match (kind, argument.as_ref().map(|(value, _)| &value.kind)) {
            // Their result depends on the order of the rows.
            (Aggregate::Sum | Aggregate::Average, Some(Type::Float(_))) if matches!(self.names, Names::Program(_)) => {
                let name = if kind == Aggregate::Sum { "sum" } else { "avg" };
                let (found, wanted) = (format!("{name}(double precision)"), format!("{name}(…::numeric)"));
                return self.report(span, Problem::Mistake(Mistake::Nearest { found, wanted }));
            }
            (Aggregate::Count, _) | (_, None) | (Aggregate::Sum, Some(Type::Int | Type::SmallInt)) => Type::BigInt,
            (Aggregate::Sum | Aggregate::Average, Some(of)) if of.is_whole() => Type::Numeric,
            (_, Some(of)) => of.clone(),
        };
        argument.iter_mut().for_each(|(value, _)| value.widen(&result));
        if let (Aggregate::Sum | Aggregate::Average, Some((value, place))) = (kind, &argument)
            && value.kind.is_known()
            && !value.kind.is_number()
            && value.kind != Type::Interval
        {
            let problem = Problem::WrongType {
                wanted: "int",
                found: value.kind.name(),
            };
            return self.report(*place, problem);
        }
        let order = self.order_of(&result);
        let argument = argument.map(|(value, _)| Box::new(order.key(value.expr)));
        typed(order.value(Expr::Aggregate(kind, argument)), result)
    }

    pub fn set_aggregates(&mut self, state: Aggregates) {
        if let Some(sql) = &mut self.sql {
            sql.aggregates = state;
        }
    }
}
