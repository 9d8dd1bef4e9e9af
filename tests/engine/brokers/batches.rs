//! `receive … batch`: one pass for several messages.

use super::consumers::{ONCE, calls_of, waiting, why};
use crate::support::{kinds, run_text};

const SIZES: &str = "as ms\n    call bank (id = length(ms))\n    ack ms";
const EACH: &str = "receive q batch 10 as ms\n    for m in ms\n      call bank (id = m.id)\n";
const QUEUES: [&str; 5] = [
    "\n  queue q",
    "\n  queue q lease 30s",
    "\n  queue q partitions 1",
    "like sqs\n  queue q",
    "like rabbitmq\n  queue q",
];

#[test]
fn a_batch_has_the_ready_messages_up_to_its_size() {
    for queue in QUEUES {
        assert_eq!(
            calls_of(&waiting(queue, &format!("receive q batch 2 {SIZES}"), "")),
            "2 1",
            "{queue}"
        );
        assert_eq!(
            calls_of(&waiting(queue, &format!("receive q batch 1 {SIZES}"), "")),
            "1 1 1",
            "{queue}"
        );
    }
}

#[test]
fn a_window_waits_for_more_messages_unless_the_batch_is_full() {
    for (queue, window, sizes, first_call) in [
        ("", "batch 10", "1 2", 0..100),
        ("", "batch 10 within 5s", "3", 5_000..5_100),
        ("", "batch 2 within 5s", "2 1", 0..100),
        ("at most once", "batch 10 within 5s", "3", 5_000..5_100),
        ("partitions 2", "batch 10 within 5s", "3", 5_000..5_100),
    ] {
        let text = waiting(
            &format!("\n  queue q {queue}"),
            &format!("receive q {window} {SIZES}"),
            "",
        );
        let trace = run_text(&text.replace(" from 1s", "").replace("at 0s", "at 10ms"));
        assert_eq!(super::consumers::calls(&trace), sizes, "{queue} {window}");
        let calls = trace.last.facts(crashpoint::model::program::Relation::Outside(0));
        assert!(
            first_call.contains(&calls.iter().next().expect("a call").stamp.at),
            "{queue} {window}"
        );
    }
}

#[test]
fn one_result_for_all_repeats_the_whole_batch_and_one_for_each_does_not() {
    let refused = "refuse W.call-bank.2";
    for queue in QUEUES {
        assert_eq!(
            calls_of(&waiting(queue, &format!("{EACH}    ack ms"), refused)),
            "1 1 2 3",
            "{queue}"
        );
        assert_eq!(
            calls_of(&waiting(queue, &format!("{EACH}      ack m"), refused)),
            "1 2 3",
            "{queue}"
        );
    }
}

#[test]
fn a_failed_batch_returns_as_one() {
    for queue in QUEUES {
        let text = waiting(queue, &format!("receive q batch 10 {SIZES}"), "refuse W.call-bank.1");
        assert_eq!(calls_of(&text), "3", "{queue}");
    }
}

#[test]
fn a_group_stays_together() {
    assert_eq!(
        calls_of(&waiting("like sqs-fifo\n  queue q", &format!("{EACH}    ack ms"), "")),
        "1 3 2"
    );
}

#[test]
fn leases_run_together_and_keep_renews_those_that_are_left() {
    let slow = format!("{EACH}      sleep 12s\n      ack m");
    let text = waiting("\n  queue q lease 30s", &slow, ONCE);
    assert_eq!(kinds(&text), ["duplicate"]);
    assert!(why(&text).contains("the 3 messages of the batch"), "{}", why(&text));
    let renewed = slow
        .replace("    for m", "    keep ms every 5s\n    for m")
        .replace("12s", "40s");
    let text = waiting("\n  queue q lease 30s", &renewed, ONCE);
    assert_eq!(calls_of(&text), "1 2 3");
    assert!(!run_text(&text).canonical().contains("Refused"));
}

#[test]
fn an_acknowledgement_of_a_list_is_one_request() {
    let all = format!("{EACH}    ack ms");
    for (fault, calls) in [
        ("crash during W.ack.1", "1 2 3"),
        ("crash after W.ack.1", "1 2 3"),
        ("crash before W.ack.3", "1 2 3 1 2 3"),
        ("lose request W.ack.2", "1 2 3 1 2 3"),
        ("refuse W.ack.2", "1 2 3 2"),
    ] {
        assert_eq!(calls_of(&waiting("\n  queue q", &all, fault)), calls, "{fault}");
    }
    let returned = format!("{EACH}      last = m.deliveries\n    if last = 1 nack ms\n    else ack ms");
    assert_eq!(
        calls_of(&waiting("\n  queue q lease 30s", &returned, "")),
        "1 2 3 1 2 3"
    );
}

#[test]
fn an_explanation_is_about_its_own_message_of_the_batch() {
    let each = waiting(
        "\n  queue q",
        &format!("{EACH}      ack m"),
        &format!("crash after W.call-bank.2\n{ONCE}"),
    );
    assert!(
        why(&each).contains("W crashed") && why(&each).contains("delivered the unacknowledged"),
        "{}",
        why(&each)
    );
    let swallowed = format!("{EACH}      on error skipped = true\n    ack ms");
    let text = waiting("\n  queue q", &swallowed, &format!("refuse W.call-bank.2\n{ONCE}"));
    assert!(why(&text).contains("was acknowledged all the same"), "{}", why(&text));
}

#[test]
fn a_refused_entry_of_an_acknowledgement_is_the_cause_of_its_redelivery() {
    let text = waiting(
        "\n  queue q lease 30s",
        &format!("{EACH}    ack ms"),
        &format!("refuse W.ack.2\n{ONCE}"),
    );
    assert!(
        why(&text).starts_with("W failed at the acknowledgement (refused), so the queue"),
        "{}",
        why(&text)
    );
}

/// The pass of such a batch begins when the wait ends, not when a message arrives.
#[test]
fn the_first_crash_point_of_a_batch_that_has_waited_is_tried() {
    let load = |text| crashpoint::load(text).expect("a valid text");
    let healthy = load(include_str!("../../fixtures/brokers/batch-within-healthy.crash")).sweep();
    assert_eq!((healthy.verdict().name(), healthy.crashes().len()), ("healthy", 5));

    let lost = load(include_str!("../../fixtures/brokers/batch-within-lost.crash"));
    assert_eq!(lost.sweep().verdict().name(), "lost");
    let search = lost.search(1);
    assert_eq!(
        search.smallest().expect("a crash that breaks it"),
        ["crash before Stock.insert-moves.1 restart 5s"]
    );
}
