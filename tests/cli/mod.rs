//! The command line: exit status, standard output, standard error, the JSON.

mod bounds;
mod causes;
mod check;
pub(crate) mod conventions;
mod examples;
mod files;
mod lesson;
mod long_runs;
mod names;
pub(crate) mod open;
mod repairs;
mod share;
mod silent;
mod site;
mod sweeps;
mod waits;

use serde_json::Value;
use std::process::{Command, Output};

/// The program, without the variables that change its output.
fn command(arguments: &[&str]) -> Command {
    let mut command = crate::program::command();
    for variable in ["CRASHPOINT_URL", "NO_COLOR", "CLICOLOR", "CLICOLOR_FORCE"] {
        command.env_remove(variable);
    }
    command.args(arguments);
    command
}

fn crashpoint(arguments: &[&str]) -> Output {
    command(arguments).output().expect("the program can be started")
}

fn status(arguments: &[&str]) -> Option<i32> {
    crashpoint(arguments).status.code()
}

fn out(arguments: &[&str]) -> String {
    String::from_utf8(crashpoint(arguments).stdout).expect("UTF-8")
}

fn error(arguments: &[&str]) -> String {
    let output = crashpoint(arguments);
    assert_eq!(output.status.code(), Some(2), "{arguments:?}");
    assert!(output.stdout.is_empty(), "{arguments:?} prints on standard output");
    String::from_utf8(output.stderr).expect("UTF-8")
}

fn json(arguments: &[&str]) -> Value {
    serde_json::from_str(&out(arguments)).expect("one JSON object")
}

/// Temporary scenario file.
struct File(std::path::PathBuf);

impl File {
    fn new(name: &str, content: &[u8]) -> File {
        let path = std::env::temp_dir().join(format!("crashpoint-{}-{name}", std::process::id()));
        std::fs::write(&path, content).expect("a temporary file can be written");
        File(path)
    }
    fn path(&self) -> &str {
        self.0.to_str().expect("a UTF-8 path")
    }
}

impl Drop for File {
    fn drop(&mut self) {
        let _ = std::fs::remove_file(&self.0);
    }
}

#[test]
fn exit_status_says_whether_promises_hold() {
    assert_eq!(status(&["run", "O10"]), Some(0));
    assert_eq!(status(&["run", "O1"]), Some(1));
    assert_eq!(status(&["sweep", "O10"]), Some(0));
    assert_eq!(
        status(&["sweep", "O3"]),
        Some(1),
        "healthy as written, a duplicate at one crash point"
    );
    assert_eq!(status(&["list"]), Some(0));
    assert_eq!(status(&["trace", "O1"]), Some(0));
    assert_eq!(status(&["help"]), Some(0));
}

#[test]
fn run_json_has_the_documented_shape() {
    let report = json(&["run", "O1", "--json"]);
    assert_eq!(report["scenario"], "O1");
    assert_eq!(report["verdict"], "lost");
    assert_eq!(report["ended"], "rest");
    assert_eq!(report["databases"]["shop"]["orders"][0]["id"], 1001);
    assert_eq!(report["queues"]["events"]["ready"], Value::Array(vec![]));
    assert_eq!(report["not_reached"], Value::Array(vec![]));
    assert_eq!(report["outside"], serde_json::json!({}));
    assert_eq!(report["trace_hash"].as_str().map(str::len), Some(16));
    let finding = &report["findings"][0];
    assert_eq!(
        (&finding["kind"], &finding["subject"]),
        (&"lost".into(), &"order 1001".into())
    );
    assert!(
        finding["message"]
            .as_str()
            .is_some_and(|message| message.contains("its event was never sent"))
    );
    assert!(
        finding["signature"]
            .as_str()
            .is_some_and(|signature| signature.contains("evt-1001"))
    );
    let events = report["events"].as_u64().expect("a count");
    let chain = finding["events"].as_array().expect("event numbers");
    assert!(
        !chain.is_empty()
            && chain
                .iter()
                .all(|event| event.as_u64().is_some_and(|event| event < events))
    );
}

#[test]
fn queues_show_id_body_and_deliveries() {
    let ready = &json(&["run", "O5", "--json"])["queues"]["events"]["ready"];
    let copy = |message: &Value| {
        (
            message["id"].clone(),
            message["body"].clone(),
            message["deliveries"].clone(),
        )
    };
    let expected = ("evt-1003".into(), "OrderPlaced 1003".into(), 0.into());
    assert_eq!(
        ready.as_array().map(|all| all.iter().map(copy).collect()),
        Some(vec![expected.clone(), expected])
    );
}

