//! The search for combinations of faults has the same results as a separate run for each combination, although it shares prefixes and
//! skips visited states.

use crate::support::{self, sample};
use crashpoint::catalog::scenarios;
use crashpoint::engine::simulation::trace::Ended;
use crashpoint::engine::simulation::{ExplorationControl, ExplorationPlan, ExploredSet, Explorer, World, run};
use crashpoint::judge::verdict;
use crashpoint::language;
use crashpoint::model::program::FaultKind;
use crashpoint::model::program::{Fault, FindingKind, Relation, Scenario};
use crashpoint::search::{FaultFilter, Search, SearchAnswer, SearchQuery, TriedSet};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

const EVENTS_MAX: u32 = 5_000;

fn preset(id: &str) -> Rc<Scenario> {
    Rc::new(language::parse(scenarios::find(id).expect(id).text).expect(id))
}

/// Returns all findings, without their events.
fn findings(scenario: &Scenario, world: &World, ended: Ended) -> Vec<String> {
    let findings = verdict::judge(scenario, world);
    let keys = findings
        .iter()
        .map(|finding| format!("{:?} {:?}", finding.kind, finding.subject.key));
    keys.chain([ended.name().to_owned()]).collect()
}

fn plan(scenario: &Scenario, kinds: &[FaultFilter], faults: usize, recognise: bool) -> ExplorationPlan {
    ExplorationPlan {
        filters: kinds.to_vec(),
        among: None,
        faults,
        standing: Vec::new(),
        events_max: EVENTS_MAX,
        compared: crashpoint::search::compared(scenario),
        orders: false,
        reduce: true,
        recognise,
    }
}

fn explored(
    scenario: &Scenario,
    kinds: &[FaultFilter],
    faults: usize,
    recognise: bool,
) -> Vec<ExploredSet<Vec<String>>> {
    let plan = plan(scenario, kinds, faults, recognise);
    let mut explorer = Explorer::new(&scenario.program, plan);
    let mut all = Vec::new();
    let mut judge = |world: &World, ended| findings(scenario, world, ended);
    let mut each = |found: &ExploredSet<Vec<String>>| {
        all.push(found.clone());
        ExplorationControl::No
    };
    while !explorer.advance(1_000, &mut judge, &mut each) {}
    all
}

/// Compares the exploration with a separate run for each combination.
fn agrees_with_separate_runs(id: &str, kinds: &[FaultFilter], faults: usize) {
    let scenario = preset(id);
    let shared = explored(&scenario, kinds, faults, false);
    assert!(!shared.is_empty(), "{id}");
    for found in &shared {
        let trace = run(&scenario.program, &found.faults, EVENTS_MAX);
        assert_eq!(trace.not_reached().count(), 0, "{id}: {:?}", found.faults);
        assert_eq!(
            findings(&scenario, &trace.last, trace.ended),
            found.result,
            "{id}: {:?}",
            found.faults
        );
    }
    let recognised = explored(&scenario, kinds, faults, true);
    assert_eq!(recognised, shared, "{id}: with visited states skipped");
}

#[test]
#[ignore = "slow: make test-all"]
fn single_faults_agree_with_separate_runs() {
    for known in sample::slow_presets() {
        agrees_with_separate_runs(known.id, &FaultFilter::all(), 1);
    }
}

#[test]
fn pairs_of_crashes_agree_with_separate_runs() {
    for id in [
        "O3",
        "O10",
        "O11-skip",
        "I5",
        "I12",
        "I13-fence",
        "P4",
        "P6",
        "P9",
        "P14",
    ] {
        agrees_with_separate_runs(id, &[FaultFilter::CRASH], 2);
    }
}

/// In these presets equal states also depend on receipt handles, broker transactions, consumer groups or timers.
#[test]
#[ignore = "slow: make test-all"]
fn pairs_of_crashes_agree_with_separate_runs_for_all_parts_of_the_state() {
    for id in [
        "C11-ok",
        "C58-ok",
        "O14",
        "P9-partitions",
        "I8-keep",
        "masstransit",
        "C62-ok",
    ] {
        agrees_with_separate_runs(id, &[FaultFilter::CRASH], 2);
    }
}

