//! A client that repeats an acknowledgement, and the notes on clients that repeat nothing.

use crate::support::{kinds, read, run_text};
use crashpoint::base::texts::Language;
use crashpoint::judge::describe;

const HEALTHY: [&str; 0] = [];
const KAFKA: &str = include_str!("../../fixtures/brokers/kafka-lost-commit.crash");
const LOST: &str = "lose request Reader.ack.1";

fn text(product: &str, client: &str, faults: &str) -> String {
    let client = match client {
        "" => String::new(),
        _ => format!("  client b {client}\n"),
    };
    let text = KAFKA.replace("like kafka", product).replace(LOST, faults);
    text.replace("service Reader\n", &format!("service Reader\n{client}"))
}

fn remarks(text: &str) -> String {
    describe::product_remarks(&read(text), run_text(text).ended_at, Language::En).join(" ")
}

#[test]
fn a_commit_is_repeated_for_one_minute() {
    for (faults, expected) in [
        (LOST, ""),
        ("lose reply Reader.ack.1", ""),
        ("down b before Reader.ack.1 for 50s", ""),
        ("cut Reader b before Reader.ack.1 for 15s", ""),
        ("down b before Reader.ack.1 for 70s", "duplicate"),
        ("refuse Reader.ack.1", "duplicate"),
    ] {
        assert_eq!(kinds(&text("like kafka", "", faults)).join(", "), expected, "{faults}");
    }
    assert_eq!(kinds(&text("like kafka", "retries off", LOST)), ["duplicate"]);
}

#[test]
fn a_crash_or_a_deadline_ends_the_wait_for_the_next_attempt() {
    let crashed = format!("{LOST}\ndown Reader at 3s for 1s");
    assert_eq!(kinds(&text("like kafka", "", &crashed)), ["duplicate"]);
    assert_eq!(kinds(&KAFKA.replace("ack m", "ack m within 2s")), ["duplicate"]);
}

#[test]
fn the_ack_of_a_batch_is_repeated() {
    let batch = KAFKA.replace("q as m\n    call", "q batch 5 as ms\n    for m in ms call");
    assert_eq!(kinds(&batch.replace("ack m", "ack ms")), HEALTHY);
}

#[test]
fn only_a_delivery_that_outlives_its_connection_is_acknowledged_again() {
    for product in ["like sqs", "like sqs-fifo", "like jetstream"] {
        assert_eq!(kinds(&text(product, "retries 15s", LOST)), HEALTHY, "{product}");
    }
    for product in ["like rabbitmq", "like servicebus", "like artemis"] {
        assert_eq!(kinds(&text(product, "retries 15s", LOST)), ["duplicate"], "{product}");
    }
}

#[test]
fn a_repeated_ack_does_not_leave_its_transaction() {
    let relay = "scenario s
broker b
  queue q lease 30s
  queue d
service P
  at 1s publish q (id = 1)
service C
  client b retries 1min
  receive q as m
    begin on b
    publish d (id = m.id)
    ack m
    commit on b
down b before C.ack.1 for 2s
promise one b.d for each b.q matching effect.id = cause.id
";
    assert_eq!(kinds(relay), HEALTHY);
    assert_eq!(kinds(&relay.replace("before", "during")), HEALTHY);
}

#[test]
fn a_run_has_the_retries_of_an_sdk_unless_the_text_turns_them_off() {
    assert_eq!(kinds(&text("like sqs", "", LOST)), HEALTHY);
    assert_ne!(kinds(&text("like sqs", "retries off", LOST)), HEALTHY);
}

#[test]
fn a_stated_setting_that_means_more_than_the_default_gets_a_note() {
    for (client, words) in [("auto commit 5s", "librdkafka"), ("starts at end", "new group")] {
        assert!(remarks(&text("like kafka", client, "")).contains(words), "{client}");
        assert!(!remarks(&text("like kafka", "", "")).contains(words), "{client}");
    }
}
