//! A renamed service keeps its faults after one click.

use super::*;
use crashpoint::app::result::view::CardAction;
use crashpoint::app::result::{AdviceAction, ResultMessage};

/// Two services with the same step.
const TWINS: &str = "\
scenario twins
broker bus
  queue events
service Web
  at 0s publish events (id = 1)
service App
  at 1s publish events (id = 2)
promise no bus.events where id = 3
crash after Web.publish-events.1 restart 5s
lose reply Web.publish-events.1
cut Web bus at 10s for 5s
";

fn rename(model: &mut Model, old: &str, new: &str) {
    let text = model
        .session
        .text
        .replace(&format!("service {old}"), &format!("service {new}"));
    update(model, Command::EditText(text.into()));
    finish(model);
}

fn offers_renaming(model: &Model) -> bool {
    matches!(&view(model).verdict.action, CardAction::Accept(offer) if offer.offer == AdviceAction::RenameInFaults)
}

#[test]
fn the_card_brings_the_bolt_of_a_renamed_service_back() {
    let mut model = preset("O1");
    rename(&mut model, "Shop", "Store");
    assert_eq!(view(&model).timeline.markers, []);
    assert!(offers_renaming(&model));
    assert_eq!(view(&model).header.title, "Shop renamed to Store");

    update(&mut model, ResultMessage::Accept(AdviceAction::RenameInFaults));
    assert_eq!(faults(&model), ["crash after Store.commit.1 restart 5s"]);
    assert_eq!((verdict(&model), view(&model).timeline.markers.len()), (LOST, 1));
    assert_eq!(view(&model).header.title, "Shop renamed to Store");
}

#[test]
fn each_fault_gets_the_new_name_and_not_that_of_a_service_with_the_same_step() {
    let mut model = text(TWINS);
    rename(&mut model, "Web", "Site");
    assert!(offers_renaming(&model));

    update(&mut model, ResultMessage::Accept(AdviceAction::RenameInFaults));
    assert_eq!(*model.session.text, TWINS.replace("Web", "Site"));
}

#[test]
fn no_name_is_guessed_for_a_deleted_service() {
    let mut model = text(TWINS);
    let without = TWINS.replace("service Web\n  at 0s publish events (id = 1)\n", "");
    update(&mut model, Command::EditText(without.into()));
    finish(&mut model);
    assert!(!offers_renaming(&model));
}
