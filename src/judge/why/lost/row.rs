//! The end of a row that held the item: marked or deleted without the effect.

use super::super::case::Case;
use super::super::reason::Reason;
use super::LostItem;
use crate::base::fact::{Change, EventId, Fact};
use crate::engine::simulation::UsedStatement;
use crate::judge::journey::Entry;
use crate::model::program::{Instruction, Request};

impl LostItem<'_, '_> {
    /// A commit deleted the row that held the item, or hid it from its readers.
    pub fn row_marked_or_deleted(&self, case: &Case<'_, '_>) -> Option<Reason> {
        let (trace, (by, row)) = (self.trace, self.closed()?);
        let (table, mark) = (row.relation, trace.changer(by, row).unwrap_or(by));
        let is_deleted = trace.versions(row).last()?.change == Change::Delete;
        // The acknowledgement of the message explains more than the deleted row.
        if is_deleted && let Some(reason) = self.message_gone() {
            return Some(reason);
        }
        let last = trace.last_write(row, &[], by + 1)?;
        // A run without a write proves nothing if the pass goes on with its result.
        let instruction = trace.instruction(last.instance, last.pc);
        let has_result = matches!(instruction, Some(Instruction::Step { into: Some(_), .. }));
        let is_needed = has_result || case.needs(&last) != Some(false);
        let is_taker = self.is_taker(mark, row) && is_needed;
        let is_mark = is_taker && self.made() != Some(by);
        if let Some(end) = trace.interruption_after(by).filter(|_| is_mark) {
            let hiding = Vec::from_iter(trace.statements_on(row).iter().flat_map(UsedStatement::unmet_columns));
            let write = trace.last_write(row, &hiding, by + 1).filter(|own| own.after == mark);
            let write = write.unwrap_or(last);
            return say!(trace, [end.event, by] => why_closed_before(clause(end), write(&write)));
        }
        let updates = trace.versions(row).filter(|fact| fact.change == Change::Update);
        let claim = updates.map(|fact| fact.stamp.event).filter(|at| *at < by).last();
        if let Some(claim) = claim.filter(|claim| !trace.is_same_pass(*claim, by)) {
            if trace.who(claim) != trace.who(by) && trace.pass_at(claim)?.outlasts(by) {
                let reason = say!(trace, [by, claim] => why_changed_at_work(who(claim), place(table), who(by)))?;
                return Some(reason.and(trace.state(trace.interruption(claim))));
            }
            if let Some(read) = trace.before(mark).find(|id| *id < claim && trace.finds(*id, row)) {
                let reason = say!(trace, [by, claim, read] => why_closed_after_change(write(&last)))?;
                return Some(reason.and(trace.state_write(trace.last_write(row, &[], claim + 1))));
            }
            if let Some((reason, Some(_))) = trace.unwanted_state(row).filter(|_| case.needs(&last) != Some(false)) {
                return Some(reason.and_shows(claim));
            }
        }
        let is_work = |id| self.reaches(id) && trace.failure(id).is_none();
        let has_worked = |pass| trace.had_row(pass, row) && pass.has_step(is_work);
        let is_unsent = self.promised.is_some() && !trace.passes().any(has_worked) && is_needed;
        let is_sent = |id| is_work(id) && trace.statement(id).is_none() && self.journey.events.contains(&id);
        match self.read_before_insert(by, row) {
            Some(read) => say!(trace, [by, read] => why_closed_unread(place(table), who(by))),
            None if is_deleted => say!(trace, [by] => why_deleted_unsent(place(table), who(by)))
                .filter(|_| is_unsent)?
                .cured_by("retention"),
            // Leave this to `error_not_retried`, which is more specific.
            None if self.error_not_retried().is_some() => None,
            None if is_taker && trace.other_item(mark).is_none() && !trace.before(mark).any(is_sent) => {
                Some(say!(trace, [by] => why_closed_without_effect(write(&last)))?.and(self.left_out()))
            }
            None => None,
        }
    }

    /// True for a step of a block that takes items from the row's table, and has a step that hands them on from there.
    fn is_taker(&self, step: EventId, row: Entry) -> bool {
        let block = self.trace.block_at(step);
        let (program, mut takers) = (self.trace.program, self.routes.takers(row.relation));
        let hands_on = |own| self.routes.leads_on(own) && !program.written_by(own).contains(&row.relation);
        let works = |(_, _, own)| self.routes.reaches(own) || hands_on(own);
        takers.any(|taker| Some(taker) == block && taker.steps(program).any(works))
    }

    /// The last commit that deleted a row of the item or hid it from its readers, unless the item was forwarded before.
    pub(super) fn closed(&self) -> Option<(EventId, Entry)> {
        let holds_item = |row: &Entry| self.routes.has(row.relation) || self.waiting.contains(&row.relation);
        let rows = self.journey.rows().filter(holds_item);
        let closed = rows.filter(|row| !self.was_sent_on(*row)).filter_map(|row| {
            let versions: Vec<&Fact> = self.trace.versions(row).collect();
            // A later update of another column, such as a timestamp, closes nothing.
            let closes = |two: &&[&Fact]| two[1].change == Change::Delete || self.is_excluded_by(row, two[0], two[1]);
            let &[before, last] = versions.windows(2).rfind(closes).or(versions.windows(2).last())? else {
                return None;
            };
            // Deleting an effect or an inbox record does not end the journey.
            let is_source = row.relation != self.effect.source() || self.cause()?.relation.source() == row.relation;
            let is_closed = match last.change {
                Change::Delete => is_source,
                _ if self.waiting.contains(&row.relation) => true,
                // A handler's message is redelivered regardless of the state of its rows.
                _ => self.is_excluded_by(row, before, last) && self.trace.pass_at(last.stamp.event)?.message.is_none(),
            };
            is_closed.then_some((last.stamp.event, row))
        });
        closed.max()
    }

    fn is_excluded_by(&self, row: Entry, before: &Fact, last: &Fact) -> bool {
        let differs =
            |column: u16| before.row.values().get(usize::from(column)) != last.row.values().get(usize::from(column));
        let statements = self.trace.statements_on(row);
        statements.iter().flat_map(UsedStatement::unmet_columns).any(differs)
    }

    /// True if a pass that had the row sent the item to a queue or a service.
    pub(super) fn was_sent_on(&self, row: Entry) -> bool {
        let trace = self.trace;
        self.journey.steps_backwards().any(|(pass, step)| {
            let is_call = matches!(trace.request(step), Some(request @ Request::CallService { .. }) if self.routes.leads_on(request));
            let is_followed = trace.followed(pass).is_some_and(|followed| followed.entry == row);
            (self.sends_on(step) || is_call && trace.failure(step).is_none()) && (is_followed || trace.had_row(pass, row))
        })
    }

    /// The last read of the table in the pass of `by`, if the row was committed after it.
    fn read_before_insert(&self, by: EventId, row: Entry) -> Option<EventId> {
        let trace = self.trace;
        let read = trace.up_to(by).rfind(|id| trace.reads(*id, row.relation))?;
        let stored = trace.versions(row).next()?.stamp.event;
        ((read..by).contains(&stored) && !trace.is_same_pass(stored, by)).then_some(read)
    }
}
