//! Follows an item back: the call, message, change or row by which a step got it.

use super::trace_query::TraceQuery;
use crate::base::fact::{EventId, Fact, INITIAL};
use crate::engine::simulation::Pass;
use crate::judge::journey::{Entry, HopKind};
use crate::model::program::{Relation, Request};

/// Limit of hand-overs through which an item is traced back.
pub(super) const HAND_OVERS_MAX: usize = 12;

impl TraceQuery<'_> {
    /// The step of another pass that handed the item of this step over.
    pub fn handed_by(&self, step: EventId) -> Option<EventId> {
        let pass = self.pass_at(step)?;
        let followed = self.followed(pass);
        let sender = match (self.call_of(pass), self.received(step), followed) {
            // The event of a call comes with its end, after the steps of the called handler.
            (Some(call), ..) => return Some(call),
            (_, Some((_, message)), _) => self.message(message)?.0?,
            (.., Some(change)) => self.changer(change.at?, change.entry)?,
            _ => self.inserter(self.row_taken(step)?.1)?,
        };
        (sender < step).then_some(sender)
    }

    /// A step, and the steps that handed its item over, back to the first.
    pub fn upstream(&self, step: EventId) -> impl Iterator<Item = EventId> {
        std::iter::successors(Some(step), |step| self.handed_by(*step)).take(HAND_OVERS_MAX)
    }

    /// The row of [`TraceQuery::row_taken`].
    pub fn row_at_work(&self, step: EventId) -> Option<Entry> {
        self.row_taken(step).map(|(_, row)| row)
    }

    /// The statement by which the pass of a step found the row of its item, and that row.
    pub fn row_taken(&self, step: EventId) -> Option<(EventId, Entry)> {
        let (items, pass) = (self.journeys.of_event(step), self.history.pass_of(step));
        let sources = self.journeys.sources_of(step);
        let hops = self.before(step).flat_map(|id| self.journeys.hops_of(id));
        let rows = hops.filter(|hop| {
            let is_row = matches!(hop.entry.relation, Relation::Table { .. }) && hop.kind != HopKind::Refused;
            // A poller's row has no item if each of its messages gets a new id.
            let is_only_source = !sources.is_empty() && sources.iter().all(|own| *own == hop.entry);
            is_row && (self.is_of(hop.entry, items) || is_only_source && self.is_poll(step))
        });
        let is_of_other = |fact: &Fact| fact.stamp == INITIAL || self.history.pass_of(fact.stamp.event) != pass;
        let is_foreign = |row: Entry| self.versions(row).next().is_some_and(is_of_other);
        // If an item has several rows, prefer the row of the current loop round.
        let foreign = rows.filter(|hop| is_foreign(hop.entry));
        let taken = foreign.min_by_key(|hop| !sources.contains(&hop.entry))?;
        Some((taken.event, taken.entry))
    }

    /// The step that inserted a row. None for initial rows.
    pub fn inserter(&self, row: Entry) -> Option<EventId> {
        let first = self.versions(row).next().filter(|fact| fact.stamp != INITIAL)?;
        let mut steps = self.up_to(first.stamp.event);
        steps.find(|id| self.changes_row(*id, row)).or(Some(first.stamp.event))
    }

    /// The step by which another service called the pass; an event before it if the call never ended.
    pub fn call_of(&self, pass: &Pass) -> Option<EventId> {
        if pass.call.is_some() {
            return pass.call;
        }
        let caller = self.history.passes.get(pass.caller?)?;
        let began = pass.began_by?;
        let is_call = |id: &EventId| *id > began && matches!(self.request(*id), Some(Request::CallService { .. }));
        Some(caller.first_step(is_call).unwrap_or(began))
    }
}
