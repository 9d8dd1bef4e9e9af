//! The lines and counts of offers, also for long runs and for runs without an end. The results are model-labelled.

use super::offers::offers;
use super::{command, fixture};
use crashpoint::analysis::edits::{Caveat, Offer, OfferKind};
use crashpoint::base::texts::Language;

fn offers_for(name: &str) -> Vec<Offer> {
    offers(&fixture(&format!("../offers/{name}")))
}

#[test]
fn a_patch_fits_the_code_around_it() {
    for (name, right, wrong) in [
        (
            "found-row-answers-false",
            "on duplicate\n      return false",
            "      return true",
        ),
        ("message-without-id", ":m.source_ts::text", ":m.doc::text"),
        (
            "publish-in-broker-transaction",
            "insert into outbox",
            "\n    begin on bus",
        ),
    ] {
        let text = &offers_for(name)[0].text;
        assert!(text.contains(right) && !text.contains(wrong), "{text}");
    }
}

#[test]
fn an_offer_names_the_rule_of_the_client_that_it_needs() {
    let caveats = offers_for("swallowed-error-on-kafka")[0].caveats(Language::En);
    assert!(caveats.iter().any(|own| own.contains("seeks back")), "{caveats:?}");
}

#[test]
fn a_run_without_an_end_gets_its_repair() {
    for (name, edits) in [
        ("failing-rows-fill-limit", &["park-row"][..]),
        ("../public-reports/84", &["park-row"]),
        ("call-outlasts-each-lease", &["renew-lease", "idempotency-key"]),
        ("ack-forgotten", &["inbox", "add-ack"]),
    ] {
        let offer = &offers_for(name)[0];
        assert_eq!((offer.kind, &*offer.edits), (OfferKind::Repair, edits), "{name}");
        assert!(offer.counts(Language::En).starts_with("not counted → "), "{name}");
        assert_eq!(command(&["sweep"], &offer.text).0, 0, "{name}");
    }
}

#[test]
fn an_outage_parks_no_row() {
    let text = format!(
        "{}\ndown Transport at 0s for 5min\n",
        offers_for("failing-rows-fill-limit")[0].text
    );
    let (status, out) = command(&["run"], &text.replace("999", "9"));
    assert_eq!(status, 0, "{out}");
}

#[test]
#[ignore = "slow: make test-all"]
fn thirty_orders_get_the_offers_of_one_with_exact_counts() {
    let [repair, partial] = &offers_for("thirty-orders")[..] else {
        panic!("two offers")
    };
    assert_eq!(
        (repair.kind, &*repair.edits),
        (OfferKind::Repair, &["outbox", "inbox"][..])
    );
    // Each order is repeated by a crash after the relay's publish, and by one after the warehouse's insert.
    assert_eq!(partial.after.points - partial.after.holding, 60);
    assert!(
        partial
            .remaining
            .iter()
            .any(|own| matches!(own, Caveat::CrashPoints { points: 60, .. }))
    );
}

#[test]
#[ignore = "slow: make test-all"]
fn four_services_do_not_use_up_the_search() {
    let (_, out) = command(&["repair"], &fixture("../offers/four-services"));
    assert!(
        out.contains("Partial fix: outbox") && !out.contains("reached its limit"),
        "{out}"
    );
}
