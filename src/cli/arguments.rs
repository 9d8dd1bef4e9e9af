//! Parses the command line.

use super::CliError;
use super::check::CheckOptions;
use super::importing::ImportCommand;
use super::publishing::PagesOptions;
use super::sharing::ShareOptions;
use crate::search::{FAULTS_MAX, FaultFilter};
use crate::simulation::EVENTS_MAX;
use crate::texts::Language;
use std::fmt;

pub(super) fn usage() -> String {
    let languages = Language::ALL.map(Language::code).join("|");
    let kinds: Vec<String> = FaultFilter::all().iter().map(FaultFilter::name).collect();
    USAGE
        .replace("{languages}", &languages)
        .replace("{kinds}", &kinds.join(", "))
}

const USAGE: &str = "\
usage: crashpoint COMMAND

  list                          list the presets: id, title
  run   FILE|ID|LINK [--json]   run a scenario and check its promises
  sweep FILE|ID|LINK [--json]   run it once for each crash point, with a crash there
  trace FILE|ID|LINK            print every event of the run
  link  FILE|ID|LINK            print a link to the scenario (the URL fragment)
  text  FILE|ID|LINK            print the scenario text
  check PATH... [--format text|markdown|json|junit|sarif] [--baseline FILE]
                                run every crash point of the scenarios in files and folders, and print what is new
  share FILE|ID|LINK [OTHER]... --as markdown|svg|mermaid|json [--run] [--language {languages}] [--theme light|dark] [--url ADDRESS]
                                print the result as a comment, a picture, a sequence diagram (of the design, or with
                                --run of the run) or JSON; OTHER: further designs to recommend
  import FILE [--diagram N] [--answer QUESTION=ANSWER]... [--keep-values]
                                print the scenario of a sequence diagram (Mermaid, PlantUML, or a document with some),
                                of a PostgreSQL log, or of a `create table` script
  pages FOLDER [--url ADDRESS]  write a plain page for every question and preset into the folder of the built page

  --json                        print the report as JSON
  --kinds KIND,KIND...          kinds of faults in a sweep (default crash), or all (without crash-never):
                                {kinds}
  --faults N                    search for the smallest combination of up to N faults (1 to 3) that breaks a promise
  --orders                      also search every order of simultaneous events
  --events N                    stop a run at this limit of events (default 1000000)

FILE is a scenario text, ID a preset (O1), LINK an address or its part from '#'.
Exit status: 0 healthy or nothing new, 1 broken, something new or another result than `expect` says, 2 unreadable input, 3 not hit, nothing promised or unknown.";

/// Scenario to read.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum ScenarioSource {
    /// Path of a file or id of a preset; a file takes precedence.
    Named(String),
    Link(String),
}

impl fmt::Display for ScenarioSource {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            ScenarioSource::Named(name) => f.write_str(name),
            ScenarioSource::Link(_) => f.write_str("the link"),
        }
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Command {
    Help,
    List,
    Run {
        source: ScenarioSource,
        json: bool,
        events_max: u32,
    },
    Sweep {
        source: ScenarioSource,
        json: bool,
        events_max: u32,
        faults: SweepFaults,
    },
    Trace {
        source: ScenarioSource,
        events_max: u32,
    },
    Link {
        source: ScenarioSource,
    },
    Text {
        source: ScenarioSource,
    },
    Check(CheckOptions),
    Share(ShareOptions),
    Import(ImportCommand),
    Pages(PagesOptions),
}

/// Faults of a sweep.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct SweepFaults {
    /// `None`: crashes.
    pub kinds: Option<Vec<FaultFilter>>,
    /// Limit of the search for the smallest combination; `None`: lists each single fault.
    pub faults_max: Option<usize>,
    pub orders: bool,
}

pub(super) fn parse(arguments: impl Iterator<Item = String>) -> Result<Command, CliError> {
    let mut arguments = arguments.peekable();
    let Some(command) = arguments.next() else {
        return Err(CliError::Usage("a command is expected".into()));
    };
    if command == "check" {
        return CheckOptions::parse(arguments).map(|check| check.map_or(Command::Help, Command::Check));
    }
    if command == "share" {
        return ShareOptions::parse(arguments).map(|share| share.map_or(Command::Help, Command::Share));
    }
    if command == "import" {
        return ImportCommand::parse(arguments).map(|import| import.map_or(Command::Help, Command::Import));
    }
    if command == "pages" {
        return PagesOptions::parse(arguments).map(Command::Pages);
    }
    let (mut source, mut json, mut events_max) = (None, false, EVENTS_MAX);
    let mut faults = SweepFaults::default();
    while let Some(argument) = arguments.next() {
        match &*argument {
            "--json" => json = true,
            "--events" => events_max = events_limit(arguments.next())?,
            "--kinds" => faults.kinds = Some(fault_kinds(arguments.next())?),
            "--faults" => faults.faults_max = Some(faults_max(arguments.next())?),
            "--orders" => faults.orders = true,
            "--help" | "-h" => return Ok(Command::Help),
            option if option.starts_with("--") => {
                return Err(CliError::Usage(format!(
                    "unknown option {option}; expected --json, --events N, --kinds KINDS, --faults N or --orders"
                )));
            }
            _ if source.is_some() => {
                return Err(CliError::Usage(format!(
                    "unexpected argument {argument}: expected one scenario"
                )));
            }
            _ => source = Some(source_of(argument)),
        }
    }
    let required = |source: Option<ScenarioSource>| {
        source.ok_or_else(|| CliError::Usage(format!("{command} needs a file, a preset's id or a link")))
    };
    if faults != SweepFaults::default() && command != "sweep" {
        return Err(CliError::Usage(format!(
            "--kinds, --faults and --orders are options of sweep, not of {command}"
        )));
    }
    match &*command {
        "help" | "--help" | "-h" => Ok(Command::Help),
        "list" => Ok(Command::List),
        "run" => Ok(Command::Run {
            source: required(source)?,
            json,
            events_max,
        }),
        "sweep" => Ok(Command::Sweep {
            source: required(source)?,
            json,
            events_max,
            faults,
        }),
        "trace" => Ok(Command::Trace {
            source: required(source)?,
            events_max,
        }),
        "link" => Ok(Command::Link {
            source: required(source)?,
        }),
        "text" => Ok(Command::Text {
            source: required(source)?,
        }),
        _ => Err(CliError::Usage(format!("unknown command {command}"))),
    }
}

