//! Invariants of the kernel: time never goes back, whatever a party holds belongs to a task, and whatever waits for time is on the
//! agenda.
//!
//! A turn checks the databases and queues that it has touched. The rules that read all tasks and the whole agenda cost several turns,
//! so only some turns check them; a task or lease that was forgotten stays so until then.

use super::agenda::AgendaEntry;
use super::world::{RunningTask, TaskId, TaskState, World};
use crate::base::value::Millis;
use crate::engine::invariant::{Checked, EndedTurn, require};
use crate::model::program::{Program, QueueSchema};
use std::collections::BTreeMap;

/// Turns per check of the whole world; in a larger world, one for each task and entry of the agenda.
const TURNS_PER_AUDIT: usize = 16;

/// An entry of the agenda that something waits for.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
enum Awaited {
    Arrival { task: TaskId, request: u32 },
    Reply { task: TaskId, request: u32 },
    Continuation { task: TaskId },
    LeaseEnd { queue: u16, delivery: u32 },
    DelayEnd { queue: u16, message: u32 },
}

/// The earliest time of each.
type Schedule = BTreeMap<Awaited, Millis>;

impl World {
    /// # Panics
    /// If the last turn has broken an invariant.
    pub(super) fn assert_invariants(&mut self, program: &Program) {
        let (number, now) = (self.work, self.now);
        if let Err(rule) = self.check(program, EndedTurn { number, now }) {
            panic!("invariant broken at {now} ms, after {} events: {rule}", self.events);
        }
    }

    fn check(&mut self, program: &Program, turn: EndedTurn) -> Checked {
        let next = self.agenda.next_at();
        require(next.is_none_or(|at| at >= self.now), "nothing is due in the past", next)?;
        for (database, schema) in self.databases.iter_mut().zip(&program.databases) {
            if database.take_touched() {
                database
                    .check(turn)
                    .map_err(|rule| format!("{rule} in {}", schema.name))?;
            }
        }
        for (queue, schema) in (0..).zip(&program.queues) {
            if self.broker.take_touched(queue) {
                let checked = self.broker.check(schema, queue, turn);
                checked.map_err(|rule| format!("{rule} in {}", schema.name))?;
            }
        }
        match turn.is_one_of(TURNS_PER_AUDIT.max(self.tasks.len() + self.agenda.len())) {
            true => self.audit(program, turn),
            false => Ok(()),
        }
    }

    fn audit(&self, program: &Program, turn: EndedTurn) -> Checked {
        self.agenda.check()?;
        let schedule = self.schedule();
        for (id, task) in self.tasks.iter() {
            self.check_task(*id, task)?;
            let awaited = task.awaited(*id).filter(|awaited| !schedule.contains_key(awaited));
            require(awaited.is_none(), "a task waits for an entry of the agenda", awaited)?;
        }
        self.check_owners()?;
        for (queue, schema) in (0..).zip(&program.queues) {
            if turn.affords(self.queue(queue).items()) {
                self.check_receivers(queue, schema)?;
                self.check_timers(queue, &schedule)?;
            }
        }
        Ok(())
    }

    fn schedule(&self) -> Schedule {
        let mut schedule = Schedule::new();
        for ((at, _), entry) in self.agenda.entries() {
            let awaited = match *entry {
                AgendaEntry::Arrive { task, request } => Awaited::Arrival { task, request },
                AgendaEntry::Reply { task, request, .. } => Awaited::Reply { task, request },
                AgendaEntry::Continue { task } => Awaited::Continuation { task },
                AgendaEntry::LeaseEnds { queue, delivery } => Awaited::LeaseEnd { queue, delivery },
                AgendaEntry::DelayOver { queue, message } => Awaited::DelayEnd { queue, message },
                _ => continue,
            };
            schedule.entry(awaited).or_insert(at);
        }
        schedule
    }

    fn check_task(&self, id: TaskId, task: &RunningTask) -> Checked {
        let is_orphan = task.state == TaskState::Orphan;
        let is_up = self.instance(task.instance).up;
        require(is_up || is_orphan, "a process that is down has only orphans", id)?;
        let is_asking = is_orphan || matches!(task.state, TaskState::InFlight | TaskState::Waiting);
        require(
            !is_asking || task.request.is_some(),
            "a task at a party has a request",
            id,
        )?;
        if task.state == TaskState::Waiting {
            let waits = self.databases.iter().any(|database| database.is_waiting(id));
            require(waits, "a blocked task has a waiting session", id)?;
        }
        if task.handlers > 0 {
            let handlers = self.tasks.values().filter(|other| other.receiver == Some(id)).count();
            require(handlers == task.handlers as usize, "a receiver counts its handlers", id)?;
        }
        Ok(())
    }

    /// Only the end of a task closes its connections.
    fn check_owners(&self) -> Checked {
        let exists = |id: TaskId, rule| require(self.tasks.contains_key(&id), rule, id);
        let is_left_behind = |id: &TaskId| {
            let mut entries = self.agenda.entries();
            entries.any(|(_, entry)| matches!(entry, AgendaEntry::SessionCloses { session, .. } if session == id))
        };
        let busy = self.databases.iter().flat_map(|database| database.busy_clients());
        for id in busy.filter(|id| !is_left_behind(id)) {
            exists(id, "a session with a transaction or a lock has a task")?;
        }
        for id in self.broker.transaction_owners() {
            exists(id, "an open transaction of a broker has a task")?;
        }
        self.followers
            .iter()
            .try_for_each(|id| exists(*id, "a follower has a task"))
    }

