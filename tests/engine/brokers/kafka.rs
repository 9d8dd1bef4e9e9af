//! Kafka and its clients: offsets, rebalances, retention, transactions, send buffer and retries.

use crate::support::whole_sweep;
use crate::support::{self, kinds, read, run_text, traced};
use crashpoint::base::texts::Language;
use crashpoint::catalog::scenarios;
use crashpoint::engine::simulation::EVENTS_MAX;
use crashpoint::engine::simulation::trace::EventKind;
use crashpoint::judge::verdict;
use crashpoint::judge::why::Explainer;
use std::rc::Rc;

const HEALTHY: [&str; 0] = [];

fn fixture(name: &str) -> String {
    let path = format!("{}/tests/fixtures/brokers/{name}.crash", crate::ROOT);
    std::fs::read_to_string(path).expect("a fixture")
}

fn changed(text: &str, from: &str, to: &str) -> String {
    assert!(text.contains(from), "{from} in\n{text}");
    text.replacen(from, to, 1)
}

/// Gives a service settings for the broker `b`.
fn with_client(text: &str, service: &str, settings: &str) -> String {
    let start = format!("service {service}");
    let head = text.lines().find(|line| line.starts_with(&start)).expect("the service");
    changed(text, head, &format!("{head}\n  client b {settings}"))
}

fn preset(id: &str) -> &'static str {
    scenarios::find(id).expect("a preset").text
}

fn explanation(text: &str) -> String {
    let (scenario, trace) = (read(text), run_text(text));
    let findings = verdict::judge(&scenario, &trace.last);
    let explanation = Explainer::new(&scenario, &trace).why(findings.first().expect("a finding"));
    explanation.conclusion(&scenario.program, Language::En)
}

fn assert_explained(text: &str, kind: &str, words: &str) {
    assert_eq!(kinds(text).first(), Some(&kind), "{text}");
    let found = explanation(text);
    assert!(found.contains(words), "{words} in: {found}");
}

fn delivery_times(text: &str) -> Vec<i64> {
    let events = run_text(text).events.into_iter();
    let deliveries = events.filter(|event| matches!(event.kind, EventKind::Delivery { .. }));
    deliveries.map(|event| event.at / 1_000).collect()
}

#[test]
fn each_failure_is_explained_by_its_rule() {
    for (name, kind, words) in [
        ("kafka-send-without-flush", "lost", "still in the send buffer"),
        ("kafka-retention", "lost", "before it expired"),
        ("kafka-new-group", "lost", "had no committed offset"),
        ("kafka-aborted", "phantom", "reads uncommitted messages"),
        ("kafka-aborted-copy", "duplicate", "reads uncommitted messages"),
        ("kafka-transaction-timeout", "lost", "longer than its timeout"),
        (
            "kafka-offset-back",
            "duplicate",
            "moved the offset in the queue “q” back",
        ),
        ("kafka-killed", "duplicate", "crashed"),
        ("kafka-slow", "duplicate", "poll timeout"),
        ("kafka-auto-commit", "duplicate", "crashed after the call to bank, so"),
        ("R01", "lost", "had no committed offset"),
    ] {
        assert_explained(&fixture(name), kind, words);
    }
    // The timer matters only for a message whose pass had ended before the crash.
    let two = changed(
        &fixture("kafka-auto-commit"),
        "service Reader",
        "  at 2s publish q (id = 2)\nservice Reader",
    );
    assert_explained(
        &changed(&two, "call-bank.1", "call-bank.2"),
        "duplicate",
        "committed automatically only every 5",
    );
    assert_explained(preset("K3"), "lost", "was committed automatically");
    assert_explained(preset("K4"), "lost", "at a position past this row");
}

#[test]
fn the_other_setting_cures_each_failure() {
    for (name, service, settings) in [
        ("kafka-send-without-flush", "Relay", "send buffer off"),
        ("kafka-new-group", "Reader", "starts at beginning"),
        ("kafka-aborted", "Reader", "reads committed"),
        ("kafka-transaction-timeout", "Shop", "transaction timeout 3min"),
    ] {
        assert_eq!(
            kinds(&with_client(&fixture(name), service, settings)),
            HEALTHY,
            "{name}"
        );
    }
}

