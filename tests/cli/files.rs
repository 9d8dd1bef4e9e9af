//! Files as people save them, files of *Save all*, texts without a link, and texts that must stay text.

use super::{File, command, crashpoint, error, json, out, status};

fn fixture(name: &str) -> String {
    format!("{}/tests/fixtures/files/{name}", crate::ROOT)
}

fn read(name: &str) -> String {
    std::fs::read_to_string(fixture(name)).expect("a fixture")
}

#[test]
fn a_scenario_gives_the_result_of_the_clean_file() {
    let clean = read("smart-quotes.crash").replace(['“', '”'], "\"");
    let expected = json(&["run", File::new("clean.crash", clean.as_bytes()).path(), "--json"]);
    assert_eq!(expected["verdict"], "healthy");
    for name in ["utf16.crash", "fence.crash", "smart-quotes.crash"] {
        assert_eq!(json(&["run", &fixture(name), "--json"]), expected, "{name}");
        assert_eq!(status(&["check", &fixture(name)]), Some(0), "{name}");
    }
    let mistyped = File::new(
        "fenced.crash",
        read("fence.crash").replace("service", "servise").as_bytes(),
    );
    assert!(error(&["run", mistyped.path()]).contains("fenced.crash:6:1"));
}

#[test]
fn a_diagram_gives_the_result_of_the_clean_file() {
    let clean = File::new(
        "clean.mmd",
        read("no-break-spaces.mmd").replace('\u{a0}', " ").as_bytes(),
    );
    let expected = out(&["import", clean.path()]);
    for (name, line) in [("utf16.mmd", 5), ("block-quote.md", 6), ("no-break-spaces.mmd", 5)] {
        assert_eq!(out(&["import", &fixture(name)]), expected, "{name}");
        let found = out(&["check", &fixture(name), "--baseline", &fixture("baseline-utf16.json")]);
        assert!(found.contains(&format!("{name}:{line}:1: error: lost")), "{found}");
    }
}

#[test]
fn each_scenario_of_save_all_is_run_and_checked() {
    let all = fixture("saved-all.crash");
    let swept = crashpoint(&["sweep", &all, "--json"]);
    let reports: Vec<bool> = (String::from_utf8_lossy(&swept.stdout).lines())
        .map(|report| report.contains("lost"))
        .collect();
    assert_eq!((swept.status.code(), reports), (Some(1), vec![true, false]));
    assert_eq!(out(&["run", &all, "--json"]).lines().count(), 2);
    assert_eq!(status(&["sweep", &all, "--scenario=2"]), Some(0));
    assert!(error(&["link", &all]).contains("--scenario N chooses one:\n  1 line 1: scenario s\n  2 line 12:"));
    assert!(error(&["run", &all, "--scenario=3"]).contains("it has 2"));
    assert_eq!(out(&["text", &all]), read("saved-all.crash"));

    let mistyped = read("saved-all.crash").replace("    commit\npromise", "    comit\npromise");
    let mistyped = File::new("all.crash", mistyped.as_bytes());
    let run = crashpoint(&["run", mistyped.path()]);
    assert!(run.status.code() == Some(2) && run.stdout.starts_with(b"s: "));
    assert!(String::from_utf8_lossy(&run.stderr).contains("all.crash:34:5"));
    let checked = out(&["check", mistyped.path()]);
    assert!(checked.contains("all.crash:8:5: error: lost") && checked.contains("all.crash:34:5: error: "));
}

#[test]
fn a_text_that_no_link_holds_is_shared_without_one() {
    let line = |number: u64| format!("-- {:x}\n", number.pow(3).wrapping_mul(0x9e37_79b9_7f4a_7c15));
    let text = read("dual-write.crash") + &(1..1500).map(line).collect::<String>();
    let file = File::new("no-link.crash", text.as_bytes());
    let reason = "a link has at most 8000";
    let shared = crashpoint(&["share", file.path(), "--as=markdown", "--url=https://example.org/"]);
    let comment = String::from_utf8_lossy(&shared.stdout);
    assert_eq!(shared.status.code(), Some(0));
    assert!(comment.contains("Lost") && comment.contains(reason) && !comment.contains("example.org"));
    let report = json(&["share", file.path(), "--as=json"]);
    assert!(report["link"].is_null() && report["run"].is_object());
    assert!(error(&["link", file.path()]).contains(reason));
}

