//! A party that declines, and a row that always fails. The expected results are derived from the designs.

use super::*;
use crate::texts::assessed;
use crashpoint::model::program::Relation;

fn input(name: &str) -> String {
    fixture(&format!("../reviews/{name}"))
}

/// The first value of each call that the first outside party has carried out.
fn calls(text: &str) -> Vec<String> {
    let (_, trace) = assessed(text, 100_000);
    let facts = trace.last.facts(Relation::Outside(0)).iter();
    facts.map(|fact| fact.row.values()[0].to_string()).collect()
}

#[test]
fn a_declined_call_has_no_effect_and_its_caller_goes_on() {
    let text = input("bank-declines");
    assert_eq!(calls(&text), ["1002"]);
    assert!(assessed(&text, 100_000).0.verdict.is_healthy());
    assert_eq!(
        calls(&replaced(&text, "amount > 500", "amount > null")),
        ["1001", "1002"]
    );
    let errors = crashpoint::load(&replaced(&text, "amount > 500", "amuont > 500")).expect_err("an unknown column");
    assert!(errors.to_string().contains("amount"), "{errors}");
}

#[test]
fn the_relay_deals_with_a_decline_in_one_transaction_with_its_mark() {
    let offer = first(&input("bank-declines"));
    assert_eq!(named(&offer), "repair outbox + inbox + idempotency-key");
    let (handler, relay) = offer.text.split_once("service WithdrawRelay").expect("a relay");
    assert!(
        !handler.contains("call bank") && !handler.contains("insert into debits"),
        "{handler}"
    );
    let (_, declined) = relay.split_once("on refused").expect("the answer");
    let steps = Vec::from_iter(
        declined
            .lines()
            .filter_map(|line| line.split_whitespace().next())
            .take(5),
    );
    assert_eq!(steps, ["begin", "insert", "update", "commit", "continue"]);
    assert_eq!(calls(&offer.text), ["1002"]);
}

#[test]
fn a_handler_whose_decline_undoes_its_work_keeps_its_call() {
    let text = replaced(
        &input("bank-declines"),
        "    call bank",
        "    begin\n    insert into debits (transfer_id, amount) values (:m.transfer_id, 0)\n    call bank",
    );
    let text = replaced(&text, "on refused\n", "on refused\n      rollback\n");
    let text = replaced(
        &text,
        "insert into debits (transfer_id, amount) values (:m.transfer_id, :m.amount)",
        "commit",
    );
    let scenario = crate::support::read(&text);
    let proposals = crashpoint::change::edits::proposals(&text, &scenario);
    assert!(proposals.iter().any(|(edit, _)| *edit == "outbox"));
    assert!(
        proposals
            .iter()
            .all(|(_, proposed)| !proposed.contains("call bank (transfer_id = row"))
    );
}

#[test]
fn a_row_that_always_fails_holds_up_only_its_own_item() {
    for repaired in [first(&input("poison")).text, input("poison-repaired")] {
        let refusing = replaced(
            &repaired,
            "outside mail (order_id int)",
            "outside mail (order_id int) refuses if order_id = 1",
        );
        assert_eq!(calls(&refusing), ["2"]);
    }
}

#[test]
fn a_story_and_a_promise_of_one_order_for_all_get_the_plain_relay() {
    let ordered = input("poison") + "promise bus.placed in order of id\n";
    for text in [preset("O1"), &ordered] {
        let offer = with_edit(text, "outbox").expect("an outbox");
        assert!(!offer.text.contains("item_key"), "{}", offer.text);
    }
}

#[test]
fn a_queue_without_a_reader_gets_another_design_or_a_weaker_promise() {
    for story in ["O3-crash", "O5"] {
        let found = offers(preset(story));
        assert_eq!(found[0].sibling.map(|other| other.id), Some("O10"));
        assert_eq!(Vec::from_iter(found[1..].iter().map(named)), ["choice perhaps-twice"]);
    }
}

#[test]
fn a_decline_that_ends_a_request_is_not_repeated_by_the_relay() {
    let text = replaced(
        &input("poison"),
        "(order_id int)\n",
        "(order_id int) refuses if order_id = 1\n",
    );
    let text = replaced(
        &text,
        "mail for each shop.orders",
        "mail for each shop.orders where id > 1",
    );
    let offer = first(&text);
    assert_eq!(named(&offer), "repair outbox");
    assert!(swept(&offer.text).verdict().is_healthy(), "{}", offer.text);
}

#[test]
fn an_order_for_each_account_gives_its_key_only_to_the_requests_that_lead_there() {
    let text = input("poison")
        .replace("place(1)", "place(1, 7)")
        .replace("place(2)", "place(2, 7)");
    let text = text
        .replace("place(id)", "place(id, account)")
        .replace("(id = id)", "(id = id, account = account)");
    let offer = first(&(text + "promise bus.placed in order of id per account\n"));
    for row in ["('placed', :account, ", "('mail', :id, "] {
        assert!(offer.text.contains(row), "{}", offer.text);
    }
}

#[test]
fn an_error_of_a_party_with_its_own_refusals_is_not_taken_for_a_decline() {
    let repaired = first(&input("declined-and-announced")).text;
    let (status, output) = command(&["check"], &repaired);
    assert_eq!(status, 0, "{output}");
}
