//! Reads the scenario that an argument names: a file, standard input, a preset or a link.

use super::encoding::decode;
use super::terminal::{print_note, set_doubt, set_draft};
use super::{CliError, snippet, unknown_source, worse};
use crate::base::texts::{self, Language};
use crate::catalog::scenarios;
use crate::export::link;
use crate::judge::describe;
use crate::judge::load;
use crate::language::input::{self, ScenarioPart, TextKind};
use crate::model::draft::Draft;
use crate::model::program::Scenario;
use crate::{import, language};
use clap::Args;
use std::ffi::OsString;
use std::fmt;
use std::fs::File;
use std::io::{self, IsTerminal, Read, Write};
use std::num::NonZeroUsize;
use std::path::{Path, PathBuf};

/// The argument that stands for standard input, and its name in messages.
pub(super) const STANDARD_INPUT: &str = "-";
const STANDARD_INPUT_NAME: &str = "<stdin>";

#[derive(Clone, Debug, Args)]
pub(super) struct ScenarioArgument {
    /// A scenario file, the id of a preset (O1), a link or its part from '#', or - for standard input
    #[arg(value_name = "FILE|ID|LINK", value_hint = clap::ValueHint::FilePath, value_parser = ScenarioSource::parser())]
    pub source: ScenarioSource,
    /// Number of the scenario in a file that has several
    #[arg(long = "scenario", value_name = "N")]
    number: Option<NonZeroUsize>,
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

    /// Returns the scenarios: several for a file of *Save all* or of Markdown, otherwise one.
    pub fn read(&self) -> Result<Vec<ScenarioPart>, CliError> {
        let text = match self {
            ScenarioSource::File(path) => return self.read_file(path),
            ScenarioSource::Link(link) => {
                let decoded = link::decode(link).map_err(|error| CliError::Input(error.to_string()))?;
                if !decoded.changed.is_empty() {
                    print_note(&link::changed_notice(&decoded.changed, Language::En));
                }
                for id in link::earlier_presets(link) {
                    let notice = texts::link_earlier_version(Language::En, &id);
                    print_note(&format!("{notice} To use it, give `{id}` in place of the link."));
                }
                decoded.content.text
            }
            ScenarioSource::Named(name) => match scenarios::find(name) {
                Some(preset) => preset.text.to_owned(),
                None => return Err(CliError::Input(unknown_source::unknown_source(name))),
            },
        };
        Ok(vec![ScenarioPart { lines_before: 0, text }])
    }

    fn read_file(&self, path: &Path) -> Result<Vec<ScenarioPart>, CliError> {
        let text = read_text(path, "a file", import::TEXT_MAX, TextKind::Scenario)?;
        if is_scenario_file(path)
            && let Some((line, reason)) = input::strays::outside_fence(&text)
        {
            return Err(CliError::Input(format!("{self}:{line}: {reason}")));
        }
        let parts = scenarios_of_file(path, &text);
        if parts.is_empty() && !import::declared_diagrams(&text).is_empty() {
            return Err(CliError::Input(format!(
                "{self}: this file has a diagram, and no scenario. `crashpoint check {self}` checks the diagram; `crashpoint import {self}` makes a scenario of it, for this command"
            )));
        }
        let parts = if parts.is_empty() {
            input::scenarios(&text)
        } else {
            parts
        };
        match parts.iter().find_map(too_long) {
            Some(reason) => Err(CliError::Input(format!("{self}: {reason}"))),
            None => Ok(parts),
        }
    }

    /// Returns the only text and its scenario.
    pub fn load(&self) -> Result<(String, Scenario), CliError> {
        match self.read()?.as_slice() {
            [part] => Ok((part.text.clone(), self.scenario_of(part)?)),
            parts => Err(CliError::Input(format!(
                "{self}: {} scenarios; expected one",
                parts.len()
            ))),
        }
    }

