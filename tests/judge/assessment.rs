//! The five verdicts: broken, not hit, nothing promised, unknown, healthy. Each rule with a scenario of its own.

use crate::support;
use crate::support::whole_sweep;
use crashpoint::base::texts::Language;
use crashpoint::catalog::scenarios;
use crashpoint::engine::simulation::{EVENTS_MAX, run};
use crashpoint::judge::verdict::{Assessment, Verdict, assess, unmet_expectation};
use crashpoint::judge::why::Explainer;
use crashpoint::model::program::{FindingKind, Fingerprint};
use crashpoint::search::{FaultFilter, Search, SearchAnswer, SearchQuery};
use std::rc::Rc;

fn assessed_within(text: &str, events_max: u32) -> (Assessment, Vec<String>) {
    let scenario = support::read(text);
    let faults = support::faults(&scenario);
    let trace = run(&scenario.program, &faults, events_max);
    let assessment = assess(&scenario, &faults, &trace.last, trace.ended);
    let notes = assessment.notes.iter();
    let notes = notes
        .map(|note| note.sentence(&scenario, &faults, Language::En))
        .collect();
    (assessment, notes)
}

fn assessed(text: &str) -> (Assessment, Vec<String>) {
    assessed_within(text, EVENTS_MAX)
}

fn verdict(text: &str) -> Verdict {
    assessed(text).0.verdict
}

/// A shop that saves a booking and tells the hotel.
const HOTEL: &str = "\
scenario hotel
database desk
  table bookings (id int primary key)
broker bus
  queue confirmations
outside hotel (booking int)
service Desk on desk
  at 0s
    insert into bookings (id) values (31)
    publish confirmations (id = 31)
    call hotel (booking = 31)
";
const TELLS: &str = "promise one hotel for each desk.bookings matching effect.booking = cause.id\n";
const CONFIRMS: &str = "promise one bus.confirmations for each desk.bookings matching effect.id = cause.id\n";

fn hotel(lines: &[&str]) -> String {
    format!("{HOTEL}{}", lines.concat())
}

#[test]
fn a_run_without_any_promise_is_not_healthy() {
    let (assessment, notes) = assessed(HOTEL);
    assert_eq!(assessment.verdict, Verdict::NothingPromised);
    assert!(notes[0].starts_with("Nothing is promised"), "{notes:?}");
}

#[test]
fn an_outside_effect_that_no_promise_mentions_is_not_healthy() {
    let (assessment, notes) = assessed(&hotel(&[CONFIRMS]));
    assert_eq!(assessment.verdict, Verdict::NothingPromised);
    assert_eq!(notes, ["Nothing is promised about `hotel`."]);
}

#[test]
fn a_queue_that_no_promise_mentions_gets_a_note_and_stays_healthy() {
    let (assessment, notes) = assessed(&hotel(&[TELLS]));
    assert_eq!(assessment.verdict, Verdict::Healthy);
    assert_eq!(notes, ["Nothing is promised about `bus.confirmations`."]);
}

#[test]
fn a_breach_wins_over_an_outside_effect_without_promise_and_over_a_fault_that_never_struck() {
    let broken = hotel(&[
        "crash after Desk.insert-bookings.1\n",
        "crash after Desk.call-hotel.9\n",
        CONFIRMS,
    ]);
    assert_eq!(verdict(&broken), Verdict::Broken(FindingKind::Lost));
}

#[test]
fn a_fault_that_never_struck_is_not_hit() {
    let (assessment, notes) = assessed(&hotel(&["crash after Desk.call-hotel.2\n", TELLS, CONFIRMS]));
    assert_eq!(assessment.verdict, Verdict::NotHit);
    assert!(
        notes[0] == "This did not happen: Desk crashes after the call to hotel (2nd time). The run never gets there.",
        "{notes:?}"
    );
}

