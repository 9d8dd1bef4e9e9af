//! Row locks, lock waits, the queue of a row, deadlock detection.
//!
//! As in PostgreSQL a row lock has one of four strengths, and the first waiter for a row version waits for the transaction that
//! holds the lock; all later ones queue behind the first. What ends a wait decides who continues:
//!
//! - The holder only locked the row, or rolled back: the first waiter continues. When it has the lock or gives up, the next
//!   one is first and begins a new wait, with a new `deadlock_timeout`.
//! - The holder committed a new version: the queue is for a version that is gone, so all continue at once, in any order.
//!
//! An advisory lock has one queue: when it is free, the first waiter has it.
//!
//! There is no lock timeout. Must not depend on time: the caller counts `deadlock_timeout`.

use super::index::KeyConflict;
use super::lock_target::{LockQueue, LockTarget};
use super::statement::Execution;
use super::table::StoredTable;
use super::{Database, SessionId};
use crate::base::sorting::SharedSort;
use crate::engine::invariant::Asserted;
use crate::model::sql::LockStrength;
use std::collections::BTreeSet;

#[derive(Clone, Debug, PartialEq, Hash)]
pub(super) struct Wait {
    /// Number of the wait: a smaller one began earlier.
    pub since: u64,
    pub target: LockTarget,
    /// The session for whose transaction it waits.
    pub on: SessionId,
    /// Another wait is ahead in its queue.
    pub behind: bool,
    /// Reported as woken already.
    pub woken: bool,
    /// The unfinished statement.
    pub execution: Execution,
}

impl LockStrength {
    /// PostgreSQL's table of conflicting row locks.
    pub(super) fn conflicts_with(self, other: LockStrength) -> bool {
        let (weaker, stronger) = (self.min(other), self.max(other));
        match weaker {
            LockStrength::KeyShare => stronger == LockStrength::Update,
            LockStrength::Share => stronger >= LockStrength::NoKeyUpdate,
            LockStrength::NoKeyUpdate | LockStrength::Update => true,
        }
    }
}

impl StoredTable {
    /// The lock of a session on a row.
    pub(super) fn lock_of(&self, session: SessionId, identity: u64) -> Option<LockStrength> {
        let holders = self.locks.get(&identity)?;
        let own = holders.iter().find(|(holder, _)| *holder == session);
        own.map(|(_, strength)| *strength)
    }

    /// The first session whose lock on a row conflicts with a lock of this strength.
    pub(super) fn lock_holder(&self, session: SessionId, identity: u64, strength: LockStrength) -> Option<SessionId> {
        let mut holders = self.locks.get(&identity)?.iter();
        let conflict = holders.find(|(holder, held)| *holder != session && held.conflicts_with(strength));
        conflict.map(|(holder, _)| *holder)
    }
}

impl Database {
    /// True if the session on which a wait depends blocks its target no longer.
    pub(super) fn is_released(&self, waiter: SessionId, wait: &Wait) -> bool {
        let table = |table: &u16| self.table(*table);
        let blocks = match &wait.target {
            LockTarget::Row {
                table: number,
                identity,
                strength,
                ..
            } => table(number)
                .and_then(|table| table.lock_of(wait.on, *identity))
                .is_some_and(|held| held.conflicts_with(*strength)),
            LockTarget::Key {
                table: number,
                unique,
                key,
                own,
            } => {
                let conflict = table(number).and_then(|table| table.conflict(*unique, key, waiter, *own));
                conflict == Some(KeyConflict::Uncommitted(wait.on))
            }
        };
        !blocks
    }

    /// True if the row has a newer committed version than that in whose queue the wait stands.
    fn is_outdated(&self, wait: &Wait) -> bool {
        match &wait.target {
            LockTarget::Row {
                table,
                identity,
                queue: LockQueue::Version(version),
                ..
            } => {
                let newest = self.table(*table).and_then(|table| table.heap.get(identity));
                newest.is_none_or(|newest| !newest.is_same(version))
            }
            _ => false,
        }
    }

