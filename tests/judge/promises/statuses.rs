//! Results speak of statuses as people do.

use super::{Language, assessed, headline};

const REFUSAL: &str = include_str!("../../fixtures/answers/refusal.crash");

/// The reader of this queue acknowledges first, and crashes before it works on the message with this number.
fn losing(service: &str, queue: &str, message: u32) -> String {
    let receive = format!("  receive {queue} as m\n");
    let (before, rest) = REFUSAL.split_once(&receive).expect(queue);
    let rest = rest.replacen("    ack m\n", "", 1);
    format!("{before}{receive}    early: ack m\n{rest}crash after {service}.early.{message} restart 5s\n")
}

#[test]
fn a_healthy_saga_names_its_final_statuses_and_the_refused_item() {
    let (scenario, assessment) = assessed(REFUSAL);
    let numbers = assessment.numbers(&scenario, Language::En).to_lowercase();
    for part in [
        "every order ends as billed or cancelled",
        "1 invoice (none for the 1 cancelled)",
    ] {
        assert!(numbers.contains(part), "{numbers}");
    }
}

#[test]
fn an_item_that_misses_its_answer_stays_in_its_status() {
    assert_eq!(
        headline(&losing("Shop", "billed", 1), Language::En),
        "Stuck. Order 1001 stays packed, and is never billed."
    );
}

#[test]
fn an_item_whose_refusal_is_missed_is_not_lost() {
    let text = losing("Billing", "to_bill", 2);
    assert_eq!(
        headline(&text, Language::En),
        "Stuck. Order 1002 stays packed, and is never cancelled."
    );
    assert_eq!(assessed(&text).1.findings.len(), 1);
}

#[test]
fn a_step_that_is_not_undone_names_both_rows() {
    assert_eq!(
        headline(&losing("Warehouse", "refusals_warehouse", 1), Language::En),
        "Wrong value. Order 1002 is cancelled, but the parcel for it is not."
    );
}
