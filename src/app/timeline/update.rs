//! Every change of a marker is an edit of its fault line in the text.

use super::drag::Drag;
use super::keys::MarkerKey;
use super::message::Message;
use super::previews::SnapPoints;
use super::snap_points::{self, SnapPoint};
use super::state::{State, process_of};
use crate::app::core::command::{Command, Effect, Preference};
use crate::app::core::lanes::{self, LaneOwner};
use crate::app::core::session::{MarkerId, NoticeKind, Overlay, Session};
use crate::columns::HalfColumns;
use crate::language::edit;
use crate::program::{
    Fault, FaultKind, FaultLocation, InstanceId, Instruction, Point, RESTART_DEFAULT, Side, StepName,
};
use crate::simulation::FaultFilter;
use crate::value::Name;

/// Real time without a move that counts as a pause in a drag.
const PAUSE_MS: u32 = 100;

/// Steps of the zoom; at 0 the run fits.
const ZOOM_MIN: i32 = -2;
const ZOOM_MAX: i32 = 12;

/// Snap points that a page key moves by.
const PAGE: isize = 5;

pub fn update(state: &mut State, message: Message, session: &Session) -> Vec<Command> {
    match message {
        Message::PutMarker { lane, point } => put_at(state, session, lane, point),
        Message::AddMarker { lane, point } => add_at(state, session, lane, point),
        Message::AddCrash => add_crash(session),
        Message::MoveMarker { marker, point } => move_to(state, session, marker, point),
        Message::NudgeMarker { marker, later } => nudge(state, session, marker, if later { 1 } else { -1 }),
        Message::Key { marker, key } => press(state, session, marker, key),
        Message::SetFaultFilter(filter) => set_fault_filter(state, session, filter),
        Message::SetKind { marker, kind } => change(state, session, marker, |fault| {
            fault.with_kind(kind, other_party(session, fault))
        }),
        Message::SetSide { marker, side } => change(state, session, marker, |fault| fault.with_side(side)),
        Message::SetRestart { marker, restart } => change(state, session, marker, |fault| fault.with_restart(restart)),
        Message::SetDuration { marker, duration } => {
            change(state, session, marker, |fault| fault.with_duration(duration))
        }
        Message::SetAllLater { marker, all } => change(state, session, marker, |fault| fault.with_repetition(all)),
        Message::RemoveMarker(marker) => remove(state, session, marker),
        Message::DragStart(marker) => start_drag(state, session, marker),
        Message::DragTo(position) => drag_to(state, None, position),
        Message::DragOver { lane, position } => {
            let own = state
                .drag
                .as_ref()
                .and_then(|drag| drag.before.instance_of(drag.marker));
            let over = process_of(lane, session).filter(|over| Some(*over) != own);
            drag_to(state, over, position)
        }
        Message::DragEnd => end_drag(state),
        Message::DragCancel => {
            let drag = state.drag.take();
            drag.map(|_| Command::EndPreview { keep: false }).into_iter().collect()
        }
        Message::Zoom(by) => {
            let zoom = if by == 0 { 0 } else { state.zoom.saturating_add(by) };
            state.zoom = zoom.clamp(ZOOM_MIN, ZOOM_MAX);
            Vec::new()
        }
        Message::Scrub(position) => vec![Command::MovePlayHead(session.head_at(position))],
    }
}

/// Returns the notice that is shown if fault lines cannot be edited now.
fn locked(session: &Session) -> Option<Vec<Command>> {
    let is_outdated = session.is_outdated();
    is_outdated.then(|| vec![Command::Notify(NoticeKind::ErrorsFirst)])
}

/// A selected marker of another kind of fault is no longer what the previews are about.
fn set_fault_filter(state: &mut State, session: &Session, filter: FaultFilter) -> Vec<Command> {
    if filter == state.fault_filter {
        return Vec::new();
    }
    let selected = session.selected.and_then(|marker| session.loaded.faults.get(marker));
    let is_other = selected.is_some_and(|line| FaultFilter::of(&line.fault).as_ref() != Some(&filter));
    state.fault_filter = filter;
    is_other.then_some(Command::Select(None)).into_iter().collect()
}

/// Moves the previewed marker to a snap point. Adds a fault if no marker is previewed.
fn put_at(state: &mut State, session: &Session, lane: usize, point: usize) -> Vec<Command> {
    let Some(marker) = state.previews.marker else {
        return add_at(state, session, lane, point);
    };
    let found = state.strip(lane, session).and_then(|strip| strip.points.get(point));
    match found.map(|point| point.location.clone()) {
        Some(location) => change(state, session, marker, |fault| Some(fault.moved(&location))),
        None => Vec::new(),
    }
}

