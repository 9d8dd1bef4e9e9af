//! Slim lanes: all steps begin as small bars, and the passes that matter get their words back as far as there is room.

use super::{Fitter, Plan, UNEVEN};
use crate::app::timeline::layout::slots::{BAR_MAX, Flow, Spacing, THIN, Wording};
use crate::app::timeline::view::{BlockForm, LanePass, PassRole};
use crate::base::sorting::SharedSort;

/// Widths of a slim step, the best first. The first ones have room for tiny words.
const BARS: [i32; 9] = [130, 90, 62, VERB, BAR_MAX, 20, 14, 9, THIN];
/// Width of a slim step that has room for its first word.
const VERB: i32 = 54;
/// Passes that are tried at most. No window has room for the words of more.
const PASSES_MAX: usize = 24;
/// Width that wider bars leave free for the steps that a drag adds.
const DRAG_RESERVE: i32 = 60;
/// The same for steps with words, which a drag cannot make narrower. Without a marker there is no drag.
const WORDS_RESERVE: i32 = 240;

/// Hands out the room, one request after the other.
struct Allotment<'a> {
    fitter: Fitter<'a>,
    spacing: Spacing,
    /// The height that the rows of a plan need.
    height_of: &'a dyn Fn(&Plan) -> i32,
    height_max: i32,
}

impl Fitter<'_> {
    /// `height_of` measures the rows of a plan. Lanes in `closed` have no height for words.
    pub fn slim(&self, closed: &[usize], height_of: &dyn Fn(&Plan) -> i32) -> Plan {
        let passes = self.timeline.passes.iter().filter(|pass| !closed.contains(&pass.lane));
        let (mut wanted, others): (Vec<&LanePass>, Vec<&LanePass>) =
            passes.partition(|pass| pass.role != PassRole::Other);
        wanted.sort_shared_by_key(|pass| pass.role);
        wanted.truncate(PASSES_MAX);

        let mut allotment = Allotment::new(self.clone(), height_of);
        allotment.grant_least(&wanted);
        if !self.fits(&allotment.plan()) {
            return allotment.fitter.folded(allotment.spacing);
        }

        allotment.offer_to_wanted(&wanted);
        if self.timeline.markers.is_empty() {
            allotment.offer_in_turn(&others);
        }
        allotment.with_widest_bars()
    }
}

/// A step that did not happen says something only beside the fault that has prevented it, or to the reader who asks.
fn shows_prevented_steps(pass: &LanePass) -> bool {
    matches!(pass.role, PassRole::Opened | PassRole::Selected | PassRole::Struck)
}

