//! A click on the gutter of the program puts a crash after that line.

use super::previews::SnapPoints;
use super::snap_points::SnapPoint;
use super::state::TimelineState;
use super::update::{add, change, remove};
use crate::app::core::command::Command;
use crate::app::core::session::{MarkerId, Session};
use crate::model::program::{
    Fault, FaultKind, FaultLocation, InstanceId, Instruction, Point, RESTART_DEFAULT, Side, StepName,
};

/// A crash after the first visit that happened on a line; then after the next; after the last none.
pub fn click_gutter(state: &TimelineState, session: &Session, line: u32) -> Vec<Command> {
    if let Some((marker, own)) = crash_on_line(state, session, line) {
        return match next_visit(own, session.loaded.instance_of(marker), line) {
            Some(location) => change(session, marker, |fault| Some(fault.moved(&location))),
            None => remove(state, session, marker),
        };
    }
    let mut crash_points = session.loaded.run.trace.crash_points.iter();
    let happened = crash_points
        .find(|crash_point| crash_point.line == line && crash_point.point.side == Side::After)
        .map(|crash_point| crash_point.point.clone());
    let point = happened.or_else(|| first_visit(session, line));
    point.map_or_else(Vec::new, |point| {
        add(session, Fault::Crash(point, Some(RESTART_DEFAULT)))
    })
}

/// The next crash point of an instance after a line. It can belong to an item outside the excerpt, which has no snap point.
fn next_visit(marker: &SnapPoints, instance: Option<InstanceId>, line: u32) -> Option<FaultLocation> {
    let all = &marker.run.trace.crash_points;
    let now = marker.now.and_then(|now| marker.points.get(now)?.location.point());
    let passed = all
        .iter()
        .position(|found| Some(&found.point) == now.as_ref())
        .map_or(0, |index| index + 1);

    let mut later = all[passed..].iter().filter(|found| Some(found.instance) == instance);
    let next = later.find(|found| found.line == line && found.point.side == Side::After)?;
    Some(FaultLocation::Point(next.point.clone()))
}

fn is_after_line(point: &SnapPoint, line: u32) -> bool {
    point.line == line && matches!(&point.location, FaultLocation::Point(point) if point.side == Side::After)
}

/// The crash after a line's step: the selected one first.
fn crash_on_line<'a>(state: &'a TimelineState, session: &Session, line: u32) -> Option<(MarkerId, &'a SnapPoints)> {
    let crash = |marker: MarkerId| {
        let fault = &session.loaded.faults.get(marker)?.fault;
        let own = state.previews.snap_points.get(marker)?;
        let is_there = match own.now.and_then(|now| own.points.get(now)) {
            Some(point) => is_after_line(point, line),
            None => first_visit(session, line).is_some_and(|point| fault.location() == FaultLocation::Point(point)),
        };
        (is_there && fault.kind() == FaultKind::Crash).then_some((marker, own))
    };
    let selected = session.selected.and_then(crash);
    selected.or_else(|| (0..session.loaded.faults.len()).find_map(crash))
}

/// After the first visit of the step on a line, whether it happens or not.
fn first_visit(session: &Session, line: u32) -> Option<Point> {
    session.loaded.program().services.iter().find_map(|service| {
        let step = service.code.iter().find_map(|instruction| match instruction {
            Instruction::Step { step, line: own, .. } if *own == line => service.steps.get(usize::from(*step)),
            _ => None,
        })?;
        let step = StepName {
            service: service.name.clone(),
            instance: 1,
            step: step.clone(),
            visit: 1,
        };
        Some(Point {
            side: Side::After,
            step,
        })
    })
}
