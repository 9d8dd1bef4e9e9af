//! Reads the opened file again and again, and reports its changes in the terminal.
//!
//! It is read by its name and compared by its content. So it does not matter how an editor saves, or on which file system.

use crate::cli::CliError;
use crate::cli::encoding::decode;
use crate::cli::source::{STANDARD_INPUT, errors_of, name_of, read_bytes, scenarios_of_file, too_long};
use crate::cli::terminal::{print_error, print_note, print_warning};
use crate::import::{self, ImportSource};
use crate::judge::load;
use crate::language::input::{self, ScenarioPart, TextKind};
use crate::lessons;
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
        /// Lines of the file before the text.
        lines_before: u32,
        /// Number of further scenarios in the file.
        others: usize,
    },
    /// A diagram, a log or a script.
    Import(String),
    /// The fragment of its link. A lesson is not followed.
    Lesson(String),
    Missing,
    /// With the reason.
    Unreadable(String),
}

/// Clones share the content.
#[derive(Clone)]
pub struct FollowedFile {
    path: PathBuf,
    /// A tab of an earlier `crashpoint open` continues only with the same file.
    id: String,
    can_change: bool,
    /// The content and its version.
    latest: Arc<Mutex<(Content, String)>>,
}

impl FollowedFile {
    /// Reads a file or a pipe, and prints the errors of its scenario.
    pub fn open(path: &Path) -> Result<FollowedFile, CliError> {
        let bytes = read(path)?;
        let content = match decode(&bytes, TextKind::Scenario) {
            Ok(text) if lessons::is_lesson(&text) => Content::Lesson(super::fragment::of_lesson(path, &text)?),
            _ => content(path, &bytes),
        };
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
            can_change: path.is_file() && !is_standard_input && !matches!(content, Content::Lesson(_)),
            id: hash(&std::path::absolute(path).ok()),
            latest: Arc::new(Mutex::new((content, version))),
        })
    }

    /// False for a lesson, and for standard input and pipes, which can be read only once.
    pub fn can_change(&self) -> bool {
        self.can_change
    }

    pub fn has_version(&self, version: &str) -> bool {
        self.latest().1 == version
    }

    /// The file as `page/open.js` reads it, with the key for its further requests.
    pub fn json(&self, key: &str) -> String {
        let (content, version) = &*self.latest();
        let (kind, text) = match content {
            Content::Scenario { text, .. } => ("scenario", text.as_str()),
            Content::Import(text) => ("import", text.as_str()),
            Content::Lesson(fragment) => ("lesson", fragment.as_str()),
            Content::Missing => ("missing", ""),
            Content::Unreadable(_) => ("unreadable", ""),
        };
        let name = self.path.file_name().filter(|_| self.can_change);
        let name = name.unwrap_or_default().to_string_lossy();
        serde_json::json!({ "id": self.id, "key": key, "version": version, "name": name, "kind": kind, "text": text })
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
            _ => read(&self.path).map_err(|error| Content::Unreadable(error.message())),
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

/// Of a file with several scenarios the first is shown.
fn content(path: &Path, bytes: &[u8]) -> Content {
    let unreadable = |reason: String| Content::Unreadable(format!("{}: {reason}", name_of(path)));
    let text = match decode(bytes, TextKind::Document) {
        Ok(text) => text,
        Err(error) => return unreadable(error.to_string()),
    };
    let mut parts = scenarios_of_file(path, &text).into_iter();
    let Some(first) = parts.next() else {
        return Content::Import(input::clean(&text, TextKind::Document));
    };
    match too_long(&first) {
        Some(reason) => unreadable(reason),
        None => Content::Scenario {
            text: first.text,
            lines_before: first.lines_before,
            others: parts.len(),
        },
    }
}

fn print_errors(path: &Path, content: &Content) {
    let Content::Scenario {
        text,
        lines_before,
        others,
    } = content.clone()
    else {
        return;
    };
    let name = name_of(path);
    if others > 0 {
        let all = others + 1;
        print_note(&format!(
            "{name} has {all} scenarios; the page follows the first. Drop the file on the page to open all."
        ));
    }
    if load::read(&text).is_err() {
        print_note(&errors_of(&name, &ScenarioPart { lines_before, text }));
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
