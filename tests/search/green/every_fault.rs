//! Green means that no single fault breaks a promise. The expected results are model-labelled, and derived from each story.

use super::{assessed, command, fixture, replaced, streams};
use crashpoint::export::link;
use serde_json::{Value, json};

fn text(name: &str) -> String {
    fixture(&format!("../every-fault/{name}"))
}

fn checked(text: &str) -> (i32, Value) {
    let (status, report, _) = streams(&["check", "--format", "json"], text);
    (status, serde_json::from_str(&report).expect("JSON"))
}

fn kinds(report: &Value) -> Vec<&str> {
    let doubts = report["doubts"].as_array().expect("doubts").iter();
    doubts.map(|doubt| doubt["kind"].as_str().expect("a kind")).collect()
}

#[test]
fn one_fault_fails_each_design_and_its_link_shows_that_with_a_cause() {
    for (name, kind, verdict) in [
        ("input-at-a-poll", "slow-step", "lost"),
        ("error-at-second-item", "refusal", "lost"),
        ("program-counts-tries", "outage", "lost"),
        ("idle-time-out", "long-restart", "duplicate"),
        ("long-claim", "slow-step", "duplicate"),
        ("long-outage", "outage", "lost"),
        ("growing-back-off", "outage", "lost"),
        ("daily-clean-up", "long-restart", "lost"),
        ("age-in-seconds", "long-restart", "lost"),
        ("deadline-passes-request", "slow-step", "wrong value"),
    ] {
        let (status, report) = checked(&text(name));
        let failure = &report["doubts"][0];
        assert_eq!(
            (status, &failure["kind"], &failure["verdict"]),
            (1, &json!(kind), &json!(verdict)),
            "{name}"
        );
        let why = failure["why"].as_str().expect("a cause");
        assert!(!why.contains("No known cause"), "{name}: {why}");

        let shown = link::decode(failure["link"].as_str().expect("a link")).expect("it opens");
        let run = crashpoint::load(&shown.content.text).expect("a scenario").run();
        assert_eq!(run.verdict().name(), verdict, "{name}");
    }
}

#[test]
fn a_failure_without_an_offer_has_a_cure_that_works() {
    for (name, said, changes) in [
        (
            "input-at-a-poll",
            "select `where not done`",
            &[
                ("bird text", "bird text, done boolean default false"),
                ("id > (select last from mark)", "not done"),
                (
                    "mark set last = :row.id",
                    "sightings set done = true where id = :row.id",
                ),
            ][..],
        ),
        (
            "error-at-second-item",
            "block with `fail`",
            &[("if d.id = 1 fail", "fail")],
        ),
        (
            "program-counts-tries",
            "block with `fail`",
            &[("if m.deliveries < 2 fail", "fail")],
        ),
        (
            "deadline-passes-request",
            "Let either statement make the row",
            &[(
                "update parcels set status = 'cancelled' where order_id = :m.order_id",
                "insert into parcels values (:m.order_id, 'cancelled') on conflict (order_id) do update set status = 'cancelled'",
            )],
        ),
    ] {
        let (_, out) = command(&["check"], &text(name));
        assert!(out.contains(said), "{out}");
        let cured = changes
            .iter()
            .fold(text(name), |text, (old, new)| replaced(&text, old, new));
        let (status, out) = command(&["check"], &cured);
        assert_eq!(status, 0, "{out}");
    }
}

#[test]
fn equal_ages_add_up_and_an_age_beyond_a_day_is_an_assumption() {
    let with_age = |age: &str| {
        let condition = format!("created > now() - {age}");
        replaced(
            &text("age-in-seconds"),
            "extract(epoch from now() - created) < 7200",
            &condition,
        )
    };
    let (status, out) = command(&["check"], &with_age(&["interval '1 hour'"; 3].join(" - ")));
    assert!(status == 1 && out.contains("or set it above a day"), "{out}");
    let (status, out) = command(&["check"], &with_age("interval '2 days'"));
    assert!(status == 0 && out.contains("longer than 2 days"), "{out}");
}

#[test]
fn a_cause_names_the_attempts_that_a_program_has_counted() {
    let (_, out) = command(&["check"], &text("program-counts-tries"));
    assert!(out.contains("(no connection) in 2 attempts"), "{out}");
}

