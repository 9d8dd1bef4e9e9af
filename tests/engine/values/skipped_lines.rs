//! The lines of a pasted script that are skipped: its Down part, `begin` and `commit`.

use super::{example, verdict};
use crate::texts::{command, replaced};
use crashpoint::base::texts::Language;
use crashpoint::judge::describe::product_remarks;
use crashpoint::language::parse;

const DOWN: &str = "drop table if exists payments;";
const ADDED: &str = "  create unique index on payments (order_id);";

fn with_down_part(down: &str) -> String {
    replaced(&example("down-index"), DOWN, down)
}

fn notes(text: &str, language: Language) -> Vec<String> {
    let scenario = parse(text).unwrap_or_else(|errors| panic!("{errors:?}\n{text}"));
    product_remarks(&scenario, 0, language)
}

#[test]
fn a_down_part_ends_at_a_statement_in_another_column_than_its_first() {
    for down in [
        DOWN,
        "drop table payments",
        "drop table payments; -- saves $$",
        "    drop table payments;\n    drop table refunds;",
        "\tdrop table payments;\n\t\n\tdrop table refunds;",
        "alter table payments\n  drop column order_id,\n  alter column id drop default;",
        "create table old (\n  id int\n);\ninsert into old\n  select id from payments;",
        "begin;\n  drop table payments;\ncommit;",
        "do $body$ begin\n  drop table payments;\n  insert into log values (1);\nend $body$;",
    ] {
        let text = with_down_part(down);
        assert_eq!(verdict(&text), "healthy", "{down}");
        assert_eq!(verdict(&replaced(&text, ADDED, "")), "duplicate", "{down}");
    }
}

#[test]
fn a_statement_in_the_column_of_the_down_part_is_skipped_and_named() {
    let text = with_down_part("  drop table payments;");
    assert_eq!(verdict(&text), "duplicate");
    let statements = "`drop table payments`, `create unique index on payments (order_id)`";
    for (language, lines) in [(Language::En, "lines 7 to 10"), (Language::De, "Zeilen 7 bis 10")] {
        let notes = notes(&text, language);
        assert!(notes[0].contains(&format!("({lines}): {statements}.")), "{notes:?}");
    }
}

#[test]
fn an_empty_down_part_has_no_note_and_leaves_the_initial_rows() {
    let text = with_down_part("  insert into payments (order_id) values (7);");
    assert_eq!(notes(&text, Language::En), [""; 0]);
    assert_eq!(verdict(&text), "phantom", "payment 7 is there, and has no message");
}

#[test]
fn commands_and_library_name_the_skipped_lines_of_the_file() {
    let text = example("down-index");
    let note = |line: u32| format!("is skipped (line {line}): `drop table if exists payments`.");
    for verb in ["run", "sweep", "check"] {
        for (text, line) in [(text.clone(), 7), (format!("# Payments\n\n```crash\n{text}```\n"), 10)] {
            let (status, out) = command(&[verb], &text);
            assert!(status == 0 && out.contains(&note(line)), "{verb}: {out}");
        }
    }
    let run = crashpoint::load(&text).expect("a valid text").run().to_string();
    assert!(run.contains(&note(7)), "{run}");
}

#[test]
fn each_tool_has_its_down_part_skipped() {
    let text = example("down-marker");
    for (up, down) in [
        ("-- Up Migration", "-- Down Migration"),
        ("--- up migration: the index", "--down   MIGRATION: the index"),
        ("", "---- create above / drop below ----"),
        ("-- !Ups", "-- !Downs"),
        ("# The inbox's index\n# --- !Ups", "# --- !Downs"),
    ] {
        let text = replaced(&replaced(&text, "-- Up Migration", up), "-- Down Migration", down);
        assert_eq!(verdict(&text), "growth", "{down}");
        assert!(
            notes(&text, Language::En)[0].contains("`CREATE UNIQUE INDEX inbox_once"),
            "{down}"
        );

        let with_own_table = replaced(&text, "\n\nservice", "\ncreate table log (id int);\nservice");
        assert_eq!(verdict(&(with_own_table + "promise no db.log\n")), "growth", "{down}");
    }
    let prose = replaced(&text, "-- Up Migration", "");
    let prose = replaced(&prose, "-- Down Migration", "-- Down migration is not needed");
    assert_eq!(verdict(&prose), "healthy");
}

#[test]
fn end_commits_a_script_and_a_transaction() {
    let text = "scenario s
database db
BEGIN;
create table t (id int);
END;
service A on db
  at 0s
    BEGIN;
    insert into t values (1);
    END;
promise value (select count(*) from t) = 1
";
    assert_eq!(verdict(text), "healthy");
    assert_eq!(verdict(&replaced(text, "    END;\n", "")), "wrong value");
}

#[test]
fn begin_and_commit_are_names_inside_a_statement() {
    let text = example("commit-column");
    let key = ",\n    unique (\n      commit,\n      repo\n    ));";
    for other in [
        key,
        ", unique (repo,\ncommit\n));",
        ");\nbegin;\ncreate unique index on builds (\n  repo,\n  commit\n);\ncommit;",
        ");\n  begin\n  create unique index on builds (repo, commit) where\n  commit\n  is not null\n  commit",
    ] {
        let text = replaced(&text, key, other);
        for name in ["commit", "begin"] {
            assert_eq!(verdict(&text.replace("commit", name)), "healthy", "{name}: {other}");
        }
    }
}
