//! Texts as they are pasted from real systems: what is plain is accepted, and the rest is one error for each cause.

use super::cured;
use crate::support::{self, sample};
use crashpoint::base::texts::Language;
use crashpoint::language::input::{TextKind, clean};
use crashpoint::language::parse;

fn fixture(name: &str) -> String {
    let path = format!("{}/tests/fixtures/own-text/{name}.crash", crate::ROOT);
    std::fs::read_to_string(path).expect("a fixture")
}

fn errors(text: &str) -> Vec<String> {
    let errors = parse(text).err().unwrap_or_default();
    Vec::from_iter(errors.iter().map(|error| error.text(Language::En)))
}

fn with_tables(tables: &str, block: &str) -> String {
    let block = block.replace('\n', "\n    ");
    format!(
        "scenario t\ndatabase db\n  table items (id int, a int)\n  {tables}\nservice App on db\n  at 0s\n    {block}\npromise at most 9 db.items\n"
    )
}

#[test]
fn schemas_line_breaks_and_long_names_run() {
    assert_eq!(support::kinds(&fixture("schema-like-database")), [""; 0]);
    let schema = fixture("schema-like-database").replace("stockdb.items", "stockdb.stock.items");
    assert_eq!(support::kinds(&schema), [""; 0]);
    let tabs = with_tables("", "update items\n\tset a = 1\n\twhere id = 2").replace("    \t", "\t\t");
    assert_eq!(errors(&tabs), [""; 0]);
    let kept = "promise value (select sum(a + b) from items) = 3\n";
    assert_eq!(support::kinds(&(fixture("line-breaks") + kept)), [""; 0]);
    assert_eq!(support::kinds(&fixture("long-names")), [""; 0]);
    let crashed = fixture("long-names")
        + "crash before mail-worker.ack never\npause after order-api.publish-items.changed for 1s\n";
    let trace = support::run_text(&crashed);
    assert_eq!((trace.faults().len(), trace.not_reached().count()), (2, 0));
}

/// The requests of a text, without their lines.
fn requests(text: &str) -> String {
    let program = support::read(text).program;
    let all = program.services.iter().flat_map(|service| service.requests());
    format!("{:?}", Vec::from_iter(all.map(|(step, _, request)| (step, request))))
}

#[test]
fn sql_of_the_presets_means_the_same_with_each_clause_on_its_own_line() {
    for preset in sample::presets() {
        let broken = preset.text.lines().map(|line| {
            let code = line.trim_start();
            let is_sql = ["select ", "insert into", "update ", "delete from"]
                .iter()
                .any(|verb| code.starts_with(verb) || code.contains(&format!("= {verb}")));
            if !is_sql || line.contains(['\'', '"']) || line.contains("--") {
                return format!("{line}\n");
            }
            let start = format!("\n{}", &line[..line.len() - code.len()]);
            let words = [
                "from",
                "where",
                "set",
                "values",
                "order by",
                "limit",
                "for update",
                "skip locked",
                "returning",
                "and",
                "on conflict",
            ];
            let text = words.iter().fold(line.to_owned(), |text, word| {
                text.replace(&format!(" {word} "), &format!("{start}{word} "))
            });
            text.replace(", ", &format!(",{start}")) + "\n"
        });
        assert_eq!(
            requests(&broken.collect::<String>()),
            requests(preset.text),
            "{}",
            preset.id
        );
    }
}

#[test]
fn an_unfinished_line_does_not_swallow_the_next_statement() {
    for line in [
        "update items set a = 1,",
        "x = 1 +",
        "select id from items where",
        "insert into items (id",
    ] {
        let found = parse(&with_tables("", &format!("{line}\ncommit\ny = 2"))).expect_err(line);
        assert_eq!(Vec::from_iter(found.iter().map(|error| error.line)), [7], "{line}");
    }
}

#[test]
fn a_hyphen_in_an_expression_subtracts() {
    let block = "x = 5\ny = 3\norder = x-y\ninsert into items (id, a) values (:order, :x-:y)";
    let text = with_tables("", block) + "outside x-y (id int)\npromise value (select id + a from items) = 4\n";
    assert_eq!(support::kinds(&text), [""; 0]);
}

#[test]
fn a_topic_that_nobody_reads_is_still_unroutable() {
    let text = "scenario t\nbroker b\n  topic news\nservice A\n  at 0s publish news (id = 1)\n";
    assert_eq!(support::read(text).program.topics.len(), 1);
    let read = support::read(&format!("{text}service B\n  receive news as m ack m\n")).program;
    assert_eq!((read.topics.len(), read.queues[0].rules.partitions), (0, Some(1)));
}

#[test]
fn a_run_without_until_outlasts_its_slowest_timer() {
    for (timer, minutes, said) in [
        ("interval '30 seconds'", 10, "which is enough"),
        ("interval '20 minutes'", 60, "which is enough"),
        ("900 * interval '1 second'", 45, "which is enough"),
        ("make_interval(mins => 30)", 90, "which is enough"),
        ("interval '7 days'", 10, "before its timer of 7d"),
    ] {
        let text = format!(
            "scenario t\ndatabase db\n  table jobs (at timestamptz)\nservice A on db\n  every 5s delete from jobs where at < now() - {timer}\n"
        );
        let scenario = support::read(&text);
        assert_eq!(scenario.program.until, Some(minutes * 60_000), "{timer}");
        let remarks = crashpoint::judge::describe::product_remarks(&scenario, 0, Language::En);
        assert!(remarks[0].contains(said), "{remarks:?}");
    }
}

