//! The run without faults, whose columns stay where they are.

use super::TimelineColumns;
use crate::analysis::excerpt::{Excerpt, ItemRun};
use crate::engine::simulation::trace::Event;
use crate::engine::simulation::{self, Trace};
use crate::model::program::Program;
use std::rc::Rc;

/// The run without faults.
#[derive(Debug, Default)]
pub struct UndisturbedRun {
    pub events: Vec<Event>,
    pub columns: TimelineColumns,
    /// The part that is shown of this run, and of all that are placed on its columns.
    pub(crate) excerpt: Option<Excerpt>,
}

impl UndisturbedRun {
    pub fn of(program: &Rc<Program>, events_max: u32) -> UndisturbedRun {
        UndisturbedRun::from(&simulation::run(program, &[], events_max))
    }

    pub(crate) fn of_excerpt(excerpt: &Excerpt, run: ItemRun<'_>) -> UndisturbedRun {
        UndisturbedRun {
            columns: TimelineColumns::of(&run.trace.events, excerpt.shown_in(run)),
            events: run.trace.events.to_vec(),
            excerpt: Some(excerpt.clone()),
        }
    }
}

impl From<&Trace> for UndisturbedRun {
    fn from(trace: &Trace) -> UndisturbedRun {
        UndisturbedRun {
            columns: TimelineColumns::of(&trace.events, Vec::new()),
            events: trace.events.clone(),
            excerpt: None,
        }
    }
}