#[test]
fn sweep_json_lists_crash_points_and_counts_verdicts() {
    let report = json(&["sweep", "O1", "--json"]);
    let verdicts: Vec<(&str, &str)> = report["points"]
        .as_array()
        .expect("points")
        .iter()
        .map(|point| {
            (
                point["point"].as_str().expect("a point"),
                point["verdict"].as_str().expect("a verdict"),
            )
        })
        .collect();
    let expected = [
        ("before Shop.begin.1", "healthy"),
        ("after Shop.begin.1", "healthy"),
        ("after Shop.insert-orders.1", "healthy"),
        ("after Shop.commit.1", "lost"),
        ("after Shop.publish-events.1", "healthy"),
    ];
    assert_eq!(verdicts, expected);
    assert_eq!(report["counts"], serde_json::json!({"healthy": 4, "lost": 1}));
}

#[test]
fn text_prints_the_scenario_that_link_encodes() {
    for id in ["O1", "O10", "C16"] {
        let text = out(&["text", id]);
        let link = out(&["link", id]);
        assert!(link.starts_with('#'), "{link}");
        assert_eq!(out(&["text", link.trim()]), text);
        let file = File::new(
            &format!("{id}.crash"),
            text.replace("restart 5s", "restart 7s").as_bytes(),
        );
        let link = out(&["link", file.path()]);
        let address = format!("http://127.0.0.1:8080/{}", link.trim());
        assert_eq!(
            out(&["text", &address]),
            std::fs::read_to_string(file.path()).expect("the file")
        );
        assert_eq!(
            json(&["run", &address, "--json"]),
            json(&["run", file.path(), "--json"])
        );
    }
}

#[test]
fn a_link_to_a_changed_preset_opens_the_current_text_with_a_note_on_standard_error() {
    let output = crashpoint(&["text", "#1/O5.0000"]);
    assert_eq!(output.status.code(), Some(0));
    assert_eq!(String::from_utf8(output.stdout).expect("UTF-8"), out(&["text", "O5"]));
    let note = String::from_utf8(output.stderr).expect("UTF-8");
    assert!(note.contains("an earlier version of O5"), "{note}");
}

#[test]
fn errors_name_the_problem_and_its_position() {
    let message = error(&["run", "folder/O11-wiat.crash"]);
    assert!(
        message.contains("No such file. The nearest preset is O11-wait."),
        "{message}"
    );
    assert!(!message.contains("O10"), "{message}");
    assert!(error(&["run"]).contains("Usage: crashpoint run"));
    assert!(error(&["run", "#9/x"]).contains("newer"));
    let mistyped = File::new(
        "mistyped.crash",
        b"scenario x\nservice S\n  at 0s\n    publsh q (id = 1)\nfrobnicate\n",
    );
    let message = error(&["run", mistyped.path()]);
    assert!(
        message.contains("mistyped.crash:4:5") && message.contains("mistyped.crash:5:1"),
        "{message}"
    );
    assert!(error(&["sweep", File::new("bytes.crash", &[0xff, 0xfe, 0x00]).path()]).contains("UTF-8"));
    let huge = File::new("huge.crash", &vec![b' '; 300_000]);
    assert!(error(&["run", huge.path()]).contains("300000 bytes"));
    assert_eq!(status(&["run", File::new("empty.crash", b"").path()]), Some(2));
}

#[test]
fn import_says_what_is_wrong_with_a_file() {
    assert!(error(&["import", "no-such-file.mmd"]).contains("no-such-file.mmd"));
    assert!(error(&["import", "."]).contains("a folder"));
    assert!(error(&["import", File::new("empty.mmd", b" \n").path()]).contains("empty"));
    assert!(error(&["import", File::new("binary.mmd", b"\x7fELF\0\0").path()]).contains("Line 1 is not UTF-8 text"));
    assert!(error(&["import", File::new("prose.md", b"# Nothing").path()]).contains("no sequence diagram"));
    assert_eq!(status(&["import", "--help"]), Some(0));
    let diagram = "sequenceDiagram\r\n  Shop->>Postgres: save order\r\n  Shop->>Kafka: publish OrderPlaced\r\n";
    let utf_16: Vec<u8> = std::iter::once(0xfeff)
        .chain(diagram.encode_utf16())
        .flat_map(u16::to_le_bytes)
        .collect();
    let file = File::new("windows.mmd", &utf_16);
    let output = crashpoint(&["import", file.path()]);
    assert_eq!(output.status.code(), Some(0));
    assert!(String::from_utf8_lossy(&output.stdout).contains("insert into orders"));
    assert!(error(&["import", file.path(), "--diagram", "2"]).contains("no diagram 2"));
}

