//! The textbook form: one inbox, one outbox and one relay for each database, for the whole design at once.

use super::*;

/// Returns the text of the first offer, which must be this one, and hold.
fn repaired(text: &str, expected: &str) -> String {
    let offer = first(text);
    assert_eq!(named(&offer), expected, "{}", offer.text);
    assert!(swept(&offer.text).verdict().is_healthy(), "{}", offer.text);
    assert!(!offer.text.contains("outbox2"), "{}", offer.text);
    offer.text
}

fn assert_has(text: &str, lines: &str) {
    assert!(text.contains(lines), "missing:\n{lines}\nin:\n{text}");
}

/// The numbers of outboxes, relays and inboxes.
fn counts(text: &str) -> [usize; 3] {
    ["table outbox", "Relay on ", "table inbox"].map(|words| text.matches(words).count())
}

const SHOP: &str = "scenario own
database shop
  table orders (id int primary key)
database store
  table parcels (id serial primary key, order_id int not null)
broker bus
  queue placed
outside carrier (order_id int)
service Shop on shop
  at 0s
    insert into orders (id) values (1)
    publish placed (id = 'placed-1', order_id = 1)
service Store on store
  receive placed as m
    WORK
promise one store.parcels for each shop.orders matching effect.order_id = cause.id
promise one carrier for each shop.orders matching effect.order_id = cause.id
";
const PACK: &str = "insert into parcels (order_id) values (:m.order_id)";
const SHIP: &str = "call carrier (order_id = m.order_id)";

#[test]
#[ignore = "slow: make test-all"]
fn a_saga_gets_one_of_each_for_a_database() {
    let orchestration = repaired(&textbook_input("orchestration"), "repair outbox + inbox");
    assert_eq!(counts(&orchestration), [3, 3, 3]);
    let refusal = repaired(&textbook_input("refusal"), "repair outbox + inbox + idempotency-key");
    assert_eq!(counts(&refusal), [3, 3, 3]);
    assert_has(
        &refusal,
        "        if row.target = 'carrier'\n          call carrier (order_id = row.order_id)\n",
    );
    assert_has(&refusal, "service ShopRelay on shop");
}

#[test]
#[ignore = "slow: make test-all"]
fn a_handler_that_needs_nothing_stays_as_it_is() {
    let text = repaired(&textbook_input("grace-period"), "repair outbox + inbox + safe-publish");
    assert_eq!(counts(&text), [1, 1, 1]);
    assert_has(
        &text,
        "  receive started as m\n    delete from baskets where id = :m.order_id\n    ack m\n",
    );
    assert_has(&text, "outside subscriber (order_id int)\n");
}

#[test]
fn a_new_request_joins_the_outbox_of_an_earlier_release() {
    let second_event = repaired(&textbook_input("step-after-repair"), "repair outbox");
    assert_eq!(counts(&second_event), [1, 1, 2]);
    assert_has(
        &second_event,
        "insert into outbox (target, id, order_id) values ('events', 'evt-' || :id, :id)",
    );
    let provider = repaired(
        &textbook_input("provider-after-repair"),
        "repair outbox + idempotency-key",
    );
    assert_eq!(counts(&provider), [1, 1, 1]);
}

#[test]
fn rows_that_differ_only_in_their_target_are_no_copies() {
    let design = replaced(SHOP, "WORK", &[PACK, SHIP, "ack m"].join("\n    "));
    let mailed = replaced(
        &first(&design).text,
        "    commit\n    ack m",
        "    commit\n    call mailer (order_id = m.order_id)\n    ack m",
    );
    let mailed = replaced(
        &mailed,
        "service Shop on",
        "outside mailer (order_id int)\nservice Shop on",
    ) + "promise at least one mailer for each shop.orders matching effect.order_id = cause.id\n";
    assert_eq!(counts(&repaired(&mailed, "repair outbox")), [2, 2, 1]);
}

#[test]
fn a_new_request_joins_an_outbox_that_was_typed() {
    let typed = "scenario typed
database shop
  table orders (id int primary key)
  table events (id text primary key, body text not null, state text not null)
broker bus
  queue placed
outside provider (order_id int unique)
service Shop on shop
  at 0s
    begin
    insert into orders (id) values (1)
    insert into events (id, body, state) values ('e1', 'placed', 'open')
    commit
    call provider (order_id = 1)
service Poller on shop
  every 5s
    open = select id, body from events where state = 'open'
    for event in open
      publish placed (id = event.id, body = event.body)
      update events set state = 'sent' where id = :event.id
promise one provider for each shop.orders matching effect.order_id = cause.id
promise at least one bus.placed for each shop.orders matching effect.body = 'placed'
";
    let offer = with_edit(typed, "outbox").expect("an offer");
    assert_eq!(counts(&offer.text), [0, 0, 0], "{}", offer.text);
    assert_has(
        &offer.text,
        "if event.target = 'provider'\n        call provider (order_id = event.order_id)",
    );
    assert!(swept(&offer.text).verdict().is_healthy(), "{}", offer.text);
}

