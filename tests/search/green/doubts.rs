//! A design that keeps its promises and is wrong all the same has a doubt, and a sound one has none.

use super::{command, doubtful, preset, replaced, streams, swept};
use crate::support;
use crashpoint::app::picker::patterns::PATTERNS;
use crashpoint::catalog::scenarios;
use crashpoint::{FindingKind, Verdict};
use serde_json::Value;

/// A text, the kind of its doubt, a word of the line that the doubt names, and a part of its sentence.
const DOUBTS: [[&str; 4]; 13] = [
    [
        "upsert-adds-twice",
        "difference",
        "insert into totals",
        "`amount` in the table “totals” ends as 20 instead of 10",
    ],
    [
        "counter-counts-twice",
        "difference",
        "update counters",
        "`total` in the table “counters” ends as 20 instead of 10",
    ],
    [
        "output-is-lost",
        "difference",
        "insert into results",
        "the queue “output” gets 0 messages instead of 1",
    ],
    [
        "marks-all-rows",
        "second-item",
        "update outbox",
        "If there is a second item and Relay crashes",
    ],
    ["in-first-row", "spelling", ":rows.id", "write `= any(:rows.id)`"],
    [
        "reads-before-start",
        "spelling",
        ":last",
        "can read `last` before `start` has set it",
    ],
    [
        "crash-during-call",
        "crash-during-call",
        "Remote.add",
        "If Worker crashes during",
    ],
    [
        "window-of-a-minute",
        "long-restart",
        "select id",
        "and stays down for 120 s",
    ],
    [
        "position-on-uuid",
        "spelling",
        "where id >",
        "a real `gen_random_uuid()` is random",
    ],
    [
        "kafka-by-name",
        "product",
        "broker kafka",
        "If the broker `kafka` behaves like the real product",
    ],
    ["select-without-order", "order", "select id", "If the select in line"],
    ["spare-promise", "unused-promise", "shop.credits", "checks nothing"],
    [
        "two-pollers",
        "timing",
        "promise one",
        "If the timers fire at other moments",
    ],
];

/// The sweep of a design whose crash points hold. Its verdict is that of its first trial that fails.
pub fn tried(text: &str) -> crashpoint::Sweep {
    let sweep = swept(text);
    assert!(
        sweep.crashes().iter().all(|crash| crash.verdict().is_healthy()),
        "{sweep}\n{text}"
    );
    match sweep.doubts().iter().any(|doubt| doubt.is_failure) {
        true => assert!(
            sweep.verdict().kind().is_some() && sweep.doubts()[0].is_failure,
            "{sweep}\n{text}"
        ),
        false => assert_eq!(sweep.verdict(), Verdict::Healthy, "{sweep}\n{text}"),
    }
    sweep
}

pub fn kinds(text: &str) -> Vec<&'static str> {
    let sweep = tried(text);
    sweep.doubts().iter().map(|doubt| doubt.kind).collect()
}

pub fn json(arguments: &[&str], text: &str) -> Value {
    serde_json::from_str(&streams(arguments, text).1).expect("JSON")
}

fn suggested(text: &str) -> Vec<String> {
    serde_json::from_value(json(&["run", "--json"], text)["suggestions"].clone()).expect("texts")
}

fn without_promises(text: &str) -> &str {
    text.split_inclusive("\npromise")
        .next()
        .expect("a text")
        .trim_end_matches("promise")
}

#[test]
fn each_flaw_that_no_promise_sees_has_its_doubt_and_a_run_that_shows_it() {
    for [name, kind, code, said] in DOUBTS {
        let text = doubtful(name);
        let sweep = tried(&text);
        let doubt = sweep.doubts().iter().find(|doubt| doubt.kind == kind);
        let doubt = doubt.unwrap_or_else(|| panic!("no {kind}: {sweep}"));
        assert!(doubt.message.contains(said), "{name}: {doubt}");
        let line = text.lines().nth(doubt.line as usize - 1).expect("a line");
        assert!(line.contains(code), "{name}: {doubt} at {line}");
        let run = doubt
            .text
            .as_ref()
            .map(|text| crashpoint::load(text).expect("a valid text").run());
        match kind {
            "spelling" | "unused-promise" => assert!(run.is_none(), "{name}"),
            "difference" => assert!(run.is_some_and(|run| run.verdict().is_healthy() && run.faults().len() == 1)),
            _ => assert!(run.is_some_and(|run| run.verdict().kind().is_some()), "{name}"),
        }
    }
}

