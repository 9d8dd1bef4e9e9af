//! Plays a cell under the scheduler, on RabbitMQ or NATS.

use super::admin_session::AdminSession;
use super::broker::{CoreNats, Jetstream, Queues, Rabbit};
use super::cell::{Attempt, Judge};
use super::journal::Journal;
use super::scheduler::{CellContext, HarnessError, ObservedWorld, Scheduler};
use super::server_control::ServerControl;
use super::systems::QUORUM;
use super::written::{ServerDefaults, Written};
use crashpoint::model::program::{Fault, Program};
use std::rc::Rc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::time::{Duration, Instant};
use tokio::runtime::Runtime;

/// Attempts if the harness fails.
const ATTEMPTS: u32 = 3;
/// A run that took longer is not repeated.
const RETRY_TIME_MAX: Duration = Duration::from_secs(100);

/// Ports and control of the servers.
pub struct Servers {
    pub runtime: Runtime,
    pub postgres: u16,
    pub broker: u16,
    /// Port of the broker's monitoring, if it is needed.
    pub monitoring: u16,
    pub server_control: ServerControl,
    /// The system that names the broker's server.
    pub system: &'static str,
    /// Versions of both servers.
    pub version: String,
    pub defaults: ServerDefaults,
    pub trace: bool,
}

impl Servers {
    pub fn with_judge<T>(&self, journal: &Journal, action: impl FnOnce(&Judge<'_>) -> T) -> T {
        action(&Judge {
            version: self.version.clone(),
            journal,
            trace: self.trace,
            any_instance_receives: true,
            play: &|attempt: &Attempt<'_>| play(self, attempt),
        })
    }
}

/// Runs the cell; repeats it if the harness fails.
fn play(servers: &Servers, attempt: &Attempt<'_>) -> Result<ObservedWorld, HarnessError> {
    static RUNS: AtomicU32 = AtomicU32::new(0);
    let cell = attempt.cell;
    let written = Written::of(&cell.text).ok_or_else(|| HarnessError::new("the text is invalid without `like`"))?;
    let written = written.on_server(servers.system, servers.defaults);
    let mut last = HarnessError::new("not run");
    let mut spaced_out = false;
    for _ in 0..ATTEMPTS {
        let start = Instant::now();
        let context = CellContext {
            runtime: servers.runtime.handle().clone(),
            text: written.text.clone(),
            system: servers.system,
            is_quorum: cell.system == QUORUM,
            defaults: servers.defaults,
            prefix: format!("c{}_", RUNS.fetch_add(1, Ordering::Relaxed)),
            postgres: servers.postgres,
            broker: servers.broker,
            monitoring: servers.monitoring,
            server_control: cell.stops_a_server().then_some(&servers.server_control),
            spaced_out,
            trace: servers.trace,
        };
        let real = run_on_servers(context, &written.program, attempt.faults);
        if servers.trace {
            println!("{} {} took {:?}", cell.id, cell.name(), start.elapsed());
        }
        match real {
            Ok(real) => return Ok(real),
            Err(trouble) => {
                spaced_out |= trouble.too_close;
                attempt.trouble.replace(Some(trouble.what.clone()));
                last = trouble;
            }
        }
        if start.elapsed() > RETRY_TIME_MAX {
            break;
        }
    }
    Err(last)
}

fn run_on_servers(
    context: CellContext<'_>,
    program: &Rc<Program>,
    faults: &[Fault],
) -> Result<ObservedWorld, HarnessError> {
    let prefix = context.prefix.trim_end_matches('_');
    let admin =
        AdminSession::new(&context.runtime, context.postgres, prefix, &context.text, program).map_err(|error| {
            HarnessError::new(std::error::Error::source(&error).map_or_else(|| error.to_string(), ToString::to_string))
        })?;
    let queues = match context.system {
        "rabbitmq" => Rabbit::new(
            &context.runtime,
            context.broker,
            &context.prefix,
            program,
            context.is_quorum,
        )
        .map(Queues::Rabbit),
        "nats" => {
            let ports = (context.broker, context.monitoring);
            CoreNats::new(&context.runtime, ports, &context.prefix, program).map(Queues::CoreNats)
        }
        _ => Jetstream::new(&context.runtime, context.broker, &context.prefix, program).map(Queues::Jetstream),
    };
    let queues = queues.map_err(HarnessError::new)?;
    Scheduler::new(context, program.clone(), faults.to_vec(), admin, queues)?.run()
}
