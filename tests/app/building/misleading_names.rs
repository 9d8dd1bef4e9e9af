//! Other names for all parts change neither the verdict nor the repair, nor the additions. `NAMES_SEED` chooses other names.

use super::*;
use crate::random::Random;
use crate::random_user::setting;
use crashpoint::app::picture::fit;
use crashpoint::change::edits::{Offer, OfferKind, OfferSearch};
use std::collections::BTreeSet;

/// Words that suggest a role, or have no regular singular. None is the name of a product.
const NAMES: &str =
    "mail phone outbox inbox relay attempts status movies sms retries mailer printer caches news version shipped";

/// Old and new names of a broker and of columns. The menus cannot rename these, so the test replaces them in the text.
const WORDS: [(&str, &str); 5] = [
    ("bus", "mail_relay"),
    ("status", "phase"),
    ("order_id", "generation"),
    ("amount", "state"),
    ("sent", "flag"),
];

fn with_other_words(text: &str) -> String {
    let is_border = |letter: char| !letter.is_alphanumeric() && letter != '_' && letter != '\'';
    let mut renamed = String::new();
    for piece in text.split_inclusive(is_border) {
        let word = piece.trim_end_matches(is_border);
        let new = WORDS.iter().find(|(old, _)| *old == word).map_or(word, |(_, new)| new);
        renamed += &piece.replacen(word, new, 1);
    }
    renamed
}

fn all_parts(model: &mut Model) -> Vec<String> {
    let program = model.session.loaded.program();
    let databases = program.databases.iter().map(|own| format!("database:{}", own.name));
    let brokers = program.brokers.iter().map(|own| format!("broker:{}", own.name));
    [databases.chain(brokers).collect(), parts(model)].concat()
}

fn with_other_names(original: &str, random: &mut Random) -> Model {
    let id = format!("scenario {}", parse(original).expect("a valid text").id);
    let mut model = text(&with_other_words(original).replace(&id, "scenario O1"));
    let mut names = Vec::from_iter(NAMES.split(' '));
    for number in 0..all_parts(&mut model).len() {
        // The key of a table changes with the name of its database.
        let part = all_parts(&mut model).swap_remove(number);
        let name = names.swap_remove(random.below(names.len() as u64) as usize);
        let note = rename(&mut model, &part, name);
        assert!(note.is_empty() || note.contains("is taken"), "{part}, {name}: {note}");
    }
    model
}

#[derive(Debug, PartialEq)]
struct Outcome {
    verdict: crashpoint::Verdict,
    doubts: Vec<&'static str>,
    cure: BTreeSet<&'static str>,
    additions: Vec<Vec<&'static str>>,
}

/// Another design is left out: it is a preset that the text names, and no edit of it.
fn offers(text: &str) -> Vec<Offer> {
    let mut search = OfferSearch::new(text, &parse(text).expect("a valid text"));
    while !search.advance(u64::MAX) {}
    let edits = search.offers().iter().filter(|offer| offer.kind != OfferKind::Sibling);
    edits.cloned().collect()
}

/// The edits of the repair, or of the partial fixes that lead to one. The key for a mail comes after the textbook form.
fn cure(text: &str) -> BTreeSet<&'static str> {
    let offers = offers(text);
    if let Some(repair) = offers.iter().find(|offer| offer.kind == OfferKind::Repair) {
        return repair.edits.iter().copied().collect();
    }
    let Some(step) = offers.iter().find(|offer| offer.kind == OfferKind::Step) else {
        return BTreeSet::new();
    };
    cure(&step.text).into_iter().chain(step.edits.iter().copied()).collect()
}

fn outcome(model: &mut Model) -> Outcome {
    let text = model.session.text.to_string();
    let sweep = crashpoint::load(&text).expect("a valid text").sweep();
    Outcome {
        verdict: sweep.verdict(),
        doubts: sweep.doubts().iter().map(|doubt| doubt.kind).collect(),
        cure: cure(&text),
        additions: places_to_add(model).iter().map(|place| kinds(model, place)).collect(),
    }
}

fn shop_with_provider() -> Model {
    let mut model = template(0);
    let queue = add(&mut model, "service:Shop", "event");
    let consumer = add(&mut model, &queue, "consumer");
    add(&mut model, &consumer, "provider");
    model
}

fn shop_with_job() -> Model {
    let mut model = template(0);
    add(&mut model, "table:shop.orders", "job");
    model
}

#[test]
#[ignore = "slow: make test-all"]
fn other_names_change_no_verdict_and_hide_no_offer() {
    let mut random = Random::new(setting("NAMES_SEED", 0));
    let presets = ["O1", "O6", "I2", "I10", "P2"].map(preset);
    for mut model in presets.into_iter().chain([shop_with_provider(), shop_with_job()]) {
        let mut renamed = with_other_names(&model.session.text, &mut random);
        assert_eq!(outcome(&mut renamed), outcome(&mut model), "{}", renamed.session.text);
    }
}

#[test]
fn a_provider_calls_back_whatever_its_name() {
    for name in ["PhonePe", "mailer"] {
        let mut model = template(0);
        let provider = add(&mut model, "service:Shop", "provider");
        assert_eq!(rename(&mut model, &provider, name), "");
        assert_eq!(kinds(&mut model, &format!("outside:{name}")), ["callback"]);
    }
}

#[test]
fn a_system_with_the_id_of_a_preset_keeps_its_picture() {
    let renamed = template(0).session.text.replace("scenario My-system", "scenario O1");
    assert!(renamed.contains("scenario O1"));
    let picture = view(&text(&renamed)).picture;
    assert!(fit::has_cards(&picture) && picture.is_own);
}

#[test]
fn a_status_is_known_by_its_use() {
    let mut model = text(&with_other_words(&shop_with_job().session.text));
    add(&mut model, "table:shop.orders", "job");
    assert_has_lines(&model, "set phase = 'closed'");
    assert!(!model.session.text.contains("status"), "{}", model.session.text);
}

#[test]
fn a_database_is_renamed_in_the_select_of_a_promise() {
    let valid = include_str!("../../fixtures/names/stale-names.crash")
        .replace("shop.", "rentals.")
        .replace("warehouse.", "cashier.");
    let mut model = text(&valid);
    assert_eq!(rename(&mut model, "service:Cashier", "Till"), "");
    assert_has_lines(&model, "(select booking_id from till.deposits)");
}
