//! Diagrams that are easy to misread. The comment in each file has the model-labelled reading.

use super::{fault, imported, meaning_at};
use crashpoint::base::texts::Language;
use crashpoint::import::{confirm_all, set};
use crashpoint::model::draft::{Draft, Unmodelled};

#[test]
fn each_gives_its_verdict_as_a_draft_and_when_confirmed() {
    let expected = [
        ("d03-second-request-dropped", "lost"),
        ("d04-outbox-in-self-arrow", "duplicate"),
        ("d07-service-named-ledger", "healthy"),
        ("d08-key-ignored", "healthy"),
        ("d10-negated-key", "duplicate"),
        ("d11-textbook-outbox", "healthy"),
        ("d14-names", "lost"),
        ("d16-database-works-alone", "healthy"),
        ("d18-webhook-and-mail", "duplicate"),
    ];
    for (name, verdict) in expected {
        let text = fault(name);
        let (draft, confirmed) = (imported(&text), imported(&confirm_all(&text, 0)));
        assert_eq!(
            [&draft, &confirmed].map(|import| import.outcome.verdict.name()),
            [verdict; 2],
            "{name}"
        );
        assert_eq!(
            [&draft, &confirmed].map(|import| Draft::of(&import.text).is_some()),
            [true, false],
            "{name}"
        );
    }
}

#[test]
fn a_race_and_a_two_phase_commit_are_named_and_never_healthy() {
    for (name, what) in [
        ("d01-lost-update", Unmodelled::Race),
        ("d02-two-phase-commit", Unmodelled::TwoPhaseCommit),
    ] {
        for text in [fault(name), confirm_all(&fault(name), 0)] {
            let import = imported(&text);
            let draft = Draft::of(&import.text).expect("a draft");
            assert_eq!(
                draft.unmodelled.iter().map(|(_, kind)| *kind).collect::<Vec<_>>(),
                [what]
            );
            assert_eq!(import.outcome.verdict.name(), "unknown");
            assert!(
                import.stores_something && !import.text.contains("\npromise"),
                "{}",
                import.text
            );
        }
    }
}

#[test]
fn the_program_says_what_the_arrows_say() {
    let has = |name: &str, part: &str| imported(&fault(name)).text.contains(part);
    assert!(has("d03-second-request-dropped", "call Stripe") && has("d03-second-request-dropped", "into purchases"));
    assert!(has("d04-outbox-in-self-arrow", "into outbox") && has("d04-outbox-in-self-arrow", "every 10s"));
    assert!(has("d07-service-named-ledger", "service Ledger"));
    assert!(has("d14-names", "table orders") && has("d14-names", "table outbox") && !has("d14-names", "every"));
    assert!(has("d18-webhook-and-mail", "set email_sent = true") && !has("d18-webhook-and-mail", "'changed'"));
    assert!(!imported(&fault("d06-handshake")).stores_something);
}

#[test]
fn a_request_with_two_transactions_has_no_timer_and_gets_stuck() {
    let import = imported(&fault("d12-invented-poller"));
    assert!(!import.text.contains("every"), "{}", import.text);
    assert!(import.outcome.words(Language::En).contains("Stuck"), "{}", import.text);
}

#[test]
fn an_outbox_can_promise_exactly_once_too() {
    let text = fault("d11-textbook-outbox");
    let row = imported(&text).table.rows.pop().expect("a promise");
    assert_eq!(row.meaning, "promise OrderPlaced at least once for each orders");
    let text = set(&text, 0, row.id, &row.meaning.replace("at least", "exactly")).expect("a promise");
    assert_eq!(imported(&text).outcome.verdict.name(), "duplicate");
}

#[test]
fn a_slip_in_the_exact_form_is_an_error_at_its_line() {
    let text = fault("d15-exact-form-with-typo");
    let errors = imported(&text).table.errors;
    assert!(
        errors[0].line == 7 && errors[0].text(Language::En).contains("nr"),
        "{errors:?}"
    );
    let misdeclared = imported(&text.replace("(nr)", "(id)").replace("as database", "as databse"));
    assert!(misdeclared.table.errors.iter().any(|error| error.line == 4) && misdeclared.table.rows.is_empty());
}

#[test]
fn wishes_and_notes_give_no_key() {
    let text = fault("d10-negated-key");
    for prose in [
        "idempotency key planned",
        "needs an idempotency key",
        "TODO Idempotency-Key: id",
        "no Idempotency-Key: ever",
        "not idempotent",
    ] {
        let import = imported(&text.replace("TODO: add an idempotency key", prose));
        assert_eq!(meaning_at(&import, 7), "call", "{prose}");
    }
    let noted = "sequenceDiagram\nKafka->>Worker: Sold\nNote over Worker: idempotent\nWorker->>DB: insert ticket";
    assert_eq!(imported(noted).outcome.verdict.name(), "duplicate");
}

#[test]
fn a_poll_in_words_writes_nothing_and_keeps_its_interval() {
    let import = super::imported(&super::fault("poll-in-words"));
    assert_eq!(super::meaning_at(&import, 5), "read outbox every 1s");
    assert!(
        !import.text.contains("table pods") && !import.text.contains("update orders"),
        "{}",
        import.text
    );
}

#[test]
fn two_outboxes_have_a_poll_and_a_promise_each() {
    let text = super::imported(&super::fault("two-outboxes")).text;
    assert_eq!(
        (text.matches("\n  table ").count(), text.matches("\n  every ").count()),
        (2, 2),
        "{text}"
    );
    for promise in [
        "OrderPlaced for each Postgres.order_outbox",
        "RefundAsked for each Postgres.refund_outbox",
    ] {
        assert!(text.contains(promise), "{text}");
    }
}

#[test]
fn the_begin_of_a_relay_belongs_to_the_outbox_that_it_reads() {
    let relays = [("order", "2s"), ("email", "7s")];
    let mut diagram =
        String::from("sequenceDiagram\nShop->>DB: INSERT INTO order_outbox\nShop->>DB: INSERT INTO email_outbox\n");
    for (name, time) in relays {
        diagram += &format!(
            "loop every {time}\nRelay->>DB: BEGIN\nRelay->>DB: SELECT * FROM {name}_outbox FOR UPDATE SKIP LOCKED\n\
             Relay->>Kafka: publish {name}s\nRelay->>DB: UPDATE {name}_outbox SET sent = true\nRelay->>DB: COMMIT\nend\n"
        );
    }

    let text = super::imported(&diagram).text;
    for (name, time) in relays {
        assert!(
            text.contains(&format!("every {time}\n    rows = select id from {name}_outbox")),
            "{text}"
        );
    }
    let (_, relay) = text.split_once("service Relay").expect("a relay");
    assert_eq!(
        [" begin\n", " commit\n"].map(|word| relay.matches(word).count()),
        [2, 2],
        "{text}"
    );
}
