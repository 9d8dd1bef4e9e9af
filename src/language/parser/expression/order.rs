//! Keys of `order by`, in a select and in a window.

use super::expression;
use crate::language::ast::{Expression, ExpressionKind};
use crate::language::cursor::{Cursor, Parsed};
use std::rc::Rc;

/// After `order by`: the keys, and whether they are descending.
pub fn order_keys(cursor: &mut Cursor<'_>) -> Parsed<Vec<(Expression, bool)>> {
    let mut keys = Vec::new();
    loop {
        let key = expression(cursor)?;
        let descending = cursor.eat("desc");
        if !descending {
            cursor.eat("asc");
        }
        // Nulls are last, or first when descending. Otherwise another key in front orders them.
        let nulls_first = cursor.sql_eat("nulls first");
        let nulls_last = !nulls_first && cursor.sql_eat("nulls last");
        if (nulls_first && !descending) || (nulls_last && descending) {
            keys.push((is_null(&key), nulls_first));
        }
        keys.push((key, descending));
        if !cursor.symbol(",") {
            return Ok(keys);
        }
    }
}

fn is_null(key: &Expression) -> Expression {
    Expression {
        span: key.span,
        levels: key.levels + 1,
        node: Rc::new(ExpressionKind::IsNull(key.clone(), false)),
        written: None,
    }
}
