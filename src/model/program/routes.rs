//! The routes of a program to one relation: the blocks and relations from which an item can get there.

use super::{AssignTarget, FollowStart, Instruction, Pc, Program, Relation, Request, Service, TriggerKind};
use crate::model::sql::Statement;
use std::collections::BTreeSet;
use std::ops::Range;

/// The code of a trigger.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct TriggerBlock {
    pub service: u16,
    pub trigger: u16,
}

impl TriggerBlock {
    pub fn all(program: &Program) -> impl Iterator<Item = TriggerBlock> {
        let services = (0..).zip(&program.services);
        services.flat_map(|(service, own)| {
            (0..own.triggers.len() as u16).map(move |trigger| TriggerBlock { service, trigger })
        })
    }

    /// The block that has an instruction.
    pub fn at(program: &Program, service: u16, pc: Pc) -> Option<TriggerBlock> {
        TriggerBlock::all(program).find(|block| block.service == service && block.range(program).contains(&pc))
    }

    pub fn service(self, program: &Program) -> &Service {
        &program.services[usize::from(self.service)]
    }

    pub fn kind(self, program: &Program) -> &TriggerKind {
        &self.service(program).triggers[usize::from(self.trigger)].kind
    }

    /// True for an `every` block.
    pub(crate) fn polls(self, program: &Program) -> bool {
        matches!(self.kind(program), TriggerKind::Every(_))
    }

    /// A `keep` block lies inside another one, and counts as a part of that.
    pub fn range(self, program: &Program) -> Range<Pc> {
        let service = self.service(program);
        let entry = service.triggers[usize::from(self.trigger)].entry;
        if matches!(self.kind(program), TriggerKind::Keep { .. }) {
            return entry..entry;
        }
        let later = service.triggers.iter().filter(|other| other.entry > entry);
        let later = later.filter(|other| !matches!(other.kind, TriggerKind::Keep { .. }));
        entry..later.map(|other| other.entry).min().unwrap_or(service.code.len() as Pc)
    }

    /// Its steps: place, name and request.
    pub fn steps(self, program: &Program) -> impl Iterator<Item = (Pc, u16, &Request)> {
        let code = &self.service(program).code;
        self.range(program).filter_map(|pc| match &code[pc as usize] {
            Instruction::Step { step, request, .. } => Some((pc, *step, request)),
            _ => None,
        })
    }

    /// True if it writes a variable that outlives its passes.
    pub(crate) fn writes_memory(self, program: &Program) -> bool {
        let code = &self.service(program).code;
        self.range(program).any(|pc| match &code[pc as usize] {
            Instruction::Set { place, .. } | Instruction::Append { place, .. } => {
                matches!(place, AssignTarget::Memory(_))
            }
            _ => false,
        })
    }

    pub(crate) fn has_loop(self, program: &Program) -> bool {
        let code = &self.service(program).code;
        self.range(program)
            .any(|pc| matches!(code[pc as usize], Instruction::Jump(to) if to < pc))
    }

    /// True if a loop repeats an instruction. A `for` does not: it goes on with the next item.
    pub(crate) fn repeats(self, program: &Program, pc: Pc) -> bool {
        let code = &self.service(program).code;
        self.range(program).any(|end| match code[end as usize] {
            Instruction::Jump(start) => {
                (start..end).contains(&pc) && !matches!(code[start as usize], Instruction::ForNext { .. })
            }
            _ => false,
        })
    }

    /// True for an instruction in a loop from which no path leads to the end of the block.
    pub(crate) fn repeats_for_ever(self, program: &Program, pc: Pc) -> bool {
        let service = self.service(program);
        let is_end = |end: &Pc| matches!(service.code[*end as usize], Instruction::Done);
        self.repeats(program, pc) && !self.range(program).filter(is_end).any(|end| leads_to(service, pc, end))
    }

    /// True if no other step can follow that at `pc`, except after an error.
    pub(crate) fn ends_with(self, program: &Program, pc: Pc) -> bool {
        let follows = |(other, _, _)| leads_to(self.service(program), pc + 1, other);
        !self.repeats(program, pc) && !self.steps(program).any(follows)
    }

    pub(crate) fn followed_table(self, program: &Program) -> Option<Relation> {
        match *self.kind(program) {
            TriggerKind::Follow { database, table, .. } => Some(Relation::Table { database, table }),
            _ => None,
        }
    }

    /// The table in which a follower stores its position.
    pub(crate) fn position_table(self, program: &Program) -> Option<Relation> {
        match *self.kind(program) {
            TriggerKind::Follow {
                database,
                after: Some(FollowStart::Select(ref select)),
                ..
            } => Some(Relation::Table {
                database,
                table: select.source_table()?,
            }),
            _ => None,
        }
    }

