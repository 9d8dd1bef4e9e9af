//! Makes a run fit its room: services share columns, second lines go, passes become slim, and at last the stretches between the decisive
//! events fold.

mod slim;

use super::slots::{Cell, Flow, Placer, Spacing, TimeSlot, bypassed, cells};
use super::{HANDLE, TimelineRoom};
use crate::app::run_view::blocks::BlockClass;
use crate::app::timeline::view::{BlockForm, PreviewCell, Timeline, Weight};
use crate::base::sorting::SharedSort;
use crate::export::columns::{Fold, HalfColumns};

/// Room right of the last column.
pub const MARGIN: i32 = 16;
const TAIL: i32 = 12;
/// Spare room goes first to the labels of bars that begin at the last step.
const TAIL_WANTED: i32 = 110;
/// Usual width of a column that a drag adds.
const RESERVED: i32 = 70;
const GROWTH_MAX: i32 = 110;
/// Growth for each step of the zoom.
const ZOOM: i32 = 20;
/// Lines beyond which stretches fold.
const LINES_MAX: usize = 9;
/// Columns that a drag in an excerpt adds at least: the previews keep only the runs of one lane.
const EXCERPT_RESERVE: usize = 8;

/// More columns than these fit no window.
const WHOLE_MAX: usize = 100;

const ROOMY: Spacing = Spacing {
    padding: 8,
    gap: 4,
    shares_columns: false,
    has_minor_blocks: true,
    has_details: true,
    evens_bars: true,
    is_low: false,
    growth: 0,
    bar: None,
};
const SHARED: Spacing = Spacing {
    padding: 6,
    shares_columns: true,
    ..ROOMY
};
const TIGHT: Spacing = Spacing {
    padding: 4,
    gap: 3,
    has_minor_blocks: false,
    ..SHARED
};
const UNEVEN: Spacing = Spacing {
    evens_bars: false,
    ..TIGHT
};
const BARE: Spacing = Spacing {
    has_details: false,
    ..UNEVEN
};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    pub flow: Flow,
    pub spacing: Spacing,
    pub slots: Vec<TimeSlot>,
    /// A fold with 0 rounds is there to fit the window.
    pub folds: Vec<Fold>,
    /// Number of columns that keep their slots during a drag.
    pub frozen: usize,
}

/// A point of a line, sideways.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Spot {
    pub line: usize,
    pub x: i32,
}

impl Plan {
    /// The spot of a position that lies at an edge of a step of the lane, or within one.
    pub fn beside_step(&self, lane: usize, position: HalfColumns) -> Option<Spot> {
        let half = self.spacing.gap / 2;
        for (slot, edge) in self.slots.iter().zip((0..).step_by(2)) {
            if slot.lane != Some(lane) || slot.is_folded {
                continue;
            }
            let (from, first) = slot.start.unwrap_or((edge, slot.own));
            let (line, x) = match position - edge {
                2 => (slot.own.line, slot.own.right + half),
                1 => (slot.own.line, slot.own.middle()),
                _ if position == from & !1 => (first.line, first.left - half),
                _ if position % 2 == 1 && (from..edge).contains(&position) => (first.line, first.right),
                _ => continue,
            };
            return Some(Spot { line, x });
        }
        None
    }

    pub fn is_slim(&self) -> bool {
        self.spacing.bar.is_some()
    }

    /// True if a step of the lane has words in this line.
    pub fn has_words(&self, line: usize, lane: usize) -> bool {
        let mut slots = self
            .slots
            .iter()
            .filter(|slot| slot.lane == Some(lane) && !slot.is_slim());
        slots.any(|slot| slot.own.line == line || slot.start.is_some_and(|(_, start)| start.line == line))
    }

    pub fn dot_position(&self, cell: &PreviewCell) -> HalfColumns {
        match self.folds.iter().find(|fold| fold.hides(cell.place)) {
            // The dot of a fold stands in its middle, whichever of its cells it shows. Columns are bounded.
            Some(fold) => 2 * fold.from as i32 + 1,
            None if cell.is_between => cell.place & !1,
            None => cell.place,
        }
    }

    /// Width of the sheet that has all columns.
    pub fn width(&self) -> i32 {
        let rights = self
            .slots
            .iter()
            .map(|slot| slot.start.map_or(0, |(_, start)| start.right).max(slot.own.right));
        rights.max().unwrap_or(0) + TAIL + MARGIN
    }
}

