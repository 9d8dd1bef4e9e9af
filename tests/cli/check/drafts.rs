//! Drafts: diagrams whose guesses are not confirmed.

use super::{Folder, assert_passes};
use serde_json::Value;

const HOLDS: &str = include_str!("../../fixtures/diagrams/d11-textbook-outbox.mmd");
const BREAKS: &str = include_str!("../../fixtures/diagrams/d10-negated-key.mmd");

impl Folder {
    /// Exit status and standard output of another command.
    pub(super) fn output_of(&self, arguments: &str) -> (i32, String) {
        let mut command = crate::program::command();
        let output = command
            .args(arguments.split(' '))
            .current_dir(&self.0)
            .output()
            .expect("the program starts");
        (
            output.status.code().expect("a status"),
            String::from_utf8(output.stdout).expect("UTF-8"),
        )
    }
}

#[test]
fn a_draft_in_a_folder_without_findings_passes_with_a_warning_unless_confirmation_is_required() {
    let folder = Folder::new("draft-holds");
    let (status, out, error) = folder.write("a.mmd", HOLDS).check(".");
    assert_eq!((status, &*out), (0, ""));
    assert!(
        error.contains("a.mmd:1:1: warning: draft: ")
            && error.contains("0 diagrams. Drafts: 1. Left out: 1 draft that is not checked (a.mmd)"),
        "{error}"
    );
    folder.write("known.json", folder.check("a.mmd --confirmed --format json").1);
    let (status, out, _) = folder.check("a.mmd --confirmed --baseline known.json");
    assert!(status == 1 && out.starts_with("a.mmd:1:1: error: draft: "), "{out}");
    folder.write("a.mmd", folder.output_of("import a.mmd --annotate").1);
    assert_eq!(folder.check("a.mmd --confirmed").0, 1);
    folder.write("a.mmd", folder.output_of("import a.mmd --annotate --confirm").1);
    assert_passes(folder.check("a.mmd --confirmed"));
}

#[test]
fn the_findings_of_a_draft_fail_and_say_so_in_every_format() {
    let folder = Folder::new("draft-breaks");
    folder.write("a.mmd", BREAKS);
    for format in ["text", "markdown", "json", "junit", "sarif"] {
        let (status, out, _) = folder.check(&format!("a.mmd --format {format}"));
        assert!(
            status == 1 && out.contains("duplicate if") && out.replace('\\', "").contains(" (draft)"),
            "{out}"
        );
    }
    folder.write("known.json", folder.check("a.mmd --format json").1);
    folder.write("a.mmd", folder.output_of("import a.mmd --annotate --confirm").1);
    assert!(!folder.check("a.mmd").1.contains("draft"));
    let (status, out, error) = folder.check("a.mmd --confirmed --baseline known.json");
    assert_eq!((status, &*out), (0, ""), "{error}");
}

#[test]
fn every_command_flags_the_scenario_of_a_draft() {
    let folder = Folder::new("draft-commands");
    folder
        .write("a.mmd", BREAKS)
        .write("a.crash", folder.output_of("import a.mmd").1);
    for command in ["run", "sweep", "sweep --faults=1", "sweep --kinds=pause", "trace"] {
        assert!(
            folder
                .output_of(&format!("{command} a.crash"))
                .1
                .starts_with("This result is a draft."),
            "{command}"
        );
    }
    for (command, is_draft) in [
        ("run --json a.crash", true),
        ("sweep --json a.crash", true),
        ("share --as json a.crash", true),
        ("run --json O1", false),
    ] {
        let report: Value = serde_json::from_str(&folder.output_of(command).1).expect("JSON");
        assert_eq!(report["draft"], is_draft, "{command}");
    }
    assert!(folder.check("a.crash").1.contains(" (draft)"));
}

