//! A step is dragged past its neighbour on the timeline, or moved by keys.

use super::*;
use crashpoint::app::timeline::StepDrop;
use crashpoint::app::timeline::layout::{Sheet, TimelineRoom};

const ROOM: TimelineRoom = TimelineRoom {
    width: 1280,
    height: 400,
    height_max: 400,
    is_narrow: false,
    is_above_cards: false,
};

/// Takes the first step with one label, and lets it go at a distance from the middle of the first with another.
fn landing(model: &Model, label: &str, other: &str, distance: i32) -> Option<StepDrop> {
    let sheet = Sheet::of(&view(model).timeline, ROOM, None);
    let middle = |label: &str| {
        let mut shapes = sheet
            .rows
            .iter()
            .flat_map(|row| row.shapes.iter().map(move |shape| (row, shape)));
        let found = shapes
            .find(|(_, shape)| shape.class.starts_with("block") && shape.texts.iter().any(|text| text.text == label));
        let (row, shape) = found.unwrap_or_else(|| panic!("no step {label}"));
        (shape.x + shape.width / 2, row.place.top + shape.y + 2)
    };
    let carried = sheet.carried(middle(label), middle(other).0 + distance)?;
    carried.landing.map(|(drop, _)| drop)
}

fn drag(model: &mut Model, label: &str, other: &str, distance: i32) {
    let drop = landing(model, label, other, distance).expect("a place to land");
    update(model, TimelineMessage::DropStep(drop));
}

/// The first word of each statement of the last service.
fn order(model: &Model) -> String {
    let service = model.session.text.rsplit("\nservice ").next().expect("a service");
    let statements = service.lines().filter(|line| line.starts_with("    "));
    let words: Vec<&str> = statements.filter_map(|line| line.split_whitespace().next()).collect();
    words.join(" ")
}

#[test]
fn a_step_lands_behind_the_last_neighbour_that_it_has_passed() {
    let mut model = preset("P2");
    assert_eq!(landing(&model, "insert", "insert", 9), None);
    assert_eq!(landing(&model, "ack", "insert", 5), None, "not yet past its middle");
    drag(&mut model, "ack", "insert", -5);
    assert_eq!(order(&model), "call ack insert");
    update(&mut model, Command::Undo);
    drag(&mut model, "ack", "call bank", -5);
    assert_eq!(order(&model), "ack call insert");
    update(&mut model, Command::Undo);
    assert_eq!(
        model.session.text,
        preset("P2").session.text,
        "two neighbours, one undo"
    );
    drag(&mut model, "call bank", "ack", 5);
    assert_eq!(order(&model), "insert ack call");
}

#[test]
fn a_step_that_the_crash_prevented_can_be_dragged() {
    let mut model = preset("O1");
    drag(&mut model, "publish", "commit", -5);
    assert_eq!(order(&model), "begin insert publish commit");
    assert_eq!(verdict(&model), Verdict::Healthy);
}

#[test]
fn keys_move_the_same_step_again_also_behind_the_crash() {
    let mut model = preset("P2");
    let line = model.session.text.lines().position(|line| line.contains("call bank"));
    let line = u32::try_from(line.expect("a call") + 1).expect("a line");
    update(&mut model, Command::ShowStep { line });
    for (action, expected) in [
        ("step-later", "insert call ack"),
        ("step-later", "insert ack call"),
        ("step-earlier", "insert call ack"),
        ("step-earlier", "call insert ack"),
    ] {
        update(&mut model, Command::Act(action));
        assert_eq!(order(&model), expected);
    }
    update(&mut model, PlaybackMessage::ToStart);
    update(&mut model, Command::Act("step-later"));
    assert!(view(&model).notices[0].text.contains("on no step"));
}

#[test]
fn a_refusal_is_said_in_words_until_the_next_edit() {
    let mut model = preset("P2");
    let before = model.session.text.clone();
    drag(&mut model, "call bank", "call bank", -300);
    assert_eq!(model.session.text, before);
    assert!(view(&model).notices[0].text.ends_with('.'));
    drag(&mut model, "ack", "insert", -5);
    assert!(view(&model).notices.is_empty());
}

#[test]
fn the_steps_of_an_embedded_page_stay() {
    let mut model = preset("P2");
    let drop = landing(&model, "ack", "insert", -5).expect("a place to land");
    model.session.is_embedded = true;
    assert_eq!(landing(&model, "ack", "insert", -5), None);
    update(&mut model, TimelineMessage::DropStep(drop));
    update(&mut model, Command::Act("step-earlier"));
    assert_eq!(order(&model), "call insert ack");
}