#[test]
fn the_repaired_designs_hold_at_every_crash_point() {
    let r01 = fixture("R01-ok");
    for text in [preset("K1-ok"), preset("K2-ok"), preset("K3-ok"), preset("K4-ok"), &r01] {
        let scenario = read(text);
        let (id, faults) = (scenario.id.clone(), support::faults(&scenario));
        let sweep = whole_sweep(&Rc::new(scenario), &faults, EVENTS_MAX);
        let worst = sweep.worst_point().and_then(|worst| worst.verdict);
        assert!(worst.is_none_or(|verdict| verdict.is_healthy()), "{id}: {worst:?}");
    }
}

#[test]
fn a_killed_member_keeps_its_partition_until_its_session_ends() {
    assert_eq!(delivery_times(&fixture("kafka-killed")), [1, 46]);
}

#[test]
fn a_rebalance_waits_for_the_busy_member() {
    let text = fixture("kafka-join-during-work");
    assert_eq!(kinds(&text), HEALTHY);
    let rolling = changed(&text, "promise", "stop Old at 6s never\npromise");
    let rolling = changed(&rolling, "service Old", "  at 7s publish q (id = 2)\nservice Old");
    assert_eq!((kinds(&rolling), delivery_times(&rolling)), (vec![], vec![1, 11]));
    let plain = changed(&changed(&text, " like kafka", ""), "queue q", "queue q partitions 1");
    assert_eq!(kinds(&plain), ["duplicate"]);
}

#[test]
fn a_rebalance_waits_at_most_for_the_poll_timeout() {
    let text = changed(
        &fixture("kafka-join-during-work"),
        "    ack m\n",
        "    ack m\n    sleep 1h\n",
    );
    let text = changed(&text, "service Old", "  at 20s publish q (id = 2)\nservice Old");
    assert_eq!(delivery_times(&text), [1, 305]);
}

#[test]
fn retention_deletes_only_old_records_and_voids_the_offset() {
    let text = changed(
        &fixture("kafka-retention"),
        "service Reader",
        "  at 90min publish q (id = 2)\nservice Reader",
    );
    assert_eq!(kinds(&with_client(&text, "Reader", "starts at beginning")), ["lost"]);
    assert_eq!(kinds(&text), ["lost", "lost"]);
    let plain = changed(&changed(&text, " like kafka", ""), "queue q", "queue q partitions 1");
    assert_eq!(kinds(&plain), ["lost"]);
}

#[test]
fn a_reader_of_committed_records_waits_for_the_commit_and_passes_over_aborted_ones() {
    let text = |end: &str| {
        format!(
            "scenario s
broker b like kafka
  queue q
service Shop
  at 1s
    begin on b
    publish q (id = 1)
    sleep 10s
    {end} on b
  at 2s publish q (id = 2)
service Dirty
  receive q as m ack m
service Clean
  client b reads committed
  receive q as m ack m
"
        )
    };
    assert_eq!(delivery_times(&text("commit")), [1, 2, 11, 11]);
    assert_eq!(delivery_times(&text("rollback")), [1, 2, 11]);
}

#[test]
fn nothing_of_a_transaction_takes_effect_after_its_timeout() {
    let late = "    sleep 2min\n    publish q (id = 1)\n    on refused done\n";
    let (found, trace) = traced(&changed(
        &fixture("kafka-transaction-timeout"),
        "    sleep 2min\n",
        late,
    ));
    assert_eq!((found, trace.last.queue(0).message_count()), (vec!["lost"], 0));
}

#[test]
fn a_producer_outlasts_an_outage_until_its_deadline() {
    let text = fixture("kafka-outage");
    assert_eq!(kinds(&text), HEALTHY);
    assert_eq!(kinds(&changed(&text, "down b", "cut Shop b")), HEALTHY);
    assert_eq!(
        kinds(&changed(&text, "(id = 1)\ndown", "(id = 1) async\ndown")),
        HEALTHY
    );
    let within = "    begin on b\n    publish q (id = 1)\n    commit on b";
    assert_eq!(kinds(&changed(&text, "    publish q (id = 1)", within)), HEALTHY);
    assert_explained(
        &changed(&text, "for 15s", "for 3min"),
        "lost",
        "had repeated the request",
    );
    assert_eq!(kinds(&with_client(&text, "Shop", "retries off")), ["lost"]);
    assert_explained(
        &changed(&text, "promise", "down Shop at 5s for 5s\npromise"),
        "lost",
        "send buffer",
    );
}

