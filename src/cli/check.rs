//! The `check` command: examines the scenarios of files and folders, and reports what is new.

mod baseline;
mod build_servers;
mod diagrams;
mod documents;
mod examine;
mod report;

use super::CliError;
use baseline::Baseline;
use examine::ExaminedScenario;
use std::io::Write;

/// Limit of events in a run, unless `--events` sets another.
const EVENTS_MAX: u32 = 100_000;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Format {
    Text,
    Markdown,
    Json,
    Junit,
    Sarif,
}

impl Format {
    const ALL: [(&str, Format); 5] = [
        ("text", Format::Text),
        ("markdown", Format::Markdown),
        ("json", Format::Json),
        ("junit", Format::Junit),
        ("sarif", Format::Sarif),
    ];

    fn named(name: Option<String>) -> Result<Format, CliError> {
        let found = Format::ALL.iter().find(|(known, _)| Some(*known) == name.as_deref());
        found.map(|(_, format)| *format).ok_or_else(|| {
            let names = Format::ALL.map(|(name, _)| name);
            CliError::Usage(format!("--format expects one of {}", names.join(", ")))
        })
    }
}

/// Arguments of the command.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct CheckOptions {
    /// Files and folders.
    paths: Vec<String>,
    format: Format,
    baseline: Option<String>,
    events_max: u32,
}

impl CheckOptions {
    /// Parses the arguments after the name of the command; `None` asks for the usage.
    pub fn parse(mut arguments: impl Iterator<Item = String>) -> Result<Option<CheckOptions>, CliError> {
        let mut check = CheckOptions {
            paths: Vec::new(),
            format: Format::Text,
            baseline: None,
            events_max: EVENTS_MAX,
        };
        while let Some(argument) = arguments.next() {
            match &*argument {
                "--format" => check.format = Format::named(arguments.next())?,
                "--baseline" => {
                    let file = arguments.next();
                    check.baseline = Some(file.ok_or_else(|| CliError::Usage("--baseline expects a file".into()))?);
                }
                "--events" => check.events_max = super::arguments::events_limit(arguments.next())?,
                "--help" | "-h" => return Ok(None),
                option if option.starts_with("--") => {
                    return Err(CliError::Usage(format!(
                        "unknown option {option}; expected --format FORMAT, --baseline FILE or --events N"
                    )));
                }
                _ => check.paths.push(argument),
            }
        }
        match check.paths.is_empty() {
            true => Err(CliError::Usage("check needs files or folders".into())),
            false => Ok(Some(check)),
        }
    }

    /// Prints what is new. Returns the exit status: 1 if there is something.
    pub fn execute(&self, out: &mut impl Write) -> Result<u8, CliError> {
        let documents = documents::read(&self.paths)?;
        let baseline = match &self.baseline {
            Some(path) => Baseline::read(path)?,
            None => Baseline::default(),
        };
        let examined: Vec<ExaminedScenario> = documents
            .iter()
            .map(|document| {
                let mut scenario = examine::examine(document, self.events_max);
                let problems = std::mem::take(&mut scenario.problems).into_iter();
                scenario.problems = problems.filter(|problem| !baseline.has(&scenario, problem)).collect();
                scenario
            })
            .collect();
        match self.format {
            Format::Text => report::text(out, &examined),
            Format::Markdown => report::markdown(out, &examined),
            Format::Json => report::json(out, &examined),
            Format::Junit => build_servers::junit(out, &examined),
            Format::Sarif => build_servers::sarif(out, &examined),
        }?;
        Ok(u8::from(report::problems(&examined).next().is_some()))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parsed(line: &str) -> Result<Option<CheckOptions>, String> {
        CheckOptions::parse(line.split_whitespace().map(str::to_owned)).map_err(|error| format!("{error:?}"))
    }

    #[test]
    fn several_paths_and_options_in_any_order() {
        let check = parsed("a --format sarif b.crash --baseline known.json");
        let expected = CheckOptions {
            paths: vec!["a".into(), "b.crash".into()],
            format: Format::Sarif,
            baseline: Some("known.json".into()),
            events_max: EVENTS_MAX,
        };
        assert_eq!(check, Ok(Some(expected)));
    }

    #[test]
    fn usage_errors_name_the_argument() {
        for (line, message) in [
            ("", "check needs files or folders"),
            ("a --format yaml", "--format expects one of text, markdown"),
            ("a --baseline", "--baseline expects a file"),
            ("a --json", "unknown option --json"),
        ] {
            let error = parsed(line).expect_err(line);
            assert!(error.contains(message), "{line}: {error}");
        }
    }
}
