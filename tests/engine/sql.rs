//! SQL statements and their rows. The cases are those that the conformance tests compare with PostgreSQL.

#[path = "../external/conformance/database/history.rs"]
#[allow(dead_code)]
mod history;

use crashpoint::base::fact::Stamp;
use crashpoint::base::value::Value;
use crashpoint::engine::database::{Database, Effects, Handled, SessionId};
use crashpoint::language;
use crashpoint::model::expression::ErrorClass;
use crashpoint::model::program::Scenario;
use crashpoint::model::program::{Instruction, Request};
use crashpoint::model::sql::TableSchema;
use crashpoint::model::sql::{DatabaseSchema, Statement};
use history::{Action, History};
use std::collections::BTreeMap;

const CASES: &str = concat!(
    include_str!("../external/conformance/database/cases/statements.txt"),
    include_str!("../external/conformance/database/cases/numbers.txt"),
    include_str!("../external/conformance/database/cases/scripts.txt"),
);

/// The statements of a case, each on a line of one service.
fn compile(history: &History) -> Result<(DatabaseSchema, Vec<Option<Statement>>), String> {
    let mut text = String::from("scenario history\ndatabase db\n");
    history.setup.iter().for_each(|line| text += &format!("  {line}\n"));
    text += "service Client on db\n  at 0s\n";
    let mut lines = Vec::new();
    for step in &history.steps {
        lines.push(match &step.action {
            Action::Sql(sql) => {
                text += &format!("    {sql}\n");
                Some(text.lines().count())
            }
            _ => None,
        });
    }
    let scenario = language::parse(&(text + "    done\n"));
    let scenario =
        scenario.map_err(|problems| problems.iter().map(|found| format!("{found}\n")).collect::<String>())?;
    let statement = |wanted: usize| {
        scenario.program.services[0]
            .code
            .iter()
            .find_map(|instruction| match instruction {
                Instruction::Step {
                    line,
                    request: Request::Sql { statement, .. },
                    ..
                } if *line as usize == wanted => Some(statement.clone()),
                _ => None,
            })
    };
    let statements = lines.into_iter().map(|line| line.and_then(statement)).collect();
    Ok((scenario.program.databases[0].clone(), statements))
}

/// The result in the notation of the cases.
fn shown(effects: &Effects, statement: &Statement) -> String {
    let cell = |value: &Value| match value {
        Value::Bool(value) => if *value { "t" } else { "f" }.to_owned(),
        other => other.to_string(),
    };
    match &effects.handled {
        Handled::Waits => "waits".to_owned(),
        Handled::Done(Ok(Value::List(rows))) => {
            let row = |row: &Value| match row {
                Value::Row(row) => row.values().iter().map(cell).collect::<Vec<String>>().join(" "),
                other => panic!("not a row: {other:?}"),
            };
            let mut rows: Vec<String> = rows.iter().map(row).collect();
            if !matches!(statement.main(), Statement::Select(select) if !select.order_by.is_empty()) {
                rows.sort();
            }
            format!("[{}]", rows.join(", "))
        }
        Handled::Done(Ok(Value::Null)) => "ok".to_owned(),
        Handled::Done(Ok(count)) => count.to_string(),
        Handled::Done(Err(failure)) => match failure.class {
            ErrorClass::Duplicate => "23505".to_owned(),
            ErrorClass::Refused => "55P03".to_owned(),
            _ => format!("other ({})", failure.detail),
        },
    }
}

