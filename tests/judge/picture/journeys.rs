//! Which entries and steps belong to which item.

use super::{Run, support};
use crate::support::sample;
use crashpoint::base::texts::Language;
use crashpoint::judge::journey::{Entry, HopKind, ItemId};
use crashpoint::judge::verdict::FindingDetails;
use crashpoint::model::program::{Fault, FindingKind, RESTART_DEFAULT};

/// The entries that were written for an item: "outbox evt-1003".
fn way(run: &Run, key: &str) -> Vec<String> {
    let item = run.journeys.items().iter().position(|item| item.key == key);
    let item = ItemId(item.unwrap_or_else(|| panic!("no item {key}: {:?}", run.journeys.items())));
    let mut entries: Vec<Entry> = Vec::new();
    for hop in run.journeys.hops().iter().filter(|hop| hop.kind == HopKind::Write) {
        if run.journeys.of_entry_at(hop.entry, Some(hop.event)).contains(&item) && !entries.contains(&hop.entry) {
            entries.push(hop.entry);
        }
    }
    let name = |entry: &Entry| {
        format!(
            "{} {}",
            run.scenario.program.short_relation_name(entry.relation),
            run.journeys.label(*entry)
        )
    };
    entries.iter().map(name).collect()
}

fn chain(run: &Run) -> String {
    let links = run.journeys.chain(&run.trace, &run.assessment, Language::En);
    links
        .iter()
        .map(|link| link.text.as_str())
        .collect::<Vec<_>>()
        .join(" → ")
}

#[test]
fn an_order_is_followed_to_its_parcel_with_both_copies_of_its_event() {
    let run = Run::preset("O10");
    assert_eq!(
        way(&run, "1003"),
        [
            "orders 1003",
            "outbox evt-1003",
            "events evt-1003",
            "inbox evt-1003",
            "parcels 1003",
            "events evt-1003"
        ]
    );
    assert_eq!(chain(&run), "1 order → 2 events → 1 parcel");
    let refused = run.event("already has");
    assert_eq!(run.journeys.of_event(refused), [ItemId(0)]);
    assert_eq!(run.journeys.hops_of(refused)[0].kind, HopKind::Refused);
}

#[test]
fn a_loop_variable_has_only_the_item_of_its_own_row() {
    let run = Run::preset("O7");
    assert_eq!(way(&run, "1006"), ["orders 1006", "outbox evt-1006", "events evt-1006"]);
    assert_eq!(
        run.journeys.of_event(run.event("finds evt-1005")),
        [ItemId(0), ItemId(1)]
    );
    assert_eq!(run.journeys.of_event(run.event("sets evt-1006")), [ItemId(1)]);
}

#[test]
fn a_select_that_skips_locked_rows_is_about_the_rows_that_it_returns() {
    let run = Run::preset("O11-skip");
    assert_eq!(
        run.journeys.of_event(run.event("Relay#2 finds event 3 and event 4")),
        [ItemId(2), ItemId(3)]
    );
}

#[test]
fn equal_causes_are_one_item_and_a_step_without_arguments_belongs_to_its_message() {
    let run = Run::preset("I6");
    assert_eq!(run.journeys.items().len(), 1);
    assert_eq!(run.journeys.of_event(run.event("counter")), [ItemId(0)]);
}

#[test]
fn an_item_passes_through_a_row_that_an_update_returns() {
    let run = Run::preset("I13");
    assert_eq!(way(&run, "n-9921"), ["claims n-9921", "inbox n-9921"]);
    assert_eq!(run.journeys.of_event(run.event("crashes")), [ItemId(0)]);
}

/// No value of a message or call names its order, so only the lineage can tell them apart.
const OPAQUE: &str = "\
scenario opaque
database shop
  table orders (id int primary key, total int)
  table outbox (id serial primary key, total int, sent boolean default false)
  table balance (id int primary key, sum int)
  insert into balance (id, sum) values (1, 0)
broker mq
  queue events
outside bank (token text)
service Shop on shop
  at 1s place(71, 5)
  at 2s place(72, 6)
  handle place(id, total)
    insert into outbox (total) values (:total)
    insert into orders (id, total) values (:id, :total)
service Relay on shop
  every 10s
    rows = select id, total from outbox where not sent order by id desc
    for row in rows
      publish events (id = fresh('m'), total = row.total)
      update outbox set sent = true where id = :row.id
service Books on shop
  receive events as m
    old = select sum from balance where id = 1
    update balance set sum = :old.sum + :m.total where id = 1
    call bank (token = fresh('t'))
    ack m
promise at most one shop.orders for each shop.orders matching effect.id = cause.id
";

#[test]
fn lineage_follows_items_whose_keys_no_later_value_contains() {
    let run = Run::of(OPAQUE);
    assert_eq!(
        way(&run, "71"),
        ["outbox 71", "orders 71", "events m-2", "balance 1", "bank 71"]
    );
    assert_eq!(
        way(&run, "72"),
        ["outbox 72", "orders 72", "events m-1", "balance 1", "bank 72"]
    );
    let updates = run
        .sentences(Language::En)
        .into_iter()
        .zip(0..)
        .filter(|(said, _)| said.contains("sets 1 in"));
    let items: Vec<&[ItemId]> = updates.map(|(_, event)| run.journeys.of_event(event)).collect();
    assert_eq!(
        items,
        [[ItemId(1)], [ItemId(0)]],
        "a shared row does not pass its last item on"
    );
}