#[test]
fn no_value_is_a_command_to_a_terminal_or_a_build_server() {
    let legacy = read("signs.crash").replace("::error::boo", "##[error]x \u{9b}31m \u{202e}");
    let mistyped = read("signs.crash").replace("insert into orders", "insrt \u{1b}[31mRED into orders");
    let files = [
        File::new("legacy.crash", legacy.as_bytes()),
        File::new("mistyped-signs.crash", mistyped.as_bytes()),
    ];
    let (signs, returns) = (fixture("signs.crash"), fixture("carriage-return.crash"));
    for path in [&signs, &returns, files[0].path(), files[1].path()] {
        for line in ["run", "trace", "check", "share --as=markdown", "share --as=mermaid"] {
            let arguments: Vec<&str> = line.split(' ').chain([path]).collect();
            let output = command(&arguments).env("CLICOLOR_FORCE", "1").output();
            let output = output.expect("the program starts");
            let printed = String::from_utf8([output.stdout, output.stderr].concat()).expect("UTF-8");
            for sign in ["\u{1b}[31mRED", "\r", "\u{9b}", "\u{202e}", "\u{fdd0}", "##[", "\n::"] {
                assert!(!printed.contains(sign), "{line} {path}: {sign:?}\n{printed}");
            }
        }
    }
    let report = json(&["run", files[0].path(), "--json"]);
    let value = report["databases"]["shop"]["orders"][0]["id"].as_str().expect("a row");
    assert!(
        value.contains("##[error]x \u{9b}31m \u{202e} \u{1b}[31m"),
        "JSON has the value itself"
    );
}

#[test]
fn a_comment_has_no_reference_and_a_diagram_no_directive() {
    let comment = out(&["share", &fixture("signs.crash"), "--as=markdown"]);
    let prose: Vec<&str> = comment.lines().take(3).collect();
    for reference in ["@octocat", "#12", "repo#3", "GH-5", ":smile:", "https://"] {
        assert!(!prose.concat().contains(reference), "{reference}: {prose:?}");
        assert!(prose.concat().replace('\u{2060}', "").contains(reference));
    }
    for name in ["mermaid-directive.crash", "carriage-return.crash"] {
        let diagram = out(&["share", &fixture(name), "--as=mermaid"]);
        let run = out(&["share", &fixture(name), "--as=mermaid", "--run"]);
        assert!(!diagram.contains("%%") && !run.contains("%%"), "{diagram}{run}");
        let imported = out(&["import", File::new("signs.mmd", diagram.as_bytes()).path()]);
        let text = read(name);
        let insert = text.lines().find(|line| line.contains("insert into"));
        assert!(imported.contains(insert.expect("a statement")), "{imported}");
    }
}

#[test]
fn a_stopped_run_does_not_blame_another_fault() {
    let printed = out(&["run", "O1", "--events=3"]);
    assert!(
        printed.contains("Unknown") && !printed.contains("crash after"),
        "{printed}"
    );
}

#[test]
fn a_chat_answer_gives_the_result_of_its_scenario() {
    let expected = json(&["run", &fixture("smart-quotes.crash"), "--json"]);
    let answer = format!(
        "Here it is:\n\n```sql\n{}```\n\nAny questions?\n",
        read("smart-quotes.crash")
    );
    for name in ["answer.md", "answer.txt", "answer.crash"] {
        let file = File::new(name, answer.as_bytes());
        assert_eq!(json(&["run", file.path(), "--json"]), expected, "{name}");
    }
}

#[test]
fn a_link_to_an_earlier_program_names_the_current_one() {
    let notes = crashpoint(&["run", "#1/C10.ea62"]).stderr;
    assert!(String::from_utf8_lossy(&notes).contains("give `C10` in place of the link"));
}
