//! A new consumer reads the field into which the key of its item flows. The expected texts are model-labelled.

use super::*;
use crate::sweeps::whole_sweep;

const TWO_SERIALS: &str = include_str!("../../fixtures/building/wrong-field.crash");
const CAPITAL_ID: &str = include_str!("../../fixtures/building/capital-id.crash");

fn with_consumer(before: &str, queue: &str) -> Model {
    let mut model = text(before);
    add(&mut model, queue, "consumer");
    model
}

fn without_promise(text: &str) -> &str {
    text.split("promise").next().expect("a text")
}

#[test]
fn a_consumer_reads_the_order_and_not_the_number_of_its_outbox_row() {
    for before in [TWO_SERIALS, without_promise(TWO_SERIALS)] {
        let model = with_consumer(before, "queue:bus.events");
        assert_has_lines(
            &model,
            "insert into parcels (order_id) values ((:m.body->>'order')::int)\n",
        );
        assert_has_lines(&model, "for each shop.orders matching effect.order_id = cause.id\n");

        let scenario = Rc::new(parse(&model.session.text).expect("a valid text"));
        let mut points = whole_sweep(&scenario, &[], EVENTS_MAX).points;
        points.retain(|swept| &*swept.point.step.service == "Shop");
        assert!(!points.is_empty());
        assert!(points.iter().all(|swept| swept.verdict == Some(Verdict::Healthy)));
    }
}

#[test]
fn the_key_is_followed_through_nested_json_and_through_a_text() {
    for (payload, value) in [
        (
            "jsonb_build_object('data', jsonb_build_object('id', :o.id))",
            "(:m.body->'data'->>'id')::int",
        ),
        ("('{\"ref\": ' || :o.id || '}')::jsonb", "(:m.body->>'ref')::int"),
    ] {
        let before = without_promise(TWO_SERIALS).replace("jsonb_build_object('order', :o.id)", payload);
        assert_has_lines(
            &with_consumer(&before, "queue:bus.events"),
            &format!("values ({value})\n"),
        );
    }
}

#[test]
fn a_message_that_does_not_name_its_order_is_the_item_itself() {
    let before = without_promise(TWO_SERIALS).replace("'order', :o.id", "'kind', 'placed'");
    let model = with_consumer(&before, "queue:bus.events");
    assert_has_lines(&model, "promise one warehouse.parcels for each bus.events matching");
}

#[test]
fn a_consumer_reads_its_key_as_the_promise_of_the_queue_does() {
    let before = CAPITAL_ID
        .replace("(id = 1001)", "(id = 1001, body = 'order:1001:placed')")
        .replace(
            "effect.id = cause.Id",
            "cause.Id = split_part(effect.body, ':', 2)::int",
        );
    let model = with_consumer(&before, "queue:bus.placed");
    assert_has_lines(&model, "values (split_part(:m.body, ':', 2)::int)\n");
}

#[test]
fn a_key_in_capitals_gives_no_second_column_id() {
    let model = with_consumer(CAPITAL_ID, "queue:bus.placed");
    assert_has_lines(&model, "table parcels (id serial primary key, order_id int not null)\n");
    assert_has_lines(&model, "matching effect.order_id = cause.Id\n");
}

#[test]
fn the_menu_says_before_and_after_the_click_that_a_promise_is_replaced() {
    for (before, about, said) in [
        (
            TWO_SERIALS,
            "Its promise replaces that of the queue.",
            "The promise about events is replaced by one about the rows of Warehouse.",
        ),
        (without_promise(TWO_SERIALS), "", ""),
    ] {
        let mut model = text(before);
        assert_eq!(offered(&open_menu(&mut model, "queue:bus.events"))[0].about, about);
        add(&mut model, "queue:bus.events", "consumer");
        assert_eq!(note(&model), said);
    }
}
