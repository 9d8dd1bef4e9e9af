//! Doubts that need no crash, and restarts that outlast an age.

use super::doubts::{json, kinds};
use super::{doubtful, replaced, swept};

#[test]
fn each_flaw_has_a_doubt_whose_run_breaks_a_promise() {
    for (name, kind, said) in [
        ("shared-row", "slow-step", " passes Stock#"),
        (
            "one-deposit",
            "slow-step",
            "there is a second item and Ledger#2 passes Ledger#1",
        ),
        ("mark-wider-than-read", "slow-step", "Api passes Relay"),
        (
            "check-then-insert",
            "second-copy",
            "a second copy of a message while Worker#1",
        ),
        (
            "swallowed-error",
            "refusal",
            "If Relay gets an error during the publish",
        ),
        ("hourly-cleanup", "long-restart", "stays down for 1 h 11 min"),
        ("inbox-forgets", "long-restart", "stays down for 180 s"),
    ] {
        let sweep = super::doubts::tried(&doubtful(name));
        let [doubt] = sweep.doubts() else {
            panic!("{name}: {sweep}")
        };
        assert!(
            doubt.is_failure && doubt.kind == kind && doubt.message.contains(said),
            "{name}: {sweep}"
        );
        let run = crashpoint::load(doubt.text.as_ref().expect("a run"))
            .expect("a valid text")
            .run();
        assert!(run.verdict().kind().is_some(), "{name}: {run}");
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn the_run_of_a_doubt_gets_its_cure() {
    for (name, cure) in [
        ("shared-row", "lock rows"),
        ("one-deposit", "lock rows"),
        ("check-then-insert", "unique index"),
        ("swallowed-error", "pass the error on"),
    ] {
        let run = swept(&doubtful(name)).doubts()[0].text.clone().expect("a run");
        assert_eq!(json(&["repair", "--json"], &run)["offers"][0]["name"], cure, "{name}");
    }
}

#[test]
fn sound_designs_stay_green() {
    let changed = |name: &str, old: &str, new: &str| replaced(&doubtful(name), old, new);
    for text in [
        doubtful("sound-version-guard"),
        doubtful("request-not-begun"),
        doubtful("history-row"),
        changed(
            "shared-row",
            "from stock where sku = 'tea'",
            "from stock where sku = 'tea' for update",
        ),
        changed("shared-row", "Stock x2", "Stock"),
        changed("one-deposit", ":a.balance +", "balance +"),
        changed("check-then-insert", "Worker x2", "Worker"),
        changed(
            "mark-wider-than-read",
            "update outbox set sent_at = now() where sent_at is null",
            "  update outbox set sent_at = now() where id = :r.id",
        ),
        changed(
            "swallowed-error",
            "failed' where id = :r.id\n",
            "failed' where id = :r.id\n        done\n",
        ),
        changed("hourly-cleanup", "where created_at <", "where sent_at <"),
    ] {
        assert_eq!(kinds(&text), [""; 0], "{text}");
    }
}

#[test]
fn a_lost_update_needs_no_promise_but_another_order_is_no_harm() {
    let unpromised = replaced(&doubtful("shared-row"), "promise value", "-- promise value");
    let doubt = &json(&["run", "--json"], &unpromised)["doubts"][0];
    assert_eq!(
        (&doubt["kind"], &doubt["subject"]),
        (&"slow-step".into(), &"db.stock.amount".into())
    );
    assert!(doubt["forbid"].to_string().contains("count(*) from inbox"), "{doubt}");

    let last_wins = replaced(&unpromised, ":row.amount - 1", ":m.id");
    assert!(!kinds(&last_wins).contains(&"slow-step"));
}
