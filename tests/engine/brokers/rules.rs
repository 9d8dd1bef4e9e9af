//! Broker rules in complete runs: prefetch, redelivery, message groups, deduplication, limits, expiry.
//!
//! Each scenario runs with and without the rule, under the faults that show the difference. Rows, times and findings at
//! the end are compared.

use crate::support;
use crate::support::{read, run_text};
use crashpoint::engine::simulation::{EVENTS_MAX, Trace, run};
use crashpoint::judge::verdict;
use crashpoint::model::program::{Fault, FaultTime, Point, Side, StepName, StepVisits};

fn kinds(text: &str) -> Vec<&'static str> {
    let mut kinds = support::kinds(text);
    kinds.dedup();
    kinds
}

/// First column of the first table, in the order of insertion.
fn rows(trace: &Trace) -> Vec<String> {
    let rows = trace.last.rows(0, 0).into_iter();
    rows.map(|(_, row)| row.values()[0].to_string()).collect()
}

/// Times of the events whose canonical line contains `words`, such as `delivery q:2 number 1`.
fn times(trace: &Trace, words: &str) -> Vec<i64> {
    let text = trace.canonical();
    let lines = text.lines().filter(|line| line.contains(words));
    let time = |line: &str| line.split(' ').nth(1).and_then(|at| at.parse().ok());
    lines.filter_map(time).collect()
}

/// Five messages with one key. The receiver rejects the first one once.
fn rejects_once(rules: &str, receive: &str, nack: &str) -> String {
    format!(
        "scenario rejecting
database app
  table seen (n int)
broker b
  queue q {rules}
service Sender
  at 0s
    n = 0
    repeat 5 times
      publish q (id = n, key = 'k')
      n = n + 1
service K on app
  receive q {receive} as m
    sleep 100ms
    if m.id = 0 and m.deliveries = 1
      {nack}
      done
    insert into seen (n) values (:m.id)
    ack m
promise app.seen in order of n
expect out of order
"
    )
}

#[test]
fn prefetched_messages_overtake_a_redelivery() {
    for (rules, receive, nack, sequence) in [
        ("", "", "nack m", ["0", "1", "2", "3", "4"]),
        ("", "prefetch 5", "nack m", ["1", "2", "3", "4", "0"]),
        ("lease 60s", "prefetch 5", "nack m after 1s", ["1", "2", "3", "4", "0"]),
        (
            "lease 60s grouped",
            "prefetch 5",
            "nack m after 1s",
            ["0", "1", "2", "3", "4"],
        ),
    ] {
        let text = rejects_once(rules, receive, nack);
        assert_eq!(rows(&run_text(&text)), sequence, "{text}");
    }
}

/// Two messages for a receiver that works 40 s on each and renews the lease of the current one.
fn slow_receiver(receive: &str) -> String {
    format!(
        "scenario slow
  until 10min
database app
  table runs (id text)
broker b
  queue q lease 10s
service Sender
  at 0s
    publish q (id = 'm1')
    publish q (id = 'm2')
service K on app
  receive q {receive} as m
    keep m every 5s
    work: sleep 40s
    insert into runs (id) values (:m.id)
    ack m
promise one app.runs for each b.q matching effect.id = cause.id
expect healthy
"
    )
}

#[test]
fn a_visibility_timeout_in_the_prefetch_buffer_causes_a_duplicate() {
    assert_eq!(kinds(&slow_receiver("")), [""; 0]);
    assert_eq!(kinds(&slow_receiver("prefetch 10")), ["duplicate"]);
    let trace = run_text(&slow_receiver("prefetch 10"));
    // Accepted at 3 ms, prefetched at once. The lease ends 10 s later, and again after each redelivery.
    let deliveries = times(&trace, "delivery q:2 ");
    assert_eq!(deliveries[..3], [4, 10_004, 20_004]);
    assert_eq!(rows(&trace)[..3], ["m1", "m2", "m2"]);
}

