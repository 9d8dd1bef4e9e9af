//! Outages and frozen processes: redelivery during an outage, memberships of frozen consumers, full dead-letter queues.

use crate::support;
use crate::support::{kinds, read, run_text, traced};
use crashpoint::catalog::scenarios;
use crashpoint::engine::simulation::run;
use crashpoint::engine::simulation::trace::EventKind;
use crashpoint::judge::verdict;
use crashpoint::language;
use crashpoint::model::program::Fault;
use crashpoint::search::{FaultFilter, Search, SearchAnswer, SearchQuery};
use std::rc::Rc;

/// An inbox whose handler is `body`; the queue has `rules`.
fn inbox(rules: &str, receive: &str, body: &str, faults: &str) -> String {
    format!(
        "\
scenario inbox
database shop
  table parcels (id int primary key)
broker rabbit
  queue orders {rules}
service Web
  at 1s times 3 every 1ms
    number = fresh('n')
    publish orders (id = number)
service Warehouse on shop
  receive orders {receive} as m
{body}
    ack m
{faults}
promise one shop.parcels for each rabbit.orders matching 'n-' || effect.id = cause.id
  waiting in rabbit.orders where id = cause.id
"
    )
}

const INSERT: &str = "    insert into parcels (id) values (split_part(:m.id, '-', 2)::int) on conflict do nothing";

#[test]
fn an_outage_costs_few_attempts_and_no_search_reports_it() {
    let nack = format!("{INSERT}\n    on error\n      nack m\n      done");
    for (rules, receive, body) in [
        ("", "", INSERT),
        ("", "prefetch 10", INSERT),
        ("partitions 1", "", INSERT),
        ("", "", &*nack),
        ("lease 30s", "", &*nack),
    ] {
        let text = inbox(rules, receive, body, "down shop at 500ms for 1min");
        let (found, trace) = traced(&text);
        assert_eq!(found, [""; 0], "{text}");
        assert!(trace.events.len() < 1_500, "{} events\n{text}", trace.events.len());
    }
}

#[test]
fn a_message_is_redelivered_at_once_and_then_less_and_less_often() {
    let text = inbox("", "", "    fail", "").replace("scenario inbox", "scenario inbox\n  until 10s");
    let trace = run_text(&text);
    let failed = trace
        .events
        .iter()
        .filter(|event| matches!(event.kind, EventKind::PassFailed { .. }));
    let times: Vec<i64> = failed.map(|event| event.at).collect();
    let waits: Vec<i64> = times.windows(2).map(|pair| pair[1] - pair[0]).collect();
    assert!(waits.is_sorted(), "{waits:?}");
    // A limit of five deliveries is used up within the blink of an eye, as with a real broker.
    assert!(waits[..4].iter().sum::<i64>() < 50, "{waits:?}");
    assert_eq!(waits.last(), Some(&1_001), "{waits:?}");
}

fn searched(id: &str, text: &str, kinds: &[&str], events_max: u32) -> SearchAnswer {
    let scenario = Rc::new(language::parse(text).unwrap_or_else(|found| panic!("{id}: {found:?}")));
    let filters = kinds
        .iter()
        .map(|name| FaultFilter::named(name).expect("a kind"))
        .collect();
    let query = SearchQuery {
        faults_min: 0,
        whole: false,
        ..SearchQuery::singles(filters, events_max)
    };
    let mut search = Search::new(scenario, query);
    loop {
        if let Some(answer) = search.advance(u64::MAX, &mut |_| {}) {
            return answer;
        }
    }
}

#[test]
fn an_inbox_survives_an_outage_of_every_party() {
    for id in ["I2", "I15"] {
        let text = scenarios::find(id).expect("a preset").text;
        let text: String = text
            .lines()
            .filter(|line| !line.starts_with("crash"))
            .map(|line| format!("{line}\n"))
            .collect();
        assert_eq!(
            searched(id, &text, &["down"], 10_000),
            SearchAnswer::None { up_to: 1 },
            "{id}"
        );
    }
}

#[test]
fn a_search_reports_no_breach_of_a_run_that_was_stopped_at_the_limit() {
    let text = inbox("lease 1s", "", "    fail", "");
    assert_eq!(
        searched("endless", &text, &["down"], 200),
        SearchAnswer::None { up_to: 1 }
    );
}

/// Two consumers of a group; the first freezes or is cut off at work.
fn group(product: &str, rules: &str, fault: &str) -> String {
    format!(
        "\
scenario group
broker kafka {product}
  queue orders {rules}
outside bank (id int)
service Sender
  at 1s publish orders (id = 1)
  at 3min publish orders (id = 2)
service Payment x2
  receive orders as m
    work: sleep 1s
    call bank (id = m.id)
    ack m
{fault}
promise one bank for each kafka.orders matching effect.id = cause.id
"
    )
}

