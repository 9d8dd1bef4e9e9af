//! Reasons for wrong values: repeated or missing work, races, stale reads and concurrent changes.

mod missing;
mod races;

pub(super) use missing::{item_lost, update_missed};
pub(super) use races::{lost_update, old_value, outdated_read, write_skew};

use super::case::Case;
use super::changes::entry_of;
use super::deciding::DecidingWrite;
use super::duplicate::Fork;
use super::order::out_of_order;
use super::reason::Reason;
use crate::analysis::journey::Entry;
use crate::analysis::verdict::FindingDetails;
use crate::base::fact::{Change, EventId, Fact};
use crate::base::value::Value;
use crate::engine::simulation::PassOutcome;
use crate::model::expression::Expr;
use crate::model::program::PromiseKind;
use crate::model::sql::Statement;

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
    let last = facts[facts.len().saturating_sub(COMPARED_MAX)..].iter();
    let write = |fact: &&'s Fact| {
        let (step, row) = (trace.writer(relation, fact)?, entry_of(relation, fact));
        Some(CommittedChange { step, row, fact })
    };
    last.filter_map(write).collect()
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
    (!select.items.aggregates || found > promised).then_some(())?;
    let (trace, statement) = (case.trace, Statement::Select(select.clone()));
    let schema = &trace.program.databases[usize::from(*database)].tables;
    let last = trace.trace.last.database(*database);
    let mut rows = last.found_rows(schema, !0, &statement, &[], trace.evidence.now());
    rows.retain(|(table, _)| Some(*table) == select.source_table());
    Some(rows.into_iter().map(|(_, row)| row).collect())
}

/// Each write with each earlier one, the nearest first.
fn pairs<'s>(case: &Case<'_, 's>) -> Vec<(CommittedChange<'s>, CommittedChange<'s>)> {
    let writes = writes(case);
    let places = (0..writes.len()).flat_map(|second| (0..second).rev().map(move |first| (first, second)));
    places.map(|(first, second)| (writes[first], writes[second])).collect()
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
    let is_key = |column: &u16| schema.uniques.iter().any(|unique| unique.columns.contains(column));
    let values = |fact: &'s Fact| Vec::from_iter((0..).zip(fact.row.values()).filter(|(column, _)| !is_key(column)));
    let mut copies = pairs(case);
    copies.retain(|&(first, second)| {
        let is_equal = !values(first.fact).is_empty() && values(first.fact) == values(second.fact);
        let are_inserts = first.fact.change == Change::Insert && second.fact.change == Change::Insert;
        are_inserts && (is_equal || fork(case, (first, second)).is_repetition())
    });
    copies.dedup_by_key(|(_, second)| second.row);
    copies.into_iter().map(|pair| fork(case, pair)).collect()
}

pub(super) fn repeated_insert(case: &Case<'_, '_>) -> Option<Reason> {
    matches!(&case.finding.details, FindingDetails::Values { found, promised } if found > promised).then_some(())?;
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
    // A miss did no harm if the row got the promised value afterwards.
    let reached = overwritten(case).map(|reason| reason.events[1]);
    let steps = case.trace.history.steps().filter(|(id, _)| Some(*id) > reached);
    let (trace, wrong) = (case.trace, wrong_rows(case).unwrap_or_default());
    let is_wrong = |id| wrong.is_empty() || trace.facts_of(id).iter().any(|(row, _)| wrong.contains(&row.identity));
    let mut reasons = steps.filter_map(|(id, _)| trace.changed_too_early(id, case.effect(), None));
    reasons.find(|reason| is_wrong(reason.events[1]))
}

/// The last change of a row began its journey before the change that it overwrote.
pub(super) fn overtaken(case: &Case<'_, '_>) -> Option<Reason> {
    let trace = case.trace;
    let is_last = |write: &CommittedChange<'_>| trace.last_change(write.row) == Some(write.step);
    let start_of = |origin| Some((trace.pass_at(origin)?.began_at(), origin));
    let began = |write: &CommittedChange<'_>| start_of(trace.upstream(write.step).last()?);
    // Two changes of one source row have the same origin, so their last hand-overs count, too.
    let sent = |write: &CommittedChange<'_>| trace.handed_by(write.step);
    let is_older = |one: &_, other: &_| {
        sent(one).is_some() == sent(other).is_some() && (began(one) < began(other) || sent(one) < sent(other))
    };
    // If the wrong value is the one that came last, the overwritten one must be the promised value.
    let is_wrong = |write: &CommittedChange<'_>| {
        let has = |fact: &Fact, value| fact.row.values().contains(value);
        matches!(&case.finding.details, FindingDetails::Values { found, promised }
            if trace.left(write.row).is_some_and(|last| has(last, found)) && !has(write.fact, promised))
    };
    let mut crossed = pairs(case).into_iter().filter(|(first, second)| {
        // Changes by different code, and two polls for one row, are no items of one sequence.
        let are_items = sent(second).is_some() || trace.block_at(first.step) == trace.block_at(second.step);
        let are_items = are_items && !(trace.is_poll(second.step) && sent(first) == sent(second));
        first.row == second.row && are_items && is_last(second) && is_older(second, first) && !is_wrong(first)
    });
    crossed.find_map(|(first, second)| out_of_order(trace, second.step, first.step))
}

/// A change of a row replaced a value that another pass had set: the promised one, or one in a column that `promise no` reads.
pub(super) fn overwritten(case: &Case<'_, '_>) -> Option<Reason> {
    let (trace, last) = (case.trace, *writes(case).last()?);
    let values = match &case.finding.details {
        FindingDetails::Values { promised, found } => Some((promised, found)),
        _ => None,
    };
    (0..).zip(last.fact.row.names().iter()).find_map(|(column, name)| {
        let writes = Vec::from_iter(trace.writes_of(last.row, &[column], EventId::MAX));
        let is_promised = |write: &DecidingWrite| write.value().zip(values).is_some_and(|(own, values)| own.1 == values.0);
        let at = writes.iter().position(is_promised).unwrap_or(1);
        let (second, first) = (writes.get(at.checked_sub(1)?)?, writes.get(at)?);
        let ((other, new), (one, old)) = (second.value()?, first.value()?);
        // A count passes through many values on its way.
        let is_state = !matches!(old, Value::Int(_));
        let is_other = |item: &Expr| matches!(item, Expr::Column { column: own, .. } if *own != column);
        let is_it = match case.promise? {
            PromiseKind::No(set) => {
                is_state && set.reads(name) && first.is(Change::Update) && !trace.is_same_pass(one, other)
            }
            PromiseKind::Value { select, .. } if select.join.is_none() && select.items.exprs.iter().all(is_other) => false,
            _ => Some((old, writes[0].value()?.1)) == values && (at == 1 || is_state),
        };
        say!(trace, [other, one] => why_overwritten(value(new), who(other), place(last.row.relation), value(old), who(one)))
            .filter(|_| is_it)
    })
}

/// The same, by a pass that had begun before the other write and came to its end.
pub(super) fn overwritten_meanwhile(case: &Case<'_, '_>) -> Option<Reason> {
    let reason = overwritten(case)?;
    let pass = case.trace.pass_at(reason.events[0])?;
    (pass.end == PassOutcome::Done && pass.began_at() < reason.events[1]).then_some(reason)
}