#[test]
fn initial_rows_with_the_same_key_are_an_error() {
    let text = b"scenario s\ndatabase d\n  table t (id int primary key)\n  insert into t (id) values (1), (1)\n";
    let message = error(&["run", File::new("rows.crash", text).path()]);
    assert!(
        message.contains("The database d refuses its initial rows") && message.contains("rows.crash:2:1"),
        "{message}"
    );
}

#[test]
fn a_run_stops_at_the_limit_of_events() {
    let report = json(&["run", "O10", "--events", "5", "--json"]);
    assert_eq!((&report["ended"], &report["events"]), (&"bound".into(), &5.into()));
    assert!(out(&["run", "O10", "--events", "5"]).contains("5 events, stopped at the limit at "));
}

#[test]
fn a_sweep_of_an_endless_run_needs_a_low_limit_of_events() {
    let text = "\
scenario endless
broker b
  queue q lease 1s
service S
  memory count = 0
  at 0s publish q (id = 1)
  receive q as m
    count = count + 1
    if count * 2 = 1 ack m
    fail
";
    let file = File::new("endless.crash", text.as_bytes());
    let message = error(&["sweep", file.path(), "--events", "3000"]);
    assert!(
        message.contains("stopped at the limit of 3000 events") && message.contains("`until`"),
        "{message}"
    );
    let report = json(&["sweep", file.path(), "--events", "60", "--json"]);
    assert!(report["points"].as_array().is_some_and(|points| !points.is_empty()));
}

#[test]
fn a_feature_that_the_broker_lacks_is_noted_on_standard_error() {
    let text = b"scenario s\nbroker b like rabbitmq\n  queue q lease 30s\nservice S\n  at 0s publish q (id = 1)\n";
    let file = File::new("notes.crash", text);
    let output = crashpoint(&["run", file.path()]);
    let notes = String::from_utf8(output.stderr).expect("UTF-8");
    let expected = "line 3: `lease` has no effect on b (RabbitMQ): RabbitMQ has no lease";
    assert!(notes.contains(expected), "{notes}");
}

#[test]
fn the_search_prints_the_smallest_combination_of_faults() {
    let printed = out(&["sweep", "I8-long", "--faults", "2"]);
    assert!(
        printed.contains("with these two faults; no single fault is enough"),
        "{printed}"
    );
    assert_eq!(status(&["sweep", "I8-long", "--faults", "2"]), Some(1));
    let single = json(&["sweep", "I8-long", "--faults", "1", "--json"]);
    assert!(
        single["smallest"].is_null() && single["doubts"][0]["kind"] == "long-restart",
        "{single}"
    );
    assert_eq!(status(&["sweep", "O10", "--faults", "1"]), Some(0));
    let found = json(&["sweep", "I8-long", "--faults", "2", "--json"]);
    assert_eq!(found["verdict"], "duplicate");
    let faults = found["smallest"]["faults"].as_array().expect("a list");
    assert_eq!(faults.len(), 2);
    // These lines, added to the text, cause the duplicate; the first line alone does not.
    let lines: Vec<&str> = faults.iter().map(|fault| fault.as_str().expect("a line")).collect();
    let text = out(&["text", "I8-long"]);
    let with = |lines: &[&str]| {
        let file = File::new(
            &format!("pair-{}", lines.len()),
            format!("{text}\n{}\n", lines.join("\n")).as_bytes(),
        );
        json(&["run", file.path(), "--json"])["verdict"].clone()
    };
    assert_eq!(with(&lines), "duplicate");
    assert_eq!(with(&lines[..1]), "healthy");
}

