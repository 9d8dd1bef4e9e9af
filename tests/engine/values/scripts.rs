//! What can change a row or a key in a script has its effect, or is an error.

use super::{example, verdict};
use crate::texts::{command, replaced, swept};

fn script(name: &str) -> String {
    example(&format!("../sql/{name}"))
}

#[test]
fn each_statement_has_the_effect_that_it_has_on_the_server() {
    for (name, expected) in [
        ("citext", "healthy"),
        ("drop-index", "duplicate"),
        ("psql-if", "growth"),
        ("start-with", "healthy"),
        ("two-in-a-line", "duplicate"),
        ("type-using", "healthy"),
        ("unlogged", "lost"),
    ] {
        assert_eq!(swept(&script(name)).verdict().name(), expected, "{name}");
    }
    assert_eq!(
        verdict(&replaced(&script("unlogged"), "create unlogged", "create")),
        "healthy"
    );
}

#[test]
fn psql_takes_one_branch() {
    for (condition, expected) in [
        ("\\if true", "healthy"),
        ("\\if off\n  \\else", "healthy"),
        ("\\if on\n  \\else", "growth"),
        ("\\if no\n  \\elif yes", "healthy"),
        ("\\if false\n  \\if true\n  \\endif", "growth"),
        ("\\if :{?name}\n  \\set name 1\n  \\endif\n  \\if 1", "healthy"),
    ] {
        assert_eq!(
            verdict(&replaced(&script("psql-if"), "\\if false", condition)),
            expected,
            "{condition}"
        );
    }
}

#[test]
fn what_is_not_simulated_is_an_error_with_advice() {
    let index = "create unique index once on inbox (id);";
    let plain = replaced(&script("psql-if"), "\\if false", "\\if true");
    for (statement, advice) in [
        ("drop table if exists inbox;", "Down part"),
        (
            "alter database d set default_transaction_isolation = 'serializable';",
            "begin isolation level",
        ),
        ("alter role app set lock_timeout = '1s';", "within 5s"),
        ("create sequence ids maxvalue 9 cycle;", "check (COLUMN <= 9)"),
        ("\\if :again\n  drop index once;\n  \\endif", "\\if true"),
    ] {
        let (status, out) = command(&["run"], &replaced(&plain, index, statement));
        assert!(status == 2 && out.contains(advice), "{statement}: {out}");
    }
}

#[test]
fn a_key_that_postgresql_refuses_is_an_error() {
    for (query, message) in [
        ("select id from inbox order by 2", "`order by 2` names no item"),
        ("select count(*) from inbox group by 2", "`group by 2` names no item"),
        (
            "select (select max(id) from inbox o where o.id < inbox.id) from inbox group by id % 2",
            "`id`",
        ),
    ] {
        let text = replaced(
            &script("psql-if"),
            "insert into inbox values (1)\n",
            &format!("{query}\n"),
        );
        let (status, out) = command(&["run"], &text);
        assert!(status == 2 && out.contains(message), "{query}: {out}");
    }
}
