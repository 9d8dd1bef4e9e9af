//! A confirmed diagram runs as it is written. The comment in each file of `fixtures/own-flow` has the model-labelled result.

use super::{imported, meaning_at};
use crate::support::read;
use crashpoint::base::texts::Language;
use crashpoint::export::mermaid;
use crashpoint::import::{Import, RowId, RowState, annotate, confirm_all, set, table};
use crashpoint::model::draft::{Draft, Unmodelled};

fn file(name: &str) -> String {
    let path = format!("{}/tests/fixtures/own-flow/{name}", crate::ROOT);
    std::fs::read_to_string(path).expect("a fixture")
}

fn unmodelled(import: &Import) -> Vec<(u32, Unmodelled)> {
    Draft::of(&import.text).map_or_else(Vec::new, |draft| draft.unmodelled)
}

fn errors(text: &str) -> Vec<u32> {
    table(text, 0).errors.iter().map(|error| error.line).collect()
}

fn report(name: &str) -> String {
    imported(&file(name)).report(Language::En).join("\n")
}

#[test]
fn a_sweeper_is_named_and_gives_no_verdict() {
    let text = file("e01-reaper-cannot-be-said.mmd");
    for sweeper in [
        "read outbox every 60s, update outbox to waiting",
        "read outbox every 60s, update outbox to retry",
        "read outbox every 60s, update outbox",
        "start every 1min, update outbox to waiting",
    ] {
        let text = text.replace("read outbox every 60s, update outbox to waiting", sweeper);
        let import = imported(&confirm_all(&text, 0));
        assert!(
            matches!(unmodelled(&import)[..], [(_, Unmodelled::Sweeper)]),
            "{sweeper}"
        );
        assert_eq!(import.outcome.verdict.name(), "unknown", "{sweeper}");
    }
    assert!(report("e01-reaper-cannot-be-said.mmd").contains(".crash file"));
}

#[test]
fn a_second_poller_runs_with_its_own_mark() {
    let text = file("e02-confirmed-steps-dropped.mmd");
    for text in [
        text.clone(),
        text.replace("1h\n  W", "1h\n  Nag")
            .replace("W->>M", "Nag->>M")
            .replace("W->>DB: note the r", "Nag->>DB: note the r"),
    ] {
        let import = imported(&confirm_all(&text, 0));
        assert_eq!(import.outcome.verdict.name(), "duplicate", "{}", import.text);
        assert!(import.text.contains("where not announced") && import.text.contains("where not reminded"));
        assert!(import.text.contains("promise one Mail") && !import.text.contains("sent"));
    }
}

#[test]
fn relays_that_share_a_status_take_the_row_in_turn() {
    let text = file("e02-confirmed-steps-dropped.mmd").replace("set announced", "to announced");
    let text = text
        .replace("set reminded", "to reminded")
        .replace("crashpoint: call", "crashpoint: call with key");
    let import = imported(&confirm_all(&text.replace("every 1h", "every 3s"), 0));
    assert_eq!(import.outcome.verdict.name(), "healthy", "{}", import.text);
}

#[test]
fn a_poller_that_is_told_again_runs_once_it_is_chosen() {
    let plain: Vec<String> = file("e02-confirmed-steps-dropped.mmd")
        .lines()
        .map(str::to_owned)
        .collect();
    let plain = plain
        .into_iter()
        .filter(|line| !line.contains("%%"))
        .collect::<Vec<_>>()
        .join("\n");
    let text = plain
        .replace("orders without an event", "poll outbox")
        .replace("orders without a reminder", "poll outbox again");
    let text = text.replace("note the event", "mark sent\nUser->>W: status");
    let text = annotate(&text.replace("store the order", "insert outbox row"), 0);
    let rows = table(&text, 0).rows;
    let second = rows.iter().find(|row| row.label == "poll outbox again").expect("a row");
    assert_eq!((&*second.meaning, second.state), ("retell", RowState::Guess));
    let chosen = set(&text, 0, second.id, "read outbox every 10s").expect("a meaning");
    assert!(imported(&chosen).text.contains("call Mail") && !imported(&text).text.contains("call Mail"));
    // Release fc2d028 has saved the poll itself, with `not run` below it.
    let released = confirm_all(&text, 0).replace("crashpoint: retell", "crashpoint: read outbox every 10s");
    assert_eq!(imported(&released).text, imported(&confirm_all(&text, 0)).text);
}

