//! Uuids differ everywhere, and an order by random ones gets a doubt.

use super::{doubted_lines, example, logged};
use crate::texts::{replaced, swept};

/// The value of each expression, from a database of its own.
fn drawn(values: &[&str]) -> Vec<String> {
    let parties = values.iter().enumerate().map(|(n, value)| {
        format!(
            "database d{n}\n  table t (id int)\nservice S{n} on d{n}\n  at {n}s call log (line = (select {value}))\n"
        )
    });
    logged(&format!("scenario s\n{}", String::from_iter(parties)))
}

#[test]
fn the_first_database_that_draws_keeps_its_values() {
    let values = drawn(&[
        "1",
        "random()",
        "gen_random_uuid()",
        "gen_random_uuid()",
        "uuidv7()",
        "uuidv7()",
        "random()",
    ]);
    assert_eq!(values[2], "00000000-0000-4000-8000-000000000001");
    assert_eq!(values[1..2], drawn(&["random()"]));
    assert_eq!(std::collections::BTreeSet::from_iter(&values).len(), values.len());
}

#[test]
fn a_statement_that_waits_for_a_lock_draws_no_uuid_twice() {
    let text =
        "scenario s\ndatabase d\n  table t (id uuid primary key default gen_random_uuid(), note text)\nservice A on d
  at 0s
    select pg_advisory_lock(1)
    sleep 2s
  at 1s
    insert into t (note) values ('first'), (pg_advisory_xact_lock(1)::text)
    call log (line = (select count(*) from t))";
    assert_eq!(logged(text), ["2"]);
}

#[test]
fn a_cursor_gets_a_doubt_unless_its_uuids_rise() {
    let text = example("uuid-cursor").replace("times 10", "times 2");
    // Either cursor also fails, by an insert that comes late.
    let lines = |text: &str| {
        let sweep = swept(text);
        let doubts = sweep.doubts().iter().filter(|doubt| doubt.kind == "spelling");
        Vec::from_iter(doubts.map(|doubt| doubt.line))
    };
    assert_eq!(lines(&text), [15]);
    assert_eq!(lines(&replaced(&text, "gen_random_uuid", "uuidv7")), [0; 0]);
}

#[test]
fn the_doubt_follows_the_uuid_and_not_the_name_of_its_field() {
    let text = |sent: &str, received: &str| {
        format!(
            "scenario s\ndatabase d\n  table orders (id uuid default gen_random_uuid())\n  table events (id uuid default uuidv7())
broker b\n  queue q\n  topic news to q
service A on d
  at 0s
    placed = insert into orders values (default) returning id
    event = insert into events values (default) returning id
    publish news (id = {sent})
service B
  memory last = ''
  receive q as m
    if {received} > last
      last = {received}
    ack m
promise at most 1 d.orders\n"
        )
    };
    let payload = "jsonb_build_object('order', placed.id, 'event', event.id)";
    for (sent, received, lines) in [
        ("placed.id", "m.id", &[16][..]),
        ("'evt-' || gen_random_uuid()", "m.id", &[16]),
        ("(select id from orders)", "m.id", &[16]),
        (payload, "m.id->>'order'", &[16]),
        (payload, "m.id->>'event'", &[]),
        ("event.id", "m.id", &[]),
        ("event.id || placed.id", "m.id", &[]),
    ] {
        assert_eq!(
            doubted_lines(&text(sent, received), "spelling"),
            lines,
            "{sent}: {received}"
        );
    }
}
