//! Every change of a marker is an edit of its fault line in the text.

use super::drag::Drag;
use super::keys::MarkerKey;
use super::landing::{self, Landing};
use super::message::TimelineMessage;
use super::service_crash;
use super::snap_points::{self, SnapPoint};
use super::state::{TimelineState, process_of};
use super::step_move;
use crate::app::core::command::{Command, Effect, Preference};
use crate::app::core::lanes::{self, LaneOwner};
use crate::app::core::scenario::{JudgedRun, LoadedScenario};
use crate::app::core::session::{MarkerId, NoticeKind, Overlay, Session};
use crate::base::texts;
use crate::base::value::Name;
use crate::engine::simulation::FaultFilter;
use crate::export::columns::HalfColumns;
use crate::judge::describe;
use crate::language::edit;
use crate::model::program::part::Part;
use crate::model::program::{Fault, FaultLocation, InstanceId};
use std::rc::Rc;

/// Real time without a move that counts as a pause in a drag.
const PAUSE_MS: u32 = 100;

/// Steps of the zoom; at 0 the run fits.
const ZOOM_MIN: i32 = -2;
const ZOOM_MAX: i32 = 12;

/// Snap points that a page key moves by.
const PAGE: isize = 5;

pub fn update(state: &mut TimelineState, message: TimelineMessage, session: &Session) -> Vec<Command> {
    match message {
        TimelineMessage::PutMarker { lane, point } => put_at(state, session, lane, point),
        TimelineMessage::AddMarker { lane, point } => add_at(state, session, lane, point),
        TimelineMessage::AddFault(filter) => add_where_it_matters(state, session, &filter),
        TimelineMessage::DropCrash { lane, position } => drop_crash(session, lane, position),
        TimelineMessage::CrashService(service) => strike(state, session, service, service_crash::moved_crash(session)),
        TimelineMessage::DropOnBox { marker, part } => match Part::find(session.loaded.program(), &part) {
            Some(Part::Service(service)) if session.has_menus() => {
                let mut commands = strike(state, session, service, marker);
                commands.extend(end_drag_hint(state));
                commands
            }
            _ => Vec::new(),
        },
        TimelineMessage::NudgeMarker { marker, later } => nudge(state, session, marker, if later { 1 } else { -1 }),
        TimelineMessage::Key { marker, key } => press(state, session, marker, key),
        TimelineMessage::SetFaultFilter(filter) => set_fault_filter(state, session, filter),
        TimelineMessage::SetKind { marker, kind } => change(session, marker, |fault| {
            fault.with_kind(kind, other_party(session, fault))
        }),
        TimelineMessage::SetSide { marker, side } => change(session, marker, |fault| fault.with_side(side)),
        TimelineMessage::SetRestart { marker, restart } => change(session, marker, |fault| fault.with_restart(restart)),
        TimelineMessage::SetDuration { marker, duration } => {
            change(session, marker, |fault| fault.with_duration(duration))
        }
        TimelineMessage::SetAllLater { marker, all } => change(session, marker, |fault| fault.with_repetition(all)),
        TimelineMessage::RemoveMarker(marker) => remove(state, session, marker),
        TimelineMessage::DropStep(drop) => step_move::drop_step(drop, session),
        TimelineMessage::MoveStep { later } => step_move::press(&mut state.keyed_step, later, session),
        TimelineMessage::DragStart(marker) => start_drag(state, session, marker),
        TimelineMessage::DragTo(position) => drag_to(state, None, position),
        TimelineMessage::DragOver { lane, position } => {
            let own = state
                .drag
                .as_ref()
                .and_then(|drag| drag.before.instance_of(drag.marker));
            let over = process_of(lane, session).filter(|over| Some(*over) != own);
            drag_to(state, over, position)
        }
        TimelineMessage::DragAway => preview(state.drag.as_mut().and_then(Drag::back)),
        TimelineMessage::DragEnd => end_drag(state),
        TimelineMessage::DragCancel => {
            let drag = state.drag.take();
            drag.map(|_| Command::EndPreview { keep: false }).into_iter().collect()
        }
        TimelineMessage::Zoom(by) => {
            let zoom = if by == 0 { 0 } else { state.zoom.saturating_add(by) };
            state.zoom = zoom.clamp(ZOOM_MIN, ZOOM_MAX);
            state.is_unfolded &= by > 0;
            Vec::new()
        }
        TimelineMessage::Unfold => {
            state.is_unfolded = true;
            Vec::new()
        }
        TimelineMessage::OpenPass(column) => {
            state.opened_column = Some(column);
            Vec::new()
        }
        TimelineMessage::Scrub(position) => vec![Command::MovePlayHead(session.head_at(position))],
    }
}

