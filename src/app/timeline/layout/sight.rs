//! The part of the lanes that is seen if they scroll, and the signs that lead to the rest.

use super::{Band, HANDLE, LaneRow, RowPlace, Shape};
use crate::app::timeline::view::{PassRole, Timeline};
use std::rc::Rc;

/// Height of a sign.
const SIGN: i32 = 18;
/// Height of a sign that shows the harm.
pub const HARM_SIGN: i32 = 22;
/// Extent of a name above and below its base line.
const NAME: (i32, i32) = (10, 3);

/// The lanes of a band at one scroll offset.
#[derive(Clone, Copy)]
pub struct Sight<'a> {
    pub timeline: &'a Timeline,
    pub band: &'a Band,
    pub scrolled: i32,
    /// The height that the lanes have. Remarks that wrap leave them less than the band has planned.
    pub height: i32,
}

/// Stands at the upper or lower edge, for the lanes beyond it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ScrollSign {
    pub is_below: bool,
    /// It stands behind the steps of a row, on whose name it would lie otherwise.
    pub is_at_right: bool,
    /// The name of the lane that it leads to.
    pub name: String,
    /// That lane has the step that breaks a promise.
    pub has_breach: bool,
    /// The scroll offset at which that lane is seen.
    pub target: i32,
    /// The bar of the harm, which stands beside the sign. It is measured from the top of the sign.
    pub harm: Option<Shape>,
}

