//! Settings in the language, and the defaults that a result names.

use crate::support::{read, run_text};
use crashpoint::language::{self, Class};
use crashpoint::model::program::product::Clause;
use crashpoint::model::program::settings;
use serde_json::Value;

fn text(broker: &str, queue: &str, client: &str) -> String {
    format!(
        "scenario s\nbroker b {broker}\n  queue q {queue}\n  queue late\nservice S\n  {client}\n  receive q as m ack m\n"
    )
}

#[test]
fn settings_work_without_a_product() {
    let scenario = read(&text(
        "",
        "capacity 2 overflow drops oldest expired to late nacks uncounted order any ack timeout 1min",
        "client b starts at end reads uncommitted\n  client b send buffer 5ms retries 2min idempotence on auto commit off",
    ).replace("receive q as m ack m", "at 1s publish q (id = 1)"));
    let (queue, client) = (
        scenario.program.settings.queue(0),
        scenario.program.settings.client(0, 0),
    );
    assert!(queue.drops_oldest && queue.nacks_uncounted && queue.unordered);
    assert_eq!(
        (queue.expired_to, scenario.program.queues[0].rules.ack_timeout),
        (Some(1), Some(60_000))
    );
    assert!(client.starts_at_end && client.reads_uncommitted && client.idempotent);
    assert_eq!(
        (client.send_buffer, client.retries, client.auto_commit),
        (Some(5), Some(120_000), None)
    );
    assert_eq!(scenario.program.settings.queue(1), settings::QueueSettings::default());
}

#[test]
fn a_wrong_setting_is_reported_with_its_cure() {
    for (queue, client, wanted) in [
        ("overflow", "", "`drops oldest`"),
        ("overflow refused overflow drops oldest", "", "`overflow`"),
        ("expired to lat", "", "Did you mean `late`?"),
        ("session timeout 0s", "", "line 3"),
        ("", "client c retries off", "no broker `c`"),
        ("", "client b", "line 6"),
        ("", "client b starts at latest", "`client BROKER starts at end`"),
        ("", "client b retries 1s\n  client b retries 2s", "line 7"),
    ] {
        let found = language::parse(&text("", queue, client)).expect_err(wanted)[0].to_string();
        assert!(found.contains(wanted), "{found}");
    }
}

#[test]
fn settings_are_completed_and_coloured_in_their_lines_only() {
    let offered = |end: &str| {
        let text = format!("scenario s\nbroker bus\n  queue q{end}");
        let found = language::completions(&text, text.len()).suggestions.into_iter();
        found.map(|one| one.text.to_string()).collect::<Vec<_>>()
    };
    assert_eq!(offered(" overflow "), ["drops oldest", "refused"]);
    assert_eq!(offered("\nservice S\n  client "), ["bus"]);
    assert_eq!(offered("\nservice S\n  client bus starts at "), ["beginning", "end"]);
    let keywords = |line: &'static str| {
        let parts = language::highlight(line).into_iter();
        let keywords = parts.filter(|(_, class)| *class == Class::Keyword);
        keywords.map(|(range, _)| &line[range]).collect::<Vec<_>>()
    };
    assert_eq!(
        keywords("  client session send buffer off"),
        ["client", "send", "buffer", "off"]
    );
    assert_eq!(keywords("    send(buffer, client)"), [""; 0]);
}

#[test]
fn an_unsupported_setting_is_noted_and_ignored() {
    let scenario = read(&text("like sqs", "overflow drops oldest", "client b reads uncommitted"));
    let noted: Vec<(u32, Clause)> = scenario.notes.iter().map(|note| (note.line, note.clause)).collect();
    assert_eq!(noted, [(3, Clause::Overflow), (6, Clause::Reads)]);
    let settings = &scenario.program.settings;
    assert!(!settings.queue(0).drops_oldest && !settings.client(0, 0).reads_uncommitted);
}

fn assumed(text: &str) -> Vec<&'static str> {
    let found = settings::assumed(&read(text), run_text(text).ended_at).into_iter();
    found.map(|one| one.default.name).collect()
}

#[test]
fn only_open_defaults_that_matter_are_named() {
    let (lease, retention) = ("VisibilityTimeout=30", "MessageRetentionPeriod=345600");
    let short = text("like sqs", "", "");
    assert!(assumed(&short).contains(&lease) && !assumed(&short).contains(&retention));
    assert!(!assumed(&text("like sqs", "lease 30s", "")).contains(&lease));
    assert!(assumed(&text("like sqs", "", "at 5d publish q (id = 1)")).contains(&retention));
    assert_eq!(assumed("scenario s\nbroker b like sqs\n  queue q\n"), [""; 0]);
    assert_eq!(assumed(&text("", "", "")), [""; 0]);
}

#[test]
fn every_command_names_the_assumed_defaults() {
    let printed = |arguments: &[&str]| {
        let mut command = crate::program::command();
        let file = "tests/fixtures/brokers/rule-work-1min.crash";
        let output = command.args(arguments).arg(file).output().expect("the program starts");
        [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).expect("text"))
    };
    for command in ["run", "sweep", "check", "share --as=markdown"] {
        let all = printed(&Vec::from_iter(command.split(' '))).concat();
        assert!(
            all.contains("LockDuration=PT1M") && all.contains("from the documentation"),
            "{command}: {all}"
        );
    }
    let checked = printed(&["check"]).concat();
    assert!(!checked.contains("MaxDeliveryCount"), "it changes no result: {checked}");
    let json = |arguments: &[&str]| serde_json::from_str::<Value>(&printed(arguments)[0]).expect("JSON");
    let run = json(&["run", "--json"])["assumed_settings"].clone();
    assert_eq!(
        (&run[0]["words"], &run[0]["applies_to"][0]),
        (&"lease 1min".into(), &"q".into())
    );
    assert_eq!(
        json(&["check", "--format=json"])["assumed_settings"][0]["settings"],
        run
    );
}
