//! Reads the real state: changes after each request, and the final state.

use super::super::broker::BrokerError;
use super::{HarnessError, Party, Scheduler, TIMEOUT, TaskState};
use crashpoint::base::fact::Stamp;
use crashpoint::base::value::Row;
use crashpoint::engine::simulation::trace::Ended;
use crashpoint::judge::verdict::Evidence;
use crashpoint::model::program::Request;
use std::rc::Rc;

impl Scheduler<'_> {
    /// Reads the changes of a request from its party.
    pub(super) fn collect(&mut self, party: Option<Party>) -> Result<(), HarnessError> {
        let stamp = Stamp {
            event: self.events,
            at: self.now,
        };
        // A stopped server is read after its restart.
        if self.context.server_control.is_some() && party.is_some_and(|party| self.is_down(party)) {
            return Ok(());
        }
        match party {
            Some(Party::Database(database)) => self.collect_rows(database, stamp),
            Some(Party::Broker(broker)) => {
                let of_broker = |queue: &u16| self.program.queues[usize::from(*queue)].broker == broker;
                let queues: Vec<u16> = (0..self.program.queues.len() as u16).filter(of_broker).collect();
                queues
                    .into_iter()
                    .try_for_each(|queue| self.collect_messages(queue, stamp))
            }
            _ => Ok(()),
        }
    }

    fn collect_rows(&mut self, database: u16, stamp: Stamp) -> Result<(), HarnessError> {
        let program = Rc::clone(&self.program);
        let changes = self.admin.committed(usize::from(database), &program);
        self.observed
            .committed(database, changes.map_err(HarnessError::new)?, stamp);
        Ok(())
    }

    fn collect_messages(&mut self, queue: u16, stamp: Stamp) -> Result<(), HarnessError> {
        let accepted = self
            .queues
            .accepted(queue)
            .map_err(|error: BrokerError| HarnessError::new(error))?;
        for seen in accepted {
            self.remember_id(queue, &seen.row);
            self.observed.accept(queue, seen, stamp);
        }
        Ok(())
    }

    /// Reads the final state after all processes have ended. Errors: change log and tables differ.
    pub(super) fn finish(&mut self, ended: Ended) -> Result<(), HarnessError> {
        let is_overdue = |task: &super::Task| {
            let sent = task.sent.as_ref().filter(|_| task.state == TaskState::InFlight);
            let sleeps = matches!(self.request_of(task), Some(Request::Sleep(_)));
            !sleeps && sent.is_some_and(|sent| self.now - sent.sent_at >= TIMEOUT)
        };
        let waiting =
            |task: &super::Task| matches!(task.state, TaskState::Waiting | TaskState::Orphan) || is_overdue(task);
        let prepared = self.context.runtime.block_on(self.admin.prepared());
        self.observed.waits = self.tasks.values().any(waiting) || !prepared.map_err(HarnessError::new)?.is_empty();
        self.observed.repeats = self
            .instances
            .iter()
            .any(|i| i.repeated_failure.is_some_and(|(_, times)| times > 1));
        self.observed.restarting = self
            .agenda
            .restarts()
            .map(|instance| self.instances[instance].service)
            .collect();
        self.observed.ended = ended;
        self.observed.at = self.now;
        let program = Rc::clone(&self.program);
        for (database, schema) in (0..).zip(&program.databases) {
            for (table, of) in (0..).zip(&schema.tables) {
                let mut found = self.admin.rows(usize::from(database), of).map_err(HarnessError::new)?;
                let mut logged: Vec<Row> = self
                    .observed
                    .rows(database, table)
                    .into_iter()
                    .map(|(_, row)| row)
                    .collect();
                found.sort();
                logged.sort();
                if found != logged {
                    return Err(HarnessError::new(format!(
                        "{}: rows {found:?}, log {logged:?}",
                        of.name
                    )));
                }
            }
        }
        for queue in 0..program.queues.len() as u16 {
            let left = self
                .queues
                .remaining(queue)
                .map_err(|error: BrokerError| HarnessError::new(error))?;
            let stamp = Stamp {
                event: self.events,
                at: self.now,
            };
            left.iter()
                .for_each(|seen| self.observed.accept_moved(queue, seen, stamp));
            let counted = left.into_iter().map(|seen| {
                let count = self
                    .observed
                    .deliveries
                    .get(&(queue, seen.publication))
                    .copied()
                    .unwrap_or(0);
                (seen, count)
            });
            let counted = counted.collect();
            self.observed.remaining.push(counted);
        }
        Ok(())
    }
}
