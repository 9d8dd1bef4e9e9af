//! Sentences for what brokers and change feeds do with a message or row.

use super::Story;
use crate::base::fact::EventId;
use crate::base::texts;
use crate::base::value::Millis;
use crate::engine::simulation::PassOutcome;
use crate::engine::simulation::trace::{EventKind, RecordChange};
use crate::judge::describe::event_table::event_row;
use crate::judge::journey::Entry;
use crate::model::program::Relation;

impl Story<'_> {
    pub(super) fn message(&self, id: EventId) -> Option<String> {
        let (language, who, kind) = (self.language, &self.who(id), &self.trace.events[id as usize].kind);
        let message = kind.message().map(|(queue, number)| Entry::message(queue, number));
        let entry = message.or_else(|| Some(self.trace.followed(id)?.entry))?;
        if self.journeys.label(entry).is_empty() {
            return None;
        }
        let (place, what) = (&self.place(entry.relation), &self.entries(&[entry], id));
        let dead_letters = |queue: &u16| self.place(Relation::Queue(*queue));
        Some(match kind {
            EventKind::Followed { .. } => texts::story_followed(language, place, what, who),
            EventKind::Delivery { deliveries: 1, .. } if self.journeys.copy_number(entry) > 1 => {
                texts::story_delivery_of_copy(language, place, what, who)
            }
            EventKind::Delivery { deliveries: 1, .. } => texts::story_delivery(language, place, what, who),
            EventKind::Delivery { deliveries, .. } => match self.still_working(id) {
                Some(other) => texts::story_redelivery_during_work(language, &other, place, what, who),
                None => texts::story_redelivery(language, deliveries, place, what, who),
            },
            EventKind::LeaseEnded { .. } => {
                let time = texts::duration(self.lease(id)?, language);
                texts::story_lease_ended(language, &self.journeys.lease_word(language), place, &time, what)
            }
            EventKind::Returned { .. } => texts::story_returned(language, place, what),
            EventKind::Exhausted { dead: Some(dead), .. } => {
                texts::story_dead_letter(language, &dead_letters(dead), what)
            }
            EventKind::Exhausted { dead: None, .. } => texts::story_exhausted(language, place, what),
            EventKind::Expired { dead: Some(dead), .. } => {
                texts::story_expired_dead(language, &dead_letters(dead), what)
            }
            EventKind::Expired { dead: None, .. } => texts::story_expired(language, place, what),
            EventKind::Overflowed { dead: Some(dead), .. } => {
                texts::story_overflowed_dead(language, &dead_letters(dead), place, what)
            }
            EventKind::Overflowed { dead: None, .. } => texts::story_overflowed(language, place, what),
            EventKind::Copied { .. } => texts::story_copied(language, place, what),
            EventKind::HeldBack { .. } => texts::story_held_back(language, place, what),
            EventKind::Discarded { .. } => texts::story_deduplicated(language, place, what),
            EventKind::Dropped { delivered: true, .. } => texts::story_dropped_by_receiver(language, place, what),
            EventKind::Dropped { delivered: false, .. } => texts::story_nobody_listens(language, place, what),
            EventKind::Acknowledged { .. } => texts::story_acknowledged(language, place, what),
            EventKind::Record { change, .. } => match change {
                RecordChange::AutoCommitted { .. } => texts::story_auto_committed(language, place, what),
                RecordChange::Skipped { .. } => texts::story_skipped(language, place, what),
                RecordChange::Aborted => texts::story_record_aborted(language, place, what),
            },
            EventKind::Due { .. } => texts::story_due(language, place, what),
            _ => return None,
        })
    }

    pub(super) fn message_refusal(&self, id: EventId) -> Option<String> {
        let language = self.language;
        match &self.trace.events.get(id as usize)?.kind {
            EventKind::LeaseEnded { .. } => Some(texts::refusal_lease_ended(
                language,
                &texts::rough_duration(self.lease(id)?, language),
            )),
            EventKind::Record {
                change: RecordChange::AutoCommitted { .. },
                ..
            } => None,
            kind @ (EventKind::Record { .. }
            | EventKind::Returned { .. }
            | EventKind::Exhausted { .. }
            | EventKind::Expired { .. }
            | EventKind::Overflowed { .. }
            | EventKind::Discarded { .. }
            | EventKind::Dropped { .. }) => Some((event_row(kind).name)(language).to_owned()),
            _ => None,
        }
    }

    /// Returns the time for which the last receiver had a message, in whole seconds if it is that long.
    fn lease(&self, id: EventId) -> Option<Millis> {
        let ended = &self.trace.events[id as usize];
        let (queue, _) = ended.kind.message()?;
        let since = self
            .last_delivery(id)
            .map(|delivery| ended.at - self.trace.events[delivery as usize].at);
        let time = since.or(self.trace.program.queues[usize::from(queue)].rules.lease)?;
        Some(if time >= 990 {
            (time + 500) / 1_000 * 1_000
        } else {
            time
        })
    }

    fn last_delivery(&self, id: EventId) -> Option<EventId> {
        let message = self.trace.events[id as usize].kind.message();
        (0..id).rfind(|earlier| {
            let kind = &self.trace.events[*earlier as usize].kind;
            matches!(kind, EventKind::Delivery { .. }) && kind.message() == message
        })
    }

    /// Returns another instance that got the message before, and has steps left to do for it.
    fn still_working(&self, id: EventId) -> Option<String> {
        let history = self.trace.history();
        let pass = &history.passes[history.pass_of(self.last_delivery(id)?)?];
        let is_other = Some(pass.instance) != self.trace.events[id as usize].instance;
        let goes_on = !matches!(pass.end, PassOutcome::ProcessEnded(end) if end < id) && pass.steps.last() > Some(&id);
        (is_other && goes_on).then(|| self.trace.program.instance_name(pass.instance))
    }
}
