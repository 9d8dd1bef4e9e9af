//! The words for an incident.

use super::super::reason::ReasonWords;
use super::super::trace_query::TraceQuery;
use super::Incident;
use super::place::surrounding_steps;
use crate::base::fact::EventId;
use crate::base::texts;
use crate::engine::simulation::trace::{EventKind, StepOutcome};
use crate::judge::describe::{self, beside_noun};
use crate::model::program::{Fault, InstanceId, Instruction, Relation, Side};

impl ReasonWords<'_, '_> {
    /// An incident as a main clause: "Relay crashed after the publish and before marking the row".
    pub fn clause(&self, incident: Incident) -> String {
        self.note_incident(incident.event);
        if let Some(EventKind::Crash { fault: None, .. }) = self.trace.kind(incident.event)
            && let Some(outage) = self.trace.outage_behind(incident.event)
        {
            self.note_incident(outage);
        }

        // An empty place leaves a double space.
        let clause = self.needed(event_clause(self, incident));
        let words: Vec<&str> = clause.split_whitespace().collect();
        words.join(" ").trim_end_matches(',').to_owned()
    }
}

fn event_clause(words: &ReasonWords<'_, '_>, incident: Incident) -> Option<String> {
    let (trace, language) = (words.trace, words.language);
    let id = incident.event;
    let event = trace.event(id)?;
    let lasts = |until| words.duration(until - event.at);

    Some(match &event.kind {
        EventKind::Down { party, until, .. } => texts::why_outage(language, &words.party(*party), &lasts(*until)),
        EventKind::Cut { fault, until } => {
            let Fault::Cut(one, other, ..) = trace.trace.faults().get(usize::from(*fault))? else {
                return None;
            };
            let [one, other] = [one, other].map(|name| describe::named_party(trace.program, name, language));
            texts::why_cut(language, &one, &other, &lasts(*until))
        }
        EventKind::Pause { until, .. } => texts::why_paused(language, &lasts(*until), &words.who(id)),
        EventKind::Copied { queue, .. } => texts::why_copied(language, &words.place(Relation::Queue(*queue))),
        EventKind::HeldBack { queue, until, .. } => {
            texts::why_held_back(language, &words.place(Relation::Queue(*queue)), &lasts(*until))
        }
        EventKind::StopRequested { .. } => texts::why_asked_to_stop(language, &words.who(id)),
        EventKind::Step { .. } | EventKind::GaveUp { .. } => step_clause(words, id)?,
        kind => end_clause(words, incident, kind, event.instance?),
    })
}

/// For the end of a pass or of its process.
fn end_clause(words: &ReasonWords<'_, '_>, incident: Incident, kind: &EventKind, instance: InstanceId) -> String {
    let (trace, language) = (words.trace, words.language);
    let who = words.who(instance);
    let around = surrounding_steps(trace, incident);
    if around.during.is_some() && matches!(kind, EventKind::Crash { .. }) {
        words.note_interrupted_step();
    }

    let is_crash = is_crash_by_fault(trace, kind);
    let crashes = if is_crash {
        crashes_of(trace, instance)
    } else {
        Vec::new()
    };
    let nouns = [around.during, around.after, around.before].map(|step| Some(words.noun((instance, step?))));
    let place = match nouns {
        [Some(during), ..] => beside_noun(Side::During, &during, language),
        [None, Some(after), Some(before)] if is_crash && crashes.len() < 2 => {
            return texts::why_crashed_between(language, &after, &before, &who);
        }
        [None, Some(after), Some(before)] => texts::place_between(language, &after, &before),
        [None, Some(after), None] => beside_noun(Side::After, &words.for_other(around.other, after), language),
        [None, None, Some(before)] => beside_noun(Side::Before, &before, language),
        [None, None, None] => String::new(),
    };

    match kind {
        kind if trace.is_kill(kind) => texts::why_killed(language, &place, &who),
        EventKind::Crash { fault: None, .. } => texts::why_went_down(language, &place, &who),
        EventKind::Crash { .. } if let [first, _, ..] = crashes[..] => match first == incident.event {
            true => texts::why_crashed_first(language, &crashes.len(), &place, &who),
            false => texts::why_crashed_again(language, &place, &who),
        },
        EventKind::Crash { .. } => texts::why_crashed(language, &place, &who),
        EventKind::PassFailed { line, failure } => {
            let fail = Instruction::Fail { line: *line };
            if trace
                .service(instance)
                .is_some_and(|service| service.code.contains(&fail))
            {
                return texts::why_gave_up(language, &place, &who);
            }
            texts::why_failed_in_line(language, &describe::failure(failure, language), line, &who)
        }
        _ => texts::why_stopped(language, &place, &who),
    }
}

fn is_crash_by_fault(trace: &TraceQuery<'_>, kind: &EventKind) -> bool {
    matches!(kind, EventKind::Crash { fault: Some(_), .. }) && !trace.is_kill(kind)
}

/// The crashes that faults have brought about in a process.
fn crashes_of(trace: &TraceQuery<'_>, instance: InstanceId) -> Vec<EventId> {
    let crashes = trace
        .since(0)
        .filter(|(_, event)| event.instance == Some(instance) && is_crash_by_fault(trace, &event.kind));
    crashes.map(|(id, _)| id).collect()
}

fn step_clause(words: &ReasonWords<'_, '_>, id: EventId) -> Option<String> {
    let (trace, language) = (words.trace, words.language);
    let end_of_callee = trace.end_of_callee(id);
    let other_item = trace.other_item(id).filter(|_| end_of_callee.is_none());
    let step = words.for_other(other_item, words.noun(id));
    let who = words.who(id);

    Some(match trace.outcome(id) {
        None => texts::why_no_answer(language, &step, &who),
        Some(StepOutcome::RequestLost { .. }) => texts::why_request_lost(language, &step, &who),
        Some(StepOutcome::ReplyLost { .. }) => texts::why_reply_lost(language, &step, &who),
        Some(StepOutcome::Failed(failure)) => {
            let error = match end_of_callee {
                Some(end) => words.clause(end),
                None => describe::failure(failure, language),
            };
            texts::why_step_failed(language, &error, &step, &who)
        }
        Some(StepOutcome::Ok | StepOutcome::Rows(_) | StepOutcome::Held) => return None,
    })
}
