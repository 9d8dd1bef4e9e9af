//! The command `check`: a folder with a broken and a repaired design, the baseline, and the formats.

#[cfg(unix)]
mod automation;
mod causes;
mod coverage;
mod drafts;
mod identity;
mod reading;
mod trials;

use serde_json::Value;
use std::fs;
use std::path::{Path, PathBuf};

const BROKEN: &str = include_str!("broken.crash");
const REPAIRED: &str = include_str!("repaired.crash");

/// A temporary folder; the command runs in it.
struct Folder(PathBuf);

impl Folder {
    fn new(name: &str) -> Folder {
        let path = std::env::temp_dir().join(format!("crashpoint-check-{}-{name}", std::process::id()));
        fs::create_dir_all(&path).expect("a temporary folder can be made");
        Folder(path)
    }

    fn write(&self, name: &str, text: impl AsRef<[u8]>) -> &Folder {
        let path = self.0.join(name);
        fs::create_dir_all(path.parent().expect("a folder")).expect("a folder can be made");
        fs::write(path, text).expect("a file can be written");
        self
    }

    /// Exit status, standard output, standard error.
    fn check(&self, arguments: &str) -> (i32, String, String) {
        check_in(&self.0, arguments)
    }
}

impl Drop for Folder {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0);
    }
}

/// A check without findings prints only its closing line.
#[track_caller]
fn assert_passes((status, out, error): (i32, String, String)) {
    assert_eq!((status, &*out), (0, ""), "{error}");
    let error = without_scopes(&error);
    assert!(error.starts_with("Checked ") && error.lines().count() == 1, "{error}");
}

/// Leaves out the note with which each design that holds states its scope.
fn without_scopes(notes: &str) -> String {
    let lines = notes.split_inclusive('\n');
    lines
        .filter(|line| !line.contains(" other faults, one at a time"))
        .collect()
}

fn check_in(folder: &Path, arguments: &str) -> (i32, String, String) {
    let output = crate::program::command()
        .arg("check")
        .args(arguments.split_whitespace())
        .current_dir(folder)
        .output()
        .expect("the program can be started");
    let text = |bytes| String::from_utf8(bytes).expect("UTF-8");
    let status = output.status.code().expect("an exit status");
    (status, text(output.stdout), text(output.stderr))
}

#[test]
fn a_broken_design_is_reported_at_the_step_before_the_crash() {
    let folder = Folder::new("broken");
    folder.write("designs/order.crash", BROKEN);
    let (status, out, _) = folder.check("designs");
    assert_eq!(status, 1);
    let first = out.lines().next().expect("a line");
    // `commit` is in line 13, the promise in line 16.
    assert!(
        first.starts_with("designs/order.crash:13:5: error: lost if Shop crashes after commit: "),
        "{out}"
    );
    assert!(
        out.contains("designs/order.crash:16:1: note: broken promise: one rabbit.events"),
        "{out}"
    );
    assert!(out.ends_with("\n1 new finding.\n"), "{out}");
}

#[test]
fn only_its_scope_is_printed_for_a_repaired_design() {
    let folder = Folder::new("repaired");
    folder.write("order.crash", REPAIRED);
    for format in ["text", "markdown"] {
        assert_passes(folder.check(&format!("order.crash --format {format}")));
    }
}

#[test]
fn a_finding_that_the_text_expects_is_not_new() {
    let folder = Folder::new("expected");
    folder.write(
        "order.crash",
        format!("{BROKEN}crash after Shop.commit.1\nexpect lost 1\n"),
    );
    assert_passes(folder.check("."));
    folder.write(
        "order.crash",
        format!("{BROKEN}crash after Shop.commit.1\nexpect duplicate 1\n"),
    );
    let (status, out, _) = folder.check(".");
    assert_eq!(status, 1);
    assert!(out.contains("lost if Shop crashes after commit"), "{out}");
}

#[test]
fn an_expectation_that_is_no_longer_met_is_new() {
    let folder = Folder::new("outdated");
    folder.write(
        "order.crash",
        format!("{REPAIRED}crash after Shop.commit.1\nexpect lost 1\n"),
    );
    let (status, out, _) = folder.check("order.crash");
    assert_eq!(status, 1);
    let line = REPAIRED.lines().count() + 2;
    assert!(
        out.starts_with(&format!("order.crash:{line}:1: error: Expected lost 1")),
        "{out}"
    );
}

