//! Runs in which a similar, but wrong or weaker explanation is close at hand.

use super::judged;
use crashpoint::base::texts::Language;
use crashpoint::judge::verdict::broken_points;
use crashpoint::judge::why::Explainer;

/// Checks the explanation of the worst finding, or why the run is healthy.
#[track_caller]
fn assert_says(text: &str, expected: &str) {
    let (scenario, trace, findings) = judged(text);
    let explainer = Explainer::new(&scenario, &trace);
    let why = match findings.first() {
        Some(finding) => explainer.why(finding),
        None => explainer.why_healthy(),
    };
    let said = why.conclusion(&scenario.program, Language::En);
    assert!(said.contains(expected), "{said}");
}

#[test]
fn a_computed_result_is_traced_to_the_table_that_was_read() {
    let text = "\
scenario computed
database shop
  table orders (id int primary key)
  table other (id int)
  table parcels (order_id int)
service Shop on shop
  at 0s insert into orders (id) values (1)
service Worker x2 on shop
  at 1s
    rows = select id + 1 as next from orders
    insert into parcels (order_id) values (:rows.next - 1)
promise one shop.parcels for each shop.orders matching effect.order_id = cause.id
";
    assert_says(text, "Nothing marks the row in the table “orders” as done");
}

#[test]
fn a_join_that_excludes_a_row_names_the_condition() {
    let text = "\
scenario join
  until 1min
database shop
  table jobs (id int primary key, state text, owner int)
  table owners (id int primary key)
  insert into owners (id) values (1)
  insert into jobs (id, state, owner) values (1, 'running', 1)
service Worker on shop
  every 10s
    rows = select jobs.id from jobs join owners on owners.id = jobs.owner where jobs.state = 'new'
    for row in rows delete from jobs where id = :row.id
promise no shop.jobs
";
    assert_says(text, "has state = 'running'");
}

#[test]
fn a_row_with_the_same_key_is_named_as_the_obstacle() {
    let text = "\
scenario obstacle
  until 10s
broker mq
  queue q lease 30s
database app
  table done (id int primary key)
  insert into done (id) values (1)
service Client
  at 1s publish q (id = 1)
service Worker on app
  receive q as m
    insert into done (id) values (:m.id)
    ack m
promise no mq.q
";
    assert_says(text, "A row in the table “done” is in the way");
}

#[test]
fn a_read_after_the_commit_is_not_too_early() {
    let text = "\
scenario late-read
database shop
  table orders (id int primary key, state text)
broker mq
  queue q
outside bank (id int)
service Shop on shop
  at 1s
    begin
    insert into orders (id, state) values (1, 'new')
    publish q (id = 1)
    commit
service Worker on shop
  receive q as m
    sleep 1s
    rows = select id from orders where id = :m.id and state = 'paid'
    if rows call bank (id = m.id)
    ack m
promise one bank for each shop.orders matching effect.id = cause.id
";
    assert_says(text, "found no matching row in the table “orders”");
}

#[test]
fn one_insert_of_two_rows_is_not_executed_twice() {
    let text = "\
scenario two-rows
database shop
  table orders (id int primary key)
  table parcels (order_id int)
service Shop on shop
  at 0s
    insert into orders (id) values (1)
    insert into parcels (order_id) values (1), (1)
promise one shop.parcels for each shop.orders matching effect.order_id = cause.id
";
    assert_says(text, "No known cause fits");
}

#[test]
fn a_kill_between_two_steps_is_not_called_a_crash() {
    let text = "\
scenario killed
database shop
  table orders (id int primary key)
broker mq
  queue q
service Shop on shop
  at 0s
    insert into orders (id) values (1)
    publish q (id = 1)
pause after Shop.insert-orders.1 for 1min
stop Shop at 1s grace 1s
promise one mq.q for each shop.orders matching effect.id = cause.id
";
    assert_says(text, "was killed at the end of its grace period, after the insert");
}

#[test]
fn a_mark_after_a_handled_failure_is_named() {
    let text = "\
scenario marked
database shop
  table outbox (id int primary key, sent boolean default false)
  insert into outbox (id) values (5)
broker mq
  queue q
service Relay on shop
  every 1s
    rows = select id from outbox where not sent
    for row in rows
      publish q (id = row.id)
      on refused sleep 1ms
      update outbox set sent = true where id = :row.id
refuse Relay.publish-q.1
promise one mq.q for each shop.outbox matching effect.id = cause.id
";
    assert_says(text, "then Relay marked the row in the outbox as “sent”.");
}

#[test]
fn a_queue_keeps_the_messages_of_a_receiver_that_is_down() {
    let text = "\
scenario receiver-down
broker mq
  queue q lease 30s
database app
  table done (id int primary key)
service Client
  at 1s publish q (id = 1)
service Worker on app
  receive q as m
    insert into done (id) values (:m.id)
    ack m
down Worker at 500ms for 10s
promise one app.done for each mq.q matching effect.id = cause.id
";
    assert_says(text, "The queue “q” kept the messages");
}

#[test]
fn a_refused_late_acknowledgement_is_named_as_the_protection() {
    let text = "\
scenario late-ack
broker mq
  queue q lease 2s
outside bank (id int)
service Client
  at 1s publish q (id = 1)
service Worker
  receive q as m
    if m.deliveries = 1 sleep 3s
    ack m
    call bank (id = m.id)
promise one bank for each mq.q matching effect.id = cause.id
";
    assert_says(text, "refused the late acknowledgement");
}

#[test]
fn the_inbox_row_of_an_earlier_delivery_is_named_as_the_protection() {
    let text = "\
scenario redelivered
broker mq
  queue q
database app
  table inbox (id int primary key)
service Client
  at 1s publish q (id = 1)
service Worker on app
  receive q as m
    known = select id from inbox where id = :m.id
    if not known insert into inbox (id) values (:m.id)
    ack m
crash before Worker.ack.1
promise one app.inbox for each mq.q matching effect.id = cause.id
";
    assert_says(text, "found the row in the inbox");
}

#[test]
fn the_inbox_row_of_another_copy_is_named_as_the_protection() {
    let text = "\
scenario sent-twice
broker mq
  queue q
database app
  table inbox (id int primary key)
outside orders (id int)
service Client
  at 1s
    call orders (id = 1)
    publish q (id = 1)
    on timeout publish q (id = 1)
service Worker on app
  receive q as m
    known = select id from inbox where id = :m.id
    if not known insert into inbox (id) values (:m.id)
    ack m
lose reply Client.publish-q.1
promise one app.inbox for each orders matching effect.id = cause.id
";
    assert_says(text, "found the row in the inbox");
}

#[test]
fn the_count_of_broken_points_names_their_common_subject() {
    let (scenario, _, findings) = judged(crashpoint::catalog::scenarios::find("O1").expect("a preset").text);
    let said = broken_points(&[&findings[0], &findings[0]], &scenario.program, Language::En);
    assert_eq!(said, ["2 lose order 1001"]);
}

#[test]
fn an_automatic_commit_before_the_work_is_named() {
    let text = "\
scenario auto-commit
broker mq
  queue log partitions 1
outside bank (id int)
service Client
  at 1s publish log (id = 1)
service Worker
  client mq auto commit 1s
  receive log as m
    sleep 1min
    call bank (id = m.id)
crash before Worker.call-bank.1
promise one bank for each mq.log matching effect.id = cause.id
";
    assert_says(text, "was committed automatically although the work was not done");
}
