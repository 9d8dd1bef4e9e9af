//! `check` reads what a user would take for a design, or fails.

use super::trials::fixture;
use crate::cli::{File, crashpoint, out, status};

/// A crash loses its event.
fn scenario() -> String {
    let text = std::fs::read_to_string(fixture("fence.md")).unwrap();
    text[text.find("scenario").unwrap()..].replace("```\n", "")
}

/// The exit status, and both outputs.
fn checked(name: &str, text: &str, options: &[&str]) -> (i32, String) {
    let file = File::new(name, text.replace("SCENARIO\n", &scenario()).as_bytes());
    let output = crashpoint(&[&["check", file.path()], options].concat());
    let printed = String::from_utf8([output.stdout, output.stderr].concat()).unwrap();
    (output.status.code().unwrap(), printed.replace(file.path(), "FILE"))
}

#[test]
fn a_block_that_begins_with_scenario_is_checked() {
    for name in ["fence.md", "block.adoc"] {
        assert!(out(&["check", &fixture(name)]).contains("error: lost if"), "{name}");
    }
    for (name, text, line) in [
        ("bare.md", "SCENARIO\n", 8),
        ("unmarked.md", "```\nSCENARIO\n```\n", 9),
        ("sql.md", "```sql\nSCENARIO\n```\n", 9),
        ("yaml.adoc", "[source,yaml]\n----\nSCENARIO\n----\n", 10),
        ("tildes.md", "# Orders\n\n~~~ txt\nSCENARIO\n~~~\n", 11),
        (
            "titled.adoc",
            "[source,crashpoint]\n.Orders\n------\nSCENARIO\n------\n",
            11,
        ),
        ("literal.adoc", "= Orders\n\n....\nSCENARIO\n....\n", 11),
        ("paragraph.adoc", "[source,crashpoint]\nSCENARIO\n\nProse.\n", 9),
    ] {
        let (status, printed) = checked(name, text, &[]);
        assert_eq!(status, 1, "{name}: {printed}");
        assert!(
            printed.starts_with(&format!("FILE:{line}:5: error: lost if")),
            "{name}: {printed}"
        );
    }
}

#[test]
fn a_block_that_is_passed_over_is_named() {
    for (name, text, reason) in [
        (
            "inside.md",
            "```crashpoint\n-- crashpoint: skip, a sketch\nSCENARIO\n```\n",
            "1 skipped block",
        ),
        (
            "above.md",
            "<!-- crashpoint: skip -->\n```\nSCENARIO\n```\n",
            "1 skipped block",
        ),
        (
            "above.adoc",
            "// crashpoint: skip\n[source]\n----\nSCENARIO\n----\n",
            "1 skipped block",
        ),
    ] {
        let (status, printed) = checked(name, text, &[]);
        assert_eq!(status, 0, "{name}: {printed}");
        assert!(
            printed.contains(&format!("Left out: {reason} (FILE).")),
            "{name}: {printed}"
        );
    }
}

#[test]
fn what_a_fence_would_hide_is_an_error() {
    for (name, text, message) in [
        (
            "fault.crash",
            "```\nSCENARIO\n```\ncrash after Shop.insert-orders.1\n",
            "13:1: error: not read: this line stands outside",
        ),
        (
            "open.crash",
            "```\nSCENARIO\n",
            "1:1: error: not read: this fence is not closed",
        ),
        (
            "open.md",
            "Text\n```crashpoint\nSCENARIO\n",
            "2:1: error: not read: this fence is not closed",
        ),
        (
            "earlier.md",
            "```js\nlet a;\n\n```crashpoint\nSCENARIO\n```\n",
            "1:1: error: not read: this fence is not closed",
        ),
        (
            "shifted.md",
            "```js\nlet a;\n\n```\nSCENARIO\n```\n",
            "error: not read: this fence is not closed",
        ),
        (
            "open.adoc",
            "= Orders\n\n----\nSCENARIO\n",
            "3:1: error: not read: this block is not closed",
        ),
        (
            "empty.puml",
            "@startuml\n@enduml\n",
            "1:1: error: not read: this file has no diagram",
        ),
        (
            "loose.md",
            "<pre>\nSCENARIO\n</pre>\n",
            "2:1: error: not read: this scenario stands in no block",
        ),
        (
            "expect.crash",
            "```\nSCENARIO\n```\nexpect lost 1\n",
            "13:1: error: not read: this line stands outside",
        ),
        (
            "empty.mmd",
            "\n%% to do\n",
            "1:1: error: not read: this file has no diagram",
        ),
    ] {
        let (status, printed) = checked(name, text, &[]);
        assert!(status == 1 && printed.contains(message), "{name}: {printed}");
    }
    let below = fixture("below-fence.crash");
    assert_eq!(
        [status(&["check", &below]), status(&["sweep", &below])],
        [Some(1), Some(2)]
    );
    assert_eq!(checked("other.md", "```js\nlet scenario = 1;\n", &[]).0, 0);
    let (_, printed) = checked(
        "prose.crash",
        "```\nSCENARIO\n```\ncrash reports go to the team.\n",
        &[],
    );
    assert!(printed.contains("lost if"), "{printed}");
}

#[test]
fn a_draft_fails_if_somebody_meant_it_to_be_checked() {
    let guessed_empty = std::fs::read_to_string(fixture("draft.mmd")).unwrap();
    let silent = "sequenceDiagram\n  Shop->>DB: begin\n  Shop->>DB: insert order\n  Shop->>DB: insert invoice\n  Shop->>DB: commit\n".to_owned();
    for diagram in [guessed_empty, silent] {
        let in_markdown = format!("```mermaid\n{diagram}```\n");
        let (status, printed) = checked("named.mmd", &diagram, &[]);
        assert!(status == 1 && printed.contains("error: draft:"), "{printed}");
        for (name, text, options) in [
            ("hooked.mmd", &diagram, &["--listed"][..]),
            ("draft.md", &in_markdown, &[]),
        ] {
            let (status, printed) = checked(name, text, options);
            assert!(
                status == 0 && printed.contains("and 0 diagrams.") && printed.contains("(FILE)"),
                "{printed}"
            );
            assert_eq!(checked(name, text, &[options, &["--confirmed"]].concat()).0, 1);
        }

        let file = File::new("known-draft.mmd", diagram.as_bytes());
        let annotated = out(&["import", file.path(), "--annotate"]);
        assert_eq!(
            checked("annotated.md", &format!("```mermaid\n{annotated}```\n"), &[]).0,
            1,
            "{annotated}"
        );
        let baseline = File::new(
            "known-draft.json",
            out(&["check", file.path(), "--format=json"]).as_bytes(),
        );
        assert_eq!(
            crate::cli::status(&["check", file.path(), "--baseline", baseline.path()]),
            Some(0)
        );
    }
}
