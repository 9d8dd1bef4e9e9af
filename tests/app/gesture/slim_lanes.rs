//! The passes that keep their words where the lanes do not fit.

use super::visit::{LAPTOP, LARGE, Screen, Visit};
use super::{FAN_OUT, SAGA};
use crate::layout::{has_class, shapes};
use crate::{preset, text};
use crashpoint::app::timeline::TimelineMessage;

fn lost_trip() -> Visit {
    Visit::of(text(&format!("{SAGA}crash after seat-service.commit.1 restart 5s\n")))
}

/// The lanes of a laptop that have steps with words, each with the number of those.
fn worded(visit: &Visit) -> Vec<(&str, usize)> {
    worded_in(visit, LAPTOP)
}

fn worded_in(visit: &Visit, window: usize) -> Vec<(&str, usize)> {
    let mut lanes = Vec::new();
    for row in &visit.screens[window].band.sheet.rows {
        let steps = row
            .shapes
            .iter()
            .filter(|shape| has_class(shape, "block") && !has_class(shape, "slim") && !shape.texts.is_empty());
        if let count @ 1.. = steps.count() {
            lanes.push((row.names[0].text.as_str(), count));
        }
    }
    lanes
}

#[test]
fn six_services_fit_a_laptop_with_the_pass_of_the_bolt_and_where_there_is_room_that_of_the_cause() {
    let visit = lost_trip();
    assert_eq!(worded(&visit), [("seat-service#1", 6)]);
    assert!(!visit.screens[LAPTOP].band.scrolls);
    assert!(worded_in(&visit, LARGE).contains(&("seat-service#2", 4)));
}

#[test]
fn the_second_delivery_has_words_and_not_that_to_another_group() {
    let visit = Visit::of(text(&format!(
        "{FAN_OUT}crash before sms-notifier.call-twilio.1 restart 5s\n"
    )));
    assert_eq!(worded(&visit), [("sms-notifier#1", 2), ("sms-notifier#2", 2)]);
}

#[test]
fn without_a_bolt_the_first_passes_have_words_as_far_as_the_cards_leave_room() {
    let visit = Visit::of(text(SAGA));
    assert_eq!(worded(&visit), []);
    assert_eq!(worded_in(&visit, LARGE)[..2], [("mobile-app", 1), ("trip-api#1", 4)]);
}

#[test]
fn a_click_opens_a_slim_pass() {
    let mut visit = lost_trip();
    let before = visit.screens[LAPTOP].band.clone();
    let second_step = shapes(&before.sheet).filter_map(|shape| shape.opens).nth(1);
    visit.send(TimelineMessage::OpenPass(second_step.expect("a slim step")));
    assert_eq!(worded(&visit)[..2], [("trip-api#1", 4), ("seat-service#1", 6)]);
    assert_eq!(visit.screens[LAPTOP].band.height, before.height);
}

#[test]
fn a_pass_that_never_ran_is_slim_until_the_bolt_is_dropped_on_it() {
    let mut visit = Visit::with_bolt(preset("O10"));
    visit.drop_at("Shop crashes after the insert into outbox");
    assert_eq!(Vec::from_iter(worded(&visit).iter().map(|lane| lane.0)), ["Shop"]);
    let labels = shapes(&visit.screens[LAPTOP].band.sheet).filter(|shape| has_class(shape, "absence"));
    assert_eq!(
        Vec::from_iter(labels.map(|label| &label.texts[0].text)),
        ["never ran"; 2]
    );

    visit.drop_at("Warehouse crashes before");
    // The five steps that the crash prevents, the restart, and the five steps after it.
    assert_eq!(worded(&visit).last(), Some(&("Warehouse", 11)));
}

#[test]
fn late_results_move_no_dot_and_ask_for_no_room() {
    let mut visit = Visit::of(text(include_str!("../../../src/app/saved/templates/orders.crash")));
    assert!(visit.model.result.design.is_pending(&visit.model.session));
    let (places, room) = (
        visit.screens.each_ref().map(Screen::dot_places),
        visit.view.verdict_room.clone(),
    );
    visit.wait();
    assert_eq!(visit.screens.each_ref().map(Screen::dot_places), places);
    assert_eq!(visit.view.verdict_room, room);
}

#[test]
fn slim_steps_have_tiny_words_if_the_width_allows() {
    let visit = Visit::of(text(include_str!("../../fixtures/page/grace-period.crash")));
    let sheet = &visit.screens[LAPTOP].band.sheet;
    let slim = Vec::from_iter(shapes(sheet).filter(|shape| has_class(shape, "slim")));
    assert!(
        slim.len() > 10
            && slim
                .iter()
                .all(|shape| shape.texts.len() == 1 && shape.texts[0].width() < shape.width)
    );
}
