//! The dots under a lane: the result of the fault at each other place.

use super::beside::{hint_extent, hinted, menu_offset};
use super::grid::Grid;
use super::rows::RowPlace;
use super::{HANDLE, LaneRow, Pin};
use crate::analysis::verdict::Verdict;
use crate::app::timeline::view::{Marker, PreviewCell, StripView, Timeline};
use crate::export::text_width;
use std::rc::Rc;

/// Least distance between two dots.
const APART: i32 = 11;
/// A dot takes the pointer this far to each side at most.
const REACH: i32 = 22;
/// A strip of this height has words beside all dots; a lower one only beside those that break.
const WORDY: i32 = 28;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dots {
    pub lane: usize,
    /// For screen readers: "Shop: Result of a fault at each point. 4 of 5 crash points hold."
    pub label: String,
    /// Middle and height of the strip, within its row.
    pub middle: i32,
    pub height: i32,
    pub list: Vec<Dot>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Dot {
    pub cell: PreviewCell,
    pub x: i32,
    /// Left and right edge of its target.
    pub reach: (i32, i32),
    /// The marker is on it.
    pub is_current: bool,
    /// True if the result is hidden: it is unknown, not yet revealed, or not caused by this fault.
    pub is_hollow: bool,
    /// Left edge of its word, if there is room for it.
    pub word: Option<i32>,
}

impl Dot {
    /// The place of each dot, and whether it fails.
    pub(super) fn places(dots: &[Dot]) -> Vec<(i32, bool)> {
        let fails = |dot: &Dot| dot.cell.verdict.is_some_and(|verdict| !verdict.is_healthy());
        dots.iter().map(|dot| (dot.x, fails(dot))).collect()
    }
}

pub fn of(timeline: &Timeline, grid: &Grid, place: &RowPlace) -> Option<Dots> {
    let lane = place.lane.filter(|_| place.strip > 0 && grid.rows.contains(place))?;
    let strip = timeline
        .lanes
        .get(lane)?
        .strip
        .as_ref()
        .filter(|strip| strip.is_shown && timeline.curtain.is_none())?;
    let mut list: Vec<Dot> = Vec::new();
    for (is_current, cell) in seen(strip, grid) {
        let spot = grid.spot_on(lane, grid.plan.dot_position(cell));
        if spot.line == place.line {
            let breaks = cell.verdict.is_some_and(|verdict| !verdict.is_healthy());
            list.push(Dot {
                cell: cell.clone(),
                x: list.last().map_or(spot.x, |last| spot.x.max(last.x + APART)),
                reach: (0, 0),
                is_current,
                is_hollow: cell.verdict.is_none() || timeline.head.hides_future || breaks && strip.breaks_anyway,
                word: None,
            });
        }
    }
    let places: Vec<i32> = list.iter().map(|dot| dot.x).collect();
    let others = timeline
        .markers
        .iter()
        .filter(|marker| marker.lane == lane && strip.marker != Some(marker.id));
    let mut handles: Vec<i32> = others.map(|marker| grid.spot_on(lane, marker.position).x).collect();
    handles.extend(list.iter().filter(|dot| dot.is_current).map(|dot| dot.x));
    if timeline
        .markers
        .iter()
        .any(|marker| marker.lane == lane && marker.selected && !marker.dragging)
    {
        handles.extend(handles.clone().into_iter().map(|x| x + menu_offset(grid.names, x)));
    }
    let hinted = hinted(timeline).map(|marker| &timeline.markers[marker]);
    let current = list.iter().find(|dot| dot.is_current);
    let hint = current.filter(|_| hinted.is_some_and(|marker| marker.lane == lane));
    let hint = hint.map(|dot| hint_extent(timeline, grid, dot.x, &Dot::places(&list)));
    for (index, dot) in list.iter_mut().enumerate() {
        let before = index
            .checked_sub(1)
            .map_or(REACH, |before| (dot.x - places[before]) / 2);
        let next = places.get(index + 1).copied().unwrap_or(grid.width);
        let reach = before.min((next - dot.x) / 2).clamp(APART / 2, REACH);
        dot.reach = (dot.x - reach, dot.x + reach);
        let left = dot.x + if handles.contains(&dot.x) { HANDLE + 7 } else { 8 };
        let right = left + text_width::bold(&dot.cell.word) + 6;
        let is_covered = hint.is_some_and(|(from, to)| left < to && from < right);
        let is_free =
            right <= next && !is_covered && !handles.iter().any(|x| (left - HANDLE..right + HANDLE).contains(x));
        let is_wanted =
            place.strip >= WORDY || place.strip >= 16 && dot.cell.verdict.is_some_and(|verdict| !verdict.is_healthy());
        dot.word = (is_free && is_wanted && !dot.is_hollow).then_some(left);
    }
    (!list.is_empty()).then(|| Dots {
        lane,
        label: strip.description.clone(),
        middle: place.strip_middle(),
        height: place.strip,
        list,
    })
}

/// The cells that are drawn, each with whether the marker is on it. A fold has one: the first that breaks something.
fn seen<'a>(strip: &'a StripView, grid: &Grid) -> Vec<(bool, &'a PreviewCell)> {
    let holds = |cell: &PreviewCell| cell.verdict.is_none_or(Verdict::is_healthy);
    let mut seen: Vec<(Option<usize>, (bool, &PreviewCell))> = Vec::new();
    for (index, cell) in strip.cells.iter().enumerate() {
        let fold = grid.plan.folds.iter().position(|fold| fold.hides(cell.place));
        let is_current = strip.current == Some(index);
        match seen.last_mut().filter(|(last, _)| fold.is_some() && *last == fold) {
            None => seen.push((fold, (is_current, cell))),
            Some((_, last)) if is_current || !last.0 && holds(last.1) && !holds(cell) => *last = (is_current, cell),
            Some(_) => {}
        }
    }
    seen.into_iter().map(|(_, cell)| cell).collect()
}

/// The place of a marker: on its dot if it has one.
pub fn marker(timeline: &Timeline, grid: &Grid, rows: &[Rc<LaneRow>], marker: &Marker) -> Option<Pin> {
    let own = rows
        .iter()
        .filter(|row| row.place.lane == Some(marker.lane) && timeline.fault_filter.marker == Some(marker.id));
    let mut on_dot = own.filter_map(|row| {
        let dot = row.dots.as_ref()?.list.iter().find(|dot| dot.is_current)?;
        Some(row.place.pin(dot.x))
    });
    on_dot.next().or_else(|| grid.pin(marker.lane, marker.position))
}
