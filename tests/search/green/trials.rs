//! Outages, long stalls and the defaults of products fail a design under default options, and each such failure has a cure.

use super::{cause, command, fixture, replaced, swept};

fn text(name: &str) -> String {
    fixture(&format!("../{name}"))
}

fn assert_fails(text: &str, phrases: &[&str]) {
    let (status, out) = command(&["check"], text);
    assert!(
        status == 1 && phrases.iter().all(|phrase| out.contains(phrase)),
        "{phrases:?}: {out}"
    );
}

fn assert_holds(text: &str) {
    let (status, out) = command(&["check"], text);
    assert_eq!(status, 0, "{out}\n{text}");
}

#[test]
fn the_first_offer_cures_a_failure_that_needs_no_crash() {
    for (name, failure, offer) in [
        ("async-unconfirmed", "lost if Relay gets an error", "await confirmation"),
        (
            "dedupe-drops-other-content",
            "lost without any crash",
            "no deduplication",
        ),
        ("outage-uses-up-attempts", "lost if `db` is down", "keep dead letters"),
        ("rabbit-full", "removed this message, its oldest", "refuse when full"),
        (
            "rabbit-prefetch",
            "lost if a receiver without `prefetch`",
            "limit the prefetch",
        ),
        (
            "sdk-retry",
            "duplicate if Shop gets no reply",
            "no retries of the client",
        ),
    ] {
        let text = text(&format!("trials/{name}"));
        assert_fails(&text, &[failure]);
        let (_, offers) = command(&["repair"], &text);
        let first = offers.lines().find(|line| line.starts_with("1. "));
        assert!(first.is_some_and(|line| line.contains(offer)), "{name}: {offers}");
        assert_holds(&super::streams(&["repair", "--text=1"], &text).1);
    }
}

#[test]
fn a_stall_outlasts_a_claim_of_any_length_and_a_check_of_the_claim_cures_it() {
    for (claim, stall) in [("40 seconds", "stalls for 41 s"), ("5 minutes", "stalls for 360 s")] {
        let text = replaced(&text("trials/lease-takeover"), "5 minutes", claim);
        assert_fails(&text, &["duplicate if Worker", stall, "Check the claim"]);
        assert_holds(&replaced(
            &text,
            "update jobs set state = 'done' where id = :row.id\n",
            "n = update jobs set state = 'done' where id = :row.id and state <> 'done'
      if n = 0
        rollback
        done\n",
        ));
    }
}

#[test]
fn a_late_message_waits_up_to_a_day_for_the_next_one_and_a_version_cures_it() {
    let text = text("trials/distant-inputs");
    for time in ["at 2min", "at 20min", "at 23h"] {
        assert_fails(
            &replaced(&text, "at 2min", time),
            &["wrong value if one message overtakes", "Give each message a version"],
        );
    }

    let versioned = [
        ("city text)", "city text, version int)"),
        ("'Graz')", "'Graz', version = 1)"),
        ("'Linz')", "'Linz', version = 2)"),
        (
            "(id, city) values (:m.customer, :m.city)",
            "values (:m.customer, :m.city, :m.version)",
        ),
        (
            "set city = :m.city",
            "set city = :m.city, version = :m.version where copy.version < :m.version",
        ),
    ];
    assert_holds(
        &versioned
            .iter()
            .fold(text, |text, (old, new)| replaced(&text, old, new)),
    );
}

#[test]
fn an_outage_into_a_dead_letter_queue_is_an_assumption() {
    let text = text("trials/outage-uses-up-attempts");
    let kept = super::streams(&["repair", "--text=1"], &text).1;
    let (status, out) = command(&["sweep"], &kept);
    assert!(
        status == 0 && out.contains("somebody brings dead letters back"),
        "{out}"
    );
}

#[test]
fn a_design_that_fails_is_not_said_to_hold_with_its_dead_letters() {
    let text = replaced(
        &text("doubts/slow-check-then-insert"),
        "like rabbitmq",
        "like servicebus",
    );
    let (status, out) = command(&["check"], &text);
    assert!(status == 1 && !out.contains("Holds only if"), "{out}");
}

#[test]
fn a_consumer_that_stalls_beyond_its_lease_writes_an_old_state() {
    let grouped = super::streams(&["repair", "--text=1"], &text("offers/group-by-key")).1;
    assert_fails(&grouped, &["stalls for 46 s", "Give each message a version"]);
}

#[test]
fn a_repeated_input_excuses_only_a_promise_of_order() {
    let guarded = text("doubts/sound-version-guard");
    assert_holds(&guarded);
    let events = "  table events (id int)\n  insert into events values (1), (2)\nbroker aws";
    let once = "promise at most one aws.changes for each db.events matching effect.id = cause.id\n";
    let text = replaced(&guarded, "broker aws", events) + once;
    assert_fails(&text, &["duplicate if Crm gets no reply"]);
}

#[test]
fn a_name_alone_changes_no_run_but_its_product_is_tried() {
    let text = text("trials/named-redis");
    assert!(crate::support::kinds(&text).is_empty());
    assert_fails(&text, &["behaves like the real product", "XAUTOCLAIM"]);
    assert!(swept(&text.replace("redis", "bus")).verdict().is_healthy());
}

#[test]
fn a_dropped_copy_is_a_cause_only_if_the_promise_reads_its_difference() {
    let text = text("trials/dedupe-drops-other-content");
    assert_eq!(crate::support::kinds(&text), ["lost"]);
    let by_id = replaced(&text, "effect.body = cause.body", "cause.id = 1");
    assert!(crate::support::kinds(&by_id).is_empty());
}

#[test]
fn the_default_of_a_client_or_server_fails_a_design_and_its_sentence_cures_it() {
    for (name, said, (harmful, cured)) in [
        ("mysql-duplicate-key", "with `rollback`", ("seen = true", "rollback")),
        (
            "jdbc-batch-one-duplicate",
            "`on conflict do nothing`",
            (
                "(:m.id) for each m in messages",
                "(:m.id) on conflict do nothing for each m in messages\n    if known fail",
            ),
        ),
        ("cut-client-keeps-lock", "without `skip locked`", (" skip locked", "")),
    ] {
        // That handler is a flaw of its own.
        let text = text(&format!("clients/{name}")).replace("      on error exit\n", "");
        assert_fails(&text, &[said]);
        assert_holds(&replaced(&text, harmful, cured));
    }
    for (name, said) in [
        ("mysql-repeatable-read", "second writer overwrites"),
        ("rabbitmq-open-message", "fill the `prefetch`"),
        ("servicebus-handler-throws", "Wait before the retry"),
    ] {
        assert_fails(&text(&format!("clients/{name}")), &[said]);
    }
}

#[test]
fn a_cause_names_the_step_that_decided() {
    for (name, step) in [
        ("cause-other-instance", "Web#2 was waiting"),
        ("cause-start-block", "`start` block"),
    ] {
        let text = text(&format!("trials/{name}"));
        let (_, out) = command(&["run"], &text);
        assert!(out.contains(step), "{out}");
        assert!(!cause(&text).contains("Without that"), "{out}");
    }
}
