//! Reads the opened file again and again, and reports its changes in the terminal.
//!
//! It is read by its name and compared by its content. So it does not matter how an editor saves, or on which file system.

use crate::cli::check::documents::blocks;
use crate::cli::importing::decoded;
use crate::cli::source::{STANDARD_INPUT, name_of, read_bytes};
use crate::cli::terminal::{print_error, print_note, print_warning};
use crate::cli::{CliError, snippet};
use crate::import::{self, ImportSource};
use crate::{language, text_error};
use std::hash::{DefaultHasher, Hash, Hasher};
use std::path::{Path, PathBuf};
use std::sync::{Arc, Mutex, MutexGuard, PoisonError};
use std::thread;
use std::time::Duration;

const INTERVAL: Duration = Duration::from_millis(100);
/// Intervals for which a new content must stay the same: an editor may be in the middle of writing.
const SETTLED: u32 = 1;
/// The same for a missing or empty file: many editors move the old one away or empty it before they write.
const SETTLED_IF_GONE: u32 = 8;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
enum Content {
    Scenario {
        text: String,
        /// Lines of a Markdown file before the text.
        lines_before: usize,
    },
    /// A diagram, a log or a script.
    Import(String),
    Missing,
    /// With the reason.
    Unreadable(String),
}

/// Clones share the content.
#[derive(Clone)]
pub struct FollowedFile {
    path: PathBuf,
    route: String,
    can_change: bool,
    /// The content and its version.
    latest: Arc<Mutex<(Content, String)>>,
}

impl FollowedFile {
    /// Reads a file or a pipe, and prints the errors of its scenario.
    pub fn open(path: &Path) -> Result<FollowedFile, CliError> {
        let content = content(path, &read(path)?);
        if matches!(&content, Content::Import(text) if ImportSource::of(text).is_none()) {
            return Err(CliError::Input(nothing_to_show(path)));
        }
        if let Content::Unreadable(reason) = content {
            return Err(CliError::Input(reason));
        }
        print_errors(path, &content);
        let version = hash(&content);
        let is_standard_input = [STANDARD_INPUT, "/dev/stdin"].map(Path::new).contains(&path);
        Ok(FollowedFile {
            path: path.to_owned(),
            can_change: path.is_file() && !is_standard_input,
            // A tab of an earlier `crashpoint open` continues only with the same file.
            route: format!("file/{}", hash(&std::path::absolute(path).ok())),
            latest: Arc::new(Mutex::new((content, version))),
        })
    }

    /// False for standard input and pipes, which can be read only once.
    pub fn can_change(&self) -> bool {
        self.can_change
    }

    /// Path on the server, without the first `/`.
    pub fn route(&self) -> &str {
        &self.route
    }

    pub fn has_version(&self, version: &str) -> bool {
        self.latest().1 == version
    }

    /// The file as `page/open.js` reads it.
    pub fn json(&self) -> String {
        let (content, version) = &*self.latest();
        let (kind, text) = match content {
            Content::Scenario { text, .. } => ("scenario", text.as_str()),
            Content::Import(text) => ("import", text.as_str()),
            Content::Missing => ("missing", ""),
            Content::Unreadable(_) => ("unreadable", ""),
        };
        let name = self.path.file_name().filter(|_| self.can_change);
        let name = name.unwrap_or_default().to_string_lossy();
        serde_json::json!({ "path": self.route, "version": version, "name": name, "kind": kind, "text": text })
            .to_string()
    }

    /// Runs until the program ends.
    pub fn follow(&self) {
        let (mut seen, mut unchanged) = (Ok(Vec::new()), 0_u32);
        loop {
            thread::sleep(INTERVAL);
            let now = self.look();
            unchanged = if now == seen { unchanged.saturating_add(1) } else { 0 };
            seen = now;
            match &seen {
                Ok(bytes) if !bytes.is_empty() && unchanged == SETTLED => self.publish(content(&self.path, bytes)),
                Ok(bytes) if unchanged == SETTLED_IF_GONE => self.publish(content(&self.path, bytes)),
                Err(problem) if unchanged == SETTLED_IF_GONE => self.publish(problem.clone()),
                _ => {}
            }
        }
    }

