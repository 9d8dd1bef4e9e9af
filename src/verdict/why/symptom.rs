//! Symptoms that an operator sees afterwards in tables, queues and logs, beyond the rows that the promise is about: a row marked as done,
//! a redelivery although the receiver was running, two messages that differ only in their ids.

use super::duplicate::{deleted_by, equal_but_for_id, first_two};
use super::lost::names_of;
use super::reason::{Loss, Obstacle, Reason, ReasonWithEvents, Repetition};
use super::trace_query::TraceQuery;
use crate::fact::{EventId, Fact};
use crate::program::{Program, PromiseKind, Relation};
use crate::simulation::trace::InstanceId;
use crate::sorting::Inserting;
use crate::sql::Default as ColumnDefault;
use crate::texts::{self, Language, duration, instant};
use crate::value::{Millis, Name, Row, Value};
use crate::verdict::label::quoted;
use crate::verdict::{Finding, FindingDetails, Leftover, Subject, subject};
use std::collections::BTreeSet;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::verdict) enum Symptom {
    /// A row about the cause, and those of its columns that changed during the run.
    Row(Relation, Value, Vec<(Name, Value)>),
    /// Deliveries of a message although its receiver was running.
    Redelivered(Value, usize),
    /// Messages of a queue that differ only in their ids.
    Copies(Relation, Value, Value),
    /// The row that identifies a duplicate: when it was deleted, and how long before the second effect.
    Deleted(Relation, Value, Millis, Millis),
    /// Acknowledged at this time, without an effect.
    Acknowledged(Value, Millis),
    /// The owner of a row and when its work ended.
    OwnerStopped(InstanceId, Millis),
    /// An earlier message of the queue that is redelivered, and its deliveries so far.
    BehindHead(Value, u32),
    /// Number of messages behind the first one that were never delivered; the key they share with it.
    Blocks(usize, Option<Value>),
}

impl Symptom {
    pub fn text(&self, program: &Program, language: Language) -> String {
        let place = |relation: &Relation| program.relation_name(*relation);
        match self {
            Symptom::Row(relation, key, changed) if changed.is_empty() => {
                texts::sign_has(language, &quoted(key), &place(relation))
            }
            Symptom::Row(relation, key, changed) => {
                let column = |(name, value): &(Name, Value)| format!("{name} = {}", quoted(value));
                let columns: Vec<String> = changed.iter().map(column).collect();
                texts::sign_has_with(language, &columns.join(", "), &quoted(key), &place(relation))
            }
            Symptom::Redelivered(key, count) => texts::sign_redelivered(language, count, &quoted(key)),
            Symptom::Copies(relation, first, second) => {
                texts::sign_copies(language, &quoted(first), &place(relation), &quoted(second))
            }
            Symptom::Deleted(relation, key, at, before) => {
                let (at, before) = (instant(*at, language), duration(*before, language));
                texts::sign_deleted(language, &at, &before, &quoted(key), &place(relation))
            }
            Symptom::Acknowledged(key, at) => texts::sign_acknowledged(language, &instant(*at, language), &quoted(key)),
            Symptom::OwnerStopped(who, at) => {
                texts::sign_owner_stopped(language, &instant(*at, language), &program.instance_name(*who))
            }
            Symptom::BehindHead(key, count) => texts::sign_behind_head(language, count, &quoted(key)),
            Symptom::Blocks(count, None) => texts::sign_blocks(language, count),
            Symptom::Blocks(count, Some(key)) => texts::sign_blocks_key(language, count, &quoted(key)),
        }
    }
}

/// The symptoms of a finding.
pub(super) fn symptoms(
    trace: &TraceQuery<'_>,
    finding: &Finding,
    promise: Option<&PromiseKind>,
    points: &[ReasonWithEvents],
) -> Vec<Symptom> {
    let mut symptoms = Vec::new();
    match &finding.details {
        FindingDetails::Pairing {
            cause: Some(cause),
            effects,
            held: None,
            ..
        } if effects.is_empty() => symptoms.extend(rows_about(trace, cause, promise)),
        FindingDetails::Pairing {
            effects, held: None, ..
        } => symptoms.extend(copies(trace, effects)),
        FindingDetails::Pairing { held: Some(held), .. } | FindingDetails::Left(held) => {
            symptoms.extend(about_held(trace, finding, held))
        }
        _ => {}
    }
    for point in points {
        symptoms.extend(of_point(trace, finding, point));
    }
    symptoms
}