/// Returns the notice that is shown if fault lines cannot be edited now.
fn locked(session: &Session) -> Option<Vec<Command>> {
    let is_outdated = session.is_outdated();
    is_outdated.then(|| vec![Command::Notify(NoticeKind::ErrorsFirst)])
}

/// A selected marker of another kind of fault is no longer what the previews are about.
fn set_fault_filter(state: &mut TimelineState, session: &Session, filter: FaultFilter) -> Vec<Command> {
    if filter == state.fault_filter {
        return Vec::new();
    }
    let selected = session.selected.and_then(|marker| session.loaded.faults.get(marker));
    let is_other = selected.is_some_and(|line| snap_points::kind_of(&line.fault, &filter).as_ref() != Some(&filter));
    state.chosen_filter = Some(filter);
    is_other.then_some(Command::Select(None)).into_iter().collect()
}

/// Moves the previewed marker to a snap point, or puts the previewed fault there in place of the one that it replaces. Without
/// either it adds the fault.
fn put_at(state: &TimelineState, session: &Session, lane: usize, point: usize) -> Vec<Command> {
    let found = state.strip(lane, session).and_then(|strip| strip.points.get(point));
    match (
        found.map(|point| &point.location),
        state.previews.marker,
        state.previews.replaced,
    ) {
        (None, ..) => Vec::new(),
        (Some(location), Some(marker), _) => change(session, marker, |fault| Some(fault.moved(location))),
        (Some(location), None, Some(marker)) => change(session, marker, |_| state.fault_filter.fault_at(location)),
        (Some(_), None, None) => add_at(state, session, lane, point),
    }
}

fn add_at(state: &TimelineState, session: &Session, lane: usize, point: usize) -> Vec<Command> {
    let found = state.strip(lane, session).and_then(|strip| strip.points.get(point));
    let fault = found.and_then(|point| state.fault_filter.fault_at(&point.location));
    fault.map_or_else(Vec::new, |fault| add(session, fault))
}

/// The snap points of an instance for a kind of fault at which the run has no fault of that kind, and the text not this very fault.
fn free_points(session: &Session, run: &JudgedRun, filter: &FaultFilter, instance: InstanceId) -> Vec<SnapPoint> {
    let loaded = &session.loaded;
    let mut points = snap_points::of_instance(filter, instance, loaded.program(), &run.trace, &run.columns);
    let same = || run.trace.faults().iter().filter(|fault| fault.kind() == filter.kind);
    let is_written = |fault: Fault| loaded.faults.iter().any(|line| line.fault == fault);
    points.retain(|point| same().all(|fault| fault.location() != point.location));
    points.retain(|point| !filter.fault_at(&point.location).is_some_and(is_written));
    points
}

fn add_where_it_matters(state: &TimelineState, session: &Session, filter: &FaultFilter) -> Vec<Command> {
    let added = land(session, filter, &session.loaded.run);
    let is_good = added
        .as_ref()
        .is_some_and(|added| added.flaws.is_none() || added.is_harmful() && !added.displaces_fault());
    if !is_good && let Some(commands) = replace_fault(state, session, filter, added.as_ref()) {
        return commands;
    }
    match added {
        Some(added) => add(session, added.fault),
        None => vec![Command::Notify(NoticeKind::AboutEdit(
            texts::no_points(session.language).into(),
        ))],
    }
}

