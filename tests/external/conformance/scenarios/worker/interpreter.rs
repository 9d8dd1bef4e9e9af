//! Interprets the compiled program between two requests, like the engine.

use super::super::protocol::{Answer, Event, Fresh, PassEnd, Payload, class_name, decode, encode};
use super::request::PreparedRequest;
use crashpoint::base::value::{Millis, Name, Value};
use crashpoint::model::expression::{ErrorClass, Expr, Failure, Scope, Slot, evaluate, is_true};
use crashpoint::model::program::{AssignTarget, Handler, Instruction, Program, Service};
use serde_json::Value as Json;
use std::cell::RefCell;
use std::collections::BTreeMap;
use std::rc::Rc;

/// State of a process; lost when it crashes.
pub struct Interpreter {
    pub(super) program: Rc<Program>,
    text: String,
    service: usize,
    me: Value,
    memory: Vec<Value>,
    tasks: BTreeMap<u32, Task>,
    now: Millis,
    fresh: RefCell<Fresh>,
    /// Renewals started since the last message: instruction, queue, delivery.
    renewals: Vec<(u32, u16, u32)>,
}

#[derive(Default)]
struct Task {
    pc: u32,
    locals: Vec<Value>,
    made: Millis,
    /// The request that waits to be sent or answered.
    prepared: Option<PreparedRequest>,
}

struct TaskScope<'a> {
    of: &'a Interpreter,
    locals: &'a [Value],
}

impl Scope for TaskScope<'_> {
    fn local(&self, slot: Slot) -> Value {
        self.locals.get(usize::from(slot)).cloned().unwrap_or(Value::Null)
    }
    fn memory(&self, slot: Slot) -> Value {
        self.of.memory.get(usize::from(slot)).cloned().unwrap_or(Value::Null)
    }
    fn me(&self) -> Value {
        self.of.me.clone()
    }
    fn now(&self) -> Millis {
        self.of.now
    }
    fn fresh(&self, prefix: &str) -> i64 {
        let mut fresh = self.of.fresh.borrow_mut();
        let last = fresh.entry(prefix.to_string()).or_default();
        *last += 1;
        *last
    }
}

pub(super) type Failed = (u32, Failure);

impl Interpreter {
    /// `number` is that of the instance, from 1.
    pub fn new(program: Rc<Program>, text: &str, service: usize, number: u16) -> Interpreter {
        let mut interpreter = Interpreter {
            me: Value::text(format!("{}#{number}", program.services[service].name)),
            service,
            text: text.to_string(),
            memory: Vec::new(),
            tasks: BTreeMap::new(),
            now: 0,
            fresh: RefCell::default(),
            renewals: Vec::new(),
            program,
        };
        let initial = interpreter.service().memory.clone();
        let value = |(_, expr): &(Name, Expr)| interpreter.value(&[], expr).unwrap_or(Value::Null);
        interpreter.memory = initial.iter().map(value).collect();
        interpreter
    }

    pub fn text(&self) -> &str {
        &self.text
    }

    pub fn service(&self) -> &Service {
        &self.program.services[self.service]
    }

    pub fn value(&self, locals: &[Value], expr: &Expr) -> Result<Value, Failure> {
        evaluate(expr, &TaskScope { of: self, locals })
    }

    pub fn start(&mut self, task: u32, trigger: u16, locals: &[(u16, Json)], now: Millis, fresh: Fresh) -> Event {
        let (entry, count) = {
            let service = self.service();
            (service.triggers[usize::from(trigger)].entry, service.locals)
        };
        let mut values = vec![Value::Null; usize::from(count)];
        for (slot, value) in locals {
            values[usize::from(*slot)] = decode(value);
        }
        let made = self.tasks.get(&task).map_or(now, |task| task.made);
        let locals = values;
        let fresh_task = Task {
            pc: entry,
            locals,
            made,
            prepared: None,
        };
        self.tasks.insert(task, fresh_task);
        self.advance(task, now, fresh)
    }