fn of_point(trace: &TraceQuery<'_>, finding: &Finding, point: &ReasonWithEvents) -> Option<Symptom> {
    let at = |id: Option<&EventId>| id.and_then(|id| trace.event(*id)).map(|event| event.at);
    match &point.reason {
        Reason::Repetition(Repetition::LeaseExpiredAtWork(_))
        | Reason::Repetition(Repetition::LeaseExpiredPrefetched(_))
        | Reason::Repetition(Repetition::LeaseExpiredInPause(_))
        | Reason::Repetition(Repetition::PartitionLostInPause(..))
        | Reason::Repetition(Repetition::Disconnected(_)) => {
            let (first, second) = first_two(effects(finding))?;
            let (delivered, message) = trace.delivery(second.made?)?;
            // A receiver that was paused finishes after the one that got the message later.
            let last = trace
                .delivery(first.made?)
                .map_or(delivered, |(first, _)| first.max(delivered));
            let times = trace.deliveries(message, last);
            Some(Symptom::Redelivered(message_id(trace, message)?, times))
        }
        Reason::Repetition(Repetition::RecordDeleted(_, relation)) => {
            let relation = *relation;
            let (first, second) = first_two(effects(finding))?;
            let deleted = *point.events.first()?;
            let row = deleted_by(trace, relation, deleted, &trace.pass(first.made?))?;
            let (deleted_at, again) = (trace.event(deleted)?.at, trace.event(second.made?)?.at);
            Some(Symptom::Deleted(
                relation,
                subject::shown_key(trace.program, relation, &row),
                deleted_at,
                again - deleted_at,
            ))
        }
        Reason::Loss(Loss::AckedBefore(_)) => {
            let ack = point.events.last();
            let (_, message) = trace.delivery(*ack?)?;
            Some(Symptom::Acknowledged(message_id(trace, message)?, at(ack)?))
        }
        Reason::Obstacle(Obstacle::OwnerStopped(interruption, ..)) => {
            Some(Symptom::OwnerStopped(interruption.who(), at(point.events.first())?))
        }
        _ => None,
    }
}

fn effects(finding: &Finding) -> &[Subject] {
    match &finding.details {
        FindingDetails::Pairing { effects, .. } => effects,
        _ => &[],
    }
}

fn message_id(trace: &TraceQuery<'_>, message: (u16, u64)) -> Option<Value> {
    Some(subject::message_key(trace.message(message)?.1))
}

/// Rows at the end that contain a name of the cause, in tables other than those of the cause and the effect.
fn rows_about(trace: &TraceQuery<'_>, cause: &Subject, promise: Option<&PromiseKind>) -> Vec<Symptom> {
    let Some(PromiseKind::Each {
        effect,
        matching,
        waiting,
        ..
    }) = promise
    else {
        return Vec::new();
    };
    let names = names_of(cause, matching, waiting);
    let mut symptoms = Vec::new();
    for relation in trace.tables() {
        let Relation::Table { database, table } = relation else {
            continue;
        };
        if relation == cause.relation || relation == effect.relation {
            continue;
        }
        for (identity, row) in trace.evidence.rows(database, table) {
            if contains_name(trace, relation, &row, &names) {
                symptoms.push(row_symptom(trace, relation, identity, &row));
            }
        }
    }
    symptoms
}

