//! Places of the columns in a drawing, in pixels.

use super::HalfColumns;
use std::rc::Rc;

/// Room left of the first column and right of the last, so that drawings on the border are not cut.
pub const MARGIN: i32 = 40;

/// A step is never narrower, however far the drawing is zoomed out.
const STEP_MIN: i32 = 48;

/// A step is never wider if the run alone decides.
const STEP_MAX: i32 = 200;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Default)]
pub struct ColumnWidth {
    /// Width that its label needs; 0 for a column that is folded away.
    pub least: i32,
    /// It gets a part of the room that is left over.
    pub grows: bool,
}

/// The edges of all columns, of which some may have no width. Clones share them.
#[derive(Clone, Debug)]
pub struct Scale(Rc<[i32]>);

impl PartialEq for Scale {
    fn eq(&self, other: &Scale) -> bool {
        Rc::ptr_eq(&self.0, &other.0) || self.0 == other.0
    }
}

impl Scale {
    /// The columns fill this room, as far as they may grow; if they need more, the drawing is wider. Each step of `zoom` makes them
    /// a quarter wider.
    pub fn fitting(columns: &[ColumnWidth], room: i32, zoom: i32) -> Scale {
        let needed: i32 = columns.iter().map(|column| column.least).sum();
        let growing = columns.iter().filter(|column| column.grows).count();
        // Columns are bounded.
        let each = (room - 2 * MARGIN - needed).max(0) / i32::try_from(growing).unwrap_or(i32::MAX).max(1);
        let mut edge = MARGIN;
        let mut edges = Vec::with_capacity(columns.len() + 1);
        edges.push(edge);
        for column in columns {
            let more = if column.grows { each } else { 0 };
            let fitting = (column.least + more).min(STEP_MAX.max(column.least));
            let zoomed = fitting * (4 + zoom.max(-3)) / 4;
            // Even, so that the middle is a whole pixel.
            edge += zoomed.max(column.least.min(STEP_MIN)) / 2 * 2;
            edges.push(edge);
        }
        Scale(edges.into())
    }

    /// The edges as a text, and back: so that a drawing tells its own scale.
    pub fn to_text(&self) -> String {
        let edges: Vec<String> = self.0.iter().map(ToString::to_string).collect();
        edges.join(" ")
    }

    pub fn from_text(edges: &str) -> Scale {
        Scale(edges.split(' ').filter_map(|edge| edge.parse().ok()).collect())
    }

    /// Distance of a position from the left end of the drawing.
    pub fn x(&self, position: HalfColumns) -> i32 {
        let position = usize::try_from(position).unwrap_or(0);
        let (left, right) = self.column(position / 2);
        if position % 2 == 0 { left } else { left.midpoint(right) }
    }

    /// The left and the right edge of a column; both the right end of the run for one beyond it.
    pub fn column(&self, column: usize) -> (i32, i32) {
        let last = self.0.last().copied().unwrap_or(MARGIN);
        let edge = |index: usize| self.0.get(index).copied().unwrap_or(last);
        (edge(column), edge(column + 1))
    }

    /// The position nearest to a distance from the left end of the drawing.
    pub fn position(&self, x: f64) -> HalfColumns {
        let x = x.clamp(-1e6, 1e6).round() as i32;
        let last = self.0.len().saturating_sub(2);
        let column = self.0.partition_point(|edge| *edge <= x).saturating_sub(1).min(last);
        let (left, right) = self.column(column);
        let (quarter, offset) = ((right - left).max(1) / 4, x - left);
        let half = i32::from(offset >= quarter) + i32::from(offset >= 3 * quarter);
        // Columns are bounded.
        2 * column as HalfColumns + half
    }

    /// Width of the whole drawing.
    pub fn width(&self) -> i32 {
        self.0.last().copied().unwrap_or(0) + MARGIN
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const STEP: ColumnWidth = ColumnWidth { least: 60, grows: true };
    const BREAK: ColumnWidth = ColumnWidth {
        least: 56,
        grows: false,
    };

    #[test]
    fn steps_fill_the_room_and_breaks_do_not_grow() {
        let scale = Scale::fitting(&[STEP, BREAK, STEP], 80 + 56 + 300, 0);
        assert_eq!((scale.column(0), scale.column(1)), ((40, 190), (190, 246)));
        assert_eq!(scale.width(), 436);
        let narrow = Scale::fitting(&[STEP, BREAK, STEP], 100, 0);
        assert_eq!(narrow.width(), 80 + 60 + 56 + 60, "the drawing is wider than its room");
    }

    #[test]
    fn each_position_is_found_under_its_own_place() {
        let scale = Scale::fitting(&[STEP, BREAK, STEP, STEP], 900, 1);
        for position in 0..=8 {
            assert_eq!(scale.position(f64::from(scale.x(position))), position);
        }
        assert_eq!((scale.position(-1e9), scale.position(1e9)), (0, 8));
    }
}
