//! The further rules with which the reader follows the order of uuids through rows, messages and JSON.

use super::super::Holder;
use super::Reader;
use crate::base::value::{Name, Value};
use crate::model::expression::{Expr, Function, Operator, UUID_PREFIXES};
use crate::model::program::{Relation, Request, TriggerKind};

impl Reader<'_> {
    /// Passes messages to their dead-letter queues and receivers.
    pub(super) fn follow_messages(&mut self) {
        let program = self.program;
        for queue in 0..program.queues.len() as u16 {
            let sources = program.sources_of_dead_letters(queue).map(Holder::Messages);
            self.copy(sources.collect(), Holder::Messages(queue));
        }
        for (number, service) in (0..).zip(&program.services) {
            for trigger in &service.triggers {
                if let TriggerKind::Receive { queue, message, .. } = trigger.kind {
                    self.copy(vec![Holder::Messages(queue)], Holder::Local(number, message));
                }
            }
        }
    }

    /// Passes the rows of a request to its result, or to its queues.
    pub(super) fn follow_rows(&mut self, request: &Request, result: &mut Vec<Holder>) {
        match *request {
            Request::Sql { .. } => result.push(self.rows.clone()),
            Request::Redrive { from, to } => self.copy(vec![Holder::Messages(from)], Holder::Messages(to)),
            _ => {
                for relation in self.program.written_by(request) {
                    if let Relation::Queue(queue) = relation {
                        self.copy(vec![self.rows.clone()], Holder::Messages(queue));
                    }
                }
            }
        }
    }

    /// Returns the holders that give a value its place in an order. `None` where the usual rules hold.
    pub(super) fn sources_of_order(&mut self, expr: &Expr) -> Option<Vec<Holder>> {
        use Function::{FieldOfEach, JsonObject, JsonPart, JsonText};
        let [version_4, _] = UUID_PREFIXES;
        Some(match (expr, expr.as_call()) {
            (Expr::Call(Function::Fresh, prefix), _) if *prefix == [Expr::Literal(Value::text(version_4))] => {
                vec![Holder::Uuid]
            }
            (Expr::Call(Function::Length | Function::Cardinality | Function::Hash | Function::Md5, _), _) => Vec::new(),
            // The beginning of a text decides.
            (Expr::Binary(Operator::Concatenate, start, _), _) if !matches!(**start, Expr::Literal(_)) => {
                self.reads(start)
            }
            (Expr::Field(rows, name), _) => self.fields_in(rows, name),
            (_, Some((FieldOfEach | JsonPart | JsonText, [rows, Expr::Literal(Value::Text(name))]))) => {
                self.fields_in(rows, name)
            }
            (_, Some((JsonObject, pairs))) => vec![self.object(pairs)],
            _ => return None,
        })
    }

    pub(super) fn fields_in(&mut self, rows: &Expr, name: &Name) -> Vec<Holder> {
        self.reads(rows).iter().map(|rows| self.field_of(rows, name)).collect()
    }

    pub(super) fn object(&mut self, pairs: &[Expr]) -> Holder {
        let object = self.new_holder();
        for pair in pairs.chunks(2) {
            if let [Expr::Literal(Value::Text(name)), value] = pair {
                self.assign(self.field_of(&object, name), value);
            }
        }
        object
    }
}
