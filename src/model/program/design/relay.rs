//! Finds a relay: a block that reads the rows of a table and sends their fields.

use super::block::BlockFacts;
use super::step::StepFacts;
use super::variables::Derived;
use crate::model::expression::{ErrorClass, Expr};
use crate::model::program::{AssignTarget, Instruction, Relation, Request, TriggerKind};

pub(crate) struct RelayFacts<'p> {
    pub table: Relation,
    /// The line of the statement or the `follow` that gives the rows.
    pub source: u32,
    /// The variable of one row.
    pub row: &'p str,
    /// The lines that send a row. Never empty.
    pub sends: Vec<u32>,
    /// The field of a row that it notes after an error, to pass over the later rows of that item.
    pub item_key: Option<&'p str>,
}

impl<'p> BlockFacts<'p> {
    /// A consumer or handler that sends the rows which it has read is a relay, too.
    pub fn relay(&self) -> Option<RelayFacts<'p>> {
        if let TriggerKind::Follow { change, .. } = *self.kind {
            let changes = Derived::from_variable(AssignTarget::Local(change), self);
            if let Some(relay) = self.relay_of(self.source()?, self.line(), &changes) {
                return Some(relay);
            }
        }
        self.steps.iter().find_map(|step| {
            let rows = Derived::from_result(step, self)?;
            self.relay_of(*step.sources().first()?, step.line, &rows)
        })
    }

    fn relay_of(&self, table: Relation, source: u32, rows: &Derived) -> Option<RelayFacts<'p>> {
        let sending = self.steps.iter().filter(|step| self.sends_row(step, rows));
        let sends = Vec::from_iter(sending.map(|step| step.line));
        if sends.is_empty() {
            return None;
        }
        Some(RelayFacts {
            table,
            source,
            row: self.row_variable(rows)?,
            sends,
            item_key: self.code().find_map(|(pc, instruction)| match instruction {
                Instruction::Append {
                    value: Expr::Field(row, field),
                    ..
                } if rows.has(row) && !self.usual.contains(&pc) => Some(&**field),
                _ => None,
            }),
        })
    }

    /// True for a write that records the answer of a party which can decline, in one transaction with the mark of a row.
    pub(super) fn records_answer(&self, write: &StepFacts<'p>, outbox: Relation) -> bool {
        let expects_decline = |call: &StepFacts<'_>| {
            let mut handlers = self.service.handlers_of(call.pc);
            call.calls() && handlers.any(|handler| handler.classes == [ErrorClass::Refused])
        };
        let mut marks = self.steps.iter().filter(|step| step.changes_rows_of(outbox));
        write.transaction().is_some()
            && marks.any(|mark| mark.transaction() == write.transaction())
            && self.before(write).iter().any(expects_decline)
    }

    /// A call without arguments counts if a loop makes it for each row.
    fn sends_row(&self, step: &StepFacts<'p>, rows: &Derived) -> bool {
        if matches!(step.request, Request::CallService { arguments, .. } if arguments.is_empty()) {
            let start = self.loop_around(step).map(|body| self.instruction(body.start));
            return matches!(start, Some(Instruction::ForNext { item, .. }) if rows.has(&Expr::Local(*item)));
        }
        step.sends() && rows.is_read_by(self.instruction(step.pc))
    }

    /// The item of the loop over the rows. Without a loop, it is the first variable whose field is read.
    fn row_variable(&self, rows: &Derived) -> Option<&'p str> {
        let (mut items, mut owners) = (Vec::new(), Vec::new());
        for (_, instruction) in self.code() {
            if let Instruction::ForNext { item, .. } = instruction {
                items.push(Expr::Local(*item));
            }
            for expr in instruction.exprs() {
                expr.visit(&mut |part| {
                    if let Expr::Field(owner, _) = part {
                        owners.push(&**owner);
                    }
                });
            }
        }
        match *items.iter().chain(owners).find(|variable| rows.has(variable))? {
            Expr::Local(slot) => Some(&self.service.local_names[usize::from(slot)]),
            Expr::Memory(slot) => Some(&self.service.memory[usize::from(slot)].0),
            _ => None,
        }
    }
}