fn add_at(state: &State, session: &Session, lane: usize, point: usize) -> Vec<Command> {
    let found = state.strip(lane, session).and_then(|strip| strip.points.get(point));
    let fault = found.and_then(|point| state.fault_filter.fault_at(&point.location));
    fault.map_or_else(Vec::new, |fault| add(session, fault))
}

/// Takes the free crash point that is nearest to the play head. At the end of the run it takes the first one after a step that
/// follows the other faults: an earlier crash could prevent them.
fn add_crash(session: &Session) -> Vec<Command> {
    let (loaded, run) = (&session.loaded, &session.loaded.run);
    let is_free = |point: &Point| {
        loaded
            .faults
            .iter()
            .all(|line| line.fault.location().point().as_ref() != Some(point))
    };
    let free = run
        .trace
        .crash_points
        .iter()
        .filter(|crash_point| is_free(&crash_point.point));
    let last_fault = run.trace.struck.iter().flatten().max().copied();
    let nearest = free.min_by_key(|crash_point| match session.is_at_end() {
        true => 2 * i32::from(crash_point.after < last_fault) + i32::from(crash_point.point.side == Side::Before),
        false => (run.columns.crash_point(crash_point.after, crash_point.at) - session.head_position()).abs(),
    });
    nearest.map_or_else(Vec::new, |crash_point| {
        add(session, Fault::Crash(crash_point.point.clone(), Some(RESTART_DEFAULT)))
    })
}

fn add(session: &Session, fault: Fault) -> Vec<Command> {
    locked(session).unwrap_or_else(|| {
        let (text, _) = edit::insert(&session.text, &fault);
        vec![Command::Edit(text.into()), Command::SelectFault { fault, focus: true }]
    })
}

fn move_to(state: &mut State, session: &Session, marker: MarkerId, point: usize) -> Vec<Command> {
    let own = state.previews.snap_points.get(marker);
    match own.and_then(|own| own.points.get(point)).cloned() {
        Some(point) => change(state, session, marker, |fault| Some(fault.moved(&point.location))),
        None => Vec::new(),
    }
}

/// Moves a marker by a number of snap points, or to the last one. A marker that is not reached goes to the first or last one.
fn nudge(state: &mut State, session: &Session, marker: MarkerId, by: isize) -> Vec<Command> {
    let own = state.previews.snap_points.get(marker);
    let Some((own, last)) = own.and_then(|own| Some((own, own.points.len().checked_sub(1)?))) else {
        return Vec::new();
    };
    let point = match own.now {
        Some(now) => now.saturating_add_signed(by).min(last),
        None if by < 0 => last,
        None => 0,
    };
    move_to(state, session, marker, point)
}

fn press(state: &mut State, session: &Session, marker: MarkerId, key: MarkerKey) -> Vec<Command> {
    let by = match key {
        MarkerKey::Left => -1,
        MarkerKey::Right => 1,
        MarkerKey::PageDown => -PAGE,
        MarkerKey::PageUp => PAGE,
        MarkerKey::Home => isize::MIN,
        MarkerKey::End => isize::MAX,
        MarkerKey::Up | MarkerKey::Down => {
            let is_down = key == MarkerKey::Down;
            match beside(state, session, marker, is_down) {
                Some(location) => return change(state, session, marker, |fault| Some(fault.moved(&location))),
                // A slider that goes up gets a larger value.
                None if is_down => -1,
                None => 1,
            }
        }
        MarkerKey::CancelDrag => return update(state, Message::DragCancel, session),
        MarkerKey::Delete => return remove(state, session, marker),
        MarkerKey::Menu => return vec![Command::Show(Some(Overlay::Menu(marker)))],
    };
    nudge(state, session, marker, by)
}

/// The place of a marker in the strip of the next process below or above, as near as possible; none if there is no other process.
fn beside(state: &State, session: &Session, marker: MarkerId, is_below: bool) -> Option<FaultLocation> {
    let (points, now) = state.snap_points(marker)?;
    let position = points.get(now?)?.position;
    let own = session.loaded.instance_of(marker)?;
    let lanes = lanes::of(&session.loaded).into_iter().filter_map(|lane| match lane {
        LaneOwner::Instance(instance) => Some(instance),
        _ => None,
    });
    let has_points = |instance: &InstanceId| !state.previews.points_of(*instance, marker).is_empty();
    let processes: Vec<InstanceId> = lanes.filter(has_points).collect();
    let index = processes.iter().position(|instance| *instance == own)?;
    let count = processes.len();
    // After the last one follows the first.
    let next = processes[if is_below { index + 1 } else { index + count - 1 } % count];
    let points = state.previews.points_of(next, marker);
    let point = points.get(snap_points::nearest(points, position)?)?;
    (count > 1).then(|| point.location.clone())
}

