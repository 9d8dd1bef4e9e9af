//! A suggested promise pairs the fields into which one value flows, and prefers a key. The expected lines are model-labelled.

use crate::support;
use crate::texts::{command, replaced};
use crashpoint::change::suggest::suggestions;

const REFUND: &str = include_str!("../fixtures/building/join-on-amount.crash");
const TWO_SERIALS: &str = include_str!("../fixtures/building/wrong-field.crash");

fn without_promise(text: &str) -> &str {
    text.split("\npromise").next().expect("a text")
}

fn suggested(text: &str) -> String {
    let found = suggestions(&support::read(text), &[]);
    found.into_iter().map(|found| found.text + "\n").collect()
}

/// The promise that `check` names to forbid a difference.
fn forbidding(text: &str) -> String {
    let (_, output) = command(&["check"], text);
    let rest = output.split("To forbid it, add `").nth(1);
    let promise = rest.and_then(|rest| rest.split('`').next());
    promise.unwrap_or_else(|| panic!("{output}")).to_owned()
}

#[test]
fn a_refund_is_paired_by_its_id_and_not_by_its_amount() {
    let promise = forbidding(REFUND);
    assert!(promise.ends_with("matching effect.id = cause.refund_id"), "{promise}");

    let two_refunds = replaced(REFUND, "  handle", "  at 1s refund(42, 1999)\n  handle");
    let run = crashpoint::load(&format!("{two_refunds}{promise}\n"))
        .expect("a valid text")
        .run();
    assert!(run.verdict().is_healthy(), "{run}");
}

#[test]
fn a_key_is_preferred_whatever_its_name_is_and_also_if_it_is_a_serial() {
    let renamed = REFUND.replace("refund_id", "reference");
    assert!(forbidding(&renamed).ends_with("matching effect.id = cause.reference"));
    assert!(suggested(without_promise(&renamed)).contains("matching effect.reference = cause.id\n"));

    let serial = replaced(REFUND, "id int primary", "id serial primary");
    let serial = replaced(
        &serial,
        "insert into refunds (id, cents) values (:id, :cents)",
        "row = insert into refunds (cents) values (:cents) returning id\n    id = row.id",
    );
    assert!(forbidding(&serial).ends_with("matching effect.id = cause.refund_id"));
}

#[test]
fn two_serials_are_not_paired() {
    let bare = without_promise(TWO_SERIALS);
    let lines = suggested(bare);
    assert!(
        lines.starts_with(
            "promise one bus.events for each shop.orders matching (effect.body->>'order')::int = cause.id\n"
        ),
        "{lines}"
    );
    let run = crashpoint::load(&format!("{bare}\n{lines}"))
        .expect("a valid text")
        .run();
    assert!(run.verdict().is_healthy(), "{run}");

    let lines = suggested(&replaced(bare, "'order', :o.id", "'kind', 'placed'"));
    assert!(
        lines.contains("for each shop.outbox matching effect.id = cause.id"),
        "{lines}"
    );
}

#[test]
fn a_key_of_two_columns_is_taken_whole() {
    let text = "\
scenario s
database shop
  table entries (account int, seq int, cents int, primary key (account, seq))
outside ledger (cents int, account int, seq int)
service Shop on shop
  at 0s book(7, 1, 50)
  handle book(account, seq, cents)
    insert into entries values (:account, :seq, :cents)
    call ledger (cents = cents, account = account, seq = seq)
";
    assert_eq!(
        suggested(text),
        "promise one ledger for each shop.entries matching effect.account = cause.account and effect.seq = cause.seq\n"
    );
}

#[test]
fn a_quantity_is_not_paired_with_an_id_of_the_same_value() {
    let text = "\
scenario s
database shop
  table orders (id int primary key, quantity int, sku text)
outside stock (quantity int)
service Shop on shop
  at 0s place(1, 1)
  handle place(id, quantity)
    insert into orders values (:id, :quantity, 'a')
    call stock (quantity = quantity)
";
    let lines = suggested(text);
    assert!(lines.starts_with("promise") && !lines.contains("cause.id"), "{lines}");
}

#[test]
fn two_spelled_out_values_are_no_key_just_because_they_are_equal() {
    let amounts = "\
scenario equal-amounts
database shop
  table orders (id serial primary key, customer int, total int)
broker bus
  queue placed
service Shop on shop
  at 0s place(5, 40, 40)
  at 1s place(6, 70, 70)
  handle place(customer, total, insured)
    insert into orders (customer, total) values (:customer, :total)
    publish placed (id = fresh('e'), insured = insured)
";
    assert!(!suggested(amounts).contains("cause.total"), "{}", suggested(amounts));

    let numbers = replaced(amounts, "id = fresh('e'), insured = insured", "id = insured");
    let numbers = numbers.replace("40)", "5)").replace("70)", "6)");
    assert!(
        !suggested(&numbers).contains("cause.customer"),
        "{}",
        suggested(&numbers)
    );

    let one_value = replaced(amounts, "insured = insured", "buyer = customer");
    assert!(
        suggested(&one_value).contains("effect.buyer = cause.customer"),
        "{}",
        suggested(&one_value)
    );
}
