//! A sweep that is run to its end.

use crashpoint::analysis::search::{CheckOptions, CrashSweep};
use crashpoint::model::program::{Fault, Scenario};
use std::rc::Rc;

/// Tries one crash at each crash point. `events_max` limits the run without a crash.
pub fn whole_sweep(scenario: &Rc<Scenario>, faults: &[Fault], events_max: u32) -> CrashSweep {
    let mut sweep = CrashSweep::start(scenario, &CheckOptions::crashes(faults), events_max);
    while !sweep.advance(u64::MAX) {}
    sweep
}
