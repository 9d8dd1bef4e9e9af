//! Incidents: a process ended or froze, a step failed, a party was down.

use super::reason::{Reason, ReasonWords};
use super::trace_query::TraceQuery;
use crate::analysis::describe::{self, beside_noun};
use crate::analysis::journey::ItemId;
use crate::base::fact::EventId;
use crate::base::texts;
use crate::engine::simulation::trace::{EventKind, StepOutcome};
use crate::engine::simulation::{Branch, Pass, PassOutcome};
use crate::model::expression::ErrorClass;
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Fault, InstanceId, Instruction, Relation, Request, Side};

/// A process that ends later than this after a step is in the middle of the next one.
const STEP_GAP: i64 = 100;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Incident {
    pub event: EventId,
    /// An event of the pass that it interrupted.
    pub pass: Option<EventId>,
}

/// The steps before and after the point where a pass ended, if any.
struct SurroundingSteps {
    after: Option<u16>,
    before: Option<u16>,
    /// A request that was in flight, and took effect later.
    during: Option<u16>,
    /// The item of the step before, if that is not the subject.
    other: Option<ItemId>,
}

impl ReasonWords<'_, '_> {
    /// An incident as a main clause: "Relay crashed after the publish and before marking the row".
    pub fn clause(&self, incident: Incident) -> String {
        self.note_incident(incident.event);
        if let Some(EventKind::Crash { fault: None, .. }) = self.trace.kind(incident.event)
            && let Some(outage) = self.trace.outage_behind(incident.event)
        {
            self.note_incident(outage);
        }
        self.needed(incident.clause(self))
    }
}

impl Incident {
    fn clause(self, words: &ReasonWords<'_, '_>) -> Option<String> {
        let (trace, language, id) = (words.trace, words.language, self.event);
        let event = trace.event(id)?;
        let lasts = |until| words.duration(until - event.at);
        let clause = match &event.kind {
            EventKind::Down { party, until, .. } => texts::why_outage(language, &words.party(*party), &lasts(*until)),
            EventKind::Cut { fault, until } => match trace.trace.faults().get(usize::from(*fault))? {
                Fault::Cut(one, other, ..) => {
                    let [one, other] = [one, other].map(|name| describe::named_party(trace.program, name, language));
                    texts::why_cut(language, &one, &other, &lasts(*until))
                }
                _ => return None,
            },
            EventKind::Pause { until, .. } => texts::why_paused(language, &lasts(*until), &words.who(id)),
            EventKind::Copied { queue, .. } => texts::why_copied(language, &words.place(Relation::Queue(*queue))),
            EventKind::HeldBack { queue, until, .. } => {
                texts::why_held_back(language, &words.place(Relation::Queue(*queue)), &lasts(*until))
            }
            EventKind::StopRequested { .. } => texts::why_asked_to_stop(language, &words.who(id)),
            EventKind::Step { .. } | EventKind::GaveUp { .. } => step_clause(words, id)?,
            kind => self.end_clause(words, kind, event.instance?),
        };
        // An empty place would leave a double space.
        let clause = clause.split_whitespace().collect::<Vec<_>>().join(" ");
        Some(clause.trim_end_matches(',').to_owned())
    }

