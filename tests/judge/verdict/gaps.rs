//! Gaps in promises: a run is not healthy if a fault can do damage there.

use super::judged;
use crashpoint::base::texts::Language;
use crashpoint::change::suggest::suggestions;
use crashpoint::judge::verdict::{Verdict, assess};
use crashpoint::model::program::Fault;

/// Verdict, notes and the promises that are suggested.
fn assessed(text: &str) -> (Verdict, Vec<String>, Vec<String>) {
    let (scenario, trace, _) = judged(text);
    let faults: Vec<Fault> = scenario.faults.iter().map(|line| line.fault.clone()).collect();
    let assessment = assess(&scenario, &faults, &trace.last, trace.ended);
    let notes = assessment.notes.iter();
    let notes = notes.map(|note| note.sentence(&scenario, &faults, Language::En));
    let missing = suggestions(&scenario, &assessment.notes).into_iter();
    let missing = missing.filter(|found| assessment.notes.iter().any(|note| note.leaves_open(found.about)));
    (
        assessment.verdict,
        notes.collect(),
        missing.map(|found| found.text).collect(),
    )
}

#[test]
fn a_payment_that_a_crash_prevents_is_not_healthy_without_a_promise() {
    let text = "\
scenario prevented
database shop
  table orders (id int primary key)
broker bus
  queue placed
outside bank (order_id int)
service Shop on shop
  at 0s
    insert into orders (id) values (12)
    publish placed (id = 12)
    call bank (order_id = 12)
crash after Shop.publish-placed.1
promise one bus.placed for each shop.orders matching effect.id = cause.id
";
    let (verdict, notes, missing) = assessed(text);
    assert_eq!(verdict, Verdict::NothingPromised);
    assert_eq!(notes, ["Nothing is promised about `bank`."]);
    assert_eq!(
        missing,
        ["promise one bank for each shop.orders matching effect.order_id = cause.id"]
    );
}

/// A worker that pays and sends a receipt for each payment.
const RECEIPTS: &str = "\
scenario receipts
  until 1min
database shop
  table orders (id int primary key, state text default 'new')
  insert into orders (id) values (12)
outside bank (payment text, order_id int)
outside mail (payment text)
service Pay on shop
  every 10s
    order_row = select id from orders where state = 'new'
    if not order_row done
    payment = fresh('pay')
    call bank (payment = payment, order_id = order_row.id)
    call mail (payment = payment)
    update orders set state = 'paid' where id = :order_row.id
promise one mail for each bank matching effect.payment = cause.payment
";

#[test]
fn a_second_payment_is_not_healthy_if_promises_speak_only_of_its_receipt() {
    assert_eq!(assessed(RECEIPTS).0, Verdict::Healthy);
    let (verdict, notes, missing) = assessed(&format!("{RECEIPTS}crash after Pay.call-mail.1\n"));
    assert_eq!(verdict, Verdict::NothingPromised);
    let repeated = "`bank` was called 2 times, without the faults once. No promise limits that.";
    assert!(notes.iter().any(|note| note == repeated), "{notes:?}");
    let wanted = "promise one bank for each shop.orders matching effect.order_id = cause.id";
    assert!(missing.iter().any(|line| line.starts_with(wanted)), "{missing:?}");
}

#[test]
fn promises_that_never_find_anything_to_check_promise_nothing() {
    let text = |table: &str| {
        format!(
            "\
scenario idle
database shop
  table orders (id int primary key)
  table archive (id int primary key)
broker bus
  queue placed
service Shop on shop
  at 0s
    insert into orders (id) values (12)
    publish placed (id = 12)
crash before Shop.insert-orders.1
promise one bus.placed for each shop.{table} matching effect.id = cause.id
"
        )
    };
    // Before the first order nothing is owed, and the promise has something to check in other runs.
    assert_eq!(assessed(&text("orders")).0, Verdict::Healthy);
    let archive = text("archive").replace("bus.placed for", "bus.placed where id > 100 for");
    let (verdict, notes, _) = assessed(&archive);
    assert_eq!(verdict, Verdict::NothingPromised);
    assert!(
        notes.contains(
            &"The promise about `shop.archive` checks nothing: it finds no entry there, not even without faults."
                .to_owned()
        ),
        "{notes:?}"
    );
}
