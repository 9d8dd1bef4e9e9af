//! The statements of drivers and pools in a logged session. The levels and the pipelines were seen on PostgreSQL 15, with psycopg and asyncpg.

use crashpoint::import::{AnswerKind, GuessKind, Import, ImportAnswers, QuestionKind, SqlNote, log};

const ORDER: &str = "insert into orders (id) values (1)";
const EVENT: &str = "insert into outbox (order_id) values (1)";

fn imported(text: &str) -> Import {
    log(text, &ImportAnswers::new(), false)
}

fn simple(queries: &[&str]) -> String {
    let lines = queries.iter().map(|query| format!("[41] LOG:  statement: {query}\n"));
    lines.collect()
}

fn extended(transaction: &str, query: &str) -> String {
    format!("[41] {transaction} LOG:  execute <unnamed>: {query}\n")
}

/// The steps of all handlers, with the name of its table for an insert, and without the words `isolation level`.
fn steps(import: &Import) -> String {
    let lines = import.text.lines().filter_map(|line| line.strip_prefix("    "));
    let steps = lines.map(|line| match line.strip_prefix("insert into ") {
        Some(rest) => rest.split(' ').next().expect("a table").to_owned(),
        None => line.replace(" isolation level", ""),
    });
    steps.collect::<Vec<_>>().join("; ")
}

fn asks_about_pipeline(import: &Import) -> bool {
    let mut questions = import.questions.iter();
    questions.any(|question| question.id.kind == QuestionKind::Together)
}

#[test]
fn a_log_is_judged_as_without_the_reset_of_its_pool() {
    let text = include_str!("sql/pool-reset.log");
    assert_eq!(imported(text).text, imported(text.lines().next().expect("a line")).text);
    for reset in [
        "SET SESSION AUTHORIZATION DEFAULT;RESET ALL;CLOSE ALL;SELECT pg_catalog.pg_advisory_unlock_all();DISCARD TEMP",
        "DISCARD ALL",
        "ROLLBACK",
        "ROLLBACK; RESET ALL",
        "BEGIN; SELECT 1; COMMIT",
        "-- ping",
        "WITH RECURSIVE types AS (SELECT oid FROM pg_catalog.pg_type) SELECT * FROM types",
    ] {
        let import = imported(&simple(&[ORDER, EVENT, reset]));
        assert_eq!(import.text, imported(&simple(&[ORDER, EVENT])).text, "{reset}");
    }
}

#[test]
fn a_transaction_has_the_level_of_its_session() {
    let import = imported(include_str!("sql/session-level.log"));
    assert!(
        steps(&import).starts_with("begin serializable; select"),
        "{}",
        import.text
    );
    const SET: &str = "SET SESSION CHARACTERISTICS AS TRANSACTION ISOLATION LEVEL SERIALIZABLE";
    let cases: [(&[&str], &str); 17] = [
        (&[SET, "BEGIN READ WRITE"], "begin serializable"),
        (&[SET, "BEGIN ISOLATION LEVEL READ COMMITTED"], "begin"),
        (
            &[SET, "BEGIN", "SET TRANSACTION ISOLATION LEVEL READ COMMITTED"],
            "begin",
        ),
        (&[SET, "BEGIN", "SET TRANSACTION READ WRITE"], "begin serializable"),
        (
            &[SET, "SET SESSION CHARACTERISTICS AS TRANSACTION READ WRITE", "BEGIN"],
            "begin serializable",
        ),
        (&[SET, "RESET ALL", "BEGIN"], "begin"),
        (&[SET, "DISCARD ALL", "BEGIN"], "begin"),
        (&[SET, "SET default_transaction_isolation TO DEFAULT", "BEGIN"], "begin"),
        (&["BEGIN", SET], "begin"),
        (&["BEGIN", SET, "ROLLBACK", "BEGIN"], "begin"),
        (&["BEGIN", SET, "COMMIT", "BEGIN"], "begin serializable"),
        (
            &["SET default_transaction_isolation = 'repeatable read'", "BEGIN"],
            "begin repeatable read",
        ),
        (
            &[
                "SELECT set_config('default_transaction_isolation', 'serializable', false)",
                "BEGIN",
            ],
            "begin serializable",
        ),
        (
            &[
                "BEGIN",
                "SET LOCAL default_transaction_isolation = serializable",
                "COMMIT",
                "BEGIN",
            ],
            "begin",
        ),
        (
            &["BEGIN", "SET transaction_isolation = 'serializable'"],
            "begin serializable",
        ),
        (&["SET TRANSACTION ISOLATION LEVEL SERIALIZABLE", "BEGIN"], "begin"),
        (
            &["BEGIN ISOLATION LEVEL SERIALIZABLE", "COMMIT AND CHAIN"],
            "begin serializable",
        ),
    ];
    for (before, begin) in cases {
        let import = imported(&(simple(before) + &simple(&[ORDER, "COMMIT"])));
        assert_eq!(steps(&import), format!("{begin}; orders; commit"), "{before:?}");
    }
}

