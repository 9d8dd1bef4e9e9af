//! Kinds of findings about leftovers, values and growth, in small scenarios that differ in one line.

use super::judged;
use crashpoint::base::texts::Language;
use crashpoint::base::value::Value;
use crashpoint::judge::verdict;

/// Returns kind and key of each finding.
fn found(text: &str) -> Vec<(&'static str, String)> {
    let (_, _, findings) = judged(text);
    findings
        .iter()
        .map(|finding| (finding.kind.name(), finding.subject.key.to_string()))
        .collect()
}

fn one(kind: &'static str, key: &str) -> Vec<(&'static str, String)> {
    vec![(kind, key.to_string())]
}

/// A queue with these rules, one message, and a consumer that handles it like this.
fn handled(rules: &str, work: &str) -> String {
    format!(
        "scenario T
  until 5min
database d
  table deeds (id serial primary key, message text not null)
broker b
  queue q lease 30s {rules}
  queue dead lease 30s
service Source
  at 0s publish q (id = 'm1')
service Reader on d
  receive q as m
    {work}
promise one d.deeds for each b.q matching effect.message = cause.id
  waiting in b.q where id = cause.id
expect healthy
"
    )
}

#[test]
fn endless_redelivery_blocks_and_a_limit_of_attempts_dead_letters() {
    assert_eq!(found(&handled("", "fail")), one("blocked", "m1"));
    assert_eq!(
        found(&handled("attempts 3 dead dead", "fail")),
        one("dead-lettered", "m1")
    );
    // A dead letter that stays in its queue is never delivered again.
    assert_eq!(found(&handled("attempts 3 keep", "fail")), one("stuck", "m1"));
    assert_eq!(found(&handled("attempts 3 drop", "fail")), one("lost", "m1"));
    assert_eq!(found(&handled("", "ack m")), one("lost", "m1"));
}

/// A row that is left against a `no` promise, and the rest of the scenario.
fn left(rest: &str) -> String {
    format!(
        "scenario T
  until 2min
database d
  table jobs (id int primary key, state text not null)
  insert into jobs (id, state) values (7, 'open')
{rest}
promise no d.jobs where state <> 'done'
expect healthy
"
    )
}

#[test]
fn a_row_that_no_process_updates_is_stuck() {
    assert_eq!(found(&left("")), one("stuck", "7"));
    // A poller that never finds the row does not wait for it.
    let poller = "service Worker on d\n  every 5s update jobs set state = 'done' where state = 'ready'";
    assert_eq!(found(&left(poller)), one("stuck", "7"));
}

#[test]
fn a_row_with_a_lock_wait_is_blocked() {
    let rest = "service Holder on d
  at 0s
    begin
    update jobs set state = 'held' where id = 7
    sleep 1h
    commit
service Worker on d
  at 1s update jobs set state = 'done' where id = 7";
    assert_eq!(found(&left(rest)), one("blocked", "7"));
}

#[test]
fn a_prepared_transaction_that_is_never_committed_blocks() {
    let rest = "service Coordinator on d
  at 0s
    begin
    update jobs set state = 'done' where id = 7
    ready: prepare transaction 't'
    commit prepared 't'
crash after Coordinator.ready.1 never";
    assert_eq!(found(&left(rest)), one("blocked", "7"));
}

#[test]
fn a_step_that_is_repeated_until_the_run_ends_blocks() {
    let rest = "outside bank (id int)
service Worker on d
  every 5s
    job = select id from jobs where state = 'open'
    if not job done
    call bank (id = job.id)
    update jobs set state = 'done' where id = :job.id
refuse Worker.call-bank+";
    assert_eq!(found(&left(rest)), one("blocked", "7"));
}

#[test]
fn a_value_is_judged_at_the_end_only() {
    let text = |promised: &str| {
        format!(
            "scenario T
database d
  table counter (n int not null)
  insert into counter (n) values (6)
service Counter on d
  at 1s times 2 every 1s
    update counter set n = n + 1
promise value (select n from counter) = {promised}
expect healthy
"
        )
    };
    assert_eq!(found(&text("8")), []);
    assert_eq!(found(&text("7")), one("wrong value", "null"));
    assert_eq!(found(&text("null")), one("wrong value", "null"));
}