#[test]
fn a_doubt_goes_away_when_the_text_says_what_is_meant() {
    let changed = |name: &str, old: &str, new: &str| replaced(&doubtful(name), old, new);
    let ordered = changed("select-without-order", "where not sent", "where not sent order by id");
    let ordered = replaced(&ordered, "    update outbox set tries = 1 where id = 1\n", "");
    assert_eq!(kinds(&ordered), ["difference"]);
    let guarded = changed("reads-before-start", "  start\n", "  memory ready = false\n  start\n");
    let guarded = replaced(
        &guarded,
        "  every 10s\n",
        "    ready = true\n  every 10s\n    if not ready fail\n",
    );
    assert_eq!(swept(&guarded).verdict(), Verdict::Broken(FindingKind::Lost));
    for sound in [
        ordered + "promise at least one bus.events for each app.outbox matching effect.id = cause.id\n",
        changed("marks-all-rows", "true where not sent", "true where id = :r.id"),
        changed("in-first-row", "in (:rows.id)", "= :r.id"),
        changed("kafka-by-name", " async", ""),
        changed("window-of-a-minute", " and made > now() - interval '1 minute'", ""),
        changed("if-on-one-row", "not seen", "not seen.exists"),
        doubtful("output-is-lost") + "promise at most one mq.output for each mq.input matching effect.id = cause.id\n",
        doubtful("kafka-within-in-transaction"),
    ] {
        assert_eq!(kinds(&sound), [""; 0], "{sound}");
    }
}

const WORKER: &str = "\
scenario worker
database db
  table items (id int primary key, done boolean default false, n int default 0, made timestamptz, owner text, attempts int default 0)
  table stock (id int primary key, n int)
  table copies (nr serial primary key, item int unique, token uuid default gen_random_uuid())
  insert into stock (id, n) values (1, 5)
service Api on db
  at 1s
    insert into items (id) values (1)
    insert into items (id) values (2)
  at 3s insert into items (id) values (3)
service Worker on db
  every 10s
    rows = select id from items where not done order by id
    for r in rows
      -- work
      update items set done = true where id = :r.id
promise no db.items where not done
";

fn working(lines: &str) -> String {
    replaced(WORKER, "-- work", &lines.replace('\n', "\n      "))
}

#[test]
fn bookkeeping_and_inputs_that_never_came_are_no_difference() {
    for work in [
        "update items set made = now(), owner = :self, attempts = attempts + 1 where id = :r.id",
        "insert into copies (item) values (:r.id) on conflict do nothing",
    ] {
        assert_eq!(kinds(&working(work)), [""; 0], "{work}");
    }
    for work in [
        "update stock set n = n - 1 where n > 0",
        "update items set n = n + 1 where id = :r.id",
    ] {
        assert_eq!(kinds(&working(work)), ["difference"], "{work}");
    }
}

#[test]
fn a_heartbeat_that_a_crash_interrupts_is_no_difference() {
    let text = replaced(WORKER, "worker\n", "worker\n  until 1min\n");
    let text = text + "broker mq\n  queue beats\nservice Pulse\n  every 7s publish beats (id = 1)\n";
    assert_eq!(kinds(&text), [""; 0]);
}

#[test]
fn half_of_an_input_is_a_difference() {
    let transfer = "scenario s\ndatabase db\n  table accounts (id int primary key, n int)\n  insert into accounts values (1, 9), (2, 9)\n\
                    service Bank on db\n  at 1s\n    begin\n    update accounts set n = n - 1 where id = 1\n    \
                    update accounts set n = n + 1 where id = 2\n    commit\npromise no db.accounts where n < 0\n";
    assert_eq!(kinds(transfer), [""; 0]);
    assert_eq!(
        kinds(&replaced(&replaced(transfer, "    begin\n", ""), "    commit\n", "")),
        ["difference"]
    );
}

