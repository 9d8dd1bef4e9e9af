//! `REQUEST for each`: one request whose entries succeed or fail one by one.

use super::consumers::{calls, calls_of, why};
use crate::support::run_text;

/// Reports the ids of the failed entries to `report`, and 0 if the whole request failed.
fn sending(request: &str, rest: &str) -> String {
    format!(
        "scenario t
database d
  table source (id int primary key)
  table copy (id int primary key)
  insert into source (id) values (1), (2), (3)
broker b
  queue q
  queue small capacity 2
outside report (id int)
outside store (id int) takes 2s
service S on d
  at 1s
    rows = select id from source order by id
    failed = []
    put: failed = {request}
    on error call report (id = 0)
    for row in failed call report (id = row.id)
{rest}
"
    )
}

const CALL: &str = "call store (id = row.id) for each row in rows";
const INSERT: &str = "insert into copy (id) values (:row.id) for each row in rows";
const PUBLISH: &str = "publish q (id = row.id) for each row in rows";

/// The number of entries that took effect.
fn stored(text: &str) -> usize {
    let trace = run_text(text);
    let state = trace.last.canonical(&trace.program);
    let is_entry = |line: &&str| ["store ", "d.copy ", "q "].iter().any(|place| line.starts_with(place));
    state.lines().filter(is_entry).count()
}

#[test]
fn refuse_strikes_an_entry_and_any_other_fault_the_whole_request() {
    for request in [CALL, INSERT, PUBLISH] {
        for (fault, reported, count) in [
            ("", "", 3),
            ("refuse S.put.1", "1", 2),
            ("refuse S.put.2+", "2 3", 1),
            ("lose request S.put.2", "0", 0),
            ("lose reply S.put.2", "0", 3),
            ("lose reply S.put.1\nrefuse S.put.3", "0", 2),
            ("delay S.put.3 by 1s", "", 3),
            ("crash before S.put.2", "", 0),
            ("crash during S.put.2", "", 3),
            ("crash after S.put.1", "", 3),
            ("pause before S.put.2 for 1s", "", 3),
        ] {
            let text = sending(request, fault);
            let trace = run_text(&text);
            assert_eq!(
                (&*calls(&trace), stored(&text)),
                (reported, count),
                "{request}: {fault}"
            );
            assert!(trace.struck.iter().all(Option::is_some), "{request}: {fault}");
        }
    }
}

#[test]
fn the_party_refuses_entries_by_its_own_rules() {
    assert_eq!(calls_of(&sending(&PUBLISH.replace(" q ", " small "), "")), "3");
    let known = "service Early on d\n  at 0s insert into copy (id) values (2)";
    assert_eq!(calls_of(&sending(INSERT, known)), "2");
}

#[test]
fn an_entry_waits_for_a_lock_and_the_others_follow() {
    let holder =
        "service Holder on d\n  at 0s\n    begin\n    insert into copy (id) values (2)\n    sleep 5s\n    rollback";
    let text = sending(INSERT, holder);
    assert_eq!((&*calls_of(&text), stored(&text)), ("", 3));
}

#[test]
fn the_request_takes_its_time_once_and_has_no_crash_point_inside() {
    let trace = run_text(&sending(CALL, ""));
    assert!(trace.ended_at < 3_100, "{}", trace.ended_at);
    let points = trace.crash_points.iter().filter(|own| &*own.point.step.step == "put");
    assert_eq!(points.count(), 1);
    let late = sending(&format!("{CALL} within 1s"), "");
    assert_eq!((&*calls_of(&late), stored(&late)), ("0", 3));
}

#[test]
fn an_outage_fails_the_whole_request_and_an_empty_list_sends_nothing() {
    let text = sending(CALL, "down store at 2s for 5s");
    assert_eq!((&*calls_of(&text), stored(&text)), ("0", 0));
    let empty = sending(
        "call store (id = row.id) for each row in (select id from copy)",
        "refuse S.put.1",
    );
    assert_eq!(run_text(&empty).struck, [None]);
}

#[test]
fn a_client_with_retries_repeats_the_whole_request_unless_its_process_ends() {
    for (client, fault, reported, count) in [
        ("retries 1min", "down b at 0s for 20s", "", 3),
        ("retries 1min", "down b at 0s for 2min", "0", 0),
        ("retries 1min", "lose request S.put.1+", "0", 0),
        ("retries 1min", "down b at 0s for 20s\ndown S at 5s for 1s", "", 0),
        ("retries 1min", "lose reply S.put.2", "", 6),
        ("retries 1min idempotence on", "lose reply S.put.2", "", 3),
    ] {
        let text = sending(PUBLISH, fault).replace("  at 1s", &format!("  client b {client}\n  at 1s"));
        assert_eq!(
            (&*calls_of(&text), stored(&text)),
            (reported, count),
            "{client}: {fault}"
        );
    }
}

#[test]
fn a_relay_that_marks_all_rows_loses_the_refused_one() {
    let text = "scenario t
database d
  table outbox (id int primary key, sent boolean not null default false)
  insert into outbox (id) values (1), (2), (3)
broker b
  queue q
service Relay on d
  every 5s
    rows = select id from outbox where not sent order by id
    publish q (id = r.id) for each r in rows
    mark: update outbox set sent = true where id = :r.id for each r in rows
refuse Relay.publish-q.2
promise one b.q for each d.outbox matching effect.id = cause.id
";
    assert!(why(text).contains("nothing sent entry 2 of 3 again"), "{}", why(text));
    let trace = run_text(text);
    let told =
        |event| crashpoint::judge::describe::event(event, &trace.program, &[], crashpoint::base::texts::Language::En);
    assert!(
        trace
            .events
            .iter()
            .any(|event| told(event).contains("publish-q (entry 2 in this run)"))
    );
}
