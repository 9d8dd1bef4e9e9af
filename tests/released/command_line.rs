//! Command lines keep their exit status and their JSON keys. Keys may be added, and wording may change.

use crate::{folder, read, rows};
use serde_json::Value;
use std::collections::BTreeSet;
use std::path::Path;
use std::process::{Command, Output};

/// Stands for an empty folder in a command line.
const OUT: &str = "$OUT";

/// Runs a command line in the folder of a release. No argument has a space.
fn crashpoint(release: &str, line: &str, out: &Path) -> Output {
    let mut command = Command::new(env!("CARGO_BIN_EXE_crashpoint"));
    for word in line.split(' ') {
        match word {
            OUT => command.arg(out),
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

#[test]
fn each_command_line_keeps_its_exit_status_and_json_keys() {
    let mut failures = Vec::new();
    for (release, count) in [("7147834", 40), ("fc2d028", 42)] {
        let commands = rows::<3>(&format!("{release}/commands.txt"));
        assert_eq!(commands.len(), count);
        let printing = commands.iter().filter(|[_, line, _]| !line.contains(OUT));
        failures.extend(printing.filter_map(|row| check(release, row, Path::new("")).err()));
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}

#[test]
fn the_plain_pages_of_released_links_are_still_written() {
    let links = rows::<6>("7147834/links.txt");
    let paths = links
        .iter()
        .filter_map(|[.., address]| address.split(['?', '#']).next());
    let paths: Vec<&str> = paths.filter(|path| !path.is_empty()).collect();
    assert_eq!(paths.len(), 2);
    for release in ["7147834", "fc2d028"] {
        let out = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("released-pages-{}", std::process::id()));
        std::fs::create_dir_all(&out).expect("a temporary folder");
        let commands = rows::<3>(&format!("{release}/commands.txt"));
        for row in commands.iter().filter(|[_, line, _]| line.contains(OUT)) {
            assert_eq!(check(release, row, &out), Ok(()));
        }
        for path in &paths {
            assert!(out.join(path).join("index.html").is_file(), "{path}");
        }
        // This page has moved with its title. Only the script takes a link's fragment along.
        let moved = std::fs::read_to_string(out.join("de/visibility-timeout-kuerzer-als-die-zahlung/index.html"));
        assert!(moved.is_ok_and(|page| page.contains("<script src=\"../../q/open.js\">")));
        std::fs::remove_dir_all(&out).expect("the temporary folder can be removed");
    }
}

#[test]
fn the_baseline_covers_exactly_the_findings_of_its_designs() {
    // The parts of a report that are no sentences.
    let facts = |report: &Value| {
        let findings = report["findings"].as_array().expect("findings").iter();
        let keys = ["file", "scenario", "kind", "subject", "fault", "promise"];
        let findings: Vec<_> = findings.map(|finding| keys.map(|key| finding[key].clone())).collect();
        (report["scenarios"].clone(), findings)
    };
    for release in ["7147834", "fc2d028"] {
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
        let (status, _) = report("check designs --baseline baseline.json --format json");
        assert_eq!(status, Some(0), "{release}");
    }
}
