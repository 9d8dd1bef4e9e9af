//! A run that does not fit follows one item. The expected values are derived from the texts in `tests/fixtures/size`.

use super::generated_systems::{flaws_of_page, opened, settle};
use super::layout::{LAPTOP, has_class, shapes, sheet};
use super::*;
use crashpoint::app::picker::patterns::PATTERNS;
use crashpoint::app::result::view::CardAction;
use crashpoint::app::result::{AdviceAction, ResultMessage};
use crashpoint::app::saved::SavedMessage;
use crashpoint::app::timeline::layout::{Band, TimelineRoom};
use crashpoint::export::share::{Answer, Theme, picture};

const SPRING: &str = include_str!("../fixtures/size/spring-kafka-stripe.crash");
const DJANGO: &str = include_str!("../fixtures/size/django-celery.crash");
const NO_STEPS: &str = include_str!("../fixtures/size/no-steps.crash");
const SERIAL: &str = include_str!("../fixtures/size/serial-key.crash");
const UUID: &str = include_str!("../fixtures/size/uuid-key.crash");
const DUPLICATE: Verdict = Verdict::Broken(FindingKind::Duplicate);

fn crashed(text: &str, step: &str) -> String {
    format!("{text}crash after {step} restart 5s\n")
}

fn followed(model: &Model) -> String {
    view(model).timeline.items.as_ref().expect("a large run").followed()
}

fn pictured(model: &Model) -> Vec<String> {
    let shown = view(model);
    let lines = shown.picture.scene.stores.values().flat_map(|contents| &contents.lines);
    let mut keys = Vec::from_iter(lines.map(|line| line.key.clone()));
    keys.sort();
    keys.dedup();
    keys
}

/// The message that drags a marker to the dot whose title has these words.
fn drag_to(model: &Model, words: &str) -> TimelineMessage {
    let timeline = view(model).timeline;
    let found = timeline.lanes.iter().enumerate().find_map(|(index, lane)| {
        let cell = lane
            .strip
            .as_ref()?
            .cells
            .iter()
            .find(|cell| cell.title.contains(words))?;
        Some(TimelineMessage::DragOver {
            lane: index,
            position: cell.position,
        })
    });
    found.unwrap_or_else(|| panic!("no dot says “{words}”"))
}

/// The templates of whole systems, from 0. They follow "Build it by clicking".
pub fn template(index: usize) -> Model {
    let mut model = open_at("");
    update(&mut model, SavedMessage::New(index + 1));
    settle(&mut model);
    model
}

#[test]
fn each_input_shows_what_fails_in_each_window() {
    for text in [SPRING, DJANGO, NO_STEPS, SERIAL, UUID] {
        assert_eq!(flaws_of_page(&opened(text), true), [""; 0], "{text}");
    }
}

#[test]
fn a_story_is_shown_whole() {
    for id in PATTERNS.iter().flat_map(|pattern| pattern.stories) {
        assert_eq!(view(&preset(id)).timeline.items, None, "{id}");
    }
}

#[test]
fn the_item_is_that_of_the_finding_or_else_of_the_fault() {
    // The second poll finds h-1 to h-3. After two inserts, the third is lost.
    assert_eq!(
        followed(&opened(&crashed(NO_STEPS, "Worker.insert-results.2"))),
        "hook h-3"
    );
    assert_eq!(followed(&opened(&crashed(SPRING, "order-service.commit.3"))), "order 3");
    // This order never gets its row.
    assert_eq!(followed(&opened(&crashed(SPRING, "order-service.begin.4"))), "order 4");
}

#[test]
fn without_a_fault_the_item_is_the_first_with_a_failing_crash_point() {
    let text = SPRING.replace("    if first\n", "    if first and m.order_id > 3\n");
    let text = text.replace("orders_db.orders matching", "orders_db.orders where id > 3 matching");
    assert_eq!(followed(&opened(&text)), "order 4");
}

#[test]
fn a_wrong_order_shows_both_items() {
    let text = "\
scenario overtaken
database db
  table seen (seq int)
broker bus
  queue events
service Sender
  memory n = 0
  at 0s times 6 every 1s
    n = n + 1
    publish events (id = 'e' || n, seq = n)
service Reader x4 on db
  receive events as m
    if m.seq = 3 sleep 1500ms
    insert into seen (seq) values (:m.seq)
    ack m
promise db.seen in order of seq
";
    assert_eq!(followed(&opened(text)), "event e3, event e4");
}

