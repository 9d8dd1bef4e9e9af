//! Isolation levels and two-phase commit in scenarios: write skew, retries after a serialization failure, transactions in doubt.

use crate::support;
use crate::support::sweep;
use crashpoint::base::value::Value;
use crashpoint::engine::simulation::trace::{Event, EventKind, StepOutcome};
use crashpoint::engine::simulation::{EVENTS_MAX, FaultFilter, Trace, World, run};
use crashpoint::judge::verdict::judge;
use crashpoint::language;
use crashpoint::model::expression::ErrorClass;
use crashpoint::model::program::{FindingKind, Scenario};

fn read(text: &str) -> Scenario {
    language::parse(text).unwrap_or_else(|found| panic!("{found:?}\n{text}"))
}

fn run_text(text: &str) -> (Scenario, Trace) {
    let scenario = read(text);
    let trace = run(&scenario.program, &support::faults(&scenario), EVENTS_MAX);
    (scenario, trace)
}

/// Write skew: two doctors are on call, and each goes off call if the other stays. After a serialization failure they retry.
fn on_call(level: &str) -> String {
    let mut text = String::from(
        "\
scenario on-call
database ward
  table doctors (name text primary key, on_call boolean not null)
  insert into doctors (name, on_call) values ('Ada', true), ('Bo', true)
",
    );
    for name in ["Ada", "Bo"] {
        text += &format!(
            "\
service {name} on ward
  at 0s
    repeat 3 times every 1s
      try
        begin isolation level {level}
        others = select name from doctors where on_call and name <> '{name}'
        if others
          update doctors set on_call = false where name = '{name}'
        commit
        break
      on serialization
        rollback
"
        );
    }
    text
}

fn still_on_call(world: &World) -> usize {
    let rows = world.rows(0, 0).into_iter();
    rows.filter(|(_, row)| row.get("on_call") == Some(&Value::Bool(true)))
        .count()
}

fn serialization_failures(trace: &Trace) -> usize {
    let failed = |event: &&Event| match &event.kind {
        EventKind::Step {
            outcome: StepOutcome::Failed(failure),
            ..
        } => failure.class == ErrorClass::Serialization,
        _ => false,
    };
    trace.events.iter().filter(failed).count()
}

#[test]
fn write_skew_takes_both_doctors_off_call_unless_serializable() {
    for (level, on_call_at_end, failures) in [
        ("read committed", 0, 0),
        ("repeatable read", 0, 0),
        ("serializable", 1, 1),
    ] {
        let (_, trace) = run_text(&on_call(level));
        assert_eq!(still_on_call(&trace.last), on_call_at_end, "{level}");
        assert_eq!(serialization_failures(&trace), failures, "{level}");
    }
}

#[test]
fn serializable_prevents_write_skew_at_every_crash_point() {
    let scenario = read(&on_call("serializable"));
    let mut crashes = 0;
    sweep(
        &scenario.program,
        &[],
        &FaultFilter::CRASH,
        EVENTS_MAX,
        &mut |crash, world, _| {
            let point = crash.location().point().expect("a crash point");
            crashes += 1;
            assert!(still_on_call(world) >= 1, "{:?}", point);
        },
    );
    assert!(crashes > 10, "{crashes} crashes");
}

/// Two-phase commit: a coordinator prepares a transaction in two databases, then commits both.
const TRANSFER: &str = "\
scenario transfer
database north
  table accounts (id int primary key, balance int not null)
  insert into accounts (id, balance) values (1, 100)
database south
  table deposits (id int primary key, amount int not null)
service Coordinator on north, south
  at 0s
    begin on north
    update accounts set balance = balance - 30 where id = 1
    prepare transaction 'transfer-7' on north
    begin on south
    insert into deposits (id, amount) values (7, 30)
    prepare transaction 'transfer-7' on south
    commit prepared 'transfer-7' on north
    second: commit prepared 'transfer-7' on south
service Reader on north
  at 10s update accounts set balance = balance - 1 where id = 1
promise no north.accounts where balance > 70
";

fn in_doubt(world: &World) -> Vec<String> {
    let names = world.in_doubt().map(|(database, name)| format!("{database} {name}"));
    names.collect()
}

#[test]
fn two_phase_commit_commits_in_both_databases() {
    let (scenario, trace) = run_text(TRANSFER);
    assert_eq!(in_doubt(&trace.last), [""; 0]);
    assert_eq!(trace.last.rows(1, 0).len(), 1);
    assert!(judge(&scenario, &trace.last).is_empty());
}

#[test]
fn a_crashed_coordinator_leaves_prepared_transactions_that_block_others() {
    let (scenario, trace) = run_text(&format!(
        "{TRANSFER}crash after Coordinator.prepare-transaction.2 never\n"
    ));
    assert_eq!(in_doubt(&trace.last), ["0 transfer-7", "1 transfer-7"]);
    assert_eq!(trace.last.lock_waits().len(), 1, "the reader never gets the lock");
    let findings = judge(&scenario, &trace.last);
    let kinds: Vec<FindingKind> = findings.iter().map(|finding| finding.kind).collect();
    assert_eq!(kinds, [FindingKind::Blocked]);
}

