//! Texts that cannot be played in real time, with reasons.

use super::layout::{prepares, transacts};
use super::stated::Stated;
use crashpoint::base::texts::Language;
use crashpoint::judge::describe;
use crashpoint::model::program::product::Clause;
use crashpoint::model::program::{Fault, Instruction, Party, Program, Request, Scenario, TriggerKind};

/// Errors: the reason why the text cannot be played on this system.
pub fn check(text: &str, scenario: &Scenario, system: &str) -> Result<(), String> {
    let program = &scenario.program;
    // Artemis detects duplicates; the note is about their window.
    let is_about_window = |clause: Clause| system == "artemis" && clause == Clause::Dedupe;
    if let Some(note) = scenario.notes.iter().find(|note| !is_about_window(note.clause)) {
        return Err(describe::note(note, Language::En));
    }
    let stated = Stated::read(text)?;
    let mut commits = stated.clients.iter().filter_map(|client| client.get("auto commit"));
    let mut faults = scenario.faults.iter().map(|line| &line.fault);
    let is_passed_on = |setting: &str| system == "kafka" || system != "artemis" && setting == "retries";
    let reasons = [
        (program.brokers.len() > 1, "several brokers are not supported"),
        (
            commits.any(|time| time != "off"),
            "a stated `auto commit` is the timer of librdkafka, not of the Java client",
        ),
        (
            !stated
                .clients
                .iter()
                .flat_map(|client| client.keys())
                .all(|name| is_passed_on(name)),
            "this client does not get one of the stated settings",
        ),
        (
            program
                .topics
                .iter()
                .any(|of| system == "kafka" || !of.queues.is_empty()),
            "topics with queues are not supported",
        ),
        (
            !faults.all(|fault| can_inject(program, fault, system)),
            "one of its faults cannot be injected",
        ),
    ];
    let reason = reasons.into_iter().find_map(|(holds, reason)| holds.then_some(reason));
    let reason = reason.or_else(|| unsupported_trigger(program, system));
    (reason.or_else(|| unsupported_code(program, system))).map_or(Ok(()), |reason| Err(reason.to_string()))
}

fn can_inject(program: &Program, fault: &Fault, system: &str) -> bool {
    match fault {
        Fault::Crash(..) | Fault::Pause(..) | Fault::Cut(..) | Fault::Stop(..) => true,
        Fault::Down(name, ..) => !matches!(program.party(name), Some(Party::Service(_))),
        Fault::LoseRequest(visits) | Fault::LoseReply(visits) => !visits.and_all_later,
        Fault::Refuse(visits) if !visits.and_all_later => {
            let Some(id) = program.step_id(&visits.first) else {
                return false;
            };
            let mut requests = program.service_of(id.instance).into_iter().flat_map(|of| of.requests());
            requests.all(|(step, _, request)| match request {
                Request::Publish { .. } if system == "kafka" => true,
                Request::CallOutside { .. } | Request::Sql { .. } => true,
                _ => step != id.step,
            })
        }
        _ => false,
    }
}

fn unsupported_trigger(program: &Program, system: &str) -> Option<&'static str> {
    for (number, service) in (0..).zip(&program.services) {
        for (index, trigger) in (0..).zip(&service.triggers) {
            let intake = program.settings.intake(number, index);
            let is_shared = intake.handlers > 1;
            return Some(match trigger.kind {
                TriggerKind::Follow { .. } | TriggerKind::Keep { .. } => "`follow` and `keep` are not supported",
                TriggerKind::Receive { .. } if prepares(service) => "a receiver with two-phase commit is not supported",
                _ if intake.within.is_some() => "a batching window is not supported",
                _ if intake.batch.is_some() && !matches!(system, "kafka" | "artemis") => "`batch` is not supported",
                _ if is_shared && (system == "artemis" || system == "kafka" && transacts(service)) => {
                    "`parallel` is not supported here"
                }
                _ => continue,
            });
        }
    }
    None
}

fn unsupported_code(program: &Program, system: &str) -> Option<&'static str> {
    let mut code = program.services.iter().flat_map(|service| &service.code);
    code.find_map(|instruction| match instruction {
        Instruction::SendBatch { .. } => Some("requests with several entries are not supported"),
        Instruction::Step {
            request: Request::Publish { .. },
            ..
        } if system == "kafka" => None,
        Instruction::Step { within: Some(_), .. } => Some("`within` is supported only for a publish to Kafka"),
        Instruction::Step {
            request: Request::CallService { .. } | Request::Redrive { .. },
            ..
        } => Some("calls of services and `redrive` are not supported"),
        _ => None,
    })
}