impl<'a> Sight<'a> {
    pub fn new(timeline: &'a Timeline, band: &'a Band, scrolled: i32) -> Sight<'a> {
        Sight {
            timeline,
            band,
            scrolled,
            height: band.seen,
        }
    }

    /// Top and bottom of what is seen. The axis of a wide page stays, and covers the lanes that pass under it.
    pub fn edges(self) -> (i32, i32) {
        let grid = &self.band.sheet.grid;
        let axis = if grid.is_narrow { 0 } else { grid.axis(0).height };
        (self.scrolled + axis, self.scrolled.saturating_add(self.height))
    }

    /// Scrolls no further than needed to see the bolt and, if both fit, the breaking step. A pass that the reader has opened comes first.
    #[must_use]
    pub fn at_result(self) -> Sight<'a> {
        if let Some(opened) = self.opened_row() {
            return self.revealing((opened.top, opened.bottom()));
        }

        let breach = self.breaking_row().map(|row| row.place);
        let whole_row = breach.map(|place| (place.top, place.bottom()));
        let Some(bolt) = self.bolt() else {
            let failing = self
                .band
                .sheet
                .failing_row()
                .filter(|_| self.timeline.is_excerpt || self.timeline.items.is_some());
            return self.revealing(whole_row.or(failing).unwrap_or(self.band.sheet.head_row));
        };

        let (top, bottom) = self.edges();
        let parts = whole_row.into_iter().chain(breach.as_ref().map(steps_of));
        let mut with_bolt = parts.map(|part| (bolt.0.min(part.0), bolt.1.max(part.1)));
        let alone = self.harm_below(bolt).map_or(bolt, |_| self.with_signs(bolt));
        self.revealing(with_bolt.find(|both| both.1 - both.0 <= bottom - top).unwrap_or(alone))
    }

    /// The stretch of the bolt with the sign of the harm below it, and that of the lanes above it if there are any.
    fn with_signs(self, (from, to): (i32, i32)) -> (i32, i32) {
        let mut rows = self.band.sheet.rows.iter();
        let has_lanes_above = rows.any(|row| row.place.top < from && !row.names.is_empty());
        (from - SIGN * i32::from(has_lanes_above), to + HARM_SIGN)
    }

    /// The first bar of a breach below the bolt, with its row, if a phone has the height for both.
    fn harm_below(self, bolt: (i32, i32)) -> Option<(&'a LaneRow, &'a Shape)> {
        let (sheet, (from, to)) = (&self.band.sheet, self.with_signs(bolt));
        if !sheet.grid.is_narrow || to - from > self.height {
            return None;
        }
        let is_harm = |shape: &&Shape| shape.class.contains("breach") && !shape.texts.is_empty();
        let mut stores = sheet
            .rows
            .iter()
            .filter(|row| row.place.tracks > 0 && row.place.top > bolt.0);
        stores.find_map(|row| Some((&**row, row.shapes.iter().find(is_harm)?)))
    }

    /// A phone seldom has the fault and its harm in sight together. The lower sign then shows the harm.
    fn harm_sign(self) -> Option<ScrollSign> {
        let (bolt, (top, bottom)) = (self.bolt()?, self.edges());
        let (row, bar) = self.harm_below(bolt)?;
        let breaking = self.breaking_row().map(|row| steps_of(&row.place));
        let is_seen = row.place.bottom() <= bottom || breaking.is_some_and(|(from, to)| top <= from && to <= bottom);
        let covers_bolt = bolt.0 < bottom && bolt.1 > bottom - HARM_SIGN;
        (!is_seen && !covers_bolt).then(|| ScrollSign {
            is_below: true,
            is_at_right: false,
            name: row.names[0].text.clone(),
            has_breach: true,
            target: self.revealing((row.place.top, row.place.bottom())).scrolled,
            harm: Some(bar.clone().moved_down((HARM_SIGN - bar.height) / 2 - bar.y)),
        })
    }

    /// Scrolls no further than needed to see a stretch and, if there is room, to keep the signs off its names.
    #[must_use]
    pub fn revealing(self, (from, to): (i32, i32)) -> Sight<'a> {
        let (top, bottom) = self.edges();
        let margin = ((bottom - top - (to - from)) / 2).clamp(0, SIGN);
        let distance = (from - margin - top).min(0).max(to + margin - bottom);
        let last = (self.band.sheet.height - self.height).max(0);
        Sight {
            scrolled: (self.scrolled + distance).clamp(0, last),
            ..self
        }
    }

    /// Top and bottom of the rows that are drawn. A phone has only whole rows, whose names are clear of the signs.
    pub fn drawn(self) -> (i32, i32) {
        let (sheet, (top, bottom)) = (&self.band.sheet, self.edges());
        if !sheet.grid.is_narrow || !self.band.scrolls {
            return (top, bottom);
        }

        let bottom = bottom - self.harm_sign().map_or(0, |_| HARM_SIGN);
        let results = [self.bolt(), self.breaking_row().map(|row| steps_of(&row.place))];
        let is_whole = |row: &&Rc<LaneRow>| {
            let place = row.place;
            // A band may be too low for a sign beside the row of the bolt or the breach.
            let is_in_row =
                |(from, to): &(i32, i32)| (place.top..place.bottom()).contains(from) && top <= *from && *to <= bottom;
            let has_result = results.iter().flatten().any(is_in_row);
            let is_under_sign = [false, true]
                .into_iter()
                .any(|is_below| self.has_name_under_sign(row, is_below));
            has_result
                || top <= place.top && place.bottom() <= bottom && (!is_under_sign || self.has_room_for_sign(row))
        };
        let whole = Vec::from_iter(sheet.rows.iter().filter(is_whole).map(|row| row.place));
        // A divider says nothing without the lanes below it, and needs no sign.
        let last = whole.iter().rfind(|place| place.lane.is_some());
        let has_lane_below = |divider: &RowPlace| {
            whole
                .iter()
                .any(|place| place.lane.is_some() && place.top == divider.bottom())
        };
        let first = whole.iter().find(|place| place.lane.is_some() || has_lane_below(place));
        match first.zip(last) {
            Some((first, last)) => (first.top.max(top), last.bottom().min(bottom)),
            None => (top, bottom),
        }
    }

    /// True if a sign in the column of the names would lie on one of this row.
    fn has_name_under_sign(self, row: &LaneRow, is_below: bool) -> bool {
        let (top, bottom) = self.edges();
        let mut base_lines = row.names.iter().map(|name| row.place.top + name.y);
        match is_below {
            true if self.harm_sign().is_some() => false,
            true => bottom < self.band.sheet.height && base_lines.any(|y| y + NAME.1 > bottom - SIGN),
            false => top > 0 && base_lines.any(|y| y - NAME.0 < top + SIGN),
        }
    }

    /// True if a sign fits behind the last step of a row.
    fn has_room_for_sign(self, row: &LaneRow) -> bool {
        let sheet = &self.band.sheet;
        let widest_sign = sheet.names + SIGN;
        let is_written =
            |shape: &&Shape| sheet.grid.is_narrow || shape.class.starts_with("block") || !shape.texts.is_empty();
        let mut shapes = row.shapes.iter().filter(is_written);
        shapes.all(|shape| shape.right() + widest_sign <= sheet.width)
    }

    pub fn signs(self) -> Vec<ScrollSign> {
        let (top, bottom) = self.drawn();
        let lanes = self
            .band
            .sheet
            .rows
            .iter()
            .map(|row| &**row)
            .filter(|row| !row.names.is_empty());
        let above: Vec<&LaneRow> = lanes.clone().rev().filter(|row| steps_of(&row.place).0 < top).collect();
        let below: Vec<&LaneRow> = lanes.filter(|row| steps_of(&row.place).1 > bottom).collect();
        self.sign(&above, false)
            .into_iter()
            .chain(self.harm_sign().or_else(|| self.sign(&below, true)))
            .collect()
    }

    /// Leads to the breaking step if that is among the `hidden` rows, else to the nearest of them. A lane with no row in sight comes
    /// before a further line of one that is seen.
    fn sign(self, hidden: &[&LaneRow], is_below: bool) -> Option<ScrollSign> {
        let breaking = self
            .breaking_row()
            .filter(|breaking| hidden.iter().any(|row| row.place == breaking.place));
        let (top, bottom) = self.drawn();
        let drawn = || {
            let rows = self.band.sheet.rows.iter();
            rows.filter(|row| top <= row.place.top && row.place.bottom() <= bottom)
        };
        let is_unseen = |row: &&LaneRow| drawn().all(|seen| seen.place.lane != row.place.lane);
        let unseen = hidden.iter().copied().find(is_unseen);
        let row = breaking.or(unseen).or(hidden.first().copied())?;
        let furthest = hidden.last()?.place;
        let beyond = self.revealing((furthest.top, furthest.bottom()));
        // A wide page also draws the rows that its edges cut.
        let is_cut =
            |row: &&LaneRow| !self.band.sheet.grid.is_narrow && top < row.place.bottom() && row.place.top < bottom;
        let rows = self.band.sheet.rows.iter().map(|row| &**row);
        let in_sight = drawn().map(|row| &**row).chain(rows.filter(is_cut));
        let covered = Vec::from_iter(in_sight.filter(|row| self.has_name_under_sign(row, is_below)));
        let is_at_right = !covered.is_empty() && covered.iter().all(|row| self.has_room_for_sign(row));
        // Only the way to the breaking step is worth a name of a phone's few rows.
        if self.band.sheet.grid.is_narrow && !covered.is_empty() && !is_at_right && breaking.is_none() {
            return None;
        }
        Some(ScrollSign {
            is_at_right,
            is_below,
            name: row.names[0].text.clone(),
            has_breach: breaking.is_some(),
            target: beyond.revealing((row.place.top, row.place.bottom())).scrolled,
            harm: None,
        })
    }

    /// Top and bottom of the selected marker with its step; else of the one that the dots are about, or of the first.
    pub fn bolt(self) -> Option<(i32, i32)> {
        let (sheet, markers) = (&self.band.sheet, &self.timeline.markers);
        let with_dots = || {
            markers
                .iter()
                .position(|marker| self.timeline.fault_filter.marker == Some(marker.id))
        };
        let selected = markers
            .iter()
            .position(|marker| marker.selected)
            .or_else(with_dots)
            .unwrap_or(0);
        let pin = (*sheet.markers.get(selected)?)?;
        let row = sheet.grid.row(pin.line, self.timeline.markers[selected].lane)?;
        Some((row.top, pin.y + HANDLE + 1))
    }

    fn opened_row(self) -> Option<&'a RowPlace> {
        let pass = self.timeline.passes.iter().find(|pass| pass.role == PassRole::Opened)?;
        let grid = &self.band.sheet.grid;
        grid.row(grid.slot(*pass.key_columns.first()?)?.own.line, pass.lane)
    }

    fn breaking_row(self) -> Option<&'a LaneRow> {
        let sheet = &self.band.sheet;
        let slot = sheet
            .grid
            .slot(self.timeline.breaking.filter(|_| !self.timeline.head.hides_future)?)?;
        let place = sheet.grid.row(slot.own.line, slot.lane?)?;
        sheet.rows.iter().map(|row| &**row).find(|row| row.place == *place)
    }
}

/// Top and bottom of the steps or tracks of a row, with their dots.
fn steps_of(place: &RowPlace) -> (i32, i32) {
    let top = place.top + place.content.0;
    let dots = if place.strip > 0 {
        place.top + place.dots_middle()
    } else {
        top
    };
    (top, dots.max(top + place.content.1))
}
