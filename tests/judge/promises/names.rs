//! Sentences name the item that they are about.

use super::{assessed, headline, support};
use crashpoint::base::texts::Language;
use crashpoint::base::value::Value;
use crashpoint::catalog::scenarios;
use crashpoint::judge::describe;

fn entries(columns: &str, rows: [&str; 2], order: &str) -> String {
    let [first, second] = rows;
    format!(
        "scenario order
database db
  table entries ({columns})
service App on db
  at 1s
    insert into entries {first}
    insert into entries {second}
promise db.entries in order of {order}
"
    )
}

#[test]
fn a_late_row_is_named_by_its_ordered_value_not_by_a_serial_key() {
    let rows = ["(id, account) values (20, 7)", "(id, account) values (10, 7)"];
    let columns = "seq serial primary key, id int, account int";
    let text = entries(columns, rows, "id");
    assert_eq!(
        headline(&text, Language::En),
        "Out of order. Entry 10 arrived in the table “entries” after a later one. The sequence of first arrivals is 20 10."
    );
    assert!(assessed(&text).1.findings[0].is_about(&Value::Int(10)));
    let said = headline(&entries(columns, rows, "id per account"), Language::En);
    assert!(said.contains("Account 7: 10 arrived"), "{said}");
}

#[test]
fn a_late_row_with_a_key_of_its_own_has_its_ordered_value_beside_it() {
    let rows = ["(name, version) values ('b', 2)", "(name, version) values ('a', 1)"];
    let said = headline(
        &entries("name text primary key, version int", rows, "version"),
        Language::En,
    );
    assert!(said.contains("Entry a (version 1) arrived"), "{said}");
}

#[test]
fn a_step_for_another_message_is_not_called_a_retry() {
    for (id, second) in [
        ("O7", "Relay: publish-events (2nd time), message evt-1006"),
        ("P8", "Claims: publish-payments (2nd time), message cancel-4711-01"),
        ("P10", "Payment: ack (2nd time), message pay-2"),
    ] {
        let trace = support::run_text(scenarios::find(id).expect("a preset").text);
        let said = |language| {
            trace
                .events
                .iter()
                .map(|event| describe::event_in(&trace, event, &[], language))
                .collect::<Vec<_>>()
        };
        assert!(
            said(Language::En).iter().any(|said| said == second),
            "{:?}",
            said(Language::En)
        );
        let all = Language::ALL.map(said).concat();
        assert!(
            !all.iter().any(|said| said.contains(" try") || said.contains("Versuch")),
            "{all:?}"
        );
    }
}
