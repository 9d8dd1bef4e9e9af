//! An event of the trace in one sentence.

use super::{step, traced_place};
use crate::base::texts::{self, Language, duration, time_of_run};
use crate::base::value::{Row, Value};
use crate::engine::simulation::Trace;
use crate::engine::simulation::trace::{
    ClientChange, DisconnectReason, Event, EventKind, Party, RecordChange, StepOutcome,
};
use crate::model::expression::{ErrorClass, Failure};
use crate::model::program::{Destination, Fault, Program, Relation, Request};

/// One event without its time: "Relay crashes after publish-events, restarts 5 s later". Messages have their numbers, as in a
/// written trace.
///
/// `faults` are those of the run: a crash or a pause says where it struck.
pub fn event(event: &Event, program: &Program, faults: &[Fault], language: Language) -> String {
    sentence(
        (event, None),
        program,
        faults,
        &|_, number| number.to_string(),
        language,
    )
}

/// Like [`event`], but messages have the names that their sender gave them, and the handlers of a `receive … parallel` have numbers.
pub fn event_in(trace: &Trace, event: &Event, faults: &[Fault], language: Language) -> String {
    let name = |queue, number| message_name(trace, queue, number);
    let said = sentence((event, handler(trace, event)), &trace.program, faults, &name, language);
    // A poll that fails before it has found a row has no event of its own.
    let is_idle = |own: &&Event| matches!(own.kind, EventKind::Idle { .. }) && own.instance == event.instance;
    let poll = trace
        .last
        .failing_poll(&trace.program)
        .filter(|poll| Some(poll.instance) == event.instance && is_idle(&event));
    let is_last = |_: &_| {
        trace
            .events
            .iter()
            .rfind(is_idle)
            .is_some_and(|last| std::ptr::eq(last, event))
    };
    match poll.and_then(|poll| poll.failure).filter(is_last) {
        Some((line, failure)) => texts::event_idle_failing(language, &failure_text(&failure, language), &said, &line),
        None => said,
    }
}

/// The number of the handler that an event of the trace belongs to. Events of the whole process have none.
fn handler(trace: &Trace, event: &Event) -> Option<usize> {
    let is_of_process = matches!(
        event.kind,
        EventKind::Crash { .. } | EventKind::Exit { .. } | EventKind::Pause { .. }
    );
    let first = trace.events.partition_point(|other| other.at < event.at);
    let mut simultaneous = trace.events[first..].iter().take_while(|other| other.at == event.at);
    let index = first + simultaneous.position(|other| std::ptr::eq(other, event))?;
    trace.handler_of(u32::try_from(index).ok()?).filter(|_| !is_of_process)
}

/// Returns the [`key_or_first_value`] of a message; without any, its number in the queue.
pub fn message_name(trace: &Trace, queue: u16, number: u64) -> String {
    let facts = trace.last.facts(Relation::Queue(queue));
    // The facts are usually in the order of their numbers, and a long trace asks for each.
    let direct = facts.get(facts.partition_point(|fact| fact.identity < number));
    let key = direct
        .filter(|fact| fact.identity == number)
        .or_else(|| facts.iter().find(|fact| fact.identity == number))
        .map(|fact| key_or_first_value(&message_key(&fact.row), &fact.row));
    // A message that was moved back into a queue has a new number, and no fact of its own.
    if key.is_none()
        && let Some((first, identity)) = trace.origin(queue, number)
    {
        return message_name(trace, first, identity);
    }
    key.filter(|key| *key != Value::Null)
        .map_or_else(|| number.to_string(), |key| key.to_string())
}

/// Returns the key of a row, or its first value if the key is null: a sender need not give a message an id.
pub fn key_or_first_value(key: &Value, row: &Row) -> Value {
    let mut values = std::iter::once(key).chain(row.values());
    values
        .find(|value| **value != Value::Null)
        .cloned()
        .unwrap_or(Value::Null)
}

/// Returns a message's id; without one its key or body.
pub fn message_key(row: &Row) -> Value {
    let fields = ["id", "key", "body"].iter().filter_map(|name| row.get(name));
    let mut present = fields.filter(|value| **value != Value::Null);
    present.next().cloned().unwrap_or(Value::Null)
}

