//! `receive … parallel`: several passes at a time in one process.

use super::consumers::{ONCE, calls_of, waiting, why};
use crate::support::{kinds, run_text};

/// The first message takes longest.
fn handlers(count: u32) -> String {
    format!(
        "receive q parallel {count} as m\n    sleep 1s\n    if m.id = 1 sleep 10s\n    call bank (id = m.id)\n    ack m"
    )
}

#[test]
fn at_most_the_stated_number_of_passes_run_at_a_time() {
    let counting = |count| {
        format!(
            "memory busy = 0\n  receive q parallel {count} as m\n    busy = busy + 1\n    call bank (id = busy)\n    sleep m.id * 1s\n    \
             busy = busy - 1\n    ack m"
        )
    };
    for queue in ["", "lease 30s", "partitions 1"] {
        for (count, busy) in [(1, "1 1 1"), (2, "1 2 2"), (3, "1 2 3")] {
            assert_eq!(
                calls_of(&waiting(&format!("\n  queue q {queue}"), &counting(count), "")),
                busy,
                "{queue}"
            );
        }
    }
}

#[test]
fn a_later_message_overtakes_unless_it_is_of_the_same_group() {
    let text = waiting("\n  queue q", &handlers(3), "promise bank in order of id");
    assert_eq!(calls_of(&text), "2 3 1");
    assert!(why(&text).contains("side by side"), "{}", why(&text));
    assert_eq!(
        calls_of(&waiting("like sqs-fifo\n  queue q", &handlers(3), "")),
        "2 1 3"
    );
}

#[test]
fn a_crash_ends_all_handlers_but_not_the_acknowledgement_on_its_way() {
    let text = waiting("\n  queue q", &handlers(2), &format!("crash during W.ack.1\n{ONCE}"));
    assert_eq!(calls_of(&text), "2 3 1");
    assert!(run_text(&text).canonical().contains("delivery q:1 number 2"));
}

#[test]
fn handlers_share_their_connection() {
    let trace = run_text(&waiting("\n  queue q", &handlers(2), "lose request W.ack.1"));
    assert!(trace.canonical().contains("returned q:1"));
}

#[test]
fn a_failed_pass_leaves_the_others_alone() {
    let text = waiting("\n  queue q", &handlers(2), &format!("refuse W.call-bank.1\n{ONCE}"));
    assert_eq!(calls_of(&text), "2 3 1");
    assert!(!run_text(&text).canonical().contains("returned q:1"));
}

#[test]
fn a_stopping_process_waits_for_all_handlers_and_begins_no_other() {
    for queue in ["", "partitions 1"] {
        let text = waiting(
            &format!("\n  queue q {queue}"),
            &handlers(2),
            "stop W at 1500ms grace 30s never",
        );
        assert_eq!(calls_of(&text), "2 1", "{queue}");
        let trace = run_text(&text).canonical();
        assert!(trace.contains(" exit ") && !trace.contains("Refused"), "{trace}");
    }
}

#[test]
fn the_offset_of_a_fast_handler_covers_a_slow_one() {
    let rest = format!("crash after W.ack.1\n{ONCE}");
    assert_eq!(
        kinds(&waiting("\n  queue q partitions 1", &handlers(2), &rest)),
        ["lost"]
    );
    assert_eq!(kinds(&waiting("\n  queue q", &handlers(2), &rest)), [""; 0]);
    let unanswered = format!("lose reply W.ack.1\n{rest}");
    let text = waiting("like kafka\n  queue q", &handlers(2), &unanswered);
    let text = text.replace(" from 1s", "").replace("at 0s", "at 1s");
    assert!(why(&text).contains("acknowledged a later one"), "{}", why(&text));
}

#[test]
fn kafkas_automatic_commit_covers_what_handlers_still_work_on() {
    let rest = format!("down W at 8s for 1s\n{ONCE}");
    let text = |count| {
        waiting(
            "like kafka\n  queue q",
            &handlers(count).replace("\n    ack m", ""),
            &rest,
        )
    };
    let from_start = |count| text(count).replace(" from 1s", "").replace("at 0s", "at 1s");
    assert_eq!(kinds(&from_start(2)), ["lost"]);
    assert_eq!(kinds(&from_start(1)), [""; 0]);
}

#[test]
fn a_stated_prefetch_must_have_room_for_all_handlers() {
    let text = |clauses: &str| {
        waiting(
            "like rabbitmq\n  queue q",
            &format!("receive q {clauses} as m ack m"),
            "",
        )
    };
    for clauses in ["prefetch 1 parallel 4", "prefetch 3 batch 2 parallel 2"] {
        let found = crashpoint::language::parse(&text(clauses)).expect_err(clauses)[0].to_string();
        assert!(found.contains("works on 4 messages"), "{found}");
    }
    assert!(crashpoint::language::parse(&text("prefetch 4 parallel 4")).is_ok());
}

#[test]
fn events_name_their_handler() {
    use crashpoint::base::texts::Language;
    use crashpoint::judge::describe;
    let said = |id: &str| {
        let trace = crate::support::run_text(crashpoint::catalog::scenarios::find(id).expect("a preset").text);
        let sentence = |event| describe::event_in(&trace, event, &[], Language::En);
        trace.events.iter().map(sentence).collect::<Vec<_>>().join("\n")
    };
    let parallel = said("B2");
    assert!(
        parallel.contains("Consumer (handler 1) receives message 1"),
        "{parallel}"
    );
    assert!(parallel.contains("Consumer (handler 2): commit-offset"), "{parallel}");
    assert!(parallel.contains("\nConsumer goes down"), "{parallel}");
    assert!(!said("B2-ok").contains("handler"));
}
