//! Sweeps and searches: the strip of crash points, and the same result on any number of threads.

use super::{File, crashpoint, json, out};
use crate::support::whole_sweep;
use crashpoint::base::texts::Language;
use crashpoint::export::json::SearchReport;
use crashpoint::search::{FaultFilter, Search, SearchQuery, TriedSet};
use std::rc::Rc;

/// Each order is saved, then sent: a crash between the two loses it.
fn orders(count: u32) -> String {
    format!(
        "scenario orders
database d
  table t (id serial primary key, n int)
broker b
  queue q
service Shop on d
  at 0s times {count} every 10s
    row = insert into t (n) values (1) returning id
    publish q (id = row.id)
promise one b.q for each d.t matching effect.id = cause.id
"
    )
}

/// Survives each single crash. Only two crashes of the relay, late in the run, lose the message: a search finds them in its last part.
const LATE_PAIR: &str = "scenario late
database d
  table t (id int primary key)
  table log (id serial primary key, n int)
broker b
  queue q
service Busy on d
  at 0s times 21 every 10s
    insert into log (n) values (1)
    insert into log (n) values (2)
service Shop on d
  at 300s insert into t (id) values (1)
service Relay on d
  at 310s times 2 every 10s
    rows = select id from t
    for row in rows
      publish q (id = row.id)
promise at least one b.q for each d.t matching effect.id = cause.id
";

fn scenario(text: &str) -> Rc<crashpoint::model::program::Scenario> {
    Rc::new(crashpoint::language::parse(text).expect("a valid text"))
}

#[test]
fn the_strip_has_a_mark_between_the_steps_of_each_process() {
    let printed = out(&["sweep", "O1"]);
    let expected = "
  Shop
      begin   insert-orders   commit   publish-events
    ✓───────✓───────────────✓────────✗────────────────✓

  A crash between two steps: ✓ healthy  ✗ lost
  5 crash points: 4 healthy, 1 lost
";
    assert!(printed.contains(expected), "{printed}");
    let printed = out(&["sweep", "O10"]);
    let strips = printed.lines().filter(|line| line.contains('─'));
    let marks: Vec<usize> = strips.map(|line| line.matches('✓').count()).collect();
    assert_eq!(marks, [5, 3, 6], "{printed}");
}

#[test]
fn equal_passes_share_a_strip() {
    let printed = out(&["sweep", File::new("passes.crash", orders(3).as_bytes()).path()]);
    assert!(printed.contains("    ✓──────────✗───────────✓  3 times\n"), "{printed}");
}

#[test]
#[ignore = "slow: make test-all"]
fn the_output_is_the_same_for_any_number_of_threads() {
    let many = File::new("threads-many.crash", orders(24).as_bytes());
    let late = File::new("threads-late.crash", LATE_PAIR.as_bytes());
    let (many, late) = (many.path(), late.path());
    for line in [
        &["sweep", many][..],
        &["sweep", many, "--kinds=crash,lose-reply", "--json"],
        &["sweep", late, "--faults=2", "--json"],
        &["sweep", late, "--faults=2", "--orders"],
        &[
            "check",
            many,
            "tests/cli/check/broken.crash",
            "tests/cli/check/repaired.crash",
            "--format=junit",
        ],
    ] {
        let [one, several] = ["1", "5"].map(|threads| crashpoint(&[line, &["--threads", threads]].concat()));
        assert_eq!(one.status.code(), Some(1), "{line:?}");
        assert!(one == several, "{line:?}");
    }
}