#[test]
fn the_search_reports_the_combinations_it_has_tried() {
    let printed = out(&[
        "sweep",
        "O10",
        "--faults",
        "2",
        "--orders",
        "--kinds",
        "crash,lose-reply",
    ]);
    assert!(
        printed.contains("no combination of up to 2 faults (crash, lose-reply) breaks a promise"),
        "{printed}"
    );
    assert!(printed.contains("in all orders of simultaneous events"), "{printed}");
    let found = json(&["sweep", "O10", "--faults", "2", "--json"]);
    assert_eq!(
        (&found["verdict"], &found["cut"], found.get("smallest")),
        (&Value::from("healthy"), &Value::from(0), Some(&Value::Null))
    );
    // No fault, each single crash, and pairs.
    let singles = json(&["sweep", "O10", "--json"])["points"]
        .as_array()
        .map_or(0, Vec::len) as u64;
    assert!(found["sets"].as_u64() > Some(1 + singles), "{found}");
}

#[test]
fn a_sweep_tries_the_kinds_of_faults_it_is_given() {
    let swept = json(&["sweep", "O1", "--kinds", "lose-reply", "--json"]);
    let points = swept["points"].as_array().expect("a list");
    // One for each request: begin, insert, commit, publish.
    assert_eq!(points.len(), 4, "{swept}");
    assert!(points.iter().all(|point| {
        point["point"]
            .as_str()
            .is_some_and(|line| line.starts_with("lose reply Shop."))
    }));
    assert!(error(&["sweep", "O1", "--kinds", "fire"]).contains("unknown kind of fault fire"));
}

#[test]
fn a_mistyped_file_name_gives_the_nearest_file() {
    let file = File::new("parcels.crash", b"scenario parcels\n");
    let message = error(&["run", &file.path().replace("parcels", "parcles")]);
    assert!(
        message.contains("No such file. There is the file crashpoint-"),
        "{message}"
    );
}

/// The exit status of `run`, and what it prints.
fn run_of(name: &str, lines: &str) -> (Option<i32>, String) {
    let text = format!(
        "scenario s\nbroker b\n  queue q\noutside mail (id int)\nservice S\n  at 0s\n    publish q (id = 1)\n    call mail (id = 1)\n{lines}"
    );
    let file = File::new(name, text.as_bytes());
    let output = crashpoint(&["run", file.path()]);
    (output.status.code(), String::from_utf8(output.stdout).expect("UTF-8"))
}

#[test]
fn the_exit_status_tells_broken_from_not_hit_nothing_promised_and_unknown() {
    const SENT: &str = "promise one mail for each b.q matching effect.id = cause.id\n";
    let cases = [
        (SENT.to_owned(), 0, "without a crash: All promises hold. 1 call to mail"),
        (format!("crash after S.publish-q.1\n{SENT}"), 1, "Lost. "),
        (format!("{SENT}expect lost\n"), 1, "Expected lost, came out healthy."),
        (format!("crash after S.publish-q.1\n{SENT}expect lost\n"), 1, "Lost. "),
        (format!("crash after T.publish-q.1\n{SENT}"), 3, "Not hit. "),
        (String::new(), 3, "Nothing promised. "),
        (
            "promise at most 3 b.q\n".to_owned(),
            3,
            "Nothing is promised about `mail`.",
        ),
    ];
    for (index, (lines, status, text)) in cases.into_iter().enumerate() {
        let (found, printed) = run_of(&format!("status-{index}.crash"), &lines);
        assert_eq!(found, Some(status), "{lines}{printed}");
        let text = text.replace("1 call to mail", "1 message in q → 1 call to mail.");
        assert!(printed.contains(&text), "{lines}{printed}");
    }
    assert_eq!(status(&["run", "O10", "--events", "5"]), Some(3));
}

#[test]
fn a_missing_promise_is_printed_ready_to_insert() {
    let (_, printed) = run_of("suggestion.crash", "");
    let promise = "promise one mail for each b.q matching effect.id = cause.id";
    assert!(printed.contains(promise), "{printed}");
    let (status, printed) = run_of("suggested.crash", &format!("{promise}\n"));
    assert_eq!(status, Some(0), "{printed}");
}

#[test]
fn the_verdict_of_a_search_is_not_healthy_without_promises() {
    let file = File::new(
        "search.crash",
        b"scenario s\nbroker b\n  queue q\nservice S\n  at 0s publish q (id = 1)\n",
    );
    assert_eq!(
        json(&["sweep", file.path(), "--faults", "1", "--json"])["verdict"],
        "nothing-promised"
    );
    assert_eq!(status(&["sweep", file.path(), "--faults", "1"]), Some(3));
    assert_eq!(status(&["sweep", file.path()]), Some(3));
}
