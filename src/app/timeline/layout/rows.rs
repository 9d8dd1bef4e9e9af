//! Heights of the lanes, and their names.

use super::fit::Plan;
use super::grid::Grid;
use super::shape::Text;
use super::{HANDLE, Pin, Room, tracks};
use crate::app::run_view::blocks::BlockClass;
use crate::app::timeline::view::{BarKind, BlockForm, Lane, LaneKind, PreviewCell, Timeline};
use crate::columns::{HalfColumns, label};

pub const AXIS: i32 = 32;
/// Height of the line under the lanes. It is in sight before lanes get more air.
const FOOT: i32 = 24;
const DIVIDER: i32 = 20;
/// Room for the hint below the first marker.
pub const HINT: i32 = 34;
/// Lanes are not squeezed for less room than this: the page scrolls anyway.
const ROOM_MIN: i32 = 230;
/// Width of a store's icon with its space.
pub const ICON: i32 = 21;
/// Tracks of one lane at most.
const TRACKS_MAX: usize = 4;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Heights {
    step: i32,
    /// Free space above and below the steps.
    air: i32,
    strip: i32,
    /// A track with the space to the next.
    pub track: i32,
    tracks_max: usize,
    /// Lanes have room for what a drag can bring, and idle lanes are drawn.
    is_ample: bool,
    /// Only the lanes of the decisive events, and the tables.
    is_essential: bool,
}

const ROOMY: Heights = Heights {
    step: 44,
    air: 8,
    strip: 30,
    track: 26,
    tracks_max: TRACKS_MAX,
    is_ample: true,
    is_essential: false,
};
const USUAL: Heights = Heights {
    step: 34,
    air: 4,
    strip: 16,
    track: 22,
    tracks_max: 3,
    ..ROOMY
};
const AIRY: Heights = Heights { air: 7, ..USUAL };
const SNUG: Heights = Heights {
    step: 30,
    air: 3,
    strip: 10,
    track: 20,
    is_ample: false,
    ..USUAL
};
const FEW: Heights = Heights { tracks_max: 1, ..SNUG };
const LOW: Heights = Heights {
    step: 18,
    strip: 8,
    track: 18,
    ..FEW
};
const ESSENTIAL: Heights = Heights {
    is_essential: true,
    ..LOW
};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct RowPlace {
    /// None for the axis and for a divider.
    pub lane: Option<usize>,
    pub line: usize,
    pub top: i32,
    pub height: i32,
    /// Top and height of the steps or the tracks, within the row.
    pub content: (i32, i32),
    /// Number of tracks; 0 for a process.
    pub tracks: usize,
    /// Height of the strip below the content.
    pub strip: i32,
    pub has_hint: bool,
}

impl RowPlace {
    /// Middle of the strip, within the row.
    pub fn strip_middle(&self) -> i32 {
        self.height - i32::from(self.has_hint) * HINT - self.strip / 2 - 1
    }

    pub fn strip_y(&self) -> i32 {
        self.top + self.strip_middle()
    }

    pub fn pin(&self, x: i32) -> Pin {
        Pin {
            x,
            y: self.strip_y(),
            top: self.top + self.content.0 - 3,
        }
    }
}

impl Heights {
    /// The largest heights with which all lanes are in sight.
    pub fn fitting(timeline: &Timeline, room: Room) -> Heights {
        if room.is_narrow {
            return Heights {
                tracks_max: 1,
                is_ample: false,
                ..USUAL
            };
        }
        if timeline.zoom > 0 || timeline.is_unfolded {
            return USUAL;
        }
        let fits = |heights: &Heights| {
            let last = heights.rows(timeline).last().map_or(0, |row| row.top + row.height);
            let foot = if heights.air > USUAL.air { FOOT } else { 0 };
            last + foot <= room.height.max(ROOM_MIN)
        };
        [ROOMY, AIRY, USUAL, SNUG, FEW, LOW]
            .into_iter()
            .find(fits)
            .unwrap_or(ESSENTIAL)
    }

    pub fn is_low(self) -> bool {
        self.step < SNUG.step
    }

