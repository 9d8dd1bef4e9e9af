//! New ids and growing JSON hide no endless run, and no run that ends is taken for one. The results are derived from the texts.

use super::{assessed, command, fixture, headline, replaced, streams};
use crashpoint::Verdict;
use crashpoint::app::core::slices::WorkMeter;
use crashpoint::base::texts::Language;

const PUBLISH: &str = "publish work (id = gen_random_uuid(), job = r.id)";
const FINISH: &str = "update jobs set done = true";

fn input(name: &str) -> String {
    fixture(&format!("../waits/{name}"))
}

/// A poller that publishes its job with a new id in each round, in line 14. `seen` has a key for such ids.
fn poller() -> String {
    let table = "seen (id text primary key, number serial)";
    replaced(&input("continue-skips-mark"), "results (job int)", table)
}

fn with_receiver(steps: &str) -> String {
    format!(
        "{}service C on db\n  receive work as m\n    {steps}\n    ack m\n",
        poller()
    )
}

#[test]
fn a_poller_is_named_whatever_ids_it_draws() {
    let ids = [
        "gen_random_uuid()",
        "uuidv7()",
        "fresh('e')",
        "r.id || ':' || fresh(self)",
        "random()",
        "now()",
    ];
    let with_ids = ids.map(|id| replaced(&poller(), "gen_random_uuid()", id));
    let from_database =
        "s = insert into seen (id) values (gen_random_uuid()) returning id\n      publish work (id = s.id, job = r.id)";
    let with_keys = [
        with_receiver("insert into seen (id) values (:m.id) on conflict do nothing"),
        replaced(&poller(), PUBLISH, from_database),
        replaced(&poller(), "queue work", "queue work dedupe 5min"),
    ];
    for text in with_ids.iter().chain(&with_keys) {
        let publish = 1 + text.lines().take_while(|line| !line.contains("publish work")).count();
        let (assessment, trace) = assessed(text, 3_000);
        let said = assessment.headline(&crate::support::read(text), trace.faults(), Language::En);
        assert!(
            said.starts_with(&format!("Unknown. W runs line {publish} again every 1 s, for ever.")),
            "{said}\n{text}"
        );
    }
}

#[test]
fn a_run_that_counts_its_rounds_out_of_sight_comes_to_its_end() {
    let stored = format!("insert into seen (id) values (:m.id)\n    {FINISH}");
    let by_id = |condition| {
        replaced(
            &with_receiver(&format!("if {condition} {FINISH}")),
            "gen_random_uuid()",
            "fresh('e')",
        )
    };
    let refused = replaced(&poller(), PUBLISH, &format!("{PUBLISH}\n      on refused {FINISH}"));
    let expiring = replaced(
        &poller(),
        "queue work",
        "queue old\n  queue work expires 18min dead old",
    );
    for text in [
        by_id("m.id = 'e-700'"),
        by_id("split_part(m.id, '-', 2) = '700'"),
        with_receiver(&format!(
            "{stored} where not done and (select count(*) from seen) > 450"
        )),
        with_receiver(&format!(
            "{stored} where exists (select 1 from seen where id = :m.id and number = 450)"
        )),
        replaced(&refused, "queue work", "queue work capacity 1200"),
        format!(
            "{expiring}service C on db\n  receive old as m\n    {FINISH}\n    insert into seen (id) values (:m.id)\n    ack m\n"
        ),
        format!("{}service C on db\n  at 20min {FINISH}\n", poller()),
        format!(
            "{}service C on db\n  memory n = 0\n  every 1s\n    if n > 1200 done\n    n = n + 1\n    if n = 1200 {FINISH}\n",
            poller()
        ),
    ] {
        let (_, trace) = assessed(&text, 100_000);
        assert_eq!(trace.ended.name(), "rest", "{text}");
        assert!(trace.events.len() > 2_100, "{text}");
    }
}

