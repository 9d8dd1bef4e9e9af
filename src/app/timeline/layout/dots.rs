//! The dots under a lane: the result of the fault at each other place.

use super::beside::{drag_hint, hinted, menu_offset, overlaps};
use super::grid::Grid;
use super::rows::RowPlace;
use super::{HANDLE, LaneRow, Pin};
use crate::analysis::verdict::Verdict;
use crate::app::timeline::view::{Marker, PreviewCell, StripView, Timeline};
use crate::export::text_width;
use std::rc::Rc;

/// Least distance between two dots.
const APART: i32 = 11;
const RADIUS: i32 = 5;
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
    /// The stretches that the hint leaves free: the dots, and the words of those that fail elsewhere.
    pub(super) fn taken(dots: &[Dot]) -> Vec<(i32, i32)> {
        let words = dots
            .iter()
            .filter(|dot| dot.fails() && !dot.is_current)
            .filter_map(|dot| Some(dot.word_from(dot.word?)));
        dots.iter()
            .map(|dot| (dot.x - RADIUS, dot.x + RADIUS))
            .chain(words)
            .collect()
    }

    fn fails(&self) -> bool {
        self.cell.verdict.is_some_and(|verdict| !verdict.is_healthy())
    }

    fn word_from(&self, left: i32) -> (i32, i32) {
        (left, left + text_width::bold(&self.cell.word) + 1)
    }

    /// Puts the word right of the dot. That of a failure may also stand left of it.
    fn label(&mut self, handles: &[i32], taken: &mut Vec<(i32, i32)>) {
        let apart = if handles.contains(&self.x) { HANDLE + 7 } else { 8 };
        let left = (self.fails() && !self.is_current).then(|| self.x - apart - text_width::bold(&self.cell.word));
        self.word = [self.x + apart]
            .into_iter()
            .chain(left)
            .find(|start| !overlaps(self.word_from(*start), taken));
        taken.extend(self.word.map(|start| self.word_from(start)));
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

    for (index, dot) in list.iter_mut().enumerate() {
        let before = index
            .checked_sub(1)
            .map_or(REACH, |before| (dot.x - places[before]) / 2);
        let next = places.get(index + 1).copied().unwrap_or(grid.width);
        let reach = before.min((next - dot.x) / 2).clamp(APART / 2, REACH);
        dot.reach = (dot.x - reach, dot.x + reach);
    }

    // Failures get their words first, then the hint its place, then the other dots what is left.
    let mut taken = Dot::taken(&list);
    taken.extend([(i32::MIN, grid.names), (grid.width, i32::MAX)]);
    taken.extend(handles.iter().map(|x| (x - HANDLE - RADIUS, x + HANDLE)));
    let has_word = |dot: &Dot| !dot.is_hollow && (place.strip >= WORDY || place.strip >= 16 && dot.fails());
    for dot in list
        .iter_mut()
        .filter(|dot| has_word(dot) && dot.fails() && !dot.is_current)
    {
        dot.label(&handles, &mut taken);
    }
    if hinted(timeline).is_some_and(|marker| timeline.markers[marker].lane == lane)
        && let Some(current) = list.iter().find(|dot| dot.is_current)
    {
        taken.extend(drag_hint(timeline, grid, current.x, &Dot::taken(&list)).map(|hint| hint.extent));
    }
    for dot in list.iter_mut().filter(|dot| has_word(dot) && dot.word.is_none()) {
        dot.label(&handles, &mut taken);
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
