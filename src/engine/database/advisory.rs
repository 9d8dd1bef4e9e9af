//! Advisory locks (`pg_advisory_lock` and its relatives): row locks of a table without rows, so that waits, deadlocks and the end of a
//! transaction treat them like row locks.
//!
//! A lock of the session outlives its transactions.

use super::locks::Wait;
use super::read::advisory_table;
use super::{Database, SessionId};
use crate::engine::invariant::Asserted;
use crate::model::sql::LockStrength;

impl Database {
    /// True if a session holds an advisory lock beyond its transactions.
    pub(crate) fn has_session_lock(&self, session: SessionId) -> bool {
        self.session(session).is_some_and(|found| !found.advisory.is_empty())
    }

    /// Sets the advisory locks that a session holds beyond its transactions.
    pub(super) fn set_advisory_locks(&mut self, session: SessionId, held: Vec<u64>) {
        let before = match self.session(session) {
            Some(found) if found.advisory != held => found.advisory.clone(),
            _ => return,
        };
        let transaction = self.session(session).and_then(|found| found.transaction.as_ref());
        let number = advisory_table(&self.tables);
        let kept: Vec<u64> = transaction.map_or_else(Vec::new, |transaction| transaction.locks_of(number).collect());
        if let Some(table) = self.table_mut(number).asserted() {
            for key in before.iter().filter(|key| !held.contains(key) && !kept.contains(key)) {
                table.set_lock(session, *key, None);
            }
            for key in &held {
                table.set_lock(session, *key, Some(LockStrength::Update));
            }
        }
        self.session_mut(session).advisory = held;
    }

    /// Wakes other sessions after the end of a transaction, or of a part of it.
    pub(super) fn wake_after(&mut self, session: SessionId) -> Vec<SessionId> {
        self.keep_advisory_locks(session);
        self.wake()
    }

    /// Takes back the locks of the session that the end of a transaction has freed.
    fn keep_advisory_locks(&mut self, session: SessionId) {
        let held = match self.session(session) {
            Some(found) if !found.advisory.is_empty() => found.advisory.clone(),
            _ => return,
        };
        if let Some(table) = self.table_mut(advisory_table(&self.tables)).asserted() {
            for key in held {
                table.set_lock(session, key, Some(LockStrength::Update));
            }
        }
    }

    /// After a statement within a transaction: `pg_advisory_unlock` frees others at once.
    pub(super) fn wake_for_advisory_locks(&mut self, session: SessionId) -> Vec<SessionId> {
        match self.waits_for_advisory_lock(session) {
            true => self.wake(),
            false => Vec::new(),
        }
    }

    /// True if another session has begun to wait for an advisory lock of this one.
    fn waits_for_advisory_lock(&self, session: SessionId) -> bool {
        self.waits()
            .any(|(_, wait)| wait.on == session && wait.target.advisory().is_some())
    }

    /// The advisory locks that are free, but belong to the first in their queue, which is not yet resumed.
    pub(super) fn promised_advisory_locks(&self) -> Vec<(u64, SessionId)> {
        let woken = self.waits().filter(|(_, wait)| wait.woken);
        woken
            .filter_map(|(waiter, wait)| Some((wait.target.advisory()?, waiter)))
            .collect()
    }

    /// After the first in the queue of an advisory lock has got it, the others wait for the new holder. Their wait goes on.
    pub(super) fn follow_advisory_locks(&mut self) {
        let table = self.table(advisory_table(&self.tables));
        let follow = |(waiter, wait): (SessionId, &Wait)| {
            let key = wait.target.advisory().filter(|_| wait.behind)?;
            let is_first = self.first_in_queue(wait.since, &wait.target).is_none();
            let holder = table?.lock_holder(waiter, key, LockStrength::Update)?;
            is_first.then_some((waiter, holder))
        };
        let following: Vec<(SessionId, SessionId)> = self.waits().filter_map(follow).collect();
        for (waiter, holder) in following {
            if let Some(wait) = self.session_mut(waiter).waiting.as_mut().asserted() {
                (wait.on, wait.behind) = (holder, false);
            }
        }
    }
}
