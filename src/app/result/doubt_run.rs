//! The run of a doubt that the reader has opened, and the text that it was made from.
//!
//! The run has lines of a trial, such as a `delay` or a further input. *Fix it* changes the reader's text, so they are in no repair.

use crate::change::suggest::with_kept_promise;
use crate::judge::load;
use crate::model::program::Scenario;
use std::rc::Rc;

#[derive(Clone, Debug)]
pub(super) struct DoubtRun {
    pub text: Rc<str>,
    pub source: Rc<str>,
}

impl DoubtRun {
    /// A `promise` that the reader has asked for goes into the source, unless it fits only the inputs of the trial.
    pub fn new(text: &Rc<str>, source: &Rc<str>, promise: Option<&str>) -> DoubtRun {
        let promised = promise.and_then(|promise| with_kept_promise(source, promise));
        DoubtRun {
            text: Rc::clone(text),
            source: promised.map_or_else(|| Rc::clone(source), Rc::from),
        }
    }

    pub fn source_scenario(&self) -> Option<Rc<Scenario>> {
        load::read(&self.source).ok().map(Rc::new)
    }
}
