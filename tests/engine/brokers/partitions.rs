//! Partitions and consumer groups in complete runs: independent groups, order per key, committed offsets, rebalances.

use crate::support::sweep;
use crate::support::{kinds, traced};
use crashpoint::engine::simulation::trace::EventKind;
use crashpoint::engine::simulation::{EVENTS_MAX, FaultFilter, Trace};
use crashpoint::judge::verdict;
use crashpoint::language;

/// Start of each generation and its number of members.
fn generations(trace: &Trace) -> Vec<(i64, u32, u32)> {
    let rebalanced = |event: &crashpoint::engine::simulation::trace::Event| match event.kind {
        EventKind::Rebalanced {
            generation, members, ..
        } => Some((event.at, generation, members)),
        _ => None,
    };
    trace.events.iter().filter_map(rebalanced).collect()
}

/// A consumer of two messages; `body` is its block.
fn consumer(body: &str, faults: &str) -> String {
    format!(
        "\
scenario consumer
database app
  table effects (id text unique)
broker kafka
  queue orders partitions 1
service Source
  at 10ms
    publish orders (id = 'M1')
    publish orders (id = 'M2')
service Consumer on app
  receive orders as m
{body}
{faults}
promise one app.effects for each kafka.orders matching effect.id = cause.id
promise no kafka.orders
"
    )
}

const EFFECT: &str = "    effect: insert into effects (id) values (:m.id) on conflict do nothing\n";

#[test]
fn an_offset_committed_before_the_work_loses_messages_in_a_crash() {
    let early = format!("    ack m\n{EFFECT}");
    assert_eq!(kinds(&consumer(&early, "")), [""; 0]);
    assert_eq!(
        kinds(&consumer(&early, "crash after Consumer.ack.1 restart 5s")),
        ["lost"]
    );
    let late = format!("{EFFECT}    ack m\n");
    for crash in [
        "after Consumer.effect.1",
        "after Consumer.ack.1",
        "during Consumer.ack.1",
        "before Consumer.effect.2",
    ] {
        assert_eq!(
            kinds(&consumer(&late, &format!("crash {crash} restart 5s"))),
            [""; 0],
            "{crash}"
        );
    }
}

#[test]
fn an_ack_after_the_work_survives_a_crash_at_every_crash_point() {
    let scenario = language::parse(&consumer(&format!("{EFFECT}    ack m\n"), "")).expect("it reads");
    let mut gaps = 0;
    sweep(
        &scenario.program,
        &[],
        &FaultFilter::CRASH,
        EVENTS_MAX,
        &mut |crash, world, _| {
            let point = crash.location().point().expect("a crash point");
            if &*point.step.service == "Consumer" {
                gaps += 1;
                let findings = verdict::judge(&scenario, world);
                assert!(findings.is_empty(), "{:?} {findings:?}", point);
            }
        },
    );
    assert_eq!(gaps, 6);
}

#[test]
fn an_ack_commits_the_offset_for_earlier_messages_too() {
    let (found, trace) = traced(&consumer(EFFECT, ""));
    assert_eq!(found, ["stuck", "stuck"]);
    assert_eq!(trace.last.groups(0)[0].positions, [(0, 2)]);
    let last = format!("{EFFECT}    if m.id = 'M2' ack m\n");
    assert_eq!(kinds(&consumer(&last, "")), [""; 0]);
}

/// One message for three services.
fn three_services(queue: &str, groups: [&str; 3]) -> String {
    let [a, b, c] = groups;
    format!(
        "\
scenario P12
database books
  table entries (id text)
database site
  table pages (id text)
database numbers
  table counts (id text)
broker kafka
  queue claims {queue}
service Claims
  at 1s publish claims (id = 'claim-1', key = '4711')
service Accounting on books
  receive claims {a} as m
    insert into entries (id) values (:m.id)
    ack m
service Portal on site
  receive claims {b} as m
    insert into pages (id) values (:m.id)
    ack m
service Statistics on numbers
  receive claims {c} as m
    insert into counts (id) values (:m.id)
    ack m
promise one books.entries for each kafka.claims matching effect.id = cause.id
promise one site.pages for each kafka.claims matching effect.id = cause.id
promise one numbers.counts for each kafka.claims matching effect.id = cause.id
promise no kafka.claims
"
    )
}

