//! Graceful shutdown (`stop`), services that start later (`from`), and `keep` blocks that last as long as their pass.

use crate::support;
use crate::support::sweep;
use crate::support::{kinds, run_text, traced};
use crashpoint::base::value::Millis;
use crashpoint::engine::simulation::trace::{Event, EventKind};
use crashpoint::engine::simulation::{EVENTS_MAX, FaultFilter, Trace, run};
use crashpoint::model::program::{FaultKind, Relation};

/// Times of the events that `is` accepts.
fn times(trace: &Trace, is: impl Fn(&EventKind) -> bool) -> Vec<Millis> {
    let found = trace.events.iter().filter(|event: &&Event| is(&event.kind));
    found.map(|event| event.at).collect()
}

fn exits(trace: &Trace) -> Vec<Millis> {
    times(trace, |kind| matches!(kind, EventKind::Exit { .. }))
}

fn crashes(trace: &Trace) -> Vec<Millis> {
    times(trace, |kind| matches!(kind, EventKind::Crash { .. }))
}

/// The first column of a table of the first database.
fn column(trace: &Trace, table: u16) -> Vec<String> {
    let rows = trace.last.rows(0, table).into_iter();
    rows.map(|(_, row)| row.values()[0].to_string()).collect()
}

/// Two jobs, at 0 s and at 1 s, of 10 s each. The first pass ends at 10.006 s.
fn jobs(worker: &str, faults: &str) -> String {
    format!(
        "\
scenario jobs
database d
  table done (id text primary key)
broker b
  queue jobs
service Client
  at 0s times 2 every 1s publish jobs (id = fresh('job'))
service Worker on d
  receive jobs as m
    work: sleep 10s
    insert into done (id) values (:m.id)
    ack m
{worker}
{faults}
promise one d.done for each b.jobs matching effect.id = cause.id
  waiting in b.jobs where id = cause.id
"
    )
}

#[test]
fn a_process_that_is_asked_to_stop_finishes_its_pass_and_takes_no_other_message() {
    let trace = run_text(&jobs("", "stop Worker at 5s grace 30s never"));
    assert_eq!(column(&trace, 0), ["job-1"]);
    assert_eq!((exits(&trace), crashes(&trace)), (vec![10_006], vec![]));
    assert_eq!(
        trace.last.queue(0).present().count(),
        1,
        "job-2 waits for another process"
    );
    assert_eq!(trace.ended_at, 10_006, "the end of the grace period is void");
}

#[test]
fn it_restarts_after_its_end_and_takes_the_next_message() {
    let trace = run_text(&jobs("", "stop Worker at 5s grace 30s restart 2s"));
    let restarts = times(&trace, |kind| *kind == EventKind::Restart);
    assert_eq!(restarts, [12_006]);
    assert_eq!(column(&trace, 0), ["job-1", "job-2"]);
}

#[test]
fn it_is_killed_after_the_grace_period() {
    let trace = run_text(&jobs("", "stop Worker at 5s grace 3s never"));
    assert_eq!((exits(&trace), crashes(&trace)), (vec![], vec![8_000]));
    assert_eq!(column(&trace, 0), [""; 0]);
    assert_eq!(
        trace.last.queue(0).present().count(),
        2,
        "the broker has its message again"
    );
}

#[test]
fn an_idle_process_exits_at_once() {
    for at in ["at 1min", "after Worker.ack.2"] {
        let trace = run_text(&jobs(
            "  every 7s select id from done where id = 'x'",
            &format!("stop Worker {at} never"),
        ));
        let requested = times(&trace, |kind| matches!(kind, EventKind::StopRequested { .. }));
        assert_eq!(exits(&trace), requested, "{at}");
        assert_eq!(column(&trace, 0), ["job-1", "job-2"]);
    }
}

#[test]
fn the_shutdown_waits_for_the_stop_block_and_exit_does_not_wait_for_the_work() {
    let note = "  stop\n    last: sleep 20s\n    insert into done (id) values ('bye')";
    let trace = run_text(&jobs(note, "stop Worker at 5s grace 30s never"));
    assert_eq!(column(&trace, 0), ["job-1", "bye"]);
    assert_eq!(exits(&trace), [25_002]);
    let trace = run_text(&jobs(
        &format!("{note}\n    exit"),
        "stop Worker at 1s grace 1min restart 1s",
    ));
    assert_eq!(exits(&trace), [21_002]);
    let trace = run_text(&jobs("  stop exit", "stop Worker at 5s restart 1s"));
    assert_eq!(exits(&trace), [5_000], "the work is interrupted");
    assert_eq!(
        times(&trace, |kind| *kind == EventKind::Restart),
        [6_000],
        "as the fault says"
    );
}

