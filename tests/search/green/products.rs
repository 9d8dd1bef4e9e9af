//! `like` follows the current release of its product, and a value is PostgreSQL's or is refused. Each fixture names its right result.

use super::{command, fixture, replaced, streams};
use crate::support;
use crashpoint::export::link::{self, SharedScenario, SharedView};
use crashpoint::language::product_choice::set_product;

fn text(name: &str) -> String {
    fixture(&format!("../products/{name}"))
}

#[track_caller]
fn assert_fails(text: &str, phrases: &[&str]) {
    let (status, out) = command(&["check"], text);
    let is_said = phrases.iter().all(|phrase| out.contains(phrase));
    assert!(status == 1 && is_said, "{phrases:?}: {out}");
}

#[track_caller]
fn assert_green(text: &str) {
    let (status, out) = command(&["check", "--strict"], text);
    assert_eq!(status, 0, "{out}\n{text}");
}

#[test]
fn each_input_has_its_right_result_or_an_error_with_advice() {
    for (name, said) in [
        ("cast-varchar", "lost without any crash"),
        ("collation-cursor", "lost if the database d sorts texts as `en_US` does"),
        (
            "epoch-expiry",
            ":11:1: error: This line compares the clock with a Unix time",
        ),
        ("float-balance", "stuck without any crash"),
        ("kafka-share-group", "as in `queue NAME lease 30s attempts 5 drop"),
        ("rabbit-confirms", "lost if the client waits for no publisher confirm"),
        ("rabbit-nack-forever", "blocked without any crash"),
        ("regex-check", "blocked without any crash"),
        ("smallint-product", "blocked without any crash"),
        // A poll that takes a message for a dead process has the effect of a crash before the first step.
        ("sqs-poll-of-dead-process", "dead-lettered"),
    ] {
        assert_fails(&text(name), &[said]);
    }
    assert_green(&text("django-deferred"));
}

#[test]
fn the_advice_of_each_error_leads_to_the_right_result() {
    let in_the_past = replaced(&text("epoch-expiry"), "1700000000", "-3600");
    assert_eq!(support::kinds(&in_the_past), ["lost"]);
    let unreadable = replaced(&text("regex-check"), "~ '^[0-9]+$'", "similar to '[0-9]+'");
    assert_fails(&unreadable, &[":5:38: error: Crashpoint cannot evaluate this `check`"]);
    assert_fails(
        &replaced(&text("kafka-share-group"), " like kafka", ""),
        &["error: lost"],
    );
    assert_green(&replaced(&text("kafka-share-group"), " lease 30s attempts 5 drop", ""));
    let padded = replaced(&text("cast-varchar"), "varchar(9)", "char(9)");
    assert_fails(&padded, &["The nearest is `::varchar(9)`"]);
}

#[test]
fn a_unix_time_is_refused_wherever_it_meets_the_clock() {
    let design = |row: &str, condition: &str| {
        format!(
            "scenario s\ndatabase d\n  table t (id bigint, ends bigint, body jsonb)\n  insert into t values ({row})\n\
             service S on d\n  at 1s delete from t where {condition}\n"
        )
    };
    let seconds = "extract(epoch from now())";
    for (row, condition, is_refused) in [
        ("1, 1700000000, null", format!("ends < {seconds}"), true),
        ("1, 1700000000000, null", format!("ends < {seconds} * 1000"), true),
        (
            "1, 0, '{\"exp\": 1700000000}'",
            format!("(body->>'exp')::bigint < {seconds}"),
            true,
        ),
        ("1, 0, null", "to_timestamp(1700000000) < now()".to_owned(), true),
        ("1700000000, 60, null", format!("id > 0 and ends < {seconds}"), false),
        (
            "1, 1700000000, null",
            "to_timestamp(ends) > to_timestamp(1600000000)".to_owned(),
            false,
        ),
    ] {
        let result = crashpoint::language::parse(&design(row, &condition));
        assert_eq!(result.is_err(), is_refused, "{row}: {condition}");
    }
}

