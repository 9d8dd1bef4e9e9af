//! The additions of a saga: answers, refusals, web hooks and jobs. The expected lines are derived from `fixtures/answers`.

use super::repairs::repaired;
use super::*;
use crate::cards::assert_no_flaws;

const REFUSAL: &str = include_str!("../../fixtures/answers/refusal.crash");

/// Shop, Warehouse and Billing work in a row, and Billing sends `messages`.
fn chain() -> Model {
    let mut model = template(0);
    for sender in ["service:Shop", "service:Warehouse"] {
        let queue = add(&mut model, sender, "event");
        add(&mut model, &queue, "consumer");
    }
    add(&mut model, "service:Billing", "event");
    model
}

/// Billing answers or refuses, and Warehouse undoes its step.
fn saga() -> Model {
    let mut model = chain();
    add(&mut model, "queue:bus.messages", "read by Shop");
    add(&mut model, "service:Billing", "refusal");
    add(&mut model, "service:Warehouse", "undo");
    model
}

fn assert_ends_green(model: &mut Model, offers_max: usize) {
    assert_eq!(broken_promises(&model.session.text), [""; 0]);
    assert_no_flaws(model);
    click(model, MenuMessage::Close);
    if let Err(reason) = repaired(model, offers_max) {
        panic!("{reason}\n{}", model.session.text);
    }
}

#[test]
fn an_order_is_reserved_refused_and_undone() {
    let mut model = saga();
    println!("{}", model.session.text);
    for lines in [
        "  at 0s save(1001)\n  at 1s save(1002)\n",
        "    update orders set status = 'billed' where id = :m.order_id and status in ('new')\n    ack m\n",
        "    update orders set status = 'cancelled' where id = :m.order_id and status in ('new', 'billed')\n",
        "    update parcels set status = 'cancelled' where order_id = :m.order_id and status in ('new')\n",
        "    if m.order_id = 1002\n      publish refusals (id = 'refusal-' || m.order_id, order_id = m.order_id)\n    else\n      insert into invoices",
        "invoices for each shop.orders matching effect.order_id = cause.id\n  unless shop.orders where id = cause.id and status = 'cancelled'\n",
        "promise no shop.orders where status not in ('billed', 'cancelled')\n",
        "comparing (effect.status = 'cancelled') = (cause.status = 'cancelled')\n",
    ] {
        assert_has_lines(&model, lines);
    }
    assert_eq!(model.session.text.matches("unless").count(), 1);
    assert_ends_green(&mut model, 1);
}

#[test]
#[ignore = "slow: make test-all"]
fn an_earlier_answer_takes_its_place_among_the_statuses() {
    let mut model = saga();
    add(&mut model, "queue:bus.notifications", "read by Shop");
    assert_has_lines(
        &model,
        "status = 'packed' where id = :m.order_id and status in ('new')\n",
    );
    assert_has_lines(
        &model,
        "status = 'billed' where id = :m.order_id and status in ('new', 'packed')\n",
    );
    assert_has_lines(
        &model,
        "status = 'cancelled' where id = :m.order_id and status in ('new', 'packed', 'billed')\n",
    );
    assert_has_lines(&model, "not in ('billed', 'cancelled')\n");
    assert_ends_green(&mut model, 1);
}

#[test]
fn a_provider_calls_back_and_that_starts_a_parcel_and_a_mail() {
    let mut model = template(0);
    let provider = add(&mut model, "service:Shop", "provider");
    let input = add(&mut model, &provider, "callback");
    assert_eq!(input, "service:Shop/1");
    let queue = add(&mut model, &input, "event");
    add(&mut model, &queue, "consumer");
    add(&mut model, &input, "mail");
    println!("{}", model.session.text);
    assert_has_lines(&model, "broker web\n  queue hooks lease 30s order any\n");
    assert_has_lines(&model, "outside provider (order_id int) calls back hooks after 5s\n");
    assert_has_lines(
        &model,
        "status = 'paid' where id = :m.order_id and status in ('new')\n    publish events",
    );
    assert_eq!(kinds(&mut model, "outside:mailer"), ["callback"]);
    assert_ends_green(&mut model, 2);
    assert_has_lines(&model, "  queue hooks lease 30s order any\n");
}