#[test]
fn a_cursor_fails_whenever_its_second_input_comes() {
    for second in 2..=9 {
        let text = replaced(&text("input-at-a-poll"), "at 4s", &format!("at {second}s"));
        assert_eq!(checked(&text).0, 1, "{second}");
    }
}

#[test]
fn an_input_passes_a_poll_that_works_on_initial_rows() {
    let report = fixture("../public-reports/launch-overwrites-cancel");
    let unpaused = replaced(&report, "pause before Daemon.dequeue.1 for 8s\n", "");
    for time in ["at 6s", "at 47s", "at 20min"] {
        let (status, out) = command(&["check"], &replaced(&unpaused, "at 6s", time));
        assert!(status == 1 && out.contains("if Dagit passes Daemon"), "{out}");
    }
}

#[test]
fn a_stopped_input_is_a_doubt_about_the_promise_and_the_written_run_still_fails() {
    let one = text("script-crashes");
    let two = replaced(
        &one,
        "at 0s publish ballots (id = 1)",
        "at 0s\n    publish ballots (id = 1)\n    publish ballots (id = 2)",
    );
    for text in [one, replaced(&two, "votes) = 1", "votes) = 2")] {
        let (status, report) = checked(&text);
        assert_eq!((status, kinds(&report)), (0, vec!["lost-input"]), "{text}");
        let crashed = format!("{text}crash before Voter.publish-ballots.1 restart 5s\n");
        assert!(assessed(&crashed, 1_000).0.verdict.kind().is_some());
    }
}

#[test]
fn an_input_that_is_stopped_within_its_item_fails() {
    let text = replaced(
        &text("script-crashes"),
        "table votes",
        "table voters (id int)\n  table votes",
    );
    let saving = "service Voter on db\n  at 0s\n    insert into voters (id) values (1)\n    publish ballots (id = 1)";
    let text = replaced(&text, "service Voter\n  at 0s publish ballots (id = 1)", saving);
    let (status, report) = checked(&text);
    assert_eq!(status, 1);
    assert_eq!(report["findings"][0]["fault"], "crash after Voter.insert-voters.1");
}

#[test]
fn a_block_that_only_misses_lost_work_is_no_stopped_input() {
    let text =
        "scenario s\nbroker b\n  queue jobs\noutside bank (id int)\nservice Sender\n  at 0s publish jobs (id = 3)
service Worker\n  memory buffer = []\n  receive jobs as m\n    append m to buffer\n    ack m
  at 1min\n    for job in buffer\n      call bank (id = job.id)
promise at least one bank for each b.jobs matching effect.id = cause.id\n";
    let (status, report) = checked(text);
    assert_eq!((status, &report["findings"][0]["kind"]), (1, &json!("lost")));
}

#[test]
fn a_total_that_only_a_longer_run_passes_is_no_failure() {
    let (status, report) = checked(&text("recurring-total"));
    assert_eq!((status, kinds(&report)), (0, Vec::new()));
}

#[test]
fn dead_letters_of_the_design_are_an_assumption_if_the_promise_names_them() {
    let named = text("own-dead-letters");
    let (status, out) = command(&["check", "--strict"], &named);
    assert!(
        status == 0 && out.contains("somebody brings dead letters back"),
        "{out}"
    );
    let unnamed = replaced(
        &named,
        "  waiting in bus.gates_dlt where id = cause.id\n",
        "promise at most 9 bus.gates_dlt\n",
    );
    assert_eq!(checked(&unnamed).0, 1);
}

#[test]
fn a_dead_letter_covers_what_an_outbox_behind_its_receiver_would_send() {
    let text = "scenario s\ndatabase db\n  table outbox (id int primary key, sent boolean default false)
broker b\n  queue jobs attempts 3 dead failed\n  queue failed\n  queue done\nservice Shop\n  at 0s publish jobs (id = 1)
service Worker on db\n  receive jobs as m\n    insert into outbox (id) values (:m.id) on conflict do nothing\n    ack m
service Relay on db\n  every 1s\n    for row in (select id from outbox where not sent)\n      publish done (id = row.id)
      update outbox set sent = true where id = :row.id
promise at least one b.done for each b.jobs matching effect.id = cause.id\n";
    let (status, out) = command(&["check"], text);
    assert!(
        status == 0 && out.contains("somebody brings dead letters back"),
        "{out}"
    );
}

