//! `unless SET`: causes that owe no effect, and rows that a promise does not count.

use super::judged;
use crashpoint::base::texts::Language;
use crashpoint::language;

/// Returns kind and key of each finding.
fn found(text: &str) -> Vec<(&'static str, String)> {
    let (_, _, findings) = judged(text);
    let shown = |finding: &crashpoint::judge::verdict::Finding| (finding.kind.name(), finding.subject.key.to_string());
    findings.iter().map(shown).collect()
}

fn one(kind: &'static str, key: &str) -> Vec<(&'static str, String)> {
    vec![(kind, key.to_string())]
}

/// A client that pays two orders and notes what it was told.
fn paid(fault: &str, unless: &str) -> String {
    format!(
        "scenario T
database shop
  table orders (id int primary key, state text not null default 'open')
  insert into orders (id) values (1), (2)
outside bank (order_id int)
service Shop on shop
  at 1s
    orders = select id from orders order by id
    for row in orders
      try
        call bank (order_id = row.id)
        update orders set state = 'paid' where id = :row.id
      on error
        update orders set state = 'failed' where id = :row.id
{fault}
promise one bank for each shop.orders matching effect.order_id = cause.id
{unless}
"
    )
}

const FAILED: &str = "  unless shop.orders where id = cause.id and state = 'failed'";
const NOT_PAID: &str = "  unless shop.orders where id = cause.id and state <> 'paid'";

#[test]
fn a_cause_that_openly_failed_owes_no_effect() {
    let refused = "refuse Shop.call-bank.2";
    assert_eq!(found(&paid(refused, "")), one("lost", "2"));
    assert_eq!(found(&paid(refused, FAILED)), []);
}

#[test]
fn a_cause_that_was_never_attempted_owes_no_effect() {
    let crash = "crash after Shop.update-orders.1 never";
    assert_eq!(found(&paid(crash, FAILED)), one("lost", "2"));
    assert_eq!(found(&paid(crash, NOT_PAID)), []);
}

#[test]
fn an_excused_cause_may_have_its_effect_but_not_twice() {
    let unclear = "lose reply Shop.call-bank.2";
    assert_eq!(found(&paid(unclear, FAILED)), []);
    let twice = paid(unclear, FAILED).replace(
        "      on error\n",
        "      on error\n        call bank (order_id = row.id)\n",
    );
    assert_eq!(found(&twice), one("duplicate", "2"));
}

#[test]
fn only_the_state_at_the_end_excuses() {
    // Every order was open once; that excuses none that was paid or failed since.
    let open = "  unless shop.orders where id = cause.id and state = 'open'";
    assert_eq!(found(&paid("refuse Shop.call-bank.2", open)), one("lost", "2"));
    let ever = "  unless shop.orders.changes where id = cause.id and state = 'failed'";
    assert_eq!(found(&paid("refuse Shop.call-bank.2", ever)), []);
}

#[test]
fn several_excuses_are_alternatives_and_come_before_waiting() {
    let other = "  unless bank where order_id = -cause.id\n";
    assert_eq!(found(&paid("refuse Shop.call-bank.2", &format!("{other}{FAILED}"))), []);
    // `waiting in` alone says that the order is stuck.
    let waiting = "  waiting in shop.orders where id = cause.id\n";
    assert_eq!(found(&paid("refuse Shop.call-bank.2", waiting)), one("stuck", "2"));
    assert_eq!(
        found(&paid("refuse Shop.call-bank.2", &format!("{waiting}{FAILED}"))),
        []
    );
}

/// Three rows, one of them excused, and a promise about them.
fn rows(promise: &str) -> String {
    format!(
        "scenario T
database shop
  table jobs (id int primary key, at int not null)
  table told (job int primary key)
  insert into jobs (id, at) values (1, 1), (2, 3), (3, 2)
  insert into told (job) values (2)
{promise}
  unless shop.told where job = cause.id
"
    )
}

#[test]
fn excused_rows_are_not_counted_and_not_compared() {
    let keys = |promise: &str| {
        found(&rows(promise))
            .into_iter()
            .map(|(_, key)| key)
            .collect::<Vec<_>>()
    };
    assert_eq!(keys("promise no shop.jobs"), ["1", "3"]);
    assert_eq!(keys("promise no shop.jobs where id = 2"), [""; 0]);
    assert_eq!(keys("promise at most 2 shop.jobs"), [""; 0]);
    assert_eq!(keys("promise at most 1 shop.jobs").len(), 1);
    assert_eq!(keys("promise shop.jobs in order of at"), [""; 0]);
    let all = rows("promise shop.jobs in order of at").replace("cause.id", "-cause.id");
    assert_eq!(found(&all).len(), 1);
}

#[test]
fn promises_that_require_no_row_have_no_excuse() {
    let message = |promise: &str| {
        let problems = language::parse(&rows(promise)).expect_err("an error");
        assert_eq!(problems.len(), 1, "{problems:?}");
        assert_eq!((problems[0].line, problems[0].column, problems[0].length), (8, 3, 6));
        problems[0].text(Language::En)
    };
    assert_eq!(
        message("promise at most one shop.told for each shop.jobs matching effect.job = cause.id"),
        "`at most one` allows a cause without an effect, so there is nothing to excuse. Leave out `unless`."
    );
    assert_eq!(
        message("promise value (select count(*) from jobs) = 2"),
        "A promised value has no rows to excuse. Write the condition in its `select`."
    );
}
