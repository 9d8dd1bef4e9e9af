//! A `for each` promise that holds only through an earlier version of a row decides nothing.

use super::{copied, headline, suggested, verdict};
use crashpoint::base::texts::Language;

const BY_ID: &str = "promise one db.copy for each db.source matching effect.id = cause.id";
const BY_STATUS: &str =
    "promise one db.copy for each db.source matching effect.id = cause.id and effect.status = cause.status";

/// The run is not green, and the suggested promise shows the difference.
#[track_caller]
fn assert_open(text: &str) {
    assert_eq!(verdict(text), "nothing-promised", "{text}");
    let deciding = &suggested(text)[0];
    assert!(deciding.contains(" agrees with "), "{deciding}");
    assert_eq!(
        verdict(&format!("{text}{deciding}\n")),
        "wrong value",
        "{text}{deciding}"
    );
}

#[test]
fn a_copy_that_ends_unlike_its_source_is_not_healthy() {
    let text = copied("update source set status = 'canceled'", BY_STATUS);
    assert_open(&text);
    assert_eq!(
        suggested(&text),
        ["promise db.copy agrees with db.source matching effect.id = cause.id comparing effect.status = cause.status"]
    );
    let said = headline(&text, Language::En);
    assert!(
        said.contains("an earlier version of row 1 in `db.source`: `status` was changed later"),
        "{said}"
    );
}

#[test]
fn a_changed_or_deleted_row_on_either_side_leaves_the_end_open() {
    assert_open(&copied("update copy set status = 'canceled'", BY_STATUS));
    assert_open(&copied("delete from copy", BY_ID));
    let sent = "publish events (id = 1, status = 'active')\nupdate source set status = 'canceled'";
    assert_open(&copied(sent, &BY_STATUS.replace("db.copy", "bus.events")));
    assert_open(&copied("delete from source where id = 1", BY_ID));
    assert_open(&copied("update copy set id = 2", BY_ID));
}

#[test]
fn a_copy_that_follows_its_source_is_healthy() {
    for later in [
        "update source set status = 'canceled'\nupdate copy set status = 'canceled'",
        "delete from source\ndelete from copy",
    ] {
        assert_eq!(verdict(&copied(later, BY_STATUS)), "healthy", "{later}");
    }
    assert_eq!(
        verdict(&copied("update source set status = 'canceled'", BY_ID)),
        "healthy"
    );
}

#[test]
fn a_status_that_moves_on_is_healthy_and_one_that_goes_back_is_not() {
    let of_cause = "promise one db.copy for each db.source where status = 'active' matching effect.id = cause.id";
    assert_eq!(
        verdict(&copied("update source set status = 'done'", of_cause)),
        "healthy"
    );
    let of_effect = "promise one db.copy where status = 'paid' for each db.source matching effect.id = cause.id";
    let then = |status: &str| {
        copied(
            &format!("update copy set status = 'paid'\nupdate copy set status = '{status}'"),
            of_effect,
        )
    };
    assert_eq!(verdict(&then("shipped")), "healthy");
    assert_open(&then("active"));
}

#[test]
fn a_cause_that_only_a_fault_takes_back_leaves_the_end_open() {
    let text = "scenario pay
database db
  table orders (id int primary key, status text)
outside bank (order_id int)
service Shop on db
  at 1s
    insert into orders (id, status) values (1, 'new')
    call bank (order_id = 1)
    on timeout update orders set status = 'failed'
promise one bank for each db.orders where status <> 'failed' matching effect.order_id = cause.id
";
    assert_eq!(verdict(text), "healthy");
    assert_open(&format!("{text}lose reply Shop.call-bank.1\n"));
    let deletes = text.replace("update orders set status = 'failed'", "delete from orders where id = 1");
    assert_open(&format!("{deletes}lose reply Shop.call-bank.1\n"));
}