/// Texts count anywhere in the row, numbers only in keys that are no serial numbers.
fn contains_name(trace: &TraceQuery<'_>, relation: Relation, row: &Row, names: &BTreeSet<Value>) -> bool {
    let Some(schema) = trace.program.table_schema(relation) else {
        return false;
    };
    let keys: BTreeSet<u16> = schema
        .uniques
        .iter()
        .flat_map(|unique| unique.columns.iter().copied())
        .inserted();
    (0u16..).zip(row.values()).any(|(column, value)| {
        let serial = schema
            .columns
            .get(usize::from(column))
            .is_some_and(|column| column.default == ColumnDefault::Serial);
        let counts = matches!(value, Value::Text(_)) || keys.contains(&column) && !serial;
        counts && names.contains(value)
    })
}

fn row_symptom(trace: &TraceQuery<'_>, relation: Relation, identity: u64, row: &Row) -> Symptom {
    let versions: Vec<&Fact> = trace
        .evidence
        .facts(relation)
        .iter()
        .filter(|fact| fact.identity == identity)
        .collect();
    let changed = row.fields().filter(|(name, value)| {
        let was = |fact: &&Fact| fact.row.get(name) != Some(*value);
        matches!(value, Value::Text(_) | Value::Bool(_)) && versions.iter().any(was)
    });
    let changed = changed.map(|(name, value)| (name.clone(), value.clone())).collect();
    Symptom::Row(relation, subject::shown_key(trace.program, relation, row), changed)
}

/// Two effects that come from two messages with equal content.
fn copies(trace: &TraceQuery<'_>, effects: &[Subject]) -> Option<Symptom> {
    let (first, second) = first_two(effects)?;
    let (one, other) = (trace.delivery(first.made?)?.1, trace.delivery(second.made?)?.1);
    let (one_row, other_row) = (trace.message(one)?.1, trace.message(other)?.1);
    let ids = (one_row.get("id")?.clone(), other_row.get("id")?.clone());
    let copies = one != other && one.0 == other.0 && ids.0 != ids.1 && equal_but_for_id(one_row, other_row);
    copies.then_some(Symptom::Copies(Relation::Queue(one.0), ids.0, ids.1))
}

fn about_held(trace: &TraceQuery<'_>, finding: &Finding, held: &Leftover) -> Option<Symptom> {
    match held.subject.relation {
        Relation::Table { database, table } => {
            let rows = trace.evidence.rows(database, table);
            let row = held.subject.row.as_ref()?;
            let (identity, row) = rows.iter().find(|(_, other)| other == row)?;
            match row_symptom(trace, held.subject.relation, *identity, row) {
                Symptom::Row(_, _, changed) if changed.is_empty() => None,
                symptom => Some(symptom),
            }
        }
        Relation::Queue(queue) if held.deliveries > 0 => {
            let queued = trace.evidence.messages(queue);
            let head = queued
                .iter()
                .find(|message| finding.messages.contains(&(queue, message.identity)))?;
            // If the queue holds messages back, only those wait for this one.
            let kept_back = queued.iter().any(|message| message.held_back);
            let behind: Vec<&Row> = queued
                .iter()
                .filter(|message| message.identity > head.identity && message.deliveries == 0)
                .filter(|message| message.held_back || !kept_back)
                .map(|message| &message.row)
                .collect();
            let key = head.row.get("key").filter(|key| **key != Value::Null);
            let same = key.filter(|key| behind.iter().all(|row| row.get("key") == Some(*key)));
            (!behind.is_empty()).then(|| Symptom::Blocks(behind.len(), same.cloned()))
        }
        Relation::Queue(queue) => blocked_by(trace, finding, queue),
        _ => None,
    }
}

/// A redelivered message in front of one that was never delivered.
fn blocked_by(trace: &TraceQuery<'_>, finding: &Finding, queue: u16) -> Option<Symptom> {
    let queued = trace.evidence.messages(queue);
    let itself = queued
        .iter()
        .find(|message| finding.messages.contains(&(queue, message.identity)))?;
    let mut before = queued.iter().filter(|message| message.identity < itself.identity);
    let head = before.rfind(|message| message.deliveries > 1)?;
    Some(Symptom::BehindHead(subject::message_key(&head.row), head.deliveries))
}
