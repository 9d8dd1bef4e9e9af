//! Cargo accepts each line of the project that installs from git. The build itself is the job of `make test-install`.

use crate::ROOT;
use crate::cli::open::opened::Folder;
use std::collections::BTreeSet;
use std::os::unix::fs::{PermissionsExt, symlink};
use std::path::{Path, PathBuf};
use std::process::Command;
use std::{env, fs};

/// Printed by [`COMPILER`] when cargo has chosen the package, its features and its dependencies.
const ACCEPTED: &str = "cargo has begun to compile";

/// Answers cargo's questions about the compiler, and compiles nothing.
const COMPILER: &str = r#"#!/bin/sh
case "$*" in *--emit=*) echo "cargo has begun to compile" >&2; exit 1 ;; esac
exec "$@"
"#;

/// Returns the files that a commit of the checkout would have, relative to it.
pub(crate) fn project_files() -> Vec<PathBuf> {
    let mut walk = ignore::WalkBuilder::new(ROOT);
    walk.hidden(false).parents(false).require_git(false);
    let entries = walk.filter_entry(|entry| entry.file_name() != ".git").build();
    let files = entries.map(|entry| entry.expect("an entry").into_path());
    let relative = |path: PathBuf| path.strip_prefix(ROOT).expect("a path of the checkout").to_owned();
    files.filter(|path| path.is_file()).map(relative).collect()
}

/// Returns the arguments of each `cargo install` from git in a text, without its address and its `--root`.
fn install_lines(text: &str) -> Vec<Vec<String>> {
    let lines = text.split(concat!("cargo", " install ")).skip(1);
    let lines = lines.filter_map(|rest| rest.split(['\n', '`', '#', '(', ';']).next());
    let arguments = |line: &str| {
        let (mut words, mut kept) = (line.split_whitespace(), Vec::new());
        while let Some(word) = words.next() {
            match word {
                "--git" | "--root" => drop(words.next()),
                _ => kept.push(word.to_owned()),
            }
        }
        kept
    };
    lines.filter(|line| line.contains("--git ")).map(arguments).collect()
}

/// A repository with the files of the checkout, and a cargo home that shares only the fetched crates with the real one.
struct Repository(Folder);

impl Repository {
    fn with(added: &[(&str, &str)]) -> Repository {
        let folder = Folder::new();
        for file in project_files() {
            let copy = folder.0.join("repository").join(&file);
            fs::create_dir_all(copy.parent().expect("a folder")).expect("the folder is made");
            fs::copy(Path::new(ROOT).join(file), copy).expect("the file is copied");
        }
        for (name, text) in added {
            folder.write(&format!("repository/{name}"), text);
        }
        let script =
            "git init -q && git add -f . && git -c user.name=test -c user.email=test@example.org commit -qm test";
        let mut git = Command::new("sh");
        git.args(["-c", script]).current_dir(folder.0.join("repository"));
        // A hook of git would pass on its own repository.
        git.env_clear().envs(env::vars_os().filter(|(name, _)| name == "PATH"));
        assert!(git.status().expect("a shell").success(), "git could not commit");

        folder.write("compiler", COMPILER);
        fs::set_permissions(folder.0.join("compiler"), fs::Permissions::from_mode(0o755)).expect("the mode is set");
        let home = PathBuf::from(env::var_os("CARGO_HOME").expect("cargo sets CARGO_HOME"));
        fs::create_dir(folder.0.join("home")).expect("the folder is made");
        for shared in ["registry", "config.toml"] {
            symlink(home.join(shared), folder.0.join("home").join(shared)).expect("the link is made");
        }
        let repository = Repository(folder);
        // Offline, cargo does not even clone a local repository. It clones before it looks for this package.
        repository.install(&["no-such-package".to_owned()], false);
        repository
    }

    /// Returns cargo's messages.
    fn install(&self, arguments: &[String], is_offline: bool) -> String {
        let folder = &self.0.0;
        let mut cargo = Command::new(env!("CARGO"));
        cargo.arg("install").args(arguments).current_dir(folder);
        cargo
            .arg("--git")
            .arg(format!("file://{}/repository", folder.display()));
        cargo.env("CARGO_HOME", folder.join("home"));
        cargo.env("CARGO_TARGET_DIR", folder.join("target"));
        cargo.env("CARGO_NET_OFFLINE", is_offline.to_string());
        cargo.env("RUSTC_WRAPPER", folder.join("compiler"));
        String::from_utf8_lossy(&cargo.output().expect("cargo starts").stderr).into_owned()
    }
}

fn lines_of(file: &Path) -> Vec<Vec<String>> {
    let bytes = fs::read(Path::new(ROOT).join(file)).expect("the file is read");
    install_lines(&String::from_utf8_lossy(&bytes))
}

#[test]
#[ignore = "needs git: make test-all"]
fn cargo_accepts_each_line_that_installs_from_git() {
    for file in ["README.md", "docs/install.md", "tools/installs", "src/cli/open/page.rs"] {
        assert!(!lines_of(Path::new(file)).is_empty(), "{file} has no such line");
    }
    let lines: BTreeSet<Vec<String>> = project_files().iter().flat_map(|file| lines_of(file)).collect();
    let repository = Repository::with(&[]);
    for arguments in lines {
        let messages = repository.install(&arguments, true);
        assert!(messages.contains(ACCEPTED), "{arguments:?}: {messages}");
    }
    let messages = repository.install(&["--features=unknown".to_owned()], true);
    assert!(!messages.contains(ACCEPTED), "{messages}");
}

#[test]
#[ignore = "needs git: make test-all"]
fn a_second_package_with_a_program_is_noticed() {
    let manifest = "[package]\nname = \"second\"\nversion = \"0.0.0\"\nedition = \"2024\"\n";
    let repository = Repository::with(&[("tests/second/Cargo.toml", manifest), ("tests/second/src/main.rs", "")]);
    let messages = repository.install(&lines_of(Path::new("README.md"))[0], true);
    assert!(
        messages.contains("multiple packages with binaries") && !messages.contains(ACCEPTED),
        "{messages}"
    );
}
