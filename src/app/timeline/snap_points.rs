//! Snap points of a marker: the places where it can stand, in the run without it.
//!
//! A moving fault changes everything to its right, also the columns under the pointer; the run without it does not change.

use crate::base::fact::EventId;
use crate::base::sorting::{Inserting, SharedSort};
use crate::engine::simulation::trace::{CrashPoint, EventKind};
use crate::engine::simulation::{FaultFilter, InjectionSite, Trace};
use crate::export::columns::{HalfColumns, TimelineColumns};
use crate::judge::excerpt::step_of;
use crate::model::program::{Fault, FaultKind, FaultLocation, InstanceId, Point, Program, Side, StepId};
use std::collections::BTreeSet;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SnapPoint {
    pub location: FaultLocation,
    /// The other name of the same crash point.
    pub also: Option<Point>,
    pub position: HalfColumns,
    /// Line of the step that the location is named after; 0 for a time.
    pub line: u32,
}

/// The kind of places that a fault is moved to. One that strikes during a step goes between the steps like any other, unless the
/// previews are about faults during steps (`chosen`).
pub fn kind_of(fault: &Fault, chosen: &FaultFilter) -> Option<FaultFilter> {
    match FaultFilter::of(fault)? {
        own if own.site != InjectionSite::InFlight || own == *chosen => Some(own),
        _ => FaultFilter::of(&fault.with_side(Side::After)?),
    }
}

/// The snap points of a fault in the run without it.
pub fn of_fault(
    fault: &Fault,
    chosen: &FaultFilter,
    program: &Program,
    trace: &Trace,
    columns: &TimelineColumns,
) -> Vec<SnapPoint> {
    let location = fault.location();
    let (Some(kind), Some(own), Some(step)) = (kind_of(fault, chosen), FaultFilter::of(fault), location.step()) else {
        return times(columns);
    };
    let Some(instance) = program.instance(&step.service, step.instance) else {
        return Vec::new();
    };
    let mut points = of_instance(&kind, instance, program, trace, columns);
    if own != kind {
        let mut during = visits(&own, instance, program, trace, columns).into_iter();
        points.extend(during.find(|point| point.location == location));
        points.sort_shared_by_key(|point| point.position);
        spread(&mut points);
    }
    points
}

/// The snap points of an instance for one kind of fault.
pub fn of_instance(
    filter: &FaultFilter,
    instance: InstanceId,
    program: &Program,
    trace: &Trace,
    columns: &TimelineColumns,
) -> Vec<SnapPoint> {
    let mut points = match filter.site {
        InjectionSite::BetweenSteps => crash_points(instance, trace, columns),
        InjectionSite::InFlight | InjectionSite::Request => visits(filter, instance, program, trace, columns),
    };
    keep_excerpt(&mut points, program, trace, columns);
    spread(&mut points);
    points
}

/// Removes the points at the steps of items that are not followed.
fn keep_excerpt(points: &mut Vec<SnapPoint>, program: &Program, trace: &Trace, columns: &TimelineColumns) {
    let hidden = (0..).zip(&trace.events).filter(|(id, _)| !columns.shows(*id));
    let hidden: BTreeSet<StepId> = hidden.filter_map(|(_, event)| step_of(event)).inserted();
    if hidden.is_empty() {
        return;
    }
    points.retain(|point| {
        let step = point.location.step().and_then(|step| program.step_id(step));
        step.is_none_or(|step| !hidden.contains(&step))
    });
}

fn crash_points(instance: InstanceId, trace: &Trace, columns: &TimelineColumns) -> Vec<SnapPoint> {
    let own = trace
        .crash_points
        .iter()
        .filter(|crash_point| crash_point.instance == instance);
    let snap_point = |crash_point: &CrashPoint| SnapPoint {
        location: FaultLocation::Point(crash_point.point.clone()),
        also: crash_point.also(),
        position: columns.crash_point(crash_point.after, crash_point.at),
        line: crash_point.line,
    };
    own.map(snap_point).collect()
}

/// Every step of the instance, each visit that such a fault can strike.
fn visits(
    filter: &FaultFilter,
    instance: InstanceId,
    program: &Program,
    trace: &Trace,
    columns: &TimelineColumns,
) -> Vec<SnapPoint> {
    let own = trace.visits.iter().filter(|visit| visit.step.instance == instance);
    let steps = own.filter(|visit| filter.reaches(visit.injectable) && filter.fits(program, visit.step));
    let mut steps: BTreeSet<StepId> = steps.map(|visit| visit.step).inserted();
    // A request is lost or delayed right after it was sent, however long it takes.
    let on_its_way = !matches!(
        filter.kind,
        FaultKind::LoseReply | FaultKind::Refuse | FaultKind::Reorder
    );
    let mut points = Vec::new();
    for (id, event) in trace
        .events
        .iter()
        .enumerate()
        .filter(|(_, event)| event.instance == Some(instance))
    {
        let EventKind::Step { step, visit, line, .. } = event.kind else {
            continue;
        };
        let step = StepId { instance, step, visit };
        let named = steps.remove(&step).then(|| program.step_name(step)).flatten();
        let Some(named) = named else { continue };
        // A trace numbers its events with 32 bits.
        let id = id as EventId;
        points.push(SnapPoint {
            location: filter.location(named),
            also: None,
            position: if on_its_way {
                columns.on_its_way(id, event)
            } else {
                columns.middle(id)
            },
            line,
        });
    }
    points
}

/// Every instant at which something happens.
fn times(columns: &TimelineColumns) -> Vec<SnapPoint> {
    let mut points: Vec<SnapPoint> = Vec::new();
    for column in columns.iter().filter(|column| column.event.is_some()) {
        let location = FaultLocation::At(column.at);
        if points.last().is_some_and(|last| last.location == location) {
            continue;
        }
        let position = columns.at_time(column.at - 1);
        points.push(SnapPoint {
            location,
            also: None,
            position,
            line: 0,
        });
    }
    spread(&mut points);
    points
}

/// Keeps snap points apart: each is at least half a column right of the one before.
fn spread(points: &mut [SnapPoint]) {
    let mut least = HalfColumns::MIN;
    for point in points {
        point.position = point.position.max(least);
        least = point.position + 1;
    }
}

/// The snap point of a fault, by either name of its crash point.
pub fn index_of(fault: &Fault, points: &[SnapPoint]) -> Option<usize> {
    let location = fault.location();
    points.iter().position(|known| match &location {
        FaultLocation::Point(point) => known.location == location || known.also.as_ref() == Some(point),
        FaultLocation::Step(_) => known.location == location,
        FaultLocation::At(at) => matches!(known.location, FaultLocation::At(other) if other >= *at),
    })
}

/// The snap point nearest to a position; the earlier one of two.
pub fn nearest(points: &[SnapPoint], position: HalfColumns) -> Option<usize> {
    let distances = points.iter().map(|point| point.position.abs_diff(position));
    distances
        .enumerate()
        .min_by_key(|(_, distance)| *distance)
        .map(|(index, _)| index)
}
