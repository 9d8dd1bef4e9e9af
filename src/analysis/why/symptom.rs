//! Symptoms that an operator sees afterwards in tables, queues and logs, beyond the rows that the promise is about: a row marked as done,
//! an acknowledgement before any effect, two messages that differ only in their ids.

use super::case::Case;
use super::duplicate::{equal_but_for_id, first_two};
use super::reason::Sign;
use super::trace_query::TraceQuery;
use crate::analysis::journey::Entry;
use crate::analysis::verdict::label::quoted;
use crate::analysis::verdict::{Finding, FindingDetails, Leftover, QueuedMessage, subject};
use crate::base::fact::{Change, EventId, Fact};
use crate::base::texts::{self, Language, duration, instant};
use crate::base::value::{Millis, Name, Row, Value};
use crate::model::program::{Program, Relation};

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Symptom {
    /// A row about the cause, and those of its columns that changed during the run.
    Row(Relation, Value, Vec<(Name, Value)>),
    /// Messages of a queue that differ only in their ids.
    Copies(Relation, Value, Value),
    /// The row that identifies a duplicate: when it was deleted, and how long before the second effect.
    Deleted(Relation, Value, Millis, Millis),
    /// Acknowledged at this time, without an effect.
    Acknowledged(Value, Millis),
    /// An earlier message of the queue that is redelivered, and its deliveries so far.
    BehindHead(Value, u32),
    /// Number of messages behind the first one that were never delivered; the key they share with it.
    Blocks(usize, Option<Value>),
}

impl Symptom {
    pub fn text(&self, program: &Program, language: Language) -> String {
        let place = |relation: &Relation| crate::analysis::describe::relation(program, *relation, language);
        match self {
            Symptom::Row(relation, key, changed) if changed.is_empty() => {
                texts::sign_has(language, &quoted(key), &place(relation))
            }
            Symptom::Row(relation, key, changed) => {
                let column = |(name, value): &(Name, Value)| format!("{name} = {}", quoted(value));
                let columns: Vec<String> = changed.iter().map(column).collect();
                texts::sign_has_with(language, &columns.join(", "), &quoted(key), &place(relation))
            }
            Symptom::Copies(relation, first, second) => {
                texts::sign_copies(language, &quoted(first), &place(relation), &quoted(second))
            }
            Symptom::Deleted(relation, key, at, before) => {
                let (at, before) = (instant(*at, language), duration(*before, language));
                texts::sign_deleted(language, &at, &before, &quoted(key), &place(relation))
            }
            Symptom::Acknowledged(key, at) => texts::sign_acknowledged(language, &instant(*at, language), &quoted(key)),
            Symptom::BehindHead(key, count) => texts::sign_behind_head(language, count, &quoted(key)),
            Symptom::Blocks(count, None) => texts::sign_blocks(language, count),
            Symptom::Blocks(count, Some(key)) => texts::sign_blocks_key(language, count, &quoted(key)),
        }
    }
}

/// The symptoms of a finding.
pub(super) fn symptoms(case: &Case<'_, '_>, signs: &[Sign]) -> Vec<Symptom> {
    let (trace, finding) = (case.trace, case.finding);
    let mut symptoms = match &finding.details {
        FindingDetails::Pairing { held: Some(held), .. } | FindingDetails::Left(held) => {
            Vec::from_iter(about_held(trace, finding, held))
        }
        FindingDetails::Pairing { effects, .. } if effects.is_empty() => rows_about(case),
        _ => Vec::from_iter(copies(trace, finding)),
    };
    symptoms.extend(signs.iter().filter_map(|sign| of_sign(trace, finding, *sign)));
    symptoms
}

fn of_sign(trace: &TraceQuery<'_>, finding: &Finding, sign: Sign) -> Option<Symptom> {
    let time = |id: EventId| Some(trace.event(id)?.at);
    match sign {
        Sign::RecordDeleted { by, row } => {
            let key = subject::shown_key(trace.program, row.relation, &trace.versions(row).last()?.row);
            let again = time(first_two(finding)?.1.made?)?;
            Some(Symptom::Deleted(row.relation, key, time(by)?, again - time(by)?))
        }
        Sign::AcknowledgedBeforeWork { ack } => Some(Symptom::Acknowledged(
            message_id(trace, trace.handled(ack)?)?,
            time(ack)?,
        )),
        Sign::Fails | Sign::Leads => None,
    }
}