impl<'a> Allotment<'a> {
    fn new(mut fitter: Fitter<'a>, height_of: &'a dyn Fn(&Plan) -> i32) -> Allotment<'a> {
        for cell in &mut fitter.cells[fitter.frozen.len()..] {
            cell.wording = Wording::Slim;
        }
        // A finger needs the widest bars, and lines have the room for them.
        let bar = if fitter.flow == Flow::OneLine { THIN } else { BAR_MAX };
        Allotment {
            spacing: Spacing {
                bar: Some(bar),
                ..UNEVEN
            },
            height_max: fitter.room.height_max,
            fitter,
            height_of,
        }
    }

    /// The steps at the faults, the first repeat and the breach have words at any cost. Several lines have the width for all passes that matter.
    fn grant_least(&mut self, wanted: &[&LanePass]) {
        for pass in wanted {
            if self.fitter.flow != Flow::OneLine {
                self.grant(&self.worded_columns(pass), Wording::Full);
            } else if pass.role < PassRole::Named {
                self.grant(&pass.key_columns, Wording::Brief);
            }
        }
        self.height_max = self.height_max.max((self.height_of)(&self.plan()));
    }

    /// Each pass gets its first lines before any gets its second ones. Steps that never ran come after all that did.
    fn offer_to_wanted(&mut self, wanted: &[&LanePass]) {
        let mut worded = Vec::new();
        for pass in wanted {
            let mut choices = [self.main_columns(pass), pass.key_columns.clone()].into_iter();
            worded.extend(choices.find(|columns| self.offer(columns, Wording::Brief)));
        }
        for pass in wanted {
            let columns = self.worded_columns(pass);
            if columns != self.main_columns(pass) && self.offer(&columns, Wording::Brief) {
                worded.push(columns);
            }
        }
        for columns in worded {
            self.offer(&columns, Wording::Full);
        }
    }

    fn offer_in_turn(&mut self, passes: &[&LanePass]) {
        // Lines scroll anyway, and leave no height to offer.
        if let Some(first) = passes.first().filter(|_| self.fitter.flow != Flow::OneLine) {
            self.grant(&first.columns, Wording::Full);
        }
        for pass in passes.iter().take(PASSES_MAX) {
            if !self.offer(&pass.columns, Wording::Full) {
                return;
            }
        }
    }

    /// The steps that ran, and the first one that a fault in this pass has prevented.
    fn main_columns(&self, pass: &LanePass) -> Vec<u32> {
        let mut columns = pass.columns.clone();
        let is_skipped = |column: &u32| self.fitter.cells[*column as usize].is_skipped;
        let first = columns
            .iter()
            .copied()
            .find(is_skipped)
            .filter(|_| shows_prevented_steps(pass));
        columns.retain(|column| !is_skipped(column) || Some(*column) == first);
        columns
    }

    fn worded_columns(&self, pass: &LanePass) -> Vec<u32> {
        // Further lines of prevented steps would push the breaking step out of a phone's sight.
        let is_cramped = self.fitter.flow == Flow::Bursts && self.fitter.timeline.breaking.is_some();
        match shows_prevented_steps(pass) && !is_cramped {
            true => pass.columns.clone(),
            false => self.main_columns(pass),
        }
    }

    fn grant(&mut self, columns: &[u32], wording: Wording) {
        for column in columns.iter().map(|column| *column as usize) {
            let cell = &mut self.fitter.cells[column];
            let is_mute = cell.block.is_none_or(|(_, block)| block.form == BlockForm::Minor);
            if column >= self.fitter.frozen.len() && !is_mute {
                cell.wording = cell.wording.max(wording);
            }
        }
    }

    /// Grants the words if the run still fits with them.
    fn offer(&mut self, columns: &[u32], wording: Wording) -> bool {
        let before = self.fitter.cells.clone();
        self.grant(columns, wording);

        let plan = self.plan();
        let fits = self.fitter.fits(&plan) && (self.height_of)(&plan) <= self.height_max;
        if !fits {
            self.fitter.cells = before;
        }
        fits
    }

    fn plan(&self) -> Plan {
        // A drag must reach each crash point of the followed item.
        let timeline = self.fitter.timeline;
        let mut rounds = timeline.rounds.clone();
        rounds.retain(|fold| !timeline.is_excerpt || !timeline.columns[fold.from].is_stable);
        self.fitter.placed(self.spacing, self.fitter.folds(&rounds, &|_| false))
    }

    fn with_widest_bars(mut self) -> Plan {
        let narrowest = self.plan();
        if self.fitter.flow != Flow::OneLine {
            return narrowest;
        }

        let kept = self.fitter.resting.and_then(|spacing| spacing.bar);
        for bar in BARS.into_iter().filter(|bar| kept.is_none_or(|kept| *bar <= kept)) {
            let reserve = match kept {
                Some(_) => 0,
                None if bar > BAR_MAX && !self.fitter.timeline.markers.is_empty() => WORDS_RESERVE,
                None => DRAG_RESERVE,
            };
            self.spacing.bar = Some(bar);
            let width = self.fitter.room.width - reserve;
            let plan = match self.plan() {
                plan if plan.width() <= width => Some(plan),
                _ if bar == VERB && kept.is_none() => self.with_first_verbs(width),
                _ => None,
            };
            if let Some(plan) = plan {
                return plan;
            }
        }
        narrowest
    }

    /// Gives tiny words to as many of the first steps as fit the width. `None` if none does.
    fn with_first_verbs(&mut self, width: i32) -> Option<Plan> {
        let counts = Vec::from_iter(1..self.fitter.cells.len());
        let mut plan_with = |count: usize| {
            let cells = self.fitter.cells.iter_mut().enumerate();
            cells.for_each(|(column, cell)| cell.stays_bare = column >= count);
            self.plan()
        };
        let count = counts.partition_point(|count| plan_with(*count).width() <= width);
        (count > 0).then(|| plan_with(count))
    }
}
