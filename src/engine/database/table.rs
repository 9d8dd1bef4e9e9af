//! One table: committed rows, uncommitted changes, row locks, unique indexes, sequences, the commit log.
//!
//! Committed rows change only at commit, so a clone is a snapshot.

use super::SessionId;
use super::index::Index;
use crate::base::fact::{Change, Fact, Log, Stamp};
use crate::base::fingerprint::Fingerprint;
use crate::base::generated_uuids::generated_uuids_of;
use crate::base::tree::{Iter, Tree};
use crate::base::value::Row;
use crate::model::sql::{LockStrength, TableSchema};
use std::iter::Peekable;
use std::rc::Rc;

#[derive(Clone, Debug, PartialEq, Hash)]
pub(super) struct StoredTable {
    /// Committed rows by identity, which is insertion order.
    pub heap: Tree<u64, Row>,
    /// The newest version of each row with an uncommitted insert, update or delete.
    pub pending: Tree<u64, Pending>,
    /// Holders of each row's locks, in the order in which they got them. An inserted row needs no lock: no other session sees it.
    pub locks: Tree<u64, RowLockHolders>,
    pub uniques: Vec<Index>,
    /// Last commit that updated a row under the strongest lock; as in PostgreSQL this counts as a change of its keys.
    pub key_changes: Tree<u64, u32>,
    /// For each column, the number of values that its sequence has given.
    pub sequences: Vec<i64>,
    /// Identity of the next inserted row.
    pub next: u64,
    pub facts: Log<Fact>,
    /// The inserted rows that have a generated uuid, committed or not. They only serve to name items.
    pub arrivals: Log<Row>,
    /// The transaction that wrote each committed row, if transactions have ids.
    pub writers: Tree<u64, u64>,
}

/// Sessions with locks on one row, and their strength.
pub(super) type RowLockHolders = Vec<(SessionId, LockStrength)>;

#[derive(Clone, Debug, PartialEq, Hash)]
pub(super) struct Pending {
    pub session: SessionId,
    /// `None`: deleted.
    pub row: Option<Row>,
    pub key_change: KeyChange,
}

/// The first change of a row that a transaction made under the strongest lock. PostgreSQL counts it as a change of the keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub(super) enum KeyChange {
    None,
    FirstVersion,
    LaterVersion,
}

impl StoredTable {
    pub(super) fn new(schema: &TableSchema) -> StoredTable {
        StoredTable {
            heap: Tree::new(),
            pending: Tree::new(),
            locks: Tree::new(),
            uniques: schema.uniques.iter().map(|unique| Index::new(unique, schema)).collect(),
            key_changes: Tree::new(),
            sequences: vec![0; schema.columns.len()],
            next: 1,
            facts: Log::new(),
            arrivals: Log::new(),
            writers: Tree::new(),
        }
    }

    /// The committed rows of an earlier `snapshot`, with today's uncommitted changes. For reading only: it has no locks, sequences
    /// and facts.
    pub(super) fn as_of(&self, snapshot: &StoredTable) -> StoredTable {
        let index = |(now, old): (&Index, &Index)| Index {
            columns: Rc::clone(&now.columns),
            primary: now.primary,
            filter: now.filter.clone(),
            spellings: Rc::clone(&now.spellings),
            holders: old.holders.clone(),
            claims: now.claims.clone(),
        };
        StoredTable {
            heap: snapshot.heap.clone(),
            pending: self.pending.clone(),
            locks: Tree::new(),
            uniques: self.uniques.iter().zip(&snapshot.uniques).map(index).collect(),
            key_changes: snapshot.key_changes.clone(),
            sequences: Vec::new(),
            next: snapshot.next,
            facts: Log::new(),
            arrivals: Log::new(),
            writers: snapshot.writers.clone(),
        }
    }

    /// The version of a row that a session sees: its own uncommitted one, else the committed one.
    pub(super) fn visible(&self, session: Option<SessionId>, identity: u64) -> Option<&Row> {
        match self.pending.get(&identity) {
            Some(pending) if Some(pending.session) == session => pending.row.as_ref(),
            _ => self.heap.get(&identity),
        }
    }

