//! The run without faults, whose columns stay where they are.

use super::TimelineColumns;
use crate::engine::simulation::Trace;
use crate::engine::simulation::trace::Event;
use crate::judge::excerpt::{Excerpt, ItemRun};

/// The run without faults.
#[derive(Debug, Default)]
pub struct UndisturbedRun {
    pub events: Vec<Event>,
    pub columns: TimelineColumns,
    /// The part that is shown of this run, and of all that are placed on its columns.
    pub(crate) excerpt: Option<Excerpt>,
    /// For each column the pass of its step.
    pub(crate) passes: Vec<Option<usize>>,
}

impl UndisturbedRun {
    pub(crate) fn of_excerpt(excerpt: &Excerpt, run: ItemRun<'_>) -> UndisturbedRun {
        UndisturbedRun {
            excerpt: Some(excerpt.clone()),
            ..UndisturbedRun::showing(run.trace, excerpt.shown_in(run))
        }
    }

    fn showing(trace: &Trace, shown: Vec<bool>) -> UndisturbedRun {
        let columns = TimelineColumns::of(&trace.events, shown);
        let passes = columns.iter().map(|column| trace.history().pass_of(column.event?));
        UndisturbedRun {
            passes: passes.collect(),
            columns,
            events: trace.events.clone(),
            excerpt: None,
        }
    }
}

impl From<&Trace> for UndisturbedRun {
    fn from(trace: &Trace) -> UndisturbedRun {
        UndisturbedRun::showing(trace, Vec::new())
    }
}
