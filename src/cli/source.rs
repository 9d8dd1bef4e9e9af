//! Reads the scenario that an argument names: a file, standard input, a preset or a link.

use super::terminal::print_note;
use super::{CliError, snippet, unknown_source};
use crate::program::Scenario;
use crate::texts::Language;
use crate::{describe, language, link, scenarios, text_error};
use clap::Args;
use std::ffi::OsString;
use std::fmt;
use std::fs::File;
use std::io::{self, IsTerminal, Read};
use std::path::{Path, PathBuf};

/// The argument that stands for standard input, and its name in messages.
pub(super) const STANDARD_INPUT: &str = "-";
const STANDARD_INPUT_NAME: &str = "<stdin>";

#[derive(Clone, Debug, Args)]
pub(super) struct ScenarioArgument {
    /// A scenario file, the id of a preset (O1), a link or its part from '#', or - for standard input
    #[arg(value_name = "FILE|ID|LINK", value_hint = clap::ValueHint::FilePath, value_parser = ScenarioSource::parser())]
    pub source: ScenarioSource,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum ScenarioSource {
    /// An existing file, a pipe, or [`STANDARD_INPUT`].
    File(PathBuf),
    Link(String),
    /// Id of a preset, or a mistyped name.
    Named(String),
}

impl ScenarioSource {
    /// An existing file takes precedence, whatever its name looks like.
    pub fn of(argument: OsString) -> ScenarioSource {
        let is_file = std::fs::metadata(&argument).is_ok_and(|found| !found.is_dir());
        if is_file || argument == STANDARD_INPUT {
            return ScenarioSource::File(argument.into());
        }
        let name = argument.to_string_lossy().into_owned();
        let is_mistyped_path = name.ends_with(".crash") && !name.starts_with('#') && link::decode(&name).is_err();
        match name.contains("://") || name.contains('#') && !is_mistyped_path {
            true => ScenarioSource::Link(name),
            false => ScenarioSource::Named(name),
        }
    }

    pub fn parser() -> impl clap::builder::TypedValueParser<Value = ScenarioSource> {
        clap::builder::TypedValueParser::map(clap::builder::OsStringValueParser::new(), ScenarioSource::of)
    }

    /// Returns the scenario text.
    pub fn read(&self) -> Result<String, CliError> {
        match self {
            ScenarioSource::File(path) => {
                let content = read_bytes(path, "a scenario", language::TEXT_MAX)?;
                String::from_utf8(content).map_err(|error| {
                    let position = error.utf8_error().valid_up_to();
                    CliError::Input(format!("{self}: not UTF-8 text (byte {position})"))
                })
            }
            ScenarioSource::Link(link) => {
                let decoded = link::decode(link).map_err(|error| CliError::Input(error.to_string()))?;
                if !decoded.changed.is_empty() {
                    print_note(&link::changed_notice(&decoded.changed, Language::En));
                }
                Ok(decoded.content.text)
            }
            ScenarioSource::Named(name) => match scenarios::find(name) {
                Some(preset) => Ok(preset.text.to_owned()),
                None => Err(CliError::Input(unknown_source::unknown_source(name))),
            },
        }
    }

    /// Returns the text and its scenario. Prints a note for each feature that its brokers do not have.
    pub fn load(&self) -> Result<(String, Scenario), CliError> {
        let text = self.read()?;
        let scenario = text_error::read(&text)
            .map_err(|errors| CliError::Text(snippet::errors(&self.to_string(), &text, &errors)))?;
        for note in &scenario.notes {
            let sentence = describe::note(note, Language::En);
            print_note(&format!("{self}: line {}: {sentence}", note.line));
        }
        Ok((text, scenario))
    }
}

impl fmt::Display for ScenarioSource {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ScenarioSource::File(path) => f.write_str(&name_of(path)),
            ScenarioSource::Link(_) => f.write_str("the link"),
            ScenarioSource::Named(name) => f.write_str(name),
        }
    }
}

/// Returns the name of a file in messages.
pub(super) fn name_of(path: &Path) -> String {
    match path.as_os_str() == STANDARD_INPUT {
        true => STANDARD_INPUT_NAME.to_owned(),
        false => path.display().to_string(),
    }
}

/// Reads a file, a pipe or [`STANDARD_INPUT`] up to a limit. `content` names what it holds: "a scenario".
pub(super) fn read_bytes(path: &Path, content: &str, limit: usize) -> Result<Vec<u8>, CliError> {
    let invalid = |message: String| CliError::Input(format!("{}: {message}", name_of(path)));
    let mut bytes = Vec::new();
    let read = open(path).and_then(|reader| reader.take((limit as u64).saturating_add(1)).read_to_end(&mut bytes));
    read.map_err(|error| invalid(error.to_string()))?;
    if bytes.len() <= limit {
        return Ok(bytes);
    }
    // A pipe has no size.
    let size = path.metadata().map(|found| found.len()).ok();
    Err(invalid(match size.filter(|size| *size > limit as u64) {
        Some(size) => format!("{size} bytes; {content} has at most {limit}"),
        None => format!("too long; {content} has at most {limit} bytes"),
    }))
}

fn open(path: &Path) -> io::Result<Box<dyn Read>> {
    if path.as_os_str() != STANDARD_INPUT {
        return Ok(Box::new(File::open(path)?));
    }
    if io::stdin().is_terminal() {
        let end = if cfg!(windows) { "Ctrl-Z and Enter" } else { "Ctrl-D" };
        print_note(&format!("Reading from the keyboard. End the text with {end}."));
    }
    Ok(Box::new(io::stdin()))
}