#[test]
fn a_check_that_cannot_be_read_is_an_error_only_if_a_step_writes_its_column() {
    let design = |script: &str, step: &str| {
        format!(
            "scenario s\ndatabase d\n  create table t (id int, mail text constraint valid check (mail ~ '\\w@'));\n{script}\
             service S on d\n  at 1s {step}\n"
        )
    };
    for (script, step, is_refused) in [
        ("", "insert into t (id) values (1)", false),
        ("", "update t set id = 2 where mail = 'a'", false),
        ("", "insert into t (id, mail) values (1, 'a')", true),
        ("", "insert into t values (1, 'a')", true),
        ("", "update t set mail = 'a'", true),
        (
            "  alter table t drop constraint valid;\n",
            "update t set mail = 'a'",
            false,
        ),
    ] {
        let result = crashpoint::language::parse(&design(script, step));
        assert_eq!(result.is_err(), is_refused, "{script}{step}");
    }
}

#[test]
fn a_pattern_that_the_server_may_read_otherwise_is_refused() {
    for (condition, is_refused) in [
        (r"name ~ '^(?:[[:digit:]]|\.)\S{1,3}$'", false),
        (r"name ~ '\\w'::text", false),
        ("name ~ 'ä'", false),
        ("name ~* 'ä'", true),
        (r"name ~ '\w'", true),
        (r"name ~ '\bx'", true),
        (r"name ~ '(a)\1'", true),
        ("name ~ '[[:alpha:]]'", true),
        ("name ~ '(?m)^a'", true),
        ("name ~ '(a'", true),
        ("name ~ '((a{99}){99}){99}'", true),
        ("name ~ name", true),
    ] {
        let text = format!(
            "scenario s\ndatabase d\n  table t (name text)\nservice S on d\n  at 1s delete from t where {condition}\n"
        );
        assert_eq!(crashpoint::language::parse(&text).is_err(), is_refused, "{condition}");
    }
}

#[test]
fn a_stated_collation_is_the_only_one() {
    let design = text("collation-cursor");
    assert_green(&replaced(&design, "database d", "database d collate \"C\""));
    assert_green(&replaced(&design, "id text primary", "id text collate \"C\" primary"));
    let in_english = replaced(&design, "database d", "database d collate \"en_US\"");
    assert_eq!(support::kinds(&in_english), ["lost"]);
}

#[test]
fn a_design_on_rabbitmq_fails_until_it_states_what_it_needs() {
    let design = replaced(&text("publisher-confirms"), "lose request Relay.publish-orders.1\n", "");
    let stating = |words: &str| {
        replaced(
            &design,
            "Relay on shop\n",
            &format!("Relay on shop\n  client bus {words}\n"),
        )
    };
    assert!(support::kinds(&text("publisher-confirms")).is_empty());
    assert_fails(
        &design,
        &["no publisher confirm", "`client BROKER confirms on persistence on`"],
    );
    assert_fails(&stating("persistence on"), &["no publisher confirm"]);
    assert_fails(
        &stating("confirms on"),
        &["are not persistent", "was not persistent, and the broker went down"],
    );
    assert_green(&stating("confirms on persistence on"));
    assert_green(
        &replaced(&stating("confirms on"), "like rabbitmq", "like rabbitmq-quorum")
            .replace("queue orders", "queue orders dead failed\n  queue failed"),
    );
    assert_fails(&text("rabbitmq-message-in-restart"), &["lost"]);

    // A transaction has the answer to its commit.
    let publish = "      publish orders (id = row.id)\n";
    let in_transaction = format!("      begin on bus\n{publish}      commit on bus\n");
    assert_green(&replaced(&stating("persistence on"), publish, &in_transaction));
    let transient = replaced(&stating("confirms on"), publish, &in_transaction);
    assert_fails(&transient, &["are not persistent"]);
}

