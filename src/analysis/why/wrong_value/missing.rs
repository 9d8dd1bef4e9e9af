//! Reasons why a change of a value is missing: its update missed the row, its pass did not finish, or its item never arrived.

use super::super::case::Case;
use super::super::finding_journey::FindingJourney;
use super::super::lost::LostItem;
use super::super::reason::Reason;
use super::super::trace_query::TableAccess;
use super::{COMPARED_MAX, writes, wrong_rows};
use crate::analysis::journey::ItemId;
use crate::base::fact::EventId;
use crate::engine::simulation::PassOutcome;
use crate::model::program::routes::Routes;

/// Limit of updates without a changed row that are examined, the latest first. Each needs a partial replay of the run.
const UPDATES_MAX: usize = 8;

/// An update missed its row because another pass had changed it, such as after a version check, and its pass did not try again.
pub(in super::super) fn update_missed(case: &Case<'_, '_>) -> Option<Reason> {
    let (trace, table) = (case.trace, case.effect().source());
    let is_idle =
        |id: &EventId| trace.touches(*id) == Some((table, TableAccess::Changes)) && trace.rows(*id) == Some(0);
    let is_repeated = |id| (trace.pass(id).into_iter()).any(|later| later > id && trace.is_same_step(later, id));
    let idle = trace.ids_from(0).rev().filter(is_idle).take(UPDATES_MAX);
    idle.filter(|id| !is_repeated(*id)).find_map(|step| {
        let miss = trace
            .miss(trace.lookup(step)?, None)
            .filter(|miss| miss.write.is_some())?;
        let is_wrong = wrong_rows(case).is_none_or(|rows| rows.is_empty() || rows.contains(&miss.row.identity));
        trace.changed_no_row(step, Some(miss)).filter(|_| is_wrong)
    })
}

/// A pass that would have changed the value failed or did not come to its end, and no later one did its work.
pub(in super::super) fn unfinished(case: &Case<'_, '_>) -> Option<Reason> {
    let (trace, routes) = (case.trace, Routes::to(case.trace.program, case.effect()));
    trace.passes().rev().filter(|pass| !pass.is_kept).find_map(|pass| {
        let last = pass.last_event()?;
        let is_needed = |id: EventId| trace.request(id).is_some_and(|request| routes.leads_on(request));
        let handled = trace
            .failures(pass)
            .rfind(|failure| is_needed(failure.event) && !trace.is_unanswered(failure.event));
        let end = trace.interruption(last).or(handled)?;
        routes.has_block(trace.block(pass)?).then_some(())?;
        // A process that ends after the last step of a pass has left nothing undone.
        let is_over = pass.end == PassOutcome::ProcessEnded(end.event) && trace.failures(pass).next().is_none();
        (!is_over || !trace.is_finished(pass)).then_some(())?;
        let items = trace.items_of(pass.steps.iter().copied());
        // The next poll takes up single items of a batch, and rows that belong to no item.
        let is_part = |own: &[ItemId]| own.iter().all(|id| items.contains(id));
        let is_its_work = |own: &[ItemId]| trace.is_poll(last) && is_part(own) || !items.is_empty() && own == items;
        let is_done_later = |later: &EventId| {
            let is_own = trace.is_same_pass(*later, last) || is_its_work(trace.journeys.of_event(*later));
            let is_same_message =
                pass.message.is_some() && trace.pass_at(*later).is_some_and(|other| other.message == pass.message);
            let is_retried = pass.end == PassOutcome::ProcessEnded(end.event);
            (is_own || is_same_message)
                && trace.is_same_step(*later, end.event.min(last))
                && (is_retried || trace.failure(*later).is_none())
        };
        let is_open = !trace.ids_from(end.event.max(last) + 1).any(|id| is_done_later(&id));
        let mut steps = writes(case).into_iter().map(|write| write.step);
        let reason = match steps.find(|step| *step > end.event && trace.is_same_pass(*step, last)) {
            Some(step) if trace.failure(end.event).is_some() => {
                say!(trace, [end.event, step] => why_went_on(clause(end), step(step), who(step)))
            }
            _ => say!(trace, [end.event, last] => why_unfinished(clause(end))),
        };
        reason.filter(|_| is_open)
    })
}

/// An item on the route to the value never got there.
pub(in super::super) fn item_lost(case: &Case<'_, '_>) -> Option<Reason> {
    of_missing_item(case, |lost| {
        let reason = lost.attempt_failed().or_else(|| lost.message_gone());
        reason
            .or_else(|| lost.acked_into_memory())
            .or_else(|| lost.wrote_nothing())
    })
}

/// A reader or a branch passed over an item on the route to the value.
pub(in super::super) fn item_skipped(case: &Case<'_, '_>) -> Option<Reason> {
    of_missing_item(case, |lost| {
        let reason = lost.skipped_by_reader().or_else(|| lost.behind_reader_position());
        reason.or_else(|| lost.left_out())
    })
}

fn of_missing_item(case: &Case<'_, '_>, rule: fn(&LostItem<'_, '_>) -> Option<Reason>) -> Option<Reason> {
    let trace = case.trace;
    let arrived = trace.items_of(case.finding.facts.iter().copied());
    let items = (0..trace.journeys.items().len()).rev().take(COMPARED_MAX).map(ItemId);
    items.filter(|item| !arrived.contains(item)).find_map(|item| {
        let trace = &trace.about(std::slice::from_ref(&item));
        let journey = FindingJourney::new(trace, vec![item], Vec::new(), &[]);
        rule(&LostItem::on_its_way_to(trace, &journey, case.effect()))
    })
}
