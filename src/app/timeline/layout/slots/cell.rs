//! The content of a column, and the width that it needs.

use crate::app::run_view::blocks::BlockClass;
use crate::app::timeline::view::{BlockForm, LaneKind, StepBlock, Timeline};
use crate::export::text_width;

/// Width of a block that has shrunk to a line.
pub const THIN: i32 = 4;
/// Greatest width of a slim step without words, and the room beside the words of another.
pub const BAR_MAX: i32 = 26;
const TINY_PADDING: i32 = 8;
const BLOCK_MIN: i32 = 30;
/// Least distance between two dots.
pub const DOTS_APART: i32 = 11;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spacing {
    /// Beside a text within its box, and between two boxes.
    pub padding: i32,
    pub gap: i32,
    pub shares_columns: bool,
    pub has_minor_blocks: bool,
    pub has_details: bool,
    /// Steps that take the same time get bars of the same width.
    pub evens_bars: bool,
    /// Steps have room for one line only.
    pub is_low: bool,
    /// Added to the width of each step.
    pub growth: i32,
    /// Width of a slim step or, above [`BAR_MAX`], the greatest width for its words; none if all steps have room for words.
    pub bar: Option<i32>,
}

/// The words that a step has room for.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub enum Wording {
    /// It is a small bar, with tiny words at most.
    Slim,
    /// Its first line.
    Brief,
    #[default]
    Full,
}

#[derive(Clone, Copy, Default)]
pub struct Cell<'a> {
    pub is_break: bool,
    /// None in a break.
    pub block: Option<(usize, &'a StepBlock)>,
    /// The block is an event of a queue.
    pub is_note: bool,
    pub wording: Wording,
    /// The run without faults has it.
    pub is_stable: bool,
    /// The run on show does not get to it.
    pub is_skipped: bool,
    pub has_dot: bool,
    /// The width has run out before this slim step got its tiny words.
    pub stays_bare: bool,
    pub begins_pass: bool,
}

pub fn cells(timeline: &Timeline) -> Vec<Cell<'_>> {
    let empty = timeline.columns.iter().map(|column| Cell {
        is_break: column.idle.is_some(),
        is_stable: column.is_stable,
        is_skipped: column.idle.as_ref().is_none_or(String::is_empty),
        ..Cell::default()
    });
    let mut cells: Vec<Cell<'_>> = empty.collect();

    for (index, lane) in timeline.lanes.iter().enumerate() {
        let dots = lane.strip.as_ref().map_or(&[][..], |strip| &strip.cells);
        for block in &lane.blocks {
            if let Some(cell) = cells.get_mut(block.column as usize).filter(|cell| !cell.is_break) {
                cell.block = Some((index, block));
                cell.is_note = lane.kind != LaneKind::Instance;
                cell.is_skipped = block.class == BlockClass::Prevented;
                cell.has_dot = dots.iter().any(|dot| (block.from..=block.to).contains(&dot.place));
            }
        }
    }
    for pass in &timeline.passes {
        cells[pass.columns[0] as usize].begins_pass = true;
    }
    cells
}

impl Spacing {
    /// The two lines of a step; the second may be empty.
    pub fn lines(self, block: &StepBlock, wording: Wording) -> (String, &str) {
        match (block.has_outcome, self.is_low) {
            (true, true) => (format!("{}: {}", block.label, block.detail), ""),
            (false, _) if self.is_low || !self.has_details || wording != Wording::Full => (block.label.clone(), ""),
            _ => (block.label.clone(), &block.detail),
        }
    }

    /// The longest words that a slim step has the width for. A step that did not happen has none.
    pub fn tiny_words(self, block: &StepBlock) -> Option<String> {
        let width = self
            .bar
            .filter(|bar| *bar > BAR_MAX && block.class != BlockClass::Prevented)?;
        let whole = format!("{} {}", block.label, block.detail).trim_end().to_owned();
        let verb = block.label.split(' ').next().unwrap_or_default().to_owned();
        let mut choices = [whole, block.label.clone(), verb].into_iter();
        choices.find(|words| text_width::tiny(words) + TINY_PADDING <= width)
    }

    pub(super) fn width(self, cell: Cell<'_>) -> i32 {
        let Some((_, block)) = cell.block else { return 0 };
        if cell.wording == Wording::Slim {
            let bar = self.bar.unwrap_or(THIN);
            return match block.form {
                BlockForm::Minor => THIN,
                _ if cell.is_note => THIN,
                _ if let Some(words) = self.tiny_words(block).filter(|_| !cell.stays_bare) => {
                    text_width::tiny(&words) + TINY_PADDING
                }
                _ if cell.has_dot => bar.clamp(DOTS_APART - self.gap, BAR_MAX),
                _ => bar.min(BAR_MAX),
            };
        }

        let (first, second) = self.lines(block, cell.wording);
        match block.form {
            BlockForm::Minor if !self.has_minor_blocks => THIN,
            _ if cell.is_note => text_width::bold(&first) + 12,
            BlockForm::Plain => text_width::plain(&first) + self.padding + self.growth / 2,
            _ => {
                (text_width::bold(&first).max(text_width::plain(second)) + 2 * self.padding).max(BLOCK_MIN)
                    + self.growth
            }
        }
    }
}