#[test]
#[ignore = "slow: make test-all"]
fn branches_loops_and_exits_get_one_transaction() {
    for lines in [
        &[PACK, "if m.order_id > 0", &format!("  {SHIP}"), "ack m"][..],
        &[PACK, &format!("if m.order_id > 0 {SHIP}"), "ack m"],
        &["if m.order_id < 0", "  ack m", "  done", PACK, SHIP, "ack m"],
        &[PACK, "if m.order_id < 0", "  ack m", "  done", SHIP, "ack m"],
        &[
            PACK,
            "if m.order_id > 0",
            &format!("  {SHIP}"),
            "  ack m",
            "else",
            "  ack m",
        ],
        &[
            "if m.order_id > 0",
            &format!("  {PACK}"),
            &format!("  {SHIP}"),
            "else",
            "  update parcels set order_id = 0 where order_id = :m.order_id",
            "ack m",
        ],
        &[
            "begin",
            PACK,
            "commit",
            "if m.order_id > 0",
            &format!("  {SHIP}"),
            "ack m",
        ],
        &[
            PACK,
            "rows = select order_id from parcels",
            "for parcel in rows",
            "  call carrier (order_id = parcel.order_id)",
            "ack m",
        ],
        &[
            PACK,
            "repeat 3 times",
            "  try",
            &format!("    {SHIP}"),
            "    break",
            "  on error sleep 1s",
            "ack m",
        ],
    ] {
        let text = repaired(
            &replaced(SHOP, "WORK", &lines.join("\n    ")),
            "repair outbox + inbox + idempotency-key",
        );
        assert_eq!((counts(&text), text.matches("begin").count()), ([2, 2, 1], 2), "{text}");
    }
}

#[test]
fn a_receiver_that_acknowledges_first_does_so_after_its_commit() {
    let design = replaced(SHOP, "WORK", &["ack m", PACK, SHIP].join("\n    "));
    let text = repaired(&design, "repair outbox + inbox + acknowledge-last + idempotency-key");
    assert_has(&text, "    commit\n    ack m\n");
}

#[test]
fn no_offer_publishes_before_its_commit() {
    let design = textbook_input("publish-before-commit");
    let text = repaired(&design, "repair outbox + inbox");
    assert_eq!(counts(&text), [2, 2, 1]);
    for offer in offers(&design) {
        let mut transactions = offer.text.split("begin\n").skip(1);
        assert!(!transactions.any(|rest| {
            rest.split("commit\n")
                .next()
                .is_some_and(|own| own.contains("publish "))
        }));
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn a_publish_leaves_the_transaction_that_it_is_in() {
    let offer = first(&textbook_input("publish-before-commit-breaks"));
    assert_eq!((offer.edits, offer.after.holding), (vec!["outbox"], offer.after.points));
    assert_eq!(offer.text.matches("publish credit_events").count(), 1, "{}", offer.text);
}

#[test]
fn it_is_first_also_if_a_mail_is_left_and_says_so() {
    let design = replaced(SHOP, "WORK", &[PACK, SHIP, "ack m"].join("\n    ")).replace("carrier", "mailer");
    let offer = first(&design);
    assert_eq!(named(&offer), "step outbox + inbox");
    assert_eq!(
        offer.caveats(Language::En)[0],
        "StoreRelay can still send a mail twice. Everything else is mended."
    );
}

#[test]
#[ignore = "slow: make test-all"]
fn a_mail_in_a_shared_outbox_can_still_be_sent_at_most_once() {
    let work = [PACK, SHIP, "call mailer (order_id = m.order_id)", "ack m"].join("\n    ");
    let design = replaced(
        &replaced(SHOP, "WORK", &work),
        "service Shop",
        "outside mailer (order_id int)\nservice Shop",
    ) + "promise one mailer for each shop.orders matching effect.order_id = cause.id\n";
    let choices = offers(&first(&design).text);
    let names = Vec::from_iter(choices.iter().map(named));
    assert_eq!(
        names,
        [
            "choice perhaps-twice",
            "choice perhaps-never + mark-before-sending",
            "repair idempotency-key"
        ]
    );
    assert_has(&choices[1].text, "promise one carrier");
}

#[test]
fn a_status_that_can_be_overtaken_only_moves_forward() {
    const GUARD: &str = " and status in ('new')";
    let text = repaired(
        &textbook_input("status-goes-back"),
        "repair outbox + inbox + forward-status",
    );
    assert_has(&text, &format!("set status = 'paid' where id = :m.order_id{GUARD}\n"));

    let late = replaced(&text, GUARD, "") + "delay Shop.update-orders.1 by 1min\n";
    assert_has(&repaired(&late, "repair forward-status"), GUARD);
}

#[test]
fn a_status_that_comes_with_the_message_only_moves_forward() {
    let offer = first(&textbook_input("status-in-the-message"));
    assert_eq!(named(&offer), "repair forward-status");
    assert_has(
        &offer.text,
        " and case :m.status when 'packed' then status in ('new') else true end
",
    );
}

#[test]
fn an_error_that_is_only_reported_is_passed_on() {
    let text = repaired_by_command(&textbook_input("reported-and-dropped"), "Repair: pass the error on");
    assert_has(&text, "      call errors (id = m.id)\n      fail\n");
}
