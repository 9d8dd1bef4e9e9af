//! The parts of a pasted schema that cannot be read: each is a note, an assumption or an error.

use super::{example, verdict};
use crate::texts::{command, swept};
use crashpoint::base::texts::Language;
use crashpoint::judge::describe::product_remarks;
use crashpoint::language::parse;

const DUMP: &str = include_str!("../../fixtures/values/pg-dump-18.sql");

#[derive(Debug, PartialEq)]
enum Outcome {
    Note,
    Assumption,
    Error,
}

/// The script begins in line 5. The steps insert and update orders, and read their state.
fn with_script(script: &str) -> String {
    format!(
        "scenario s
database db
create table orders (id int primary key, state text, code text unique, touched timestamptz);
create table audit (id int);
{script}
service Shop on db
  at 0s
    insert into orders (id, state) values (1, 'new')
    update orders set state = 'paid', touched = now() where state = 'new'
promise at most 1 db.orders
"
    )
}

fn notes(text: &str, language: Language) -> Vec<String> {
    let scenario = parse(text).unwrap_or_else(|errors| panic!("{errors:?}\n{text}"));
    product_remarks(&scenario, 0, language)
}

fn outcome(script: &str) -> Outcome {
    let text = with_script(script);
    if parse(&text).is_err() {
        return Outcome::Error;
    }
    let notes = notes(&text, Language::En);
    assert!(!notes.is_empty(), "left out in silence: {script}");
    match notes.iter().any(|note| note.starts_with("Assumes")) {
        true => Outcome::Assumption,
        false => Outcome::Note,
    }
}

fn trigger(event: &str, body: &str) -> String {
    format!(
        "create function f() returns trigger as $$\nbegin\n  {body};\nend;\n$$ language plpgsql;
create trigger t {event} on orders\n  for each row execute function f();"
    )
}

#[test]
fn unused_parts_are_named_with_their_lines() {
    let text = example("unused-schema");
    assert!(swept(&text).verdict().is_healthy());
    for (language, line) in [(Language::En, "line"), (Language::De, "Zeile")] {
        let parts = format!(
            "`create table tokens` ({line} 4), `create table old_orders` ({line} 6), `create function touch` ({line} 7), \
             `create trigger orders_touch` ({line} 12)."
        );
        let notes = notes(&text, language);
        assert!(notes.len() == 1 && notes[0].ends_with(&parts), "{notes:?}");
    }
}

#[test]
fn the_header_of_a_dump_has_no_effect() {
    let text = example("dump-header");
    assert_eq!(verdict(&text), "healthy");
    assert_eq!(
        notes(&text, Language::En),
        ["Skipped, because it has no effect on a run: lines 5, 7."]
    );
}

#[test]
fn the_output_of_pg_dump_runs_with_its_keys_and_defaults() {
    let steps = "
service Shop on shop
  at 0s
    begin
    saved = insert into orders (total, code, kind) values (49.00 / 11, 'A', 'a') returning id
    insert into outbox (order_id) values (:saved.id)
    insert into outbox (order_id) values (:saved.id) on conflict do nothing
    update orders set qty = 2
    commit
    insert into orders (total, kind) values (1, 'c')
promise value (select count(*) from outbox where state = 'available') = 1
promise value (select sum(total) * 100 from orders) = 445
";
    for dump in [DUMP.to_owned(), DUMP.replace('\n', "\n  "), DUMP.replace('\n', "\r\n")] {
        assert!(parse(&format!("scenario s\ndatabase shop\n{dump}")).is_ok());
        let text = format!("scenario s\ndatabase shop\n{dump}{steps}");
        assert_eq!(verdict(&text), "healthy");
        let notes = notes(&text, Language::En);
        let assumed = Vec::from_iter(notes.iter().filter(|note| note.starts_with("Assumes")));
        assert_eq!(assumed.len(), 1, "{notes:#?}");
        assert_eq!(verdict(&text.replace("11, 'A'", "11, 'a'")), "wrong value");
        assert!(
            assumed[0].contains("orders_touch") && assumed[0].contains("outbox_wake"),
            "{notes:#?}"
        );

        let with_logged_table = text.replace("update orders set qty = 2", "insert into customers (name) values ('a')");
        let errors = parse(&with_logged_table).expect_err("a trigger that writes a row");
        assert!(
            errors
                .iter()
                .any(|error| error.to_string().contains("`create function`")),
            "{errors:?}"
        );
    }
}

#[test]
fn a_part_that_nothing_depends_on_is_a_note() {
    for script in [
        "create table a (during tstzrange, exclude using gist (during with &&));\ncreate index on a (during);",
        "create table a (id int primary key, day date);\ncreate table b (a int references a);\ncreate table c (id int references b);",
        "create table a (day date);\ninsert into a values ('2024-01-01');",
        "create table one.a (id int);\ncreate table two.a (id int);",
        "create view v as\nselect id\nfrom orders;",
        "create materialized view v as select 1 as id; create unique index on v (id);",
        "create domain positive as int check (value > 0);",
        "create function f() returns void language sql as 'delete\nfrom orders; select 1';",
        "create function f() returns int begin atomic select case when true then 1 end; select 2; end;",
        "create policy p on audit using (true);",
        "create rule r as on delete to orders\ndo instead nothing;",
        "create index on orders (id) where state similar to 'a';",
        "create unique index on audit (abs(id));",
        "create type mood as enum ('a');\nalter type mood rename value 'a' to 'b';",
        "do $$ begin create role app; exception when duplicate_object then null; end $$;",
        "comment on table orders is 'one;\ninsert into orders values (1)';",
        "alter table orders enable row level security;",
        "create index on orders (id) where state ? 'a';",
        "create text search configuration plain (copy = simple);",
        "\t\ncreate role app;",
        "revoke all on orders from public;",
        "alter table orders set without cluster;",
        &trigger("after delete", "insert into audit values (old.id); return old"),
    ] {
        assert_eq!(outcome(script), Outcome::Note, "{script}");
    }
}

