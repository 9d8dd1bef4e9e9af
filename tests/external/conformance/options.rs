//! Command line of the conformance tests.

use crate::scenarios::ScenarioSource;
use crate::servers::Installation;
use crashpoint::engine::simulation::FaultFilter;
use std::time::{Duration, Instant};

#[derive(Clone, Debug, PartialEq)]
pub struct Options {
    parts: Vec<String>,
    /// Number of generated programs for each system; 0 runs the written scenarios.
    pub programs: usize,
    /// Shrinks generated programs that disagree.
    pub shrink: bool,
    /// Runs the applications of libraries in place of the scenarios.
    pub libraries: bool,
    /// Seed of the generated histories, or of the first generated program.
    pub seed: u64,
    /// Number of the first generated history; with one history, the number to repeat.
    pub from: u64,
    /// Number of generated histories.
    pub histories: u64,
    /// Runs only cases whose names contain this text.
    pub only: Option<String>,
    /// Prints every step of every case.
    pub trace: bool,
    /// Runs all cells, not only the selection of a default run.
    pub all: bool,
    /// Writes the committed report.
    pub report: bool,
    /// Source of PostgreSQL and RabbitMQ.
    pub servers: Installation,
    /// File with the cells that have agreed; a run that is started again skips them.
    pub journal: Option<String>,
    /// Folder with the specs of PostgreSQL's isolation tests.
    pub specs: Option<String>,
    /// Starts no further cell after this time.
    pub minutes: Option<u64>,
    /// Runs only these systems, with commas: `rabbitmq`, `rabbitmq-quorum`, `jetstream`, `nats`, `kafka` or `artemis`.
    pub system: Option<String>,
    /// Kinds of injected faults, one fault per cell.
    /// By their names: options are shared by threads.
    pub kinds: Vec<String>,
    /// Scenario files to run instead of the presets.
    pub files: Vec<ScenarioSource>,
}

/// Generated histories of a default run.
const HISTORIES: u64 = 1_200;

/// Parts that run if none is named.
const USUAL_PARTS: [&str; 3] = ["database", "specs", "scenarios"];

/// Part that `--file` selects.
const FILES_PART: &str = "scenarios";

impl Options {
    /// Reads the arguments and the scenario files. Errors: an unknown option or part, an invalid number, an unreadable
    /// or invalid file, or `--report` together with `--file`.
    pub fn read(arguments: impl Iterator<Item = String>, parts: &[&str]) -> Result<Options, String> {
        let mut options = Options {
            parts: Vec::new(),
            programs: 0,
            shrink: false,
            libraries: false,
            seed: 1,
            from: 0,
            histories: HISTORIES,
            only: None,
            trace: false,
            all: std::env::var("CRASHPOINT_CONFORMANCE").is_ok_and(|value| value == "all"),
            report: false,
            servers: Installation::Debian,
            journal: None,
            specs: None,
            minutes: None,
            system: None,
            kinds: vec![FaultFilter::CRASH.name()],
            files: Vec::new(),
        };
        let mut arguments = arguments;
        while let Some(argument) = arguments.next() {
            let mut value = || arguments.next().ok_or(format!("{argument} needs a value"));
            match argument.as_str() {
                "--seed" => options.seed = number(&value()?)?,
                "--programs" => options.programs = number(&value()?)? as usize,
                "--shrink" => options.shrink = true,
                "--libraries" => options.libraries = true,
                "--from" => options.from = number(&value()?)?,
                "--histories" => options.histories = number(&value()?)?,
                "--only" => options.only = Some(value()?),
                "--trace" => options.trace = true,
                "--all" => options.all = true,
                "--report" => options.report = true,
                "--servers" => options.servers = Installation::in_folder(&value()?)?,
                "--journal" => options.journal = Some(value()?),
                "--specs" => options.specs = Some(value()?),
                "--minutes" => options.minutes = Some(number(&value()?)?),
                "--system" => options.system = Some(value()?),
                "--kinds" => options.kinds = kinds(&value()?)?,
                "--file" => options.files.push(ScenarioSource::of_file(value()?)?),
                // `cargo test` passes these on to every test program.
                "-q" | "--quiet" | "--nocapture" => {}
                part if parts.contains(&part) => options.parts.push(argument),
                other => return Err(format!("unknown argument '{other}'; parts: {}", parts.join(" "))),
            }
        }
        if !options.files.is_empty() && !options.names("java") {
            options.parts.push(FILES_PART.to_string());
        }
        if options.report && !options.files.is_empty() {
            return Err("--report covers the presets only and cannot be used with --file".to_string());
        }
        Ok(options)
    }

    pub fn wants(&self, part: &str) -> bool {
        self.names(part) || self.parts.is_empty() && USUAL_PARTS.contains(&part)
    }

    pub fn wants_system(&self, system: &str) -> bool {
        self.system
            .as_ref()
            .is_none_or(|only| only.split(',').any(|name| name == system))
    }

    /// End of `--minutes`, counted from now.
    pub fn deadline(&self) -> Option<Instant> {
        Some(Instant::now() + Duration::from_secs(60 * self.minutes?))
    }

    pub fn names(&self, part: &str) -> bool {
        self.parts.iter().any(|wanted| wanted == part)
    }

    pub fn filters(&self) -> Vec<FaultFilter> {
        self.kinds.iter().filter_map(|name| FaultFilter::named(name)).collect()
    }
}

/// Reads `lose-reply,pause`, the names of `crashpoint sweep --kinds`.
fn kinds(text: &str) -> Result<Vec<String>, String> {
    let kind = |name: &str| {
        FaultFilter::named(name)
            .map(|filter| filter.name())
            .ok_or(format!("'{name}' is not a fault kind"))
    };
    text.split(',').map(kind).collect()
}

fn number(text: &str) -> Result<u64, String> {
    text.parse().map_err(|_| format!("'{text}' is not a number"))
}
