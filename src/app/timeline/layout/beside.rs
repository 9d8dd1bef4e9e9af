//! The tags of a marker: its outcome, the hint, and its buttons. They stand in the lower half of its strip, where they cover no step and
//! no dot, and each touches the handle or the tag before it.

use super::grid::Grid;
use super::{Dot, HANDLE};
use crate::app::timeline::view::{Marker, Timeline};
use crate::base::texts;
use crate::export::text_width;

/// Width of each of the two buttons.
pub const BUTTON: i32 = 24;
const PADDING: i32 = 6;

/// All distances are measured from the middle of the handle.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct MarkerTags {
    /// "duplicate".
    pub outcome: Option<MarkerTag>,
    /// "Drag me".
    pub hint: Option<MarkerTag>,
    /// Middles of the buttons that open its menu and that remove it.
    pub buttons: [i32; 2],
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MarkerTag {
    pub text: String,
    pub class: String,
    pub left: i32,
    pub right: i32,
}

/// The stretch around a handle that is used, and the one that is free.
#[derive(Clone, Copy)]
struct TagLine {
    used: (i32, i32),
    free: (i32, i32),
}

impl TagLine {
    /// Returns the edges of the next tag: on the side that it prefers, unless the other has the room that this one lacks.
    fn take(&mut self, width: i32, prefers_left: bool) -> (i32, i32) {
        let (left, right) = (self.used.0 - self.free.0, self.free.1 - self.used.1);
        let is_left = if left.min(right) >= width {
            prefers_left
        } else {
            left > right
        };
        if is_left {
            self.used.0 -= width;
            (self.used.0, self.used.0 + width)
        } else {
            self.used.1 += width;
            (self.used.1 - width, self.used.1)
        }
    }

    fn tag(&mut self, text: &str, class: String, prefers_left: bool) -> MarkerTag {
        let (left, right) = self.take(text_width::bold(text) + 2 * PADDING, prefers_left);
        MarkerTag {
            text: text.to_owned(),
            class,
            left,
            right,
        }
    }
}

impl MarkerTags {
    /// `x` is the place of the marker; `dots` and `handles` are those of its row.
    pub(super) fn of(
        timeline: &Timeline,
        grid: &Grid,
        (marker, x): (&Marker, i32),
        dots: &[Dot],
        handles: &[i32],
    ) -> MarkerTags {
        let left = handles.iter().filter(|other| **other < x).map(|other| other + HANDLE);
        let right = handles.iter().filter(|other| **other > x).map(|other| other - HANDLE);
        let mut line = TagLine {
            used: (-HANDLE, HANDLE),
            free: (
                left.fold(grid.names, i32::max) - x,
                right.fold(grid.width, i32::min) - x,
            ),
        };

        let is_told = !timeline.head.hides_future && timeline.curtain.is_none();
        let is_blame_elsewhere = timeline.markers.iter().any(|other| other.blamed_for.is_some());
        let is_previewed = is_told && timeline.fault_filter.marker == Some(marker.id) && !is_blame_elsewhere;
        let current = dots
            .iter()
            .find(|dot| is_previewed && dot.is_current && dot.cell.verdict.is_some());
        // The word of the next dot that fails may need the room.
        let next = dots.iter().find(|dot| dot.x > x);
        let is_left = next.is_some_and(Dot::fails) && timeline.hint.is_none();
        let has_hint = is_told && timeline.hint == Some(marker.id);
        let bare = line;
        let hint = has_hint.then(|| line.tag(texts::drag_crash(timeline.language), "hint".to_owned(), true));
        if marker.dragging {
            // The hint is not seen then.
            line = bare;
        }
        let outcome = match marker.blamed_for.filter(|_| is_told) {
            Some(verdict) => Some((verdict.word(timeline.language).to_lowercase(), verdict.slug())),
            None => current.map(|dot| (dot.cell.word.clone(), dot.cell.slug)),
        };
        let outcome = outcome.map(|(word, slug)| line.tag(&word, format!("marker-outcome tone-{slug}"), is_left));

        let (left, right) = line.take(2 * BUTTON, !is_left);
        let mut buttons = [left + BUTTON / 2, right - BUTTON / 2];
        if left < 0 {
            buttons.reverse();
        }
        MarkerTags { outcome, hint, buttons }
    }

    /// The stretch that the handle at `x` and its words cover.
    pub(super) fn extent(&self, x: i32) -> (i32, i32) {
        let tags = self.outcome.iter().chain(&self.hint);
        tags.fold((x - HANDLE, x + HANDLE), |(left, right), tag| {
            (left.min(x + tag.left), right.max(x + tag.right))
        })
    }
}
