//! Tries other orders of simultaneous events.
//!
//! Real servers process simultaneous events in any order. A real result that differs from the default order still
//! agrees if the engine reaches it with another order; the report counts it separately.

use crashpoint::engine::simulation::{EVENTS_MAX, ExplorationControl, ExplorationPlan, ExploredSet, Explorer, World};
use crashpoint::model::program::{Fault, Scenario};
use crashpoint::search;

/// Bound on the engine's work: some seconds.
const WORK: u64 = 20_000_000;

/// True if an order other than the default one leads to a final state that `accepts` accepts.
pub fn another_order_leads_to(scenario: &Scenario, faults: &[Fault], accepts: &dyn Fn(&World) -> bool) -> bool {
    let plan = ExplorationPlan {
        filters: Vec::new(),
        among: None,
        faults: 0,
        standing: faults.to_vec(),
        events_max: EVENTS_MAX,
        compared: search::compared(scenario),
        orders: true,
        reduce: true,
        recognise: true,
    };
    let mut found = false;
    let mut each = |end: &ExploredSet<bool>| {
        found |= end.result && !end.order.is_empty();
        if found {
            ExplorationControl::Yes
        } else {
            ExplorationControl::No
        }
    };
    Explorer::new(&scenario.program, plan).advance(WORK, &mut |world, _| accepts(world), &mut each);
    found
}
