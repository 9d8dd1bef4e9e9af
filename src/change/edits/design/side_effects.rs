//! Side effects that no promise detects: a transaction spans a call or other slow work, leaves changes uncommitted, or can deadlock.

use crate::base::texts::{self, Language};
use crate::base::value::{Millis, Name};
use crate::engine::simulation::trace::{EventKind, StepOutcome};
use crate::engine::simulation::{Pass, PassOutcome, Trace};
use crate::model::expression::ErrorClass;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::table_access::TableAccess;
use crate::model::program::{Party, Program, Relation, Request, Service};
use crate::model::sql::Statement;
use std::collections::BTreeMap;

/// Work that takes at least this long is slow.
const SLOW: Millis = 1_000;

/// The longest time for which a pass holds locks while it sleeps or waits for a call.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct SlowLock {
    holder: Name,
    pub time: Millis,
}

impl SlowLock {
    pub fn sentence(&self, language: Language) -> String {
        texts::offer_slow_lock(language, &self.holder, &texts::duration(self.time, language))
    }
}

#[derive(Clone, Debug, Default)]
pub(crate) struct SideEffects {
    /// Outside parties and services that are called while a transaction is open.
    pub spanned: Vec<Name>,
    /// A pass ends without an error, and without `commit` or `rollback` for the rows that it has changed. Or it goes on in a
    /// transaction that an error has aborted, or begins one within another, whose commit then ends both.
    pub misuses_transaction: bool,
    pub slow_lock: Option<SlowLock>,
    /// Tables that another block reads, and whose changes wait for their commit during slow work.
    pub hidden: Vec<Relation>,
    /// Pairs of tables: a transaction that had locked rows of the first went on to lock rows of the second.
    lock_orders: Vec<(Relation, Relation)>,
}

impl SideEffects {
    pub fn of(traces: &[&Trace]) -> SideEffects {
        let mut found = SideEffects::default();
        found.spanned.extend(
            traces
                .iter()
                .take(1)
                .flat_map(|trace| calls_in_transaction(&trace.program)),
        );
        for trace in traces {
            trace.history().passes.iter().for_each(|pass| found.add(pass, trace));
        }
        found
    }

    /// True if two transactions lock two tables in opposite orders.
    pub fn can_deadlock(&self) -> bool {
        self.lock_orders
            .iter()
            .any(|&(first, second)| self.lock_orders.contains(&(second, first)))
    }

    /// Adds the table of a request to those that its transaction has locked.
    fn note_order(&mut self, locked: &mut Vec<Relation>, request: &Request) {
        let Some((table, _)) = TableAccess::of(request).filter(|(table, _)| !locked.contains(table)) else {
            return;
        };
        for order in locked.iter().map(|earlier| (*earlier, table)) {
            if !self.lock_orders.contains(&order) {
                self.lock_orders.push(order);
            }
        }
        locked.push(table);
    }

    fn add(&mut self, pass: &Pass, trace: &Trace) {
        let Some(service) = trace.program.service_of(pass.instance) else {
            return;
        };
        // `None` outside a transaction; else whether it has changed a row.
        let first = pass.steps.first().and_then(|step| trace.history().step(*step));
        let mut has_changed = first.filter(|first| service.is_in_transaction(first.pc)).map(|_| false);
        let (mut has_locks, mut time, mut locked) = (false, 0, Vec::new());
        let block =
            first.and_then(|step| TriggerBlock::at(&trace.program, trace.program.process(pass.instance)?.0, step.pc));
        let is_read_by_other = |table: &Relation| {
            TriggerBlock::all(&trace.program)
                .any(|own| Some(own) != block && own.inputs(&trace.program).contains(table))
        };
        let mut changed = Vec::new();
        for event in pass.steps.iter().filter_map(|step| trace.events.get(*step as usize)) {
            let EventKind::Step {
                step, line, outcome, ..
            } = &event.kind
            else {
                continue;
            };
            let request = service.request(*step, *line);
            match request {
                _ if has_changed.is_none() => (has_locks, time, locked, changed) = (false, 0, Vec::new(), Vec::new()),
                Some(request @ Request::Sql { statement, .. }) if locks(statement) => {
                    has_locks |= matches!(outcome, StepOutcome::Rows(1..));
                    changed.extend(trace.program.written_by(request));
                    // A plain insert expects no row that it could wait for.
                    if !matches!(statement.main(), Statement::Insert(insert) if insert.on_conflict.is_none()) {
                        self.note_order(&mut locked, request);
                    }
                }
                Some(Request::Sleep(_) | Request::CallOutside { .. } | Request::CallService { .. })
                    if has_locks && trace.faults().is_empty() =>
                {
                    time += event.at - event.sent_at;
                    self.note_lock(service, time);
                    if time >= SLOW {
                        self.hidden.extend(changed.drain(..).filter(is_read_by_other));
                    }
                }
                _ => {}
            }
            match request {
                Some(Request::Sql { statement, .. }) => match (statement.main(), outcome) {
                    (_, StepOutcome::Failed(failure)) if failure.class == ErrorClass::Aborted => {
                        self.misuses_transaction = true
                    }
                    (Statement::Begin(_), _) if has_changed == Some(true) && trace.program.databases.len() == 1 => {
                        self.misuses_transaction = true
                    }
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
        self.misuses_transaction |= has_changed == Some(true) && pass.end == PassOutcome::Done;
    }

    fn note_lock(&mut self, holder: &Service, time: Millis) {
        if time >= self.slow_lock.as_ref().map_or(SLOW, |known| known.time + 1) {
            let holder = holder.name.clone();
            self.slow_lock = Some(SlowLock { holder, time });
        }
    }
}

/// The outside parties and services that are called between `begin` and `commit`, also on a branch that no run takes.
fn calls_in_transaction(program: &Program) -> impl Iterator<Item = Name> {
    TriggerBlock::all(program).flat_map(move |block| {
        block.steps(program).filter_map(move |(pc, _, request)| match *request {
            Request::CallOutside { outside, .. } if block.service(program).is_in_transaction(pc) => {
                Some(program.party_name(Party::Outside(outside)).clone())
            }
            Request::CallService { service, .. } if block.service(program).is_in_transaction(pc) => {
                Some(program.party_name(Party::Service(service)).clone())
            }
            _ => None,
        })
    })
}

/// True for a statement that locks the rows that it finds.
fn locks(statement: &Statement) -> bool {
    statement.writes() || statement.has_lock_clause()
}

/// The outside parties that have carried out a call.
pub(crate) fn called_parties(trace: &Trace) -> Vec<u16> {
    let parties = 0..trace.program.outsides.len() as u16;
    Vec::from_iter(parties.filter(|party| trace.last.facts(Relation::Outside(*party)).get(0).is_some()))
}

/// The writes of a run by service and step, and whether they ever changed a row.
pub(crate) type Writes = BTreeMap<(Name, Name), bool>;

pub(crate) fn writes_of(trace: &Trace) -> Writes {
    let mut found = Writes::new();
    for event in &trace.events {
        if let EventKind::Step {
            step, line, outcome, ..
        } = &event.kind
            && let Some(service) = event.instance.and_then(|instance| trace.program.service_of(instance))
            && let Some((_, statement)) = service.request(*step, *line).and_then(Request::sql)
            && statement.writes()
        {
            let name = (service.name.clone(), service.steps[usize::from(*step)].clone());
            *found.entry(name).or_default() |= matches!(outcome, StepOutcome::Rows(1..));
        }
    }
    found
}
