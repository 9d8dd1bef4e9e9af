//! Read committed: random interleavings of three sessions against a model without locks, snapshots and waits.
//!
//! The model has the committed rows and, for each open transaction, the changes that its statements reported. A commit applies them
//! to the committed rows. This shows:
//! - no lost update and no half transaction: the committed rows are the committed transactions applied in commit order;
//! - no dirty read: a plain select returns the committed rows with the session's own changes;
//! - row locks: a row returned by a change or by `for update` keeps its value until the commit;
//! - a unique violation is reported only for an existing key, and no key exists twice;
//! - every lock wait ends: the waiter is woken, or is the victim of a deadlock.
//!
//! The model does not predict which session waits, nor which rows a statement skips after a wait; the scripts in `locks` do.

use super::support::*;
use crate::base::value::Value;
use crate::engine::database::{Effects, Handled, SessionId};
use crate::model::expression::ErrorClass;
use crate::model::sql::{LockWait, Statement};
use proptest::prelude::*;
use proptest::test_runner::TestCaseError;
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Debug)]
enum HistoryStep {
    Begin,
    Commit,
    Rollback,
    Savepoint,
    RollbackTo,
    Close,
    Read,
    ReadOne(i64),
    Insert(i64, i64),
    InsertOrNothing(i64, i64),
    Add(i64, i64),
    AddBelow(i64, i64),
    Rename(i64, i64),
    Delete(i64),
    Lock { limit: i64, wait: LockWait },
}

/// A change that the result of a statement reports.
#[derive(Clone, Debug)]
enum ModelChange {
    Insert(i64, i64),
    Add(i64, i64),
    Rename(i64, i64),
    Delete(i64),
    /// Locked the row and read this value.
    Lock(i64, i64),
}

#[derive(Clone, Debug, Default)]
struct OpenTransaction {
    explicit: bool,
    aborted: bool,
    changes: Vec<ModelChange>,
    savepoints: Vec<usize>,
}

#[derive(Clone)]
struct ReadCommittedHistory {
    db: TestDatabase,
    committed: ModelRows,
    open: BTreeMap<SessionId, OpenTransaction>,
    /// The step of a waiting session, and whether it has been woken.
    waiting: BTreeMap<SessionId, (HistoryStep, bool)>,
}

const SESSIONS: [SessionId; 3] = [1, 2, 3];

impl ReadCommittedHistory {
    fn new() -> ReadCommittedHistory {
        let rows = [(1, 10), (2, 20), (3, 30), (4, 40)];
        ReadCommittedHistory {
            db: TestDatabase::new(&rows),
            committed: rows.into(),
            open: BTreeMap::new(),
            waiting: BTreeMap::new(),
        }
    }

    /// Executes a step, or resumes the session if it waits.
    fn step(&mut self, session: SessionId, step: &HistoryStep) -> PropertyResult {
        match self.waiting.get(&session).cloned() {
            Some((waited, true)) => {
                let effects = self.db.continue_wait(session);
                self.waiting.remove(&session);
                self.record_result(session, &waited, effects, true)
            }
            Some((_, false)) => match self.db.database.deadlock(session) {
                Some(effects) => {
                    self.waiting.remove(&session);
                    self.wake(&effects.woken)?;
                    prop_assert!(
                        matches!(&effects.handled, Handled::Done(Err(failure)) if failure.class == ErrorClass::Deadlock)
                    );
                    self.abort(session);
                    Ok(())
                }
                None => Ok(()),
            },
            None => self.execute(session, step),
        }
    }

    fn execute(&mut self, session: SessionId, step: &HistoryStep) -> PropertyResult {
        let effects = match step {
            HistoryStep::Close => {
                let woken = self.db.database.close(session);
                self.open.remove(&session);
                return self.wake(&woken);
            }
            step => self.db.execute(session, statement(step)),
        };
        self.record_result(session, step, effects, false)
    }

    fn wake(&mut self, woken: &[SessionId]) -> PropertyResult {
        for session in woken {
            let waiter = self.waiting.get_mut(session);
            prop_assert!(
                matches!(waiter, Some((_, false))),
                "{session} is woken but does not wait"
            );
            if let Some((_, is_woken)) = waiter {
                *is_woken = true;
            }
        }
        Ok(())
    }

