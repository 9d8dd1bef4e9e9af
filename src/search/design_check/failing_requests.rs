//! Plans the runs in which one request fails, at the first visit of each step. An error may well change the end, so only a broken promise counts.

use super::probe::{Probe, ProbeStandard, ProbedText};
use super::slow_step::shortest_timeout;
use crate::base::fact::EventId;
use crate::base::value::Millis;
use crate::engine::simulation::Trace;
use crate::engine::simulation::trace::{Event, EventKind, StepOutcome};
use crate::model::expression::ErrorClass;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{
    Fault, FaultTime, Party, Pc, Point, Request, Side, StepId, StepName, StepVisits, TriggerKind,
};
use crate::model::sql::Statement;
use std::collections::BTreeSet;
use std::rc::Rc;

/// An outage that fails one request, and is over before its retry arrives.
const SHORT_OUTAGE: Millis = 2;

/// The number of a service, and a place in its code.
type CodePlace = (u16, Pc);

/// An execution of a step that sends a request.
struct SentRequest {
    id: StepId,
    name: StepName,
    has_failed: bool,
    /// The nearest `on error` around it.
    error_handler: Option<CodePlace>,
    /// A handler around it names `unreachable`.
    handles_outage: bool,
    /// A handler around it names any failure but `duplicate`.
    has_handler: bool,
    is_in_transaction: bool,
}

/// For each step whose `on error` never ran.
pub(super) fn refusals(subject: &Rc<ProbedText>) -> Vec<Probe> {
    let requests = sent_requests(subject);
    probes(subject, under_unused_handlers(&requests).map(refusal))
}

/// For each step. All lost replies come first, because baselines hold that kind for a harm that the other faults show, too.
///
/// In a program without handlers each failure just ends its pass, so some runs would repeat others: a refusal ends as a lost request does,
/// and a failed statement within a transaction as the lost request of the commit, or of the next request to another party.
pub(super) fn failing_requests(subject: &Rc<ProbedText>) -> Vec<Probe> {
    let mut requests = sent_requests(subject);
    let has_handlers = requests.iter().any(|request| request.has_handler);
    requests.retain(|request| has_handlers || !request.is_in_transaction);

    let lost_replies = requests.iter().map(|request| Fault::LoseReply(visit(request)));
    let lost_requests = requests.iter().map(|request| Fault::LoseRequest(visit(request)));
    let tried = Vec::from_iter(under_unused_handlers(&requests).map(refusal));
    let refusals = requests
        .iter()
        .map(refusal)
        .filter(|fault| has_handlers && !tried.contains(fault));
    let outages = requests.iter().filter_map(|request| outage(subject, request));
    let faults = lost_replies.chain(lost_requests).chain(refusals).chain(outages);
    let mut probes = probes(subject, faults.chain(lost_async_publishes(subject)));

    let retried = retried_inputs(subject);
    for probe in &mut probes {
        if let Fault::LoseReply(visit) | Fault::LoseRequest(visit) = &probe.fault
            && retried.contains(&visit.first)
        {
            let swap = Fault::Delay(visit.clone(), shortest_timeout(subject));
            probe.standard = ProbeStandard::RetriedInput { swap };
        }
    }
    probes
}

/// The publishes of inputs that their client repeats by itself.
fn retried_inputs(subject: &ProbedText) -> Vec<StepName> {
    let program = &subject.scenario.program;
    let retried = |(block, step): (TriggerBlock, EventId)| {
        let request = subject.trace().request(step)?;
        let (TriggerKind::At { .. }, Request::Publish { .. }, Party::Broker(broker)) =
            (block.kind(program), request, program.party_of(request)?)
        else {
            return None;
        };
        let retries = program.settings.client(block.service, broker).retries;
        retries.and(subject.step_name(step))
    };
    subject.first_visits().into_iter().filter_map(retried).collect()
}

/// The program has gone on when such a publish is lost, so it is no step of a pass.
fn lost_async_publishes(subject: &ProbedText) -> Vec<Fault> {
    let (program, mut seen) = (&subject.scenario.program, BTreeSet::new());
    let lost = |event: &Event| {
        let EventKind::Buffered { step, visit, line } = event.kind else {
            return None;
        };
        let instance = event.instance?;
        let name = program.step_name(StepId { instance, step, visit })?;
        seen.insert(line).then(|| Fault::LoseRequest(name.into()))
    };
    subject.trace().events.iter().filter_map(lost).collect()
}

