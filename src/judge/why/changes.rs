//! Queries on the rows of a run: their versions, the steps that found and changed them, and the outcome of their transactions.

use super::incident::Incident;
use super::reason::Reason;
use super::trace_query::{MessageRef, TableAccess, TraceQuery};
use crate::base::fact::{Change, EventId, Fact, INITIAL};
use crate::base::value::{Name, Row, Value};
use crate::engine::simulation::trace::EventKind;
use crate::engine::simulation::{ChangedRow, Pass, PassOutcome, UsedStatement};
use crate::judge::journey::{Entry, HopKind};
use crate::judge::verdict::{PromiseRows, Subject, subject::shown_key};
use crate::model::expression::{ErrorClass, Expr, is_true};
use crate::model::program::conditions::condition_columns;
use crate::model::program::{CAUSE, Destination, EFFECT, Relation, Request, TransactionAction, TriggerKind};
use crate::model::sql::Statement;

impl<'a> TraceQuery<'a> {
    pub fn facts(&self, relation: Relation) -> impl Iterator<Item = &'a Fact> + use<'a> {
        self.evidence.facts(relation.source()).iter()
    }

    /// The facts that events of the run have committed.
    pub fn written(&self, relation: Relation) -> impl Iterator<Item = &'a Fact> + use<'a> {
        self.facts(relation).filter(|fact| fact.stamp != INITIAL)
    }

    /// The committed versions of a row or message.
    pub fn versions(&self, entry: Entry) -> impl Iterator<Item = &'a Fact> + use<'a> {
        self.facts(entry.relation)
            .filter(move |fact| fact.identity == entry.identity)
    }

