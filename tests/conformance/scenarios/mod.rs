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
mod logical_decoding;
mod outside;
mod protocol;
mod proxy;
mod report;
mod scheduler;
mod selection;
mod server_control;
mod sql_text;
mod unsupported;
mod worker;

use crate::options::Options;
use crate::servers::Postgres;
use crate::summary::{Case, Summary, Verdict, today};
use cell::{Cell, CellResult, Outcome, Servers};
use server_control::{BrokerServer, ServerControl};
use std::sync::atomic::{AtomicUsize, Ordering};
use std::sync::{Mutex, MutexGuard, PoisonError};
use std::time::{Duration, Instant};

pub use selection::ScenarioSource;
pub use worker::run as work;

/// Brokers, in the order of the report.
const SYSTEMS: [&str; 3] = ["rabbitmq", "jetstream", "nats"];

/// Cells that run in parallel; they mostly wait.
const AT_ONCE: usize = 16;

/// Cells between two progress messages.
const PROGRESS: usize = 250;

/// Results so far.
#[derive(Default)]
struct Results {
    versions: Vec<(&'static str, String)>,
    results: Vec<(Cell, CellResult)>,
    summaries: Vec<Summary>,
}

/// Runs the selected cells on all systems in parallel.
pub fn run(options: &Options) -> Vec<Summary> {
    let sources = selection::sources(&options.files);
    let found = Mutex::new(Results::default());
    let wanted = |system: &&str| options.system.as_ref().is_none_or(|only| only == system);
    std::thread::scope(|scope| {
        for system in SYSTEMS.into_iter().filter(wanted) {
            let (found, sources) = (&found, &sources);
            scope.spawn(move || {
                if let Err(reason) = run_on(system, sources, options, found) {
                    let product = report::product(system);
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

/// Runs one system with its own database server. Errors: a server cannot be started.
fn run_on(
    system: &'static str,
    sources: &[ScenarioSource],
    options: &Options,
    found: &Mutex<Results>,
) -> Result<(), String> {
    let postgres = Postgres::start().map_err(|reason| reason.to_string())?;
    let broker = BrokerServer::start(system).map_err(|reason| reason.to_string())?;
    let runtime = tokio::runtime::Builder::new_multi_thread()
        .worker_threads(2)
        .enable_all()
        .build()
        .map_err(|error| error.to_string())?;
    let shared = runtime.block_on(async {
        let client = admin_session::connect(postgres.port()).await?;
        client.batch_execute(admin_session::SHARED).await
    });
    shared.map_err(|error| error.to_string())?;
    let product = report::product(system);
    let versions = [
        ("PostgreSQL", postgres.version().to_string()),
        (product, broker.version()),
    ];
    let version = format!("{} with PostgreSQL {}", broker.version(), postgres.version());
    let servers = Servers {
        runtime: runtime.handle().clone(),
        postgres: postgres.port(),
        broker: broker.port(),
        monitoring: broker.monitoring_port(),
        server_control: ServerControl::new(postgres, broker),
        system,
        trace: options.trace,
    };
    let chosen = selection::cells(sources, system, options);
    println!("{product} {version}: {} cells", chosen.len());
    let until = options
        .minutes
        .map(|minutes| Instant::now() + Duration::from_secs(60 * minutes));
    let done = run_all(&servers, chosen, until);
    let mut found = locked(found);
    found.summaries.push(summary(system, version, sources, &done));
    found.versions.extend(versions);
    found.results.extend(done);
    found
        .results
        .sort_by_key(|(cell, _)| SYSTEMS.iter().position(|system| *system == cell.system));
    // The first system to finish writes a report of its own, in case the other one is interrupted.
    if options.report {
        report::write(&found.versions, &found.results, sources);
    }
    Ok(())
}

/// Runs the cells in parallel, then those that stop a server one by one.
fn run_all(servers: &Servers, cells: Vec<Cell>, until: Option<Instant>) -> Vec<(Cell, CellResult)> {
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
    let (mut first, then): (Vec<usize>, Vec<usize>) =
        (parallel.into_iter()).partition(|index| !selection::runs_elsewhere(&cells[*index].id, servers.system));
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

fn run_one(servers: &Servers, index: usize, cell: &Cell) -> CellResult {
    let done = cell::run(servers, index, cell);
    if let Outcome::Disagrees(what) | Outcome::NotRun(what) = &done.outcome {
        println!("{} {}: {what}", cell.id, cell.name());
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

fn summary(system: &str, version: String, sources: &[ScenarioSource], done: &[(Cell, CellResult)]) -> Summary {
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
        system: report::product(system).to_string(),
        version,
        date: today(),
        settings: String::new(),
        cases: done.iter().map(case).collect(),
        not_checked: selection::not_checked(sources, system),
    }
}