#[test]
fn a_second_fault_with_nothing_left_to_hit_leaves_a_run_healthy() {
    let faults = "crash before Desk.insert-bookings.1\nlose reply Desk.call-hotel.1\n";
    let (assessment, notes) = assessed(&hotel(&[faults, TELLS, CONFIRMS]));
    assert_eq!(assessment.verdict, Verdict::Healthy);
    assert_eq!(
        notes,
        [
            "This had nothing left to hit, because another fault struck first: Desk loses the reply to the call to hotel."
        ]
    );
    // A fault that would not strike alone either is not excused by the first.
    let faults = "crash before Desk.insert-bookings.1\nlose reply Desk.call-hotel.2\n";
    assert_eq!(verdict(&hotel(&[faults, TELLS, CONFIRMS])), Verdict::NotHit);
}

#[test]
fn a_fault_with_an_unknown_name_is_not_hit_and_its_note_names_the_cure() {
    let cases = [
        (
            "crash after Dsk.call-hotel.1",
            "There is no service `Dsk`, did you mean `Desk`?",
        ),
        (
            "crash after Desk.cal-hotel.1",
            "`Desk` has no step `cal-hotel`, did you mean `call-hotel`?",
        ),
        (
            "pause after Desk#2.call-hotel.1 for 5s",
            "There is no `Desk#2`: `Desk` runs once.",
        ),
        ("down buss at 0s for 5s", "There is no `buss`, did you mean `bus`?"),
        (
            "cut Desk hotels at 0s for 5s",
            "There is no `hotels`, did you mean `hotel`?",
        ),
        ("refuse Warehouse.pack.1", "There is no service `Warehouse`."),
    ];
    for (fault, cure) in cases {
        let (assessment, notes) = assessed(&hotel(&[fault, "\n", TELLS, CONFIRMS]));
        assert_eq!(assessment.verdict, Verdict::NotHit, "{fault}");
        assert!(notes[0].ends_with(cure), "{notes:?}");
    }
}

/// Two messages; the work on each takes two minutes.
const SLOW: &str = "\
broker b
  queue jobs
service Sender
  at 0s
    publish jobs (id = 1)
    publish jobs (id = 2)
service Worker
  receive jobs as m
    sleep 2min
    ack m
promise no b.jobs
";

#[test]
fn work_in_progress_at_until_is_neither_stuck_nor_lost() {
    let (assessment, notes) = assessed(&format!("scenario slow\n  until 1min\n{SLOW}"));
    assert_eq!((assessment.verdict, assessment.findings), (Verdict::Unknown, vec![]));
    assert!(notes[0].contains("job 1 was still in progress"), "{notes:?}");
    assert_eq!(
        verdict(&format!("scenario slow\n  until 10min\n{SLOW}")),
        Verdict::Healthy
    );
}

#[test]
fn a_message_that_nobody_takes_is_stuck_at_until_too() {
    let text = "\
scenario idle
  until 1min
broker b
  queue jobs
  queue other
service Sender
  at 0s publish jobs (id = 1)
  every 10s publish other (id = fresh('tick'))
promise no b.jobs
";
    assert_eq!(verdict(text), Verdict::Broken(FindingKind::Stuck));
}

/// The broker is away for longer than the run is allowed to last, and the sender tries again at once.
const ENDLESS: &str = "\
scenario endless
broker b
  queue jobs
service Worker
  at 0s publish jobs (id = 1)
  receive jobs as m
    fail
promise no b.jobs
";

#[test]
fn a_run_that_was_stopped_at_the_limit_of_events_is_unknown() {
    let (assessment, notes) = assessed_within(ENDLESS, 700);
    assert_eq!(assessment.verdict, Verdict::Unknown);
    assert_eq!(
        notes,
        [
            "Worker gets job 1 again every 1 s, and has not stopped after 223 s. Each attempt fails in line 7 (the program says fail).",
            "The run was stopped at the limit of events."
        ]
    );
}

