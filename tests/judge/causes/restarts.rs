//! Causes that lie in what a restart forgets, or does too early. The expected words are model-labelled.

use crate::texts::{cause, fixture, replaced};

fn assert_says(text: &str, phrases: &[&str]) {
    let cause = cause(text);
    assert!(phrases.iter().all(|phrase| cause.contains(phrase)), "{cause}");
    assert!(!cause.contains("no service"), "{cause}");
}

#[test]
fn a_flag_that_the_restart_has_reset_is_named() {
    let text = fixture("../verdicts/flag-reset");
    let phrases = ["Worker crashed", "the restart reset listening", "leaves out"];
    assert_says(&text, &phrases);
    let with_early_exit = replaced(&text, "if listening\n      update", "if not listening done\n    update");
    assert_says(&with_early_exit, &phrases);
}

#[test]
fn a_search_that_never_runs_is_not_denied() {
    assert_says(
        &fixture("../verdicts/release-at-stop"),
        &["in line 9 did not take the row"],
    );
}

#[test]
fn a_called_service_is_killed_with_the_item_in_its_memory() {
    let phrases = ["Gateway was killed at the end of its grace period", "memory"];
    assert_says(&fixture("../verdicts/killed-before-flush"), &phrases);
}

#[test]
fn a_release_at_the_start_comes_before_the_claim_is_old_enough() {
    let text = fixture("../verdicts/release-at-start");
    assert_says(&text, &["Worker crashed", "only at its start", "older than 5min"]);

    let in_variable = replaced(&text, "now() - interval '5 minutes'", ":cutoff");
    let in_variable = replaced(&in_variable, "  start\n", "  start\n    cutoff = now() - 8s\n");
    assert_says(&in_variable, &["only at its start", "older than 8s"]);
}

#[test]
fn a_release_at_the_start_comes_before_the_lease_has_ended() {
    assert_says(
        &fixture("../verdicts/lease-at-start"),
        &["only at its start", "had not come yet"],
    );
}
