//! The documented interface: it gives the answers of the command line, and is healthy only with proof.

mod example;

use crashpoint::catalog::scenarios;
use crashpoint::{FindingKind, SearchOptions, Simulation, Verdict, load};
use serde_json::{Value, json};

const OUTBOX: &str = include_str!("outbox.crash");

fn preset(id: &str) -> Simulation {
    load(scenarios::find(id).expect(id).text).expect(id)
}

fn outbox_with(lines: &str) -> Simulation {
    load(&format!("{OUTBOX}{lines}\n")).expect("a valid text")
}

fn printed(arguments: &[&str]) -> Value {
    let mut command = crate::program::command();
    let output = command.args(arguments).arg("--json").output().expect("the program");
    serde_json::from_slice(&output.stdout).expect("one JSON object")
}

/// Verdicts of run, sweep and search.
fn verdicts(simulation: &Simulation) -> [Verdict; 3] {
    [
        simulation.run().verdict(),
        simulation.sweep().verdict(),
        simulation.search(1).verdict(),
    ]
}

#[test]
fn runs_and_sweeps_are_those_of_the_command_line() {
    for id in ["O1", "O5", "I2", "P5"] {
        let (run, report) = (preset(id).run(), printed(&["run", id]));
        assert_eq!(report["verdict"], run.verdict().name(), "{id}");
        let findings = report["findings"].as_array().expect("a list").iter();
        let findings = findings.map(|found| json!([found["message"], found["why"], found["signature"]]));
        let own = run.findings().into_iter();
        let own = own.map(|found| json!([found.message, found.why, found.signature]));
        assert_eq!(Vec::from_iter(own), Vec::from_iter(findings), "{id}");
        assert_eq!(report["events"], run.events().count(), "{id}");

        let sweep = preset(id).sweep();
        let points = sweep.crashes().iter();
        let points = points.map(|crash| json!({"point": crash.point(), "verdict": crash.verdict().name()}));
        assert_eq!(printed(&["sweep", id])["points"], Value::from_iter(points), "{id}");
        for crash in sweep.crashes() {
            assert_eq!(crash.run().verdict(), crash.verdict(), "{id}: {crash}");
        }
    }
}

#[test]
fn searches_are_those_of_the_command_line() {
    let replies = SearchOptions::up_to(1).with_kinds("lose-reply,pause").unwrap();
    for (id, options, flags) in [
        ("I8-long", SearchOptions::up_to(2), "--faults=2"),
        ("O10", SearchOptions::up_to(1), "--faults=1"),
        ("O5", replies, "--faults=1 --kinds=lose-reply,pause"),
        ("O1", SearchOptions::up_to(1).with_orders(), "--orders"),
    ] {
        let arguments: Vec<&str> = ["sweep", id].into_iter().chain(flags.split(' ')).collect();
        let (search, report) = (preset(id).search(options), printed(&arguments));
        assert_eq!(report["verdict"], search.verdict().name(), "{search}");
        assert_eq!(report["smallest"]["faults"], json!(search.smallest()), "{search}");
        let reproduced = search.worst_run().map_or(Verdict::Healthy, |run| run.verdict());
        assert_eq!(reproduced, search.verdict(), "{search}");
    }
}

#[test]
fn a_result_without_proof_is_not_healthy_and_says_why() {
    assert_eq!(verdicts(&outbox_with("")), [Verdict::Healthy; 3]);
    let (unpromised, _) = OUTBOX.split_once("promise").unwrap();
    let endless = format!("{OUTBOX}service Pulse on shop\n  every 1s update orders set id = id\n");
    for (simulation, verdict, reason) in [
        (load(unpromised).unwrap(), Verdict::NothingPromised, "promise"),
        (
            outbox_with("lose reply Shop.commit.2"),
            Verdict::NotHit,
            "did not happen",
        ),
        (
            outbox_with("-- draft: 1 guess is not confirmed"),
            Verdict::Unknown,
            "draft",
        ),
        (outbox_with("").with_event_limit(3), Verdict::Unknown, "limit"),
        (
            load(&endless).unwrap().with_event_limit(2_001),
            Verdict::Unknown,
            "for ever",
        ),
    ] {
        assert_eq!(verdicts(&simulation), [verdict; 3], "{reason}");
        let (run, sweep, search) = (simulation.run(), simulation.sweep(), simulation.search(1));
        for text in [
            run.why(),
            format!("{run:?}"),
            format!("{sweep:?}"),
            format!("{search:?}"),
        ] {
            assert!(text.contains(reason) && !text.contains("Healthy"), "{reason}: {text}");
        }
    }
}

#[test]
fn a_draft_keeps_its_breaches() {
    let text = OUTBOX.replace("at least one", "one") + "-- draft: 1 guess is not confirmed\n";
    let sweep = load(&text).unwrap().sweep();
    assert_eq!(sweep.verdict(), Verdict::Broken(FindingKind::Duplicate));
    assert!(sweep.crashes().iter().all(|crash| !crash.verdict().is_healthy()));
}

#[test]
fn wrong_options_of_a_search_name_the_right_ones() {
    for count in [0, 4] {
        let search = outbox_with("").search(count);
        assert_eq!((search.verdict(), search.combinations()), (Verdict::Unknown, 0));
        assert!(search.to_string().contains("1 to 3 faults"), "{search}");
    }
    let error = SearchOptions::up_to(1).with_kinds("crash,fire").unwrap_err();
    assert_eq!(error.name, "fire");
    assert!(error.to_string().contains("lose-reply"), "{error}");
}

#[test]
fn an_expectation_is_compared_only_with_the_run_of_the_text() {
    let simulation = outbox_with("expect lost");
    let run = simulation.run();
    assert_eq!(run.verdict(), Verdict::Healthy);
    assert!(
        run.unmet_expectation()
            .is_some_and(|unmet| run.to_string().contains(&unmet))
    );
    assert_eq!(simulation.sweep().crashes()[0].run().unmet_expectation(), None);
}

#[test]
fn an_error_shows_its_line_and_its_cure() {
    let wrong = OUTBOX.replace("publish events", "publish evnts");
    let error: Box<dyn std::error::Error + Send + Sync> = load(&wrong).unwrap_err().into();
    assert_eq!(
        format!("{error:?}"),
        "line 20, column 15: There is no queue or topic `evnts`. Did you mean `events`?\n  \
         |       publish evnts (id = row.id)\n  help: Write `events`"
    );
    let document = format!("# Design\n\n```crashpoint\n{wrong}```\n");
    assert_eq!(load(&document).unwrap_err().errors[0].line, 23);
    for text in ["", "\0", "O1", &"x".repeat(300_000)] {
        assert!(!load(text).unwrap_err().errors.is_empty());
    }
}

#[test]
fn a_text_with_two_scenarios_is_refused_at_the_second() {
    let text = crashpoint::language::input::joined([OUTBOX, OUTBOX]);
    let errors = load(&text).unwrap_err().errors;
    assert_eq!((errors[0].line, &*errors[0].source), (26, "scenario outbox"));
}

#[test]
fn the_document_shows_the_example_and_what_it_prints() {
    let sweep = load(&OUTBOX.replace("at least one", "one")).unwrap().sweep();
    let document = include_str!("../../docs/library.md");
    for block in [OUTBOX, include_str!("example.rs"), &format!("{sweep}\n")] {
        assert!(
            document.contains(&format!("\n{block}```")),
            "docs/library.md lacks:\n{block}"
        );
    }
}