#[test]
fn a_baseline_hides_what_was_known_and_shows_what_is_new() {
    let folder = Folder::new("baseline");
    folder.write("a.crash", BROKEN);
    let (status, report, _) = folder.check("a.crash --format json");
    assert_eq!(status, 1);
    folder.write("known.json", &report);
    // The finding has moved by two lines.
    folder.write("a.crash", format!("-- a comment\n\n{BROKEN}"));
    assert_passes(folder.check("a.crash --baseline known.json"));
    folder.write("b.crash", BROKEN);
    let (status, out, _) = folder.check("./a.crash b.crash --baseline known.json");
    assert_eq!(status, 1);
    assert!(out.starts_with("b.crash:13:5: ") && !out.contains("a.crash"), "{out}");
}

#[test]
fn blocks_of_markdown_are_reported_at_the_line_of_the_document() {
    let folder = Folder::new("markdown");
    folder.write("design.md", format!("# Orders\n\n```crashpoint\n{BROKEN}```\n"));
    folder.write("other.md", "# No scenario here\n");
    let (status, out, _) = folder.check(".");
    assert_eq!(status, 1);
    assert!(out.starts_with("design.md:16:5: error: lost if"), "{out}");
}

#[test]
fn an_error_of_the_text_is_a_finding_that_no_baseline_hides() {
    let folder = Folder::new("invalid");
    folder.write("a.crash", BROKEN.replace("commit", "comit"));
    let (status, report, _) = folder.check("a.crash --format json");
    assert_eq!(status, 1);
    folder.write("known.json", &report);
    let (status, out, _) = folder.check("a.crash --baseline known.json");
    assert_eq!(status, 1);
    assert!(out.starts_with("a.crash:13:5: error: "), "{out}");
}

#[test]
fn a_scenario_without_a_promise_does_not_pass() {
    let folder = Folder::new("no-promise");
    let text: Vec<&str> = BROKEN.lines().filter(|line| !line.starts_with("promise")).collect();
    folder.write("a.crash", text.join("\n"));
    let (status, out, _) = folder.check("a.crash");
    assert_eq!(status, 1);
    assert!(out.starts_with("a.crash:1:1: warning: nothing promised: "), "{out}");
}

#[test]
fn what_cannot_be_checked_gives_status_2() {
    let folder = Folder::new("unreadable");
    folder.write("notes.txt", "").write("empty/readme.md", "# Nothing\n");
    for (arguments, message) in [
        ("missing.crash", "missing.crash: "),
        ("notes.txt", "expected a `.crash`, `.mmd`, `.puml` or Markdown file"),
        ("empty", "no scenario in this folder"),
        ("empty/readme.md --baseline notes.txt", "expected the report of"),
    ] {
        let (status, out, error) = folder.check(arguments);
        assert_eq!((status, out), (2, String::new()), "{arguments}");
        assert!(error.contains(message), "{arguments}: {error}");
    }
    // A changed file without a scenario.
    assert_passes(folder.check("empty/readme.md"));
}

#[test]
fn json_and_sarif_name_the_same_places() {
    let folder = Folder::new("formats");
    folder.write("my designs/order.crash", BROKEN);
    let check = |format: &str| {
        let output = crate::program::command()
            .args(["check", "my designs", "--format", format])
            .current_dir(&folder.0)
            .output()
            .expect("the program can be started");
        assert_eq!(output.status.code(), Some(1));
        serde_json::from_slice::<Value>(&output.stdout).expect("JSON")
    };
    let finding = &check("json")["findings"][0];
    assert_eq!(finding["kind"], "lost");
    assert_eq!(finding["fault"], "crash after Shop.commit.1");
    assert_eq!(finding["subject"], "order 1");
    let sarif = check("sarif");
    let result = &sarif["runs"][0]["results"][0];
    assert_eq!(result["ruleId"], sarif["runs"][0]["tool"]["driver"]["rules"][0]["id"]);
    let place = &result["locations"][0]["physicalLocation"];
    assert_eq!(place["artifactLocation"]["uri"], "my%20designs/order.crash");
    assert_eq!(place["region"]["startLine"], finding["line"]);
}

