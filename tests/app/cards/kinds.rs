//! Each kind of part has its form.

use super::drawn::Area;
use super::*;

/// Two services that only make the system large.
const IDLE: &str =
    "outside clock (id int)\nservice Tick\n  at 0s call clock (id = 1)\nservice Tock\n  at 0s call clock (id = 2)\n";

fn large(declarations: &str) -> Drawn {
    let model = text(&format!("scenario large\n{declarations}{IDLE}"));
    assert_no_flaws(&model);
    drawn(&model)
}

fn line(drawn: &Drawn, key: &str) -> Area {
    drawn
        .part(key)
        .unwrap_or_else(|| panic!("no {key} among {:?}", drawn.parts))
}

#[test]
fn a_topic_is_one_card_with_one_arrow_into_it() {
    let drawn = drawn(&preset("P12-topic"));
    assert_eq!(drawn.columns(), [["Claims"], ["payments"], ["Accounting"]]);
    assert_eq!(drawn.arrows.len(), 1 + 3);
    assert_eq!(drawn.part("broker:sqs"), None);

    let first = line(&drawn, "queue:sqs.for_accounting");
    assert!(
        first.top - drawn.card_around(first).top < 5,
        "the head opens the first queue"
    );
}

#[test]
fn a_log_has_a_line_for_each_group_and_the_name_of_its_product() {
    let drawn = drawn(&text(FAN_OUT));
    for word in ["sms", "search", "payouts", "Kafka", "courier-payouts ×3"] {
        assert!(drawn.texts().contains(&word), "{word}: {:?}", drawn.texts());
    }
    assert_eq!(
        drawn.columns()[2],
        ["sms-notifier", "search-indexer", "courier-payouts"]
    );
}

#[test]
fn dead_letters_have_a_dashed_arrow_and_a_reply_names_its_reader() {
    let labels = drawn(&text(PARCEL_LABELS));
    for source in ["queue:aws.shipment-packed", "queue:aws.label-created"] {
        let arrow = labels.arrow(line(&labels, source), line(&labels, "queue:aws.dlq"));
        assert!(arrow.is_some_and(|arrow| arrow.is_dashed), "{source}");
    }

    let saga = drawn(&text(SAGA));
    let replies = saga.texts_in(line(&saga, "queue:rabbit.saga.replies"));
    assert_eq!(replies[1..], ["saga.replies", "↩ saga-orchestrator"]);
}

#[test]
fn a_tag_names_the_instance_and_an_outage_stands_on_each_queue() {
    let crashed = text(&format!("{SAGA}crash after seat-service#2.commit.1 restart 5s\n"));
    let drawn_crash = drawn(&crashed);
    assert!(
        drawn_crash.texts().iter().any(|text| text.starts_with("#2 ")),
        "{:?}",
        drawn_crash.texts()
    );

    let mut model = text(&RIDES.replace(
        "crash after PaymentsRelay.call-Adyen.1 restart 5s",
        "down bus at 0s for 5s",
    ));
    update(&mut model, Command::MovePlayHead(PlayHead::after_event(1)));
    assert_eq!(drawn(&model).texts().iter().filter(|text| **text == "down").count(), 3);
}

#[test]
fn a_service_on_two_databases_has_an_arrow_to_the_other_table() {
    let drawn = large(
        "\
database shop
  table orders (id int primary key)
database archive
  table copies (id int primary key)
service Shop on shop, archive
  at 0s
    insert into shop.orders (id) values (1)
    insert into archive.copies (id) values (1)
service Capture on shop
  follow orders as change
    call clock (id = change.id)
",
    );
    let [shop, orders, capture] = ["service:Shop", "table:shop.orders", "service:Capture"].map(|key| line(&drawn, key));
    assert!(
        shop.bottom <= orders.top && orders.bottom <= capture.top,
        "a follower is a relay"
    );
    assert_eq!(drawn.card_around(shop), drawn.card_around(capture));
    assert!(drawn.arrow(shop, line(&drawn, "table:archive.copies")).is_some());
    assert!(drawn.cards.iter().any(|(name, _)| name == "archive"));
}

#[test]
fn unused_tables_fold_if_there_are_more_than_six() {
    let with_tables = |count: usize| {
        let tables = String::from_iter((1..=count).map(|number| format!("  table t{number} (id int primary key)\n")));
        large(&format!(
            "database shop\n{tables}service Shop on shop\n  at 0s insert into t2 (id) values (1)\nservice Idle on shop\n  handle never(id)\n    \
             insert into t3 (id) values (:id)\npromise one shop.t3 for each shop.t2 matching effect.id = cause.id\n"
        ))
    };
    let tables = |drawn: &Drawn| {
        Vec::from_iter(
            drawn
                .parts
                .iter()
                .filter_map(|(key, _)| Some(key.strip_prefix("table:shop.")?.to_owned())),
        )
    };
    assert_eq!(tables(&with_tables(6)).len(), 6);

    let folded = with_tables(9);
    assert_eq!(tables(&folded), ["t2", "t3"]);
    assert!(folded.texts().contains(&"+7") && folded.texts().contains(&"never came"));
}

#[test]
fn a_queue_of_two_topics_and_a_topic_without_queues_keep_their_arrows() {
    let drawn = large(
        "\
broker bus
  queue both
  queue single
  topic first to both, single
  topic second to both
  topic nowhere
service Sender
  at 0s
    publish first (id = 1)
    publish second (id = 2)
    publish single (id = 3)
  at 1s publish nowhere (id = 4)
service Again
  receive both as m
    if m.id = 1
      publish both (id = 5)
    ack m
",
    );
    let second = drawn.cards.iter().find(|(name, _)| name == "second").expect("a card");
    assert!(drawn.arrow(second.1, line(&drawn, "queue:bus.both")).is_some());
}

#[test]
fn a_table_shows_its_rows_where_the_room_allows() {
    let picture = view(&text(FAN_OUT)).picture;
    let height_of_table = |height| {
        let drawn = Drawn::of(&picture, PICTURE_WIDTH, Some(height), Language::En);
        let table = line(&drawn, "table:payouts_db.payout_lines");
        table.bottom - table.top
    };
    assert_eq!((height_of_table(150), height_of_table(400)), (19, 2 * 19));
}
