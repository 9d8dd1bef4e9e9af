//! Finds the scenarios in files and folders: `.crash` files, sequence diagrams, and fenced `crashpoint` or `crash` blocks in Markdown.

use super::diagrams::{self, DiagramOrigin};
use crate::cli::CliError;
use crate::cli::source::{STANDARD_INPUT, name_of, read_bytes};
use crate::{import, language};
use std::fs;
use std::path::{Path, PathBuf};

/// A scenario text and its place in a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Document {
    /// With `/` on every system.
    pub file: String,
    /// Lines of the file before the text.
    pub lines_before: u32,
    /// Columns before each line of the text.
    pub indentation: u32,
    pub text: String,
    pub origin: Option<DiagramOrigin>,
}

impl Document {
    /// Line and column in the file of a place in the text. A line that no arrow of a diagram has caused belongs to its beginning.
    pub fn place(&self, line: u32, column: u32) -> (u32, u32) {
        let Some(origin) = &self.origin else {
            return (self.lines_before + line, self.indentation + column);
        };
        let source = origin.sources.get((line as usize).saturating_sub(1)).copied();
        (source.unwrap_or(0).max(self.lines_before + 1), 1)
    }
}

/// Folders with the files of others.
const FOREIGN: [&str; 3] = ["node_modules", "target", "vendor"];

#[derive(Clone, Copy, PartialEq, Eq)]
enum FileKind {
    Scenario,
    Markdown,
    Diagram,
}

impl FileKind {
    fn of(path: &Path) -> Option<FileKind> {
        match path.extension()?.to_str()?.to_ascii_lowercase().as_str() {
            "crash" => Some(FileKind::Scenario),
            "mmd" | "mermaid" | "puml" | "plantuml" => Some(FileKind::Diagram),
            "md" | "markdown" => Some(FileKind::Markdown),
            _ => None,
        }
    }
}

/// Returns the scenarios of all paths, in the order of the paths and sorted by name within a folder.
///
/// # Errors
/// A path that cannot be read, a file of another kind, or a folder without any scenario: a check of nothing must not pass.
pub fn read(paths: &[PathBuf]) -> Result<Vec<Document>, CliError> {
    let mut documents = Vec::new();
    for path in paths {
        if path.as_os_str() == STANDARD_INPUT {
            documents.extend(read_standard_input(path)?);
            continue;
        }
        let name = path.display();
        let metadata = fs::metadata(path).map_err(|error| failed(path, &error))?;
        if metadata.is_dir() {
            let before = documents.len();
            read_folder(path, &mut documents)?;
            if documents.len() == before {
                return Err(CliError::Input(format!(
                    "{name}: no scenario in this folder; expected `.crash` files, `crashpoint` blocks in Markdown, or sequence diagrams that store something"
                )));
            }
            continue;
        }
        let Some(kind) = FileKind::of(path) else {
            return Err(CliError::Input(format!(
                "{name}: expected a `.crash`, `.mmd`, `.puml` or Markdown file"
            )));
        };
        read_file(path, kind, &mut documents)?;
    }
    // A file may be named twice, or with its folder.
    let mut seen = std::collections::BTreeSet::new();
    documents.retain(|document| seen.insert((document.file.clone(), document.lines_before)));
    Ok(documents)
}

fn failed(path: &Path, error: &std::io::Error) -> CliError {
    CliError::Input(format!("{}: {error}", path.display()))
}

fn read_folder(folder: &Path, documents: &mut Vec<Document>) -> Result<(), CliError> {
    let entries = fs::read_dir(folder).map_err(|error| failed(folder, &error))?;
    let mut paths: Vec<PathBuf> = entries.flatten().map(|entry| entry.path()).collect();
    paths.sort_unstable();
    for path in paths {
        let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
        // Links are not followed: they can form a circle.
        let Ok(metadata) = fs::symlink_metadata(&path) else {
            continue;
        };
        if metadata.is_dir() && !name.starts_with('.') && !FOREIGN.contains(&name) {
            read_folder(&path, documents)?;
        } else if let (true, Some(kind)) = (metadata.is_file(), FileKind::of(&path)) {
            read_file(&path, kind, documents)?;
        }
    }
    Ok(())
}

