//! The wires of a program: where each service gets its work, and where its requests go.

use crate::base::texts::{self, Language};
use crate::model::program::design::Design;
use crate::model::program::{Program, Relation, Request, Service, TriggerKind};
use crate::model::sql::Statement;

/// The far end of a service's wire.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum WireTarget {
    Relation(Relation),
    Service(u16),
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Wire {
    pub service: u16,
    pub target: WireTarget,
    /// The service gets its work from there.
    pub is_inward: bool,
    /// The service sends its requests there.
    pub is_outward: bool,
    /// "publish".
    pub label: &'static str,
}

pub(super) fn wires(design: &Design<'_>, language: Language) -> Vec<Wire> {
    let mut wires = Vec::new();
    for (number, service) in (0..).zip(&design.scenario.program.services) {
        add_wires(design, (number, service), language, &mut wires);
    }
    wires
}

/// True for a service at which work enters the system.
pub(super) fn is_start(service: &Service) -> bool {
    let mut triggers = service.triggers.iter();
    triggers.any(|trigger| matches!(trigger.kind, TriggerKind::At { .. }))
}

fn add_wires(design: &Design<'_>, (number, service): (u16, &Service), language: Language, wires: &mut Vec<Wire>) {
    let program = &design.scenario.program;
    let mut add = |target: WireTarget, is_inward: bool, is_new_work: bool, label: &'static str| {
        match wires
            .iter_mut()
            .find(|wire| (wire.service, wire.target) == (number, target))
        {
            // An ack or a mark uses the wire that the work came by.
            Some(wire) if is_new_work && !wire.is_inward => wire.label = label,
            Some(wire) => wire.is_outward |= is_new_work,
            None => wires.push(Wire {
                service: number,
                target,
                is_inward,
                is_outward: !is_inward,
                label,
            }),
        }
    };
    for facts in design.blocks_of(number) {
        let label = match facts.kind {
            TriggerKind::Receive { .. } => match program.settings.intake(number, facts.block.trigger) {
                intake if intake.batch.is_some() => texts::wire_batch(language),
                intake if intake.handlers > 1 => texts::wire_parallel(language),
                _ => texts::wire_deliver(language),
            },
            TriggerKind::Follow { .. } => texts::wire_follow(language),
            _ => texts::wire_poll(language),
        };
        if let Some(source) = facts.source() {
            add(WireTarget::Relation(source), true, false, label);
        }
    }
    for (_, _, request) in service.requests() {
        let (label, is_new_work) = match request {
            Request::Sql { statement, .. } => match statement.main() {
                Statement::Insert(_) => (texts::wire_insert(language), true),
                Statement::Update(_) => (texts::wire_update(language), false),
                Statement::Delete(_) => (texts::wire_delete(language), false),
                _ => (texts::wire_select(language), false),
            },
            Request::Publish { .. } | Request::Redrive { .. } => (texts::wire_publish(language), true),
            _ => (texts::wire_call(language), true),
        };
        let own = targets(program, request)
            .into_iter()
            .filter(|target| *target != WireTarget::Service(number));
        own.for_each(|target| add(target, false, is_new_work, label));
    }
}

/// Returns the relations or the service that a request goes to, written tables first.
pub(super) fn targets(program: &Program, request: &Request) -> Vec<WireTarget> {
    let mut relations = program.written_by(request);
    match *request {
        Request::Sql { .. } => relations.extend(request.read_relations()),
        Request::Redrive { to, .. } => relations.push(Relation::Queue(to)),
        Request::CallService { service, .. } => return vec![WireTarget::Service(service)],
        // Its web hook takes another way.
        Request::CallOutside { .. } => relations.truncate(1),
        _ => {}
    }
    relations.into_iter().map(WireTarget::Relation).collect()
}