#[derive(Clone)]
pub struct Fitter<'a> {
    timeline: &'a Timeline,
    cells: Vec<Cell<'a>>,
    room: TimelineRoom,
    flow: Flow,
    origin: i32,
    is_low: bool,
    /// The spacing before a drag.
    resting: Option<Spacing>,
    frozen: &'a [TimeSlot],
    frozen_folds: Vec<Fold>,
}

impl<'a> Fitter<'a> {
    /// `origin` is the left edge of the first column.
    pub fn new(timeline: &'a Timeline, room: TimelineRoom, flow: Flow, origin: i32, is_low: bool) -> Fitter<'a> {
        Fitter {
            timeline,
            cells: cells(timeline),
            room,
            flow,
            origin,
            is_low,
            resting: None,
            frozen: &[],
            frozen_folds: Vec::new(),
        }
    }

    /// Keeps the slots of the plan before a drag, as far as the run has the same columns.
    pub fn keeping(mut self, resting: &'a Plan) -> Fitter<'a> {
        let mut same = 0;
        for (column, slot) in resting.slots.iter().enumerate().take(self.cells.len()) {
            if !self.keeps_slot(column, resting) {
                break;
            }
            self.cells[column].wording = slot.wording;
            same += 1;
        }

        let folds = resting.folds.iter().filter(|fold| fold.from < same);
        self.frozen_folds = folds
            .map(|fold| Fold {
                to: fold.to.min(same),
                ..*fold
            })
            .collect();
        self.frozen = &resting.slots[..same];
        self.resting = Some(resting.spacing);
        self
    }

    fn keeps_slot(&self, column: usize, resting: &Plan) -> bool {
        let (cell, slot) = (self.cells[column], &resting.slots[column]);
        if (cell.is_break, cell.block.map(|(lane, _)| lane)) != (slot.is_break, slot.lane) {
            return false;
        }
        if cell.is_stable {
            return true;
        }
        let was_bypassed = resting.slots.iter().filter(|slot| slot.is_bypassed).count();
        slot.suits(cell, resting.spacing) && was_bypassed <= bypassed(&self.cells).len()
    }

    /// The plan in which all steps have words; none if it does not fit. A reader who zooms or unfolds gets it anyway.
    pub fn whole(&self) -> Option<Plan> {
        let zoom = self.timeline.zoom;
        let usual: &[Spacing] = match zoom {
            _ if self.flow != Flow::OneLine => &[TIGHT],
            0 if self.timeline.is_excerpt => &[UNEVEN],
            ..=-2 => &[BARE],
            -1 => &[TIGHT, BARE],
            0 => &[ROOMY, SHARED, TIGHT, UNEVEN, BARE],
            1.. => &[ROOMY],
        };
        let spacings = || self.resting.iter().chain(usual);
        // Repeated rounds fold before second lines go.
        let may_be_whole = !self.room.is_narrow && self.cells.len() <= WHOLE_MAX;
        let unfolded = spacings()
            .filter(|spacing| spacing.has_details && may_be_whole)
            .map(|spacing| (spacing, &[][..]));
        let rounds = if self.timeline.is_unfolded {
            &[][..]
        } else {
            &self.timeline.rounds
        };
        let tried = unfolded.chain(spacings().map(|spacing| (spacing, rounds)));
        let whole = tried
            .map(|(spacing, rounds)| self.placed(*spacing, self.folds(rounds, &|_| false)))
            .find(|plan| self.fits(plan));
        match whole {
            Some(plan) if self.resting.is_some() || zoom < 0 || self.flow != Flow::OneLine => Some(plan),
            Some(plan) => Some(self.grown(&plan)),
            None if self.timeline.wants_all_words() => {
                let growth = ZOOM * zoom;
                let spacing = if zoom > 0 && !self.room.is_narrow {
                    Spacing { growth, ..ROOMY }
                } else {
                    TIGHT
                };
                Some(self.placed(self.resting.unwrap_or(spacing), self.folds(rounds, &|_| false)))
            }
            None => None,
        }
    }

    fn fits(&self, plan: &Plan) -> bool {
        let lines = plan.slots.last().map_or(0, |slot| slot.own.line + 1);
        match self.flow {
            Flow::OneLine => plan.width() <= self.room.width,
            Flow::Wrapped | Flow::Bursts => lines <= LINES_MAX,
        }
    }

    fn placed(&self, spacing: Spacing, folds: Vec<Fold>) -> Plan {
        let spacing = Spacing {
            is_low: self.is_low,
            ..spacing
        };
        let wrap = match self.flow {
            Flow::OneLine => None,
            Flow::Wrapped => Some(self.room.width - TAIL - MARGIN),
            Flow::Bursts => Some(self.room.width - HANDLE - spacing.gap),
        };
        let placer = Placer::new(spacing, self.flow, self.origin, wrap, self.timeline.lanes.len());
        Plan {
            flow: self.flow,
            spacing,
            slots: placer.place(&self.cells, &folds, self.frozen),
            folds,
            frozen: self.frozen.len(),
        }
    }

    /// `hidden` tells the columns that fold beside the repeated rounds.
    fn folds(&self, rounds: &[Fold], hidden: &dyn Fn(usize) -> bool) -> Vec<Fold> {
        let is_hidden =
            |column: usize| hidden(column) || rounds.iter().any(|fold| (fold.from..fold.to).contains(&column));
        let mut folds = self.frozen_folds.clone();
        let mut from = self.frozen.len();
        while from < self.cells.len() {
            let to = (from..self.cells.len())
                .find(|column| !is_hidden(*column))
                .unwrap_or(self.cells.len());
            // A fold of idle spans or of one short step would save nothing.
            let weight = |cell: &Cell<'_>| usize::from(cell.block.is_some()) + usize::from(cell.is_note);
            if self.cells[from..to].iter().map(weight).sum::<usize>() > 1 {
                let repeated = rounds.iter().find(|fold| (fold.from, fold.to) == (from, to));
                folds.push(repeated.copied().unwrap_or(Fold { from, to, rounds: 0 }));
            }
            from = to + 1;
        }
        folds
    }

    /// Gives the spare room to the steps, except for the room that a drag may need.
    fn grown(&self, plan: &Plan) -> Plan {
        let count = |number: usize| i32::try_from(number).unwrap_or(i32::MAX);
        let steps = plan
            .slots
            .iter()
            .filter(|slot| slot.lane.is_some() && !slot.is_folded)
            .count();
        let added = self.timeline.columns.iter().filter(|column| !column.is_stable).count();
        let least = if self.timeline.is_excerpt {
            EXCERPT_RESERVE.saturating_sub(added)
        } else {
            0
        };
        let reserved = count(self.timeline.reserve.min(steps).max(least)) * RESERVED;
        let spare = (self.room.width - plan.width() - TAIL_WANTED.max(reserved)).max(0);
        let growth = (spare / count(steps).max(1)).min(GROWTH_MAX) + ZOOM * self.timeline.zoom.max(0);
        self.placed(Spacing { growth, ..plan.spacing }, plan.folds.clone())
    }

    /// Keeps as many columns around the decisive ones as fit.
    fn folded(&self, spacing: Spacing) -> Plan {
        let distances = self.distances();
        let within = |last: (usize, usize)| {
            let is_hidden = |column: usize| distances[column] > 0 && (distances[column], column) > last;
            self.placed(spacing, self.folds(&self.timeline.rounds, &is_hidden))
        };
        let mut order: Vec<(usize, usize)> = distances.iter().copied().zip(0..).collect();
        order.sort_shared();
        let fitting = order.partition_point(|last| self.fits(&within(*last)));
        within(order.get(fitting.saturating_sub(1)).copied().unwrap_or_default())
    }

    /// For each column how far it is from the decisive ones, or from the first column. The explanation's other events are next to
    /// them, prevented steps are further, and postponed ones are the furthest.
    fn distances(&self) -> Vec<usize> {
        let columns = &self.timeline.columns;
        let weighty = columns
            .iter()
            .enumerate()
            .filter(|(_, column)| column.weight > Weight::Usual);
        let weighty: Vec<(usize, bool)> = weighty
            .map(|(index, column)| (index, column.weight == Weight::Decisive))
            .collect();
        let distance = |(column, cell): (usize, &Cell<'_>)| {
            let distances = weighty
                .iter()
                .map(|(other, is_decisive)| 2 * other.abs_diff(column) + usize::from(!is_decisive));
            let nearest = distances.min().unwrap_or(column);
            match cell.block.map(|(_, block)| (block.form, block.class)) {
                // A drag must reach each crash point of the followed item.
                _ if self.timeline.is_excerpt && columns[column].is_stable => 0,
                Some((BlockForm::Postponed | BlockForm::Moved | BlockForm::Absent, _)) => nearest * columns.len(),
                Some((_, BlockClass::Prevented)) => nearest * 3,
                _ => nearest,
            }
        };
        let mut distances: Vec<usize> = self.cells.iter().enumerate().map(distance).collect();
        // An idle span folds with its neighbours, and does not cut their fold in two.
        for column in (1..distances.len().saturating_sub(1)).filter(|column| self.cells[*column].is_break) {
            distances[column] = distances[column - 1].min(distances[column + 1]);
        }
        distances
    }
}