    fn end_clause(self, words: &ReasonWords<'_, '_>, kind: &EventKind, instance: InstanceId) -> String {
        let (language, who) = (words.language, words.who(instance));
        let (around, service) = (words.trace.surrounding_steps(self), words.trace.service(instance));
        if around.during.is_some() && matches!(kind, EventKind::Crash { .. }) {
            words.note_interrupted_step();
        }
        let noun = |step: Option<u16>| step.map(|step| words.noun((instance, step)));
        let is_crash = matches!(kind, EventKind::Crash { fault: Some(_), .. }) && !words.trace.is_kill(kind);
        let place = match (noun(around.during), noun(around.after), noun(around.before)) {
            (Some(step), ..) => beside_noun(Side::During, &step, language),
            (None, Some(from), Some(to)) if is_crash => return texts::why_crashed_between(language, &from, &to, &who),
            (None, Some(after), Some(before)) => texts::place_between(language, &after, &before),
            (None, Some(after), None) => beside_noun(Side::After, &words.for_other(around.other, after), language),
            (None, None, Some(before)) => beside_noun(Side::Before, &before, language),
            (None, None, None) => String::new(),
        };
        match kind {
            kind if words.trace.is_kill(kind) => texts::why_killed(language, &place, &who),
            EventKind::Crash { fault: None, .. } => texts::why_went_down(language, &place, &who),
            EventKind::Crash { .. } => texts::why_crashed(language, &place, &who),
            EventKind::PassFailed { line, .. }
                if service.is_some_and(|own| own.code.contains(&Instruction::Fail { line: *line })) =>
            {
                texts::why_gave_up(language, &place, &who)
            }
            EventKind::PassFailed { line, failure } => {
                texts::why_failed_in_line(language, &describe::failure(failure, language), line, &who)
            }
            _ => texts::why_stopped(language, &place, &who),
        }
    }
}

fn step_clause(words: &ReasonWords<'_, '_>, id: EventId) -> Option<String> {
    let (trace, language) = (words.trace, words.language);
    let other = trace.other_item(id).filter(|_| trace.end_of_callee(id).is_none());
    let (step, who) = (words.for_other(other, words.noun(id)), words.who(id));
    Some(match trace.outcome(id) {
        None => texts::why_no_answer(language, &step, &who),
        Some(StepOutcome::RequestLost { .. }) => texts::why_request_lost(language, &step, &who),
        Some(StepOutcome::ReplyLost { .. }) => texts::why_reply_lost(language, &step, &who),
        Some(StepOutcome::Failed(failure)) => {
            let end = trace.end_of_callee(id).map(|end| words.clause(end));
            let error = end.unwrap_or_else(|| describe::failure(failure, language));
            texts::why_step_failed(language, &error, &step, &who)
        }
        Some(StepOutcome::Ok | StepOutcome::Rows(_) | StepOutcome::Held) => return None,
    })
}

