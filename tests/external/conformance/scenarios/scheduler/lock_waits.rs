//! Statements that wait for row locks. PostgreSQL reports the waits.

use super::super::protocol::{Answer, Event};
use super::agenda::AgendaEntry;
use super::{DEADLOCK_AFTER, HarnessError, Party, Scheduler, TaskState};
use std::time::{Duration, Instant};

/// Time without an answer after which the scheduler checks for a lock wait.
pub(super) const POLL_INTERVAL: Duration = Duration::from_millis(4);
/// The sessions' `deadlock_timeout`, with a margin.
const DEADLOCK: Duration = Duration::from_millis(360);
const WAIT_MAX: Duration = Duration::from_secs(30);

impl Scheduler<'_> {
    /// Waits for a statement's answer; none if it waits for a lock.
    pub(super) fn await_statement(&mut self, id: u32) -> Result<Option<Answer>, HarnessError> {
        let instance = self.tasks[&id].instance;
        let start = Instant::now();
        while start.elapsed() < WAIT_MAX {
            let reply = self
                .process(instance)?
                .receive(|event| Self::answered(event, id), POLL_INTERVAL)?;
            if let Some(reply) = reply {
                return Ok(Some(self.settle(id, reply)));
            }
            self.receive_pid(id)?;
            if self.tasks[&id].pid.is_some_and(|pid| self.admin.waits_for_lock(pid)) {
                return Ok(None);
            }
        }
        Err(HarnessError::new("a statement neither ends nor waits for a lock"))
    }

    /// Reads the id of the server process that runs the task's statement.
    pub(super) fn receive_pid(&mut self, id: u32) -> Result<(), HarnessError> {
        let instance = self.tasks[&id].instance;
        let runs = |event: &Event| matches!(event, Event::Running { task, .. } if *task == id);
        if let Some(Event::Running { pid, .. }) = self.process(instance)?.receive(runs, Duration::ZERO)? {
            self.process(instance)?.pids.insert(pid);
            if let Some(task) = self.tasks.get_mut(&id) {
                task.pid = Some(pid);
            }
        }
        Ok(())
    }

    pub(super) fn begin_to_wait(&mut self, id: u32) {
        let now = self.now;
        if let Some(task) = self.tasks.get_mut(&id) {
            if task.state == TaskState::InFlight {
                task.state = TaskState::Waiting;
            }
            task.wait += 1;
            task.waits_since = Some(Instant::now());
            let wait = task.wait;
            self.agenda
                .add(now + DEADLOCK_AFTER, AgendaEntry::Deadlock { task: id, wait });
        }
    }

    /// Reads the answers of waiting statements that have got their locks.
    pub(super) fn check_waiting(&mut self) -> Result<(), HarnessError> {
        loop {
            let waiting = |task: &super::Task| task.waits_since.is_some();
            let mut ids: Vec<(Instant, u32)> = Vec::new();
            for (id, task) in self.tasks.iter().filter(|(_, task)| waiting(task)) {
                ids.extend(task.waits_since.map(|since| (since, *id)));
            }
            ids.sort();
            let mut any = false;
            for (_, id) in ids {
                any |= self.check_one(id)?;
            }
            if !any {
                return Ok(());
            }
        }
    }

    /// True if the statement has an answer now.
    pub(super) fn check_one(&mut self, id: u32) -> Result<bool, HarnessError> {
        let Some(task) = self.tasks.get(&id) else {
            return Ok(false);
        };
        let Some(pid) = task.pid else { return Ok(false) };
        if self.admin.waits_for_lock(pid) {
            return Ok(false);
        }
        let answer = match task.state {
            TaskState::Orphan => {
                let start = Instant::now();
                while self.admin.has_session(pid) && !self.admin.waits_for_lock(pid) && start.elapsed() < WAIT_MAX {
                    std::thread::sleep(Duration::from_millis(1));
                }
                (!self.admin.has_session(pid)).then_some(Answer::Ok(serde_json::Value::Null))
            }
            _ => self.await_statement(id)?,
        };
        let Some(answer) = answer else { return Ok(false) };
        if let Some(task) = self.tasks.get_mut(&id) {
            task.waits_since = None;
        }
        let party = self.party_of(id);
        self.effect_without_waking(id, answer)?;
        if let Some(Party::Database(database)) = party {
            self.wake_followers(database);
        }
        Ok(true)
    }

    pub(super) fn deadlock(&mut self, id: u32, wait: u32) -> Result<(), HarnessError> {
        let task = self.tasks.get(&id).filter(|task| task.wait == wait);
        let Some((since, pid)) = task.and_then(|task| task.waits_since.zip(task.pid)) else {
            return Ok(());
        };
        std::thread::sleep(DEADLOCK.saturating_sub(since.elapsed()));
        // A busy server runs its check late.
        let start = Instant::now();
        while self.admin.is_in_deadlock(pid) && start.elapsed() < WAIT_MAX {
            std::thread::sleep(Duration::from_millis(1));
        }
        self.check_waiting()
    }

    /// Waits until a session without a client has ended.
    pub(super) fn await_session_end(&self, pid: i32) {
        let start = Instant::now();
        while self.admin.has_session(pid) && !self.admin.waits_for_lock(pid) && start.elapsed() < WAIT_MAX {
            std::thread::sleep(Duration::from_millis(1));
        }
    }
}
