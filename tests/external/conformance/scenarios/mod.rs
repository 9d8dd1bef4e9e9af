//! Runs scenarios with real processes on real servers and compares the results with the engine's.
//!
//! A cell is a scenario on one system, either as written or with one fault at one step. Each service instance is an
//! operating system process. A scheduler lets the processes act in the order of virtual time, injects the faults and
//! reads the final state. The engine runs the same text, with `like SYSTEM` at its brokers.

mod admin_session;
mod broker;
mod cell;
mod compare;
mod encoding;
mod event_order;
mod generated;
mod journal;
mod live;
mod logical_decoding;
mod outside;
mod pool;
mod protocol;
mod proxy;
mod report;
mod scheduled;
mod scheduler;
mod selection;
mod server_control;
mod sql_text;
mod systems;
mod unsupported;
mod worker;
mod written;

use crate::options::Options;
use crate::servers::Postgres;
use crate::summary::{Case, Summary, Verdict, today};
use broker::{BrokerError, Jetstream, Rabbit};
use cell::{Cell, CellResult, Judge, Outcome};
use journal::Journal;
use report::Chapter;
use scheduled::Servers;
use server_control::{BrokerServer, ServerControl};
use std::collections::BTreeMap;
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::Instant;
use systems::{SYSTEMS, WITH_PROGRAMS, server_of, title};
use written::ServerDefaults;

pub use live::run as run_java;
pub use selection::ScenarioSource;
pub use worker::run as work;

/// Cells that run in parallel; they mostly wait.
const AT_ONCE: usize = 16;