#[test]
fn states_visited_with_fewer_faults_save_runs_with_more() {
    let scenario = preset("O9");
    let mut explorer = Explorer::new(&scenario.program, plan(&scenario, &[FaultFilter::CRASH], 0, true));
    let mut judge = |world: &World, ended| findings(&scenario, world, ended);
    let mut found = Vec::new();
    for faults in 0..=2 {
        explorer.begin_anew(faults);
        found.clear();
        let mut each = |one: &ExploredSet<Vec<String>>| {
            found.push(one.clone());
            ExplorationControl::No
        };
        while !explorer.advance(1_000, &mut judge, &mut each) {}
    }
    let mut alone = Explorer::new(&scenario.program, plan(&scenario, &[FaultFilter::CRASH], 2, true));
    while !alone.advance(1_000, &mut judge, &mut |_| ExplorationControl::No) {}
    assert!(explorer.counts().runs < alone.counts().runs);
    assert_eq!(found, explored(&scenario, &[FaultFilter::CRASH], 2, false));
}

#[test]
#[ignore = "slow: make test-all"]
fn skipping_visited_states_does_not_change_pairs_of_crashes() {
    for known in sample::slow_presets() {
        let scenario = preset(known.id);
        let each_run = explored(&scenario, &[FaultFilter::CRASH], 2, false);
        let recognised = explored(&scenario, &[FaultFilter::CRASH], 2, true);
        assert_eq!(recognised, each_run, "{}", known.id);
    }
}

#[test]
#[ignore = "slow: make test-all"]
fn pairs_of_every_kind_agree_with_separate_runs() {
    for id in ["O1", "O6", "P6"] {
        agrees_with_separate_runs(id, &FaultFilter::all(), 2);
    }
}

fn query(kinds: &[FaultFilter], faults_max: usize) -> SearchQuery {
    SearchQuery {
        filters: kinds.to_vec(),
        among: None,
        faults_min: 0,
        faults_max,
        standing: Vec::new(),
        orders: false,
        events_max: EVENTS_MAX,
        whole: false,
    }
}

fn search(scenario: &Rc<Scenario>, query: SearchQuery) -> (SearchAnswer, Vec<TriedSet>) {
    let mut search = Search::new(scenario.clone(), query);
    let mut tried = Vec::new();
    loop {
        if let Some(answer) = search.advance(500, &mut |outcome| tried.push(outcome.clone())) {
            return (answer, tried);
        }
    }
}

/// Survives every single crash. A message has two attempts, so two crashes make it a dead letter.
const TWO: &str = "\
scenario TWO
database shop
  table done (id int primary key)
broker rabbit
  queue a attempts 2 dead grave
  queue grave

service Sender
  at 0s publish a (id = 1)

service Worker on shop
  receive a as m
    insert into done (id) values (:m.id) on conflict do nothing
    ack m

promise one shop.done for each rabbit.a matching effect.id = cause.id
promise no rabbit.grave
";

#[test]
fn the_smallest_combination_has_two_crashes_if_a_message_has_two_attempts() {
    let scenario = Rc::new(support::read(TWO));
    let (answer, tried) = search(&scenario, query(&[FaultFilter::CRASH], 3));
    let SearchAnswer::Broken(outcome) = answer else {
        panic!("{answer:?}")
    };
    assert_eq!(outcome.faults.len(), 2, "{:?}", outcome.faults);
    assert!(
        matches!(outcome.kind(), Some(FindingKind::Lost | FindingKind::DeadLettered)),
        "{outcome:?}"
    );
    // Every single crash was tried before, without a finding.
    let singles: Vec<&TriedSet> = tried.iter().filter(|outcome| outcome.faults.len() == 1).collect();
    assert_eq!(
        singles.len(),
        explored(&scenario, &[FaultFilter::CRASH], 1, false).len()
    );
    assert!(singles.iter().all(|outcome| outcome.worst.is_none()));
    // Both crashes together break a promise, each one alone does not.
    let breaks = |faults: &[Fault]| {
        let trace = run(&scenario.program, faults, EVENTS_MAX);
        !verdict::judge(&scenario, &trace.last).is_empty()
    };
    assert!(breaks(&outcome.faults));
    assert!(!breaks(&outcome.faults[..1]) && !breaks(&outcome.faults[1..]));
}

