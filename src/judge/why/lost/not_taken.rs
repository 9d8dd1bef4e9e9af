//! Why the next service did not take the item: it started after the item, read too early, had ended, or its condition excludes the row.

use super::super::leftover;
use super::super::reason::Reason;
use super::LostItem;
use crate::base::fact::EventId;
use crate::base::value::Value;
use crate::engine::simulation::trace::EventKind;
use crate::engine::simulation::{Pass, UsedStatement};
use crate::judge::journey::Entry;
use crate::model::program::conditions::reads_behind;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{InstanceId, Relation, TriggerKind};

impl<'s> LostItem<'_, 's> {
    /// A row that was committed after rows with later numbers, when a reader had already read past it.
    pub fn committed_late(&self) -> Option<Reason> {
        let trace = self.trace;
        let mut rows = self.journey.rows().filter(|row| !self.was_sent_on(*row));
        rows.find_map(|row| {
            let committed = trace.commits(row).next()?;
            let is_ahead = |other: Entry| other.relation == row.relation && other.identity > row.identity;
            let (read, ahead) = (0..committed).find_map(|id| {
                let ahead = trace.found(id).find(|other| is_ahead(*other))?;
                (self.has_passed(id, row)).then_some((id, ahead))
            })?;
            let events = [vec![committed, trace.commits(ahead).next()?], trace.pass(read)].concat();
            say!(trace, events => why_committed_late(place(row.relation), who(read)))?.cured_by("position")
        })
    }

    /// True if the statement of a read never found the row, and at the end excludes it by a number or time, not by a state.
    fn has_passed(&self, read: EventId, row: Entry) -> bool {
        let trace = self.trace;
        let (reader, statements) = (trace.who(read).zip(trace.step_of(read)), trace.asking(row));
        let used = statements.iter().find(|own| Some((own.instance, own.step)) == reader);
        let cell = trace.excluding_cell(row, used);
        let is_state = matches!(cell, Some((_, Value::Text(_) | Value::Bool(_))));
        let is_past = |used: &UsedStatement<'_>| !used.unmet.is_empty() && reads_behind(used.statement, row.relation);
        used.is_some_and(is_past) && !is_state && !self.is_found_by(read, row)
    }

    fn is_found_by(&self, read: EventId, row: Entry) -> bool {
        let mut steps = self.journey.steps_backwards();
        steps.any(|(_, id)| self.trace.is_same_step(id, read) && self.trace.finds(id, row))
    }

    /// A receiver looked for the item's row while its transaction was still open.
    pub fn read_too_early(&self) -> Option<Reason> {
        let trace = self.trace;
        self.journey.rows().find_map(|row| {
            let committed = trace.inserter(row).and(trace.commits(row).next())?;
            let (_, read) = self.journey.steps_backwards().find(|(_, id)| {
                let is_own = trace.touches(*id).is_some_and(|(table, _)| table == row.relation);
                *id < committed && is_own && trace.rows(*id) == Some(0) && !trace.is_same_pass(*id, committed)
            })?;
            let checks_first = trace.before(committed).any(|id| trace.is_same_step(id, read));
            let is_other_block = trace.block_at(read) != trace.block_at(committed) && !checks_first;
            let misses_again = |(_, id)| id > committed && trace.is_same_step(id, read) && trace.rows(id) == Some(0);
            let is_repeated = self.is_found_by(read, row) || self.journey.steps_backwards().any(misses_again);
            say!(trace, [read, committed] => why_read_too_early(place(row.relation), step(read), who(read)))
                .filter(|_| is_other_block && !is_repeated)
        })
    }

    /// The last entry of the item that a service on the route to the effect never took.
    pub fn not_taken(&self) -> Option<Reason> {
        let stored = self.journey.entries.iter().rev();
        let mut open = stored.filter(|entry| self.trace.is_stored(**entry) && !self.was_sent_on(**entry));
        let takers = |entry: &Entry| self.routes.takers(entry.relation);
        open.find_map(|entry| match entry.relation {
            Relation::Queue(queue) if self.routes.has(entry.relation) && entry.relation != self.effect => {
                let queued = self.trace.evidence.messages(queue);
                let is_left = queued.iter().any(|left| left.identity == entry.identity);
                leftover::message_left(self.trace, (queue, entry.identity)).filter(|_| is_left)
            }
            Relation::Table { .. } => takers(entry).find_map(|block| self.not_taken_by(block, *entry)),
            _ => None,
        })
    }

    fn not_taken_by(&self, block: TriggerBlock, row: Entry) -> Option<Reason> {
        let trace = self.trace;
        let (.., instances) = trace.program.processes().nth(usize::from(block.service))?;
        let is_own = |pass: &&&Pass| trace.block(pass) == Some(block);
        let mut passes = self.journey.passes.iter().filter(is_own);
        // A block that already made or found the row did not fail to take it.
        if passes.any(|pass| trace.had_row(pass, row)) {
            return None;
        }
        if let Some(end) = trace.last_final_end(instances.clone()) {
            return trace.not_restarted(end);
        }
        match *block.kind(trace.program) {
            TriggerKind::Follow { database, table, .. } if row.relation == (Relation::Table { database, table }) => {
                self.began_behind(instances.start, row)
            }
            _ => {
                let mut asking = trace.asking(row);
                asking.retain(|used| trace.block_of_use(used) == Some(block));
                self.not_read(asking.iter().max_by_key(|used| used.at)?, row)
            }
        }
    }

    /// A follower that is running, and never got the row's first change.
    fn began_behind(&self, follower: InstanceId, row: Entry) -> Option<Reason> {
        let trace = self.trace;
        let is_read = |id: &EventId| {
            trace.is_by(*id, follower) && trace.trace.followed(*id).is_some_and(|change| change.entry == row)
        };
        let committed = trace.commits(row).next();
        let start = trace.last_before(EventId::MAX, |event| {
            event.instance == Some(follower) && matches!(event.kind, EventKind::Start | EventKind::Restart)
        });
        let is_behind = trace.trace.last.instance(follower).up && !self.journey.events.iter().any(is_read);
        let events = start.into_iter().chain(committed);
        say!(trace, events => why_began_behind(place(row.relation), who(follower))).filter(|_| is_behind)
    }

    /// Why the last use of a statement did not find the row.
    fn not_read(&self, used: &UsedStatement<'s>, row: Entry) -> Option<Reason> {
        let trace = self.trace;
        if let Some(reason) = trace.written_too_late(used, row) {
            return Some(reason);
        }
        if used.unmet_columns().next().is_none() {
            return leftover::row_left(trace, row);
        }
        let Some(write) = trace.excluding_update(row, used) else {
            return trace.condition_misses(used, row);
        };
        let reason = trace.no_longer_found(&write, used, row)?;
        Some(reason.and(trace.state(trace.end_after(&write))))
    }

    /// No step beside the insert of the item or after its last update, and no other block, leads from there to the effect.
    pub fn no_route(&self) -> Option<Reason> {
        let trace = self.trace;
        let last = *self.journey.entries.iter().rfind(|entry| trace.is_stored(**entry))?;
        let is_since_cause = |by: &EventId| Some(trace.took_effect_at(*by)) >= self.made();
        let by = trace.last_change(last).filter(is_since_cause)?;
        let (writing_block, pc) = (trace.block_at(by)?, trace.history.step(by)?.pc);
        let mut others = TriggerBlock::all(trace.program).filter(|block| *block != writing_block);
        let is_taken = |entry: &Entry| self.routes.takers(entry.relation).any(|block| block != writing_block);
        // A handler can return the row to a service that has a route.
        let is_handler = |block: TriggerBlock| matches!(block.kind(trace.program), TriggerKind::Handle { .. });
        let is_served = others.any(|block| is_handler(block) && block.inputs(trace.program).contains(&last.relation));
        let is_new = trace.inserter(last) == Some(by);
        let steps = writing_block.steps(trace.program);
        let mut later = steps.filter(|(other, ..)| *other > pc || is_new && *other < pc);
        let leads_on = last.relation == self.effect.source() || later.any(|(.., step)| self.routes.leads_on(step));
        let is_once = !writing_block.polls(trace.program) && !self.was_in_memory(by);
        (is_once && !is_served && !leads_on && !self.journey.entries.iter().any(is_taken)).then_some(())?;
        say!(trace, [by] => why_no_route(place(self.effect), place(last.relation), who(by)))
    }
}
