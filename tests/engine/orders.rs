//! Skipping equivalent orders of simultaneous events (partial-order reduction) must not lose an outcome.
//!
//! Random services act at the same instants. The exploration of all orders without reduction is the model.

use crate::support;
use crashpoint::base::value::Value;
use crashpoint::engine::simulation::{ExplorationControl, ExplorationPlan, ExploredSet, Explorer, FaultFilter, World};
use crashpoint::model::program::{Relation, Scenario};
use proptest::prelude::*;
use proptest::sample::{Index, select};
use std::collections::BTreeSet;

const SCHEMA: &str = "\
scenario LOCKSTEP
database a
  table t (id int primary key, n int not null default 0)
  table u (id serial primary key, k int not null)
  insert into t (id) values (1), (2)
database b
  table w (id serial primary key, k int not null)
broker rabbit
  queue q
  queue r lease 30s
";

/// Possible lines of a service on database a.
const LINES: &[&str] = &[
    "insert into u (k) values (NUMBER)",
    "insert into t (id, n) values (3, NUMBER) on conflict do nothing",
    "update t set n = n + 1 where id = NUMBER",
    "update t set n = NUMBER where n = 0",
    "update t set id = id + 3 where id = NUMBER",
    "delete from t where id = NUMBER",
    "xNUMBER = select n from t where id = NUMBER\n    if xNUMBER.n = 1 publish q (id = NUMBER)",
    "yNUMBER = select id from t order by id limit 1 for update skip locked\n    if yNUMBER insert into u (k) values (:yNUMBER.id)",
    "zNUMBER = select id from t where id = NUMBER for key share",
    "wNUMBER = select id from t where id = NUMBER for share skip locked\n    if wNUMBER insert into u (k) values (:wNUMBER.id)",
    "insert into u (k) values ((select count(*) from t))",
    "cNUMBER = select count(*) as n from u\n    insert into u (k) values (:cNUMBER.n)",
    "publish q (id = NUMBER)",
    "publish r (id = NUMBER)",
    "sleep 1ms",
];

const RECEIVER: &str = "    insert into w (k) values (:m.id)\n    ack m\n";

#[derive(Clone, Debug)]
struct RandomService {
    lines: Vec<(usize, u8)>,
    in_transaction: bool,
    instances: u8,
    /// In milliseconds. Replies arrive at even times if this is even; if it is odd they meet the requests of other services.
    start: u8,
}

fn random_service() -> impl Strategy<Value = RandomService> {
    let line = (any::<Index>(), 1..=2u8);
    let rest = (any::<bool>(), 1..=2u8, 0..=3u8);
    (proptest::collection::vec(line, 1..=3), rest).prop_map(|(lines, (in_transaction, instances, start))| {
        RandomService {
            start,
            lines: lines
                .into_iter()
                .map(|(line, number)| (line.index(LINES.len()), number))
                .collect(),
            in_transaction,
            instances,
        }
    })
}

fn text(services: &[RandomService], receivers: usize) -> String {
    let mut text = SCHEMA.to_owned();
    for (number, service) in services.iter().enumerate() {
        text += &format!(
            "service S{number} x{} on a\n  at {}ms\n",
            service.instances, service.start
        );
        let mut lines: Vec<String> = service
            .lines
            .iter()
            .map(|(line, number)| LINES[*line].replace("NUMBER", &number.to_string()))
            .collect();
        if service.in_transaction {
            lines.insert(0, "begin".to_owned());
            lines.push("commit".to_owned());
        }
        for line in lines {
            text += &format!("    {line}\n");
        }
    }
    if receivers > 0 {
        text += &format!("service R x{receivers} on b\n  receive q as m\n{RECEIVER}");
    }
    text
}

/// The outcome of a run: the facts of each relation, and the messages still in each queue.
fn outcome(scenario: &Scenario, world: &World) -> Vec<String> {
    let program = &scenario.program;
    let tables = [(0, 0), (0, 1), (1, 0)].map(|(database, table)| Relation::Table { database, table });
    let queues = (0..program.queues.len() as u16).map(Relation::Queue);
    let of = |relation| {
        let facts = world.facts(relation).iter();
        let facts: Vec<String> = facts.map(|fact| format!("{:?} {:?}", fact.change, fact.row)).collect();
        format!("{relation:?} {facts:?}")
    };
    let present = (0..program.queues.len() as u16).map(|queue| {
        let messages = world.queue(queue).present().map(|message| message.number);
        format!("{:?}", messages.collect::<BTreeSet<u32>>())
    });
    tables.into_iter().chain(queues).map(of).chain(present).collect()
}

fn plan(compared: Vec<Vec<Relation>>, faults: usize, reduce: bool) -> ExplorationPlan {
    ExplorationPlan {
        filters: vec![FaultFilter::CRASH],
        among: None,
        faults,
        standing: Vec::new(),
        events_max: 500,
        compared,
        orders: true,
        reduce,
        recognise: true,
    }
}

/// The outcomes of all orders with up to `faults` crashes; `None` if that needs more than `work`.
fn all_outcomes(
    scenario: &Scenario,
    compare_relations: bool,
    faults: usize,
    (reduce, work): (bool, u64),
) -> Option<BTreeSet<Vec<String>>> {
    let relations = vec![
        Relation::Table { database: 0, table: 1 },
        Relation::Table { database: 1, table: 0 },
        Relation::Queue(0),
    ];
    let compared = if compare_relations { vec![relations] } else { Vec::new() };
    let mut explorer = Explorer::new(&scenario.program, plan(compared, faults, reduce));
    let mut outcomes = BTreeSet::new();
    let mut judge = |world: &World, _| outcome(scenario, world);
    let mut each = |found: &ExploredSet<Vec<String>>| {
        outcomes.insert(found.result.clone());
        ExplorationControl::No
    };
    explorer.advance(work, &mut judge, &mut each).then_some(outcomes)
}