fn message_id(trace: &TraceQuery<'_>, message: (u16, u64)) -> Option<Value> {
    Some(subject::message_key(trace.message(message)?.1))
}

/// The rows of the item that are left in tables other than those of the cause and the effect.
fn rows_about(case: &Case<'_, '_>) -> Vec<Symptom> {
    let promised = [case.finding.subject.relation.source(), case.effect().source()];
    let rows = case.journey.rows().filter(|row| !promised.contains(&row.relation));
    rows.filter_map(|row| row_symptom(case.trace, row)).collect()
}

fn row_symptom(trace: &TraceQuery<'_>, entry: Entry) -> Option<Symptom> {
    let last = trace.versions(entry).last()?;
    let changed = last.row.fields().filter(|(name, value)| {
        let was = |fact: &Fact| fact.row.get(name) != Some(*value);
        matches!(value, Value::Text(_) | Value::Bool(_)) && trace.versions(entry).any(was)
    });
    let changed = changed.map(|(name, value)| (name.clone(), value.clone())).collect();
    let key = subject::shown_key(trace.program, entry.relation, &last.row);
    (last.change != Change::Delete).then_some(Symptom::Row(entry.relation, key, changed))
}

/// Two effects that come from two messages with equal content.
fn copies(trace: &TraceQuery<'_>, finding: &Finding) -> Option<Symptom> {
    let (first, second) = first_two(finding)?;
    let (one, other) = (trace.delivery(first.made?)?.1, trace.delivery(second.made?)?.1);
    let (one_row, other_row) = (trace.message(one)?.1, trace.message(other)?.1);
    let ids = (one_row.get("id")?.clone(), other_row.get("id")?.clone());
    let copies = one != other && one.0 == other.0 && ids.0 != ids.1 && equal_but_for_id(one_row, other_row);
    copies.then_some(Symptom::Copies(Relation::Queue(one.0), ids.0, ids.1))
}

fn about_held(trace: &TraceQuery<'_>, finding: &Finding, held: &Leftover) -> Option<Symptom> {
    match held.subject.relation {
        Relation::Table { .. } => {
            let symptom = row_symptom(trace, trace.journeys.entry_of(&held.subject, trace.trace)?);
            symptom.filter(|symptom| !matches!(symptom, Symptom::Row(.., changed) if changed.is_empty()))
        }
        Relation::Queue(queue) if held.deliveries > 0 => {
            let queued = trace.evidence.messages(queue);
            let head = own_message(&queued, finding, queue)?;
            // If the queue holds messages back, only those wait for this one.
            let kept_back = queued.iter().any(|message| message.held_back);
            let behind = queued.iter().filter(|message| {
                message.identity > head.identity && message.deliveries == 0 && (message.held_back || !kept_back)
            });
            let behind: Vec<&Row> = behind.map(|message| &message.row).collect();
            let key = head.row.get("key").filter(|key| **key != Value::Null);
            let same = key.filter(|key| behind.iter().all(|row| row.get("key") == Some(*key)));
            (!behind.is_empty()).then(|| Symptom::Blocks(behind.len(), same.cloned()))
        }
        Relation::Queue(queue) => blocked_by(trace, finding, queue),
        _ => None,
    }
}

fn own_message<'a>(queued: &'a [QueuedMessage], finding: &Finding, queue: u16) -> Option<&'a QueuedMessage> {
    let is_own = |message: &&QueuedMessage| finding.messages.contains(&(queue, message.identity));
    queued.iter().find(is_own)
}

/// A redelivered message in front of one that was never delivered.
fn blocked_by(trace: &TraceQuery<'_>, finding: &Finding, queue: u16) -> Option<Symptom> {
    let queued = trace.evidence.messages(queue);
    let itself = own_message(&queued, finding, queue)?;
    let mut before = queued.iter().filter(|message| message.identity < itself.identity);
    let head = before.rfind(|message| message.deliveries > 1)?;
    Some(Symptom::BehindHead(subject::message_key(&head.row), head.deliveries))
}