pub(super) fn events_limit(argument: Option<String>) -> Result<u32, CliError> {
    let invalid = || CliError::Usage("--events expects a number from 1 to 4000000000".into());
    argument
        .and_then(|text| text.parse().ok())
        .filter(|n| (1..=4_000_000_000).contains(n))
        .ok_or_else(invalid)
}

fn faults_max(argument: Option<String>) -> Result<usize, CliError> {
    let invalid = || CliError::Usage(format!("--faults expects a number from 1 to {FAULTS_MAX}"));
    argument
        .and_then(|text| text.parse().ok())
        .filter(|n| (1..=FAULTS_MAX).contains(n))
        .ok_or_else(invalid)
}

fn fault_kinds(argument: Option<String>) -> Result<Vec<FaultFilter>, CliError> {
    let names = FaultFilter::all()
        .iter()
        .map(FaultFilter::name)
        .collect::<Vec<_>>()
        .join(", ");
    let argument = argument.ok_or_else(|| CliError::Usage(format!("--kinds expects some of {names}, or all")))?;
    if argument == "all" {
        // Almost no design survives without its only process: that is a question of its own.
        let all = FaultFilter::all().into_iter();
        return Ok(all.filter(|filter| !filter.for_good).collect());
    }
    let kind = |name: &str| {
        let unknown = || {
            CliError::Usage(format!(
                "unknown kind of fault {name}; expected some of {names}, or all"
            ))
        };
        FaultFilter::named(name).ok_or_else(unknown)
    };
    let mut kinds: Vec<FaultFilter> = argument.split(',').map(kind).collect::<Result<_, _>>()?;
    kinds.sort_unstable();
    kinds.dedup();
    Ok(kinds)
}

pub(super) fn source_of(argument: String) -> ScenarioSource {
    let is_link = argument.contains('#') || argument.contains("://");
    if is_link {
        ScenarioSource::Link(argument)
    } else {
        ScenarioSource::Named(argument)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::program::FaultKind;

    fn parsed(line: &str) -> Result<Command, String> {
        parse(line.split_whitespace().map(str::to_owned)).map_err(|error| format!("{error:?}"))
    }

    #[test]
    fn options_are_accepted_before_and_after_the_scenario() {
        let source = ScenarioSource::Named("O1".into());
        let expected = Command::Run {
            source,
            json: true,
            events_max: 50,
        };
        assert_eq!(parsed("run --json O1 --events 50"), Ok(expected.clone()));
        assert_eq!(parsed("run O1 --events 50 --json"), Ok(expected));
    }

    #[test]
    fn kinds_of_faults_are_sorted_and_deduplicated() {
        let Ok(Command::Sweep { faults, .. }) = parsed("sweep O1 --kinds lose-reply,crash,crash --faults 2 --orders")
        else {
            panic!("expected a sweep");
        };
        let expected = SweepFaults {
            kinds: Some(vec![FaultFilter::CRASH, FaultFilter::of_kind(FaultKind::LoseReply)]),
            faults_max: Some(2),
            orders: true,
        };
        assert_eq!(faults, expected);
    }

    #[test]
    fn addresses_and_fragments_are_links() {
        for link in ["#1/O1.k3f9", "http://localhost:8080/#1/O1.k3f9"] {
            assert_eq!(
                parsed(&format!("text {link}")),
                Ok(Command::Text {
                    source: ScenarioSource::Link(link.into())
                })
            );
        }
    }

    #[test]
    fn usage_errors_name_the_argument() {
        for (line, message) in [
            ("", "a command is expected"),
            ("run", "run needs a file"),
            ("run a b", "unexpected argument b"),
            ("fly O1", "unknown command fly"),
            ("run O1 --fast", "unknown option --fast"),
            ("run O1 --events many", "--events expects a number"),
            ("run O1 --faults 2", "options of sweep, not of run"),
            ("sweep O1 --faults 4", "--faults expects a number from 1 to 3"),
            ("sweep O1 --kinds", "--kinds expects some of crash, crash-during"),
            (
                "sweep O1 --kinds crash,fire",
                "unknown kind of fault fire; expected some of crash",
            ),
        ] {
            let error = parsed(line).expect_err(line);
            assert!(error.contains(message), "{line}: {error}");
        }
    }
}
