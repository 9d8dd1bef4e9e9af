//! The faults `deliver again` and `reorder`.

use super::queues::{count, fixture, why};
use crate::support::sweep;
use crate::support::whole_sweep;
use crate::support::{kinds, read, run_text};
use crashpoint::catalog::scenarios;
use crashpoint::engine::simulation::{EVENTS_MAX, FaultFilter, run};
use crashpoint::judge::verdict;
use crashpoint::model::program::{Fault, FaultKind};
use std::rc::Rc;

/// Two messages and one receiver, with a fault line.
fn with(fault: &str) -> String {
    format!("{}{fault}\n", fixture("sqs-order"))
}

/// Each fault of a kind that strikes, and whether it breaks a promise.
fn swept(text: &str, kind: FaultKind) -> Vec<(String, bool)> {
    let (scenario, mut found) = (read(text), Vec::new());
    let filter = FaultFilter::of_kind(kind);
    sweep(&scenario.program, &[], &filter, EVENTS_MAX, &mut |fault, world, _| {
        let alone = run(&scenario.program, std::slice::from_ref(fault), EVENTS_MAX);
        let breaks = !verdict::judge(&scenario, world).is_empty();
        assert_eq!(breaks, !verdict::judge(&scenario, &alone.last).is_empty(), "{fault}");
        found.push((fault.to_string(), breaks));
    });
    found
}

#[test]
fn fault_lines_are_written_as_they_are_read() {
    for line in ["deliver again K#2.ack.3+", "reorder Shop.publish-q.1 by 5s"] {
        assert_eq!(line.parse::<Fault>().expect("a fault").to_string(), line);
    }
    let short: Fault = "reorder Shop.publish-q".parse().expect("a fault");
    assert_eq!(short.duration(), Some(30_000));
}

#[test]
fn both_kinds_have_a_name_and_are_not_among_all() {
    for kind in FaultKind::BY_NAME {
        assert_eq!(FaultFilter::named(kind.name()), Some(FaultFilter::of_kind(kind)));
        assert!(FaultFilter::all().iter().all(|filter| filter.kind != kind));
    }
}

#[test]
fn a_copy_is_delivered_without_any_failure_by_every_queue_that_stores_messages() {
    for product in ["", "like sqs", "like rabbitmq", "like servicebus", "like jetstream"] {
        let text = with("deliver again Reader.ack.2").replace("like sqs", product);
        assert_eq!(kinds(&text), ["duplicate"], "{product}");
        assert_eq!(count(&run_text(&text), "Refused"), 0, "{product}");
        assert!(why(&text).contains("a second time"), "{}", why(&text));
    }
}

#[test]
fn with_a_plus_each_message_is_copied_once() {
    let trace = run_text(&with("deliver again Reader.ack.1+"));
    assert_eq!((count(&trace, "copied"), count(&trace, "delivery")), (2, 4));
}

#[test]
fn a_copy_beside_the_first_delivery_breaks_a_check_before_the_insert() {
    let text = "scenario s
database d
  table done (id int)
broker b like sqs
  queue q
service Shop
  at 1s publish q (id = 1)
service K x2 on d
  receive q as m
    known = select id from done where id = :m.id
    if length(known) = 0
      sleep 1s
      insert into done (id) values (:m.id)
    ack m
promise one d.done for each b.q matching effect.id = cause.id
";
    let found = swept(text, FaultKind::DeliverAgain);
    assert!(
        found.contains(&("deliver again K.select-done.1".into(), true)),
        "{found:?}"
    );
    assert!(found.contains(&("deliver again K.ack.1".into(), false)), "{found:?}");
}

#[test]
fn each_acknowledgement_of_a_batch_copies_its_own_message() {
    let trace = run_text(
        "scenario s
broker b like sqs
  queue q
service Shop
  at 0s times 3 every 1ms publish q (id = fresh('m'))
service K from 1s
  receive q batch 10 as ms
    ack ms
deliver again K.ack.2
",
    );
    assert_eq!((count(&trace, "copied"), count(&trace, "copied q:2")), (1, 1));
}

#[test]
fn a_copy_waits_for_its_group() {
    let text = with("deliver again Reader.call-bank.1")
        .replace("like sqs\n  queue q", "\n  queue q grouped")
        .replace("(id = 1)", "(id = 1, key = 7)")
        .replace("(id = 2)", "(id = 2, key = 7)")
        .replace("service Reader", "service Reader x2");
    assert_eq!(kinds(&text), ["duplicate"]);
}

#[test]
fn a_later_message_passes_also_behind_a_backlog() {
    for start in ["", " from 10min"] {
        let text = with("reorder Shop.publish-q.1").replace("service Reader", &format!("service Reader{start}"));
        assert_eq!(kinds(&text), ["out of order"], "{start}");
        assert!(why(&text).contains("promises no order"), "{}", why(&text));
    }
}

#[test]
fn only_a_queue_that_promises_no_order_reorders() {
    let text = fixture("sqs-order");
    let both = [
        ("reorder Shop.publish-q.1 by 30s", true),
        ("reorder Shop.publish-q.2 by 30s", false),
    ];
    let both = both.map(|(fault, breaks)| (fault.to_owned(), breaks));
    assert_eq!(swept(&text, FaultKind::Reorder), both);
    let stated = text.replace("like sqs\n  queue q", "\n  queue q order any");
    assert_eq!(swept(&stated, FaultKind::Reorder), both);
    assert_eq!(
        swept(&text.replace("like sqs", "like rabbitmq"), FaultKind::Reorder),
        []
    );
}

#[test]
fn the_designs_that_hold_do_so_at_every_crash_point() {
    for number in 1..=8 {
        let id = format!("Q{number}-ok");
        let scenario = read(scenarios::find(&id).expect("a preset").text);
        let faults = crate::support::faults(&scenario);
        let (holding, all) = whole_sweep(&Rc::new(scenario), &faults, EVENTS_MAX).holding();
        assert!(holding == all && all > 0, "{id}: {holding} of {all}");
    }
}
