//! The states of a table's rows and of the calls to an outside party: not committed, committed, changed, deleted.

use super::entry_state::EntryState;
use super::{BarKind, TimelineContext};
use crate::app::run_view::blocks::StepKind;
use crate::base::fact::{Change, EventId, Fact, INITIAL};
use crate::base::texts;
use crate::engine::simulation::trace::{Event, EventKind};
use crate::judge::journey::{Entry, HopKind};
use crate::model::program::Relation;
use std::collections::BTreeMap;

#[derive(Default)]
struct RowHistory<'a> {
    facts: Vec<&'a Fact>,
    /// Statements that wrote it.
    writes: Vec<EventId>,
}

/// The committed changes and the writes of each row, as far as the run is drawn.
pub(super) struct Histories<'a>(BTreeMap<u64, RowHistory<'a>>);

impl<'a> Histories<'a> {
    pub fn of(context: &TimelineContext<'a>, relation: Relation) -> Histories<'a> {
        let drawn = context.drawn().len();
        let mut all: BTreeMap<u64, RowHistory<'a>> = BTreeMap::new();
        let facts = context.view.run.trace.last.facts(relation).iter();
        for fact in facts.take_while(|fact| fact.stamp == INITIAL || (fact.stamp.event as usize) < drawn) {
            all.entry(fact.identity).or_default().facts.push(fact);
        }
        let hops = context
            .journeys
            .hops()
            .iter()
            .take_while(|hop| (hop.event as usize) < drawn);
        for hop in hops.filter(|hop| hop.kind == HopKind::Write && hop.entry.relation == relation) {
            if !is_commit(context, hop.event) {
                all.entry(hop.entry.identity).or_default().writes.push(hop.event);
            }
        }
        Histories(all)
    }

    pub fn identities(&self) -> impl Iterator<Item = u64> {
        self.0.keys().copied()
    }

    pub fn states(&self, context: &TimelineContext<'_>, entry: Entry) -> Vec<EntryState> {
        let Some(history) = self.0.get(&entry.identity) else {
            return Vec::new();
        };
        let columns = &context.run.columns;
        let state = |event, position, bar| EntryState {
            event,
            made_by: None,
            position,
            bar,
        };
        let mut states = Vec::new();
        let mut writes = history.writes.iter().copied().peekable();
        let mut committed = None;
        for fact in history.facts.iter().map(Some).chain([None]) {
            let until = fact.map(|fact| if fact.stamp == INITIAL { 0 } else { fact.stamp.event });
            while let Some(write) = writes.next_if(|write| until.is_none_or(|until| *write < until)) {
                let end = transaction_end(context, write);
                while writes.next_if(|later| end.is_none_or(|end| *later < end)).is_some() {}
                // The commit belongs to the last transaction that wrote the row before it.
                let is_committed = until.is_some_and(|until| writes.peek().is_none_or(|later| *later > until));
                let undone = end.filter(|_| !is_committed);
                let words = match undone.is_some_and(|end| !context.head.is_before(end)) {
                    true => texts::row_rolled_back(context.language),
                    false if context.journeys.change(entry, write) == Change::Delete => {
                        texts::row_deleting(context.language)
                    }
                    false => texts::row_uncommitted(context.language),
                };
                states.push(state(
                    Some(write),
                    columns.middle(write),
                    Some((BarKind::Uncommitted, words.to_owned())),
                ));
                states.extend(undone.map(|end| state(Some(end), columns.after(Some(end)), committed.clone())));
            }
            let Some(fact) = fact else { break };
            let event = (fact.stamp != INITIAL).then_some(fact.stamp.event);
            let position = match writes.next_if(|write| Some(*write) == event) {
                Some(write) => columns.middle(write),
                None => columns.after(event),
            };
            committed = (fact.change != Change::Delete).then(|| bar(context, entry, fact));
            states.push(state(event, position, committed.clone()));
        }
        states
    }
}

fn bar(context: &TimelineContext<'_>, entry: Entry, fact: &Fact) -> (BarKind, String) {
    let language = context.language;
    match (entry.relation, context.journeys.detail(entry, &fact.row, language)) {
        (Relation::Outside(_), _) => (
            BarKind::Present,
            texts::call_number(language, &context.journeys.copy_number(entry)),
        ),
        (_, detail) if detail == texts::row_open(language) => (BarKind::Held, detail),
        (_, detail) => (BarKind::Present, detail),
    }
}

fn step_kind(context: &TimelineContext<'_>, event: &Event) -> Option<StepKind> {
    match event.kind {
        EventKind::Step { line, .. } => Some(context.steps.on_line(line)),
        _ => None,
    }
}

pub(super) fn is_commit(context: &TimelineContext<'_>, event: EventId) -> bool {
    step_kind(context, &context.run.trace.events[event as usize]) == Some(StepKind::Commit)
}

/// The event that ends the transaction of a write; none if it is open at the end.
fn transaction_end(context: &TimelineContext<'_>, write: EventId) -> Option<EventId> {
    let events = context.drawn();
    let instance = events[write as usize].instance;
    let ends = |event: &Event| {
        matches!(
            event.kind,
            EventKind::Crash { .. } | EventKind::Exit { .. } | EventKind::PassFailed { .. }
        ) || matches!(step_kind(context, event), Some(StepKind::Commit | StepKind::Rollback))
    };
    let mut later = events.iter().zip(0..).skip(write as usize + 1);
    later
        .find(|(event, _)| event.instance == instance && ends(event))
        .map(|(_, id)| id)
}