#[test]
fn a_run_that_redelivers_for_ever_names_the_queue_and_its_lease() {
    let text = "\
scenario slow
broker b
  queue jobs lease 30s
service Worker
  at 0s publish jobs (id = 1)
  receive jobs as m
    sleep 40s
    ack m
promise no b.jobs
";
    let (assessment, notes) = assessed_within(text, 5_000);
    assert_eq!(assessment.verdict.name(), "blocked");
    assert!(
        notes[0].starts_with("Worker gets job 1 again every 41 s, for ever.") && notes[0].contains("lease of 30 s"),
        "{notes:?}"
    );
}

#[test]
fn a_refused_insert_is_no_protection_if_the_work_goes_on() {
    let why = |steps: &str| {
        let scenario = support::read(&format!(
            "scenario pay\ndatabase d\n  table paid (id int primary key)\nbroker b\n  queue jobs\noutside bank (id int)\n\
             service Worker on d\n  at 0s publish jobs (id = 1)\n  receive jobs as m\n\
             \x20   insert into paid (id) values (:m.id) on conflict do nothing\n{steps}    ack m\n\
             crash after Worker.insert-paid.1 restart 1s\npromise one d.paid for each b.jobs matching effect.id = cause.id\n"
        ));
        let trace = run(&scenario.program, &support::faults(&scenario), EVENTS_MAX);
        let explanation = Explainer::new(&scenario, &trace).why_healthy();
        explanation.conclusion(&scenario.program, Language::En)
    };
    assert!(why("").contains("The duplicate was skipped"), "{}", why(""));
    let paying = why("    call bank (id = m.id)\n");
    assert!(paying.contains("went on with its work"), "{paying}");
}

#[test]
fn a_duplicate_is_broken_even_if_the_run_was_stopped_at_the_limit() {
    let text = "\
scenario twice
broker b
  queue jobs
outside mail (job int)
service Worker
  at 0s publish jobs (id = 1)
  receive jobs as m
    call mail (job = m.id)
    fail
promise one mail for each b.jobs matching effect.job = cause.id
";
    let (assessment, _) = assessed_within(text, 5_000);
    assert_eq!(assessment.verdict, Verdict::Broken(FindingKind::Duplicate));
}

#[test]
fn a_search_whose_runs_were_stopped_at_the_limit_reports_no_breach_and_is_unknown() {
    let query = SearchQuery {
        faults_min: 0,
        whole: false,
        ..SearchQuery::singles(vec![FaultFilter::CRASH], 500)
    };
    let mut search = Search::new(Rc::new(support::read(ENDLESS)), query);
    let answer = search.advance(u64::MAX, &mut |_| {});
    assert!(matches!(answer, Some(SearchAnswer::None { .. })), "{answer:?}");
    assert_eq!(search.verdict(), Verdict::Unknown);
    assert!(search.progress().cut > 0);
}

#[test]
fn a_healthy_run_says_why_in_numbers() {
    let numbers = |text: &str| {
        let scenario = support::read(text);
        assessed(text).0.numbers(&scenario, Language::En)
    };
    assert_eq!(numbers(&hotel(&[CONFIRMS])), "1 booking → 1 confirmation.");
    assert_eq!(numbers(&hotel(&[TELLS])), "1 booking → 1 call to hotel.");
    let nothing = hotel(&["crash before Desk.insert-bookings.1\n", CONFIRMS]);
    assert_eq!(numbers(&nothing), "Nothing saved, nothing sent.");
}

#[test]
fn an_expectation_that_is_not_met_is_said() {
    let unmet = |expected: &str| {
        let text = hotel(&["crash after Desk.insert-bookings.1\n", TELLS, CONFIRMS, expected]);
        let scenario = support::read(&text);
        unmet_expectation(&scenario, &assessed(&text).0, Language::En)
    };
    assert_eq!(unmet(""), None);
    assert_eq!(unmet("expect lost 31\n"), None);
    assert_eq!(
        unmet("expect healthy\n").as_deref(),
        Some("Expected healthy, came out lost 31.")
    );
    assert_eq!(
        unmet("expect duplicate\n").as_deref(),
        Some("Expected duplicate, came out lost 31.")
    );
    let healthy = hotel(&[TELLS, CONFIRMS, "expect lost\n"]);
    let sentence = unmet_expectation(&support::read(&healthy), &assessed(&healthy).0, Language::En);
    assert_eq!(sentence.as_deref(), Some("Expected lost, came out healthy."));
}

