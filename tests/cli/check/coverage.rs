//! Nothing passes unread: each file and diagram is checked, reported, or counted as left out.

use super::{BROKEN, Folder, REPAIRED, assert_passes};

const DUAL_WRITE: &str = "sequenceDiagram\nShop->>Postgres: save order\nShop->>Kafka: publish OrderPlaced\n";
const LOGIN: &str = "sequenceDiagram\nUser->>Shop: log in\nShop-->>User: token\n";

fn block(diagram: &str) -> String {
    format!("```mermaid\n{diagram}```\n")
}

#[test]
fn each_line_that_is_not_read_fails_at_its_place_whatever_the_baseline_says() {
    let large = format!("sequenceDiagram\n{}", "S->>DB: INSERT row\n".repeat(450));
    for (name, text, line) in [
        ("arrow.mmd", include_str!("../../fixtures/files/unread-arrow.mmd"), 8),
        ("only.mmd", "sequenceDiagram\nS=>>K: publish\n", 2),
        ("large.mmd", &large, 402),
        ("header.mmd", "squenceDiagram\nS->>K: publish\n", 1),
        ("header.md", "# A\n```mermaid\nS->>K: publish\n```\n", 3),
        ("ended.md", &block(&format!("{LOGIN}# then\nS->>DB: save order\n")), 6),
        ("open.puml", "@startuml\nalt paid\nS -> DB: save\n@enduml\n", 2),
        (
            "include.puml",
            "@startuml\nS -> DB: save\n!include rest.puml\n@enduml\n",
            3,
        ),
        ("binary.mmd", "\0\0\0", 1),
        ("appended.md", "# A\n`\0`\0`\0", 2),
        (
            "word.puml",
            "@startuml\nparticipant S\nstate paid\nS -> DB: save\n@enduml\n",
            3,
        ),
    ] {
        let folder = Folder::new("unread");
        folder.write(name, text);
        folder.write("known.json", folder.check(". --format json").1);
        let (status, out, error) = folder.check(". --baseline known.json");
        assert!(
            status == 1 && out.starts_with(&format!("{name}:{line}:1: error: not read: ")),
            "{name}: {out}"
        );
        assert!(error.contains("Not read: 1."), "{name}: {error}");
    }
}

#[test]
fn styles_directives_and_comments_within_a_diagram_hide_no_arrow() {
    let arrows = DUAL_WRITE.trim_start_matches("sequenceDiagram\n");
    let head = "sequenceDiagram\n%%{\n  init: {}\n}%%\naccDescr {\n  Orders\n}\n  # first\n";
    let style = "@startuml\n<style>\narrow {\n  LineColor red\n}\n</style>\n";
    let folder = Folder::new("styles");
    folder
        .write("a.mmd", format!("{head}{arrows}"))
        .write("b.puml", format!("{style}{}@enduml\n", arrows.replace("->>", " -> ")))
        .write(
            "c.mdx",
            format!("<Mermaid chart={{`\n{DUAL_WRITE}`}} />\nSome prose.\n"),
        );
    let (_, out, _) = folder.check(".");
    let places = out.lines().filter_map(|line| Some(line.split_once(": error: lost")?.0));
    assert_eq!(
        places.collect::<Vec<_>>(),
        ["a.mmd:9:1", "b.puml:7:1", "c.mdx:3:1"],
        "{out}"
    );
}

#[test]
fn a_slip_in_the_exact_form_is_an_error_at_its_arrow() {
    let folder = Folder::new("exact-slip");
    folder.write("a.mmd", include_str!("../../fixtures/files/exact-form-with-typo.mmd"));
    let (status, out, _) = folder.check(".");
    assert!(
        status == 1 && out.starts_with("a.mmd:7:1: error: ") && out.contains("`nr`"),
        "{out}"
    );
}

#[test]
fn late_diagrams_quoted_blocks_and_mdx_are_checked() {
    let quoted: String = format!("```crash\n{BROKEN}```\n")
        .lines()
        .map(|line| format!("> {line}\n"))
        .collect();
    let late = block("sequenceDiagram\nA->>B: hello\n").repeat(100) + &block(DUAL_WRITE);
    let folder = Folder::new("found");
    folder
        .write("a.md", late)
        .write("b.mdx", block(DUAL_WRITE))
        .write("c.md", quoted);
    let (_, out, _) = folder.check(".");
    let places: Vec<&str> = out
        .lines()
        .filter_map(|line| Some(line.split_once(": error: lost")?.0))
        .collect();
    assert_eq!(places, ["a.md:403:1", "b.mdx:3:1", "c.md:14:7"]);
}

