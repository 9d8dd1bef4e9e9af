//! The roles that the one `Design` finds, and the offers and the review that rest on them. The expected results are model-labelled.

use super::offers::offers;
use crate::support::read;
use crate::texts::{command, fixture, preset, replaced};
use crashpoint::change::edits::OfferKind;
use crashpoint::model::program::design::{Design, only_written_tables};

fn input(name: &str) -> String {
    fixture(&format!("../reading/{name}"))
}

/// Each table, service and role: "inbox billing.seen".
fn roles(text: &str) -> Vec<String> {
    let scenario = read(text);
    let (design, program) = (Design::of(&scenario), &scenario.program);
    let mut found = Vec::new();
    for table in program.relations() {
        let is_only_written = only_written_tables(design.scenario).contains(&table);
        let roles = [
            ("inbox", design.is_inbox(table)),
            ("outbox", design.is_outbox(table)),
            ("log", is_only_written),
        ];
        let held = roles.into_iter().filter(|(_, holds)| *holds);
        found.extend(held.map(|(role, _)| format!("{role} {}", program.relation_name(table))));
    }
    found.extend(design.relays().map(|service| format!("relay {service}")));
    found
}

#[test]
fn an_inbox_is_known_by_its_question_in_each_form() {
    let text = input("own-inbox");
    let entry =
        "fresh_one = INSERT INTO seen VALUES ('billing', :m.id::text) ON CONFLICT DO NOTHING\n    if fresh_one = 1\n";
    let insert = "insert into seen values ('billing', :m.id::text)";
    let lookup = "select 1 from seen where msg_id = :m.id::text";
    for (form, expected) in [
        (entry.to_owned(), vec!["inbox billing.seen"]),
        (
            format!("{insert}\n    on duplicate done\n    if true\n"),
            vec!["inbox billing.seen"],
        ),
        (
            format!("if not exists ({lookup})\n      {insert}\n"),
            vec!["inbox billing.seen"],
        ),
        (
            format!("rows = {lookup}\n    known = rows\n    if not known\n      {insert}\n"),
            vec!["inbox billing.seen"],
        ),
        // Nothing depends on the answer.
        (
            format!("added = {insert} on conflict do nothing\n    if m.id > 0\n"),
            vec![],
        ),
        // It always has a result.
        (format!("added = {insert} returning msg_id\n    if added\n"), vec![]),
    ] {
        assert_eq!(roles(&replaced(&text, entry, &form)), expected, "{form}");
    }
}

#[test]
fn a_table_that_a_promise_counts_is_no_inbox() {
    let promise = "promise one billing.seen for each bus.orders matching effect.msg_id = cause.id::text\n";
    assert_eq!(roles(&(input("own-inbox") + promise)), [""; 0]);
}

#[test]
fn an_outbox_and_its_relay_are_known_by_what_they_do() {
    let renamed = preset("O10")
        .replace("outbox", "parcels_to_go")
        .replace("inbox", "seen")
        .replace("Relay", "Porter");
    assert_eq!(
        roles(&renamed),
        ["outbox shop.parcels_to_go", "inbox warehouse.seen", "relay Porter"]
    );
    assert_eq!(roles(&input("quoted-outbox")), ["log shop.outbox"]);
}

#[test]
fn a_schema_in_the_first_column_gets_its_inbox() {
    let first = offers(&input("pasted-no-repair")).into_iter().next().expect("an offer");
    assert_eq!(first.edits, ["inbox"]);
    assert_eq!(roles(&first.text), ["inbox billing.inbox"]);
}

#[test]
fn a_new_outbox_avoids_a_name_in_quotes() {
    let first = offers(&input("quoted-outbox")).into_iter().next().expect("an offer");
    assert_eq!(
        roles(&first.text),
        ["log shop.outbox", "outbox shop.outbox2", "relay Relay"]
    );
}

#[test]
fn a_review_calls_an_inbox_that_the_user_has_typed_an_inbox() {
    let before = format!("{}/tests/fixtures/reading/pasted-no-repair.crash", crate::ROOT);
    let (_, review) = command(&["share", "--as", "markdown", &before], &input("own-inbox"));
    assert!(review.contains("| inbox |"), "{review}");
    assert!(review.contains("record `id` in `seen`; if the id is new ("), "{review}");
    // The SQL of the textbook has other columns than the table that was checked.
    assert!(!review.contains("received_at"), "{review}");
}

#[test]
fn a_queue_with_the_name_of_a_clause_gets_its_inbox() {
    for name in ["batch", "parallel", "prefetch"] {
        let first = offers(&input("pasted-no-repair").replace("orders", name))
            .into_iter()
            .next();
        assert_eq!(first.map(|offer| offer.edits), Some(vec!["inbox"]), "{name}");
    }
}

#[test]
fn a_review_calls_an_outbox_that_the_user_has_typed_an_outbox() {
    let before = format!("{}/tests/fixtures/reading/quoted-outbox.crash", crate::ROOT);
    let (_, review) = command(&["share", "--as", "markdown", &before], &input("own-outbox"));
    assert!(review.contains("| outbox |"), "{review}");
}

#[test]
fn a_schema_or_a_reserved_word_in_the_name_of_a_table_hides_no_repair() {
    for (name, edit) in [
        ("shared-inbox-in-schema", "inbox-key"),
        ("check-then-insert-in-order", "unique-index"),
    ] {
        let first = offers(&input(name)).into_iter().next().expect("an offer");
        assert_eq!((first.kind, first.edits), (OfferKind::Repair, vec![edit]), "{name}");
    }
}
