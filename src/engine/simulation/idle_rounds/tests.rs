use super::super::run::{RunInProgress, Trace, end_of, run};
use super::World;
use crate::catalog::scenarios;
use crate::language::parse;
use crate::model::program::{Fault, FaultTime, Scenario};
use std::rc::Rc;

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

/// Two pollers that wait for an age, and a relay.
fn with_ages(condition: &str, every: &str) -> String {
    format!(
        "scenario ages
  until 20min
database db
  table jobs (id serial, at timestamptz default now(), sent boolean default false)
broker bus
  queue done
service Input on db
  at 1s times 3 every 70s insert into jobs (sent) values (false)
service Sweeper x2 on db
  every {every}
    begin
    sleep 20ms
    delete from jobs where sent and {condition}
    commit
service Relay on db
  every 700ms
    for job in (select id from jobs where not sent and at + interval '3 minutes' <= now())
      publish done (id = job.id)
      update jobs set sent = true where id = :job.id
"
    )
}

#[test]
fn a_poll_that_compares_with_the_clock_is_skipped_until_that_matters() {
    for (condition, is_skipped) in [
        ("at < now() - interval '5 minutes'", true),
        ("now() - at > interval '301 seconds'", true),
        ("interval '-6 minutes' >= at - now()", true),
        (
            "id in (select id from jobs where now() > at + interval '7 minutes')",
            true,
        ),
        ("(now() - at) * 2 > interval '10 minutes'", false),
        ("now() - at > interval '20 minutes' - (now() - at)", false),
    ] {
        let scenario = parse(&with_ages(condition, "2s")).expect(condition);
        assert_eq!(assert_same_run(&scenario, &[]) > 5, is_skipped, "{condition}");
        assert_eq!(
            run(&scenario.program, &[], EVENTS_MAX).last.rows(0, 0).len(),
            0,
            "{condition}"
        );
    }
}

#[test]
fn a_poll_that_fails_during_an_outage_is_skipped() {
    let scenario = parse(&with_ages("at < now() - interval '5 minutes'", "2s")).expect("a scenario");
    for start in [0, 1_002, 180_500, 301_000] {
        let outage = Fault::Down("db".into(), FaultTime::At(start), 600_000);
        assert!(assert_same_run(&scenario, &[outage]) > 5, "{start}");
        let cut = Fault::Cut("Relay".into(), "db".into(), FaultTime::At(start), 600_000);
        assert_same_run(&scenario, &[cut]);
    }
}

/// Gives a number below its limit.
fn random_numbers() -> impl FnMut(i64) -> i64 {
    let mut state = 1u64;
    move |limit| {
        state = state
            .wrapping_mul(6_364_136_223_846_793_005)
            .wrapping_add(1_442_695_040_888_963_407);
        (state >> 33) as i64 % limit
    }
}

#[test]
fn skipping_changes_no_generated_program_with_ages_and_outages() {
    let mut below = random_numbers();
    for _ in 0..12 {
        let sign = ["<", "<=", "="][below(3) as usize];
        let condition = format!("at {sign} now() - interval '{} seconds'", 180 + below(300));
        let scenario = parse(&with_ages(&condition, &format!("{}ms", 2_000 + below(20_000)))).expect("a scenario");
        let (party, start, length) = (
            ["db", "bus"][below(2) as usize],
            FaultTime::At(below(400_000)),
            below(500_000),
        );
        let fault = match below(2) {
            0 => Fault::Down(party.into(), start, length),
            _ => Fault::Cut("Relay".into(), party.into(), start, length),
        };
        assert_same_run(&scenario, &[fault]);
    }
}

/// An outbox, and a receiver that calls out within its transaction.
fn with_retries(broker: &str, instances: i64, prefetch: i64, relay: &str) -> Scenario {
    let text = format!(
        "scenario retries
  until 40min
database shop
  table outbox (id int primary key, sent boolean default false)
database db
  table inbox (id int primary key)
broker bus{broker}
  queue jobs
outside bank (id int unique)
service Input on shop
  memory id = 0
  at 1s times 3 every 70s
    id = id + 1
    insert into outbox (id) values (:id)
service Relay on shop
  {relay}
service Worker x{instances} on db
  receive jobs prefetch {prefetch} as m
    begin
    insert into inbox (id) values (:m.id) on conflict do nothing
    call bank (id = m.id)
    commit
    ack m
"
    );
    parse(&text).expect(&text)
}

#[test]
fn skipped_retries_change_no_data_of_generated_programs() {
    const POLL: &str = "every 700ms
    for row in (select id from outbox where not sent order by id)
      publish jobs (id = row.id)
      update outbox set sent = true where id = :row.id";
    const FOLLOW: &str = "follow outbox as change\n    publish jobs (id = change.id)";
    let (mut below, mut skipped) = (random_numbers(), 0);
    for _ in 0..24 {
        let broker = ["", " like rabbitmq"][below(2) as usize];
        let scenario = with_retries(
            broker,
            1 + below(2),
            1 + 4 * below(2),
            [POLL, FOLLOW][below(2) as usize],
        );
        let party = ["db", "bus", "bank"][below(3) as usize];
        let (start, length) = (FaultTime::At(below(140_000)), 300_000 + below(300_000));
        let outage = [match below(3) {
            0 => Fault::Cut("Worker".into(), party.into(), start, length),
            _ => Fault::Down(party.into(), start, length),
        }];
        let mut skipping = Rc::clone(&scenario.program);
        Rc::make_mut(&mut Rc::make_mut(&mut skipping).settings).is_abridged = true;

        let (whole, _) = end_of(&scenario.program, &outage, EVENTS_MAX);
        let (short, _) = end_of(&skipping, &outage, EVENTS_MAX);
        for relation in skipping.relations() {
            let data =
                |end: &World| Vec::from_iter(end.facts(relation).iter().map(|fact| (fact.stamp.at, fact.row.clone())));
            assert_eq!(data(&short), data(&whole), "{broker} {outage:?}");
        }
        skipped += usize::from(short.event_count() < whole.event_count() / 3);
    }
    assert!(skipped > 12, "{skipped}");
}