    /// All rows that a session sees, in insertion order.
    pub(super) fn rows(&self, session: Option<SessionId>) -> VisibleRows<'_> {
        VisibleRows {
            heap: self.heap.iter().peekable(),
            pending: self.pending.iter().peekable(),
            session,
        }
    }

    /// Records a new row, once no key has refused it.
    pub(super) fn record_arrival(&mut self, identity: u64) {
        let row = self.pending.get(&identity).and_then(|pending| pending.row.as_ref());
        if let Some(row) = row.filter(|row| !generated_uuids_of(row).is_empty()) {
            self.arrivals.push(row.clone());
        }
    }

    /// Makes one change of a transaction permanent.
    pub(super) fn commit(&mut self, identity: u64, after: Option<Row>, stamp: Stamp, commit: u32) {
        let before = match &after {
            Some(row) => self.heap.insert(identity, row.clone()),
            None => self.heap.remove(&identity),
        };
        for index in &mut self.uniques {
            let (old, new) = (
                before.as_ref().and_then(|row| index.key(row)),
                after.as_ref().and_then(|row| index.key(row)),
            );
            if old != new {
                // The same transaction may have given the old key to another row.
                if let Some(old) = old
                    && index.holders.get(&old) == Some(&identity)
                {
                    index.holders.remove(&old);
                }
                if let Some(new) = new {
                    index.holders.insert(new, identity);
                }
            }
        }
        let change = match (&before, &after) {
            (None, _) => Change::Insert,
            (Some(_), Some(_)) => Change::Update,
            (Some(_), None) => Change::Delete,
        };
        if let Some(row) = after.or(before) {
            self.facts.push(Fact {
                identity,
                change,
                row,
                stamp,
                commit,
            });
        }
    }

    /// Deletes all committed rows, and sets the sequences back.
    pub(super) fn empty(&mut self, stamp: Stamp, commit: u32) {
        for identity in Vec::from_iter(self.heap.iter().map(|(identity, _)| *identity)) {
            self.commit(identity, None, stamp, commit);
        }
        self.sequences.fill(0);
    }

    /// Sets or removes the lock of a session on a row.
    pub(super) fn set_lock(&mut self, session: SessionId, identity: u64, strength: Option<LockStrength>) {
        let holders = self.locks.get_or_insert_with(identity, Vec::new);
        match (holders.iter().position(|(holder, _)| *holder == session), strength) {
            (Some(own), Some(strength)) => holders[own].1 = strength,
            (Some(own), None) => drop(holders.remove(own)),
            (None, Some(strength)) => holders.push((session, strength)),
            (None, None) => {}
        }
        if holders.is_empty() {
            self.locks.remove(&identity);
        }
    }

    /// Gives the lock of a session on a row to another one.
    pub(super) fn rename_lock_holder(&mut self, identity: u64, from: SessionId, to: SessionId) {
        if self.lock_of(from, identity).is_none() {
            return;
        }
        let holders = self.locks.get_or_insert_with(identity, Vec::new);
        for (session, _) in holders.iter_mut().filter(|(session, _)| *session == from) {
            *session = to;
        }
    }

    /// Drops uncommitted changes and locks, except those of sessions that `survives` accepts. Sequences keep their values.
    pub(super) fn drop_uncommitted(&mut self, survives: impl Fn(SessionId) -> bool) {
        self.pending.retain(|pending| survives(pending.session));
        self.locks
            .retain(|holders| holders.iter().any(|(session, _)| survives(*session)));
        let shared = self.locks.iter().filter(|(_, holders)| holders.len() > 1);
        for identity in shared.map(|(identity, _)| *identity).collect::<Vec<u64>>() {
            let holders = self.locks.get_or_insert_with(identity, Vec::new);
            holders.retain(|(session, _)| survives(*session));
        }
        for index in &mut self.uniques {
            index.claims.retain(|claim| survives(claim.session));
        }
    }
}

/// Merges committed rows with the session's own uncommitted rows, by identity.
pub(super) struct VisibleRows<'a> {
    heap: Peekable<Iter<'a, u64, Row>>,
    pending: Peekable<Iter<'a, u64, Pending>>,
    session: Option<SessionId>,
}

impl<'a> Iterator for VisibleRows<'a> {
    type Item = (u64, &'a Row);

    fn next(&mut self) -> Option<Self::Item> {
        loop {
            let own = loop {
                match self.pending.peek() {
                    Some((_, pending)) if Some(pending.session) != self.session => self.pending.next(),
                    other => break other.map(|(identity, pending)| (**identity, pending.row.as_ref())),
                };
            };
            let committed = self.heap.peek().map(|(identity, row)| (**identity, *row));
            match (own, committed) {
                (Some((identity, row)), committed) if committed.is_none_or(|(other, _)| identity <= other) => {
                    self.pending.next();
                    if committed.is_some_and(|(other, _)| identity == other) {
                        self.heap.next();
                    }
                    if let Some(row) = row {
                        return Some((identity, row));
                    }
                }
                (_, Some(found)) => {
                    self.heap.next();
                    return Some(found);
                }
                (_, None) => return None,
            }
        }
    }
}

pub(super) fn hash_pending_into(print: &mut Fingerprint, pending: &Pending) {
    print.session(pending.session);
    print.number(pending.key_change as u64);
    print.optional(pending.row.as_ref(), |print, row: &Row| print.values(row));
}
