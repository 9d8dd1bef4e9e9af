//! Words that a product lacks and values beyond its limits: the text runs, gets a note, and is not healthy by their help.

use crate::support::{kinds, read, run_text};
use crashpoint::base::texts::Language;
use crashpoint::judge::describe;

fn notes(text: &str) -> Vec<String> {
    let notes = read(text).notes.into_iter();
    notes
        .map(|note| format!("{}: {}", note.line, describe::note(&note, Language::En)))
        .collect()
}

#[test]
fn a_transaction_on_a_product_without_transactions_protects_nothing() {
    let text = include_str!("../../fixtures/brokers/sqs-transaction.crash");
    assert_eq!(kinds(text), ["duplicate"]);
    assert_eq!(kinds(&text.replace("like sqs", "like rabbitmq")), [""; 0]);
    for product in ["sqs", "sqs-fifo", "jetstream", "nats"] {
        let text = format!(
            "scenario s\nbroker b like {product}\n  queue q\nservice S\n  at 0s\n    begin on b\n    publish q (id = 1, key = 'k')\n    \
             rollback on b\n"
        );
        assert!(
            notes(&text)[0].starts_with("6: `begin, commit` has no effect on b"),
            "{product}"
        );
        let queue = crashpoint::model::program::Relation::Queue(0);
        assert_eq!(run_text(&text).last.facts(queue).len(), 1, "{product}");
    }
}

#[test]
fn each_value_beyond_a_limit_of_sqs_is_named() {
    let text = include_str!("../../fixtures/brokers/sqs-limits.crash");
    let wanted = [
        "4: `lease` exceeds the limit of 12h on s",
        "4: `expires` exceeds the limit of 14d on s",
        "12: `publish … after` exceeds the limit of 15min on s",
        "13: `publish` without `key` is refused by f",
    ];
    let found = notes(text);
    assert_eq!(found.len(), wanted.len(), "{found:?}");
    assert!(
        found
            .iter()
            .zip(wanted)
            .all(|(found, wanted)| found.starts_with(wanted)),
        "{found:?}"
    );
    assert_eq!(kinds(text), ["lost", "lost"]);
    let within = text
        .replace("20h", "12h")
        .replace("30d", "14d")
        .replace("after 1h", "after 15min");
    assert_eq!(kinds(&within), ["lost"], "the key is still missing");
    let valid = within.replace("ordered (id = 1", "ordered (key = 'k', id = 1");
    assert_eq!((notes(&valid), kinds(&valid)), (Vec::new(), Vec::new()));
}

#[test]
fn the_default_retention_does_not_prolong_a_run() {
    let text = "scenario s\nbroker b like sqs\n  queue q\nservice S\n  at 0s publish q (id = 1)\n";
    assert!(run_text(text).ended_at < 1_000);
    assert!(run_text(&text.replace("queue q", "queue q expires 4d")).ended_at > 345_600_000);
}

#[test]
fn a_handler_gets_the_limits_of_the_broker_that_its_service_reads() {
    let text = "scenario s\nbroker a\n  queue other\nbroker b like sqs\n  queue q\nservice S\n  receive q as m work(m)\n  \
                handle work(m)\n    extend m by 20h\n";
    assert!(notes(text)[0].starts_with("9: `extend, keep … every` exceeds the limit of 12h"));
}

#[test]
fn wolverine_without_the_check_of_the_owner_duplicates() {
    assert_eq!(
        kinds(include_str!("../../fixtures/brokers/wolverine-no-owner-check.crash")),
        ["duplicate"]
    );
}

#[test]
fn a_transaction_of_service_bus_cannot_outlast_its_limit_or_an_outage() {
    let text = include_str!("../../fixtures/brokers/servicebus-transaction-timeout.crash");
    for time in ["1h", "off"] {
        let text = text.replace("Shop\n", &format!("Shop\n  client b transaction timeout {time}\n"));
        assert!(notes(&text)[0].contains("exceeds the limit of 2min"), "{time}");
        assert_eq!(kinds(&text), ["lost"], "{time}");
    }
    let short = text.replace("sleep 3min", "sleep 1min");
    assert_eq!(kinds(&short), [""; 0]);
    assert_eq!(kinds(&format!("{short}down b at 5s for 5s\n")), ["lost"]);
}

#[test]
fn a_message_without_a_session_id_is_named() {
    let text = include_str!("../../fixtures/brokers/servicebus-session-id.crash");
    assert!(notes(text)[0].contains("needs a session id"));
    let plain = text.replace(" grouped", "");
    assert_eq!((notes(&plain), kinds(&plain)), (Vec::new(), Vec::new()));
}

#[test]
fn a_batch_beyond_one_receive_is_named() {
    let text = include_str!("../../fixtures/brokers/rule-ten-at-most.crash");
    assert!(notes(text)[0].contains("`batch` exceeds the limit of 10"));
    for fitting in ["batch 10", "batch 20 within 1s"] {
        assert_eq!(notes(&text.replace("batch 20", fitting)), [""; 0], "{fitting}");
    }
}

#[test]
fn renewals_beyond_twelve_hours_and_checks_of_outside_parties_are_named() {
    let remarks = |text: &str, length| describe::product_remarks(&read(text), length, Language::En).join(" ");
    let text = "scenario s\nbroker b like sqs\n  queue q\nservice S\n  receive q as m\n    keep m every 10s\n";
    assert!(remarks(text, 13 * 3_600_000).contains("12 hours after the receive"));
    assert!(!remarks(text, 3_600_000).contains("12 hours"));
    assert!(
        remarks("scenario s\noutside bank (n int check (n > 0))\n", 0).contains("no effect on the outside party bank")
    );
    assert_eq!(
        remarks("scenario s\noutside bank (n int not null unique, s text)\n", 0),
        ""
    );
}

#[test]
fn the_cause_names_the_deduplication_that_drops_a_message_of_its_own() {
    for (name, words) in [
        ("servicebus-redrive", "Operator"),
        ("sqs-fifo-same-body", "the same fields"),
    ] {
        let cause = crate::texts::cause(&crate::texts::fixture(&format!("../brokers/{name}")));
        assert!(cause.contains(words), "{cause}");
    }
}
