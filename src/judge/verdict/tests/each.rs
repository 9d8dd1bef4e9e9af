//! Phantom, lost and duplicate: how causes and effects are matched and counted.

use super::stage::*;
use crate::base::value::Value;
use crate::judge::verdict::FindingDetails;
use crate::model::program::{EffectCount, FindingKind, PromiseKind, Relation};

#[test]
fn one_effect_for_one_cause_is_healthy() {
    let mut stage = Stage::default();
    stage.insert(ORDERS, 1, 1, order(1001));
    stage.accept(EVENTS, 2, 1, message("evt-1001"));
    assert_eq!(stage.findings(event_for_each_order(EffectCount::One)), []);
}

#[test]
fn a_cause_without_effect_is_lost() {
    let mut stage = Stage::default();
    stage.insert(ORDERS, 3, 1, order(1001));
    let found = stage.judge(vec![event_for_each_order(EffectCount::One)]);
    assert_eq!(found.len(), 1);
    assert_eq!((found[0].kind, &found[0].subject.key), (FindingKind::Lost, &key(1001)));
    assert_eq!((found[0].promise, found[0].line), (0, 50));
    assert_eq!(found[0].facts, [3]);
}

#[test]
fn an_effect_without_cause_is_a_phantom() {
    let mut stage = Stage::default();
    stage.accept(EVENTS, 2, 1, message("evt-1002"));
    assert_eq!(
        stage.findings(event_for_each_order(EffectCount::One)),
        [(FindingKind::Phantom, Value::text("evt-1002"))]
    );
}

#[test]
fn two_effects_of_one_cause_are_a_duplicate() {
    let mut stage = Stage::default();
    stage.insert(ORDERS, 1, 1, order(1003));
    stage.accept(EVENTS, 4, 1, message("evt-1003"));
    stage.accept(EVENTS, 9, 2, message("evt-1003"));
    let found = stage.judge(vec![event_for_each_order(EffectCount::One)]);
    assert_eq!(found.len(), 1);
    assert_eq!(
        (found[0].kind, &found[0].subject.key),
        (FindingKind::Duplicate, &key(1003))
    );
    assert_eq!(found[0].facts, [1, 4, 9]);
    let FindingDetails::Pairing { effects, .. } = &found[0].details else {
        panic!("expected a pairing");
    };
    assert_eq!(effects.len(), 2);
}

#[test]
fn at_most_one_allows_none_and_at_least_one_allows_two() {
    let mut none = Stage::default();
    none.insert(ORDERS, 1, 1, order(1));
    let mut two = Stage::default();
    two.insert(ORDERS, 1, 1, order(1));
    two.accept(EVENTS, 2, 1, message("evt-1"));
    two.accept(EVENTS, 3, 2, message("evt-1"));
    assert_eq!(none.findings(event_for_each_order(EffectCount::AtMostOne)), []);
    assert_eq!(
        none.findings(event_for_each_order(EffectCount::AtLeastOne)),
        [(FindingKind::Lost, key(1))]
    );
    assert_eq!(
        two.findings(event_for_each_order(EffectCount::AtMostOne)),
        [(FindingKind::Duplicate, key(1))]
    );
    assert_eq!(two.findings(event_for_each_order(EffectCount::AtLeastOne)), []);
}

#[test]
fn an_outside_call_before_the_commit_of_its_cause_is_a_phantom() {
    let mut stage = Stage::default();
    stage.accept(BANK, 2, 1, transfer(7));
    stage.insert(ORDERS, 5, 1, order(7));
    let found = stage.judge(vec![transfer_for_each_order()]);
    assert_eq!(found.len(), 1);
    assert_eq!(found[0].kind, FindingKind::Phantom);
    assert_eq!(found[0].subject.relation, BANK);
    assert_eq!(found[0].facts, [2, 5], "includes the commit of the cause");
}