fn read_file(path: &Path, kind: FileKind, documents: &mut Vec<Document>) -> Result<(), CliError> {
    let content = fs::read(path).map_err(|error| failed(path, &error))?;
    // A byte that is no UTF-8 gives an error at its line, if it is in a scenario.
    let text = String::from_utf8_lossy(&content);
    documents.extend(of_text(&file_name(path), &text, kind));
    Ok(())
}

/// Standard input has no file name to tell its kind. A text without any block or diagram is checked as a scenario.
fn read_standard_input(path: &Path) -> Result<Vec<Document>, CliError> {
    let content = read_bytes(path, "a document", import::TEXT_MAX)?;
    let (file, text) = (name_of(path), String::from_utf8_lossy(&content));
    let embedded = of_text(&file, &text, FileKind::Markdown);
    Ok(match embedded.is_empty() || language::parse(&text).is_ok() {
        true => of_text(&file, &text, FileKind::Scenario),
        false => embedded,
    })
}

fn of_text(file: &str, text: &str, kind: FileKind) -> Vec<Document> {
    match kind {
        FileKind::Scenario => vec![Document {
            file: file.to_owned(),
            lines_before: 0,
            indentation: 0,
            text: text.to_owned(),
            origin: None,
        }],
        FileKind::Markdown => [blocks(file, text), diagrams::documents(file, text)].concat(),
        FileKind::Diagram => diagrams::documents(file, text),
    }
}

/// The same name however the path was written, so that a baseline finds it again.
fn file_name(path: &Path) -> String {
    let name = path.to_string_lossy().replace('\\', "/");
    name.trim_start_matches("./").to_owned()
}

/// A fence of a code block: its sign, length, indentation and info string.
struct Fence<'a> {
    sign: char,
    length: usize,
    indentation: usize,
    info: &'a str,
}

impl<'a> Fence<'a> {
    fn of(line: &'a str) -> Option<Fence<'a>> {
        let start = line.trim_start();
        let sign = start.chars().next().filter(|sign| matches!(sign, '`' | '~'))?;
        let info = start.trim_start_matches(sign);
        let length = start.len() - info.len();
        // Text with backticks after the fence is code within a line.
        (length >= 3 && !(sign == '`' && info.contains('`'))).then_some(Fence {
            sign,
            length,
            indentation: line.len() - start.len(),
            info: info.trim(),
        })
    }

    fn is_closed_by(&self, line: &str) -> bool {
        Fence::of(line).is_some_and(|end| end.sign == self.sign && end.length >= self.length && end.info.is_empty())
    }
}

/// Returns the fenced blocks of a Markdown text that have a scenario. A block inside another block is an example and is left out.
pub fn blocks(file: &str, text: &str) -> Vec<Document> {
    let mut found = Vec::new();
    let mut lines = text.lines().zip(1..);
    while let Some((line, number)) = lines.next() {
        let Some(fence) = Fence::of(line) else { continue };
        let mut block = String::new();
        for (line, _) in lines.by_ref().take_while(|(line, _)| !fence.is_closed_by(line)) {
            let blanks = line.len() - line.trim_start_matches(' ').len();
            block.push_str(&line[blanks.min(fence.indentation)..]);
            block.push('\n');
        }
        if let Some("crashpoint" | "crash") = fence.info.split_whitespace().next() {
            found.push(Document {
                file: file.to_owned(),
                lines_before: number,
                indentation: u32::try_from(fence.indentation).unwrap_or(0),
                text: block,
                origin: None,
            });
        }
    }
    found
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn blocks_of_markdown_keep_their_line() {
        let text = "# A\n\n```crashpoint\nscenario a\n  title en \"A\"\n```\n\n1. b\n   ~~~ crashpoint\n   scenario b\n   ~~~\n";
        let found = blocks("a.md", text);
        let places: Vec<(u32, u32, &str)> = found
            .iter()
            .map(|block| (block.lines_before, block.indentation, &*block.text))
            .collect();
        assert_eq!(
            places,
            [(3, 0, "scenario a\n  title en \"A\"\n"), (9, 3, "scenario b\n")]
        );
    }

    #[test]
    fn other_blocks_and_examples_of_blocks_are_left_out() {
        let text = "```sh\ncrashpoint run O1\n```\n````md\n```crashpoint\nscenario a\n```\n````\n";
        assert_eq!(blocks("a.md", text), []);
    }
}