#[test]
fn a_routine_is_one_error_with_its_uses() {
    let function = "create or replace function claim(n int) returns void as $$\nbegin\n  update items set a = n;\n  -- it's done\nend;\n$$ language plpgsql;";
    let trigger = "drop trigger if exists g on items;\n  create trigger g after insert on items\n  for each row execute function f();";
    for (tables, block) in [
        (function, "select claim(1)"),
        (trigger, "insert into items values (1, 1)"),
        (
            "do $x$\n  begin\n  insert into items values (1, 1);\n  end $x$;",
            "commit",
        ),
    ] {
        let found = errors(&with_tables(tables, block));
        assert!(
            found.len() == 1 && found[0].contains("Write its statements in the service"),
            "{found:?}"
        );
    }
}

#[test]
fn tables_of_another_dialect_are_one_error() {
    for tables in [
        "create table `outbox` (\n`id` bigint unsigned auto_increment,\nkind enum('a', 'b'),\nunique key n (kind)\n) engine=InnoDB;",
        "create table [dbo].[outbox] ([id] uniqueidentifier default newid(), body varchar(max), primary key (id asc))\ngo\ncreate table b (at datetime2)",
    ] {
        let found = errors(&with_tables(tables, "select id from outbox"));
        assert!(
            found.len() == 1 && found[0].contains("`crashpoint import`"),
            "{found:?}"
        );
    }
}

#[test]
fn each_construct_that_the_sql_lacks_is_one_error() {
    for tables in [
        "create table p (a uuid default uuid_generate_v1mc())",
        "create table p (a int, b int, unique nulls not distinct (a, b))",
        "create type r as (a text, b text);\n  create table p (a r)",
        "create table p (a int) partition by hash (a)",
    ] {
        let block = "insert into p values (null) returning a";
        assert_eq!(errors(&with_tables(tables, block)).len(), 1, "{tables}");
    }
    for block in [
        "listen c",
        "select a @> 'k' from items",
        "select jsonb_build_array('a', 1)",
        "select 1 << a from items",
        "insert ignore into items (id) values (1)",
    ] {
        assert_eq!(errors(&with_tables("", block)).len(), 1, "{block}");
    }
}

#[test]
fn the_missing_functions_of_a_statement_come_in_one_round() {
    let found = errors(&fixture("missing-functions"));
    let advice = [
        "`jsonb_array_length()`. For JSON it has",
        "`jsonb_build_array()`. Write `jsonb_build_object('items', array[…])->'items'`",
        "`to_char()`. Write `(…)::text`",
    ];
    assert_eq!(found.len(), advice.len(), "{found:?}");
    assert!(
        found.iter().zip(advice).all(|(error, advice)| error.contains(advice)),
        "{found:?}"
    );

    let nested = errors(&with_tables(
        "",
        "select count(*), stddev(sqrt(sign(a))), right(unknown_column, 2) from items",
    ));
    assert_eq!(nested.len(), 4, "{nested:?}");
    assert!(nested[3].contains("substr"), "{nested:?}");
}

#[test]
fn tabs_may_indent_the_further_lines_of_a_statement() {
    let text = fixture("tabs") + "promise value (select tries + seen from jobs) = 2\n";
    assert_eq!(support::kinds(&text), [""; 0]);
    for other in ["    end\n\t\t\t    * 1,", "    end::int\n\t\t\t\t/ 1\n\t\t\t    ,"] {
        let file = text.replace("    end,", other);
        assert_eq!(support::kinds(&clean(&file, TextKind::Scenario)), [""; 0], "{other}");
    }
}

#[test]
fn errors_behind_a_wrong_declaration_come_in_the_first_round() {
    let text = with_tables(
        "create table p (a int, unique nulls not distinct (a))",
        "select a from p\nselect b from items",
    );
    assert_eq!(errors(&text).len(), 2, "{:?}", errors(&text));
    let text = with_tables("", "slect id from items\nselect b from items").replace("service", "servise");
    assert_eq!(errors(&text).len(), 3, "{:?}", errors(&text));
}

#[test]
fn one_correction_keeps_the_meaning_and_leaves_no_error() {
    let mail = "scenario t\ndatabase db\n  table users (email text)\noutside mail (email text)\nservice A on db\n  at 0s\n    call mail (email = 'a')\npromise one mail for each db.users matching effect.email = cause.email\n";
    let table = |name: &str| {
        with_tables(
            &format!("table {name} (id int)"),
            &format!("insert into {name} (id) values (1)\nselect id from {name}"),
        ) + &format!("promise no db.{name}\ncrash after App.insert-{name}\n")
    };
    let variable = |name: &str| {
        with_tables(
            "",
            &format!("{name} = 1\ninsert into items (id) values (:{name})\nif {name} > 0 commit"),
        )
    };
    let (date, release) = (fixture("date"), fixture("release-savepoint"));
    for (written, meant) in [
        (mail.replace("call mail", "send mail"), mail.to_owned()),
        (mail.replace("effect.email", "mail.email"), mail.to_owned()),
        (mail.replace("cause.email", "users.email"), mail.to_owned()),
        (table("order"), table("orders")),
        (table("order-items"), table("order_items")),
        (variable("from"), variable("this_from")),
        (variable("item-id"), variable("item_id")),
        (
            date.clone(),
            date.replace("'1970-01-01 00:00:00+00'", "to_timestamp(-1)"),
        ),
        (release.clone(), release.replace("    release savepoint attempt\n", "")),
    ] {
        let found = parse(&written).expect_err("a slip");
        assert_eq!(found.len(), 1, "{written}{found:?}");
        assert_eq!(
            found[0].fix.as_ref().map(|fix| fix.apply(&written)),
            Some(meant),
            "{found:?}"
        );
    }
    let endpoint = mail.replace("at 0s", "on POST /signup");
    assert_eq!((cured(&endpoint), errors(&endpoint).len()), (None, 1));
    assert!(errors(&endpoint)[0].contains("handle signup()"));
}
