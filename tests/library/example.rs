use crashpoint::{FindingKind, SearchOptions, Verdict};
use std::error::Error;

const OUTBOX: &str = include_str!("outbox.crash");

#[test]
fn no_crash_loses_an_event() -> Result<(), Box<dyn Error>> {
    let sweep = crashpoint::load(OUTBOX)?.sweep();
    assert!(sweep.verdict().is_healthy() && sweep.doubts().is_empty(), "{sweep}");
    Ok(())
}

#[test]
fn no_two_faults_lose_an_event() -> Result<(), Box<dyn Error>> {
    let options = SearchOptions::up_to(2).with_kinds("crash,lose-reply")?;
    let search = crashpoint::load(OUTBOX)?.search(options);
    assert!(search.verdict().is_healthy(), "{search}");
    Ok(())
}

#[test]
fn consumers_must_expect_duplicates() -> Result<(), Box<dyn Error>> {
    let exactly_once = OUTBOX.replace("at least one", "one");
    let sweep = crashpoint::load(&exactly_once)?.sweep();
    assert_eq!(sweep.verdict(), Verdict::Broken(FindingKind::Duplicate), "{sweep}");
    Ok(())
}
