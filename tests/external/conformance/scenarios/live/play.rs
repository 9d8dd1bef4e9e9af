//! Plays one cell in real time, from the creation of its queues to its final state.

use super::super::admin_session::AdminSession;
use super::super::cell::Attempt;
use super::super::outside::Effects;
use super::super::scheduler::{HarnessError, ObservedWorld};
use super::super::systems::server_of;
use super::jvm::Jvm;
use super::process::{BROKER, Process};
use super::servers::{Broker, LiveServers};
use super::stage::{RunState, Stage};
use super::stated::Stated;
use crashpoint::base::value::Millis;
use crashpoint::engine::simulation::trace::Ended;
use crashpoint::model::program::{Fault, Program, TriggerKind};
use serde_json::Value as Json;
use std::cell::RefCell;
use std::rc::Rc;
use std::sync::atomic::{AtomicU32, Ordering};
use std::sync::{Arc, Mutex};
use std::time::Duration;

/// A run is at rest after this time without work. It is longer than the timers that can start new work: a session, a transaction
/// and a connection of the libraries end within 60 s.
const QUIET: Millis = 75_000;

/// Longest real time of a cell.
const CELL_TIME_MAX: Duration = Duration::from_secs(900);

/// Time in which the members of a new group look up their first offset.
const POSITIONING: Duration = Duration::from_millis(700);

/// Errors: the harness failed, or the text needs something that it lacks.
pub fn play(servers: &LiveServers, attempt: &Attempt<'_>) -> Result<ObservedWorld, HarnessError> {
    static RUNS: AtomicU32 = AtomicU32::new(0);
    let name = format!("c{}", RUNS.fetch_add(1, Ordering::Relaxed));
    let (cell, program) = (attempt.cell, &attempt.scenario.program);
    if servers.trace {
        let text = if cell.is_generated() { cell.text.as_str() } else { "" };
        print!("{name}_ is {} {}\n{text}", cell.id, cell.name());
    }
    let (runtime, postgres) = (servers.runtime.handle(), servers.postgres.port());
    let admin = Rc::new(AdminSession::new(runtime, postgres, &name, &cell.text, program).map_err(HarnessError::new)?);
    let stops = |fault: &Fault| matches!(fault, Fault::Down(name, ..) if program.party(name) == Some(BROKER));
    let is_shared = match cell.system {
        "kafka" => !attempt.faults.iter().any(stops),
        system => system != "artemis",
    };
    await_turn(cell.system == "kafka" && !is_shared);
    let stage = Rc::new(Stage {
        system: server_of(cell.system),
        text: cell.text.clone(),
        program: Rc::clone(program),
        stated: Stated::read(&cell.text).map_err(HarnessError::new)?,
        faults: attempt.faults.to_vec(),
        prefix: format!("{name}_"),
        postgres,
        jvms: jvms(servers, program, attempt.faults).map_err(HarnessError::new)?,
        observed: RefCell::new(Some(ObservedWorld::new(&without_limits(program), &admin)?)),
        broker: match is_shared {
            true => Arc::clone(&servers.shared),
            false => Arc::new(
                (runtime.block_on(Broker::new(&servers.brokers, cell.system, None))).map_err(HarnessError::new)?,
            ),
        },
        admin: Rc::clone(&admin),
        effects: RefCell::new(Effects::new(Rc::clone(program))),
        trace: servers.trace,
        run: RunState::default(),
    });
    let own = tokio::runtime::Builder::new_current_thread().enable_all().build();
    // A real run that does not end where the engine's does is cut, and compared as it is.
    let limit = 2 * attempt.predicted_end + 4 * QUIET;
    let played = tokio::task::LocalSet::new().block_on(&own.map_err(HarnessError::new)?, async {
        let played = tokio::time::timeout(CELL_TIME_MAX, run(&stage, is_shared, limit)).await;
        end_processes(&stage).await;
        // The server's folder is removed anyway.
        let _ = (stage
            .broker
            .call(if is_shared { "delete" } else { "discard" }, stage.layout()))
        .await;
        played.unwrap_or(Err("the cell takes too long".to_string()))
    });
    admin.clear();
    played.map_err(HarnessError::new)
}

