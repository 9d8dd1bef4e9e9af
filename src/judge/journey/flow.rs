//! Passes items on: from causes to the writes and events that follow, and back to the messages and rows that they were made from.

use super::{Entry, HopKind, ItemId, Journeys, naming};
use crate::base::fact::{Change, EventId};
use crate::base::sorting::SharedSort;
use crate::engine::simulation::trace::EventKind;
use crate::engine::simulation::{Pass, Source, Trace};
use crate::model::program::{InstanceId, Promise, Request, TransactionAction};
use crate::model::sql::Statement;

/// Pairs of a write and an item that one pass over a run holds against the promises.
const MATCHES_MAX: usize = 50_000;

/// Steps before and after a step in which its item is searched.
const NEIGHBOURS_MAX: usize = 32;

impl Journeys {
    pub(super) fn follow_forwards(&mut self, promises: &[Promise], trace: &Trace) {
        let all: Vec<ItemId> = (0..self.items.len()).map(ItemId).collect();
        let mut matches_left = MATCHES_MAX;
        for index in 0..self.writes.all.len() {
            let write = &self.writes.all[index];
            if write.is_fixed {
                continue;
            }
            if let Some(kept) = self.kept_items(index) {
                self.writes.all[index].items = kept;
                continue;
            }
            let mut items = self.inherited(index);
            if items.len() != 1 {
                let candidates = if items.is_empty() { &all } else { &items };
                matches_left = matches_left.saturating_sub(candidates.len());
                let promised = (matches_left > 0).then(|| self.promised(promises, write, candidates));
                items = match promised.filter(|promised| !promised.is_empty()) {
                    Some(promised) => promised,
                    None if items.is_empty() => self.of_pass(trace, index),
                    None => Some(self.mentioned(index, &items))
                        .filter(|some| !some.is_empty())
                        .unwrap_or(items),
                };
            }
            self.writes.all[index].items = items;
        }
    }

    /// Returns true if a source has got items.
    pub(super) fn follow_backwards(&mut self) -> bool {
        let mut is_changed = false;
        for index in (0..self.writes.all.len()).rev() {
            let write = &self.writes.all[index];
            let Some(step) = write.step.and_then(|step| self.lineage.step(step)) else {
                continue;
            };
            let copied = step.copied.iter().find(|(new, _)| Some(*new) == write.entry());
            let origins = copied.map(|(_, sources)| sources).into_iter();
            let mut origins = origins.chain([&step.round, &step.trigger, &step.arguments]);
            let Some([origin]) = origins.find(|sources| !sources.is_empty()).map(Vec::as_slice) else {
                continue;
            };
            let (items, read) = (
                write.items.clone(),
                self.writes.at(*origin).filter(|read| *read < index),
            );
            let Some(read) = read.filter(|read| !items.is_empty() && self.writes.all[*read].items.is_empty()) else {
                continue;
            };
            for version in
                std::iter::successors(Some(read), |version| self.writes.previous(*version)).collect::<Vec<_>>()
            {
                let version = &mut self.writes.all[version];
                if version.items.is_empty() {
                    (version.items, version.is_fixed) = (items.clone(), true);
                }
            }
            is_changed = true;
        }
        is_changed
    }

    /// A moved message keeps its items. So does a row, unless the statement is about other items only: then they share the row.
    fn kept_items(&self, index: usize) -> Option<Vec<ItemId>> {
        let write = &self.writes.all[index];
        if let Some(origin) = self.lineage.moved.get(&write.entry()?) {
            return Some(self.of_entry(origin.entry).to_vec());
        }
        let before = |index| {
            self.writes
                .previous(index)
                .map_or(&[][..], |before| &self.writes.all[before].items)
        };
        if before(index).is_empty() || self.is_shared(self.writes.previous(index)?) {
            return None;
        }
        let arguments = self
            .lineage
            .step(write.step?)
            .map(|step| self.of_sources(&step.arguments))
            .unwrap_or_default();
        let mut changed = self.writes.of_event(write.event?).take(NEIGHBOURS_MAX).flat_map(before);
        let is_own =
            write.change == Change::Delete || arguments.is_empty() || changed.any(|item| arguments.contains(item));
        is_own.then(|| before(index).to_vec())
    }

