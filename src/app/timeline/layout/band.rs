//! The height of the timeline on the page. It is set when a scenario opens, and stays once a fault has been moved, so that the player and
//! the picture do not move.

use super::{Room, Sheet};
use crate::app::core::kept::DocumentId;
use crate::app::timeline::view::{LaneKind, Timeline};
use crate::base::texts::Language;
use crate::export::columns::HalfColumns;
use std::rc::Rc;

/// Free height below the lanes, if there is room for it.
const SLACK: i32 = 10;
/// Height of the line of remarks below the lanes.
const FOOT: i32 = 26;

/// The band takes a new height when one of these changes.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Subject {
    document: DocumentId,
    language: Language,
    room: Room,
    zoom: i32,
    is_unfolded: bool,
    processes: usize,
}

#[derive(Clone, Debug)]
pub struct Band {
    pub height: i32,
    pub sheet: Rc<Sheet>,
    subject: Subject,
    /// Lane and position of each marker; none once one has moved.
    markers: Option<Vec<(usize, HalfColumns)>>,
}

impl Band {
    /// `before` is the last band that was drawn outside of a drag.
    pub fn of(timeline: &Timeline, room: Room, before: Option<&Band>) -> Band {
        if let Some(before) = before.filter(|_| timeline.dragging) {
            return Band {
                sheet: Rc::new(Sheet::of(timeline, room, Some(&before.sheet))),
                ..before.clone()
            };
        }
        let processes = timeline.lanes.iter().filter(|lane| lane.kind == LaneKind::Instance);
        let subject = Subject {
            document: timeline.document,
            language: timeline.language,
            room,
            zoom: timeline.zoom,
            is_unfolded: timeline.is_unfolded,
            processes: processes.count(),
        };
        let markers = timeline.markers.iter().map(|marker| (marker.lane, marker.position));
        let markers = Some(markers.collect());
        let kept = before.filter(|before| before.subject == subject && before.markers != markers);
        let foot = FOOT * i32::from(has_remarks(timeline));
        let within = |height: i32| {
            let height = height - foot;
            Sheet::of(timeline, Room { height, ..room }, None)
        };
        let sheet = within(room.height);
        let height = kept.map_or((sheet.height + foot + SLACK).min(room.height), |kept| kept.height);
        let is_too_high = sheet.height + foot > height && height < room.height && !room.is_narrow;
        Band {
            height,
            sheet: Rc::new(if is_too_high { within(height) } else { sheet }),
            subject,
            markers: markers.filter(|_| kept.is_none()),
        }
    }
}

fn has_remarks(timeline: &Timeline) -> bool {
    !timeline.not_reached.is_empty() || timeline.cut.is_some()
}