fn change(
    state: &mut State,
    session: &Session,
    marker: MarkerId,
    change: impl FnOnce(&Fault) -> Option<Fault>,
) -> Vec<Command> {
    let line = session.loaded.faults.get(marker);
    let Some((fault, line)) = line.and_then(|line| Some((change(&line.fault)?, line.line))) else {
        return Vec::new();
    };
    locked(session).unwrap_or_else(|| {
        state.reveals = Some(marker);
        vec![
            Command::Edit(edit::replace(&session.text, line, &fault).into()),
            Command::Select(Some(marker)),
        ]
    })
}

/// Removes a marker and moves the focus to the next marker. After the last marker, the focus moves to its cell.
fn remove(state: &State, session: &Session, marker: MarkerId) -> Vec<Command> {
    let markers = session.loaded.faults.len();
    let Some(line) = session.loaded.faults.get(marker).map(|line| line.line) else {
        return Vec::new();
    };
    locked(session).unwrap_or_else(|| {
        let focus = match markers.checked_sub(2) {
            Some(last) => Some(Effect::FocusMarker(marker.min(last))),
            None => cell_of(state, session, marker).map(|(lane, point)| Effect::FocusCell { lane, point }),
        };
        let edited = [
            Command::Select(None),
            Command::Show(None),
            Command::Edit(edit::remove(&session.text, line).into()),
        ];
        edited.into_iter().chain(focus.map(Command::Do)).collect()
    })
}

/// The lane and the snap point of a marker on an instance's lane. Both are still there when it is gone: snap points belong to the
/// run without it.
fn cell_of(state: &State, session: &Session, marker: MarkerId) -> Option<(usize, usize)> {
    let lane = LaneOwner::Instance(session.loaded.instance_of(marker)?);
    let index = lanes::of(&session.loaded).iter().position(|other| *other == lane)?;
    Some((index, state.previews.snap_points.get(marker)?.now.unwrap_or(0)))
}

/// The party of the step that a fault is named after.
fn other_party(session: &Session, fault: &Fault) -> Option<Name> {
    let program = session.loaded.program();
    let party = program.party_of_step(fault.location().step()?)?;
    Some(program.party_name(party).clone())
}

// --- The gutter of the program ----------------------------------------------------------------------------------------

/// A crash after the first visit that happened on a line; then after the next; after the last none.
pub fn click_gutter(state: &mut State, session: &Session, line: u32) -> Vec<Command> {
    if let Some((marker, own)) = crash_on_line(state, session, line) {
        let later = own.now.map_or(0, |now| now + 1);
        let mut points = own.points.iter().enumerate().skip(later);
        let next = points.find(|(_, point)| is_after_line(point, line));
        return match next.map(|(index, _)| index) {
            Some(point) => move_to(state, session, marker, point),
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

fn is_after_line(point: &SnapPoint, line: u32) -> bool {
    point.line == line && matches!(&point.location, FaultLocation::Point(point) if point.side == Side::After)
}

/// The crash after a line's step: the selected one first.
fn crash_on_line<'a>(state: &'a State, session: &Session, line: u32) -> Option<(MarkerId, &'a SnapPoints)> {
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

// --- Dragging ---------------------------------------------------------------------------------------------------------

fn start_drag(state: &mut State, session: &Session, marker: MarkerId) -> Vec<Command> {
    locked(session).unwrap_or_else(|| {
        state.drag = Drag::start(&session.loaded, &state.previews, marker);
        let mut commands = vec![Command::Show(None), Command::Select(Some(marker))];
        commands.extend(state.drag.as_ref().map(|_| Command::StartPreview));
        commands
    })
}

fn drag_to(state: &mut State, over: Option<InstanceId>, position: HalfColumns) -> Vec<Command> {
    let Some(mut drag) = state.drag.take() else {
        return Vec::new();
    };
    let shown = drag.to(over, position, &state.previews);
    state.drag = Some(drag);
    let show = |loaded| vec![Command::Preview(loaded), Command::Do(Effect::AwaitPause(PAUSE_MS))];
    shown.map(show).unwrap_or_default()
}

/// One step that can be undone, whatever way the marker went.
fn end_drag(state: &mut State) -> Vec<Command> {
    let Some(drag) = state.drag.take() else {
        return Vec::new();
    };
    let keep = drag.has_moved();
    let mut commands = vec![Command::EndPreview { keep }];
    if keep {
        commands.push(Command::Select(Some(drag.marker)));
        if !state.first_drag_done {
            state.first_drag_done = true;
            commands.push(Command::Do(Effect::Store(Preference::FirstDragDone)));
        }
    }
    commands
}