    fn inherited(&self, index: usize) -> Vec<ItemId> {
        let write = &self.writes.all[index];
        let Some(step) = write.step.and_then(|step| self.lineage.step(step)) else {
            return Vec::new();
        };
        let copied = step.copied.iter().filter(|(new, _)| Some(*new) == write.entry());
        let origins = copied
            .map(|(_, sources)| sources)
            .chain([&step.arguments, &step.round, &step.trigger]);
        self.of_first(origins.collect())
    }

    /// Returns the items of the first list that has any. Shared rows count last: a position in a log says nothing about the next row.
    fn of_first(&self, origins: Vec<&Vec<Source>>) -> Vec<ItemId> {
        let direct = origins.iter().map(|sources| self.of_sources(sources));
        let shared = origins.iter().map(|sources| {
            union(
                sources
                    .iter()
                    .flat_map(|source| self.of_entry_at(source.entry, source.at)),
            )
        });
        direct.chain(shared).find(|items| !items.is_empty()).unwrap_or_default()
    }

    fn of_sources(&self, sources: &[Source]) -> Vec<ItemId> {
        let read = sources.iter().filter_map(|source| self.writes.at(*source));
        union(
            read.filter(|write| !self.is_shared(*write))
                .flat_map(|write| &self.writes.all[write].items),
        )
    }

    /// True for a version whose items are not those of its row, such as a counter or a balance.
    fn is_shared(&self, index: usize) -> bool {
        let write = &self.writes.all[index];
        !write.is_fixed && write.entry().is_some_and(|entry| self.of_entry(entry) != write.items)
    }

    fn mentioned(&self, index: usize, candidates: &[ItemId]) -> Vec<ItemId> {
        let row = &self.writes.all[index].row;
        let is_mentioned = |item: &ItemId| {
            row.values()
                .iter()
                .any(|value| naming::mentions(value, &self.items[item.0]))
        };
        candidates.iter().copied().filter(is_mentioned).collect()
    }

    /// Returns the items of neighbouring writes that a write names, or their only item.
    fn of_pass(&self, trace: &Trace, index: usize) -> Vec<ItemId> {
        let Some(event) = self.writes.all[index].step else {
            return Vec::new();
        };
        let written = neighbours(trace, event)
            .into_iter()
            .flat_map(|step| self.writes.of_event(step).take(NEIGHBOURS_MAX));
        let items = union(
            written
                .filter(|other| *other != index)
                .flat_map(|other| &self.writes.all[other].items),
        );
        match items[..] {
            // A row beside a cause in the same table is a cause of its own.
            [only] if self.items[only.0].relation != self.writes.all[index].relation => items,
            _ => self.mentioned(index, &items),
        }
    }

    pub(super) fn items_of_events(&self, trace: &Trace) -> Vec<Vec<ItemId>> {
        let mut events: Vec<Vec<ItemId>> = (0..self.lineage.events)
            .map(|event| self.own_items(trace, event))
            .collect();
        for id in 0..self.lineage.events {
            let event = &trace.events[id as usize];
            let of = |steps: &[EventId]| union(steps.iter().filter_map(|step| events.get(*step as usize)).flatten());
            let items = match (&event.kind, event.instance) {
                (EventKind::Crash { .. } | EventKind::Pause { .. }, Some(instance)) if id > 0 => {
                    self.items_in_memory(&events, trace, instance, id - 1)
                }
                (EventKind::PassFailed { .. } | EventKind::Discarded { .. } | EventKind::Client { .. }, _)
                    if event.cause.is_some() =>
                {
                    of(event.cause.as_slice())
                }
                _ => match transaction(trace, id)
                    .map(|steps| of(&steps))
                    .filter(|items| !items.is_empty())
                {
                    Some(items) => items,
                    None if events[id as usize].is_empty() && trace.request(id).is_some() => {
                        Some(of(&neighbours(trace, id)))
                            .filter(|items| items.len() == 1)
                            .unwrap_or_default()
                    }
                    None => continue,
                },
            };
            events[id as usize] = items;
        }
        events
    }

