//! The ways through the code of a service, and the transactions that are open on them.

use super::{Handler, Instruction, Party, Pc, Request, Service, TransactionAction, TriggerKind};
use crate::model::sql::Statement;
use std::collections::BTreeSet;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Ways {
    WithoutErrors,
    /// Also from each step to its `on` blocks.
    WithErrors,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum TransactionBorder {
    Begin,
    Commit,
    Rollback,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct OpenTransaction {
    /// A database or a broker.
    pub party: Party,
    pub begin: Pc,
}

/// The transactions of one trigger, each with the instructions that can run while it is open.
pub(crate) struct Transactions(Vec<(OpenTransaction, BTreeSet<Pc>)>);

impl Transactions {
    /// Of the trigger that begins at `entry`. Ways through an error count only for the code of `on` blocks.
    pub fn of(service: &Service, entry: Pc) -> Transactions {
        let usual = service.reached_from(entry, Ways::WithoutErrors, &|_| false);
        let mut all = Vec::new();
        for begin in service.reached_from(entry, Ways::WithErrors, &|_| false) {
            let Some((party, TransactionBorder::Begin)) = service.border_at(begin) else {
                continue;
            };
            let is_border = |pc| service.border_at(pc).is_some_and(|(other, _)| other == party);

            let mut inside = service.reached_from(begin + 1, Ways::WithoutErrors, &is_border);
            let after_errors = service.reached_from(begin + 1, Ways::WithErrors, &is_border);
            inside.extend(after_errors.into_iter().filter(|pc| !usual.contains(pc)));
            inside.retain(|pc| *pc > begin);
            all.push((OpenTransaction { party, begin }, inside));
        }
        Transactions(all)
    }

    /// Of the trigger that has this instruction.
    pub fn around(service: &Service, pc: Pc) -> Transactions {
        Transactions::of(service, service.entry_of(pc))
    }

    /// The one that began last comes first.
    pub fn at(&self, pc: Pc) -> impl Iterator<Item = OpenTransaction> {
        self.0
            .iter()
            .rev()
            .filter(move |(_, inside)| inside.contains(&pc))
            .map(|(transaction, _)| *transaction)
    }
}

impl Service {
    /// True if a transaction of a database can be open at this instruction.
    pub(crate) fn is_in_transaction(&self, pc: Pc) -> bool {
        Transactions::around(self, pc)
            .at(pc)
            .any(|open| matches!(open.party, Party::Database(_)))
    }

    /// The instructions that can run from `start` on. A way ends with an instruction for which `is_last` holds.
    pub(crate) fn reached_from(&self, start: Pc, ways: Ways, is_last: &dyn Fn(Pc) -> bool) -> BTreeSet<Pc> {
        let mut reached = BTreeSet::new();
        let mut next = vec![start];
        while let Some(pc) = next.pop() {
            let Some(instruction) = self.code.get(pc as usize) else {
                continue;
            };
            if !reached.insert(pc) || is_last(pc) {
                continue;
            }

            match instruction {
                Instruction::Unless { otherwise: other, .. } | Instruction::ForNext { end: other, .. } => {
                    next.extend([pc + 1, *other])
                }
                Instruction::Jump(to) => next.push(*to),
                Instruction::Done
                | Instruction::Fail { .. }
                | Instruction::Return { .. }
                | Instruction::Exit { .. } => {}
                _ => next.push(pc + 1),
            }
            if ways == Ways::WithErrors {
                next.extend(self.handlers_of(pc).map(|handler| handler.pc));
            }
        }
        reached
    }

    /// The `on` blocks that take errors of an instruction, the innermost first.
    pub(crate) fn handlers_of(&self, pc: Pc) -> impl Iterator<Item = &Handler> {
        self.handlers
            .iter()
            .filter(move |handler| (handler.from..handler.to).contains(&pc))
    }

    pub(crate) fn border_at(&self, pc: Pc) -> Option<(Party, TransactionBorder)> {
        let Instruction::Step { request, .. } = self.code.get(pc as usize)? else {
            return None;
        };
        if let Request::Transaction { broker, action } = request {
            let border = match action {
                TransactionAction::Begin => TransactionBorder::Begin,
                TransactionAction::Commit | TransactionAction::Prepare(_) => TransactionBorder::Commit,
                TransactionAction::Rollback => TransactionBorder::Rollback,
                TransactionAction::CommitPrepared(_) | TransactionAction::RollbackPrepared(_) => return None,
            };
            return Some((Party::Broker(*broker), border));
        }

        let (database, statement) = request.sql()?;
        let border = match statement {
            Statement::Begin(_) => TransactionBorder::Begin,
            Statement::Commit | Statement::PrepareTransaction(_) => TransactionBorder::Commit,
            Statement::Rollback => TransactionBorder::Rollback,
            _ => return None,
        };
        Some((Party::Database(database), border))
    }

    /// The first instruction of the trigger or `keep` block that has this one.
    fn entry_of(&self, pc: Pc) -> Pc {
        let around = self.triggers.iter().filter(|trigger| match trigger.kind {
            TriggerKind::Keep { end, .. } => (trigger.entry..end).contains(&pc),
            _ => trigger.entry <= pc,
        });
        around.map(|trigger| trigger.entry).max().unwrap_or(pc)
    }
}