/// Three messages: the first is in progress and the others are in the prefetch buffer when the fault strikes.
fn prefetching(rules: &str, fault: &str) -> String {
    format!(
        "scenario buffered
database app
  table runs (id text)
broker b
  queue q {rules}
service Sender
  at 0s
    publish q (id = 'm1')
    publish q (id = 'm2')
    publish q (id = 'm3')
service K on app
  receive q prefetch 3 as m
    work: sleep 100ms
    insert into runs (id) values (:m.id)
    ack m
{fault}
promise one app.runs for each b.q matching effect.id = cause.id
expect healthy
"
    )
}

#[test]
fn prefetched_messages_are_processed_one_at_a_time_and_in_order() {
    let trace = run_text(&prefetching("lease 30s", ""));
    assert_eq!(rows(&trace), ["m1", "m2", "m3"]);
    let works = times(&trace, "work.");
    assert!(works.windows(2).all(|pair| pair[1] >= pair[0] + 100), "{works:?}");
    let fetched = times(&trace, "delivery q:");
    assert!(
        fetched.iter().all(|at| *at < works[0]),
        "fetched while the first was at work"
    );
}

#[test]
fn a_crash_drops_the_prefetch_buffer_and_its_messages_are_redelivered() {
    let bound = run_text(&prefetching("", "crash after K.work.1 restart 5s"));
    let crash = times(&bound, "crash");
    for message in 1..=3 {
        assert_eq!(times(&bound, &format!("returned q:{message}")), crash);
    }
    let leased = run_text(&prefetching("lease 30s", "crash after K.work.1 restart 5s"));
    assert_eq!(times(&leased, "returned"), [0; 0]);
    let again = times(&leased, "delivery q:3 number 2");
    assert!(again[0] >= 30_000, "{again:?}");
    for trace in [bound, leased] {
        let mut done = rows(&trace);
        done.sort();
        assert_eq!(done, ["m1", "m2", "m3"]);
    }
}

#[test]
fn a_crash_during_a_database_step_returns_connection_bound_deliveries_at_once() {
    let trace = run_text(&prefetching("", "crash during K.insert-runs.1 restart 5s"));
    for message in 1..=3 {
        assert_eq!(times(&trace, &format!("returned q:{message}")), times(&trace, "crash"));
    }
    // The insert was in flight and completes; then the message is redelivered.
    assert_eq!(rows(&trace), ["m1", "m1", "m2", "m3"]);
}

#[test]
fn a_broken_connection_drops_the_prefetch_buffer() {
    let bound = run_text(&prefetching("", "lose request K.ack.1"));
    let lost = times(&bound, "request lost");
    for message in 1..=3 {
        assert_eq!(times(&bound, &format!("returned q:{message}")), lost);
    }
    assert_eq!(times(&bound, "delivery q:2 number 2").len(), 1);
    // The prefetched deliveries of 2 and 3 are dropped.
    let done = rows(&bound);
    assert_eq!(done.iter().filter(|id| *id == "m2").count(), 1, "{done:?}");
    assert_eq!(done.iter().filter(|id| *id == "m3").count(), 1, "{done:?}");
}

#[test]
fn a_broker_crash_drops_prefetched_messages_without_lease() {
    let bound = run_text(&prefetching("", "down b at 50ms for 1s"));
    assert_eq!(times(&bound, "returned"), [50, 50, 50]);
    assert_eq!(rows(&bound).iter().filter(|id| *id == "m3").count(), 1);
    let leased = run_text(&prefetching("lease 30s", "down b at 50ms for 20ms"));
    assert_eq!(times(&leased, "returned"), [0; 0]);
    assert_eq!(rows(&leased), ["m1", "m2", "m3"], "worked on from the buffer");
}

