//! The end of a connection, whatever its reason: no part of a transaction takes effect alone, and the program sees an error.

use crate::support::{faults, read, run_text};
use crashpoint::base::texts::Language;
use crashpoint::engine::simulation::trace::{EventKind, StepOutcome};
use crashpoint::judge::verdict;

/// The results are model-labelled, from the sources that each text names.
#[test]
fn every_text_about_a_product_gives_its_stated_result() {
    let (mut count, mut unmet) = (0, Vec::new());
    for folder in ["brokers", "databases"] {
        let folder = format!("{}/tests/fixtures/{folder}", crate::ROOT);
        for file in std::fs::read_dir(folder).expect("a folder") {
            let text = std::fs::read_to_string(file.expect("a file").path()).expect("a text");
            if text.contains("-- Source: ") {
                let (scenario, trace) = (read(&text), run_text(&text));
                assert!(scenario.has_expectation, "{text}");
                let assessment = verdict::assess(&scenario, &faults(&scenario), &trace.last, trace.ended);
                let problem = verdict::unmet_expectation(&scenario, &assessment, Language::En);
                unmet.extend(problem.map(|problem| format!("{}: {problem}", scenario.id)));
                count += 1;
            }
        }
    }
    assert!(count > 60 && unmet.is_empty(), "{count} texts\n{}", unmet.join("\n"));
}

/// Faults that concern the step `S.second` and the party `p`, each with the end of that step's line.
const FAULTS: [(&str, &str); 11] = [
    ("lose request S.second.1", ""),
    ("lose reply S.second.1", ""),
    ("lose request S.begin.1", ""),
    ("lose reply S.begin.1", ""),
    ("down p before S.second.1 for 2s", ""),
    ("down p during S.second.1 for 2s", ""),
    ("down p at 3s for 2s", ""),
    ("cut S p before S.second.1 for 2s", ""),
    ("cut S p at 3s for 5min", ""),
    ("pause before S.second.1 for 5min", ""),
    ("delay S.second.1 by 2s", " within 1s"),
];

/// A transaction of three writes that ignores every error.
fn careless(head: &str, write: impl Fn(u8) -> String, within: &str, fault: &str) -> String {
    let steps = [
        "begin on p".to_owned(),
        write(1),
        "sleep 10s".to_owned(),
        format!("second: {}{within}", write(2)),
        write(3),
        "commit on p".to_owned(),
    ];
    let body = steps
        .map(|step| format!("    {step}\n    on error sleep 3s\n"))
        .concat();
    format!("scenario s\n{head}\n  at 1s\n{body}{fault}\n")
}

#[test]
fn a_database_transaction_is_all_or_nothing() {
    let head = "database p\n  table t (id int primary key)\nservice S on p";
    for (fault, within) in FAULTS.into_iter().chain([("refuse S.second.1", "")]) {
        let text = careless(head, |id| format!("insert into t (id) values ({id})"), within, fault);
        let stored = run_text(&text).last.rows(0, 0).len();
        assert_eq!(stored, if fault.starts_with("pause") { 3 } else { 0 }, "{text}");
    }
}

#[test]
fn a_broker_transaction_is_all_or_nothing() {
    let mut committed = 0;
    for product in ["", "like rabbitmq", "like artemis", "like servicebus", "like kafka"] {
        for client in ["retries off", "retries 1min", "retries 1min send buffer 5ms"] {
            let head = format!("broker p {product}\n  queue q\nservice S\n  client p {client}");
            for ((fault, within), how) in FAULTS.into_iter().flat_map(|own| [(own, ""), (own, " async")]) {
                let text = careless(&head, |id| format!("publish q (id = {id}){how}"), within, fault);
                // A commit waits for an `async` publish only in a client that has a buffer or retries.
                if how.is_empty() || within.is_empty() {
                    let stored = run_text(&text).last.queue(0).message_count();
                    assert!(stored == 0 || stored == 3, "{stored} messages:\n{text}");
                    committed += usize::from(stored == 3);
                }
            }
        }
    }
    assert!(committed > 30, "{committed}");
}

/// The results of the steps of a pass whose statement `lost` never arrives.
fn after_loss(before: &str, after: &[&str]) -> Vec<String> {
    let rest: String = after
        .iter()
        .map(|step| format!("    {step}\n    on error ignored = 1\n"))
        .collect();
    let trace = run_text(&format!(
        "scenario s
database d
  table t (id int primary key)
service S on d
  at 1s
    {before}
    lost: select id from t
    on timeout ignored = 1
{rest}lose request S.lost.1
"
    ));
    let results = trace.events.iter().filter_map(|event| match &event.kind {
        EventKind::Step {
            outcome: StepOutcome::Failed(failure),
            ..
        } => Some(format!("{:?}", failure.class)),
        EventKind::Step { .. } => Some("ok".to_owned()),
        _ => None,
    });
    results.skip(2).collect()
}

#[test]
fn errors_last_until_the_program_gives_up_what_it_has_lost() {
    const READ: &str = "select id from t";
    const GONE: &str = "Unreachable";
    assert_eq!(after_loss(READ, &[READ]), ["ok"]);
    assert_eq!(
        after_loss("begin", &[READ, "commit", READ, "rollback", READ]),
        [GONE, GONE, GONE, GONE, "ok"]
    );
    assert_eq!(
        after_loss("begin", &[READ, "begin", READ, "commit"]),
        [GONE, "ok", "ok", "ok"]
    );
    let lock = "select pg_advisory_lock(1)";
    assert_eq!(
        after_loss(lock, &[READ, "begin", "rollback", READ]),
        [GONE, GONE, GONE, "ok"]
    );
}

#[test]
fn a_deadline_for_a_lock_leaves_no_lock_behind() {
    let trace = run_text(
        "scenario s
database d
  table t (id serial primary key)
service S x2 on d
  at 1s
    select pg_advisory_lock(1) within 2s
    on timeout done
    insert into t (id) values (1)
    sleep 5s
  at 20s
    select pg_advisory_lock(1) within 2s
    insert into t (id) select max(id) + 1 from t
",
    );
    assert_eq!(trace.last.rows(0, 0).len(), 3);
}

#[test]
fn a_savepoint_rescues_a_transaction_from_a_refusal() {
    let text = include_str!("../fixtures/databases/postgres-refused-statement.crash")
        .replace("    event:", "    savepoint attempt\n    event:")
        .replace("      again:", "      rollback to attempt\n      again:");
    assert_eq!(run_text(&text).last.rows(0, 1).len(), 1);
}

#[test]
fn a_deadline_ends_the_connection_behind_its_request() {
    let deliveries = |body: &str| {
        let trace = run_text(&format!(
            "scenario s
broker b like rabbitmq
  queue q
  queue out
service P
  at 1s publish q (id = 1)
service S
  receive q as m
    {body}
delay S.slow.1 by 2s
"
        ));
        let events = trace.events.iter();
        events
            .filter(|event| matches!(event.kind, EventKind::Delivery { .. }))
            .count()
    };
    assert_eq!(deliveries("slow: ack m within 1s\n    on timeout done"), 1);
    assert_eq!(
        deliveries("slow: publish out (id = 1) within 1s\n    on timeout done\n    ack m"),
        2
    );
}
