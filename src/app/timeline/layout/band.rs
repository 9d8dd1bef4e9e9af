//! The height of the timeline on the page. It is set when a scenario opens, and stays once a fault has been moved, so that the player and
//! the picture do not move.

use super::{Sheet, TimelineRoom};
use crate::app::core::kept::DocumentId;
use crate::app::timeline::view::{LaneKind, Timeline};
use crate::base::texts::Language;
use crate::export::columns::HalfColumns;
use std::rc::Rc;

/// Free height below the lanes, if there is room for it.
const SLACK: i32 = 10;
/// Height of the line of remarks below the lanes.
const FOOT: i32 = 26;

const SPARE_ROW: i32 = 44;
/// Height of the row that chooses an item.
const ITEMS_ROW: i32 = 32;

/// The band takes a new height when one of these changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct BandSubject {
    document: DocumentId,
    language: Language,
    room: TimelineRoom,
    zoom: i32,
    is_unfolded: bool,
    is_excerpt: bool,
    processes: usize,
}

#[derive(Clone, Debug)]
pub struct Band {
    pub height: i32,
    pub sheet: Rc<Sheet>,
    /// The lanes are higher than their part of the band.
    pub scrolls: bool,
    subject: BandSubject,
    /// Lane and position of each marker; none once one has moved.
    markers: Option<Vec<(usize, HalfColumns)>>,
    /// The sheet before the last drag, until the run changes in another way.
    undragged: Option<Rc<Sheet>>,
    /// Column and label of each step; none during a drag.
    steps: Option<Vec<(u32, String)>>,
    /// The followed items, and the number of their columns without faults. A drop can lead to another excerpt.
    excerpt: (Option<String>, usize),
}

impl Band {
    /// `before` is the band that the page shows.
    pub fn of(timeline: &Timeline, room: TimelineRoom, before: Option<&Band>) -> Band {
        if let Some(before) = before.filter(|_| timeline.dragging) {
            let undragged = before.undragged.as_ref().filter(|_| before.steps.is_none());
            let undragged = undragged.unwrap_or(&before.sheet);
            return Band {
                sheet: Rc::new(Sheet::of(timeline, room, Some(undragged))),
                undragged: Some(undragged.clone()),
                steps: None,
                ..before.clone()
            };
        }
        let processes = timeline.lanes.iter().filter(|lane| lane.kind == LaneKind::Instance);
        let subject = BandSubject {
            document: timeline.document,
            language: timeline.language,
            room,
            zoom: timeline.zoom,
            is_unfolded: timeline.is_unfolded,
            is_excerpt: timeline.is_excerpt,
            processes: processes.count(),
        };
        let markers = timeline.markers.iter().map(|marker| (marker.lane, marker.position));
        let markers = Some(markers.collect());
        let kept = before.filter(|before| before.subject == subject && before.markers != markers);
        let around = FOOT * i32::from(has_remarks(timeline)) + tools_height(timeline, room);
        let stable = timeline.columns.iter().filter(|column| column.is_stable).count();
        let excerpt = (timeline.items.as_ref().map(|items| items.followed()), stable);
        let blocks = timeline.lanes.iter().flat_map(|lane| &lane.blocks);
        let steps = Some(blocks.map(|block| (block.column, block.label.clone())).collect());
        let is_dropped =
            |before: &&Band| (before.steps.is_none() || before.steps == steps) && before.excerpt == excerpt;
        let undragged = kept.filter(is_dropped).and_then(|before| before.undragged.clone());
        let within = |height: i32, height_max: i32| {
            let room = TimelineRoom {
                height: height - around,
                height_max: height_max - around,
                ..room
            };
            match &undragged {
                Some(undragged) => Sheet::dropped(timeline, room, undragged),
                None => Sheet::of(timeline, room, None),
            }
        };

        let mut sheet = within(room.height, room.height_max);
        let needed = sheet.height + sheet.grid.heights.spare(timeline, sheet.grid.plan.flow) + around;
        let limit = if needed > room.height {
            room.height_max
        } else {
            room.height
        };
        let wanted = (needed + SLACK).min(limit);
        let height = kept.map_or(wanted, |kept| kept.height);
        if sheet.height + around > height && height < room.height_max && !room.is_narrow {
            sheet = within(height, height);
        }

        Band {
            height,
            scrolls: sheet.height + around > height,
            sheet: Rc::new(sheet),
            excerpt,
            subject,
            markers: markers.filter(|_| kept.is_none()),
            undragged,
            steps,
        }
    }
}

fn has_remarks(timeline: &Timeline) -> bool {
    !timeline.not_reached.is_empty() || timeline.cut.is_some()
}

/// The tools stand beside the axis, unless they need a row of their own.
fn tools_height(timeline: &Timeline, room: TimelineRoom) -> i32 {
    if room.is_narrow && !timeline.spare.is_empty() {
        SPARE_ROW
    } else if timeline.items.is_some() {
        ITEMS_ROW
    } else {
        0
    }
}
