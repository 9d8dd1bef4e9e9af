//! Command lines keep their exit status and their JSON keys. Keys may be added, and wording may change.

use crate::{RELEASES, folder, read, rows};
use serde_json::Value;
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::process::Output;

/// Stands for an empty folder in a command line.
const OUT: &str = "$OUT";
/// Stands for a copy of the folder `inputs`, which the commands of a release change one after the other.
const COPY: &str = "$COPY";

/// These ended with 0 although a trial of their design breaks a promise, or a block of another language has a design that fails. They now end with 1.
const CORRECTED: [(&str, &str); 8] = [
    ("837fcbb", "sweep designs/marks-all.crash --json"),
    ("60d20b0", "check designs"),
    ("60d20b0", "check inputs/answer.md"),
    ("cf6f4ef", "check designs"),
    ("cf6f4ef", "check inputs/pasted.crash --strict"),
    ("597a18e", "check designs/retry.crash"),
    ("48f13aa", "check designs/request.crash"),
    ("48f13aa", "check designs/request.crash --format json"),
];

/// Splits a command line at the spaces outside single quotes.
fn arguments(line: &str) -> impl Iterator<Item = &str> {
    let mut is_quoted = false;
    line.split(move |character| {
        if character == '\'' {
            is_quoted = !is_quoted;
        }
        character == ' ' && !is_quoted
    })
}

/// Runs a command line in the folder of a release.
fn crashpoint(release: &str, line: &str, out: &Path) -> Output {
    let mut command = crate::program::command();
    for word in arguments(line) {
        match word.split_once('/') {
            Some((COPY, name)) => command.arg(out.join(name)),
            _ if word == OUT => command.arg(out),
            _ => command.arg(word.trim_matches('\'')),
        };
    }
    command
        .current_dir(folder().join(release))
        .output()
        .expect("the program starts")
}

/// Collects paths such as `findings[].kind`.
fn key_paths(value: &Value, path: &str, paths: &mut BTreeSet<String>) {
    match value {
        Value::Object(entries) => {
            for (key, value) in entries {
                let dot = if path.is_empty() { "" } else { "." };
                let path = format!("{path}{dot}{key}");
                key_paths(value, &path, paths);
                paths.insert(path);
            }
        }
        Value::Array(values) => {
            for value in values {
                key_paths(value, &format!("{path}[]"), paths);
            }
        }
        _ => {}
    }
}

/// Compares a command with its row of `commands.txt`.
fn check(release: &str, [status, line, expected]: &[String; 3], out: &Path) -> Result<(), String> {
    let output = crashpoint(release, line, out);
    let status = if CORRECTED.contains(&(release, line)) {
        "1"
    } else {
        status
    };
    if output.status.code() != status.parse().ok() {
        let errors = String::from_utf8_lossy(&output.stderr);
        return Err(format!("{line}: {} instead of {status}\n{errors}", output.status));
    }
    match expected.as_str() {
        "-" => Ok(()),
        "text" if output.stdout.trim_ascii().is_empty() => Err(format!("{line}: prints nothing")),
        "text" => Ok(()),
        keys => {
            // Several sources give one JSON value each.
            let mut paths = BTreeSet::new();
            for value in serde_json::Deserializer::from_slice(&output.stdout).into_iter() {
                key_paths(&value.map_err(|error| format!("{line}: {error}"))?, "", &mut paths);
            }
            let missing: Vec<&str> = keys.split(' ').filter(|key| !paths.contains(*key)).collect();
            match missing.as_slice() {
                [] => Ok(()),
                _ => Err(format!("{line}: lacks {missing:?}")),
            }
        }
    }
}

fn copy_of_inputs(release: &str) -> PathBuf {
    let copy = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("released-inputs-{}", std::process::id()));
    std::fs::create_dir_all(&copy).expect("a temporary folder");
    let entries = std::fs::read_dir(folder().join(release).join("inputs")).expect("the inputs");
    for entry in entries
        .map(|entry| entry.expect("an entry"))
        .filter(|entry| entry.path().is_file())
    {
        std::fs::copy(entry.path(), copy.join(entry.file_name())).expect("the file is copied");
    }
    copy
}

