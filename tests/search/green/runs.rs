//! Something was owed, every fault struck, it stays so, and every crash point was tried.

use super::{assessed, command, fixture, headline, preset, replaced};
use crate::support;
use crashpoint::change::edits::switches;
use crashpoint::engine::simulation::trace::{Ended, EventKind};
use crashpoint::judge::verdict::{PromiseCount, Verdict};

#[test]
fn a_promise_without_a_cause_is_not_saved_by_another_promise() {
    let refused = replaced(preset("P5"), "broker sqs\n", "broker sqs like sqs-fifo\n");
    assert!(headline(&refused).starts_with("Nothing promised. The promise about `sqs.payments` checks nothing"));
}

#[test]
fn at_most_one_needs_an_effect_without_faults() {
    let text = "scenario s\ndatabase d\n  table jobs (id int)\noutside mail (id int)\nservice A on d\n  at 0s\n    \
        insert into jobs (id) values (1)\n    if false call mail (id = 1)\n\
        promise at most one mail for each d.jobs matching effect.id = cause.id\n";
    assert_eq!(assessed(text, 100).0.verdict, Verdict::NothingPromised);
    assert_eq!(
        assessed(&replaced(text, "if false ", ""), 100).0.verdict,
        Verdict::Healthy
    );
}

#[test]
fn the_switch_to_a_fifo_queue_adds_the_key_and_takes_it_back() {
    let set = |text: &str, choice| {
        let scenario = support::read(text);
        let all = switches::switches(text, &scenario);
        switches::find(&all, "broker")
            .and_then(|switch| switch.apply(text, &scenario, choice))
            .expect("the switch")
    };
    let fifo = set(preset("P5"), "sqs-fifo");
    let counts = assessed(&fifo, 10_000).0.counts;
    assert!(
        matches!(
            counts[0],
            PromiseCount::Each {
                causes: 1,
                effects: 1..,
                ..
            }
        ),
        "{counts:?}"
    );
    assert_eq!(set(&fifo, "generic"), preset("P5"));
}

#[test]
fn an_outage_at_the_step_of_a_crash_happens_in_either_order() {
    let crash = "crash after Relay.publish-events.1 restart 5s\n";
    let down = "down rabbit after Relay.publish-events.1 for 30s\n";
    for lines in [[crash, down], [down, crash]] {
        let (_, trace) = assessed(&replaced(preset("O10"), crash, &lines.concat()), 10_000);
        assert_eq!(trace.not_reached().count(), 0, "{lines:?}");
        assert!(
            trace
                .events
                .iter()
                .any(|event| matches!(event.kind, EventKind::Down { .. }))
        );
    }
}

#[test]
fn a_message_that_fails_for_ever_is_not_healthy() {
    let text = fixture("fails-for-ever");
    for text in [
        replaced(&text, "  until 10min\n", ""),
        replaced(&text, "10min", "6s"),
        text,
    ] {
        let said = headline(&text);
        assert!(
            said.starts_with("Unknown. Worker gets task 1 again every 1 s, for ever. Each attempt fails in line"),
            "{said}"
        );
    }
}

#[test]
fn a_poll_that_fails_in_each_round_is_not_idle() {
    let text = fixture("poll-fails");
    let with_until = replaced(&text, "poll-fails\n", "poll-fails\n  until 1min\n");
    let by_clock = replaced(
        &with_until,
        "delete from orders",
        "delete from orders where now() > now() - interval '1s'",
    );
    for text in [&text, &with_until, &by_clock] {
        let said = headline(text);
        assert!(
            said.starts_with("Unknown. Cleaner fails again every 10 s, for ever. Each attempt fails in line"),
            "{said}"
        );
    }
    let cured = replaced(
        &text,
        "service Cleaner on app\n",
        "service Cleaner on app\n  at 35s delete from lines\n",
    );
    assert!(!headline(&cured).contains("for ever"));
}

#[test]
fn every_command_names_the_work_that_a_relay_repeats_for_ever() {
    let text = fixture("never-marks");
    assert!(assessed(&text, 1_000_000).1.events.len() < 2_000);
    let commands = [
        (&["run"][..], 3),
        (&["sweep"], 3),
        (&["sweep", "--json"], 3),
        (&["sweep", "--faults=2"], 3),
        (&["repair"], 3),
        (&["check"], 1),
        (&["share", "--as=markdown"], 0),
    ];
    for (arguments, status) in commands {
        let (own, printed) = command(arguments, &text);
        assert!(
            printed.contains("Relay sends event 1001 again every 10 s, for ever."),
            "{arguments:?}: {printed}"
        );
        assert_eq!(own, status, "{arguments:?}");
    }
}