#[test]
fn a_drag_keeps_its_item_and_shows_the_instance_that_takes_over() {
    let room = TimelineRoom::within(1366, Some((420, 240)), false);
    let mut model = opened(&crashed(SPRING, "order-service.commit.2"));
    assert_eq!(verdict(&model), Verdict::Healthy);
    let mut band = Band::of(&view(&model).timeline, room, None);
    let height = band.height;

    let target = drag_to(&model, "after the call to stripe");
    update(&mut model, TimelineMessage::DragStart(0));
    for message in [target, TimelineMessage::DragEnd] {
        update(&mut model, message);
        band = Band::of(&view(&model).timeline, room, Some(&band));
        assert_eq!((verdict(&model), followed(&model)), (DUPLICATE, "order 2".to_owned()));
        assert_eq!((band.height, band.scrolls, band.sheet.width), (height, false, 1366));

        let mut steps = shapes(&band.sheet).filter(|shape| has_class(shape, "block"));
        let second = steps.find(|shape| has_class(shape, "breach")).expect("the second call");
        assert_eq!(second.texts[0].text, "call stripe");
    }
}

#[test]
fn a_chip_chooses_the_item_of_timeline_picture_and_player() {
    let mut model = opened(SPRING);
    update(&mut model, Command::FollowItem(Some(3)));
    assert_eq!(followed(&model), "order 4");
    assert_eq!(pictured(&model), ["order 4"]);

    update(&mut model, PlaybackMessage::ToStart);
    // Four steps of the order, four of the relay, a delivery, and six steps of the payment.
    assert_eq!(view(&model).controls.max, 15);
    for _ in 0..15 {
        update(&mut model, PlaybackMessage::StepForward);
        let caption = view(&model).controls.caption.to_string();
        assert!(caption.contains("order 4"), "{caption}");
    }

    update(&mut model, Command::FollowItem(None));
    assert_eq!(followed(&model), "");
    assert_eq!(pictured(&model).len(), 5);
}

#[test]
fn the_bolt_stays_in_sight_beside_another_item_and_can_be_dragged_there() {
    let mut model = opened(&crashed(SPRING, "order-service.commit.5"));
    update(&mut model, Command::FollowItem(Some(0)));
    assert!(sheet(&model, LAPTOP).markers[0].is_some());
    let shown = view(&model);
    let inserts = lane(&shown, "order-service")
        .1
        .blocks
        .iter()
        .filter(|block| block.label == "insert");
    let details = Vec::from_iter(inserts.map(|block| block.detail.as_str()));
    assert_eq!(details, ["orders", "outbox_events", "order 5", "order 5"]);

    let target = drag_to(&model, "after the call to stripe");
    for message in [TimelineMessage::DragStart(0), target, TimelineMessage::DragEnd] {
        update(&mut model, message);
    }
    assert_eq!((verdict(&model), followed(&model)), (DUPLICATE, "order 1".to_owned()));
}

#[test]
fn a_link_with_a_play_head_opens_the_item_of_that_step() {
    let mut sender = opened(SPRING);
    update(&mut sender, Command::FollowItem(Some(2)));
    update(&mut sender, PlaybackMessage::StepBack);
    let mut receiver = open_at(&view(&sender).share.fragment);
    settle(&mut receiver);
    assert_eq!(followed(&receiver), "order 3");
}

#[test]
fn the_exported_picture_follows_the_item() {
    let text = crashed(DJANGO, "django.commit.2");
    let scenario = crashpoint::language::parse(&text).expect("a valid text");
    let svg = picture(&Answer::of(&text, scenario, 10_000), Theme::Light, Language::En);
    let named = Vec::from_iter((1..=4).map(|id| format!("user {id}")).filter(|name| svg.contains(name)));
    assert_eq!(named, [followed(&opened(&text))]);
}

#[test]
fn an_item_is_named_by_the_value_that_its_promise_matches() {
    let numbered = SERIAL.replace("(42) returning id", "(:customer) returning customer_id");
    let numbered = numbered.replace("o = insert", "customer = fresh('c')\n    o = insert");
    let numbered = numbered
        .replace("_id int", "_id text")
        .replace("o.id", "o.customer_id")
        .replace("cause.id", "cause.customer_id");
    for (text, name) in [(SERIAL, "order 1"), (UUID, "event 1"), (&numbered, "order c-1")] {
        let shown = view(&opened(text));
        for sentence in [shown.verdict.sentence.clone(), shown.controls.caption.to_string()] {
            assert!(sentence.to_lowercase().contains(name), "{sentence}");
        }
    }
}

#[test]
fn a_report_keeps_the_whole_uuid() {
    let model = opened(UUID);
    let loaded = &model.session.loaded;
    let subject = crashpoint::judge::verdict::subject_label(&loaded.run.findings()[0].subject, loaded.program());
    assert_eq!(subject, "outbox 00000000-0000-4000-8000-000000000001");
}

