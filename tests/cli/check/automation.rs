//! The GitHub Action and the pre-commit hook: their steps, run as they are written.

use super::{BROKEN, Folder, REPAIRED};
use std::fs;
use std::os::unix::fs::symlink;
use std::path::Path;
use std::process::{Command, Output};

fn root() -> &'static Path {
    Path::new(crate::ROOT)
}

/// The scripts of `action.yml`, in their order.
fn scripts() -> Vec<String> {
    let action = fs::read_to_string(root().join("action.yml")).expect("the action");
    let blocks = action.split("      run: |\n").skip(1);
    let script = |block: &str| {
        let lines = block.lines().take_while(|line| line.starts_with("        "));
        lines.map(|line| format!("{}\n", line.trim_start())).collect()
    };
    blocks.map(script).collect()
}

/// Runs a script as GitHub does, with the folder as the checkout.
fn run(script: &str, folder: &Folder, baseline: &str) -> Output {
    run_with(script, folder, "designs", baseline)
}

fn run_with(script: &str, folder: &Folder, paths: &str, baseline: &str) -> Output {
    let temporary = folder.0.join(".runner");
    fs::create_dir_all(&temporary).expect("a folder can be made");
    // The target folder of this test, so that a second run of the tests does not build the program again.
    let program = crate::program::path();
    let target = program.ancestors().nth(2).expect("the target folder");
    let _ = symlink(target, temporary.join("crashpoint"));
    Command::new("bash")
        .args(["--noprofile", "--norc", "-eo", "pipefail", "-c", script])
        .current_dir(&folder.0)
        .env("GITHUB_ACTION_PATH", root())
        .env("GITHUB_STEP_SUMMARY", folder.0.join(".summary"))
        .env("RUNNER_TEMP", &temporary)
        .env("PATHS", paths)
        .env("BASELINE", baseline)
        .output()
        .expect("bash can be started")
}

#[test]
#[ignore = "builds the program once more: make test-all"]
fn the_steps_of_the_action_build_and_check() {
    let folder = Folder::new("action");
    folder.write("designs/order.crash", BROKEN);
    let scripts = scripts();
    let [build, check] = scripts.as_slice() else {
        panic!("two steps: {scripts:?}");
    };
    let built = run(build, &folder, "");
    assert!(built.status.success(), "{}", String::from_utf8_lossy(&built.stderr));

    let found = run(check, &folder, "");
    let out = String::from_utf8_lossy(&found.stdout);
    assert_eq!(found.status.code(), Some(1), "{out}");
    let (matcher, findings) = out.split_once('\n').expect("two lines");
    let matcher = matcher
        .strip_prefix("::add-matcher::")
        .expect("the matcher comes first");
    let matcher = fs::read_to_string(matcher).expect("the matcher is a file");
    assert!(serde_json::from_str::<serde_json::Value>(&matcher).is_ok());
    assert!(
        findings.starts_with("designs/order.crash:13:5: error: lost if"),
        "{out}"
    );
    let summary = fs::read_to_string(folder.0.join(".summary")).expect("a summary");
    assert!(summary.starts_with("**Crashpoint: 1 new finding."), "{summary}");

    let (_, report, _) = folder.check("designs --format json");
    folder.write("known.json", &report);
    assert_eq!(run(check, &folder, "known.json").status.code(), Some(0));
    folder.write("designs/order.crash", REPAIRED);
    assert_eq!(run(check, &folder, "").status.code(), Some(0));
}

#[test]
fn the_action_takes_paths_with_spaces_and_removes_its_matcher() {
    let folder = Folder::new("action-paths");
    folder
        .write("my designs/a.crash", BROKEN)
        .write("other/b.crash", BROKEN)
        .write("bob's/c.crash", BROKEN)
        .write("al's/d.crash", BROKEN);
    let program = folder.0.join(".runner/crashpoint/action");
    fs::create_dir_all(&program).expect("a folder can be made");
    symlink(crate::program::path(), program.join("crashpoint")).expect("a link can be made");
    for paths in [
        "my designs\nother\n",
        "'my designs' other/*.crash",
        "\"my d*\" other",
        "bob's al's/*.crash",
        "other bob's",
    ] {
        let found = run_with(&scripts()[1], &folder, paths, "");
        let out = String::from_utf8_lossy(&found.stdout);
        assert_eq!(found.status.code(), Some(1), "{paths}: {out}");
        assert!(out.contains("2 new findings") && out.ends_with("::remove-matcher owner=crashpoint::\n"));
    }
}

#[test]
fn the_hook_checks_the_changed_files() {
    let hooks = fs::read_to_string(root().join(".pre-commit-hooks.yaml")).expect("the hooks");
    let entry = hooks.lines().find_map(|line| line.trim().strip_prefix("entry: "));
    let (program, command) = entry.and_then(|entry| entry.split_once(' ')).expect("an entry");
    assert_eq!((program, command), ("crashpoint", "check --listed"));
    let folder = Folder::new("hook");
    folder.write("a.crash", REPAIRED).write("b.md", "# No scenario\n");
    assert_eq!(folder.check("--listed a.crash b.md").0, 0);
    folder.write("a.crash", BROKEN);
    assert_eq!(folder.check("--listed a.crash b.md").0, 1);
}

#[test]
fn the_action_fails_on_a_doubt_only_if_it_is_strict() {
    let folder = Folder::new("action-strict");
    folder.write(
        "designs/sum.crash",
        include_str!("../../fixtures/doubts/upsert-adds-twice.crash"),
    );
    let program = folder.0.join(".runner/crashpoint/action");
    fs::create_dir_all(&program).expect("a folder can be made");
    symlink(crate::program::path(), program.join("crashpoint")).expect("a link can be made");
    for (strict, status) in [("", 0), ("false", 0), ("true", 1), ("yes", 2)] {
        let found = run(&format!("STRICT={strict}\n{}", scripts()[1]), &folder, "");
        assert_eq!(found.status.code(), Some(status), "strict: {strict}");
    }
}