/// Name and version of a server.
type ServerVersion = (&'static str, String);

/// Results so far.
#[derive(Default)]
struct Results {
    versions: Vec<ServerVersion>,
    results: Vec<(Cell, CellResult)>,
    summaries: Vec<Summary>,
    /// Sections of the report.
    shrunk: String,
}

/// Runs the selected cells on all systems in parallel.
pub fn run(options: &Options) -> Vec<Summary> {
    let sources = if options.programs == 0 {
        selection::sources(&options.files)
    } else {
        Vec::new()
    };
    let found = Mutex::new(Results::default());
    let journal = match options.journal.as_deref().map(Journal::open).transpose() {
        Ok(journal) => journal.unwrap_or_default(),
        Err(reason) => return vec![Summary::skipped("scenarios", "scenarios", reason)],
    };
    let wanted: Vec<&str> = SYSTEMS
        .into_iter()
        .filter(|system| is_wanted(system, options))
        .collect();
    std::thread::scope(|scope| {
        for systems in wanted.chunk_by(|one, other| server_of(one) == server_of(other)) {
            let (found, sources, journal) = (&found, &sources, &journal);
            scope.spawn(move || {
                if let Err(reason) = run_on(systems, sources, options, journal, found) {
                    let product = title(systems[0]);
                    println!("{product} skipped: {reason}");
                    let summary = Summary::skipped(product, "scenarios", reason);
                    locked(found).summaries.push(summary);
                }
            });
        }
    });
    found.into_inner().unwrap_or_else(PoisonError::into_inner).summaries
}

fn is_wanted(system: &str, options: &Options) -> bool {
    options.wants_system(system) && (options.programs == 0 || WITH_PROGRAMS.contains(&system))
}

fn locked(found: &Mutex<Results>) -> MutexGuard<'_, Results> {
    found.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Starts a broker and a database server of its own. Errors: one cannot be started.
fn start(system: &'static str, options: &Options) -> Result<(Servers, [ServerVersion; 2]), BrokerError> {
    let mut builder = tokio::runtime::Builder::new_multi_thread();
    let runtime = builder.worker_threads(2).enable_all().build()?;
    let postgres = Postgres::start(&options.servers).map_err(|reason| reason.0)?;
    let broker = BrokerServer::start(system, &options.servers).map_err(|reason| reason.0)?;
    let defaults = runtime.block_on(async {
        let client = admin_session::connect(postgres.port()).await?;
        client.batch_execute(admin_session::SHARED).await?;
        match system {
            "rabbitmq" => Rabbit::defaults(broker.port()).await,
            "jetstream" => Jetstream::defaults(broker.port()).await,
            _ => Ok(ServerDefaults::default()),
        }
    })?;
    let versions = [
        ("PostgreSQL", postgres.version().to_string()),
        (system, broker.version()),
    ];
    let servers = Servers {
        runtime,
        postgres: postgres.port(),
        broker: broker.port(),
        monitoring: broker.monitoring_port(),
        version: format!("{} with PostgreSQL {}", broker.version(), postgres.version()),
        server_control: ServerControl::new(postgres, broker),
        system,
        defaults,
        trace: options.trace,
    };
    Ok((servers, versions))
}

/// Runs the systems that share a server. Errors: a server cannot be started.
fn run_on(
    systems: &[&'static str],
    sources: &[ScenarioSource],
    options: &Options,
    journal: &Journal,
    found: &Mutex<Results>,
) -> Result<(), String> {
    let started = start(server_of(systems[0]), options);
    let (servers, versions) = started.map_err(|error| error.to_string())?;
    let mut chosen = Vec::new();
    for system in systems {
        let cells = match options.programs {
            0 => selection::cells(sources, system, options),
            _ => generated::cells(system, "virtual", options),
        };
        println!("{} {}: {} cells", title(system), servers.version, cells.len());
        chosen.extend(cells);
    }
    let done = servers.with_judge(journal, |judge| run_all(judge, chosen, options.deadline()));
    let shrunk = servers.with_judge(journal, |judge| generated::shrink_first(judge, &done, AT_ONCE, options));
    let mut found = locked(found);
    found.shrunk += &shrunk;
    for system in systems {
        // A server that was started for another system needs no cells of this one.
        if *system == systems[0] || done.iter().any(|(cell, _)| cell.system == *system) {
            let not_checked = selection::not_checked(sources, system, &options.servers);
            let summary = summary(system, servers.version.clone(), not_checked, &done);
            found.summaries.push(summary);
        }
    }
    found.versions.extend(versions);
    found.results.extend(done);
    found
        .results
        .sort_by_key(|(cell, _)| SYSTEMS.iter().position(|system| *system == cell.system));
    // The first system to finish writes a report of its own, in case the other one is interrupted.
    if options.report && options.programs > 0 {
        report::write(
            Chapter::Generated,
            &found.versions,
            &found.results,
            &found.shrunk,
            options,
        );
    } else if options.report {
        report::write_scenarios(&found.versions, &found.results, sources, options);
    }
    Ok(())
}

/// Runs the cells in parallel, then those that stop a server one by one.
fn run_all(judge: &Judge<'_>, cells: Vec<Cell>, until: Option<Instant>) -> Vec<(Cell, CellResult)> {
    let mut results = BTreeMap::new();
    let mut run_those = |those: Vec<usize>, at_once| {
        let chosen: Vec<&Cell> = those.iter().map(|index| &cells[*index]).collect();
        let done = pool::run_cells(&chosen, at_once, until, &|cell| cell::run(judge, cell));
        results.extend(those.into_iter().zip(done));
    };
    let (stopping, parallel): (Vec<usize>, Vec<usize>) =
        (0..cells.len()).partition(|index| cells[*index].stops_a_server());
    // Cells that run on this system only come first.
    let mut elsewhere = BTreeMap::new();
    let (mut first, then): (Vec<usize>, Vec<usize>) = parallel.into_iter().partition(|index| {
        let (id, system) = (&cells[*index].id, cells[*index].system);
        !*(elsewhere.entry((id, system))).or_insert_with(|| selection::runs_elsewhere(id, system))
    });
    first.extend(then);
    run_those(first, AT_ONCE);
    run_those(stopping, 1);
    cells.into_iter().zip(results.into_values()).collect()
}

fn summary(system: &str, version: String, not_checked: Vec<String>, done: &[(Cell, CellResult)]) -> Summary {
    let case = |(cell, done): &(Cell, CellResult)| Case {
        kind: match done.outcome {
            Outcome::OtherOrder { .. } => "scenarios, with another order of simultaneous events",
            _ if cell.is_generated() => "generated programs",
            _ => "scenarios",
        }
        .to_string(),
        name: format!("{} {}", cell.id, cell.name()),
        verdict: match &done.outcome {
            Outcome::Agrees | Outcome::OtherOrder { .. } => Verdict::Agrees,
            Outcome::Disagrees(difference) => Verdict::Disagrees(difference.clone()),
            // The machine was too slow, or the harness does not support something.
            Outcome::NotRun(reason) => Verdict::Skipped(format!("could not be run: {reason}")),
        },
    };
    Summary {
        system: title(system).to_string(),
        version,
        date: today(),
        settings: String::new(),
        cases: done
            .iter()
            .filter(|(cell, _)| cell.system == system)
            .map(case)
            .collect(),
        not_checked,
    }
}
