//! A "+" is dragged onto another box.

use super::*;
use crashpoint::app::switches::ConnectionMessage;
use crashpoint::app::switches::view::DropView;

fn drag(model: &mut Model, message: ConnectionMessage) -> Rc<[DropView]> {
    update(model, SwitchesMessage::Connection(message));
    while model.switches.needs_additions(&model.session) {
        update(model, PageMessage::NextSlice);
    }
    view(model).switches.drops.clone()
}

/// Shop calls a provider and sends `events`. Warehouse reads them, and sends `notifications`.
fn system() -> Model {
    let mut model = template(0);
    add(&mut model, "service:Shop", "provider");
    let queue = add(&mut model, "service:Shop", "event");
    let warehouse = add(&mut model, &queue, "consumer");
    add(&mut model, &warehouse, "event");
    model
}

#[test]
fn a_drop_makes_the_addition_of_the_menu() {
    for (from, to, label) in [
        ("queue:bus.notifications", "service:Shop", "read by Shop"),
        ("queue:bus.notifications", "table:shop.orders", "read by Shop"),
        ("outside:provider", "service:Shop", "calls back"),
    ] {
        let (mut dragged, mut clicked) = (system(), system());
        drag(&mut dragged, ConnectionMessage::Start(from.to_owned()));
        assert_eq!(*drag(&mut dragged, ConnectionMessage::Drop(to.to_owned())), []);
        add(&mut clicked, from, label);
        assert_eq!(dragged.session.text, clicked.session.text);
        assert_eq!(menu(&mut dragged).part, menu(&mut clicked).part);
    }
}

#[test]
fn a_service_answers_the_one_on_which_it_is_dropped() {
    let mut model = system();
    drag(&mut model, ConnectionMessage::Start("service:Warehouse".to_owned()));
    drag(&mut model, ConnectionMessage::Drop("service:Shop".to_owned()));
    assert_has_lines(
        &model,
        "  receive messages as m\n    update orders set status = 'packed'",
    );
}

#[test]
fn an_impossible_target_says_why_and_nothing_changes() {
    let mut model = system();
    let before = model.session.text.clone();
    let drops = drag(&mut model, ConnectionMessage::Start("queue:bus.events".to_owned()));
    assert_eq!(
        Vec::from_iter(drops.iter().filter(|drop| drop.is_lit).map(|drop| &*drop.key)),
        ["service:Shop"]
    );
    let sentence = |key: &str| drops.iter().find(|drop| drop.key == key).expect(key).sentence.clone();
    assert_eq!(sentence("service:Warehouse"), "Warehouse reads events already.");
    assert_eq!(
        sentence("outside:provider"),
        "Drop it on a service that is to read events."
    );

    drag(&mut model, ConnectionMessage::Drop("service:Warehouse".to_owned()));
    drag(&mut model, ConnectionMessage::Start("queue:bus.events".to_owned()));
    drag(&mut model, ConnectionMessage::Cancel);
    drag(&mut model, ConnectionMessage::Drop("service:Shop".to_owned()));
    assert_eq!(model.session.text, before);
}
