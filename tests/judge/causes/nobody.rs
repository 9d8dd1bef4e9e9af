//! A cause that says that nobody does something, or that no row is there, is true of its run.

use crate::texts::{cause, fixture, replaced};

fn with_claim_left(text: &str) -> String {
    cause(&format!("{text}crash after Worker.update-messages.1\n"))
}

#[test]
fn a_join_that_finds_its_row_is_not_blamed_for_a_claim() {
    let said = with_claim_left(&fixture("../verdicts/join-blamed"));
    assert!(
        said.contains("had status = 'running'") && !said.contains("recipients"),
        "{said}"
    );
}

#[test]
fn a_join_is_blamed_for_the_table_that_lacks_the_row() {
    let text = fixture("../verdicts/join-blamed");
    let text = replaced(
        &text,
        "  insert into messages",
        "  table senders (message_id int)\n  insert into messages",
    );
    let text = replaced(
        &text,
        " where m.status",
        " join senders s on s.message_id = m.id where m.status",
    );
    let said = cause(&text);
    assert!(
        said.contains("a row of the table “senders” meets its condition, and none does"),
        "{said}"
    );
}

#[test]
fn the_node_that_stands_in_is_named_with_its_condition() {
    let said = cause(&fixture("../verdicts/other-node"));
    assert_eq!(
        said,
        "NodeA was asked to stop; the condition of NodeB misses the row in the table “occurrences”, which has due = 47s."
    );
}

#[test]
fn without_another_node_no_process_does_the_work() {
    let text = fixture("../verdicts/other-node");
    let (node, fault) = (text.find("service NodeB"), text.find("stop NodeA"));
    let alone = [&text[..node.expect("NodeB")], &text[fault.expect("a stop")..]].concat();
    let said = cause(&alone.replace("at 66s", "at 46s"));
    assert!(said.ends_with("No other process does its work."), "{said}");
}
