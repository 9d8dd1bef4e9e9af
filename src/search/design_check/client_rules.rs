//! Rules of the simulation that differ between client libraries or server settings. A result names each rule that its run has used.
//!
//! A row is here only if the text itself states the rule, or if the other rule needs a setting that the text does not name. All other
//! defaults are tried: see `product_rules` and `fault_plan`.

use crate::base::value::Value;
use crate::engine::simulation::trace::{Event, EventKind, Party};
use crate::engine::simulation::{Pass, PassOutcome, Trace};
use crate::model::expression::{TypeDetail, normal_uuid};
use crate::model::program::{FaultKind, PromiseKind, Request, Scenario, TriggerKind};

/// The assumption that an outage can give a design; a key of the same message as the names of the rules.
pub(super) const DEAD_LETTERS: &str = "dead-letters";

pub(super) struct ClientRule {
    /// Key of the message `assumes-client`.
    pub name: &'static str,
    /// False where it cannot matter.
    applies: fn(&Scenario) -> bool,
    /// True if the run of the text has used the rule.
    pub was_used: fn(&Scenario, &Trace) -> bool,
}

static RULES: [ClientRule; 6] = [
    ClientRule {
        name: "left-out",
        applies: |design| {
            let mut parts = design.program.settings.left_out.iter();
            parts.any(|part| part.reason.is_assumption())
        },
        was_used: |_, _| true,
    },
    ClientRule {
        name: "uuid-placeholder",
        applies: |design| design.program.table_columns(TypeDetail::Uuid).next().is_some(),
        was_used: |_, trace| stores_other_text_as_uuid(trace),
    },
    ClientRule {
        name: "known-ids",
        applies: |design| receives(design, "jetstream") && has_fault(design, &[FaultKind::Down]),
        was_used: |_, trace| {
            let is_restart = |event: &Event| {
                matches!(
                    event.kind,
                    EventKind::Up {
                        party: Party::Broker(_)
                    }
                )
            };
            let mut later = trace.events.iter().skip_while(|event| !is_restart(event));
            later.any(|event| matches!(event.kind, EventKind::Discarded { copy_of: Some(_), .. }))
        },
    },
    ClientRule {
        name: "redelivery-delay",
        applies: |design| {
            receives(design, "artemis")
                && design
                    .promises
                    .iter()
                    .any(|own| matches!(own.kind, PromiseKind::InOrder { .. }))
        },
        was_used: |_, trace| {
            has(trace, |kind| {
                matches!(kind, EventKind::Delivery { deliveries: 2.., .. })
            })
        },
    },
    ClientRule {
        name: "seek",
        applies: |design| receives(design, "kafka"),
        was_used: |_, trace| {
            let mut passes = trace.history().passes.iter();
            passes.any(|pass| pass.message.is_some() && matches!(pass.end, PassOutcome::Failed(_)))
        },
    },
    ClientRule {
        name: "single-ack",
        applies: |design| receives(design, "artemis"),
        was_used: |_, trace| acknowledges_behind_open_message(trace),
    },
];

impl ClientRule {
    /// The rules that can matter for a design.
    pub fn of(design: &Scenario) -> impl Iterator<Item = &'static ClientRule> {
        RULES.iter().filter(|rule| (rule.applies)(design))
    }
}

fn has_fault(design: &Scenario, kinds: &[FaultKind]) -> bool {
    design.faults.iter().any(|line| kinds.contains(&line.fault.kind()))
}

fn has(trace: &Trace, is_it: impl Fn(&EventKind) -> bool) -> bool {
    trace.events.iter().any(|event| is_it(&event.kind))
}

fn triggers(design: &Scenario) -> impl Iterator<Item = &TriggerKind> {
    design
        .program
        .services
        .iter()
        .flat_map(|service| &service.triggers)
        .map(|trigger| &trigger.kind)
}

/// True if a service receives from a queue of this product.
fn receives(design: &Scenario, product: &str) -> bool {
    triggers(design).any(|kind| {
        let TriggerKind::Receive { queue, .. } = kind else {
            return false;
        };
        design
            .program
            .product_of(*queue)
            .is_some_and(|found| found.name == product)
    })
}

fn stores_other_text_as_uuid(trace: &Trace) -> bool {
    trace.program.table_columns(TypeDetail::Uuid).any(|column| {
        let mut values = trace
            .last
            .facts(column.table)
            .iter()
            .map(|fact| &fact.row.values()[column.position]);
        values.any(|value| matches!(value, Value::Text(text) if normal_uuid(text).is_none()))
    })
}

/// A process has left a message without an answer, and acknowledges a later one.
fn acknowledges_behind_open_message(trace: &Trace) -> bool {
    let has =
        |pass: &Pass, is_it: fn(&Request) -> bool| pass.steps.iter().filter_map(|id| trace.request(*id)).any(is_it);
    let passes = &trace.history().passes;
    passes.iter().enumerate().any(|(at, pass)| {
        let is_answered = has(pass, |own| matches!(own, Request::Ack(_) | Request::Nack { .. }));
        let mut later = passes[at..]
            .iter()
            .filter(|later| later.instance == pass.instance && later.message != pass.message);
        pass.message.is_some()
            && pass.end == PassOutcome::Done
            && !is_answered
            && later.any(|later| has(later, |own| matches!(own, Request::Ack(_))))
    })
}