    /// Stores the answer of the current request or raises its error, then continues.
    pub fn proceed(&mut self, task: u32, answer: &Answer, now: Millis, fresh: Fresh) -> Event {
        self.now = now;
        // After a loop's pause there is no request.
        if self.task(task).prepared.take().is_none() {
            return self.advance(task, now, fresh);
        }
        let pc = self.task(task).pc;
        match answer.result() {
            Ok(value) => {
                if let Some(Instruction::Step { into: Some(place), .. }) = self.service().code.get(pc as usize) {
                    let place = *place;
                    self.store(task, place, value);
                }
                self.task(task).pc = pc + 1;
            }
            Err(failure) => match self.handler(pc, failure.class) {
                Some(to) => self.task(task).pc = to,
                None => return self.failed(failure, fresh),
            },
        }
        self.advance(task, now, fresh)
    }

    pub fn end(&mut self, task: u32) {
        self.tasks.remove(&task);
    }

    fn task(&mut self, task: u32) -> &mut Task {
        self.tasks.entry(task).or_default()
    }

    fn failed(&mut self, failure: Failure, fresh: Fresh) -> Event {
        let end = PassEnd::Failed {
            class: class_name(failure.class).to_string(),
            detail: failure.detail.to_string(),
        };
        self.renewals.clear();
        Event::Ended { end, fresh }
    }

    fn advance(&mut self, task: u32, now: Millis, fresh: Fresh) -> Event {
        self.now = now;
        *self.fresh.borrow_mut() = fresh;
        loop {
            let pc = self.task(task).pc;
            let program = Rc::clone(&self.program);
            let Some(instruction) = program.services[self.service].code.get(pc as usize) else {
                return self.ended(PassEnd::Done(Json::Null));
            };
            match self.execute(task, pc, instruction) {
                Ok(Next::Go) => self.task(task).pc = pc + 1,
                Ok(Next::Jump(to)) => self.task(task).pc = to,
                Ok(Next::Say(event)) => return event,
                Err((_, failure)) => match self.handler(pc, failure.class) {
                    Some(to) => self.task(task).pc = to,
                    None => {
                        let fresh = self.fresh.take();
                        return self.failed(failure, fresh);
                    }
                },
            }
        }
    }

    fn ended(&mut self, end: PassEnd) -> Event {
        self.renewals.clear();
        let fresh = self.fresh.take();
        Event::Ended { end, fresh }
    }

    fn handler(&self, pc: u32, class: ErrorClass) -> Option<u32> {
        let named = |handler: &Handler| handler.classes.iter().any(|c| *c == class || *c == ErrorClass::Error);
        let catches = |handler: &&Handler| (handler.from..handler.to).contains(&pc) && named(handler);
        self.service().handlers.iter().find(catches).map(|handler| handler.pc)
    }

    pub(super) fn evaluate(&mut self, task: u32, expr: &Expr, line: u32) -> Result<Value, Failed> {
        let locals = std::mem::take(&mut self.task(task).locals);
        let value = self.value(&locals, expr);
        self.task(task).locals = locals;
        value.map_err(|failure| (line, failure))
    }

    fn store(&mut self, task: u32, place: AssignTarget, value: Value) {
        match place {
            AssignTarget::Local(slot) => self.task(task).locals[usize::from(slot)] = value,
            AssignTarget::Memory(slot) => self.memory[usize::from(slot)] = value,
        }
    }

