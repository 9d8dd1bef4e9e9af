//! A doubt does not depend on names or structure, and a broken promise comes before a difference. Expected results are model-labelled.

use super::doubts::json;
use super::{doubtful, replaced, streams, swept};
use crashpoint::FindingKind::{self, Duplicate, Growth, OutOfOrder, WrongValue};

/// Old and new parts of a text.
type Changes<'a> = &'a [(&'a str, &'a str)];

const ALLOWED: &str = "allow differences in db.bookings.status\n";
const ORDER: &str = "id = 'e1', order_id = 7, sku = 'mug', qty = 2";

fn changed(name: &str, changes: Changes<'_>) -> String {
    changes
        .iter()
        .fold(doubtful(name), |text, (old, new)| replaced(&text, old, new))
}

/// The kind of the first doubt of a design that holds, and what its run breaks. An outage is no race.
fn first_doubt(text: &str) -> Option<(&'static str, Option<FindingKind>)> {
    let sweep = super::doubts::tried(text);
    let doubt = sweep.doubts().iter().find(|doubt| doubt.kind != "outage")?;
    let run = crashpoint::load(doubt.text.as_ref().expect("a run"))
        .expect("a valid text")
        .run();
    Some((doubt.kind, run.verdict().kind()))
}

fn assert_breaks(name: &str, (kind, harm): (&str, FindingKind), variants: &[Changes<'_>]) {
    for changes in variants {
        assert_eq!(
            first_doubt(&changed(name, changes)),
            Some((kind, Some(harm))),
            "{changes:?}"
        );
    }
}

fn assert_green(name: &str, variants: &[Changes<'_>]) {
    for changes in variants {
        assert_eq!(first_doubt(&changed(name, changes)), None, "{changes:?}");
    }
}

fn kinds_and_subjects(text: &str) -> Vec<String> {
    let report = json(&["run", "--json"], text);
    let doubts = report["doubts"].as_array().expect("a list").iter();
    doubts
        .map(|doubt| format!("{} {}", doubt["kind"], doubt["subject"]).replace('"', ""))
        .collect()
}

#[test]
fn a_second_copy_names_its_source_on_each_product_that_has_one() {
    for (product, source) in [
        ("", "publishes again, or when the receiver loses its connection"),
        (" like rabbitmq", "loses its connection"),
        (" like rabbitmq-quorum", "loses its connection"),
        (" like artemis", "loses its connection"),
        (" like servicebus", "publishes again, or when the lease ends"),
        (" like jetstream", "comes when the lease ends"),
        (" like sqs", "without any failure"),
    ] {
        let text = changed("slow-check-then-insert", &[(" like rabbitmq", product)]);
        assert_eq!(first_doubt(&text), Some(("second-copy", Some(Duplicate))), "{product}");
        assert!(
            swept(&text).doubts().iter().any(|doubt| doubt.message.contains(source)),
            "{product}"
        );
    }
}

#[test]
fn a_second_copy_is_tried_wherever_two_passes_take_from_a_queue() {
    let second_service = "service Twin on db\n  receive orders as m\n    known = select n from invoices where order_id = :m.id\n    \
                          if not known insert into invoices (order_id) values (:m.id)\n    ack m\npromise";
    assert_breaks(
        "slow-check-then-insert",
        ("second-copy", Duplicate),
        &[
            &[("      sleep 2s\n", "")],
            &[(" x2", ""), ("orders as", "orders parallel 2 as")],
            &[("orders as", "orders prefetch 10 as")],
            &[(
                "at 1s publish",
                "at 1s\n    publish orders (id = 2, key = 2)\n    publish",
            )],
            &[(" x2", ""), ("promise", second_service)],
            &[
                ("  at 1s", "  at 0s publish orders (id = 0, key = 0)\n  at 1s"),
                ("if not known", "if m.id > 0 and not known"),
                ("bus.orders", "bus.orders where id > 0"),
            ],
        ],
    );
}

#[test]
fn receivers_that_are_all_busy_get_their_copy_by_a_stall() {
    let busy = (
        "at 1s publish",
        "at 1s publish orders (id = 2, key = 2)\n  at 1s publish",
    );
    assert_breaks(
        "slow-check-then-insert",
        ("slow-step", Duplicate),
        &[&[busy], &[busy, ("orders as", "orders prefetch 10 as")]],
    );
}

#[test]
fn in_a_group_only_a_stall_lets_a_copy_meet_the_first() {
    for product in ["sqs-fifo", "kafka"] {
        let sweep = swept(&changed("slow-check-then-insert", &[("rabbitmq", product)]));
        assert!(
            matches!(sweep.doubts(), [only] if only.message.contains("stalls for")),
            "{sweep}"
        );
    }
}

#[test]
fn a_copy_that_cannot_meet_the_first_or_is_refused_does_no_harm() {
    assert_green(
        "slow-check-then-insert",
        &[
            &[(" x2", "")],
            &[
                ("order_id int", "order_id int unique"),
                ("(:m.id)", "(:m.id) on conflict do nothing"),
            ],
            &[("promise one", "promise at least one")],
        ],
    );
}

#[test]
fn only_the_sender_can_make_a_copy_for_a_transaction_of_the_broker() {
    let text = "scenario s\nbroker bus\n  queue input\n  queue output\nservice Source\n  at 0s publish input (id = 1)\n\
                service Worker x2\n  receive input as m\n    begin on bus\n    publish output (id = m.id)\n    ack m\n    commit on bus\n\
                promise one bus.output for each bus.input matching effect.id = cause.id\n";
    assert!(
        swept(text).doubts()[0]
            .message
            .ends_with("when a sender or relay publishes again.")
    );
    assert_eq!(
        first_doubt(&replaced(text, "queue input", "queue input dedupe 1h")),
        None
    );
}

#[test]
fn a_rival_differs_in_every_id_of_its_item() {
    let inbox = "begin\n    seen = insert into inbox (event) values (:m.id) on conflict do nothing\n    \
                 if seen = 0\n      rollback\n      ack m\n      done\n";
    assert_breaks(
        "event-id-and-order-id",
        ("slow-step", WrongValue),
        &[
            &[],
            &[(ORDER, "sku = 'mug', qty = 1, event = 1, order_id = 1")],
            &[(ORDER, "id = fresh('e'), order_id = 7, sku = 'mug', qty = 2")],
            &[
                ("  table stock", "  table inbox (event text primary key)\n  table stock"),
                ("begin\n", inbox),
            ],
            &[
                ("order_id int", "order_id uuid"),
                ("= 7", "= '550e8400-e29b-41d4-a716-446655440000'"),
            ],
            &[
                (
                    "order_id int primary key, qty int",
                    "sku text, order_id int, qty int, primary key (sku, order_id)",
                ),
                ("(order_id, qty) values (", "(sku, order_id, qty) values (:m.sku, "),
                (
                    "= cause.order_id",
                    "= cause.order_id and effect.sku = cause.sku and effect.qty = cause.qty",
                ),
            ],
            &[
                ("queue orders", "queue orders grouped"),
                ("qty = 2", "qty = 2, key = 'order-7'"),
            ],
        ],
    );
}

#[test]
fn the_id_of_a_rival_is_followed_through_variables_json_and_initial_rows() {
    let from_json = [
        (":m.order_id", "(:m.body::jsonb->>'nr')::int"),
        ("cause.order_id", "(cause.body::jsonb->>'nr')::int"),
    ];
    assert_breaks(
        "event-id-and-order-id",
        ("slow-step", WrongValue),
        &[
            &[
                ("= 7", "= number"),
                ("at 0s publish", "at 0s\n    amount = 2\n    number = 7\n    publish"),
                ("qty = 2", "qty = amount"),
            ],
            &[
                ("order_id = 7", r#"body = '{"shop": 7, "nr": 7}'"#),
                from_json[0],
                from_json[1],
            ],
            &[
                ("order_id = 7", "body = jsonb_build_object('shop', 7, 'nr', 7)"),
                from_json[0],
                from_json[1],
            ],
            &[
                (
                    "broker",
                    "  table baskets (nr int primary key)\n  insert into baskets values (6), (7)\nbroker",
                ),
                (
                    "values (:m.order_id, :m.qty)",
                    "select nr, :m.qty from baskets where nr = :m.order_id",
                ),
            ],
        ],
    );
}

#[test]
fn a_rival_does_no_harm_behind_a_lock_or_in_the_same_group() {
    assert_green(
        "event-id-and-order-id",
        &[
            &[(
                "from stock where sku = :m.sku",
                "from stock where sku = :m.sku for update",
            )],
            &[(":item.on_hand", "on_hand")],
            &[(" x2", "")],
            &[
                ("queue orders", "queue orders grouped"),
                ("qty = 2", "qty = 2, key = 'mug'"),
            ],
            &[
                ("queue orders", "queue orders grouped"),
                ("qty = 2", "qty = 2, shop = 7, key = 7"),
            ],
        ],
    );
}

#[test]
fn rows_are_reversed_by_their_key_or_by_all_columns() {
    assert_breaks(
        "row-order",
        ("order", OutOfOrder),
        &[
            &[],
            &[("id int primary key", "id int")],
            &[("select topic, id from outbox", "select o.topic, o.id from outbox as o")],
            &[("select topic", "select distinct topic")],
            &[(
                "select topic, id from outbox where not sent",
                "with due as (select * from outbox where not sent) select topic, id from due",
            )],
            &[("where not sent", "where (not sent) limit 10 for update skip locked")],
            &[(
                "id int primary key, topic text",
                "id int, topic text, primary key (topic, id)",
            )],
            &[
                ("id int primary key, topic text", "id int, topic text primary key"),
                ("2, 'orders'", "2, 'bills'"),
            ],
            &[
                ("id int primary key", "body json default '{}', id int"),
                ("select topic, id", "select *"),
            ],
            &[
                (
                    "broker",
                    "  table topics (name text primary key)\n  insert into topics values ('orders')\nbroker",
                ),
                ("from outbox where", "from topics t join outbox on topic = t.name where"),
            ],
        ],
    );
    assert_green(
        "row-order",
        &[
            &[("where not sent", "where not sent order by id")],
            &[(
                "from outbox where not sent",
                "from (select * from outbox where not sent order by id) due",
            )],
        ],
    );
}

#[test]
fn only_the_deliveries_of_a_message_are_bookkeeping() {
    let update = "update couriers set deliveries = deliveries + 1";
    let by_row = "c = select deliveries from couriers\n    update couriers set deliveries = :c.deliveries + 1";
    for counting in [update, by_row] {
        let text = changed("counter", &[(update, counting)]);
        assert_eq!(kinds_and_subjects(&text), ["difference db.couriers.deliveries"]);
    }
    assert_green(
        "counter",
        &[
            &[("deliveries + 1", ":m.deliveries")],
            &[(
                update,
                "copy = m\n    update couriers set deliveries = :copy.deliveries",
            )],
        ],
    );
}

#[test]
fn a_race_breaks_a_limit_whatever_is_allowed() {
    let poll = "service Watch on db\n  every 20s select id from courses where seats < 0\nservice Web";
    assert_breaks(
        "last-seat",
        ("slow-step", Growth),
        &[
            &[],
            &[(ALLOWED, "")],
            &[("db.bookings.status", "db.bookings")],
            &[("  at 1s publish requests (id = 'r2', course_id = 1)\n", "")],
            &[
                ("scenario last-seat", "scenario last-seat\n  until 2min"),
                ("service Web", poll),
            ],
        ],
    );
    let limit = "at most 1 db.invoices where order_id = 1\npromise at least one";
    assert_breaks(
        "slow-check-then-insert",
        ("second-copy", Growth),
        &[&[("promise one", &format!("promise {limit}"))]],
    );
}

#[test]
fn a_crash_during_a_call_breaks_a_limit_too() {
    let limit = "promise at most 1 far.entries where item = 1\npromise at least one";
    assert_breaks(
        "crash-during-call",
        ("crash-during-call", Growth),
        &[&[("promise one", limit)]],
    );
}

#[test]
fn a_limit_that_the_added_input_breaks_without_a_race_is_no_doubt() {
    assert_green(
        "last-seat",
        &[
            &[("where id = :m.course_id", "where id = :m.course_id for update")],
            &[
                ("  at 1s publish requests (id = 'r2', course_id = 1)\n", ""),
                ("values (1, 1)", "values (1, 5)"),
            ],
        ],
    );
}

#[test]
fn the_difference_follows_the_broken_promise_as_a_doubt_of_its_own() {
    let text = changed("last-seat", &[(ALLOWED, "")]);
    assert_eq!(
        kinds_and_subjects(&text),
        ["slow-step db.bookings", "difference db.bookings.status"]
    );
    for command in [&["run"][..], &["sweep"], &["check", "--strict"]] {
        let (_, printed, _) = streams(command, &text);
        let (_, rest) = printed.split_once("allows at most 1").expect(&printed);
        assert!(rest.contains("ends as 'waitlist'"), "{printed}");
    }
}

#[test]
fn any_request_can_be_the_one_that_takes_the_last_seat() {
    let cases: [(u32, &[u32]); 5] = [
        (2, &[1, 2]),
        (3, &[1, 2, 3, 4, 5]),
        (2, &[1]),
        (2, &[60]),
        (2, &[60, 120]),
    ];
    for (seats, later_requests) in cases {
        let mut inputs = String::new();
        for time in later_requests {
            inputs += &format!("  at {time}s publish requests (id = 'q{time}', course_id = 1)\n");
        }
        let text = changed(
            "last-seat",
            &[
                ("  at 1s publish requests (id = 'r2', course_id = 1)\n", &inputs),
                ("values (1, 1)", &format!("values (1, {seats})")),
                ("at most 1", &format!("at most {seats}")),
            ],
        );
        // A message that is held back can meet the next request, too.
        assert!(
            matches!(first_doubt(&text), Some(("slow-step" | "order", Some(Growth)))),
            "{text}"
        );

        let locked = replaced(&text, "where id = :m.course_id", "where id = :m.course_id for update");
        assert_eq!(first_doubt(&locked), None, "{locked}");
    }
}
