//! One step: a request is sent, takes effect at its party, and its reply returns.
//!
//! Sent at t, effect at t + 1 ms (+ delay, + processing time of the party), reply 1 ms later.

use super::trace::Party;
use super::world::Payload;
use crate::base::value::{Name, Row, Value};
use crate::model::expression::{ErrorClass, Failure};
use crate::model::program::{Program, Request};
use crate::model::sql::Statement;
use std::rc::Rc;

mod ack_retry;
mod arrive;
mod atomic_batch;
mod batch;
mod batch_retry;
mod call;
mod effect;
mod give_up;
mod outside_call;
mod parties;
mod send;
mod transaction;
mod unsafe_publish;

type StepAnswer = Result<Value, Failure>;

/// Condition under which a request shows that a poll has found work. Polls without work are recorded as idle.
#[derive(Clone, Copy, PartialEq, Eq)]
enum PollActivity {
    /// Neither reads nor changes data (begin, commit, sleep…).
    Never,
    /// Reads and conditional changes: if there was a row.
    WithRows,
    /// All others, when they are sent.
    Always,
}

fn poll_activity(request: &Request) -> PollActivity {
    match request {
        Request::Sleep(_) | Request::Transaction { .. } => PollActivity::Never,
        Request::Sql { statement, .. } => match statement.main() {
            Statement::Begin(_)
            | Statement::Commit
            | Statement::Rollback
            | Statement::Savepoint(_)
            | Statement::RollbackTo(_)
            | Statement::PrepareTransaction(_)
            | Statement::CommitPrepared(_)
            | Statement::RollbackPrepared(_) => PollActivity::Never,
            Statement::Select(_) | Statement::Update(_) | Statement::Delete(_) => PollActivity::WithRows,
            Statement::With(_) => PollActivity::Always,
            Statement::Insert(_) => PollActivity::Always,
        },
        _ => PollActivity::Always,
    }
}

/// The party that receives a request; none for a local step.
pub(super) fn party_of(program: &Program, request: &Request, payload: &Payload) -> Option<Party> {
    match (request, payload) {
        (_, payload) if payload.is_local() => None,
        (Request::CallService { service, .. }, _) => Some(Party::Service(*service)),
        (_, Payload::Receipt(queue, _)) => Some(Party::Broker(program.queues[usize::from(*queue)].broker)),
        _ => program.party_of(request),
    }
}

fn rows_of(answer: &StepAnswer) -> Option<u32> {
    match answer {
        Ok(Value::List(rows)) => Some(rows.len() as u32),
        Ok(Value::Int(count)) => u32::try_from(*count).ok(),
        _ => None,
    }
}

fn timeout(detail: &str) -> Failure {
    Failure::new(ErrorClass::Timeout, detail)
}

/// A row with these columns. Missing fields are null.
fn row_with_columns<'a>(names: &Rc<[Name]>, fields: impl Iterator<Item = (&'a Name, Value)>) -> Row {
    let mut values = vec![Value::Null; names.len()];
    for (name, value) in fields {
        if let Some(position) = names.iter().position(|known| known == name) {
            values[position] = value;
        }
    }
    Row::new(names.clone(), values)
}
