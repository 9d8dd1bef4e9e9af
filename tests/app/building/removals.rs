//! A removal takes along what only that part has used, and changes no other part.

mod each_part;
mod facts;
mod shared_lines;

use super::*;

const BUILT: &str = include_str!("../../fixtures/building/built.crash");

#[test]
fn the_parts_of_a_built_system_go_in_the_opposite_order_down_to_its_beginning() {
    let mut model = shop_with_two_consumers();
    assert_eq!(remove(&mut model, "service:Billing"), "");
    let with_topic = BUILT
        .replace(
            "  queue events\n",
            "  queue events_warehouse\n  topic events to events_warehouse\n",
        )
        .replace("receive events", "receive events_warehouse");
    assert_eq!(&*model.session.text, with_topic);
    assert_eq!(model.session.overlay, None);

    assert_eq!(remove(&mut model, "service:Warehouse"), "");
    assert_has_lines(
        &model,
        "promise one bus.events_warehouse for each shop.orders matching effect.order_id = cause.id\n",
    );
    assert_eq!(remove(&mut model, "queue:bus.events_warehouse"), "");
    assert_eq!(model.session.text, template(0).session.text);
}

#[test]
fn the_first_of_two_consumers_leaves_the_topic_to_the_second() {
    let mut model = shop_with_two_consumers();
    assert_eq!(remove(&mut model, "service:Warehouse"), "");
    assert_has_lines(
        &model,
        "broker bus\n  queue events_billing\n  topic events to events_billing\noutside",
    );
    assert_has_lines(&model, "service Billing on billing\n  receive events_billing as m\n");
    assert_eq!(verdict(&model), Verdict::Healthy);
}

#[test]
fn the_menu_names_the_part_that_needs_it() {
    for (story, part, reason) in [
        ("O10", "queue:rabbit.events", "because Warehouse needs it"),
        ("O10", "service:Relay", "because Warehouse needs it"),
        ("O10", "table:shop.outbox", "because Relay needs it"),
        ("O10", "table:shop.orders", "because parcels needs it"),
        ("O10", "queue:rabbit.events_dead", "because events needs it"),
        ("P3", "table:register.paid", "because Payment needs it"),
        ("O1", "service:Shop", "at least one service"),
    ] {
        let mut model = preset(story);
        let note = remove(&mut model, part);
        assert!(note.contains(reason), "{part}: {note}");
        assert_eq!(model.session.text, preset(story).session.text);
    }
}

#[test]
fn a_queue_that_loses_its_consumer_is_promised_again_and_shows_the_duplicate() {
    let mut model = preset("O10");
    assert_eq!(remove(&mut model, "service:Warehouse"), "");
    assert_has_lines(
        &model,
        "promise one rabbit.events for each shop.orders matching effect.id = 'evt-' || cause.id
  waiting in shop.outbox where id = 'evt-' || cause.id and not sent
promise no",
    );
    assert!(!model.session.text.contains("database warehouse"));
    assert_eq!(verdict(&model), Verdict::Broken(FindingKind::Duplicate));
}

#[test]
fn a_fault_at_a_removed_step_goes_and_another_one_stays() {
    for (story, expected) in [
        ("P4-key", vec![]),
        ("P3", vec!["crash after Payment.insert-paid.1 restart 5s"]),
    ] {
        let mut model = preset(story);
        assert_eq!(remove(&mut model, "outside:bank"), "");
        assert_eq!(faults(&model), expected, "{story}");
    }
}