#[test]
fn a_retry_duplicates_only_without_idempotence() {
    let text = fixture("kafka-lost-reply");
    assert_eq!(kinds(&text), HEALTHY);
    assert_explained(
        &with_client(&text, "Shop", "idempotence off"),
        "duplicate",
        "again by itself",
    );
    assert_eq!(kinds(&changed(&text, "lose reply", "refuse")), ["lost"]);
}

const TWO_SENDS: &str = "scenario s
broker b like kafka
  queue q
service Shop
  at 1s
    first: publish q (id = 1) async
    publish q (id = 2) async
    publish q (id = 3)
promise b.q in order of id
promise at most 3 b.q
";

#[test]
fn an_idempotent_producer_keeps_its_order() {
    let lost = format!("{TWO_SENDS}lose request Shop.first.1\n");
    for text in [TWO_SENDS, &lost] {
        let (found, trace) = traced(text);
        assert_eq!((found, trace.last.queue(0).message_count()), (vec![], 3));
    }
    assert!(kinds(&with_client(&lost, "Shop", "idempotence off")).contains(&"out of order"));
}

#[test]
fn a_commit_and_an_exit_send_the_buffer_first() {
    let text = changed(TWO_SENDS, "    first:", "    begin on b\n    first:");
    let committed = changed(&text, "publish q (id = 3)", "commit on b");
    let exited = changed(TWO_SENDS, "publish q (id = 3)", "exit");
    for text in [committed, exited] {
        assert_eq!(run_text(&text).last.queue(0).message_count(), 2, "{text}");
    }
}

#[test]
fn the_default_auto_commit_leaves_out_a_record_in_work() {
    let slow = changed(
        &fixture("kafka-auto-commit"),
        "    call bank",
        "    sleep 8s\n    call bank",
    );
    let slow = changed(
        &slow,
        "crash after Reader.call-bank.1",
        "crash before Reader.call-bank.1",
    );
    let (found, trace) = traced(&slow);
    assert_eq!((found, trace.last.queue(0).message_count()), (vec![], 0));
    assert_eq!(kinds(&with_client(&slow, "Reader", "auto commit 5s")), ["lost"]);
}

#[test]
fn a_clean_stop_commits_automatically() {
    let text = changed(&fixture("kafka-auto-commit"), "crash after", "stop after");
    assert_eq!(kinds(&text), HEALTHY);
}

#[test]
fn a_group_outlasts_an_outage_of_its_broker() {
    assert_eq!(kinds(&fixture("kafka-restart-during-work")), HEALTHY);
}

#[test]
fn a_buffered_message_that_fails_aborts_its_transaction() {
    let text = changed(TWO_SENDS, "    first:", "    begin on b\n    first:");
    let text = changed(&text, "publish q (id = 3)", "commit on b");
    assert_eq!(
        run_text(&format!("{text}refuse Shop.first.1\n"))
            .last
            .queue(0)
            .message_count(),
        0
    );
}

#[test]
fn a_setting_for_offsets_needs_partitions() {
    let plain = changed(&fixture("kafka-new-group"), " like kafka", "");
    for setting in ["starts at end", "auto commit 5s"] {
        let text = with_client(&plain, "Reader", setting);
        let found = crashpoint::language::parse(&text).expect_err("no offsets")[0].to_string();
        assert!(found.contains("queue q partitions 1"), "{found}");
        read(&changed(&text, "queue q", "queue q partitions 1"));
    }
}

#[test]
fn the_note_offers_no_words_that_mean_something_else() {
    let note = |name: &str| {
        let notes = crashpoint::judge::describe::assumed_settings(&read(&fixture(name)), 1_000, Language::En);
        notes[0].1.clone()
    };
    let (commits, starts) = (note("kafka-auto-commit"), note("kafka-new-group"));
    assert!(
        commits.contains("enable.auto.commit=true") && commits.contains("Java consumer"),
        "{commits}"
    );
    assert!(!commits.contains("(`auto commit"), "{commits}");
    assert!(
        starts.contains("auto.offset.reset=latest") && !starts.contains("(`starts at"),
        "{starts}"
    );
}

#[test]
fn the_note_on_prefetch_points_to_batch() {
    let scenario = read("scenario s\nbroker b like kafka\n  queue q\nservice S\n  receive q prefetch 500 as m ack m\n");
    for language in [Language::En, Language::De] {
        let note = crashpoint::judge::describe::note(&scenario.notes[0], language);
        assert!(note.contains("`batch`"), "{note}");
    }
}
