//! The names at the left end of the lanes.

use super::TimelineRoom;
use super::rows::{Heights, LABELLED_STRIP, RowPlace};
use super::shape::Text;
use crate::app::timeline::view::{Lane, LaneKind, Timeline};
use crate::base::short_names::abridged;
use crate::export::text_width;

/// Width of a store's icon with its space.
pub const ICON: i32 = 21;

fn gutter(is_narrow: bool) -> i32 {
    if is_narrow { 10 } else { 16 }
}

/// A long name would leave the steps no room. The title of the lane has all of it.
fn label(lane: &Lane, is_narrow: bool) -> String {
    abridged(&lane.label, if is_narrow { 17 } else { 28 })
}

fn strip_label(lane: &Lane, is_narrow: bool) -> Option<&'static str> {
    let strip = lane.strip.as_ref().filter(|strip| strip.is_shown)?;
    Some(if is_narrow { strip.short_label } else { strip.label })
}

/// Width of the widest name.
pub fn width(timeline: &Timeline, room: TimelineRoom) -> i32 {
    let width = |lane: &Lane| match lane.kind {
        LaneKind::Instance => text_width::bold(&label(lane, room.is_narrow))
            .max(strip_label(lane, room.is_narrow).map_or(0, text_width::plain)),
        _ => text_width::plain(&label(lane, room.is_narrow)) + ICON,
    };
    // On a wide page the tools stand above the names.
    let least = if room.is_narrow { 60 } else { 112 };
    timeline.lanes.iter().map(width).max().unwrap_or(0).max(least) + gutter(room.is_narrow) + 4
}

/// The name of a lane, and that of its strip if there is room for it.
pub fn texts(heights: Heights, is_narrow: bool, place: &RowPlace, lane: &Lane, has_dots: bool) -> Vec<Text> {
    let x = gutter(is_narrow);
    let name = match place.tracks {
        0 if place.is_slim => Text::new("quiet", x, place.height / 2 - 1, &label(lane, is_narrow)),
        0 => Text::new(
            "strong",
            x,
            place.content.0 + place.content.1 / 2,
            &label(lane, is_narrow),
        ),
        _ => Text::new("quiet", x + ICON, heights.track / 2, &label(lane, is_narrow)),
    };
    let strip = strip_label(lane, is_narrow).filter(|_| has_dots && place.strip >= LABELLED_STRIP);
    let strip = strip.map(|label| Text::new("quiet", x, place.dots_middle(), label));
    std::iter::once(name).chain(strip).collect()
}