#[test]
fn a_stopping_process_is_asked_once_and_a_stopped_one_not_at_all() {
    let faults = "stop Worker at 5s grace 30s never\nstop Worker at 6s grace 1s never\nstop Worker at 1min never";
    let trace = run_text(&jobs("", faults));
    let struck: Vec<bool> = trace.struck.iter().map(Option::is_some).collect();
    assert_eq!(struck, [true, false, false]);
    assert_eq!(exits(&trace), [10_006]);
}

/// SIGTERM waits until SIGCONT; SIGKILL does not.
#[test]
fn a_frozen_process_stops_when_it_continues_or_is_killed() {
    let pause = "pause after Worker.work.1 for 20s";
    let trace = run_text(&jobs("", &format!("{pause}\nstop Worker at 15s grace 30s never")));
    assert_eq!(
        (exits(&trace), column(&trace, 0)),
        (vec![30_006], vec!["job-1".to_owned()])
    );
    let trace = run_text(&jobs("", &format!("{pause}\nstop Worker at 15s grace 5s never")));
    assert_eq!((exits(&trace), crashes(&trace)), (vec![], vec![20_000]));
}

const CALLS: &str = "\
scenario calls
database d
  table done (id int primary key)
service Shop x2 on d
  handle place(id)
    work: sleep 10s
    insert into done (id) values (:id)
  at 1min insert into done (id) values (60)
service Client
  at 1s call Shop.place(1)
  at 5s call Shop.place(2)
";

#[test]
fn calls_go_to_instances_that_do_not_stop_and_requests_from_outside_are_refused() {
    let trace = run_text(&format!("{CALLS}stop Shop at 3s never\n"));
    let refused = |kind: &EventKind| matches!(kind, EventKind::RequestRefused { .. });
    assert_eq!(column(&trace, 0), ["1", "2", "60"]);
    assert_eq!(times(&trace, refused), [60_000], "the first instance is gone");
    let trace = run_text(&format!("{CALLS}stop Shop at 3s never\nstop Shop#2 at 3s never\n"));
    assert_eq!(column(&trace, 0), ["1"], "the call in progress is finished");
    let trace = run_text(&format!("{CALLS}stop Shop#2 after Client.call-Shop-place.1 never\n"));
    assert_eq!(exits(&trace).len(), 1, "a step of another process says when");
}

#[test]
fn a_consumer_leaves_its_group_after_its_pass() {
    let log = |faults: &str| {
        let text = jobs("", faults).replace("queue jobs", "queue jobs partitions 2 lease 1min");
        run_text(&text.replace("service Worker on", "service Worker x2 on"))
    };
    // The first instance has the partition of the second job, which it receives at 1.002 s.
    let trace = log("stop Worker at 5s grace 30s never");
    let rebalanced = times(&trace, |kind| matches!(kind, EventKind::Rebalanced { .. }));
    assert_eq!(rebalanced.last(), Some(&11_007), "{rebalanced:?}");
    assert_eq!(column(&trace, 0).len(), 2);
}

#[test]
fn a_sweep_with_stops_ends_like_runs_with_the_same_stop() {
    for (id, scenario) in support::presets() {
        if ![
            "O10",
            "O13",
            "I13-lease",
            "I18-keep",
            "I17-back",
            "P6",
            "P9-partitions",
            "P17",
            "C16",
        ]
        .contains(&id)
        {
            continue;
        }
        let (filter, mut tried) = (FaultFilter::of_kind(FaultKind::Stop), 0);
        let faults = support::faults_of_a_sweep(&scenario);
        sweep(
            &scenario.program,
            &faults,
            &filter,
            EVENTS_MAX,
            &mut |stop, world, ended| {
                tried += 1;
                let whole = run(
                    &scenario.program,
                    &[faults.as_slice(), std::slice::from_ref(stop)].concat(),
                    EVENTS_MAX,
                );
                let (branch, run) = (
                    world.canonical(&scenario.program),
                    whole.last.canonical(&scenario.program),
                );
                assert_eq!((branch, ended), (run, whole.ended), "{id} {stop}");
            },
        );
        assert!(tried > 0, "{id}");
    }
}

// --- Services that start later ------------------------------------------------------------------------------------