#[test]
fn a_long_run_that_will_end_is_not_taken_for_endless() {
    let text = |queue: &str, handler: &str| {
        format!(
            "scenario s\nbroker b\n  queue q{queue}\ndatabase d\n  table tries (n int)\n  insert into tries (n) values (0)\n\
             service A\n  at 0s publish q (id = 1)\nservice B on d\n  memory count = 0\n  receive q as m\n{handler}promise no b.q\n"
        )
    };
    let or_nack = |condition: &str| format!("    if {condition}\n      ack m\n      done\n    nack m\n");
    let endings = [
        text(" attempts 1500 drop", "    nack m\n"),
        text(" expires 30min", "    nack m\n"),
        text("", &or_nack("m.deliveries > 1500")),
        text("", &format!("    count = count + 1\n{}", or_nack("count > 1500"))),
        text(
            "",
            &format!(
                "    update tries set n = n + 1\n    late = select 1 as one from tries where n > 1500\n{}",
                or_nack("late")
            ),
        ),
        text(
            "",
            &format!(
                "    late = select n from tries where n > 0\n{}  at 30min update tries set n = 1\n",
                or_nack("late")
            ),
        ),
        text("", "    nack m\n") + "crash after B.nack.1500 never\n",
        replaced(&text("", "    ack m\n"), "at 0s", "at 0s times 1500 every 1s"),
        replaced(
            &text("", "    sleep 1s\n    ack m\n"),
            "at 0s",
            "at 0s times 1500 every 1ms",
        ),
    ];
    for text in endings {
        let (_, trace) = assessed(&text, 100_000);
        assert!(
            trace.ended == Ended::Rest && trace.events.len() > 2_500,
            "{:?} after {}:\n{text}",
            trace.ended,
            trace.events.len()
        );
    }
    assert!(command(&["run"], &text("", "    nack m\n")).1.contains("for ever"));
}

#[test]
fn a_breach_long_after_until_is_found() {
    let forgets = replaced(
        &fixture("reaper"),
        "    finish: update jobs set state = 'done' where id = :job.id\n",
        "",
    );
    for limit in ["1 hour", "7 days"] {
        let text = replaced(&forgets, "10 seconds", limit);
        let said = headline(&text);
        let until = said
            .split('`')
            .find_map(|part| part.strip_prefix("until "))
            .unwrap_or_else(|| panic!("{said}"));
        assert!(
            said.starts_with("Unknown. The promises hold only because `until` ends the run."),
            "{said}"
        );
        if limit == "1 hour" {
            assert!(headline(&replaced(&text, "until 10min", &format!("until {until}"))).starts_with("Duplicate"));
        }
    }
}

#[test]
fn a_heartbeat_is_healthy() {
    let beating = replaced(&fixture("reaper"), "10 seconds", "1 hour")
        + "broker bus\n  queue beats\nservice Pulse\n  every 1min publish beats (id = 1)\n";
    assert_eq!(assessed(&beating, 10_000).0.verdict, Verdict::Healthy);
}

#[test]
fn the_crash_point_at_the_end_of_a_batching_window_is_tried() {
    for arguments in [&["sweep"][..], &["sweep", "--faults=1"], &["check"], &["repair"]] {
        assert_eq!(
            command(arguments, &fixture("batch-within-healthy")).0,
            0,
            "{arguments:?}"
        );
        assert_eq!(command(arguments, &fixture("batch-within-lost")).0, 1, "{arguments:?}");
    }
}

#[test]
fn repair_and_sweep_name_a_failure_that_only_the_crash_of_the_text_causes() {
    let text = fixture("never-restarts");
    let (status, printed) = command(&["repair"], &text);
    assert!(
        status == 1 && printed.contains("Stuck, with the fault lines of the text."),
        "{printed}"
    );
    let (status, printed) = command(&["sweep"], &text);
    assert!(
        status == 1 && printed.contains("which a sweep leaves out: stuck"),
        "{printed}"
    );
}

#[test]
#[ignore = "slow: make test-all"]
fn an_import_says_that_it_tried_a_part() {
    let mut diagram = "sequenceDiagram\n participant DB as Database\n participant K as Kafka\n S0->>DB: insert order\n S0->>K: publish E0\n".to_owned();
    for (own, next) in (0..51).zip(1..) {
        diagram += &format!(" K->>S{next}: E{own}\n S{next}->>DB: insert t{own}\n S{next}->>K: publish E{next}\n");
    }
    let (_, printed) = command(&["import"], &diagram);
    assert!(
        printed.contains("of the first") && printed.contains("the rest of its 207"),
        "{printed}"
    );
}

#[test]
fn a_delay_strikes_even_if_it_leaves_the_run_without_an_event() {
    let text = "scenario T\n  until 10s\ndatabase d\n  table t (id int)\nservice A on d\n  at 0s insert into t (id) values (1)\n\
        delay A.insert-t.1 by 30s\npromise no d.t\n";
    let (_, trace) = assessed(text, 100);
    assert_eq!((trace.events.len(), trace.not_reached().count()), (0, 0));
}
