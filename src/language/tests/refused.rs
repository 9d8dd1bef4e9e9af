//! Invalid texts, with the position and message of their diagnostic. Positions in a block are relative to the block.

use super::{in_service, problems, shown};
use crate::base::texts::Language;
use crate::language::{Problem, parse};

/// The only problem of a block.
fn only(block: &str) -> String {
    let mut problems = problems(block);
    assert_eq!(problems.len(), 1, "{problems:#?}");
    problems.remove(0)
}

/// The problems of a whole text.
fn all(text: &str) -> String {
    shown(&parse(text).expect_err("an error"))
}

macro_rules! refused {
    ($($name:ident: $block:expr => $message:expr;)*) => {$(
        #[test]
        fn $name() {
            assert_eq!(only($block), $message);
        }
    )*};
}

refused! {
    a_misspelt_statement: "selct id from orders" => "1:1 Found `selct`. Did you mean `select`?";
    a_missing_word: "update orders st total = 1" => "1:15 Write `set` instead of `st`.";
    a_missing_argument_at_the_end_of_a_line: "publish events" => "1:15 A request names its fields, as in `publish events (id = 1)`.";
    extra_text_after_a_statement: "commit twice" => "1:8 Expected `on`, `within` or the end of the line, found `twice`.";
    extra_text_after_an_optional_clause: "publish events (id = 1) twice" => "1:25 Expected `after`, `async`, `within` or the end of the line, found `twice`.";
    a_timeout_of_a_sleep: "sleep 5s within 3s" => "1:10 This step waits for no answer. For an `async` publish, write `within` behind `confirm`.";
    a_timeout_of_an_asynchronous_publish: "sent = publish events (id = 1) async within 5s" => "1:38 This step waits for no answer. For an `async` publish, write `within` behind `confirm`.";
    a_timeout_without_a_time: "commit within reason" => "1:15 Expected `forever` or a time such as `30s`, found `reason`.";
    assigning_a_synchronous_publish: "x = publish events (id = 1)" => "1:5 This request returns no value.";
    confirming_a_number: "confirm count" => "1:9 Expected a value of type publish handle, found int.";
    confirming_a_list_of_handles: "sent = publish events (id = 1) async\nappend sent to batch\nconfirm batch" => "3:9 Expected a value of type publish handle, found list.";
    confirming_nothing: "confirm" => "1:8 Expected a name, found the end of the line.";
    storing_a_handle: "sent = publish events (id = 1) async\ninsert into orders (id, note, total) values (1, :sent, 2)" => "2:49 Column `note` is of type text, but the value is of type publish handle.";
    a_delayed_publish_to_a_partitioned_queue: "publish log (id = 1) after 5s" => "1:9 `after` does not work with queue `log`. It has partitions, which keep their messages and are read in order.";
    redrive_from_a_partitioned_queue: "redrive log to events" => "1:1 `redrive` does not work with queue `log`. It has partitions, which keep their messages and are read in order.";
    an_isolation_level_on_a_broker: "begin on rabbit isolation level serializable" => "1:1 Only databases have `isolation level`, and `rabbit` is a broker.";
    a_savepoint_on_a_broker: "savepoint a on rabbit" => "1:1 Only databases have `savepoint`, and `rabbit` is a broker.";
    a_number_for_a_prepared_transaction_on_a_broker: "prepare transaction 5 on rabbit" => "1:21 Expected `:` or a text in quotes ('…'), found `5`.";
    an_unterminated_text: "x = 'abc" => "1:5 The text that starts with ' does not end on this line.";
    an_unknown_unit_of_time: "sleep 5parsecs" => "1:7 `parsecs` is not a unit of time. The units are `ms`, `s`, `min`, `h` and `d`.";
    a_number_out_of_range: "x = 99999999999999999999" => "1:5 This number is too large.";
    an_invalid_character: "x = 1 ? 2" => "1:7 There is no conditional expression. Write `if` and `else`.";
    an_unknown_table: "select id from ordres" => "1:16 There is no table `ordres`. Did you mean `orders`?";
    an_unknown_column: "select idd from orders" => "1:8 There is no column `idd`. Did you mean `id`?";
    an_unknown_column_to_set: "update orders set xyz = 1" => "1:19 There is no column `xyz`, only `id`, `note`, `total`, `sent` and `at`.";
    an_unknown_queue: "publish evnts (id = 1)" => "1:9 There is no queue or topic `evnts`. Did you mean `events`?";
    an_unknown_variable: "x = cuont" => "1:5 There is no variable `cuont`. Did you mean `count`?";
    an_unknown_column_of_a_result: "rows = select id, note as text from orders\nx = rows.idd" => "2:10 There is no field `idd`. Did you mean `id`?";
    an_unknown_field_in_a_loop: "for r in batch sleep 1s\nrows = select id from orders\nfor row in rows\n  x = row.total" => "4:11 There is no field `total`, only `id`.";
    an_unknown_handler: "plce(1, 2)" => "1:1 There is no handler `plce`. Did you mean `place`?";
    an_unknown_handler_of_another_service: "call Shop.place(1)" => "1:11 There is no handler `place`, only `greet`.";
    an_unknown_service: "call Shp.greet(1)" => "1:6 There is no service `Shp`. Did you mean `Shop`?";
    an_unknown_outside_party: "call bnk (amount = 1)" => "1:6 There is no outside party `bnk`. Did you mean `bank`?";
    an_unknown_field_of_an_outside_party: "call bank (amnt = 1)" => "1:12 There is no field `amnt`. Did you mean `amount`?";
    an_unknown_function: "x = lenght(batch) + 1" => "1:5 There is no function `lenght`. Did you mean `length`?";
    a_misspelled_function_of_sql: "select substrr('a', 1)" => "1:8 There is no function `substrr`. Did you mean `substr`?";
    an_unknown_error_class: "commit\non duplicat done" => "2:4 Found `duplicat`. Did you mean `duplicate`?";
    a_table_of_another_database: "select id from parcels" => "1:16 Table `parcels` is in database `store`, which service `S` does not use. Add it after `on`.";
    too_few_values: "insert into orders (id, total) values (1)" => "1:39 There is 1 value for 2 columns.";
    the_same_column_twice: "insert into orders (id, id) values (1, 2)" => "1:25 The column `id` appears twice.";
    the_same_field_twice: "publish events (id = 1, id = 2)" => "1:25 The field `id` appears twice.";
    int_compared_with_text: "select id from orders where total = note" => "1:29 `=` does not work for int and text.";
    a_variable_of_another_type: "x = 'a'\nselect id from orders where id = :x" => "2:29 `=` does not work for int and text.";
    a_literal_that_is_no_number: "select id from orders where id = 'abc'" => "1:34 'abc' is no int.";
    adding_texts: "x = 'a' + 'b'" => "1:9 Texts are joined with `||`, as in `'order ' || id`.";
    concatenating_numbers: "x = 1 || 2" => "1:5 `||` does not work for int and int.";
    the_wrong_type_for_a_column: "x = 'a'\nupdate orders set total = :x" => "2:27 Column `total` is of type int, but the value is of type text.";
    an_impossible_cast: "x = batch::int" => "1:5 A value of type list cannot be cast to int.";
    a_number_as_condition: "if count fail" => "1:4 A condition is true or false, and this is a number. Compare it, as in `n > 0`.";
    a_text_as_filter: "select id from orders where note" => "1:29 Expected a value of type boolean, found text.";
    a_field_of_a_number: "x = count.id" => "1:5 `count` is of type int and has no fields.";
    a_loop_over_a_number: "for x in count done" => "1:10 Expected a value of type list, found int.";
    sleeping_a_number: "sleep 5" => "1:7 A time needs a unit, such as `5s`. The units are `ms`, `s`, `min`, `h` and `d`.";
    acking_a_number: "ack count" => "1:5 Expected a value of type message, found int.";
    appending_to_a_number: "append 1 to count" => "1:13 Expected a value of type list, found int.";
    on_conflict_without_a_unique_constraint: "insert into orders (id, total) values (1, 2) on conflict (total) do nothing" => "1:46 The table has no unique constraint on exactly these columns.";
    an_aggregate_in_a_filter: "select id from orders where count(*) > 1" => "1:29 `count`, `sum`, `min` and `max` can only be items of a select, or stand behind `having`. The length of a list is `length(list)`.";
    a_column_next_to_an_aggregate: "select id, count(*) from orders" => "1:8 Column `id` has several values, but an aggregate or a group has one result. Name it in `group by`, or leave it out.";
    for_update_with_an_aggregate: "select count(*) from orders for update" => "1:1 `for update` cannot lock the rows of an aggregate.";
    a_subquery_with_two_columns: "select id from orders where id in (select id, total from orders)" => "1:29 This select must return one column, but it returns 2.";
    fresh_in_sql: "insert into orders (id, note, total) values (1, fresh('a'), 2)" => "1:49 `fresh` does not exist in SQL. Set a variable first, as in `new_id = fresh('pay')`, then write `:new_id`.";
    a_colon_outside_sql: "x = :count" => "1:5 Outside SQL a variable has no colon. Write `count`.";
    a_variable_without_colon: "select id from orders where id = count" => "1:34 In SQL a variable has a colon. Write `:count`.";
    self_without_colon: "update orders set note = self" => "1:26 In SQL a variable has a colon. Write `:self`.";
    a_label_on_an_assignment: "mark: x = 1" => "1:1 Only a step can have a name: a request to a database, a broker or another party.";
    assigning_a_commit: "x = commit" => "1:5 This request returns no value.";
    break_without_a_loop: "break" => "1:1 `break` ends a `for` or `repeat`, but this line is in neither. `done` ends the whole pass.";
    return_without_a_handler: "return 1" => "1:1 `return` ends a `handle` block, but this line is in none. `done` ends the whole pass.";
    too_few_arguments: "place(1)" => "1:1 `place` takes 2 arguments, found 1.";
    too_many_arguments_of_a_function: "x = length(batch, 1)" => "1:5 `length` takes 1 argument, found 2.";
    a_handler_in_an_expression: "x = 1 + place(1, 2)" => "1:9 The call of `place` needs a statement of its own. Write `result = place(…)` first, then use `result`.";
    an_error_handler_without_a_statement: "if count > 1\n  done\non timeout done" => "3:1 This `on` belongs to no statement. Write it below the statement whose errors it catches, in the same column.";
    an_else_without_if: "sleep 1s\nelse done" => "2:1 This `else` belongs to no `if`. Write it below the block of its `if`, in the same column as the `if`.";
    a_reserved_word: "for from in batch done" => "1:5 `from` is a keyword here and cannot be a name.";
    a_reserved_field_of_a_message: "publish events (receipt = 1)" => "1:17 `receipt` is a keyword here and cannot be a name.";
    a_loop_variable_that_shadows_memory: "for count in batch done" => "1:5 The variable `count` appears twice.";
    an_invalid_interval: "x = interval 'soon'" => "1:14 'soon' is not an interval. Write whole units, such as '30s' or '1 day 2 hours'.";
    an_interval_of_zero: "repeat every 0s done" => "1:14 This time must be longer than zero.";
    zero_repetitions: "m = null\nkeep m every 1s times 0" => "2:23 Expected a number from 1 to 1000000.";
    an_empty_block: "if count > 1" => "1:13 The block of `if count > 1` is missing. Indent the lines that belong to it.";
    uneven_indentation: "if count > 1\n    done\n  done" => "3:3 The indentation of this line matches no line above it.";
    a_numbered_parameter: "select id from orders where id = $1" => "1:34 `$1` has no value here. Write a variable with a colon, such as `:id`.";
    a_parameter_without_a_name: "insert into orders (id, total) values (1, ?)" => "1:43 `?` has no value here. Write a variable with a colon, such as `:id`.";
    a_parameter_of_another_client: "select id from orders where id = @count" => "1:34 In SQL a variable has a colon. Write `:count`.";
    group_by: "select note, count(*) from orders group by total" => "1:44 Column `note` has several values, but an aggregate or a group has one result. Name it in `group by`, or leave it out.";
    an_unknown_function_of_sql: "select to_char(at, 'HH') from orders" => "1:8 Crashpoint's SQL has no `to_char()`. Write `(…)::text`.";
    a_column_of_two_tables: "select id from orders a, orders b" => "1:8 `id` can mean more than one column. Write `a.id` or `b.id`.";
    a_database_that_the_service_is_not_on: "begin on store" => "1:10 Service `S` does not use database `store`. Add it after `on`.";
}

