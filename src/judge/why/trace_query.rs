//! Queries on the trace of a run: events, passes, deliveries and requests. Must not depend on promises and findings.
//!
//! A *pass* is one run of a handler or of another trigger's block: the steps of an instance, linked by their causes, from the
//! delivery that began it to its end.

pub(super) use crate::model::program::table_access::TableAccess;

use crate::base::fact::{EventId, INITIAL};
use crate::base::sorting::SharedSort;
use crate::base::value::{Millis, Row, Value};
use crate::engine::simulation::trace::{Event, EventKind, InstanceId, StepOutcome};
use crate::engine::simulation::{Pass, RunHistory, Source, Trace};
use crate::judge::journey::{Entry, ItemId, Journeys};
use crate::judge::verdict::Evidence;
use crate::model::expression::ErrorClass;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Instruction, Party, Pc, Program, Relation, Request, Service};
use crate::model::sql::Statement;

/// A queue and the number of a message in it.
pub(super) type MessageRef = (u16, u64);

pub(super) fn entry((queue, identity): MessageRef) -> Entry {
    let relation = Relation::Queue(queue);
    Entry { relation, identity }
}

/// The trace of a run, its passes, its journeys and its last state.
#[derive(Clone, Copy)]
pub(super) struct TraceQuery<'a> {
    pub program: &'a Program,
    pub events: &'a [Event],
    pub evidence: &'a dyn Evidence,
    pub trace: &'a Trace,
    pub history: &'a RunHistory,
    pub journeys: &'a Journeys,
    /// The items that the sentences are about. They name any other.
    pub subject: &'a [ItemId],
}

