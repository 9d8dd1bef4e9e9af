//! The defaults of products that a result rests on: those that the text leaves open and that its program makes use of.

use super::{Holder, UsedDefault};
use crate::base::value::{Millis, Name};
use crate::model::program::product::{Clause, DocumentedRule, ProductDefault};
use crate::model::program::{
    Destination, Fault, FaultKind, Instruction, Program, PromiseKind, Request, Scenario, Service, TriggerKind,
};

/// A default of a broker's product that matters for a text.
#[derive(Clone, Debug, PartialEq)]
pub struct AssumedSetting {
    pub broker: u16,
    pub default: &'static ProductDefault,
    /// The queues or services that it applies to.
    pub holders: Vec<Name>,
}

/// Returns the defaults that matter for a scenario whose run took `length`, by broker.
pub fn assumed(scenario: &Scenario, length: Millis) -> Vec<AssumedSetting> {
    let program = &scenario.program;
    let mut found: Vec<AssumedSetting> = Vec::new();
    for broker in (0..).take(program.brokers.len()) {
        let defaults = program.settings.defaults.iter().filter(|used| used.broker == broker);
        for used in defaults.filter(|used| matters(scenario, used, length)) {
            let holder = match used.holder {
                Holder::Queue(queue) => program.queues[usize::from(queue)].name.clone(),
                Holder::Client(service) => program.services[usize::from(service)].name.clone(),
            };
            let is_same = |known: &&mut AssumedSetting| known.broker == broker && known.default == used.default;
            match found.iter_mut().find(is_same) {
                Some(known) => known.holders.push(holder),
                None => found.push(AssumedSetting {
                    broker,
                    default: used.default,
                    holders: vec![holder],
                }),
            }
        }
    }
    found
}

/// Returns the rules of a broker's product that warn of an assumed default, of a stated setting that means more than the default of
/// the same name, of a limit that a run of this length can reach, or of a clause that the product lacks.
pub(crate) fn caveats(
    scenario: &Scenario,
    length: Millis,
    broker: u16,
    assumed: &[&AssumedSetting],
) -> Vec<&'static DocumentedRule> {
    let program = &scenario.program;
    let Some(product) = program.brokers[usize::from(broker)].product else {
        return Vec::new();
    };
    let applies = |clause: Clause| {
        let mut queues = (0..).zip(&program.queues).filter(|(_, queue)| queue.broker == broker);
        let mut readers = (0..)
            .zip(&program.services)
            .filter(|(_, own)| reads(program, own, broker));
        let client = |service: u16| program.settings.client(service, broker);
        match clause {
            // Only a run that outlasts a lease can have lost one, and only in slow work.
            Clause::Lease => {
                queues.any(|(_, queue)| queue.rules.lease.is_some_and(|lease| lease < length))
                    && readers.any(|(_, own)| !renews(own) && may_be_slow(scenario, own))
            }
            _ if assumed.iter().any(|one| one.default.clause == clause) => true,
            Clause::AutoCommit => readers.any(|(number, _)| client(number).auto_commit.is_some()),
            Clause::StartsAt => {
                readers.any(|(number, _)| client(number).starts_at_end && !client(number).offset_stored)
            }
            Clause::Extend => {
                product.limit(clause).is_some_and(|limit| limit.most < length) && readers.any(|(_, own)| renews(own))
            }
            _ => {
                product.unsupported(clause).is_some()
                    && queues.any(|(queue, _)| matters_for_queue(scenario, queue, clause, false))
            }
        }
    };
    let caveats = product.details().caveats.iter();
    caveats
        .filter(|(clause, _)| applies(*clause))
        .map(|(_, rule)| rule)
        .collect()
}

fn reads(program: &Program, service: &Service, broker: u16) -> bool {
    received(service).any(|queue| program.queues[usize::from(queue)].broker == broker)
}

fn may_be_slow(scenario: &Scenario, service: &Service) -> bool {
    let is_slow = |request: &Request| match request {
        Request::CallOutside { outside, .. } => scenario.program.outsides[usize::from(*outside)].takes > 0,
        _ => matches!(request, Request::Sleep(_) | Request::CallService { .. }),
    };
    requests(service).any(is_slow)
        || scenario
            .faults
            .iter()
            .any(|line| matches!(line.fault, Fault::Delay(..)))
}

fn renews(service: &Service) -> bool {
    service.code.iter().any(|own| matches!(own, Instruction::Keep { .. }))
        || requests(service).any(|request| matches!(request, Request::Extend { .. }))
}

