//! Decimal numbers in whole scenarios.

use super::{doubted_lines, example, logged, verdict};

#[test]
fn a_fee_is_stored_as_postgresql_stores_it() {
    let text = example("rate");
    assert_eq!(verdict(&text), "healthy");
    assert_eq!(doubted_lines(&text, "spelling"), [0; 0]);
}

#[test]
fn no_digit_of_money_is_lost() {
    for name in ["four-places", "overflow", "power", "sum-cents"] {
        assert_eq!(
            doubted_lines(&example(&format!("../sql/{name}")), "spelling"),
            [0; 0],
            "{name}"
        );
    }
}

fn logged_value(formula: &str) -> Vec<String> {
    logged(&format!(
        "scenario s\ndatabase db\n  table t (id int)\nservice S on db\n  at 1s call log (line = (select {formula}))"
    ))
}

#[test]
fn places_beyond_the_precision_are_rounded_and_a_larger_whole_part_is_an_error() {
    assert_eq!(
        logged_value("0.00000000000001 * 0.0000000000000066"),
        ["0.0000000000000000000000000001"]
    );
    assert_eq!(logged_value("'1e20'::numeric * 10"), ["1000000000000000000000"]);
    for formula in [
        "'1e20'::numeric * '1e20'::numeric",
        "'1e40'::numeric",
        "power(10.0, 40)",
        "exp(100.0)",
    ] {
        assert_eq!(logged_value(formula), [""; 0], "{formula}");
    }
}

#[test]
fn a_sum_of_bigints_still_matches_a_whole_number() {
    let text = "scenario s
database db
  table lines (cents bigint)
  table totals (cents int primary key)
  insert into lines values (3), (4)
broker b
  queue sums
service S on db
  at 1s publish sums (id = (select sum(cents) from lines))
  receive sums as m
    insert into totals values (:m.id) on conflict do nothing
    ack m
promise one db.totals for each b.sums matching effect.cents = cause.id
promise value (select sum(cents) from lines) = 7
";
    assert_eq!(verdict(text), "healthy");
}

#[test]
fn thousands_of_groups_are_counted() {
    let text = "scenario s
database db
  table lines (account int)
service S on db
  at 1s
    with recursive n (i) as (select 1 union all select i + 1 from n where i < 3000) insert into lines select i / 2 from n
    call log (line = (select count(*) from (select account from lines group by account having count(*) = 2) pairs))";
    assert_eq!(logged(text), ["1499"]);
}