impl TraceQuery<'_> {
    /// An incident as a sentence of its own.
    pub fn state(&self, incident: Option<Incident>) -> Option<Reason> {
        let incident = incident?;
        say!(self, [incident.event] => why_incident(clause(incident)))
    }

    /// How often a service has failed, or found no row, in the same way for the items of a failure. `None` if the run is too long to follow them.
    pub fn times_failed(&self, failure: EventId) -> Option<usize> {
        let origin = |id| self.end_of_callee(id).map(|end| self.step_of(end.event));
        let manner = |id| match self.kind(id)? {
            EventKind::PassFailed { line, .. } => Some((Some(*line), None, None)),
            _ if self.rows(id) != Some(0) && self.failure(id).is_none() => None,
            _ => Some((None, self.step_of(id), Some((self.rows(id), self.error_class(id))))),
        };
        let row = |id| self.row_taken(id).map(|(_, row)| row);
        let items = |id| Some(self.journeys.of_event(id)).filter(|_| row(id).is_none());
        let work = |id| (items(id), self.message_at(id), row(id));
        let is_own = |id| self.who(failure) == self.who(id);
        let mut like = Vec::from_iter(self.since(0).map(|(id, _)| id));
        like.retain(|id| is_own(*id) && manner(*id).is_some() && manner(*id) == manner(failure));
        let is_followed = like.last().is_none_or(|last| !self.ids_from(*last).is_empty());
        let (own_work, own_origin) = is_followed.then(|| (work(failure), origin(failure)))?;
        // After a success, the same row stands for new work.
        let succeeds = |id| self.is_same_step(id, failure) && self.has_effect(id) && manner(id).is_none();
        let success = (0..failure).rfind(|&id| succeeds(id) && row(id).is_some() && work(id) == own_work);
        like.retain(|&id| Some(id) > success && work(id) == own_work && origin(id) == own_origin);
        Some(like.len())
    }

    /// The failure of a step, also if only its reply was lost or its caller stopped waiting.
    pub fn failure(&self, id: EventId) -> Option<Incident> {
        let has_failed = match self.outcome(id) {
            Some(StepOutcome::Ok | StepOutcome::Rows(_) | StepOutcome::Held) => false,
            Some(_) => !self.is_tolerated(id),
            None => self.has_given_up(id),
        };
        let (event, pass) = (id, Some(id));
        has_failed.then_some(Incident { event, pass })
    }

    /// True for a duplicate whose handler goes on with all steps, as `on conflict do nothing` does. In a transaction it cannot.
    fn is_tolerated(&self, id: EventId) -> bool {
        let goes_on = |own: &Branch| {
            let skips = |block: TriggerBlock| block.steps(self.program).any(|(pc, ..)| self.leaves_out(own, pc));
            !self.block_of_branch(own).is_some_and(skips)
        };
        self.error_class(id) == Some(ErrorClass::Duplicate)
            && !self.is_begun_in_code(id)
            && self.branches_on(id).any(goes_on)
    }

    /// The failures of a pass, in their order.
    pub fn failures(&self, pass: &Pass) -> impl DoubleEndedIterator<Item = Incident> {
        pass.steps.iter().filter_map(|id| self.failure(*id))
    }

    pub fn has_given_up(&self, id: EventId) -> bool {
        matches!(self.kind(id), Some(EventKind::GaveUp { .. }))
    }

    /// True if the caller of a step got no answer, so that it cannot know whether the request took effect.
    pub fn is_unanswered(&self, id: EventId) -> bool {
        self.has_given_up(id) || matches!(self.outcome(id), Some(StepOutcome::ReplyLost { .. }))
    }

    /// The crash or the failed step that ended the work on a call, in the called service or in one that it called.
    fn end_of_callee(&self, call: EventId) -> Option<Incident> {
        let callee = self.passes().rfind(|pass| pass.call == Some(call))?;
        let end = self.interruption(*callee.steps.last()?)?;
        match self.kind(end.event)? {
            EventKind::Crash { .. } => Some(end),
            _ => self.end_of_callee(end.event).or_else(|| self.failure(end.event)),
        }
    }

    /// The incident that ended the pass of an event. None if the pass went on to its end.
    pub fn interruption(&self, id: EventId) -> Option<Incident> {
        let pass = self.pass_at(id)?;
        let (PassOutcome::ProcessEnded(event) | PassOutcome::Failed(event)) = pass.end else {
            return None;
        };
        let last = pass.steps.iter().rfind(|step| **step < event);
        let failure = last.filter(|_| pass.end == PassOutcome::Failed(event));
        let failure = failure.and_then(|last| self.failure_of_request(pass, *last));
        Some(failure.unwrap_or(Incident { event, pass: Some(id) }))
    }

    /// As [`TraceQuery::interruption`], unless the event itself is the incident. A request in flight takes effect after it.
    pub fn interruption_after(&self, id: EventId) -> Option<Incident> {
        self.interruption(id).filter(|incident| incident.event != id)
    }

    /// True if a pass had no step left. A request without an answer has no next step, so the code decides then.
    pub fn is_finished(&self, pass: &Pass) -> bool {
        let Some(last) = pass.steps.iter().copied().rfind(|id| self.step_of(*id).is_some()) else {
            return false;
        };
        match matches!(pass.end, PassOutcome::ProcessEnded(end) if end < last) || self.is_unanswered(last) {
            true => self.in_code(last, TriggerBlock::ends_with),
            false => self.failure(last).is_none() && self.trace.next_step(last).is_none(),
        }
    }

    /// The incident of an event, with the pass that it interrupted if there is one.
    pub fn incident(&self, event: EventId) -> Incident {
        let ended = self.passes().find(|pass| pass.end == PassOutcome::ProcessEnded(event));
        let pass = ended.and_then(|pass| pass.last_event());
        let pass = pass.or(self.history.pass_of(event).map(|_| event));
        Incident { event, pass }
    }

    /// True for the crash by which a stop ends after its grace period.
    fn is_kill(&self, crash: &EventKind) -> bool {
        matches!(crash, EventKind::Crash { fault: Some(fault), .. }
            if matches!(self.trace.faults().get(usize::from(*fault)), Some(Fault::Stop(..))))
    }

    fn surrounding_steps(&self, Incident { event: end, pass }: Incident) -> SurroundingSteps {
        let pass = pass.map(|step| self.pass(step)).unwrap_or_default();
        // The result of an asynchronous publish arrives independently of the steps of the pass.
        let awaited = |id: &EventId| {
            !matches!(self.request(*id), Some(Request::Publish { asynchronous: true, .. }))
                || matches!(self.kind(*id), Some(EventKind::Buffered { .. }))
        };
        let last = pass.iter().copied().filter(|id| *id < end).rfind(awaited);
        let after = last.and_then(|last| self.step_of(last));
        // A request that was on its way took effect after the crash.
        let in_flight = pass.iter().copied().find(|id| *id > end);
        let pause = self.who(end).and_then(|who| self.pause_between(who, last?, end));
        let is_killed = self.kind(end).is_some_and(|kind| self.is_kill(kind));
        let is_aborted = matches!(self.kind(end), Some(EventKind::PassFailed { .. }));
        let failed = last.filter(|id| !is_aborted && self.failure(*id).is_some());
        let is_refused = |id| self.error_class(id).is_some_and(|class| class != ErrorClass::Timeout);
        let answered = last.filter(|_| failed.is_none_or(is_refused));
        let replied_at = answered.and_then(|id| self.event(id).map(|own| own.replied_at.unwrap_or(own.at)));
        let gap = replied_at.zip(self.event(end)).map(|(at, end)| end.at - at);
        // A sleep has no event before its end.
        let struck = self.struck_step(end, Side::During);
        let before = match last {
            _ if is_aborted => None,
            _ if struck.is_some() => struck,
            _ if let Some(step) = in_flight.and_then(|id| self.step_of(id)) => Some(step),
            Some(last) => self.trace.next_step(last),
            None => self.first_step_prevented(end),
        };
        let service = self.who(end).and_then(|who| self.service(who));
        let mut requests = service.into_iter().flat_map(|own| own.requests());
        let sleeps = requests.any(|(step, _, own)| Some(step) == before && matches!(own, Request::Sleep(_)));
        let has_begun = is_killed || sleeps && gap > Some(1) || failed.is_none() && gap > Some(STEP_GAP);
        let is_late = has_begun && pause.is_none() && before != self.first_step_prevented(end);
        SurroundingSteps {
            // "After the insert" says that the insert took place.
            after: after.filter(|_| failed.is_none_or(|id| self.is_unanswered(id))),
            during: before.filter(|_| in_flight.as_ref().is_some_and(awaited) || is_late || struck.is_some()),
            // In a loop, the next item has the same step.
            before: before.filter(|before| Some(*before) != after),
            other: last.and_then(|last| self.other_item(last)).filter(|_| before == after),
        }
    }

    /// The step that a `crash before` prevented. If it is the first step of its pass, the trace does not contain that pass.
    pub fn first_step_prevented(&self, crash: EventId) -> Option<u16> {
        self.struck_step(crash, Side::Before)
    }

    fn struck_step(&self, crash: EventId, side: Side) -> Option<u16> {
        let EventKind::Crash { fault, .. } = self.kind(crash)? else {
            return None;
        };
        match self.trace.faults().get(usize::from((*fault)?))? {
            Fault::Crash(point, _) if point.side == side => Some(self.program.step_id(&point.step)?.step),
            _ => None,
        }
    }
}
