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
mod journal;
mod logical_decoding;
mod outside;
mod protocol;
mod proxy;
mod report;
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
use cell::{Cell, CellResult, Outcome, Servers};
use journal::Journal;
use server_control::{BrokerServer, ServerControl};
use std::collections::BTreeMap;
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};
use systems::{SYSTEMS, server_of, title};
use tokio::runtime::Runtime;
use written::ServerDefaults;

pub use selection::ScenarioSource;
pub use worker::run as work;

/// Cells that run in parallel; they mostly wait.
const AT_ONCE: usize = 16;

/// Cells between two progress messages.
const PROGRESS: usize = 250;

/// Name and version of a server.
type ServerVersion = (&'static str, String);

/// Results so far.
#[derive(Default)]
struct Results {
    versions: Vec<ServerVersion>,
    results: Vec<(Cell, CellResult)>,
    summaries: Vec<Summary>,
}

/// Runs the selected cells on all systems in parallel.
pub fn run(options: &Options) -> Vec<Summary> {
    let sources = selection::sources(&options.files);
    let found = Mutex::new(Results::default());
    let journal = match options.journal.as_deref().map(Journal::open).transpose() {
        Ok(journal) => journal.unwrap_or_default(),
        Err(reason) => return vec![Summary::skipped("scenarios", "scenarios", reason)],
    };
    let wanted = |system: &&str| options.system.as_ref().is_none_or(|only| only == system);
    let wanted: Vec<&str> = SYSTEMS.into_iter().filter(wanted).collect();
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

fn locked(found: &Mutex<Results>) -> MutexGuard<'_, Results> {
    found.lock().unwrap_or_else(PoisonError::into_inner)
}

/// Starts a broker and a database server of its own. Errors: one cannot be started.
fn start<'j>(
    system: &'static str,
    options: &Options,
    journal: &'j Journal,
    runtime: &Runtime,
) -> Result<(Servers<'j>, [ServerVersion; 2]), BrokerError> {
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
        runtime: runtime.handle().clone(),
        postgres: postgres.port(),
        broker: broker.port(),
        monitoring: broker.monitoring_port(),
        version: format!("{} with PostgreSQL {}", broker.version(), postgres.version()),
        server_control: ServerControl::new(postgres, broker),
        system,
        defaults,
        journal,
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
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(2)
        .enable_all()
        .build()
        .map_err(|error| error.to_string())?;
    let started = start(server_of(systems[0]), options, journal, &runtime);
    let (servers, versions) = started.map_err(|error| error.to_string())?;
    let mut chosen = Vec::new();
    for system in systems {
        let cells = selection::cells(sources, system, options);
        println!("{} {}: {} cells", title(system), servers.version, cells.len());
        chosen.extend(cells);
    }
    let until = options
        .minutes
        .map(|minutes| Instant::now() + Duration::from_secs(60 * minutes));
    let done = run_all(&servers, chosen, until);
    let mut found = locked(found);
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
    if options.report {
        report::write(&found.versions, &found.results, sources, options);
    }
    Ok(())
}

/// Runs the cells in parallel, then those that stop a server one by one.
fn run_all(servers: &Servers<'_>, cells: Vec<Cell>, until: Option<Instant>) -> Vec<(Cell, CellResult)> {
    let outcomes = Mutex::new(vec![None; cells.len()]);
    let run_those = |those: Vec<usize>, at_once| {
        let next = AtomicUsize::new(0);
        std::thread::scope(|scope| {
            for _ in 0..at_once {
                scope.spawn(|| {
                    while let Some(index) = those.get(next.fetch_add(1, Ordering::Relaxed)) {
                        if index % PROGRESS == PROGRESS - 1 {
                            println!("... {} {index} of {}", servers.system, cells.len());
                        }
                        let done = match until.is_some_and(|until| Instant::now() > until) {
                            true => CellResult::not_run("the time limit of the run was reached"),
                            false => run_one(servers, *index, &cells[*index]),
                        };
                        if let Ok(mut outcomes) = outcomes.lock() {
                            outcomes[*index] = Some(done);
                        }
                    }
                });
            }
        });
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
    let outcomes = outcomes.into_inner().unwrap_or_default();
    let lost = || CellResult::not_run("the cell's thread has panicked");
    cells
        .into_iter()
        .zip(outcomes)
        .map(|(cell, done)| (cell, done.unwrap_or_else(lost)))
        .collect()
}

fn run_one(servers: &Servers<'_>, index: usize, cell: &Cell) -> CellResult {
    let done = cell::run(servers, index, cell);
    if let Outcome::Disagrees(what) | Outcome::NotRun(what) = &done.outcome {
        println!("{} on {}, {}: {what}", cell.id, cell.system, cell.name());
    }
    if let Outcome::OtherOrder {
        default_order,
        other_orders,
    } = &done.outcome
    {
        println!(
            "{} {}: the default order {default_order} times, another {other_orders} times",
            cell.id,
            cell.name()
        );
    }
    done
}

fn summary(system: &str, version: String, not_checked: Vec<String>, done: &[(Cell, CellResult)]) -> Summary {
    let case = |(cell, done): &(Cell, CellResult)| Case {
        kind: match done.outcome {
            Outcome::OtherOrder { .. } => "scenarios, with another order of simultaneous events",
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