#[test]
fn growth_is_judged_at_the_end_only() {
    let text = |clean: &str| {
        format!(
            "scenario T
database d
  table log (id serial primary key, note text)
service Writer on d
  at 1s times 3 every 1s insert into log (note) values ('x')
{clean}
promise at most 2 d.log
expect healthy
"
        )
    };
    assert_eq!(found(&text("")), one("growth", "null"));
    assert_eq!(
        found(&text("service Cleaner on d\n  at 9s delete from log where id < 3")),
        []
    );
}

#[test]
fn of_a_composite_key_only_the_distinguishing_columns_are_shown() {
    let text = |second: &str| {
        format!(
            "scenario T
database d
  table seen (reader text, message text, unique (reader, message))
service Reader on d
  at 0s
    insert into seen (reader, message) values ('r', 'm1')
    insert into seen (reader, message) values ({second})
promise no d.seen where message = 'm1'
expect stuck 'm1'
"
        )
    };
    // Every insert has the same reader, so only the message is shown.
    let (_, _, findings) = judged(&text("'r', 'm2'"));
    assert_eq!(findings[0].subject.key, Value::text("m1"));
    assert!(findings[0].is_about(&Value::text("r")) && findings[0].is_about(&Value::text("m1")));
    assert!(!findings[0].is_about(&Value::text("m2")));
    assert_eq!(found(&text("'s', 'm2'"))[0].1, "r, m1");
}

#[test]
fn an_unrelated_heartbeat_does_not_block_a_stuck_row() {
    let text = "scenario T
  until 10min
database d
  table outbox (id int primary key)
  table nodes (name text primary key, beat timestamptz)
  insert into outbox (id) values (1)
  insert into nodes (name) values ('N1')
service N1 on d
  every 1min update nodes set beat = now() where name = 'N1'
promise no d.outbox
expect stuck 1
";
    assert_eq!(found(text), one("stuck", "1"));
}

#[test]
fn a_call_without_reply_blocks() {
    let text = "scenario T
  until 10min
outside bank (id int) takes 1h
broker b
  queue q
service S
  at 0s publish q (id = 1)
  receive q as m
    call bank (id = m.id)
    ack m
promise no b.q
expect blocked 1
";
    assert_eq!(found(text), one("blocked", "1"));
}

#[test]
fn a_wrong_value_is_not_told_as_a_number_of_rows() {
    let text = "\
scenario leave
database payroll
  table balances (days int)
service Payroll on payroll
  at 0s insert into balances (days) values (24)
promise value (select days from payroll.balances) = 27
";
    let (scenario, _, findings) = judged(text);
    assert_eq!(
        verdict::sentence(&findings[0], &scenario, Language::En),
        "At the end, the value from the table “balances” is 24 instead of 27."
    );
    assert_eq!(
        verdict::sentence(&findings[0], &scenario, Language::De),
        "Am Ende ist der Wert aus Tabelle balances 24 statt 27."
    );
}

#[test]
fn two_rows_that_share_a_value_are_not_called_one_row_written_twice() {
    let (scenario, _, findings) = judged(
        "scenario seats
database box
  table bookings (id int primary key, seat text)
service Booking on box
  at 0s
    insert into bookings (id, seat) values (1, 'A1')
    insert into bookings (id, seat) values (2, 'A1')
promise at most one box.bookings for each box.bookings matching effect.seat = cause.seat
",
    );
    assert_eq!(
        verdict::sentence(&findings[0], &scenario, Language::En),
        "The promise counts 2 entries in the table “bookings” for booking 1."
    );
}

#[test]
fn a_message_in_the_queue_of_a_subscriber_is_named_after_its_topic() {
    let (scenario, _, findings) = judged(
        "scenario T
database billing
  table invoices (order_id int)
broker bus
  queue to_billing
  topic orders to to_billing
service Shop
  at 0s publish orders (id = 7)
service Billing on billing
  receive to_billing as m
    ack m
promise one billing.invoices for each bus.to_billing matching effect.order_id = cause.id
",
    );
    let name = verdict::subject_name(&findings[0].subject, &scenario.program, Language::En);
    assert_eq!(name, "order 7");
}
