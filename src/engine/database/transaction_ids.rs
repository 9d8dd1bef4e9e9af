//! Ids of transactions and snapshots: `pg_current_xact_id()`, `pg_current_snapshot()` and the column `xmin`.
//!
//! A transaction gets its id with its first change or row lock, or when it asks for it. Only a database that is asked for ids gives
//! them (see [`crate::model::sql::DatabaseSchema::has_transaction_ids`]): else they would tell equal states apart.

use super::{Database, SessionId};
use crate::base::sorting::SharedSort;
use crate::base::value::Value;
use crate::model::sql::Isolation;

impl Database {
    /// Gives the session's transaction an id, unless it has one.
    pub(super) fn assign_id(&mut self, session: SessionId) {
        let Some(next) = self.last_transaction_id.map(|last| last + 1) else {
            return;
        };
        if let Some(transaction) = self.transaction_mut(session)
            && transaction.id.is_none()
        {
            transaction.id = Some(next);
            self.last_transaction_id = Some(next);
        }
    }

    /// The id that the session's transaction has, or would get now.
    pub(super) fn transaction_id(&self, session: SessionId) -> Option<u64> {
        let transaction = self.session(session).and_then(|found| found.transaction.as_ref());
        let own = transaction.and_then(|transaction| transaction.id);
        own.or_else(|| Some(self.last_transaction_id? + 1))
    }

    /// `pg_current_snapshot()` of a new statement. From repeatable read on, the transaction keeps that of its first statement.
    pub(super) fn snapshot_text(&mut self, session: SessionId) -> Value {
        if self.last_transaction_id.is_none() {
            return Value::Null;
        }
        let now = self.current_snapshot(Some(session));
        match self.transaction_mut(session) {
            Some(transaction) if transaction.isolation != Isolation::ReadCommitted => {
                transaction.snapshot_text.get_or_insert(now).clone()
            }
            _ => now,
        }
    }

    /// The oldest open transaction, the first id that has not ended, and the open transactions between them: `12:15:12,14`. Without
    /// open transactions the first two are equal. A session's own transaction counts for the oldest, but is not listed.
    pub(super) fn current_snapshot(&self, own: Option<SessionId>) -> Value {
        let Some(last) = self.last_transaction_id else {
            return Value::Null;
        };
        let mut open: Vec<(u64, SessionId)> = Vec::new();
        for (session, found) in self.sessions.iter() {
            // An error ends a transaction for all others, unless it has a savepoint.
            let transaction = found.transaction.as_ref();
            let transaction = transaction.filter(|transaction| !transaction.aborted || transaction.has_savepoints());
            open.extend(transaction.and_then(|transaction| Some((transaction.id?, *session))));
        }
        open.sort_shared();
        let is_open = |id: u64| open.iter().any(|(open, _)| *open == id);
        let ended = (1..=last).rev().find(|id| !is_open(*id)).unwrap_or(0);
        let oldest = open.first().map_or(ended + 1, |(id, _)| *id.min(&(ended + 1)));
        let others = open
            .iter()
            .filter(|(id, session)| *id <= ended && own != Some(*session));
        let listed: Vec<String> = others.map(|(id, _)| id.to_string()).collect();
        Value::text(format!("{oldest}:{}:{}", ended + 1, listed.join(",")))
    }
}