#[test]
fn a_transaction_in_doubt_survives_a_database_crash_and_is_blocked() {
    let alone = TRANSFER.replace(
        "  at 10s update accounts set balance = balance - 1 where id = 1\n",
        "  at 10s sleep 1s\n",
    );
    let faults = "crash after Coordinator.prepare-transaction.1 never\ndown north at 5s for 5s\n";
    let (scenario, trace) = run_text(&format!("{alone}{faults}"));
    assert_eq!(in_doubt(&trace.last), ["0 transfer-7"]);
    assert!(trace.last.lock_waits().is_empty());
    let findings = judge(&scenario, &trace.last);
    assert_eq!(findings[0].kind, FindingKind::Blocked);
}

/// A relay that remembers the last id it has sent. The transaction of the first row commits after that of the second.
fn relay_by_position(condition: &str, open_for: &str) -> String {
    format!(
        "\
scenario relay
  until 1min
database shop
  table outbox (id serial primary key, event text not null, writer xid8 not null default pg_current_xact_id())
  table position (last int not null)
  insert into position (last) values (0)
broker rabbit
  queue events
service Slow on shop
  at 1s
    begin
    insert into outbox (event) values ('first')
    sleep {open_for}
    commit
service Fast on shop
  at 2s insert into outbox (event) values ('second')
service Relay on shop
  every 10s
    position = select last from position
    rows = select id, event from outbox where id > :position.last {condition} order by id
    for row in rows
      publish events (id = row.id, body = row.event)
      update position set last = :row.id
promise one rabbit.events for each shop.outbox matching effect.id = cause.id
  waiting in shop.outbox where id = cause.id and id > 1
"
    )
}

const OLDER: &str = "and writer < pg_snapshot_xmin(pg_current_snapshot())";

#[test]
fn a_relay_that_asks_for_the_oldest_open_transaction_skips_no_row() {
    assert_eq!(support::kinds(&relay_by_position("", "15s")), ["lost"]);
    for condition in [
        OLDER,
        "and writer < txid_snapshot_xmin(txid_current_snapshot())",
        "and xmin::text::bigint < pg_snapshot_xmin(pg_current_snapshot())::text::bigint",
        "and outbox.xmin < pg_snapshot_xmin(pg_current_snapshot())",
    ] {
        assert_eq!(
            support::kinds(&relay_by_position(condition, "15s")),
            [""; 0],
            "{condition}"
        );
    }
}

#[test]
fn rows_behind_an_open_transaction_are_blocked() {
    assert_eq!(support::kinds(&relay_by_position(OLDER, "7d")), ["blocked"]);
}

#[test]
fn a_snapshot_names_the_open_transactions() {
    let text = "\
scenario snapshots
database shop
  table log (at serial, own bigint, seen text)
service A on shop
  at 1s
    begin
    insert into log (own) values (pg_current_xact_id())
    sleep 10s
    rollback
service B on shop
  at 2s insert into log (own, seen) values (pg_current_xact_id(), pg_current_snapshot())
  at 3s insert into log (seen) values (pg_current_snapshot())
  at 20s insert into log (seen) values (pg_current_snapshot())
service C on shop
  at 4s
    begin isolation level repeatable read
    first = select count(*) from log
    sleep 20s
    insert into log (seen) values (pg_current_snapshot())
    commit
";
    let (_, trace) = run_text(text);
    let rows = trace.last.rows(0, 0).into_iter();
    let seen: Vec<String> = rows.map(|(_, row)| row.values()[2].to_string()).collect();
    // Transaction 1 is open until 11 s. A transaction gets its id with its first change, after the statement's snapshot.
    assert_eq!(seen, ["1:1:", "1:3:1", "4:4:", "1:4:1"]);
}

#[test]
fn key_share_with_skip_locked_skips_a_row_whose_key_is_being_changed() {
    let text = "\
scenario key-share
database shop
  table t (id int primary key, k int unique)
  insert into t (id, k) values (1, 1)
outside seen (id int)
service Writer on shop
  at 0s
    begin
    update t set k = 2 where id = 1
    sleep 10s
    rollback
service Reader on shop
  at 1s
    rows = select id from t for key share skip locked
    if rows call seen (id = rows.id)
promise no seen
";
    assert_eq!(support::kinds(text), [""; 0]);
}

#[test]
fn key_share_in_repeatable_read_fails_after_a_committed_change_of_a_key() {
    let text = "\
scenario key-share
database shop
  table t (id int primary key, k int unique)
  insert into t (id, k) values (1, 1)
outside seen (id int)
service Writer on shop
  at 1s update t set k = 2 where id = 1
service Reader on shop
  at 0s
    begin isolation level repeatable read
    select id from t
    sleep 2s
    select id from t for key share
    on serialization done
    call seen (id = 1)
promise no seen
";
    assert_eq!(support::kinds(text), [""; 0]);
}

#[test]
fn waiting_for_a_prepared_transaction_is_no_deadlock_with_its_former_session() {
    let text = "\
scenario prepared
database shop
  table t (id int primary key, k int)
  insert into t (id, k) values (1, 1), (2, 2)
outside seen (id int)
service Writer on shop
  at 0s
    begin
    update t set k = 3 where id = 1
    sleep 2s
    prepare transaction 'x'
    update t set k = 3 where id = 2
    on deadlock call seen (id = 1)
service Reader on shop
  at 1s
    begin
    update t set k = 4 where id = 2
    update t set k = 4 where id = 1
    on deadlock call seen (id = 2)
    commit
service Coordinator on shop
  at 10s commit prepared 'x'
promise no seen
";
    assert_eq!(support::kinds(text), [""; 0]);
}