#[test]
fn a_crash_sweep_leaves_out_crashes_and_pauses_and_keeps_other_faults() {
    let sweep = |faults: &str| {
        let scenario = support::read(&hotel(&[faults, TELLS, CONFIRMS]));
        let faults = support::faults(&scenario);
        let sweep = whole_sweep(&Rc::new(scenario), &faults, EVENTS_MAX);
        (sweep.holding(), sweep.without)
    };
    // Lost between the insert and the call; a crash after the call has nothing to lose.
    assert_eq!(sweep(""), ((2, 4), Verdict::Healthy));
    assert_eq!(sweep("crash after Desk.insert-bookings.1\n"), sweep(""));
    assert_eq!(sweep("pause after Desk.insert-bookings.1 for 1h\n"), sweep(""));
    let refused = sweep("refuse Desk.call-hotel.1\n");
    assert_eq!(refused.1, Verdict::Broken(FindingKind::Lost));
}

#[test]
fn presets_with_the_same_program_are_stories_of_one_design() {
    let designs = |ids: &str| {
        let preset = |id: &str| support::read(scenarios::find(id).expect("a preset").text);
        let all: Vec<_> = ids.split(' ').map(preset).collect();
        let designs = Vec::from_iter(all.iter().map(Fingerprint::of));
        let is_first = |index: &usize| !designs[..*index].contains(&designs[*index]);
        (0..designs.len()).filter(is_first).count()
    };
    for (ids, count) in [
        ("O3 O5", 1),
        ("I2 I3", 1),
        ("P1 P4", 1),
        ("O3 O5 O1 O3-crash", 2),
        ("I1 I2", 2),
    ] {
        assert_eq!(designs(ids), count, "{ids}");
    }
}

#[test]
fn a_sender_that_waits_for_days_is_not_in_progress() {
    let text = SLOW.replace("sleep 2min", "sleep 7d");
    let (assessment, _) = assessed(&format!("scenario slow\n  until 1min\n{text}"));
    assert!(
        matches!(assessment.verdict, Verdict::Broken(_)),
        "{:?}",
        assessment.notes
    );
}

/// A worker that pays for one message; the run ends after a minute.
const PAYS: &str = "\
scenario pays
  until 1min
broker b
  queue jobs lease 90s
outside bank (job int)
service Sender
  at 0s publish jobs (id = 1)
service Worker
  receive jobs as m
    call bank (job = m.id)
    ack m
promise one bank for each b.jobs matching effect.job = cause.id
";

#[test]
fn a_redelivery_that_is_due_after_until_is_not_healthy() {
    assert_eq!(verdict(PAYS), Verdict::Healthy);
    assert_eq!(
        verdict(&format!("{PAYS}crash after Worker.call-bank\n")),
        Verdict::Unknown
    );
}

#[test]
fn a_delayed_message_that_is_due_after_until_is_not_lost() {
    assert_eq!(
        verdict(&PAYS.replace("(id = 1)", "(id = 1) after 15min")),
        Verdict::Unknown
    );
}

#[test]
fn the_numbers_of_a_phantom_count_its_effect() {
    let text = hotel(&[TELLS]).replace("    insert into bookings (id) values (31)\n", "");
    let numbers = assessed(&text).0.numbers(&support::read(&text), Language::En);
    assert_eq!(numbers, "0 bookings → 1 call to hotel.");
}

#[test]
fn queues_and_outboxes_on_the_way_to_an_owed_effect_get_no_note() {
    let saga = include_str!("../fixtures/size/saga.crash");
    assert_eq!(assessed(saga).1, [""; 0]);
    assert_eq!(assessed(include_str!("../fixtures/size/fan-out.crash")).1, [""; 0]);

    let (_, notes) = assessed(&saga.replace("promise one", "promise at most one"));
    assert_eq!(notes.len(), 4, "{notes:?}");
}
