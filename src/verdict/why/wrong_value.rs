//! Reasons for wrong values: lost updates, values from old reads, changes beside the work of others, work that was repeated or never
//! finished.

use super::duplicate;
use super::order::{changed_at_work, out_of_order};
use super::race::{double_insert, lost_update};
use super::reason::{Disorder, Loss, Obstacle, ReasonWithEvents, point};
use super::trace_query::{TableAccess, TraceQuery};
use crate::fact::{Change, EventId, Fact, INITIAL};
use crate::program::Relation;
use crate::simulation::trace::StepOutcome;
use crate::simulation::{Pass, PassOutcome};
use crate::value::{Name, Row, Value};
use crate::verdict::Subject;
use std::collections::BTreeMap;

pub(super) fn explain(
    trace: &TraceQuery<'_>,
    relation: Relation,
    found: &Value,
    promised: &Value,
) -> Vec<ReasonWithEvents> {
    if found > promised
        && let Some(effects) = repeated_inserts(trace, relation)
    {
        return duplicate::points(trace, &effects);
    }
    if lost_update(trace, relation).is_none()
        && let Some(effects) = repeated_changes(trace, relation)
    {
        return duplicate::points(trace, &effects);
    }
    lost_update(trace, relation)
        .or_else(|| double_insert(trace, relation))
        .or_else(|| old_value(trace, relation))
        .or_else(|| changed_nothing(trace, relation))
        .or_else(|| changed_at_work(trace))
        .or_else(|| overtaken(trace, relation))
        .or_else(|| unfinished(trace, relation))
        .or_else(|| last_change(trace, relation))
        .into_iter()
        .collect()
}

/// Two rows that events of the run have inserted and that differ in their unique keys only.
pub(super) fn repeated_inserts(trace: &TraceQuery<'_>, relation: Relation) -> Option<Vec<Subject>> {
    let schema = trace.program.table_schema(relation)?;
    let is_key = |column: usize| {
        let mut uniques = schema.uniques.iter();
        uniques.any(|unique| unique.columns.iter().any(|own| usize::from(*own) == column))
    };
    let values = |row: &Row| {
        let values = row.values().iter().cloned().enumerate();
        let values: Vec<Value> = values
            .filter(|(column, _)| !is_key(*column))
            .map(|(_, value)| value)
            .collect();
        (!values.is_empty()).then_some(values)
    };
    let facts = trace.evidence.facts(relation).iter();
    let inserts: Vec<&Fact> = facts
        .filter(|fact| fact.change == Change::Insert && fact.stamp != INITIAL)
        .collect();
    let (one, other) = inserts.iter().enumerate().find_map(|(position, one)| {
        let own = values(&one.row)?;
        let later = inserts.get(position + 1..)?;
        Some((
            *one,
            *later.iter().find(|other| values(&other.row).as_ref() == Some(&own))?,
        ))
    })?;
    Some(vec![subject(relation, one), subject(relation, other)])
}

/// Two changes of one row by the same step, the second one because of a redelivery or a retry: a balance that was raised twice.
fn repeated_changes(trace: &TraceQuery<'_>, relation: Relation) -> Option<Vec<Subject>> {
    let changes = trace.evidence.facts(relation).iter();
    let mut changes = changes.filter(|fact| fact.change == Change::Update && fact.stamp != INITIAL);
    let mut last: BTreeMap<(u64, Name, u16), (EventId, &Fact)> = BTreeMap::new();
    changes.find_map(|fact| {
        let step = trace.changer(fact.stamp.event, relation, fact.identity)?;
        let service = trace.service(trace.who(step)?)?.name.clone();
        let before = last.insert((fact.identity, service, trace.step_of(step)?), (step, fact));
        let is_repeated = |(first, changed): &(EventId, &Fact)| {
            // Setting the same value twice does no harm.
            changed.row != fact.row && is_repetition(trace, *first, step)
        };
        let (_, changed) = before.filter(is_repeated)?;
        Some(vec![subject(relation, changed), subject(relation, fact)])
    })
}

/// True if the second step was executed because the first one, or the request or message that led to it, was repeated.
fn is_repetition(trace: &TraceQuery<'_>, first: EventId, second: EventId) -> bool {
    let (Some(one), Some(other)) = (trace.pass_at(first), trace.pass_at(second)) else {
        return false;
    };
    if std::ptr::eq(one, other) {
        return trace.failure(first).is_some();
    }
    match (one.message, other.message, trace.call_of(one), trace.call_of(other)) {
        (Some(message), Some(again), ..) => message == again,
        (_, _, Some(call), Some(again)) => call != again && is_repetition(trace, call, again),
        _ => false,
    }
}

fn subject(relation: Relation, fact: &Fact) -> Subject {
    Subject {
        relation,
        key: Value::Null,
        keys: Vec::new(),
        name: None,
        row: Some(fact.row.clone()),
        made: Some(fact.stamp.event),
    }
}

/// A pass read a row, another one changed that row, and then the first one wrote what it had read before.
fn old_value(trace: &TraceQuery<'_>, relation: Relation) -> Option<ReasonWithEvents> {
    let written = trace.evidence.facts(relation).iter();
    let written = written.filter(|fact| fact.change != Change::Delete && fact.stamp != INITIAL);
    written
        .filter_map(|fact| {
            let write = trace.changer(fact.stamp.event, relation, fact.identity)?;
            let pass = trace.pass_at(write)?;
            let read = pass.steps.iter().copied().filter(|id| *id < write).flat_map(|id| {
                let found = trace.history.step(id).into_iter().flat_map(|step| &step.found);
                found.map(move |(place, identity)| (id, *place, *identity))
            });
            let mut read = read.filter(|(id, ..)| matches!(trace.touches(*id), Some((_, TableAccess::Reads))));
            read.find_map(|(read, place, identity)| {
                let mut facts = trace.evidence.facts(place).iter();
                let changed = facts.find(|fact| {
                    let at = fact.stamp.event;
                    let by_other = trace.history.pass_of(at) != trace.history.pass_of(write);
                    fact.identity == identity && fact.stamp != INITIAL && read < at && at < write && by_other
                })?;
                let change = trace.changer(changed.stamp.event, place, identity)?;
                let by = (trace.who(change)?, trace.step_of(change)?);
                let reason = Disorder::OldValue((pass.instance, trace.step_of(write)?), by, place);
                point(reason, vec![write, read, change])
            })
        })
        .last()
}

