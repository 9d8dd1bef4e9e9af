//! No secret is shared, and nothing is lost or skipped in silence.

use super::{File, crashpoint, out, status};
use crashpoint::export::link;
use crashpoint::language::without_secrets;

const SECRETS: &str = include_str!("../fixtures/silent/secrets.crash");
const MONEY: &str = include_str!("../fixtures/silent/rounds-money.crash");

/// One statement for each way in which a run leaves something out.
const LEFT_OUT: [&str; 22] = [
    "create role other login password 'MARK';",
    "alter role app password E'a\\'MARK';",
    "alter database d set app.jwt_secret to 'MARK';",
    "set app.token = 'MARK';",
    "set app.token to \"MARK\";",
    "alter role app set app.token=\"MARK\";",
    "create extension vault with version 'MARK';",
    "comment on table orders is 'MARK';",
    "comment on table orders is 'first\nMARK\nlast';",
    "select pg_catalog.set_config('app.token', 'MARK', false);",
    "create function key() returns text as $$ select 'MARK' $$ language sql;",
    "create function key() returns text as 'select ''MARK'' ' language sql;",
    "create function key() returns text language plpgsql as $body$\nbegin\n  -- don't tell MARK\n  return $$MARK$$;\nend\n$body$;",
    "create function key() returns int language sql begin atomic select MARK; end;",
    "create function tell() returns trigger as $$ begin perform pg_notify('a', 'MARK'); return new; end $$ language plpgsql;\n  \
     create trigger told after insert on orders for each row execute function tell();",
    "do $$ begin raise notice 'MARK'; end $$;",
    "create view keys as select 'MARK' as token;",
    "create server s foreign data wrapper w options (token 'MARK');",
    "create table vault (id int, token text default 'MARK', shape polygon check (shape ~= 'MARK'));\n  insert into vault (id, token) values (1, 'MARK');",
    "alter table orders add column remark text check (remark similar to 'MARK');",
    "\\echo don't\n  \\set token MARK",
    "-- +goose Up\n  create index on orders (id);\n  -- +goose Down\n  update orders set id = length('MARK');",
];

fn repaired(name: &str, text: &str) -> (File, File) {
    let before = File::new(&format!("{name}-before.crash"), text.as_bytes());
    let after = out(&["repair", before.path(), "--text=1"]);
    assert!(after.contains("outbox"), "{text}");
    (before, File::new(&format!("{name}-after.crash"), after.as_bytes()))
}

/// The texts of the link in a comment.
fn linked(comment: &str) -> String {
    let start = comment.find("#1/").or(comment.find("#2/")).expect("a link");
    let fragment = comment[start..].split([')', '\'', '`', '\n']).next().unwrap();
    format!("{:?}", link::read(fragment).expect("it opens").content)
}

#[test]
fn no_output_has_a_text_of_a_statement_that_is_left_out() {
    let plain = File::new("plain.crash", SECRETS.as_bytes());
    let result = |path: &str| super::json(&["sweep", path, "--json"])["points"].clone();
    for statement in LEFT_OUT {
        let text = SECRETS.replace("broker bus", &format!("  {statement}\nbroker bus"));
        let own = File::new("marked.crash", text.as_bytes());
        let shared = without_secrets(&text);
        let copy = File::new("shared.crash", shared.as_bytes());
        assert_eq!(result(own.path()), result(plain.path()), "{statement}");
        assert_eq!(result(copy.path()), result(plain.path()), "{shared}");
        assert_eq!(
            (without_secrets(&shared), shared.lines().count()),
            (shared.clone(), text.lines().count())
        );

        let mut outputs =
            Vec::from(["markdown", "svg", "mermaid", "json"].map(|form| out(&["share", own.path(), "--as", form])));
        outputs.push(linked(&outputs[0]));
        outputs.extend(["json", "markdown"].map(|form| out(&["check", own.path(), "--format", form])));
        for output in outputs {
            assert!(
                !output.is_empty() && !output.contains("MARK") && !output.contains("MADE-UP"),
                "{output}"
            );
        }
    }
}

#[test]
fn a_review_has_no_secret_and_the_repaired_file_keeps_them() {
    let (before, after) = repaired("secrets", SECRETS);
    let review = out(&["share", before.path(), after.path(), "--as", "markdown"]);
    for shared in [linked(&review), review] {
        assert!(
            shared.contains("create trigger tell") && !shared.contains("MADE-UP"),
            "{shared}"
        );
    }
    assert_eq!(
        std::fs::read_to_string(after.path())
            .unwrap()
            .matches("MADE-UP")
            .count(),
        2
    );
}

#[test]
fn a_text_that_is_refused_for_its_trigger_is_still_refused_without_its_body() {
    let trigger = "  create function copy() returns trigger as $$ begin insert into profiles values (length('MARK')); return new; end $$;\n  \
                   create trigger copied after insert on orders for each row execute function copy();\nbroker bus";
    let shared = without_secrets(&SECRETS.replace("broker bus", trigger));
    assert!(
        !shared.contains("MARK") && crashpoint::load(&shared).is_err(),
        "{shared}"
    );
}

#[test]
fn the_sql_of_a_review_has_the_declared_types() {
    for (fields, types) in [
        (
            "id = id, total = total, items = items::jsonb",
            "'id', $1::bigint, 'total', $2::numeric(10,2), 'items', $3::jsonb",
        ),
        (
            "id = id, amount = total, cart = items",
            "'amount', $2::numeric(10,2), 'cart', $3::jsonb",
        ),
        (
            "id = id, twice = total * 2, label = 'order-' || id",
            "'twice', $2::numeric, 'label', $3::text",
        ),
        (
            "id = 7, total = 100, fee = 5",
            "'id', $1::bigint, 'total', $2::numeric(10,2), 'fee', $3::numeric",
        ),
    ] {
        let text = MONEY.replace("id = id, total = total, items = items::jsonb", fields);
        let (before, after) = repaired("money", &text);
        let review = out(&["share", before.path(), after.path(), "--as", "markdown"]);
        assert!(review.contains(types), "{review}");
    }
}

#[test]
fn a_comment_that_is_never_closed_is_an_error_at_its_start() {
    let text = include_str!("../fixtures/silent/open-comment.crash");
    let open = File::new("open-comment.crash", text.as_bytes());
    let output = crashpoint(&["check", open.path(), "--strict"]);
    let printed = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    assert_eq!(output.status.code(), Some(1));
    assert!(
        printed.contains(":12:1") && printed.contains("never closed"),
        "{printed}"
    );

    let closed = File::new(
        "closed-comment.crash",
        text.replace("be lost.", "be lost. */").as_bytes(),
    );
    assert_eq!(status(&["check", closed.path()]), Some(1));
}

#[test]
fn a_scenario_in_a_fence_for_sql_is_checked() {
    let document = File::new("sql-fence.md", include_bytes!("../fixtures/silent/sql-fence.md"));
    assert!(out(&["check", document.path()]).contains("error: lost if"));
}
