//! Each veto keeps a harmful change out of the offers of a fixture. One that changes no result is to be deleted.

use super::*;
use crashpoint::change::edits::{veto_names, without_rule};

/// Veto, fixture, and the offer that it gets only without the veto.
fn witnesses() -> impl Iterator<Item = (&'static str, &'static str, &'static str)> {
    phrases(include_str!("../../fixtures/offers/vetoes.tsv"))
}

#[test]
fn each_veto_has_a_fixture() {
    assert_eq!(Vec::from_iter(witnesses().map(|(veto, ..)| veto)), veto_names());
}

#[test]
#[ignore = "slow: make test-all"]
fn without_its_veto_a_fixture_gets_the_harmful_offer() {
    let mut idle = Vec::new();
    for (veto, name, harmful) in support::sample::third(witnesses()) {
        let usual = offers(&text(name));
        let mut further = without_rule(veto, || offers(&text(name)));
        further.retain(|offer| usual.iter().all(|known| known.text != offer.text));
        // On RabbitMQ, each offer that holds also states these.
        let name = |offer: &Offer| offer.name(Language::En).replace(" + confirms and persistence", "");
        if further.iter().all(|offer| name(offer) != harmful) {
            idle.push(veto);
        }
    }
    assert_eq!(idle, [""; 0]);
}