#[test]
fn a_design_that_fails_without_faults_has_an_empty_combination() {
    let (answer, tried) = search(&preset("P5"), query(&[FaultFilter::CRASH], 2));
    let SearchAnswer::Broken(outcome) = answer else {
        panic!("{answer:?}")
    };
    assert_eq!(
        (outcome.faults.len(), outcome.kind()),
        (0, Some(FindingKind::Duplicate))
    );
    assert_eq!(tried.len(), 1);
}

#[test]
fn a_design_with_outbox_and_inbox_survives_every_pair_of_crashes() {
    let (answer, tried) = search(&preset("I15"), query(&[FaultFilter::CRASH], 2));
    assert_eq!(answer, SearchAnswer::None { up_to: 2 });
    let pairs = tried.iter().filter(|outcome| outcome.faults.len() == 2).count();
    assert_eq!(pairs, explored(&preset("I15"), &[FaultFilter::CRASH], 2, false).len());
    assert!(pairs > 50, "{pairs}");
}

#[test]
fn visited_states_bound_the_number_of_orders() {
    let query = SearchQuery {
        orders: true,
        ..query(&[FaultFilter::CRASH], 1)
    };
    // Two pollers with the same interval for four minutes have more than 2^64 orders.
    let mut search = Search::new(preset("I13-fence"), query);
    let answer = loop {
        if let Some(answer) = search.advance(10_000, &mut |_| {}) {
            break answer;
        }
    };
    assert_eq!(answer, SearchAnswer::None { up_to: 1 });
    let progress = search.progress();
    assert_eq!(progress.sets, progress.runs + progress.recognised);
    assert!(progress.sets < 10_000, "{progress:?}");
}

#[test]
fn a_search_in_steps_has_the_same_result() {
    let all = |work: u64| {
        let mut search = Search::new(
            preset("O10"),
            SearchQuery {
                whole: true,
                ..query(&[FaultFilter::CRASH, FaultFilter::of_kind(FaultKind::LoseReply)], 2)
            },
        );
        let mut tried = Vec::new();
        let answer = loop {
            if let Some(answer) = search.advance(work, &mut |outcome| tried.push(outcome.clone())) {
                break answer;
            }
        };
        let progress = search.progress();
        assert_eq!(progress.sets as usize, tried.len());
        assert_eq!((progress.faults, progress.done), (2, progress.of));
        (answer, tried)
    };
    assert_eq!(all(1), all(u64::MAX));
}

/// Returns the findings of all orders of simultaneous events, for each combination of faults, and the number of runs.
fn in_every_order(scenario: &Scenario, faults: usize, reduce: bool) -> (BTreeMap<String, BTreeSet<Vec<String>>>, u64) {
    let all = |database: u16| {
        (0..)
            .take(scenario.program.databases[usize::from(database)].tables.len())
            .map(move |table| Relation::Table { database, table })
    };
    let tables = (0..).take(scenario.program.databases.len()).flat_map(all);
    let queues = (0..).take(scenario.program.queues.len()).map(Relation::Queue);
    let outsides = (0..).take(scenario.program.outsides.len()).map(Relation::Outside);
    let plan = ExplorationPlan {
        among: None,
        filters: vec![FaultFilter::CRASH],
        faults,
        standing: Vec::new(),
        events_max: EVENTS_MAX,
        compared: vec![tables.chain(queues).chain(outsides).collect()],
        orders: true,
        reduce,
        recognise: reduce,
    };
    let mut explorer = Explorer::new(&scenario.program, plan);
    let mut all: BTreeMap<String, BTreeSet<Vec<String>>> = BTreeMap::new();
    let mut judge = |world: &World, ended| findings(scenario, world, ended);
    let mut each = |found: &ExploredSet<Vec<String>>| {
        let faults = format!("{:?}", found.faults);
        all.entry(faults).or_default().insert(found.result.clone());
        ExplorationControl::No
    };
    while !explorer.advance(u64::MAX, &mut judge, &mut each) {}
    let runs = explorer.counts().runs;
    (all, runs)
}

