//! Finds the files of a check. Each file or folder that it passes over is named, and each that it cannot open is reported.

use super::ignoring::IgnoreRules;
use crate::cli::CliError;
use crate::cli::source::{STANDARD_INPUT, name_of};
use std::collections::BTreeSet;
use std::path::{Path, PathBuf};
use std::{fs, io};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum FileKind {
    Scenario,
    Markdown,
    AsciiDoc,
    Diagram,
    StandardInput,
}

impl FileKind {
    fn of(path: &Path) -> Option<FileKind> {
        match path.extension()?.to_str()?.to_ascii_lowercase().as_str() {
            "crash" => Some(FileKind::Scenario),
            "mmd" | "mermaid" | "puml" | "plantuml" | "pu" => Some(FileKind::Diagram),
            "md" | "markdown" | "mdx" | "qmd" => Some(FileKind::Markdown),
            "adoc" | "asciidoc" => Some(FileKind::AsciiDoc),
            _ => None,
        }
    }
}

pub struct FoundFile {
    pub path: PathBuf,
    /// The error of a file or folder that cannot be opened.
    pub kind: io::Result<FileKind>,
}

impl FoundFile {
    /// True for a file or folder that is there, and that the system does not open. A broken link or a pipe is not.
    pub fn is_closed(&self) -> bool {
        fs::metadata(&self.path).is_ok_and(|found| match found.is_dir() {
            true => self.kind.is_err(),
            false => found.is_file() && fs::File::open(&self.path).is_err(),
        })
    }
}

/// The files of one path of the command line, sorted by name within a folder.
#[derive(Default)]
pub struct FileListing {
    pub files: Vec<FoundFile>,
    pub is_folder: bool,
    /// The files and folders that are hidden, foreign, or named in a `.gitignore`.
    pub ignored: Vec<String>,
    /// Real paths of the folders and files so far: symbolic links can lead to one twice, or form a circle.
    visited: BTreeSet<PathBuf>,
}

impl FileListing {
    /// A path that is named is never ignored.
    ///
    /// # Errors
    /// The path does not exist, or is a file of another kind.
    pub fn of(path: &Path) -> Result<FileListing, CliError> {
        let invalid = |reason: &str| CliError::Input(format!("{}: {reason}", path.display()));
        let mut listing = FileListing::default();
        if path.as_os_str() == STANDARD_INPUT {
            listing.add(path, Ok(FileKind::StandardInput));
        } else if fs::metadata(path)
            .map_err(|error| invalid(&error.to_string()))?
            .is_dir()
        {
            listing.is_folder = true;
            // Links come last, so that a file has its own name whichever links lead to it.
            let mut links = Vec::new();
            let mut next = vec![(path.to_owned(), IgnoreRules::above(path))];
            while !next.is_empty() {
                next.iter()
                    .for_each(|(path, rules)| listing.visit(path, rules, &mut links));
                next = std::mem::take(&mut links);
            }
        } else {
            let expected = || invalid("expected a `.crash`, `.mmd`, `.puml` or Markdown file");
            listing.add(path, Ok(FileKind::of(path).ok_or_else(expected)?));
        }
        Ok(listing)
    }

    fn add(&mut self, path: &Path, kind: io::Result<FileKind>) {
        let path = path.to_owned();
        self.files.push(FoundFile { path, kind });
    }

    fn visit(&mut self, path: &Path, rules: &IgnoreRules, links: &mut Vec<(PathBuf, IgnoreRules)>) {
        if fs::canonicalize(path).is_ok_and(|real| !self.visited.insert(real)) {
            return;
        }
        match (fs::metadata(path), FileKind::of(path)) {
            (Ok(found), _) if found.is_dir() => self.visit_folder(path, &rules.with_folder(path), links),
            (Ok(found), Some(kind)) if found.is_file() => self.add(path, Ok(kind)),
            // Reading a pipe could wait for ever.
            (Ok(_), _) => self.add(path, Err(io::Error::other("not a regular file"))),
            (Err(error), _) => self.add(path, Err(error)),
        }
    }

    fn visit_folder(&mut self, folder: &Path, rules: &IgnoreRules, links: &mut Vec<(PathBuf, IgnoreRules)>) {
        let mut entries: Vec<fs::DirEntry> = match fs::read_dir(folder).and_then(Iterator::collect) {
            Ok(entries) => entries,
            Err(error) => return self.add(folder, Err(error)),
        };
        entries.sort_by_key(fs::DirEntry::file_name);
        for entry in entries {
            let path = entry.path();
            let is = |kind: fn(&fs::FileType) -> bool| entry.file_type().is_ok_and(|found| kind(&found));
            let is_folder = is(fs::FileType::is_dir) || path.is_dir();
            if entry.file_name() == ".git" || !is_folder && FileKind::of(&path).is_none() {
                continue;
            }
            if rules.ignore(&path, is_folder) {
                self.ignored.push(file_name(&path));
            } else if is(fs::FileType::is_symlink) {
                links.push((path, rules.clone()));
            } else {
                self.visit(&path, rules, links);
            }
        }
    }
}

/// Returns the name of a file in reports, with `/` on every system.
pub fn file_name(path: &Path) -> String {
    let name = name_of(path).replace('\\', "/");
    name.trim_start_matches("./").to_owned()
}