#[test]
fn another_promise_about_the_end_of_the_copy_decides() {
    let with = |other: &str| {
        verdict(&copied(
            "update source set status = 'canceled'",
            &format!("{BY_STATUS}\npromise {other}"),
        ))
    };
    assert_eq!(with("value (select status from copy) = 'active'"), "healthy");
    assert_eq!(with("value (select count(*) from copy) = 1"), "nothing-promised");
    assert_eq!(
        with("value (select status from source) = 'canceled'"),
        "nothing-promised"
    );
    assert_eq!(
        with("db.copy agrees with db.source matching effect.id = cause.id"),
        "nothing-promised"
    );
    let deleted = |other: &str| verdict(&copied("delete from copy", &format!("{BY_ID}\npromise {other}")));
    assert_eq!(deleted("no db.copy"), "healthy");
    assert_eq!(deleted("no db.copy where status = 'failed'"), "nothing-promised");
    let on_purpose =
        "promise one db.copy.changes where change = 'insert' for each db.source matching effect.id = cause.id";
    assert_eq!(verdict(&copied("delete from copy", on_purpose)), "healthy");
}

#[test]
fn a_relay_or_cleanup_that_deletes_sent_rows_is_healthy() {
    let polls = "every 5s\n    rows = select id from outbox where not sent\n    for row in rows\n      publish events (id = row.id)\n      ";
    for relay in [
        format!("{polls}delete from outbox where id = :row.id"),
        format!("{polls}update outbox set sent = true where id = :row.id\n  at 1min delete from outbox where sent"),
        "every 5s\n    rows = delete from outbox returning id\n    for row in rows\n      publish events (id = row.id)"
            .to_owned(),
        "follow outbox as c\n    if c.change = 'insert' publish events (id = c.id)\n  at 1min delete from outbox"
            .to_owned(),
    ] {
        for sets in [
            "db.outbox for each db.orders",
            "bus.events for each db.outbox",
            "db.parcels for each db.outbox",
        ] {
            let text = format!(
                "scenario relay
database db
  table orders (id int primary key)
  table outbox (id int primary key, sent boolean not null default false)
  table parcels (id int primary key)
broker bus
  queue events
service Shop on db
  at 1s
    insert into orders (id) values (1)
    insert into outbox (id) values (1)
service Relay on db
  {relay}
service Store on db
  receive events as m
    insert into parcels (id) values (:m.id)
    ack m
promise one {sets} matching effect.id = cause.id
"
            );
            assert_eq!(verdict(&text), "healthy", "{text}");
        }
    }
}

const PROJECTION: &str = "scenario projection
database db
  table plans (id int primary key, status text)
broker bus
  queue events
service Billing
  at 1s publish events (id = 'a', plan = 7, status = 'trial')
  at 2s publish events (id = 'b', plan = 7, status = 'active')
service View on db
  receive events as m
    store: insert into plans (id, status) values (:m.plan, :m.status) on conflict (id) do update set status = excluded.status
    on error
      nack m after 5s
      done
    ack m
promise at least one db.plans for each bus.events matching effect.id = cause.plan and effect.status = cause.status
";

#[test]
fn a_row_may_move_on_to_a_later_message_but_not_back_to_an_earlier_one() {
    assert_eq!(verdict(PROJECTION), "healthy");
    assert_open(&format!("{PROJECTION}refuse View.store.1\n"));
}

#[test]
fn a_change_that_a_crash_keeps_from_an_outside_copy_leaves_the_end_open() {
    let text = "scenario crm
database db
  table customers (id int primary key, status text)
outside crm (id int, status text)
service App on db
  at 1s save('active')
  at 2s save('canceled')
  handle save(status)
    store: insert into customers (id, status) values (1, :status) on conflict (id) do update set status = excluded.status
    call crm (id = 1, status = status)
promise at least one crm for each db.customers matching effect.id = cause.id and effect.status = cause.status
";
    assert_eq!(verdict(text), "healthy");
    assert_open(&format!("{text}crash after App.store.2\n"));
}
