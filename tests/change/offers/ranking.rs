//! Each rule of order changes the offers of a fixture. One that changes no result is to be deleted.

use super::*;
use crate::support::sample::third;
use crashpoint::change::edits::{ranking_rule_names, without_rule};

/// Rule, fixture, and the offer at the first place of its list that the rule decides; "-" if it leaves that place empty.
fn witnesses() -> impl Iterator<Item = (&'static str, &'static str, &'static str)> {
    phrases(include_str!("../../fixtures/offers/ranking.tsv"))
}

fn offer_decided_by(rule: &'static str, design: &str) -> String {
    let (usual, without) = (offers(design), without_rule(rule, || offers(design)));
    assert_ne!(usual, without, "{rule} changes nothing");
    let shared = usual.iter().zip(&without).take_while(|(one, other)| one == other);
    let decided = usual.get(shared.count());
    decided.map_or("-".to_owned(), |offer| named(offer).trim_end().to_owned())
}

#[test]
fn each_ranking_rule_has_a_fixture() {
    assert_eq!(Vec::from_iter(witnesses().map(|(rule, ..)| rule)), ranking_rule_names());
}

#[test]
#[ignore = "slow: make test-all"]
fn without_its_ranking_rule_a_fixture_gets_other_offers() {
    let found = third(witnesses()).map(|(rule, name, _)| (rule, offer_decided_by(rule, &text(name))));
    let expected = third(witnesses()).map(|(rule, _, offer)| (rule, offer.to_owned()));
    assert_eq!(Vec::from_iter(found), Vec::from_iter(expected));
}
