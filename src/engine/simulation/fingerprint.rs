//! State fingerprint of a world: equal fingerprints mean equal futures and equal verdicts.
//!
//! - Left out: numbers of events and past requests, causes, void agenda entries, visits that no armed fault waits for.
//! - Instants count from the next agenda entry. Sessions, deliveries and handles count relative to the latest one.
//! - Facts count in their order within the relations that a promise compares, without times (`facts`). They determine
//!   the committed rows, which are therefore not hashed.

mod facts;

pub(super) use facts::{FactsFingerprint, group_of};

use super::agenda::{AgendaEntry, AgendaKey};
use super::timing::backoff;
use super::trace::{Ended, InstanceId};
use super::world::{
    ArmedFault, ArmedSite, BatchEntry, HandedDelivery, Payload, RunningTask, SentRequest, TaskId, TaskState, World,
    hash_party_into,
};
use crate::base::fingerprint::{Fingerprint, Reference};
use crate::base::sorting::SharedSort;
use crate::base::value::Millis;
use crate::model::program::{Instruction, Intake, Program, TriggerKind};

impl World {
    /// `facts` must be up to date with this world.
    pub(super) fn fingerprint(&self, program: &Program, any_order: bool, facts: &FactsFingerprint) -> (u64, u64) {
        let (tasks, deliveries) = (self.tasks_where(|_| true), self.broker.deliveries());
        let print = &mut Fingerprint::new(self.reference(&tasks, &deliveries));
        self.hash_agenda_into(any_order, print);
        self.hash_processes_into(program, &tasks, print);
        for database in &self.databases {
            database.hash_into(print);
        }
        self.broker.hash_into(&program.queues, print);
        facts.hash_into(print);
        self.hash_faults_into(print);
        print.optional(program.until, Fingerprint::instant);
        print.finish()
    }

    /// Fingerprint of the end of a run. The whole state counts: it decides what the services still try to process (see `attempts`).
    pub(super) fn end_fingerprint(&self, program: &Program, ended: Ended, facts: &FactsFingerprint) -> (u64, u64) {
        let (a, b) = self.fingerprint(program, false, facts);
        let print = &mut Fingerprint::new(Reference::default());
        print.number(a);
        print.number(b);
        print.number(ended as u64);
        // A fault that did not strike changes the verdict.
        self.strikes().for_each(|struck| print.flag(struck));
        print.finish()
    }

    fn reference<'a>(&self, sessions: &'a [TaskId], deliveries: &'a [u32]) -> Reference<'a> {
        Reference {
            origin: self.coming_at().unwrap_or(self.now),
            sessions,
            deliveries,
            handles: self.next_publish_handle,
        }
    }

    /// Time of the next entry that is not void.
    fn coming_at(&self) -> Option<Millis> {
        let mut entries = self.agenda.entries();
        entries.find(|(_, entry)| !self.is_void(entry)).map(|((at, _), _)| at)
    }

    /// Entries due at the next instant, in order; empty if the first entry of the agenda is void.
    pub(super) fn coming(&self) -> Vec<(AgendaKey, &AgendaEntry)> {
        let mut entries = self.agenda.entries().peekable();
        match entries.peek() {
            Some(((at, _), entry)) if !self.is_void(entry) => {
                let at = *at;
                let now = entries.take_while(|((due_at, _), _)| *due_at == at);
                now.filter(|(_, entry)| !self.is_void(entry)).collect()
            }
            _ => Vec::new(),
        }
    }

    /// True if an entry will do nothing when it is due.
    pub(super) fn is_void(&self, entry: &AgendaEntry) -> bool {
        let of_task = |task: &TaskId, fits: &dyn Fn(&RunningTask) -> bool| !self.tasks.get(task).is_some_and(fits);
        match entry {
            AgendaEntry::Arrive { task, request }
            | AgendaEntry::Finish { task, request }
            | AgendaEntry::Woken { task, request }
            | AgendaEntry::GiveUp { task, request }
            | AgendaEntry::Reply { task, request, .. } => of_task(task, &|task| task.requests == *request),
            AgendaEntry::Deadlock { task, wait } => of_task(task, &|task| task.wait == *wait),
            AgendaEntry::Continue { task } | AgendaEntry::Ask { task } | AgendaEntry::Deliver { task, .. } => {
                of_task(task, &|_| true)
            }
            AgendaEntry::Renew(renewal) => of_task(&renewal.task, &|task| task.pass == renewal.pass),
            AgendaEntry::LeaseEnds { queue, delivery } | AgendaEntry::AckTimeout { queue, delivery } => {
                self.broker.queue(*queue).held(*delivery).is_none()
            }
            AgendaEntry::AutoCommit { task, .. } => of_task(task, &|_| true),
            AgendaEntry::TransactionTimeout { number } => self.broker.owner_of_transaction(*number).is_none(),
            AgendaEntry::Offer { queue, .. } => !self.broker.has_offers(*queue),
            AgendaEntry::Expires { queue, message } => !self.broker.queue(*queue).has(*message),
            AgendaEntry::Restart { instance, life }
            | AgendaEntry::Resume { instance, life }
            | AgendaEntry::HeartbeatTimeout { instance, life, .. } => self.instance(*instance).life != *life,
            _ => false,
        }
    }

