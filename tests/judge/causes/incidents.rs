//! Explanations of common incidents, each with the sentence that names its cause.

use super::judged;
use crashpoint::base::texts::Language;
use crashpoint::judge::verdict;
use crashpoint::judge::why::Explainer;

/// The explanation of the worst finding, or why the run is healthy.
fn cause(text: &str) -> String {
    let (scenario, trace, findings) = judged(text);
    let why = match findings.first() {
        Some(finding) => Explainer::new(&scenario, &trace).why(finding),
        None => Explainer::new(&scenario, &trace).why_healthy(),
    };
    why.conclusion(&scenario.program, Language::En)
}

#[track_caller]
fn assert_cause(text: &str, expected: &str) {
    let found = cause(text);
    assert!(found.contains(expected), "{found}");
}

/// A relay whose outbox has one row.
fn relay(steps: &str, rest: &str) -> String {
    format!(
        "scenario relay
  until 1min
database shop
  table outbox (id int primary key, sent_at timestamptz)
  insert into outbox (id) values (5)
broker bus
  queue events
service Relay on shop
  every 1s
    rows = select id from outbox where sent_at is null
    for row in rows
{steps}
{rest}
promise one bus.events for each shop.outbox matching effect.id = cause.id
"
    )
}

const MARK: &str = "      update outbox set sent_at = now() where id = :row.id\n";
const SEND: &str = "      publish events (id = row.id)\n";

#[test]
fn a_relay_that_marks_an_initial_row_before_sending_it_loses_the_message() {
    assert_cause(
        &relay(&format!("{MARK}{SEND}"), "crash after Relay.update-outbox.1"),
        "Relay set sent_at in the outbox before the work was done. Relay crashed after the update of outbox",
    );
}

#[test]
fn a_row_that_only_a_dead_process_would_take_is_stuck_because_it_does_not_restart() {
    let text = relay(&format!("{SEND}{MARK}"), "crash after Relay.select-outbox.1 never");
    let waiting = format!("{text}  waiting in shop.outbox where id = cause.id and sent_at is null\n");
    assert_cause(
        &waiting,
        "Relay crashed after the select from outbox and before the publish, and does not restart",
    );
}

/// A ledger that adds each deposit to a balance.
fn ledger(rest: &str) -> String {
    format!(
        "scenario ledger
database books
  table accounts (id int primary key, balance int not null)
  insert into accounts (id, balance) values (1, 0)
broker bus
  queue deposits
service Web
  at 0s publish deposits (id = 'd1', amount = 40)
service Ledger on books
  receive deposits as m
    update accounts set balance = balance + :m.amount where id = 1
    ack m
{rest}
promise value (select balance from accounts) = 40
"
    )
}

#[test]
fn a_balance_that_a_redelivery_raises_again_is_explained_by_the_redelivery() {
    assert_cause(
        &ledger("crash after Ledger.update-accounts.1"),
        "Ledger crashed after the update of accounts and before the acknowledgement, so the queue delivered the unacknowledged \
         message again.",
    );
}

#[test]
fn stock_that_a_retried_call_lowers_again_is_explained_by_the_lost_reply() {
    let text = "scenario stock
database warehouse
  table stock (item text primary key, amount int not null)
  insert into stock (item, amount) values ('lamp', 8)
service Shop
  at 0s
    repeat 3 times
      try
        call Warehouse.reserve('lamp')
        break
      on timeout
        sleep 1s
service Warehouse on warehouse
  handle reserve(item)
    update stock set amount = amount - 1 where item = :item
lose reply Shop.call-Warehouse-reserve.1
promise value (select amount from stock) = 7
";
    assert_cause(
        text,
        "The reply to Shop was lost at the call to Warehouse.reserve, so Shop repeated the call to Warehouse.reserve.",
    );
}

/// Two receivers that send parcels.
fn parcels(queue: &str, rest: &str) -> String {
    format!(
        "scenario parcels
broker bus
  queue orders {queue}
outside carrier (parcel int)
service Web
  at 0s
    publish orders (id = 3)
    publish orders (id = 4)
service Ship x2
  receive orders as m
    call carrier (parcel = m.id)
    on refused done
    ack m
{rest}
promise one carrier for each bus.orders matching effect.parcel = cause.id
"
    )
}

#[test]
fn a_receiver_that_is_paused_before_its_first_step_loses_its_lease() {
    assert_cause(
        &parcels("lease 20s", "pause before Ship.call-carrier.1 for 1min"),
        "Ship#1 was paused when the lease of its message ended",
    );
}

#[test]
fn a_crash_before_the_first_step_of_a_delivery_is_survived_by_a_redelivery() {
    let found = cause(&parcels("lease 20s", "crash before Ship.call-carrier.1"));
    assert!(
        found.starts_with("Ship#1 crashed before the call to carrier."),
        "{found}"
    );
    assert!(
        found.ends_with("The message was not acknowledged, so it came again."),
        "{found}"
    );
}

#[test]
fn a_later_acknowledgement_moves_the_offset_past_a_message_that_failed() {
    let text = parcels("partitions 1", "refuse Ship.call-carrier.1").replace("Ship x2", "Ship");
    assert_cause(
        &text,
        "Ship acknowledged a later message, and in a partition that acknowledges all earlier ones too.",
    );
}

#[test]
fn an_outage_without_a_request_changes_nothing() {
    assert_cause(
        &parcels("", "down carrier at 1min for 10s"),
        "The outage of carrier interrupted no work",
    );
}

#[test]
fn a_balance_that_two_services_raise_names_both() {
    let text = ledger("service Nightly on books\n  at 1h update accounts set balance = balance + 40 where id = 1");
    assert_cause(
        &text,
        "Ledger had written 40 to the table “accounts”, and then Nightly changed it to 80.",
    );
}

#[test]
fn a_message_without_an_id_is_named_by_its_first_value() {
    let (scenario, _, findings) = judged(
        "scenario no-id
database stock
  table widgets (id serial primary key, sku text)
broker bus
  queue deliveries lease 30s
service Supplier
  at 0s publish deliveries (sku = 'W-77', amount = 2)
service Stock on stock
  receive deliveries as m
    insert into widgets (sku) values (:m.sku)
    ack m
crash after Stock.insert-widgets.1 restart 5s
promise one stock.widgets for each bus.deliveries matching effect.sku = cause.sku
",
    );
    assert_eq!(
        [Language::En, Language::De].map(|language| verdict::sentence(&findings[0], &scenario, language)),
        [
            "The row for delivery W-77 was written to the table “widgets” twice.",
            "Die Zeile zu Nachricht W-77 wurde zweimal in Tabelle widgets geschrieben."
        ]
    );
    let stored = verdict::subject_label(&findings[0].subject, &scenario.program);
    assert_eq!(stored, "delivery null", "baselines have this name");
}
