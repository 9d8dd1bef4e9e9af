//! Reads the files of a check into scenarios: `.crash` files, blocks in Markdown and AsciiDoc, and sequence diagrams.
//!
//! Everything that is found ends as a scenario, as a line that was not read, or in the count of what was left out.

use super::diagrams;
use super::diagrams::DiagramChoice;
use super::documents::{Found, LeftOut, SourceFile};
use super::files::{FileKind, FileListing, FoundFile, file_name};
use super::paths::normalised;
use super::report;
use super::{asciidoc, blocks};
use crate::base::sorting::SharedSort;
use crate::cli::CliError;
use crate::cli::encoding::decode;
use crate::cli::source::{name_of, read_bytes};
use crate::import;
use crate::language::input::strays;
use crate::language::input::{self, TextKind};
use std::collections::BTreeSet;
use std::path::PathBuf;

/// Everything in the paths of a check, in their order.
#[derive(Default)]
pub struct Inventory {
    pub found: Vec<Found>,
    /// See [`FileListing::ignored`].
    pub ignored: Vec<String>,
    /// The system refused to open a file or folder.
    pub has_closed_path: bool,
}

impl Inventory {
    /// # Errors
    /// A path that does not exist, a file of another kind, or a folder without any scenario: a check of nothing must not pass.
    pub fn read(paths: &[PathBuf], choice: DiagramChoice) -> Result<Inventory, CliError> {
        let mut inventory = Inventory::default();
        let mut seen = BTreeSet::new();
        let named = BTreeSet::from_iter(paths.iter().map(|path| normalised(&file_name(path))));
        for path in paths {
            let listing = FileListing::of(path)?;
            let mut is_empty = listing.is_folder;
            for file in &listing.files {
                // A file may be named twice, or with its folder.
                let name = normalised(&file_name(&file.path));
                let is_named = choice.is_named && named.contains(&name);
                let found = read_file(file, DiagramChoice { is_named, ..choice });
                inventory.has_closed_path |= matches!(found[..], [Found::Unread(..)]) && file.is_closed();
                let counts = |found: &Found| !matches!(found, Found::Note(..) | Found::LeftOut(_, LeftOut::OtherKind));
                is_empty &= !found.iter().any(counts);
                if seen.insert(name) {
                    inventory.found.extend(found);
                }
            }
            if is_empty {
                inventory.print_notes();
                let ignored = match listing.ignored.len() {
                    0 => "",
                    _ => ". Hidden folders and the files of `.gitignore` are left out",
                };
                return Err(CliError::Input(format!(
                    "{}: no scenario in this folder; expected `.crash` files, `crashpoint` blocks in Markdown, or sequence diagrams{ignored}",
                    path.display()
                )));
            }
            inventory.ignored.extend(listing.ignored);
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

fn read_file(found: &FoundFile, choice: DiagramChoice) -> Vec<Found> {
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
        FileKind::Diagram | FileKind::Markdown | FileKind::AsciiDoc => input::TextKind::Document,
        _ => input::TextKind::Scenario,
    };
    let text = match decode(&bytes, text_kind) {
        Ok(text) => text,
        Err(error) => return unread(error.line, error.to_string()),
    };
    let file = SourceFile::new(name, &text);
    let stray = match kind {
        FileKind::Diagram => None,
        _ if crate::language::is_valid(&text) => None,
        FileKind::Scenario => strays::unclosed_fence(&text).or_else(|| strays::outside_fence(&text)),
        FileKind::Markdown | FileKind::AsciiDoc | FileKind::StandardInput => strays::unclosed_fence(&text),
    };
    match stray {
        Some((line, reason)) => vec![file.unread(line, reason.to_owned())],
        None => of_text(&file, &text, kind, choice),
    }
}

fn of_text(file: &SourceFile, text: &str, kind: FileKind, choice: DiagramChoice) -> Vec<Found> {
    match kind {
        FileKind::Scenario if let Some(part) = input::scenario_of_answer(text) => file.scenarios(vec![part]),
        FileKind::Scenario => file.scenarios(input::scenarios(text)),
        FileKind::Diagram => diagrams::of_file(file, &input::clean(text, TextKind::Document), choice),
        _ if crate::language::is_valid(text) => file.scenarios(input::scenarios(text)),
        FileKind::Markdown | FileKind::AsciiDoc => {
            let choice = DiagramChoice {
                is_named: false,
                ..choice
            };
            of_document(file, text, kind, choice)
        }
        // It has no name to tell its kind. A text without any block or diagram is checked as a scenario.
        FileKind::StandardInput => {
            let is_named = choice.is_named && input::fenced_blocks(text).is_empty();
            match of_document(file, text, kind, DiagramChoice { is_named, ..choice }) {
                found if found.is_empty() => file.scenarios(input::scenarios(text)),
                found => found,
            }
        }
    }
}

fn of_document(file: &SourceFile, text: &str, kind: FileKind, choice: DiagramChoice) -> Vec<Found> {
    let text = input::clean(text, TextKind::Document);
    let fenced = input::fenced_blocks(&text);
    let mut all = fenced.clone();
    if kind == FileKind::AsciiDoc {
        all.extend(asciidoc::blocks(&text));
        all.sort_shared_by_key(|block| block.line);
    }
    let mut found = blocks::scenarios(file, &text, &all);
    found.extend(diagrams::of_prose(file, &text, &fenced, choice));
    if kind != FileKind::StandardInput || !found.is_empty() {
        found.extend(blocks::loose_scenarios(file, &text, &all));
    }
    found
}
