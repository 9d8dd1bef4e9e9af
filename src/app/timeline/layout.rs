//! The timeline in pixels: a function of its view and of the room for it.
//!
//! No text is cut: a shape is as wide as its text, or has a shorter text. During a drag the columns that the runs have in common, the
//! lanes and the dots keep the places that they had before it.

use super::view::Timeline;
use crate::base::sorting::SharedSort;
use crate::export::columns::HalfColumns;
use crate::export::text_width;
use std::rc::Rc;

mod arrangement;
mod axis;
mod band;
mod beside;
mod calls;
mod carried;
mod dots;
mod fit;
mod grid;
mod lines;
mod names;
mod packing;
mod room;
mod rows;
mod shape;
mod sight;
mod slots;
mod steps;
mod tracks;

pub use band::{Band, has_spare_crash};
pub use beside::{BUTTON, MarkerTag, MarkerTags};
pub use carried::CarriedStep;
pub use dots::{Dot, Dots};
pub use names::ICON;
pub use room::TimelineRoom;
pub use rows::RowPlace;
pub use shape::{AFTER_NAME, Figure, Shape, Text, TimelineWire};
pub use sight::{HARM_SIGN, ScrollSign, Sight};

use grid::Grid;

/// Radius of a marker's handle.
pub const HANDLE: i32 = 16;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sheet {
    pub width: i32,
    pub height: i32,
    /// Width of the names, left of the drawing.
    pub names: i32,
    /// From top to bottom, without gaps.
    pub rows: Vec<Rc<LaneRow>>,
    /// Idle spans and folds, under the lanes.
    pub breaks: Rc<[Shape]>,
    pub wires: Rc<[TimelineWire]>,
    /// The curtain, and the signs of folds that have no label.
    pub cover: Rc<[Shape]>,
    /// One for each marker; none if its lane is not drawn.
    pub markers: Vec<Option<Pin>>,
    /// One for each marker.
    pub tags: Vec<MarkerTags>,
    /// One for each place of the spare crash.
    pub spare: Vec<Option<Pin>>,
    /// Distance of the play head from the left end.
    pub head: i32,
    /// Top and bottom of the row of the step before the play head.
    pub head_row: (i32, i32),
    /// The step before the play head is folded away to fit the window.
    pub hides_head: bool,

    grid: Rc<Grid>,
}

/// The axis, a lane or, on a phone, the divider between two lines.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LaneRow {
    pub place: RowPlace,
    /// Left of the drawing.
    pub names: Vec<Text>,
    /// Measured from the top of the row.
    pub shapes: Vec<Shape>,
    pub dots: Option<Rc<Dots>>,
    /// On an axis: the labels of play head and folds.
    pub flags: Vec<Shape>,
}

/// A marker's handle, and the upper end of its stem.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Pin {
    pub x: i32,
    pub y: i32,
    pub top: i32,
    line: usize,
}

impl Sheet {
    /// `resting` is the sheet as it was before a drag.
    #[cfg(feature = "test-rooms")]
    pub fn of(timeline: &Timeline, room: TimelineRoom, resting: Option<&Sheet>) -> Sheet {
        let resting = resting.filter(|_| timeline.dragging).map(|sheet| &*sheet.grid);
        let grid = match resting {
            Some(resting) => arrangement::dragged(timeline, room, resting),
            None => arrangement::fitting(timeline, room),
        };
        Sheet::on(timeline, grid, resting)
    }

