//! The borders of product rules: a fixture that shows a rule, changed so that the rule applies in another way, or not at all.

use crate::support::{kinds, read, run_text};
use crashpoint::base::texts::Language;
use crashpoint::judge::describe;

fn fixture(name: &str) -> String {
    let path = format!("{}/tests/fixtures/brokers/{name}.crash", crate::ROOT);
    std::fs::read_to_string(path).expect("a fixture")
}

/// Each case is a part of the fixture, its replacement, and the worst finding then.
fn assert_variants(name: &str, cases: &[(&str, &str, &str)]) {
    let text = fixture(name);
    for (from, to, expected) in cases {
        assert!(text.contains(from), "{from} in {name}");
        let text = text.replacen(from, to, 1);
        assert_eq!(kinds(&text).first().unwrap_or(&"healthy"), expected, "{text}");
    }
}

#[test]
fn the_send_decides_the_order_of_a_log_whoever_reads_it() {
    let other = "service Other\n  receive q as m ack m\nservice Reader";
    assert_variants(
        "kafka-order-of-open-transaction",
        &[
            ("promise view", "promise b.q", "out of order"),
            ("service Reader", other, "out of order"),
            ("commit on b", "rollback on b", "healthy"),
            ("at 2s", "at 500ms", "healthy"),
        ],
    );
}

#[test]
fn a_restart_or_the_timeout_ends_the_transaction_that_holds_readers_back() {
    assert_variants(
        "kafka-crashed-transaction-blocks",
        &[
            ("never", "restart 5s", "healthy"),
            ("never", "restart 40s", "lost"),
            ("at 30s", "at 70s", "healthy"),
        ],
    );
}

#[test]
fn a_new_member_repeats_the_work_if_the_pending_offsets_are_aborted() {
    assert_variants(
        "kafka-pending-offsets",
        &[
            ("for 50s", "for 70s", "duplicate"),
            (
                "pause before Worker.commit.1 for 50s",
                "crash before Worker.commit.1 never",
                "duplicate",
            ),
        ],
    );
}

#[test]
fn artemis_keeps_the_order_of_a_group_only_for_one_handler() {
    assert_variants(
        "artemis-group-in-parallel",
        &[(" parallel 2", "", "healthy"), (" like artemis", "", "healthy")],
    );
    assert_variants(
        "artemis-failure-keeps-order",
        &[
            (
                "    ack m",
                "    on error\n      nack m\n      done\n    ack m",
                "healthy",
            ),
            ("  queue q", "  queue q attempts 2", "healthy"),
            (" like artemis", " like rabbitmq", "out of order"),
        ],
    );
}

#[test]
fn a_removed_member_finishes_its_poll_unless_a_pass_fails() {
    assert_variants(
        "kafka-zombie-finishes-poll",
        &[
            ("for 90s", "for 30s", "healthy"),
            ("    sleep 1s", "    ack m", "healthy"),
            ("for 90s", "for 90s\ncrash after Old.sleep.1 never", "healthy"),
        ],
    );
}

#[test]
fn a_commit_without_an_answer_can_only_be_repeated() {
    assert_variants(
        "kafka-rollback-after-unanswered-commit",
        &[
            ("  client b transaction timeout 2min\n", "", "lost"),
            (
                "      rollback on b\n",
                "      rollback on b\n      on error ignored = true\n",
                "healthy",
            ),
            (
                "      rollback on b\n      sleep 30s\n      retry: publish q (id = 1)",
                "      again: commit on b",
                "healthy",
            ),
        ],
    );
}

#[test]
fn the_poll_timeout_covers_the_records_of_one_poll() {
    assert_variants(
        "kafka-default-poll-size",
        &[
            ("repeat 8 times", "repeat 7 times", "healthy"),
            ("repeat 8 times", "repeat 8 times every 40s", "healthy"),
            (
                "q as m\n    call bank (id = m.id)",
                "q batch 1 as m\n    for one in m call bank (id = one.id)",
                "healthy",
            ),
        ],
    );
}

#[test]
fn a_member_with_handlers_joins_again_after_a_lease() {
    let text =
        fixture("kafka-parallel-long-work").replace(" like kafka\n  queue q", "\n  queue q partitions 1 lease 5min");
    assert_eq!(kinds(&text), ["duplicate"]);
}

#[test]
fn a_commit_that_is_due_during_the_work_follows_at_the_next_poll() {
    let crash = "crash after Worker.work.1 restart 5s";
    assert_variants(
        "kafka-auto-commit-only-in-poll",
        &[
            (crash, "down Worker at 22100ms for 5s", "healthy"),
            ("at 2s", "at 6s", "healthy"),
        ],
    );
}

