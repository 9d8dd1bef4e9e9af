//! Wrong value and growth.

use super::stage::*;
use crate::base::value::{Row, Value};
use crate::judge::verdict::FindingDetails;
use crate::model::program::{FindingKind, PromiseKind};
use crate::model::sql::{Items, Select};
use std::rc::Rc;

/// `value (select … from orders) = 7`; the stage answers the select.
fn seven() -> PromiseKind {
    let items = Items {
        names: Rc::from([]),
        exprs: Vec::new(),
        aggregates: false,
    };
    let select = Select {
        table: 0,
        join: None,
        items,
        filter: None,
        groups: None,
        windows: Vec::new(),
        order_by: Vec::new(),
        limit: None,
        offset: None,
        lock: None,
    };
    PromiseKind::Value {
        database: 0,
        select: Rc::new(select),
        equals: int(7),
    }
}

fn selected(value: Value) -> Vec<Row> {
    vec![Row::new(Rc::from([Rc::from("n")]), vec![value])]
}

#[test]
fn a_value_that_differs_from_the_promise_is_wrong() {
    let mut stage = Stage::default();
    stage.insert(ORDERS, 4, 1, order(1));
    stage.selected = selected(Value::Int(8));
    let found = stage.judge(vec![seven()]);
    assert_eq!(
        (found[0].kind, found[0].subject.relation),
        (FindingKind::WrongValue, ORDERS)
    );
    assert_eq!(found[0].facts, [4]);
    assert_eq!(
        found[0].details,
        FindingDetails::Values {
            found: Value::Int(8),
            promised: Value::Int(7)
        }
    );
    stage.selected = selected(Value::Int(7));
    assert_eq!(stage.findings(seven()), []);
}

#[test]
fn a_select_without_rows_is_a_wrong_value() {
    assert_eq!(
        Stage::default().findings(seven()),
        [(FindingKind::WrongValue, Value::Null)]
    );
}

#[test]
fn more_rows_than_allowed_are_growth() {
    let mut stage = Stage::default();
    for (event, sent) in [(1, true), (2, false), (3, true)] {
        stage.insert(OUTBOX, event, u64::from(event), outbox(&format!("evt-{event}"), sent));
    }
    let at_most = |n| PromiseKind::AtMost(n, only(OUTBOX, own("sent")));
    assert_eq!(stage.findings(at_most(2)), []);
    let found = stage.judge(vec![at_most(1)]);
    assert_eq!(found[0].kind, FindingKind::Growth);
    assert_eq!(found[0].details, FindingDetails::Size { found: 2, allowed: 1 });
    assert_eq!(found[0].facts, [3], "the first row above the limit");
}

#[test]
fn deleted_rows_do_not_count_as_growth() {
    let mut stage = Stage::default();
    stage.insert(OUTBOX, 1, 1, outbox("evt-1", true));
    stage.delete(OUTBOX, 2, 1, outbox("evt-1", true));
    assert_eq!(stage.findings(PromiseKind::AtMost(0, all(OUTBOX))), []);
}
