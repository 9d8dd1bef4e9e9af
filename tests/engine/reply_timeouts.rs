//! `within`: how long a client waits for an answer, and what becomes of a request that it no longer waits for.

use crate::support::{kinds, run_text, traced};
use crashpoint::engine::simulation::Trace;
use crashpoint::engine::simulation::trace::{EventKind, StepOutcome};
use crashpoint::model::program::Relation;

/// A service that tries to pay until it gets an answer, at most three times.
fn paying(takes: &str, within: &str, fault: &str) -> String {
    format!(
        "scenario T
  until 1h
database shop
  table orders (id int primary key, state text not null default 'open')
  insert into orders (id) values (1)
outside bank (order_id int) takes {takes}
service Shop on shop
  at 0s
    repeat 3 times
      try
        call bank (order_id = 1) {within}
        update orders set state = 'paid' where id = 1
        break
      on timeout
        update orders set state = 'unclear' where id = 1
{fault}
promise one bank for each shop.orders matching effect.order_id = cause.id
"
    )
}

fn payments(trace: &Trace) -> Vec<i64> {
    let facts = trace.last.facts(Relation::Outside(0)).iter();
    facts.map(|fact| fact.stamp.at).collect()
}

fn states(trace: &Trace) -> Vec<String> {
    let rows = trace.last.rows(0, 0).into_iter();
    rows.map(|(_, row)| row.values()[1].to_string()).collect()
}

#[test]
fn a_client_waits_for_a_slow_party_unless_it_has_a_timeout() {
    assert_eq!(kinds(&paying("20s", "", "")), [""; 0]);
    let (found, trace) = traced(&paying("20s", "within 5s", ""));
    assert_eq!(found, ["duplicate"]);
    // Each attempt takes effect 20 s after it was sent; the next one was sent 5 s later.
    assert_eq!(payments(&trace), [20_001, 25_003, 30_005]);
    assert_eq!(states(&trace), ["unclear"]);
    let gave_up = trace
        .events
        .iter()
        .filter(|event| matches!(event.kind, EventKind::GaveUp { .. }));
    assert_eq!(
        gave_up.map(|event| event.at).collect::<Vec<_>>(),
        [5_000, 10_002, 15_004]
    );
    assert_eq!(kinds(&paying("20s", "within 30s", "")), [""; 0]);
    assert_eq!(kinds(&paying("20s", "within forever", "")), [""; 0]);
}

#[test]
fn an_answer_in_time_ends_the_wait_and_the_run() {
    let text = paying("2s", "within 30min", "").replace("  until 1h\n", "");
    let trace = run_text(&text);
    assert_eq!(
        (payments(&trace), states(&trace)),
        (vec![2_001], vec!["paid".to_owned()])
    );
    assert!(trace.ended_at < 3_000, "{}", trace.ended_at);
}

#[test]
fn a_lost_reply_is_awaited_for_the_stated_time() {
    let lost = |within: &str| run_text(&paying("1ms", within, "lose reply Shop.call-bank.1"));
    let second = |within: &str| payments(&lost(within)).get(1).copied();
    assert_eq!(second(""), Some(5_004), "5 s are usual");
    assert_eq!(second("within 20s"), Some(20_004));
    assert_eq!(second("within 500ms"), Some(504));
    assert_eq!(second("within forever"), None);
    assert_eq!(states(&lost("within forever")), ["open"]);
}

#[test]
fn a_client_that_waits_for_ever_loses_its_wait_only_with_its_process() {
    let text = paying(
        "1ms",
        "within forever",
        "lose reply Shop.call-bank.1\ndown Shop at 1min for 5s",
    )
    .replace("  at 0s\n", "  start\n");
    assert_eq!(payments(&run_text(&text)), [2, 65_002]);
}

#[test]
fn a_party_that_goes_down_with_a_request_does_not_end_the_wait_before_its_time() {
    let text = |within: &str| paying("10s", within, "down bank at 2s for 1s");
    let second = |within: &str| payments(&run_text(&text(within))).first().copied();
    assert_eq!(second(""), Some(5_002 + 10_001));
    assert_eq!(second("within 30s"), Some(30_002 + 10_001));
    assert_eq!(second("within forever"), None);
}