    /// The axis and the lanes of a timeline with one line.
    pub fn rows(self, timeline: &Timeline) -> Vec<RowPlace> {
        let axis = RowPlace {
            height: AXIS,
            ..RowPlace::default()
        };
        let shown = (0..timeline.lanes.len()).filter(|lane| self.shows(timeline, *lane));
        let lanes = shown.map(|lane| {
            self.row(
                timeline,
                lane,
                is_marked(timeline, lane),
                cells(timeline, lane).next().is_some(),
            )
        });
        stacked(std::iter::once(axis).chain(lanes).collect())
    }

    fn shows(self, timeline: &Timeline, index: usize) -> bool {
        let lane = &timeline.lanes[index];
        let is_decisive = |column: u32| {
            timeline
                .columns
                .get(column as usize)
                .is_some_and(|column| column.is_decisive)
        };
        let is_idle = match self.is_essential {
            true => {
                !lane.blocks.iter().any(|block| is_decisive(block.column))
                    && !lane.tracks.iter().any(|track| track.is_decisive)
            }
            false => lane.blocks.is_empty() && lane.tracks.is_empty(),
        };
        let is_needed = lane.kind == LaneKind::Table
            || !lane.moments.is_empty()
            || lane.spans.iter().any(|span| span.event.is_some());
        self.is_ample || !is_idle || is_needed || is_marked(timeline, index)
    }

    fn row(self, timeline: &Timeline, index: usize, is_marked: bool, has_dots: bool) -> RowPlace {
        let lane = &timeline.lanes[index];
        let tracks = match lane.kind {
            LaneKind::Instance => 0,
            _ => {
                let reserve = if self.is_ample { lane.reserve } else { 0 };
                let decisive = lane.tracks.iter().take_while(|track| track.is_decisive).count();
                let least = tracks::needed(&lane.tracks[..decisive], self.tracks_max.max(2));
                tracks::needed(&lane.tracks, self.tracks_max)
                    .max(reserve.min(self.tracks_max))
                    .max(least)
                    .max(1)
            }
        };
        let (air, content) = match tracks {
            0 => (self.air, self.step),
            _ => (0, tracks as i32 * self.track), // at most TRACKS_MAX
        };
        let strip = match (is_marked, has_dots) {
            (true, _) => self.strip.max(2 * HANDLE),
            // One strip has room for the words that explain the dots.
            (false, true) if index == 0 && timeline.markers.is_empty() => self.strip.max(USUAL.strip),
            (false, true) => self.strip,
            (false, false) => 0,
        };
        let is_hinted = timeline
            .markers
            .iter()
            .any(|marker| marker.lane == index && timeline.hint == Some(marker.id));
        let has_hint = is_hinted && is_marked && self.is_ample;
        RowPlace {
            lane: Some(index),
            height: content + 2 * air + strip + i32::from(has_hint) * HINT,
            content: (air, content),
            tracks,
            strip,
            has_hint,
            ..RowPlace::default()
        }
    }
}

fn is_marked(timeline: &Timeline, lane: usize) -> bool {
    timeline.markers.iter().any(|marker| marker.lane == lane)
}

fn cells(timeline: &Timeline, lane: usize) -> impl Iterator<Item = &PreviewCell> {
    let strip = timeline.lanes[lane].strip.iter().filter(|strip| strip.is_shown);
    strip.flat_map(|strip| strip.cells.iter())
}

fn stacked(mut rows: Vec<RowPlace>) -> Vec<RowPlace> {
    let mut top = 0;
    for row in &mut rows {
        row.top = top;
        top += row.height;
    }
    rows
}

