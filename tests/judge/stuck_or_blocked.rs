//! *Stuck* and *blocked*: does a service still try to process what is left?

use crate::support::kinds;

/// Jobs 1 to 3 in a table, and a worker with this block, which runs every 10 s.
fn worker(until: &str, tables: &str, block: &str) -> String {
    format!(
        "\
scenario jobs
{until}
database app
  table jobs (id int primary key, state text not null default 'open')
  table done (id int primary key)
{tables}
  insert into jobs (id) values (1), (2), (3)
service Worker on app
  every 10s
{block}
promise no app.jobs where id = 3
"
    )
}

#[test]
fn a_row_is_blocked_while_a_statement_asks_for_it() {
    let key = "  table closed (key int primary key)\n  insert into closed (key) values (2), (3)";
    for (expected, tables, block) in [
        // A hole in the numbers: the worker reads the row each time and waits for the one before it.
        (
            "blocked",
            "",
            "    rows = select id from jobs where id > 1 order by id\n    for row in rows\n      if row.id <> 4 break\n      delete from jobs where id = :row.id",
        ),
        // Head-of-line blocking: `limit` leaves it out.
        (
            "blocked",
            "",
            "    row = select id from jobs order by id limit 1\n    insert into done (id) values (:row.id)\n    on duplicate done",
        ),
        // A key that nobody opens again excludes it.
        (
            "blocked",
            key,
            "    row = select id from jobs where id not in (select key from closed) order by id limit 1\n    if not row done\n    delete from jobs where id = :row.id",
        ),
        // No worker looks for this state.
        (
            "stuck",
            "",
            "    rows = select id from jobs where state = 'new'\n    for row in rows\n      delete from jobs where id = :row.id",
        ),
        // Counting is no attempt.
        (
            "stuck",
            "",
            "    n = select count(*) from jobs\n    if n.count > 9\n      delete from jobs",
        ),
    ] {
        assert_eq!(kinds(&worker("  until 5min", tables, block)), [expected], "{block}");
    }
    // Whether the text has `until` makes no difference.
    let idle = "    row = select id from jobs where id not in (select key from closed) order by id limit 1\n    if not row done\n    delete from jobs where id = :row.id";
    assert_eq!(kinds(&worker("", key, idle)), ["blocked"]);
}

#[test]
fn an_outage_at_the_end_does_not_hide_who_asks() {
    let first = "    row = select id from jobs order by id limit 1\n    insert into done (id) values (:row.id)\n    on duplicate done";
    let text = worker("  until 1min", "", first) + "down app at 35s for 5min\n";
    assert_eq!(kinds(&text), ["blocked"]);
}

#[test]
fn a_lock_blocks_only_what_waits_for_it() {
    let text = "\
scenario locks
database app
  table held (id int primary key)
  table forgotten (id int primary key)
  insert into held (id) values (1)
  insert into forgotten (id) values (1)
service Holder on app
  at 1s
    begin
    update held set id = 2 where id = 1
    prepare transaction 'x'
service Worker on app
  at 2s delete from held where id = 1
promise no app.held
promise no app.forgotten
";
    assert_eq!(kinds(text), ["stuck", "blocked"]);
}

/// One message, and a receiver with this block.
fn receiver(rules: &str, block: &str) -> String {
    format!(
        "\
scenario receiver
  until 10min
broker b
  queue jobs {rules}
outside bank (id int) takes 30d
service Web
  at 1s publish jobs (id = 1)
  at 2s publish jobs (id = 2)
service Worker
  receive jobs as m
{block}
promise no b.jobs where id = 2
"
    )
}

#[test]
fn a_message_is_blocked_while_it_is_delivered_or_waits_behind_one() {
    for (expected, rules, block) in [
        ("blocked", "lease 30s", "    fail"),
        ("blocked", "", "    fail"),
        ("blocked", "", "    if m.id = 1 fail\n    ack m"),
        ("blocked", "", "    call bank (id = m.id)\n    ack m"),
        ("blocked", "lease 30s", "    nack m after 1min"),
        // The worker has forgotten to acknowledge, and its connection stays open.
        ("stuck", "", "    done"),
    ] {
        assert_eq!(kinds(&receiver(rules, block)), [expected], "{rules}\n{block}");
    }
}