    /// Returns the bytes, or the content that describes the read error.
    fn look(&self) -> Result<Vec<u8>, Content> {
        match self.path.metadata() {
            Err(error) if error.kind() == std::io::ErrorKind::NotFound => Err(Content::Missing),
            Ok(found) if !found.is_file() => Err(Content::Unreadable(format!("{}: not a file", name_of(&self.path)))),
            _ => read(&self.path).map_err(|error| match error {
                CliError::Input(reason) | CliError::Text(reason) => Content::Unreadable(reason),
                CliError::Output(error) => Content::Unreadable(error.to_string()),
            }),
        }
    }

    fn publish(&self, content: Content) {
        let version = hash(&content);
        if self.has_version(&version) {
            return;
        }
        *self.latest() = (content.clone(), version);
        let name = name_of(&self.path);
        match &content {
            Content::Missing => print_warning(&format!(
                "{name} was deleted or moved. The page keeps its last version until it is back."
            )),
            Content::Unreadable(reason) => print_error(reason),
            Content::Import(text) if ImportSource::of(text).is_none() => print_error(&nothing_to_show(&self.path)),
            _ => {
                print_note(&format!("{name} has changed."));
                print_errors(&self.path, &content);
            }
        }
    }

    fn latest(&self) -> MutexGuard<'_, (Content, String)> {
        self.latest.lock().unwrap_or_else(PoisonError::into_inner)
    }
}

fn read(path: &Path) -> Result<Vec<u8>, CliError> {
    read_bytes(path, "a file to open", import::TEXT_MAX)
}

/// A scenario is a `.crash` file, a text that begins like one, or the first such block of a Markdown text.
fn content(path: &Path, bytes: &[u8]) -> Content {
    let (name, text) = (name_of(path), decoded(bytes));
    let text = text.trim_start_matches('\u{feff}').replace("\r\n", "\n");
    let mut words = text
        .lines()
        .filter(|line| !line.trim_start().starts_with("--"))
        .flat_map(str::split_whitespace);
    let is_named_so = path
        .extension()
        .is_some_and(|ending| ending.eq_ignore_ascii_case("crash"));
    let (text, lines_before) = if is_named_so || words.next().is_some_and(|word| word.eq_ignore_ascii_case("scenario"))
    {
        (text, 0)
    } else if let Some(block) = blocks(&name, &text).into_iter().next() {
        (block.text, block.lines_before as usize)
    } else {
        return Content::Import(text);
    };
    match (text.len(), language::TEXT_MAX) {
        (size, limit) if size > limit => {
            Content::Unreadable(format!("{name}: {size} bytes; a scenario has at most {limit}"))
        }
        _ if text.contains('\0') => Content::Unreadable(format!("{name}: not a text file")),
        _ => Content::Scenario { text, lines_before },
    }
}

fn print_errors(path: &Path, content: &Content) {
    let Content::Scenario { text, lines_before } = content else {
        return;
    };
    // The empty lines give each error its line in the file.
    let text = "\n".repeat(*lines_before) + text;
    if let Err(errors) = text_error::read(&text) {
        print_note(&snippet::errors(&name_of(path), &text, &errors));
    }
}

fn nothing_to_show(path: &Path) -> String {
    let name = name_of(path);
    format!(
        "{name}: no scenario, sequence diagram, PostgreSQL log or `create table` found; a scenario begins with `scenario NAME`"
    )
}

fn hash(value: &impl Hash) -> String {
    let mut hasher = DefaultHasher::new();
    value.hash(&mut hasher);
    format!("{:016x}", hasher.finish())
}