fn land(session: &Session, filter: &FaultFilter, run: &JudgedRun) -> Option<Landing> {
    let instances = lanes::instances(&session.loaded).into_iter();
    let free = instances.flat_map(|instance| free_points(session, run, filter, instance));
    landing::best(session, filter, run, free.collect())
}

/// Puts the new fault in the place of the selected or the last one, unless the `added` one is as good.
fn replace_fault(
    state: &TimelineState,
    session: &Session,
    filter: &FaultFilter,
    added: Option<&Landing>,
) -> Option<Vec<Command>> {
    let (loaded, language) = (&session.loaded, session.language);
    let marker = session
        .selected
        .or(loaded.faults.len().checked_sub(1))
        .filter(|_| !session.is_outdated())?;
    let alone = land(session, filter, &state.previews.snap_points.get(marker)?.run)?;
    let is_broken = loaded.run.verdict().kind().is_some();
    let hides_failure = added.is_none_or(|added| is_broken && !added.is_harmful());
    if !alone.is_harmful() && !hides_failure {
        return None;
    }

    let present = &loaded.faults.get(marker)?.fault;
    let replaced = describe::fault(present, loaded.program(), language);
    if is_broken && !alone.is_harmful() && filter.fault_at(&present.location()).as_ref() == Some(present) {
        let notice = NoticeKind::AboutEdit(texts::fault_no_other_place(language, &replaced).into());
        return Some(vec![Command::Notify(notice), Command::Do(Effect::FocusMarker(marker))]);
    }

    let notice = NoticeKind::AboutEdit(texts::fault_replaced(language, &replaced).into());
    let mut commands = change(session, marker, |_| Some(alone.fault));
    commands.extend([Command::Notify(notice), Command::Do(Effect::FocusMarker(marker))]);
    Some(commands)
}

fn drop_crash(session: &Session, lane: usize, position: HalfColumns) -> Vec<Command> {
    let points = process_of(lane, session)
        .map(|instance| free_points(session, &session.loaded.run, &FaultFilter::CRASH, instance))
        .unwrap_or_default();
    let fault =
        snap_points::nearest(&points, position).and_then(|point| FaultFilter::CRASH.fault_at(&points[point].location));
    fault.map_or_else(Vec::new, |fault| add(session, fault))
}

/// Moves a marker to the worst point of a service, or adds a crash there. The play head goes to the step that decides.
fn strike(state: &TimelineState, session: &Session, service: u16, marker: Option<MarkerId>) -> Vec<Command> {
    if let Some(notice) = locked(session) {
        return notice;
    }
    let Some(fault) = service_crash::at_worst_point(state, session, service, marker) else {
        let name = Part::Service(service).name(session.loaded.program());
        return vec![Command::Notify(NoticeKind::AboutEdit(
            texts::no_point_in_service(session.language, &name).into(),
        ))];
    };
    let text = match marker {
        Some(marker) => edit::replace(&session.text, session.loaded.faults[marker].line, &fault),
        None => edit::insert(&session.text, &fault).0,
    };
    let text = text.into();
    vec![
        Command::Show(None),
        Command::MoveFault(text),
        Command::SelectFault { fault, focus: true },
    ]
}

pub(super) fn add(session: &Session, fault: Fault) -> Vec<Command> {
    locked(session).unwrap_or_else(|| {
        let (text, _) = edit::insert(&session.text, &fault);
        vec![Command::Edit(text.into()), Command::SelectFault { fault, focus: true }]
    })
}