#[test]
fn tabs_are_an_error() {
    let found = all("scenario s\n\tuntil 5s\n");
    assert_eq!(found, "line 2, column 1: Indent with spaces, not with tabs.");
}

#[test]
fn every_line_has_its_own_diagnostic() {
    let found = problems("sleep 5\ncommit now\nx = y\npublish nowhere (id = 1)\nz = 1 +\nx = z");
    let lines: Vec<&str> = found
        .iter()
        .map(|message| message.split(' ').next().unwrap_or(""))
        .collect();
    assert_eq!(lines, ["1:7", "2:8", "3:5", "4:9", "5:8"], "{found:#?}");
}

#[test]
fn the_first_line_must_be_scenario() {
    assert_eq!(
        all(""),
        "line 1, column 1: Expected `scenario`, found the end of the line."
    );
    assert_eq!(
        all("database d\n"),
        "line 1, column 1: `scenario example` is missing before `database`."
    );
}

#[test]
fn invalid_partitions_and_consumer_groups() {
    let text = |rules: &str, receive: &str| {
        format!("scenario s\nbroker b\n  queue log {rules}\nservice S\n  receive log {receive} as m done")
    };
    assert!(parse(&text("partitions 3 lease 5s", "group g")).is_ok());
    let cases = [
        (
            text("partitions 0", ""),
            "line 3, column 24: Expected a number from 1 to 64.",
        ),
        (
            text("partitions 65", ""),
            "line 3, column 24: Expected a number from 1 to 64.",
        ),
        (
            text("partitions 3 partitions 3", ""),
            "line 3, column 26: The clause `partitions` appears twice.",
        ),
        (
            text("partitions 3 stale steals", ""),
            "line 3, column 9: `stale steals` does not work with queue `log`. It has partitions, which keep their messages and are read in order.",
        ),
        (
            text("", "group g"),
            "line 5, column 21: Only a queue with partitions has consumer groups. Write `queue log partitions 3`, or leave out the group.",
        ),
        (
            text("partitions 3", "group"),
            "line 5, column 21: `as` is a keyword here and cannot be a name.",
        ),
    ];
    for (text, wanted) in cases {
        assert_eq!(all(&text), wanted, "{text}");
    }
}