#[test]
fn an_effect_in_the_same_commit_as_its_cause_is_not_early() {
    let mut stage = Stage::default();
    stage.accept(BANK, 5, 1, transfer(7));
    stage.insert(ORDERS, 5, 1, order(7));
    assert_eq!(stage.findings(transfer_for_each_order()), []);
}

#[test]
fn an_initial_row_is_a_cause_before_all_effects() {
    let mut stage = Stage::default();
    stage.initial(ORDERS, 1, order(7));
    assert_eq!(stage.findings(transfer_for_each_order()), [(FindingKind::Lost, key(7))]);
    stage.accept(BANK, 0, 1, transfer(7));
    assert_eq!(stage.findings(transfer_for_each_order()), []);
}

#[test]
fn a_queued_message_may_precede_its_cause() {
    let mut stage = Stage::default();
    stage.accept(EVENTS, 2, 1, message("evt-7"));
    stage.insert(ORDERS, 5, 1, order(7));
    assert_eq!(stage.findings(event_for_each_order(EffectCount::One)), []);
}

#[test]
fn equal_causes_count_once() {
    // The same message twice, one transfer.
    let mut stage = Stage::default();
    stage.accept(EVENTS, 1, 1, message("7"));
    stage.accept(EVENTS, 2, 2, message("7"));
    stage.accept(BANK, 3, 1, transfer(7));
    let promise = || PromiseKind::Each {
        count: EffectCount::One,
        effect: all(BANK),
        cause: all(EVENTS),
        matching: equal(as_text(effect("order_id")), cause("id")),
        waiting: Vec::new(),
    };
    assert_eq!(stage.findings(promise()), []);
    stage.accept(EVENTS, 4, 3, message("8"));
    assert_eq!(stage.findings(promise()), [(FindingKind::Lost, Value::text("8"))]);
}

fn as_text(expr: crate::model::expression::Expr) -> crate::model::expression::Expr {
    crate::model::expression::Expr::Cast(Box::new(expr), crate::model::expression::SqlType::Text)
}

#[test]
fn an_updated_row_counts_as_one_effect() {
    let mut stage = Stage::default();
    stage.insert(ORDERS, 1, 1, order(1));
    stage.insert(OUTBOX, 2, 1, outbox("evt-1", false));
    stage.update(OUTBOX, 3, 1, outbox("evt-1", true));
    let promise = |filter| PromiseKind::Each {
        count: EffectCount::One,
        effect: filter,
        cause: all(ORDERS),
        matching: equal(effect("id"), event_of_cause()),
        waiting: Vec::new(),
    };
    assert_eq!(stage.findings(promise(all(OUTBOX))), []);
    // The second version satisfies the condition.
    assert_eq!(stage.findings(promise(only(OUTBOX, own("sent")))), []);
    // A deleted row still counts as an effect.
    stage.delete(OUTBOX, 4, 1, outbox("evt-1", true));
    assert_eq!(stage.findings(promise(all(OUTBOX))), []);
}

#[test]
fn an_effect_before_its_cause_stays_a_phantom_after_an_update() {
    let mut stage = Stage::default();
    stage.insert(OUTBOX, 1, 1, outbox("evt-1", false));
    stage.insert(ORDERS, 2, 1, order(1));
    stage.update(OUTBOX, 3, 1, outbox("evt-1", true));
    let promise = PromiseKind::Each {
        count: EffectCount::One,
        effect: all(OUTBOX),
        cause: all(ORDERS),
        matching: equal(effect("id"), event_of_cause()),
        waiting: Vec::new(),
    };
    assert_eq!(stage.findings(promise), [(FindingKind::Phantom, Value::text("evt-1"))]);
}

