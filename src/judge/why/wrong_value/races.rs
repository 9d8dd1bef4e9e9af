//! Reasons in which a pass acted on a read that another pass made outdated: a lost update, write skew, check-then-act.

use super::super::case::Case;
use super::super::changes::entry_of;
use super::super::reason::Reason;
use super::super::trace_query::{TableAccess, TraceQuery};
use super::{COMPARED_MAX, repeated_change, writes, wrong_rows};
use crate::base::fact::EventId;
use crate::engine::simulation::Pass;
use crate::judge::journey::Entry;
use crate::judge::verdict::FindingDetails;
use crate::model::expression::Expr;
use crate::model::sql::Statement;

/// A pass went from `read` to `act`. Another pass had begun by then, and committed its change `by` of `row` after that read.
#[derive(Clone, Copy)]
struct Race<'a, 's> {
    trace: &'a TraceQuery<'s>,
    read: EventId,
    act: EventId,
    by: EventId,
    row: Entry,
}

/// The rows that the two passes of a race wrote.
#[derive(Clone, Copy)]
enum Conflict {
    SameRow,
    TwoRowsOfOneTable,
}

impl Conflict {
    fn is_between(self, one: Entry, other: Entry) -> bool {
        match self {
            Conflict::SameRow => one == other,
            Conflict::TwoRowsOfOneTable => one != other && one.relation == other.relation,
        }
    }
}

/// Both passes wrote the same row.
pub(in super::super) fn lost_update(case: &Case<'_, '_>) -> Option<Reason> {
    let race = both_looked(case, Conflict::SameRow)?;
    // A repetition that a later incident caused is proven, while the race may have been harmless.
    if let Some(repetition) = repeated_change(case)
        && repetition.incidents.iter().min() > race.events.iter().max()
    {
        return None;
    }
    Some(race)
}

/// Each pass wrote a different row, as in a double booking.
pub(in super::super) fn write_skew(case: &Case<'_, '_>) -> Option<Reason> {
    both_looked(case, Conflict::TwoRowsOfOneTable)
}

/// Both passes read the table before they wrote.
fn both_looked(case: &Case<'_, '_>, conflict: Conflict) -> Option<Reason> {
    let trace = case.trace;
    let wrong = wrong_rows(case).unwrap_or_default();
    for race in races(trace, writing_steps(case)) {
        let Race { read, act, by, row, .. } = race;
        let fits = race.changes_result() && race.acts_second() && race.has_conflict(conflict, &wrong);
        if !fits || !race.both_read_first() {
            continue;
        }

        let events = [read, trace.took_effect_at(by), trace.took_effect_at(act)];
        let reason = say!(trace, events => why_race(rival(act, by), place(row.relation), who(by)));
        if reason.is_some() && !case.stays_alone(act, by) {
            return reason;
        }
    }
    None
}

/// A pass wrote a value that came from a row which another pass had changed since.
pub(in super::super) fn old_value(case: &Case<'_, '_>) -> Option<Reason> {
    // An old value cannot explain a row that is missing.
    if matches!(case.finding.details, FindingDetails::Disagreement { effect: None, .. }) {
        return None;
    }
    let trace = case.trace;
    let mut acts = writing_steps(case);
    acts.reverse();

    let Race { read, act, by, row, .. } = races(trace, acts).find(Race::writes_old_value)?;
    let reason = say!(trace, [act, read, by] => why_old_value(rival(by, act), place(row.relation), who(act)))?;
    Some(reason.and(asked_again_in_vain(trace, by, trace.pass_at(act)?)))
}

/// The pass of the change `by` asked for the work again, but the job that `worker` had taken refused its insert.
fn asked_again_in_vain(trace: &TraceQuery<'_>, by: EventId, worker: &Pass) -> Option<Reason> {
    for insert in trace.pass(by) {
        if let Some(job) = trace.row_that_refused(insert)
            && trace.had_row(worker, job)
        {
            return say!(trace, [insert] => why_key_exists(place(job.relation), step(insert), who(insert)));
        }
    }
    None
}

/// Any race before a write of the promised relation, or before another effect of the journey.
pub(in super::super) fn outdated_read(case: &Case<'_, '_>) -> Option<Reason> {
    let trace = case.trace;
    let events = case.journey.events.iter().copied();
    let effects = events.filter(|event| changes_something(trace, *event));
    let acts = effects.chain(writing_steps(case)).rev().take(COMPARED_MAX);

    let Race { read, act, by, row, .. } = races(trace, acts.collect()).find(Race::acts_on_outdated_read)?;
    say!(trace, [read, by, act] => why_outdated_read(rival(by, act), place(row.relation), step(act), who(act)))
}

fn changes_something(trace: &TraceQuery<'_>, event: EventId) -> bool {
    trace.changed(event).next().is_some() || !trace.facts_of(event).is_empty()
}

fn writing_steps(case: &Case<'_, '_>) -> Vec<EventId> {
    writes(case).into_iter().map(|write| write.step).collect()
}

/// The races that led to these steps. For each step, those of its last read come first.
fn races<'a, 's>(trace: &'a TraceQuery<'s>, acts: Vec<EventId>) -> impl Iterator<Item = Race<'a, 's>> {
    acts.into_iter().flat_map(move |act| {
        let reads = trace.before(act).rev();
        reads.flat_map(move |read| races_between(trace, read, act))
    })
}

