//! Scenarios that the harness cannot run, with reasons. Words without effect in a product are in the engine's notes
//! instead.

use super::broker::refuses_when_full;
use super::systems::{QUORUM, server_of};
use crashpoint::model::program::TransactionAction::{Begin, Commit, Rollback};
use crashpoint::model::program::settings::{ClientSettings, QueueSettings};
use crashpoint::model::program::{
    Exhausted, Fault, FollowStart, Instruction, Intake, Program, QueueSchema, Request, Scenario, Service, TriggerKind,
};

/// Returns the reason if the harness cannot run the scenario on this system. `program` is its text without `like`.
pub fn unsupported(scenario: &Scenario, program: &Program, system: &str) -> Option<&'static str> {
    let code = || program.services.iter().flat_map(|service| &service.code);
    let requests = || {
        code().filter_map(|instruction| match instruction {
            Instruction::Step { request, .. } => Some(request),
            _ => None,
        })
    };
    let receives = |service: &Service| {
        let kinds = service.triggers.iter().map(|trigger| &trigger.kind);
        kinds
            .into_iter()
            .any(|kind| matches!(kind, TriggerKind::Receive { .. }))
    };
    if system == "nats" && !program.services.iter().any(receives) {
        return Some("nobody receives a message; the scenario runs with the other systems");
    }
    let transacts = |request: &Request| matches!(request, Request::Transaction { .. });
    if server_of(system) != "rabbitmq" && requests().any(transacts) {
        return Some("NATS has no transactions");
    }
    let limits = |instruction: &Instruction| matches!(instruction, Instruction::Step { within: Some(_), .. });
    if code().any(limits) {
        return Some("the clients of the harness have no timeout of their own");
    }
    if program.databases.iter().any(|schema| schema.has_transaction_ids) {
        return Some("ids of transactions differ between servers");
    }
    let sends_back = |request: &Request| matches!(request, Request::Redrive { .. });
    if requests().any(sends_back) {
        return Some("redrive of dead letters is not supported");
    }
    if requests().any(|request| matches!(request, Request::Publish { after: Some(_), .. })) {
        return Some("these versions do not support delayed publishes");
    }
    let prepares = |request: &Request| matches!(request, Request::Transaction { action, .. } if !matches!(action, Begin | Commit | Rollback));
    if requests().any(prepares) {
        return Some("RabbitMQ has no two-phase commit");
    }
    let special = |(queue, schema): (u16, &QueueSchema)| {
        let rules = &schema.rules;
        let limited = rules.capacity.is_some() && !can_limit(program, queue, system);
        limited || rules.expires.is_some() || rules.partitions.is_some()
    };
    if (0..).zip(&program.queues).any(special) {
        return Some("expiry, partitions, and this combination of capacity with other rules are not supported");
    }
    let draws = |service: &Service| {
        service
            .memory
            .iter()
            .any(|(_, initial)| format!("{initial:?}").contains("Fresh"))
    };
    if program.services.iter().any(draws) {
        return Some("`fresh` in `memory` is not supported");
    }
    if scenario
        .faults
        .iter()
        .any(|line| matches!(line.fault, Fault::Cut(..) | Fault::Stop(..)))
    {
        return Some("cuts and graceful shutdowns are not supported");
    }
    if !scenario.faults.iter().all(|line| can_inject(&line.fault)) {
        return Some("a real broker cannot be made to copy or reorder a message");
    }
    let only_receives = |service: &Service| {
        let mut kinds = service.triggers.iter().map(|trigger| &trigger.kind);
        kinds.all(|kind| matches!(kind, TriggerKind::Receive { .. }))
    };
    if (program.services.iter()).any(|service| service.from > 0 && !only_receives(service)) {
        return Some("of the services that start later, only receivers are supported");
    }
    let sends_batch = |instruction: &Instruction| matches!(instruction, Instruction::SendBatch { .. });
    let is_plain_batch = |(&(service, trigger), intake): (&(u16, u16), &Intake)| {
        let kind = &program.services[usize::from(service)].triggers[usize::from(trigger)].kind;
        let fetches_ahead = !matches!(kind, TriggerKind::Receive { prefetch: 1, .. });
        intake.handlers == 1 && intake.within.is_none() && !fetches_ahead && system != "nats"
    };
    if !program.settings.intakes.iter().all(is_plain_batch) || code().any(sends_batch) {
        return Some(
            "`parallel`, a `batch` that waits or prefetches, and requests with several entries are not supported",
        );
    }
    if code().any(|instruction| matches!(instruction, Instruction::Spawn(_))) {
        return Some("`keep` with a block is not supported");
    }
    let mut triggers = program.services.iter().flat_map(|service| &service.triggers);
    if triggers.any(|trigger| {
        matches!(
            trigger.kind,
            TriggerKind::Follow {
                after: Some(FollowStart::End),
                ..
            }
        )
    }) {
        return Some("followers that start at the end are not supported");
    }
    let mut copied = program.topics.iter().flat_map(|topic| &topic.queues);
    if system == "jetstream" && copied.any(|queue| program.queues[usize::from(*queue)].rules.volatile) {
        return Some("a recreated stream in memory copies all messages from its source again");
    }
    unsupported_setting(program).or_else(|| unsupported_pause(scenario, system))
}

