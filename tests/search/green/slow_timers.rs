//! A run that ends before a timer proves no loss. The reference is the same run with a much later `until`.

use super::{assessed, command, fixture, replaced};
use crashpoint::{FindingKind, Verdict};

const EVENTS_MAX: u32 = 1_000_000;

/// The worker polls each second, and crashes behind its claim.
fn crashed(cut_off: &str) -> String {
    replaced(&fixture("../verdicts/slow-sweeper"), "2h", cut_off) + "crash after Worker.update-jobs.1\n"
}

fn with_until(text: &str, until: &str) -> String {
    replaced(text, "slow-sweeper\n", &format!("slow-sweeper\n  until {until}\n"))
}

fn verdict(text: &str) -> Verdict {
    assessed(text, EVENTS_MAX).0.verdict
}

fn advised_until(text: &str) -> String {
    let (_, printed) = command(&["run"], text);
    let advice = printed
        .split_once("was still open. `until ")
        .or(printed.split_once("as “until "))
        .and_then(|(_, rest)| rest.split_once(['`', '”']));
    advice.unwrap_or_else(|| panic!("an until: {printed}")).0.to_owned()
}

#[test]
fn a_sweeper_with_a_long_cut_off_is_not_lost() {
    for cut_off in ["2h", "24h", "interval '30 days'"] {
        let text = crashed(cut_off);
        assert_eq!(verdict(&text), Verdict::Unknown, "{cut_off}");
    }
}

#[test]
fn a_written_until_is_a_deadline_whose_cause_names_a_later_one() {
    let text = with_until(&crashed("3h"), "10min");
    assert_eq!(verdict(&text), Verdict::Broken(FindingKind::Lost));

    let advised = advised_until(&text);
    assert_eq!(verdict(&with_until(&crashed("3h"), &advised)), Verdict::Healthy);
}

#[test]
fn a_wait_counts_however_it_is_written() {
    for text in [
        crashed("interval '1 minute' * 120"),
        replaced(&crashed("5min"), "every 1min", "every 24h"),
        replaced(&crashed("5min"), "every 1min", "every 1min\n    sleep 3h"),
    ] {
        assert_eq!(verdict(&text), Verdict::Unknown, "{text}");
    }
}

#[test]
fn a_slow_timer_that_repairs_nothing_leaves_the_loss() {
    let text = replaced(&crashed("24h"), "set state = 'new' where", "set state = 'failed' where");
    assert_eq!(verdict(&text), Verdict::Broken(FindingKind::Lost));

    let (_, printed) = command(&["run"], &with_until(&text, "10min"));
    assert!(
        printed.contains("Lost") && !printed.contains("timer would"),
        "{printed}"
    );
}

#[test]
fn no_second_sweeper_is_offered() {
    let (_, printed) = command(&["repair"], &fixture("../verdicts/slow-sweeper"));
    assert!(printed.contains("Unknown") && !printed.contains("Repair:"), "{printed}");
}

#[test]
#[ignore = "slow: make test-all"]
fn a_sweep_waits_for_a_cut_off_of_days_with_the_limit_that_is_chosen() {
    let skipped = fixture("../verdicts/sweeper-after-two-days");
    // No poll with this condition can be skipped.
    let text = skipped.replace("claimed_at < now() - interval", "(now() - claimed_at) * 1 > interval");
    for name in ["sweep", "check"] {
        assert_eq!(command(&[name], &skipped).0, 0);
        let (_, printed) = command(&[name], &text);
        assert!(printed.contains("Raise `--events`"), "{printed}");

        let (status, printed) = command(&[name, "--events", "1000000"], &text);
        assert_eq!(status, 0, "{printed}");
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn a_run_with_a_cut_off_of_hours_or_days_ends_the_same_with_a_much_later_until() {
    for cut_off in ["90min", "5h", "interval '2 days'"] {
        let sound = crashed(cut_off);
        let until = advised_until(&sound);
        assert_eq!(verdict(&with_until(&sound, &until)), Verdict::Healthy, "{cut_off}");

        let broken = replaced(&sound, "where state = 'running'", "where state = 'taken'");
        assert_eq!(verdict(&broken), Verdict::Broken(FindingKind::Lost), "{cut_off}");
        assert_eq!(verdict(&with_until(&broken, &until)), verdict(&broken), "{cut_off}");
    }
}
