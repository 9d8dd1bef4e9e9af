//! Migrations and queries as they are pasted.

use super::{example, logged, verdict};
use crate::texts::replaced;
use crashpoint::base::texts::Language;
use crashpoint::language::parse;

#[test]
fn a_refused_routine_is_one_error_that_names_the_import() {
    let added = "alter table tasks add column due timestamptz;";
    let function = "create function touch() returns trigger as $$\nbegin\n  new.due := now();\n  return new;\nend;\n$$ language plpgsql;";
    for script in [
        format!("do $$ begin\n  {added}\nend $$;\ncreate index on tasks (due);\ninsert into tasks values (7, null);"),
        format!("DO\n$v2$\nBEGIN\nEXECUTE $q$\n{added}\n$q$;\nEND\n$v2$;\nalter table tasks alter due set not null;"),
        format!("do language plpgsql $$ begin execute '{added}'; end $$;"),
        format!(
            "{function}\ncreate trigger touched before\ninsert on tasks for each row execute function touch();\n{added}\nalter table tasks enable trigger touched;"
        ),
    ] {
        for indentation in ["\n", "\n  "] {
            let text = replaced(&example("migrations"), added, &script.replace('\n', indentation));
            let errors = parse(&text).expect_err("a refusal");
            let [error] = &errors[..] else {
                panic!("{text}{errors:#?}")
            };
            assert_eq!(error.line, 5);
            for language in [Language::En, Language::De] {
                assert!(error.text(language).contains("`crashpoint import`"), "{error}");
            }
        }
    }
}

#[test]
fn a_refused_line_leaves_the_other_migrations_in_force() {
    let errors = parse(&replaced(&example("migrations"), "unlogged", "temporary")).expect_err("a refusal");
    assert_eq!(Vec::from_iter(errors.iter().map(|error| error.line)), [7]);
}

const SERVICE: &str =
    "scenario s\ndatabase d\n  table t (id int primary key)\n  insert into t values (1), (2), (3)\nservice A on d";

#[test]
fn in_takes_a_list() {
    let blocks = "
  at 0s
    rows = select id from t where id < 3
    ids = []
    call log (line = (select count(*) from t where id not in (:ids)))
    append 3 to ids
    call log (line = (select count(*) from t where id in (:ids)))
    call log (line = (select count(*) from t where id in (:rows)))
    call B.total(rows)
service B on d
  handle total(ids) call log (line = (select sum(id) from t where id in (:ids)))";
    assert_eq!(logged(&format!("{SERVICE}{blocks}")), ["3", "1", "2", "3"]);
}

#[test]
fn an_empty_handler_ignores_only_its_errors() {
    let block = "
  at 0s
    insert into t values (1)
    on duplicate
      -- known already
    call log (line = 'goes on')
    insert into t values (1)
    on timeout
    call log (line = 'has failed')";
    assert_eq!(logged(&format!("{SERVICE}{block}")), ["goes on"]);
}

#[test]
fn a_backoff_with_jitter_runs() {
    assert_eq!(verdict(&example("jitter")), "healthy");
}
