//! The inputs (`at`) that a crash may keep out, and the runs that lack them. Nobody repeats such an input, and no design can save it.

use crate::base::sorting::SharedSort;
use crate::base::value::Millis;
use crate::engine::simulation::trace::{Event, EventKind};
use crate::engine::simulation::{Input, Pass, Trace};
use crate::model::program::routes::TriggerBlock;
use crate::model::program::{Fault, InstanceId, Point, Program, Request, Side, StepId, TriggerKind};
use crate::model::sql::Statement;

/// Up to this number of endangered inputs, each selection of them is tried.
const SELECTED_MAX: usize = 3;

/// A run that an end may agree with.
#[derive(Clone, Debug, PartialEq)]
pub(super) enum Reference {
    Without(Vec<Input>),
    With(Fault),
}

/// The passes of all inputs in the run without a crash.
pub(super) struct Inputs(Vec<InputPass>);

struct InputPass {
    input: Input,
    ends_at: Millis,
    calls_service: bool,
    /// The places where a further input of the same block begins.
    borders: Vec<Point>,
}

impl Inputs {
    pub fn of(trace: &Trace) -> Inputs {
        let passes = trace.history().passes.iter().filter(|pass| pass.caller.is_none());
        let mut passes = Vec::from_iter(passes.filter_map(|pass| InputPass::of(trace, pass)));
        passes.sort_shared_by_key(|pass| pass.input);
        Inputs(passes)
    }

    /// Returns the runs that have no more than the inputs which this crash lets through.
    pub fn references(&self, trace: &Trace, crash: &Fault) -> Vec<Reference> {
        let (program, Fault::Crash(point, Some(restart))) = (&trace.program, crash) else {
            return Vec::new();
        };
        let Some((crashed, from)) = time_of(trace, point) else {
            return Vec::new();
        };
        let until = from + restart;
        let refused = scheduled(program, crashed, from + 1, until - 1);
        let is_called = program.service_of(crashed).is_some_and(|service| {
            let mut triggers = service.triggers.iter();
            triggers.any(|trigger| matches!(trigger.kind, TriggerKind::Handle { .. }))
        });
        let is_endangered = |pass: &&InputPass| {
            let is_concerned = pass.input.instance == crashed || is_called && pass.calls_service;
            // A fault counts the visits of a step, so in a run with fewer inputs it would strike another one.
            let is_struck = pass.input.instance == crashed && pass.is_struck(trace);
            (is_struck || is_concerned && pass.input.at <= until && from <= pass.ends_at)
                && !refused.contains(&pass.input)
        };
        let endangered = Vec::from_iter(self.0.iter().filter(is_endangered));
        let lacking = selections(endangered.len()).into_iter().map(|selection| {
            let mut lost = Vec::from_iter(selection.into_iter().map(|index| endangered[index].input));
            lost.extend(&refused);
            lost.sort_shared();
            lost
        });
        let borders = endangered.iter().take(SELECTED_MAX).flat_map(|pass| &pass.borders);
        let mut borders = Vec::from_iter(borders.filter_map(|border| Some((time_of(trace, border)?.1, border))));
        borders.sort_shared_by_key(|(at, _)| at.abs_diff(from));
        let nearest = borders.into_iter().take(SELECTED_MAX);
        let crashes = nearest.map(|(_, border)| Reference::With(Fault::Crash(border.clone(), Some(*restart))));
        let lacking = lacking.filter(|lost| !lost.is_empty());
        lacking.map(Reference::Without).chain(crashes).collect()
    }
}

/// The process of a point, and the time at which it is there.
fn time_of(trace: &Trace, point: &Point) -> Option<(InstanceId, Millis)> {
    let side = if point.side == Side::During {
        Side::Before
    } else {
        point.side
    };
    let point = Point { side, ..point.clone() };
    let mut points = trace.crash_points.iter();
    let found = points.find(|own| own.point == point || own.also().as_ref() == Some(&point))?;
    Some((found.instance, found.at))
}