    /// The last version of a row, unless it is deleted.
    pub fn left(&self, row: Entry) -> Option<&'a Fact> {
        self.versions(row).last().filter(|last| last.change != Change::Delete)
    }

    pub fn key(&self, row: Entry) -> Option<Value> {
        Some(shown_key(self.program, row.relation, &self.versions(row).last()?.row))
    }

    /// The events that committed a version of a row.
    pub fn commits(&self, row: Entry) -> impl Iterator<Item = EventId> + use<'a> {
        let written = self.versions(row).filter(|fact| fact.stamp != INITIAL);
        written.map(|fact| fact.stamp.event)
    }

    /// False for a row that was rolled back, and for a message that no queue accepted.
    pub fn is_stored(&self, entry: Entry) -> bool {
        self.versions(entry).next().is_some()
    }

    /// The event at which a step took effect: the commit of its changes, or else the step itself.
    pub fn took_effect_at(&self, step: EventId) -> EventId {
        let commit = self.changed(step).find_map(|row| self.committed_at(step, row));
        commit.unwrap_or(step)
    }

    /// True if the changes of a step were committed, or its message or call was accepted.
    pub fn has_effect(&self, step: EventId) -> bool {
        !self.facts_of(self.took_effect_at(step)).is_empty()
    }

    /// The facts that an event committed.
    pub fn facts_of(&self, id: EventId) -> Vec<(Entry, &'a Fact)> {
        let mut found = Vec::new();
        for &relation in self.journeys.changed_by(id, self.trace) {
            let log = self.evidence.facts(relation);
            let first = log.partition_point(|fact| fact.stamp == INITIAL || fact.stamp.event < id);
            let later = (first..).map_while(|at| log.get(at));
            let of_event = later.take_while(|fact| fact.stamp.event == id);
            found.extend(of_event.map(|fact| (entry_of(relation, fact), fact)));
        }
        found
    }

    /// The rows that a statement found, or that have a unique key of its new row.
    pub fn found(&self, id: EventId) -> impl Iterator<Item = Entry> + use<'a> {
        // Prefer the reply of a select: it reflects joins, offsets and skipped locks.
        let read = self.journeys.hops_of(id).iter().filter(|hop| hop.kind == HopKind::Read);
        let step = self.history.step(id);
        let is_empty = self.rows(id) == Some(0) && matches!(self.statement(id), Some(Statement::Select(_)));
        let is_replied = step.is_some() && (is_empty || read.clone().next().is_some());
        let found = step.into_iter().flat_map(|step| &step.found);
        let found = found.map(|&(relation, identity)| Entry { relation, identity });
        let read = read.map(|hop| hop.entry).filter(move |_| is_replied);
        let (rows, journeys) = (read.chain(found.filter(move |_| !is_replied)), self.journeys);
        rows.filter(|row| journeys.matters(row.relation))
    }

    /// The rows that a statement changed, also without a commit.
    pub fn changed(&self, id: EventId) -> impl Iterator<Item = Entry> + use<'a> {
        let changed = self.history.step(id).into_iter().flat_map(|step| &step.changed);
        let journeys = self.journeys;
        changed.map(changed_entry).filter(|row| journeys.matters(row.relation))
    }

    pub fn finds(&self, id: EventId, row: Entry) -> bool {
        self.found(id).any(|found| found == row)
    }

    /// The row whose key kept an insert from adding its own. For one that waited for another transaction it is the last committed row.
    pub fn row_that_refused(&self, id: EventId) -> Option<Entry> {
        let (table, _) = self.touches(id).filter(|(_, access)| *access == TableAccess::Inserts)?;
        let is_duplicate = self.error_class(id) == Some(ErrorClass::Duplicate);
        // An `insert … select` also adds nothing if its select is empty.
        let has_values = matches!(self.statement(id)?.main(), Statement::Insert(insert) if insert.select.is_none());
        let last = || self.written(table).take_while(|fact| fact.stamp.event < id).last();
        let last = || Some(entry_of(table, last().filter(|_| is_duplicate || has_values)?));
        let row = self.found(id).find(|row| row.relation == table).or_else(last);
        row.filter(|_| is_duplicate || self.rows(id) == Some(0))
    }

    /// True if a step of the pass found or changed the row.
    pub fn had_row(&self, pass: &Pass, row: Entry) -> bool {
        pass.has_step(|id| self.finds(id, row) || self.changes_row(id, row))
    }

    /// True if two rows meet the `matching` of a promise.
    pub fn is_pair(&self, matching: &Expr, cause: &Row, effect: &Row) -> bool {
        let scope = PromiseRows::of(self.evidence);
        is_true(matching, &scope.with(CAUSE, cause).with(EFFECT, effect)) == Ok(true)
    }

    /// The columns of a row that the conditions of a step read.
    pub fn columns_of_condition(&self, step: EventId, row: Entry) -> Vec<u16> {
        let statement = self.statement(step);
        statement.map_or_else(Vec::new, |statement| condition_columns(statement, row.relation))
    }

    pub fn changes_row(&self, id: EventId, row: Entry) -> bool {
        self.changed(id).any(|changed| changed == row)
    }

    /// The step that made a row, message or call. For a row, [`Subject::made`] is its commit.
    pub fn maker(&self, subject: &Subject) -> Option<EventId> {
        let (event, row) = (subject.made?, self.journeys.entry_of(subject, self.trace));
        row.and_then(|row| self.changer(event, row)).or(Some(event))
    }

    /// The step that changed a row before `commit` committed it.
    pub fn changer(&self, commit: EventId, row: Entry) -> Option<EventId> {
        self.up_to(commit).rfind(|id| self.changes_row(*id, row))
    }

    /// The step that wrote a fact. None for initial rows.
    pub fn writer(&self, relation: Relation, fact: &Fact) -> Option<EventId> {
        let commit = (fact.stamp != INITIAL).then_some(fact.stamp.event)?;
        Some(self.changer(commit, entry_of(relation, fact)).unwrap_or(commit))
    }

    /// The step that last changed a row. None for initial rows.
    pub fn last_change(&self, row: Entry) -> Option<EventId> {
        self.writer(row.relation, self.versions(row).last()?)
    }

    /// The event that committed a change of `step`; none if it was rolled back. A prepared transaction can be committed by another pass.
    pub fn committed_at(&self, step: EventId, row: Entry) -> Option<EventId> {
        self.commits(row).find(|commit| *commit >= step)
    }

    /// The event that rolled back the transaction of a step, and the failure that caused it. No failure: the program chose to.
    pub fn rollback_after(&self, step: EventId) -> Option<(EventId, Option<Incident>)> {
        let later = || self.after(step);
        let sets = |id, name| matches!(self.statement(id), Some(Statement::Savepoint(own)) if own == name);
        let rollback = later().find(|id| match self.statement(*id) {
            Some(Statement::RollbackTo(name)) => !later().any(|own| own < *id && sets(own, name)),
            Some(statement) => *statement == Statement::Rollback,
            None => self.broker_action(*id) == Some(&TransactionAction::Rollback),
        });
        let commit = later().find(|id| self.statement(*id) == Some(&Statement::Commit) && self.failure(*id).is_some());
        let failed = later().take_while(|id| Some(*id) != rollback && commit.is_none_or(|commit| *id <= commit));
        let is_cause = |own: &Incident| self.error_class(own.event) != Some(ErrorClass::Aborted);
        let failure = failed.filter_map(|id| self.failure(id)).max_by_key(is_cause);
        let cause = failure.or_else(|| self.interruption(step).filter(|_| rollback.is_none()));
        Some((rollback.or(cause.map(|end| end.event))?, cause))
    }

    /// The queue that discarded a message, and the message of which it was a copy.
    pub fn discarded_copy(&self, id: EventId) -> Option<MessageRef> {
        match *self.kind(id)? {
            EventKind::Discarded {
                destination: Destination::Queue(queue),
                copy_of,
            } => Some((queue, copy_of?.into())),
            _ => None,
        }
    }

    pub fn broker_action(&self, id: EventId) -> Option<&'a TransactionAction> {
        match self.request(id)? {
            Request::Transaction { action, .. } => Some(action),
            _ => None,
        }
    }

    /// The pass of a step came to its end with the transaction still open.
    pub fn never_committed(&self, step: EventId) -> Option<Reason> {
        let is_border = |own: &Request| own.sql().is_some() && TableAccess::of(own).is_none();
        let ends = |id| self.broker_action(id).is_some() || self.request(id).is_some_and(is_border);
        let is_open = self.pass_at(step)?.end == PassOutcome::Done && !self.after(step).any(ends);
        say!(self, [step] => why_never_committed(step(step), who(step))).filter(|_| is_open)
    }

    /// True if the pass of a step has an open transaction after it.
    pub fn is_in_transaction(&self, id: EventId) -> bool {
        let is_begin = |id| matches!(self.statement(id), Some(Statement::Begin(_)));
        let is_boundary = |step: &EventId| {
            let ends = matches!(self.statement(*step), Some(Statement::Commit | Statement::Rollback));
            is_begin(*step) || ends && (*step < id || self.failure(id).is_none())
        };
        match self.up_to(id).rfind(is_boundary) {
            Some(own) => is_begin(own) && self.failure(own).is_none(),
            None => self.is_begun_in_code(id),
        }
    }

    pub fn is_begun_in_code(&self, id: EventId) -> bool {
        let service = self.who(id).and_then(|who| self.service(who));
        let place = service.zip(self.history.step(id));
        place.is_some_and(|(service, step)| service.is_in_transaction(step.pc))
    }

    /// See [`crate::engine::simulation::RunHistory::statements_on`].
    pub fn statements_on(&self, row: Entry) -> Vec<UsedStatement<'a>> {
        self.history
            .statements_on(self.program, &self.trace.last, row.relation, row.identity)
    }

    /// The column and value that exclude a row from these statements. Prefers the value that best describes the row's state.
    pub fn excluding_cell<'u>(
        &self,
        row: Entry,
        statements: impl IntoIterator<Item = &'u UsedStatement<'u>>,
    ) -> Option<(Name, Value)> {
        let (Fact { row: last, stamp, .. }, statements) = (self.versions(row).last()?, Vec::from_iter(statements));
        // A value that a statement has asked for since then is not what keeps the row from all.
        let is_asked_for = |column: u16| {
            let tests = |used: &UsedStatement<'_>| condition_columns(used.statement, row.relation).contains(&column);
            let mut later = statements.iter().filter(|own| own.at > stamp.at);
            later.any(|used| tests(used) && used.unmet_columns().all(|own| own != column))
        };
        let columns = statements.iter().flat_map(|used| used.unmet_columns());
        let cells = columns.filter_map(|column| Some((column, last.fields().nth(usize::from(column))?)));
        let (_, (name, value)) = cells.min_by_key(|(column, cell)| (is_asked_for(*column), rank_of_value(cell.1)))?;
        Some((name.clone(), value.clone()))
    }

    /// The later change of a table that a statement without a result would have found.
    pub fn change_missed_by(&self, id: EventId, table: Relation, row: Option<u64>) -> Option<&'a Fact> {
        let table = table.source();
        let is_read = row.is_some() && self.reads(id, table);
        let misses = is_read && self.rows(id) == Some(0) || self.changes_no_row(id, table);
        let writer = self.who(id).zip(self.step_of(id)).filter(|_| misses)?;
        let mut later = self.written(table).filter(|fact| {
            fact.stamp.event > id && fact.change != Change::Delete && row.is_none_or(|row| row == fact.identity)
        });
        later.find(|fact| {
            // Two statements of a service can have one step name. One that ran again after the commit, as in a poller, is skipped.
            self.statements_on(entry_of(table, fact)).iter().any(|used| {
                let is_same = (used.instance, used.step) == writer && self.statement(id) == Some(used.statement);
                is_same && used.unmet.is_empty() && used.at < fact.stamp.at
            })
        })
    }

    /// Explains a statement that missed its row because that was committed later. `row` limits the search; a select needs it.
    pub fn changed_too_early(&self, id: EventId, table: Relation, row: Option<u64>) -> Option<Reason> {
        let table = table.source();
        let is_read = row.is_some() && self.reads(id, table);
        let wanted = self.change_missed_by(id, table, row)?;

        // A pass that then inserts the row itself has expected to miss it. A redelivery can still find it.
        let (row, events) = (entry_of(table, wanted), [id, wanted.stamp.event]);
        let inserts = self.pass(id).into_iter().any(|own| self.changes_row(own, row));
        let repeats = |own| own > events[1] && self.is_same_step(own, id) && self.finds(own, row);
        let is_retried = |message| self.attempts(message).any(|pass| pass.has_step(repeats));
        let is_harmless = inserts || self.message_at(id).is_some_and(is_retried);
        let by = self.last_change(row).filter(|_| !is_harmless)?;
        let is_rival = |other| self.block_at(id) != self.block_at(other);
        let write = |before| self.last_write(row, &[], before);
        match wanted.change {
            Change::Insert if is_read && is_rival(by) && is_rival(events[1]) => {
                say!(self, events => why_read_too_early(place(table), step(id), who(id)))
            }
            // A process that starts expects no work.
            _ if is_read || matches!(self.block_at(id)?.kind(self.program), TriggerKind::Start) => None,
            Change::Insert => {
                say!(self, events => why_changed_too_early(place(table), step(id), who(id)))?.cured_by("either-order")
            }
            // The row was taken from this statement, not prepared for it. Nor does another amount prepare it.
            _ if write(id).is_some_and(|own| own.is(Change::Update)) => None,
            _ if matches!(write(events[1] + 1)?.value(), Some((_, Value::Int(_)))) => None,
            _ => say!(self, events => why_changed_before_state(rival(by, id), place(table), step(id), who(id))),
        }
    }
}

pub(super) fn entry_of(relation: Relation, fact: &Fact) -> Entry {
    let (relation, identity) = (relation.source(), fact.identity);
    Entry { relation, identity }
}

pub(super) fn changed_entry(&ChangedRow { relation, identity, .. }: &ChangedRow) -> Entry {
    Entry { relation, identity }
}

/// A text says more about the state of a row than a flag, and a flag more than a number.
pub(super) fn rank_of_value(value: &Value) -> u8 {
    match value {
        Value::Text(_) => 0,
        Value::Bool(_) => 1,
        Value::Null => 2,
        _ => 3,
    }
}