#[test]
fn a_single_write_has_the_level_of_its_session_and_of_no_other() {
    let first = simple(&["SET default_transaction_isolation = serializable", ORDER]);
    let second = simple(&[EVENT]).replace("[41]", "[42]");
    assert_eq!(
        steps(&imported(&(first + &second))),
        "begin serializable; orders; commit; outbox"
    );
}

#[test]
fn a_commit_within_a_query_begins_the_next_transaction() {
    let import = imported(&simple(&[&format!("{ORDER}; {EVENT}; COMMIT; {EVENT}")]));
    assert_eq!(steps(&import), "begin; orders; outbox; commit; begin; outbox; commit");
}

#[test]
fn writes_that_can_be_a_pipeline_get_a_question() {
    let text = include_str!("sql/pipeline.log");
    let import = imported(text);
    let [message, together] = &import.questions[..] else {
        panic!("{:?}", import.questions);
    };
    assert_eq!(
        [message.id.kind, together.id.kind],
        [QuestionKind::Sent, QuestionKind::Together]
    );
    let outcomes = together.answers.iter().flat_map(|(_, outcome)| outcome);
    assert_eq!(
        outcomes.map(|outcome| outcome.verdict.name()).collect::<Vec<_>>(),
        ["lost", "healthy"]
    );
    let answered = log(text, &vec![(together.id, AnswerKind::OneTransaction)], false);
    assert_eq!(steps(&answered), "begin; orders; outbox; commit");
    assert_eq!(answered.questions[1].chosen, 1);
}

#[test]
fn writes_that_cannot_be_a_pipeline_get_no_question() {
    for text in [
        simple(&[ORDER, EVENT]),
        extended("", ORDER) + &simple(&["SELECT 1"]) + &extended("", EVENT),
        ["BEGIN", ORDER, EVENT, "COMMIT"]
            .map(|query| extended("", query))
            .concat(),
        extended("3/4", ORDER) + &extended("3/5", EVENT),
    ] {
        let import = imported(&text);
        assert!(steps(&import).contains("orders; outbox"), "{text}");
        assert_eq!(steps(&import).contains("begin"), text.contains("BEGIN"), "{text}");
        assert!(!asks_about_pipeline(&import), "{text}");
    }
}

#[test]
fn the_id_of_a_transaction_shows_a_pipeline() {
    let formats: [fn(&str) -> String; 3] = [
        |query| extended("3/4", query),
        |query| format!(r#"{{"pid":41,"vxid":"3/4","error_severity":"LOG","message":"execute S_1: {query}"}}"#) + "\n",
        |query| {
            format!("2027-01-04 10:00:00 UTC,app,shop,41,,659.29,1,INSERT,,3/4,0,LOG,00000,\"execute S_1: {query}\"\n")
        },
    ];
    for format in formats {
        let import = imported(&[ORDER, EVENT].map(format).concat());
        assert_eq!(steps(&import), "begin; orders; outbox; commit");
        assert!(import.outcome.verdict.is_healthy() && !asks_about_pipeline(&import));
    }
}

#[test]
fn an_error_rolls_a_pipeline_back() {
    let error = format!("[41] 3/4 ERROR:  duplicate key\n[41] 3/4 STATEMENT:  {EVENT}\n");
    let import = imported(&(extended("3/4", ORDER) + &extended("3/4", EVENT) + &error));
    assert_eq!(steps(&import), "begin; orders; rollback");
}

#[test]
fn a_json_record_may_have_spaces_and_one_that_is_cut_off_is_named() {
    let record = |query| {
        format!(r#"{{ "pid" : 41, "detail": null, "error_severity" : "LOG", "message" : "statement: {query}" }}"#)
    };
    let cut = record(EVENT).replace(" }", "");
    let import = imported(&format!("{}\n{cut}\n", record(ORDER)));
    assert_eq!(steps(&import), "orders");
    let damaged = import
        .guesses
        .iter()
        .filter(|guess| guess.kind == GuessKind::Sql(SqlNote::DamagedRecord));
    assert_eq!(Vec::from_iter(damaged.map(|guess| guess.line)), [2]);
}
