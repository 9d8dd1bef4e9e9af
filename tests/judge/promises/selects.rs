//! A select can stand in any expression. Where it cannot, the error says why.

use super::{copied, headline, support, verdict};
use crashpoint::base::texts::Language;
use crashpoint::language;

#[test]
fn a_select_says_where_a_cause_still_waits() {
    let with_position = |last: u32| {
        verdict(&format!(
            "scenario log
database db
  table log (id int primary key)
  table position (last int)
  table items (id int primary key)
  insert into log (id) values (1)
  insert into position (last) values ({last})
promise one db.items for each db.log matching effect.id = cause.id
  waiting in db.log where id = cause.id and id > (select last from position)
"
        ))
    };
    assert_eq!([0, 1].map(with_position), ["stuck", "lost"]);
}

#[test]
fn each_expression_of_a_promise_can_have_a_select() {
    for (promise, otherwise) in [
        (
            "no db.source where not exists (select id from copy where id = source.id)",
            "stuck",
        ),
        ("no db.source where id not in (select id from db.copy)", "stuck"),
        (
            "at most 0 db.source where (select count(*) from copy c where c.id = source.id) = 0",
            "growth",
        ),
        (
            "value (select count(*) from source) = (select count(*) from copy)",
            "wrong value",
        ),
        (
            "at least one db.copy for each db.source matching effect.id = (select id from source where id = cause.id)",
            "lost",
        ),
        (
            "one db.copy for each db.source where id <= (select max(id) from source) matching effect.id = cause.id",
            "lost",
        ),
        (
            "no db.source\n  unless db.copy where id = (select min(id) from copy where id = :cause.id)",
            "stuck",
        ),
        (
            "db.source in order of (select -count(*) from copy where id < source.id) * -1 - id + 1",
            "out of order",
        ),
    ] {
        let promise = format!("promise {promise}");
        assert_eq!(verdict(&copied("done", &promise)), "healthy", "{promise}");
        let more = "insert into source (id) values (3)";
        assert_eq!(verdict(&copied(more, &promise)), otherwise, "{promise}");
    }
}

#[test]
fn a_promise_can_read_a_second_database() {
    let with_stock = |stock: u32| {
        verdict(&format!(
            "scenario sums
database shop
  table orders (id int primary key, amount int)
  insert into orders (id, amount) values (1, 5)
database store
  table taken (amount int)
  insert into taken (amount) values ({stock})
promise value (select sum(amount) from orders) = (select sum(amount) from taken)
"
        ))
    };
    assert_eq!([5, 6].map(with_stock), ["healthy", "wrong value"]);
}

#[test]
fn a_promise_whose_select_fails_neither_holds_nor_is_broken() {
    for promise in [
        "promise no db.copy where id > (select id from source)",
        "promise one db.copy for each db.source matching effect.id = (select id from source)",
    ] {
        let said = headline(&copied("insert into source (id) values (2)", promise), Language::En);
        assert!(
            said.starts_with("Nothing promised.") && said.contains("more than one row"),
            "{said}"
        );
    }
}

#[test]
fn a_select_in_a_program_is_a_step_before_its_statement() {
    for (statement, sent) in [
        ("if exists (select id from source) publish events (id = 7)", "7"),
        (
            "if not exists (select id from source where id = 2) publish events (id = 7)",
            "7",
        ),
        ("if 2 in (select id from source) publish events (id = 7)", ""),
        (
            "n = 1\npublish events (id = (select count(*) from source where id = :n) + (select max(id) from copy))",
            "2",
        ),
        (
            "for row in (select id, status from source)\n  publish events (id = row.status)",
            "active",
        ),
        (
            "repeat (select id + 1 from source) times publish events (id = 7)",
            "7 7",
        ),
        (
            "n = (select n from (values (1), (2)) as v (n))\non error publish events (id = 'several')",
            "several",
        ),
    ] {
        let trace = support::run_text(&copied(statement, ""));
        let facts = trace.last.facts(crashpoint::model::program::Relation::Queue(0)).iter();
        let ids: Vec<String> = facts.filter_map(|fact| Some(fact.row.get("id")?.to_string())).collect();
        assert_eq!(ids.join(" "), sent, "{statement}");
    }
    let crashed =
        "crash after App.select-source.1\npromise one bus.events for each db.source matching effect.id = cause.id";
    assert_eq!(
        verdict(&copied("publish events (id = (select id from source))", crashed)),
        "lost"
    );
}

#[test]
fn initial_rows_can_have_a_select() {
    let text = "scenario first
database db
  table a (id int)
  table b (id int)
  insert into a (id) values (4)
  insert into b (id) values ((select max(id) + 1 from a))
promise value (select id from b) = 5
";
    assert_eq!(verdict(text), "healthy");
}

#[test]
fn a_refused_select_has_a_reason_and_a_way_out() {
    for (lines, cure) in [
        ("  table b (id int default (select 1))", "statement that stores the row"),
        (
            "  table b (id int check (id in (select id from a)))",
            "statement that stores the row",
        ),
        ("service S on db\n  memory n = (select id from a)", "`start` block"),
        (
            "service S on db\n  follow a after 1 + (select id from a) as c done",
            "whole position",
        ),
        (
            "promise no db.a\n  stuck en \"{(select id from a)}\"",
            "condition of the promise",
        ),
    ] {
        let errors =
            language::parse(&format!("scenario s\ndatabase db\n  table a (id int)\n{lines}\n")).expect_err(lines);
        let said = errors[0].text(Language::En);
        assert!(errors.len() == 1 && said.contains(cure), "{lines}: {errors:?}");
    }
}