/// The rows of a phone: in each line the processes that work there, and the stores with a refusal or a breach. `resting` are the rows
/// before a drag.
pub fn in_lines(timeline: &Timeline, heights: Heights, plan: &Plan, resting: &[RowPlace]) -> Vec<RowPlace> {
    let last = plan.slots.last().map_or(0, |slot| slot.own.line);
    let line_of = |column: usize| plan.slots.get(column).map_or(last, |slot| slot.own.line);
    let line_at = |position: HalfColumns| line_of(usize::try_from((position - 1) / 2).unwrap_or(0));
    let has = |index: usize, line: usize| {
        let lane: &Lane = &timeline.lanes[index];
        let has_block = lane.blocks.iter().any(|block| {
            let slot = plan.slots.get(block.column as usize).filter(|slot| !slot.is_folded);
            let is_seen =
                block.form != BlockForm::Absent && (block.form != BlockForm::Minor || block.class == BlockClass::Error);
            slot.is_some_and(|slot| is_seen && slot.start.map_or(slot.own, |(_, start)| start).line == line)
        });
        let mut breaches = lane
            .tracks
            .iter()
            .flat_map(|track| &track.bars)
            .filter(|bar| bar.kind.is_breach());
        has_block
            || breaches.any(|bar| {
                line == if bar.kind == BarKind::Missing || bar.event.is_none() {
                    last
                } else {
                    line_at(bar.from)
                }
            })
            || lane.notes.iter().any(|note| line_of(note.column as usize) == line)
            || lane.kind != LaneKind::Instance && lane.spans.iter().any(|span| line_at(span.from) == line)
    };
    // The line of the last frozen column may get more rows; those before it stay as they are.
    let open = plan.frozen.checked_sub(1).map_or(0, line_of);
    let mut rows: Vec<RowPlace> = resting.iter().copied().filter(|row| row.line <= open).collect();
    for line in open..=last {
        if !rows.iter().any(|row| row.line == line) {
            let first = plan.slots.iter().find(|slot| slot.own.line == line);
            let has_words = first.is_some_and(|slot| slot.is_break || slot.is_folded);
            rows.push(RowPlace {
                line,
                height: if line > 0 && has_words { DIVIDER } else { 8 },
                ..RowPlace::default()
            });
        }
        for lane in 0..timeline.lanes.len() {
            let is_marked = timeline
                .markers
                .iter()
                .any(|marker| marker.lane == lane && line_at(marker.position) == line);
            let is_new = !rows.iter().any(|row| (row.line, row.lane) == (line, Some(lane)));
            // A dot before the first step of a line can have the position of the line before.
            let has_dots = cells(timeline, lane).any(|cell| [cell.place, cell.place + 1].map(line_at).contains(&line));
            if is_new && (is_marked || has(lane, line)) {
                rows.push(RowPlace {
                    line,
                    ..heights.row(timeline, lane, is_marked, has_dots)
                });
            }
        }
    }
    stacked(rows)
}

fn gutter(is_narrow: bool) -> i32 {
    if is_narrow { 10 } else { 16 }
}

fn strip_label(lane: &Lane, is_narrow: bool) -> Option<&'static str> {
    let strip = lane.strip.as_ref().filter(|strip| strip.is_shown)?;
    Some(if is_narrow { strip.short_label } else { strip.label })
}

/// Width of the widest name.
pub fn names_width(timeline: &Timeline, room: Room) -> i32 {
    let width = |lane: &Lane| match lane.kind {
        LaneKind::Instance => {
            label::bold_width(&lane.name).max(strip_label(lane, room.is_narrow).map_or(0, label::width))
        }
        _ => label::width(&lane.name) + ICON,
    };
    // On a wide page the tools stand above the names.
    let least = if room.is_narrow { 60 } else { 112 };
    timeline.lanes.iter().map(width).max().unwrap_or(0).max(least) + gutter(room.is_narrow) + 4
}

/// The name of a lane, and that of its strip if there is room for it.
pub fn names(grid: &Grid, place: &RowPlace, lane: &Lane) -> Vec<Text> {
    let x = gutter(grid.is_narrow);
    let name = match place.tracks {
        0 => Text::new("strong", x, place.content.0 + place.content.1 / 2, &lane.name),
        _ => Text::new("quiet", x + ICON, grid.heights.track / 2, &lane.name),
    };
    let strip = strip_label(lane, grid.is_narrow).filter(|_| place.strip >= USUAL.strip);
    let strip = strip.map(|label| Text::new("quiet", x, place.strip_middle(), label));
    std::iter::once(name).chain(strip).collect()
}