    fn record_result(
        &mut self,
        session: SessionId,
        step: &HistoryStep,
        effects: Effects,
        waited: bool,
    ) -> PropertyResult {
        self.wake(&effects.woken)?;
        match effects.handled {
            Handled::Waits => {
                self.open.entry(session).or_default();
                self.waiting.insert(session, (step.clone(), false));
                Ok(())
            }
            Handled::Done(Err(failure)) => {
                self.check_failure(session, step, failure.class)?;
                self.abort(session);
                Ok(())
            }
            Handled::Done(Ok(value)) => self.record_success(session, step, &value, waited),
        }
    }

    fn check_failure(&self, session: SessionId, step: &HistoryStep, class: ErrorClass) -> PropertyResult {
        let aborted = self.open.get(&session).is_some_and(|open| open.aborted);
        let expected = match (class, step) {
            (ErrorClass::Aborted, _) => aborted,
            (ErrorClass::Duplicate, HistoryStep::Insert(id, _) | HistoryStep::Rename(_, id)) => {
                self.view(session)?.contains_key(id)
            }
            (ErrorClass::Refused, HistoryStep::Lock { wait, .. }) => *wait == LockWait::NoWait,
            (ErrorClass::Error, HistoryStep::Savepoint | HistoryStep::RollbackTo) => true,
            _ => false,
        };
        prop_assert!(expected, "{step:?} must not fail with {class:?}");
        Ok(())
    }

    fn abort(&mut self, session: SessionId) {
        match self.open.get_mut(&session) {
            Some(open) if open.explicit => {
                if !open.aborted {
                    open.changes.truncate(open.savepoints.last().copied().unwrap_or(0));
                }
                open.aborted = true;
            }
            _ => {
                self.open.remove(&session);
            }
        }
    }

    fn record_success(
        &mut self,
        session: SessionId,
        step: &HistoryStep,
        value: &Value,
        waited: bool,
    ) -> PropertyResult {
        match step {
            HistoryStep::Begin => {
                self.open.entry(session).or_default().explicit = true;
                return Ok(());
            }
            HistoryStep::Commit => return self.commit(session),
            HistoryStep::Rollback => {
                self.open.remove(&session);
                return Ok(());
            }
            HistoryStep::Savepoint => {
                let open = self.open.entry(session).or_default();
                open.savepoints.push(open.changes.len());
                return Ok(());
            }
            HistoryStep::RollbackTo => {
                let open = self.open.entry(session).or_default();
                open.changes.truncate(open.savepoints.last().copied().unwrap_or(0));
                open.aborted = false;
                return Ok(());
            }
            _ => {}
        }
        let changes = self.reported(session, step, value, waited)?;
        let open = self.open.entry(session).or_default();
        open.changes.extend(changes);
        if !open.explicit {
            return self.commit(session);
        }
        self.view(session).map(|_| ())
    }

    /// The changes that a result reports, checked against the rows that the session sees.
    fn reported(
        &self,
        session: SessionId,
        step: &HistoryStep,
        value: &Value,
        waited: bool,
    ) -> Result<Vec<ModelChange>, TestCaseError> {
        let view = self.view(session)?;
        let changed = *value == Value::Int(1);
        let is_allowed = |id: &i64| changed || waited || !view.contains_key(id);
        Ok(match step {
            HistoryStep::Insert(id, v) => vec![ModelChange::Insert(*id, *v)],
            HistoryStep::InsertOrNothing(id, v) if changed => vec![ModelChange::Insert(*id, *v)],
            HistoryStep::InsertOrNothing(id, _) => {
                prop_assert!(view.contains_key(id), "{id} was skipped but does not exist");
                Vec::new()
            }
            HistoryStep::Add(id, n) => {
                prop_assert!(is_allowed(id), "{id} exists but was not updated");
                if changed {
                    vec![ModelChange::Add(*id, *n)]
                } else {
                    Vec::new()
                }
            }
            HistoryStep::Rename(id, to) => {
                prop_assert!(is_allowed(id), "{id} exists but was not renamed");
                if changed {
                    vec![ModelChange::Rename(*id, *to)]
                } else {
                    Vec::new()
                }
            }
            HistoryStep::Delete(id) => {
                prop_assert!(is_allowed(id), "{id} exists but was not deleted");
                if changed {
                    vec![ModelChange::Delete(*id)]
                } else {
                    Vec::new()
                }
            }
            HistoryStep::AddBelow(_, n) => pairs(value)
                .into_iter()
                .flat_map(|(id, v)| [ModelChange::Add(id, *n), ModelChange::Lock(id, v)])
                .collect(),
            HistoryStep::Lock { limit, .. } => {
                let rows = pairs(value);
                prop_assert!(rows.len() <= usize::try_from(*limit).unwrap_or(0));
                rows.into_iter().map(|(id, v)| ModelChange::Lock(id, v)).collect()
            }
            HistoryStep::Read => {
                prop_assert_eq!(pairs(value), view.into_iter().collect::<Vec<_>>());
                Vec::new()
            }
            HistoryStep::ReadOne(id) => {
                let expected: Vec<(i64, i64)> = view.get(id).map(|v| (*id, *v)).into_iter().collect();
                prop_assert_eq!(pairs(value), expected);
                Vec::new()
            }
            _ => Vec::new(),
        })
    }