    /// The queue that it receives from, the table that it follows, and the tables that it reads.
    pub fn inputs(self, program: &Program) -> Vec<Relation> {
        let mut inputs = match *self.kind(program) {
            TriggerKind::Receive { queue, .. } => vec![Relation::Queue(queue)],
            _ => Vec::from_iter(self.followed_table(program)),
        };
        inputs.extend(self.steps(program).flat_map(|(.., request)| request.read_relations()));
        inputs
    }

    pub fn outputs(self, program: &Program) -> impl Iterator<Item = Relation> {
        self.steps(program)
            .flat_map(|(.., request)| program.written_by(request))
    }

    /// The block of each `call` of this handler.
    pub fn callers(self, program: &Program) -> Vec<TriggerBlock> {
        let mut found = Vec::new();
        for block in TriggerBlock::all(program) {
            for (.., request) in block.steps(program) {
                if matches!(*request, Request::CallService { service, trigger, .. } if self == TriggerBlock { service, trigger })
                {
                    found.push(block);
                }
            }
        }
        found
    }

    /// True for a handler that no `call` names. It is only a part of the blocks that run it.
    pub fn is_method(self, program: &Program) -> bool {
        matches!(self.kind(program), TriggerKind::Handle { .. }) && self.callers(program).is_empty()
    }
}

pub(crate) struct Routes<'a> {
    program: &'a Program,
    target: Relation,
    relations: BTreeSet<Relation>,
    blocks: BTreeSet<TriggerBlock>,
}

impl<'a> Routes<'a> {
    pub fn to(program: &'a Program, target: Relation) -> Routes<'a> {
        let target = target.source();
        let mut routes = Routes {
            program,
            target,
            relations: BTreeSet::from([target]),
            blocks: BTreeSet::new(),
        };
        while routes.extend() {}
        routes
    }

    /// Returns true if a block or relation was added.
    fn extend(&mut self) -> bool {
        let (program, known) = (self.program, self.relations.len() + self.blocks.len());
        for block in TriggerBlock::all(program) {
            // The blocks of a process share its memory.
            let shares_memory = !block.service(program).memory.is_empty()
                && self.blocks.iter().any(|other| other.service == block.service);
            let leads = shares_memory || block.steps(program).any(|(.., request)| self.leads_on(request));
            if leads && self.blocks.insert(block) {
                self.relations.extend(block.inputs(program));
            }
        }
        for dead in (0..).take(program.queues.len()) {
            if self.has(Relation::Queue(dead)) {
                self.relations
                    .extend(program.sources_of_dead_letters(dead).map(Relation::Queue));
            }
        }
        known < self.relations.len() + self.blocks.len()
    }

    pub fn has(&self, relation: Relation) -> bool {
        self.relations.contains(&relation)
    }

    pub fn has_block(&self, block: TriggerBlock) -> bool {
        self.blocks.contains(&block)
    }

    /// True for a request that writes to the target, or hands an item on towards it.
    pub fn leads_on(&self, request: &Request) -> bool {
        match *request {
            Request::CallService { service, trigger, .. } => self.blocks.contains(&TriggerBlock { service, trigger }),
            Request::Redrive { to, .. } => self.has(Relation::Queue(to)),
            Request::Sql {
                statement: Statement::Delete(_),
                ..
            } => self.reaches(request),
            _ => self
                .program
                .written_by(request)
                .into_iter()
                .any(|place| self.has(place)),
        }
    }

    /// True for a request that writes to the target itself.
    pub fn reaches(&self, request: &Request) -> bool {
        self.program.written_by(request).contains(&self.target)
    }

    /// The blocks that take items from a relation towards the target.
    pub fn takers(&self, relation: Relation) -> impl Iterator<Item = TriggerBlock> {
        let blocks = self.blocks.iter().copied();
        blocks.filter(move |block| block.inputs(self.program).contains(&relation))
    }
}

/// True if `wanted` can follow `from` without an error and without another round of a loop.
pub(crate) fn leads_to(service: &Service, from: Pc, wanted: Pc) -> bool {
    let mut is_reached = vec![false; wanted as usize + 1];
    let mut next = vec![from];
    while let Some(pc) = next.pop() {
        if pc > wanted || std::mem::replace(&mut is_reached[pc as usize], true) {
            continue;
        }
        match &service.code[pc as usize] {
            Instruction::Unless { otherwise: other, .. } | Instruction::ForNext { end: other, .. } => {
                next.extend([pc + 1, *other].into_iter().filter(|to| *to > pc));
            }
            Instruction::Jump(to) => next.extend(Some(*to).filter(|to| *to > pc)),
            Instruction::Done | Instruction::Fail { .. } | Instruction::Return { .. } | Instruction::Exit { .. } => {}
            _ => next.push(pc + 1),
        }
    }
    is_reached[wanted as usize]
}
