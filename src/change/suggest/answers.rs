//! The two lines that answer a doubt about a difference: one allows it, and a promise forbids it.

use super::candidates::candidates;
use super::flow::Flow;
use crate::base::limits::UNDISTURBED_EVENTS;
use crate::base::meter::WorkMeter;
use crate::base::sorting::SharedSort;
use crate::engine::simulation::{Trace, World, end_of, run};
use crate::judge::verdict::judge;
use crate::language::{edit, parse_if_valid};
use crate::model::program::{Fault, RESTART_DEFAULT, Scenario, Service, Side, TriggerKind};
use crate::search::{Comparison, Doubt, events_with_fault};
use std::rc::Rc;

/// Work of the runs with a crash in which a promise is tried. The page makes them without a pause.
const CRASH_WORK_MAX: u64 = 16_000;
/// Number of these runs, however long they are.
const CRASHES_MIN: usize = 4;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct DoubtAnswers {
    /// `allow differences in db.inbox.count`.
    pub allowance: String,
    /// It fails in the run of the doubt. It holds without that fault, also if a crash keeps inputs out. `None` if no such promise is known.
    pub promise: Option<String>,
    /// A promise that marks the harm in the run of the doubt. It may need all inputs, and is then no advice.
    promise_of_run: Option<String>,
}

impl DoubtAnswers {
    /// `None` for a doubt that is not about a difference.
    pub fn of(doubt: &Doubt) -> Option<DoubtAnswers> {
        doubt.differences.first()?;
        let found = forbidding_promise(doubt);
        Some(DoubtAnswers {
            allowance: format!("allow differences in {}", doubt.subject),
            promise_of_run: found.as_ref().map(|promise| promise.line.clone()),
            promise: found
                .filter(|promise| promise.survives_crashes)
                .map(|promise| promise.line),
        })
    }

    /// The run of the doubt with the promise, which it breaks.
    pub fn forbidden_run(&self, doubt: &Doubt) -> Option<String> {
        Some(edit::insert_promise(doubt.text.as_ref()?, self.promise.as_ref()?))
    }

    /// The run that a doubt opens. Without a crash, the check of that text would take the difference for the usual end, so it gets the promise.
    pub fn shown_run(answers: Option<&DoubtAnswers>, doubt: &Doubt) -> Option<String> {
        let text = doubt.text.as_ref()?;
        match answers.and_then(|answers| answers.promise_of_run.as_ref()) {
            Some(promise) if doubt.is_without_crash() => Some(edit::insert_promise(text, promise)),
            _ => Some(text.clone()),
        }
    }
}

/// Adds a promise to a text. `None` if the run without faults breaks it.
pub(crate) fn with_kept_promise(text: &str, promise: &str) -> Option<String> {
    let promised = edit::insert_promise(text, promise);
    let scenario = parse_if_valid(&promised)?;
    let (end, _) = end_of(&scenario.program, &[], UNDISTURBED_EVENTS);
    judge(&scenario, &end).is_empty().then_some(promised)
}

struct ForbiddingPromise {
    line: String,
    /// It holds after the crashes that make no difference.
    survives_crashes: bool,
}

fn forbidding_promise(doubt: &Doubt) -> Option<ForbiddingPromise> {
    let text = doubt.text.as_ref()?;
    let scenario = Rc::new(parse_if_valid(text)?);
    let program = &scenario.program;
    let mut faults = scenario.bare_faults();
    let (found, _) = end_of(program, &faults, UNDISTURBED_EVENTS);
    faults.retain(|fault| Some(fault) != doubt.fault.as_ref());
    let trace = run(program, &faults, UNDISTURBED_EVENTS);
    let usual = trace.last.clone();
    let (undisturbed, _) = end_of(program, &[], UNDISTURBED_EVENTS);
    let (flow, sound) = (Flow::of(&scenario, &usual), sound_ends(&scenario, trace));

    let mut fallback = None;
    for candidate in doubt
        .differences
        .iter()
        .flat_map(|difference| candidates(program, &usual, &flow, difference))
    {
        let Some(promised) = parse_if_valid(&edit::insert_promise(text, &candidate.text)) else {
            continue;
        };
        let holds = |end: &World| judge(&promised, end).is_empty();
        if !holds(&usual) || !holds(&undisturbed) || holds(&found) {
            continue;
        }
        // The sentences below a promise would make it several lines.
        let line = candidate.text.lines().next()?.to_owned();
        let promise = ForbiddingPromise {
            line,
            survives_crashes: sound.iter().all(holds),
        };
        if promise.survives_crashes {
            return Some(promise);
        }
        fallback.get_or_insert(promise);
    }
    fallback
}

/// Ends after crashes that make no difference and break no promise.
fn sound_ends(scenario: &Rc<Scenario>, trace: Trace) -> Vec<World> {
    let events_max = events_with_fault(trace.last.event_count());
    let comparison = Comparison::new(scenario, trace, events_max);
    let trace = comparison.trace();

    let mut ends = Vec::new();
    let meter = WorkMeter::start();
    for (tried, crash) in telling_crashes(trace).into_iter().enumerate() {
        if tried >= CRASHES_MIN && meter.spent() > CRASH_WORK_MAX {
            break;
        }
        let faults = [trace.faults(), std::slice::from_ref(&crash)].concat();
        let (end, _) = end_of(&scenario.program, &faults, events_max);
        let differs = comparison.may_differ(&end) && !comparison.differences(&crash).is_empty();
        if !differs && judge(scenario, &end).is_empty() {
            ends.push(end);
        }
    }
    ends
}

/// One crash at each crash point. Those that keep out a sender's first input come first.
fn telling_crashes(trace: &Trace) -> Vec<Fault> {
    let mut points = Vec::from_iter(&trace.crash_points);
    points.sort_shared_by_key(|place| {
        let is_sender = trace.program.service_of(place.instance).is_some_and(has_inputs);
        (!is_sender, place.point.step.visit, place.point.side != Side::Before)
    });
    points
        .into_iter()
        .map(|place| Fault::Crash(place.point.clone(), Some(RESTART_DEFAULT)))
        .collect()
}

fn has_inputs(service: &Service) -> bool {
    service
        .triggers
        .iter()
        .any(|trigger| matches!(trigger.kind, TriggerKind::At { .. }))
}
