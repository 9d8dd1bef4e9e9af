//! Conventions of a command line: help, version, completions, standard input, pipes, colours, warnings.

use super::{File, command, crashpoint, error, json, out, status};
use std::io::Write;
use std::process::{Command, Output, Stdio};

fn words(line: &str) -> Vec<&str> {
    line.split_whitespace().collect()
}

/// Exit status, standard output and standard error.
fn parts(output: Output) -> (Option<i32>, String, String) {
    let text = |bytes| String::from_utf8(bytes).expect("UTF-8");
    (output.status.code(), text(output.stdout), text(output.stderr))
}

fn result(command: &mut Command) -> (Option<i32>, String, String) {
    parts(command.output().expect("the program starts"))
}

fn with_input(line: &str, input: &str) -> (Option<i32>, String, String) {
    let mut command = command(&words(line));
    command
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::piped());
    let mut child = command.spawn().expect("the program starts");
    // The program stops reading at its limit.
    let _ = child.stdin.take().expect("a pipe").write_all(input.as_bytes());
    parts(child.wait_with_output().expect("the program ends"))
}

/// The commands that the overview lists, without `help`.
pub(crate) fn commands() -> Vec<String> {
    let help = out(&["--help"]);
    let list = help.lines().skip_while(|line| *line != "Commands:").skip(1);
    let list = list
        .take_while(|line| !line.is_empty())
        .filter(|line| !line.starts_with("   "));
    let names = list.filter_map(|line| line.split_whitespace().next());
    names.filter(|name| *name != "help").map(str::to_owned).collect()
}

#[test]
fn the_version_is_that_of_the_package() {
    let mut manifest = include_str!("../../Cargo.toml").lines();
    let version = manifest.find_map(|line| line.strip_prefix("version = "));
    let expected = format!("crashpoint {}\n", version.expect("a version").trim_matches('"'));
    assert_eq!([out(&["--version"]), out(&["-V"])], [&*expected; 2]);
}

#[test]
fn each_command_has_examples_and_completions() {
    let commands = commands();
    assert!(commands.len() >= 11, "{commands:?}");
    let scripts = ["bash", "zsh", "fish", "powershell"].map(|shell| out(&["completions", shell]));
    for name in &commands {
        let help = out(&["help", name]);
        assert_eq!(out(&[name, "--help"]), help);
        let examples = help.split_once("Examples:").map_or("", |(_, examples)| examples);
        assert!(examples.contains(&format!("crashpoint {name}")), "{help}");
        assert!(scripts.iter().all(|script| script.contains(name)), "{name}");
    }
    assert!(scripts[0].contains("--faults") && scripts[0].contains("text markdown json junit sarif"));
}

