//! A program that handles a timeout goes on where a crash would have ended it. So its step is tried with a lost reply.

use super::{command, fixture, replaced};
use serde_json::Value;

fn retrying(handler: &str) -> String {
    replaced(&fixture("../verdicts/retry-after-timeout"), "on timeout", handler)
}

fn doubts(text: &str) -> Vec<Value> {
    let report: Value = serde_json::from_str(&command(&["repair", "--json"], text).1).expect("JSON");
    report["doubts"].as_array().expect("a list").clone()
}

#[test]
fn a_retry_after_a_timeout_charges_twice() {
    for handler in [
        "on timeout",
        "on error",
        "on unreachable, timeout",
        "on refused, timeout",
    ] {
        let text = retrying(handler);
        let [doubt] = &doubts(&text)[..] else {
            panic!("one doubt with `{handler}`");
        };
        assert_eq!(doubt["kind"], "lost-reply");
        assert_eq!(doubt["fault"], "lose reply Shop.call-bank.1");
        assert_eq!(command(&["check", "--strict"], &text).0, 1);
    }
}

#[test]
fn a_retry_of_a_request_that_never_arrived_is_sound() {
    assert_eq!(doubts(&retrying("on unreachable")), [Value::Null; 0]);
}

#[test]
fn the_offer_is_a_key_and_ends_the_doubt() {
    let (_, repaired, _) = super::streams(&["repair", "--text=1"], &retrying("on timeout"));
    assert!(repaired.contains("outside bank (order_id int unique)"), "{repaired}");
    assert_eq!(command(&["check", "--strict"], &repaired).0, 0);
}

#[test]
fn a_mail_gets_its_key_only_with_a_condition() {
    let (_, printed) = command(&["repair"], &retrying("on timeout").replace("bank", "mail"));
    assert!(printed.contains("gets no reply"), "{printed}");
    assert!(
        printed.contains("Repair: idempotency key, if mail takes a key"),
        "{printed}"
    );
}
