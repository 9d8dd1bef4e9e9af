//! Least width of each column, by its longest label in several runs: moving a fault changes no width.

use super::label;
use super::{ColumnWidth, Fold, TimelineColumns, UndisturbedRun};
use crate::program::Program;
use crate::simulation::trace::{Event, EventKind};
use crate::value::Name;

/// Width of a step beside its texts: borders, and the space to its neighbours.
const AROUND: i32 = 22;
const STEP_MIN: i32 = 56;
/// Longer labels are cut.
const STEP_MAX: i32 = 132;
/// Everything that is no step: a sign, maybe with a word.
const EVENT: i32 = 68;
const FOLD: i32 = 104;
/// Usual width of a message's id below its step.
const MESSAGE: i32 = 56;

/// Right of the last column, for what is drawn at the end.
const END: ColumnWidth = ColumnWidth {
    least: 24,
    grows: false,
};

pub struct ColumnWidths {
    /// For each step of each service.
    steps: Vec<Vec<i32>>,
    columns: Vec<ColumnWidth>,
}

impl ColumnWidths {
    pub fn new(program: &Program, undisturbed: &UndisturbedRun) -> ColumnWidths {
        let step = |name: &str| {
            let (word, detail) = name.split_once('-').unwrap_or((name, ""));
            // The word is bold.
            (label::width(word) * 11 / 10).max(label::width(detail)) + AROUND
        };
        let service = |steps: &[Name]| steps.iter().map(|name| step(name)).collect();
        let mut widths = ColumnWidths {
            steps: program.services.iter().map(|own| service(&own.steps)).collect(),
            columns: Vec::new(),
        };
        widths.add(program, &undisturbed.columns, &undisturbed.events);
        widths
    }

    /// Makes room for the labels of another run.
    pub fn add(&mut self, program: &Program, columns: &TimelineColumns, events: &[Event]) {
        if self.columns.len() < columns.list.len() {
            self.columns.resize(columns.list.len(), ColumnWidth::default());
        }
        for (width, column) in self.columns.iter_mut().zip(&columns.list) {
            let event = column.event.and_then(|event| events.get(event as usize));
            let (least, grows) = match event {
                // With or without a restart in it, so that no column moves.
                _ if column.idle > 0 => (EVENT, false),
                Some(event) => (width_of(program, &self.steps, event), true),
                None => continue,
            };
            width.least = width.least.max(least);
            width.grows |= grows;
        }
    }

    /// The first column of a fold has its label, the others have no width.
    pub fn finish(mut self, folds: &[Fold]) -> Vec<ColumnWidth> {
        for fold in folds {
            for (index, column) in self.columns.iter_mut().enumerate().take(fold.to).skip(fold.from) {
                *column = ColumnWidth {
                    least: if index == fold.from { FOLD } else { 0 },
                    grows: false,
                };
            }
        }
        self.columns.push(END);
        self.columns
    }
}

fn width_of(program: &Program, steps: &[Vec<i32>], event: &Event) -> i32 {
    let (EventKind::Step { step, .. } | EventKind::Buffered { step, .. } | EventKind::GaveUp { step, .. }) = event.kind
    else {
        return EVENT;
    };
    let service = event.instance.and_then(|instance| program.process(instance));
    let own = service.and_then(|(service, ..)| steps.get(usize::from(service))?.get(usize::from(step)));
    let message = event.kind.message().map_or(0, |_| MESSAGE + AROUND);
    own.copied().unwrap_or(EVENT).max(message).clamp(STEP_MIN, STEP_MAX)
}
