//! The sentence that says what an event shares with others: a batch, a request, or its process.

use super::Story;
use crate::base::fact::EventId;
use crate::base::texts;
use crate::engine::simulation::Pass;
use crate::engine::simulation::trace::EventKind;

/// Earlier passes that are searched for one that still runs.
const PASSES_MAX: usize = 200;

impl Story<'_> {
    pub(super) fn batch_sentence(&self, id: EventId) -> Option<String> {
        let (language, history, event) = (self.language, self.trace.history(), &self.trace.events[id as usize]);
        if let Some((number, count)) = history.entry(id) {
            return Some(texts::story_entry_of_request(language, &count, &number));
        }
        let EventKind::Delivery { queue, .. } = event.kind else {
            return None;
        };
        let pass = history.pass_of(id)?;
        let batch = history.batch(&history.passes[pass]);
        if let Some(index) = batch.iter().position(|delivery| *delivery == id) {
            return Some(texts::story_message_of_batch(language, &batch.len(), &(index + 1)));
        }
        let first = self.trace.events.get(*history.passes[pass].steps.first()? as usize)?;
        let is_beside = |other: &Pass| {
            let last = other
                .steps
                .last()
                .and_then(|last| self.trace.events.get(*last as usize));
            Some(other.instance) == event.instance
                && other.message.is_some_and(|(from, _)| from == queue)
                && other.outlasts(id)
                && last.is_none_or(|last| last.at > first.sent_at)
        };
        let (service, ..) = self.trace.program.process(event.instance?)?;
        let mut intakes = self
            .trace
            .program
            .settings
            .intakes
            .range((service, 0)..=(service, u16::MAX));
        let has_handlers = intakes.any(|(_, intake)| intake.handlers > 1);
        let mut earlier = history.passes[..pass].iter().rev().take(PASSES_MAX);
        (has_handlers && earlier.any(is_beside)).then(|| texts::story_side_by_side(language).to_owned())
    }
}
