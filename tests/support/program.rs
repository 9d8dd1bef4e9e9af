//! The program `crashpoint`, built from the same sources as the library that is tested.

use crate::ROOT;
use serde_json::Value;
use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::LazyLock;

/// Starts in the root of the checkout.
pub fn command() -> Command {
    let mut command = Command::new(path());
    command.current_dir(ROOT);
    command
}

pub fn path() -> &'static Path {
    static PATH: LazyLock<PathBuf> = LazyLock::new(build);
    &PATH
}

/// Cargo builds a program only for the tests of its own package, so after `cargo test --test main` it can be missing or old.
/// A small test of that package brings it up to date. `cargo build` has other features, and would compile the library again.
fn build() -> PathBuf {
    let mut cargo = Command::new(env!("CARGO"));
    cargo.args(["test", "--no-run", "--test", "determinism", "--message-format", "json"]);
    if !cfg!(debug_assertions) {
        cargo.arg("--release");
    }
    let target = Path::new(env!("CARGO_TARGET_TMPDIR")).parent();
    cargo.arg("--target-dir").arg(target.expect("the target folder"));

    let output = cargo.current_dir(ROOT).output().expect("cargo starts");
    let errors = String::from_utf8_lossy(&output.stderr);
    assert!(output.status.success(), "the program could not be built:\n{errors}");

    let messages = serde_json::Deserializer::from_slice(&output.stdout).into_iter::<Value>();
    let mut messages = messages.map(|message| message.expect("cargo prints JSON"));
    let built = messages.find(|message| message["target"]["kind"][0] == "bin" && message["executable"].is_string());
    let built = built.expect("cargo names the program");
    PathBuf::from(built["executable"].as_str().expect("a path"))
}
