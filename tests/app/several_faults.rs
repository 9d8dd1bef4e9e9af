//! The page with more than one fault. The expected results are derived from the stories.

use super::*;
use crashpoint::app::timeline::layout::{Sheet, TimelineRoom};
use crashpoint::engine::simulation::FaultFilter;

fn add(model: &mut Model, kind: &str) {
    let choices = view(model).timeline.fault_filter.choices.clone();
    let choice = choices
        .iter()
        .find(|choice| choice.value.starts_with(kind))
        .expect("a kind of fault");
    update(model, TimelineMessage::AddFault(choice.filter.clone()));
    finish(model);
}

fn with_faults(id: &str, lines: &str) -> Model {
    let preset = crashpoint::catalog::scenarios::find(id).expect("a preset").text;
    let mut model = text(&format!("{preset}{lines}"));
    finish(&mut model);
    model
}

#[test]
fn undo_takes_the_dots_of_an_added_fault_along() {
    let mut model = open_at("");
    finish(&mut model);
    let before = view(&model).timeline.fault_filter.clone();
    add(&mut model, "down rabbit");
    assert_ne!(model.timeline.fault_filter, FaultFilter::CRASH);
    update(&mut model, Command::Undo);
    finish(&mut model);
    assert_eq!(view(&model).timeline.fault_filter, before);
}

#[test]
fn the_tag_of_the_harm_stays_at_the_crash_while_a_harmless_pause_is_selected() {
    let mut model = with_faults("O1", "pause after Shop.begin.1 for 30s\n");
    update(&mut model, Command::Select(Some(1)));
    finish(&mut model);
    let sheet = Sheet::of(&view(&model).timeline, TimelineRoom::within(1366, None, false), None);
    let tags = sheet
        .tags
        .iter()
        .map(|tags| tags.outcome.as_ref().map(|tag| &*tag.text));
    assert_eq!(Vec::from_iter(tags), [Some("lost"), None]);
}

#[test]
fn a_link_has_the_fault_that_the_dots_are_about() {
    let mut model = with_faults("O1", "pause after Shop.begin.1 for 30s\n");
    update(&mut model, Command::Select(Some(1)));
    assert_eq!(
        view(&open_at(&model.session.link)).timeline.fault_filter.marker,
        Some(1)
    );
}

#[test]
fn the_player_tells_the_step_at_the_play_head() {
    let faults = "crash after Relay.publish-events.1 restart 5s\nlose reply Relay.publish-events.2\n";
    let shown = view(&with_faults("O3-crash", faults));
    let caption = shown.controls.caption.to_string();
    assert_eq!(shown.timeline.head.label, "30 s");
    assert!(caption.contains("again") && !caption.contains("lost"), "{caption}");
}

#[test]
fn a_crash_that_does_not_happen_is_told_in_words() {
    let shown = view(&text(
        &crashpoint::catalog::scenarios::find("O1")
            .expect("a preset")
            .text
            .replace("commit.1", "commit.2"),
    ));
    assert!(
        shown
            .verdict
            .sentence
            .starts_with("This did not happen: Shop crashes after"),
        "{}",
        shown.verdict.sentence
    );
    assert_eq!(shown.timeline.not_reached.len(), 1);
}

#[test]
fn a_failure_after_five_seconds_stands_left_of_a_crash_after_sixty() {
    let faults = "lose reply Shop.insert-orders.1\ncrash before Nightly.select-orders.1 restart 5s\n";
    let shown = view(&text(&format!(
        "{}{faults}",
        include_str!("../fixtures/page/pair.crash")
    )));
    let failure = lane(&shown, "Shop")
        .1
        .blocks
        .iter()
        .find(|block| block.label == "fails");
    assert!(2 * (failure.expect("a failed pass").column as i32) < shown.timeline.markers[1].position);
}
