//! The numbers of a text, and the values with which a design holds.

mod every_value;
mod numbers;
mod results;

use crashpoint::catalog::scenarios;
use crashpoint::change::bound::{Bound, BoundSearch, Number, numbers};
use crashpoint::engine::simulation;
use crashpoint::judge::verdict::{self, Verdict};
use crashpoint::language;
use crashpoint::model::program::{Fault, Scenario};

fn preset(id: &str) -> &'static str {
    scenarios::find(id).expect("a preset").text
}

fn parsed(text: &str) -> Scenario {
    language::parse(text).unwrap_or_else(|errors| panic!("{errors:?} in\n{text}"))
}

fn faults(scenario: &Scenario) -> Vec<Fault> {
    scenario.faults.iter().map(|line| line.fault.clone()).collect()
}

fn number(text: &str, key: &str) -> Number {
    let all = numbers(text, &parsed(text));
    let found = all.iter().find(|number| number.key() == key);
    found.unwrap_or_else(|| panic!("no {key} in {all:?}")).clone()
}

fn search(text: &str, key: &str) -> BoundSearch {
    BoundSearch::new(text, &parsed(text), &number(text, key))
}

fn bound(text: &str, key: &str) -> Bound {
    let mut search = search(text, key);
    while !search.advance(u64::MAX) {}
    search.bound()
}

/// The verdict of a text as it is.
fn verdict(text: &str) -> Verdict {
    let scenario = parsed(text);
    let faults = faults(&scenario);
    let trace = simulation::run(&scenario.program, &faults, 20_000);
    verdict::assess(&scenario, &faults, &trace.last, trace.ended).verdict
}

/// The ranges that hold, without a crash and with one.
fn holding(bound: &Bound) -> [Vec<(i64, i64)>; 2] {
    [0, 1].map(|row| bound.rows[row].holding().map(|range| (range.from, range.to)).collect())
}

/// Replaces a part that must be there.
fn changed(text: &str, old: &str, new: &str) -> String {
    assert!(text.contains(old), "no `{old}` in\n{text}");
    text.replacen(old, new, 1)
}

/// A job that is given up after two deliveries.
const JOB: &str = "scenario job
database shop
  table done (id int primary key)
broker queue_service
  queue jobs lease 5s attempts 2 dead failed
  queue failed
service Client
  at 0s publish jobs (id = 1)
service Worker on shop
  receive jobs as m
    work: sleep 7s
    insert into done (id) values (:m.id) on conflict do nothing
    ack m
promise no queue_service.failed
promise no queue_service.jobs
";

/// A call that is repeated after a timeout.
const RETRY: &str = "scenario retry
outside carrier (parcel int) takes 8s
database shop
  table parcels (id int primary key)
service Shop on shop
  at 0s
    insert into parcels (id) values (1)
    repeat 2 times
      call carrier (parcel = 1) within 3s
      on timeout
        sleep 1s
        call carrier (parcel = 1)
      done
promise at most one carrier for each shop.parcels matching effect.parcel = cause.id
";
