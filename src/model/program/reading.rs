//! Finds out whether the course of a service can depend on the clock or on a field.

use super::{Instruction, Program, Request, Service, TriggerKind};
use crate::model::expression::{Expr, Function};
use crate::model::sql::Statement;

impl Program {
    /// False if neither a broker nor a service that can get a message reads a field of this name.
    pub(crate) fn may_read_message_field(&self, name: &str) -> bool {
        let gets_messages = |service: &&Service| {
            let mut kinds = service.triggers.iter().map(|trigger| &trigger.kind);
            kinds.any(|kind| matches!(kind, TriggerKind::Receive { .. } | TriggerKind::Handle { .. }))
        };
        name == "key"
            || name == "id" && self.queues.iter().any(|queue| queue.rules.dedupe.is_some())
            || self
                .services
                .iter()
                .filter(gets_messages)
                .any(|service| service.reads_field(name))
    }
}

impl Service {
    /// True if its course may depend on the time. An insert only stores it.
    pub(crate) fn reads_clock(&self) -> bool {
        let is_now = |function| matches!(function, Function::Now | Function::Clock);
        let is_insert =
            |statement: &Statement| matches!(statement, Statement::Insert(_)) && statement.selects().is_empty();
        let in_sql = |(.., request): (_, _, &Request)| matches!(request, Request::Sql { statement, .. } if !is_insert(statement) && statement.calls(&is_now));
        self.requests().any(in_sql) || self.exprs().any(|expr| expr.calls(&is_now))
    }

    /// True if it reads a field of this name, of any row or message.
    pub(crate) fn reads_field(&self, name: &str) -> bool {
        let is_field = |part: &Expr| matches!(part, Expr::Field(_, field) if **field == *name);
        self.exprs().any(|expr| expr.contains(&is_field))
    }

    /// The expressions of its instructions, without those within SQL.
    fn exprs(&self) -> impl Iterator<Item = &Expr> {
        self.code.iter().flat_map(Instruction::exprs)
    }
}