#[test]
fn without_a_promise_a_message_id_is_an_item_with_the_rows_before_it() {
    let run = Run::of(OPAQUE.split("promise").next().expect("a text"));
    assert_eq!(
        way(&run, "m-1"),
        ["outbox m-1", "orders 72", "events m-1", "balance 1", "bank m-1"]
    );
}

#[test]
fn a_dead_letter_and_a_copy_by_insert_select_stay_on_the_journey() {
    let run = Run::of(
        "\
scenario moved
database db
  table jobs (id int primary key, name text)
  table archive (name text primary key)
broker mq
  queue work attempts 1 dead parked
  queue parked
service Client on db
  at 0s insert into jobs (id, name) values (1, 'red'), (2, 'blue')
  at 1s insert into archive (name) select name from jobs
  at 2s
    rows = select name from archive where name = 'blue'
    publish work (id = 'w', body = rows.name)
service Worker
  receive work as m
    fail
promise at most one db.jobs for each db.jobs matching effect.id = cause.id
",
    );
    assert_eq!(way(&run, "1"), ["jobs 1", "archive red"]);
    assert_eq!(way(&run, "2"), ["jobs 2", "archive blue", "work w", "parked w"]);
}

#[test]
fn an_order_that_is_never_committed_has_its_name() {
    let text = crashpoint::catalog::scenarios::find("O1").expect("a preset").text;
    let run = Run::of(&text.replace("crash after Shop.commit.1", "crash before Shop.commit.1"));
    assert_eq!(run.journeys.name(ItemId(0), Language::En), "order 1001");
    assert_eq!(run.journeys.name(ItemId(0), Language::De), "Bestellung 1001");
}

#[test]
fn no_two_items_of_a_preset_have_the_same_name() {
    for (id, run) in Run::presets() {
        let names: std::collections::BTreeSet<String> = (0..run.journeys.items().len())
            .map(|item| run.journeys.name(ItemId(item), Language::En))
            .collect();
        assert_eq!(names.len(), run.journeys.items().len(), "{id}: {names:?}");
    }
}

/// The verdict pairs causes and effects by the promise alone, without any lineage.
#[test]
fn at_every_crash_point_each_duplicate_effect_is_on_the_journey_of_its_cause() {
    let mut compared = 0;
    for (id, scenario) in support::presets() {
        let kept = support::faults_of_a_sweep(&scenario);
        let points = Run::under(scenario.clone(), kept.clone()).trace.crash_points;
        for point in points.iter().take(16) {
            let crash = Fault::Crash(point.point.clone(), Some(RESTART_DEFAULT));
            let run = Run::under(scenario.clone(), [kept.clone(), vec![crash]].concat());
            let duplicates = run
                .assessment
                .findings
                .iter()
                .filter(|finding| finding.kind == FindingKind::Duplicate);
            for finding in duplicates.filter(|_| !run.journeys.is_cut()) {
                let FindingDetails::Pairing { effects, .. } = &finding.details else {
                    continue;
                };
                let items = |subject| {
                    let entry = run.journeys.entry_of(subject, &run.trace).expect("a stored entry");
                    run.journeys.of_entry_at(entry, subject.made)
                };
                let cause = items(&finding.subject);
                for effect in effects {
                    assert!(
                        items(effect).iter().any(|item| cause.contains(item)),
                        "{id}, {}: {effect:?}",
                        point.point
                    );
                    compared += 1;
                }
            }
        }
    }
    assert!(compared > 500 / sample::distance(), "{compared}");
}

#[test]
fn the_journey_of_a_long_run_says_that_it_is_cut() {
    let run = Run::of(
        "scenario long\nbroker mq\n  queue work\nservice Client\n  at 0s repeat 9000 times publish work (id = fresh('m'))\n",
    );
    assert!(run.journeys.is_cut() && !Run::preset("O10").journeys.is_cut());
    assert_eq!(
        (run.journeys.of_event(4_000).len(), run.journeys.of_event(8_000).len()),
        (1, 0)
    );
}

#[test]
fn a_call_that_an_idempotency_key_stops_is_counted_as_a_call() {
    assert_eq!(
        chain(&Run::preset("P4-key")),
        "1 payment → 2 calls to bank → 1 carried out"
    );
}

#[test]
fn a_chain_says_which_part_of_the_causes_it_counts_and_skips_queues_beside_its_way() {
    let run = Run::preset("C62-ok");
    assert_eq!(chain(&run), "1 change (of 3) → 1 order");
    assert_eq!(
        way(&run, "3"),
        ["changes 3", "payments 3", "payments 3", "slot position"]
    );
    assert_eq!(
        chain(&Run::preset("O2")),
        "0 orders → 1 event",
        "the order was rolled back"
    );
}
