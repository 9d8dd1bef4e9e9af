//! Code generation for requests, the steps of a service.

use super::super::expression::{Compiler, Names, typed};
use super::super::service::{ServiceCompiler, learn_field};
use super::super::symbols::{check_twice, unknown};
use super::super::types::Type;
use crate::base::value::Millis;
use crate::language::ast::{self, Expression, Ident, Qualified, StatementKindSyntax, StatementSyntax};
use crate::language::diagnostics::{NameKind, Problem, Span};
use crate::model::expression::Expr;
use crate::model::program::product::Clause;
use crate::model::program::{Instruction, Request};

impl ServiceCompiler<'_> {
    pub(super) fn sql(&mut self, statement: &StatementSyntax, into: Option<&Ident>, sql: &ast::SqlSyntax) {
        if let Some(broker) = self.broker_of(sql) {
            return self.broker_transaction(statement, broker, sql);
        }
        match self.sql_request(sql, statement.span) {
            Some((name, request, kind)) => {
                let step = self.step(statement.label.as_ref(), &name);
                self.emit_step(step, statement, request, into, kind);
            }
            None => {
                self.into(into, Type::Any);
            }
        }
    }

    /// Name, request and result type of an SQL step. None after an error (reported).
    pub(super) fn sql_request(&mut self, sql: &ast::SqlSyntax, span: Span) -> Option<(String, Request, Type)> {
        let names = Names::Program(&self.variables);
        let mut compiler = Compiler::new(self.symbols, names, self.diagnostics);
        let compiled = compiler.sql(sql, self.databases, &self.service.name.text, span);
        let parameters: Vec<Expr> = compiler.parameters.into_iter().map(|(expr, _)| expr).collect();
        let compiled = compiled?;
        let request = Request::Sql {
            database: compiled.database,
            statement: compiled.statement,
            parameters,
        };
        Some((compiled.step, request, compiled.kind))
    }

    pub(super) fn emit_step(
        &mut self,
        step: u16,
        statement: &StatementSyntax,
        request: Request,
        into: Option<&Ident>,
        kind: Type,
    ) {
        let into = self.into(into, kind);
        let within = match statement.kind {
            StatementKindSyntax::Sql(_, _, within) | StatementKindSyntax::Request(_, _, within) => within,
            _ => None,
        };
        self.code.emit(Instruction::Step {
            step,
            line: statement.span.line,
            request,
            into,
            within,
        });
    }

    pub(super) fn request(&mut self, statement: &StatementSyntax, into: Option<&Ident>, request: &ast::RequestSyntax) {
        match self.compiled_request(request, statement.span) {
            Some((name, request)) => {
                let step = self.step(statement.label.as_ref(), &name);
                let kind = match request {
                    Request::Publish { .. } => Type::Handle,
                    _ => Type::Any,
                };
                self.emit_step(step, statement, request, into, kind);
            }
            None => {
                self.into(into, Type::Any);
            }
        }
    }

    /// Name and request of a step. None after an error (reported).
    pub(super) fn compiled_request(&mut self, request: &ast::RequestSyntax, span: Span) -> Option<(String, Request)> {
        Some(match request {
            ast::RequestSyntax::Publish {
                destination,
                fields,
                after,
                asynchronous,
            } => (
                format!("publish-{}", destination.name.text),
                self.publish(destination, fields, *after, *asynchronous)?,
            ),
            ast::RequestSyntax::Confirm(handle) => (
                "confirm".to_owned(),
                Request::Confirm(self.wanted(handle, &Type::Handle)),
            ),
            ast::RequestSyntax::Ack(message) => ("ack".to_owned(), Request::Ack(self.message(message))),
            ast::RequestSyntax::Nack { message, after, dead } => {
                let (after, dead) = (*after, *dead);
                let message = self.message(message);
                ("nack".to_owned(), Request::Nack { message, after, dead })
            }
            ast::RequestSyntax::Extend { message, by } => {
                let (message, by) = (self.message(message), *by);
                ("extend".to_owned(), Request::Extend { message, by })
            }
            ast::RequestSyntax::Redrive { from, to } => {
                let name = format!("redrive-{}", from.name.text);
                let (from, to) = (self.symbols.queue(from), self.symbols.queue(to));
                let (from, to) = (self.resolved(from), self.resolved(to));
                let (from, to) = (from?, to?);
                // If the product has no dead letters, a note says so instead of an error.
                if !self.is_noted(from, Clause::Redrive) {
                    self.check_storage(span, [from], "redrive");
                }
                (name, Request::Redrive { from, to })
            }
            ast::RequestSyntax::CallOutside { outside, fields } => {
                (format!("call-{}", outside.text), self.call_outside(outside, fields)?)
            }
            ast::RequestSyntax::CallService {
                service,
                handler,
                arguments,
            } => {
                let name = format!("call-{}-{}", service.text, handler.text);
                (name, self.call_service(service, handler, arguments)?)
            }
            ast::RequestSyntax::Sleep(time) => ("sleep".to_owned(), Request::Sleep(self.wanted(time, &Type::Interval))),
        })
    }

    pub(super) fn publish(
        &mut self,
        destination: &Qualified,
        fields: &[(Ident, Expression)],
        after: Option<Millis>,
        asynchronous: bool,
    ) -> Option<Request> {
        check_twice(
            NameKind::Field,
            &fields.iter().map(|(name, _)| name).collect::<Vec<_>>(),
            self.diagnostics,
        );
        let span = destination.span();
        let destination = self.symbols.destination(destination);
        let destination = self.resolved(destination);
        let receivers = destination.map_or_else(Vec::new, |destination| self.symbols.receivers(destination));
        if after.is_some() {
            self.check_storage(span, receivers.iter().copied(), "after");
        }
        let mut values = Vec::new();
        for (name, value) in fields {
            if matches!(&*name.text, "deliveries" | "receipt") {
                self.report(name.span, Problem::Reserved(name.text.clone()));
            }
            let (expr, kind) = self.expression(value);
            for queue in &receivers {
                learn_field(self.symbols, self.inferred, *queue, &name.text, &kind);
            }
            values.push((name.text.clone(), expr));
        }
        let destination = destination?;
        Some(Request::Publish {
            destination,
            fields: values,
            after,
            asynchronous,
        })
    }

    /// True if the product of the queue's broker does not support the clause: the text has a note instead of an error.
    fn is_noted(&self, queue: u16, clause: Clause) -> bool {
        let schema = self.symbols.queues.get(usize::from(queue));
        let broker = schema.and_then(|schema| self.symbols.brokers.get(usize::from(schema.broker)));
        let product = broker.and_then(|broker| broker.product);
        product.is_some_and(|product| product.unsupported(clause).is_some())
    }

    /// Reports words that partitioned queues and those with at-most-once delivery do not support.
    fn check_storage(&mut self, span: Span, queues: impl IntoIterator<Item = u16>, words: &'static str) {
        for queue in queues {
            if let Some(problem) = self.symbols.conflict(queue, words) {
                self.report(span, problem);
            }
        }
    }

    pub(super) fn call_outside(&mut self, outside: &Ident, fields: &[(Ident, Expression)]) -> Option<Request> {
        check_twice(
            NameKind::Field,
            &fields.iter().map(|(name, _)| name).collect::<Vec<_>>(),
            self.diagnostics,
        );
        let found = self.symbols.outside(outside);
        let index = self.resolved(found)?;
        let record = &self.symbols.outsides.get(usize::from(index))?.record;
        let mut values = vec![Self::null(); record.columns.len()];
        for (name, value) in fields {
            let column = record.column(&name.text).map(usize::from);
            let named = column.and_then(|column| Some((record.columns.get(column)?, values.get_mut(column)?)));
            let Some((column, place)) = named else {
                self.diagnostics
                    .push(unknown(NameKind::Field, name, record.names.to_vec()));
                continue;
            };
            let stored =
                |compiler: &mut Compiler<'_>| typed(compiler.stored(value, &column.name, column.kind), Type::Any);
            *place = self.after_selects(&stored).expr;
        }
        Some(Request::CallOutside {
            outside: index,
            fields: values,
        })
    }

    pub(super) fn call_service(
        &mut self,
        service: &Ident,
        handler: &Ident,
        arguments: &[Expression],
    ) -> Option<Request> {
        let found = self.symbols.service(service);
        let index = self.resolved(found)?;
        let head = self.symbols.services.get(usize::from(index))?;
        let Some(found) = head.handlers.iter().find(|known| known.name == handler.text) else {
            let known = head.handlers.iter().map(|known| known.name.clone()).collect();
            self.diagnostics.push(unknown(NameKind::Handler, handler, known));
            return None;
        };
        self.check_arguments(handler, found.parameters, arguments.len());
        Some(Request::CallService {
            service: index,
            trigger: found.trigger,
            arguments: arguments.iter().map(|argument| self.expression(argument).0).collect(),
        })
    }

    pub(super) fn check_arguments(&mut self, name: &Ident, wanted: usize, found: usize) -> bool {
        if wanted != found {
            let name_text = name.text.clone();
            let problem = Problem::ArgumentCount {
                name: name_text,
                wanted,
                found,
            };
            self.report(name.span, problem);
        }
        wanted == found
    }
}
