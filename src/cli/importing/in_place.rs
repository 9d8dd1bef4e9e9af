//! `import --annotate --in-place`: writes the comments of all diagrams into their file.

use super::ImportCommand;
use crate::base::limits::DOCUMENT_DIAGRAMS;
use crate::cli::CliError;
use crate::cli::check::diagram_lines::{is_diagram, is_of_other_kind, is_skipped};
use crate::cli::source::{STANDARD_INPUT, name_of};
use crate::cli::terminal::{print_note, print_warning};
use crate::import::{self, ImportAnswers, ImportSource};
use crate::language::input::{self, TextKind};
use std::path::Path;
use std::{fs, io};

const BYTE_ORDER_MARK: &str = "\u{feff}";

impl ImportCommand {
    /// With an error in a comment the file is written all the same; that comment stays.
    pub(super) fn annotate_in_place(&self, saved: String) -> Result<u8, CliError> {
        let mark = self.mark_of_file(&saved)?;
        let chosen = self.chosen_diagrams(&input::clean(&saved, TextKind::Document))?;
        let answers = match chosen[..] {
            _ if self.answers.is_empty() => ImportAnswers::new(),
            [only] => self.imported(&input::clean(&saved, TextKind::Document), only + 1)?.1,
            _ => return Err(self.invalid("--answer is for one diagram; choose it with --diagram N")),
        };
        let text = chosen
            .iter()
            .fold(saved.clone(), |text, diagram| self.annotated(text, *diagram, &answers));
        if text != saved {
            let written = replace(&self.file, &format!("{mark}{text}"));
            written.map_err(|error| self.invalid(&format!("cannot be written, and is unchanged: {error}")))?;
        }
        let clean = input::clean(&text, TextKind::Document);
        let (found, mut errors) = (import::diagrams(&clean), Vec::new());
        for diagram in chosen {
            let table = import::table(&text, diagram);
            let state = match table.guesses() {
                0 => "no guess is left".to_owned(),
                1 => "1 guess to confirm".to_owned(),
                guesses => format!("{guesses} guesses to confirm"),
            };
            let line = found.get(diagram).map_or(1, |found| found.line);
            print_note(&format!(
                "{}:{line}: diagram {}: {state}",
                name_of(&self.file),
                diagram + 1
            ));
            errors.extend(table.errors);
        }
        self.refuse_errors(&errors).map(|()| 0)
    }

    /// Returns the byte-order mark that reading has removed. Refuses a file that writing would change in any other way.
    fn mark_of_file(&self, saved: &str) -> Result<&'static str, CliError> {
        if self.file.as_os_str() == STANDARD_INPUT || !self.file.is_file() {
            return Err(self.invalid("--in-place needs a file; without it the result is printed"));
        }
        let lines = |text: &str| input::with_line_feeds(text).trim_end().lines().count();
        let is_mixed = saved.contains('\n') && !saved.trim_end().contains('\n');
        if lines(saved) > 1 && (is_mixed || !saved.contains(['\n', '\r'])) {
            return Err(self.invalid("--in-place would change the line ends; save the file with LF or CRLF first"));
        }
        let bytes = fs::read(&self.file).map_err(|error| self.invalid(&error.to_string()))?;
        let mut marks = ["", BYTE_ORDER_MARK].into_iter();
        let mark = marks.find(|mark| bytes.strip_prefix(mark.as_bytes()) == Some(saved.as_bytes()));
        mark.ok_or_else(|| self.invalid("--in-place would change the encoding; save the file as UTF-8 first"))
    }

    /// Returns the indices of the diagrams that `check` would judge, or that of `--diagram`.
    fn chosen_diagrams(&self, text: &str) -> Result<Vec<usize>, CliError> {
        let Some(ImportSource::Diagrams(found)) = ImportSource::of(text) else {
            return Err(self.invalid("no sequence diagram to annotate"));
        };
        if let Some(number) = self.diagram {
            self.list_diagrams(text, number.get())?;
            return Ok(vec![number.get() - 1]);
        }
        if found.len() == DOCUMENT_DIAGRAMS {
            print_warning(&format!(
                "only the first {DOCUMENT_DIAGRAMS} diagrams of a file are annotated"
            ));
        }
        let lines: Vec<&str> = text.lines().collect();
        let is_judged = |index: &usize| {
            let found = &found[*index];
            is_diagram(found) && !is_skipped(found, &lines) && !is_of_other_kind(found, &found.read())
        };
        let chosen: Vec<usize> = (0..found.len()).filter(is_judged).collect();
        match chosen.is_empty() {
            true => Err(self.invalid("no sequence diagram to annotate: all are skipped or of another kind")),
            false => Ok(chosen),
        }
    }
}

/// Writes a copy and renames it, so that a full disk cannot leave half a file. A symbolic link stays one.
fn replace(path: &Path, text: &str) -> io::Result<()> {
    let path = fs::canonicalize(path)?;
    let permissions = fs::metadata(&path)?.permissions();
    if permissions.readonly() {
        return Err(io::ErrorKind::PermissionDenied.into());
    }
    let copy = path.with_added_extension(format!("{}.tmp", std::process::id()));
    let written = fs::write(&copy, text)
        .and_then(|()| fs::set_permissions(&copy, permissions))
        .and_then(|()| fs::rename(&copy, &path));
    written.inspect_err(|_| _ = fs::remove_file(&copy))
}