    fn check_receivers(&self, queue: u16, schema: &QueueSchema) -> Checked {
        for id in self.queue(queue).waiting_receivers() {
            let is_alive = self.tasks.get(&id).is_some_and(|task| task.state != TaskState::Orphan);
            require(is_alive, "a waiting receiver is alive", (queue, id))?;
        }
        // The deliveries of a member that has left end with the next rebalance.
        if schema.rules.partitions.is_none() {
            for held in self.queue(queue).in_flight().filter(|held| held.lease_ends.is_none()) {
                let is_connected = self.tasks.contains_key(&held.receiver);
                require(
                    is_connected,
                    "a delivery has a lease or a connection",
                    (queue, held.delivery),
                )?;
            }
        }
        Ok(())
    }

    fn check_timers(&self, queue: u16, schedule: &Schedule) -> Checked {
        let leases = self.queue(queue).in_flight().filter_map(|held| {
            let delivery = held.delivery;
            Some((Awaited::LeaseEnd { queue, delivery }, held.lease_ends?))
        });
        let delays = self.queue(queue).delayed().map(|(due, message)| {
            let message = message.number;
            (Awaited::DelayEnd { queue, message }, *due)
        });
        leases.chain(delays).try_for_each(|(awaited, due)| {
            let is_in_time = schedule.get(&awaited).is_some_and(|at| *at <= due);
            require(is_in_time, "a lease or delay ends in time", awaited)
        })
    }
}

impl RunningTask {
    /// None if a party, another task or nothing continues it.
    fn awaited(&self, task: TaskId) -> Option<Awaited> {
        let (sent, request) = (self.request.as_ref(), self.requests);
        let travels = sent.is_some_and(|sent| !sent.arrived && !sent.payload.is_local());
        let has_deadline = sent.is_some_and(|sent| sent.within.is_some());
        match self.state {
            TaskState::Ready => Some(Awaited::Continuation { task }),
            TaskState::InFlight | TaskState::Orphan if travels => Some(Awaited::Arrival { task, request }),
            TaskState::Answered if !has_deadline => Some(Awaited::Reply { task, request }),
            _ => None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::invariant::assert_breaks;
    use crate::engine::simulation::end_of;
    use std::rc::Rc;

    /// Ends while task 1 holds a lock and a leased message, and task 2 a connection-bound one. Task 3 waits for a message.
    const BUSY: &str = "scenario s
  until 1s
database d
  table t (id int primary key)
broker b
  queue leased lease 30s
  queue bound
  queue empty
service A on d
  receive leased as m
    begin
    insert into t (id) values (1)
    sleep 10s
service B
  receive bound as m
    sleep 10s
service C
  receive empty as m
    ack m
service P
  at 1ms
    publish leased (id = 1)
    publish bound (id = 1)
    publish empty (id = 1) after 20s
";

    fn busy() -> (Rc<Program>, World) {
        let program = crate::language::parse(BUSY).expect("a valid text").program;
        let (world, _) = end_of(&program, &[], 100);
        (program, world)
    }

    #[track_caller]
    fn breaks(words: &str, corrupt: impl FnOnce(&mut World)) {
        let (program, mut world) = busy();
        assert_eq!(world.check(&program, EndedTurn::default()), Ok(()));
        corrupt(&mut world);
        assert_breaks(world.check(&program, EndedTurn::default()), words);
    }

    fn task(world: &mut World, id: TaskId) -> &mut RunningTask {
        world.tasks.get_mut(&id).expect("a task")
    }

    #[test]
    fn an_entry_in_the_past_is_found() {
        breaks("in the past", |world| world.agenda.add(999, AgendaEntry::Heal));
    }

    #[test]
    fn a_task_in_a_wrong_state_is_found() {
        breaks("only orphans", |world| {
            world.instance_mut(0).up = false;
        });
        breaks("has a request", |world| task(world, 1).request = None);
        breaks("a waiting session", |world| task(world, 1).state = TaskState::Waiting);
        breaks("its handlers", |world| task(world, 3).handlers = 1);
        breaks("Continuation", |world| task(world, 1).state = TaskState::Ready);
        breaks("Reply", |world| task(world, 1).state = TaskState::Answered);
        breaks("Arrival", |world| {
            let sent = task(world, 1).request.as_mut().expect("a request");
            sent.payload = crate::engine::simulation::world::Payload::Nothing;
        });
    }

    #[test]
    fn what_an_ended_task_has_left_behind_is_found() {
        breaks("a session", |world| world.tasks.remove(&1));
        breaks("a lease or a connection", |world| world.tasks.remove(&2));
        breaks("a waiting receiver", |world| world.tasks.remove(&3));
        breaks("an open transaction", |world| _ = world.broker.begin(0, 99));
        breaks("a follower", |world| world.followers.push(99));
    }

    #[test]
    fn a_lease_or_delay_without_a_timer_is_found() {
        breaks("LeaseEnd", |world| {
            world
                .agenda
                .cancel(|entry| matches!(entry, AgendaEntry::LeaseEnds { .. }));
        });
        breaks("DelayEnd", |world| {
            world
                .agenda
                .cancel(|entry| matches!(entry, AgendaEntry::DelayOver { .. }));
        });
    }

    #[test]
    #[cfg(debug_assertions)]
    #[should_panic(expected = "invariant broken")]
    fn a_run_checks_its_turns() {
        let (program, mut world) = busy();
        world.agenda.cancel(|_| true);
        (2_000..2_200).for_each(|at| world.agenda.add(at, AgendaEntry::Heal));
        crate::engine::simulation::beyond_until(&program, &world);
    }
}
