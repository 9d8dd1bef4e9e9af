//! Released promises: programs, command lines, links and stored data that were made with an earlier release still work.
//!
//! Each release has a folder with the files that were made with its commit. Never edit or renew them; a later release adds a folder.
//!
//! | file | promise | test |
//! |---|---|---|
//! | `user.rs` | compiles unchanged against the documented library, and its assertions hold | `library` |
//! | `commands.txt`, `inputs/` | each command line keeps its exit status and JSON keys | `command_line` |
//! | `baseline.json`, `designs/` | the baseline covers the findings and doubts of these designs | `command_line` |
//! | `links.txt` | each link opens the same scenario or step with the same verdict | `links` |
//! | `preset-links.txt` | the link of each preset opens without the notice that the preset has changed | `links` |
//! | `presets.txt` | each preset keeps its verdict and the names of its steps | `links` |
//! | `storage.json`, `saved-all.crash` | own scenarios, an invalid edit, best results and lesson progress are found again | `storage` |
//!
//! Only a browser reads the names of the storage keys: `tests/external/browser/released.rs`.
#![forbid(unsafe_code)]

use crashpoint::app::core::session::{StartOptions, ThemeChoice};
use crashpoint::base::texts::Language;
use std::collections::BTreeMap;
use std::path::{Path, PathBuf};

mod command_line;
mod library;
mod links;
#[path = "../support/program.rs"]
mod program;
mod storage;

/// The root of the checkout.
const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/..");

const RELEASES: [&str; 9] = [
    "7147834", "fc2d028", "77e6abb", "837fcbb", "60d20b0", "cf6f4ef", "597a18e", "48f13aa", "357e4ea",
];

fn folder() -> PathBuf {
    Path::new(ROOT).join("tests/released")
}

fn read(name: &str) -> String {
    std::fs::read_to_string(folder().join(name)).unwrap_or_else(|error| panic!("{name}: {error}"))
}

/// Returns the rows of a file with columns that are separated by tabs, without its comments.
fn rows<const COLUMNS: usize>(name: &str) -> Vec<[String; COLUMNS]> {
    let row = |line: &str| {
        let columns: Vec<String> = line.split('\t').map(str::to_owned).collect();
        columns.try_into().unwrap_or_else(|_| panic!("{name}: {line}"))
    };
    let text = read(name);
    text.lines().filter(|line| !line.starts_with("# ")).map(row).collect()
}

/// Returns the options of a first visit to this address.
fn start_at(address: &str) -> StartOptions {
    let (_, fragment) = address.split_once('#').expect("an address with a fragment");
    StartOptions {
        language: Language::En,
        theme: ThemeChoice::System,
        fragment: fragment.to_owned(),
        first_drag_done: false,
        bests: BTreeMap::new(),
        invalid_edit: None,
        refused_edit: None,
        text_behind_address: None,
    }
}
