//! The code of a service as it would run if each request to a removed part succeeded and did nothing.
//!
//! Each trigger becomes a graph. Its *nodes* are the instructions that do something, and the branches and loops that choose among those.
//! Two programs with equal graphs do the same under the same conditions, whatever else stands between their nodes.

use super::remainder::Remainder;
use crate::base::value::Value;
use crate::model::expression::{ErrorClass, Expr, Function};
use crate::model::program::control_flow::Ways;
use crate::model::program::{AssignTarget, Instruction, Pc, Relation, Request, Service, Trigger, TriggerKind};
use std::collections::BTreeSet;
use std::mem::{Discriminant, discriminant};

pub(super) struct ServiceCode<'p> {
    remainder: Remainder<'p>,
    service: &'p Service,
    nodes: BTreeSet<Pc>,
}

#[derive(PartialEq)]
pub(super) struct Graph<'p> {
    trigger: Discriminant<TriggerKind>,
    first: Next,
    /// In the order of the code.
    nodes: Vec<Node<'p>>,
}

/// The nodes that can come next, by their positions in the graph.
type Next = Vec<usize>;

#[derive(PartialEq)]
struct Node<'p> {
    kind: Discriminant<Instruction>,
    /// The names and values in the instruction.
    words: Vec<String>,
    /// For each of its outcomes.
    next: Vec<Next>,
    handlers: Vec<(&'p [ErrorClass], Next)>,
}