#[test]
fn a_backlog_of_drawn_ids_is_worked_off() {
    let in_table = "scenario s\ndatabase db\n  table t (id uuid primary key default gen_random_uuid(), n int)\n\
                    service A on db\n  at 0s times 700 every 1ms insert into t (n) values (1)\n\
                    service B on db\n  every 1s\n    r = select id from t limit 1\n    if not r done\n\
                    \x20   begin\n    delete from t where id = :r.id\n    commit\npromise no db.t\n";
    let shorter = |name| input(name).replace("20000", "2200");
    for text in [
        in_table.to_owned(),
        shorter("finite-backlog"),
        shorter("finite-counter"),
    ] {
        assert_eq!(assessed(&text, 100_000).0.verdict, Verdict::Healthy, "{text}");
    }
}

#[test]
fn json_that_grows_for_ever_is_named_while_it_is_small() {
    let text = input("error-history");
    for text in [replaced(&text, "'at', now(), ", ""), text] {
        assert!(assessed(&text, 100_000).1.events.len() < 200);
        let (status, said) = command(&["check"], &text);
        assert!(
            status == 1 && said.contains("W runs line 12 again every 10 s, for ever."),
            "{said}"
        );
    }
}

#[test]
fn json_that_grows_up_to_a_condition_is_waited_for() {
    for end in [", tries = tries + 1 where tries < 150", " where payload->150 is null"] {
        let (_, trace) = assessed(&replaced(&input("error-history"), " where not done", end), 100_000);
        assert_eq!(trace.ended.name(), "rest", "{end}");
    }
}

#[test]
fn the_meter_charges_json_by_its_bytes() {
    let work = |bytes: usize| {
        let text = format!(
            "scenario s\nservice A\n  at 0s\n    j = '{{\"a\": \"{}\"}}'\n    b = j->>'b'\n",
            "x".repeat(bytes)
        );
        let scenario = crate::support::read(&text);
        let meter = WorkMeter::start();
        crashpoint::engine::simulation::end_of(&scenario.program, &[], 1_000);
        meter.spent()
    };
    assert!(work(8_000) >= work(0) + 1_000);
}

#[test]
fn a_run_at_its_limit_names_the_line_that_ran_most_often() {
    for arguments in [
        ["run", "--events=301"],
        ["run", "--events=302"],
        ["check", "--events=300"],
    ] {
        let (_, said) = command(&arguments, &poller());
        assert!(said.contains("Line 14, in W, ran most often."), "{said}");
    }
    let spinning = "scenario s\nbroker b\n  queue q\nservice A\n  at 0s\n    repeat\n      n = 1\npromise no b.q\n";
    let (_, said) = command(&["run", "--events=2000"], spinning);
    assert!(said.contains("Line 7, in A, ran most often."), "{said}");
}

#[test]
fn check_says_which_crashes_of_an_endless_run_it_left_out() {
    assert!(headline(&input("mails-again")).starts_with("Unknown. worker calls mail for 1 again"));
    let once = replaced(&input("mails-again"), "at least one", "one");
    let slower = replaced(&input("long-job-no-ack"), "100s", "30min");
    for (text, finding, is_any_tried) in [
        (input("mails-again"), "unknown: worker calls mail for 1 again", true),
        (once, "duplicate without any crash", true),
        (slower, "duplicate without any crash", true),
        (input("long-job-no-ack"), "duplicate without any crash", false),
    ] {
        let (status, said) = command(&["check"], &text);
        assert!(
            status == 1 && said.contains(finding) && said.contains("1 new finding."),
            "{said}"
        );
        assert_eq!(said.contains("a crash was tried at only"), is_any_tried, "{said}");
        assert!(said.contains("Left out: crash points of 1 scenario"), "{said}");
    }
}

#[test]
fn check_names_a_failure_without_any_crash_before_a_long_sweep() {
    let text = "scenario s\nbroker b\n  queue q\nservice A\n  at 0s times 230 every 1ms publish q (id = 1)\npromise at most 1 b.q\n";
    let (_, report, notes) = streams(&["check"], text);
    assert!(
        notes.contains("without any crash") && notes.contains("Now trying its"),
        "{notes}"
    );
    assert!(
        report.contains("without any crash") && notes.contains("Left out: nothing."),
        "{report}"
    );
}

#[test]
fn a_count_inside_a_statement_ends_its_run() {
    let run = crashpoint::load(&input("finite-count")).expect("a scenario").run();
    assert_eq!(run.verdict(), Verdict::Healthy);
}
