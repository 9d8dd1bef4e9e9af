//! The native tests, as one program: each further program would be linked, and compile the library's generic code, once more.
//! `cargo test --test main search::` runs one module. Cargo.toml lists the other programs.
#![forbid(unsafe_code)]

mod support;
#[path = "support/texts.rs"]
mod texts;

mod analysis;
mod catalog;
mod cli;
mod engine;
mod export;
mod generated;
mod import;
mod language;
mod project;

/// The root of the checkout, for the modules that `tests/external` shares.
const ROOT: &str = env!("CARGO_MANIFEST_DIR");

/// Cargo does not look for test files here, so one that nobody declares would never run.
#[test]
fn every_test_file_is_a_module_or_a_program() {
    let (modules, manifest) = (include_str!("main.rs"), include_str!("../Cargo.toml"));
    for entry in std::fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/tests")).expect("the folder of the tests") {
        let path = entry.expect("an entry").path();
        let name = path.file_stem().expect("a name").to_string_lossy();
        let is_code = path.extension().is_some_and(|extension| extension == "rs")
            || ["mod.rs", "main.rs"].iter().any(|file| path.join(file).exists());
        let is_declared =
            modules.contains(&format!("mod {name};")) || manifest.contains(&format!("[[test]]\nname = \"{name}\""));
        assert!(!is_code || is_declared, "add `mod {name};` to tests/main.rs");
    }
}