#[test]
fn an_effect_that_is_overwritten_is_a_doubt_unless_it_moves_on_in_its_flow() {
    let overwritten = text("undone-later");
    let (status, report) = checked(&overwritten);
    assert_eq!((status, kinds(&report)), (0, vec!["undone-effect"]));
    assert!(report.to_string().contains("agrees with"));

    let flow = "if m.result = 'granted' update permits set state = 'granted' where state = 'asked'\n    \
                if m.result = 'refused' update permits set state = 'closed' where state = 'granted'";
    let flow = replaced(
        &overwritten,
        "update permits set state = :m.result where id = :m.permit",
        flow,
    );
    assert!(!kinds(&checked(&flow).1).contains(&"undone-effect"));
}

#[test]
fn a_result_names_no_needless_item_and_no_used_promise_as_unused() {
    let (_, out) = command(&["check"], &text("needless-second-item"));
    assert!(
        out.contains("if Indexer passes Library") && !out.contains("second item"),
        "{out}"
    );
    let (status, out) = command(&["check"], &text("called-unused"));
    assert!(
        status == 1 && !out.contains("checks nothing") && out.contains("and nothing calls it"),
        "{out}"
    );
}

#[test]
fn green_states_its_scope_and_what_only_a_longer_fault_breaks() {
    let sound = replaced(&text("long-outage"), " attempts 5 drop", "");
    let swept: Value = serde_json::from_str(&streams(&["sweep", "--json"], &sound).1).expect("JSON");
    let scope = &swept["scope"];
    assert_eq!(
        (&scope["crash_points"], &scope["longest_fault_ms"]),
        (&json!(5), &json!(240_000))
    );
    let sentence = format!(
        "All 5 crash points hold, and {} other faults, one at a time, of up to 4 min.",
        scope["other_faults"]
    );
    for verb in ["sweep", "check"] {
        let (_, out) = command(&[verb], &sound);
        assert!(
            out.contains(&sentence) && out.contains("again without a limit"),
            "{out}"
        );
    }
    assert_eq!(&checked(&sound).1["scopes"][0]["scope"], scope);

    let (status, out) = command(
        &["check", "--strict"],
        &replaced(&sound, "lease 3min", "lease 3min expires 7d"),
    );
    assert!(
        status == 0 && out.contains("if no outage lasts longer than 7 days"),
        "{out}"
    );
    assert_eq!(checked(&replaced(&sound, "lease 3min", "lease 3min expires 12h")).0, 1);
}

#[test]
fn a_bound_says_which_outage_its_attempts_outlast() {
    let (_, out) = command(&["bound", "--number", "attempts"], &text("long-outage"));
    assert!(out.contains("5 attempts outlast an outage of 12 min."), "{out}");
}

#[test]
fn a_retry_that_ends_with_its_outage_is_not_endless_whatever_its_length() {
    let retried = replaced(&text("program-counts-tries"), "if m.deliveries < 2 fail", "fail");
    for seconds in 235..=255 {
        let (assessment, _) = assessed(&format!("{retried}down db at 0s for {seconds}s\n"), 100_000);
        assert!(assessment.verdict.is_healthy(), "{seconds}");
    }
}

#[test]
fn a_length_in_which_nothing_happens_is_not_tried_again() {
    let faults = |text: &str| {
        let swept: Value = serde_json::from_str(&streams(&["sweep", "--json"], text).1).expect("JSON");
        let scope = &swept["scope"];
        (
            scope["other_faults"].as_u64().expect("a scope"),
            scope["longest_fault_ms"].clone(),
        )
    };
    let sound = replaced(&text("long-outage"), " attempts 5 drop", "");
    let sleeps = "    sleep 20min\n    sleep 40min\n    sleep 80min\n";
    let uncalled = format!("service Spare\n  handle never()\n{sleeps}promise");
    let (few, many) = (faults(&sound), faults(&replaced(&sound, "promise", &uncalled)));
    assert!(
        many.1.as_u64() > Some(80 * 60_000) && many.0 < few.0 + few.0 / 2,
        "{few:?}, {many:?}"
    );
}
