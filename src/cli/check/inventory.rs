//! Reads the files of a check into scenarios: `.crash` files, `crashpoint` blocks in Markdown, and sequence diagrams.
//!
//! Everything that is found ends as a scenario, as a line that was not read, or in the count of what was left out.

use super::diagrams;
use super::documents::{Found, LeftOut, SourceFile};
use super::files::{FileKind, FileListing, FoundFile, file_name};
use super::paths::normalised;
use super::report;
use crate::cli::CliError;
use crate::cli::encoding::decode;
use crate::cli::source::{name_of, read_bytes};
use crate::import;
use crate::language::input::{self, FencedBlock, TextKind};
use std::collections::BTreeSet;
use std::path::PathBuf;

const UNMARKED_BLOCK: &str =
    "This block begins with `scenario`, and is skipped. To check it, write `crashpoint` after its opening fence.";

/// Everything in the paths of a check, in their order.
#[derive(Default)]
pub struct Inventory {
    pub found: Vec<Found>,
    /// See [`FileListing::ignored`].
    pub ignored: usize,
    /// The system refused to open a file or folder.
    pub has_closed_path: bool,
}

impl Inventory {
    /// # Errors
    /// A path that does not exist, a file of another kind, or a folder without any scenario: a check of nothing must not pass.
    pub fn read(paths: &[PathBuf], only_annotated: bool) -> Result<Inventory, CliError> {
        let mut inventory = Inventory::default();
        let mut seen = BTreeSet::new();
        for path in paths {
            let listing = FileListing::of(path)?;
            let mut is_empty = listing.is_folder;
            for file in &listing.files {
                let found = read_file(file, only_annotated);
                inventory.has_closed_path |= matches!(found[..], [Found::Unread(..)]) && file.is_closed();
                let counts = |found: &Found| {
                    !matches!(
                        found,
                        Found::Note(..) | Found::LeftOut(LeftOut::OtherKind | LeftOut::UnmarkedBlock)
                    )
                };
                is_empty &= !found.iter().any(counts);
                // A file may be named twice, or with its folder.
                if seen.insert(normalised(&file_name(&file.path))) {
                    inventory.found.extend(found);
                }
            }
            if is_empty {
                inventory.print_notes();
                let ignored = match listing.ignored {
                    0 => "",
                    _ => ". Hidden folders and the files of `.gitignore` are left out",
                };
                return Err(CliError::Input(format!(
                    "{}: no scenario in this folder; expected `.crash` files, `crashpoint` blocks in Markdown, or sequence diagrams{ignored}",
                    path.display()
                )));
            }
            inventory.ignored += listing.ignored;
        }
        Ok(inventory)
    }

    pub fn print_notes(&self) {
        for found in &self.found {
            if let Found::Note(file, remark) = found {
                report::remark("note", file, remark);
            }
        }
    }
}

fn read_file(found: &FoundFile, only_annotated: bool) -> Vec<Found> {
    let name = file_name(&found.path);
    let unread = |line, reason: String| vec![SourceFile::new(name.clone(), "").unread(line, reason)];
    let kind = match &found.kind {
        Ok(kind) => *kind,
        Err(error) => return unread(1, error.to_string()),
    };
    let bytes = match read_bytes(&found.path, "a file", import::TEXT_MAX) {
        Ok(bytes) => bytes,
        Err(error) => {
            return unread(
                1,
                error.message().replacen(&format!("{}: ", name_of(&found.path)), "", 1),
            );
        }
    };
    let text_kind = match kind {
        FileKind::Diagram | FileKind::Prose => input::TextKind::Document,
        _ => input::TextKind::Scenario,
    };
    let text = match decode(&bytes, text_kind) {
        Ok(text) => text,
        Err(error) => return unread(error.line, error.to_string()),
    };
    let file = SourceFile::new(name, &text);
    let mut found = match kind {
        FileKind::Scenario if let Some(part) = input::scenario_of_answer(&text) => file.scenarios(vec![part]),
        _ => of_text(&file, &text, kind, only_annotated),
    };
    for block in skipped_blocks(&text, kind) {
        found.push(file.note(block.line, UNMARKED_BLOCK.to_owned()));
        found.push(Found::LeftOut(LeftOut::UnmarkedBlock));
    }
    found
}

/// Returns the blocks that `run` would take for scenarios. A check leaves them out, because documents also have sketches and excerpts.
fn skipped_blocks(text: &str, kind: FileKind) -> Vec<FencedBlock> {
    match kind {
        FileKind::Prose => input::answers::unmarked_blocks(text),
        // Here a text that is nothing but one block is checked. Cleaning removes that fence.
        FileKind::StandardInput => input::answers::unmarked_blocks(&input::clean(text, TextKind::Scenario)),
        FileKind::Scenario | FileKind::Diagram => Vec::new(),
    }
}

fn of_text(file: &SourceFile, text: &str, kind: FileKind, only_annotated: bool) -> Vec<Found> {
    match kind {
        FileKind::Scenario => file.scenarios(input::scenarios(text)),
        FileKind::Diagram => diagrams::of_file(file, &input::clean(text, TextKind::Document), only_annotated),
        FileKind::Prose => {
            let text = input::clean(text, TextKind::Document);
            let blocks = input::fenced_blocks(&text);
            let scenarios = blocks.iter().filter(|block| block.is_scenario());
            let mut found = file.scenarios(scenarios.flat_map(FencedBlock::scenarios).collect());
            found.extend(diagrams::of_prose(file, &text, &blocks, only_annotated));
            found
        }
        // It has no name to tell its kind. A text without any block or diagram is checked as a scenario.
        FileKind::StandardInput => match of_text(file, text, FileKind::Prose, only_annotated) {
            found if found.is_empty() || crate::language::is_valid(text) => {
                of_text(file, text, FileKind::Scenario, only_annotated)
            }
            found => found,
        },
    }
}
