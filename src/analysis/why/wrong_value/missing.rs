//! Reasons why a change of a value is missing: its update missed the row, or its item never arrived.

use super::super::case::Case;
use super::super::finding_journey::FindingJourney;
use super::super::lost::LostItem;
use super::super::reason::Reason;
use super::super::trace_query::TableAccess;
use super::{COMPARED_MAX, wrong_rows};
use crate::analysis::journey::ItemId;
use crate::base::fact::EventId;

/// Limit of updates without a changed row that are examined, the latest first. Each needs a partial replay of the run.
const UPDATES_MAX: usize = 8;

/// An update missed its row because another pass had changed it, such as after a version check, and its pass did not try again.
pub(in super::super) fn update_missed(case: &Case<'_, '_>) -> Option<Reason> {
    let (trace, table) = (case.trace, case.effect().source());
    let is_idle =
        |id: &EventId| trace.touches(*id) == Some((table, TableAccess::Changes)) && trace.rows(*id) == Some(0);
    let is_repeated = |id| trace.after(id).any(|later| trace.is_same_step(later, id));
    let idle = trace.ids_from(0).rev().filter(is_idle).take(UPDATES_MAX);
    let is_heartbeat = |id| trace.pass_at(id).is_some_and(|pass| pass.is_kept);
    let mut missed = idle.filter(|id| !is_repeated(*id) && !is_heartbeat(*id));
    missed.find_map(|step| {
        let miss = trace.miss(trace.lookup(step)?, None);
        let miss = miss.filter(|miss| miss.write.is_some())?;
        let is_wrong = wrong_rows(case).is_none_or(|rows| rows.is_empty() || rows.contains(&miss.row.identity));
        trace.changed_no_row(step, Some(miss)).filter(|_| is_wrong)
    })
}

/// An item on the route to the value never got there.
pub(in super::super) fn item_lost(case: &Case<'_, '_>) -> Option<Reason> {
    let trace = case.trace;
    let arrived = trace.items_of(case.finding.facts.iter().copied());
    let items = (0..trace.journeys.items().len()).rev().take(COMPARED_MAX).map(ItemId);
    items.filter(|item| !arrived.contains(item)).find_map(|item| {
        let trace = &trace.about(std::slice::from_ref(&item));
        let journey = FindingJourney::new(trace, vec![item], Vec::new(), &[]);
        let lost = LostItem::on_its_way_to(trace, &journey, case.effect());
        let reason = lost.attempt_failed().or_else(|| lost.message_gone());
        reason.or_else(|| lost.acked_into_memory().or_else(|| lost.wrote_nothing()))
    })
}