#[test]
fn a_repair_on_rabbitmq_states_confirms_and_persistence() {
    let dual_write = replaced(&text("rabbitmq-message-in-restart"), "down bus at 10s for 15s\n", "");
    let dual_write = replaced(&dual_write, "promise one", "promise at least one");
    let turned_off = replaced(&text("publisher-confirms"), "lose request Relay.publish-orders.1\n", "")
        .replace("Relay on shop\n", "Relay on shop\n  client bus confirms off\n");
    for design in [text("rabbit-confirms"), dual_write, turned_off] {
        let (_, repaired, _) = streams(&["repair", "--text=1"], &design);
        assert_eq!(repaired.matches("confirms on persistence on").count(), 1, "{repaired}");
        assert_green(&repaired);
    }
}

#[test]
fn the_client_of_sqs_makes_three_attempts() {
    let design = fixture("../brokers/sqs-short-outage");
    for (fault, kinds) in [
        ("down b at 1s for 1100ms", &[][..]),
        ("down b at 1s for 1200ms", &["lost"]),
        ("lose request Shop.publish-placed.1", &[]),
    ] {
        assert_eq!(
            support::kinds(&replaced(&design, "down b at 1s for 10s", fault)),
            kinds,
            "{fault}"
        );
    }
    let (_, trace) = command(&["trace"], &design);
    assert_eq!(trace.matches("publish-placed").count(), 3, "{trace}");
    let patient = replaced(&design, "Shop on d\n", "Shop on d\n  client b retries 9 times\n");
    assert!(support::kinds(&patient).is_empty());
}

#[test]
fn a_lease_on_kafka_waits_in_a_comment_and_a_link_with_one_still_runs() {
    let generic = replaced(&text("kafka-share-group"), "b like kafka", "b");
    let on_kafka = set_product(&generic, "b", Some("kafka")).expect("a broker");
    assert!(
        on_kafka.contains("queue jobs /* lease 30s */ /* attempts 5 */ drop"),
        "{on_kafka}"
    );
    assert!(support::kinds(&on_kafka).is_empty());
    assert_eq!(set_product(&on_kafka, "b", None), Some(generic));

    let opened = |text: String| {
        let shared = SharedScenario {
            text,
            view: SharedView::default(),
        };
        let fragment = link::encode(&shared).expect("a link");
        crashpoint::language::parse(&link::decode(&fragment).expect("a scenario").content.text)
    };
    assert!(opened(replaced(&text("kafka-share-group"), " attempts 5 drop", "")).is_ok());
    assert!(opened(text("kafka-share-group")).is_err());
}

#[test]
fn the_import_keeps_floating_point_columns() {
    for kind in ["DOUBLE PRECISION", "double(10,2)"] {
        let imported = crashpoint::import::tables(&format!("create table t (price {kind});"), false).text;
        assert!(imported.contains("(price double precision)"), "{imported}");
    }
}

#[test]
fn comments_and_routines_decide_no_dialect_and_any_end_closes_a_note() {
    let file = |name: &str| {
        std::fs::read_to_string(format!("{}/tests/fixtures/products/{name}", crate::ROOT)).expect("a file")
    };
    let table = "create table t (id int primary key, note text default 'ENGINE=InnoDB');\n";
    for script in [
        file("prisma-comment.sql"),
        format!("{table}comment on table t is 'was a table `t` with auto_increment';"),
        format!("{table}create function f() returns text language sql as $$ select 'x'::nvarchar $$;"),
    ] {
        let imported = crashpoint::import::tables(&script, false).text;
        assert!(!imported.contains("Translated from"), "{imported}");
    }
    for end in ["end note", "endhnote", "end rnote"] {
        let (_, out) = command(
            &["import"],
            &replaced(&file("hnote.puml"), "\nend note\n", &format!("\n{end}\n")),
        );
        assert!(
            out.contains("publish OrderPlaced") && !out.contains("line 5") && !out.contains("line 6"),
            "{out}"
        );
    }
}