#[test]
#[ignore = "slow: make test-all"]
fn the_messages_of_a_grace_period_can_be_clicked() {
    let mut model = template(0);
    let started = add(&mut model, "service:Shop", "event");
    add(&mut model, &started, "consumer");
    let job = add(&mut model, "table:shop.orders", "job");
    let mut queue = add(&mut model, &job, "event");
    for _ in 0..2 {
        let input = add(&mut model, &queue, "read by Shop");
        let request = add(&mut model, &input, "event");
        let consumer = add(&mut model, &request, "consumer");
        queue = add(&mut model, &consumer, "event");
    }
    let input = add(&mut model, &queue, "read by Shop");
    let paid = add(&mut model, &input, "event");
    let webhooks = add(&mut model, &paid, "consumer");
    add(&mut model, &webhooks, "provider");
    add(&mut model, &paid, "read by Billing");
    println!("{}", model.session.text);
    assert_has_lines(&model, "    for row in rows\n      publish notifications");
    assert_ends_green(&mut model, 1);
}

#[test]
#[ignore = "slow: make test-all"]
fn a_provider_refunds_a_refused_order() {
    for (caller, promise) in [
        (
            "service:Shop",
            "one refunds for each shop.orders where status = 'cancelled' matching",
        ),
        (
            "service:Warehouse",
            "one refunds for each shop.orders where id in (select id from shop.orders where status = 'cancelled') and id in",
        ),
    ] {
        let mut model = chain();
        add(&mut model, "queue:bus.messages", "read by Shop");
        let provider = add(&mut model, caller, "provider");
        assert_eq!(kinds(&mut model, &provider), ["callback"]);
        add(&mut model, "service:Billing", "refusal");
        add(&mut model, &provider, "refund");
        assert_has_lines(&model, promise);
        assert_eq!(kinds(&mut model, &provider), ["callback"]);
        assert_ends_green(&mut model, 1);
    }
}

#[test]
fn a_service_beside_the_way_waits_for_its_row() {
    let mut model = template(0);
    let queue = add(&mut model, "service:Shop", "event");
    add(&mut model, &queue, "consumer");
    add(&mut model, &queue, "copy");
    let answer = add(&mut model, "service:Billing", "event");
    add(&mut model, &answer, "read by Warehouse");
    assert_has_lines(
        &model,
        "if not exists (select 1 from parcels where order_id = :m.order_id) fail\n",
    );
    assert_ends_green(&mut model, 1);
}

#[test]
#[ignore = "slow: make test-all"]
fn a_repaired_system_can_refuse() {
    let mut model = chain();
    add(&mut model, "queue:bus.messages", "read by Shop");
    assert_ends_green(&mut model, 1);
    add(&mut model, "service:Billing", "refusal");
    add(&mut model, "service:Warehouse", "undo");
    println!("{}", model.session.text);
    assert_ends_green(&mut model, 1);
}

#[test]
fn a_typed_saga_takes_a_refund_and_a_second_refusal() {
    let mut model = text(REFUSAL);
    add(&mut model, "outside:carrier", "refund");
    assert_has_lines(
        &model,
        "    if exists (select 1 from parcels where order_id = :m.order_id)\n      call refunds (order_id = m.order_id)\n    ack m\n",
    );
    let queue = add(&mut model, "service:Billing", "event");
    let consumer = add(&mut model, &queue, "consumer");
    add(&mut model, &consumer, "refusal");
    assert_has_lines(&model, "    if m.order_id = 1003\n      publish refusals (");
    assert_eq!(broken_promises(&model.session.text), [""; 0]);
}

#[test]
fn remove_takes_each_addition_back() {
    let mut model = chain();
    let provider = add(&mut model, "service:Shop", "provider");
    for (part, kind) in [
        ("queue:bus.messages", "read by Shop"),
        (&provider, "callback"),
        ("table:shop.orders", "job"),
        ("service:Billing", "refusal"),
        ("service:Warehouse", "undo"),
        (&provider, "refund"),
    ] {
        let before = model.session.text.clone();
        add(&mut model, part, kind);
        let mut undone = model.clone();
        click(&mut undone, MenuMessage::Remove);
        assert_eq!(note(&undone), "", "{kind}\n{}", model.session.text);
        // A topic stays, and the promise of a queue comes last.
        let lines = |text: &str| {
            let text = text.replace("refusals_shop", "refusals");
            let mut lines = Vec::from_iter(
                text.lines()
                    .filter(|line| !line.starts_with("  topic"))
                    .map(str::to_owned),
            );
            lines.sort();
            lines
        };
        assert_eq!(lines(&undone.session.text), lines(&before), "{kind}");
    }
}

