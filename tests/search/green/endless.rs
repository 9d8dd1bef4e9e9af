//! Work without an end is recognised also if it counts, and hides no finding that is certain.

use super::{assessed, command, doubtful, headline, replaced, swept};
use crashpoint::{FindingKind, Verdict};

#[test]
fn a_counter_does_not_hide_a_relay_that_never_marks_its_rows() {
    let text = doubtful("counts-attempts");
    let counted = "attempts = attempts + 1";
    let timed = replaced(&text, "attempts int not", "tried timestamptz, attempts int not");
    for text in [
        doubtful("freezes-page"),
        replaced(&text, "where not sent", "where not sent order by attempts limit 1"),
        replaced(&timed, counted, "attempts = attempts + 1, tried = now()"),
        replaced(&doubtful("freezes-page"), counted, "attempts = :row.attempts + 1"),
        replaced(
            &doubtful("freezes-page"),
            "(id = row.id)",
            "(id = row.id, attempt = row.attempts)",
        ),
        replaced(
            &doubtful("freezes-page"),
            "      update",
            "      if row.attempts > 3 call bank (id = 1)\n      update",
        ),
        replaced(
            &replaced(
                &text,
                "  every 10s\n",
                "  memory rounds = 0\n  every 10s\n    rounds = rounds + 1\n",
            ),
            counted,
            "sent = false",
        ),
        text,
    ] {
        assert!(assessed(&text, 100_000).1.events.len() < 2_000, "{text}");
        assert_eq!(
            swept(&text).verdict(),
            Verdict::Broken(FindingKind::Duplicate),
            "{text}"
        );
        let (status, printed) = command(&["sweep", "--json"], &text);
        assert!(status == 1 && printed.contains(r#""verdict":"duplicate""#), "{printed}");
        assert!(
            printed.contains("Relay sends event 1 again every 10 s, for ever."),
            "{printed}"
        );
    }
}

#[test]
fn a_counter_that_will_end_the_work_is_waited_for() {
    let text = doubtful("counts-attempts");
    for limit in [
        "attempts < 700",
        "700 - attempts > 0",
        "attempts / 100 < 7",
        "attempts not in (700, 800)",
    ] {
        let (_, trace) = assessed(&replaced(&text, "where not sent", &format!("where {limit}")), 100_000);
        assert_eq!(trace.ended.name(), "rest", "{limit}");
    }
}

#[test]
fn a_row_behind_a_statement_that_fails_for_ever_is_blocked() {
    let text = doubtful("fails-on-key-for-ever");
    let second_poller = text.clone() + "service Audit on db\n  every 3s select id from inbox\n";
    for text in [text, second_poller] {
        assert_eq!(swept(&text).verdict(), Verdict::Broken(FindingKind::Blocked));
        let (status, printed) = command(&["check"], &text);
        let statement = "Each attempt fails in line 10 (duplicate key";
        let finding = printed
            .lines()
            .skip_while(|line| !line.contains("error: blocked"))
            .nth(1);
        assert!(
            status == 1 && finding.is_some_and(|cause| cause.contains(statement)),
            "{printed}"
        );
    }
}

#[test]
fn the_service_that_keeps_a_run_busy_is_named() {
    let said = headline(&doubtful("wrong-culprit"));
    assert!(
        said.starts_with("Unknown. Cron runs line 13 again every 60 s, for ever."),
        "{said}"
    );
}

#[test]
fn a_timer_that_adds_items_for_ever_is_named() {
    let text = replaced(&doubtful("counts-attempts"), "attempts = attempts + 1", "sent = true");
    let counting = "memory n = 0\n  every 1s\n    n = n + 1\n    insert into outbox (id) values (:n)";
    let text = replaced(&text, "at 0s insert into outbox (id) values (1)", counting);
    assert!(assessed(&text, 100_000).1.events.len() < 10_000);
    assert!(
        headline(&text).starts_with("Unknown. Shop runs line 12 again every 1 s, for ever."),
        "{}",
        headline(&text)
    );
    let ending = replaced(&text, "    n = n + 1\n", "    if n = 1500 done\n    n = n + 1\n");
    assert_eq!(assessed(&ending, 100_000).0.verdict, Verdict::Healthy);
}

#[test]
fn work_in_progress_at_the_end_of_an_endless_run_is_no_finding() {
    let text = "scenario s\nbroker b\n  queue q\nservice A\n  every 1s publish q (id = 1)\n\
                service B\n  receive q as m\n    sleep 999ms\n    ack m\npromise no b.q\n";
    assert_eq!(assessed(text, 10_000).0.verdict, Verdict::Unknown);
}

#[test]
fn deliveries_that_only_the_retention_ends_are_not_swept() {
    let text = "scenario s\nbroker b like sqs\n  queue q lease 4min\noutside mail (id int) takes 5min\nservice A\n  at 0s publish q (id = 1)\n\
                service B x2\n  receive q as m\n    call mail (id = m.id)\n    ack m\n\
                promise one mail for each b.q matching effect.id = cause.id\n";
    let (status, said) = command(&["sweep"], text);
    assert_eq!(status, 1, "{said}");
    assert!(
        said.contains("again every 240 s, and has not stopped after 4 d") && said.contains("No fault was tried."),
        "{said}"
    );
}
