//! Checks that `earlier-presets.txt` has each released program, and writes it from the history in git on request.

use crate::catalog::scenarios::{self, Preset};
use crate::export::link::checksum::hash;
use crate::export::link::reworded::{RELEASED, is_reworded};
use crate::language::outline::unshared_lines;
use std::collections::BTreeSet;
use std::process::Command;

const ROOT: &str = env!("CARGO_MANIFEST_DIR");

#[test]
fn each_released_program_can_be_restored() {
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        return write_differences();
    }
    for (preset, linked) in changed_programs() {
        assert!(
            super::text(preset, linked).is_some(),
            "{} has changed: run `UPDATE_GOLDEN=1 cargo test --lib earlier::renewal`",
            preset.id
        );
    }
}

/// Returns each released hash whose preset now has another program.
fn changed_programs() -> Vec<(&'static Preset, &'static str)> {
    let mut changed = Vec::new();
    for line in RELEASED.lines() {
        let words: Vec<&str> = line.split(' ').collect();
        let preset = scenarios::find(words[0]).expect("a released preset remains");
        if !is_reworded(preset, words[1]) {
            changed.push((preset, words[1]));
        }
    }
    changed
}

fn write_differences() {
    let mut file = String::new();
    for (preset, linked) in changed_programs() {
        let mut versions = committed_versions(preset.id);
        versions.retain(|version| hash(&text_of(version)) == linked);
        let earlier = versions.first().expect("a clone with its whole history");

        let mut hashes = BTreeSet::from_iter(versions.iter().map(|version| hash(version)));
        hashes.remove(linked);
        let mut heading = vec![preset.id, linked];
        heading.extend(hashes.iter().map(String::as_str));

        file += &format!("{}\n", heading.join(" "));
        file += &difference(preset.text, &text_of(earlier));
    }
    std::fs::write(format!("{ROOT}/src/export/link/earlier-presets.txt"), file).expect("the file can be written");
}

fn difference(current: &str, earlier: &str) -> String {
    let current: Vec<&str> = current.lines().collect();
    let earlier: Vec<&str> = earlier.lines().collect();
    let (removed, added) = unshared_lines(&current, &earlier);

    let mut lines = String::new();
    for index in removed {
        lines += &format!("-{}\n", index + 1);
    }
    for index in added {
        lines += &format!("+{} {}\n", index + 1, earlier[index]);
    }
    lines
}

/// Returns each content that the file of a preset has had.
fn committed_versions(id: &str) -> Vec<String> {
    let path = format!("src/*/{id}.crash");
    let changes = git(&["log", "--raw", "--format=", "--diff-filter=d", "--", &path]);
    // Each line has two modes, then the file's object before and after the commit.
    let objects = changes.lines().filter_map(|line| line.split(' ').nth(3));
    objects.map(|object| git(&["show", object])).collect()
}

/// Returns the text that the build makes of a preset's file.
fn text_of(file: &str) -> String {
    let lines = file.split_inclusive('\n');
    lines.filter(|line| !line.starts_with("-- end ")).collect()
}

fn git(arguments: &[&str]) -> String {
    let output = Command::new("git").args(arguments).current_dir(ROOT).output();
    String::from_utf8(output.expect("git starts").stdout).expect("UTF-8")
}