#[test]
fn a_service_goes_with_its_answer_and_its_refusal() {
    let mut model = saga();
    assert_eq!(remove(&mut model, "service:Billing"), "");
    let rest = &model.session.text;
    assert!(
        !["status", "1002", "refusals", "unless"]
            .iter()
            .any(|word| rest.contains(word)),
        "{rest}"
    );
}

#[test]
fn a_status_is_typed_over() {
    let mut model = saga();
    let statuses = |model: &mut Model| {
        open_menu(model, "table:shop.orders")
            .part
            .clone()
            .expect("a part")
            .statuses
    };
    assert_eq!(statuses(&mut model), ["new", "billed", "cancelled"]);
    for (old, new, refusal) in [
        ("cancelled", "turned down", ""),
        ("billed", "new", "is taken"),
        ("billed", "it's", "begins with a letter"),
    ] {
        click(&mut model, MenuMessage::RenameStatus(old.to_owned(), new.to_owned()));
        assert!(
            note(&model).contains(refusal) && note(&model).is_empty() == refusal.is_empty(),
            "{}",
            note(&model)
        );
    }
    assert_eq!(statuses(&mut model), ["new", "billed", "turned down"]);
    assert!(!model.session.text.contains("cancelled"));
    add(&mut model, "service:Billing", "mail");
    assert_eq!(
        model
            .session
            .text
            .matches("unless shop.orders where id = cause.id and status = 'turned down'")
            .count(),
        2
    );
}

#[test]
fn a_step_goes_to_the_input_that_was_chosen() {
    let mut model = saga();
    let inputs = Vec::from_iter(
        open_menu(&mut model, "service:Shop")
            .inputs
            .iter()
            .map(|(name, _)| name.clone()),
    );
    assert_eq!(inputs, ["save", "messages", "refusals_shop"]);
    click(&mut model, MenuMessage::ChooseInput(2));
    let mail = offered(&menu(&mut model))
        .into_iter()
        .find(|addition| addition.kind == "mail");
    click(&mut model, MenuMessage::Add(mail.expect("a mail").number));
    assert_has_lines(
        &model,
        "in ('new', 'billed')\n    call mailer (order_id = m.order_id)\n",
    );
    assert_has_lines(
        &model,
        "promise one mailer for each shop.orders where status = 'cancelled' matching",
    );
}

#[test]
fn a_job_does_its_work_its_requests_and_its_mark_in_one_transaction() {
    let mut model = template(0);
    let job = add(&mut model, "table:shop.orders", "job");
    for kind in ["row", "provider"] {
        add(&mut model, &job, kind);
    }
    assert_ends_green(&mut model, 1);
    assert_has_lines(
        &model,
        "      begin\n      insert into bookings (order_id) values (:row.id)\n      insert into outbox (item_key, order_id) values (:row.id, :row.id)\n      update orders",
    );

    add(&mut model, &job, "provider");
    assert_ends_green(&mut model, 1);
    assert_eq!(model.session.text.matches("table outbox").count(), 1);
}

#[test]
fn a_job_that_an_answer_can_overtake_stores_its_requests() {
    let mut model = template(0);
    let job = add(&mut model, "table:shop.orders", "job");
    let provider = add(&mut model, &job, "provider");
    add(&mut model, &job, "provider");
    add(&mut model, &provider, "callback");
    assert_ends_green(&mut model, 1);
    assert_has_lines(
        &model,
        "insert into outbox (target, item_key, order_id) values ('carrier', :row.id, :row.id)",
    );
}

#[test]
fn a_job_that_records_its_call_keeps_it_before_the_mark() {
    let mut model = template(0);
    let job = add(&mut model, "table:shop.orders", "job");
    for kind in ["provider", "row"] {
        add(&mut model, &job, kind);
    }
    assert_ends_green(&mut model, 1);
    assert!(!model.session.text.contains("outbox"), "{}", model.session.text);
}