impl<'a> TraceQuery<'a> {
    pub fn new(trace: &'a Trace, journeys: &'a Journeys) -> TraceQuery<'a> {
        TraceQuery {
            program: &trace.program,
            events: &trace.events,
            evidence: &trace.last,
            trace,
            history: trace.history(),
            journeys,
            subject: &[],
        }
    }

    pub fn about(self, subject: &'a [ItemId]) -> TraceQuery<'a> {
        TraceQuery { subject, ..self }
    }

    pub fn event(&self, id: EventId) -> Option<&'a Event> {
        self.events.get(usize::try_from(id).ok()?)
    }

    pub fn kind(&self, id: EventId) -> Option<&'a EventKind> {
        Some(&self.event(id)?.kind)
    }

    /// The time from the sending of a request to its event.
    pub fn duration(&self, id: EventId) -> Millis {
        self.event(id).map_or(0, |event| event.at - event.sent_at)
    }

    /// The instance of an event.
    pub fn who(&self, id: EventId) -> Option<InstanceId> {
        self.event(id)?.instance
    }

    pub fn service(&self, instance: InstanceId) -> Option<&'a Service> {
        self.program.service_of(instance)
    }

    pub fn instruction(&self, instance: InstanceId, pc: Pc) -> Option<&'a Instruction> {
        self.service(instance)?.code.get(pc as usize)
    }

    pub fn is_same_service(&self, one: InstanceId, other: InstanceId) -> bool {
        self.service(one).map(std::ptr::from_ref) == self.service(other).map(std::ptr::from_ref)
    }

    /// True for an event of the service that has this instance.
    pub fn is_by(&self, id: EventId, instance: InstanceId) -> bool {
        self.who(id).is_some_and(|who| self.is_same_service(who, instance))
    }

    /// True if two events are the same step of one service. Different statements can have one step name.
    pub fn is_same_step(&self, one: EventId, other: EventId) -> bool {
        let statements = || self.statement(one).zip(self.statement(other));
        self.step_of(one) == self.step_of(other)
            && self.who(other).is_some_and(|who| self.is_by(one, who))
            && statements().is_none_or(|(a, b)| a == b)
    }

    /// Events from `from` on, with their numbers.
    pub fn since(&self, from: EventId) -> impl Iterator<Item = (EventId, &'a Event)> + use<'a> {
        (from..).zip(self.events.get(from as usize..).unwrap_or_default())
    }

    /// The ids of the events from `from` on that have passes. A long run records passes only for its beginning.
    pub fn ids_from(&self, from: EventId) -> std::ops::Range<EventId> {
        from..RunHistory::EVENTS_MAX.min(self.events.len() as EventId)
    }

    /// The first event of a kind after `after` and before `before`.
    pub fn first_between(&self, after: EventId, before: EventId, is_it: impl Fn(&Event) -> bool) -> Option<EventId> {
        let mut between = self.since(after.saturating_add(1)).take_while(|(id, _)| *id < before);
        Some(between.find(|(_, event)| is_it(event))?.0)
    }

    /// The first event of a kind that an event has caused.
    pub fn caused_by(&self, id: EventId, is_it: impl Fn(&EventKind) -> bool) -> Option<EventId> {
        self.first_between(id, EventId::MAX, |event| event.cause == Some(id) && is_it(&event.kind))
    }

    /// The first outage of a party between two events.
    pub fn outage(&self, party: Party, after: EventId, before: EventId) -> Option<EventId> {
        let is_it = |event: &Event| matches!(event.kind, EventKind::Down { party: own, .. } if own == party);
        self.first_between(after, before, is_it)
    }

    pub fn last_before(&self, before: EventId, is_it: impl Fn(&Event) -> bool) -> Option<EventId> {
        let earlier = &self.events[..self.events.len().min(before as usize)];
        earlier.iter().rposition(is_it).map(|id| id as EventId)
    }

    /// The request behind a step.
    pub fn request(&self, id: EventId) -> Option<&'a Request> {
        let is_step = matches!(self.kind(id)?, EventKind::Step { .. });
        self.trace.request(id).filter(|_| is_step)
    }

    /// The relations that the request of a step can add to or change.
    pub fn written_by(&self, id: EventId) -> Vec<Relation> {
        self.request(id).map_or(Vec::new(), |own| self.program.written_by(own))
    }

    pub fn statement(&self, id: EventId) -> Option<&'a Statement> {
        Some(self.request(id)?.sql()?.1)
    }

    /// The name of a step's event.
    pub fn step_of(&self, id: EventId) -> Option<u16> {
        match *self.kind(id)? {
            EventKind::Step { step, .. } | EventKind::Buffered { step, .. } | EventKind::GaveUp { step, .. } => {
                Some(step)
            }
            _ => None,
        }
    }

    pub fn outcome(&self, id: EventId) -> Option<&'a StepOutcome> {
        match self.kind(id)? {
            EventKind::Step { outcome, .. } => Some(outcome),
            _ => None,
        }
    }

    pub fn error_class(&self, id: EventId) -> Option<ErrorClass> {
        match self.outcome(id)? {
            StepOutcome::Failed(failure) => Some(failure.class),
            _ => None,
        }
    }

    /// The number of rows that a statement returned or changed.
    pub fn rows(&self, id: EventId) -> Option<u32> {
        match self.outcome(id)? {
            StepOutcome::Rows(rows) => Some(*rows),
            _ => None,
        }
    }

    /// The message that an event is about.
    pub fn handled(&self, id: EventId) -> Option<MessageRef> {
        let (queue, number) = self.kind(id)?.message()?;
        Some((queue, u64::from(number)))
    }

    /// The events of a message, in their order.
    pub fn events_of(&self, message: MessageRef) -> impl Iterator<Item = (EventId, &'a EventKind)> {
        let events = self.since(0).filter(move |(id, _)| self.handled(*id) == Some(message));
        events.map(|(id, event)| (id, &event.kind))
    }

    /// The event at which the queue made the copy that a delivery hands out.
    pub fn copy_behind(&self, delivery: EventId) -> Option<EventId> {
        let cause = self.event(delivery)?.cause?;
        matches!(self.kind(cause)?, EventKind::Copied { .. }).then_some(cause)
    }

    pub fn is_given_up(&self, message: MessageRef) -> bool {
        let mut events = self.events_of(message);
        events.any(|(_, kind)| matches!(kind, EventKind::Exhausted { .. }))
    }

    /// The change that began a follower's pass.
    pub fn followed(&self, pass: &Pass) -> Option<Source> {
        self.trace.followed(pass.began_by?)
    }

    pub fn is_nack(&self, id: EventId) -> bool {
        matches!(self.request(id), Some(Request::Nack { .. }))
    }

    pub fn is_rejection(&self, id: EventId) -> bool {
        matches!(self.request(id), Some(Request::Nack { dead: true, .. }))
    }

    pub fn is_redrive(&self, id: EventId) -> bool {
        matches!(self.request(id), Some(Request::Redrive { .. }))
    }

    pub fn is_ack(&self, id: EventId) -> bool {
        matches!(self.request(id), Some(Request::Ack(_)))
    }

    /// True for a step that takes an item as done: an acknowledgement, an update or a deletion.
    pub fn is_closing(&self, id: EventId) -> bool {
        self.is_ack(id) || self.access(id) == Some(TableAccess::Changes)
    }

    pub fn access(&self, id: EventId) -> Option<TableAccess> {
        Some(self.touches(id)?.1)
    }

    /// The table of a step's statement. As in `found`, `changed` and `facts_of`, a table that cannot matter is left out.
    pub fn touches(&self, id: EventId) -> Option<(Relation, TableAccess)> {
        TableAccess::of(self.request(id)?).filter(|(table, _)| self.journeys.matters(*table))
    }

    /// True for an update or a deletion that found no row of this table.
    pub fn changes_no_row(&self, id: EventId, table: Relation) -> bool {
        self.touches(id) == Some((table, TableAccess::Changes)) && self.rows(id) == Some(0)
    }

    pub fn reads(&self, id: EventId, table: Relation) -> bool {
        self.touches(id) == Some((table, TableAccess::Reads))
    }

    /// The pass of a step: its delivery (or followed change), if it has one, and all its steps.
    pub fn pass(&self, id: EventId) -> Vec<EventId> {
        let Some(pass) = self.pass_at(id) else {
            return vec![id];
        };
        let began = pass.began_by.filter(|began| self.is_same_pass(*began, id));
        let mut steps: Vec<EventId> = began.into_iter().chain(pass.steps.iter().copied()).collect();
        steps.sort_shared();
        steps.dedup();
        steps
    }

    /// The pass of a step up to and including it.
    pub fn up_to(&self, id: EventId) -> impl DoubleEndedIterator<Item = EventId> + Clone + use<> {
        self.pass(id).into_iter().filter(move |step| *step <= id)
    }

    pub fn before(&self, id: EventId) -> impl DoubleEndedIterator<Item = EventId> + Clone + use<> {
        self.up_to(id).filter(move |step| *step < id)
    }

    pub fn after(&self, id: EventId) -> impl Iterator<Item = EventId> + Clone + use<> {
        self.pass(id).into_iter().filter(move |step| *step > id)
    }

    pub fn passes(&self) -> std::slice::Iter<'a, Pass> {
        self.history.passes.iter()
    }

    /// True for a step of a pass that handles a message or a call.
    pub fn is_in_handler(&self, id: EventId) -> bool {
        let pass = self.pass_at(id);
        pass.is_some_and(|pass| pass.message.is_some() || pass.caller.is_some())
    }

    pub fn pass_at(&self, id: EventId) -> Option<&'a Pass> {
        self.history.passes.get(self.history.pass_of(id)?)
    }

    pub fn is_same_pass(&self, one: EventId, other: EventId) -> bool {
        self.history.pass_of(one) == self.history.pass_of(other)
    }

    /// The block that a pass executes. `None` for a pass without a step.
    pub fn block(&self, pass: &Pass) -> Option<TriggerBlock> {
        let step = pass.steps.iter().find_map(|id| self.history.step(*id))?;
        self.block_of(pass.instance, step.pc)
    }

    pub fn block_of(&self, instance: InstanceId, pc: Pc) -> Option<TriggerBlock> {
        TriggerBlock::at(self.program, self.program.process(instance)?.0, pc)
    }

    pub fn block_at(&self, id: EventId) -> Option<TriggerBlock> {
        self.block(self.pass_at(id)?)
    }

    pub fn is_poll(&self, step: EventId) -> bool {
        self.block_at(step).is_some_and(|block| block.polls(self.program))
    }

    pub fn writes_memory(&self, pass: &Pass) -> bool {
        self.block(pass).is_some_and(|block| block.writes_memory(self.program))
    }

    /// True if a test holds for the place of a step in its block.
    pub fn in_code(&self, step: EventId, test: fn(TriggerBlock, &Program, Pc) -> bool) -> bool {
        let place = self.block_at(step).zip(self.history.step(step));
        place.is_some_and(|(block, step)| test(block, self.program, step.pc))
    }

    /// A field of a message, unless it is null.
    pub fn field(&self, message: MessageRef, name: &str) -> Option<&'a Value> {
        self.message(message)?.1.get(name).filter(|own| **own != Value::Null)
    }

    /// The passes that got a message, in their order.
    pub fn attempts(&self, message: MessageRef) -> impl DoubleEndedIterator<Item = &'a Pass> + use<'a> {
        let trace = *self;
        self.passes()
            .filter(move |pass| trace.delivery_to(pass, message).is_some())
    }

    /// The delivery at the beginning of an event's chain of causes, also over several services.
    pub fn delivery(&self, id: EventId) -> Option<(EventId, MessageRef)> {
        let cause = |id: &EventId| self.event(*id)?.cause.filter(|cause| cause < id);
        let mut chain = std::iter::successors(Some(id), cause);
        let is_delivery = |id: &EventId| matches!(self.kind(*id), Some(EventKind::Delivery { .. }));
        let delivery = chain.clone().find(is_delivery)?;
        // In a batch, the chain leads to the first message, whichever one the step is about.
        let step = chain.find(|id| self.is_same_pass(*id, delivery))?;
        self.received(step).or(Some((delivery, self.handled(delivery)?)))
    }

    pub fn was_delivered(&self, message: MessageRef, until: EventId) -> bool {
        let mut events = self.events_of(message);
        events.any(|(id, kind)| id <= until && matches!(kind, EventKind::Delivery { .. }))
    }

    /// The event that published a message, none for initial ones; and its fields.
    pub fn message(&self, message: MessageRef) -> Option<(Option<EventId>, &'a Row)> {
        let fact = self.versions(entry(message)).next()?;
        Some(((fact.stamp != INITIAL).then_some(fact.stamp.event), &fact.row))
    }

    pub fn is_of(&self, entry: Entry, items: &[ItemId]) -> bool {
        self.journeys.of_entry(entry).iter().any(|item| items.contains(item))
    }

    pub fn is_partitioned(&self, queue: u16) -> bool {
        self.program.queues[usize::from(queue)].rules.partitions.is_some()
    }

    /// The crash or exit of a process after `after` and before `before`.
    pub fn process_end(&self, who: InstanceId, after: EventId, before: EventId) -> Option<EventId> {
        self.first_between(after, before, |event| event.instance == Some(who) && is_end(event))
    }

    pub fn last_end_before(&self, id: EventId) -> Option<EventId> {
        let at = self.event(id)?.at;
        self.last_before(id, |end| end.at == at && is_end(end))
    }

    /// The crash or exit of a process that is not running at the end.
    pub fn final_end(&self, who: InstanceId) -> Option<EventId> {
        let end = self.last_before(EventId::MAX, |event| event.instance == Some(who) && is_end(event))?;
        match self.kind(end)? {
            EventKind::Crash { restart_at: None, .. } | EventKind::Exit { restart_at: None, .. } => Some(end),
            _ => None,
        }
    }

    /// The last end of these processes, if none of them is running at the end.
    pub fn last_final_end(&self, processes: impl Iterator<Item = InstanceId>) -> Option<EventId> {
        let ends: Vec<EventId> = processes.map(|who| self.final_end(who)).collect::<Option<_>>()?;
        ends.into_iter().max()
    }

    pub fn pause_between(&self, who: InstanceId, after: EventId, before: EventId) -> Option<EventId> {
        self.first_between(after, before, |event| {
            event.instance == Some(who) && matches!(event.kind, EventKind::Pause { .. })
        })
    }

    pub fn items_of(&self, events: impl Iterator<Item = EventId>) -> Vec<ItemId> {
        let mut items: Vec<ItemId> = events.flat_map(|id| self.journeys.of_event(id)).copied().collect();
        items.sort_shared();
        items.dedup();
        items
    }
}

pub(super) fn is_end(event: &Event) -> bool {
    matches!(event.kind, EventKind::Crash { .. } | EventKind::Exit { .. })
}
