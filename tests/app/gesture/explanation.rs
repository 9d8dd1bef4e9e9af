//! The parts of the page that explain a result: the cause, the player's sentence and the counts.

use super::visit::Visit;
use super::{FIVE_SERVICES, PARCEL_LABELS, opened, preset, template};
use crate::generated_systems::just_opened;
use crashpoint::app::{self, PageMessage, Redraw};

fn with_crashes(id: &str, crashes: &str) -> String {
    let text = crate::preset(id).session.text;
    app::view(&crate::text(&format!("{text}{crashes}")))
        .verdict
        .reason
        .clone()
}

#[test]
fn the_cause_counts_the_crashes_of_a_service() {
    let cause = with_crashes("O5", "crash after Relay.publish-events.2\n");
    assert!(cause.starts_with("Relay crashed twice, first "), "{cause}");
    assert!(with_crashes("O5", "").starts_with("Relay crashed after "));
}

#[test]
fn many_promises_are_all_told_and_the_broken_ones_first() {
    let broken = |text: &str| {
        let card = app::view(&crate::text(text)).verdict;
        Vec::from_iter(card.effects.iter().map(|effect| effect.is_broken))
    };
    assert_eq!(broken(FIVE_SERVICES), [true, true, false, false, false]);
    let without_crash = FIVE_SERVICES.replace("crash after Billing.call-provider.1\n", "");
    assert_eq!(broken(&without_crash), [false; 5]);
    let at_relay = FIVE_SERVICES.replace("Billing.call-provider", "Relay.publish-events");
    assert_eq!(broken(&at_relay), [true; 5]);
}

#[test]
#[ignore = "slow: make test-all"]
fn the_player_speaks_of_the_harm_and_the_cause_of_missed_requests() {
    let mut visit = Visit::with_bolt(opened(PARCEL_LABELS));
    let caption = visit.view.controls.caption.to_string();
    assert_eq!(
        caption,
        "The run has ended, and shipment 1 has reached the outside party dhl more than once."
    );

    visit.drop_at("warehouse-api crashes after the insert into outbox");
    let main = visit.view.verdict.cause.iter().filter(|sentence| sentence.is_main);
    let cause = String::from_iter(main.map(|sentence| &*sentence.text));
    assert!(
        cause.contains("9 later requests came while warehouse-api was down"),
        "{cause}"
    );
}

#[test]
fn no_late_result_moves_the_bolt() {
    let mut visit = Visit::of(just_opened(&template(0).session.text));
    let bolts = |visit: &Visit| {
        visit
            .screens
            .each_ref()
            .map(|screen| screen.band.sheet.markers[0].map(|pin| (pin.x, pin.y)))
    };
    let first = bolts(&visit);
    while visit.model.result.design.is_pending(&visit.model.session) {
        app::update(&mut visit.model, PageMessage::NextSlice);
        visit.draw(Redraw::Everything);
        assert_eq!(bolts(&visit), first);
    }
}

#[test]
fn a_moved_crash_does_not_repeat_the_title() {
    let mut visit = Visit::with_bolt(preset("P1"));
    visit.drop_at("after the call to bank");
    let header = &visit.view.header;
    assert_eq!((&*header.title, &*header.origin), ("Two consumers on one queue", ""));
}
