//! The two rules of InnoDB that a trial gives a database which is named after MySQL.
//!
//! Source: MySQL's reference manual, *InnoDB Error Handling* and *Consistent Nonlocking Reads*.

use super::{Database, Effects, SessionId};
use crate::model::expression::{ErrorClass, Failure};
use crate::model::sql::{DatabaseSchema, Isolation, MySqlRule, Statement};

impl Database {
    /// Decides whether the next statement of a transaction sees the newest rows.
    pub(super) fn choose_read_view(&mut self, schema: &DatabaseSchema, session: SessionId, statement: &Statement) {
        if schema.mysql_rule == Some(MySqlRule::RepeatableRead)
            && let Some(transaction) = self.transaction_mut(session)
        {
            let only_reads = matches!(statement.main(), Statement::Select(select) if select.lock.is_none());
            transaction.reads_newest = transaction.isolation == Isolation::RepeatableRead && !only_reads;
        }
    }

    /// Undoes a statement that began at this length of the undo log. `None` if the failure aborts its transaction.
    pub(super) fn undo_statement(
        &mut self,
        schema: &DatabaseSchema,
        session: SessionId,
        failure: &Failure,
        undo_mark: usize,
    ) -> Option<Effects> {
        let goes_on = schema.mysql_rule == Some(MySqlRule::DuplicateKey) && failure.class == ErrorClass::Duplicate;
        if !goes_on || !self.transaction_mut(session)?.explicit {
            return None;
        }
        self.undo_to(session, undo_mark);
        Some(Effects::done(Err(failure.clone()), self.wake_after(session)))
    }
}