fn under_unused_handlers(requests: &[SentRequest]) -> impl Iterator<Item = &SentRequest> {
    let failed = requests.iter().filter(|request| request.has_failed);
    let used = Vec::from_iter(failed.filter_map(|request| request.error_handler));
    requests
        .iter()
        .filter(move |request| request.error_handler.is_some_and(|handler| !used.contains(&handler)))
}

fn visit(request: &SentRequest) -> StepVisits {
    request.name.clone().into()
}

fn refusal(request: &SentRequest) -> Fault {
    Fault::Refuse(visit(request))
}

/// Only an outage raises `unreachable`. Without a handler of that name, the program cannot tell it from a refusal.
fn outage(subject: &ProbedText, request: &SentRequest) -> Option<Fault> {
    if !request.handles_outage {
        return None;
    }
    let visit = subject.trace().visits.iter().find(|visit| visit.step == request.id)?;
    // A service that is down has crashed, which the sweep tries.
    let party = visit.party.filter(|party| !matches!(party, Party::Service(_)))?;
    let before = Point {
        side: Side::Before,
        step: request.name.clone(),
    };
    let name = subject.scenario.program.party_name(party).clone();
    Some(Fault::Down(name, FaultTime::Point(before), SHORT_OUTAGE))
}

/// The first success and the first failure at each place in the code.
fn sent_requests(subject: &ProbedText) -> Vec<SentRequest> {
    let (trace, program) = (subject.trace(), &subject.scenario.program);
    let mut seen = BTreeSet::new();
    let requests = (0..).zip(&trace.events).filter_map(|(index, event)| {
        let EventKind::Step {
            step, visit, outcome, ..
        } = &event.kind
        else {
            return None;
        };
        let instance = event.instance?;
        let (number, service, _) = program.process(instance)?;
        let pc = trace.history().step(index)?.pc;
        let has_failed = !matches!(outcome, StepOutcome::Ok | StepOutcome::Rows(_) | StepOutcome::Held);
        if matches!(trace.request(index), Some(Request::Sleep(_))) || !seen.insert((number, pc, has_failed)) {
            return None;
        }

        let id = StepId {
            instance,
            step: *step,
            visit: *visit,
        };
        let handler_of = |class| service.handlers_of(pc).find(|handler| handler.classes.contains(&class));
        Some(SentRequest {
            id,
            name: program.step_name(id)?,
            has_failed,
            error_handler: handler_of(ErrorClass::Error).map(|handler| (number, handler.pc)),
            handles_outage: handler_of(ErrorClass::Unreachable).is_some(),
            has_handler: service
                .handlers_of(pc)
                .any(|handler| *handler.classes != [ErrorClass::Duplicate]),
            is_in_transaction: is_within_transaction(trace, index),
        })
    });
    requests.collect()
}

/// True for a `begin`, and for each statement that follows it on the same database before the commit or rollback.
fn is_within_transaction(trace: &Trace, event: EventId) -> bool {
    let sql = |step: &EventId| trace.request(*step)?.sql();
    let (Some((database, _)), Some(pass)) = (sql(&event), trace.history().pass_of(event)) else {
        return false;
    };
    let so_far = trace.history().passes[pass].steps.iter().filter(|step| **step <= event);
    let mut statements = so_far.rev().filter_map(sql).filter(|(other, _)| *other == database);
    let last_border = statements.find_map(|(_, statement)| match statement {
        Statement::Begin(_) => Some(true),
        Statement::Commit | Statement::Rollback | Statement::PrepareTransaction(_) => Some(false),
        _ => None,
    });
    last_border.unwrap_or(false)
}

fn probes(subject: &Rc<ProbedText>, faults: impl Iterator<Item = Fault>) -> Vec<Probe> {
    let probe = |fault| Probe {
        subject: Rc::clone(subject),
        fault,
        standard: ProbeStandard::Promises,
    };
    faults.map(probe).collect()
}