#[test]
fn the_count_names_places_in_the_program() {
    let design = view(&opened(SPRING)).verdict.design.clone();
    assert_eq!(
        design.count,
        "a crash does harm in payment-service after the call to stripe or after the insert into payments"
    );
}

#[test]
fn a_text_without_until_is_not_said_to_be_stopped() {
    let timed = SPRING.replace("published_at is null", "published_at is null and created_at <= now()");
    let model = opened(&timed);
    assert_eq!(
        model.session.loaded.run.trace.ended,
        crashpoint::engine::simulation::trace::Ended::Until
    );
    assert_eq!(view(&model).verdict.ended, None);
}

#[test]
fn each_whole_template_opens_with_a_crash_that_does_harm() {
    for (index, expected, switch) in [
        (0, DUPLICATE, "Inbox (payment-service)"),
        (1, LOST, "Outbox (web)"),
        (2, LOST, "Ack (sqs-consumer)"),
    ] {
        let model = template(index);
        assert_eq!(verdict(&model), expected);
        assert_eq!(flaws_of_page(&model, true), [""; 0]);

        let row = view(&model).switches.row.clone().expect("switches");
        let labels = Vec::from_iter(row.entries.iter().map(|entry| entry.label.as_str()));
        assert!(labels.contains(&switch), "{labels:?}");
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn fix_it_makes_each_whole_template_hold() {
    for index in 0..3 {
        let mut model = template(index);
        let action = view(&model).verdict.action.clone();
        assert!(matches!(action, CardAction::Accept(offer) if offer.offer == AdviceAction::ShowChanges));

        building::repairs::first_offer(&mut model).expect("an offer");
        update(&mut model, ResultMessage::TakeChange(0));
        let sweep = crashpoint::load(&model.session.text).expect("a valid text").sweep();
        assert!(sweep.verdict().is_healthy(), "{sweep}");
    }
}

#[test]
fn a_switched_broker_is_drawn_under_the_name_of_its_product() {
    use crashpoint::export::picture::{Layout, Palette, svg};
    let shown = view(&text(&DJANGO.replace("like rabbitmq", "like kafka"))).picture;
    // A card names its product where it has room.
    for (width, has_product) in [(360, false), (2000, true)] {
        let layout = Layout::of(&shown.wiring, &shown.room, width);
        let drawn = svg(
            (&shown.wiring, &layout, &shown.scene),
            None,
            Palette::Page,
            Language::En,
        );
        assert_eq!(drawn.contains("Kafka"), has_product, "{width}");
        assert!(!drawn.contains("rabbitmq"), "{width}");
    }
}

#[test]
fn a_race_shows_both_items_and_their_chips_lead_back_to_it() {
    let mut model = opened(include_str!("../fixtures/size/stock-race.crash"));
    let both = "order 6, order 7";
    assert_eq!(followed(&model), both);
    let mut lanes = view(&model).timeline.lanes.clone();
    lanes.retain(|lane| lane.blocks.iter().any(|block| block.is_breach));
    assert_eq!(
        Vec::from_iter(lanes.iter().map(|lane| lane.name.as_str())),
        ["inventory#1", "inventory#3"]
    );

    update(&mut model, Command::FollowItem(Some(1)));
    let chips = view(&model).timeline.items.clone().expect("a large run");
    let marked = Vec::from_iter((0..chips.list.len()).filter(|index| chips.list[*index].finding.is_some()));
    assert_eq!(marked, [5, 6]);
    update(&mut model, Command::FollowItem(Some(6)));
    assert_eq!(followed(&model), both);
}

#[test]
fn the_step_for_the_next_item_is_not_drawn_as_prevented() {
    let shown = view(&opened(SERIAL));
    let calls = lane(&shown, "Shop")
        .1
        .blocks
        .iter()
        .filter(|block| block.label == "call");
    assert_eq!(
        Vec::from_iter(calls.map(|block| block.class.slug())),
        ["prevented", "effect"]
    );
}

#[test]
#[ignore = "slow: make test-all"]
fn a_crash_that_changes_later_uuids_adds_no_item_to_follow() {
    let model = opened(&crashed(
        include_str!("../fixtures/size/saga.crash"),
        "seat-service.commit.2",
    ));
    let chips = view(&model).timeline.items.clone().expect("a large run");
    let names = Vec::from_iter(chips.list.iter().map(|chip| chip.name.clone()));
    assert_eq!(names, Vec::from_iter((1..=12).map(|number| format!("trip {number}"))));
    assert_eq!(followed(&model), "trip 4");
}