fn sentence(
    (event, handler): (&Event, Option<usize>),
    program: &Program,
    faults: &[Fault],
    message_name: &dyn Fn(u16, u64) -> String,
    language: Language,
) -> String {
    let named = |queue: &u16, number: &u32| message_name(*queue, u64::from(*number));
    let process = event.instance.map(|instance| program.instance_name(instance));
    let process = process.unwrap_or_default();
    let who = &match handler {
        Some(number) => texts::process_handler(language, &number, &process),
        None => process,
    };
    let names = ProgramNames(program);
    let until = |at: &i64| time_of_run(*at, language);
    let later = |at: &i64| duration(at - event.at, language);
    let place_of = |fault: u16| match faults.get(usize::from(fault)) {
        Some(Fault::Crash(point, _) | Fault::Pause(point, _)) => Some(traced_place(program, point, language)),
        _ => None,
    };
    let step_of = |index: u16, visit: u32| {
        let service = event.instance.and_then(|instance| program.service_of(instance));
        let name = service.and_then(|service| service.steps.get(usize::from(index)));
        let name: &str = name.map_or("?", |name| name);
        match event.kind {
            EventKind::Step { line, .. }
                if visit > 1 && service.is_some_and(|service| service.has_entries(index, line)) =>
            {
                format!("{who}: {}", texts::step_entry(language, &visit, &name))
            }
            _ => format!("{who}: {}", step(name, visit, language)),
        }
    };
    match &event.kind {
        EventKind::Step {
            step: index,
            visit,
            outcome,
            message,
            orphan,
            line,
        } => {
            // The message tells a repetition from the next item.
            let step = match message.filter(|_| *visit > 1) {
                Some((queue, number)) => {
                    texts::event_for_message(language, &named(&queue, &number), &step_of(*index, *visit))
                }
                None => step_of(*index, *visit),
            };
            let service = event.instance.and_then(|instance| program.service_of(instance));
            let text = match (outcome, service.and_then(|service| service.request(*index, *line))) {
                // The number that a handler returns is no count of rows.
                (StepOutcome::Rows(_), Some(Request::CallService { .. })) => step,
                _ => with_outcome(step, outcome, language),
            };
            match orphan {
                true => texts::event_orphan(language, &text),
                false => text,
            }
        }
        EventKind::Buffered { step, visit, .. } => texts::event_buffered(language, &step_of(*step, *visit)),
        EventKind::GaveUp { step, visit, .. } => texts::event_gave_up(language, &step_of(*step, *visit)),
        EventKind::Delivery {
            queue,
            message,
            deliveries: 1,
        } => texts::event_delivery(language, &named(queue, message), &names.queue(*queue), who),
        EventKind::Delivery {
            queue,
            message,
            deliveries,
        } => texts::event_redelivery(language, deliveries, &named(queue, message), &names.queue(*queue), who),
        EventKind::Followed {
            database,
            table,
            position,
        } => texts::event_change_read(language, position, &names.table(*database, *table), who),
        EventKind::RequestRefused { line } => texts::event_call_refused(language, line, who),
        EventKind::Crash { fault, restart_at } => {
            let line = fault.and_then(|fault| faults.get(usize::from(fault)));
            match (fault.and_then(place_of), restart_at.as_ref().map(later)) {
                (_, Some(delay)) if matches!(line, Some(Fault::Stop(..))) => texts::event_killed(language, &delay, who),
                (_, None) if matches!(line, Some(Fault::Stop(..))) => texts::event_killed_forever(language, who),
                (Some(place), Some(delay)) => texts::event_crash(language, &delay, &place, who),
                (Some(place), None) => texts::event_crash_forever(language, &place, who),
                // The fault says that the service is down for a time.
                (None, Some(delay)) => texts::event_goes_down(language, &delay, who),
                (None, None) => texts::event_goes_down_forever(language, who),
            }
        }
        EventKind::Start => texts::event_start(language, who),
        EventKind::Restart => texts::event_restart(language, who),
        EventKind::StopRequested { until, .. } => texts::event_stop_requested(language, &later(until), who),
        EventKind::Pause { fault, until } => {
            texts::event_pause(language, &later(until), &place_of(*fault).unwrap_or_default(), who)
        }
        EventKind::Resume => texts::event_resume(language, who),
        EventKind::Exit { restart_at, .. } => match restart_at {
            Some(at) => texts::event_exit(language, &later(at), who),
            None => texts::event_exit_forever(language, who),
        },
        EventKind::PassFailed { line, failure }
            if let Some(service) = event.instance.and_then(|own| program.service_of(own))
                && (service.requests()).any(|(step, own, _)| own == *line && service.is_in_keep_block(step, own)) =>
        {
            texts::event_round_aborted(language, &failure_text(failure, language), line, who)
        }
        EventKind::PassFailed { line, failure } => {
            texts::event_aborted(language, &failure_text(failure, language), line, who)
        }
        EventKind::LeaseEnded { queue, message } => {
            texts::event_lease_expired(language, &named(queue, message), &names.queue(*queue))
        }
        EventKind::Returned { queue, message } => {
            texts::event_returned(language, &named(queue, message), &names.queue(*queue))
        }
        EventKind::Exhausted { queue, message, dead } => match dead {
            Some(dead) => texts::event_exhausted_dead(
                language,
                &names.queue(*dead),
                &named(queue, message),
                &names.queue(*queue),
            ),
            None => texts::event_exhausted(language, &named(queue, message), &names.queue(*queue)),
        },
        EventKind::Expired { queue, message, dead } => match dead {
            Some(dead) => texts::event_expired_dead(
                language,
                &names.queue(*dead),
                &named(queue, message),
                &names.queue(*queue),
            ),
            None => texts::event_expired(language, &named(queue, message), &names.queue(*queue)),
        },
        EventKind::Overflowed { queue, message, dead } => match dead {
            Some(dead) => texts::event_overflowed_dead(
                language,
                &names.queue(*dead),
                &named(queue, message),
                &names.queue(*queue),
            ),
            None => texts::event_overflowed(language, &named(queue, message), &names.queue(*queue)),
        },
        EventKind::Copied { queue, message, .. } => {
            texts::event_copied(language, &named(queue, message), &names.queue(*queue))
        }
        EventKind::HeldBack {
            queue,
            message,
            until: at,
            ..
        } => texts::event_held_back(language, &later(at), &named(queue, message), &names.queue(*queue)),
        EventKind::Discarded { destination, copy_of } => match destination {
            Destination::Queue(queue) => match copy_of {
                Some(original) => texts::event_deduplicated(language, &named(queue, original), &names.queue(*queue)),
                None => texts::event_dead_letter_lost(language, &names.queue(*queue)),
            },
            Destination::Topic(topic) => texts::event_unroutable(language, &names.topic(*topic)),
        },
        EventKind::Dropped {
            queue,
            message,
            delivered,
        } => match delivered {
            true => texts::event_dropped_by_receiver(language, &named(queue, message), &names.queue(*queue)),
            false => texts::event_nobody_listens(language, &named(queue, message), &names.queue(*queue)),
        },
        EventKind::Rebalanced {
            queue,
            group,
            generation,
            members,
        } => {
            let group = names.group(*queue, *group);
            texts::event_rebalance(language, generation, &group, members, &names.queue(*queue))
        }
        EventKind::Record { queue, message, change } => {
            let (message, name) = (&named(queue, message), &names.queue(*queue));
            match *change {
                RecordChange::AutoCommitted { group } => {
                    texts::event_auto_committed(language, &names.group(*queue, group), message, name)
                }
                RecordChange::Skipped { group } => {
                    texts::event_skipped(language, &names.group(*queue, group), message, name)
                }
                RecordChange::Aborted => texts::event_record_aborted(language, message, name),
            }
        }
        EventKind::Client { broker, change } => {
            let broker = &names.party(Party::Broker(*broker));
            match change {
                ClientChange::WillRepeat => texts::event_client_repeats(language, broker, who),
                ClientChange::BufferLost => texts::event_buffer_lost(language, broker, who),
                ClientChange::TransactionTimedOut => texts::event_transaction_timed_out(language, broker, who),
            }
        }
        EventKind::Acknowledged { queue, message } => {
            texts::event_acknowledged(language, &named(queue, message), &names.queue(*queue))
        }
        EventKind::Due { queue, message } => texts::event_due(language, &named(queue, message), &names.queue(*queue)),
        EventKind::Down { party, until: at, .. } => texts::event_down(language, &names.party(*party), &until(at)),
        EventKind::Up { party } => texts::event_up(language, &names.party(*party)),
        EventKind::Cut { fault, until: at } => match faults.get(usize::from(*fault)) {
            Some(Fault::Cut(first, second, ..)) => texts::event_cut(language, first, second, &until(at)),
            _ => String::new(), // only a cut cuts
        },
        EventKind::Healed => texts::event_healed(language).to_owned(),
        EventKind::Disconnected { broker, reason } => {
            let broker = &names.party(Party::Broker(*broker));
            match reason {
                DisconnectReason::Silence => texts::event_disconnected_silence(language, broker, who),
                DisconnectReason::NoAck => texts::event_disconnected_no_ack(language, broker, who),
                DisconnectReason::StaleHandle => texts::event_disconnected_stale(language, broker, who),
                DisconnectReason::PartialCommit => texts::event_disconnected_partial_commit(language, broker, who),
            }
        }
        EventKind::Idle { polls: 1, .. } => texts::event_idle(language, who),
        EventKind::Idle { polls, until: at } => texts::event_idle_long(language, polls, &until(at), who),
    }
}

