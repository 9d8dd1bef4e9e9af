//! PostgreSQL logs become scenarios.

use crashpoint::base::limits;
use crashpoint::base::texts::Language;
use crashpoint::import::{Import, ImportAnswers, import_text};
use crashpoint::language;

fn imported(text: &str, keeps_values: bool) -> Import {
    let import = import_text(text, 0, &ImportAnswers::new(), keeps_values).expect("a log");
    language::parse(&import.text).expect("a scenario");
    import
}

#[test]
fn a_log_is_read_whatever_its_prefix_is() {
    for prefix in [
        "2026-01-01 10:00:00.123 CET [4711] app@shop ",
        "2026-01-01 10:00:00 UTC [4711-1] ",
        "2026-01-01 10:00:00 UTC:10.0.0.1(53412):app@shop:[4711]:",
        "user=app,db=shop,pid=4711 ",
        "4711 2026-01-01 10:00:00.123 CET ",
        "",
    ] {
        let log = format!(
            "{prefix}LOG:  statement: BEGIN\n\
             {prefix}LOG:  execute <unnamed>: INSERT INTO orders (id, note)\n\tVALUES ($1, $2)\n\
             {prefix}DETAIL:  parameters: $1 = '7', $2 = 'O''Brien, Jim'\n\
             {prefix}LOG:  statement: INSERT INTO missing (id) VALUES (1)\n\
             {prefix}ERROR:  relation \"missing\" does not exist\n\
             {prefix}STATEMENT:  INSERT INTO missing (id) VALUES (1)\n\
             {prefix}LOG:  statement: COMMIT\n"
        );
        let text = imported(&log, true).text;
        assert!(text.contains("run(7, 'O''Brien, Jim')"), "{prefix}\n{text}");
        assert!(
            text.contains("begin\n    INSERT INTO orders (id, note) VALUES (:v1, :v2)\n    rollback"),
            "{prefix}\n{text}"
        );
        assert!(text.contains("is rolled back: INSERT INTO missing"), "{prefix}\n{text}");
        assert!(!text.contains("table missing"), "{prefix}\n{text}");
        assert!(!imported(&log, false).text.contains("Brien"));
    }
}

#[test]
fn the_relay_in_a_log_is_asked_when_it_marks_a_row() {
    let order = |id: u32| {
        [
            "BEGIN",
            "INSERT INTO orders (id) VALUES (N)",
            "INSERT INTO outbox (id) VALUES (N)",
            "COMMIT",
        ]
        .map(|statement| {
            format!(
                "[11] LOG:  statement: {}\n",
                statement.replace("(N)", &format!("({id})"))
            )
        })
        .concat()
    };
    let relay = "[12] LOG:  statement: SELECT id FROM outbox WHERE sent_at IS NULL LIMIT 100\n\
                 [12] LOG:  statement: UPDATE outbox SET sent_at = now() WHERE id = 7\n";
    let import = imported(&(order(7) + &order(8) + relay), false);
    // The pooled connection 11 runs one program twice.
    assert_eq!(import.text.matches("INSERT INTO orders").count(), 1, "{}", import.text);
    assert_eq!(import.text.matches("\ncrash ").count(), 1, "{}", import.text);
    let outcomes = import.questions[1].answers.iter().flat_map(|(_, outcome)| outcome);
    assert_eq!(
        outcomes.map(|outcome| outcome.verdict.name()).collect::<Vec<_>>(),
        ["duplicate", "lost"]
    );
}

fn logged(session: usize, statements: &[&str]) -> String {
    let line = |statement: &&str| format!("2026-12-01 10:00:00.000 UTC [{session}] LOG:  statement: {statement}\n");
    statements.iter().map(line).collect()
}

/// Requests of a pool of 20 connections.
fn orders(count: usize) -> String {
    let order = |id: usize| {
        let order =
            format!("INSERT INTO orders (id, email) VALUES ({id}, 'u{id}@example.org') /* by u{id}@example.org */");
        let event = format!("INSERT INTO outbox (id, body) VALUES ({id}, 'placed')");
        logged(1000 + id % 20, &["BEGIN", &order, &event, "COMMIT"])
    };
    (0..count).map(order).collect()
}

fn notes(import: &Import) -> String {
    import.report(Language::En).join("\n")
}

#[test]
fn columns_that_no_insert_names_get_the_defaults_that_the_relay_needs() {
    let import = imported(include_str!("sql/f01-serial-id.log"), false);
    assert!(
        import.text.contains("id serial") && import.text.contains("sent boolean default false"),
        "{}",
        import.text
    );
    assert_eq!(import.outcome.verdict.name(), "duplicate", "{}", import.text);
    assert!(notes(&import).contains("so they are guessed; compare with your table: outbox ("));
}