#[test]
fn a_queue_with_at_most_once_delivery_has_no_rules_about_stored_messages() {
    let text = |rules: &str, publish: &str| {
        format!("scenario s\nbroker b\n  queue q at most once {rules}\n  queue d\nservice S\n  at 0s {publish}\n")
    };
    assert!(parse(&text("", "publish q (id = 1)")).is_ok());
    for rules in [
        "lease 5s",
        "attempts 2",
        "dead d",
        "keep",
        "grouped",
        "dedupe 5min",
        "capacity 7",
        "expires 1h",
    ] {
        let words = rules.split(' ').next().expect("a word");
        assert_eq!(
            all(&text(rules, "done")),
            format!(
                "line 3, column 9: `{words}` does not work with queue `q`. It delivers at most once and stores no messages."
            )
        );
    }
    for (publish, words) in [("publish q (id = 1) after 5s", "after"), ("redrive q to d", "redrive")] {
        let found = all(&text("", publish));
        assert!(
            found.contains(&format!(
                "`{words}` does not work with queue `q`. It delivers at most once"
            )),
            "{found}"
        );
    }
}

#[test]
fn invalid_declarations() {
    let cases = [
        (
            "scenario s\nscenario t",
            "line 2, column 1: The clause `scenario` appears twice.",
        ),
        (
            "scenario s\n  until 5s\n  until 6s",
            "line 3, column 3: The clause `until` appears twice.",
        ),
        (
            "scenario s\ndatabase d\nbroker d",
            "line 3, column 8: The name `d` appears twice.",
        ),
        (
            "scenario s\ndatabase d\n  table t (a int, a int)",
            "line 3, column 19: The column `a` appears twice.",
        ),
        (
            "scenario s\ndatabase d\n  table t (a int)\n  table t (b int)",
            "line 4, column 9: The table `t` appears twice.",
        ),
        (
            "scenario s\ndatabase d\n  table t (a int, unique (xyz))",
            "line 3, column 27: There is no column `xyz`, only `a`.",
        ),
        (
            "scenario s\ndatabase d\n  table t (a int primary key, b int, primary key (b))",
            "line 3, column 51: The clause `primary key` appears twice.",
        ),
        (
            "scenario s\ndatabase d\n  table t (a int default 'x')",
            "line 3, column 26: 'x' is no int.",
        ),
        (
            "scenario s\ndatabase d\n  table t (a int)\n  insert into t (a) values (b)",
            "line 4, column 29: There is no column `b`.",
        ),
        (
            "scenario s\ndatabase d\n  table t (a int)\n  insert into t (a) values (1) returning a",
            "line 4, column 32: The rows that exist from the start cannot return values. Leave out `returning`.",
        ),
        (
            "scenario s\nbroker b\n  queue q dead p",
            "line 3, column 16: There is no queue `p`, only `q`.",
        ),
        (
            "scenario s\nbroker b\n  queue q attempts 0",
            "line 3, column 20: Expected a number from 1 to 1000000.",
        ),
        (
            "scenario s\nbroker b\n  queue q colour 5",
            "line 3, column 11: Expected a rule such as `lease 30s` or `attempts 5` or the end of the line, found `colour`.",
        ),
        (
            "scenario s\nbroker b\n  queue q dedupe while",
            "line 3, column 23: `queued` is missing at the end of the line.",
        ),
        (
            "scenario s\nbroker b\n  queue q capacity 0",
            "line 3, column 20: Expected a number from 1 to 1000000.",
        ),
        (
            "scenario s\nbroker b\n  queue q expires 0s",
            "line 3, column 19: This time must be longer than zero.",
        ),
        (
            "scenario s\nbroker b\n  topic t unroutable lost",
            "line 3, column 22: Expected `confirmed` or `refused`, found `lost`.",
        ),
        (
            "scenario s\nbroker b\n  queue q\nservice A\n  receive q prefetch 20000 as m done",
            "line 5, column 22: Expected a number from 1 to 10000.",
        ),
        (
            "scenario s\nbroker b as sqs\n  queue q",
            "line 2, column 10: Write `like` instead of `as`.",
        ),
        (
            "scenario s\nbroker b like\n  queue q",
            "line 2, column 14: Expected a name, found the end of the line.",
        ),
        (
            "scenario s\nservice A x20000\n  start done",
            "line 2, column 11: Expected a number from 1 to 1000.",
        ),
        (
            "scenario s\nservice A x600\n  start done\nservice B x600\n  start done",
            "line 4, column 9: All services together have more than 1000 instances.",
        ),
        (
            "scenario s\nservice A on d\n  start done",
            "line 2, column 14: There is no database `d`.",
        ),
        (
            "scenario s\nservice A\n  start begin",
            "line 3, column 9: Service `A` uses no database. Write `service A on DATABASE`.",
        ),
        (
            "scenario s\nservice A\n  handle h() h()\n",
            "line 3, column 14: `h` calls itself, which is not possible within a service.",
        ),
        (
            "scenario s\nservice A\n  every 0s done",
            "line 3, column 9: This time must be longer than zero.",
        ),
        (
            "scenario s\nservice A\n  receive q as m done",
            "line 3, column 11: There is no queue `q`.",
        ),
        (
            "scenario s\ncrash after A.x.0",
            "line 2, column 17: Expected a number from 1 to 4294967295.",
        ),
        (
            "scenario s\nexpect healthy\nexpect lost",
            "line 3, column 1: The clause `expect` appears twice.",
        ),
    ];
    for (text, message) in cases {
        assert_eq!(all(text), message, "{text}");
    }
}

