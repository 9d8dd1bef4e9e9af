//! Compares the search with trying every value, every crash point and every phase by other means.

use super::{JOB, RETRY, bound, changed, faults, parsed, preset, verdict};
use crashpoint::change::bound::{Bound, Outcome};
use crashpoint::search::{CheckLimits, DesignCheck};
use std::rc::Rc;

/// Whether a text holds without a crash, and with one. The crashes are tried only if they can still matter.
fn holds(text: &str, with_crashes: bool) -> [bool; 2] {
    let scenario = Rc::new(parsed(text));
    let check = DesignCheck::new(&scenario, &faults(&scenario), CheckLimits::events(2_000));
    let without = check.partial_sweep().without.is_healthy();
    [
        without,
        without && with_crashes && check.finish().holds() && verdict(text).kind().is_none(),
    ]
}

fn assert_agrees(bound: &Bound, up_to: i64, texts: impl Fn(i64) -> Vec<String>) {
    for value in bound.scale.values().take_while(|value| *value <= up_to) {
        let mut wanted = [true; 2];
        for text in texts(value) {
            if wanted[0] {
                wanted = holds(&text, wanted[1]);
            }
        }
        let found = [0, 1].map(|row| bound.rows[row].at(value).map(|range| range.outcome == Outcome::Holds));
        assert_eq!(
            found,
            wanted.map(Some),
            "{} = {value}: {:?}",
            bound.number.key(),
            bound.rows[1].ranges
        );
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn designs_without_timers_agree_with_a_sweep_of_every_value() {
    let cases = [
        (preset("P5"), "lease:payments"),
        (preset("P5"), "takes:bank"),
        (preset("P4-key"), "lease:payments"),
        (preset("P6"), "renewal:Payment"),
        (JOB, "lease:jobs"),
        (JOB, "attempts:jobs"),
        (JOB, "sleep:work"),
        (RETRY, "within:Shop"),
    ];
    for (text, key) in cases {
        let bound = bound(text, key);
        assert_agrees(&bound, i64::MAX, |value| vec![bound.number.with_value(text, value)]);
    }
}

/// I8 with shorter times, and a clean-up that begins at each second of its period.
fn in_every_phase(text: &str, period: i64) -> Vec<String> {
    let timer = |first| format!("at {first}s times {} every {period}s", 75 / period + 1);
    let own = format!("at {period}s times 2 every {period}s");
    (0..period).map(|first| changed(text, &own, &timer(first))).collect()
}

fn inbox(period: i64) -> String {
    let text = changed(preset("I8"), "lease 30s", "lease 8s");
    let text = changed(&text, "interval '15s'", "interval '20s'");
    changed(
        &text,
        "at 20s times 4 every 20s",
        &format!("at {period}s times 2 every {period}s"),
    )
}

#[test]
#[ignore = "slow: make test-all"]
fn a_retention_agrees_with_every_phase_of_a_slow_clean_up() {
    // The clean-up has more phases than the search tries.
    let text = inbox(33);
    let bound = bound(&text, "retention:inbox");
    assert_agrees(&bound, 17_000, |value| {
        in_every_phase(&bound.number.with_value(&text, value), 33)
    });
}

#[test]
#[ignore = "slow: make test-all"]
fn a_visibility_timeout_agrees_with_every_phase_of_a_clean_up_that_goes_on() {
    let text = inbox(13);
    let bound = bound(&text, "lease:claims");
    assert_agrees(&bound, 36_000, |value| {
        in_every_phase(&bound.number.with_value(&text, value), 13)
    });
}