/// A step (`Shop: commit`) and its outcome.
fn with_outcome(step: String, outcome: &StepOutcome, language: Language) -> String {
    match outcome {
        StepOutcome::Ok => step,
        StepOutcome::Rows(rows) => texts::event_rows(language, rows, &step),
        StepOutcome::Held => texts::event_held(language, &step),
        StepOutcome::Failed(failure) => format!("{step}: {}", failure_text(failure, language)),
        StepOutcome::RequestLost { .. } => texts::event_request_lost(language, &step),
        StepOutcome::ReplyLost { .. } => texts::event_reply_lost(language, &step),
    }
}

/// The class of an error in words.
pub fn error(class: ErrorClass, language: Language) -> &'static str {
    match class {
        ErrorClass::Duplicate => texts::error_duplicate(language),
        ErrorClass::Serialization => texts::error_serialization(language),
        ErrorClass::Deadlock => texts::error_deadlock(language),
        ErrorClass::Aborted => texts::error_aborted(language),
        ErrorClass::Refused => texts::error_refused(language),
        ErrorClass::Unreachable => texts::error_unreachable(language),
        ErrorClass::Timeout => texts::error_timeout(language),
        ErrorClass::Error => texts::error_other(language),
    }
}

fn failure_text(failure: &Failure, language: Language) -> String {
    let class = error(failure.class, language);
    match error(failure.class, Language::En).starts_with(&*failure.detail) {
        true => class.to_owned(),
        false if &*failure.detail == Failure::OF_FAIL => "`fail`".to_owned(),
        false => format!("{class} ({})", failure.detail),
    }
}

