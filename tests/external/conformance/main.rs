//! Conformance tests: compare the engine with real servers. `make conformance`, or with the servers installed
//! `cargo test -p crashpoint-external --test conformance -- [PART] [OPTION]...`.
//!
//! It has its own `main`, because each part starts its servers once. Without a part the first three run.
//!
//! | part | compared | options |
//! |---|---|---|
//! | `database` | SQL histories of two and three sessions, with PostgreSQL | `--seed N`, `--from N`, `--histories N`, `--only TEXT`, `--trace` |
//! | `specs` | PostgreSQL's own isolation tests | `--specs FOLDER`, `--only TEXT`, `--trace` |
//! | `scenarios` | scenarios with real processes and fault injection, with PostgreSQL and RabbitMQ, NATS JetStream or Core NATS | `--only O1,I*`, `--file PATH`, `--system rabbitmq`, `--kinds pause,down`, `--all`, `--journal FILE`, `--trace` |
//! | `java` | scenarios in real time with Kafka, Artemis and RabbitMQ and their Java clients: `make conformance-java` | as `scenarios`; faults are added only with `--all` |
//!
//! With `--programs N` the last two run generated programs instead, from `--seed N` on; `--shrink` shortens those that disagree.
//! With `--libraries`, `java` runs the applications of Camel, Debezium and Spring Modulith instead.
//!
//! All parts take `--report`, and `--servers FOLDER` for the PostgreSQL and RabbitMQ of a conda environment in place of Debian's.
//!
//! Tests ask servers for their state instead of sleeping for a fixed time. Without a server, its tests are skipped with
//! a message. The exit status is 1 if a comparison disagrees, and with `CI=true` also if a server is missing or nothing was compared
//! with it.
#![forbid(unsafe_code)]
// The harness waits for real servers; the rule against clocks and threads is for the engine.
#![allow(clippy::disallowed_types, clippy::disallowed_methods)]

mod database;
#[path = "../../generated/grammar.rs"]
mod grammar;
mod options;
#[path = "../../support/random.rs"]
mod random;
mod report;
mod scenarios;
mod servers;
mod specs;
mod summary;

/// The path by which `grammar` knows this module in the other tests.
mod support {
    pub(crate) use crate::random;
}

use options::Options;
use std::process::ExitCode;
use summary::Summary;

/// The root of the checkout.
const ROOT: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../..");

/// Name and function of a part.
type Part = (&'static str, fn(&Options) -> Vec<Summary>);

const PARTS: &[Part] = &[
    ("database", database::run),
    ("specs", specs::run),
    ("scenarios", scenarios::run),
    ("java", scenarios::run_java),
];

fn main() -> ExitCode {
    if std::env::args().nth(1).as_deref() == Some("worker") {
        scenarios::work();
        return ExitCode::SUCCESS;
    }
    // Cargo starts a test in the folder of its package, but people type `--file` and `--journal` in the checkout.
    std::env::set_current_dir(ROOT).expect("the checkout");
    let names: Vec<&str> = PARTS.iter().map(|(name, _)| *name).collect();
    let options = match Options::read(std::env::args().skip(1), &names) {
        Ok(options) => options,
        Err(problem) => {
            eprintln!("conformance: {problem}");
            return ExitCode::from(2);
        }
    };
    if options.report {
        println!("reporting on commit {}", report::commit());
    }
    let mut summaries = Vec::new();
    for (name, run) in PARTS {
        if options.wants(name) {
            summaries.extend(run(&options));
        }
    }
    println!();
    summaries.iter().for_each(|summary| print!("{summary}"));
    let has_gaps = report_gaps(&summaries) && is_ci();
    match summaries.iter().all(Summary::agrees) && !has_gaps {
        true => ExitCode::SUCCESS,
        false => ExitCode::FAILURE,
    }
}

fn is_ci() -> bool {
    std::env::var("CI").is_ok_and(|value| !matches!(value.as_str(), "" | "0" | "false"))
}

/// Names each system that nothing was compared with. Returns true if there is one, or no system at all.
fn report_gaps(summaries: &[Summary]) -> bool {
    let unchecked = summaries.iter().filter(|summary| summary.checked() == 0);
    let mut systems: Vec<&str> = unchecked.map(|summary| summary.system.as_str()).collect();
    if summaries.is_empty() {
        systems.push("any server");
    }
    systems.dedup();
    for system in &systems {
        // tools/stages repeats these lines at the end of `make test-all`.
        eprintln!("skipped: nothing was compared with {system}");
    }
    !systems.is_empty()
}
