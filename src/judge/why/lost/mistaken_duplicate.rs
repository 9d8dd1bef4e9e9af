//! A handler found a row, and concluded that its message was a duplicate.

use super::super::incident::Incident;
use super::super::reason::Reason;
use super::super::trace_query::{MessageRef, TableAccess, TraceQuery, is_end};
use super::LostItem;
use crate::base::fact::EventId;
use crate::base::value::Value;
use crate::judge::journey::Entry;

/// The row that was taken for a record of finished work.
struct MisleadingRecord<'a, 's> {
    trace: &'a TraceQuery<'s>,
    row: Entry,
    /// The commit by another pass.
    written: EventId,
    /// The statement that met the row, and the message of its pass.
    check: EventId,
    message: MessageRef,
}

impl LostItem<'_, '_> {
    pub(super) fn mistaken_for_duplicate(&self, check: EventId, message: MessageRef) -> Option<Reason> {
        let trace = self.trace;
        let row = record_met_by(trace, check)?;

        let went_on_to_work = trace
            .after(check)
            .any(|step| self.leads_on(step) && trace.rows(step) != Some(0) && trace.concerns(step, message));
        let decides = trace.is_asked(check) || self.reaches(check);
        if went_on_to_work || !decides {
            return None;
        }

        let written = trace
            .commits(row)
            .filter(|commit| *commit < check && !trace.is_same_pass(*commit, check))
            .last()?;
        let record = MisleadingRecord {
            trace,
            row,
            written,
            check,
            message,
        };
        record.of_unfinished_attempt().or_else(|| record.of_other_work())
    }
}

/// The row that refused a write, or the one that a select found in a table where its block keeps records.
fn record_met_by(trace: &TraceQuery<'_>, check: EventId) -> Option<Entry> {
    let (table, access) = trace.touches(check)?;
    let mut steps = trace.block_at(check)?.steps(trace.program);
    let keeps_records = steps.any(|(.., request)| TableAccess::of(request) == Some((table, TableAccess::Inserts)));

    if access == TableAccess::Reads
        && keeps_records
        && trace.rows(check) == Some(1)
        && trace.statement(check)?.tables_read().len() == 1
    {
        return trace.found(check).find(|row| row.relation == table);
    }
    trace.row_that_refused(check)
}

impl<'s> MisleadingRecord<'_, 's> {
    fn message_of_writer(&self) -> Option<MessageRef> {
        self.trace.delivery(self.written).map(|(_, message)| message)
    }

    /// The id, if the writer had another message of the queue with the same one.
    fn shared_id(&self) -> Option<&'s Value> {
        let twin = self
            .message_of_writer()
            .filter(|other| *other != self.message && other.0 == self.message.0)?;
        let id = self.trace.field(self.message, "id")?;
        (self.trace.field(twin, "id") == Some(id)).then_some(id)
    }

    /// An earlier attempt at this message wrote the record, and did not finish the work.
    fn of_unfinished_attempt(&self) -> Option<Reason> {
        let MisleadingRecord {
            trace, written, check, ..
        } = *self;
        if self.message_of_writer() != Some(self.message) && self.shared_id().is_none() {
            return None;
        }

        let was_still_at_work = trace.pass(written).iter().any(|step| *step > check);
        if was_still_at_work {
            let reason = say!(trace, [check, written] => why_ack_of_duplicate(rival(written, check), who(check)))?;
            return Some(reason.and(trace.state(trace.interruption(written))));
        }

        let end = self.incident_of_writer()?;
        say!(trace, [end.event, written, check] => why_recorded_alone(clause(end), place(self.row.relation), who(written)))
    }

    /// Prefers the end of the process, then a failed step behind the record.
    fn incident_of_writer(&self) -> Option<Incident> {
        let trace = self.trace;
        let end = trace.interruption(self.written);
        let crash = end.filter(|end| trace.event(end.event).is_some_and(is_end));

        let recorded = trace.commits(self.row).next()?;
        let failure = trace
            .failures(trace.pass_at(self.written)?)
            .rfind(|failure| failure.event > recorded);
        crash.or(failure).or(end)
    }

    /// Another message or another service has taken the key.
    fn of_other_work(&self) -> Option<Reason> {
        let MisleadingRecord {
            trace,
            row,
            written,
            check,
            message,
        } = *self;
        let insert = trace
            .inserter(row)
            .filter(|insert| trace.changer(written, row) == Some(*insert))?;
        let (writer, reader) = (trace.who(insert)?, trace.who(check)?);
        if trace.is_same_service(writer, reader) && self.message_of_writer()? == message {
            return None;
        }

        let events = [insert, written, check];
        let mut reason = if writer == reader {
            say!(trace, events => why_key_of_other_message(place(row.relation), who(check)))?
        } else {
            say!(trace, events => why_key_taken(who(insert), place(row.relation), who(check)))?
        };

        if trace.other_item(insert).is_some() {
            reason = reason.and(trace.state_write(trace.write_of_state(row, check)));
        }
        if let Some(id) = self.shared_id() {
            reason = reason.and(say!(trace, [] => why_same_id(value(id))));
        }
        Some(reason)
    }
}
