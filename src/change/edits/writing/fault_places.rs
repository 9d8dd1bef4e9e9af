//! Keeps the faults of a text at their steps when the user changes its program.
//!
//! A fault whose step is gone moves to the nearest place and notes where it came from; without such a place it becomes a comment. Both
//! return with their step. Links and files keep these marks, so their form must not change.

use crate::base::limits::REPAIR_EVENTS;
use crate::base::value::Name;
use crate::engine::simulation;
use crate::engine::simulation::trace::{Ended, Event, EventKind};
use crate::language::edit::fault_lines;
use crate::language::outline::{Block, Outline, Splice, Words};
use crate::model::program::{Fault, FaultLocation, MissingSite, Point, Program, Scenario, Side, StepId, StepName};

const MOVED: &str = "  -- [moved from] ";
const SET_ASIDE: &str = "-- [no place for] ";

/// A program, and its run without faults.
struct ProgramRun<'p> {
    program: &'p Program,
    /// Each step with its line.
    steps: Vec<(StepName, u32)>,
    is_complete: bool,
}

/// The switched text with its faults in place.
pub(crate) fn after_switch(old: &Scenario, text: &str, new: &Scenario) -> String {
    if new.faults.is_empty() && !text.contains(SET_ASIDE) {
        return text.to_owned();
    }
    let (from, to) = (ProgramRun::of(old), ProgramRun::of(new));
    let outline = Outline::new(text);
    let mut splices = Vec::new();
    for (block, written) in outline.faults().zip(&new.faults) {
        splices.extend(followed(&outline, block, &written.fault, &from, &to));
    }
    for (number, line) in (1..).zip(text.lines()) {
        let fault = line.strip_prefix(SET_ASIDE).and_then(read);
        let start = outline.line_start(number);
        let is_back = fault.is_some_and(|fault| to.has_site(&fault) && !from.has_site(&fault));
        splices.extend(is_back.then(|| (start..start + SET_ASIDE.len(), String::new())));
    }
    outline.spliced(splices)
}

/// The text in which each fault names the step that it named before statements were moved: steps of one name may have swapped visits.
pub(crate) fn after_move(old: &Scenario, text: &str, new: &Scenario, moved_line: &dyn Fn(u32) -> u32) -> String {
    if new.faults.is_empty() {
        return text.to_owned();
    }
    let (from, to) = (ProgramRun::of(old), ProgramRun::of(new));
    let outline = Outline::new(text);
    let renumbered = |(block, fault): (&Block<'_>, &Fault)| {
        let mut fault = fault.clone();
        let step = fault.step_mut()?;
        let (_, line) = from.steps.iter().find(|(name, _)| name == step)?;
        let count = from
            .visits_in(step, *line)
            .iter()
            .position(|visit| *visit == step.visit)?;
        let visit = *to.visits_in(step, moved_line(*line)).get(count)?;
        let has_changed = std::mem::replace(&mut step.visit, visit) != visit;
        has_changed.then(|| (block.words.span(), fault.to_string()))
    };
    let faults = outline.faults().zip(new.faults.iter().map(|written| &written.fault));
    outline.spliced(faults.filter_map(renumbered).collect())
}

/// Changes each fault of a text, and those that its marks remember.
pub(crate) fn with_faults_changed(text: &str, change: &dyn Fn(&Fault) -> Fault) -> String {
    let outline = Outline::new(text);
    let changed = |written: &str| {
        let fault = read(written)?;
        Some(change(&fault)).filter(|new| *new != fault)
    };
    let mut splices = Vec::new();
    for block in outline.faults() {
        let new = changed(&outline.code(&block.words));
        splices.extend(new.map(|new| (block.words.span(), new.to_string())));
    }
    for (number, line) in (1..).zip(text.lines()) {
        for mark in [SET_ASIDE, MOVED] {
            let Some(at) = line.find(mark).map(|at| at + mark.len()) else {
                continue;
            };
            let code = line[at..].split(" --").next().unwrap_or_default().trim_end();
            let start = outline.line_start(number) + at;
            splices.extend(changed(code).map(|new| (start..start + code.len(), new.to_string())));
        }
    }
    outline.spliced(splices)
}

/// Lets the faults follow steps that have got another name. Both programs must have the same requests in the same order.
pub(crate) fn after_steps_renamed(old: &Program, text: &str, new: &Program) -> String {
    with_faults_changed(text, &|fault| {
        let mut fault = fault.clone();
        if let Some(step) = fault.step_mut()
            && let Some(name) = new_step_name(step, old, new)
        {
            step.step = name.clone();
        }
        fault
    })
}

fn new_step_name<'p>(step: &StepName, old: &Program, new: &'p Program) -> Option<&'p Name> {
    let mut services = old.services.iter().zip(&new.services);
    let (old, new) = services.find(|(_, new)| new.name == step.service)?;
    let mut requests = old.requests().zip(new.requests());
    let (_, (index, ..)) = requests.find(|((index, ..), _)| old.steps[usize::from(*index)] == step.step)?;
    new.steps.get(usize::from(index))
}

