//! Runs one cell: a scenario with one fault at one step. Compares the engine's prediction with the real run.

use super::compare;
use super::event_order;
use super::journal::Journal;
use super::scheduler::{HarnessError, ObservedWorld};
use super::systems::server_of;
use crashpoint::base::value::{Millis, Name};
use crashpoint::engine::simulation::trace::{DisconnectReason, Event, EventKind};
use crashpoint::engine::simulation::{self, EVENTS_MAX, World};
use crashpoint::language;
use crashpoint::model::program::{Fault, Scenario};
use serde::{Deserialize, Serialize};
use std::cell::RefCell;

/// Beginning of the id of a generated program, before its seed.
pub const GENERATED: &str = "seed-";

/// Runs of a cell that disagrees.
const ROUNDS: u32 = 3;

/// Running servers, and the way to play a cell on them.
pub struct Judge<'j> {
    /// Versions of the servers.
    pub version: String,
    pub journal: &'j Journal,
    pub trace: bool,
    /// Another order of simultaneous events may also give a message to another instance.
    pub any_instance_receives: bool,
    pub play: &'j (dyn Fn(&Attempt<'_>) -> Result<ObservedWorld, HarnessError> + Sync),
}

/// A cell to be played.
pub struct Attempt<'a> {
    pub cell: &'a Cell,
    pub scenario: &'a Scenario,
    pub faults: &'a [Fault],
    /// Time of the engine's last event. It only limits a real run that does not come to rest.
    pub predicted_end: Millis,
    /// A failure of the harness after which the cell was played again.
    pub trouble: RefCell<Option<String>>,
}

/// A scenario on a system, as written or with one added fault.
#[derive(Clone, Debug)]
pub struct Cell {
    /// Id of the preset, or path of the file.
    pub id: String,
    pub system: &'static str,
    /// Scenario text with the broker's `like SYSTEM`.
    pub text: String,
    /// Line of the added fault; none for the scenario as written.
    pub fault: Option<String>,
}

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Outcome {
    Agrees,
    /// Some runs match the default order of simultaneous events, the others another possible order. Number of each.
    OtherOrder {
        default_order: u32,
        other_orders: u32,
    },
    Disagrees(String),
    /// The harness failed; neither agreement nor disagreement.
    NotRun(String),
}

impl Outcome {
    pub fn difference(&self) -> Option<&str> {
        match self {
            Outcome::Disagrees(difference) => Some(difference),
            _ => None,
        }
    }

    pub fn agrees(&self) -> bool {
        matches!(self, Outcome::Agrees | Outcome::OtherOrder { .. })
    }
}

/// Result of a cell.
#[derive(Clone, Debug, Serialize, Deserialize)]
pub struct CellResult {
    pub outcome: Outcome,
    /// Verdict of the engine.
    pub predicted: String,
    /// Verdicts of the real runs, and how often each occurred.
    pub real: Vec<(String, u32)>,
    /// Difference or failure of the harness in an earlier attempt, or in an earlier run with the same journal.
    pub disagreed_before: Option<String>,
}

impl CellResult {
    /// True if the cell agrees, or had the same unexpected verdict in each of its rounds.
    pub fn is_settled(&self) -> bool {
        let is_constant = matches!(self.real.as_slice(), [(verdict, ROUNDS)] if *verdict != self.predicted);
        self.outcome.agrees() || is_constant
    }

    pub fn not_run(what: impl ToString) -> CellResult {
        CellResult {
            outcome: Outcome::NotRun(what.to_string()),
            predicted: String::new(),
            real: Vec::new(),
            disagreed_before: None,
        }
    }
}

/// True for faults of the scenario that are kept when a fault is added. The added fault replaces crashes and pauses.
pub fn is_kept(fault: &Fault) -> bool {
    !matches!(fault, Fault::Crash(..) | Fault::Pause(..))
}

impl Cell {
    pub fn name(&self) -> &str {
        self.fault.as_deref().unwrap_or("as written")
    }

    pub fn is_generated(&self) -> bool {
        self.id.starts_with(GENERATED)
    }

    /// True if the cell stops a server and therefore must run alone. RabbitMQ needs seconds to restart, so for an added
    /// or generated fault a proxy blocks the connections instead.
    pub fn stops_a_server(&self) -> bool {
        self.read()
            .filter(|_| !self.is_generated())
            .is_some_and(|(scenario, faults)| {
                let program = &scenario.program;
                let slow = server_of(self.system) == "rabbitmq" && self.fault.is_some();
                // A scenario with several databases or brokers runs them all on one server, which must not stop for one of
                // them.
                let database = |name: &Name| program.databases.len() == 1 && program.databases[0].name == *name;
                let broker = |name: &Name| program.brokers.len() == 1 && program.brokers[0].name == *name && !slow;
                let stops = |fault: &Fault| matches!(fault, Fault::Down(name, ..) if database(name) || broker(name));
                let of_text = faults.len() - usize::from(self.fault.is_some());
                faults[..of_text].iter().any(stops)
            })
    }

