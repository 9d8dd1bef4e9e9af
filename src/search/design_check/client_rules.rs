//! Rules of the simulation that differ between client libraries or server settings. A result names each rule that its run has used.
//!
//! A row is here only if the text itself states the rule, if the other rule needs a setting that the text does not name, or if no
//! server can confirm it. All other defaults are tried: see `product_rules`.

use crate::base::value::Value;
use crate::engine::simulation::trace::{Event, EventKind, Party};
use crate::engine::simulation::{Pass, PassOutcome, Trace};
use crate::model::expression::{TypeDetail, normal_uuid};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{
    BrokerSchema, FaultKind, PromiseKind, QueueSchema, Relation, Request, Scenario, TriggerKind,
};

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

static RULES: [ClientRule; 10] = [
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
        name: "confirms",
        applies: relies_on_confirms,
        was_used: |_, _| true,
    },
    ClientRule {
        name: "known-ids",
        applies: |design| receives(design, "jetstream", |_| true) && has_fault(design, &[FaultKind::Down]),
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
            receives(design, "artemis", |_| true)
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
        name: "closed-session",
        applies: |design| receives(design, "servicebus", |queue| queue.rules.grouped),
        was_used: |_, trace| {
            has(trace, |kind| matches!(kind, EventKind::Exit { .. }))
                && has(trace, |kind| matches!(kind, EventKind::Exhausted { .. }))
        },
    },
    ClientRule {
        name: "seek",
        applies: |design| receives(design, "kafka", |_| true),
        was_used: |_, trace| {
            let mut passes = trace.history().passes.iter();
            passes.any(|pass| pass.message.is_some() && matches!(pass.end, PassOutcome::Failed(_)))
        },
    },
    ClientRule {
        name: "single-ack",
        applies: |design| receives(design, "artemis", |_| true),
        was_used: |_, trace| acknowledges_behind_open_message(trace),
    },
    ClientRule {
        name: "persistent",
        applies: |design| {
            receives(design, "rabbitmq", |queue| !queue.rules.volatile) && has_fault(design, &[FaultKind::Down])
        },
        was_used: |design, trace| {
            let is_classic = |own: &BrokerSchema| own.product.is_some_and(|product| product.name == "rabbitmq");
            design.program.brokers.iter().any(is_classic) && outlasts_restart(trace)
        },
    },
    // A long poll of a process that has ended can still take a message. That costs one attempt, so only a queue with one loses it.
    ClientRule {
        name: "open-poll",
        applies: |design| receives(design, "sqs", |queue| queue.rules.attempts == Some(1)),
        was_used: |_, trace| {
            has(trace, |kind| {
                matches!(kind, EventKind::Exit { .. } | EventKind::Crash { .. })
            })
        },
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

/// True if a service receives from such a queue of a product whose name begins so.
fn receives(design: &Scenario, product: &str, is_it: impl Fn(&QueueSchema) -> bool) -> bool {
    triggers(design).any(|kind| {
        let TriggerKind::Receive { queue, .. } = kind else {
            return false;
        };
        let is_of_product = design
            .program
            .product_of(*queue)
            .is_some_and(|found| found.name.starts_with(product));
        is_of_product && is_it(&design.program.queues[usize::from(*queue)])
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

/// A message from before an outage of its broker is delivered after it.
fn outlasts_restart(trace: &Trace) -> bool {
    let is_outage = |event: &Event| {
        matches!(
            event.kind,
            EventKind::Down {
                party: Party::Broker(_),
                ..
            }
        )
    };
    let Some(outage) = trace.events.iter().position(is_outage) else {
        return false;
    };
    trace.events[outage..].iter().any(|event| {
        let EventKind::Delivery { queue, message, .. } = event.kind else {
            return false;
        };
        let mut facts = trace.last.facts(Relation::Queue(queue)).iter();
        facts.any(|fact| fact.identity == u64::from(message) && (fact.stamp.event as usize) < outage)
    })
}

/// A block publishes to RabbitMQ, and then marks, deletes, commits or acknowledges what would let it publish again. Or it handles
/// the error of that publish.
fn relies_on_confirms(design: &Scenario) -> bool {
    let program = &design.program;
    let is_publish = |request: &Request| match (request, program.party_of(request)) {
        (
            Request::Publish {
                asynchronous: false, ..
            },
            Some(Party::Broker(broker)),
        ) => program.brokers[usize::from(broker)]
            .product
            .is_some_and(|product| product.name.starts_with("rabbitmq")),
        _ => false,
    };
    TriggerBlock::all(program).any(|block| {
        let requests = || block.steps(program).map(|(.., request)| request);
        let has_transaction = requests().any(|request| matches!(request, Request::Transaction { .. }));
        let mut later = requests().skip_while(|request| !is_publish(request));
        let mut publishes = block.steps(program).filter(|(.., request)| is_publish(request));
        let handles_error = publishes.any(|(pc, ..)| block.service(program).handlers_of(pc).next().is_some());
        !has_transaction
            && (handles_error || later.any(|request| matches!(request, Request::Sql { .. } | Request::Ack(_))))
    })
}
