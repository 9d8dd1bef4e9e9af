//! Symptoms that an operator sees afterwards in tables, queues and logs, beyond the rows that the promise is about: a row marked as done,
//! or a message that holds up others.

use super::case::Case;
use super::reason::Sentences;
use super::trace_query::TraceQuery;
use crate::base::fact::Fact;
use crate::base::texts::{self, Language};
use crate::base::value::{Row, Value};
use crate::judge::describe;
use crate::judge::journey::Entry;
use crate::judge::verdict::label::quoted;
use crate::judge::verdict::{Finding, FindingDetails, Leftover};
use crate::model::program::Relation;

/// The symptoms of a finding.
pub(super) fn symptoms(case: &Case<'_, '_>) -> Vec<Sentences> {
    match &case.finding.details {
        FindingDetails::Pairing { held: Some(held), .. } | FindingDetails::Left(held) => {
            Vec::from_iter(about_held(case.trace, case.finding, held))
        }
        FindingDetails::Pairing { effects, .. } if effects.is_empty() => rows_about(case),
        _ => Vec::new(),
    }
}

/// The rows of the item that are left in tables other than those of the cause and the effect.
fn rows_about(case: &Case<'_, '_>) -> Vec<Sentences> {
    let promised = [case.finding.subject.relation.source(), case.effect().source()];
    let rows = case.journey.rows().filter(|row| !promised.contains(&row.relation));
    rows.filter_map(|row| row_symptom(case.trace, row, false)).collect()
}

/// A row that is left, with those of its columns that changed during the run.
fn row_symptom(trace: &TraceQuery<'_>, entry: Entry, needs_change: bool) -> Option<Sentences> {
    let last = trace.left(entry)?;
    let changed = last.row.fields().filter(|(name, value)| {
        let was = |fact: &Fact| fact.row.get(name) != Some(*value);
        matches!(value, Value::Text(_) | Value::Bool(_)) && trace.versions(entry).any(was)
    });
    let columns = Vec::from_iter(changed.map(|(name, value)| format!("{name} = {}", quoted(value)))).join(", ");
    let key = quoted(&trace.key(entry)?);
    let text = |own| match describe::relation(trace.program, entry.relation, own) {
        place if columns.is_empty() => texts::sign_has(own, &key, &place),
        place => texts::sign_has_with(own, &columns, &key, &place),
    };
    (!needs_change || !columns.is_empty()).then(|| Language::ALL.map(text))
}

fn about_held(trace: &TraceQuery<'_>, finding: &Finding, held: &Leftover) -> Option<Sentences> {
    match held.subject.relation {
        Relation::Table { .. } => row_symptom(trace, trace.journeys.entry_of(&held.subject, trace.trace)?, true),
        Relation::Queue(queue) if held.deliveries > 0 => {
            let queued = trace.evidence.messages(queue);
            let mut all = queued.iter();
            let head = all.find(|own| finding.messages.contains(&(queue, own.identity)))?;
            // If the queue holds messages back, only those wait for this one.
            let kept_back = queued.iter().any(|message| message.held_back);
            let behind = queued.iter().filter(|message| {
                message.identity > head.identity && message.deliveries == 0 && (message.held_back || !kept_back)
            });
            let behind: Vec<&Row> = behind.map(|message| &message.row).collect();
            let key = head.row.get("key").filter(|key| **key != Value::Null);
            let same = key.filter(|key| behind.iter().all(|row| row.get("key") == Some(*key)));
            let text = |own| match same {
                Some(key) => texts::sign_blocks_key(own, &behind.len(), &quoted(key)),
                None => texts::sign_blocks(own, &behind.len()),
            };
            (!behind.is_empty()).then(|| Language::ALL.map(text))
        }
        _ => None,
    }
}
