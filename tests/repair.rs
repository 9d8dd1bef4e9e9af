//! Repairs: the smallest known change of a program that holds at every crash point.

use crashpoint::program::Fault;
use crashpoint::repair::{Repair, RepairSearch};
use crashpoint::search::CrashSweep;
use crashpoint::verdict::{self, Verdict};
use crashpoint::{scenarios, simulation, text_error};
use std::rc::Rc;

fn repaired(text: &str) -> Option<Repair> {
    let scenario = text_error::read(text).expect("a valid text");
    let mut search = RepairSearch::new(text, &scenario);
    while !search.advance(100_000) {}
    search.found().cloned()
}

fn preset(id: &str) -> &'static str {
    scenarios::find(id).expect("a preset").text
}

/// The verdict of a text under its own faults, and how many of its crash points hold.
fn tried(text: &str) -> (Verdict, (usize, usize)) {
    let scenario = Rc::new(text_error::read(text).expect("a valid text"));
    let faults: Vec<Fault> = scenario.faults.iter().map(|line| line.fault.clone()).collect();
    let (world, ended) = simulation::end_of(&scenario.program, &faults, 10_000);
    let verdict = verdict::assess(&scenario, &faults, &world, ended).verdict;
    (verdict, CrashSweep::of(&scenario, &faults, 10_000).holding())
}

fn promises(text: &str) -> Vec<&str> {
    let lines = text.lines().skip_while(|line| !line.starts_with("promise"));
    lines.collect()
}

#[test]
fn repair_holds_at_every_crash_point_and_keeps_the_promises() {
    for id in ["O1", "O2", "O5", "O6", "I1", "I5", "I10", "P4"] {
        let repair = repaired(preset(id)).unwrap_or_else(|| panic!("no repair for {id}"));
        let (verdict, (holding, points)) = tried(&repair.text);
        assert_eq!((verdict, holding), (Verdict::Healthy, points), "{id}: {}", repair.text);
        assert_eq!(promises(&repair.text), promises(preset(id)), "{id}");
    }
}

/// The consumer acknowledges before its work, so a crash between them loses the message.
const ACK_FIRST: &str = "\
scenario own

database d
  table done (id int primary key)
broker b
  queue q

service Sender
  at 0s publish q (id = 7)
service Worker on d
  receive q as job
    ack job
    insert into done (id) values (:job.id) on conflict do nothing

crash after Worker.ack.1 restart 5s

promise one d.done for each b.q matching effect.id = cause.id
  waiting in b.q where id = cause.id
";

#[test]
fn smallest_edit_wins() {
    let repair = repaired(ACK_FIRST).expect("a repair");
    assert_eq!(repair.rules, ["acknowledge-last"]);
    let expected = ACK_FIRST
        .replace("    ack job\n    insert", "    insert")
        .replace("do nothing\n", "do nothing\n    ack job\n");
    assert_eq!(
        repair.text.replace("Worker.ack.1", ""),
        expected.replace("Worker.ack.1", "")
    );
}

#[test]
fn no_repair_is_offered_that_leaves_nothing_to_do() {
    // The party takes no key, so nothing on our side keeps a repeated call from a second effect.
    let text = "\
scenario own

broker b
  queue q
outside printer (page int)

service Sender
  at 0s publish q (id = 7)
service Worker
  receive q as job
    call printer (page = 1)
    ack job

crash after Worker.call-printer.1 restart 5s

promise at most 1 printer
";
    assert_eq!(repaired(text), None);
}

#[test]
fn more_than_half_of_the_broken_presets_have_a_known_repair() {
    let is_broken = |text: &str| {
        let mut lines = text.lines();
        lines.any(|line| line.starts_with("expect ") && !line.contains("healthy"))
    };
    let broken = || scenarios::all().iter().filter(|preset| is_broken(preset.text));
    let without: Vec<&str> = broken()
        .filter(|preset| repaired(preset.text).is_none())
        .map(|preset| preset.id)
        .collect();
    assert!(without.len() * 2 < broken().count(), "no repair for {without:?}");
}

/// Saves, charges, then sends a mail.
const CHECKOUT: &str = "\
scenario own

database shop
  table orders (id int primary key)
outside card (order_id int, amount int)
outside mail (order_id int, amount int)

service Shop on shop
  at 0s
    begin
    insert into orders (id) values (7)
    commit
    call card (order_id = 7, amount = 50)
    call mail (order_id = 7, amount = 0)

crash after Shop.commit.1 restart 5s

promise one card for each shop.orders matching effect.order_id = cause.id
promise one mail for each shop.orders matching effect.order_id = cause.id
";

#[test]
fn an_outbox_keeps_the_order_of_the_requests() {
    let repair = repaired(CHECKOUT).expect("a repair");
    let relayed = "
      call card (order_id = row.order_id, amount = row.amount)
      call mail (order_id = row.order_id, amount = row.amount2)
      mark: ";
    assert!(repair.text.contains(relayed), "{}", repair.text);
    let (verdict, (holding, points)) = tried(&repair.text);
    assert_eq!((verdict, holding), (Verdict::Healthy, points));
}

#[test]
fn a_text_that_saves_and_sends_nothing_is_no_repair() {
    let uncommitted = CHECKOUT
        .replace("    commit\n", "")
        .replace("crash after Shop.commit.1 restart 5s\n", "");
    assert_eq!(repaired(&uncommitted), None);
}