    fn own_items(&self, trace: &Trace, event: EventId) -> Vec<ItemId> {
        let written = union(
            self.writes
                .of_event(event)
                .flat_map(|write| &self.writes.all[write].items),
        );
        if !written.is_empty() {
            return written;
        }
        if let Some(change) = trace.followed(event) {
            return self.of_entry_at(change.entry, change.at).to_vec();
        }
        if let Some((queue, number)) = trace.events[event as usize].kind.message() {
            return self.of_entry(Entry::message(queue, number)).to_vec();
        }
        let Some(step) = self.lineage.step(event) else {
            return Vec::new();
        };
        let found = self.hops_of(event).iter().filter(|hop| hop.kind != HopKind::Write);
        let found: Vec<Source> = found
            .map(|hop| Source {
                at: Some(event),
                entry: hop.entry,
            })
            .collect();
        // A poll is about the rows that it finds, whatever its arguments are.
        match step.round.is_empty() && step.trigger.is_empty() {
            true => self.of_first(vec![&found, &step.arguments]),
            false => self.of_first(vec![&step.arguments, &step.round, &step.trigger, &found]),
        }
    }

    /// Adds the items of the step at work to those of the variables: a value that the program spells out has no source.
    pub(super) fn items_in_memory(
        &self,
        events: &[Vec<ItemId>],
        trace: &Trace,
        instance: InstanceId,
        event: EventId,
    ) -> Vec<ItemId> {
        if event >= self.lineage.events {
            return Vec::new();
        }
        let mut items = self.of_sources(self.lineage.held(instance, event));
        let is_own = |pass: &&Pass| pass.instance == instance && pass.began_at() <= event + 1;
        for pass in trace.history().passes.iter().rev().filter(is_own).take(NEIGHBOURS_MAX) {
            let step = pass
                .steps
                .iter()
                .rfind(|step| **step <= event)
                .filter(|_| pass.outlasts(event));
            items.extend(step.and_then(|step| events.get(*step as usize)).into_iter().flatten());
        }
        union(items.iter())
    }
}

/// Returns the steps around one in its pass, in the pass that called it, and in the passes that it called.
fn neighbours(trace: &Trace, event: EventId) -> Vec<EventId> {
    let history = trace.history();
    let Some(of_event) = history.pass_of(event) else {
        return Vec::new();
    };
    let called = history
        .passes
        .iter()
        .skip(of_event)
        .take(NEIGHBOURS_MAX)
        .filter(|pass| pass.caller == Some(of_event));
    let caller = history.passes[of_event].caller.map(|caller| &history.passes[caller]);
    let passes = caller.into_iter().chain([&history.passes[of_event]]).chain(called);
    let around = |pass: &Pass| {
        let first = pass
            .steps
            .partition_point(|step| *step < event)
            .saturating_sub(NEIGHBOURS_MAX);
        pass.steps
            .iter()
            .skip(first)
            .take(2 * NEIGHBOURS_MAX)
            .copied()
            .collect::<Vec<_>>()
    };
    passes.flat_map(around).collect()
}

/// Returns the steps inside the transaction that a step begins or ends.
fn transaction(trace: &Trace, event: EventId) -> Option<Vec<EventId>> {
    let begins = |step: EventId| match trace.request(step)? {
        Request::Sql { statement, .. } => match statement {
            Statement::Begin(_) => Some(true),
            Statement::Commit | Statement::Rollback | Statement::PrepareTransaction(_) => Some(false),
            _ => None,
        },
        Request::Transaction { action, .. } => Some(*action == TransactionAction::Begin),
        _ => None,
    };
    let is_begin = begins(event)?;
    let steps = &trace.history().passes[trace.history().pass_of(event)?].steps;
    let (before, after) = steps.split_at(steps.partition_point(|step| *step < event));
    Some(match is_begin {
        true => after
            .iter()
            .copied()
            .skip(1)
            .take_while(|step| begins(*step) != Some(false))
            .take(NEIGHBOURS_MAX)
            .collect(),
        false => before
            .iter()
            .copied()
            .rev()
            .take_while(|step| begins(*step) != Some(true))
            .take(NEIGHBOURS_MAX)
            .collect(),
    })
}

fn union<'a>(items: impl Iterator<Item = &'a ItemId>) -> Vec<ItemId> {
    let mut items: Vec<ItemId> = items.copied().collect();
    items.sort_shared();
    items.dedup();
    items
}