/// Two workers that read the same row, and a sender on another database: three processes with simultaneous events.
const RACE: &str = "\
scenario RACE
database a
  table jobs (id int primary key, done boolean not null default false)
  insert into jobs (id) values (1)
database b
  table notes (id int primary key)
broker rabbit
  queue q lease 30s

service Worker x2 on a
  at 0s
    rows = select id from jobs where not done
    for row in rows
      n = update jobs set done = true where id = :row.id and not done
      if n = 1 publish q (id = row.id)

service Other on b
  at 0s
    insert into notes (id) values (1)
    delete from notes where id = 1
    publish q (id = 2)

promise rabbit.q in order of id
promise at most 1 b.notes
";

#[test]
#[ignore = "slow: make test-all"]
fn partial_order_reduction_does_not_change_the_findings() {
    let scenario = support::read(RACE);
    for faults in 0..=1 {
        let (all, all_runs) = in_every_order(&scenario, faults, false);
        let (reduced, runs) = in_every_order(&scenario, faults, true);
        assert!(runs < all_runs / 2, "{runs} of {all_runs}");
        assert_eq!(reduced, all, "{faults} faults");
    }
    // Two messages sent at the same time may have either order.
    let (without_faults, _) = in_every_order(&scenario, 0, true);
    assert!(
        without_faults.values().all(|findings| findings.len() > 1),
        "{without_faults:?}"
    );
}

/// Returns every combination that a search tries.
fn tried(scenario: &Scenario, query: SearchQuery) -> Vec<TriedSet> {
    let mut tried = Vec::new();
    let answer = Search::new(Rc::new(scenario.clone()), query).advance(1_000_000, &mut |set| tried.push(set.clone()));
    assert!(answer.is_some() && !tried.is_empty());
    tried
}

/// The third `begin` is still under way when the fourth is counted.
#[test]
fn faults_found_from_a_visited_state_strike_when_passes_overtake_each_other() {
    let text = "\
scenario overlapping
database shop
  table orders (id int)
service Shop on shop
  at 0s times 4 every 2s
    begin
    insert into orders (id) values (1)
    commit
delay Shop.begin.3 by 45s
promise at most 9 shop.orders
";
    let scenario = support::read(text);
    let query = SearchQuery {
        standing: support::faults(&scenario),
        faults_min: 0,
        faults_max: 2,
        ..SearchQuery::singles(vec![FaultFilter::of_kind(FaultKind::Pause)], EVENTS_MAX)
    };
    for set in tried(&scenario, query) {
        let faults = [support::faults(&scenario), set.faults].concat();
        let trace = run(&scenario.program, &faults, EVENTS_MAX);
        assert_eq!(trace.not_reached().count(), 0, "{faults:?}");
    }
}

#[test]
fn simultaneous_inserts_into_different_tables_are_tried_in_one_order() {
    let text = "\
scenario independent
database shop
  table a (id int)
  table b (id int)
service First on shop
  at 1s insert into a (id) values (1)
service Second on shop
  at 1s insert into b (id) values (1)
promise at most 1 shop.a
";
    let query = SearchQuery {
        faults_min: 0,
        faults_max: 0,
        orders: true,
        whole: false,
        ..SearchQuery::singles(vec![FaultFilter::CRASH], EVENTS_MAX)
    };
    for set in tried(&support::read(text), query) {
        assert!(set.faults_in_order().is_empty(), "{set:?}");
    }
}

#[test]
fn two_faults_at_one_crash_point_strike_as_in_a_run_with_both_lines() {
    let text = "scenario t\ndatabase d\n  table t (id int)\nservice A on d\n  start insert into t (id) values (1)\n";
    let scenario = support::read(text);
    let kinds = ["crash", "crash-never", "stop"].map(|name| FaultFilter::named(name).expect("a kind"));
    let sets = explored(&scenario, &kinds, 2, false);
    assert!(sets.len() > 4);
    for set in sets {
        let trace = run(&scenario.program, &set.faults, EVENTS_MAX);
        assert_eq!(trace.not_reached().count(), 0, "{:?}", set.faults);
    }
}
