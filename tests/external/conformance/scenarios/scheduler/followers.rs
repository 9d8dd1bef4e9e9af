//! Followers of a table's log: the scheduler wakes them, and they read the replication slot themselves.

use super::super::protocol::{Command, Event};
use super::agenda::AgendaEntry;
use super::{HarnessError, Party, Scheduler, TRAVEL, TaskState};
use crashpoint::base::fact::Fact;
use crashpoint::judge::verdict::Evidence;
use crashpoint::model::program::{Relation, TriggerKind};

impl Scheduler<'_> {
    fn followed(&self, id: u32) -> Option<(u16, u16)> {
        let task = self.tasks.get(&id)?;
        match *self.trigger(task.instance, task.trigger) {
            TriggerKind::Follow { database, table, .. } => Some((database, table)),
            _ => None,
        }
    }

    pub(super) fn follows(&self, id: u32, database: u16) -> bool {
        self.followed(id).is_some_and(|(of, _)| of == database)
    }

    /// An idle follower waits for the next change.
    pub(super) fn ask_log(&mut self, id: u32) -> Result<(), HarnessError> {
        let Some((database, _)) = self.followed(id) else {
            return Ok(());
        };
        let (instance, trigger) = (self.tasks[&id].instance, self.tasks[&id].trigger);
        if self.is_down(Party::Database(database)) {
            self.retry_when_up.push(id);
            return Ok(());
        }
        if self.tasks[&id].position.is_none() {
            let process = self.process(instance)?;
            process.tell(&Command::Position { task: id, trigger })?;
            let positioned = |event: &Event| matches!(event, Event::Positioned { task, .. } if *task == id);
            if let Event::Positioned { position, .. } = process.expect(positioned, "its offset")?
                && let Some(task) = self.tasks.get_mut(&id)
            {
                task.position = Some(position);
            }
        }
        self.followers.push(id);
        self.wake_followers(database);
        Ok(())
    }

    /// Wakes followers that have new changes.
    pub(super) fn wake_followers(&mut self, database: u16) {
        let has_news = |id: &u32| {
            let (of, table) = self.followed(*id)?;
            let log: &crashpoint::base::fact::Log<Fact> = self.observed.facts(Relation::Table { database, table });
            let position = self.tasks[id].position.unwrap_or(0) as usize;
            Some(of == database && position < log.len())
        };
        let (woken, waiting) = (self.followers.iter().copied()).partition(|id| has_news(id) == Some(true));
        self.followers = waiting;
        let woken: Vec<u32> = woken;
        for task in woken {
            self.agenda.add(self.now + TRAVEL, AgendaEntry::Continue { task });
        }
    }

    /// The follower reads its next change and starts a pass with it.
    pub(super) fn start_with_change(&mut self, id: u32) -> Result<(), HarnessError> {
        let Some(task) = self.tasks.get(&id) else { return Ok(()) };
        let (instance, trigger, position) = (task.instance, task.trigger, task.position.unwrap_or(0));
        let TriggerKind::Follow { change: slot, .. } = *self.trigger(instance, trigger) else {
            return Ok(());
        };
        let process = self.process(instance)?;
        process.tell(&Command::Change {
            task: id,
            trigger,
            position,
        })?;
        let changed = |event: &Event| matches!(event, Event::Changed { task, .. } if *task == id);
        let Event::Changed { change, .. } = process.expect(changed, "the next change")? else {
            return Ok(());
        };
        let change =
            change.ok_or_else(|| HarnessError::new("a committed change is missing in the replication slot"))?;
        self.count_event();
        if let Some(task) = self.tasks.get_mut(&id) {
            task.begun = false;
        }
        self.start(id, vec![(slot, change)])
    }

    /// Ends a follower's pass; a failed one is repeated with the same change.
    pub(super) fn end_follower_pass(&mut self, id: u32, failed: bool) {
        let wait = if failed { FOLLOW_AGAIN } else { TRAVEL };
        if let Some(task) = self.tasks.get_mut(&id) {
            task.state = TaskState::Idle;
            task.pass += 1;
            task.sent = None;
            task.position = task.position.map(|position| position + u32::from(!failed));
        }
        self.agenda.add(self.now + wait, AgendaEntry::Ask { task: id });
    }
}

/// The engine's delay before a failed change is repeated.
const FOLLOW_AGAIN: crashpoint::base::value::Millis = 1_000;