#[test]
fn spellings_that_mean_something_else_are_named_with_their_cure() {
    let found = "found = select id from stock where id = 2\n";
    for (work, cure) in [
        ("x = select count(*) from stock\nif not x done", "`x.count`"),
        ("x = select count(*) as n from stock\nif length(x) = 0 done", "`x.n`"),
        (
            "x = select pg_try_advisory_xact_lock(1) as got\nif not x done",
            "`x.got`",
        ),
        ("x = select done from items where id = :r.id\nif not x done", "`x.done`"),
        (&format!("{found}if found is null done"), "`if not found`"),
        ("select id from items where owner = null", "`is null`"),
        ("select id from items where id = :rows.id", "`r.id`"),
    ] {
        let sweep = swept(&working(work));
        let messages: Vec<&str> = sweep.doubts().iter().map(|doubt| &*doubt.message).collect();
        assert!(
            matches!(messages[..], [message] if message.contains(cure)),
            "{work}: {sweep}"
        );
    }
    for work in [
        &format!("{found}if found done"),
        "x = select count(*) from stock\nif x.count = 0 done",
    ] {
        assert_eq!(kinds(&working(work)), [""; 0], "{work}");
    }
    let refused = command(&["run"], &working("select id from items where id in (:rows, 1)"));
    assert!(refused.1.contains("or one list alone"), "{refused:?}");
}

#[test]
fn the_spelling_of_a_design_that_fails_is_a_note() {
    let text = doubtful("if-on-one-row");
    assert!(swept(&text).doubts().is_empty());
    assert!(swept(&text).notes().iter().any(|note| note.contains("`seen.exists`")));
    for name in ["run", "sweep", "check", "repair"] {
        let (status, printed) = command(&[name], &text);
        assert!(
            status == 1 && printed.contains("`seen.exists`") && !printed.contains("doubt"),
            "{printed}"
        );
    }
}

#[test]
fn a_phantom_says_that_its_row_met_the_condition_too_late() {
    let run = crashpoint::load(&doubtful("state-after-call"))
        .expect("a valid text")
        .run();
    assert!(
        run.findings()[0]
            .message
            .contains("before job 1 in the table “jobs” met the `where`"),
        "{run}"
    );
    assert!(run.why().contains("still had its earlier state"), "{run}");
}

#[test]
fn messages_that_overtake_and_keys_in_other_partitions_are_tried_for_a_promise_of_order() {
    let text = |broker: &str, instances: &str| {
        format!(
            "scenario s\n{broker}\ndatabase db\n  table seen (id int primary key)\nservice Source\n  at 1s\n    \
             publish q (id = 1, key = 'a')\n    publish q (id = 2, key = 'c')\nservice Reader{instances} on db\n  receive q as m\n    \
             if m.id = 1 sleep 1s\n    insert into seen (id) values (:m.id) on conflict do nothing\n    ack m\n\
             promise db.seen in order of id\n"
        )
    };
    assert_eq!(kinds(&text("broker b\n  queue q", "")), [""; 0]);
    assert_eq!(kinds(&text("broker b\n  queue q order any", "")), ["order"]);
    assert_eq!(kinds(&text("broker b\n  queue q partitions 1", " x2")), [""; 0]);
    assert_eq!(kinds(&text("broker b\n  queue q partitions 2", " x2")), ["order"]);
}

#[test]
fn a_fault_that_leaves_nothing_to_lose_does_not_make_the_dual_write_hold() {
    let sweep = swept(&format!("{}\nlose reply Shop.begin.1\n", preset("O1")));
    assert_eq!(sweep.verdict(), Verdict::Broken(crashpoint::FindingKind::Lost));
    assert!(matches!(sweep.doubts(), [doubt] if doubt.kind == "without-faults"));
}