    fn hash_agenda_into(&self, any_order: bool, print: &mut Fingerprint) {
        let mut entries: Vec<(Millis, (u64, u64))> = Vec::new();
        for ((at, _), entry) in self.agenda.entries().filter(|(_, entry)| !self.is_void(entry)) {
            if any_order {
                let mut own = print.apart();
                self.hash_entry_into(entry, &mut own);
                entries.push((at, own.finish()));
            } else {
                print.instant(at);
                self.hash_entry_into(entry, print);
            }
        }
        entries.sort_shared();
        for (at, (a, b)) in entries {
            print.instant(at);
            print.number(a);
            print.number(b);
        }
    }

    fn hash_entry_into(&self, entry: &AgendaEntry, print: &mut Fingerprint) {
        match entry {
            AgendaEntry::Fire {
                instance,
                trigger,
                life,
                round,
            } => {
                print.number(1u8);
                print.number(*instance);
                print.number(*trigger);
                print.flag(self.instance(*instance).life == *life);
                print.number(*round);
            }
            AgendaEntry::Arrive { task, .. } => hash_session_into(print, 2, *task),
            AgendaEntry::Finish { task, .. } => hash_session_into(print, 3, *task),
            AgendaEntry::Woken { task, .. } => hash_session_into(print, 4, *task),
            AgendaEntry::Reply { task, answer, .. } => {
                hash_session_into(print, 5, *task);
                match answer {
                    Ok(value) => print.value(value),
                    Err(failure) => print.exact(failure),
                }
            }
            AgendaEntry::Deadlock { task, .. } => hash_session_into(print, 6, *task),
            AgendaEntry::Continue { task } => hash_session_into(print, 7, *task),
            AgendaEntry::Ask { task } => hash_session_into(print, 8, *task),
            AgendaEntry::Deliver { task, message } => {
                hash_session_into(print, 9, *task);
                hash_delivery_into(print, message);
            }
            AgendaEntry::Renew(renewal) => {
                hash_session_into(print, 10, renewal.task);
                print.number(renewal.pc);
                print.number(renewal.round);
                print.delivery(renewal.receipt.0, renewal.receipt.1);
                print.optional(renewal.sent, |print, (_, at)| print.instant(at));
            }
            AgendaEntry::Restart { instance, .. } => {
                print.number(11u8);
                print.number(*instance);
            }
            AgendaEntry::Resume { instance, .. } => {
                print.number(12u8);
                print.number(*instance);
            }
            AgendaEntry::TimedFault { fault } => {
                print.number(13u8);
                print.optional(self.armed.get(usize::from(*fault)), |print, armed| {
                    armed.hash_into(print)
                });
            }
            AgendaEntry::LeaseEnds { queue, delivery } => {
                print.number(14u8);
                print.delivery(*queue, *delivery);
            }
            AgendaEntry::AckTimeout { queue, delivery } => {
                print.number(15u8);
                print.delivery(*queue, *delivery);
            }
            AgendaEntry::HeartbeatTimeout { instance, broker, .. } => {
                print.number(16u8);
                print.number(*instance);
                print.number(*broker);
            }
            AgendaEntry::Rebalance { queue, group, .. } => {
                print.number(17u8);
                print.number(*queue);
                print.number(*group);
            }
            AgendaEntry::SessionEnds { queue, receiver } => {
                hash_session_into(print, 18, *receiver);
                print.number(*queue);
            }
            AgendaEntry::AsyncPublish { number, result } => {
                print.number(19u8);
                print.handle(*number);
                print.exact(result);
            }
            AgendaEntry::AutoCommit { task, .. } => hash_session_into(print, 40, *task),
            AgendaEntry::TransactionTimeout { number } => {
                print.number(41u8);
                print.optional(self.broker.owner_of_transaction(*number), |print, (broker, task)| {
                    print.number(broker);
                    print.session(task);
                });
            }
            AgendaEntry::GiveUp { task, .. } => hash_session_into(print, 21, *task),
            AgendaEntry::StopSignal { instance } => {
                print.number(22u8);
                print.number(*instance);
            }
            AgendaEntry::GraceEnds { instance } => {
                print.number(23u8);
                print.number(*instance);
            }
            AgendaEntry::Offer { queue, task } => {
                hash_session_into(print, 24, *task);
                print.number(*queue);
            }
            AgendaEntry::DelayOver { .. }
            | AgendaEntry::Expires { .. }
            | AgendaEntry::Up { .. }
            | AgendaEntry::SessionCloses { .. }
            | AgendaEntry::Heal => {
                print.number(20u8);
                print.exact(entry);
            }
        }
    }