    fn commit(&mut self, session: SessionId) -> PropertyResult {
        let Some(open) = self.open.remove(&session) else {
            return Ok(());
        };
        if !open.aborted {
            apply(&open.changes, &mut self.committed)?;
        }
        prop_assert_eq!(
            self.db.rows().into_iter().collect::<ModelRows>(),
            self.committed.clone()
        );
        Ok(())
    }

    /// The committed rows with the session's own changes.
    fn view(&self, session: SessionId) -> Result<ModelRows, TestCaseError> {
        let mut rows = self.committed.clone();
        if let Some(open) = self.open.get(&session) {
            apply(&open.changes, &mut rows)?;
        }
        Ok(rows)
    }

    /// Ends all transactions; after that no session may wait.
    fn end(&mut self) -> PropertyResult {
        // In each round at least one session commits, is the victim of a deadlock, or gets its lock.
        for _ in 0..20 {
            for session in SESSIONS {
                self.step(session, &HistoryStep::Commit)?;
            }
        }
        prop_assert!(self.waiting.is_empty(), "never woken: {:?}", self.waiting);
        for session in SESSIONS {
            self.step(session, &HistoryStep::Close)?;
        }
        prop_assert_eq!(
            self.db.rows().into_iter().collect::<ModelRows>(),
            self.committed.clone()
        );
        self.check_no_leftovers()
    }

    fn check_no_leftovers(&self) -> PropertyResult {
        let database = &self.db.database;
        prop_assert!(database.sessions.iter().next().is_none());
        for table in &database.tables {
            prop_assert!(table.pending.iter().next().is_none());
            prop_assert!(table.locks.iter().next().is_none());
            for index in &table.uniques {
                prop_assert!(index.claims.iter().next().is_none());
                let keys = table
                    .heap
                    .iter()
                    .filter_map(|(identity, row)| Some((index.key(row)?, *identity)));
                let held = index.holders.iter().map(|(key, identity)| (key.clone(), *identity));
                prop_assert_eq!(keys.collect::<BTreeSet<_>>(), held.collect::<BTreeSet<_>>());
            }
        }
        self.check_log()
    }

    /// Replays the commit log: it gives the committed rows, and commit numbers increase by one.
    fn check_log(&self) -> PropertyResult {
        let (mut rows, mut last) = (BTreeMap::new(), 0);
        for fact in self.db.database.facts(T).iter() {
            prop_assert!(fact.commit == last || fact.commit == last + 1);
            last = fact.commit;
            match fact.change {
                crate::base::fact::Change::Insert => {
                    prop_assert!(rows.insert(fact.identity, fact.row.clone()).is_none())
                }
                crate::base::fact::Change::Update => {
                    prop_assert!(rows.insert(fact.identity, fact.row.clone()).is_some())
                }
                crate::base::fact::Change::Delete => {
                    prop_assert_eq!(rows.remove(&fact.identity), Some(fact.row.clone()))
                }
            }
        }
        let committed = self.db.database.rows(T).map(|(identity, row)| (identity, row.clone()));
        prop_assert_eq!(rows, committed.collect::<BTreeMap<_, _>>());
        Ok(())
    }
}