    fn execute(&mut self, task: u32, pc: u32, instruction: &Instruction) -> Result<Next, Failed> {
        match instruction {
            Instruction::Step { line, request, .. } => {
                let (payload, parameters) = self.payload(task, *line, request).unwrap_or_else(|(line, failure)| {
                    let class = class_name(failure.class).to_string();
                    (Payload::Failure(line, class, failure.detail.to_string()), Vec::new())
                });
                let prepared = PreparedRequest {
                    pc,
                    line: *line,
                    parameters,
                    payload: payload.clone(),
                };
                self.task(task).prepared = Some(prepared);
                let (renewals, fresh) = (std::mem::take(&mut self.renewals), self.fresh.take());
                return Ok(Next::Say(Event::NextRequest {
                    pc,
                    payload,
                    renewals,
                    fresh,
                }));
            }
            Instruction::Keep { line, message, .. } => {
                let (queue, delivery) = self.receipt(task, message, *line)?;
                self.renewals.push((pc, queue, delivery));
            }
            Instruction::Set { place, value, line } => {
                let value = self.evaluate(task, value, *line)?;
                self.store(task, *place, value);
            }
            Instruction::Append { value, place, line } => {
                let value = self.evaluate(task, value, *line)?;
                let before = match *place {
                    AssignTarget::Local(slot) => self.task(task).locals[usize::from(slot)].clone(),
                    AssignTarget::Memory(slot) => self.memory[usize::from(slot)].clone(),
                };
                let mut list = items(before);
                list.push(value);
                self.store(task, *place, Value::List(Rc::new(list)));
            }
            Instruction::Unless {
                condition,
                otherwise,
                line,
            } => {
                let holds = self.holds(task, condition).map_err(|failure| (*line, failure))?;
                if !holds {
                    return Ok(Next::Jump(*otherwise));
                }
            }
            // `unsupported` names such scenarios.
            Instruction::Spawn(_) | Instruction::SendBatch { .. } => {}
            Instruction::Jump(to) => return Ok(Next::Jump(*to)),
            Instruction::ForStart {
                list,
                items: slot,
                index,
                line,
            } => {
                let list = items(self.evaluate(task, list, *line)?);
                self.store(task, AssignTarget::Local(*slot), Value::List(Rc::new(list)));
                self.store(task, AssignTarget::Local(*index), Value::Int(0));
            }
            Instruction::ForNext {
                items: slot,
                index,
                item,
                end,
            } => {
                let locals = &mut self.task(task).locals;
                let at = match locals[usize::from(*index)] {
                    Value::Int(at) => at,
                    _ => return Ok(Next::Jump(*end)),
                };
                let next = match &locals[usize::from(*slot)] {
                    Value::List(list) => list.get(at as usize).cloned(),
                    _ => None,
                };
                let Some(next) = next else { return Ok(Next::Jump(*end)) };
                locals[usize::from(*item)] = next;
                locals[usize::from(*index)] = Value::Int(at + 1);
            }
            Instruction::Pause { every, since } => {
                let (now, made) = (self.now, self.task(task).made);
                let state = self.task(task);
                let began = match state.locals[usize::from(*since)] {
                    Value::Time(at) => at,
                    _ => made,
                };
                let until = (began + every).max(now);
                state.locals[usize::from(*since)] = Value::Time(until);
                state.pc = pc + 1;
                let (renewals, fresh) = (std::mem::take(&mut self.renewals), self.fresh.take());
                return Ok(Next::Say(Event::Paused { until, renewals, fresh }));
            }
            Instruction::Done => return Ok(Next::Say(self.ended(PassEnd::Done(Json::Null)))),
            Instruction::Fail { .. } => {
                let failure = Failure::new(ErrorClass::Refused, "the program says fail");
                let fresh = self.fresh.take();
                return Ok(Next::Say(self.failed(failure, fresh)));
            }
            Instruction::Return { value, line } => {
                let value = self.evaluate(task, value, *line)?;
                return Ok(Next::Say(self.ended(PassEnd::Done(encode(&value)))));
            }
            Instruction::Exit { restart, .. } => {
                let restart = *restart;
                return Ok(Next::Say(self.ended(PassEnd::Exit { restart })));
            }
        }
        Ok(Next::Go)
    }

    /// Condition of `if`: an empty list is false, a row is true; otherwise the rules of SQL.
    fn holds(&mut self, task: u32, condition: &Expr) -> Result<bool, Failure> {
        let locals = std::mem::take(&mut self.task(task).locals);
        let scope = TaskScope {
            of: self,
            locals: &locals,
        };
        let variable = |expr: &Expr| matches!(expr, Expr::Local(_) | Expr::Memory(_) | Expr::Field(..));
        let holds = match condition {
            expr if variable(expr) => evaluate(expr, &scope).map(|value| value.is_truthy()),
            Expr::Not(inner) if variable(inner) => evaluate(inner, &scope).map(|value| !value.is_truthy()),
            expr => is_true(expr, &scope),
        };
        self.task(task).locals = locals;
        holds
    }

    /// The current request of a task.
    pub fn prepared_request(&mut self, task: u32) -> Option<PreparedRequest> {
        self.task(task).prepared.clone()
    }
}

/// Next action after an instruction.
enum Next {
    Go,
    Jump(u32),
    Say(Event),
}

fn items(value: Value) -> Vec<Value> {
    match value {
        Value::List(items) => items.to_vec(),
        Value::Null => Vec::new(),
        other => vec![other],
    }
}
