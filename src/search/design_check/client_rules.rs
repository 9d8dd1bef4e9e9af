//! Rules of the simulation that differ between client libraries or server settings. A result names each rule that it depends on.
//!
//! The design is swept again with the other rule where the engine has that. Otherwise its run shows whether the rule was used.

use crate::base::value::Value;
use crate::engine::simulation::trace::{Event, EventKind, Party, StepOutcome};
use crate::engine::simulation::{Pass, PassOutcome, Trace};
use crate::language::outline::{Block, Outline, Words};
use crate::model::expression::{TypeDetail, normal_uuid};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::settings::{OtherRule, Settings};
use crate::model::program::{
    BrokerSchema, Fault, FaultKind, Instruction, PromiseKind, QueueSchema, Relation, Request, Scenario, Service,
    TriggerKind,
};
use std::rc::Rc;

pub(super) struct ClientRule {
    /// Key of the message `assumes-client`.
    pub name: &'static str,
    /// False where it cannot matter.
    applies: fn(&Scenario) -> bool,
    pub test: RuleTest,
}

pub(super) enum RuleTest {
    /// More runs break a promise with these settings.
    Sweep(fn(&mut Settings)),
    /// The run of the text has used the rule.
    Run(fn(&Scenario, &Outline<'_>, &Trace) -> bool),
}

static RULES: [ClientRule; 18] = [
    ClientRule {
        name: "left-out",
        applies: |design| {
            let mut parts = design.program.settings.left_out.iter();
            parts.any(|part| part.reason.is_assumption())
        },
        test: RuleTest::Run(|_, _, _| true),
    },
    ClientRule {
        name: "uuid-placeholder",
        applies: |design| design.program.table_columns(TypeDetail::Uuid).next().is_some(),
        test: RuleTest::Run(|_, _, trace| stores_other_text_as_uuid(trace)),
    },
    ClientRule {
        name: "confirms",
        applies: relies_on_confirms,
        test: RuleTest::Run(|_, _, _| true),
    },
    ClientRule {
        name: "rebalance-in-poll",
        applies: |design| receives(design, "kafka", |queue| queue.rules.lease.is_some()),
        test: RuleTest::Run(|_, _, trace| {
            trace
                .history()
                .passes
                .iter()
                .any(|pass| begins_long_poll(trace, pass) == Some(true))
        }),
    },
    ClientRule {
        name: "wait",
        applies: |design| {
            has_fault(design, &[FaultKind::Down, FaultKind::Cut])
                && receives(design, "", |queue| queue.rules.attempts.is_some())
        },
        test: RuleTest::Sweep(|settings| settings.other_rule = Some(OtherRule::NoWait)),
    },
    ClientRule {
        name: "prefetch",
        applies: |design| {
            let prefetches = triggers(design).any(|kind| matches!(kind, TriggerKind::Receive { prefetch: 2.., .. }));
            prefetches
                && receives(design, "rabbitmq", |_| true)
                && design
                    .faults
                    .iter()
                    .any(|line| !line.fault.kind().is_replaced_in_sweeps())
        },
        test: RuleTest::Sweep(|settings| settings.other_rule = Some(OtherRule::KeepsPrefetched)),
    },
    ClientRule {
        name: "open-messages",
        applies: |design| {
            let mut code = design.program.services.iter().flat_map(|service| &service.code);
            receives(design, "rabbitmq", |_| true)
                && code.any(|own| matches!(own, Instruction::Unless { .. } | Instruction::Jump(_)))
        },
        test: RuleTest::Sweep(|settings| settings.other_rule = Some(OtherRule::CountsOpenMessages)),
    },
    ClientRule {
        name: "abandon",
        applies: |design| receives(design, "servicebus", |_| true),
        test: RuleTest::Sweep(|settings| settings.other_rule = Some(OtherRule::Abandons)),
    },
    ClientRule {
        name: "lock-after-crash",
        applies: |design| receives(design, "servicebus", |_| true),
        test: RuleTest::Sweep(|settings| {
            settings
                .queues
                .iter_mut()
                .for_each(|queue| queue.lease_ends_with_connection = false)
        }),
    },
    ClientRule {
        name: "lock-in-cut",
        applies: |design| has_fault(design, &[FaultKind::Cut]),
        test: RuleTest::Run(frees_locks_in_cut),
    },
    ClientRule {
        name: "batch",
        applies: |design| {
            let mut code = design.program.services.iter().flat_map(|service| &service.code);
            code.any(|own| matches!(own, Instruction::ForStart { .. })) && !design.program.databases.is_empty()
        },
        test: RuleTest::Run(fails_in_batch),
    },
    ClientRule {
        name: "known-ids",
        applies: |design| receives(design, "jetstream", |_| true) && has_fault(design, &[FaultKind::Down]),
        test: RuleTest::Run(|_, _, trace| {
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
        }),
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
        test: RuleTest::Run(|_, _, trace| {
            has(trace, |kind| {
                matches!(kind, EventKind::Delivery { deliveries: 2.., .. })
            })
        }),
    },
    ClientRule {
        name: "closed-session",
        applies: |design| receives(design, "servicebus", |queue| queue.rules.grouped),
        test: RuleTest::Run(|_, _, trace| {
            has(trace, |kind| matches!(kind, EventKind::Exit { .. }))
                && has(trace, |kind| matches!(kind, EventKind::Exhausted { .. }))
        }),
    },
    ClientRule {
        name: "seek",
        applies: |design| receives(design, "kafka", |_| true),
        test: RuleTest::Run(|_, _, trace| {
            let mut passes = trace.history().passes.iter();
            passes.any(|pass| pass.message.is_some() && matches!(pass.end, PassOutcome::Failed(_)))
        }),
    },
    ClientRule {
        name: "single-ack",
        applies: |design| receives(design, "artemis", |_| true),
        test: RuleTest::Run(|_, _, trace| acknowledges_behind_open_message(trace)),
    },
    ClientRule {
        name: "persistent",
        applies: |design| {
            receives(design, "rabbitmq", |queue| !queue.rules.volatile) && has_fault(design, &[FaultKind::Down])
        },
        test: RuleTest::Run(|design, _, trace| {
            let is_classic = |own: &BrokerSchema| own.product.is_some_and(|product| product.name == "rabbitmq");
            design.program.brokers.iter().any(is_classic) && outlasts_restart(trace)
        }),
    },
    // A long poll of a process that has ended can still take a message. That costs one attempt, so only a queue with one loses it.
    ClientRule {
        name: "open-poll",
        applies: |design| receives(design, "sqs", |queue| queue.rules.attempts == Some(1)),
        test: RuleTest::Run(|_, _, trace| {
            has(trace, |kind| {
                matches!(kind, EventKind::Exit { .. } | EventKind::Crash { .. })
            })
        }),
    },
];

impl ClientRule {
    /// The rules that can matter for a design.
    pub fn of(design: &Scenario) -> impl Iterator<Item = &'static ClientRule> {
        RULES.iter().filter(|rule| (rule.applies)(design))
    }
}

pub(super) fn with_settings(design: &Scenario, change: impl FnOnce(&mut Settings)) -> Scenario {
    let mut design = design.clone();
    change(Rc::make_mut(&mut Rc::make_mut(&mut design.program).settings));
    design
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

/// True if a service receives from such a queue of a product whose name begins so. An empty name stands for any broker.
fn receives(design: &Scenario, product: &str, is_it: impl Fn(&QueueSchema) -> bool) -> bool {
    triggers(design).any(|kind| {
        let TriggerKind::Receive { queue, .. } = kind else {
            return false;
        };
        let queue = &design.program.queues[usize::from(*queue)];
        let own = design.program.brokers[usize::from(queue.broker)].product;
        own.map_or("", |own| own.name).starts_with(product) && is_it(queue)
    })
}

/// The SQL steps of a run, each with its service, line and outcome.
fn statements(trace: &Trace) -> impl Iterator<Item = (&Service, u32, &StepOutcome)> {
    trace.events.iter().filter_map(|event| {
        let EventKind::Step {
            step, line, outcome, ..
        } = &event.kind
        else {
            return None;
        };
        let service = trace.program.service_of(event.instance?)?;
        matches!(service.request(*step, *line)?, Request::Sql { .. }).then_some((service, *line, outcome))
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

/// A service that has transactions or locks loses a statement in a cut, and another process uses its database.
fn frees_locks_in_cut(design: &Scenario, outline: &Outline<'_>, trace: &Trace) -> bool {
    let mut lost = statements(trace)
        .filter(|(.., outcome)| matches!(outcome, StepOutcome::RequestLost { .. } | StepOutcome::ReplyLost { .. }));
    lost.any(|(service, ..)| {
        let is_cut = |fault: &Fault| matches!(fault, Fault::Cut(one, other, ..) if *one == service.name || *other == service.name);
        let blocks = outline.declared("service").filter(|block| *block.name() == *service.name).flat_map(Block::descendants);
        let mut words = blocks.flat_map(|block| &block.words);
        let shares = |other: &&Service| other.databases.iter().any(|database| service.databases.contains(database));
        let users: u32 = design.program.services.iter().filter(shares).map(|other| u32::from(other.instances)).sum();
        users > 1 && trace.faults().iter().any(is_cut) && words.any(|word| word.is("begin") || word.text.contains("advisory_lock"))
    })
}

fn fails_in_batch(_: &Scenario, outline: &Outline<'_>, trace: &Trace) -> bool {
    let blocks = outline.declared("service").flat_map(Block::descendants);
    let batches = Vec::from_iter(
        blocks
            .filter(|block| block.words.has("for each"))
            .map(|block| block.line),
    );
    statements(trace).any(|(_, line, outcome)| batches.contains(&line) && matches!(outcome, StepOutcome::Failed(_)))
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

/// True if the records that wait at the start of a pass need longer than the poll timeout, and a rebalance comes before that ends.
fn begins_long_poll(trace: &Trace, pass: &Pass) -> Option<bool> {
    let (queue, message) = pass.message?;
    let timeout = trace.program.queues[usize::from(queue)].rules.lease?;
    let later = trace.events.get(pass.received_at() as usize..)?;
    let began = later.first()?.at;
    let work = trace.events.get(pass.last_event()? as usize)?.at - began;
    let waiting = trace
        .last
        .facts(Relation::Queue(queue))
        .iter()
        .filter(|fact| fact.identity >= message && fact.stamp.at <= began);

    let mut in_poll = later.iter().take_while(|event| event.at < began + timeout);
    let is_rebalance =
        |event: &Event| matches!(event.kind, EventKind::Rebalanced { queue: rebalanced, .. } if rebalanced == queue);
    Some(work.saturating_mul(waiting.count() as i64) > timeout && in_poll.any(is_rebalance))
}