#[test]
fn one_loss_is_told_once() {
    let mut model = saga();
    click(&mut model, MenuMessage::Open("service:Shop".to_owned()));
    click(&mut model, MenuMessage::Crash);
    let verdict = view(&model).verdict;
    let effects = Vec::from_iter(verdict.effects.iter().map(|effect| effect.text.as_str()));
    assert_eq!(effects, ["0 parcels", "1 order does not end as billed or cancelled"]);
    assert_eq!(verdict.others, "Also found: Stuck.");
}

#[test]
fn a_switch_stands_with_the_input_that_it_changes() {
    let mut model = saga();
    let switches = |model: &mut Model, input: &str| {
        let menu = open_menu(model, input);
        let entries = menu.groups.iter().flat_map(|group| &group.entries);
        Vec::from_iter(entries.filter_map(|entry| Some(entry.key.split_once(':')?.0.to_owned())))
    };
    assert_eq!(switches(&mut model, "service:Shop/0"), ["outbox", "instances"]);
    assert_eq!(switches(&mut model, "service:Shop/1"), ["inbox", "ack", "instances"]);
}

#[test]
fn the_ids_of_a_queue_follow_its_name() {
    let mut model = template(0);
    for name in ["placed", "audited"] {
        let queue = add(&mut model, "service:Shop", "event");
        assert_eq!(rename(&mut model, &queue, name), "");
        assert_has_lines(&model, &format!("publish {name} (id = '{name}-' || id,"));
    }
}

#[test]
fn a_web_hook_beside_a_job_cannot_take_its_rows_away() {
    let mut model = template(0);
    let job = add(&mut model, "table:shop.orders", "job");
    add(&mut model, &job, "row");
    let provider = add(&mut model, "service:Shop", "provider");
    add(&mut model, &provider, "callback");
    assert_has_lines(&model, "select id from orders where status in ('new', 'paid')\n");
    assert_ends_green(&mut model, 1);
}

#[test]
#[ignore = "slow: make test-all"]
fn the_mail_of_a_consumer_that_refuses_gets_its_choice() {
    let mut model = saga();
    add(&mut model, "service:Billing", "mail");
    assert_ends_green(&mut model, 2);
    assert_has_lines(&model, "promise at least one mailer");
}

#[test]
#[ignore = "slow: make test-all"]
fn with_two_refusals_only_the_steps_that_were_made_are_undone_and_refunded() {
    let additions = [
        ("service:Warehouse", "refusal"),
        ("service:Shipping", "refusal"),
        ("service:Warehouse", "undo"),
        ("service:Billing", "undo"),
        ("outside:provider", "refund"),
    ];
    for order in sample::third([[1, 4, 3, 2, 0], [0, 1, 2, 3, 4]]) {
        let mut model = chain();
        add(&mut model, "queue:bus.messages", "consumer");
        add(&mut model, "service:Billing", "provider");
        for (part, kind) in order.map(|index| additions[index]) {
            add(&mut model, part, kind);
        }
        assert_ends_green(&mut model, 1);
        let scenario = parse(&model.session.text).expect("a valid text");
        let end = end_of(&scenario.program, &[], EVENTS_MAX).0;
        let calls = [0, 1].map(|party| end.facts(crashpoint::model::program::Relation::Outside(party)).len());
        assert_eq!(
            calls,
            [2, 1],
            "three orders: two are charged, and one of those is refunded"
        );
    }
}

#[test]
fn the_review_of_a_built_saga_compares_it_with_its_last_addition() {
    let mut model = saga();
    click(&mut model, MenuMessage::Close);
    let review = crate::offers::comment(&mut model);
    assert!(!review.contains("Before: "), "{review}");

    set_switch(&mut model, "Shop", "outbox", "on");
    let review = crate::offers::comment(&mut model);
    let steps = Vec::from_iter(review.lines().filter(|line| line.starts_with("- **")));
    assert!(
        steps[0].starts_with("- **Shop**, in `save`: Begin a transaction; insert into `orders`; add a row"),
        "{review}"
    );
    assert!(steps[1].starts_with("- **ShopRelay**: "), "{review}");
    assert!(review.contains("still open: inbox"), "{review}");
}
