//! Each way through the buttons of a race ends with a green card, and with the reader's text plus the cure.

use super::*;
use crashpoint::app::result::view::CardAction;
use crashpoint::app::result::{AdviceAction, ResultMessage};

const WALLET: &str = include_str!("../fixtures/buttons/wallet.crash");
const POINTS: &str = include_str!("../fixtures/buttons/points.crash");
const ONE_PAYOUT: &str = include_str!("../fixtures/buttons/one-payout.crash");

/// Presses a button of the card, and returns the line that it announces.
fn press(model: &mut Model, label: &str) -> String {
    finish(model);
    let card = view(model).verdict;
    let mut buttons = card.answers.clone();
    if let CardAction::Accept(main) = &card.action {
        buttons.push(main.clone());
    }
    let Some(button) = buttons.into_iter().find(|button| button.label == label) else {
        panic!("no {label}: {card:?}")
    };
    update(model, ResultMessage::Accept(button.offer));
    button.text
}

fn show_doubt(model: &mut Model) {
    finish(model);
    update(model, ResultMessage::Accept(AdviceAction::ShowDoubt(0)));
    assert_eq!(verdict(model), Verdict::Broken(FindingKind::WrongValue));
}

/// Applies the first offer, which must be a row lock that turns the card green. Returns the text without that lock.
fn fix(model: &mut Model) -> String {
    press(model, "Fix it");
    finish(model);
    update(model, ResultMessage::TakeChange(0));
    finish(model);

    let card = view(model).verdict;
    assert!(
        card.verdict.is_healthy() && !card.is_grey && !card.has_doubt,
        "{card:?}"
    );
    assert!(model.session.text.contains(" for update\n"));
    model.session.text.replace(" for update\n", "\n")
}

#[test]
fn fix_it_repairs_a_race_without_a_promise() {
    for design in [WALLET, POINTS, ONE_PAYOUT] {
        assert_eq!(fix(&mut text(design)), design);
    }
}

#[test]
fn fix_it_in_the_run_of_a_doubt_leaves_nothing_of_the_trial() {
    for design in [POINTS, ONE_PAYOUT] {
        let mut model = text(design);
        show_doubt(&mut model);
        update(&mut model, Command::Undo);
        update(&mut model, Command::Redo);
        assert_eq!(fix(&mut model), design);
    }
}

#[test]
fn after_forbid_it_the_repair_keeps_the_promise_and_drops_the_trial() {
    for design in [WALLET, ONE_PAYOUT] {
        let mut model = text(design);
        let promise = press(&mut model, "Forbid it");
        assert_eq!(verdict(&model), Verdict::Broken(FindingKind::WrongValue));
        assert_eq!(fix(&mut model), format!("{design}{promise}\n"));
    }
}

#[test]
fn forbid_it_is_missing_if_each_promise_needs_all_inputs() {
    let mut model = text(POINTS);
    finish(&mut model);
    let card = view(&model).verdict;
    let labels = Vec::from_iter(card.answers.iter().map(|button| button.label.as_str()));
    assert_eq!(labels, ["That is intended", "Fix it"]);
}

#[test]
fn a_repair_keeps_what_the_reader_has_typed_into_the_run_of_a_doubt() {
    let mut model = text(WALLET);
    show_doubt(&mut model);
    let typed = model.session.text.replace("cents = 700", "cents = 900");
    update(&mut model, Command::EditText(typed.as_str().into()));
    assert_eq!(fix(&mut model), typed);
}