#[test]
fn statements_give_the_rows_that_postgresql_gives() {
    let mut wrong = Vec::new();
    for history in History::read(CASES).expect("cases") {
        let (schema, statements) = match compile(&history) {
            Ok(compiled) => compiled,
            Err(problems) => {
                wrong.push(format!("{}\n{problems}", history.name));
                continue;
            }
        };
        let mut database = Database::new(&schema).expect("initial rows");
        let mut waiting: BTreeMap<SessionId, Statement> = BTreeMap::new();
        for (number, (step, statement)) in (1..).zip(history.steps.iter().zip(&statements)) {
            let stamp = Stamp {
                event: number,
                at: i64::from(number) * 1000,
            };
            let session = SessionId::from(step.session);
            let Some(statement) = statement else {
                database.close(session);
                continue;
            };
            let effects = database.execute(&schema, session, statement, &[], stamp);
            let found = shown(&effects, statement);
            if effects.handled == Handled::Waits {
                waiting.insert(session, statement.clone());
            }
            let mut woken = effects.woken;
            while let Some(session) = woken.pop() {
                let statement = waiting.remove(&session).expect("a waiting statement");
                let effects = database.resume(&schema, session, &statement, &[], stamp);
                if effects.handled == Handled::Waits {
                    waiting.insert(session, statement);
                }
                woken.extend(effects.woken);
            }
            if let Some(expected) = &step.expected
                && !found.starts_with(expected.as_str())
            {
                wrong.push(format!("{}\n  {step}\n  found {found}", history.name));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn clauses_of_pasted_sql_can_begin_in_the_column_of_their_statement() {
    let statements = |lines: &str| {
        let text = format!(
            "scenario s\ndatabase d\n  table jobs (id int, state text)\nservice S on d\n  at 0s\n    {lines}\n"
        );
        let scenario = language::parse(&text).unwrap_or_else(|errors| panic!("{text}{errors:?}"));
        let requests = scenario.program.services[0].requests();
        requests
            .map(|(_, _, request)| request.clone())
            .collect::<Vec<Request>>()
    };
    for pasted in [
        "SELECT id|FROM jobs|WHERE id > 1|AND (id < 9)|ORDER BY id|LIMIT 1|FOR UPDATE SKIP LOCKED",
        "INSERT INTO jobs|(id)|VALUES (1)|ON CONFLICT DO NOTHING",
        "WITH a AS (|  SELECT id FROM jobs|),|b AS (SELECT id FROM a)|UPDATE jobs|SET state = 'x'|FROM b|RETURNING jobs.id",
    ] {
        assert_eq!(
            statements(&pasted.replace('|', "\n    ")),
            statements(&pasted.replace('|', " "))
        );
    }
    assert_eq!(
        statements("with a as (select id from jobs) select id from a\n    delete from jobs").len(),
        2
    );
    assert_eq!(
        statements("select id from jobs\n    set-state: update jobs set state = 'x'").len(),
        2
    );
}

fn tables_without_lines(scenario: &Scenario) -> Vec<TableSchema> {
    let mut tables = scenario.program.databases[0].tables.clone();
    tables.iter_mut().for_each(TableSchema::forget_lines);
    tables
}

#[test]
fn a_key_that_a_dump_adds_belongs_to_its_table() {
    let tables = |lines: &str| {
        let scenario = language::parse(&format!("scenario s\ndatabase d\n  {lines}\n")).expect("a scenario");
        tables_without_lines(&scenario)
    };
    let dump = "CREATE SCHEMA app;\n  CREATE TABLE app.inbox\n  (\n    id int\n  );\n  COMMENT ON TABLE inbox IS 'seen';\n  \
                ALTER TABLE ONLY app.inbox ADD CONSTRAINT inbox_pkey PRIMARY KEY (id);";
    assert_eq!(tables(dump), tables("table inbox (id int primary key)"));
}

#[test]
fn migrations_change_the_declared_tables() {
    let parsed = |lines: &str| language::parse(&format!("scenario s\ndatabase d\n  {}\n", lines.replace("; ", "\n  ")));
    let tables = |lines: &str| tables_without_lines(&parsed(lines).expect("a scenario"));
    let migrated = "table a (id bigint, kind text unique not null default 'x'); create unique index one on a (id); \
        alter table a add column done boolean not null default false, add column if not exists kind int unique; \
        alter table a alter column id set default nextval('a_id_seq'::regclass), alter id set not null; \
        alter table a alter kind drop default, alter kind drop not null, drop constraint a_kind_key; \
        drop index one; drop index if exists two";
    assert_eq!(
        tables(migrated),
        tables("table a (id bigserial, kind text, done boolean not null default false)")
    );
    let errors = parsed("table a (id int); create unique index one on a (id); drop index two").expect_err("an error");
    assert_eq!(
        errors[0].to_string(),
        "line 5, column 14: There is no index or constraint `two`, only `one`."
    );
}
