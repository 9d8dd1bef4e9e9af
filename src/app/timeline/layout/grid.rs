//! Places of all columns and rows, and of the positions between them.

use super::fit::{MARGIN, Plan, Spot};
use super::rows::{Heights, RowPlace};
use super::slots::BAR_MAX;
use super::slots::{SlotExtent, TimeSlot};
use super::{HANDLE, Pin, TimelineRoom};
use crate::app::timeline::view::{PassRole, Timeline, Weight};
use crate::export::columns::HalfColumns;

/// Height of a slim step with tiny words. It fits the lowest row.
const WORDED_BAR: i32 = 12;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Grid {
    pub is_narrow: bool,
    pub names: i32,
    pub width: i32,
    pub heights: Heights,
    pub plan: Plan,
    pub rows: Vec<RowPlace>,
}

impl Grid {
    /// True if the columns of an earlier grid serve this run, too: it fits its room, and no decisive step is folded away.
    pub fn suits(&self, timeline: &Timeline, room: TimelineRoom, earlier: &Grid) -> bool {
        let mut columns = timeline.columns.iter().zip(&self.plan.slots);
        let hides_point = columns.any(|(column, slot)| column.weight == Weight::Decisive && slot.is_folded);
        // The columns of low steps have no width for second lines.
        let is_alike = self.names == earlier.names && (self.heights.is_low() || !earlier.heights.is_low());
        is_alike && self.width <= room.width && !hides_point
    }

    /// True if it has the words that matter of another grid of this run, and folds nothing more.
    pub fn has_words_of(&self, other: &Grid, timeline: &Timeline) -> bool {
        let needed = timeline.passes.iter().flat_map(|pass| match pass.role {
            PassRole::Other => &[][..],
            PassRole::Selected => &pass.columns,
            _ => &pass.key_columns,
        });
        let mut needed = needed
            .map(|column| *column as usize)
            .filter(|column| !other.plan.slots[*column].is_slim());
        let needs_slim = other.plan.is_slim() && self.plan.folds.len() <= other.plan.folds.len();
        !self.plan.is_slim() || needs_slim && needed.all(|column| !self.plan.slots[column].is_slim())
    }

    /// Top and height of a slim step within its row.
    pub fn bar_extent(&self, row: &RowPlace) -> (i32, i32) {
        let (top, height) = row.content;
        match self.plan.spacing.bar.is_some_and(|bar| bar > BAR_MAX) {
            true if row.is_slim => (top, WORDED_BAR),
            true => (top + (height - WORDED_BAR) / 2, WORDED_BAR),
            false => (top + (height - self.heights.bar()) / 2, self.heights.bar()),
        }
    }

    /// Top and height of the step of a slot within its row.
    pub fn step_extent(&self, row: &RowPlace, slot: &TimeSlot) -> (i32, i32) {
        if slot.is_slim() {
            self.bar_extent(row)
        } else {
            row.content
        }
    }

    pub fn height(&self) -> i32 {
        self.rows.last().map_or(0, |row| row.top + row.height)
    }

    /// Right end of the lanes.
    pub fn end(&self) -> Spot {
        Spot {
            line: self.plan.slots.last().map_or(0, |slot| slot.own.line),
            x: self.width - if self.is_narrow { 6 } else { MARGIN },
        }
    }

    pub fn slot(&self, column: u32) -> Option<&TimeSlot> {
        self.plan.slots.get(column as usize)
    }

    pub fn row(&self, line: usize, lane: usize) -> Option<&RowPlace> {
        self.rows.iter().find(|row| row.line == line && row.lane == Some(lane))
    }

    /// The axis of a line or, on a phone, its divider.
    pub fn axis(&self, line: usize) -> RowPlace {
        self.rows
            .iter()
            .find(|row| row.line == line)
            .copied()
            .unwrap_or_default()
    }

    /// Top and bottom of the lanes of a line.
    pub fn lanes_of(&self, line: usize) -> (i32, i32) {
        let axis = self.axis(line);
        let last = self.rows.iter().rfind(|row| row.line == line).unwrap_or(&axis);
        (axis.top + axis.height, last.top + last.height)
    }