/// The inputs of a process from one time to another, both included.
fn scheduled(program: &Program, instance: InstanceId, from: Millis, until: Millis) -> Vec<Input> {
    let triggers = program.service_of(instance).into_iter().flat_map(|own| &own.triggers);
    let mut inputs = Vec::new();
    for (trigger, own) in (0..).zip(triggers) {
        if let TriggerKind::At { at, times, every } = own.kind {
            let first = ((from - at).max(0) + every.max(1) - 1) / every.max(1);
            let rounds = (first..Millis::from(times)).map(|round| at.saturating_add(round.saturating_mul(every)));
            let rounds = rounds.take_while(|at| (from..=until).contains(at));
            inputs.extend(rounds.map(|at| Input { at, instance, trigger }));
        }
    }
    inputs
}

/// Lists of indices below `count`. Of many inputs, either the first few are lost, because another instance serves the rest, or only the first and
/// the last can get through.
fn selections(count: usize) -> Vec<Vec<usize>> {
    let few = count.min(SELECTED_MAX);
    let of_bits = |bits: usize| Vec::from_iter((0..few).filter(|index| bits >> index & 1 == 1));
    let mut selections = Vec::new();
    if count > few {
        selections.extend([0..0, 0..count, 1..count, 0..count - 1, 1..count - 1].map(Vec::from_iter));
    }
    selections.extend((0..1 << few).map(of_bits));
    selections
}

impl InputPass {
    fn is_struck(&self, trace: &Trace) -> bool {
        let mut struck = trace
            .struck
            .iter()
            .flatten()
            .filter_map(|id| trace.events.get(*id as usize));
        struck.any(|event| {
            event.instance == Some(self.input.instance) && (self.input.at..=self.ends_at).contains(&event.at)
        })
    }

    fn of(trace: &Trace, pass: &Pass) -> Option<InputPass> {
        let program = &*trace.program;
        let (number, service, _) = program.process(pass.instance)?;
        let block = TriggerBlock::at(program, number, trace.history().step(*pass.steps.first()?)?.pc)?;
        let TriggerKind::At { at, every, times } = *block.kind(program) else {
            return None;
        };
        let events = Vec::from_iter(pass.steps.iter().filter_map(|id| trace.events.get(*id as usize)));
        let round = ((events.first()?.sent_at - at) / every.max(1)).min(Millis::from(times) - 1);
        let step = |event: &&Event| match event.kind {
            EventKind::Step { step, visit, line, .. } | EventKind::Buffered { step, visit, line } => {
                let instance = pass.instance;
                Some((StepId { instance, step, visit }, line, service.request(step, line)?))
            }
            _ => None,
        };
        let steps = Vec::from_iter(events.iter().filter_map(step));
        let before = |id: StepId| {
            let step = program.step_name(id)?;
            Some(Point {
                side: Side::Before,
                step,
            })
        };
        Some(InputPass {
            input: Input {
                at: at + round * every,
                instance: pass.instance,
                trigger: block.trigger,
            },
            ends_at: events.iter().map(|event| event.replied_at.unwrap_or(event.at)).max()?,
            calls_service: steps.iter().any(|(.., own)| matches!(own, Request::CallService { .. })),
            borders: borders(program, &steps).into_iter().filter_map(before).collect(),
        })
    }
}

/// A further input begins where a block writes again to the place of its first write. Two updates in a row belong together, as in a transfer.
fn borders(program: &Program, steps: &[(StepId, u32, &Request)]) -> Vec<StepId> {
    let target = |request: &Request| match *request {
        Request::CallService { service, .. } => Some((Some(service), Vec::new())),
        _ => Some((None, program.written_by(request))).filter(|(_, written)| !written.is_empty()),
    };
    let Some(first) = steps.iter().position(|(.., request)| target(request).is_some()) else {
        return Vec::new();
    };
    let is_sql = |request: &Request, is_it: fn(&Statement) -> bool| matches!(request, Request::Sql { statement, .. } if is_it(statement.main()));
    let begins = |pair: &&[(StepId, u32, &Request)]| {
        let ((.., previous), (_, line, request)) = (pair[0], pair[1]);
        let is_apart =
            matches!(previous, Request::Sleep(_)) || is_sql(previous, |own| matches!(own, Statement::Begin(_)));
        let is_change = is_sql(request, |own| {
            matches!(own, Statement::Update(_) | Statement::Delete(_))
        });
        target(request) == target(steps[first].2) && (!is_change || is_apart || line == steps[first].1)
    };
    steps[first..].windows(2).filter(begins).map(|pair| pair[1].0).collect()
}