/// Names by their numbers; empty for numbers that the program does not have.
struct ProgramNames<'a>(&'a Program);

impl<'a> ProgramNames<'a> {
    fn queue(&self, queue: u16) -> &'a str {
        self.0.queues.get(usize::from(queue)).map_or("", |queue| &queue.name)
    }

    fn topic(&self, topic: u16) -> &'a str {
        self.0.topics.get(usize::from(topic)).map_or("", |topic| &topic.name)
    }

    fn group(&self, queue: u16, group: u16) -> &'a str {
        let queue = self.0.queues.get(usize::from(queue));
        queue
            .and_then(|queue| queue.groups.get(usize::from(group)))
            .map_or("", |name| name)
    }

    fn table(&self, database: u16, table: u16) -> &'a str {
        let database = self.0.databases.get(usize::from(database));
        let table = database.and_then(|database| database.tables.get(usize::from(table)));
        table.map_or("", |table| &table.name)
    }

    fn party(&self, party: Party) -> &'a str {
        let program = self.0;
        let name = match party {
            Party::Database(n) => program.databases.get(usize::from(n)).map(|database| &database.name),
            Party::Broker(n) => program.brokers.get(usize::from(n)).map(|broker| &broker.name),
            Party::Outside(n) => program.outsides.get(usize::from(n)).map(|outside| &outside.record.name),
            Party::Service(n) => program.services.get(usize::from(n)).map(|service| &service.name),
        };
        name.map_or("", |name| name)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::engine::simulation::trace::InstanceId;
    use crate::model::program::{Point, Service, Side, StepName};
    use std::rc::Rc;

    /// Two services: one Shop, two Relays; steps are called `first` and `second`.
    fn program() -> Program {
        let service = |name: &str, instances| Service {
            name: Rc::from(name),
            line: 1,
            instances,
            from: 0,
            databases: Vec::new(),
            memory: Vec::new(),
            triggers: Vec::new(),
            code: Vec::new(),
            handlers: Vec::new(),
            steps: vec![Rc::from("first"), Rc::from("second")],
            locals: 0,
            local_names: Vec::new(),
        };
        Program {
            databases: Vec::new(),
            brokers: Vec::new(),
            queues: Vec::new(),
            topics: Vec::new(),
            outsides: Vec::new(),
            services: vec![service("Shop", 1), service("Relay", 2)],
            until: None,
            settings: Default::default(),
        }
    }

    fn text(instance: InstanceId, kind: EventKind, language: Language) -> String {
        let step = StepName {
            service: Rc::from("Relay"),
            instance: 2,
            step: Rc::from("second"),
            visit: 3,
        };
        let point = Point {
            side: Side::After,
            step,
        };
        let happened = Event {
            at: 10_000,
            sent_at: 10_000,
            replied_at: None,
            cause: None,
            instance: Some(instance),
            kind,
        };
        event(&happened, &program(), &[Fault::Crash(point, None)], language)
    }

    #[test]
    fn a_crash_names_its_crash_point_and_the_restart_time() {
        let crash = |fault, restart_at| EventKind::Crash { fault, restart_at };
        assert_eq!(
            text(2, crash(Some(0), Some(15_000)), Language::En),
            "Relay#2 crashes after second (3rd time), restarts 5 s later"
        );
        assert_eq!(
            text(2, crash(Some(0), None), Language::De),
            "Relay#2 stürzt nach dem Schritt „second“ (3. Mal) ab und startet nicht wieder"
        );
        // `down Shop` names no point.
        assert_eq!(
            text(0, crash(Some(9), None), Language::En),
            "Shop goes down and never restarts"
        );
    }

    #[test]
    fn a_step_has_its_outcome_and_from_the_second_visit_its_number() {
        let step = |visit, outcome| {
            let kind = EventKind::Step {
                step: 1,
                visit,
                line: 1,
                outcome,
                message: None,
                orphan: false,
            };
            text(1, kind, Language::En)
        };
        assert_eq!(step(1, StepOutcome::Ok), "Relay#1: second");
        assert_eq!(step(2, StepOutcome::Rows(2)), "Relay#1: second (2nd time), 2 rows");
        assert_eq!(
            step(1, StepOutcome::ReplyLost { fault: 0 }),
            "Relay#1: second: done, but the reply is lost"
        );
        let duplicate = Rc::new(Failure::new(ErrorClass::Duplicate, "orders_pkey"));
        assert_eq!(
            step(1, StepOutcome::Failed(duplicate)),
            "Relay#1: second: refused as a duplicate (orders_pkey)"
        );
    }

    #[test]
    fn an_unknown_instance_does_not_panic() {
        assert_eq!(
            text(9, EventKind::Resume, Language::En),
            "#9 resumes, unaware of the pause"
        );
    }
}