fn can_inject(fault: &Fault) -> bool {
    use Fault::{Crash, Delay, Down, LoseReply, LoseRequest, Pause, Refuse};
    matches!(
        fault,
        Crash(..) | Pause(..) | Down(..) | LoseRequest(_) | LoseReply(_) | Refuse(_) | Delay(..)
    )
}

/// Only `overflow` is set on the servers, so a new setting is refused until the harness knows it.
fn unsupported_setting(program: &Program) -> Option<&'static str> {
    let settings = &program.settings;
    let is_set = |(queue, schema): (u16, &QueueSchema)| {
        let mut others = settings.queue(queue);
        others.drops_oldest = false;
        others != QueueSettings::default() || schema.rules.ack_timeout.is_some()
    };
    if (0..).zip(&program.queues).any(is_set) {
        return Some("the harness sets no setting of a queue but `overflow`");
    }
    let is_set = settings.clients.iter().flatten().copied().any(|mut client| {
        // The clients of the harness have confirms and persistence.
        client.confirms.take_if(|is_on| *is_on);
        client.persistence.take_if(|is_on| *is_on);
        client != ClientSettings::default()
    });
    is_set.then_some("the clients of the harness have no settings")
}

fn unsupported_pause(scenario: &Scenario, system: &str) -> Option<&'static str> {
    let heartbeat = scenario.program.brokers.iter().find_map(|broker| broker.heartbeat)?;
    let mut pauses = scenario.faults.iter().filter_map(|line| match line.fault {
        Fault::Pause(_, time) => Some(time),
        _ => None,
    });
    match server_of(system) {
        // The server looks once in each timeout, and the last heartbeat may be half a timeout old.
        "rabbitmq" => pauses
            .any(|pause| heartbeat * 3 / 2 < pause && pause <= heartbeat * 3)
            .then_some("after a pause of 90 to 180 seconds the real connection may be open or closed"),
        _ => pauses
            .any(|pause| pause > heartbeat)
            .then_some("the server pings its clients every two minutes, and a pause is longer"),
    }
}

/// RabbitMQ reports what a full queue refuses only with a dead-letter queue of the harness, which quorum queues do not support. The copies of a
/// JetStream topic wait until a full stream has room.
fn can_limit(program: &Program, queue: u16, system: &str) -> bool {
    let schema = &program.queues[usize::from(queue)];
    match server_of(system) {
        "rabbitmq" if !refuses_when_full(program, queue) => true,
        "rabbitmq" => system != QUORUM && !matches!(schema.exhausted, Exhausted::Dead(_)),
        _ => program.topics.iter().all(|topic| !topic.queues.contains(&queue)),
    }
}
