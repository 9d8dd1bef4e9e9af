//! Evaluates the arguments of a request.

use super::super::protocol::{Payload, encode};
use super::interpreter::{Failed, Interpreter};
use crashpoint::base::value::{Name, Row, Value};
use crashpoint::model::expression::{ErrorClass, Expr, Failure};
use crashpoint::model::program::Request;
use crashpoint::model::program::TransactionAction::{CommitPrepared, Prepare, RollbackPrepared};
use std::rc::Rc;

impl Interpreter {
    pub(super) fn receipt(&mut self, task: u32, message: &Expr, line: u32) -> Result<(u16, u32), Failed> {
        let value = self.evaluate(task, message, line)?;
        let receipt = match &value {
            Value::Row(row) => row.get("receipt").cloned(),
            other => Some(other.clone()),
        };
        match receipt {
            Some(Value::Receipt { queue, delivery }) => Ok((queue, delivery)),
            _ => Err((line, Failure::new(ErrorClass::Error, "expected a received message"))),
        }
    }

    fn row(&mut self, task: u32, fields: &[(Name, Expr)], line: u32) -> Result<Row, Failed> {
        let names: Rc<[Name]> = fields.iter().map(|(name, _)| name.clone()).collect();
        let mut values = Vec::new();
        for (_, expr) in fields {
            values.push(self.evaluate(task, expr, line)?);
        }
        Ok(Row::new(names, values))
    }

    /// Returns the arguments of a request, and the variables of a SQL statement.
    pub(super) fn payload(
        &mut self,
        task: u32,
        line: u32,
        request: &Request,
    ) -> Result<(Payload, Vec<(Expr, Value)>), Failed> {
        let payload = match request {
            Request::Publish { fields, .. } => Payload::Row(encode(&Value::Row(self.row(task, fields, line)?))),
            Request::Ack(message) | Request::Nack { message, .. } | Request::Extend { message, .. } => {
                let (queue, delivery) = self.receipt(task, message, line)?;
                Payload::Delivery(queue, delivery)
            }
            Request::Confirm(handle) => match self.evaluate(task, handle, line)? {
                Value::Handle(number) => Payload::Handle(number),
                other => {
                    let detail = format!("expected the handle of an asynchronous publish, found {other}");
                    return Err((line, Failure::new(ErrorClass::Error, detail)));
                }
            },
            Request::CallOutside { outside, fields } => {
                let names = self.program.outsides[usize::from(*outside)].record.names.clone();
                let named: Vec<(Name, Expr)> = names.iter().cloned().zip(fields.iter().cloned()).collect();
                Payload::Row(encode(&Value::Row(self.row(task, &named, line)?)))
            }
            Request::CallService { arguments, .. } => {
                let mut values = Vec::new();
                for expr in arguments {
                    values.push(encode(&self.evaluate(task, expr, line)?));
                }
                Payload::Arguments(values)
            }
            Request::Transaction {
                action: Prepare(name) | CommitPrepared(name) | RollbackPrepared(name),
                ..
            } => Payload::Arguments(vec![encode(&self.evaluate(task, name, line)?)]),
            Request::Sleep(time) => match self.evaluate(task, time, line)? {
                Value::Interval(time) if time >= 0 => Payload::Time(time),
                other => {
                    let detail = format!("sleep expects a time, found {other}");
                    return Err((line, Failure::new(ErrorClass::Error, detail)));
                }
            },
            Request::Sql { parameters, .. } => {
                let mut values = Vec::new();
                for expr in parameters {
                    values.push((expr.clone(), self.evaluate(task, expr, line)?));
                }
                return Ok((Payload::Nothing, values));
            }
            _ => Payload::Nothing,
        };
        Ok((payload, Vec::new()))
    }
}