#[test]
fn a_producer_blocks_for_one_minute() {
    assert_variants(
        "kafka-first-send-in-outage",
        &[
            ("for 90s", "for 50s", "healthy"),
            ("down b at 1s", "down b during Shop.publish-q.1", "healthy"),
        ],
    );
    let stored = |text: &str| {
        let end = run_text(text).last;
        (end.queue(0).message_count(), end.rows(0, 0).len())
    };
    let text = fixture("kafka-commit-blocks-60s");
    assert_eq!(stored(&text), (0, 0));
    assert_eq!(stored(&text.replace("for 90s", "for 50s")), (1, 1));
    assert_eq!(stored(&text.replace("Shop.commit.1", "Shop.begin.1")), (0, 0));
    let repeated = text.replace("commit on b", "commit on b\n    on timeout again: commit on b");
    assert_eq!(stored(&repeated), (1, 1));
}

#[test]
fn offsets_last_for_seven_days() {
    assert_variants(
        "kafka-offsets-expire",
        &[
            ("restart 9d", "restart 6d", "healthy"),
            (
                "service Worker\n",
                "service Worker\n  client b starts at beginning\n",
                "duplicate",
            ),
        ],
    );
}

#[test]
fn artemis_returns_a_message_after_every_kind_of_rollback() {
    assert_variants(
        "artemis-rollback-redelivers",
        &[
            ("      rollback on b\n", "", "healthy"),
            ("    ack m\n", "    if m.deliveries > 1 ack m\n", "healthy"),
            (" like artemis", "", "stuck"),
        ],
    );
}

#[test]
fn artemis_keeps_a_group_for_its_busy_consumer_until_that_ends() {
    let busy = "      known = m.id\n    ack m\n    rest: sleep 20s\n";
    let crashed = format!("{busy}crash after Worker#1.rest.1 never\n");
    assert_variants(
        "artemis-group-stays-with-consumer",
        &[
            ("      known = m.id\n    ack m\n", busy, "healthy"),
            ("      known = m.id\n    ack m\n", &crashed, "duplicate"),
            (" like artemis", "", "duplicate"),
        ],
    );
}

#[test]
fn artemis_knows_an_id_from_its_commit_on() {
    let later = "    if self = 'Relay#2' sleep 5s\n    begin on b";
    assert_variants(
        "artemis-same-id-in-two-transactions",
        &[("    begin on b", later, "healthy")],
    );
}

#[test]
fn artemis_stores_an_id_twice_that_one_transaction_sends_twice() {
    let text = fixture("artemis-same-id-in-two-transactions").replace(" x2", "");
    assert_eq!(kinds(&text.replace("sleep 1s", "publish q (id = 1)")), ["duplicate"]);
}

#[test]
fn an_explanation_names_the_rule() {
    let why = |text: &str| crashpoint::load(text).expect("a valid text").run().why().to_string();
    let order = fixture("kafka-order-of-open-transaction");
    for (text, words) in [
        (order.replace("promise view", "promise b.q"), "The send decides"),
        (order, "The send decides"),
        (fixture("rabbitmq-ack-retry-after-lost-publish"), "ended the connection"),
        (fixture("sqs-fifo-without-id"), "the same fields"),
    ] {
        assert!(why(&text).contains(words), "{words} in: {}", why(&text));
    }
    assert!(!why(&fixture("artemis-same-id-in-two-transactions")).contains("for a time"));
}

#[test]
fn other_products_keep_their_own_rule() {
    assert_variants(
        "rabbitmq-reject-in-transaction",
        &[("like rabbitmq", "like artemis", "lost")],
    );
    assert_variants("servicebus-scheduled-expiry", &[(" like servicebus", "", "lost")]);
    assert_variants("servicebus-session-lock", &[("      extend m\n", "", "dead-lettered")]);
    assert_variants(
        "sqs-fifo-without-id",
        &[("amount = 5)\nservice", "amount = 5, at = now())\nservice", "healthy")],
    );
}

#[test]
fn a_note_names_the_setting() {
    let remarks = |text: &str| describe::product_remarks(&read(text), run_text(text).ended_at, Language::En).join(" ");
    for (text, words) in [
        (fixture("kafka-default-poll-size"), "max.poll.records"),
        (fixture("kafka-first-send-in-outage"), "max.block.ms"),
        (
            fixture("artemis-dedupe-after-outage"),
            "`dedupe` follows the product's own rule",
        ),
    ] {
        assert!(remarks(&text).contains(words), "{words} in: {}", remarks(&text));
    }
}