    /// The scenario and the faults of this cell.
    fn read(&self) -> Option<(Scenario, Vec<Fault>)> {
        let faults_of =
            |scenario: &Scenario| -> Vec<Fault> { scenario.faults.iter().map(|line| line.fault.clone()).collect() };
        let Some(fault) = &self.fault else {
            let scenario = language::parse(&self.text).ok()?;
            let faults = faults_of(&scenario);
            return Some((scenario, faults));
        };
        let scenario = language::parse(&format!("{}\n{fault}\n", self.text)).ok()?;
        let mut faults = faults_of(&scenario);
        let added = faults.pop()?;
        faults.retain(is_kept);
        faults.push(added);
        Some((scenario, faults))
    }
}

/// Predicts and runs the cell, unless the journal has its result. Prints a result that is no plain agreement.
pub fn run(judge: &Judge<'_>, cell: &Cell) -> CellResult {
    let done = compare_runs(judge, cell, ROUNDS);
    announce(cell, &done);
    done
}

/// As [`run`], but without repetition and message.
pub fn run_once(judge: &Judge<'_>, cell: &Cell) -> CellResult {
    compare_runs(judge, cell, 1)
}

fn compare_runs(judge: &Judge<'_>, cell: &Cell, rounds: u32) -> CellResult {
    let Some((scenario, faults)) = cell.read() else {
        return CellResult::not_run("the scenario text is invalid");
    };
    let predicted = simulation::run(&scenario.program, &faults, EVENTS_MAX);
    let is_ack_timeout = |event: &Event| {
        matches!(
            event.kind,
            EventKind::Disconnected {
                reason: DisconnectReason::NoAck,
                ..
            }
        )
    };
    if predicted.events.iter().any(is_ack_timeout) {
        return CellResult::not_run("the acknowledgement timeout would take 30 minutes of real time");
    }
    let state = compare::predicted_state(&scenario, &predicted.last, server_of(cell.system));
    let key = (&judge.version, cell.system, &cell.text, &cell.fault, state);
    let attempt = Attempt {
        cell,
        scenario: &scenario,
        faults: &faults,
        predicted_end: predicted.events.last().map_or(0, |event| event.at),
        trouble: RefCell::default(),
    };
    judge.journal.known_or(key, || {
        let mut done = run_rounds(judge, &attempt, &predicted.last, rounds);
        done.disagreed_before = attempt.trouble.take().map(|what| format!("not run: {what}"));
        done
    })
}

/// A cell that disagrees is repeated, to see whether it always does.
fn run_rounds(judge: &Judge<'_>, attempt: &Attempt<'_>, default_order: &World, rounds: u32) -> CellResult {
    let (cell, scenario, faults) = (attempt.cell, attempt.scenario, attempt.faults);
    let system = server_of(cell.system);
    let mut done = CellResult {
        outcome: Outcome::Agrees,
        predicted: compare::verdict(scenario, default_order),
        real: Vec::new(),
        disagreed_before: None,
    };
    let mut unexpected: Vec<ObservedWorld> = Vec::new();
    for round in 0..rounds {
        let real = match (judge.play)(attempt) {
            Ok(real) => real,
            // A failure of the harness does not undo a difference that was seen.
            Err(_) if round > 0 => return done,
            Err(trouble) => {
                done.outcome = Outcome::NotRun(trouble.what);
                return done;
            }
        };
        count(&mut done.real, compare::verdict(scenario, &real));
        match compare::difference(scenario, default_order, &real, system) {
            None if round == 0 => return done,
            None => {}
            Some(difference) => {
                if judge.trace {
                    println!("{} {}: {difference}", cell.id, cell.name());
                }
                done.outcome = Outcome::Disagrees(difference);
                unexpected.push(real);
            }
        }
    }
    let other_orders = unexpected.len() as u32;
    let is_known = |real: &ObservedWorld| {
        let same = |world: &World| compare::difference(scenario, world, real, system).is_none();
        event_order::another_order_leads_to(scenario, faults, &same)
    };
    // With another instance a fault may miss, and a wrong rule would pass as another order.
    let is_single = scenario.program.services.iter().all(|service| service.instances == 1);
    if (judge.any_instance_receives || is_single) && unexpected.iter().all(is_known) {
        let default_order = rounds - other_orders;
        done.outcome = Outcome::OtherOrder {
            default_order,
            other_orders,
        };
    }
    done
}

fn count(counts: &mut Vec<(String, u32)>, verdict: String) {
    match counts.iter_mut().find(|(known, _)| *known == verdict) {
        Some((_, times)) => *times += 1,
        None => counts.push((verdict, 1)),
    }
}

fn announce(cell: &Cell, done: &CellResult) {
    let (id, name) = (&cell.id, cell.name());
    match &done.outcome {
        Outcome::Agrees => {}
        Outcome::Disagrees(what) | Outcome::NotRun(what) => {
            println!("{id} on {}, {name}: {what}; real verdicts {:?}", cell.system, done.real);
            if cell.is_generated() && done.outcome.difference().is_some() {
                println!("{}", cell.text);
            }
        }
        Outcome::OtherOrder {
            default_order,
            other_orders,
        } => println!("{id} {name}: the default order {default_order} times, another {other_orders} times"),
    }
}