impl<'p> ServiceCode<'p> {
    pub fn of(remainder: Remainder<'p>, service: &'p Service) -> ServiceCode<'p> {
        let mut code = ServiceCode {
            remainder,
            service,
            nodes: BTreeSet::new(),
        };
        for pc in code.places() {
            if code.does_something(pc) {
                code.nodes.insert(pc);
            }
        }
        // A branch that becomes a node can make the one around it choose, too.
        let mut count = 0;
        while count < code.nodes.len() {
            count = code.nodes.len();
            for pc in code.places().rev() {
                if code.chooses(pc) {
                    code.nodes.insert(pc);
                }
            }
        }
        code
    }

    /// The line of a request to a remaining part that the other code lacks. It may stand in the `on` block of a removed step, where
    /// no graph has it.
    pub fn request_missing_in(&self, other: &ServiceCode<'_>) -> Option<u32> {
        let mut present = other.requests_to_parts().map(|pc| other.words(pc));
        let missing = self.requests_to_parts().find(|pc| {
            let words = self.words(*pc);
            !present.any(|other| other == words)
        });
        self.at(missing?).line()
    }

    /// The line of a node that reads a variable which a removed step sets, by its result or in its `on` block.
    pub fn use_of_removed_result(&self) -> Option<u32> {
        let (mut nodes, mut with_errors) = (BTreeSet::new(), BTreeSet::new());
        for trigger in &self.service.triggers {
            nodes.extend(self.nodes_of(trigger));
            with_errors.extend(self.service.reached_from(trigger.entry, Ways::WithErrors, &|_| false));
        }
        let goes = |pc: &Pc| self.is_removed(*pc) || self.nodes.contains(pc) && !nodes.contains(pc);
        let results = Vec::from_iter(
            with_errors
                .into_iter()
                .filter(goes)
                .filter_map(|pc| target(self.at(pc))),
        );
        let reads_result = |instruction: &&Instruction| instruction.reads(&|part| results.contains(part));
        let mut readers = nodes.into_iter().map(|pc| match self.at(pc) {
            // The `ForStart` before it reads its list.
            Instruction::ForNext { .. } => self.at(pc - 1),
            other => other,
        });
        readers.find(reads_result)?.line()
    }

    /// A timer without work has no graph. A receiver or a handler without work still takes messages or calls.
    pub fn graphs(&self) -> Vec<Graph<'p>> {
        let is_needed = |trigger: &&Trigger| {
            let mut nodes = self.nodes_of(trigger).into_iter();
            matches!(trigger.kind, TriggerKind::Receive { .. } | TriggerKind::Handle { .. })
                || nodes.any(|pc| *self.at(pc) != Instruction::Done)
        };
        let triggers = self.service.triggers.iter().filter(is_needed);
        triggers.map(|trigger| self.graph(trigger)).collect()
    }

    fn graph(&self, trigger: &Trigger) -> Graph<'p> {
        let (service, nodes) = (self.service, self.nodes_of(trigger));
        let next = |pc: Pc| Next::from_iter(self.first_nodes(pc).iter().map(|pc| nodes.range(..pc).count()));
        let node = |pc: &Pc| Node {
            kind: discriminant(self.at(*pc)),
            words: self.words(*pc),
            next: self.outcomes(*pc).into_iter().map(next).collect(),
            handlers: Vec::from_iter(service.handlers_of(*pc).map(|on| (&on.classes[..], next(on.pc)))),
        };
        Graph {
            trigger: discriminant(&trigger.kind),
            first: next(trigger.entry),
            nodes: nodes.iter().map(node).collect(),
        }
    }

    fn nodes_of(&self, trigger: &Trigger) -> BTreeSet<Pc> {
        let (mut found, mut open) = (BTreeSet::new(), vec![trigger.entry]);
        while let Some(start) = open.pop() {
            for pc in self.first_nodes(start) {
                if found.insert(pc) {
                    open.extend(self.outcomes(pc));
                    open.extend(self.service.handlers_of(pc).map(|handler| handler.pc));
                }
            }
        }
        found
    }

    /// The nodes that the code reaches from a place without passing another.
    fn first_nodes(&self, start: Pc) -> BTreeSet<Pc> {
        let (mut seen, mut open) = (BTreeSet::new(), vec![start]);
        while let Some(pc) = open.pop() {
            if seen.insert(pc) && !self.nodes.contains(&pc) {
                open.extend(self.outcomes(pc));
            }
        }
        seen.retain(|pc| self.nodes.contains(pc));
        seen
    }

    /// The places at which the code goes on without an error. For a condition, that for true comes first.
    fn outcomes(&self, pc: Pc) -> Vec<Pc> {
        match self.at(pc) {
            Instruction::Unless {
                condition, otherwise, ..
            } => match without_negation(condition) {
                (_, true) => vec![*otherwise, pc + 1],
                (_, false) => vec![pc + 1, *otherwise],
            },
            Instruction::ForNext { end, .. } => vec![pc + 1, *end],
            Instruction::Jump(to) => vec![*to],
            Instruction::Done | Instruction::Fail { .. } | Instruction::Return { .. } | Instruction::Exit { .. } => {
                Vec::new()
            }
            _ => vec![pc + 1],
        }
    }

    fn chooses(&self, pc: Pc) -> bool {
        matches!(self.outcomes(pc)[..], [one, other] if self.first_nodes(one) != self.first_nodes(other))
    }

    /// False for what the compiler adds to serve a branch or loop, such as the select in a condition.
    fn does_something(&self, pc: Pc) -> bool {
        match self.at(pc) {
            _ if self.is_removed(pc) => false,
            Instruction::Step {
                request,
                into: Some(place),
                ..
            } if self.name_of(*place).is_empty() => takes_lock(request),
            Instruction::Set { place, .. } => !self.name_of(*place).is_empty(),
            Instruction::Spawn(trigger) => self.keeps_working(&self.service.triggers[usize::from(*trigger)]),
            Instruction::Unless { .. }
            | Instruction::Jump(_)
            | Instruction::ForStart { .. }
            | Instruction::ForNext { .. }
            | Instruction::Pause { .. } => false,
            _ => true,
        }
    }

    fn keeps_working(&self, keep_block: &Trigger) -> bool {
        let TriggerKind::Keep { end, .. } = keep_block.kind else {
            return false;
        };
        (keep_block.entry..end).any(|pc| *self.at(pc) != Instruction::Done && self.does_something(pc))
    }

    fn is_removed(&self, pc: Pc) -> bool {
        match self.at(pc) {
            Instruction::Step { request, .. } => self.remainder.lacks_targets_of(request),
            Instruction::SendBatch { step, .. } => self.is_removed(*step),
            _ => false,
        }
    }

    /// Without those that only end the work of a pass, such as `rollback` and `nack`.
    fn requests_to_parts(&self) -> impl Iterator<Item = Pc> {
        let names_part = move |pc: &Pc| match self.at(*pc) {
            Instruction::Step { request, .. } => !self.parts_of(request).is_empty(),
            _ => false,
        };
        self.nodes.iter().copied().filter(names_part)
    }

    /// The names of the remaining parts that a request reads, writes or calls.
    fn parts_of(&self, request: &Request) -> Vec<String> {
        let program = self.remainder.program;
        let mut relations = [program.written_by(request), request.read_relations()].concat();
        match *request {
            Request::CallService { service, .. } => {
                return vec![program.services[usize::from(service)].name.to_string()];
            }
            Request::Redrive { to, .. } => relations.push(Relation::Queue(to)),
            _ => {}
        }
        self.remainder.names(relations)
    }

    fn words(&self, pc: Pc) -> Vec<String> {
        let (mut words, mut exprs) = (Vec::new(), self.at(pc).exprs());
        match self.at(pc) {
            Instruction::Step { step, request, .. } => {
                words.push(self.service.steps[usize::from(*step)].to_string());
                words.extend(self.parts_of(request));
            }
            Instruction::Unless { condition, .. } => exprs = vec![without_negation(condition).0],
            _ => {}
        }
        for expr in exprs {
            expr.visit(&mut |part| words.extend(self.word(part)));
        }
        words
    }

    fn word(&self, expr: &Expr) -> Option<String> {
        Some(match expr {
            Expr::Literal(value) => value.to_string(),
            Expr::Local(slot) => self.name_of(AssignTarget::Local(*slot)).to_owned(),
            Expr::Memory(slot) => self.name_of(AssignTarget::Memory(*slot)).to_owned(),
            Expr::Field(_, name) => name.to_string(),
            Expr::Binary(operator, ..) => operator.symbol().to_owned(),
            Expr::Not(_) => "not".to_owned(),
            _ => return None,
        })
    }

    /// Empty for a variable of the compiler.
    fn name_of(&self, variable: AssignTarget) -> &'p str {
        match variable {
            AssignTarget::Local(slot) => &self.service.local_names[usize::from(slot)],
            AssignTarget::Memory(slot) => &self.service.memory[usize::from(slot)].0,
        }
    }

    fn places(&self) -> std::ops::Range<Pc> {
        0..self.service.code.len() as Pc
    }

    fn at(&self, pc: Pc) -> &'p Instruction {
        &self.service.code[pc as usize]
    }
}

/// The variable that an instruction sets.
fn target(instruction: &Instruction) -> Option<Expr> {
    let place = match instruction {
        Instruction::Step { into, .. } | Instruction::SendBatch { into, .. } => (*into)?,
        Instruction::Set { place, .. } | Instruction::Append { place, .. } => *place,
        _ => return None,
    };
    Some(match place {
        AssignTarget::Local(slot) => Expr::Local(slot),
        AssignTarget::Memory(slot) => Expr::Memory(slot),
    })
}

fn takes_lock(request: &Request) -> bool {
    let statement = request.sql().map(|(_, statement)| statement);
    statement.is_some_and(|statement| statement.has_lock_clause() || statement.calls(&Function::has_effects))
}

/// Returns `x` and true for `not coalesce(x, false)`, which holds exactly where `if x` takes its `else`.
fn without_negation(condition: &Expr) -> (&Expr, bool) {
    if let Expr::Not(negated) = condition
        && let Expr::Call(Function::Coalesce, values) = &**negated
        && let [inner, Expr::Literal(Value::Bool(false))] = &values[..]
    {
        let (plain, is_negated) = without_negation(inner);
        return (plain, !is_negated);
    }
    (condition, false)
}
