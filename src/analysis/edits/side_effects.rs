//! Effects of a wider transaction that no promise detects: it spans an outside call or other slow work, or leaves changes uncommitted.

use crate::base::texts::{self, Language};
use crate::base::value::{Millis, Name};
use crate::engine::simulation::trace::{EventKind, StepOutcome};
use crate::engine::simulation::{Pass, PassOutcome, Trace};
use crate::model::program::conditions::is_by_key;
use crate::model::program::routes::{TriggerBlock, is_begun_before};
use crate::model::program::{Party, Program, Relation, Request, Service};
use crate::model::sql::Statement;

/// Work that takes at least this long is slow.
const SLOW: Millis = 1_000;

/// The longest time for which a pass holds locks while it sleeps or waits for a call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct SlowLock {
    holder: Name,
    /// Another service that writes to a table of these locks by key.
    waiter: Option<Name>,
    pub time: Millis,
}

impl SlowLock {
    pub fn sentence(&self, language: Language) -> String {
        let time = texts::duration(self.time, language);
        match &self.waiter {
            Some(waiter) => texts::offer_slow_lock_waiter(language, &self.holder, &time, waiter),
            None => texts::offer_slow_lock(language, &self.holder, &time),
        }
    }
}

#[derive(Clone, Debug, Default)]
pub(super) struct SideEffects {
    /// Outside parties that are called while a transaction is open.
    pub spanned: Vec<Name>,
    /// A pass ends without an error, and without `commit` or `rollback` for the rows that it has changed.
    pub drops_changes: bool,
    pub slow_lock: Option<SlowLock>,
}

impl SideEffects {
    pub fn of(traces: &[&Trace]) -> SideEffects {
        let mut found = SideEffects::default();
        for trace in traces {
            found.spanned.extend(calls_in_transaction(&trace.program));
            trace.history().passes.iter().for_each(|pass| found.add(pass, trace));
        }
        found
    }

    fn add(&mut self, pass: &Pass, trace: &Trace) {
        let Some(service) = trace.program.service_of(pass.instance) else {
            return;
        };
        // `None` outside a transaction; else whether it has changed a row.
        let first = pass.steps.first().and_then(|step| trace.history().step(*step));
        let mut has_changed = first.filter(|first| is_begun_before(service, first.pc)).map(|_| false);
        let (mut locked, mut time) = (Vec::new(), 0);
        for event in pass.steps.iter().filter_map(|step| trace.events.get(*step as usize)) {
            let EventKind::Step {
                step, line, outcome, ..
            } = &event.kind
            else {
                continue;
            };
            let request = service.request(*step, *line);
            match request {
                _ if has_changed.is_none() => (locked, time) = (Vec::new(), 0),
                Some(request @ Request::Sql { .. }) if matches!(outcome, StepOutcome::Rows(1..)) => {
                    locked.extend(locked_by(request, &trace.program))
                }
                Some(Request::Sleep(_) | Request::CallOutside { .. } | Request::CallService { .. })
                    if !locked.is_empty() && trace.faults().is_empty() =>
                {
                    time += event.at - event.sent_at;
                    self.note_lock(&trace.program, service, &locked, time);
                }
                _ => {}
            }
            match request {
                Some(Request::Sql { statement, .. }) => match (statement.main(), outcome) {
                    (Statement::Begin(_), _) => has_changed = Some(false),
                    (Statement::Commit | Statement::Rollback | Statement::PrepareTransaction(_), _) => {
                        has_changed = None
                    }
                    (_, StepOutcome::Rows(1..)) if statement.writes() => has_changed = has_changed.map(|_| true),
                    _ => {}
                },
                Some(Request::CallOutside { outside, .. }) if has_changed.is_some() => {
                    self.spanned
                        .push(trace.program.party_name(Party::Outside(*outside)).clone());
                }
                _ => {}
            }
        }
        self.drops_changes |= has_changed == Some(true) && pass.end == PassOutcome::Done;
    }

    fn note_lock(&mut self, program: &Program, holder: &Service, locked: &[Relation], time: Millis) {
        if time < self.slow_lock.as_ref().map_or(SLOW, |known| known.time + 1) {
            return;
        }
        let waits = |other: &&Service| {
            // A search by state does not wait for a row whose new state it cannot see, and a new row does not wait at all.
            let meets = |request: &Request, table: Relation| match request.sql() {
                Some((_, Statement::Insert(own))) => own.on_conflict.is_some(),
                statement => statement.is_some_and(|(_, own)| is_by_key(program, table, own)),
            };
            let mut requests = other.requests().map(|(.., request)| request);
            let waits_in = |request| {
                program
                    .written_by(request)
                    .iter()
                    .any(|table| locked.contains(table) && meets(request, *table))
            };
            other.name != holder.name && requests.any(waits_in)
        };
        let waiter = program.services.iter().find(waits).map(|other| other.name.clone());
        self.slow_lock = Some(SlowLock {
            holder: holder.name.clone(),
            waiter,
            time,
        });
    }
}

/// The outside parties that are called between `begin` and `commit`, also on a branch that no run takes.
fn calls_in_transaction(program: &Program) -> impl Iterator<Item = Name> {
    TriggerBlock::all(program).flat_map(move |block| {
        block.steps(program).filter_map(move |(pc, _, request)| match *request {
            Request::CallOutside { outside, .. } if is_begun_before(block.service(program), pc) => {
                Some(program.party_name(Party::Outside(outside)).clone())
            }
            _ => None,
        })
    })
}

/// The tables in which a statement locks the rows that it finds.
fn locked_by(request: &Request, program: &Program) -> Vec<Relation> {
    match request.sql() {
        Some((database, Statement::Select(select))) if select.lock.is_some() => {
            let tables = select.tables().into_iter();
            tables.map(|table| Relation::Table { database, table }).collect()
        }
        _ => program.written_by(request),
    }
}