/// A statement that waits for a row lock, held for ten seconds.
fn locked(before: &str, statement: &str) -> String {
    format!(
        "scenario T
database shop
  table stock (id int primary key, amount int not null)
  table log (text text)
  insert into stock (id, amount) values (1, 10)
service Holder on shop
  at 0s
    begin
    select id from stock where id = 1 for update
    sleep 10s
    commit
service Buyer on shop
  at 1s
{before}    {statement}
    on timeout
      rollback
      on unreachable closed = true
      insert into log (text) values ('gave up')
    commit
"
    )
}

#[test]
fn a_statement_continues_at_the_database_after_its_client_gave_up() {
    let amount = |text: &str| {
        let trace = run_text(text);
        let log = trace.last.rows(0, 1).len();
        (trace.last.rows(0, 0)[0].1.values()[1].to_string(), log)
    };
    let update = "update stock set amount = amount - 1 where id = 1";
    assert_eq!(amount(&locked("", update)), ("9".to_owned(), 0));
    assert_eq!(amount(&locked("", &format!("{update} within 2s"))), ("9".to_owned(), 1));
    // Its transaction ends with the connection, once the statement is done.
    let within = "    begin\n    insert into log (text) values ('begun')\n";
    assert_eq!(amount(&locked(within, update)), ("9".to_owned(), 1));
    assert_eq!(
        amount(&locked(within, &format!("{update} within 2s"))),
        ("10".to_owned(), 1)
    );
}

#[test]
fn an_abandoned_statement_sees_the_earlier_changes_of_its_transaction() {
    let before = "    begin\n    insert into stock (id, amount) values (2, 5)\n";
    let text = locked(before, "changed = update stock set amount = 0 within 2s");
    let trace = run_text(&text);
    let left = trace.events.iter().find_map(|event| match &event.kind {
        EventKind::Step {
            orphan: true, outcome, ..
        } => Some(outcome.clone()),
        _ => None,
    });
    assert_eq!(left, Some(StepOutcome::Rows(2)));
    assert_eq!(trace.last.rows(0, 0).len(), 1);
}

#[test]
fn a_called_service_finishes_its_work_after_its_caller_gave_up() {
    let text = "scenario T
database shop
  table done (id serial primary key)
service Client
  at 0s
    repeat 2 times
      call Worker.work() within 3s
      on timeout sleep 1ms
service Worker on shop
  handle work()
    sleep 10s
    insert into done (id) values (default)
promise at most 1 shop.done
";
    assert_eq!(kinds(text), ["growth"]);
}

/// A publish whose confirm comes late or never, and a note of the error class.
fn published(request: &str, fault: &str) -> (usize, Vec<String>, i64) {
    let text = format!(
        "scenario T
broker rabbit
  queue events
database shop
  table log (text text)
service Shop on shop
  at 0s
    {request}
    on timeout insert into log (text) values ('timeout')
{fault}
"
    );
    let trace = run_text(&text);
    let log = trace.last.rows(0, 0).into_iter();
    let log = log.map(|(_, row)| row.values()[0].to_string()).collect();
    (trace.last.facts(Relation::Queue(0)).len(), log, trace.ended_at)
}

#[test]
fn a_publisher_waits_for_its_confirm_as_long_as_it_says() {
    let timeout = vec!["timeout".to_owned()];
    let late = "delay Shop.publish-events.1 by 10s";
    assert_eq!(published("publish events (id = 1) within 2s", late).1, timeout);
    assert_eq!(
        published("publish events (id = 1) within 2s", late).0,
        1,
        "it still arrives"
    );
    assert_eq!(published("publish events (id = 1) within 1min", late).1, [""; 0]);
    let sent = "sent = publish events (id = 1) async\n    confirm sent";
    let lost = "lose reply Shop.publish-events.1";
    assert_eq!(published(sent, lost).1, timeout);
    let (_, log, ended) = published(&format!("{sent} within 30s"), lost);
    assert_eq!((log, ended / 1000), (timeout.clone(), 30));
    assert_eq!(published(&format!("{sent} within forever"), lost).1, [""; 0]);
    assert_eq!(published(&format!("{sent} within 2s"), late).1, timeout);
}

#[test]
fn a_late_publish_stays_within_the_transaction_that_its_client_gave_up() {
    let text = "begin on rabbit\n    publish events (id = 1) within 2s";
    assert_eq!(published(text, "delay Shop.publish-events.1 by 10s").0, 0);
}