    /// Wakes the waiting sessions that can continue or are first in their queue now, oldest wait first. Each wait is reported once.
    pub(super) fn wake(&mut self) -> Vec<SessionId> {
        if self.waits().next().is_none() {
            return Vec::new();
        }
        self.follow_advisory_locks();
        let mut waits: Vec<(SessionId, &Wait)> = self.waits().collect();
        waits.sort_shared_by_key(|(_, wait)| wait.since);
        let outdated: Vec<&LockTarget> = waits
            .iter()
            .filter(|(waiter, wait)| !wait.behind && self.is_released(*waiter, wait) && self.is_outdated(wait))
            .map(|(_, wait)| &wait.target)
            .collect();
        let mut woken: Vec<(SessionId, bool)> = Vec::new();
        for (position, (waiter, wait)) in waits.iter().enumerate() {
            let leaves = outdated.iter().any(|target| target.shares_queue(&wait.target));
            let is_ready = match wait.behind {
                true => !waits[..position]
                    .iter()
                    .any(|(_, other)| wait.target.is_behind(&other.target)),
                false => self.is_released(*waiter, wait),
            };
            if leaves || (is_ready && !wait.woken) {
                woken.push((*waiter, leaves));
            }
        }
        woken.retain(|(waiter, leaves)| {
            let Some(wait) = self.session_mut(*waiter).waiting.as_mut().asserted() else {
                return false;
            };
            if *leaves && let LockTarget::Row { queue, .. } = &mut wait.target {
                *queue = LockQueue::None;
            }
            !std::mem::replace(&mut wait.woken, true)
        });
        woken.into_iter().map(|(waiter, _)| waiter).collect()
    }

    /// Begins a wait. A statement that is resumed and waits again in the same queue keeps its place.
    pub(super) fn begin_wait(
        &mut self,
        session: SessionId,
        (target, on): (LockTarget, SessionId),
        before: Option<Wait>,
        execution: Execution,
    ) {
        let since = match before {
            Some(wait) if wait.target.shares_queue(&target) => wait.since,
            _ => {
                self.waits += 1;
                self.waits
            }
        };
        let first = self.first_in_queue(since, &target);
        let wait = Wait {
            since,
            on: first.unwrap_or(on),
            behind: first.is_some(),
            target,
            woken: false,
            execution,
        };
        self.session_mut(session).waiting = Some(wait);
    }

    /// The first waiter in the queue behind which a wait must stay.
    pub(super) fn first_in_queue(&self, since: u64, target: &LockTarget) -> Option<SessionId> {
        let ahead = self
            .waits()
            .filter(|(_, other)| other.since < since && target.is_behind(&other.target));
        ahead.min_by_key(|(_, other)| other.since).map(|(first, _)| first)
    }

    /// The sessions that block a waiting session (`pg_blocking_pids`); empty if it does not wait or is blocked no longer.
    ///
    /// As in PostgreSQL the first waiter for a row waits for the lock holder, and all later ones wait for the first.
    pub fn waiting_for(&self, session: SessionId) -> Vec<SessionId> {
        let wait = self.session(session).and_then(|found| found.waiting.as_ref());
        match wait.filter(|wait| !wait.woken) {
            Some(wait) if wait.behind => self.first_in_queue(wait.since, &wait.target).into_iter().collect(),
            Some(wait) => vec![wait.on],
            None => Vec::new(),
        }
    }

    /// Deadlock detection: true if a chain of waits leads from a session back to itself.
    pub(super) fn is_deadlocked(&self, session: SessionId) -> bool {
        let mut seen = BTreeSet::new();
        let mut open = self.waiting_for(session);
        while let Some(next) = open.pop() {
            if next == session {
                return true;
            }
            if seen.insert(next) {
                open.extend(self.waiting_for(next));
            }
        }
        false
    }

    /// The sessions that wait for a session's transaction.
    pub(super) fn waiters_on(&self, session: SessionId) -> Vec<SessionId> {
        let on = self.waits().filter(|(_, wait)| wait.on == session && !wait.behind);
        on.map(|(waiter, _)| waiter).collect()
    }

    pub(super) fn waits(&self) -> impl Iterator<Item = (SessionId, &Wait)> {
        self.sessions
            .iter()
            .filter_map(|(session, found)| Some((*session, found.waiting.as_ref()?)))
    }
}