#[test]
fn a_race_fails_a_new_arrow_is_unread_and_a_handshake_passes() {
    let folder = Folder::new("draft-kinds");
    let (status, out, _) = folder
        .write("race.mmd", include_str!("../../fixtures/diagrams/d01-lost-update.mmd"))
        .check("race.mmd");
    assert!(
        status == 1 && out.contains("race.mmd:9:1: warning: unknown: This cannot be modelled: two writers race"),
        "{out}"
    );
    let longer = folder
        .write("a.mmd", HOLDS)
        .output_of("import a.mmd --annotate --confirm")
        .1
        + "  R->>K: publish Other\n";
    let (status, out, _) = folder.write("a.mmd", &longer).check("a.mmd");
    assert!(
        status == 1 && out.starts_with(&format!("a.mmd:{}:1: error: not read", longer.lines().count())),
        "{out}"
    );
    assert_eq!(folder.output_of("import a.mmd"), (2, String::new()));
    folder.write("tls.mmd", include_str!("../../fixtures/diagrams/d06-handshake.mmd"));
    assert_eq!(
        [
            folder.check("tls.mmd --listed").0,
            folder.check("tls.mmd --confirmed").0
        ],
        [0, 1]
    );
    folder.write("tls.mmd", folder.output_of("import tls.mmd --annotate --confirm").1);
    assert_passes(folder.check("tls.mmd --confirmed"));
}

#[test]
fn storing_nothing_passes_a_required_confirmation_only_if_it_is_certain() {
    let folder = Folder::new("draft-empty");
    folder.write(
        "pay.mmd",
        "sequenceDiagram\nBuyer->>Till: pay\nTill->>Books: entry\nBooks-->>Till: ok\n",
    );
    assert_eq!(folder.check(".").0, 0);
    folder.write("known.json", folder.check("pay.mmd --confirmed --format json").1);
    let (status, out, error) = folder.check("pay.mmd --confirmed --baseline known.json");
    assert!(status == 1 && out.starts_with("pay.mmd:1:1: error: draft: "), "{out}");
    let closing = "Checked 0 scenarios and 0 diagrams. Drafts: 1. Left out: 1 diagram that stores nothing (pay.mmd).\n";
    assert!(error.ends_with(closing), "{error}");
    folder.write("talk.mmd", "sequenceDiagram\nactor Ann\nactor Bob\nAnn->>Bob: hello\n");
    assert_passes(folder.check("talk.mmd --confirmed"));
}

#[test]
fn a_crash_the_assumed_answers_and_the_left_out_lines_of_a_diagram_are_each_named_once() {
    let diagram = "sequenceDiagram
User->>Shop: buy
Shop->>Postgres: save order
Shop->>Shop: think
Shop->>Stripe: charge card
Shop->>Shop: ponder
Shop->>Kafka: publish OrderPaid
";
    let folder = Folder::new("draft-once");
    let (_, out, error) = folder.write("a.mmd", diagram).check("a.mmd");
    let counts = ["a.mmd:3:1: error: lost", "Assumed: no."].map(|part| out.matches(part).count());
    assert!(
        counts == [1, 1] && out.contains("It also breaks the promise about line 7."),
        "{out}"
    );
    assert!(
        error.contains("a.mmd:4:1: note: draft: lines 4, 6 are guessed"),
        "{error}"
    );
    let report: Value = serde_json::from_str(&folder.check("a.mmd --format json").1).expect("JSON");
    assert!(
        report["findings"][0]["same_cause"][0]["line"] == 3
            && report["findings"][0]["why"].to_string().contains("Assumed: no.")
    );
}

#[test]
fn a_note_names_the_crash_of_its_error_if_that_ends_other_work() {
    let diagram = "sequenceDiagram
User->>Desk: book
Desk->>Kafka: publish TripBooked
Kafka->>Pricer: TripBooked
Pricer->>Kafka: publish TripPriced
Kafka->>Planner: TripBooked
Kafka->>Planner: TripPriced
Planner->>Kafka: publish TripPlanned
";
    let folder = Folder::new("draft-other-work");
    let (_, out, _) = folder.write("a.mmd", diagram).check("a.mmd");
    let note = "a.mmd:6:1: note: When Planner crashes after ack, another of its steps is under way. Planner crashed";
    assert!(out.contains(note) && out.matches("is under way").count() == 1, "{out}");
}