#[test]
fn a_plain_queue_delivers_once_and_partitions_deliver_once_per_consumer_group() {
    assert_eq!(kinds(&three_services("", ["", "", ""])), ["lost", "lost"]);
    let groups = ["group accounting", "group portal", "group statistics"];
    assert_eq!(kinds(&three_services("partitions 3", groups)), [""; 0]);
    // The default group is named after the service.
    assert_eq!(kinds(&three_services("partitions 3", ["", "", ""])), [""; 0]);
    let shared = ["group all", "group all", "group all"];
    assert_eq!(kinds(&three_services("partitions 3", shared)), ["lost", "lost"]);
}

/// Payments and cancellations of two claims. The keys 4711 and 4712 are in different partitions.
fn payments(instances: &str) -> String {
    format!(
        "\
scenario P9
database register
  table handled (claim text, seq int)
broker kafka
  queue payments partitions 2 lease 60s
outside bank (claim text, seq int) takes 20s
service Claims
  at 10ms
    publish payments (id = 1, key = '4711', seq = 1)
    publish payments (id = 2, key = '4711', seq = 2)
    publish payments (id = 3, key = '4712', seq = 1)
    publish payments (id = 4, key = '4712', seq = 2)
service Payment {instances} on register
  receive payments as m
    call bank (claim = m.key, seq = m.seq)
    insert into handled (claim, seq) values (:m.key, :m.seq)
    ack m
promise register.handled in order of seq per claim
promise one register.handled for each kafka.payments matching effect.claim = cause.key and effect.seq = cause.seq
"
    )
}

#[test]
fn messages_of_one_key_stay_in_order_while_other_partitions_continue() {
    let (found, two) = traced(&payments("x2"));
    assert_eq!(found, [""; 0]);
    let (_, one) = traced(&payments(""));
    let last = |trace: &Trace| trace.events.last().map_or(0, |event| event.at);
    assert!((80_000..81_000).contains(&last(&one)), "{}", last(&one));
    assert!((40_000..41_000).contains(&last(&two)), "{}", last(&two));
    // Both joined in the same instant: one generation.
    assert_eq!(generations(&two), [(2, 1, 2)]);
}

/// Two members. The first stops 5 s after the start by `leaves` or `faults`, without a delivery in flight.
fn leaving(rule: &str, leaves: &str, faults: &str) -> Trace {
    let text = format!(
        "\
scenario leaving
broker kafka
  queue log partitions 2 {rule}
service First
  receive log group g as m ack m
  at 5s
{leaves}
service Second
  receive log group g as m ack m
{faults}
"
    );
    traced(&text).1
}

#[test]
fn a_rebalance_follows_a_clean_exit_at_once_and_a_crash_after_the_session_timeout() {
    // Both members join at 1 ms: one rebalance.
    assert_eq!(
        generations(&leaving("lease 20s", "    exit", "")),
        [(2, 1, 2), (5_001, 2, 1)]
    );
    let crash = "crash after First.sleep.1 never";
    assert_eq!(
        generations(&leaving("", "    sleep 1s", crash)),
        [(2, 1, 2), (6_001, 2, 1)]
    );
    assert_eq!(
        generations(&leaving("lease 20s", "    sleep 1s", crash)),
        [(2, 1, 2), (26_001, 2, 1)]
    );
    // The restarted process joins as a new member before the old one times out.
    let restart = "crash after First.sleep.1 restart 5s";
    assert_eq!(
        generations(&leaving("lease 20s", "    sleep 1s", restart)),
        [(2, 1, 2), (11_002, 2, 3), (26_001, 3, 2)]
    );
}

#[test]
fn after_a_rebalance_the_ack_of_a_paused_member_is_refused() {
    let text = "\
scenario sleeper
database app
  table effects (id int)
broker kafka
  queue log partitions 1 lease 10s
service Source
  at 10ms publish log (id = 1)
service Worker x2 on app
  receive log as m
    insert into effects (id) values (:m.id)
    ack m
pause before Worker#1.insert-effects.1 for 15s
promise one app.effects for each kafka.log matching effect.id = cause.id
";
    let (found, trace) = traced(text);
    assert_eq!(found, ["duplicate"]);
    let text = trace.canonical();
    assert!(
        text.contains("Refused: the receipt handle is of generation 1, its group is in generation 2"),
        "{text}"
    );
    // Removed from the group; joins again after its failed pass.
    assert_eq!(
        generations(&trace)
            .iter()
            .map(|(_, _, members)| *members)
            .collect::<Vec<_>>(),
        [2, 1, 2]
    );
}