#[test]
fn each_change_is_a_cause_but_initial_rows_are_not() {
    let mut stage = Stage::default();
    stage.initial(ORDERS, 1, order(1));
    stage.insert(ORDERS, 2, 2, order(2));
    stage.delete(ORDERS, 3, 2, order(2));
    let change = Expr::Literal(Value::text("delete"));
    let promise = PromiseKind::Each {
        count: EffectCount::One,
        effect: all(BANK),
        cause: all(Relation::Changes { database: 0, table: 0 }),
        // The transfer matches only the deletion.
        matching: and(equal(effect("order_id"), cause("id")), equal(cause("change"), change)),
        waiting: Vec::new(),
    };
    stage.accept(BANK, 4, 1, transfer(2));
    // Only the insertion of order 2 has no effect.
    assert_eq!(stage.findings(promise), [(FindingKind::Lost, key(2))]);
}

use crate::model::expression::Expr;

#[test]
fn a_condition_that_fails_does_not_match() {
    let mut stage = Stage::default();
    stage.insert(ORDERS, 1, 1, order(1));
    stage.accept(EVENTS, 2, 1, message("not a number"));
    let promise = PromiseKind::Each {
        count: EffectCount::One,
        effect: all(EVENTS),
        cause: all(ORDERS),
        matching: equal(
            Expr::Cast(Box::new(effect("id")), crate::model::expression::SqlType::Int),
            cause("id"),
        ),
        waiting: Vec::new(),
    };
    assert_eq!(
        stage.findings(promise),
        [
            (FindingKind::Phantom, Value::text("not a number")),
            (FindingKind::Lost, key(1))
        ]
    );
}

#[test]
fn conditions_may_have_or_and_inequalities() {
    use crate::model::expression::Operator::{Greater, Or};
    let mut stage = Stage::default();
    stage.insert(ORDERS, 1, 1, order(1));
    stage.insert(ORDERS, 2, 2, order(2));
    stage.accept(EVENTS, 3, 1, message("evt-1"));
    stage.accept(EVENTS, 4, 2, message("OrderPlaced 2"));
    let body = binary(
        crate::model::expression::Operator::Concatenate,
        Expr::Literal(Value::text("OrderPlaced ")),
        cause("id"),
    );
    let either = binary(Or, equal(effect("id"), event_of_cause()), equal(body, effect("id")));
    let promise = |matching| PromiseKind::Each {
        count: EffectCount::One,
        effect: all(EVENTS),
        cause: all(ORDERS),
        matching,
        waiting: Vec::new(),
    };
    assert_eq!(stage.findings(promise(either)), []);
    // Every message matches every order above 1.
    let above = binary(Greater, cause("id"), int(1));
    assert_eq!(
        stage.findings(promise(above)),
        [(FindingKind::Lost, key(1)), (FindingKind::Duplicate, key(2))]
    );
}

#[test]
fn the_worst_finding_is_first() {
    let mut stage = Stage::default();
    stage.insert(ORDERS, 1, 1, order(1));
    stage.accept(BANK, 2, 1, transfer(1));
    stage.accept(BANK, 3, 2, transfer(1));
    let promises = vec![transfer_for_each_order(), event_for_each_order(EffectCount::One)];
    let kinds: Vec<(FindingKind, usize)> = stage.judge(promises).iter().map(|f| (f.kind, f.promise)).collect();
    assert_eq!(kinds, [(FindingKind::Lost, 1), (FindingKind::Duplicate, 0)]);
}

#[test]
fn uncommitted_versions_are_neither_causes_nor_effects() {
    let mut stage = Stage::default();
    stage.commit = Some(7);
    stage.insert(OUTBOX, 1, 1, outbox("evt-1", false));
    stage.update(OUTBOX, 1, 1, outbox("evt-1", true));
    stage.insert(ORDERS, 1, 1, order(2));
    stage.delete(ORDERS, 1, 1, order(2));
    let promise = PromiseKind::Each {
        count: EffectCount::One,
        effect: all(BANK),
        cause: only(OUTBOX, not(own("sent"))),
        matching: equal(effect("order_id"), cause("id")),
        waiting: Vec::new(),
    };
    assert_eq!(stage.findings(promise), []);
    assert_eq!(stage.findings(transfer_for_each_order()), []);
}
