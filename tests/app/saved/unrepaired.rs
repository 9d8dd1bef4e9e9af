//! The design before a repair is kept with its scenario, so that the review stays the same.

use super::*;
use crate::offers::{changes, comment};
use crate::user::RandomUser;
use crashpoint::app::comparison::{self, ComparisonMessage};
use crashpoint::app::result::ResultMessage;

const DESIGN: &str = include_str!("../../fixtures/silent/rounds-money.crash");

/// A user who has taken the first offer, and the review of that repair.
fn repaired() -> (RandomUser, String) {
    let mut user = RandomUser::new(0);
    user.paste(DESIGN);
    changes(&mut user.model);
    user.send(ResultMessage::TakeChange(0));
    user.wait();
    let review = comment(&mut user.model);
    assert!(review.contains("Before: Lost"), "{review}");
    (user, review)
}

fn look_at_both_designs(user: &mut RandomUser) {
    user.send(Command::SelectTab(comparison::TAB));
    for (design, has_outbox) in [(0, false), (1, true)] {
        user.send(ComparisonMessage::OpenDesign { design, crash: None });
        assert_eq!(user.model.session.text.contains("outbox"), has_outbox);
    }
}

#[test]
fn the_review_is_the_same_after_a_reload_and_after_a_look_at_the_design_before() {
    let (mut user, review) = repaired();
    look_at_both_designs(&mut user);
    assert_eq!(comment(&mut user.model), review);
    user.reload();
    assert_eq!(comment(&mut user.model), review);
    look_at_both_designs(&mut user);
    assert_eq!(comment(&mut user.model), review);
    assert_eq!(user.storages.scenarios.len(), 1);
}

#[test]
fn a_second_tab_opens_the_scenario_with_its_review() {
    let (first, review) = repaired();
    let mut second = RandomUser::new(0);
    (second.storages.scenarios, second.storages.unrepaired) = (first.storages.scenarios, first.storages.unrepaired);
    second.reload();
    second.send(Command::Open(Opening::Design(first.model.session.text.clone())));
    assert_eq!(comment(&mut second.model), review);

    let renamed = second.model.session.text.replace("at 1s", "at 2s");
    second.send(Command::EditText(renamed.into()));
    second.reload();
    assert!(comment(&mut second.model).contains("Before: Lost"));
}

#[test]
fn the_design_before_goes_and_comes_back_with_its_scenario() {
    let (mut user, _) = repaired();
    let kept = user.storages.unrepaired.clone();
    assert_eq!(Vec::from_iter(kept.values()), [DESIGN]);
    user.send(SavedMessage::Delete(1));
    assert!(user.storages.unrepaired.is_empty());
    user.send(SavedMessage::Restore(0));
    assert_eq!(user.storages.unrepaired, kept);
}
