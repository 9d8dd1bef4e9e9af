//! The answers to a doubt, and the defaults that the card names.

use super::*;
use crashpoint::app::result::{AdviceAction, ResultMessage};

fn checked(source: &str) -> Model {
    let mut model = text(source);
    finish(&mut model);
    model
}

#[test]
fn one_click_accepts_a_difference_also_for_the_receiver_of_the_link() {
    let mut model = checked(include_str!("../fixtures/doubts/receive-count.crash"));
    let card = view(&model).verdict;
    let [allow, forbid, _fix] = &card.answers[..] else {
        panic!("{card:?}")
    };
    assert_eq!((&*allow.label, card.is_grey), ("That is intended", true));

    let mut forbidden = model.clone();
    update(&mut forbidden, ResultMessage::Accept(forbid.offer));
    assert!(verdict(&forbidden).kind().is_some() && forbidden.session.text.contains(&forbid.text));

    update(&mut model, ResultMessage::Accept(allow.offer));
    let mut received = open_at(&model.session.link);
    finish(&mut received);
    assert_eq!(
        (verdict(&received), view(&received).verdict.is_grey),
        (Verdict::Healthy, false)
    );
}

#[test]
fn a_race_that_no_promise_sees_opens_a_run_that_fix_it_repairs() {
    let mut model = checked(&include_str!("../fixtures/doubts/shared-row.crash").replace("promise value", "-- value"));
    update(&mut model, ResultMessage::Accept(AdviceAction::ShowDoubt(0)));
    assert_eq!(verdict(&model), Verdict::Broken(FindingKind::WrongValue));
    super::titles::apply(&mut model, "Lock rows");
    finish(&mut model);
    assert_eq!(
        (verdict(&model), view(&model).verdict.is_grey),
        (Verdict::Healthy, false)
    );
}

#[test]
fn the_card_names_a_default_only_if_another_value_changes_the_result() {
    let text = include_str!("../fixtures/doubts/sound-version-guard.crash");
    let sound = view(&checked(&text.replace(" attempts 5 dead changes_dead", "")));
    assert_eq!(sound.verdict.design.assumptions, "");
    assert!(
        sound
            .findings
            .notes
            .iter()
            .any(|note| note.text.contains("VisibilityTimeout=30"))
    );

    let slow = include_str!("../fixtures/doubts/check-then-insert.crash")
        .replace("      insert into", "      sleep 20s\n      insert into");
    assert_eq!(
        view(&checked(&slow)).verdict.design.assumptions,
        "Assumes a visibility timeout of 30 s."
    );
}

#[test]
fn a_test_for_null_that_is_never_true_is_corrected_from_the_card() {
    let mut model = checked(include_str!("../fixtures/own-text/is-null.crash"));
    let card = view(&model).verdict;
    assert!(
        card.reason.contains("is a list and never null") && format!("{:?}", card.action).contains("Write “not first”"),
        "{card:?}"
    );

    update(&mut model, ResultMessage::Accept(AdviceAction::CorrectNullTest));
    finish(&mut model);
    update(&mut model, ResultMessage::Accept(AdviceAction::ShowFailure));
    assert_eq!(verdict(&model), Verdict::Broken(FindingKind::Lost));
}
