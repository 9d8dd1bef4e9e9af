//! A party goes down and comes back (`down`).

use super::agenda::AgendaEntry;
use super::connection::ConnectionEnd;
use super::kernel::Kernel;
use super::trace::{EventKind, InstanceId, Party};
use super::world::{DownTime, RunningTask, TaskState};
use crate::base::value::Millis;

impl Kernel<'_> {
    /// Stops a party: new requests fail as unreachable, and those in progress time out.
    pub(super) fn go_down(&mut self, party: Party, fault: u16, time: Millis) {
        let until = self.world.now.saturating_add(time);
        let event = self.record(None, None, EventKind::Down { fault, party, until });
        self.note_strike(fault, event);
        self.world.down.push(DownTime {
            party,
            since: self.world.now,
            until,
        });
        match party {
            Party::Service(service) => self.crash_all(service, time),
            Party::Database(_) | Party::Broker(_) | Party::Outside(_) => self.stop_party(party),
        }
        self.world.agenda.add(until, AgendaEntry::Up { party });
    }

    fn crash_all(&mut self, service: u16, time: Millis) {
        for instance in 0..self.world.instances.len() as InstanceId {
            let state = self.world.instance(instance);
            if state.service == service && state.up {
                self.crash(instance, None, Some(time));
            }
        }
    }

    /// Drops the volatile state of a stopped party and notifies its clients.
    fn stop_party(&mut self, party: Party) {
        let stamp = self.stamp_of_last();
        match party {
            Party::Database(database) => {
                self.end_all_connections(party);
                let index = usize::from(database);
                self.world.databases[index].down();
                self.world.databases[index].empty_unlogged_tables(&self.program.databases[index], stamp);
            }
            Party::Broker(broker) => {
                let mut events = Vec::new();
                let waiting = self.world.broker.down(&self.program.queues, broker, stamp, &mut events);
                self.process_broker_events(events, Some(stamp.event));
                for receiver in waiting {
                    self.set_in_line(receiver, false);
                    self.world.unreached.push(receiver);
                }
                self.end_all_connections(party);
            }
            Party::Outside(_) | Party::Service(_) => {}
        }
        for task in self.world.tasks_where(|task| self.has_request_at(task, party)) {
            self.abandon(task);
        }
        self.abandon_async_publishes(party);
    }

    fn end_all_connections(&mut self, party: Party) {
        for id in self.world.tasks_where(|_| true) {
            self.end_connection(id, ConnectionEnd::Outage(party));
        }
    }

    /// True if the task has an unanswered request to this party.
    fn has_request_at(&self, task: &RunningTask, party: Party) -> bool {
        let is_unanswered = matches!(task.state, TaskState::InFlight | TaskState::Waiting | TaskState::Orphan);
        is_unanswered && self.party_of(task) == Some(party)
    }

    pub(super) fn up(&mut self, party: Party) {
        let now = self.world.now;
        let ended = |down: &DownTime| down.party == party && down.until <= now;
        if !self.world.down.iter().any(ended) {
            return;
        }
        self.world.down.retain(|down| !ended(down));
        if self.world.down_until(party).is_some() {
            return;
        }
        // A service is back with the restarts of its instances, which are events of their own.
        if !matches!(party, Party::Service(_)) {
            self.record(None, None, EventKind::Up { party });
            self.ask_again();
        }
    }

    /// Receivers and followers that could not reach their party try once more.
    pub(super) fn ask_again(&mut self) {
        let unreached = std::mem::take(&mut self.world.unreached);
        for task in unreached.iter() {
            self.world.agenda.add(self.world.now, AgendaEntry::Ask { task: *task });
        }
    }

    pub(super) fn is_down(&self, party: Party) -> bool {
        self.world.down.iter().any(|down| down.party == party)
    }
}