/// An update that came before its row was committed.
fn changed_nothing(trace: &TraceQuery<'_>, relation: Relation) -> Option<ReasonWithEvents> {
    let mut steps = trace.history.steps();
    steps.find_map(|(id, _)| trace.changed_too_early(id, relation, None))
}

/// The last change came from an older pass or message than the change before it.
fn overtaken(trace: &TraceQuery<'_>, relation: Relation) -> Option<ReasonWithEvents> {
    let changes: Vec<&Fact> = trace
        .evidence
        .facts(relation)
        .iter()
        .filter(|fact| fact.stamp != INITIAL)
        .collect();
    let last = changes.last()?;
    let same = |fact: &&&Fact| fact.identity == last.identity && fact.stamp != last.stamp;
    let before = changes.iter().rev().find(same)?;
    let (late, early) = (trace.pass_at(last.stamp.event)?, trace.pass_at(before.stamp.event)?);
    let is_older_message = late
        .message
        .zip(early.message)
        .is_some_and(|(late, early)| late.0 == early.0 && late.1 < early.1);
    (late.began_at() < early.began_at() || is_older_message)
        .then(|| out_of_order(trace, last.stamp.event, before.stamp.event))
        .flatten()
}

/// A pass of a service that writes the value, and that did not come to its end.
pub(super) fn unfinished(trace: &TraceQuery<'_>, relation: Relation) -> Option<ReasonWithEvents> {
    let writes = |who| trace.service(who).is_some_and(|service| trace.makes(service, relation));
    let is_repeated = |pass: &Pass| {
        let mut later = trace
            .history
            .passes
            .iter()
            .filter(|later| later.began_by > pass.began_by);
        pass.message.is_some() && later.any(|later| later.message == pass.message && later.end == PassOutcome::Done)
    };
    let mut passes = trace.history.passes.iter().rev().filter(|pass| !is_repeated(pass));
    passes.find_map(|pass| {
        let last = pass.steps.last().copied().or(pass.began_by)?;
        let is_cut_off = matches!(pass.end, PassOutcome::ProcessEnded(_) | PassOutcome::Failed(_));
        let (interruption, at) = trace
            .interruption(last)
            .filter(|_| is_cut_off && writes(pass.instance))?;
        point(Loss::Unfinished(interruption), vec![at, last])
    })
}

fn last_change(trace: &TraceQuery<'_>, relation: Relation) -> Option<ReasonWithEvents> {
    let last = trace
        .evidence
        .facts(relation)
        .iter()
        .filter(|fact| fact.stamp != INITIAL)
        .last();
    let Some(last) = last else {
        return point(Obstacle::NeverChanged(relation), Vec::new());
    };
    let event = trace.changer(last.stamp.event, relation, last.identity)?;
    if let Some(before) = changed_before(trace, relation, last, event) {
        let made = |step| Some((trace.who(step)?, trace.step_of(step)?));
        return point(
            Obstacle::ChangedByBoth(made(before)?, made(event)?, relation),
            vec![event, before],
        );
    }
    point(
        Obstacle::LastChange((trace.who(event)?, trace.step_of(event)?), relation),
        vec![event],
    )
}

/// The step before the last one that changed a row, if another service made it.
fn changed_before(trace: &TraceQuery<'_>, relation: Relation, last: &Fact, event: EventId) -> Option<EventId> {
    let facts = trace.evidence.facts(relation).iter();
    let before = facts
        .filter(|fact| fact.identity == last.identity && fact.stamp != INITIAL && fact.stamp.event < last.stamp.event)
        .last()?;
    let step = trace.changer(before.stamp.event, relation, before.identity)?;
    let service = |step| Some(&trace.service(trace.who(step)?)?.name);
    (service(step) != service(event)).then_some(step)
}

impl TraceQuery<'_> {
    /// An update or delete without a row, because the row that it asks for was committed later: any row, or this one.
    pub fn changed_too_early(&self, id: EventId, relation: Relation, row: Option<u64>) -> Option<ReasonWithEvents> {
        let changes = self.touches(id) == Some((relation, TableAccess::Changes));
        (changes && matches!(self.outcome(id), Some(StepOutcome::Rows(0)))).then_some(())?;
        let (who, step) = (self.who(id)?, self.step_of(id)?);
        let mut later = self.evidence.facts(relation).iter().filter(|fact| {
            let at = fact.stamp.event;
            let is_asked = row.is_none_or(|row| row == fact.identity);
            is_asked && fact.change == Change::Insert && fact.stamp != INITIAL && at > id
        });
        let inserted = later.find(|fact| {
            let asked = self.statements_on(relation, fact.identity);
            let mut own = asked.iter().filter(|used| (used.instance, used.step) == (who, step));
            // A poller asks again.
            own.any(|used| used.unmet.is_empty() && used.at < fact.stamp.at)
        })?;
        point(
            Disorder::ChangedTooEarly((who, step), relation),
            vec![id, inserted.stamp.event],
        )
    }
}
