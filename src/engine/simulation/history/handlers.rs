//! Numbers for the handlers of a `receive … parallel`. The engine has none: a pass gets the lowest number that is free at its start.

use super::super::run::Trace;
use super::super::trace::InstanceId;
use super::{Pass, PassOutcome};
use crate::base::fact::EventId;
use crate::base::sorting::SharedSort;
use crate::base::value::Millis;
use crate::model::program::TriggerKind;
use std::collections::BTreeMap;

impl Trace {
    /// Returns the number of the handler whose pass has this event, from 1. `None`: its block has no `parallel`.
    pub(crate) fn handler_of(&self, event: EventId) -> Option<usize> {
        // The history costs a second run.
        let mut intakes = self.program.settings.intakes.values();
        let history = intakes.any(|intake| intake.handlers > 1).then(|| self.history())?;
        let numbers = history.handlers.get_or_init(|| self.number_handlers(&history.passes));
        numbers.get(&history.pass_of(event)?).copied()
    }

    fn number_handlers(&self, passes: &[Pass]) -> BTreeMap<usize, usize> {
        let span = |(index, pass): (usize, &Pass)| Some((index, self.pool_of(pass)?, self.span_of(pass)?));
        let mut spans: Vec<_> = passes.iter().enumerate().filter_map(span).collect();
        spans.sort_shared_by_key(|(index, _, (start, _))| (*start, *index));
        let (mut busy_until, mut numbers) = (BTreeMap::<_, Vec<Millis>>::new(), BTreeMap::new());
        for (index, pool, (start, end)) in spans {
            let handlers = busy_until.entry(pool).or_default();
            let free = handlers
                .iter()
                .position(|until| *until <= start)
                .unwrap_or(handlers.len());
            handlers.resize(handlers.len().max(free + 1), end);
            handlers[free] = end;
            numbers.insert(index, free + 1);
        }
        numbers
    }

    /// The process and the queue of a pass that can run beside others.
    fn pool_of(&self, pass: &Pass) -> Option<(InstanceId, u16)> {
        let (queue, _) = pass.message.filter(|_| !pass.is_kept && pass.caller.is_none())?;
        let (service, ..) = self.program.process(pass.instance)?;
        let mut triggers = (0..).zip(&self.program.service_of(pass.instance)?.triggers);
        let is_parallel = triggers.any(|(number, trigger)| {
            matches!(trigger.kind, TriggerKind::Receive { queue: own, .. } if own == queue)
                && self.program.settings.intake(service, number).handlers > 1
        });
        is_parallel.then_some((pass.instance, queue))
    }

    /// Start and end of a pass. A crash can end it before its first step has an event; then it counts from its delivery.
    fn span_of(&self, pass: &Pass) -> Option<(Millis, Millis)> {
        let event = |id: EventId| self.events.get(id as usize);
        let start = match pass.steps.first() {
            Some(first) => event(*first)?.sent_at,
            None => event(pass.began_by?)?.at,
        };
        let end = match pass.end {
            PassOutcome::Done => event(pass.last_event()?)?.at,
            PassOutcome::Failed(end) | PassOutcome::ProcessEnded(end) => event(end)?.at,
            PassOutcome::Running(_) => Millis::MAX,
        };
        Some((start, end))
    }
}
