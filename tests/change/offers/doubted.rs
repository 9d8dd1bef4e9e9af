//! `repair` for a design that keeps its promises and has a doubt, and the promise that forbids a race.

use crate::texts::{command, doubtful, replaced, streams, swept};
use serde_json::Value;

const WALLET: &str = include_str!("../../fixtures/buttons/wallet.crash");
const POINTS: &str = include_str!("../../fixtures/buttons/points.crash");
const ONE_PAYOUT: &str = include_str!("../../fixtures/buttons/one-payout.crash");

fn report(name: &str, text: &str) -> Value {
    serde_json::from_str(&streams(&[name, "--json"], text).1).expect("JSON")
}

fn repaired(text: &str) -> String {
    let (status, repaired, notes) = streams(&["repair", "--text=1"], text);
    assert_eq!(status, 0, "{notes}");
    repaired
}

fn assert_green(text: &str) {
    let sweep = swept(text);
    assert!(
        sweep.verdict().is_healthy() && sweep.doubts().is_empty(),
        "{sweep}\n{text}"
    );
}

#[test]
fn a_lost_update_gets_a_lock_and_nothing_else() {
    let inputs = (2..4).map(|id| format!("  at {id}s publish topups (id = 'x{id}', user_id = 1, cents = {id}0)\n"));
    let large = replaced(WALLET, "  at 10s", &format!("{}  at 10s", String::from_iter(inputs)));
    for text in [WALLET, POINTS, ONE_PAYOUT, &large] {
        let repaired = repaired(text);
        assert_eq!(replaced(&repaired, " for update\n", "\n"), text);
        assert_green(&repaired);
    }
}

#[test]
fn a_value_that_a_crash_and_a_race_spoil_gets_both_cures() {
    let text = replaced(&replaced(WALLET, "    begin\n", ""), "    commit\n", "");
    assert_eq!(replaced(&repaired(&text), " for update\n", "\n"), WALLET);
}

#[test]
fn offers_do_not_change_the_exit_status() {
    let (status, printed) = command(&["repair"], WALLET);
    assert!(status == 0 && printed.contains("1.  Repair: lock rows"), "{printed}");
}

#[test]
fn other_kinds_of_doubt_get_their_cures() {
    for (name, cure) in [("check-then-insert", "unique index"), ("token-balance", "inbox")] {
        let offer = &report("repair", &doubtful(name))["offers"][0];
        assert_eq!(offer["name"], cure, "{name}");
        let text = offer["text"].as_str().expect("a text");
        assert!(crate::support::read(text).faults.is_empty(), "{text}");
        assert_green(text);
    }
}

#[test]
fn the_end_of_one_of_two_doubts_is_a_partial_fix() {
    let text = replaced(POINTS, "  table inbox", "  table log (line text)\n  table inbox");
    let text = replaced(
        &text,
        "    ack m",
        "    ack m\n    insert into log (line) values ('done')",
    );
    let offer = &report("repair", &text)["offers"][0];
    assert_eq!([&offer["kind"], &offer["name"]], ["step", "lock rows"]);
    assert!(offer["caveats"].to_string().contains("“log”"), "{offer}");
}

#[test]
fn a_doubt_without_a_known_cure_gets_no_offer() {
    let report = report("repair", &doubtful("mark-wider-than-read"));
    assert_eq!(report["offers"], Value::Array(Vec::new()));
    assert!(report["remark"].to_string().contains("found no change"), "{report}");
}

#[test]
fn the_promise_that_forbids_a_race_survives_each_crash() {
    for (text, sum) in [
        (WALLET, "(select coalesce(sum(cents), 0) from topups where user_id = 1)"),
        (
            ONE_PAYOUT,
            " - coalesce(sum(amount), 0) from payouts where account_id = 7)",
        ),
    ] {
        let report = report("run", text);
        let promise = report["doubts"][0]["forbid"].as_str().expect("a promise");
        assert!(promise.ends_with(sum), "{promise}");
        let sweep = swept(&format!("{text}{promise}\n"));
        assert!(
            sweep.crashes().iter().all(|crash| crash.verdict().is_healthy()),
            "{sweep}"
        );
        assert!(sweep.doubts()[0].is_failure, "{sweep}");
    }

    let doubt = &report("run", POINTS)["doubts"][0];
    assert!(doubt["allow"].is_string() && doubt["forbid"].is_null(), "{doubt}");
}
