//! The offers of *Fix it* and `repair`. The expected results are model-labelled.

mod choices;
mod costs;
mod cures;
mod declines;
mod doubted;
mod harms;
mod keys;
mod kinds;
mod patches;
mod poison_messages;
mod ranking;
mod regressions;
mod respellings;
mod service_calls;
mod services;
mod start_releases;
mod textbook;
mod vetoes;

use crate::support;
use crate::texts::*;
use crashpoint::base::texts::Language;
use crashpoint::change::edits::{Caveat, Offer, OfferKind, OfferSearch, switches};

/// Makes each cure of a design a partial one.
const SECOND_FLAW: &str = include_str!("../../fixtures/offers/second-flaw.txt");

pub fn offers(text: &str) -> Vec<Offer> {
    let mut search = OfferSearch::new(text, &support::read(text));
    while !search.advance(u64::MAX) {}
    search.offers().to_vec()
}

fn repairs(text: &str) -> Vec<String> {
    let repairs = offers(text).into_iter().filter(|offer| offer.kind == OfferKind::Repair);
    repairs.map(|offer| offer.name(Language::En)).collect()
}

fn named(offer: &Offer) -> String {
    format!("{} {}", offer.kind.name(), offer.edits.join(" + "))
}

fn first(text: &str) -> Offer {
    offers(text)
        .into_iter()
        .next()
        .unwrap_or_else(|| panic!("no offer for\n{text}"))
}

fn with_edit(text: &str, edit: &str) -> Option<Offer> {
    offers(text).into_iter().find(|offer| offer.edits.contains(&edit))
}

/// The text of the first offer of the command, which also mends a design that fails only in a trial.
fn repaired_by_command(text: &str, heading: &str) -> String {
    let (_, repaired, notes) = streams(&["repair", "--text=1"], text);
    assert!(notes.starts_with(heading), "{notes}");
    repaired
}

fn textbook_input(name: &str) -> String {
    fixture(&format!("../offers/textbook/{name}"))
}

fn offers_for(name: &str) -> Vec<Offer> {
    offers(&fixture(&format!("../offers/{name}")))
}
