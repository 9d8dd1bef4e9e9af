//! Plays scenarios in real time on Kafka, Artemis and RabbitMQ, with their makers' Java clients.
//!
//! No scheduler stands between a program and its library: groups, polls, retries, timeouts and transactions are the library's and
//! the server's own. Must not depend on the rules of a product file.

mod clock;
mod faults;
mod jvm;
mod layout;
mod libraries;
mod link;
mod observe;
mod pass;
mod play;
mod process;
mod requests;
mod selection;
mod servers;
mod shutdown;
mod stage;
mod stated;
mod support;
mod triggers;
mod wire;

use super::cell::{self, Attempt, Cell, CellResult, Judge};
use super::generated;
use super::journal::Journal;
use super::pool::run_cells;
use super::report::{self, Chapter};
use super::systems::{JAVA_SYSTEMS, server_of, title};
use crate::options::Options;
use crate::summary::{Case, Summary, Verdict};
use crashpoint::model::program::product;
use servers::{Description, LiveServers};
use std::fmt::Write;

/// Cells that run in parallel; they mostly wait.
const AT_ONCE: usize = 32;

/// Starts the servers of a system and calls `action` with their judge. Errors: a server cannot be started.
fn with_judge<T>(
    system: &str,
    options: &Options,
    journal: &Journal,
    action: impl FnOnce(&Judge<'_>, &LiveServers) -> T,
) -> Result<T, String> {
    let servers = LiveServers::start(system, &options.servers, options.trace)?;
    let judge = Judge {
        version: servers.version(),
        journal,
        trace: options.trace,
        any_instance_receives: false,
        play: &|attempt: &Attempt<'_>| play::play(&servers, attempt),
    };
    Ok(action(&judge, &servers))
}

/// Runs the selected cells, on one system after the other.
pub fn run(options: &Options) -> Vec<Summary> {
    if options.libraries {
        return libraries::run(options);
    }
    let journal = match options.journal.as_deref().map(Journal::open).transpose() {
        Ok(journal) => journal.unwrap_or_default(),
        Err(reason) => return vec![Summary::skipped("Kafka and Artemis", "scenarios", reason)],
    };
    let (mut summaries, mut versions, mut appendix) = (Vec::new(), Vec::new(), String::new());
    let mut results: Vec<(Cell, CellResult)> = Vec::new();
    for system in JAVA_SYSTEMS
        .into_iter()
        .filter(|system| super::is_wanted(system, options))
    {
        let (cells, left_out) = match options.programs {
            0 => selection::cells(system, options),
            _ => (generated::cells(system, "real", options), Vec::new()),
        };
        if cells.is_empty() && options.system.is_none() {
            continue;
        }
        let compared = with_judge(system, options, &journal, |judge, servers| {
            println!("{} {}: {} cells", title(system), judge.version, cells.len());
            let done = run_cells(&cells, AT_ONCE, options.deadline(), &|cell| cell::run(judge, cell));
            let done: Vec<_> = cells.into_iter().zip(done).collect();
            let mut summary = super::summary(system, judge.version.clone(), left_out.clone(), &done);
            if options.programs == 0 {
                let defaults = compare_defaults(system, &servers.description);
                write_appendix(&mut appendix, system, &defaults, &left_out);
                summary.cases.extend(defaults);
            }
            appendix += &generated::shrink_first(judge, &done, AT_ONCE, options);
            versions.push(("PostgreSQL", servers.postgres.version().to_string()));
            versions.push((server_of(system), servers.description.version.clone()));
            results.extend(done);
            summary
        });
        summaries.push(compared.unwrap_or_else(|reason| Summary::skipped(title(system), "scenarios", reason)));
    }
    if options.report && !results.is_empty() {
        let chapter = match (options.programs, &options.only) {
            (0, None) => Chapter::Java,
            (0, Some(_)) => Chapter::SelectedJava,
            _ => Chapter::GeneratedJava,
        };
        report::write(chapter, &versions, &results, &appendix, options);
    }
    summaries
}

/// Numbers in the rules of a product file that no text can set, by the names of the real settings.
const FIXED_DEFAULTS: [(&str, &str); 8] = [
    ("kafka", "max.poll.records=500"),
    ("kafka", "max.block.ms=60000"),
    ("kafka", "default.api.timeout.ms=60000"),
    ("kafka", "auto.commit.interval.ms=5000"),
    ("kafka", "offsets.retention.minutes=10080"),
    ("artemis", "consumerWindowSize=1048576"),
    ("artemis", "connectionTTL=60000"),
    ("artemis", "id-cache-size=20000"),
];

/// Compares each default of the product file with the one that the server or its library reports.
fn compare_defaults(system: &str, real: &Description) -> Vec<Case> {
    // RabbitMQ tells its clients no defaults.
    let product = product::find(system).filter(|_| !real.defaults.is_empty());
    let defaults = product.map_or(&[][..], |product| product.details().defaults);
    let case = |default: &str| {
        let (name, value) = default.split_once('=').unwrap_or((default, ""));
        Case {
            kind: "defaults".to_string(),
            name: default.to_string(),
            verdict: match real.defaults.get(name) {
                Some(Some(found)) if found == value => Verdict::Agrees,
                found => Verdict::Disagrees(format!("the real default is {found:?}")),
            },
        }
    };
    let fixed = FIXED_DEFAULTS.into_iter().filter(|(of, _)| *of == system);
    let names = defaults.iter().map(|default| default.name);
    names.chain(fixed.map(|(_, name)| name)).map(case).collect()
}

fn write_appendix(out: &mut String, system: &str, defaults: &[Case], left_out: &[String]) {
    // Writing to a string does not fail.
    if !defaults.is_empty() {
        let _ = writeln!(out, "\n### Defaults of {}\n", title(system));
    }
    for case in defaults {
        let _ = match &case.verdict {
            Verdict::Agrees => writeln!(out, "- `{}` is the real default", case.name),
            Verdict::Disagrees(reason) | Verdict::Skipped(reason) => writeln!(out, "- `{}`: {reason}", case.name),
        };
    }
    let _ = writeln!(out, "\n### Not run on {}\n", title(system));
    let _ = match left_out {
        [] => writeln!(out, "None."),
        lines => writeln!(out, "- {}", lines.join("\n- ")),
    };
}
