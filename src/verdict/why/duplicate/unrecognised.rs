//! Reasons why the second attempt was not recognised: no record of the first one, or one that came too late, was deleted or has
//! another key.

use super::super::reason::{ReasonWithEvents, Repetition, point};
use super::super::trace_query::{TableAccess, TraceQuery};
use super::DuplicateCause;
use crate::fact::{Change, EventId, INITIAL};
use crate::program::{Relation, Request};
use crate::simulation::trace::StepOutcome;
use crate::sql::{Default as ColumnDefault, Statement, Unique};
use crate::value::{Row, Value};

impl DuplicateCause<'_, '_> {
    /// Why nothing recognised the second attempt as a duplicate of the first.
    pub(super) fn unrecognised(&self) -> Option<ReasonWithEvents> {
        if let Some(column) = self.different_key() {
            return point(Repetition::NewKey(column), vec![self.second]);
        }
        if let Some(queue) = self.forgetful_filter() {
            return point(Repetition::IdForgotten(queue), vec![self.second]);
        }
        let trace = self.trace;
        // A sender or poller is explained by its repetition.
        let handles = |id| {
            trace
                .pass_at(id)
                .is_some_and(|pass| pass.message.is_some() || pass.caller.is_some())
        };
        if !handles(self.first) || !handles(self.second) {
            return None;
        }
        let who = trace.who(self.second)?;
        let (first, second) = (trace.pass(self.first), trace.up_to(self.second));
        let checked = self.checked(&second);
        let recorded = self.recorded(&first, &checked);
        if let Some((place, deleted)) = recorded.iter().find_map(|(place, identity, _)| {
            let by = deleted(trace, *place, *identity, self.second)?;
            Some((*place, by))
        }) {
            return point(Repetition::RecordDeleted(trace.who(deleted)?, place), vec![deleted]);
        }
        for (place, looked) in &checked {
            match recorded.iter().find(|(relation, ..)| relation == place) {
                Some((.., written)) if written > looked => {
                    let other = trace.who(self.first)?;
                    let reason = match other == who {
                        true => Repetition::CheckedTooEarly(who, *place),
                        false => Repetition::Race(other, who, *place),
                    };
                    return point(reason, vec![*looked, *written]);
                }
                Some(_) => {}
                None => return self.record_missing(*place, &first),
            }
        }
        if !checked.is_empty() {
            return None;
        }
        let remembers = trace.service(who).is_some_and(|service| !service.memory.is_empty());
        let began = second.first().copied().unwrap_or(self.second);
        let reason = match (remembers, trace.process_end(who, self.first, self.second)) {
            (true, Some(_)) => Repetition::MemoryLost(who),
            (true, None) if began < self.first => Repetition::MemoryTooLate(who),
            _ => Repetition::NoRecord(who),
        };
        // Without a redelivery, the first effect is what the second attempt did not know of.
        point(reason, vec![self.first])
    }

    /// A key by which a repetition could be recognised, and which both attempts have with different values: of the effects, or of
    /// the messages that led to them.
    fn different_key(&self) -> Option<crate::value::Name> {
        let trace = self.trace;
        if let Some((one, other)) = self.rows
            && let Some(schema) = trace.program.table_schema(self.relation)
        {
            let is_serial = |column: &u16| {
                let column = schema.columns.get(usize::from(*column));
                column.is_some_and(|column| column.default == ColumnDefault::Serial)
            };
            let own = |unique: &&Unique| !unique.columns.iter().any(is_serial);
            let mut columns = schema.uniques.iter().filter(own).flat_map(|unique| &unique.columns);
            let name = columns.find_map(|column| schema.names.get(usize::from(*column)));
            if let Some(name) = name.filter(|name| equal_but_for(one, other, name)) {
                return Some(name.clone());
            }
        }
        let message = |id| Some(trace.message(trace.delivery(id)?.1)?.1);
        let (one, other) = (message(self.first)?, message(self.second)?);
        equal_but_for_id(one, other).then(|| "id".into())
    }

    /// The queue that accepted a second message with the same id, although it discards duplicates for a time.
    fn forgetful_filter(&self) -> Option<Relation> {
        let trace = self.trace;
        let message = |step| match self.relation {
            Relation::Queue(_) => trace.handled(step),
            _ => Some(trace.delivery(step)?.1),
        };
        let (one, other) = (message(self.first)?, message(self.second)?);
        let id = |message| trace.message(message)?.1.get("id").cloned();
        let rules = &trace.program.queues.get(usize::from(one.0))?.rules;
        (one != other && one.0 == other.0 && id(one).is_some() && id(one) == id(other) && rules.dedupe.is_some())
            .then_some(Relation::Queue(one.0))
    }

