//! Code as real outboxes have it: `continue`, JSON, generated values, and the parts of a migration that get a correction.

use crate::change::offers::offers;
use crate::support;
use crate::texts::{command, fixture, headline, swept};
use crashpoint::language::parse;
use crashpoint::model::program::Relation;

fn example(name: &str) -> String {
    fixture(&format!("../own-text/{name}"))
}

/// The values that a block passes to `call log (line = …)`.
fn logged(block: &str) -> Vec<String> {
    let text = format!(
        "scenario s\ndatabase d\n  table t (id int, name text, tags text[])\n  insert into t values (1, 'a', '{{b}}'), (2, 'b', '{{c}}'), (3, 'c', null)\n\
         outside log (line text)\nservice A on d\n  at 0s\n    {}\n",
        block.replace('\n', "\n    ")
    );
    let trace = support::run_text(&text);
    trace
        .last
        .facts(Relation::Outside(0))
        .iter()
        .map(|call| call.row.values()[0].to_string())
        .collect()
}

/// Applies the correction of the only error.
fn corrected(text: &str) -> String {
    let errors = parse(text).expect_err("an error");
    let [error] = &errors[..] else { panic!("{errors:#?}") };
    let text = error.fix.as_ref().expect("a correction").apply(text);
    support::read(&text);
    text
}

#[test]
fn continue_skips_the_rest_of_the_innermost_round() {
    assert_eq!(
        logged("for row in (select * from t order by id)\n  if row.id = 2 continue\n  call log (line = row.name)"),
        ["a", "c"]
    );
    assert_eq!(
        logged(
            "repeat 2 times\n  repeat 3 times\n    continue\n    call log (line = 'inner')\n  call log (line = 'outer')"
        ),
        ["outer"; 2]
    );
}

#[test]
fn the_new_words_stay_valid_names() {
    assert_eq!(logged("continue = true\nif continue call log (line = 'yes')"), ["yes"]);
    let handlers = "scenario s\noutside log (n int)\nservice A\n  at 0s continue()\n  handle continue()\n    n = random()\n    call log (n = n)\n  handle random() return 4\npromise no log where n = 4\n";
    assert_eq!(support::kinds(handlers).len(), 1);
}

#[test]
fn any_takes_the_field_of_all_rows_unless_it_is_an_array() {
    for (rows, condition, names) in [
        ("id < 3", "id = any(:rows.id)", "ab"),
        ("id < 3", "id = any(:rows.id::int[])", "ab"),
        ("id < 3", "name <> all(:rows.name)", "c"),
        ("id > 3", "name <> all(:rows.name)", "abc"),
        ("id < 3", "name = any(:rows.tags)", "b"),
        ("id < 3", "name = any(:rows.labels)", "b"),
        ("id > 3", "name <> all(:rows.tags)", ""),
    ] {
        let block = format!(
            "rows = select id, name, tags, tags as labels from t where {rows} order by id\nfor row in (select name from t where {condition} order by id)\n  call log (line = row.name)"
        );
        assert_eq!(logged(&block).concat(), names, "{rows}: {condition}");
    }
    assert!(swept(&example("ids-of-a-batch")).verdict().is_healthy());
}

#[test]
fn generated_values_differ_from_each_other_and_not_from_run_to_run() {
    let round = ["gen_random_uuid()", "uuidv7()", "random()::text"]
        .map(|call| format!("\n  call log (line = {call})\n  call log (line = (select {call}))"));
    let block = format!("repeat 2 times{}", round.concat());
    let values = logged(&block);
    assert_eq!(std::collections::BTreeSet::from_iter(&values).len(), 12, "{values:?}");
    assert_eq!(values, logged(&block));
    assert_eq!(String::from_iter(values[..4].iter().map(|uuid| &uuid[14..15])), "4477");
    assert!(values[..4].iter().all(|uuid| uuid.len() == 36) && values[3] < values[9]);
}

#[test]
fn jsonb_is_rewritten_and_a_placeholder_is_not() {
    let written = ["{ \"b\":1,\"a\":2 }", "no json"];
    assert_eq!(
        logged(
            &written
                .map(|json| format!("call log (line = (select '{json}'::jsonb))"))
                .join("\n")
        ),
        ["{\"a\": 2, \"b\": 1}", "no json"]
    );
}

#[test]
fn an_outbox_with_a_payload_is_swept_repaired_and_drawn_by_its_order() {
    let text = example("json-payload");
    assert_eq!(swept(&text).verdict().name(), "duplicate");

    let repair = offers(&text).remove(0);
    assert_eq!(repair.edits, ["inbox"]);
    assert!(swept(&repair.text).verdict().is_healthy() && swept(&repair.text).doubts().is_empty());

    let (_, picture) = command(
        &["share", "--as", "svg"],
        &format!("{text}crash after Relay.publish-events.1 restart 5s\n"),
    );
    assert!(
        picture.contains("1001") && !picture.contains("OrderPlaced") && !picture.contains("…0001"),
        "{picture}"
    );
}

#[test]
fn a_computed_column_and_partitions_get_one_correction() {
    assert_eq!(
        swept(&corrected(&example("everyday-words"))).verdict().name(),
        "duplicate"
    );
    corrected(
        "scenario s\ndatabase d\n  create table outbox (\n    id int,\n    sent boolean\n  ) partition by list (sent);\n  create table outbox_new partition of outbox\n    for values in (false);\npromise no d.outbox\n",
    );
}

#[test]
fn a_cause_is_named_by_the_field_of_its_payload_that_the_promise_matches() {
    let told = headline(&example("payload-as-cause"));
    assert!(told.contains(" 1001 ") && !told.contains('{'), "{told}");
}

#[test]
fn a_built_object_is_merged_with_json_and_joined_with_other_text() {
    let lines =
        ["'{\"a\":1,\"v\":0}'", "'v='"].map(|left| format!("call log (line = {left} || jsonb_build_object('v', 2))"));
    assert_eq!(logged(&lines.join("\n")), [r#"{"a": 1, "v": 2}"#, r#"v={"v": 2}"#]);
}
