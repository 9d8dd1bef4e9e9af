//! The card of a design that fails, beside a run that does not show it.

use super::*;
use crashpoint::app::result::view::CardAction;
use crashpoint::app::result::{AdviceAction, ResultMessage};

const LAST_SEAT: &str = include_str!("../fixtures/default/last-seat.crash");

fn checked(source: &str) -> Model {
    let mut model = text(source);
    finish(&mut model);
    model
}

#[test]
fn a_failure_by_a_crash_an_error_or_a_race_has_one_word_and_two_buttons() {
    let by_error = include_str!("../fixtures/default/swallowed-error.crash");
    let by_crash = by_error
        .replace("    on error\n", "")
        .replace(" on conflict do nothing", "")
        .replace(" primary key", "");
    for source in [LAST_SEAT, by_error, &by_crash] {
        let mut model = checked(source);
        let card = view(&model).verdict;
        assert_eq!((&*card.word, card.symbol, card.is_at_risk), ("At risk", '!', true));
        assert!(!format!("{card:?}").contains("All promises hold"), "{card:?}");
        assert_eq!(
            Vec::from_iter(card.repair.iter().map(|own| own.offer)),
            [AdviceAction::ShowChanges]
        );
        let CardAction::Accept(show) = &card.action else {
            panic!("{card:?}")
        };
        assert_eq!(show.label, "Show a failure");
        update(&mut model, ResultMessage::Accept(show.offer));
        assert!(verdict(&model).kind().is_some(), "{source}");
    }
}

#[test]
fn a_run_whose_fault_does_no_harm_stays_healthy_in_grey() {
    let card = view(&checked(&format!("{LAST_SEAT}crash before Web.begin.1\n"))).verdict;
    assert_eq!(
        (&*card.word, &*card.sentence, card.is_grey),
        ("Healthy", "This run does no harm.", true)
    );
    assert_eq!(card.design.warning, "But the design fails if a step is slow.");
}

#[test]
fn the_card_says_that_a_promise_has_its_sides_swapped() {
    let card = view(&checked(include_str!("../fixtures/default/charge-then-mark.crash"))).verdict;
    assert!(card.reason.contains("sides swapped"), "{card:?}");
    assert!(matches!(&card.action, CardAction::Accept(offer) if offer.offer == AdviceAction::CorrectPromise(0)));
}
