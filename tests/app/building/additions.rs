//! The texts that additions write. They are derived from the design of each story.

use super::*;

const SAGA: &str = include_str!("../../fixtures/size/saga.crash");

#[test]
fn two_clicks_write_a_text_that_a_person_could_have_typed() {
    let mut model = template(0);
    assert_eq!(add(&mut model, "service:Shop", "event"), "queue:bus.events");
    assert_has_lines(
        &model,
        "promise one bus.events for each shop.orders matching effect.order_id = cause.id\n",
    );
    assert_eq!(add(&mut model, "queue:bus.events", "consumer"), "service:Warehouse");
    assert_eq!(
        &*model.session.text,
        include_str!("../../fixtures/building/built.crash")
    );
}

#[test]
fn a_second_service_gets_its_own_queue_behind_a_topic() {
    let mut model = shop_with_two_consumers();
    assert_has_lines(
        &model,
        "  queue events_warehouse\n  queue events_billing\n  topic events to events_warehouse, events_billing\n",
    );
    assert_has_lines(&model, "    publish events (");
    assert_has_lines(
        &model,
        "  receive events_billing as m
    insert into invoices (order_id) values (:m.order_id)
    call mailer (order_id = m.order_id)
    ack m
",
    );
    finish(&mut model);
    let card = view(&model).verdict;
    assert_eq!(card.verdict, Verdict::Healthy);
    assert!(card.is_at_risk && card.sentence.contains("1001"), "{card:?}");
}

#[test]
fn a_queue_that_a_promise_names_keeps_its_name_and_the_fault_follows_its_step() {
    let mut model = preset("O10");
    add(&mut model, "queue:rabbit.events", "copy");
    assert_has_lines(&model, "topic events_topic to events, events_billing\n");
    assert_eq!(faults(&model), ["crash after Relay.publish-events_topic.1 restart 5s"]);
    assert_has_lines(
        &model,
        "insert into invoices (order_id) values (split_part(:m.body, ' ', 2)::int)\n",
    );
    assert_eq!(
        verdict(&model),
        Verdict::Broken(FindingKind::Duplicate),
        "the new service has no inbox"
    );
    assert!(!model.session.text.contains("\nexpect"));
}

#[test]
fn on_a_log_the_second_service_is_another_group() {
    let mut model = template(1);
    add(&mut model, "queue:kafka.orders.created", "copy");
    assert_has_lines(
        &model,
        "service Warehouse on warehouse\n  receive orders.created as m\n",
    );
    assert!(!model.session.text.contains("topic"));
}

#[test]
fn a_row_goes_into_the_transaction_and_a_request_between_commit_and_ack() {
    let mut model = preset("I2");
    add(&mut model, "service:Claims", "row");
    add(&mut model, "service:Claims", "provider");
    assert_has_lines(
        &model,
        "    insert into bookings (claim) values (:m.claim)
    commit
    call provider (claim = m.claim)
    ack m
",
    );
}

#[test]
fn a_request_of_a_branch_waits_for_the_commit_and_keeps_its_condition() {
    let mut model = template(1);
    add(&mut model, "service:payment-service", "mail");
    assert_has_lines(
        &model,
        "    commit\n    if is_new\n      call mailer (order_id = event.order_id)\n    ack event\n",
    );

    let mut model = text(SAGA);
    add(&mut model, "service:saga-orchestrator", "mail");
    assert_has_lines(
        &model,
        "    commit\n    if not (m.type = 'SeatReserved')\n      call mailer (trip_id = ",
    );
}

#[test]
fn a_second_service_reads_the_item_out_of_the_message_as_the_first_one_does() {
    let mut model = text(SAGA);
    add(&mut model, "queue:rabbit.seats.reserve", "copy");
    assert_has_lines(
        &model,
        "insert into parcels (trip_id) values ((:m.body->>'tripId')::uuid)\n",
    );
    assert_has_lines(
        &model,
        "promise one warehouse.parcels for each trips_db.trips matching effect.trip_id = cause.id\n",
    );
}

#[test]
fn a_step_of_a_relay_stays_in_its_loop_and_before_its_mark() {
    let mut model = preset("O5");
    add(&mut model, "service:Relay", "mail");
    assert_has_lines(&model, "      call mailer (message_id = row.id)\n      mark: update");
}

