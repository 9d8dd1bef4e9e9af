//! The dots under a lane: the result of the fault at each other place.

use super::grid::Grid;
use super::rows::{LABELLED_STRIP, MARKED_STRIP, RowPlace};
use super::slots::DOTS_APART;
use super::{HANDLE, LaneRow, Pin};
use crate::app::timeline::view::{Marker, PreviewCell, StripView, Timeline};
use crate::export::text_width;
use crate::judge::verdict::Verdict;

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
    /// Distance of the dots above that middle.
    pub rise: i32,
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
    /// The word stands below the dot, not beside it.
    pub has_word_below: bool,
}

impl Dot {
    pub fn fails(&self) -> bool {
        !self.is_hollow && self.cell.verdict.is_some_and(|verdict| verdict.kind().is_some())
    }

    fn word_width(&self) -> i32 {
        text_width::bold(&self.cell.word) + 1
    }

    /// Puts the word at the first of these distances from the dot at which it covers nothing.
    fn put_word(&mut self, distances: &[i32], taken: &mut Vec<(i32, i32)>) -> bool {
        let width = self.word_width();
        let mut starts = distances.iter().map(|distance| self.x + distance);
        self.word = starts.find(|start| taken.iter().all(|(from, to)| start + width <= *from || to <= start));
        taken.extend(self.word.map(|start| (start - RADIUS, start + width + RADIUS)));
        self.word.is_some()
    }
}

impl Dots {
    /// Gives words to the dots that fail and, if all of those have one, to the others. `handles` are the places of the markers in this
    /// row, and `tags` the stretches that they cover with their words.
    pub(super) fn label(&mut self, grid: &Grid, handles: &[i32], tags: &[(i32, i32)]) {
        const GAP: i32 = 8;
        if self.height < LABELLED_STRIP {
            return;
        }
        let outside = [(i32::MIN, grid.names), (grid.width, i32::MAX)];
        let mut below = [&outside[..], tags].concat();
        let mut beside = if self.rise > 0 { outside.to_vec() } else { below.clone() };
        beside.extend(self.list.iter().map(|dot| (dot.x - RADIUS, dot.x + RADIUS)));
        beside.extend(handles.iter().map(|x| (x - HANDLE - 2, x + HANDLE + 2)));

        let mut has_all = true;
        for dot in self.list.iter_mut().filter(|dot| dot.fails() && !dot.is_current) {
            let width = dot.word_width();
            if dot.put_word(&[GAP, -GAP - width], &mut beside) {
                continue;
            }
            // The word points away from a handle, whose buttons would cover it.
            let mut distances = [-2, -width / 2, 2 - width];
            if handles.iter().all(|x| *x > dot.x) {
                distances.reverse();
            }
            dot.has_word_below = self.height >= MARKED_STRIP && dot.put_word(&distances, &mut below);
            has_all &= dot.has_word_below;
        }

        if has_all && self.height >= WORDY {
            for dot in self
                .list
                .iter_mut()
                .filter(|dot| !dot.is_hollow && !dot.fails() && !dot.is_current)
            {
                dot.put_word(&[GAP], &mut beside);
            }
        }
    }
}

/// The dots of a row, still without words.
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
            list.push(Dot {
                cell: cell.clone(),
                x: list.last().map_or(spot.x, |last| spot.x.max(last.x + DOTS_APART)),
                reach: (0, 0),
                is_current,
                is_hollow: cell.verdict.is_none() || timeline.head.hides_future || cell.changes_nothing,
                word: None,
                has_word_below: false,
            });
        }
    }
    let places: Vec<i32> = list.iter().map(|dot| dot.x).collect();
    for (index, dot) in list.iter_mut().enumerate() {
        let before = index
            .checked_sub(1)
            .map_or(REACH, |before| (dot.x - places[before]) / 2);
        let next = places.get(index + 1).copied().unwrap_or(grid.width);
        let reach = before.min((next - dot.x) / 2).clamp(DOTS_APART / 2, REACH);
        dot.reach = (dot.x - reach, dot.x + reach);
    }

    (!list.is_empty()).then(|| Dots {
        lane,
        label: strip.description.clone(),
        middle: place.strip_middle(),
        height: place.strip,
        rise: place.strip_middle() - place.dots_middle(),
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
pub fn marker(timeline: &Timeline, grid: &Grid, rows: &[LaneRow], marker: &Marker) -> Option<Pin> {
    let own = rows
        .iter()
        .filter(|row| row.place.lane == Some(marker.lane) && timeline.fault_filter.marker == Some(marker.id));
    let mut on_dot = own.filter_map(|row| {
        let dot = row.dots.as_ref()?.list.iter().find(|dot| dot.is_current)?;
        Some(row.place.pin(dot.x))
    });
    on_dot.next().or_else(|| grid.pin(marker.lane, marker.position))
}