#[test]
fn a_step_of_a_flow_that_does_not_run_is_an_error() {
    let flow = "%% crashpoint: deliver Paid\nQueue->>W: Paid\n%% crashpoint: write bills\nW->>DB: save\n";
    let twice = format!("sequenceDiagram\n{flow}{flow}");
    assert_eq!(errors(&twice), [0; 0]);
    let other = format!("sequenceDiagram\n{flow}{}", flow.replace("bills", "points"));
    assert_eq!(errors(&other), [8]);
}

#[test]
fn a_relay_that_deletes_has_no_flag() {
    let text = file("e03-comments-outlive-order.mmd").replace("update outbox", "delete outbox");
    let text = text
        .replace("S->>DB: COMMIT", "S->>DB: row")
        .replace("S->>DB: INSERT INTO outbox", "S->>DB: COMMIT");
    let import = imported(&text);
    assert_eq!(
        (import.outcome.verdict.name(), Draft::of(&import.text)),
        ("healthy", None)
    );
    assert!(import.text.contains("delete from outbox") && !import.text.contains("sent"));
}

#[test]
fn literal_sql_must_agree_with_its_comment() {
    assert_eq!(errors(&file("e03-comments-outlive-order.mmd")), [16, 18]);
    for (sql, comment, agrees) in [
        ("INSERT INTO invoices (id) VALUES (1)", "write orders", false),
        ("DELETE FROM orders WHERE id = 1", "write orders", false),
        ("UPDATE orders SET paid = true", "read orders", false),
        ("SELECT id FROM orders", "write orders", false),
        ("ROLLBACK", "commit", false),
        ("BEGIN; INSERT INTO orders; COMMIT", "begin, write orders", false),
        ("INSERT INTO shop.order_events", "write outbox", true),
        ("INSERT INTO processed (id)", "write inbox with key or stop", true),
        ("UPDATE stock SET n = n - 1", "write stock_changes", true),
        ("INSERT INTO audit", "ignore", true),
        ("insert into the books", "update orders", true),
    ] {
        let text = format!("sequenceDiagram\n%% crashpoint: {comment}\nShop->>Postgres: {sql}\n");
        assert_eq!(errors(&text).is_empty(), agrees, "{sql}");
    }
}

#[test]
fn only_declared_parties_and_literal_sql_are_certain() {
    let certain = |name: &str| -> Vec<String> {
        let rows = table(&file(name), 0).rows.into_iter();
        rows.filter(|row| row.state == RowState::Certain)
            .map(|row| row.meaning)
            .collect()
    };
    assert_eq!(certain("e04-note-is-certain.puml"), ["user", "database"]);
    assert_eq!(
        certain("e05-outbox-repository.mmd"),
        ["begin", "write orders", "commit"]
    );
    assert!(annotate(&file("e04-note-is-certain.puml"), 0).contains("ignore (guess)\nnote over S"));
}

#[test]
fn the_arrows_of_a_corrected_party_are_proposed_anew() {
    let text = file("e06-stale-certain-answer.mmd");
    let by_hand = annotate(&annotate(&text, 0).replace("Q is service (guess)", "Q is broker"), 0);
    let in_table = set(&confirm_all(&text, 0), 0, RowId::Party(1), "broker").expect("a role");
    for text in [by_hand, in_table] {
        let import = imported(&text);
        let delete = import
            .table
            .rows
            .iter()
            .find(|row| row.label == "DeleteMessage")
            .expect("a row");
        assert_eq!(
            (meaning_at(&import, delete.line), import.outcome.verdict.name()),
            ("ack", "lost")
        );
    }
}

#[test]
fn what_lives_in_memory_is_named_and_never_healthy() {
    let text = file("e10-queue-in-memory.mmd");
    for text in [
        confirm_all(&text, 0),
        text.replace("In-memory queue", "Job queue (in-process)"),
        text,
    ] {
        let import = imported(&text);
        assert!(matches!(unmodelled(&import)[..], [(_, Unmodelled::InMemory)]), "{text}");
        assert_eq!(import.outcome.verdict.name(), "lost");
    }
    assert!(report("e10-queue-in-memory.mmd").contains("2. When does Sender Thread acknowledge"));
}