#[test]
fn rounds_of_a_relay_with_different_numbers_of_rows_are_one_service() {
    let poll = "SELECT id FROM outbox WHERE status = 'new' ORDER BY id LIMIT 10";
    let mark = |id: usize| format!("UPDATE outbox SET status = 'sent' WHERE id = {id}");
    let mut log = logged(11, &["INSERT INTO outbox (body) VALUES ('placed')"]);
    for round in 0..8 {
        log += &logged(12, &[poll]);
        (0..round % 3).for_each(|row| log += &logged(12, &[&mark(10 * round + row)]));
    }
    let import = imported(&log, false);
    assert_eq!(import.text.matches("\nservice ").count(), 2, "{}", import.text);
    assert_eq!(import.outcome.verdict.name(), "duplicate", "{}", import.text);
}

#[test]
fn a_flow_at_the_end_of_a_long_log_is_read() {
    let log = orders(1000) + &logged(77, &["BEGIN", "INSERT INTO refunds (id) VALUES (1)", "COMMIT"]);
    let import = imported(&log, false);
    assert!(import.text.contains("    INSERT INTO refunds"), "{}", import.text);
    assert!(notes(&import).contains("only the first 3 runs of this flow are taken, of 1000 × Session1"));
    assert!(
        !import.text.contains("example.org") && !import.text.contains("not judged"),
        "{}",
        import.text
    );
}

#[test]
fn a_log_can_begin_with_other_lines() {
    let log = "2026-12-01 09:00:00.000 UTC [5] LOG:  checkpoint starting: time\n".repeat(201) + &orders(40);
    assert!(imported(&log, false).text.contains("    INSERT INTO outbox"));
}

#[test]
fn json_and_csv_are_read() {
    let csv = "2026-01-05 10:00:00 UTC,\"app\",\"shop\",101,\"[local]\",659.65,1,\"idle\",2026-01-05 09:00:00 UTC,3/4,0,LOG,00000,\
               \"statement: insert into orders (id)\n values (1)\",,,,,,,,,\"psql\"";
    for log in [include_str!("sql/f12-jsonlog.log"), csv] {
        let text = imported(log, true).text;
        assert!(
            text.contains("run(1)\n  handle run(v1)\n    insert into orders (id) values (:v1)\n"),
            "{text}"
        );
    }
}

#[test]
fn a_scenario_that_does_something_else_than_the_log_is_not_judged() {
    let flows: String = (0..13)
        .map(|n| {
            logged(
                20 + n,
                &[&format!("INSERT INTO t{} (id) VALUES (1)", "x".repeat(4 * n))],
            )
        })
        .collect();
    for (other, subject) in [
        (
            logged(9, &["UPDATE orders SET email = 'x' WHERE id = 555"]),
            "UPDATE orders",
        ),
        (
            logged(9, &["INSERT INTO audit (id) SELECT count(*) OVER () FROM orders"]),
            "INSERT INTO audit",
        ),
        (logged(9, &["CALL archive('u1@example.org')"]), "CALL archive("),
        (logged(9, &["SELECT enqueue(5)"]), "SELECT enqueue("),
        (flows, "INSERT INTO tx"),
    ] {
        let import = imported(&(orders(2) + &other), false);
        assert!(
            notes(&import).contains(&format!("correct it, and add a promise: {subject}")),
            "{}",
            import.text
        );
        assert!(
            !import.text.contains("\npromise") && !import.text.contains("example.org"),
            "{}",
            import.text
        );
        assert!(!import.outcome.verdict.is_healthy());
    }
}

#[test]
fn isolation_levels_savepoints_and_queries_of_several_statements_stay() {
    let log = logged(
        11,
        &["BEGIN", "SET TRANSACTION ISOLATION LEVEL SERIALIZABLE", "SAVEPOINT s"],
    ) + &logged(
        11,
        &[
            "ROLLBACK TO SAVEPOINT s",
            "INSERT INTO orders (id) VALUES (1)",
            "COMMIT",
        ],
    ) + &logged(12, &["INSERT INTO jobs (id) VALUES (1); NOTIFY jobs"]);
    let text = imported(&log, false).text.replace("\n    ", "; ");
    assert!(
        text.contains("begin isolation level serializable; SAVEPOINT s; ROLLBACK TO SAVEPOINT s; INSERT"),
        "{text}"
    );
    assert!(
        text.contains("begin; INSERT INTO jobs (id) VALUES (:v1); NOTIFY jobs; commit"),
        "{text}"
    );
}

#[test]
fn a_log_without_a_change_gives_no_scenario() {
    let import = imported(&logged(11, &["SELECT id FROM orders"]), false);
    assert!(import.nothing_read(Language::En).is_some());
}

#[test]
fn only_values_become_variables() {
    let log = logged(
        11,
        &["INSERT INTO orders (id, \"line 2\", total) VALUES (1, 'a', 12.50)"],
    );
    let text = imported(&log, false).text;
    assert!(
        text.contains("(id, \"line 2\", total) VALUES (:v1, :v2, :v3)"),
        "{text}"
    );
}

#[test]
fn past_a_limit_the_answers_are_not_tried() {
    let insert = format!(
        "INSERT INTO notes (body) VALUES ('{}')",
        "x".repeat(limits::LOG_STATEMENT_BYTES)
    );
    let is_tried = |log: &str| imported(log, false).questions[0].answers[1].1.is_some();
    assert!(is_tried(&orders(1)));
    assert!(!is_tried(&(orders(1) + &logged(9, &[&insert]))));
}