fn apply(changes: &[ModelChange], rows: &mut ModelRows) -> PropertyResult {
    for change in changes {
        match *change {
            ModelChange::Insert(id, v) => prop_assert_eq!(rows.insert(id, v), None, "key {} exists twice", id),
            ModelChange::Add(id, n) => match rows.get_mut(&id) {
                Some(v) => *v += n,
                None => prop_assert!(false, "{} was updated but does not exist", id),
            },
            ModelChange::Rename(from, to) => {
                let moved = rows.remove(&from);
                prop_assert!(moved.is_some(), "{} was renamed but does not exist", from);
                prop_assert_eq!(moved.and_then(|v| rows.insert(to, v)), None, "key {} exists twice", to);
            }
            ModelChange::Delete(id) => {
                prop_assert!(rows.remove(&id).is_some(), "{} was deleted but does not exist", id)
            }
            ModelChange::Lock(id, v) => {
                prop_assert_eq!(rows.get(&id), Some(&v), "{} has changed although it was locked", id)
            }
        }
    }
    Ok(())
}

fn statement(step: &HistoryStep) -> Statement {
    match step {
        HistoryStep::Begin => BEGIN,
        HistoryStep::Commit => COMMIT,
        HistoryStep::Rollback | HistoryStep::Close => ROLLBACK,
        HistoryStep::Savepoint => savepoint("s"),
        HistoryStep::RollbackTo => rollback_to("s"),
        HistoryStep::Read => all().statement(),
        HistoryStep::ReadOne(id) => from(T, &[ID, V]).filter(eq(ID, *id)).statement(),
        HistoryStep::Insert(id, v) => insert(&[(*id, *v)]),
        HistoryStep::InsertOrNothing(id, v) => do_nothing(insert(&[(*id, *v)]), None),
        HistoryStep::Add(id, n) => add(*id, *n),
        HistoryStep::AddBelow(id, n) => returning(update(&[(V, plus(V, *n))], Some(less(ID, *id))), &[ID, V]),
        HistoryStep::Rename(id, to) => update(&[(ID, int(*to))], Some(eq(ID, *id))),
        HistoryStep::Delete(id) => delete(Some(eq(ID, *id))),
        HistoryStep::Lock { limit, wait } => all().limit(*limit).for_update(*wait).statement(),
    }
}

fn step() -> impl Strategy<Value = HistoryStep> {
    let id = || 1..7_i64;
    prop_oneof![
        4 => Just(HistoryStep::Begin),
        3 => Just(HistoryStep::Commit),
        1 => Just(HistoryStep::Rollback),
        1 => Just(HistoryStep::Savepoint),
        1 => Just(HistoryStep::RollbackTo),
        1 => Just(HistoryStep::Close),
        2 => Just(HistoryStep::Read),
        1 => id().prop_map(HistoryStep::ReadOne),
        3 => (id(), 1..9_i64).prop_map(|(id, v)| HistoryStep::Insert(id, v)),
        2 => (id(), 1..9_i64).prop_map(|(id, v)| HistoryStep::InsertOrNothing(id, v)),
        4 => (id(), 1..9_i64).prop_map(|(id, n)| HistoryStep::Add(id, n)),
        2 => (id(), 1..9_i64).prop_map(|(id, n)| HistoryStep::AddBelow(id, n)),
        2 => (id(), id()).prop_filter("another key", |(from, to)| from != to).prop_map(|(from, to)| HistoryStep::Rename(from, to)),
        2 => id().prop_map(HistoryStep::Delete),
        2 => (1..4_i64, prop_oneof![Just(LockWait::Wait), Just(LockWait::NoWait), Just(LockWait::SkipLocked)])
            .prop_map(|(limit, wait)| HistoryStep::Lock { limit, wait }),
    ]
}

proptest! {
    #![proptest_config(ProptestConfig::with_cases(600))]

    #[test]
    fn no_lost_update_in_any_interleaving(
        steps in prop::collection::vec((prop::sample::select(&SESSIONS[..]), step()), 1..80),
        midway in 0..80_usize,
    ) {
        let mut history = ReadCommittedHistory::new();
        let mut cloned = None;
        for (number, (session, step)) in steps.iter().enumerate() {
            if number == midway {
                cloned = Some((history.clone(), history.db.rows()));
            }
            history.step(*session, step)?;
        }
        history.end()?;
        if let Some((mut clone, rows)) = cloned {
            prop_assert_eq!(clone.db.rows(), rows, "the original does not change its clone");
            for (session, step) in &steps[midway..] {
                clone.step(*session, step)?;
            }
            clone.end()?;
            prop_assert_eq!(clone.db.database, history.db.database, "the clone reaches the same state");
        }
    }
}