#[test]
fn the_closing_line_counts_what_was_left_out() {
    let folder = Folder::new("left-out");
    let plantuml = DUAL_WRITE
        .replace("sequenceDiagram", "@startuml\n' crashpoint: skip")
        .replace("->>", " -> ");
    folder
        .write("a.crash", REPAIRED)
        .write(
            "above.md",
            block(&format!("%% crashpoint: skip, it is the old design\n{DUAL_WRITE}")),
        )
        .write("within.mmd", format!("{DUAL_WRITE}  %%crashpoint:skip\n  S=>>K: x\n"))
        .write("skipped.puml", plantuml + "@enduml\n")
        .write("login/login.mmd", LOGIN)
        .write(
            "flow.md",
            block("flowchart LR\n  Shop --> Postgres\n") + "[PlantUML](https://example.org) draws.\n",
        )
        .write(
            "classes.puml",
            "@startuml\nclass Shop\nShop --> Postgres : save order\nShop --> Kafka : publish\n@enduml\n",
        )
        .write("node_modules/a.crash", BROKEN);
    let closing = "Checked 1 scenario and 0 diagrams. Left out: 3 skipped diagrams (above.md, skipped.puml, within.mmd), \
                   1 diagram that stores nothing (login/login.mmd), 2 diagrams of other kinds, \
                   1 ignored file or folder (node_modules).\n";
    let (status, out, error) = folder.check(".");
    assert!((status, &*out) == (0, "") && error.ends_with(closing), "{error}");
    assert_eq!(folder.check("login").0, 0);
    folder.write(
        "above.md",
        block(&format!("{LOGIN}%% crashpoint: skip\n")) + &block(DUAL_WRITE),
    );
    assert_eq!(folder.check(".").0, 1, "the comment is for one diagram");
}

#[test]
fn a_setting_without_effect_is_printed_as_a_note() {
    let folder = Folder::new("notes");
    let text = REPAIRED.replace("broker rabbit", "broker rabbit like rabbitmq");
    folder.write("a.crash", text.replace("queue events", "queue events dedupe 1h"));
    let (_, _, error) = folder.check(".");
    let line = text
        .lines()
        .position(|line| line.contains("queue events"))
        .expect("a queue")
        + 1;
    assert!(
        error.starts_with(&format!("a.crash:{line}:1: note: ")) && error.contains("no effect"),
        "{error}"
    );
}

#[cfg(unix)]
#[test]
fn links_are_followed_once_and_a_broken_one_does_not_end_the_check() {
    let folder = Folder::new("links");
    folder
        .write("elsewhere/a.crash", BROKEN)
        .write("designs/z.crash", BROKEN);
    for (target, link) in [
        ("../elsewhere/a.crash", "linked.crash"),
        ("z.crash", "twice.crash"),
        (".", "circle"),
        ("missing.crash", "broken.crash"),
    ] {
        std::os::unix::fs::symlink(target, folder.0.join("designs").join(link)).expect("a link can be made");
    }
    let (status, out, _) = folder.check("designs");
    let places: Vec<&str> = out
        .lines()
        .filter_map(|line| Some(line.split_once(": error: ")?.0))
        .collect();
    let expected = [
        "designs/z.crash:13:5",
        "designs/broken.crash:1:1",
        "designs/linked.crash:13:5",
    ];
    assert_eq!((status, places), (1, expected.to_vec()));
}

/// Permissions do not bind root, but nobody may read this file.
#[cfg(target_os = "linux")]
#[test]
fn a_file_that_cannot_be_opened_gives_status_2_after_the_others_are_checked() {
    let folder = Folder::new("closed");
    folder.write("z.crash", BROKEN);
    std::os::unix::fs::symlink("/proc/sys/vm/drop_caches", folder.0.join("a.crash")).expect("a link can be made");
    let (status, out, _) = folder.check(".");
    assert!(
        status == 2 && out.contains("a.crash:1:1: error: not read") && out.contains("z.crash:13:5"),
        "{out}"
    );
}

#[test]
fn the_files_of_gitignore_are_left_out_unless_they_are_named() {
    let folder = Folder::new("gitignore");
    folder
        .write(".gitignore", "/docs/built/\n*.old.crash\n")
        .write("docs/.gitignore", "!kept.old.crash\n")
        .write("docs/a.crash", REPAIRED)
        .write("docs/kept.old.crash", REPAIRED)
        .write("docs/b.old.crash", BROKEN)
        .write("docs/built/a.crash", BROKEN);
    let absolute = format!("{}/docs", folder.0.display());
    for (path, docs) in [(".", "docs"), ("docs", "docs"), (&absolute, &absolute)] {
        let left_out = format!("2 ignored files or folders ({docs}/b.old.crash, {docs}/built)");
        let closing = format!("Checked 2 scenarios and 0 diagrams. Left out: {left_out}.\n");
        let (status, out, notes) = folder.check(path);
        assert_eq!(
            (status, &*out, super::without_scopes(&notes)),
            (0, "", closing),
            "{path}"
        );
    }
    assert_eq!(folder.check("docs/built").0, 1);
    assert_eq!(folder.check("docs/b.old.crash").0, 1);
    folder.write(".git/HEAD", "");
    assert_passes(super::check_in(&folder.0.join("docs"), "."));
}

#[test]
fn a_file_of_arrows_alone_is_checked_if_each_line_is_understood() {
    let arrows = "Shop -> Postgres : save order\nShop -> Kafka : publish OrderPlaced\n";
    let folder = Folder::new("arrows-alone");
    let (status, out, _) = folder.write("a.puml", arrows).check("a.puml");
    assert!(status == 1 && out.starts_with("a.puml:1:1: error: lost"), "{out}");
    folder.write("a.puml", format!("{arrows}and so on\n"));
    let (status, out, _) = folder.check("a.puml");
    assert!(status == 1 && out.contains("error: not read: "), "{out}");
}