/// Limit of the model; scenarios that need more work are skipped.
const WORK_MAX: u64 = 400_000;

proptest! {
    #![proptest_config(ProptestConfig { cases: 1000 / support::sample::slow_distance() as u32, failure_persistence: None, ..ProptestConfig::default() })]

    #[test]
    #[ignore = "slow: make test-all"]
    fn partial_order_reduction_loses_no_outcome(
        services in proptest::collection::vec(random_service(), 1..=2),
        receivers in 0..=2usize,
        faults in select(&[0usize, 0, 1][..]),
        compare_relations in any::<bool>(),
        at_most_once in any::<bool>(),
    ) {
        let rules = if at_most_once { "  queue q at most once\n" } else { "  queue q\n" };
        let text = text(&services, receivers).replace("  queue q\n", rules);
        let scenario = support::read(&text);
        let Some(expected) = all_outcomes(&scenario, compare_relations, faults, (false, WORK_MAX)) else { return Ok(()) };
        let found = all_outcomes(&scenario, compare_relations, faults, (true, 2 * WORK_MAX));
        prop_assert_eq!(found, Some(expected), "{}", text);
    }
}

/// Real servers choose a listener at random.
#[test]
fn with_at_most_once_delivery_any_listener_can_get_any_message() {
    let text = SCHEMA.replace("  queue q\n", "  queue q at most once\n")
        + "\
service Sender
  at 10ms publish q (id = 1)
  at 20ms publish q (id = 2)
service R x2 on b
  receive q as m
    if self = 'R#1' insert into w (k) values (:m.id)
";
    let scenario = support::read(&text);
    for reduce in [true, false] {
        let mut of_first = BTreeSet::new();
        let mut judge = |world: &World, _| {
            format!(
                "{:?}",
                world
                    .rows(1, 0)
                    .iter()
                    .map(|(_, row)| row.values()[1].clone())
                    .collect::<Vec<_>>()
            )
        };
        let mut each = |found: &ExploredSet<String>| {
            of_first.insert(found.result.clone());
            ExplorationControl::No
        };
        let mut explorer = Explorer::new(&scenario.program, plan(Vec::new(), 0, reduce));
        assert!(explorer.advance(u64::MAX, &mut judge, &mut each));
        let expected = ["[]", "[Int(1)]", "[Int(1), Int(2)]", "[Int(2)]"].map(str::to_owned);
        assert_eq!(of_first, BTreeSet::from(expected), "{reduce}");
    }
}

/// A crash releases a row lock at the instant at which another process uses `skip locked`: both orders must be explored.
#[test]
fn a_crash_and_a_simultaneous_skip_locked_are_explored_in_both_orders() {
    let text = SCHEMA.to_owned()
        + "\
service Holder on a
  at 0s
    begin
    update t set n = 1 where id = 1
    commit
service Other on a
  at 3ms
    x = select id from t where id = 1 for update skip locked
    if x insert into u (k) values (:x.id)
";
    let scenario = support::read(&text);
    let crash = support::faults(&support::read(&(text + "crash after Holder.update-t.1\n")));
    for reduce in [true, false] {
        let mut inserted = BTreeSet::new();
        let mut judge = |world: &World, _| world.rows(0, 1).len();
        let mut each = |found: &ExploredSet<usize>| {
            if found.faults == crash {
                inserted.insert(found.result);
            }
            ExplorationControl::No
        };
        // A visited state would be reported for the other set of faults.
        let plan = ExplorationPlan {
            recognise: false,
            ..plan(Vec::new(), 1, reduce)
        };
        let mut explorer = Explorer::new(&scenario.program, plan);
        assert!(explorer.advance(u64::MAX, &mut judge, &mut each));
        assert_eq!(inserted, BTreeSet::from([0, 1]), "{reduce}");
    }
}

/// After an update the waiters race for the new version of the row; after a rollback they keep their order.
#[test]
fn waiters_overtake_each_other_only_after_an_update() {
    for (end, last) in [("commit", &[10, 20][..]), ("rollback", &[20])] {
        let text = format!(
            "{SCHEMA}\
service Holder on a
  at 0s
    begin
    update t set n = 1 where id = 1
    sleep 1s
    {end}
service First on a
  at 100ms
    update t set n = 10 where id = 1
service Second on a
  at 200ms
    update t set n = 20 where id = 1
"
        );
        let scenario = support::read(&text);
        for reduce in [true, false] {
            let mut found = BTreeSet::new();
            let mut judge = |world: &World, _| {
                format!(
                    "{:?}",
                    world.rows(0, 0).first().and_then(|(_, row)| row.get("n").cloned())
                )
            };
            let mut each = |set: &ExploredSet<String>| {
                found.insert(set.result.clone());
                ExplorationControl::No
            };
            let mut explorer = Explorer::new(&scenario.program, plan(Vec::new(), 0, reduce));
            assert!(explorer.advance(u64::MAX, &mut judge, &mut each));
            let expected = last.iter().map(|n| format!("{:?}", Some(Value::Int(*n))));
            assert_eq!(found, expected.collect(), "{end} {reduce}");
        }
    }
}