#[test]
fn a_statement_in_the_line_of_its_trigger_gets_a_block_and_a_made_up_id_a_variable() {
    let mut model = template(3);
    add(&mut model, "service:provider", "row");
    assert_has_lines(
        &model,
        "service provider on provider_db
  at 0s times 5 every 400ms
    webhook_id = fresh('evt')
    publish webhooks (id = webhook_id, amount = 500)
    insert into reservations (webhook_id) values (:webhook_id)
",
    );
}

#[test]
fn without_a_promise_the_item_is_the_first_row_even_if_the_database_numbers_it() {
    let mut model = text(
        "scenario mine\r
database db\r
  table users (id serial primary key, name text)\r
service Web on db\r
  at 0s times 3 every 1s insert into users (name) values ('Kim')\r
",
    );
    add(&mut model, "service:Web", "mail");
    assert_has_lines(
        &model,
        "    new_user = insert into users (name) values ('Kim') returning id\r\n    call mailer (user_id = new_user.id)\r\n",
    );
    assert_eq!(view(&model).verdict.numbers, "3 users → 3 calls to mailer.");
}

#[test]
fn a_service_with_two_blocks_offers_each_by_its_trigger() {
    let mut model = shop_with_two_consumers();
    let queue = add(&mut model, "service:Warehouse", "event");
    let second = format!(
        "  receive {} as n\n    ack n\n\npromise",
        queue.rsplit('.').next().expect("a name")
    );
    let text = model.session.text.replacen("\npromise", &second, 1);
    update(&mut model, Command::EditText(text.into()));
    let menu = open_menu(&mut model, "service:Billing");
    let inputs = Vec::from_iter(menu.inputs.iter().map(|(name, is_chosen)| (name.as_str(), *is_chosen)));
    assert_eq!(inputs, [("events_billing", true), ("notifications", false)]);
    add(&mut model, "service:Billing/1", "provider");
    assert_has_lines(&model, "as n\n    call provider (order_id = n.order_id)\n    ack n\n");
}

#[test]
fn a_mail_and_a_provider_have_the_switch_for_a_key() {
    let mut model = template(0);
    for kind in ["mail", "provider"] {
        let party = add(&mut model, "service:Shop", kind);
        let menu = open_menu(&mut model, &party);
        let mut entries = menu.groups.iter().flat_map(|group| &group.entries);
        assert!(entries.any(|entry| entry.key.starts_with("key:")), "{kind}");
    }
}

#[test]
fn in_each_story_every_service_and_every_queue_with_a_message_has_an_addition() {
    let mut without = Vec::new();
    for story in stories() {
        let mut model = preset(story);
        for part in parts(&mut model) {
            let can_add = part.starts_with("service:") || part.starts_with("queue:");
            if can_add && offered(&open_menu(&mut model, &part)).is_empty() {
                assert!(note(&model).starts_with("Nothing can be added"));
                without.push(format!("{story} {part}"));
            }
        }
    }
    // No message reaches the dead-letter queue. In P5 the lease ends during the call, so Payment does all twice without any fault.
    assert_eq!(without, ["O10 queue:rabbit.events_dead", "P5 service:Payment"]);
}

#[test]
#[ignore = "slow: make test-all"]
fn most_services_of_the_presets_have_an_addition() {
    let (mut all, mut without) = (0, Vec::new());
    for id in sample::slow_presets().into_iter().map(|preset| preset.id) {
        let mut model = preset(id);
        // A design that fails without any fault seldom does anything exactly once.
        if !broken_promises(&model.session.text).is_empty() {
            continue;
        }
        for part in parts(&mut model)
            .into_iter()
            .filter(|part| part.starts_with("service:"))
        {
            all += 1;
            if offered(&open_menu(&mut model, &part)).is_empty() {
                without.push(format!("{id} {part}"));
            }
        }
    }
    println!("{} of {all} without an addition: {without:?}", without.len());
    assert!(4 * without.len() < all);
}

#[test]
fn the_title_of_a_story_names_the_added_parties() {
    let mut model = preset("O3-crash");
    let queue = parts(&mut model).into_iter().find(|key| key.starts_with("queue:"));
    let queue = queue.expect("a queue");
    add(&mut model, &queue, "consumer");
    assert_eq!(view(&model).header.title, "Warehouse added");

    add(&mut model, &queue, "copy");
    assert_eq!(view(&model).header.title, "Warehouse and Billing added");

    assert_eq!(rename(&mut model, "service:Relay", "Sender"), "");
    let title = view(&model).header.title.clone();
    assert!(!title.contains("Sender added"), "{title}");
}