/// The change of one fault line, if it needs one.
fn followed(
    outline: &Outline<'_>,
    block: &Block<'_>,
    fault: &Fault,
    from: &ProgramRun<'_>,
    to: &ProgramRun<'_>,
) -> Option<Splice> {
    let (span, code) = (block.words.span(), outline.code(&block.words));
    let rest = outline.text[span.end..].lines().next().unwrap_or_default();
    let line = span.start..span.end + rest.len();
    let (comment, note) = rest
        .split_once(MOVED)
        .map_or((rest, None), |(comment, note)| (comment, Some(note)));
    let home = note.and_then(|note| Some((note, read(note)?)));
    let is_back = |(_, home): &(&str, Fault)| to.reaches(home) || to.has_site(home) && !from.has_site(home);
    if let Some((note, home)) = home.filter(is_back) {
        // Restore the original place only if the user has not moved the fault since.
        if placed(&home, to, from).as_ref() == Some(fault) {
            return Some((line, format!("{note}{comment}")));
        }
        let moved = placed(fault, from, to).filter(|moved| moved != fault);
        return Some((
            line,
            format!("{}{comment}", moved.map_or(code, |moved| moved.to_string())),
        ));
    }
    let changed = match placed(fault, from, to) {
        _ if !from.has_site(fault) => return None,
        None => format!("{SET_ASIDE}{code}{rest}"),
        Some(new) if new == *fault => return None,
        Some(new) if note.is_some() => format!("{new}{rest}"),
        Some(new) if placed(&new, to, from).as_ref() == Some(fault) && code == fault.to_string() => {
            format!("{new}{rest}")
        }
        Some(new) => format!("{new}{rest}{MOVED}{code}"),
    };
    Some((line, changed))
}

/// Maps a fault to another program: to the same step, to that step in another instance or service, or next to a neighbouring step.
fn placed(fault: &Fault, from: &ProgramRun<'_>, to: &ProgramRun<'_>) -> Option<Fault> {
    let unchanged = to.has_site(fault).then(|| fault.clone());
    let location = fault.location();
    let Some(step) = location.step() else { return unchanged };
    let lacks_instance = matches!(to.program.missing_site(fault), MissingSite::NoInstance(_));
    if to.reaches(fault) || !from.reaches(fault) && (unchanged.is_some() || lacks_instance) {
        return unchanged;
    }
    let at = |side: Side, name: &StepName| {
        let step = counterpart(name, from, to)?.clone();
        Some(fault.moved(&FaultLocation::Point(Point { side, step }))).filter(|moved| to.has_site(moved))
    };
    let same = at(fault.side().unwrap_or(Side::After), step);
    let beside = || {
        let steps = from.steps.iter().map(|(name, _)| name);
        let steps: Vec<&StepName> = steps.filter(|name| name.process() == step.process()).collect();
        let index = steps
            .iter()
            .position(|name| *name == step)
            .filter(|_| fault.side().is_some())?;
        let earlier = steps[..index].iter().rev().find_map(|name| at(Side::After, name));
        earlier.or_else(|| steps[index..].iter().find_map(|name| at(Side::Before, name)))
    };
    same.or_else(beside).or(unchanged)
}

/// The step of this name in its own service, or in a service that has taken it over; the nearest visit, in the same instance if possible.
fn counterpart<'r>(step: &StepName, from: &ProgramRun<'_>, to: &'r ProgramRun<'_>) -> Option<&'r StepName> {
    let is_taken_over = |name: &StepName| {
        let mut services = from.program.services.iter();
        !services.any(|service| service.name == name.service && service.steps.contains(&name.step))
    };
    let steps = to.steps.iter().map(|(name, _)| name);
    let same = steps.filter(|name| name.step == step.step && (name.service == step.service || is_taken_over(name)));
    same.min_by_key(|name| {
        (
            name.service != step.service,
            name.instance != step.instance,
            name.visit.abs_diff(step.visit),
        )
    })
}

fn read(line: &str) -> Option<Fault> {
    fault_lines(line).pop().map(|written| written.fault)
}

impl<'p> ProgramRun<'p> {
    fn of(scenario: &'p Scenario) -> ProgramRun<'p> {
        let program = &scenario.program;
        let trace = simulation::run(program, &[], REPAIR_EVENTS);
        let step = |event: &Event| match (event.instance, &event.kind) {
            (Some(instance), &EventKind::Step { step, visit, line, .. }) => {
                Some((program.step_name(StepId { instance, step, visit })?, line))
            }
            _ => None,
        };
        ProgramRun {
            program,
            steps: trace.events.iter().filter_map(step).collect(),
            is_complete: trace.ended != Ended::Bound,
        }
    }

    /// True if the program has the step, the instance and the parties that the fault names.
    fn has_site(&self, fault: &Fault) -> bool {
        self.program.missing_site(fault) == MissingSite::NotReached
    }

    /// True if the run gets to the fault's step, or may do so after its end.
    fn reaches(&self, fault: &Fault) -> bool {
        let is_visited = |step: &StepName| !self.is_complete || self.steps.iter().any(|(name, _)| name == step);
        self.has_site(fault) && fault.location().step().is_none_or(is_visited)
    }

    /// The visits of a step that one line made.
    fn visits_in(&self, step: &StepName, line: u32) -> Vec<u32> {
        let is_it =
            |(name, at): &&(StepName, u32)| *at == line && name.step == step.step && name.process() == step.process();
        self.steps.iter().filter(is_it).map(|(name, _)| name.visit).collect()
    }
}