#[test]
fn a_duplicate_within_the_deduplication_window_is_confirmed_and_not_stored() {
    let text = |rule: &str| {
        format!(
            "scenario again
database app
  table seen (id text)
broker b
  queue q lease 30s {rule}
service Sender
  at 0s publish q (id = 'x')
  at 3s
    again: publish q (id = 'x')
service K on app
  receive q as m
    insert into seen (id) values (:m.id)
    ack m
promise at most 1 app.seen
"
        )
    };
    assert_eq!(kinds(&text("dedupe 5min")), [""; 0]);
    assert_eq!(kinds(&text("dedupe while queued")), ["growth"]);
    let trace = run_text(&text("dedupe 5min"));
    assert!(trace.canonical().contains("again.1 line 9 ok message q:1"));
    assert_eq!(times(&trace, "discarded copy of q:1"), times(&trace, "again.1"));
}

#[test]
fn a_topic_publishes_to_no_queue_if_one_is_full() {
    let text = "scenario full
database app
  table said (n int, what text)
broker b
  queue small capacity 1
  queue large
  topic t to large, small
service Sender on app
  at 0s
    n = 0
    repeat 2 times
      n = n + 1
      try
        publish t (id = n)
        insert into said (n, what) values (:n, 'ok')
      on refused
        insert into said (n, what) values (:n, 'refused')
promise at most 1 b.large
promise at most 1 b.small
";
    let trace = run_text(text);
    assert!(trace.canonical().contains("n=2 what=refused"));
    assert_eq!(kinds(text), [""; 0]);
}

#[test]
fn an_unroutable_message_is_refused_or_confirmed_as_the_topic_says() {
    let text =
        |rule: &str| format!("scenario nobody\nbroker b\n  topic t {rule}\nservice S\n  at 0s publish t (id = 1)\n");
    assert!(run_text(&text("")).canonical().contains("Refused: unroutable"));
    assert!(
        run_text(&text("unroutable refused"))
            .canonical()
            .contains("Refused: unroutable")
    );
    let confirmed = run_text(&text("unroutable confirmed"));
    assert!(confirmed.canonical().contains("publish-t.1 line 5 ok"));
    assert_eq!(times(&confirmed, "discarded t"), [1]);
}

#[test]
fn an_expired_message_moves_to_the_dead_letter_queue() {
    let text = |rules: &str| {
        format!(
            "scenario old
broker b
  queue q expires 1h {rules}
  queue d
service S
  at 0s publish q (id = 1)
promise no b.q
promise no b.d
"
        )
    };
    assert_eq!(kinds(&text("")), [""; 0]);
    assert_eq!(kinds(&text("dead d")), ["dead-lettered"]);
    assert_eq!(times(&run_text(&text("dead d")), "expired q:1 to d"), [3_600_001]);
}

#[test]
fn a_void_expiry_timer_does_not_keep_a_quiescent_run_going() {
    let text = "scenario taken
broker b
  queue q expires 1h
service S
  at 0s publish q (id = 1)
service K
  receive q as m ack m
service Poller
  every 10s
    sleep 1s
";
    let trace = run_text(text);
    assert!(trace.ended_at < 60_000, "{}", trace.ended_at);
}

#[test]
fn a_message_behind_another_of_its_group_is_reported_as_blocked() {
    let text = "scenario head
  until 5min
broker b
  queue q lease 30s grouped
service S
  at 0s
    publish q (id = 1, key = 'a')
    publish q (id = 2, key = 'a')
    publish q (id = 3, key = 'b')
service K
  receive q as m
    if m.id = 1
      keep m every 10s
      sleep 1h
    ack m
service L
  receive q as m
    ack m
promise no b.q where id = 2
promise no b.q where id = 3
";
    assert_eq!(kinds(text), ["blocked"]);
}