#[test]
fn ambiguous_names() {
    let two = "scenario s\ndatabase a\n  table t (n int)\ndatabase b\n  table t (n int)\nbroker c\n  queue q\nbroker d\n  queue q\nservice S on a, b\n  start\n";
    let cases = [
        (
            "    select n from t",
            "line 12, column 19: `t` can mean more than one table. Write `a.t` or `b.t`.",
        ),
        (
            "    publish q (id = 1)",
            "line 12, column 13: `q` can mean more than one queue or topic. Write `c.q` or `d.q`.",
        ),
        (
            "    begin",
            "line 12, column 5: `begin` can mean more than one database. Write `begin on a` or `begin on b`.",
        ),
    ];
    for (line, message) in cases {
        assert_eq!(all(&format!("{two}{line}\n")), message);
    }
    let good = format!("{two}    select n from b.t\n    publish d.q (id = 1)\n    begin on a\n");
    assert!(parse(&good).is_ok());
}

#[test]
fn invalid_promises() {
    let base = in_service("done");
    let line = base.lines().count() + 1;
    let cases = [
        (
            "promise one store.parcels for each shop.ordres matching effect.id = cause.id",
            "41: There is no table `ordres`. Did you mean `orders`?",
        ),
        (
            "promise no orders",
            "12: There is no table, queue or outside party `orders`. Did you mean `shop.orders`?",
        ),
        (
            "promise one bank for each shop.orders matching effect.nope = cause.id",
            "55: There is no field `nope`, only `order_id` and `amount`.",
        ),
        (
            "promise one bank for each shop.orders matching amount = cause.id",
            "48: `amount` needs a row in front: `effect.amount` or `cause.amount`.",
        ),
        (
            "promise one bank for each shop.orders matching effect.order_id = cause.id",
            "48: `=` does not work for text and int.",
        ),
        (
            "promise no bank where amnt = 1",
            "23: There is no field `amnt`. Did you mean `amount`?",
        ),
        (
            "promise no shop.orders.dead",
            "24: There is no table, queue or outside party `dead`, only `changes`.",
        ),
        (
            "promise value (select id, total from orders) = 1",
            "16: This select must return one column, but it returns 2.",
        ),
        (
            "promise two bank",
            "9: Expected `at least one`, `at most`, `at most one`, `no`, `one` or `value`.",
        ),
    ];
    for (promise, message) in cases {
        let found = all(&format!("{base}{promise}\n"));
        if promise.starts_with("promise two") {
            assert!(found.contains("in order of"), "{found}");
            continue;
        }
        assert_eq!(found, format!("line {line}, column {message}"));
    }
}

