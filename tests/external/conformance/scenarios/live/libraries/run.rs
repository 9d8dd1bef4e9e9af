//! Runs one application until it is at rest, and compares its final state with the engine's.

use super::super::super::sql_text;
use super::super::servers::{Broker, LiveServers};
use super::list::Library;
use crate::servers::{Folder, wait_for_exit};
use crashpoint::base::value::{Row, Value};
use crashpoint::engine::simulation::{self, EVENTS_MAX, World};
use crashpoint::judge::verdict::Evidence;
use crashpoint::model::program::{Fault, Program, Relation};
use crashpoint::{catalog, language};
use serde_json::{Value as Json, json};
use std::error::Error;
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::sync::Arc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::Duration;
use tokio_postgres::{Client, NoTls, SimpleQueryMessage};

/// Exit status of `Life.pass`.
const HALTED: i32 = 9;

const LIFE_MAX: Duration = Duration::from_secs(240);

type Fallible<T> = Result<T, Box<dyn Error>>;

/// A part of the final state: name, predicted rows, real rows.
type Part = (String, Vec<String>, Vec<String>);

pub fn jars(library: &Library) -> PathBuf {
    PathBuf::from(std::env::var_os("CRASHPOINT_LIBRARIES").unwrap_or_default()).join(library.folder)
}

/// Returns the differences. Errors: the application or a server failed.
pub fn differences(servers: &LiveServers, library: &Library, preset: &str, settings: &str) -> Fallible<Vec<String>> {
    static RUNS: AtomicU32 = AtomicU32::new(0);
    let name = format!("application{}", RUNS.fetch_add(1, Ordering::Relaxed));
    let text = catalog::scenarios::find(preset).ok_or("the preset is unknown")?.text;
    let scenario = language::parse(text).map_err(|_| "the preset is invalid")?;
    let (program, runtime) = (&scenario.program, &servers.runtime);
    let faults: Vec<Fault> = scenario.faults.iter().map(|line| line.fault.clone()).collect();
    let predicted = simulation::run(program, &faults, EVENTS_MAX).last;

    let database = runtime.block_on(create_database(servers, library, &name, text, program))?;
    let broker = match library.broker {
        "kafka" => Arc::clone(&servers.shared),
        system => Arc::new(runtime.block_on(Broker::new(&servers.brokers, system, None))?),
    };
    let layout = layout(program, (library.broker == "kafka").then_some(&name));
    runtime.block_on(broker.call("create", layout.clone()))?;
    let folder = Folder::new(library.folder, None).map_err(|reason| reason.0)?;
    let url = format!(
        "jdbc:postgresql://127.0.0.1:{}/{name}?user=postgres",
        servers.postgres.port()
    );
    let arguments = [
        &url,
        &broker.port.to_string(),
        &*folder.path().to_string_lossy(),
        settings,
    ];
    let has_halted = live(library, "first", &arguments, servers.trace)?;
    if has_halted {
        live(library, "second", &arguments, servers.trace)?;
    }

    let crashes = faults.iter().any(|fault| matches!(fault, Fault::Crash(..)));
    let mut parts = vec![(
        "crash".to_string(),
        vec![crashes.to_string()],
        vec![has_halted.to_string()],
    )];
    parts.extend(runtime.block_on(tables(&database, library, program, &predicted))?);
    parts.extend(queues(
        &runtime.block_on(broker.call("read", layout))?,
        program,
        &predicted,
    ));
    if library.broker != "kafka" {
        runtime.block_on(broker.call("discard", Json::Null))?;
    }
    if servers.trace {
        println!("{preset} with {settings}: {parts:?}");
    }
    let differing = parts.into_iter().filter(|(_, predicted, real)| predicted != real);
    let shown = |(what, predicted, real): Part| format!("{what}: predicted {predicted:?}, real {real:?}");
    Ok(differing.map(shown).collect())
}

async fn connect(servers: &LiveServers, database: &str) -> Fallible<Client> {
    let (client, connection) = tokio_postgres::connect(&servers.postgres.address(database), NoTls).await?;
    tokio::spawn(connection);
    Ok(client)
}