#[test]
fn sarif_has_what_code_scanning_requires() {
    let folder = Folder::new("sarif");
    let text = format!("{}  lost en \"[a](1) {{cause.id}}\"\n", BROKEN.replace("order", "o"));
    folder.write("a.crash", &text).write("b.crash", "scenario b\n'{0}'\n");
    let root = folder.0.display();
    let sarif = |arguments: &str| {
        let report: Value =
            serde_json::from_str(&folder.check(&format!("{arguments} --format sarif")).1).expect("JSON");
        report["runs"][0].clone()
    };
    let run = sarif(&format!("a.crash {root}/b.crash"));
    for rule in run["tool"]["driver"]["rules"].as_array().expect("rules") {
        assert!(rule["fullDescription"]["text"].is_string() && rule["help"]["text"].is_string());
    }
    let (lost, invalid) = (&run["results"][0], &run["results"][1]);
    let region = serde_json::json!({ "startLine": 13, "startColumn": 5, "endLine": 13, "endColumn": 11 });
    assert_eq!(lost["locations"][0]["physicalLocation"]["region"], region);
    let message = lost["message"]["text"].as_str().expect("a message");
    assert!(
        message.contains(r"\[a\](1)") && message.ends_with("promise](1)."),
        "{message}"
    );
    assert_eq!(lost["relatedLocations"][0]["id"], 1);
    assert!(
        invalid["message"]["text"]
            .as_str()
            .expect("a message")
            .contains("{{0}}"),
        "{invalid}"
    );
    let uri = &invalid["locations"][0]["physicalLocation"]["artifactLocation"]["uri"];
    assert_eq!(*uri, format!("file://{root}/b.crash"));
    folder.write("a.crash", format!("-- moved\n{text}"));
    assert!(lost["partialFingerprints"]["primaryLocationLineHash"].is_string());
    assert_eq!(
        sarif("a.crash")["results"][0]["partialFingerprints"],
        lost["partialFingerprints"]
    );
}

#[test]
fn a_comment_stays_within_the_limit_of_github() {
    let folder = Folder::new("long-comment");
    let long = format!("{BROKEN}  lost en \"{}\"\n", "x".repeat(9_000));
    for number in 0..10 {
        folder.write(&format!("{number}.crash"), &long);
    }
    let (_, out, _) = folder.check(". --format markdown");
    assert!(out.len() < 65_536 && out.contains("10 new findings") && out.contains("Not listed: 4."));
}

#[test]
fn an_expected_loss_needs_no_crash_line() {
    let folder = Folder::new("expected-alone");
    folder.write("a.crash", format!("{BROKEN}expect lost 1\n"));
    assert_passes(folder.check("."));
}

#[test]
fn junit_has_a_test_for_each_crash_point() {
    let folder = Folder::new("junit");
    folder.write("order.crash", BROKEN);
    let (_, out, _) = folder.check("order.crash --format junit");
    // As written, and five crash points: before `begin`, and after each of four steps.
    assert!(out.contains("tests=\"6\" failures=\"1\" errors=\"0\""), "{out}");
    assert_eq!(out.matches("<testcase ").count(), 6);
    let failed = out
        .split("<testcase ")
        .find(|test| test.contains("<failure "))
        .expect("a failure");
    assert!(failed.contains("name=\"crash after Shop.commit.1\""), "{failed}");
    folder.write("order.crash", REPAIRED);
    let (status, out, _) = folder.check("order.crash --format junit");
    assert!(
        status == 0 && out.contains("failures=\"0\""),
        "complete without findings: {out}"
    );
}

/// Model-written flows that follow `docs/for-agents.md`, each before and after its repair.
#[test]
fn the_page_for_coding_assistants_leads_to_a_repaired_design() {
    let root = Path::new(crate::ROOT);
    let flows = root.join("tests/cli/check/flows");
    let mut tried = 0;
    for (flow, finding) in [
        ("order", "lost if Shop crashes after commit"),
        ("web-hook", "lost if Shop crashes after insert-payments"),
        ("reminders", "lost if Cron crashes after update-reminders"),
        ("parcels", "lost if Warehouse crashes after ack"),
        ("thumbnails", "blocked without any crash"),
    ] {
        let (status, out, _) = check_in(&flows, &format!("{flow}.crash"));
        assert!(status == 1 && out.contains(finding), "{flow}: {out}");
        let (status, out, error) = check_in(&flows, &format!("{flow}-repaired.crash"));
        let others = error
            .lines()
            .filter(|line| !line.contains("note: A standard queue may deliver"));
        assert_passes((status, out, others.collect::<Vec<_>>().join("\n")));
        tried += 2;
    }
    assert_eq!(fs::read_dir(&flows).expect("the flows").count(), tried);
    let page = fs::read_to_string(root.join("docs/for-agents.md")).expect("the page");
    let first = fs::read_to_string(flows.join("order.crash")).expect("the first flow");
    assert!(page.contains(&first), "the template of the page is the first flow");
}

