//! The faults as markers, and the places for a crash in a run that has none.

use super::{Marker, NotReached, TimelineContext};
use crate::app::core::lanes::{self, LaneOwner};
use crate::app::core::session::MarkerId;
use crate::app::timeline::harm::HarmAmount;
use crate::export::columns::HalfColumns;
use crate::judge::describe;
use crate::model::program::{Fault, FaultKind, FaultLocation, Point, Side};

/// Places for the spare crash at most.
const SPARE_MAX: usize = 600;

/// Lane and position of each crash point, unless the run has a crash.
pub(super) fn spare(context: &TimelineContext<'_>) -> Vec<(usize, HalfColumns)> {
    let has_crash = context.faults.iter().any(|fault| fault.kind() == FaultKind::Crash);
    let points = context
        .run
        .trace
        .crash_points
        .iter()
        .take(if has_crash { 0 } else { SPARE_MAX });
    let places = points.filter_map(|point| {
        let lane = context.lane(LaneOwner::Instance(point.instance))?;
        Some((lane, context.run.columns.crash_point(point.after, point.at)))
    });
    places.collect()
}

pub(super) fn markers(context: &TimelineContext<'_>) -> (Vec<Marker>, Vec<NotReached>) {
    let mut markers = Vec::new();
    let mut not_reached = Vec::new();
    for (id, line) in context.loaded.faults.iter().enumerate() {
        match marker(context, id, &line.fault, line.line) {
            Some(marker) => markers.push(marker),
            None => not_reached.push(NotReached {
                id,
                text: describe::missing_fault(
                    &line.fault,
                    &context.program.missing_site(&line.fault),
                    context.program,
                    context.language,
                ),
                line: line.line,
                selected: context.session.selected == Some(id),
            }),
        }
    }
    if let Some(culprit) = culprit(context, &markers) {
        markers[culprit].blamed_for = Some(context.run.verdict());
    }
    (markers, not_reached)
}

/// Returns the index of a marker without which the harm does not happen, if the dots are about one that has no part in it.
fn culprit(context: &TimelineContext<'_>, markers: &[Marker]) -> Option<usize> {
    let (previews, harm) = (&context.state.previews, HarmAmount::of(&context.run.assessment));
    let is_needed = |marker: MarkerId| {
        let without = previews
            .snap_points
            .get(marker)
            .map(|points| HarmAmount::of(&points.run.assessment));
        without.is_some_and(|without| !harm.is_of_same_kind(&without) || harm.exceeds(&without))
    };
    if context.run.findings().is_empty() || previews.marker.is_some_and(is_needed) {
        return None;
    }
    markers.iter().position(|marker| is_needed(marker.id))
}

/// A marker on the timeline; none if the run does not get to it.
fn marker(context: &TimelineContext<'_>, id: MarkerId, fault: &Fault, line: u32) -> Option<Marker> {
    let lane = lane_of(context, fault)?;
    let (points, now) = context.state.snap_points(id)?;
    let dragging = context.state.drag.as_ref().is_some_and(|drag| drag.marker == id);
    let position = match now.and_then(|now| points.get(now)) {
        Some(point) if dragging || struck(context, id).is_some() => point.position,
        _ => fallback(context, fault, struck(context, id)?),
    };
    let kind = fault.kind();
    let neighbour = |by: isize| {
        let point = points.get(now?.checked_add_signed(by)?)?;
        Some(describe::short_place(&point.location, context.language))
    };
    Some(Marker {
        id,
        lane,
        position,
        kind,
        symbol: kind.symbol(),
        label: describe::marker(fault, context.program, context.language),
        value_text: context.describe_fault(fault),
        max: points.len().saturating_sub(1),
        now: now.unwrap_or(0),
        selected: context.session.selected == Some(id),
        dragging,
        blamed_for: None,
        has_dots: fault.location().step().is_some(),
        short: describe::short_place(&fault.location(), context.language),
        earlier: neighbour(-1),
        later: neighbour(1),
        line,
    })
}

fn struck(context: &TimelineContext<'_>, id: MarkerId) -> Option<u32> {
    context.run.trace.struck.get(id).copied().flatten()
}

/// Position of a fault that is on no snap point.
fn fallback(context: &TimelineContext<'_>, fault: &Fault, struck: u32) -> HalfColumns {
    match fault.location() {
        FaultLocation::Step(_) | FaultLocation::Point(Point { side: Side::During, .. }) => {
            context.run.columns.middle(struck)
        }
        _ => context.run.columns.before(struck),
    }
}

/// The lane of a fault: its instance's, or that of the party it names.
fn lane_of(context: &TimelineContext<'_>, fault: &Fault) -> Option<usize> {
    if let Some(process) = fault.process() {
        let instance = context.program.instance(&process.service, process.instance)?;
        return context.lane(LaneOwner::Instance(instance));
    }
    let known = fault
        .parties()
        .into_iter()
        .filter_map(|name| context.program.party(name));
    known
        .flat_map(|party| lanes::of_party(context.program, &context.lanes, party))
        .next()
}
