//! The proof of the SQL in a review: a design that runs the printed statements, in the printed order, passes the check.

use super::reviews::{input, review_in, with_offer};
use crate::texts::{command, replaced};
use crashpoint::base::texts::Language;

fn printed_statements() -> Vec<String> {
    let before = input("brokers");
    let review = review_in(&before, &with_offer(&before, 1), Language::En).markdown;
    let blocks = review
        .split("```sql")
        .skip(1)
        .filter_map(|rest| Some(rest.split_once("```")?.0));
    let lines = blocks.flat_map(str::lines).filter(|line| !line.starts_with("--"));
    let sql = Vec::from_iter(lines.map(str::trim)).join(" ");
    Vec::from_iter(
        sql.trim()
            .split_terminator(';')
            .map(|statement| statement.trim().to_owned()),
    )
}

/// Gives `$1`, `$2`, … their values.
fn bound(statement: &str, values: &[&str]) -> String {
    let numbered = (1..).zip(values);
    numbered.fold(statement.to_owned(), |text, (number, value)| {
        text.replace(&format!("${number}"), value)
    })
}

/// Two relays send three events, two of them for one account. The queue keeps the order of each account. The printed field `total`
/// carries the version of the account, whose row lock puts its events into one order.
fn deployed_design() -> String {
    let statements = printed_statements();
    let [
        outbox,
        unsent,
        of_item,
        store,
        _call,
        fetch,
        mark,
        wait,
        watch,
        clean_outbox,
        inbox,
        record,
        clean_inbox,
    ] = &statements[..]
    else {
        panic!("other statements than expected: {statements:#?}");
    };
    let store = bound(store, &[":id", ":saved.version", ":account"]);
    let (mark, wait) = (
        bound(mark, &[":row.position"]),
        bound(wait, &[":row.position", "'failed'"]),
    );
    let record = bound(record, &["'Billing'", ":m.id"]);
    format!(
        "scenario deployed
  until 3min
database shop
  table accounts (id int primary key, version int not null default 1)
  table orders (id bigint primary key, account int not null)
  {outbox}
  {unsent}
  {of_item}
database billing
  table invoices (order_id bigint, account int, version numeric)
  {inbox}
broker bus
  queue placed grouped
service Shop on shop
  at 1s save(1, 7)
  at 2s save(2, 8)
  at 3s save(3, 7)
  handle save(id, account)
    begin
    saved = insert into accounts (id) values (:account) on conflict (id) do update set version = accounts.version + 1 returning version
    insert into orders (id, account) values (:id, :account)
    {store}
    commit
service Relay x2 on shop
  every 10s
    repeat
      begin
      row = {fetch}
      if not row
        commit
        break
      publish placed (id = row.event_id, key = row.item_key, body = row.payload)
      on error
        {wait}
        commit
        continue
      {mark}
      commit
service Operator on shop, billing
  at 2min
    {watch}
    {clean_outbox}
    {clean_inbox}
service Billing on billing
  receive placed as m
    begin
    added = {record}
    if added = 1
      insert into invoices (order_id, account, version) values ((:m.body->>'id')::bigint, :m.key::int, (:m.body->>'total')::numeric)
    commit
    ack m
promise one billing.invoices for each shop.orders matching effect.order_id = cause.id
promise billing.invoices in order of version per account
"
    )
}

#[test]
#[ignore = "slow: make test-all"]
fn the_printed_statements_pass_the_check_and_need_their_test_for_earlier_rows() {
    let design = deployed_design();
    let (status, output) = command(&["check", "--strict"], &design);
    assert!(status == 0 && output.contains("other faults"), "{output}\n{design}");

    let (status, output) = command(&["check"], &replaced(&design, "e.position < o.position", "false"));
    assert!(status == 1 && output.contains("out of order"), "{output}");
}
