//! Reasons why a change of a value is missing: its update missed the row, or its item never arrived.

use super::super::case::Case;
use super::super::finding_journey::FindingJourney;
use super::super::lost::LostItem;
use super::super::reason::Reason;
use super::{COMPARED_MAX, wrong_rows};
use crate::base::fact::{EventId, Fact};
use crate::judge::journey::ItemId;
use crate::judge::verdict::subject::shown_key;

/// Limit of updates without a changed row that are examined, the latest first. Each needs a partial replay of the run.
const UPDATES_MAX: usize = 8;

/// An update missed its row because another pass had changed it, such as after a version check, and it was not tried again.
pub(in super::super) fn update_missed(case: &Case<'_, '_>) -> Option<Reason> {
    let (trace, table) = (case.trace, case.effect().source());
    let is_idle = |id: &EventId| trace.changes_no_row(*id, table);
    let is_same_work = |own, id| trace.is_same_pass(own, id) || trace.is_same_message(own, id);
    let is_retry = |own, id| trace.is_same_step(own, id) && is_same_work(own, id);
    let is_repeated = |id: EventId| trace.ids_from(id + 1).any(|later| is_retry(later, id));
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

/// An item on the route to the value never got there. `of_other_row` selects the items with the key of a correct row.
pub(in super::super) fn item_lost(case: &Case<'_, '_>, of_other_row: bool) -> Option<Reason> {
    let (trace, table, wrong) = (case.trace, case.effect(), wrong_rows(case).unwrap_or_default());
    let arrived = trace.items_of(case.finding.facts.iter().copied());
    let items = (0..trace.journeys.items().len()).rev().take(COMPARED_MAX).map(ItemId);
    items.filter(|item| !arrived.contains(item)).find_map(|item| {
        let trace = &trace.about(std::slice::from_ref(&item));
        let journey = FindingJourney::new(trace, vec![item], Vec::new(), &[]);
        let carried = Vec::from_iter(journey.entries.iter().filter_map(|own| trace.versions(*own).next()));
        let is_carried = |key| carried.iter().any(|own| own.row.values().contains(&key));
        let is_named = |fact: &&Fact| is_carried(shown_key(trace.program, table, &fact.row));
        let named = Vec::from_iter(trace.facts(table).filter(is_named).map(|fact| fact.identity));
        let is_other = !named.is_empty() && !wrong.is_empty() && !named.iter().any(|row| wrong.contains(row));
        let lost = (is_other == of_other_row).then(|| LostItem::on_its_way_to(trace, &journey, table))?;
        let reason = lost.attempt_failed().or_else(|| lost.message_gone());
        let reason = reason.or_else(|| lost.acked_into_memory().or_else(|| lost.wrote_nothing()));
        // A miss did no harm if the row got the promised value afterwards.
        let is_made_up = |id: &EventId| trace.rows(*id) == Some(0) && super::overwritten(case).is_some();
        reason.filter(|own| !own.events.first().is_some_and(is_made_up))
    })
}
