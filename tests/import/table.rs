//! The table of a diagram: guesses, corrections, and the comments that save them.

use super::{examples, imported, meaning_at};
use crashpoint::base::texts::Language;
use crashpoint::export::mermaid;
use crashpoint::import::{Import, RowId, RowState, annotate, confirm_all, set, set_answer, table};
use crashpoint::language;
use crashpoint::model::draft::Draft;

const FLOW: &str = "sequenceDiagram
  User->>Shop: buy
  Shop->>Postgres: save order
  Shop->>Kafka: publish OrderPlaced
  Kafka->>Worker: OrderPlaced
  Worker->>Stripe: charge card
";

/// Changes the arrow with this text.
fn corrected(text: &str, label: &str, meaning: &str) -> String {
    let row = table(text, 0)
        .rows
        .into_iter()
        .find(|row| row.label == label || row.label.is_empty() && row.subject == label);
    set(text, 0, row.expect("a row").id, meaning).unwrap_or_else(|error| panic!("{}", error.text(Language::En)))
}

fn program(import: &Import) -> Vec<&str> {
    import
        .text
        .lines()
        .filter(|line| !line.starts_with("-- draft"))
        .collect()
}

fn error_lines(text: &str) -> Vec<&str> {
    let errors = table(text, 0).errors;
    errors
        .iter()
        .filter_map(|error| Some(text.lines().nth(error.line as usize - 1)?.trim()))
        .collect()
}

#[test]
#[ignore = "slow: make test-all"]
fn comments_keep_every_row_and_leave_all_other_lines() {
    for (name, text) in examples() {
        let rows = |text: &str| {
            table(text, 0)
                .rows
                .into_iter()
                .map(|row| (row.id, row.meaning))
                .collect::<Vec<_>>()
        };
        let (annotated, confirmed) = (annotate(&text, 0), confirm_all(&text, 0));
        let plain = |text: &str| {
            text.lines()
                .filter(|line| !line.contains("crashpoint:"))
                .collect::<Vec<_>>()
                .join("\n")
        };
        assert_eq!(plain(&confirmed), plain(&text), "{name}");
        assert_eq!(
            (rows(&annotated), rows(&confirmed)),
            (rows(&text), rows(&text)),
            "{name}"
        );
        assert_eq!(annotate(&annotated, 0), annotated, "{name}");
        assert_eq!(
            (table(&annotated, 0).guesses(), table(&confirmed, 0).guesses()),
            (table(&text, 0).guesses(), 0),
            "{name}"
        );
        assert_eq!(annotated.replace(" (guess)", ""), confirmed, "{name}");
        assert_eq!(table(&annotated, 0).errors, [], "{name}");
    }
}

#[test]
fn confirming_row_by_row_in_any_order_ends_the_draft() {
    for is_backwards in [false, true] {
        let mut text = FLOW.to_owned();
        for _ in 0..table(FLOW, 0).guesses() {
            assert!(
                Draft::of(&imported(&text).text).is_some() && table(&text, 0).errors.is_empty(),
                "{text}"
            );
            let mut guesses = table(&text, 0)
                .rows
                .into_iter()
                .filter(|row| row.state == RowState::Guess);
            let row = if is_backwards {
                guesses.next_back()
            } else {
                guesses.next()
            }
            .expect("a guess");
            text = set(&text, 0, row.id, &row.meaning).expect("a meaning");
        }
        assert_eq!(Draft::of(&imported(&text).text), None);
        assert_eq!(program(&imported(&text)), program(&imported(FLOW)));
    }
}

#[test]
fn every_choice_can_be_set() {
    let confirmed = confirm_all(FLOW, 0);
    for row in table(&confirmed, 0).rows {
        for choice in &row.choices {
            let changed = table(
                &set(&confirmed, 0, row.id, choice).unwrap_or_else(|error| panic!("{choice}: {error:?}")),
                0,
            );
            assert_eq!(
                (&changed.row(row.id).expect("the row").meaning, &changed.errors[..]),
                (choice, &[][..])
            );
        }
    }
}

#[test]
fn the_prose_of_a_confirmed_diagram_changes_no_result() {
    let confirmed = confirm_all(FLOW, 0);
    let reworded = confirmed
        .replace("charge card", "GET balance, Idempotency-Key: 7")
        .replace("save order", "upsert outbox row")
        + "  Note over Worker: idempotent, retries, external call, race condition\n";
    let (before, after) = (imported(&confirmed), imported(&reworded));
    assert_eq!(Draft::of(&after.text), None);
    assert_eq!(after.outcome.text(Language::En), before.outcome.text(Language::En));
}

#[test]
fn borders_wiring_timers_keys_and_promises_can_be_corrected() {
    let text = corrected(FLOW, "save order", "begin, write orders, write mails, commit");
    let text = corrected(
        &text,
        "publish OrderPlaced",
        "read mails every 3s at Postgres, publish Placed, update mails at Postgres",
    );
    let import = imported(&text);
    assert!(
        import.text.contains("every 3s") && import.text.contains("receive Placed"),
        "{}",
        import.text
    );
    assert_eq!(import.outcome.words(Language::En), "Duplicate");
    assert_eq!(
        imported(&corrected(&text, "charge card", "call with key"))
            .outcome
            .verdict
            .name(),
        "healthy"
    );
    let promise = import.table.rows.last().expect("a promise").id;
    let lenient = set(&text, 0, promise, "promise Stripe at least once for each orders").expect("a promise");
    assert_eq!(imported(&lenient).outcome.verdict.name(), "healthy");
}