#[test]
fn a_poison_message_is_dead_lettered_for_its_consumer_group_only() {
    let text = "\
scenario poison
broker kafka
  queue log partitions 1 attempts 3 dead log_dead
  queue log_dead
service Source
  at 10ms
    publish log (id = 1)
    publish log (id = 2)
service Strict
  receive log as m
    if m.id = 1 fail
    ack m
service Lenient
  receive log as m ack m
promise no kafka.log
promise no kafka.log_dead
";
    let (found, trace) = traced(text);
    assert_eq!(found, ["dead-lettered"]);
    let deliveries = trace
        .events
        .iter()
        .filter(|event| matches!(event.kind, EventKind::Delivery { message: 1, .. }));
    assert_eq!(deliveries.count(), 3 + 1);
}

#[test]
fn offsets_and_publishes_of_a_transaction_are_committed_together() {
    let text = |faults: &str| {
        format!(
            "\
scenario transactional
broker kafka
  queue incoming partitions 1
  queue outgoing partitions 1
service Source
  at 10ms publish incoming (id = 1)
service Mover
  receive incoming as m
    begin on kafka
    publish outgoing (id = m.id)
    ack m
    commit on kafka
{faults}
promise one kafka.outgoing for each kafka.incoming matching effect.id = cause.id
promise no kafka.incoming
"
        )
    };
    for fault in [
        "",
        "crash after Mover.ack.1",
        "crash after Mover.commit.1",
        "lose reply Mover.commit.1",
    ] {
        assert_eq!(kinds(&text(fault)), [""; 0], "{fault}");
    }
}

#[test]
fn a_broker_restart_causes_a_rebalance_and_keeps_committed_offsets() {
    let text = consumer(
        &format!("{EFFECT}    sleep 10s\n    ack m\n"),
        "down kafka at 5s for 3s",
    );
    let (found, trace) = traced(&text);
    assert_eq!(found, [""; 0]);
    // The first message is redelivered: its acknowledgement came too late.
    let deliveries = trace
        .events
        .iter()
        .filter(|event| matches!(event.kind, EventKind::Delivery { .. }));
    assert_eq!(deliveries.count(), 3);
}

#[test]
fn a_network_cut_longer_than_the_session_timeout_causes_a_rebalance() {
    let trace = leaving("lease 20s", "    sleep 1s", "cut First kafka at 10s for 1min");
    assert_eq!(generations(&trace), [(2, 1, 2), (30_001, 2, 1), (70_001, 3, 2)]);
    let trace = leaving("lease 20s", "    sleep 1s", "cut First kafka at 10s for 15s");
    assert_eq!(generations(&trace), [(2, 1, 2)]);
}

#[test]
fn an_automatic_commit_leaves_the_partitions_of_other_members_alone() {
    let text = "\
scenario auto-commit
broker mq
  queue log partitions 2
outside bank (id int)
service Client
  at 1s
    publish log (id = 1)
    publish log (id = 2)
service Slow
  client mq auto commit 1min
  receive log group readers as m
    call bank (id = m.id)
  at 10s sleep 1s
service Fast
  client mq auto commit 1s
  receive log group readers as m
    call bank (id = m.id)
crash before Slow.sleep.1 never
promise one bank for each mq.log matching effect.id = cause.id
";
    assert_eq!(kinds(text), ["duplicate"]);
}

#[test]
fn a_member_that_is_cut_off_beyond_its_session_loses_its_partition() {
    let text = "\
scenario cut-off
broker mq
  queue q partitions 1 session timeout 10s
outside bank (id int)
service Client
  at 1s publish q (id = 1)
service First
  receive q group readers as m
    call bank (id = m.id)
    sleep 1min
    ack m
service Second
  receive q group readers as m
    call bank (id = m.id)
    ack m
cut First mq at 2s for 30s
promise one bank for each mq.q matching effect.id = cause.id
";
    assert_eq!(kinds(text), ["duplicate"]);
}

#[test]
fn a_message_in_a_partition_counts_each_delivery() {
    let text = "\
scenario deliveries
broker mq
  queue q partitions 1
service Client
  at 1s publish q (id = 1)
service Worker
  receive q as m
    if m.deliveries < 3 fail
    exit
promise no mq.q
";
    let trace = traced(text).1.canonical();
    assert!(trace.contains("q 1 (3) id=1"), "{trace}");
}