    fn on(timeline: &Timeline, grid: Grid, resting: Option<&Grid>) -> Sheet {
        let still = resting.unwrap_or(&grid);
        let packed = tracks::packed(timeline, &grid);
        let row = |place: &RowPlace| {
            let lane = place.lane.and_then(|lane| timeline.lanes.get(lane));
            let shapes = match lane {
                Some(lane) if place.tracks == 0 => steps::shapes(timeline, &grid, place, lane),
                Some(lane) => tracks::shapes(timeline, &grid, place, lane, &packed),
                // A dead-letter queue that only the run before the drag has used.
                None if place.lane.is_some() => Vec::new(),
                None => axis::shapes(timeline, &grid, place),
            };
            let dots = dots::of(timeline, still, place).map(Rc::new);
            LaneRow {
                place: *place,
                names: lane.map_or_else(Vec::new, |lane| {
                    names::texts(grid.heights, grid.is_narrow, place, lane, dots.is_some())
                }),
                shapes,
                dots,
                flags: axis::flags(timeline, &grid, place),
            }
        };
        let mut rows: Vec<LaneRow> = grid.rows.iter().map(row).collect();
        // A handle that is dragged to the last lane stays whole.
        let inside = |pin: Pin| Pin {
            y: pin.y.min(grid.height() - HANDLE),
            ..pin
        };
        let pin = |marker| dots::marker(timeline, still, &rows, marker).map(|pin| inside(pin.below_texts(&rows)));
        let markers: Vec<Option<Pin>> = timeline.markers.iter().map(pin).collect();
        let tags = label_markers_and_dots(timeline, still, &markers, &mut rows);
        let spare = timeline
            .spare
            .iter()
            .map(|(lane, position)| still.pin(*lane, *position));
        let wires = tracks::wires(timeline, &grid, &packed)
            .into_iter()
            .chain(calls::wires(timeline, &grid))
            .chain(axis::head_line(timeline, &grid));
        Sheet {
            width: grid.width,
            height: grid.height(),
            names: grid.names,
            breaks: axis::breaks(timeline, &grid).into(),
            wires: wires.map(|wire| behind_texts(wire, &rows)).collect(),
            cover: axis::cover(timeline, &grid).into(),
            spare: spare.collect(),
            head: axis::head(timeline, &grid).x,
            head_row: head_row(timeline, &grid),
            hides_head: grid.hides(timeline.head.position),

            markers,
            tags,
            rows: rows.into_iter().map(Rc::new).collect(),
            grid: Rc::new(grid),
        }
    }

    /// The edge between two columns that is nearest to a point.
    pub fn position_at(&self, x: i32, y: i32) -> HalfColumns {
        self.grid.position_at(self.row_at(y).map_or(0, |row| row.place.line), x)
    }

    /// Top and bottom of the first row with a crash point that fails.
    pub fn failing_row(&self) -> Option<(i32, i32)> {
        let fails = |dot: &Dot| dot.cell.verdict.is_some_and(|verdict| verdict.kind().is_some());
        let row = self
            .rows
            .iter()
            .find(|row| row.dots.iter().flat_map(|dots| &dots.list).any(fails))?;
        Some((row.place.top, row.place.top + row.place.height))
    }

    /// Lane and position of the dot nearest to a point: on the nearest lane that has dots; of two, on the lane `own`.
    pub fn dot_at(&self, own: usize, x: i32, y: i32) -> Option<(usize, HalfColumns)> {
        let distance = |place: &RowPlace| (place.top - y).max(y + 1 - place.top - place.height).max(0);
        let dotted = self.rows.iter().filter(|row| row.dots.is_some());
        let row = dotted.min_by_key(|row| (distance(&row.place), row.place.lane != Some(own)))?;
        let dot = row.dots.as_ref()?.list.iter().min_by_key(|dot| (dot.x - x).abs())?;
        Some((row.place.lane?, dot.cell.position))
    }

    /// Index of the place of the spare crash that is nearest to a point on the lanes.
    pub fn spare_at(&self, x: i32, y: i32) -> Option<usize> {
        let is_on_lanes = x >= self.names - HANDLE
            && self
                .row_at(y)
                .is_some_and(|row| row.place.top > 0 || row.place.lane.is_some());
        let pins = self.spare.iter().enumerate().filter(|_| is_on_lanes);
        let pins = pins.filter_map(|(index, pin)| Some((index, (*pin)?)));
        let nearest = pins.min_by_key(|(_, pin)| ((pin.top.midpoint(pin.y) - y).abs(), (pin.x - x).abs()));
        nearest.map(|(index, _)| index)
    }

