use super::super::run::{RunInProgress, Trace, run};
use crate::catalog::scenarios;
use crate::language::parse;
use crate::model::program::{Fault, Scenario};

const EVENTS_MAX: u32 = 100_000;
const LEASE_TOKEN: &str = include_str!("../../../../tests/fixtures/waits/lease-token.crash");

/// A poller skips only if it knows its last round.
fn without_skipping(scenario: &Scenario, faults: &[Fault]) -> Trace {
    let mut running = RunInProgress::start(&scenario.program, faults, EVENTS_MAX);
    while !running.advance(1) {
        running.world.poll_rounds = Default::default();
    }
    running.into_trace()
}

/// Returns the factor by which skipping has cut the work.
fn assert_same_run(scenario: &Scenario, faults: &[Fault]) -> u64 {
    let (skipping, whole) = (
        run(&scenario.program, faults, EVENTS_MAX),
        without_skipping(scenario, faults),
    );
    let case = format!("{} {faults:?}", scenario.id);
    assert_eq!(skipping.events, whole.events, "{case}");
    assert_eq!(skipping.crash_points, whole.crash_points, "{case}");
    assert_eq!(
        (skipping.ended, skipping.ended_at),
        (whole.ended, whole.ended_at),
        "{case}"
    );
    assert_eq!(skipping.last.fresh, whole.last.fresh, "{case}");
    for relation in scenario.program.relations() {
        assert_eq!(skipping.last.facts(relation), whole.last.facts(relation), "{case}");
    }
    whole.last.work_done() / skipping.last.work_done().max(1)
}

fn assert_same_at_each_crash_point(text: &str) -> u64 {
    let scenario = parse(text).expect("a scenario");
    for crash_point in run(&scenario.program, &[], EVENTS_MAX).crash_points {
        assert_same_run(&scenario, &[Fault::Crash(crash_point.point, Some(5_000))]);
    }
    assert_same_run(&scenario, &[])
}

#[test]
#[ignore = "slow: make test-all"]
fn skipped_polls_draw_their_ids() {
    assert!(assert_same_at_each_crash_point(LEASE_TOKEN) > 20);
}

#[test]
#[ignore = "slow: make test-all"]
fn polls_are_skipped_across_the_leases_of_acknowledged_messages() {
    assert!(assert_same_at_each_crash_point(include_str!("../../../../tests/fixtures/waits/slow-fix.crash")) > 10);
}

fn with_poll(rows: &str, poll: &str) -> String {
    format!(
        "scenario ids
  until 2min
database db
  table jobs (id serial, token text)
  insert into jobs (token) values {rows}
service Input on db
  at 61s insert into jobs (token) values (null)
service Fast x2 on db
  every 300ms
    token = fresh('t')
    delete from jobs where id < 0 and token = :token
service Worker on db
  every 1s
    {poll}
"
    )
}

#[test]
fn a_slow_round_keeps_its_id_beside_fast_ones() {
    let poll = "token = fresh('t')\n    sleep 7s\n    update jobs set token = :token where token is null";
    assert!(assert_same_at_each_crash_point(&with_poll("('a')", poll)) > 1);
}

#[test]
fn a_poll_that_depends_on_its_id_finds_its_work() {
    for (rows, statement) in [
        ("('w-40')", "delete from jobs where token = :token"),
        ("('a')", "if token = 'w-40' delete from jobs"),
        ("('a')", "delete from jobs where :token like '%40'"),
        ("('40')", "delete from jobs where 'w-' || token = :token"),
        ("('a')", "copy = token\n    if copy = 'w-40' delete from jobs"),
    ] {
        let text = with_poll(rows, &format!("token = fresh('w')\n    {statement}"));
        let scenario = parse(&text).expect("a scenario");
        assert_same_run(&scenario, &[]);
        assert_eq!(
            run(&scenario.program, &[], EVENTS_MAX).last.rows(0, 0).len(),
            1,
            "{statement}"
        );
    }
}

#[test]
fn skipping_changes_no_preset() {
    const HOUR: i64 = 3_600_000;
    for preset in scenarios::all() {
        let scenario = parse(preset.text).expect("a preset");
        let faults = scenario.bare_faults();
        if run(&scenario.program, &faults, EVENTS_MAX).ended_at <= HOUR {
            assert_same_run(&scenario, &faults);
        }
    }
}
