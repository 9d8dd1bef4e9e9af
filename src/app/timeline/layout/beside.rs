//! The places beside a marker: of the button of its menu, and of the hint.

use super::HANDLE;
use super::grid::Grid;
use crate::app::timeline::view::Timeline;
use crate::base::texts;
use crate::export::text_width;

/// Distance from a marker at `x` to the button of its menu: left of it, if there is room.
pub fn menu_offset(names: i32, x: i32) -> i32 {
    if x - names < HANDLE + 32 {
        HANDLE + 18
    } else {
        -HANDLE - 18
    }
}

/// The words beside a marker, with their left and right edge.
pub struct DragHint {
    pub text: &'static str,
    pub extent: (i32, i32),
}

/// Places the hint for the marker at `x` so that it covers none of the `taken` stretches: beside the marker, or else in the nearest gap.
pub fn drag_hint(timeline: &Timeline, grid: &Grid, x: i32, taken: &[(i32, i32)]) -> Option<DragHint> {
    const GAP: i32 = 5;
    let has_menu = timeline.markers.iter().any(|marker| marker.selected);
    let apart = |side: i32| {
        HANDLE
            + if has_menu && menu_offset(grid.names, x).signum() == side {
                29
            } else {
                0
            }
    };
    let marker = (x - apart(-1), x + apart(1));

    let around = |(from, to): (i32, i32), text: &'static str| {
        let width = text_width::bold(text) + 20;
        [to + GAP, from - GAP - width].map(|left| DragHint {
            text,
            extent: (left, left + width),
        })
    };
    let is_free = |hint: &DragHint| {
        let is_inside = hint.extent.0 >= grid.names && hint.extent.1 <= grid.width;
        is_inside && !overlaps(hint.extent, taken) && !overlaps(hint.extent, &[marker])
    };
    let beside = around(marker, texts::drag_crash(timeline.language))
        .into_iter()
        .find(is_free);
    beside.or_else(|| {
        let in_gaps = taken
            .iter()
            .flat_map(|stretch| around(*stretch, texts::drag_bolt(timeline.language)));
        in_gaps
            .filter(is_free)
            .min_by_key(|hint| (hint.extent.0.midpoint(hint.extent.1) - x).abs())
    })
}

pub fn overlaps((left, right): (i32, i32), stretches: &[(i32, i32)]) -> bool {
    stretches.iter().any(|(from, to)| left < *to && *from < right)
}

/// The marker that has the hint beside it.
pub fn hinted(timeline: &Timeline) -> Option<usize> {
    let is_shown = !timeline.dragging && !timeline.head.hides_future && timeline.curtain.is_none();
    let mut markers = timeline.markers.iter();
    markers.position(|marker| is_shown && timeline.hint == Some(marker.id))
}