#[test]
fn a_service_starts_later_and_misses_the_requests_before() {
    let trace = run_text(
        "\
scenario late
database d
  table done (id text primary key)
service New x2 on d from 1min
  memory id = fresh('new')
  start insert into done (id) values (:id)
  at 30s times 2 every 1min insert into done (id) values ('asked ' || :self)
crash after New.insert-done.1 restart 5s
",
    );
    assert_eq!(times(&trace, |kind| *kind == EventKind::Start), [60_000, 60_000]);
    assert_eq!(
        times(&trace, |kind| matches!(kind, EventKind::RequestRefused { .. })),
        [30_000, 30_000]
    );
    assert_eq!(times(&trace, |kind| *kind == EventKind::Restart), [65_002]);
    let mut rows = column(&trace, 0);
    rows.sort();
    assert_eq!(rows, ["asked New#1", "asked New#2", "new-1", "new-2", "new-3"]);
}

// --- `keep` blocks ------------------------------------------------------------------------------------------------

/// A pass with a heartbeat every second.
fn heartbeat(work: &str, faults: &str) -> Trace {
    run_text(&format!(
        "\
scenario heartbeat
database d
  table beats (at timestamptz)
  table leases (id int primary key, ends int not null)
  insert into leases (id, ends) values (1, 0)
outside bank (id int)
service Worker on d
  at 0s
    lost = false
    keep every 1s
      insert into beats (at) values (now())
      kept = update leases set ends = ends + 1 where id = 1
      if kept = 0 lost = true
{work}
service Thief on d
  at 1500ms
    steal: update leases set id = 2 where id = 1
{faults}
"
    ))
}

#[test]
fn a_keep_block_is_repeated_until_its_pass_ends() {
    for (end, faults) in [
        ("", ""),
        ("\n    fail", ""),
        ("\n    exit", ""),
        ("\n    call bank (id = 1)", "refuse Worker.call-bank.1"),
        ("\n    sleep 1h", "crash after Worker.work.1 never"),
    ] {
        let trace = heartbeat(&format!("    work: sleep 3500ms{end}"), faults);
        assert_eq!(column(&trace, 0), ["1001ms", "2001ms", "3001ms"], "{end} {faults}");
        assert!(trace.ended_at < 3_600, "{end}: ended at {}", trace.ended_at);
    }
}

#[test]
fn a_keep_block_shares_the_variables_of_its_pass() {
    let trace = heartbeat("    repeat every 500ms\n      if lost break", "");
    assert_eq!(trace.ended_at, 2_500, "the pass notices that its lease is gone");
}

#[test]
fn a_keep_block_has_a_transaction_of_its_own() {
    let work =
        "    begin\n    update leases set ends = 100 where id = 1\n    work: sleep 1200ms\n    rollback\n    sleep 1s";
    let trace = heartbeat(work, "");
    assert_eq!(
        column(&trace, 0).len(),
        2,
        "the first renewal waited for the lock and was not rolled back"
    );
}

#[test]
fn an_error_in_a_keep_block_ends_one_round() {
    let text = "\
scenario errors
database d
  table done (id int primary key)
outside bank (id int)
service Worker on d
  at 0s
    try
      keep every 1s times 4 pay: call bank (id = 1)
      work: sleep 10s
    on error
      insert into done (id) values (1)
    insert into done (id) values (2)
refuse Worker.pay.2
";
    let trace = run_text(text);
    assert_eq!(column(&trace, 0), ["2"], "the pass does not see the error");
    assert_eq!(trace.last.facts(Relation::Outside(0)).len(), 3);
    assert_eq!(
        times(&trace, |kind| matches!(kind, EventKind::PassFailed { .. })),
        [2_002]
    );
}

#[test]
fn a_renewal_on_its_way_takes_effect_after_the_pass_and_no_other_follows() {
    let trace = heartbeat("    work: sleep 1s", "delay Worker.insert-beats.1 by 5s");
    assert_eq!(column(&trace, 0), ["6001ms"]);
    assert_eq!(
        trace.last.rows(0, 1)[0].1.values()[1].to_string(),
        "0",
        "the next statement is not sent"
    );
}

// --- Reported failures --------------------------------------------------------------------------------------------