#[test]
fn a_party_with_the_name_of_a_product_proposes_it() {
    for (name, product) in [("Kafka", "kafka"), ("RabbitMQ", "rabbitmq"), ("AmazonSQS", "sqs")] {
        let text = file("signup.mmd").replace("Kafka", name);
        let confirmed = confirm_all(&text, 0);
        assert!(confirmed.contains(&format!("{name} is broker like {product}\n")));
        assert!(
            imported(&confirmed)
                .text
                .contains(&format!("broker {name} like {product}\n"))
        );
        let generic = imported(&confirmed.replace(&format!(" like {product}"), ""));
        assert!(!generic.text.contains(" like ") && Draft::of(&generic.text).is_none());
        assert_eq!(errors(&confirmed.replace(product, "kafak")).len(), 1);
    }
}

#[test]
fn a_collection_is_no_verb() {
    assert_eq!(imported(&file("was-lost.mmd")).outcome.verdict.name(), "lost");
}

#[test]
fn the_diagram_of_a_design_keeps_its_values() {
    for value in [
        "**b**",
        "a\\nb",
        "<b>x</b>",
        "a;b-x c: d",
        "#59;",
        "two  spaces",
        "C:\\root",
    ] {
        let text = file("round-trip.crash").replace("**b**", value);
        let back = imported(&mermaid::design(&text, &read(&text))).text;
        assert!(back.contains(&format!("values ('{value}')")), "{value}: {back}");
    }
}

#[test]
fn no_table_or_type_changes_without_a_note() {
    assert!(
        imported(&file("t01-text-behind-table.sql"))
            .text
            .contains("table inbox")
    );
    assert!(
        imported(&file("t02-integer-array.sql"))
            .text
            .contains("ranks integer[] not null")
    );
    assert!(report("t03-ignore-dup-key.sql").contains("on conflict do nothing"));
    assert!(report("t04-table-inside-block.sql").contains("out of the block: create table inbox"));
    let notes = |script: &str| imported(script).guesses.len();
    assert_eq!(notes(&file("t03-ignore-dup-key.sql").replace("= on", "= off")), 0);
    assert_eq!(notes("create table days (day date primary key);"), 1);
}

/// A diagram of comments and arrows, in turn.
fn drawn(lines: &[&str]) -> String {
    let pairs = lines
        .chunks(2)
        .map(|pair| format!("%% crashpoint: {}\n{}\n", pair[0], pair[1]));
    format!("sequenceDiagram\n{}", pairs.collect::<String>())
}

#[test]
fn the_status_in_literal_sql_is_the_one_that_runs() {
    let text = drawn(&[
        "write parcels",
        "API->>Postgres: INSERT INTO parcels (id, status) VALUES ($1, 'new')",
        "read parcels every 5s",
        "Relay->>Postgres: SELECT * FROM parcels WHERE status = 'new'",
        "publish Ready",
        "Relay->>Queue: Ready",
        "update parcels to sent",
        "Relay->>Postgres: UPDATE parcels SET status = 'SENT' WHERE status = 'new'",
    ]);
    assert_eq!(errors(&text), [0; 0]);
    assert_eq!(errors(&text.replacen("status = 'new'", "status = 'pending'", 1)), [5]);
    assert_eq!(errors(&text.replace("'SENT'", "'new'")), [8]);
}

#[test]
fn a_job_that_retries_a_call_repeats_the_same_call() {
    let text = drawn(&[
        "write bills as pending",
        "Billing->>Postgres: save",
        "call with key",
        "Billing->>Stripe: file",
        "update bills to filed",
        "Billing->>Postgres: done",
        "read bills every 1min",
        "Retry->>Postgres: open bills",
        "call with key",
        "Retry->>Stripe: file",
        "update bills to filed",
        "Retry->>Postgres: done",
    ]);
    let verdict = |text: &str| imported(&confirm_all(text, 0)).outcome.verdict.name();
    assert_eq!(
        [verdict(&text), verdict(&text.replace(" with key", ""))],
        ["healthy", "duplicate"]
    );
}

#[test]
fn work_that_is_drawn_after_the_ack_of_its_caller_is_never_healthy() {
    let text = drawn(&[
        "deliver Used",
        "Queue->>Meter: Used",
        "call",
        "Meter->>Buffer: append",
        "ack",
        "Meter->>Queue: done",
        "write usages with key",
        "Buffer->>Postgres: flush",
    ]);
    let import = imported(&confirm_all(&text, 0));
    assert!(
        matches!(unmodelled(&import)[..], [(_, Unmodelled::InMemory)]),
        "{}",
        import.text
    );
    assert_eq!(import.outcome.verdict.name(), "unknown");
}
