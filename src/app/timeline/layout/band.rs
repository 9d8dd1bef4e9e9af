//! The height of the timeline on the page. It is set when a scenario opens, and stays once a fault has been moved, so that the player and
//! the picture do not move.

use super::grid::Grid;
use super::{Sheet, TimelineRoom, arrangement, rows};
use crate::app::core::design_text::same_design;
use crate::app::core::kept::DocumentId;
use crate::app::timeline::view::{ColumnShape, LaneKind, LanePass, Timeline};
use crate::base::texts::Language;
use crate::export::columns::HalfColumns;
use std::rc::Rc;

/// Free height below the lanes, if there is room for it.
const SLACK: i32 = 10;
/// The same below slim lanes: a drop on one gives it words.
const SLIM_SLACK: i32 = 44;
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

/// Columns and rows get new places when one of these changes. Results that come late are not among them.
#[derive(Clone, Debug, PartialEq, Eq)]
struct PlacedRun {
    text: Rc<str>,
    followed: Option<String>,
    columns: Vec<ColumnShape>,
    passes: Vec<LanePass>,
    /// The places of the dots of each lane.
    dots: Vec<Vec<HalfColumns>>,
    curtain: Option<HalfColumns>,
}

#[derive(Clone, Debug)]
pub struct Band {
    pub height: i32,
    /// The part of the height that the lanes have.
    pub seen: i32,
    pub sheet: Rc<Sheet>,
    /// The lanes are higher than their part of the band.
    pub scrolls: bool,
    subject: BandSubject,
    /// Lane and position of each marker; none once one has moved.
    markers: Option<Vec<(usize, HalfColumns)>>,
    /// The run and its grid; during a drag, those before it.
    run: Rc<PlacedRun>,
    resting: Rc<Grid>,
    is_dragged: bool,
}

impl Band {
    /// `before` is the band that the page shows.
    pub fn of(timeline: &Timeline, room: TimelineRoom, before: Option<&Band>) -> Band {
        if let Some(before) = before.filter(|_| timeline.dragging) {
            return before.dragged(timeline, room);
        }

        let (subject, run) = (BandSubject::of(timeline, room), PlacedRun::of(timeline));
        let before = before.filter(|before| before.subject == subject);
        if let Some(before) = before.filter(|before| *before.run == run) {
            return Band {
                sheet: Rc::new(Sheet::on(timeline, (*before.resting).clone(), None)),
                is_dragged: false,
                ..before.clone()
            };
        }

        let markers = timeline.markers.iter().map(|marker| (marker.lane, marker.position));
        let markers = Some(markers.collect());
        let kept = before.filter(|before| before.markers != markers || before.run.is_same_run(&run));
        let around = FOOT * i32::from(has_remarks(timeline)) + tools_height(timeline, room);
        let dropped =
            kept.filter(|kept| (kept.is_dragged || kept.gets_first_fault(timeline)) && kept.run.is_same_excerpt(&run));
        let arranged = |room| match dropped {
            Some(dropped) => arrangement::dropped(timeline, room, &dropped.resting),
            None => arrangement::fitting(timeline, room),
        };

        let offered = room.for_choice_of_form().without(around);
        let mut grid = arranged(offered);
        let spare = grid.heights.spare(timeline);
        if room.is_above_cards && kept.is_none() && spare > 0 && grid.height() + spare > offered.height {
            // Passes give up their words before the room for a drag is taken from the cards.
            grid = arranged(offered.without(spare));
        }
        let height = kept.map_or_else(|| wanted_height(timeline, room, &grid, around), |kept| kept.height);
        let seen = height - around;
        if grid.height() > seen && height < room.height_max {
            grid = arranged(room.of_height(seen));
        }
        let sheet = Sheet::on(
            timeline,
            arrangement::spread(timeline, room.of_height(seen), grid),
            None,
        );
        Band {
            height,
            seen,
            scrolls: sheet.height > seen,
            resting: sheet.grid.clone(),
            sheet: Rc::new(sheet),
            subject,
            markers: if kept.is_some_and(|kept| kept.markers != markers) {
                None
            } else {
                markers
            },
            run: Rc::new(run),
            is_dragged: false,
        }
    }

    /// The spare crash is dropped without a drag of the timeline.
    fn gets_first_fault(&self, timeline: &Timeline) -> bool {
        let is_first = self.sheet.markers.is_empty() && !timeline.markers.is_empty();
        is_first && !self.resting.plan.is_slim() && same_design(&self.run.text, &timeline.text)
    }

    fn dragged(&self, timeline: &Timeline, room: TimelineRoom) -> Band {
        let grid = arrangement::dragged(timeline, room.of_height(self.seen), &self.resting);
        Band {
            sheet: Rc::new(Sheet::on(timeline, grid, Some(&self.resting))),
            is_dragged: true,
            ..self.clone()
        }
    }
}

impl BandSubject {
    fn of(timeline: &Timeline, room: TimelineRoom) -> BandSubject {
        BandSubject {
            document: timeline.document,
            language: timeline.language,
            room,
            zoom: timeline.zoom,
            is_unfolded: timeline.is_unfolded,
            is_excerpt: timeline.is_excerpt,
            processes: timeline
                .lanes
                .iter()
                .filter(|lane| lane.kind == LaneKind::Instance)
                .count(),
        }
    }
}

impl PlacedRun {
    fn of(timeline: &Timeline) -> PlacedRun {
        let places = |lane| rows::cells(timeline, lane).map(|cell| cell.place).collect();
        PlacedRun {
            text: timeline.text.clone(),
            followed: timeline.items.as_ref().map(|items| items.followed()),
            columns: timeline.columns.clone(),
            passes: timeline.passes.clone(),
            dots: (0..timeline.lanes.len()).map(places).collect(),
            curtain: timeline.curtain,
        }
    }

    fn is_same_run(&self, other: &PlacedRun) -> bool {
        (&self.text, &self.columns, self.curtain) == (&other.text, &other.columns, other.curtain)
    }

    /// A drop can lead to another excerpt.
    fn is_same_excerpt(&self, other: &PlacedRun) -> bool {
        let stable = |run: &PlacedRun| run.columns.iter().filter(|column| column.is_stable).count();
        self.followed == other.followed && stable(self) == stable(other)
    }
}

/// `around` is the height of the tools and the remarks.
fn wanted_height(timeline: &Timeline, room: TimelineRoom, grid: &Grid, around: i32) -> i32 {
    let needed = grid.height() + grid.heights.spare(timeline) + around;
    let limit = match needed > room.height {
        true if room.is_above_cards => needed.min(room.height_max),
        true => room.height_max,
        false => room.height,
    };
    let slack = if grid.plan.is_slim() { SLIM_SLACK } else { SLACK };
    (needed + slack).min(limit)
}

fn has_remarks(timeline: &Timeline) -> bool {
    !timeline.not_reached.is_empty() || timeline.cut.is_some()
}

/// A phone has no height for the spare crash if the faults of the text break a run without it.
pub fn has_spare_crash(timeline: &Timeline, room: TimelineRoom) -> bool {
    let is_needless = room.is_narrow && !timeline.markers.is_empty() && timeline.fault_filter.breaks_anyway;
    !timeline.spare.is_empty() && !is_needless
}

/// The tools stand beside the axis, unless they need a row of their own.
fn tools_height(timeline: &Timeline, room: TimelineRoom) -> i32 {
    if room.is_narrow && has_spare_crash(timeline, room) {
        SPARE_ROW
    } else if timeline.items.is_some() {
        ITEMS_ROW
    } else {
        0
    }
}
