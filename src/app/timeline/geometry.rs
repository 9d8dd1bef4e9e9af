//! Heights of the timeline's parts, in pixels. Sideways [`Scale`](crate::columns::Scale) decides.
//!
//! A drag must not change them: they depend on the lanes, and on the faults as they were before the drag.

use super::view::{Lane, LaneKind, Timeline};

/// Height of the row of times above the lanes.
pub const AXIS: i32 = 26;
/// Height of a row of messages or table contents, with the space to the next.
pub const BAR: i32 = 24;
pub const CELL: i32 = 28;
pub const HANDLE: i32 = 34;
/// Height of a step; a service that is alone has more room.
const BLOCK: i32 = 42;
const BLOCK_ALONE: i32 = 60;
/// Free space above and below a lane's content, and between its parts.
const GAP: i32 = 6;
/// Height of a lane's name where it stands above the lane.
const NAME: i32 = 22;

/// Window size and user settings for the layout of the lanes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct LaneLayout {
    /// A narrow window: names stand above their lanes, and a service without a fault is one line.
    pub is_narrow: bool,
    /// The lane that was opened in spite of that.
    pub opened: Option<usize>,
}

/// Positions of the parts of one lane, measured from the lane's own top edge. Parts that a lane lacks have no height.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct LaneShape {
    /// Distance of the lane's top edge from the top of the axis.
    pub top: i32,
    pub height: i32,
    /// The lane is one line.
    pub is_closed: bool,
    pub handles: i32,
    pub blocks: i32,
    /// Height of a step.
    pub block: i32,
    pub bars: i32,
    /// Top edge of the strip, or of where it would be.
    pub strip: i32,
    /// Ends of the arrows from above and from below.
    pub touch: (i32, i32),
}

impl LaneLayout {
    pub fn shapes(self, timeline: &Timeline) -> Vec<LaneShape> {
        let processes = timeline.lanes.iter().filter(|lane| lane.kind == LaneKind::Instance);
        let block = match processes.count() {
            1 if !self.is_narrow => BLOCK_ALONE,
            _ => BLOCK,
        };
        let mut top = AXIS;
        let mut shapes = Vec::with_capacity(timeline.lanes.len());
        for (index, lane) in timeline.lanes.iter().enumerate() {
            let is_marked = timeline.markers.iter().any(|marker| marker.lane == index);
            let is_closed = self.is_narrow && lane.is_quiet && self.opened != Some(index);
            let shape = LaneShape {
                top,
                is_closed,
                ..self.shape(lane, is_marked, is_closed, block)
            };
            top += shape.height;
            shapes.push(shape);
        }
        shapes
    }

    fn shape(self, lane: &Lane, is_marked: bool, is_closed: bool, block: i32) -> LaneShape {
        let mut next = if self.is_narrow { NAME } else { GAP };
        let mut take = |height: i32| {
            let start = next;
            if height > 0 {
                next += height + GAP;
            }
            start
        };
        // A marker stands on the strip; a lane without one has room for it above.
        let above = take(if is_marked && lane.strip.is_none() { HANDLE } else { 0 });
        let is_process = lane.kind == LaneKind::Instance;
        let blocks = take(if is_process && !is_closed { block } else { 0 });
        let rows = i32::try_from(lane.rows).unwrap_or(1) * BAR;
        let bars = take(if is_process { 0 } else { rows });
        let touch = match (is_process, is_closed) {
            (true, true) => (blocks, blocks),
            (true, false) => (blocks, blocks + block),
            (false, _) => (bars, bars + rows),
        };
        let strip = take(if lane.strip.is_some() && !is_closed { CELL } else { 0 });
        let handles = match lane.strip {
            Some(_) => strip + CELL / 2,
            None => above + HANDLE / 2,
        };
        LaneShape {
            top: 0,
            height: next,
            is_closed,
            handles,
            blocks,
            block,
            bars,
            strip,
            touch,
        }
    }
}

pub fn height(shapes: &[LaneShape]) -> i32 {
    shapes.last().map_or(AXIS, |last| last.top + last.height)
}

/// The lane at a distance from the top of the axis.
pub fn lane_at(shapes: &[LaneShape], y: f64) -> Option<usize> {
    shapes
        .iter()
        .position(|shape| f64::from(shape.top) <= y && y < f64::from(shape.top + shape.height))
}
