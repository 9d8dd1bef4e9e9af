//! Offers of the page for a broken design: its smallest repair, and other designs of the same problem.

use super::*;
use crashpoint::app::result::{self, view::OfferView};
use crashpoint::{challenges, scenarios};
use std::collections::BTreeSet;

fn repair(model: &Model) -> Option<OfferView> {
    let notes = view(model).findings.notes.clone();
    let mut offers = notes.into_iter().flat_map(|note| note.offers);
    offers.find(|offer| offer.offer == result::Offer::Repair)
}

#[test]
fn the_repair_of_an_own_text_is_an_edit_that_can_be_undone() {
    let preset = scenarios::find("I1").expect("a preset").text;
    let own = preset.replace("scenario I1", "scenario mine");
    let mut model = text(&own);
    assert_eq!(repair(&model), None, "it is not searched yet");
    finish(&mut model);
    let found = repair(&model).expect("a repair");
    assert_eq!(found.label, "Fix: inbox");
    assert!(found.text.contains("insert into inbox"), "{}", found.text);
    update(&mut model, result::Message::Accept(found.offer));
    assert_eq!(verdict(&model), Verdict::Healthy);
    assert_eq!(&*view(&model).header.id, "mine", "it is not another program");
    let lines = view(&model).program.lines.clone();
    let marked = model
        .session
        .text
        .lines()
        .zip(lines.iter())
        .filter(|(_, line)| line.mark.is_some());
    let marked: String = marked.map(|(text, _)| text).collect();
    assert!(
        marked.contains("insert into inbox") && !marked.contains("promise"),
        "{marked}"
    );
    finish(&mut model);
    assert_eq!(repair(&model), None, "a healthy design needs no repair");
    update(&mut model, Command::Undo);
    assert_eq!(*model.session.text, *own);
}

#[test]
fn an_exercise_does_not_offer_its_solution() {
    let challenge = challenges::all().first().expect("an exercise");
    let mut model = open_at("");
    update(&mut model, Command::Open(Opening::Preset(challenge.id.into())));
    finish(&mut model);
    assert_eq!(repair(&model), None);
}

#[test]
fn an_alternative_has_the_number_that_it_shows_when_it_is_opened() {
    let mut model = preset("O1");
    finish(&mut model);
    let shown = view(&model).alternatives.clone();
    let retry = shown
        .list
        .iter()
        .find(|design| design.title.contains("in-memory retry"));
    // Its own text has an outage, and the retries add crash points. Without it, it has the steps of the open design.
    assert_eq!(retry.expect("the design").number, "4 of 5 crash points hold");
}

#[test]
fn alternatives_have_each_other_design_once_with_its_result_under_the_same_crash() {
    let mut model = open_at("");
    finish(&mut model);
    let shown = view(&model).alternatives.clone();
    assert_eq!(shown.title, "Same crash, other design");
    let numbers = scenarios::design_numbers();
    let designs: BTreeSet<&str> = shown.list.iter().map(|design| numbers[&*design.id].first).collect();
    assert_eq!(designs.len(), shown.list.len());
    assert!(!designs.contains("O1"));
    let outbox = shown
        .list
        .iter()
        .find(|design| &*design.id == "O3")
        .expect("the outbox");
    assert_eq!(
        [&*outbox.word, &*outbox.numbers, &*outbox.number],
        ["✓ holds", "1 → 1", "7 of 8 crash points hold"]
    );
}
