//! Random whole scenarios keep the properties that every scenario must have.
//!
//! | variable | meaning |
//! |---|---|
//! | `GENERATED_SEED` | the first seed; without `GENERATED_SECONDS` the only one |
//! | `GENERATED_SECONDS` | the duration of a long run |
//! | `GENERATED_SHRINK` | shortens the text of each printed failure, at the cost of about 80 scenarios |

mod commands;
mod failure;
mod fuzzing;
mod grammar;
mod properties;
mod scenario;
mod summary;
mod transactions;

use grammar::Grammar;
use std::time::Duration;
use summary::Summary;

/// Runs that are longer have a loop without an end.
const EVENTS_MAX: u32 = 600;

/// Scenarios of a run without variables.
const SEEDS: u64 = 60;

/// The scenario of a seed, if it loads.
pub fn valid_text(seed: u64) -> Option<String> {
    let mut text = String::new();
    scenario::write(&Grammar::read(), seed, &mut text);
    crashpoint::judge::load::read(&text).is_ok().then_some(text)
}

fn variable(name: &str) -> Option<u64> {
    let value = std::env::var(name).ok()?;
    Some(value.parse().unwrap_or_else(|_| panic!("{name} must be a number")))
}

#[test]
#[allow(clippy::disallowed_types, reason = "a long run ends by the clock")]
#[ignore = "slow: make test-all"]
fn generated_scenarios_keep_the_properties_of_every_scenario() {
    let (first, seconds) = (variable("GENERATED_SEED"), variable("GENERATED_SECONDS"));
    let (grammar, began) = (Grammar::read(), std::time::Instant::now());
    let mut summary = Summary::default();
    let goes_on = |count: &u64| match (first, seconds) {
        (_, Some(seconds)) => began.elapsed() < Duration::from_secs(seconds),
        (Some(_), None) => *count < 1,
        (None, None) => *count < SEEDS,
    };
    for count in (0..).take_while(goes_on) {
        summary.add(&grammar, first.unwrap_or(0) + count);
    }
    println!("{summary}");
    assert!(summary.failed.is_empty(), "failed seeds: {:?}", summary.failed);
    if summary.scenarios >= SEEDS {
        summary.assert_variety();
    }
}