/// Spaces out the starts of cells. All at once, their first requests would take longer than the libraries wait.
fn await_turn(starts_kafka: bool) {
    static TURN: Mutex<()> = Mutex::new(());
    let _turn = TURN.lock();
    std::thread::sleep(Duration::from_millis(if starts_kafka { 2_500 } else { 500 }));
}

/// Only the server may say that a message is given up.
fn without_limits(program: &Rc<Program>) -> Rc<Program> {
    let mut program = Rc::clone(program);
    let queues = &mut Rc::make_mut(&mut program).queues;
    queues.iter_mut().for_each(|queue| queue.rules.attempts = None);
    program
}

/// An instance that freezes gets a Java process of its own.
fn jvms(servers: &LiveServers, program: &Program, faults: &[Fault]) -> Result<Vec<Arc<Jvm>>, String> {
    let of_instance = |instance| {
        let freezes = |fault: &Fault| match fault {
            Fault::Pause(point, _) => program.step_id(&point.step).is_some_and(|id| id.instance == instance),
            _ => false,
        };
        match faults.iter().any(freezes) {
            true => Jvm::start(servers.trace).map(Arc::new),
            false => Ok(Arc::clone(&servers.clients)),
        }
    };
    (0..program.instance_count()).map(of_instance).collect()
}

async fn run(stage: &Rc<Stage>, is_shared: bool, limit: Millis) -> Result<ObservedWorld, String> {
    if stage.system == "kafka" && !is_shared {
        stage.broker.call("start", Json::Null).await?;
    }
    stage.broker.call("create", stage.layout()).await?;
    stage.plan_timed_faults();
    let started = async {
        for instance in 0..stage.program.instance_count() {
            let start = Process::start(Rc::clone(stage), instance);
            match stage.program.service_of(instance).map_or(0, |service| service.from) {
                0 => start.await,
                from => stage.at(from, start),
            }
            stage.plan_timed_passes(instance);
        }
    };
    tokio::select! {
        () = started => {}
        reason = failure(stage) => return Err(reason),
    }
    stage.broker.call("await-members", stage.layout()).await?;
    tokio::time::sleep(POSITIONING).await;
    let ended = tokio::select! {
        ended = run_clock(stage, limit) => ended,
        reason = failure(stage) => return Err(reason),
    };
    stage.log(|| format!("the run ends: {ended:?}"));
    end_processes(stage).await;
    if stage.run.down.borrow().contains(&BROKER) {
        stage.broker.call("start", Json::Null).await?;
    }
    stage.finish(ended).await
}

async fn failure(stage: &Stage) -> String {
    loop {
        if let Some(reason) = stage.run.failure.take() {
            return reason;
        }
        tokio::time::sleep(Duration::from_millis(250)).await;
    }
}

async fn run_clock(stage: &Stage, limit: Millis) -> Ended {
    let triggers = stage.program.services.iter().flat_map(|service| &service.triggers);
    let polls = triggers.filter_map(|trigger| match trigger.kind {
        TriggerKind::Every(every) => Some(every),
        _ => None,
    });
    let (slowest, until) = (polls.max(), stage.program.until);
    // A poll may wait for a time, and then has `until`.
    let may_rest = until.is_none() || slowest.is_none();
    loop {
        stage.run.clock.tick().await;
        if stage.now() > until.unwrap_or(limit) {
            return Ended::Until;
        }
        if may_rest && !stage.has_work() && stage.now() - stage.run.last_work.get() > QUIET + slowest.unwrap_or(0) {
            return Ended::Rest;
        }
    }
}

async fn end_processes(stage: &Stage) {
    let processes = stage.run.processes.take();
    for process in processes.values() {
        process.kill();
        if process.frozen_until.get() > stage.now() {
            stage.jvms[usize::from(process.instance)].thaw();
        }
    }
    for closing in stage.run.closings.take() {
        // A client that hangs has no connection any more.
        let _ = tokio::time::timeout(Duration::from_secs(30), closing).await;
    }
}
