//! The words at the bolt and at the dots, and the signs at the edge of the lanes.

use super::visit::{LAPTOP, PHONE, Visit};
use crate::generated_systems::dots;
use crate::{faults, preset};
use crashpoint::app::timeline::TimelineMessage;
use crashpoint::app::timeline::layout::{HANDLE, Sight};
use crashpoint::engine::simulation::FaultFilter;

#[test]
fn the_bolt_has_its_outcome_and_its_hint_attached() {
    for (id, word) in [
        ("O1", "lost"),
        ("O5", "duplicate"),
        ("O6", "lost"),
        ("I1", "duplicate"),
        ("I5", "lost"),
        ("O10", "holds"),
    ] {
        for screen in Visit::with_bolt(preset(id)).screens {
            let tags = screen.band.sheet.tags[0].clone();
            let (outcome, hint) = (tags.outcome.expect("an outcome"), tags.hint.expect("a hint"));
            assert_eq!(outcome.text, word, "{id}");

            let mut parts = [
                (outcome.left, outcome.right),
                (hint.left, hint.right),
                (-HANDLE, HANDLE),
            ];
            parts.sort_unstable();
            assert_eq!((parts[0].1, parts[1].1), (parts[1].0, parts[2].0), "{id}");
            let x = screen.band.sheet.markers[0].expect("a bolt").x;
            assert!(
                screen.band.sheet.names <= x + parts[0].0 && x + parts[2].1 <= screen.window.width,
                "{id}"
            );
        }
    }
}

#[test]
fn a_phone_labels_the_failing_point_beside_the_bolt() {
    let mut visit = Visit::with_bolt(preset("O5"));
    visit.drop_at("Relay crashes after the select");
    let labelled = dots(&visit.screens[PHONE].band.sheet).filter(|dot| dot.word.is_some());
    assert_eq!(labelled.filter(|dot| dot.cell.word == "duplicate").count(), 1);
}

#[test]
fn a_further_crash_lands_where_the_count_gets_worse() {
    let mut visit = Visit::with_bolt(preset("O5"));
    for (visits, count) in [(2, "3 events"), (3, "4 events")] {
        visit.send(TimelineMessage::AddFault(FaultFilter::CRASH));
        visit.wait();
        assert_eq!(
            faults(&visit.model)[visits - 1],
            format!("crash after Relay.publish-events.{visits} restart 5s")
        );
        let outcome = visit.screens[LAPTOP].band.sheet.tags[visits - 1].outcome.clone();
        assert_eq!(outcome.expect("an outcome").text, count);
    }

    visit.send(TimelineMessage::NudgeMarker {
        marker: 2,
        later: false,
    });
    let labelled = dots(&visit.screens[LAPTOP].band.sheet).filter(|dot| dot.word.is_some() && !dot.is_hollow);
    assert_eq!(labelled.filter(|dot| dot.cell.word == "4 events").count(), 1);
}

#[test]
fn the_signs_of_a_phone_lead_to_the_last_lane() {
    let visit = Visit::with_bolt(preset("O10"));
    let mut sight = visit.screens[PHONE].sight(&visit.view);
    assert!(sight.edges().1 < sight.band.sheet.height);
    while let Some(sign) = sight.signs().into_iter().find(|sign| sign.is_below) {
        assert!(sign.target > sight.scrolled);
        sight = Sight {
            scrolled: sign.target,
            ..sight
        };
    }
    assert_eq!(sight.edges().1, sight.band.sheet.height);
    assert_eq!(sight.signs().len(), 1, "the way back");
}