    fn row_at(&self, y: i32) -> Option<&Rc<LaneRow>> {
        let is_under = |row: &&Rc<LaneRow>| (row.place.top..row.place.top + row.place.height).contains(&y);
        self.rows.iter().find(is_under)
    }
}

/// Returns the tags of the markers, and gives the dots the words that have room beside them.
fn label_markers_and_dots(
    timeline: &Timeline,
    grid: &Grid,
    pins: &[Option<Pin>],
    rows: &mut [LaneRow],
) -> Vec<MarkerTags> {
    let mut tags = vec![MarkerTags::default(); pins.len()];
    for row in rows {
        let place = row.place;
        let in_row = pins.iter().enumerate().filter_map(|(index, pin)| {
            let pin = pin.filter(|pin| (pin.line, Some(timeline.markers[index].lane)) == (place.line, place.lane))?;
            Some((index, pin.x))
        });
        let (markers, handles): (Vec<usize>, Vec<i32>) = in_row.unzip();

        let dots = row.dots.as_ref().map_or(&[][..], |dots| &dots.list);
        let mut covered = Vec::new();
        for (&index, &x) in markers.iter().zip(&handles) {
            tags[index] = MarkerTags::of(timeline, grid, (&timeline.markers[index], x), dots, &handles);
            covered.push(tags[index].extent(x));
        }
        if let Some(dots) = &mut row.dots {
            Rc::make_mut(dots).label(grid, &handles, &covered);
        }
    }
    tags
}

fn head_row(timeline: &Timeline, grid: &Grid) -> (i32, i32) {
    let (line, position) = (axis::head(timeline, grid).line, timeline.head.position);
    let has_step = |lane: &super::view::Lane| lane.blocks.iter().any(|block| 2 * block.column as i32 + 2 == position);
    let own = timeline
        .lanes
        .iter()
        .position(has_step)
        .and_then(|lane| grid.row(line, lane));
    let row = own.or_else(|| grid.rows.iter().find(|row| row.line == line && row.lane.is_some()));
    row.map_or((0, 0), |row| (row.top, row.top + row.height))
}

/// Leaves a gap in a line where it crosses a text.
fn behind_texts(mut wire: TimelineWire, rows: &[LaneRow]) -> TimelineWire {
    if wire.source.is_some() {
        return wire;
    }
    let (top, bottom) = (wire.from.min(wire.to), wire.from.max(wire.to));
    for row in rows
        .iter()
        .filter(|row| row.place.top < bottom && top < row.place.top + row.place.height)
    {
        let near = row
            .shapes
            .iter()
            .filter(|shape| (shape.x..=shape.right()).contains(&wire.x));
        let crossed = near
            .flat_map(|shape| &shape.texts)
            .filter(|text| text.is_crossed_at(wire.x));
        let gaps = crossed.map(|text| (row.place.top + text.y - 10, row.place.top + text.y + 3));
        let dots = row.dots.iter().flat_map(|dots| &dots.list);
        let is_crossed = |dot: &&Dot| {
            dot.word
                .is_some_and(|left| (left..=left + text_width::bold(&dot.cell.word)).contains(&wire.x))
        };
        let word_middle = |dot: &Dot| row.place.top + row.place.dots_middle() + HANDLE * i32::from(dot.has_word_below);
        let gaps = gaps.chain(
            dots.filter(is_crossed)
                .map(word_middle)
                .map(|middle| (middle - 6, middle + 7)),
        );
        wire.gaps.extend(gaps.filter(|gap| top < gap.0 && gap.1 < bottom));
    }
    wire.gaps.sort_shared();
    wire
}
