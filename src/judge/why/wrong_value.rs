//! Reasons for wrong values: repeated or missing work, races, stale reads and concurrent changes.

mod missing;
mod races;

pub(super) use missing::{item_lost, update_missed};
pub(super) use races::{lost_update, old_value, outdated_read, write_skew};

use super::case::Case;
use super::changes::entry_of;
use super::duplicate::Fork;
use super::order::out_of_order;
use super::reason::Reason;
use super::trace_query::TraceQuery;
use crate::base::fact::{Change, EventId, Fact};
use crate::base::value::Value;
use crate::engine::simulation::PassOutcome;
use crate::judge::journey::Entry;
use crate::judge::verdict::FindingDetails;
use crate::model::expression::Expr;
use crate::model::program::{PromiseKind, Relation};
use crate::model::sql::{Select, Statement, TableSchema};

/// Limit of changes that are compared and of items that are followed. The latest ones are taken.
const COMPARED_MAX: usize = 64;

/// A committed change of the relation that the promise is about.
#[derive(Clone, Copy)]
struct CommittedChange<'s> {
    step: EventId,
    row: Entry,
    fact: &'s Fact,
}

fn writes<'s>(case: &Case<'_, 's>) -> Vec<CommittedChange<'s>> {
    let (trace, relation) = (case.trace, case.effect());
    let wrong = wrong_rows(case).unwrap_or_default();
    let mut facts = Vec::from_iter(trace.written(relation));
    facts.retain(|fact| wrong.is_empty() || wrong.contains(&fact.identity));

    let mut changes = Vec::new();
    for &fact in &facts[facts.len().saturating_sub(COMPARED_MAX)..] {
        if let Some(step) = trace.writer(relation, fact) {
            changes.push(CommittedChange {
                step,
                row: entry_of(relation, fact),
                fact,
            });
        }
    }
    changes
}

/// The rows that give the wrong value. `None` for a sum or count that is too low, because the missing rows are unknown.
fn wrong_rows(case: &Case<'_, '_>) -> Option<Vec<u64>> {
    let only = |subject| Some(vec![case.trace.journeys.entry_of(subject, case.trace.trace)?.identity]);
    let (found, promised) = match &case.finding.details {
        FindingDetails::Values { found, promised } => (found, promised),
        FindingDetails::Disagreement { effect, .. } => return only(effect.as_ref()?),
        FindingDetails::Left(left) => return only(&left.subject),
        _ => return None,
    };
    let PromiseKind::Value { database, select, .. } = case.promise? else {
        return None;
    };
    if select.folds_rows() && found <= promised {
        return None;
    }

    let trace = case.trace;
    let statement = Statement::Select(select.clone());
    let schema = &trace.program.databases[usize::from(*database)].tables;
    let last = trace.trace.last.database(*database);
    let mut rows = last.found_rows(schema, !0, &statement, &[], trace.evidence.now());
    rows.retain(|(table, _)| Some(*table) == select.source_table());
    Some(rows.into_iter().map(|(_, row)| row).collect())
}

/// Each write with each earlier one, the nearest first.
fn pairs<'s>(case: &Case<'_, 's>) -> Vec<(CommittedChange<'s>, CommittedChange<'s>)> {
    let writes = writes(case);
    let mut pairs = Vec::new();
    for (index, second) in writes.iter().enumerate() {
        pairs.extend(writes[..index].iter().rev().map(|first| (*first, *second)));
    }
    pairs
}

fn fork<'a, 's>(case: &'a Case<'a, 's>, (first, second): (CommittedChange<'s>, CommittedChange<'s>)) -> Fork<'a, 's> {
    Fork {
        case,
        trace: case.trace,
        relation: case.effect(),
        first: first.step,
        second: second.step,
        rows: Some((&first.fact.row, &second.fact.row)),
    }
}

