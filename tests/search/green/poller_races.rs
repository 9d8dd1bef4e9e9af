//! A race between an input and a poller is found at whichever time the input is written. The expected results are model-labelled.

use super::{fixture, replaced, swept};

fn assert_race(text: &str) {
    let sweep = swept(text);
    let race = sweep.doubts().iter().find(|doubt| doubt.kind == "slow-step");
    let shown = race.and_then(|doubt| doubt.text.as_ref());
    let shown = shown.unwrap_or_else(|| panic!("a race: {sweep}\n{text}"));
    let run = crashpoint::load(shown).expect("a valid text").run();
    assert!(run.verdict().kind().is_some(), "{run}");
}

fn assert_green(text: &str) {
    let sweep = swept(text);
    assert!(sweep.verdict().is_healthy() && sweep.doubts().is_empty(), "{sweep}");
}

#[test]
fn a_cursor_by_the_clock_passes_an_open_transaction() {
    let text = fixture("../verdicts/cursor-by-clock");
    for time in ["at 3s", "at 12s", "at 75s"] {
        assert_race(&replaced(&text, "at 12s", time));
    }
    assert_race(&replaced(&text, "    sleep 100ms\n", ""));
}

#[test]
fn a_cursor_that_stays_behind_the_clock_fails_only_by_a_longer_stall() {
    let sweep = swept(&replaced(
        &fixture("../verdicts/cursor-by-clock"),
        "t = now()",
        "t = now() - 10s",
    ));
    assert!(
        matches!(sweep.doubts(), [only] if only.message.contains("held up for 120 s")),
        "{sweep}"
    );
}

#[test]
fn a_sweeper_expires_a_hold_that_is_paid_after_its_select() {
    let text = fixture("../verdicts/expired-hold");
    for age in ["2min", "200s", "10min"] {
        assert_race(&replaced(&text, "2min", age));
    }
}

#[test]
fn a_sweeper_that_checks_the_status_again_is_sound() {
    let text = fixture("../verdicts/expired-hold");
    assert_green(&replaced(&text, "id = :h.id", "id = :h.id and status = 'held'"));
}