#[test]
fn each_command_line_keeps_its_exit_status_and_json_keys() {
    let mut failures = Vec::new();
    let counts: [usize; RELEASES.len()] = [40, 42, 13, 15, 13, 9, 7, 9, 14];
    for (release, count) in RELEASES.into_iter().zip(counts) {
        let commands = rows::<3>(&format!("{release}/commands.txt"));
        assert_eq!(commands.len(), count);
        let printing = commands.iter().filter(|[_, line, _]| !line.contains(OUT));
        let copy = copy_of_inputs(release);
        failures.extend(printing.filter_map(|row| check(release, row, &copy).err()));
        std::fs::remove_dir_all(&copy).expect("the temporary folder can be removed");
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
#[ignore = "slow: make test-all"]
fn the_plain_pages_of_released_links_are_still_written() {
    let links = rows::<6>("7147834/links.txt");
    let paths = links
        .iter()
        .filter_map(|[.., address]| address.split(['?', '#']).next());
    let paths: Vec<&str> = paths.filter(|path| !path.is_empty()).collect();
    assert_eq!(paths.len(), 2);
    let [first, second] = ["7147834", "fc2d028"].map(|release| {
        let commands = rows::<3>(&format!("{release}/commands.txt"));
        Vec::from_iter(commands.into_iter().filter(|[_, line, _]| line.contains(OUT)))
    });
    assert_eq!(first, second, "one run serves both releases");
    let out = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("released-pages-{}", std::process::id()));
    std::fs::create_dir_all(&out).expect("a temporary folder");
    for row in &first {
        assert_eq!(check("7147834", row, &out), Ok(()));
    }
    for path in &paths {
        assert!(out.join(path).join("index.html").is_file(), "{path}");
    }
    // This page has moved with its title. Only the script takes a link's fragment along.
    let moved = std::fs::read_to_string(out.join("de/visibility-timeout-kuerzer-als-die-zahlung/index.html"));
    assert!(moved.is_ok_and(|page| page.contains("<script src=\"../../q/open.js\">")));
    std::fs::remove_dir_all(&out).expect("the temporary folder can be removed");
}

#[test]
fn the_baseline_covers_exactly_the_findings_of_its_designs() {
    // The parts of a report that are no sentences.
    let facts = |report: &Value| {
        let findings = report["findings"].as_array().expect("findings").iter();
        // A baseline has a trial that fails among its doubts.
        let findings = findings.filter(|finding| finding.get("trial").is_none());
        let keys = ["file", "scenario", "kind", "subject", "fault", "promise"];
        let findings: Vec<_> = findings.map(|finding| keys.map(|key| finding[key].clone())).collect();
        (report["scenarios"].clone(), findings)
    };
    for release in RELEASES {
        let report = |line: &str| {
            let output = crashpoint(release, line, Path::new(""));
            let report: Value = serde_json::from_slice(&output.stdout).expect("JSON");
            (output.status.code(), facts(&report))
        };
        let baseline: Value = serde_json::from_str(&read(&format!("{release}/baseline.json"))).expect("JSON");
        assert_eq!(
            report("check designs --format json"),
            (Some(1), facts(&baseline)),
            "{release}"
        );
        let accepted = crashpoint(release, "check designs --baseline baseline.json", Path::new(""));
        let notes = String::from_utf8_lossy(&accepted.stderr);
        assert!(
            accepted.status.success() && !notes.contains("No longer found"),
            "{release}: {notes}"
        );
    }
}

#[test]
fn the_findings_of_one_cause_are_those_of_the_baseline() {
    let joined = |report: &[u8]| -> Vec<[Value; 2]> {
        let report: Value = serde_json::from_slice(report).expect("JSON");
        let findings = report["findings"].as_array().expect("findings").iter();
        let others = findings.flat_map(|finding| finding["same_cause"].as_array().expect("a list"));
        others
            .map(|other| ["fault", "promise"].map(|key| other[key].clone()))
            .collect()
    };
    let known = joined(read("77e6abb/baseline.json").as_bytes());
    assert_eq!(known.len(), 4);
    let output = crashpoint("77e6abb", "check designs --format json", Path::new(""));
    assert_eq!(joined(&output.stdout), known);
}

#[test]
fn each_doubt_of_a_baseline_keeps_its_kind_and_subject() {
    let doubts = |report: &[u8]| -> Vec<[Value; 3]> {
        let report: Value = serde_json::from_slice(report).expect("JSON");
        let doubts = report["doubts"].as_array().expect("doubts").iter();
        doubts
            .map(|doubt| ["file", "kind", "subject"].map(|key| doubt[key].clone()))
            .collect()
    };
    for (release, line, count) in [
        ("837fcbb", "check designs --format json", 4),
        ("60d20b0", "check designs --strict --format json", 4),
        ("cf6f4ef", "check designs --format json", 4),
        ("597a18e", "check designs --format json", 1),
        ("48f13aa", "check designs --format json", 4),
        ("357e4ea", "check designs --format json", 1),
    ] {
        let known = doubts(read(&format!("{release}/baseline.json")).as_bytes());
        assert_eq!(known.len(), count, "{release}");
        let output = crashpoint(release, line, Path::new(""));
        assert_eq!(doubts(&output.stdout), known, "{release}");
    }
}
