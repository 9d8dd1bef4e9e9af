//! Chooses between one line and several, and the heights of the lanes. A process that has a step always has a lane.

use super::fit::{self, MARGIN, Plan};
use super::grid::Grid;
use super::room::USUAL_HEIGHT;
use super::rows::{self, Heights, RowPlace};
use super::slots::Flow;
use super::{HANDLE, TimelineRoom, lines, names};
use crate::app::timeline::view::Timeline;

/// Width right of the crash points of an excerpt, for the decisive steps that a crash adds.
const AFTERMATH: i32 = 220;
/// From this width on, a whole run stays in one line.
const LAPTOP_WIDTH: i32 = 1000;

pub fn fitting(timeline: &Timeline, room: TimelineRoom) -> Grid {
    if room.is_narrow {
        return arranged(timeline, room, Flow::Bursts, rows::PHONE, None);
    }

    let line = in_one_line(timeline, room, None);
    if !needs_lines(timeline, room, &line.plan) {
        return line;
    }

    let wrapped = in_lines(timeline, room, None);
    // A whole run has its folds, and gives them up only where the window has height to spare.
    let has_room = wrapped.height() <= room.height_max && room.height_max >= USUAL_HEIGHT;
    if timeline.is_excerpt || has_room { wrapped } else { line }
}

/// Keeps the columns from before a drag.
pub fn dropped(timeline: &Timeline, room: TimelineRoom, before: &Grid) -> Grid {
    match before.plan.flow {
        Flow::OneLine => in_one_line(timeline, room, Some(&before.plan)),
        Flow::Wrapped => in_lines(timeline, room, Some(&before.plan)),
        Flow::Bursts => dragged(timeline, room, before),
    }
}

/// Keeps columns and rows. The lane of an instance that takes over comes below them.
pub fn dragged(timeline: &Timeline, room: TimelineRoom, resting: &Grid) -> Grid {
    let (heights, flow) = (resting.heights, resting.plan.flow);
    let plan = fit::plan(
        timeline,
        room,
        (flow, origin(resting.names)),
        heights.is_low(),
        Some(&resting.plan),
    );
    let rows = match flow {
        Flow::OneLine if timeline.is_excerpt => heights.with_new_processes(timeline, &resting.rows),
        Flow::OneLine => resting.rows.clone(),
        Flow::Wrapped | Flow::Bursts => lines::rows(timeline, heights, &plan, &resting.rows),
    };
    Grid {
        width: needed_width(&plan).max(resting.width),
        plan,
        rows,
        ..*resting
    }
}

/// True if one line would hide steps, their tables, or what a crash leads to.
fn needs_lines(timeline: &Timeline, room: TimelineRoom, line: &Plan) -> bool {
    if timeline.zoom != 0 {
        return false;
    }
    if timeline.is_excerpt {
        let stable = timeline
            .columns
            .iter()
            .zip(&line.slots)
            .filter(|(column, _)| column.is_stable);
        let end = stable.map(|(_, slot)| slot.own.right).max().unwrap_or(0);
        return end + AFTERMATH > room.width || line.width() > room.width && !timeline.is_unfolded;
    }
    let hides_words = !line.spacing.has_details || line.folds.iter().any(|fold| fold.rounds == 0);
    hides_words && room.width < LAPTOP_WIDTH
}

fn in_one_line(timeline: &Timeline, room: TimelineRoom, columns: Option<&Plan>) -> Grid {
    let heights = Heights::fitting(timeline, room, Flow::OneLine, &|heights| {
        bottom(&heights.rows(timeline))
    });
    arranged(timeline, room, Flow::OneLine, heights, columns)
}

fn in_lines(timeline: &Timeline, room: TimelineRoom, columns: Option<&Plan>) -> Grid {
    let grid = |heights| arranged(timeline, room, Flow::Wrapped, heights, columns);
    grid(Heights::fitting(timeline, room, Flow::Wrapped, &|heights| {
        grid(heights).height()
    }))
}

fn arranged(timeline: &Timeline, room: TimelineRoom, flow: Flow, heights: Heights, columns: Option<&Plan>) -> Grid {
    let names = names::width(timeline, room);
    let plan = fit::plan(timeline, room, (flow, origin(names)), heights.is_low(), columns);
    let rows = match flow {
        Flow::OneLine => heights.rows(timeline),
        Flow::Wrapped | Flow::Bursts => lines::rows(timeline, heights, &plan, &[]),
    };
    Grid {
        is_narrow: room.is_narrow,
        names,
        width: needed_width(&plan).max(room.width),
        heights,
        plan,
        rows,
    }
}

/// Left edge of the first column.
fn origin(names: i32) -> i32 {
    names + HANDLE + 2
}

fn needed_width(plan: &Plan) -> i32 {
    plan.width() - if plan.flow == Flow::Bursts { MARGIN } else { 0 }
}

fn bottom(rows: &[RowPlace]) -> i32 {
    rows.last().map_or(0, |row| row.top + row.height)
}