/// One database has the tables of all databases of the preset. The library creates its own.
async fn create_database(
    servers: &LiveServers,
    library: &Library,
    name: &str,
    text: &str,
    program: &Program,
) -> Fallible<Client> {
    let admin = connect(servers, "postgres").await?;
    admin.batch_execute(&format!("create database {name}")).await?;
    let client = connect(servers, name).await?;
    for database in &program.databases {
        client
            .batch_execute(&sql_text::schema(text, &database.name).join(";"))
            .await?;
    }
    for (table, _) in library.tables {
        client.batch_execute(&format!("drop table if exists {table}")).await?;
    }
    Ok(client)
}

/// The preset's queue; on the shared Kafka server, a topic and its group with the name of the run.
fn layout(program: &Program, topic: Option<&String>) -> Json {
    let group = |name| json!({ "name": name, "hasOffset": false, "fromBeginning": true, "members": 0 });
    let queues = program.queues.iter().map(|queue| {
        let name = topic.map_or(&*queue.name, String::as_str);
        json!({ "name": name, "stated": {}, "groups": Json::from_iter(topic.map(group)), "showsAborted": false })
    });
    json!({ "queues": queues.collect::<Json>(), "topics": [] })
}

/// Returns true if the application halted, and false if it came to rest.
fn live(library: &Library, life: &str, arguments: &[&str], logs: bool) -> Fallible<bool> {
    let classes = format!("{}/target/applications/{}", crate::ROOT, library.folder);
    let output = || if logs { Stdio::inherit() } else { Stdio::null() };
    let mut child = Command::new("java")
        .args(["-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", "-XX:-UsePerfData", "-cp"])
        .arg(format!("{classes}:{}/*", jars(library).display()))
        .args([&format!("applications.{}", library.main), life])
        .args(arguments)
        .stdout(output())
        .stderr(output())
        .spawn()?;
    let Some(status) = wait_for_exit(&mut child, LIFE_MAX) else {
        child.kill().and_then(|()| child.wait())?;
        return Err(format!("the {life} life does not end").into());
    };
    match status.code() {
        Some(code @ (0 | HALTED)) => Ok(code == HALTED),
        _ => Err(format!("the {life} life ended with {status}; `--trace` shows its log").into()),
    }
}

async fn tables(client: &Client, library: &Library, program: &Program, predicted: &World) -> Fallible<Vec<Part>> {
    let mut parts = Vec::new();
    for (database, schema) in (0..).zip(&program.databases) {
        for (table, of) in (0..).zip(&schema.tables) {
            let query = match library.tables.iter().find(|(name, _)| *name == &*of.name) {
                Some((_, Some(query))) => query.to_string(),
                Some((_, None)) => continue,
                None => format!("select * from {}", of.name),
            };
            let mut real = Vec::new();
            for message in client.simple_query(&query).await? {
                if let SimpleQueryMessage::Row(row) = message {
                    real.push(Vec::from_iter((0..row.len()).map(|at| row.get(at).unwrap_or("null"))).join(", "));
                }
            }
            let rows = Evidence::rows(predicted, database, table).into_iter();
            let rows = rows.map(|(_, row)| Vec::from_iter(row.values().iter().map(cell)).join(", "));
            parts.push((of.name.to_string(), sorted(rows.collect()), sorted(real)));
        }
    }
    Ok(parts)
}

/// Messages are compared by their bodies.
fn queues(state: &Json, program: &Program, predicted: &World) -> Vec<Part> {
    let body = |row: &Row| row.get("body").map(cell).unwrap_or_default();
    let mut parts = Vec::new();
    for (queue, of) in (0..).zip(&program.queues) {
        let real = |list: &str| -> Vec<String> {
            let stored = state["queues"][usize::from(queue)][list]
                .as_array()
                .into_iter()
                .flatten();
            stored
                .map(|one| one["body"].as_str().unwrap_or_default().to_string())
                .collect()
        };
        let accepted = Evidence::facts(predicted, Relation::Queue(queue))
            .iter()
            .map(|fact| body(&fact.row));
        parts.push((format!("accepted by {}", of.name), accepted.collect(), real("accepted")));
        let remaining = predicted.queue(queue).present().map(|message| body(&message.row));
        let left = [real("remaining"), real("dead")].concat();
        parts.push((format!("remaining in {}", of.name), remaining.collect(), left));
    }
    parts
}

fn cell(value: &Value) -> String {
    match value {
        Value::Time(_) => "a time".to_string(),
        other => other.to_string(),
    }
}

fn sorted(mut rows: Vec<String>) -> Vec<String> {
    rows.sort();
    rows
}
