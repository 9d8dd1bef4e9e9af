//! A check that a team leaves switched on: one finding for one cause, only annotated diagrams, and a baseline that shrinks.

use super::{BROKEN, Folder, REPAIRED, assert_passes};
use serde_json::{Value, json};
use std::fs;

const ONE_CAUSE: &str = include_str!("../../fixtures/own-flow/e13-one-cause-many-findings.mmd");
const SIGNUP: &str = include_str!("../../fixtures/own-flow/signup.mmd");

fn findings(folder: &Folder, arguments: &str) -> Vec<Value> {
    let report: Value = serde_json::from_str(&folder.check(&format!("{arguments} --format json")).1).expect("JSON");
    report["findings"].as_array().expect("findings").clone()
}

#[test]
fn one_cause_is_one_finding_with_its_lines() {
    let folder = Folder::new("one-cause");
    let found = findings(folder.write("a.mmd", ONE_CAUSE), "a.mmd");
    assert_eq!(
        json!([found.len(), found[0]["line"], found[0]["end_line"]]),
        json!([1, 7, 12])
    );
    let out = folder.check("a.mmd").1;
    assert!(
        out.contains("in lines 7 to 12") && out.ends_with("\n1 new finding.\n"),
        "{out}"
    );
    let sarif: Value = serde_json::from_str(&folder.check("a.mmd --format sarif").1).expect("JSON");
    assert_eq!(sarif["runs"][0]["results"].as_array().map(Vec::len), Some(1));

    let found = findings(folder.write("b.mmd", SIGNUP), "b.mmd");
    let places: Vec<Value> = found.iter().map(|own| json!([own["kind"], own["line"]])).collect();
    assert_eq!(
        json!(places),
        json!([["lost", 9], ["duplicate", 12], ["duplicate", 17]])
    );
}

#[test]
fn a_known_cause_stays_known_until_it_breaks_another_promise() {
    let folder = Folder::new("known-cause");
    folder.write("a.mmd", ONE_CAUSE);
    folder.write("known.json", folder.check("a.mmd --format json").1);
    let with = |arrow: &str| {
        folder.write(
            "a.mmd",
            ONE_CAUSE.replace("  W->>DB: COMMIT", &format!("{arrow}  W->>DB: COMMIT")),
        );
        folder.check("a.mmd --baseline known.json")
    };
    assert!(with("").2.contains("In the baseline: 1 finding."));
    assert_eq!(with("  W->>DB: SELECT id FROM points\n").0, 0);
    assert_eq!(with("  W->>DB: INSERT INTO letters\n").0, 1);
}

#[test]
fn a_baseline_entry_that_no_longer_happens_is_reported() {
    let folder = Folder::new("stale");
    folder
        .write("a.crash", BROKEN)
        .write("b.crash", BROKEN)
        .write("c.crash", BROKEN);
    folder.write("known.json", folder.check(". --format json").1);
    assert_passes(folder.check("b.crash --baseline known.json"));
    folder.write("a.crash", REPAIRED);
    fs::remove_file(folder.0.join("c.crash")).expect("a file");
    let (status, _, error) = folder.check(". --baseline known.json");
    assert!(status == 0 && error.contains("No longer found: 2 findings"), "{error}");
    assert!(
        error.contains("a.crash:13:1: warning: baseline: ") && !error.contains("b.crash"),
        "{error}"
    );
}

#[test]
fn a_document_is_annotated_in_place_and_only_then_judged() {
    let folder = Folder::new("in-place");
    let skipped = "sequenceDiagram\n%% crashpoint: skip\nShop->>DB: save\n";
    let block = |diagram: &str| format!("Prose.\n\n```mermaid\n{diagram}```\n");
    let document = format!("\u{feff}{}", [ONE_CAUSE, skipped, SIGNUP].map(block).concat()).replace('\n', "\r\n");
    folder
        .write("a.md", &document)
        .write("b.mmd", "sequenceDiagram\nA->>B: x\nnonsense here\n");
    let (status, _, error) = folder.check(". --annotated --confirmed");
    assert!(
        status == 0 && error.contains("3 diagrams that are not annotated"),
        "{error}"
    );

    assert_eq!(
        folder.output_of("import a.md --annotate --in-place"),
        (0, String::new())
    );
    let written = fs::read_to_string(folder.0.join("a.md")).expect("the file");
    let is_new = |line: &&str| line.contains("crashpoint: ") && !line.contains("skip");
    assert_eq!(
        written
            .split_inclusive('\n')
            .filter(|line| !is_new(line))
            .collect::<String>(),
        document
    );
    let (status, _, error) = folder.check(". --annotated");
    assert!(
        status == 1 && error.contains("2 diagrams. Drafts: 2.") && error.contains("1 diagram that is not"),
        "{error}"
    );

    let (status, said, _) = folder.check("a.md --confirmed");
    assert!(status == 1 && said.contains("Open: line "), "{said}");

    let old_mac = "# Notes\rSay “hello”.\r> ```mermaid\r> sequenceDiagram\r>   Shop->>Postgres: insert order\r> ```\r";
    folder.write("mac.md", old_mac);
    assert_eq!(folder.output_of("import mac.md --annotate --in-place").0, 0);
    let written = fs::read_to_string(folder.0.join("mac.md")).expect("the file");
    let kept = written.split_inclusive('\r').filter(|line| !is_new(line));
    assert_eq!(
        (kept.collect::<String>().as_str(), written.len() > old_mac.len()),
        (old_mac, true)
    );

    folder.write("latin.mmd", b"sequenceDiagram\nShop->>DB: Geb\xfchr\n");
    assert_eq!(folder.output_of("import latin.mmd --annotate --in-place").0, 2);
}

#[test]
fn the_inputs_of_own_flows_give_their_results() {
    let folder = Folder::new("own-flow");
    for file in fs::read_dir(format!("{}/tests/fixtures/own-flow", crate::ROOT))
        .expect("the folder")
        .flatten()
    {
        folder.write(
            &file.file_name().to_string_lossy(),
            fs::read(file.path()).expect("a file"),
        );
    }
    assert_eq!(folder.check("e01-as-scenario.crash").0, 0);
    for name in [
        "e01-reaper-cannot-be-said",
        "e02-confirmed-steps-dropped",
        "e03-comments-outlive-order",
        "was-healthy",
    ] {
        assert_eq!(folder.check(&format!("{name}.mmd --confirmed")).0, 1, "{name}");
    }
    let out = folder.check("e12-table-from-label.mmd").1;
    assert!(
        out.contains("Postgres.orders") && !out.contains("into order-row"),
        "{out}"
    );
    let out = folder.output_of("run signup-final.crash").1;
    assert!(
        out.contains("Healthy") && out.contains("2 calls to SendGrid (allowed)"),
        "{out}"
    );
    let out = folder.output_of("repair signup-generic-kafka.crash").1;
    assert!(out.contains("table inbox") && !out.contains("dedupe"), "{out}");
}
