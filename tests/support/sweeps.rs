//! Sweeps that are run to their end.
#![allow(dead_code, reason = "each program uses its own part")]

use crashpoint::engine::simulation::trace::Ended;
use crashpoint::engine::simulation::{ExplorationControl, ExplorationPlan, ExploredSet, Explorer, FaultFilter, World};
use crashpoint::model::program::{Fault, Program, Scenario};
use crashpoint::search::{CheckOptions, CrashSweep};
use std::rc::Rc;

/// Tries one crash at each crash point. `events_max` limits the run without a crash.
pub fn whole_sweep(scenario: &Rc<Scenario>, faults: &[Fault], events_max: u32) -> CrashSweep {
    let mut sweep = CrashSweep::start(scenario, &CheckOptions::crashes(faults), events_max);
    while !sweep.advance(u64::MAX) {}
    sweep
}

/// Runs `program` once for each fault of one kind that could strike, beside the standing ones. `each` gets the fault and the end
/// of its run, in the sequence of the run without it.
pub fn sweep(
    program: &Rc<Program>,
    standing: &[Fault],
    filter: &FaultFilter,
    events_max: u32,
    each: &mut dyn FnMut(&Fault, &World, Ended),
) {
    let plan = ExplorationPlan {
        filters: vec![filter.clone()],
        among: None,
        faults: 1,
        standing: standing.to_vec(),
        events_max,
        compared: Vec::new(),
        orders: false,
        reduce: true,
        recognise: false,
    };
    let mut tell = |set: &ExploredSet<(World, Ended)>| {
        let (world, ended) = &set.result;
        set.faults.iter().for_each(|fault| each(fault, world, *ended));
        ExplorationControl::No
    };
    Explorer::new(program, plan).advance(u64::MAX, &mut |world, ended| (world.clone(), ended), &mut tell);
}