/// Faults at a crash point: crash or pause of the process, broker down, network cut, lost request or reply.
fn faults_at(point: &Point, next: Option<StepName>) -> Vec<Fault> {
    let visits = |first: &StepName| StepVisits {
        first: first.clone(),
        and_all_later: false,
    };
    let mut faults = vec![
        Fault::Crash(point.clone(), Some(5_000)),
        Fault::Pause(point.clone(), 300_000),
        Fault::Down("b".into(), FaultTime::Point(point.clone()), 1_000),
        Fault::Cut("b".into(), "K".into(), FaultTime::Point(point.clone()), 120_000),
    ];
    if let Some(step) = next {
        let during = Point {
            side: Side::During,
            step: step.clone(),
        };
        faults.push(Fault::Crash(during, Some(5_000)));
        faults.push(Fault::LoseRequest(visits(&step)));
        faults.push(Fault::LoseReply(visits(&step)));
    }
    faults
}

#[test]
#[ignore = "slow: make test-all"]
fn no_fault_makes_a_prefetching_receiver_lose_a_message_or_break_the_order_of_a_group() {
    let mut runs = 0;
    for like in ["", "like rabbitmq", "like sqs-fifo", "like artemis"] {
        for rules in [
            "",
            "lease 30s",
            "lease 30s grouped",
            "grouped",
            "grouped dedupe 5min expires 1h",
        ] {
            for instances in ["", "x2"] {
                let text = format!(
                    "scenario anything
database app
  table runs (n int)
broker b {like}
  queue q {rules}
service Sender
  at 0s
    n = 0
    repeat 4 times
      n = n + 1
      publish q (id = n, key = 'k')
service K {instances} on app
  receive q prefetch 3 as m
    work: sleep 50ms
    insert into runs (n) values (:m.id)
    ack m
promise at least one app.runs for each b.q matching effect.n = cause.id
promise no b.q
"
                );
                let scenario = read(&text);
                let in_sequence = scenario.program.queues[0].rules.grouped;
                for crash_point in run(&scenario.program, &[], EVENTS_MAX).crash_points {
                    let next = crash_point.also().map(|also| also.step);
                    for fault in faults_at(&crash_point.point, next) {
                        let trace = run(&scenario.program, std::slice::from_ref(&fault), EVENTS_MAX);
                        runs += 1;
                        let findings = verdict::judge(&scenario, &trace.last);
                        assert_eq!(findings, [], "{fault}\n{text}\n{}", trace.canonical());
                        let mut first: Vec<String> = rows(&trace);
                        let mut seen = std::collections::BTreeSet::new();
                        first.retain(|n| seen.insert(n.clone()));
                        assert!(
                            !in_sequence || first.is_sorted(),
                            "{fault}\n{text}\n{}",
                            trace.canonical()
                        );
                    }
                }
            }
        }
    }
    assert!(runs > 4_000, "{runs} runs");
}

/// The receiver extends the first delivery by one second and does not acknowledge it.
fn extends_once(rules: &str, fault: &str) -> Trace {
    run_text(&format!(
        "scenario s
broker b
  queue q {rules}
service P
  at 0s publish q (id = 1)
service C
  receive q as m
    if m.deliveries = 1
      extend m by 1s
    else
      ack m
{fault}
"
    ))
}

#[test]
fn a_shortened_lease_ends_at_its_new_time() {
    assert_eq!(times(&extends_once("lease 30s", ""), "lease ended q:1"), [1_003]);
}

#[test]
fn an_extended_delivery_without_a_lease_returns_with_its_connection() {
    let trace = extends_once("", "crash after C.extend.1");
    assert_eq!(times(&trace, "delivery q:1 number 2").len(), 1);
}

#[test]
fn a_receiver_that_crashes_as_its_window_closes_asks_for_no_further_message() {
    let trace = run_text(
        "scenario s
broker b
  queue q lease 30s
outside bank (id int)
service P
  at 0s publish q (id = 1)
  at 1001ms publish q (id = 2)
service C
  receive q prefetch 4 batch 2 within 1s as m
    call bank (id = 1)
    ack m
crash during C.call-bank.1
",
    );
    assert_eq!(times(&trace, "delivery q:2 number 1"), [6_004]);
}
