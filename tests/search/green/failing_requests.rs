//! Every request can fail, whichever handlers stand around it. The expected results are model-labelled.

use super::{command, fixture, replaced, streams, swept};
use crashpoint::{FindingKind, Verdict};

/// The kind of the only doubt, and the verdict of its run.
fn only_doubt(text: &str) -> (String, Verdict) {
    let sweep = swept(text);
    let [doubt] = sweep.doubts() else {
        panic!("one doubt: {sweep}\n{text}")
    };
    let shown = crashpoint::load(doubt.text.as_ref().expect("a run")).expect("a valid text");
    (doubt.kind.to_string(), shown.run().verdict())
}

fn swallowing(handler: &str) -> String {
    replaced(&fixture("../verdicts/swallowed-timeout"), "on timeout", handler)
}

#[test]
fn a_swallowed_error_of_any_class_loses_the_job() {
    for (handler, kind) in [
        ("on timeout", "lost-request"),
        ("on refused", "refusal"),
        ("on unreachable", "outage"),
        ("on error", "refusal"),
    ] {
        let expected = (kind.to_owned(), Verdict::Broken(FindingKind::Lost));
        assert_eq!(only_doubt(&swallowing(handler)), expected, "{handler}");
    }
}

#[test]
fn an_error_that_is_passed_on_loses_nothing() {
    let text = swallowing("on refused, unreachable, timeout fail");
    assert_eq!(command(&["check", "--strict"], &text).0, 0);
}

#[test]
fn a_retry_in_the_calling_service_charges_twice() {
    let expected = ("lost-reply".to_owned(), Verdict::Broken(FindingKind::Duplicate));
    assert_eq!(only_doubt(&fixture("../verdicts/retry-around-a-service")), expected);
}

#[test]
fn the_first_offer_ends_the_doubt() {
    for (text, cure) in [
        (swallowing("on timeout"), "    on timeout fail\n"),
        (swallowing("on unreachable"), "    on unreachable fail\n"),
        (
            swallowing("on refused, timeout\n      ack m\n      done"),
            "    on refused, timeout fail\n    ack m",
        ),
        (fixture("../verdicts/retry-around-a-service"), "order_id int unique"),
    ] {
        let (_, repaired, _) = streams(&["repair", "--text=1"], &text);
        assert!(repaired.contains(cure), "{repaired}");
        assert_eq!(command(&["check", "--strict"], &repaired).0, 0, "{repaired}");
    }
}

#[test]
fn a_promise_is_used_if_a_failed_request_gives_it_an_entry() {
    let text = fixture("../verdicts/compensation");
    assert_eq!(command(&["check", "--strict"], &text).0, 0);

    let never_reached = swept(&replaced(&text, "on error", "if false"));
    let kinds = Vec::from_iter(never_reached.doubts().iter().map(|doubt| doubt.kind.to_string()));
    assert_eq!(kinds, ["unused-promise"]);
}
