//! The two lines that answer a doubt about a difference: one allows it, and a promise forbids it.

use super::candidates::candidates;
use super::flow::Flow;
use crate::analysis::search::{Comparison, Doubt, events_with_fault};
use crate::analysis::verdict::judge;
use crate::base::limits::UNDISTURBED_EVENTS;
use crate::engine::simulation::{Trace, World, end_of, run};
use crate::language::{edit, parse_if_valid};
use crate::model::program::{Fault, RESTART_DEFAULT, Scenario};
use std::rc::Rc;

/// Crashes at which a promise is tried. The first ones keep an input out, which a good promise survives.
const CRASHES_MAX: usize = 4;

#[derive(Clone, Debug, PartialEq, Eq)]
pub(crate) struct DoubtAnswers {
    /// `allow differences in db.inbox.count`.
    pub allowance: String,
    /// It holds in the doubt's text without its fault, and fails with it. `None` if no such promise is known.
    pub promise: Option<String>,
}

impl DoubtAnswers {
    /// `None` for a doubt that is not about a difference.
    pub fn of(doubt: &Doubt) -> Option<DoubtAnswers> {
        doubt.differences.first()?;
        Some(DoubtAnswers {
            allowance: format!("allow differences in {}", doubt.subject),
            promise: forbidding_promise(doubt),
        })
    }

    /// The run of the doubt with the promise, which it breaks.
    pub fn forbidden_run(&self, doubt: &Doubt) -> Option<String> {
        Some(edit::insert_promise(doubt.text.as_ref()?, self.promise.as_ref()?))
    }

    /// The run that a doubt opens. Without a crash, the check of that text would take the difference for the usual end, so it gets the promise.
    pub fn shown_run(answers: Option<&DoubtAnswers>, doubt: &Doubt) -> Option<String> {
        let forbidden = answers
            .filter(|_| doubt.is_without_crash())
            .and_then(|answers| answers.forbidden_run(doubt));
        forbidden.or_else(|| doubt.text.clone())
    }
}

fn forbidding_promise(doubt: &Doubt) -> Option<String> {
    let text = doubt.text.as_ref()?;
    let scenario = Rc::new(parse_if_valid(text)?);
    let program = &scenario.program;
    let mut faults = Vec::from_iter(scenario.faults.iter().map(|line| line.fault.clone()));
    let (found, _) = end_of(program, &faults, UNDISTURBED_EVENTS);
    faults.retain(|fault| Some(fault) != doubt.fault.as_ref());
    let trace = run(program, &faults, UNDISTURBED_EVENTS);
    let usual = trace.last.clone();
    let (undisturbed, _) = end_of(program, &[], UNDISTURBED_EVENTS);
    let (flow, sound) = (Flow::of(program, &usual), sound_ends(&scenario, trace));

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
        if sound.iter().all(holds) {
            return Some(line);
        }
        fallback.get_or_insert(line);
    }
    fallback
}

/// Ends after crashes that make no difference.
fn sound_ends(scenario: &Rc<Scenario>, trace: Trace) -> Vec<World> {
    let events_max = events_with_fault(trace.last.event_count());
    let comparison = Comparison::new(scenario, trace, events_max);
    let trace = comparison.trace();
    let first = trace.crash_points.first().map(|point| point.instance);
    let of_inputs = trace
        .crash_points
        .iter()
        .filter(|point| Some(point.instance) == first)
        .take(CRASHES_MAX);
    let crashes = of_inputs.map(|point| Fault::Crash(point.point.clone(), Some(RESTART_DEFAULT)));
    let harmless = crashes.filter(|crash| comparison.differences(crash).is_empty());
    harmless
        .map(|crash| end_of(&scenario.program, &[trace.faults(), &[crash]].concat(), events_max).0)
        .collect()
}
