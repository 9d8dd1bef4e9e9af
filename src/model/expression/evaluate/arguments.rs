//! Arguments and results that all functions share.

use super::cast::type_name;
use super::{error, evaluate, length};
use crate::base::meter;
use crate::base::value::Value;
use crate::model::expression::{Expr, Failure, Scope};

pub(super) fn values_of(arguments: &[Expr], scope: &dyn Scope) -> Result<Vec<Value>, Failure> {
    let value = |argument| {
        let value = evaluate(argument, scope)?;
        meter::spend_on_json(value.json_bytes());
        scope.spend(length(&value)).map(|()| value)
    };
    arguments.iter().map(value).collect()
}

pub(super) fn no_function(name: &str, arguments: &[Value]) -> Failure {
    let types: Vec<&str> = arguments.iter().map(type_name).collect();
    error(format!("function {name}({}) does not exist", types.join(", ")))
}

pub(super) fn count(items: usize) -> Value {
    Value::Int(i64::try_from(items).unwrap_or(i64::MAX))
}
