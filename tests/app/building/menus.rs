//! What a menu has, when it opens and closes, and the crash of a service.

use super::*;
use crashpoint::app::core::session::Tab;
use crashpoint::app::lesson::LessonMessage;
use crashpoint::app::picture::fit;
use crashpoint::app::result::view::CardAction;
use crashpoint::app::switches::view::TrayContent;

fn labels(model: &mut Model, part: &str) -> Vec<String> {
    let menu = open_menu(model, part);
    let entries = menu.groups.iter().flat_map(|group| &group.entries);
    entries.map(|entry| entry.label.clone()).collect()
}

#[test]
fn new_begins_with_one_service_whose_menu_is_open_and_invites_the_next_click() {
    let mut model = template(0);
    assert_eq!(model.session.tab, Tab::CLOSED);
    let kinds = Vec::from_iter(offered(&menu(&mut model)).into_iter().map(|addition| addition.kind));
    assert_eq!(kinds, ["row", "event", "service", "provider", "mail"]);
    finish(&mut model);
    let shown = view(&model);
    assert_eq!((&*shown.header.title, &*shown.verdict.word), ("My system", "Build it"));
    assert_eq!(shown.verdict.action, CardAction::None);
    assert_eq!(strip(&shown, "Shop").cells[0].word, "nothing to lose yet");
}

#[test]
fn a_text_with_two_steps_and_no_promise_gets_its_verdict_and_no_invitation() {
    let start = template(0).session.text;
    let model = text(&format!("{start}    delete from orders where id = 7\n"));
    assert_eq!(view(&model).verdict.word, "Nothing promised");
}

#[test]
fn each_box_has_the_switches_of_its_part() {
    let mut model = preset("P5");
    assert_eq!(
        labels(&mut model, "service:Payment"),
        ["Outbox", "Inbox", "Ack", "Instances", "Renewal"]
    );
    assert_eq!(
        labels(&mut model, "queue:sqs.payments"),
        ["Broker", "Visibility timeout"]
    );
    assert_eq!(labels(&mut model, "outside:bank").len(), 2);
}

#[test]
fn design_has_every_switch_once() {
    for id in sample::slow_presets().into_iter().map(|preset| preset.id) {
        let mut model = preset(id);
        update(&mut model, SwitchesMessage::OpenDesign(None));
        let menu = menu(&mut model);
        let mut listed = Vec::from_iter(
            menu.groups
                .iter()
                .flat_map(|group| &group.entries)
                .map(|entry| &entry.key),
        );
        let row = view(&model).switches.row.clone().expect("a row");
        let mut all = Vec::from_iter(row.entries.iter().map(|entry| &entry.key));
        listed.sort();
        all.sort();
        assert_eq!(listed, all, "{id}");
    }
}

#[test]
fn each_choice_says_what_a_crash_of_its_own_service_does_if_another_one_fails_too() {
    let mut model = template(0);
    let queue = add(&mut model, "service:Shop", "event");
    add(&mut model, &queue, "consumer");
    update(&mut model, SwitchesMessage::Toggle("inbox:Warehouse".to_owned()));
    finish(&mut model);
    let TrayContent::Choices(choices) = view(&model).switches.tray.as_ref().expect("a tray").content.clone() else {
        panic!("no choices")
    };
    assert_eq!(
        Vec::from_iter(choices.iter().map(|choice| choice.note.as_str())),
        [
            "A crash of Warehouse can do the work twice.",
            "A crash of Warehouse can lose work.",
            "A crash of Warehouse does no harm."
        ]
    );
}

#[test]
fn the_retention_belongs_to_its_table() {
    let mut model = text(
        "scenario mine
database db
  table inbox (id int primary key, at timestamptz default now())
service Cleaner on db
  at 1h delete from inbox where at < now() - interval '30 minutes'
",
    );
    assert_eq!(labels(&mut model, "table:db.inbox").len(), 1);
    assert_eq!(labels(&mut model, "service:Cleaner"), [""; 0]);
}

#[test]
fn a_database_or_broker_opens_the_menus_of_its_parts() {
    let mut model = preset("O5");
    assert_eq!(open_menu(&mut model, "broker:rabbit").title, "events, queue");
    let menu = open_menu(&mut model, "database:shop");
    let names = Vec::from_iter(menu.groups.iter().filter_map(|group| Some(group.part.clone()?.1)));
    assert_eq!(names, ["orders", "outbox"]);
}

#[test]
fn a_menu_stays_open_while_its_switches_are_tried_and_closes_with_its_part() {
    let mut model = template(0);
    let queue = add(&mut model, "service:Shop", "event");
    let warehouse = add(&mut model, &queue, "consumer");
    assert!(menu(&mut model).part.as_ref().is_some_and(|part| part.is_new));
    update(&mut model, SwitchesMessage::Toggle("inbox:Warehouse".to_owned()));
    update(&mut model, SwitchesMessage::Take("same-transaction".to_owned()));
    assert_has_lines(&model, "on duplicate");
    assert_eq!(menu(&mut model).part.as_ref().map(|part| &part.key), Some(&warehouse));

    update(&mut model, Command::Undo);
    assert!(view(&model).switches.tray.is_some());
    update(&mut model, Command::Undo);
    assert_eq!(
        (model.session.overlay, view(&model).switches.tray.clone()),
        (None, None)
    );
}

