//! Code generation for statements.

mod batches;
mod control;
mod handlers;
mod requests;
mod selects;
mod transactions;

use super::service::ServiceCompiler;
use super::types::Type;
use crate::base::limits;
use crate::language::ast::{Ident, StatementKindSyntax, StatementSyntax};
use crate::language::diagnostics::Problem;
use crate::model::program::{AssignTarget, Instruction};

impl ServiceCompiler<'_> {
    pub(super) fn block(&mut self, statements: &[StatementSyntax]) {
        self.levels += 1;
        for statement in statements {
            self.code.count_statement();
            if self.code.full || self.diagnostics.len() >= limits::ERRORS {
                break;
            }
            if self.levels > limits::BLOCK_LEVELS {
                let levels_max = limits::BLOCK_LEVELS;
                self.report(statement.span, Problem::TooDeep { levels_max });
                break;
            }
            self.statement(statement);
        }
        self.levels -= 1;
    }

    /// A statement, followed by the blocks of its `on` lines.
    fn statement(&mut self, statement: &StatementSyntax) {
        let from = self.code.here();
        self.kind(statement);
        let to = self.code.here();
        if statement.handlers.is_empty() {
            return;
        }
        let mut exits = vec![self.code.jump()];
        for handler in &statement.handlers {
            self.code.handle(from, to, handler.classes.clone());
            self.block(&handler.block);
            exits.push(self.code.jump());
        }
        for jump in exits {
            self.code.patch(jump);
        }
    }

    fn kind(&mut self, statement: &StatementSyntax) {
        if self.for_all_messages(statement) {
            return;
        }
        let line = statement.span.line;
        match &statement.kind {
            StatementKindSyntax::Broken(assigned) => {
                if let Some(name) = assigned {
                    let place = self.variables.place(name);
                    self.variables.learn(place, Type::Any);
                }
            }
            StatementKindSyntax::Sql(into, sql, _) => self.sql(statement, into.as_ref(), sql),
            StatementKindSyntax::Request(into, request, _) => self.request(statement, into.as_ref(), request),
            StatementKindSyntax::Assign(name, value) => self.assign(name, value, line),
            StatementKindSyntax::Inline(name, arguments) => self.inline(name, arguments, None, line),
            StatementKindSyntax::Keep { message, every, times } => {
                let step = self.step(statement.label.as_ref(), "keep");
                let message = self.message(message);
                self.code.emit(Instruction::Keep {
                    step,
                    line,
                    message,
                    every: *every,
                    times: *times,
                });
            }
            StatementKindSyntax::KeepBlock { every, times, block } => self.keep_block((*every, *times), block, line),
            StatementKindSyntax::Append(value, list) => self.append(value, list, line),
            StatementKindSyntax::Done => {
                self.code.emit(Instruction::Done);
            }
            StatementKindSyntax::Fail => {
                self.code.emit(Instruction::Fail { line });
            }
            StatementKindSyntax::Break => self.leave_loop(statement.span),
            StatementKindSyntax::Continue => self.skip_round(statement.span),
            StatementKindSyntax::Return(value) => self.leave_handler(value.as_ref(), statement.span),
            StatementKindSyntax::Exit(restart) => {
                let restart = *restart;
                self.code.emit(Instruction::Exit { restart, line });
            }
            StatementKindSyntax::Try(block) => self.block(block),
            StatementKindSyntax::If {
                condition,
                then,
                otherwise,
            } => self.branch(condition, then, otherwise, line),
            StatementKindSyntax::For {
                item,
                list,
                block,
                batch,
            } => {
                self.each(item, list, block, line);
                if let Some(batch) = batch {
                    self.send_batch(batch, item, false, statement.span);
                }
            }
            StatementKindSyntax::Repeat { times, every, block } => self.repeat(times.as_ref(), *every, block, line),
        }
    }

    fn step(&mut self, label: Option<&Ident>, name: &str) -> u16 {
        // In a fault line a dot ends the name of the step.
        self.code
            .step(&label.map_or(name, |label| &label.text).replace('.', "-"))
    }

    /// Variable for a result of this type.
    fn into(&mut self, name: Option<&Ident>, kind: Type) -> Option<AssignTarget> {
        let place = self.variables.place(name?);
        self.variables.learn(place, kind);
        Some(place)
    }
}