fn move_to(state: &TimelineState, session: &Session, marker: MarkerId, point: usize) -> Vec<Command> {
    let own = state.previews.snap_points.get(marker);
    match own.and_then(|own| own.points.get(point)).cloned() {
        Some(point) => change(session, marker, |fault| Some(fault.moved(&point.location))),
        None => Vec::new(),
    }
}

/// Moves a marker by a number of snap points, or to the last one. A marker that is not reached goes to the first or last one.
fn nudge(state: &TimelineState, session: &Session, marker: MarkerId, by: isize) -> Vec<Command> {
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

fn press(state: &mut TimelineState, session: &Session, marker: MarkerId, key: MarkerKey) -> Vec<Command> {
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
                Some(location) => return change(session, marker, |fault| Some(fault.moved(&location))),
                // A slider that goes up gets a larger value.
                None if is_down => -1,
                None => 1,
            }
        }
        MarkerKey::CancelDrag => return update(state, TimelineMessage::DragCancel, session),
        MarkerKey::Delete => return remove(state, session, marker),
        MarkerKey::Menu => return vec![Command::Show(Some(Overlay::Menu(marker)))],
    };
    nudge(state, session, marker, by)
}

/// The place of a marker in the strip of the next process below or above, as near as possible; none if there is no other process.
fn beside(state: &TimelineState, session: &Session, marker: MarkerId, is_below: bool) -> Option<FaultLocation> {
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

pub(super) fn change(
    session: &Session,
    marker: MarkerId,
    change: impl FnOnce(&Fault) -> Option<Fault>,
) -> Vec<Command> {
    let line = session.loaded.faults.get(marker);
    let Some((fault, line)) = line.and_then(|line| Some((change(&line.fault)?, line.line))) else {
        return Vec::new();
    };
    locked(session).unwrap_or_else(|| {
        vec![
            Command::Edit(edit::replace(&session.text, line, &fault).into()),
            Command::Select(Some(marker)),
        ]
    })
}

/// Removes a marker and moves the focus to the next marker. After the last marker, the focus moves to its cell.
pub(super) fn remove(state: &TimelineState, session: &Session, marker: MarkerId) -> Vec<Command> {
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
fn cell_of(state: &TimelineState, session: &Session, marker: MarkerId) -> Option<(usize, usize)> {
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

// --- Dragging ---------------------------------------------------------------------------------------------------------

fn start_drag(state: &mut TimelineState, session: &Session, marker: MarkerId) -> Vec<Command> {
    locked(session).unwrap_or_else(|| {
        state.drag = Drag::start(&session.loaded, &state.previews, marker);
        let mut commands = vec![Command::Show(None), Command::Select(Some(marker))];
        commands.extend(state.drag.as_ref().map(|_| Command::StartPreview));
        commands
    })
}

fn drag_to(state: &mut TimelineState, over: Option<InstanceId>, position: HalfColumns) -> Vec<Command> {
    let Some(mut drag) = state.drag.take() else {
        return Vec::new();
    };
    let shown = drag.to(over, position, &state.previews);
    state.drag = Some(drag);
    preview(shown)
}

fn preview(shown: Option<Rc<LoadedScenario>>) -> Vec<Command> {
    let show = |loaded| vec![Command::Preview(loaded), Command::Do(Effect::AwaitPause(PAUSE_MS))];
    shown.map(show).unwrap_or_default()
}

/// One step that can be undone, whatever way the marker went.
fn end_drag(state: &mut TimelineState) -> Vec<Command> {
    let Some(drag) = state.drag.take() else {
        return Vec::new();
    };
    let keep = drag.has_moved();
    let mut commands = vec![Command::EndPreview { keep }];
    if keep {
        commands.push(Command::Select(Some(drag.marker)));
        commands.extend(end_drag_hint(state));
    }
    commands
}

fn end_drag_hint(state: &mut TimelineState) -> Option<Command> {
    let was_done = std::mem::replace(&mut state.first_drag_done, true);
    (!was_done).then_some(Command::Do(Effect::Store(Preference::FirstDragDone)))
}