#[test]
fn a_value_follows_its_option_after_a_space_or_an_equals_sign() {
    let expected = out(&words("sweep O1 --faults 2 --kinds crash,lose-reply --json"));
    assert_eq!(
        out(&words("sweep --json --faults=2 O1 --kinds=lose-reply,crash,crash")),
        expected
    );
    assert!(
        expected.contains(r#""kinds":["crash","lose-reply"],"faults":2"#),
        "{expected}"
    );
}

#[test]
fn a_usage_error_names_the_argument() {
    for (line, message) in [
        ("", "Usage: crashpoint"),
        ("run a b", "unexpected argument 'b'"),
        ("swep O1", "'sweep'"),
        ("run O1 --jsno", "'--json'"),
        ("run O1 --events many", "'many' for '--events <N>'"),
        ("run O1 --faults 2", "unexpected argument '--faults'"),
        ("sweep O1 --faults 4", "1..=3"),
        (
            "sweep O1 --kinds crash,fire",
            "unknown kind of fault fire; expected some of crash",
        ),
        ("sweep O1 --threads 0", "--threads"),
        ("check", "<PATH>"),
        ("check a --format yaml", "text, markdown"),
        ("check a --baseline", "--baseline <FILE>"),
        ("share O1", "--as <FORMAT>"),
        ("share O1 missing.crash --as json", "missing.crash: No such file"),
        ("link O1 --url example.org", "https://example.org/"),
    ] {
        let printed = error(&words(line));
        assert!(printed.contains(message), "{line}: {printed}");
    }
}

#[test]
fn an_argument_without_effect_gets_a_warning_and_changes_nothing() {
    for (line, unused, named) in [
        ("run O1 --events 50", "--events=50", "the first --events"),
        ("share O1 --as mermaid", "--theme dark", "--theme"),
        ("share O1 --as mermaid", "--language de-CH", "--language"),
        ("share O1 --as mermaid --run", "--events 2", "--events"),
        ("share O1 --as svg", "--run", "--run"),
        ("share O1 --as svg", "--url https://example.org/", "--url"),
        ("share O1 --as svg", "O10", "a further design"),
        (
            "import tests/released/7147834/inputs/flow.puml",
            "--keep-values",
            "--keep-values",
        ),
        ("share O10 --as json", "missing.crash", "a further design"),
        ("help", "fly", "`fly`"),
    ] {
        let plain = parts(crashpoint(&words(line)));
        let warned = parts(crashpoint(&[words(line), words(unused)].concat()));
        assert_eq!((warned.0, &warned.1), (plain.0, &plain.1), "{line} {unused}");
        assert!(
            warned.2.contains(&format!("warning: {named} has no effect: ")),
            "{line}: {}",
            warned.2
        );
        assert!(!plain.2.contains("warning"), "{line}: {}", plain.2);
    }
}

#[test]
fn an_argument_that_a_command_does_not_have_is_an_error() {
    for line in [
        "list --json",
        "list outbox",
        "trace O1 --json",
        "text O1 --events 5",
        "repair O1 --events 5",
    ] {
        let message = error(&words(line));
        assert!(message.contains("unexpected argument"), "{line}: {message}");
    }
}

#[test]
fn help_is_given_whatever_else_the_line_has() {
    for line in ["fly --help", "run O1 --faults 2 -h", "help run --json", "--help run"] {
        let (status, printed, _) = parts(crashpoint(&words(line)));
        assert_eq!(
            (status, printed.contains("Usage: crashpoint")),
            (Some(0), true),
            "{line}"
        );
    }
}

#[test]
fn a_dash_stands_for_standard_input() {
    let text = out(&["text", "O1"]);
    for line in [
        "run - --json",
        "sweep -",
        "trace -",
        "text -",
        "link -",
        "share - --as mermaid",
    ] {
        let named: Vec<&str> = line
            .split(' ')
            .map(|word| if word == "-" { "O1" } else { word })
            .collect();
        let (status, printed, errors) = with_input(line, &text);
        assert_eq!(
            (status, printed.replace("<stdin>", "O1"), errors),
            parts(crashpoint(&named)),
            "{line}"
        );
    }
    let diagram = "sequenceDiagram\n  Shop->>Postgres: save order\n  Shop->>Kafka: publish OrderPlaced\n";
    assert!(with_input("import -", diagram).1.contains("insert into orders"));
    let design = include_str!("check/broken.crash");
    for input in [design, &format!("# Flow\n```crash\n{design}```\n"), diagram] {
        let (status, printed, _) = with_input("check -", input);
        assert!(
            status == Some(1) && printed.starts_with("<stdin>:") && printed.contains("error: lost"),
            "{printed}"
        );
    }
    assert_eq!(with_input("check -", "").0, Some(1), "a check of nothing must not pass");
    let (status, _, message) = with_input("run -", &" ".repeat(300_000));
    assert!(status == Some(2) && message.contains("<stdin>: too long"), "{message}");
}

#[test]
fn an_error_shows_its_line_with_a_caret_and_the_cure() {
    let text = "\u{feff}scenario s\r\nbroker b\r\n  queue q\r\nservice S\r\n  at 0s publish q (body = 'ä', id = 1) §\r\n  at 1s\r\n    publsh q (id = 2)\r\n";
    let message = with_input("run -", text).2;
    let first = "5 |   at 0s publish q (body = 'ä', id = 1) §\n  |                                        ^\n";
    let second = "7 |     publsh q (id = 2)\n  |     ^^^^^^\n";
    for expected in ["--> <stdin>:5:40", first, second, "help: ", "publish q (id = 2)"] {
        assert!(message.contains(expected), "{expected}\n{message}");
    }
    let printed = with_input("check -", "# A\n\n```crash\nscenario s\nservise S\n```\n").1;
    assert!(printed.starts_with("<stdin>:5:1: error: "), "{printed}");
    assert!(printed.contains("5 | servise S\n  | ^^^^^^^\n"), "{printed}");
}

#[test]
fn colours_need_a_terminal_or_a_demand_and_no_color_wins() {
    let invalid = "tests/released/7147834/inputs/invalid.crash";
    for line in [
        "run O1",
        "sweep O1",
        "--help",
        "run --jsno",
        &format!("run {invalid}"),
        &format!("check {invalid}"),
    ] {
        let has_colours = |variables: &[(&str, &str)]| {
            let (_, printed, errors) = result(command(&words(line)).envs(variables.iter().copied()));
            (printed + &errors).contains('\u{1b}')
        };
        let forced = ("CLICOLOR_FORCE", "1");
        let found = [
            has_colours(&[]),
            has_colours(&[forced]),
            has_colours(&[forced, ("NO_COLOR", "1")]),
        ];
        assert_eq!(found, [false, true, false], "{line}");
    }
}

#[test]
fn a_closed_pipe_keeps_the_exit_status() {
    for (line, expected) in [
        ("run O1", 1),
        ("run O1 --events 3 --json", 3),
        ("sweep O1 --json", 1),
        ("check tests/cli/check/broken.crash --format sarif", 1),
        ("trace O10", 0),
        ("completions bash", 0),
        ("--help", 0),
        ("run nothing", 2),
    ] {
        let (reader, writer) = std::io::pipe().expect("a pipe");
        drop(reader);
        let mut command = command(&words(line));
        command
            .stdout(writer.try_clone().expect("a second handle"))
            .stderr(writer);
        assert_eq!(
            command.status().expect("the program starts").code(),
            Some(expected),
            "{line}"
        );
    }
}

#[test]
fn an_existing_file_is_a_file_whatever_its_name() {
    let folder = std::path::Path::new(env!("CARGO_TARGET_TMPDIR")).join("odd-names");
    std::fs::create_dir_all(folder.join("C#")).expect("a folder");
    for name in ["C#/a#1.crash", "-draft.crash", "O10"] {
        std::fs::write(folder.join(name), out(&["text", "O1"])).expect("a file");
        assert_eq!(
            result(command(&["run", name]).current_dir(&folder)).0,
            Some(1),
            "{name}"
        );
    }
    assert!(
        result(command(&["run", "C#/a#2.crash"]).current_dir(&folder))
            .2
            .contains("There is the file a#1.crash")
    );
    assert!(error(&["run", "src"]).contains("a folder"));
}

#[cfg(target_os = "linux")]
#[test]
fn an_argument_need_not_be_utf_8() {
    use std::os::unix::ffi::OsStrExt;
    let name = std::ffi::OsStr::from_bytes(b"caf\xe9.crash");
    let folder = env!("CARGO_TARGET_TMPDIR");
    std::fs::write(
        std::path::Path::new(folder).join(name),
        include_str!("check/broken.crash"),
    )
    .expect("a file");
    let status = |line: &str, folder: &str| result(command(&words(line)).arg(name).current_dir(folder)).0;
    assert_eq!([status("sweep", folder), status("check", folder)], [Some(1); 2]);
    for line in [
        "",
        "run",
        "check",
        "import",
        "run O1 --events",
        "sweep O1 --kinds",
        "link O1 --url",
    ] {
        assert_eq!(status(line, "."), Some(2), "{line}");
    }
}

#[test]
fn links_take_the_address_from_the_option_or_else_the_environment() {
    let with = |line: &str, address: &str| result(command(&words(line)).env("CRASHPOINT_URL", address));
    let (_, fragment, note) = with("link O1", "");
    assert!(
        fragment.starts_with("#1/O1.") && note.contains("--url") && note.contains("CRASHPOINT_URL"),
        "{note}"
    );
    let link = format!("https://example.org/a/{fragment}");
    assert_eq!(
        with("link O1", "https://example.org/a/"),
        (Some(0), link.clone(), String::new())
    );
    assert_eq!(
        with("link O1 --url=https://example.org/a/#O5", "https://example.org/b/").1,
        link
    );
    assert!(
        with("share O1 --as markdown", "https://example.org/a/")
            .1
            .contains(link.trim())
    );
    assert_eq!(
        json(&words("share O1 --as json --url https://example.org/a/"))["url"],
        link.trim()
    );
    let (code, printed, warning) = with("link O1", "example.org");
    assert_eq!((code, printed), (Some(0), fragment));
    assert!(warning.contains("CRASHPOINT_URL is ignored"), "{warning}");
    assert_eq!(status(&["run", link.trim()]), Some(1));
}

#[test]
fn text_prints_control_characters_as_they_are() {
    let text = "-- \u{1b}[31m \u{7}\n";
    assert_eq!(out(&["text", File::new("control.crash", text.as_bytes()).path()]), text);
}

#[test]
fn the_events_of_an_explanation_ascend_and_the_decisive_one_is_marked() {
    let printed = out(&["run", "O1"]);
    let events = printed.lines().filter(|line| line.contains(" s  Shop"));
    let numbers: Vec<u32> = events.filter_map(|line| words(line)[0].parse().ok()).collect();
    assert!(numbers.len() > 1 && numbers.is_sorted(), "{printed}");
    let marked: Vec<&str> = printed.lines().filter(|line| line.ends_with("← decisive")).collect();
    assert!(marked.len() == 1 && marked[0].contains("crashes"), "{printed}");
}

#[test]
fn the_guide_and_the_grammar_are_in_the_program() {
    assert_eq!(out(&["guide"]), include_str!("../../src/language/guide.md"));
    assert_eq!(
        out(&["guide", "--grammar"]),
        include_str!("../../src/language/grammar.md")
    );
}