#[test]
fn a_frozen_consumer_loses_its_partitions_after_the_session_timeout() {
    for (product, rules, fault, expected) in [
        (
            "like kafka",
            "",
            "pause after Payment#1.work.1 for 2min",
            &["duplicate"][..],
        ),
        ("like kafka", "", "pause after Payment#1.work.1 for 40s", &[]),
        // The client repeats its commit, which counts while the session lasts.
        (
            "like kafka",
            "",
            "cut Payment kafka after Payment#1.work.1 for 40s",
            &[],
        ),
        (
            "like kafka",
            "",
            "cut Payment kafka after Payment#1.work.1 for 55s",
            &["duplicate"],
        ),
        (
            "",
            "partitions 1 lease 45s",
            "pause after Payment#1.work.1 for 2min",
            &["duplicate"],
        ),
        // Frozen for longer than the heartbeat timeout of its connection.
        (
            "like rabbitmq",
            "",
            "pause after Payment#1.work.1 for 3min",
            &["duplicate"],
        ),
        ("like rabbitmq", "", "pause after Payment#1.work.1 for 40s", &[]),
    ] {
        assert_eq!(
            kinds(&group(product, rules, fault)),
            expected,
            "{product} {rules} {fault}"
        );
    }
}

#[test]
fn a_consumer_that_froze_while_it_waited_joins_its_group_again() {
    let text = "\
scenario idle
broker kafka like kafka
  queue orders
outside bank (id int)
service Sender
  at 1s publish orders (id = 1)
  at 2min publish orders (id = 2)
  at 10min publish orders (id = 3)
service Payment
  receive orders as m
    call bank (id = m.id)
    ack m
pause after Payment.ack.1 for 5min
promise one bank for each kafka.orders matching effect.id = cause.id
";
    let (found, trace) = traced(text);
    assert_eq!(found, [""; 0]);
    let generations = trace
        .events
        .iter()
        .filter(|event| matches!(event.kind, EventKind::Rebalanced { .. }));
    assert_eq!(generations.count(), 3, "joined, left, joined again");
}

/// Two messages are given up; `queue` is their dead-letter queue.
fn dead_letters(queue: &str, promise: &str) -> String {
    format!(
        "\
scenario dead
broker b
  queue orders attempts 1 dead orders_dead
  queue orders_dead {queue}
  queue copies
service Web
  at 1s publish orders (id = 1)
  at 2s publish orders (id = 2)
service Orders
  receive orders as m
    nack m dead
{promise}
"
    )
}

#[test]
fn a_full_dead_letter_queue_loses_dead_letters() {
    let limit = "promise at most 1 b.orders_dead";
    assert_eq!(kinds(&dead_letters("", limit)), ["growth"]);
    assert_eq!(kinds(&dead_letters("capacity 1", limit)), [""; 0]);
    let kept = "promise one b.orders_dead for each b.orders matching effect.id = cause.id";
    assert_eq!(kinds(&dead_letters("capacity 1", kept)), ["lost"]);
    assert_eq!(kinds(&dead_letters("capacity 2", kept)), [""; 0]);
}

#[test]
fn a_redrive_leaves_what_the_target_has_no_room_for() {
    let redrive = "service Admin\n  at 5s redrive orders_dead to copies\npromise at most 1 b.copies\npromise at most 1 b.orders_dead";
    let text = dead_letters("", redrive).replace("queue copies", "queue copies capacity 1");
    assert_eq!(kinds(&text), [""; 0]);
}

#[test]
fn a_dead_letter_queue_accepts_what_was_moved_there_once() {
    let each = "promise one b.orders_dead for each b.orders matching effect.id = cause.id";
    assert_eq!(kinds(&dead_letters("", each)), [""; 0]);
    // Moved back, given up again: still the same two messages.
    let again = format!("service Admin\n  at 5s redrive orders_dead to orders\n{each}");
    assert_eq!(kinds(&dead_letters("", &again)), [""; 0]);
    let expired = dead_letters("", each)
        .replace("attempts 1 dead", "expires 1min dead")
        .replace("    nack m dead", "    done");
    assert_eq!(
        kinds(&expired.replace("receive orders as", "receive copies as")),
        [""; 0]
    );
    // Consumed from there: it was a dead letter all the same.
    let consumed = format!("service Support\n  receive orders_dead as m\n    ack m\n{each}");
    assert_eq!(kinds(&dead_letters("", &consumed)), [""; 0]);
}

#[test]
fn service_bus_has_a_dead_letter_queue_for_every_queue() {
    let text = |product: &str| {
        format!(
            "\
scenario bus
broker bus {product}
  queue orders
service Web
  at 1s publish orders (id = 1)
service Shipping
  receive orders as m
    nack m dead
promise no bus.orders.dead
"
        )
    };
    assert_eq!(kinds(&text("like servicebus")), ["dead-lettered"]);
    assert_eq!(kinds(&text("like jetstream")), ["stuck"]);
}