#[test]
fn a_check_and_a_harmless_trigger_are_assumptions() {
    for script in [
        "alter table orders add check (code ~ '^\\w+$');",
        "alter table orders add constraint c check (num_nonnulls(code) > 0) not valid, add check (code similar to 'a');",
        "alter table orders add column day date not null default current_date;",
        "alter table orders add column twice int generated always as (id * 2) stored;",
        "create domain positive as int check (value > 0);\nalter table orders add column size positive;",
        "create trigger t before update on orders for each row execute function moddatetime(touched);",
        &trigger("before insert or update", "new.touched := now(); return new"),
        &trigger("after insert", "if new.id > 0 then notify orders; end if; return null"),
        &trigger(
            "after update",
            "perform pg_notify('o', row_to_json(new)::text); raise notice 'sent'; return new",
        ),
    ] {
        assert_eq!(outcome(script), Outcome::Assumption, "{script}");
    }
}

#[test]
fn a_part_that_can_write_raise_or_make_a_key_is_an_error() {
    for script in [
        "create unique index on orders (lower(state));",
        "create unique index on ordres (id);",
        "alter table orders add exclude using gist (id with =);",
        "alter table orders add column day date unique;",
        "alter table orders add check (staet <> '');",
        "alter table orders force row level security;",
        "create table a (day date); create unique index on orders (state);",
        "create table a (day date)\n    create unique index on orders (state);",
        "create domain positive as int;\nalter table orders alter state type positive;",
        "create domain positive as int;\nalter table orders add size positive unique;",
        "create policy p on orders using (false);",
        "create rule r as on insert to orders do instead nothing;",
        "create trigger t after insert on orders for each row execute function unknown();",
        "create function f() returns boolean as $$ insert into audit values (1) returning true $$ language sql;
alter table orders add check (f());",
        "create function now() returns timestamptz as $$ select null $$ language sql;",
        "create function f() returns void as $$ begin",
        "do $$ begin create unique index on orders (state); end $$;",
        "select create_hypertable('orders', 'touched');",
        &trigger("after insert", "insert into audit values (new.id); return new"),
        &trigger("after insert", "perform archive(); return new"),
        &trigger("after update", "raise exception 'no'"),
        &trigger("after update", "raise 'no'"),
        &trigger("before insert", "return null"),
        &trigger("before update", "return old"),
        &trigger("before insert", "new.state := 'held'; return new"),
        &trigger("before insert", "new.code = 'a'; return new"),
        &trigger("before insert", "select 'held' into new.state; return new"),
    ] {
        assert_eq!(outcome(script), Outcome::Error, "{script}");
    }
}

#[test]
fn a_trigger_fires_through_initial_rows_and_foreign_keys() {
    let function =
        "create function f() returns trigger as $$ begin delete from orders; return null; end $$ language plpgsql;";
    let items = "create table items (order_id int references orders on update cascade);";
    let script = |event: &str, rows: &str| {
        format!(
            "{items}\n{rows}\n{function}\ncreate trigger t after {event} on items for each row execute function f();"
        )
    };
    let rows = "insert into items values (null);";
    assert_eq!(outcome(&script("insert or update", "")), Outcome::Note);
    assert_eq!(outcome(&script("insert", rows)), Outcome::Error);
    assert_eq!(outcome(&script("update", rows)), Outcome::Error);
}

#[test]
fn a_statement_behind_a_left_out_one_takes_effect() {
    let key = "create unique index on orders (state);\ninsert into orders (id, state) values (2, 'new');";
    for before in [
        "create view v as select ';'; ",
        "create view v as select 1\n",
        "create role app\n  ",
    ] {
        let text = with_script(&format!("{before}{key}"));
        assert_eq!(verdict(&text), "healthy", "the second order is refused: {before}");
    }
}

#[test]
fn every_result_names_an_assumption_with_its_line() {
    let text = with_script("alter table orders add check (code similar to 'a');");
    let named = "`check (code similar to 'a')` (line 5)";
    for verb in ["run", "sweep", "check"] {
        let (status, out) = command(&[verb], &text);
        assert!(
            status == 0 && out.contains(named) && out.contains("left out of the schema"),
            "{verb}: {out}"
        );
    }
    assert!(swept(&text).to_string().contains(named));
}

#[test]
fn a_long_chain_of_unused_tables_is_left_out_at_once() {
    let links = (0..500).map(|link| format!("create table t{link} (id int primary key references t{});\n", link + 1));
    let script = links.collect::<String>() + "create table t500 (id int primary key, day date);";
    assert_eq!(outcome(&script), Outcome::Note);
}

#[test]
fn a_very_long_line_of_statements_is_an_error() {
    assert_eq!(outcome(&"create role app;".repeat(100)), Outcome::Note);
    assert_eq!(outcome(&"create role app;".repeat(10_000)), Outcome::Error);
}