    /// The tables in which the second attempt looked for the first one, or whose unique indexes could have refused it.
    fn checked(&self, second: &[EventId]) -> Vec<(Relation, EventId)> {
        let own = |relation| relation == self.relation || self.is_changes_of(relation);
        let touched = second.iter().filter_map(|id| {
            let (relation, touch) = self.trace.touches(*id)?;
            // A table that the service never writes has no record of its work.
            let service = self.trace.service(self.trace.who(*id)?)?;
            if !self.trace.makes(service, relation) {
                return None;
            }
            let asks = match touch {
                TableAccess::Reads => matches!(self.trace.outcome(*id), Some(StepOutcome::Rows(0))) || !own(relation),
                TableAccess::Inserts => !own(relation) && self.is_unique(relation),
                TableAccess::Changes => false,
            };
            asks.then_some((relation, *id))
        });
        touched.collect()
    }

    fn is_changes_of(&self, relation: Relation) -> bool {
        matches!((self.relation, relation), (Relation::Changes { database, table }, Relation::Table { database: d, table: t })
            if (database, table) == (d, t))
    }

    /// True if the table has a unique key other than a serial number.
    fn is_unique(&self, relation: Relation) -> bool {
        let schema = self.trace.program.table_schema(relation);
        schema.is_some_and(|schema| {
            schema.uniques.iter().any(|unique| {
                unique.columns.iter().all(|column| {
                    let column = schema.columns.get(usize::from(*column));
                    column.is_some_and(|column| column.default != ColumnDefault::Serial)
                })
            })
        })
    }

    /// Rows that the first attempt committed in these tables.
    fn recorded(&self, first: &[EventId], checked: &[(Relation, EventId)]) -> Vec<(Relation, u64, EventId)> {
        let facts = first.iter().flat_map(|id| {
            let facts = self.trace.facts_of(*id).into_iter();
            facts.map(move |(relation, fact)| (relation, fact.identity, fact.change, *id))
        });
        let facts = facts.filter(|(relation, _, change, _)| {
            *change != Change::Delete && checked.iter().any(|(table, _)| table == relation)
        });
        facts
            .map(|(relation, identity, _, id)| (relation, identity, id))
            .collect()
    }

    /// The first attempt had its effect and left no row in `place`.
    fn record_missing(&self, place: Relation, first: &[EventId]) -> Option<ReasonWithEvents> {
        let who = self.trace.who(self.first)?;
        let before = || first.iter().filter(|id| **id < self.first);
        let began = before().any(|id| self.is_begin(*id));
        let ended = before().any(|id| !self.trace.facts_of(*id).is_empty());
        let outside = !matches!(self.relation, Relation::Table { .. } | Relation::Changes { .. });
        let reason = match began && !ended && outside {
            true => Repetition::EffectNotRolledBack(who, place),
            false => Repetition::RecordMissing(who, place),
        };
        point(reason, vec![self.first])
    }

    pub(super) fn is_begin(&self, id: EventId) -> bool {
        matches!(
            self.trace.request(id),
            Some(Request::Sql {
                statement: Statement::Begin(_),
                ..
            })
        )
    }
}

/// The event that deleted a row, if it came before `before`.
fn deleted(trace: &TraceQuery<'_>, relation: Relation, identity: u64, before: EventId) -> Option<EventId> {
    let mut facts = trace.evidence.facts(relation).iter();
    facts
        .find(|fact| {
            let is_row = fact.identity == identity && fact.change == Change::Delete;
            is_row && fact.stamp != INITIAL && fact.stamp.event < before
        })
        .map(|fact| fact.stamp.event)
}

/// The row that `by` deleted and that a pass had inserted.
pub(in super::super) fn deleted_by(
    trace: &TraceQuery<'_>,
    relation: Relation,
    by: EventId,
    pass: &[EventId],
) -> Option<Row> {
    let deleted = trace.facts_of(by).into_iter().find(|(table, fact)| {
        let made = |id: &EventId| {
            let facts = trace.facts_of(*id);
            facts
                .iter()
                .any(|(other, made)| other == table && made.identity == fact.identity)
        };
        *table == relation && fact.change == Change::Delete && pass.iter().any(made)
    });
    deleted.map(|(_, fact)| fact.row.clone())
}

/// True if two messages are equal in all fields that their sender set, except the id.
pub(in super::super) fn equal_but_for_id(one: &Row, other: &Row) -> bool {
    equal_but_for(one, other, "id")
}

fn equal_but_for(one: &Row, other: &Row, key: &str) -> bool {
    let mut named = false;
    let equal = one.fields().all(|(name, value)| {
        if **name == *key {
            return true;
        }
        named |= *value != Value::Null;
        other.get(name) == Some(value)
    });
    equal && named && one.get(key) != other.get(key)
}
