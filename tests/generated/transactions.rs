//! No request takes effect outside a transaction that its pass believes open. Read from the trace, without the engine's own state.

use crashpoint::engine::simulation::Trace;
use crashpoint::engine::simulation::trace::{EventKind, Party, StepOutcome};
use crashpoint::model::expression::ErrorClass;
use crashpoint::model::program::{Instruction, Program, Relation, Request, TransactionAction};
use crashpoint::model::sql::Statement;
use std::collections::BTreeSet;

enum Command {
    Begin,
    /// `commit` or `prepare transaction`.
    End,
    Rollback,
    Write,
}

/// None for a request that no transaction holds back: an asynchronous publish may be older than it, and a log is written at once.
fn command(program: &Program, request: &Request) -> Option<Command> {
    match request {
        Request::Sql { statement, .. } => match statement {
            Statement::Begin(_) => Some(Command::Begin),
            Statement::Commit | Statement::PrepareTransaction(_) => Some(Command::End),
            Statement::Rollback => Some(Command::Rollback),
            _ => Some(Command::Write),
        },
        Request::Transaction { broker, .. } if program.settings.broker(*broker).no_transactions => None,
        Request::Transaction { action, .. } => match action {
            TransactionAction::Begin => Some(Command::Begin),
            TransactionAction::Commit | TransactionAction::Prepare(_) => Some(Command::End),
            TransactionAction::Rollback => Some(Command::Rollback),
            _ => None,
        },
        Request::Publish {
            asynchronous: false, ..
        } => {
            let has_log = program.queues.iter().any(|queue| queue.rules.partitions.is_some());
            (!has_log).then_some(Command::Write)
        }
        _ => None,
    }
}

pub fn no_write_leaves_its_transaction(trace: &Trace) {
    let (program, history) = (&*trace.program, trace.history());
    let tables = (0..).zip(&program.databases).flat_map(|(database, schema)| {
        (0..schema.tables.len() as u16).map(move |table| Relation::Table { database, table })
    });
    let relations: Vec<Relation> = tables
        .chain((0..program.queues.len() as u16).map(Relation::Queue))
        .collect();
    for pass in &history.passes {
        let code = &program.service_of(pass.instance).expect("a service").code;
        let mut open: BTreeSet<Party> = BTreeSet::new();
        for id in &pass.steps {
            let (Some(step), EventKind::Step { outcome, .. }) = (history.step(*id), &trace.events[*id as usize].kind)
            else {
                continue;
            };
            let Instruction::Step { request, .. } = &code[step.pc as usize] else {
                continue;
            };
            let (Some(party), Some(command)) = (program.party_of(request), command(program, request)) else {
                continue;
            };
            let is_answered = match outcome {
                StepOutcome::Failed(failure) => !matches!(failure.class, ErrorClass::Timeout | ErrorClass::Unreachable),
                StepOutcome::RequestLost { .. } | StepOutcome::ReplyLost { .. } => false,
                _ => true,
            };
            match command {
                Command::Begin if *outcome == StepOutcome::Ok => _ = open.insert(party),
                Command::End if is_answered => _ = open.remove(&party),
                Command::Rollback => _ = open.remove(&party),
                Command::Write if open.contains(&party) => {
                    let mut facts = relations.iter().flat_map(|relation| trace.last.facts(*relation).iter());
                    assert!(
                        facts.all(|fact| fact.stamp.event != *id),
                        "write stays in its transaction: event {id}"
                    );
                }
                _ => {}
            }
        }
    }
}