fn races_between<'a, 's>(trace: &'a TraceQuery<'s>, read: EventId, act: EventId) -> Vec<Race<'a, 's>> {
    let Some((table, access)) = trace.touches(read) else {
        return Vec::new();
    };
    if access == TableAccess::Inserts || !trace.is_used(read, act) {
        return Vec::new();
    }

    let mut races = Vec::new();
    let later_facts = trace.written(table).filter(|fact| fact.stamp.event > read);
    for fact in later_facts.take(COMPARED_MAX) {
        let Some(by) = trace.writer(table, fact) else {
            continue;
        };
        let row = entry_of(table, fact);
        let race = Race {
            trace,
            read,
            act,
            by,
            row,
        };
        if race.is_concurrent() && race.read_may_match_row() {
            races.push(race);
        }
    }
    races
}

impl Race<'_, '_> {
    /// True if the change is by another pass that began before the act. A heartbeat of the same process is no rival.
    fn is_concurrent(&self) -> bool {
        let Race { trace, act, by, .. } = *self;
        let Some(rival) = trace.pass_at(by) else {
            return false;
        };
        let is_heartbeat = rival.is_kept && trace.who(by) == trace.who(act);
        !trace.is_same_pass(by, act) && !is_heartbeat && trace.pass(by)[0] < act
    }

    fn read_may_match_row(&self) -> bool {
        let Race { trace, read, row, .. } = *self;
        trace.finds(read, row) || trace.would_find(read, row) != Some(false)
    }

    /// False if the other pass changed no column that the select tests or returns. Joins and computed items count as changed.
    fn changes_result(&self) -> bool {
        let Some(Statement::Select(select)) = self.trace.statement(self.read) else {
            return true;
        };
        let mut columns = self.trace.columns_of_condition(self.read, self.row);
        for item in &select.items.exprs {
            let Expr::Column { column, .. } = item else { return true };
            columns.push(*column);
        }
        select.join.is_some() || self.changes_any_of(&columns)
    }

    fn changes_any_of(&self, columns: &[u16]) -> bool {
        let mut writes = self.trace.writes_of(self.row, columns, EventId::MAX);
        writes.any(|write| write.after == self.by)
    }

    /// True if the pass that read is the second one to write.
    fn acts_second(&self) -> bool {
        let Race {
            trace, act, by, row, ..
        } = *self;
        if trace.took_effect_at(by) < trace.took_effect_at(act) {
            return true;
        }
        // A pass can do its work before it changes the row that it read, as in an oversell.
        trace.after(act).any(|step| step > by && trace.changes_row(step, row))
    }

    /// True if the act conflicts with a row that the other pass wrote. If several rows are wrong, it must be one of them.
    fn has_conflict(&self, conflict: Conflict, wrong_rows: &[u64]) -> bool {
        let trace = self.trace;
        let rival_steps = trace.pass(self.by).into_iter();
        for rival_row in rival_steps.flat_map(|step| trace.changed(step)) {
            let counts = wrong_rows.len() < 2 || wrong_rows.contains(&rival_row.identity);
            if counts && trace.changed(self.act).any(|row| conflict.is_between(rival_row, row)) {
                return true;
            }
        }
        false
    }

    /// True if both passes read the table before the act took effect.
    fn both_read_first(&self) -> bool {
        let trace = self.trace;
        let commit = trace.took_effect_at(self.act);
        let table = self.row.relation;
        if self.read >= commit || !trace.reads(self.read, table) {
            return false;
        }
        trace
            .before(self.by)
            .any(|step| step < commit && trace.reads(step, table))
    }

    /// True if the act took a value from the row after the other pass had changed it.
    fn writes_old_value(&self) -> bool {
        let Race {
            trace,
            read,
            act,
            by,
            row,
        } = *self;
        let is_source = trace.finds(read, row) && trace.journeys.sources_of(act).contains(&row);
        by < act && is_source && self.changes_result()
    }

    fn acts_on_outdated_read(&self) -> bool {
        let trace = self.trace;
        trace.reads(self.read, self.row.relation)
            && self.by < trace.took_effect_at(self.act)
            && !self.reads_again_after_change()
            && !self.acts_on_other_row()
            && self.change_can_decide()
    }

    fn reads_again_after_change(&self) -> bool {
        let trace = self.trace;
        let commit = trace.took_effect_at(self.by);
        let mut steps = trace.before(self.act);
        steps.any(|step| step > commit && trace.is_same_step(step, self.read))
    }

    /// A pass that works through a list acts on each row by itself.
    fn acts_on_other_row(&self) -> bool {
        let trace = self.trace;
        let mut used = trace.journeys.sources_of(self.act);
        used.extend(trace.changed(self.act));
        !used.contains(&self.row) && used.iter().any(|row| trace.finds(self.read, *row))
    }

    /// False if the read found the row, and the change is in no column that its condition or the program looks at.
    fn change_can_decide(&self) -> bool {
        let Race { trace, read, row, .. } = *self;
        if !trace.finds(read, row) {
            return true;
        }
        let mut columns = trace.columns_of_condition(read, row);
        columns.extend(trace.program.columns_read_as_fields(row.relation));
        self.changes_any_of(&columns)
    }
}