#[test]
fn fresh_values_in_memory_differ_between_instances_and_lives() {
    let text = "\
scenario names
database d
  table names (name text)
service S x2 on d
  memory name = fresh('s')
  start insert into names (name) values (:name)
crash after S#1.insert-names.1 restart 5s
";
    let trace = run_text(text);
    let rows = trace.last.rows(0, 0).into_iter();
    let names: Vec<String> = rows.map(|(_, row)| row.values()[0].to_string()).collect();
    assert_eq!(names, ["s-1", "s-2", "s-3"]);
}

#[test]
fn the_faults_of_this_file_strike() {
    let scenario = read(&group("like kafka", "", "pause after Payment#1.work.1 for 2min"));
    let faults: Vec<Fault> = support::faults(&scenario);
    let trace = run(&scenario.program, &faults, 10_000);
    assert_eq!(trace.not_reached().count(), 0);
    assert!(!verdict::judge(&scenario, &trace.last).is_empty());
}

#[test]
fn a_transaction_does_not_go_on_after_an_outage_of_its_database() {
    let text = |faults: &str| {
        format!(
            "scenario T
database d
  table orders (id int)
  table outbox (id int)
service Shop on d
  at 1s times 2 every 1min
    begin
    insert into orders (id) values (1)
    sleep 10s
    insert into outbox (id) values (1)
    commit
{faults}
"
        )
    };
    let delayed = "down d after Shop.sleep.1 for 2s\ndelay Shop.insert-outbox.1 by 5s";
    for faults in ["down d at 3s for 2s", "down d at 3s for 20s", delayed] {
        let trace = run_text(&text(faults));
        let rows = [0, 1].map(|table| trace.last.database(0).rows(table).count());
        assert_eq!(rows, [1, 1], "only the second transaction commits with {faults}");
    }
}

#[test]
fn a_receiver_that_resumes_with_prefetched_messages_sends_each_step_once() {
    let trace = run_text(
        "scenario s
broker b
  queue q
service P
  at 0s times 2 every 1ms publish q (id = 1)
  at 3ms publish q (id = 1)
service C
  receive q prefetch 10 as m
    sleep 4ms
pause after C.sleep.1 for 1s
",
    );
    let of_receiver = trace.visits.iter().filter(|visit| visit.step.instance == 1);
    assert_eq!(of_receiver.count(), 3);
}

#[test]
fn a_second_crash_of_a_called_service_leaves_the_next_request_of_its_caller_alone() {
    let trace = run_text(
        "scenario s
outside bank (id int) takes 10s
outside mail (id int) takes 20s
service A
  at 0s
    call B.pay()
    on timeout call mail (id = 1)
service B
  handle pay()
    call bank (id = 1)
crash during B.call-bank.1 restart 1s
down B at 8s for 1s
",
    );
    let mails = trace.last.facts(crashpoint::model::program::Relation::Outside(1));
    assert_eq!(mails.len(), 1);
}

#[test]
fn a_lost_reply_releases_the_locks_of_its_transaction_while_the_pass_goes_on() {
    let text = "\
scenario lost-reply
database shop
  table t (id int primary key, k int unique)
  insert into t (id, k) values (1, 1)
outside seen (id int)
service Writer on shop
  at 0s
    begin
    update t set k = 2 where id = 1
    on timeout sleep 1min
service Reader on shop
  at 10s
    select id from t for update nowait
    on error call seen (id = 1)
lose reply Writer.update-t.1
promise no seen
";
    assert_eq!(kinds(text), [""; 0]);
}

#[test]
fn a_delivery_in_flight_arrives_although_the_broker_goes_down() {
    let text = "\
scenario in-flight
broker mq
  queue q
outside bank (id int)
service Client
  at 1s publish q (id = 1)
service Worker
  receive q as m
    call bank (id = m.id)
    ack m
down mq at 1002ms for 5s
promise one bank for each mq.q matching effect.id = cause.id
";
    assert_eq!(kinds(text), ["duplicate"]);
}

#[test]
fn work_of_a_process_that_is_paused_beyond_until_is_unknown() {
    let text = "\
scenario paused
  until 10s
database shop
  table beats (n int)
broker mq
  queue q
outside bank (id int)
service Client on shop
  at 1s publish q (id = 1)
  every 1s insert into beats (n) values (1)
service Worker
  receive q as m
    call bank (id = m.id)
    ack m
pause before Worker.call-bank.1 for 30min
promise one bank for each mq.q matching effect.id = cause.id
  waiting in mq.q where id = cause.id
";
    let (scenario, trace) = (read(text), run_text(text));
    let assessment = verdict::assess(&scenario, trace.faults(), &trace.last, trace.ended);
    assert_eq!(assessment.verdict, verdict::Verdict::Unknown);
}
