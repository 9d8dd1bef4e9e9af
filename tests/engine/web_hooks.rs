//! An outside party that `calls back` sends one message for each call that it carries out.

use crate::support::{read, run_text};
use crashpoint::language;

/// Shop calls twice, and stores each hook.
fn checkout(columns: &str, call: &str, faults: &str) -> String {
    format!(
        "\
scenario checkout
database shop
  table seen (hook text, number int)
broker web
  queue hooks
outside provider ({columns}) calls back hooks after 5s
service Shop on shop
  at 0s call provider ({call} = 7)
  at 1s call provider ({call} = 7)
  receive hooks as m
    insert into seen (hook, number) values (:m.id, :m.order_id)
    ack m
{faults}"
    )
}

/// The rows of `seen`, as text.
fn hooks(text: &str) -> Vec<String> {
    let (scenario, trace) = (read(text), run_text(text));
    let seen = scenario.program.relations().next().expect("the table");
    let rows = trace.last.facts(seen).iter();
    rows.map(|fact| Vec::from_iter(fact.row.fields().map(|(_, value)| value.to_string())).join(" "))
        .collect()
}

#[test]
fn each_call_sends_a_hook_with_a_new_id() {
    let text = checkout("order_id int", "order_id", "");
    assert_eq!(hooks(&text), ["provider-1 7", "provider-2 7"]);
}

#[test]
fn a_call_that_its_key_drops_sends_none() {
    let text = checkout("order_id int unique", "order_id", "");
    assert_eq!(hooks(&text), ["provider-1 7"]);
}

#[test]
fn the_id_of_a_call_arrives_as_call_id() {
    let text = checkout("id int unique", "id", "").replace(":m.order_id", ":m.call_id");
    assert_eq!(hooks(&text), ["provider-1 7"]);
}

#[test]
fn a_hook_comes_again_if_its_reader_crashes_before_it_answers() {
    let text = checkout(
        "order_id int unique",
        "order_id",
        "crash after Shop.insert-seen.1 restart 5s",
    );
    assert_eq!(hooks(&text), ["provider-1 7", "provider-1 7"]);
}

#[test]
fn a_wrong_queue_or_field_is_an_error_at_its_line() {
    let valid = checkout("order_id int", "order_id", "");
    for (old, new) in [
        ("calls back hooks", "calls back hoks"),
        ("calls back hooks", "calls hooks"),
        ("calls back hooks after 5s", "calls back"),
        ("after 5s", "after"),
        ("(order_id int)", "(order_id int, id int, call_id int)"),
        ("(order_id int)", "(order_id int, receipt text)"),
    ] {
        let errors = language::parse(&valid.replace(old, new)).expect_err(new);
        assert_eq!(errors[0].line, 6, "{new}: {errors:?}");
    }
}