#[test]
fn a_sweep_in_parts_has_the_results_of_a_whole_one() {
    let text = orders(24);
    let (file, scenario) = (File::new("parts.crash", text.as_bytes()), scenario(&text));
    let listed = |options: &[&str]| -> Vec<String> {
        let report = json(&[&["sweep", file.path(), "--json"], options].concat());
        let points = report["points"].as_array().expect("points").iter();
        points
            .map(|point| format!("{} {}", point["point"], point["verdict"]).replace('"', ""))
            .collect()
    };
    let whole = whole_sweep(&scenario, &[], 10_000).points.into_iter();
    let whole: Vec<String> = whole
        .map(|swept| format!("{} {}", swept.point, swept.verdict.expect("tried").name()))
        .collect();
    assert_eq!((whole.len(), listed(&[])), (72, whole));

    let mut whole = Vec::new();
    let mut add = |tried: &TriedSet| whole.push(format!("{} {}", tried.faults[0], tried.verdict.name()));
    let mut filters = FaultFilter::all();
    filters.retain(|filter| !filter.for_good);
    Search::new(scenario, SearchQuery::singles(filters, 1_000)).advance(u64::MAX, &mut add);
    assert_eq!(listed(&["--kinds=all", "--events=1000"]), whole);

    let printed = out(&["check", file.path()]);
    assert!(
        printed.contains("The same at 23 later executions of this step."),
        "{printed}"
    );
}

#[test]
#[ignore = "slow: make test-all"]
fn a_search_in_parts_finds_the_combination_of_a_whole_one() {
    let scenario = scenario(LATE_PAIR);
    let query = SearchQuery {
        faults_min: 0,
        faults_max: 2,
        whole: false,
        ..SearchQuery::singles(vec![FaultFilter::CRASH], 10_000)
    };
    let mut search = Search::new(Rc::clone(&scenario), query.clone());
    let answer = search.advance(u64::MAX, &mut |_| {}).expect("an answer");
    let whole =
        serde_json::to_value(SearchReport::new(&scenario, &query, &answer, &search, Language::En)).expect("JSON");
    let found = json(&[
        "sweep",
        File::new("late.crash", LATE_PAIR.as_bytes()).path(),
        "--faults=2",
        "--json",
    ]);
    for key in ["verdict", "smallest", "sets", "cut", "complete"] {
        assert_eq!(found[key], whole[key], "{key}");
    }
    assert_eq!(found["smallest"]["faults"].as_array().map(Vec::len), Some(2));
    assert_ne!(
        found["runs"], whole["runs"],
        "the search is too small to be cut into parts"
    );
}

#[test]
fn an_unknown_crash_point_is_named_with_its_reason() {
    // Without the row the handler fails at each delivery.
    let text = "scenario s
database d
  table t (id int primary key)
broker b
  queue q lease 30s
service Writer on d
  at 0s insert into t (id) values (1)
service Sender
  at 9s publish q (id = 1)
service Reader on d
  receive q as m
    row = select id from t
    if not row fail
    ack m
promise at most 1 d.t
";
    let file = File::new("unknown-point.crash", text.as_bytes());
    for command in ["sweep", "check"] {
        let printed = out(&[command, file.path()]);
        let reason = "With `crash before Writer.insert-t.1`: Reader gets q 1 again every 30 s, for ever.";
        assert!(printed.contains(reason), "{printed}");
    }
}

/// `script` of util-linux gives the program a terminal.
#[test]
#[cfg(target_os = "linux")]
fn a_terminal_gets_each_service_once() {
    let file = File::new("terminal.crash", orders(3).replace("Shop on", "Shop x2 on").as_bytes());
    let line = format!(
        "'{}' sweep '{}' 2>/dev/null",
        crate::program::path().display(),
        file.path()
    );
    let mut script = std::process::Command::new("script");
    let output = script.args(["-qc", &line, "/dev/null"]).env("NO_COLOR", "1").output();
    let printed = String::from_utf8(output.expect("`script` is installed").stdout).expect("UTF-8");
    let expected = "
  lost           after Shop.insert-t.1 and 5 more; `| cat` lists them

  Shop  ✓ insert-t ✗ publish-q ✓

  The worst crash after each step: ✓ healthy  ✗ lost
";
    assert!(printed.replace('\r', "").contains(expected), "{printed}");
    assert!(out(&["sweep", file.path()]).contains("\n  Shop#2\n"));
}