#[test]
fn an_error_in_a_sentence_has_its_position_in_the_text() {
    let base = in_service("done");
    let line = base.lines().count() + 2;
    let found = all(&format!("{base}promise no bank\n  stuck en \"It is {{nope}}.\"\n"));
    assert_eq!(
        found,
        format!("line {line}, column 20: There is no field `nope`, only `order_id` and `amount`.")
    );
}

#[test]
fn messages_in_german() {
    let diagnostics = parse("scenario s\n  untl 5s\n").expect_err("an error");
    assert_eq!(
        diagnostics[0].text(Language::De),
        "Gefunden: `untl`. Ist `until` gemeint?"
    );
    assert!(matches!(&diagnostics[0].problem, Problem::Expected { near: Some(near), .. } if &**near == "until"));
}

const SENDER_AND_RECEIVER: &str = "scenario s
database shop
  table orders (id int, total int)
broker bus
  queue events
service Shop on shop
  at 0s
    publish events (id = 1, total = 5)
  receive events as m
    insert into orders (id, total) values (:m.id, :m.total)
";

#[test]
fn a_publish_with_a_syntax_error_causes_no_errors_in_its_receivers() {
    for mistake in ["total: 5)", "total 5)", "total = 5) twice", "total =\n      = 5)"] {
        let errors = all(&SENDER_AND_RECEIVER.replace("total = 5)", mistake));
        assert_eq!(errors.lines().count(), 1, "{errors}");
    }
}

#[test]
fn an_unknown_field_is_reported_beside_a_syntax_error_of_another_statement() {
    let errors = all(&format!("{SENDER_AND_RECEIVER}    commit twice\n").replace(":m.total", ":m.price"));
    assert!(errors.contains("There is no field `price`"), "{errors}");
}

#[test]
fn a_select_from_a_queue_says_that_its_broker_is_no_database() {
    for line in [
        "    rows = select id from bus.events",
        "promise value (select count(*) from shop.orders) = (select count(*) from bus.events)",
    ] {
        let errors = all(&format!("{SENDER_AND_RECEIVER}{line}\n"));
        assert!(errors.contains("There is no database `bus`"), "{errors}");
    }
}
