//! A result is no luck of timing.

use super::{assessed, command, fixture, replaced};
use crate::support::{self, random::Random};
use crashpoint::change::bound::{BoundSearch, numbers};
use crashpoint::judge::verdict::Verdict;

/// The smallest time limit that holds without a crash.
fn smallest_limit(text: &str) -> i64 {
    let scenario = support::read(text);
    let number = numbers(text, &scenario)
        .into_iter()
        .find(|number| number.key() == "age:jobs");
    let mut search = BoundSearch::new(text, &scenario, &number.expect("the time limit"));
    while !search.advance(u64::MAX) {}
    let bound = search.bound();
    bound.rows[0].holding().next().expect("a range that holds").from
}

fn shortened(text: &str) -> String {
    replaced(text, "until 10min", "until 90s")
}

#[test]
#[ignore = "slow: make test-all"]
fn a_time_limit_must_exceed_the_call_whatever_the_timers_of_the_text() {
    let (instances, services) = (
        shortened(&fixture("reaper")),
        shortened(&fixture("reaper-two-services")),
    );
    let late_input = replaced(&instances, "at 0s", "at 1s");
    let reaper_with_inputs = replaced(
        &instances,
        "service Reaper on app\n",
        "service Reaper on app\n  at 2s select id from jobs\n",
    );
    for text in [instances, services, late_input, reaper_with_inputs] {
        assert_eq!(smallest_limit(&text), 21_000, "{text}");
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn a_bound_holds_with_random_phases_of_each_instance() {
    let mut random = Random::new(38);
    for _ in 0..3 {
        let (takes, poll, reap) = (6 + random.below(20), 2 + random.below(6), 3 + random.below(10));
        let text = [
            ("takes 20s", format!("takes {takes}s")),
            ("every 5s", format!("every {poll}000ms")),
            ("every 10s", format!("every {reap}000ms")),
        ];
        let timed = |name| {
            text.iter()
                .fold(shortened(&fixture(name)), |text, (old, new)| replaced(&text, old, new))
        };
        let limit = smallest_limit(&timed("reaper"));
        // Two services are two instances whose phases a text can state.
        let mut failures = |limit: i64| {
            let text = replaced(
                &timed("reaper-two-services"),
                "16 seconds",
                &format!("{} seconds", limit / 1_000),
            );
            let fails = |_: &u32| {
                let phases = [
                    ("WorkerA on app", "", poll),
                    ("WorkerB on app", " from 3s", poll),
                    ("Reaper on app", " from 7s", reap),
                ];
                let shifted = phases.iter().fold(text.clone(), |text, (name, from, period)| {
                    replaced(
                        &text,
                        &format!("{name}{from}"),
                        &format!("{name} from {}ms", 1 + random.below(period * 1_000)),
                    )
                });
                assessed(&shifted, 10_000).0.verdict != Verdict::Healthy
            };
            (0..200).filter(fails).count()
        };
        assert_eq!(failures(limit), 0, "{limit} ms for a call of {takes} s");
        assert!(
            failures(limit - 4_000) > 0,
            "the phases cannot refute {limit} ms less 4 s"
        );
    }
}

const TWO_POLLERS: &str = include_str!("../../fixtures/doubts/two-pollers.crash");

#[test]
fn a_design_that_holds_by_luck_of_timing_says_so() {
    let locked = replaced(TWO_POLLERS, "where not done", "where not done for update");
    for name in ["run", "sweep", "check", "repair"] {
        let (_, printed) = command(&[name], TWO_POLLERS);
        assert!(
            printed.contains("Holds only by luck of timing. It ends as “Duplicate” in this case: the timer of"),
            "{name}: {printed}"
        );
        assert!(!command(&[name], &locked).1.contains("timing"), "{name}");
    }
}

#[test]
fn instances_that_cannot_be_shifted_are_named() {
    let locked = replaced(TWO_POLLERS, "where not done", "where not done for update");
    let text = replaced(
        &locked,
        "service B on d from 4s\n",
        "service B x2 on d\n  start sleep 1s\n",
    );
    assert!(
        command(&["sweep"], &text)
            .1
            .contains("The timers of B were not shifted against each other.")
    );
}
