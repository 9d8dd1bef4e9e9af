//! Reasons in which a pass acted on a read that another pass made outdated: a lost update, write skew, check-then-act.

use super::super::case::Case;
use super::super::changes::entry_of;
use super::super::reason::Reason;
use super::super::trace_query::{TableAccess, TraceQuery};
use super::{COMPARED_MAX, repeated_change, writes, wrong_rows};
use crate::analysis::journey::Entry;
use crate::analysis::verdict::FindingDetails;
use crate::base::fact::EventId;
use crate::model::expression::Expr;
use crate::model::sql::Statement;

/// A pass went from `read` to `act`. Another pass had begun by then, and committed its change `by` of `row` after that read.
struct Race {
    read: EventId,
    act: EventId,
    by: EventId,
    row: Entry,
}

/// The races that led to these steps.
fn races<'a>(trace: &'a TraceQuery<'_>, acts: Vec<EventId>) -> impl Iterator<Item = Race> + 'a {
    let steps_before = move |act: EventId| trace.before(act).rev().map(move |read| (read, act));
    acts.into_iter().flat_map(steps_before).flat_map(move |(read, act)| {
        let table = trace.touches(read).into_iter();
        let table = table.filter(move |(_, access)| *access != TableAccess::Inserts && trace.is_used(read, act));
        let facts = table.flat_map(|(table, _)| trace.written(table).map(move |fact| (table, fact)));
        let later = facts.filter(move |(_, fact)| fact.stamp.event > read);
        later.take(COMPARED_MAX).filter_map(move |(table, fact)| {
            let (by, row) = (trace.writer(table, fact)?, entry_of(table, fact));
            let is_own_heartbeat = trace.pass_at(by)?.is_kept && trace.who(by) == trace.who(act);
            let is_beside = !trace.is_same_pass(by, act) && !is_own_heartbeat && trace.pass(by)[0] < act;
            let matters = || trace.finds(read, row) || trace.would_find(read, row) != Some(false);
            (is_beside && matters()).then_some(Race { read, act, by, row })
        })
    })
}

/// False if the other pass changed no column that the select tests or returns. Joins and computed items count as changed.
fn changes_result(trace: &TraceQuery<'_>, &Race { read, by, row, .. }: &Race) -> bool {
    let Some(Statement::Select(select)) = trace.statement(read) else {
        return true;
    };
    let mut columns = trace.columns_of_condition(read, row);
    for item in &select.items.exprs {
        let Expr::Column { column, .. } = item else { return true };
        columns.push(*column);
    }
    select.join.is_some() || trace.writes_of(row, &columns, EventId::MAX).any(|own| own.after == by)
}

fn writing_steps(case: &Case<'_, '_>) -> Vec<EventId> {
    writes(case).into_iter().map(|write| write.step).collect()
}

/// Both passes read the table before they wrote, and `is_it` holds for a row that the other one wrote and one that this one wrote.
fn both_looked(case: &Case<'_, '_>, is_it: fn(Entry, Entry) -> bool) -> Option<Reason> {
    let (trace, wrong) = (case.trace, wrong_rows(case).unwrap_or_default());
    let counts = |row: Entry| wrong.len() < 2 || wrong.contains(&row.identity);
    let mut races = races(trace, writing_steps(case)).filter(|race| changes_result(trace, race));
    races.find_map(|Race { read, act, by, row }| {
        let (commit, own) = (trace.took_effect_at(by), trace.took_effect_at(act));
        let mut others = trace.pass(by).into_iter().flat_map(|id| trace.changed(id));
        let collides = others.any(|other| counts(other) && trace.changed(act).any(|own| is_it(other, own)));
        let looks = |id| id < own && trace.reads(id, row.relation);
        // A pass can do its work before it changes the row that it read, as in an oversell.
        let is_second = commit < own || trace.after(act).any(|id| id > by && trace.changes_row(id, row));
        say!(trace, [read, commit, own] => why_race(rival(act, by), place(row.relation), who(by))).filter(|_| {
            is_second && collides && looks(read) && trace.before(by).any(looks) && !case.stays_alone(act, by)
        })
    })
}

pub(in super::super) fn lost_update(case: &Case<'_, '_>) -> Option<Reason> {
    let race = both_looked(case, |one, other| one == other)?;
    // A repetition that a later incident caused is proven, while the race may have been harmless.
    let is_later = |again: Reason| again.incidents.iter().min() > race.events.iter().max();
    (!repeated_change(case).is_some_and(is_later)).then_some(race)
}

/// Each pass wrote a row of its own, as in a double booking.
pub(in super::super) fn write_skew(case: &Case<'_, '_>) -> Option<Reason> {
    both_looked(case, |one, other| one != other && one.relation == other.relation)
}

/// A pass wrote a value that came from a row which another pass had changed since.
pub(in super::super) fn old_value(case: &Case<'_, '_>) -> Option<Reason> {
    let (trace, steps) = (case.trace, writing_steps(case).into_iter().rev().collect());
    // An old value cannot explain a row that is missing.
    let has_row = !matches!(case.finding.details, FindingDetails::Disagreement { effect: None, .. });
    let Race { read, act, by, row } = races(trace, steps).find(|race| {
        let is_source = trace.finds(race.read, race.row) && trace.journeys.sources_of(race.act).contains(&race.row);
        has_row && race.by < race.act && is_source && changes_result(trace, race)
    })?;
    let reason = say!(trace, [act, read, by] => why_old_value(rival(by, act), place(row.relation), who(act)))?;
    // The other pass has asked for the work again, in vain.
    let (pass, mut asked) = (trace.pass_at(act)?, trace.pass(by).into_iter());
    let refused = asked.find_map(|id| Some((id, trace.row_that_refused(id).filter(|job| trace.had_row(pass, *job))?)));
    let Some((id, job)) = refused else { return Some(reason) };
    Some(reason.and(say!(trace, [id] => why_key_exists(place(job.relation), step(id), who(id)))))
}

/// Any race before a write of the promised relation, or before another effect of the journey.
pub(in super::super) fn outdated_read(case: &Case<'_, '_>) -> Option<Reason> {
    let (trace, own) = (case.trace, case.journey.events.iter().copied());
    let effects = own.filter(|id| trace.changed(*id).next().is_some() || !trace.facts_of(*id).is_empty());
    let acts = effects.chain(writing_steps(case)).rev().take(COMPARED_MAX);
    let Race { read, act, by, row } = races(trace, acts.collect()).find(|race| {
        let sees = |id| id > trace.took_effect_at(race.by) && trace.is_same_step(id, race.read);
        let is_unseen = trace.reads(race.read, race.row.relation) && !trace.before(race.act).any(sees);
        // A pass that works through a list acts on each row by itself.
        let used = Vec::from_iter(trace.changed(race.act).chain(trace.journeys.sources_of(race.act)));
        let is_for_other = !used.contains(&race.row) && used.iter().any(|own| trace.finds(race.read, *own));
        let mut asked = trace.columns_of_condition(race.read, race.row);
        asked.extend(trace.program.columns_read_as_fields(race.row.relation));
        let mut writes = trace.writes_of(race.row, &asked, EventId::MAX);
        let decides = !trace.finds(race.read, race.row) || writes.any(|own| own.after == race.by);
        is_unseen && decides && race.by < trace.took_effect_at(race.act) && !is_for_other
    })?;
    say!(trace, [read, by, act] => why_outdated_read(rival(by, act), place(row.relation), step(act), who(act)))
}