    /// The middle of a column for an odd position, else the edge right of the column before.
    pub fn spot(&self, position: HalfColumns) -> Spot {
        let slots = &self.plan.slots;
        let position = usize::try_from(position).unwrap_or(0);
        let at = |own: SlotExtent, x| Spot { line: own.line, x };
        match (slots.get(position / 2), (position / 2).min(slots.len()).checked_sub(1)) {
            (Some(slot), _) if position % 2 == 1 => at(slot.own, slot.own.middle()),
            (Some(slot), Some(last)) if slots[last].is_bypassed && !slot.is_bypassed => at(slot.own, slot.own.left),
            (_, Some(last)) => at(slots[last].own, slots[last].own.right + self.plan.spacing.gap / 2),
            (_, None) => at(SlotExtent::default(), self.names + HANDLE),
        }
    }

    /// The spot of a position among the steps of one lane, which may overlap those of others.
    pub fn spot_on(&self, lane: usize, position: HalfColumns) -> Spot {
        let beside = self.plan.beside_step(lane, position);
        if let Some(spot) = beside.filter(|spot| self.row(spot.line, lane).is_some()) {
            return spot;
        }

        let half = self.plan.spacing.gap / 2;
        let (mut before, mut after) = (None, None);
        for (slot, own) in self.plan.slots.iter().zip((0..).step_by(2)) {
            if slot.lane != Some(lane) || slot.is_folded {
                continue;
            }
            let (from, first) = slot.start.unwrap_or((own, slot.own));
            if own < position {
                before = Some((slot.own, position - own - 2));
            } else if from >= position {
                after = after.or(Some((first, from - position)));
            }
        }
        let before = before.map(|(own, distance)| (own.line, own.right + half, distance));
        let after = after.map(|(own, distance)| (own.line, own.left - half, distance));
        let Spot { line, mut x } = self.spot(position);
        if self.row(line, lane).is_none() {
            let nearest = before.into_iter().chain(after).min_by_key(|(.., distance)| *distance);
            return nearest.map_or(Spot { line, x }, |(line, x, _)| Spot { line, x });
        }
        x = after.filter(|after| after.0 == line).map_or(x, |after| x.min(after.1));
        x = before
            .filter(|before| before.0 == line)
            .map_or(x, |before| x.max(before.1));
        Spot { line, x }
    }

    /// A marker at a position of a lane.
    pub fn pin(&self, lane: usize, position: HalfColumns) -> Option<Pin> {
        let spot = self.spot_on(lane, position);
        let any = || self.rows.iter().find(|row| row.lane == Some(lane));
        Some(self.row(spot.line, lane).or_else(any)?.pin(spot.x))
    }

    /// The part of a stretch that lies in one line.
    pub fn in_line(&self, line: usize, from: Spot, to: Spot) -> Option<(i32, i32)> {
        let left = if from.line < line { self.names } else { from.x };
        let right = if to.line > line { self.end().x } else { to.x };
        (from.line..=to.line).contains(&line).then_some((left, right))
    }

    /// The edge between two columns of a line that is nearest to `x`.
    pub fn position_at(&self, line: usize, x: i32) -> HalfColumns {
        let edges = (0..).step_by(2).take(self.plan.slots.len() + 1);
        let distance = |position: &HalfColumns| {
            let spot = self.spot(*position);
            (spot.line.abs_diff(line), (spot.x - x).abs())
        };
        let is_bypassed =
            |position: HalfColumns| position > 0 && self.plan.slots[position as usize / 2 - 1].is_bypassed;
        let is_end = |position: HalfColumns| position as usize == 2 * self.plan.slots.len();
        let seen = edges.filter(|position| !self.hides(*position) && (!is_bypassed(*position) || is_end(*position)));
        seen.min_by_key(distance).unwrap_or(0)
    }

    /// Whether the column left of a position is folded to fit the window. The end of the run is always seen.
    pub fn hides(&self, position: HalfColumns) -> bool {
        let column = u32::try_from(position / 2 - 1)
            .ok()
            .filter(|column| *column as usize + 1 < self.plan.slots.len());
        let mut folds = self.plan.folds.iter().filter(|fold| fold.rounds == 0);
        column.is_some_and(|column| folds.any(|fold| fold.hides_column(column)))
    }
}