/// <https://github.com/rails/solid_queue/issues/568>: the heartbeat stops at the signal, the job goes on, and a supervisor declares
/// it failed.
#[test]
fn a_heartbeat_that_stops_before_the_work_declares_a_finished_job_failed() {
    let text = |keep: &str| {
        format!(
            "\
scenario solid-queue
  until 30min
database app
  table processes (name text primary key, heartbeat timestamptz not null)
  table jobs (id int primary key, finished boolean not null default false)
  table claimed (job int primary key)
  table failed (job int not null)
  insert into jobs (id) values (1)
service Worker on app
  start insert into processes (name, heartbeat) values ('worker', now()) on conflict do nothing
  every 1min
    heartbeat: update processes set heartbeat = now() where name = 'worker'
  at 10s
    insert into claimed (job) values (1)
{keep}
    work: sleep 8min
    begin
    update jobs set finished = true where id = 1
    delete from claimed where job = 1
    commit
service Supervisor on app
  every 1min
    dead = select name from processes where heartbeat < now() - interval '5min'
    for process in dead
      begin
      lost = delete from claimed returning job
      for job in lost
        insert into failed (job) values (:job.job)
      delete from processes where name = :process.name
      commit
stop Worker at 90s grace 10min never
promise value (select count(*) from failed where job in (select id from jobs where finished)) = 0
"
        )
    };
    assert_eq!(kinds(&text("")), ["wrong value"]);
    let keep = "    keep every 1min update processes set heartbeat = now() where name = 'worker'";
    assert_eq!(kinds(&text(keep)), [""; 0]);
}

/// <https://github.com/aegra/aegra/issues/474>: the shutdown cancels the run that a crash would have left to its lease.
#[test]
fn a_shutdown_loses_the_run_that_a_crash_would_have_saved() {
    let text = |status: &str, fault: &str| {
        format!(
            "\
scenario aegra
  until 30min
database app
  table runs (id int primary key, status text not null default 'pending', claimed_by text, lease_ends timestamptz)
  table results (run int primary key)
  insert into runs (id) values (1)
service Worker x2 on app
  memory name = fresh('worker')
  every 5s
    run = update runs set status = 'running', claimed_by = :name, lease_ends = now() + interval '1min'
      where id = (select id from runs where status = 'pending' limit 1 for update skip locked) returning id
    if not run done
    renew: keep every 20s update runs set lease_ends = now() + interval '1min' where id = :run.id and claimed_by = :name
    work: sleep 5min
    begin
    insert into results (run) values (:run.id) on conflict do nothing
    finish: update runs set status = 'success' where id = :run.id
    commit
  stop
    drain: sleep 30s
    cancel: update runs set status = '{status}', claimed_by = null, lease_ends = null where claimed_by = :name and status = 'running'
    exit
service Reaper on app
  every 30s
    reap: update runs set status = 'pending', claimed_by = null where status = 'running' and lease_ends < now()
{fault}
promise one app.results for each app.runs matching effect.run = cause.id
  waiting in app.runs where id = cause.id and status in ('pending', 'running')
"
        )
    };
    let stop = "stop Worker at 1min grace 1min restart 10s";
    assert_eq!(kinds(&text("interrupted", stop)), ["lost"]);
    assert_eq!(kinds(&text("pending", stop)), [""; 0]);
    let (found, trace) = traced(&text("interrupted", "crash during Worker.work.1 restart 10s"));
    assert_eq!(found, [""; 0]);
    let renewals = trace.visits.iter().filter(|visit| visit.step.step == 1).count();
    assert!(
        renewals >= 14,
        "{renewals}: the second attempt renewed its lease for five minutes"
    );
}

/// <https://github.com/garrytan/gbrain/issues/4309>: a timer outlives its failed job, and its lock never ends.
#[test]
fn a_renewal_that_ends_with_its_job_frees_the_lock_of_a_failed_one() {
    let text = |with: &str, timer: &str| {
        format!(
            "\
scenario gbrain
  until 1h
database brain
  table jobs (id int primary key, state text not null default 'open')
  table locks (name text primary key, ends timestamptz not null)
  insert into jobs (id) values (1), (2), (3)
outside model (job int)
service Worker on brain
  memory renewing = false
  every 1min
    job = select id from jobs where state = 'open' order by id limit 1
    if not job done
    delete from locks where name = 'cycle' and ends < now()
    lock: insert into locks (name, ends) values ('cycle', now() + interval '5min')
    on duplicate done
{with}
    call model (job = job.id)
    on error
      update jobs set state = 'failed' where id = :job.id
      fail
    update jobs set state = 'done' where id = :job.id
    renewing = false
    unlock: delete from locks where name = 'cycle'
{timer}
lose request Worker.call-model.1
promise no brain.jobs where state = 'open'
"
        )
    };
    let renew = "update locks set ends = now() + interval '5min' where name = 'cycle'";
    let timer = format!("  every 30s\n    if renewing\n      renew: {renew}");
    assert_eq!(
        kinds(&text("    renewing = true", &timer)).len(),
        2,
        "two jobs are never done"
    );
    assert_eq!(kinds(&text(&format!("    keep every 30s {renew}"), "")), [""; 0]);
}