#[test]
fn a_key_protects_only_its_own_call() {
    let text = "sequenceDiagram\nKafka->>Worker: Due\nWorker->>Stripe: charge fee\nWorker->>Stripe: charge tax\n";
    let one = corrected(text, "charge fee", "call with key");
    assert_eq!(imported(&one).outcome.verdict.name(), "duplicate");
    assert_eq!(
        imported(&corrected(&one, "charge tax", "call with key"))
            .outcome
            .verdict
            .name(),
        "healthy"
    );
}

#[test]
fn a_corrected_party_gets_new_proposals_for_its_arrows() {
    let text = corrected(&confirm_all(FLOW, 0), "Postgres", "outside");
    let row = table(&text, 0)
        .rows
        .into_iter()
        .find(|row| row.label == "save order")
        .expect("the arrow");
    assert_eq!((&*row.meaning, row.state), ("call", RowState::Guess));
}

#[test]
fn an_answer_is_saved_and_chosen() {
    let import = imported(FLOW);
    for question in &import.questions {
        let (answer, outcome) = &question.answers[1];
        let saved = imported(&set_answer(FLOW, 0, question.id, *answer));
        assert_eq!(Some(&saved.outcome), outcome.as_ref());
        assert_eq!(
            saved.table.row(RowId::Question(question.id)).map(|row| row.state),
            Some(RowState::Confirmed)
        );
    }
}

#[test]
fn a_new_arrow_and_a_slip_are_errors_at_their_lines() {
    let confirmed = confirm_all(FLOW, 0);
    let longer = format!("{confirmed}  Worker->>Postgres: INSERT INTO receipts\n");
    assert_eq!(error_lines(&longer), ["Worker->>Postgres: INSERT INTO receipts"]);
    assert!(Draft::of(&imported(&longer).text).is_some() && error_lines(&annotate(&longer, 0)).is_empty());
    for slip in [
        "wirte orders",
        "write",
        "write orders with kye",
        "publish orders",
        "write orders at Nobody",
        "ack",
        "write orders,",
    ] {
        let text = confirmed.replace("crashpoint: write orders", &format!("crashpoint: {slip}"));
        assert_eq!(error_lines(&text), [format!("%% crashpoint: {slip}")]);
        assert!(
            annotate(&text, 0).contains(slip) && set(FLOW, 0, RowId::Arrow(1), slip).is_err(),
            "{slip}"
        );
    }
    for slip in [
        "Shop is servce",
        "Nobody is service",
        "promise Stripe twice",
        "promise Bank at most once",
        "never marked",
        "ack",
    ] {
        assert_eq!(
            error_lines(&format!("{confirmed}%% crashpoint: {slip}\n")),
            [format!("%% crashpoint: {slip}")]
        );
    }
}

#[test]
fn comments_follow_the_notation_the_margin_and_the_line_ends() {
    let text = "Text\r\n\r\n> ```plantuml\r\n> @startuml\r\n> Shop -> Postgres : save order\r\n> note over Shop\r\n> saves it\r\n> end note\r\n> @enduml\r\n> ```\r\n";
    let confirmed = confirm_all(text, 0);
    assert!(
        confirmed.contains(
            "> ' crashpoint: not repeated\r\n> Shop -> Postgres : save order\r\n> ' crashpoint: ignore\r\n> note over"
        ),
        "{confirmed}"
    );
    assert!(
        confirmed.ends_with("at most once\r\n> @enduml\r\n> ```\r\n"),
        "{confirmed}"
    );
    let shared_line = confirm_all("sequenceDiagram\nShop->>DB: save order; Shop->>Kafka: publish Sold", 0);
    assert_eq!(
        (table(&shared_line, 0).guesses(), error_lines(&shared_line)),
        (0, vec![])
    );
}

#[test]
fn the_exact_form_of_a_draft_is_a_draft() {
    let import = imported(FLOW);
    let diagram = mermaid::design(&import.text, &language::parse(&import.text).expect("a scenario"));
    assert_eq!(Draft::of(&imported(&diagram).text), Draft::of(&import.text));
}

#[test]
fn the_documented_diagram_is_confirmed_and_holds() {
    let import = imported(include_str!("../../docs/diagrams.md"));
    assert_eq!(
        (Draft::of(&import.text), import.outcome.verdict.name()),
        (None, "healthy")
    );
    assert_eq!(meaning_at(&imported(FLOW), 3), "write orders");
}

#[test]
fn a_label_names_a_table_only_if_it_has_one_name_and_the_arrow_has_none() {
    for (label, arrow, meaning) in [
        ("MariaDB (Tickets + Outbox)", "INSERT INTO tickets", "write tickets"),
        ("MariaDB (Tickets/Outbox)", "save ticket", "write tickets"),
        ("Outbox DB", "INSERT INTO tickets", "write tickets"),
        ("Outbox DB", "save ticket", "write outbox"),
    ] {
        let text = format!("sequenceDiagram\nparticipant DB as {label}\nUser->>Shop: buy\nShop->>DB: {arrow}\n");
        assert_eq!(meaning_at(&imported(&text), 4), meaning, "{label}: {arrow}");
    }
}

#[test]
fn a_wrong_comment_below_a_right_one_is_the_only_error() {
    for (slip, cure) in [
        ("seperate transactions", "“separate transactions”"),
        ("all at once", "one comment"),
    ] {
        let comment = format!("%% crashpoint: {slip}");
        let text = FLOW.replace(
            "Shop->>Postgres",
            &format!("%% crashpoint: write orders\n{comment}\nShop->>Postgres"),
        );
        assert_eq!(error_lines(&text), [comment]);
        assert!(table(&text, 0).errors[0].text(Language::En).contains(cure), "{slip}");
    }
}