/// For each row that repeats an earlier one: the two differ in their unique keys only, or one request led to both.
pub(super) fn repeated_inserts<'a, 's>(case: &'a Case<'a, 's>) -> Vec<Fork<'a, 's>> {
    let trace = case.trace;
    let Some(schema) = trace.program.table_schema(case.effect()) else {
        return Vec::new();
    };

    let mut copies = pairs(case);
    copies.retain(|&(first, second)| {
        if first.fact.change != Change::Insert || second.fact.change != Change::Insert {
            return false;
        }
        let values = values_beside_keys(schema, first.fact);
        let is_equal = !values.is_empty() && values == values_beside_keys(schema, second.fact);
        is_equal || fork(case, (first, second)).is_repetition()
    });
    copies.dedup_by_key(|(_, second)| second.row);
    copies.into_iter().map(|pair| fork(case, pair)).collect()
}

fn values_beside_keys<'f>(schema: &TableSchema, fact: &'f Fact) -> Vec<&'f Value> {
    let cells = (0..).zip(fact.row.values());
    let others = cells.filter(|(column, _)| schema.uniques.iter().all(|key| !key.columns.contains(column)));
    others.map(|(_, value)| value).collect()
}

pub(super) fn repeated_insert(case: &Case<'_, '_>) -> Option<Reason> {
    let is_too_high = matches!(&case.finding.details, FindingDetails::Values { found, promised } if found > promised);
    if !is_too_high {
        return None;
    }
    repeated_inserts(case).into_iter().find(Fork::is_repetition)?.reason()
}

/// Two changes of one row by the same step, the second one because of a redelivery or a retry: a balance that was raised twice.
pub(super) fn repeated_change(case: &Case<'_, '_>) -> Option<Reason> {
    let trace = case.trace;
    let again = pairs(case).into_iter().filter(|(first, second)| {
        // Setting the same value again can only be an ordering problem.
        first.row == second.row && first.fact.row != second.fact.row && trace.is_same_step(first.step, second.step)
    });
    again.map(|pair| fork(case, pair)).find(Fork::is_repetition)?.reason()
}

pub(super) fn outdated_copy(case: &Case<'_, '_>) -> Option<Reason> {
    case.change_not_copied()?;
    old_value(case).or_else(|| overtaken(case))
}

/// An update that came before its row was ready.
pub(super) fn changed_nothing(case: &Case<'_, '_>) -> Option<Reason> {
    let trace = case.trace;
    let wrong = wrong_rows(case).unwrap_or_default();
    // A miss did no harm if the row got the promised value afterwards.
    let reached = Overwrite::of(case).map(|overwrite| overwrite.first);

    for (step, _) in trace.history.steps().filter(|(step, _)| Some(*step) > reached) {
        let Some(missed) = trace.change_missed_by(step, case.effect(), None) else {
            continue;
        };
        let committed = trace.facts_of(missed.stamp.event);
        let is_wrong_row = wrong.is_empty() || committed.iter().any(|(row, _)| wrong.contains(&row.identity));
        if is_wrong_row && let Some(reason) = trace.changed_too_early(step, case.effect(), None) {
            return Some(reason);
        }
    }
    None
}

/// The last change of a row began its journey before the change that it overwrote.
pub(super) fn overtaken(case: &Case<'_, '_>) -> Option<Reason> {
    let trace = case.trace;
    let mut crossed = pairs(case).into_iter().filter(|(first, second)| {
        first.row == second.row
            && trace.last_change(second.row) == Some(second.step)
            && are_of_one_sequence(trace, first.step, second.step)
            && is_older(trace, second.step, first.step)
            && !was_wrong_too(case, first)
    });
    crossed.find_map(|(first, second)| out_of_order(trace, second.step, first.step))
}

/// False for changes by different code, and for two polls for one row.
fn are_of_one_sequence(trace: &TraceQuery<'_>, first: EventId, second: EventId) -> bool {
    let handed_by = trace.handed_by(second);
    if trace.is_poll(second) && handed_by == trace.handed_by(first) {
        return false;
    }
    handed_by.is_some() || trace.block_at(first) == trace.block_at(second)
}