fn log_of(flows: usize, statement: impl Fn(usize, usize) -> String) -> String {
    let line = |flow, statement: &str| format!("2024-05-01 10:00:00.000 UTC [{flow}] LOG:  statement: {statement}\n");
    let flow = |flow| {
        let statements = (2..limits::LOG_STATEMENTS).map(|number| line(flow, &statement(flow, number)));
        line(flow, "begin") + &String::from_iter(statements) + &line(flow, "commit")
    };
    (1..=flows).map(flow).collect()
}

#[test]
fn each_of_many_tables_is_declared() {
    let text = imported(include_str!("../fixtures/silent/many-tables.log"), false).text;
    assert_eq!(text.matches("\n  table t").count(), 21, "{text}");
}

#[test]
#[ignore = "slow: make test-all"]
fn each_table_of_a_log_is_declared_up_to_the_limits() {
    let insert = |flow, number| format!("insert into t{flow}_{number} (id, note) values ({number}, 'a')");
    let text = imported(&log_of(limits::LOG_FLOWS, insert), false).text;
    let statements = limits::LOG_FLOWS * (limits::LOG_STATEMENTS - 2);
    assert_eq!(text.matches("\n  table t").count(), statements);
    assert_eq!(text.matches("\n    insert into t").count(), statements);
}

#[test]
fn each_statement_that_cannot_be_read_becomes_a_comment() {
    let statement = |_, number| match number % 2 {
        0 => format!("insert into t{number} (id) values (soundex{number}(1))"),
        _ => format!("insert into t{number} (id) values (1)"),
    };
    let text = imported(&log_of(1, statement), false).text;
    assert_eq!(text.matches("\n    insert into t").count(), 49);
    assert!(text.contains("not judged") && !text.contains("\npromise"), "{text}");
}

#[test]
fn a_log_whose_scenario_is_too_large_is_an_error() {
    let wide = "x".repeat(150);
    let insert = |flow, number| format!("insert into t{flow}_{number} (a{wide}, b{wide}) values (1, 2)");
    let errors = imported(&log_of(limits::LOG_FLOWS, insert), false).table.errors;
    assert!(errors[0].text(Language::En).contains("gives no valid scenario"));
}

#[test]
fn both_sides_of_a_join_get_the_columns_that_it_uses() {
    let log = "LOG:  statement: insert into copies (n) select o.n from orders o join users u using (user_id)\n";
    let text = imported(log, false).text;
    assert!(
        text.contains("table orders (user_id int, n int)") && text.contains("table users (user_id int)"),
        "{text}"
    );
}

#[test]
fn the_name_of_a_constraint_is_no_column() {
    let log = "LOG:  statement: insert into seen (ref) values ('a') on conflict on constraint seen_key do nothing\n";
    let text = imported(log, false).text;
    assert!(text.contains("\n  table seen (ref text)\n"), "{text}");
}

#[test]
fn a_log_whose_only_flow_is_too_large_says_so() {
    let log = log_of(1, |_, number| {
        format!("insert into a{number} values (1); insert into b{number} values (1)")
    });
    let import = import_text(&log, 0, &ImportAnswers::new(), false).expect("a log");
    let reason = import.nothing_read(Language::En).expect("a reason");
    assert!(reason.contains("is too large"), "{reason}");
}

#[test]
fn the_columns_of_a_log_come_from_each_part_of_its_statements() {
    for (statement, tables) in [
        (
            "update stock s set amount = amount - 1, seen = now() where s.sku = 'a' and not blocked returning s.id",
            vec!["stock (amount int, seen timestamptz, sku text, blocked boolean, id int primary key)"],
        ),
        (
            "insert into carts (owner, n) values ('a', 1) on conflict (owner) do update set n = carts.n + excluded.n",
            vec!["carts (owner text, n int, unique (owner))"],
        ),
        (
            "delete from jobs where id in (select j.id from jobs j join users u on u.id = j.user_id where u.name = 'a' order by j.id limit 1 for update of j skip locked)",
            vec![
                "jobs (id int primary key, user_id int)",
                "users (id int primary key, name text)",
            ],
        ),
        (
            "with next as (select id from jobs where state = 'new') update jobs set tries = 1 from next where jobs.id = next.id",
            vec!["jobs (id int primary key, state text, tries int)"],
        ),
        (
            "insert into archive (ref) select code from orders where total > 5",
            vec!["archive (ref int)", "orders (code int, total int)"],
        ),
        (
            "insert into pairs values (1, 'a')",
            vec!["pairs (column1 int, column2 text)"],
        ),
    ] {
        let text = imported(&format!("LOG:  statement: {statement}\n"), false).text;
        let declared = Vec::from_iter(text.lines().filter_map(|line| line.strip_prefix("  table ")));
        assert_eq!(declared, tables, "{text}");
        assert!(!text.contains("\n--     "), "{text}");
    }
}
