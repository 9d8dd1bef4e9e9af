//! The native tests, as one program: each further program would be linked, and compile the library's generic code, once more.
//! `cargo test --test main search::` runs one module. The README beside this file lists the other programs.
#![forbid(unsafe_code)]

#[path = "support/program.rs"]
mod program;
mod support;
#[path = "support/texts.rs"]
mod texts;

mod catalog;
mod change;
mod cli;
mod engine;
mod export;
mod generated;
mod import;
mod judge;
mod language;
mod lessons;
mod library;
mod project;
mod search;

use std::fs;
use std::path::Path;

/// The root of the checkout.
const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/..");

const MANIFESTS: [&str; 2] = [include_str!("../Cargo.toml"), include_str!("Cargo.toml")];

/// Cargo does not look for test files here, so one that nobody declares would never run.
#[test]
fn every_test_file_is_a_module_or_a_program() {
    assert_declared(&Path::new(ROOT).join("tests/main.rs"));
}

/// Checks the files and folders beside a `main.rs` or `mod.rs`, and those below them.
fn assert_declared(parent: &Path) {
    let modules = fs::read_to_string(parent).expect("a module");
    for entry in fs::read_dir(parent.with_file_name("")).expect("its folder") {
        let path = entry.expect("an entry").path();
        let name = path.file_stem().expect("a name").to_string_lossy();
        // Each program takes its own part of `support`.
        if path == parent || name == "support" {
            continue;
        }

        let inner = ["mod.rs", "main.rs"]
            .map(|file| path.join(file))
            .into_iter()
            .find(|file| file.exists());
        let is_code = inner.is_some() || path.extension().is_some_and(|extension| extension == "rs");
        let entry = format!("[[test]]\nname = \"{name}\"");
        let is_program = MANIFESTS.iter().any(|manifest| manifest.contains(&entry));
        if !is_code || is_program {
            continue;
        }
        assert!(
            modules.contains(&format!("mod {name};")),
            "add `mod {name};` to {}",
            parent.display()
        );
        if let Some(inner) = inner {
            assert_declared(&inner);
        }
    }
}