#[test]
fn a_sequence_diagram_is_reported_at_the_arrow_before_the_crash() {
    let arrows = "User->>Shop: order\nShop->>Postgres: save order\nShop->>Kafka: publish OrderPlaced\n";
    let folder = Folder::new("diagrams");
    folder
        .write("a.mmd", format!("sequenceDiagram\n{arrows}"))
        .write(
            "b.puml",
            format!("@startuml\ntitle Orders\n{}@enduml\n", arrows.replace("->>", " -> ")),
        )
        .write(
            "c.md",
            format!("# Orders\n\n```mermaid\nsequenceDiagram\n{arrows}```\n"),
        )
        .write("flowchart.mmd", "flowchart LR\n  Shop --> Postgres\n  Shop --> Kafka\n")
        .write(
            "login.mmd",
            "sequenceDiagram\nUser->>Shop: log in\nShop-->>User: token\n",
        );
    let (status, out, _) = folder.check(".");
    let places: Vec<&str> = out
        .lines()
        .filter_map(|line| Some(line.split_once(": error: lost")?.0))
        .collect();
    assert_eq!(
        (status, places),
        (1, vec!["a.mmd:3:1", "b.puml:4:1", "c.md:6:1"]),
        "{out}"
    );
    assert!(
        out.contains("repeated until it is answered? Assumed: no.") && out.contains("3 new"),
        "{out}"
    );
    folder.write("baseline.json", folder.check(". --format json").1);
    let (status, out, error) = folder.check(". --baseline baseline.json");
    assert!(
        status == 0 && out.is_empty() && error.contains("Drafts: 3."),
        "{out}{error}"
    );
}

#[test]
fn a_block_of_another_language_is_checked_if_it_declares_a_party() {
    let folder = Folder::new("unmarked");
    folder.write("docs/order.crash", REPAIRED);
    folder.write("docs/test.md", "```ruby\nscenario checkout\n  visit '/'\n```\n");
    assert_eq!(folder.check("docs").0, 0);

    folder.write("docs/answer.md", format!("Here it is:\n\n```sql\n{BROKEN}```\n"));
    assert_eq!(folder.check("docs").0, 1);
}

#[test]
fn a_chat_answer_in_a_crash_file_is_checked() {
    let folder = Folder::new("answer");
    let (status, _, notes) = folder
        .write(
            "answer.crash",
            format!("Sure!\n\n```sql\n{REPAIRED}```\nHope that helps.\n"),
        )
        .check("answer.crash");
    assert!(status == 0 && notes.contains("Checked 1 scenario"), "{notes}");
}

#[test]
fn a_finding_has_the_same_cause_if_only_its_first_problem_is_explained() {
    let arrow = |index: u32| match index % 2 {
        0 => format!("  Shop->>Kafka: publish Event{index}\n"),
        _ => format!("  Shop->>Postgres: insert row{index}\n"),
    };
    let text = format!(
        "sequenceDiagram\n  User->>Shop: order\n{}",
        String::from_iter((0..12).map(arrow))
    );
    let diagram = super::File::new("long.mmd", text.as_bytes());
    let nothing = super::File::new(
        "nothing.json",
        super::out(&["check", "src/catalog/scenarios/outbox/O5.crash", "--format=json"]).as_bytes(),
    );

    // With a baseline each problem is explained.
    let findings =
        |more: &[&str]| super::json(&[&["check", diagram.path(), "--format=json"], more].concat())["findings"].clone();
    let first_only = findings(&[]);
    assert_eq!(first_only, findings(&["--baseline", nothing.path()]));
    let all = first_only.as_array().expect("a list");
    assert!(
        all.iter()
            .any(|finding| finding["same_cause"].as_array().is_some_and(|others| others.len() > 5))
    );
    assert!(
        all.iter()
            .all(|finding| finding["why"].as_str().is_some_and(|why| why.contains("crashed"))),
        "{first_only}"
    );
}

#[test]
fn a_long_sweep_is_announced_before_it_begins() {
    use std::io::{BufRead, BufReader};
    let mut command = crate::program::command();
    let piped = command
        .args(["check", "tests/fixtures/waits/many-items.crash"])
        .stderr(std::process::Stdio::piped());
    let mut child = piped.spawn().expect("the program");
    let first = BufReader::new(child.stderr.take().expect("a pipe")).lines().next();
    child.kill().and_then(|()| child.wait()).expect("its end");
    let note = first.expect("a note").expect("text");
    assert!(
        note.contains(" crash points, each with a run of") && note.contains("lower `times`"),
        "{note}"
    );
}