    fn hash_processes_into(&self, program: &Program, tasks: &[TaskId], print: &mut Fingerprint) {
        for instance in self.instances.iter() {
            print.flag(instance.up);
            let paused = (instance.paused_until > self.now).then_some(instance.paused_until);
            print.optional(paused, Fingerprint::instant);
            print.optional(instance.shutdown, |print, shutdown| {
                print.flag(shutdown.received);
                print.optional(shutdown.restart, Fingerprint::integer);
            });
            instance.memory.iter().for_each(|value| print.value(value));
            print.count(instance.known_destinations.len());
            for destination in instance.known_destinations.iter() {
                print.number(*destination);
            }
        }
        if program.until.is_none() {
            self.hash_idle_pollers_into(tasks, print);
        }
        print.count(self.tasks.len());
        for task in tasks.iter().filter_map(|id| self.tasks.get(id)) {
            self.hash_task_into(program, task, print);
        }
        for line in [&self.followers, &self.unreached] {
            print.count(line.len());
            line.iter().for_each(|task| print.session(*task));
        }
        for (prefix, number) in self.fresh.iter() {
            print.text(prefix);
            print.integer(*number);
        }
        for (number, publish) in self.async_publishes.iter() {
            print.handle(*number);
            publish.hash_into(self.instance(publish.instance), print);
        }
    }

    /// Idle pollers decide whether a run is quiescent.
    fn hash_idle_pollers_into(&self, tasks: &[TaskId], print: &mut Fingerprint) {
        let epochs = self.instances.iter().flat_map(|instance| instance.idle_epoch.iter());
        epochs.for_each(|epoch| print.flag(*epoch == self.idle_pollers.epoch));
        for task in tasks.iter().filter_map(|id| self.tasks.get(id)) {
            print.flag(task.began_in == self.idle_pollers.epoch);
        }
        print.number(self.idle_pollers.pollers);
    }

    fn hash_task_into(&self, program: &Program, task: &RunningTask, print: &mut Fingerprint) {
        task.connections.hash_into(print);
        print.number(task.instance);
        print.number(task.trigger);
        print.number(task.state as u64);
        // Between two passes only the fields below count.
        if task.state != TaskState::Idle {
            print.number(task.pc);
            task.locals.iter().for_each(|value| print.value(value));
        }
        for flag in [
            task.live,
            task.begun,
            task.in_line,
            task.renewing,
            task.commit_is_due,
            task.gave_back,
        ] {
            print.flag(flag);
        }
        print.integer(backoff(task.setbacks));
        let rests = (task.rests_until > self.now).then_some(task.rests_until);
        print.optional(rests, Fingerprint::instant);
        print.optional(task.answer.as_ref(), |print, answer| print.exact(answer));
        print.optional(task.request.as_ref(), hash_request_into);
        print.optional(task.delivery, |print, (queue, delivery)| {
            print.delivery(queue, delivery)
        });
        if program
            .settings
            .intake(self.instance(task.instance).service, task.trigger)
            != Intake::PLAIN
        {
            print.count(task.batch.len());
            for (queue, delivery) in task.deliveries() {
                print.delivery(queue, delivery);
            }
            print.optional(task.receiver, |print, receiver| print.session(receiver));
            let collects = !task.fetched.is_empty() && task.collects_until > self.now;
            print.optional(collects.then_some(task.collects_until), Fingerprint::instant);
        }
        hash_entries_into(print, &task.entries);
        if let Some(since) = task.entries_since {
            print.instant(since);
        }
        if task.failed_attempts > 0 {
            print.number(task.failed_attempts);
        }
        print.count(task.fetched.len());
        for (message, _) in task.fetched.iter() {
            hash_delivery_into(print, message);
        }
        print.optional(task.position, |print, position| print.count(position));
        print.optional(task.caller, |print, caller| print.session(caller));
        let parent = task.parent.filter(|parent| self.is_in_pass(*parent));
        print.optional(parent, |print, (parent, _)| print.session(parent));
        print.value(&task.returned);
        let service = usize::from(self.instance(task.instance).service);
        if let TriggerKind::Keep { times: Some(_), .. } =
            program.services[service].triggers[usize::from(task.trigger)].kind
        {
            print.number(task.pass);
        }
        let mut clients = program.settings.clients.get(service).into_iter().flatten();
        if program.services[service].code.iter().any(counts_rounds) || clients.any(|own| own.auto_commit.is_some()) {
            print.instant(task.round_began);
        }
    }