    /// Prints a note for each feature that the brokers of the scenario do not have.
    fn scenario_of(&self, part: &ScenarioPart) -> Result<Scenario, CliError> {
        let scenario = load::read(&part.text).map_err(|_| CliError::Text(errors_of(&self.to_string(), part)))?;
        set_draft(Draft::of(&part.text).is_some());
        set_doubt(false);
        for note in &scenario.notes {
            let sentence = describe::note(note, Language::En);
            print_note(&format!("{self}: line {}: {sentence}", part.lines_before + note.line));
        }
        for (_, sentence) in describe::skipped_parts(&scenario, part.lines_before, Language::En) {
            print_note(&format!("{self}: {sentence}"));
        }
        let checks = describe::ignored_checks(&scenario, Language::En).into_iter();
        for sentence in checks
            .map(|(_, sentence)| sentence)
            .chain(describe::chosen_length(&scenario, Language::En))
        {
            print_note(&format!("{self}: {sentence}"));
        }
        Ok(scenario)
    }
}

impl ScenarioArgument {
    /// Returns the scenarios of the source, or the one that `--scenario` chooses.
    pub fn chosen(&self) -> Result<Vec<ScenarioPart>, CliError> {
        let parts = self.source.read()?;
        let Some(number) = self.number else { return Ok(parts) };
        let missing = || CliError::Input(format!("{}: no scenario {number}: it has {}", self.source, parts.len()));
        Ok(vec![parts.get(number.get() - 1).ok_or_else(missing)?.clone()])
    }

    /// Returns the text and its scenario, for a command that takes one.
    pub fn load(&self) -> Result<(String, Scenario), CliError> {
        match self.chosen()?.as_slice() {
            [part] => Ok((part.text.clone(), self.source.scenario_of(part)?)),
            parts => Err(CliError::Input(format!(
                "{}: {} scenarios; --scenario N chooses one:{}",
                self.source,
                parts.len(),
                listed(parts)
            ))),
        }
    }

    /// Runs a command for each scenario, also after one with errors. Returns the worst exit status.
    pub fn for_each<W: Write>(
        &self,
        out: &mut W,
        command: impl Fn(&ScenarioPart, Scenario, &mut W) -> Result<u8, CliError>,
    ) -> Result<u8, CliError> {
        let mut worst = 0;
        for part in self.chosen()? {
            let result = (self.source.scenario_of(&part)).and_then(|scenario| command(&part, scenario, out));
            out.flush()?;
            worst = worse(worst, result.unwrap_or_else(CliError::print));
        }
        Ok(worst)
    }
}

/// Returns a line for each scenario, with its number and place.
fn listed(parts: &[ScenarioPart]) -> String {
    let line = |(number, part): (u32, &ScenarioPart)| {
        let mut lines = (part.lines_before + 1..).zip(part.text.lines());
        let first = lines.find(|(_, line)| line.starts_with(char::is_alphabetic));
        let (line, first) = first.unwrap_or((part.lines_before + 1, ""));
        format!("\n  {number} line {line}: {first}")
    };
    (1..).zip(parts).map(line).collect()
}

/// Returns the errors of a scenario, at the lines of its file.
pub(super) fn errors_of(name: &str, part: &ScenarioPart) -> String {
    let text = part.in_place();
    snippet::errors(name, &text, &load::read(&text).err().unwrap_or_default())
}

/// Returns the scenarios of a file. They can stand in blocks, between prose. A `.crash` file has at least one, even if that is invalid.
pub(super) fn scenarios_of_file(path: &Path, text: &str) -> Vec<ScenarioPart> {
    if !is_scenario_file(path) {
        return input::scenarios_in_any_text(text);
    }
    match input::scenario_of_answer(text) {
        Some(part) => vec![part],
        None => input::scenarios(text),
    }
}

fn is_scenario_file(path: &Path) -> bool {
    path.extension()
        .is_some_and(|ending| ending.eq_ignore_ascii_case("crash"))
}

pub(super) fn too_long(part: &ScenarioPart) -> Option<String> {
    let (size, limit) = (part.text.len(), language::TEXT_MAX);
    (size > limit).then(|| format!("too long: {size} bytes; a scenario has at most {limit}"))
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

/// Reads and cleans a file that is no scenario. `content` names what it holds: "a baseline".
pub(super) fn read_document(path: &Path, content: &str, limit: usize) -> Result<String, CliError> {
    let text = read_text(path, content, limit, TextKind::Document)?;
    Ok(input::clean(&text, TextKind::Document))
}

pub(super) fn read_text(path: &Path, content: &str, limit: usize, kind: TextKind) -> Result<String, CliError> {
    let bytes = read_bytes(path, content, limit)?;
    decode(&bytes, kind).map_err(|error| CliError::Input(format!("{}: {error}", name_of(path))))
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