/// Two changes of one source row have the same origin, so their last hand-overs count, too.
fn is_older(trace: &TraceQuery<'_>, one: EventId, other: EventId) -> bool {
    let [sent, other_sent] = [one, other].map(|step| trace.handed_by(step));
    if sent.is_some() != other_sent.is_some() {
        return false;
    }

    let [began, other_began] = [one, other].map(|step| {
        let origin = trace.upstream(step).last()?;
        Some((trace.pass_at(origin)?.began_at(), origin))
    });
    began < other_began || sent < other_sent
}

/// True if the row ends with the wrong value, and this earlier change did not have the promised one either.
fn was_wrong_too(case: &Case<'_, '_>, earlier: &CommittedChange<'_>) -> bool {
    let FindingDetails::Values { found, promised } = &case.finding.details else {
        return false;
    };
    let ends_wrong = case
        .trace
        .left(earlier.row)
        .is_some_and(|last| last.row.values().contains(found));
    ends_wrong && !earlier.fact.row.values().contains(promised)
}

/// A change of a row replaced a value that another pass had set: the promised one, or one in a column that `promise no` reads.
struct Overwrite {
    table: Relation,
    first: EventId,
    second: EventId,
    old: Value,
    new: Value,
}

impl Overwrite {
    fn of(case: &Case<'_, '_>) -> Option<Overwrite> {
        let last = writes(case).pop()?;
        let mut columns = 0..last.fact.row.names().len() as u16;
        columns.find_map(|column| Overwrite::in_column(case, last, column))
    }

    fn in_column(case: &Case<'_, '_>, last: CommittedChange<'_>, column: u16) -> Option<Overwrite> {
        let (promised, found) = match &case.finding.details {
            FindingDetails::Values { promised, found } => (Some(promised), Some(found)),
            _ => (None, None),
        };

        // The latest write comes first. Without a write of the promised value, the last two are compared.
        let writes = Vec::from_iter(case.trace.writes_of(last.row, &[column], EventId::MAX));
        let of_promised = writes
            .iter()
            .position(|write| write.value().is_some_and(|(_, value)| Some(value) == promised));
        let replaced = of_promised.unwrap_or(1);
        let (first, old) = writes.get(replaced)?.value()?;
        let (second, new) = writes[replaced.checked_sub(1)?].value()?;

        // A count passes through many values on its way.
        let is_state = !matches!(old, Value::Int(_));
        let breaks_promise = match case.promise? {
            PromiseKind::No(set) => {
                is_state
                    && set.reads(&last.fact.row.names()[usize::from(column)])
                    && writes[replaced].is(Change::Update)
                    && !case.trace.is_same_pass(first, second)
            }
            PromiseKind::Value { select, .. } if gives_other_columns(select, column) => false,
            _ => {
                let (_, at_end) = writes[0].value()?;
                Some(old) == promised && Some(at_end) == found && (replaced == 1 || is_state)
            }
        };
        breaks_promise.then(|| Overwrite {
            table: last.row.relation,
            first,
            second,
            old: old.clone(),
            new: new.clone(),
        })
    }

    fn reason(self, case: &Case<'_, '_>) -> Option<Reason> {
        let Overwrite {
            table,
            first,
            second,
            old,
            new,
        } = self;
        say!(case.trace, [second, first] => why_overwritten(value(&new), who(second), place(table), value(&old), who(first)))
    }
}

fn gives_other_columns(select: &Select, wanted: u16) -> bool {
    select.join.is_none()
        && select
            .items
            .exprs
            .iter()
            .all(|item| matches!(item, Expr::Column { column, .. } if *column != wanted))
}

pub(super) fn overwritten(case: &Case<'_, '_>) -> Option<Reason> {
    Overwrite::of(case)?.reason(case)
}

/// An [`Overwrite`] by a pass that had begun before the other write, and came to its end.
pub(super) fn overwritten_meanwhile(case: &Case<'_, '_>) -> Option<Reason> {
    let overwrite = Overwrite::of(case)?;
    let pass = case.trace.pass_at(overwrite.second)?;
    if pass.end != PassOutcome::Done || pass.began_at() >= overwrite.first {
        return None;
    }
    overwrite.reason(case)
}