fn matters(scenario: &Scenario, used: &UsedDefault, length: Millis) -> bool {
    // A limit of minutes or days is not named for a run of seconds.
    let is_reached = used.default.time.is_some_and(|time| time <= length);
    let clause = used.default.clause;
    match used.holder {
        Holder::Queue(queue) => matters_for_queue(scenario, queue, clause, is_reached),
        Holder::Client(service) => {
            let service = &scenario.program.services[usize::from(service)];
            matters_for_client(scenario, service, used.broker, clause, is_reached, length)
        }
    }
}

fn matters_for_queue(scenario: &Scenario, queue: u16, clause: Clause, is_reached: bool) -> bool {
    let program = &scenario.program;
    let rules = &program.queues[usize::from(queue)].rules;
    let readers = || {
        program
            .services
            .iter()
            .filter(|service| received(service).any(|own| own == queue))
    };
    let is_read = readers().next().is_some();
    let promises_order =
        || (scenario.promises.iter()).any(|promise| matches!(promise.kind, PromiseKind::InOrder { .. }));
    let mut all = program.services.iter().flat_map(requests);
    match clause {
        Clause::Overflow => rules.capacity.is_some(),
        Clause::Expires => is_reached,
        Clause::Expired => rules.expires.is_some() && !program.settings.queue(queue).has_default_retention,
        Clause::AckTimeout | Clause::PollTimeout => is_read && is_reached,
        Clause::Dedupe => all.any(|request| publishes_id_to(program, request, queue)),
        Clause::Nacks => {
            let mut own = readers().flat_map(requests);
            rules.attempts.is_some() && own.any(|request| matches!(request, Request::Nack { .. }))
        }
        Clause::Order => is_read && !rules.grouped,
        Clause::Partitions => is_read && (promises_order() || readers().any(|service| service.instances > 1)),
        _ => is_read,
    }
}

fn matters_for_client(
    scenario: &Scenario,
    service: &Service,
    broker: u16,
    clause: Clause,
    is_reached: bool,
    length: Millis,
) -> bool {
    let program = &scenario.program;
    let reads = reads(program, service, broker);
    let has_transactions = |service: &Service| {
        requests(service).any(|request| matches!(request, Request::Transaction { broker: own, .. } if *own == broker))
    };
    let mut publishes = requests(service).filter_map(|request| match request {
        Request::Publish {
            destination,
            asynchronous,
            ..
        } if broker_of(program, *destination) == broker => Some(*asynchronous),
        _ => None,
    });
    // Without such a fault every request gets an answer, so the client repeats nothing.
    let requests_fail = scenario.faults.iter().any(|line| {
        matches!(
            line.fault.kind(),
            FaultKind::LoseRequest | FaultKind::LoseReply | FaultKind::Down | FaultKind::Cut
        )
    });
    let acknowledges = reads && requests(service).any(|request| matches!(request, Request::Ack(_)));
    match clause {
        // A group that runs from the start has an offset, unless retention has passed it.
        Clause::StartsAt => {
            let expires = |queue: u16| {
                program.queues[usize::from(queue)]
                    .rules
                    .expires
                    .is_some_and(|time| time <= length)
            };
            reads && (service.from > 0 || received(service).any(expires))
        }
        Clause::Reads => reads && program.services.iter().any(has_transactions),
        Clause::TransactionTimeout => is_reached && has_transactions(service),
        Clause::SendBuffer => publishes.any(|asynchronous| asynchronous),
        Clause::Retries => requests_fail && (acknowledges || publishes.next().is_some()),
        Clause::Idempotence => requests_fail && publishes.next().is_some(),
        _ => reads,
    }
}

fn requests(service: &Service) -> impl Iterator<Item = &Request> {
    service.requests().map(|(_, _, request)| request)
}

fn received(service: &Service) -> impl Iterator<Item = u16> {
    service.triggers.iter().filter_map(|trigger| match trigger.kind {
        TriggerKind::Receive { queue, .. } => Some(queue),
        _ => None,
    })
}

fn broker_of(program: &Program, destination: Destination) -> u16 {
    match destination {
        Destination::Queue(queue) => program.queues[usize::from(queue)].broker,
        Destination::Topic(topic) => program.topics[usize::from(topic)].broker,
    }
}

fn publishes_id_to(program: &Program, request: &Request, queue: u16) -> bool {
    let Request::Publish {
        destination, fields, ..
    } = request
    else {
        return false;
    };
    let arrives = match *destination {
        Destination::Queue(own) => own == queue,
        Destination::Topic(topic) => program.topics[usize::from(topic)].queues.contains(&queue),
    };
    arrives && fields.iter().any(|(name, _)| &**name == "id")
}
