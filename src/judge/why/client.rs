//! Duplicates and phantoms that the settings of a client cause.

use super::case::Case;
use super::incident::Incident;
use super::reason::Reason;
use super::trace_query::{MessageRef, TraceQuery};
use crate::base::fact::EventId;
use crate::engine::simulation::trace::{ClientChange, EventKind, RecordChange};
use crate::engine::simulation::{Pass, PassOutcome};
use crate::model::program::settings::ClientSettings;
use crate::model::program::{Party, Relation};

/// A receiver got a message of the journey whose transaction was aborted.
pub(super) fn read_aborted(case: &Case<'_, '_>) -> Option<Reason> {
    let trace = case.trace;
    let is_abort = |kind: &_| matches!(kind, EventKind::Record { change, .. } if *change == RecordChange::Aborted);
    case.journey.messages().find_map(|message| {
        let (aborted, _) = trace.events_of(message).find(|(_, kind)| is_abort(kind))?;
        let read = trace.attempts(message).next()?.began_by?;
        say!(trace, [read, aborted] => why_read_aborted(place(Relation::Queue(message.0)), who(read)))
    })
}

impl TraceQuery<'_> {
    /// The settings of the process of an event as a client of a broker.
    pub fn client(&self, id: EventId, broker: u16) -> Option<ClientSettings> {
        let (service, ..) = self.program.process(self.who(id)?)?;
        Some(self.program.settings.client(service, broker))
    }

    /// The event is that of a broker which aborts a transaction after its timeout.
    pub fn transaction_timed_out(&self, id: EventId) -> Option<Reason> {
        let EventKind::Client { broker, change } = *self.kind(id)? else {
            return None;
        };
        let time = self.client(id, broker)?.transaction_timeout?;
        say!(self, [id] => why_transaction_timed_out(party(Party::Broker(broker)), duration(time), who(id)))
            .filter(|_| change == ClientChange::TransactionTimedOut)
    }

    /// The client, not the program, sent a request again after this failure.
    pub fn repeated_by_client(&self, failure: Incident) -> Option<Reason> {
        let will_repeat =
            |kind: &_| matches!(kind, EventKind::Client { change, .. } if *change == ClientChange::WillRepeat);
        let repeats = self.caused_by(failure.event, will_repeat)?;
        say!(self, [failure.event, repeats] => why_client_repeated(clause(failure), who(repeats)))
    }

    /// A message was acknowledged, and before its redelivery the acknowledgement of an earlier one moved the offset back.
    pub fn offset_went_back(&self, message: MessageRef, pass: &Pass, again: EventId) -> Option<Reason> {
        let broker = self.program.queues[usize::from(message.0)].broker;
        self.program.settings.broker(broker).offset_goes_back.then_some(())?;
        let mut acks = (pass.began_by?..again).filter_map(|id| {
            let (queue, number) = self.handled(id)?;
            let is_accepted = self.is_ack(id) && self.failure(id).is_none();
            (is_accepted && queue == message.0 && self.who(id) == Some(pass.instance)).then_some((id, number))
        });
        let (ack, _) = acks.find(|(_, number)| *number == message.1)?;
        let (back, _) = acks.rfind(|(_, number)| *number < message.1)?;
        say!(self, [back, ack] => why_offset_went_back(place(Relation::Queue(message.0)), who(back)))
    }

    /// The process of a pass crashed after it, and before the timer had committed its offset.
    pub fn before_auto_commit(&self, queue: u16, pass: &Pass, again: EventId) -> Option<Reason> {
        let (began, broker) = (pass.began_by?, self.program.queues[usize::from(queue)].broker);
        let every = self.client(began, broker)?.auto_commit?;
        let end = self.process_end(pass.instance, began, again)?;
        let is_it = self.is_partitioned(queue) && pass.end == PassOutcome::Done && !pass.has_step(|id| self.is_ack(id));
        say!(self, [end] => why_before_auto_commit(clause(self.incident(end)), duration(every))).filter(|_| is_it)
    }
}
