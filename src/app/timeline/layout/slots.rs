//! Left and right edge of each column.
//!
//! Columns of different lanes may overlap, but their middles and their right edges keep the order of the events: an effect never
//! stands left of its cause, and all that has happened is left of the play head. Slim steps that never ran are outside that order:
//! they may share their columns with steps of other lanes.

mod bars;
mod cell;

use crate::app::timeline::view::{BlockForm, StepBlock, TransactionStep};
use crate::export::columns::Fold;
use bars::WidenedBreak;
pub use cell::{BAR_MAX, Cell, DOTS_APART, Spacing, THIN, Wording, cells};
use std::ops::Range;

/// Width of an idle span, and of a fold.
const BREAK: i32 = 8;
const FOLD: i32 = 20;
/// Least distance between the middles of two columns.
const STAGGER: i32 = 16;
/// Width of the end of a long bar, where its effect is.
const EFFECT: i32 = 24;
const SLIM_EFFECT: i32 = 8;

/// How columns are broken into lines.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Flow {
    OneLine,
    /// A line ends where the window does.
    Wrapped,
    /// It also ends at each idle span and fold.
    Bursts,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct SlotExtent {
    pub line: usize,
    pub left: i32,
    pub right: i32,
}

impl SlotExtent {
    pub fn middle(self) -> i32 {
        self.left.midpoint(self.right)
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct TimeSlot {
    pub lane: Option<usize>,
    pub is_break: bool,
    pub is_folded: bool,
    pub wording: Wording,
    /// The run does not get to it, and later columns use its width in other lanes.
    pub is_bypassed: bool,
    pub own: SlotExtent,
    /// A long bar: the position of its request, and the place of its label there.
    pub start: Option<(i32, SlotExtent)>,
}

impl TimeSlot {
    pub fn is_slim(&self) -> bool {
        self.wording == Wording::Slim
    }

    /// Whether it has the width for the content of a column.
    pub fn suits(&self, cell: Cell<'_>, spacing: Spacing) -> bool {
        let extent = self.start.map_or(self.own, |(_, start)| start);
        let cell = Cell {
            wording: self.wording,
            ..cell
        };
        self.is_folded || cell.block.is_none() || spacing.width(cell) == extent.right - extent.left
    }
}

fn stagger(cell: Cell<'_>) -> i32 {
    if cell.wording == Wording::Slim { THIN } else { STAGGER }
}

fn is_bar(block: &StepBlock) -> bool {
    let is_elsewhere = matches!(block.form, BlockForm::Postponed | BlockForm::Moved);
    block.form == BlockForm::Long || is_elsewhere && block.from < 2 * block.column as i32
}

/// True if none of the cells draws a block on the lane.
fn is_clear(cells: &[Cell<'_>], lane: usize) -> bool {
    let mut blocks = cells.iter().filter_map(|cell| cell.block);
    blocks.all(|(other, block)| other != lane || block.form == BlockForm::Absent)
}

/// The last columns of the run without faults, as far as they are slim and this run does not get to them.
pub fn bypassed(cells: &[Cell<'_>]) -> Range<usize> {
    let end = cells.iter().take_while(|cell| cell.is_stable).count();
    let is_needed = |cell: &Cell<'_>| !cell.is_skipped || cell.wording != Wording::Slim;
    cells[..end].iter().rposition(is_needed).map_or(0, |last| last + 1)..end
}

/// Places columns from left to right.
#[derive(Clone)]
pub struct Placer {
    spacing: Spacing,
    origin: i32,
    flow: Flow,
    /// A line ends here; none: there is one line.
    wrap: Option<i32>,
    line: usize,
    /// Least left edge, least middle and least right edge of the next column.
    floor: i32,
    middle: i32,
    edge: i32,
    /// Right edge of the last box of each lane.
    lanes: Vec<i32>,
}

impl Placer {
    pub fn new(spacing: Spacing, flow: Flow, origin: i32, wrap: Option<i32>, lanes: usize) -> Placer {
        Placer {
            flow,
            spacing,
            origin,
            wrap,
            line: 0,
            floor: origin,
            middle: origin,
            edge: origin,
            lanes: vec![origin - spacing.gap; lanes],
        }
    }

    /// The first columns take the slots of `frozen`.
    pub fn place(self, cells: &[Cell<'_>], folds: &[Fold], frozen: &[TimeSlot]) -> Vec<TimeSlot> {
        let slots = self.clone().sweep(cells, folds, frozen, &[]);
        if !self.spacing.evens_bars || self.wrap.is_some() {
            return slots;
        }
        match bars::widened_breaks(cells, &slots) {
            widened if widened.is_empty() => slots,
            widened => self.sweep(cells, folds, frozen, &widened),
        }
    }

    fn sweep(
        mut self,
        cells: &[Cell<'_>],
        folds: &[Fold],
        frozen: &[TimeSlot],
        widened: &[WidenedBreak],
    ) -> Vec<TimeSlot> {
        let extra = |column: usize| widened.iter().find(|own| own.column == column).map_or(0, |own| own.by);
        let fold_of = |column: usize| folds.iter().find(|fold| (fold.from..fold.to).contains(&column));
        let mut slots = frozen.to_vec();
        slots.resize(cells.len(), TimeSlot::default());
        let long = cells.iter().enumerate().skip(frozen.len());
        let long = long.filter_map(|(column, cell)| Some((column, cell.block?)));
        let long: Vec<_> = long.filter(|(_, (_, block))| is_bar(block)).collect();
        let bypassed = if self.wrap.is_none() { bypassed(cells) } else { 0..0 };
        let mut fork = (self.floor, self.middle, self.edge);
        for (column, cell) in cells.iter().enumerate() {
            if column == bypassed.start {
                fork = (self.floor, self.middle, self.edge);
            } else if column == bypassed.end {
                (self.floor, self.middle, self.edge) = fork;
            }
            let is_bypassed = bypassed.contains(&column);

            let fold = fold_of(column);
            let begun = || long.iter().filter(|(_, (_, block))| block.from as usize / 2 == column);
            if let Some(slot) = frozen.get(column) {
                for (own, (lane, block)) in begun() {
                    if self.wrap.is_none() && fold.is_none() && is_clear(&cells[column..frozen.len()], *lane) {
                        slots[*own].start = Some((block.from, self.start(*lane, cells[*own])));
                    }
                }
                slots[column].is_bypassed = is_bypassed;
                self.pass(*cell, slot);
                continue;
            }
            // A call begins in the line of its handler.
            let is_called = begun().any(|(_, (_, block))| block.handler.is_some());
            if fold.is_none() && is_called {
                self.hand_over(&cells[column..]);
            }
            for (own, (lane, block)) in begun() {
                if fold.is_none() || fold_of(*own).is_none() {
                    slots[*own].start = Some((block.from, self.start(*lane, cells[*own])));
                }
            }
            if fold.is_none() && !is_called {
                self.hand_over(&cells[column..]);
            }
            let start = slots[column].start;
            let own = match (fold, cell.block) {
                (Some(fold), _) if fold.from == column => self.barrier(FOLD),
                (None, _) if cell.is_break => self.barrier(BREAK + extra(column)),
                (None, Some((lane, _))) if start.is_some_and(|(_, start)| start.line == self.line) => {
                    self.effect(lane, *cell)
                }
                (None, Some((lane, _))) => self.block(lane, *cell),
                _ => self.extent(self.edge, 0),
            };
            slots[column] = TimeSlot {
                lane: cell.block.map(|(lane, _)| lane),
                is_break: cell.is_break,
                is_folded: fold.is_some(),
                wording: cell.wording,
                is_bypassed,
                own,
                start,
            };
            self.pass(*cell, &slots[column]);
        }
        slots
    }

    fn extent(&self, left: i32, width: i32) -> SlotExtent {
        SlotExtent {
            line: self.line,
            left,
            right: left + width,
        }
    }

    fn begin_line(&mut self, line: usize) {
        *self = Placer {
            line,
            ..Placer::new(self.spacing, self.flow, self.origin, self.wrap, self.lanes.len())
        };
    }

    fn is_line_used(&self) -> bool {
        self.lanes.iter().any(|right| *right > self.origin)
    }

    /// A break or a fold: all lanes continue right of it, or in the next line.
    fn barrier(&mut self, width: i32) -> SlotExtent {
        if self.flow != Flow::Bursts {
            return self.wrapped(self.edge + self.spacing.gap, width);
        }
        if self.is_line_used() {
            self.begin_line(self.line + 1);
        }
        self.extent(self.origin, 0)
    }

    /// The box at `left`, or at the beginning of the next line if it does not fit into this one.
    fn wrapped(&mut self, left: i32, width: i32) -> SlotExtent {
        if self.wrap.is_some_and(|wrap| left + width > wrap) && self.is_line_used() {
            self.begin_line(self.line + 1);
            return self.extent(self.origin, width);
        }
        self.extent(left, width)
    }

    /// Begins a line where another process takes over, if its steps up to the next break do not fit into this one.
    fn hand_over(&mut self, cells: &[Cell<'_>]) {
        let (Some(wrap), Some((lane, _))) = (self.wrap, cells[0].block.filter(|_| !cells[0].is_note)) else {
            return;
        };
        let burst = cells.iter().take_while(|cell| !cell.is_break);
        let steps = burst.filter(|cell| cell.block.is_some_and(|(other, _)| other == lane));
        let width: i32 = steps.map(|cell| self.spacing.width(*cell) + self.spacing.gap).sum();
        let is_alone = cells
            .iter()
            .skip(1)
            .take(2)
            .all(|cell| cell.block.is_none_or(|(other, _)| other == lane));
        if self.lanes[lane] < self.origin && self.is_line_used() && is_alone && self.middle + width > wrap {
            self.begin_line(self.line + 1);
        }
    }

    fn free(&self, lane: usize, cell: Cell<'_>) -> i32 {
        // Two passes have two dots between them. Under a slim step, the second would push all later dots to other steps.
        let is_apart = cell.begins_pass && cell.wording == Wording::Slim && self.lanes[lane] > self.origin;
        let apart = if is_apart { DOTS_APART } else { 0 };
        self.floor.max(self.lanes[lane] + self.spacing.gap + apart)
    }

    fn block(&mut self, lane: usize, cell: Cell<'_>) -> SlotExtent {
        let width = self.spacing.width(cell);
        let left = self
            .free(lane, cell)
            .max(self.middle - width / 2)
            .max(self.edge + 2 - width);
        self.wrapped(left, width)
    }

    fn start(&mut self, lane: usize, cell: Cell<'_>) -> SlotExtent {
        let left = self.free(lane, cell).max(self.middle - stagger(cell));
        let start = self.wrapped(left, self.spacing.width(cell));
        self.lanes[lane] = start.right;
        if cell.block.is_some_and(|(_, block)| block.handler.is_some()) {
            self.floor = start.left;
        }
        start
    }

    /// The end of a long bar. In a later line it is a block of its own.
    fn effect(&self, lane: usize, cell: Cell<'_>) -> SlotExtent {
        let width = if cell.wording == Wording::Slim {
            SLIM_EFFECT
        } else {
            EFFECT
        };
        let left = self.floor.max(self.edge - width / 2).max(self.lanes[lane] - width / 2);
        self.extent(self.wrap.map_or(left, |wrap| left.min(wrap - width)), width)
    }

    /// Moves on behind a column.
    fn pass(&mut self, cell: Cell<'_>, slot: &TimeSlot) {
        let own = slot.own;
        if own.line != self.line {
            self.begin_line(own.line);
        }
        if own.left == own.right {
            return;
        }
        self.edge = own.right;
        self.middle = own.middle() + stagger(cell);
        match cell.block.filter(|_| !slot.is_folded) {
            Some((lane, block)) => {
                self.lanes[lane] = own.right;
                // The bar of a committed row or of a returned message begins at this edge, and an arrow leaves from the bar.
                if cell.is_note || block.transaction == TransactionStep::Commit {
                    self.middle = own.right + stagger(cell);
                }
                if !self.spacing.shares_columns {
                    self.floor = own.right + self.spacing.gap;
                }
            }
            None => self.floor = own.right + self.spacing.gap,
        }
    }
}