#[test]
fn a_text_without_a_promise_shows_what_its_crashes_change_and_gets_a_promise_that_catches_it() {
    for name in ["upsert-adds-twice", "counter-counts-twice", "output-is-lost"] {
        let text = doubtful(name);
        let bare = without_promises(&text);
        let (status, printed) = command(&["run"], bare);
        assert!(status == 3 && printed.contains("No promise sees that "), "{printed}");
        for text in [bare, &text] {
            let promises = suggested(text);
            assert!(!promises.is_empty(), "{text}");
            for promise in promises {
                let promised = format!("{text}{promise}\n");
                let (run, sweep) = (
                    crashpoint::load(&promised).expect("a valid text").run(),
                    swept(&promised),
                );
                assert!(
                    run.verdict().is_healthy() && sweep.verdict().kind().is_some(),
                    "{promised}"
                );
                // The source crashes before its input: no design can help that.
                assert!(sweep.crashes()[0].verdict().is_healthy(), "{promised}");
            }
        }
    }
    assert!(suggested(&doubtful("counter-counts-twice"))[0].starts_with("promise value "));
}

#[test]
fn check_fails_on_a_doubt_only_if_it_is_strict_and_the_baseline_does_not_have_it() {
    let text = doubtful("upsert-adds-twice");
    let (status, out, errors) = streams(&["check"], &text);
    assert!(
        status == 0 && out.is_empty() && errors.contains(":10:1: warning: doubt: Holds, but"),
        "{errors}"
    );
    for format in ["text", "markdown", "json", "junit", "sarif"] {
        let format = format!("--format={format}");
        let (status, out, _) = streams(&["check", "--strict", &format], &text);
        assert!(status == 1 && out.contains("ends as 20 instead of 10"), "{out}");
        assert_eq!(streams(&["check", &format], &text).0, 0);
    }
    let report = json(&["check", "--strict", "--format=json"], &text);
    assert_eq!(report["findings"], serde_json::json!([]));
    let path = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("doubts-baseline.json");
    std::fs::write(&path, report.to_string()).expect("a file");
    let accepted = |text: &str| {
        streams(
            &["check", "--strict", "--baseline", path.to_str().expect("UTF-8")],
            text,
        )
    };
    assert_eq!(accepted(&format!("-- The lines move.\n{text}")).0, 0);
    let another = replaced(&text, "    ack m\n", "    ack m\n    publish late (id = m.id)\n");
    let (status, out, _) = accepted(&replaced(&another, "queue input\n", "queue input\n  queue late\n"));
    assert!(
        status == 1 && out.contains("the queue “late”") && out.ends_with("1 new doubt.\n"),
        "{out}"
    );
}

#[test]
fn a_harmless_difference_does_not_hide_another_one_in_the_same_table() {
    let touched = working("update items set n = n + 1 where id = :r.id");
    let subjects = |text: &str| json(&["sweep", "--json"], text)["doubts"][0]["subject"].clone();
    assert_eq!(subjects(&touched), "db.items.n");
    let paid = replaced(
        &replaced(&touched, "n = n + 1", "n = n + 1, paid = paid + 10"),
        "owner text",
        "paid int default 0",
    );
    assert_eq!(subjects(&paid), "db.items.n, db.items.paid");
    let limited = swept(&(paid + "promise at most 100 db.items\n"));
    assert!(
        limited.doubts()[0]
            .message
            .contains("`paid` in the table “items” ends as 20 instead of 10"),
        "{limited}"
    );
}

#[test]
fn a_numeric_column_can_have_a_whole_number_as_its_promised_value() {
    let text = replaced(
        WORKER,
        "stock (id int primary key, n int)",
        "stock (id int primary key, n numeric)",
    );
    let verdict = |value: u32| swept(&format!("{text}promise value (select n from stock) = {value}\n")).verdict();
    assert_eq!(
        [verdict(5), verdict(5_000)],
        [Verdict::Healthy, Verdict::Broken(FindingKind::WrongValue)]
    );
}

