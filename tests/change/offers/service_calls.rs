//! A call of a service goes through an outbox, if nothing depends on its outcome.

use super::*;

const SAVE: &str = "insert into orders (id) values (:id)";
const CALL: &str = "call Billing.request(id)";

/// The fixture in which Shop places its order by these lines.
fn placing(lines: &[&str]) -> String {
    let usual = format!("{SAVE}\n    {CALL}");
    replaced(&text("call-a-service"), &usual, &lines.join("\n    "))
}

/// Returns the repaired text.
fn assert_gets_outbox_and_inbox(text: &str) -> String {
    let offer = first(text);
    assert_eq!(named(&offer), "repair outbox + inbox", "{text}");
    assert!(swept(&offer.text).verdict().is_healthy(), "{}", offer.text);
    offer.text
}

#[test]
fn a_relay_makes_the_call_and_the_called_service_gets_an_inbox() {
    let repaired = assert_gets_outbox_and_inbox(&text("call-a-service"));
    for lines in [
        "table outbox (position serial primary key, item_key text not null, order_id int, sent boolean not null default false)",
        "    insert into outbox (item_key, order_id) values (:id, :id)\n    commit\n",
        "      call Billing.request(row.order_id)\n",
        "values ('Billing', :order_id::text)",
    ] {
        assert!(repaired.contains(lines), "{lines}\n{repaired}");
    }
}

#[test]
fn the_offer_says_that_the_service_can_no_longer_refuse_the_work() {
    let caveats = first(&text("call-a-service")).caveats(Language::En);
    let expected = "The work is committed before Billing is called, and stays if Billing refuses.";
    assert!(caveats.iter().any(|caveat| caveat == expected), "{caveats:?}");
}

#[test]
#[ignore = "slow: make test-all"]
fn the_place_of_the_call_does_not_matter() {
    for lines in [
        &[CALL, SAVE][..],
        &["begin", SAVE, CALL, "commit"],
        &["begin", SAVE, "commit", "bill: call Billing.request(id) within 3s"],
        &[SAVE, "if id > 5", "  call Billing.request(id)"],
        &[SAVE, "if id > 5 call Billing.request(id)"],
        &[SAVE, "try", "  call Billing.request(id)", "on error"],
        &[SAVE, "unread = call Billing.request(id)"],
        &[
            "rows = insert into orders (id) values (:id), (:id + 1) returning id",
            "for order_row in rows",
            "  call Billing.request(order_row.id)",
        ],
    ] {
        assert_gets_outbox_and_inbox(&placing(lines));
    }
}

#[test]
fn each_argument_keeps_its_type_and_the_inbox_takes_the_promised_one() {
    let text = placing(&[SAVE, "call Billing.request(12, 'EUR', id, true)"]);
    let repaired = assert_gets_outbox_and_inbox(&replaced(
        &text,
        "request(order_id)",
        "request(total, sent, order_id, rush)",
    ));
    assert!(
        repaired.contains("total int, sent2 text, order_id int, rush boolean"),
        "{repaired}"
    );
    assert!(repaired.contains(":order_id::text"), "{repaired}");
}

#[test]
#[ignore = "slow: make test-all"]
fn a_call_and_a_message_share_one_outbox() {
    const PUBLISH: &str = "publish events (id = id)";
    for lines in [[SAVE, PUBLISH, CALL], [CALL, SAVE, PUBLISH]] {
        let text = replaced(
            &placing(&lines),
            "database billing",
            "broker bus\n  queue events\ndatabase billing",
        ) + "promise at least one bus.events for each shop.orders matching effect.id = cause.id\n";
        let repaired = assert_gets_outbox_and_inbox(&text);
        assert_eq!(repaired.matches("table outbox").count(), 1, "{repaired}");
    }
}

#[test]
fn a_call_stays_if_its_outcome_matters() {
    for text in [
        placing(&[SAVE, "answer = call Billing.request(id)", "return answer"]),
        placing(&[SAVE, CALL, "update orders set id = id where id = :id"]),
        placing(&[SAVE, CALL, "on error", "  delete from orders where id = :id"]),
        text("called-service-refuses"),
    ] {
        assert_eq!(with_edit(&text, "outbox"), None, "{text}");
    }
}
