//! The switch *Outbox* at a call of a service. The expected texts are model-labelled.

use super::round_trip::check;
use super::{outcome, read, set, switch};
use crate::texts::{replaced, text};
use crashpoint::change::edits::switches::{find, switches};

const CALL: &str = "    call Billing.request(id)\n";

fn with_queue(lines: &str) -> String {
    let text = replaced(&text("call-a-service"), CALL, lines);
    replaced(
        &text,
        "database billing",
        "broker bus\n  queue events\ndatabase billing",
    )
}

#[test]
fn the_outbox_ends_the_loss_and_the_inbox_the_duplicate() {
    let direct = text("call-a-service");
    let relayed = set(&direct, "outbox:Shop on");
    let guarded = set(&relayed, "inbox:Billing same-transaction");
    let after_saving = "crash after Shop.insert-orders.1 restart 5s\n";
    let after_calling = "crash before ShopRelay.mark.1 restart 5s\n";
    assert_eq!(outcome(&(direct.clone() + after_saving)), "lost");
    assert_eq!(outcome(&(relayed + after_calling)), "duplicate");
    assert_eq!(outcome(&(guarded.clone() + after_calling)), "healthy");
    assert_eq!(set(&guarded, "inbox:Billing off, outbox:Shop off"), direct);
}

#[test]
fn each_form_of_a_call_leads_back() {
    let usual = text("call-a-service");
    for text in [
        usual.replace("Billing", "billing-service"),
        usual
            .replace("(order_id)\n", "()\n")
            .replace("request(id)", "request()")
            .replace(":order_id", "1001"),
        replaced(
            &usual,
            CALL,
            "    if id > 5\n      bill: call Billing.request(id + 0) within 3s\n",
        ),
        replaced(&usual, CALL, "    if id > 5 call Billing.request(id)\n"),
        with_queue(&format!("{CALL}    publish events (id = id)\n")),
    ] {
        let relayed = set(&text, "outbox:Shop on");
        assert_eq!(outcome(&relayed), outcome(&text), "{relayed}");
        assert!(check("a call", &text) > 0);
    }
}

#[test]
fn a_call_whose_result_is_read_or_that_passes_a_row_has_no_switch() {
    let usual = text("call-a-service");
    let with_row = replaced(
        &usual,
        CALL,
        "    row = select id from orders\n    call Billing.request(row)\n",
    );
    for text in [
        replaced(
            &usual,
            CALL,
            "    answer = call Billing.request(id)\n    return answer\n",
        ),
        replaced(&with_row, ":order_id", ":order_id.id"),
    ] {
        assert_eq!(find(&switches(&text, &read(&text)), "outbox"), None, "{text}");
    }
}

#[test]
fn a_message_keeps_its_released_key_beside_an_earlier_call() {
    let text = with_queue(&format!("{CALL}    sleep 1s\n    publish events (id = id)\n"));
    let line_of = |key: &str| text.lines().nth(switch(&text, key).line() as usize - 1);
    assert_eq!(line_of("outbox:Shop"), Some("    publish events (id = id)"));
    assert_eq!(line_of("outbox:Shop.2"), Some(CALL.trim_end()));
}

#[test]
fn a_message_leaves_without_a_call_whose_outcome_is_recorded() {
    let recorded = format!("{CALL}    update orders set id = id where id = :id\n");
    let relayed = set(
        &with_queue(&format!("    publish events (id = id)\n{recorded}")),
        "outbox:Shop on",
    );
    assert!(
        relayed.contains(&recorded) && relayed.contains("publish events (id = row.id)"),
        "{relayed}"
    );
}