    /// Faults that can still strike, with the visits that trigger them; down times and network cuts.
    fn hash_faults_into(&self, print: &mut Fingerprint) {
        for (armed, struck) in self.armed.iter().zip(self.struck.iter()) {
            if let Some(instance) = waits_for(armed, struck.is_some()) {
                armed.hash_into(print);
                print.flag(struck.is_some());
                let visits = &self.instance(instance).visits;
                visits.iter().for_each(|visits| print.number(*visits));
            }
        }
        for down in self.down.iter() {
            hash_party_into(print, down.party);
            print.instant(down.until);
        }
        for cut in self.cuts.iter() {
            hash_party_into(print, cut.between.0);
            hash_party_into(print, cut.between.1);
            print.instant(cut.until);
        }
    }
}

/// The instance whose visits trigger a fault; none for a timed fault or one that cannot strike again.
fn waits_for(armed: &ArmedFault, struck: bool) -> Option<InstanceId> {
    match armed.site {
        ArmedSite::Point { step, .. } => (!struck).then_some(step.instance),
        ArmedSite::Visits { step, and_all_later } => (and_all_later || !struck).then_some(step.instance),
        ArmedSite::Nowhere | ArmedSite::At(_) => None,
    }
}

/// True if an instruction uses the start time of its task.
fn counts_rounds(instruction: &Instruction) -> bool {
    matches!(instruction, Instruction::Pause { .. } | Instruction::Spawn(_))
}

fn hash_delivery_into(print: &mut Fingerprint, message: &HandedDelivery) {
    print.delivery(message.queue, message.delivery);
    print.number(message.number);
    print.number(message.deliveries);
    print.values(&message.row);
    print.flag(message.is_behind);
}

fn hash_session_into(print: &mut Fingerprint, tag: u8, task: TaskId) {
    print.number(tag);
    print.session(task);
}

fn hash_request_into(print: &mut Fingerprint, sent: &SentRequest) {
    print.number(sent.pc);
    print.flag(sent.visit.is_some());
    print.instant(sent.sent_at);
    for flag in [sent.event.is_some(), sent.arrived, sent.unanswered] {
        print.flag(flag);
    }
    if sent.repeats {
        print.flag(true);
    }
    if let Some(batch) = &sent.batch {
        hash_entries_into(print, &batch.entries);
        print.count(batch.current);
        print.instant(batch.since);
        print.flag(batch.has_worked);
        batch.failed.iter().for_each(|failed| print.exact(failed));
    }
    hash_payload_into(print, &sent.payload);
}

fn hash_entries_into(print: &mut Fingerprint, entries: &[BatchEntry]) {
    for entry in entries {
        hash_payload_into(print, &entry.payload);
        print.value(&entry.item);
    }
}

fn hash_payload_into(print: &mut Fingerprint, payload: &Payload) {
    match payload {
        Payload::Row(row) | Payload::Buffer(row) => print.values(row),
        Payload::Receipt(queue, delivery) => print.delivery(*queue, *delivery),
        Payload::Sleep(time) => print.integer(*time),
        Payload::Confirm(handle) | Payload::Queued(handle) => print.handle(*handle),
        other => print.exact(other),
    }
}