#[test]
fn crash_it_takes_the_worst_point_of_the_service_or_else_its_first() {
    let mut model = shop_with_two_consumers();
    for (service, fault, kind) in [
        ("Shop", "after Shop.insert-orders.1", FindingKind::Lost),
        ("Warehouse", "after Warehouse.insert-parcels.1", FindingKind::Duplicate),
        ("Billing", "after Billing.insert-invoices.1", FindingKind::Duplicate),
    ] {
        open_menu(&mut model, &format!("service:{service}"));
        click(&mut model, MenuMessage::Crash);
        assert_eq!(faults(&model), [format!("crash {fault} restart 5s")]);
        assert_eq!((verdict(&model), model.session.overlay), (Verdict::Broken(kind), None));
    }

    let mut model = preset("O10");
    open_menu(&mut model, "service:Shop");
    click(&mut model, MenuMessage::Crash);
    assert_eq!(faults(&model), ["crash before Shop.begin.1 restart 5s"]);
}

#[test]
fn the_bolt_strikes_the_service_that_it_is_dropped_on_and_no_other_box() {
    for (part, expected) in [("service:Shop", "Shop"), ("table:shop.orders", "Relay")] {
        let mut model = preset("O10");
        update(&mut model, TimelineMessage::DragStart(0));
        let lane = lane(&view(&model), "Warehouse").0;
        update(&mut model, TimelineMessage::DragOver { lane, position: 99 });
        assert!(faults(&model)[0].contains("Warehouse"));
        update(&mut model, TimelineMessage::DragAway);
        assert_eq!(model.session.text, preset("O10").session.text);

        let (marker, part) = (Some(0), part.to_owned());
        update(&mut model, TimelineMessage::DropOnBox { marker, part });
        assert!(!model.session.is_dragging());
        assert!(faults(&model)[0].contains(expected), "{:?}", faults(&model));
    }
}

#[test]
fn a_drop_on_a_service_ends_the_hint_to_drag() {
    let mut model = preset("O10");
    assert!(!model.timeline.first_drag_done);
    let (marker, part) = (Some(0), "service:Shop".to_owned());
    update(&mut model, TimelineMessage::DropOnBox { marker, part });
    assert!(model.timeline.first_drag_done);
}

#[test]
fn a_lesson_and_an_embed_have_no_menus() {
    let mut embedded = preset("O1");
    embedded.session.is_embedded = true;
    for mut model in [open_at("learn/outbox"), embedded] {
        let before = model.session.text.clone();
        click(&mut model, MenuMessage::Open("service:Shop".to_owned()));
        update(&mut model, SwitchesMessage::OpenDesign(None));
        let (marker, part) = (None, "service:Shop".to_owned());
        update(&mut model, TimelineMessage::DropOnBox { marker, part });
        assert_eq!((model.session.overlay, &model.session.text), (None, &before));
    }
}

#[test]
fn during_a_prediction_crash_it_takes_the_first_point() {
    let mut model = open_at("predict/O1");
    update(&mut model, LessonMessage::Answer(0));
    finish(&mut model);
    open_menu(&mut model, "service:Shop");
    click(&mut model, MenuMessage::Crash);
    assert_eq!(faults(&model), ["crash before Shop.begin.1 restart 5s"]);
}

#[test]
fn the_menu_of_a_service_leads_to_its_tables() {
    let mut model = text(crate::cards::RIDES);
    let tables = open_menu(&mut model, "service:Relay")
        .part
        .clone()
        .expect("a box")
        .tables;
    assert_eq!(Vec::from_iter(tables.iter().map(|(_, name)| name)), ["rides", "outbox"]);
    assert_eq!(open_menu(&mut model, &tables[1].0).title, "outbox, table");
}

#[test]
fn a_built_system_shows_all_its_boxes_on_a_laptop() {
    const WIDTH: i32 = 1330;
    let mut model = shop_with_two_consumers();
    for height in [200, 220] {
        let picture = view(&model).picture;
        let layout = fit::layout(&picture, WIDTH, Some(height));
        let shown = fit::shown_size(&layout, WIDTH, Some(height));
        assert!(shown.0 <= WIDTH && shown.1 <= height, "{shown:?}");
        assert!(fit::has_cards(&picture));
        add(&mut model, "queue:bus.events_billing", "copy");
    }
}

#[test]
fn an_open_tray_follows_a_renaming() {
    let mut model = shop_with_two_consumers();
    let entries = open_menu(&mut model, "service:Billing").groups[0].entries.clone();
    let ack = entries.iter().find(|entry| entry.key.starts_with("ack:"));
    update(&mut model, SwitchesMessage::Toggle(ack.expect("a switch").key.clone()));
    click(&mut model, MenuMessage::Rename("Invoicing".to_owned()));

    let entries = menu(&mut model).groups[0].entries.clone();
    let open = entries.iter().filter(|entry| entry.is_open);
    assert_eq!(Vec::from_iter(open.map(|entry| entry.key.as_str())), ["ack:Invoicing"]);
}
