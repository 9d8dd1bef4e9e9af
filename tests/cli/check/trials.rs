//! A promise that breaks in any trial makes the design fail, in every command and format.

use crate::cli::{File, json, out, status};
use crashpoint::{FindingKind, Verdict};

const FAILING: [(&str, FindingKind, &str); 3] = [
    ("swallowed-error", FindingKind::Lost, "refusal"),
    ("charged-twice", FindingKind::Duplicate, "lost-reply"),
    ("last-seat", FindingKind::Growth, "slow-step"),
];

pub(super) fn fixture(name: &str) -> String {
    format!("{}/fixtures/default/{name}", env!("CARGO_MANIFEST_DIR"))
}

fn design(name: &str) -> (String, String) {
    let path = fixture(&format!("{name}.crash"));
    let text = std::fs::read_to_string(&path).unwrap();
    (path, text)
}

#[test]
fn each_command_fails_and_links_to_a_run_that_breaks_the_promise() {
    for (name, kind, trial) in FAILING {
        let (path, _) = design(name);
        for command in ["check", "sweep", "repair"] {
            assert_eq!(status(&[command, &path]), Some(1), "{command} {name}");
            assert!(!out(&[command, &path]).contains("Holds, but"), "{command} {name}");
        }
        assert_eq!(status(&["sweep", &path, "--faults=2"]), Some(1), "{name}");
        assert_eq!(status(&["run", &path]), Some(0), "{name}");
        assert_eq!(json(&["sweep", &path, "--json"])["verdict"], kind.name());
        assert_eq!(json(&["repair", &path, "--json"])["verdict"], kind.name());
        assert_eq!(json(&["share", &path, "--as=json"])["run"]["verdict"], kind.name());

        let report = json(&["check", &path, "--format=json"]);
        let finding = &report["findings"][0];
        assert_eq!(
            (&finding["kind"], &finding["trial"]),
            (&kind.name().into(), &trial.into())
        );
        assert_eq!(report["doubts"][0]["kind"], trial);
        assert!(
            finding["promise"].as_str().unwrap().starts_with("promise "),
            "{finding}"
        );
        let cause = report["doubts"][0]["why"].as_str().unwrap();
        assert!(
            !cause.is_empty() && finding["why"].as_str().unwrap().starts_with(cause),
            "{finding}"
        );
        let link = finding["link"].as_str().unwrap();
        assert_eq!(json(&["run", link, "--json"])["verdict"], kind.name());
        for format in ["text", "markdown", "junit", "sarif"] {
            let printed = out(&["check", &path, "--format", format]);
            assert!(printed.contains(link), "{format}: {printed}");
        }
    }
}

#[test]
fn the_library_returns_the_run_of_the_trial() {
    for (name, kind, trial) in FAILING {
        let sweep = crashpoint::load(&design(name).1).unwrap().sweep();
        assert_eq!(sweep.verdict(), Verdict::Broken(kind), "{sweep}");
        assert_eq!(sweep.worst_run().unwrap().verdict(), Verdict::Broken(kind));
        assert_eq!((sweep.doubts()[0].kind, sweep.doubts()[0].is_failure), (trial, true));
    }
}

#[test]
fn an_expect_line_accepts_only_the_finding_that_it_names() {
    let (_, text) = design("charged-twice");
    for (line, expected) in [
        ("expect duplicate", 0),
        ("expect duplicate 1", 0),
        ("expect duplicate 2", 1),
        ("expect lost", 1),
    ] {
        let file = File::new("expected-trial.crash", format!("{text}{line}\n").as_bytes());
        assert_eq!(status(&["check", file.path(), "--strict"]), Some(expected), "{line}");
    }
}

#[test]
fn a_baseline_accepts_the_trial_also_if_it_holds_it_as_a_doubt() {
    let (path, _) = design("swallowed-error");
    let with = |report: &serde_json::Value| {
        let baseline = File::new("trial-baseline.json", report.to_string().as_bytes());
        let output = crate::cli::crashpoint(&["check", &path, "--baseline", baseline.path()]);
        (
            output.status.code(),
            String::from_utf8(output.stderr).unwrap().contains("No longer found"),
        )
    };
    let mut report = json(&["check", &path, "--format=json"]);
    assert_eq!(with(&report), (Some(0), false));

    let mut of_other_kind = report.clone();
    of_other_kind["doubts"][0]["verdict"] = "duplicate".into();
    assert_eq!(with(&of_other_kind), (Some(1), true));

    report["findings"] = serde_json::json!([]);
    for doubt in report["doubts"].as_array_mut().unwrap() {
        doubt.as_object_mut().unwrap().remove("verdict");
    }
    assert_eq!(with(&report), (Some(0), false));

    report["doubts"][0]["allow"] = "allow differences in db.items".into();
    assert_eq!(with(&report).0, Some(1), "a difference is no broken promise");
}

#[test]
fn a_sweep_fails_if_the_run_as_written_does() {
    let (path, text) = design("written-pause");
    assert_eq!(status(&["sweep", &path]), Some(1));
    assert_eq!(json(&["sweep", &path, "--json"])["verdict"], "duplicate");
    let sweep = crashpoint::load(&text).unwrap().sweep();
    assert_eq!(
        sweep.worst_run().unwrap().verdict(),
        Verdict::Broken(FindingKind::Duplicate)
    );
}

#[test]
fn a_second_item_keeps_its_tags_and_counts() {
    let (_, tagged) = design("second-item-changes-a-tag");
    let with_digit = tagged.replace("'placed'", "'placed.v1'");
    let numbered = tagged
        .replace("kind text", "kind int")
        .replace("'placed'", "3")
        .replace("select 'cancelled', id", "select 4, id");
    for text in [tagged, with_digit, numbered] {
        let sweep = crashpoint::load(&text).unwrap().sweep();
        assert!(sweep.verdict().is_healthy() && sweep.doubts().is_empty(), "{sweep}");
    }
}

#[test]
fn each_command_says_that_a_promise_has_its_sides_swapped() {
    let (path, _) = design("charge-then-mark");
    for command in ["run", "check", "sweep", "repair"] {
        let printed = out(&[command, &path]);
        assert!(printed.contains("sides swapped"), "{command}: {printed}");
        assert!(
            printed.contains("one db.orders where state = 'paid' for each psp"),
            "{command}: {printed}"
        );
    }
}

#[test]
fn bound_names_the_trial_that_its_value_fails() {
    let printed = out(&["bound", "I8", "--number", "retention"]);
    assert!(
        printed.contains("the design still fails. If Claims crashes"),
        "{printed}"
    );
    assert!(!out(&["bound", "O10", "--number", "lease"]).contains("still fails"));
}