#[test]
fn sweep_ends_with_its_failures_and_doubts_as_check_prints_them() {
    let failing = preset("O1").replace("\nexpect ", "\n-- ");
    for text in [failing, doubtful("upsert-adds-twice")] {
        let (sweep, check) = (streams(&["sweep"], &text).1, streams(&["check", "--strict"], &text).1);
        let behind_file = |line: &str| line.split_once(':').map(|(_, rest)| rest.to_owned());
        let problems: Vec<String> = check.lines().filter_map(behind_file).collect();
        let end = sweep.rsplit("\n\n").next().expect("an end");
        assert!(
            problems.len() > 1 && end.lines().filter_map(behind_file).eq(problems),
            "{sweep}\n{check}"
        );
        assert!(sweep.contains("\n  healthy        before "), "{sweep}");
    }
    assert!(
        streams(&["sweep"], preset("O1"))
            .1
            .contains(": error: lost if Shop crashes after commit")
    );
}

#[test]
fn the_printed_link_opens_the_run_of_the_doubt() {
    let report = json(&["sweep", "--json"], &doubtful("marks-all-rows"));
    let link = report["doubts"][0]["link"].as_str().expect("a link");
    assert!(command(&["sweep"], &doubtful("marks-all-rows")).1.contains(link));
    let output = crate::program::command().args(["run", link]).output();
    assert!(output.expect("it runs").stdout.starts_with(b"marks-all-rows: Lost."));
}

#[test]
fn no_story_of_a_tour_has_a_doubt() {
    let sweeps = PATTERNS
        .iter()
        .flat_map(|pattern| pattern.stories)
        .map(|id| swept(preset(id)));
    let holding: Vec<_> = sweeps.filter(|sweep| sweep.verdict().is_healthy()).collect();
    assert!(holding.len() > 3);
    holding
        .iter()
        .for_each(|sweep| assert!(sweep.doubts().is_empty(), "{sweep}"));
}

#[test]
#[ignore = "slow: make test-all"]
fn presets_that_hold_rarely_have_a_doubt() {
    // A new preset has no numbers until the golden files are renewed, and this test is part of that.
    let numbers = scenarios::design_numbers();
    let holds = |id: &&str| match numbers.get(id) {
        Some(number) => number.holding == number.points,
        None => swept(preset(id))
            .crashes()
            .iter()
            .all(|crash| crash.verdict().is_healthy()),
    };
    let holding: Vec<&str> = scenarios::all().iter().map(|preset| preset.id).filter(holds).collect();
    let (mut list, mut doubted) = (String::new(), 0);
    for id in &holding {
        let sweep = swept(preset(id));
        assert_ne!(sweep.verdict(), Verdict::NothingPromised, "{id}");
        // A failure is no doubt. The golden file names each one.
        doubted += usize::from(sweep.doubts().iter().any(|doubt| !doubt.is_failure));
        for doubt in sweep.doubts() {
            list += &format!("{id} {}{}\n", doubt.kind, if doubt.is_failure { " fails" } else { "" });
        }
    }
    assert!(30 * doubted <= holding.len(), "{list}");
    support::golden("../../src/catalog/scenarios/doubts.txt", &list);
}

#[test]
fn work_without_end_that_a_fault_of_the_text_hides_is_a_failure() {
    let sweep = swept(
        "scenario hidden\ndatabase db\n  table inbox (id int primary key)\n  table stock (n int)\n  insert into stock (n) values (5)\n\
         broker mq\n  queue events\nservice Shop\n  at 0s publish events (id = 1)\nservice Worker on db\n  receive events as m\n    \
         insert into inbox (id) values (:m.id)\n    ack m\npromise no db.stock where n < 0\nlose request Shop.publish-events.1\n",
    );
    assert_eq!(sweep.verdict(), Verdict::Broken(crashpoint::FindingKind::Blocked));
    assert!(sweep.doubts()[0].message.contains("The work never ends"), "{sweep}");
}

#[test]
fn a_value_with_a_backtick_stays_in_the_line_to_copy() {
    let text = super::fixture("../verdicts/backtick");
    let (_, markdown, _) = streams(&["check", "--strict", "--format=markdown"], &text);
    let line = "`` promise value (select on_hand + (select count(*) from reservations) from stock \
                where sku = 'a`b <b id=pw>@all') = 10 ``";
    assert!(markdown.contains(line), "{markdown}");
}
