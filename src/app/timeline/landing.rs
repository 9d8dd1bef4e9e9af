//! The place of a new fault: where it breaks a promise, and does not keep the other faults from striking.

use super::harm::HarmAmount;
use super::snap_points::SnapPoint;
use crate::app::core::scenario::{JudgedRun, events_max};
use crate::app::core::session::Session;
use crate::base::sorting::SharedSort;
use crate::engine::simulation::{self, FaultFilter};
use crate::judge::verdict::{self, Verdict};
use crate::model::program::{Fault, FindingKind, Side};

/// Events of all runs that are tried: about 100 ms in Wasm.
const EVENTS_MAX: usize = 20_000;

pub(super) struct Landing {
    pub fault: Fault,
    /// `None` if it was not tried.
    pub flaws: Option<LandingFlaws>,
    /// The kind of the worst finding with it.
    harm: Option<FindingKind>,
}

/// The reasons against a place, the strongest first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct LandingFlaws {
    is_missed: bool,
    is_harmless: bool,
    displaces_fault: bool,
    changes_nothing: bool,
}

impl Landing {
    pub fn is_harmful(&self) -> bool {
        self.flaws.is_some_and(|flaws| !flaws.is_missed && !flaws.is_harmless)
    }

    /// True if a fault of the text no longer strikes.
    pub fn displaces_fault(&self) -> bool {
        self.flaws.is_some_and(|flaws| flaws.displaces_fault)
    }
}

/// Adds a fault to those of a run. Tries the places from the play head outwards, and of those that matter alike takes the first. A play
/// head that the reader has moved says where it matters.
pub(super) fn best(
    session: &Session,
    filter: &FaultFilter,
    run: &JudgedRun,
    mut points: Vec<SnapPoint>,
) -> Option<Landing> {
    let head = session.head_position();
    let is_chosen = !session.is_at_opening() && !session.is_at_end();
    points.sort_shared_by_key(|point| {
        let is_taken = run
            .trace
            .faults()
            .iter()
            .any(|fault| fault.location() == point.location);
        (is_taken, is_minor(point) && !is_chosen, (point.position - head).abs())
    });
    let mut faults = points.iter().filter_map(|point| filter.fault_at(&point.location));
    if is_chosen || run.is_cut() {
        return faults.next().map(|fault| Landing {
            fault,
            flaws: None,
            harm: None,
        });
    }

    let mut events = 0;
    let tried = faults.map_while(|fault| (events <= EVENTS_MAX).then(|| try_fault(session, run, fault, &mut events)));
    tried.min_by_key(|landing| landing.flaws)
}

/// Returns the fault that does the worst harm if it is added to those of a run; of those that do the same, the first.
pub(super) fn worst(session: &Session, run: &JudgedRun, faults: impl Iterator<Item = Fault>) -> Option<Fault> {
    let mut events = 0;
    let tried = faults.map_while(|fault| (events <= EVENTS_MAX).then(|| try_fault(session, run, fault, &mut events)));
    let rank = |landing: &Landing| {
        let changes_nothing = landing.flaws.map(|flaws| flaws.changes_nothing);
        (!landing.is_harmful(), changes_nothing, landing.harm)
    };
    tried.min_by_key(rank).map(|landing| landing.fault)
}

/// Nothing has happened yet before or at the first step of a transaction, and a second visit may be there only after a crash.
fn is_minor(point: &SnapPoint) -> bool {
    let is_before = point.location.point().is_some_and(|point| point.side == Side::Before);
    is_before
        || point
            .location
            .step()
            .is_some_and(|step| &*step.step == "begin" || step.visit > 1)
}

fn try_fault(session: &Session, run: &JudgedRun, fault: Fault, events: &mut usize) -> Landing {
    let scenario = &session.loaded.scenario;
    let all = [run.trace.faults(), std::slice::from_ref(&fault)].concat();
    let trace = simulation::run(&scenario.program, &all, events_max(&run.trace));
    *events += trace.events.len();

    let assessment = verdict::assess(scenario, &all, &trace.last, trace.ended);
    let verdict = assessment.verdict;
    let is_worse = HarmAmount::of(&assessment).exceeds(&HarmAmount::of(&run.assessment));
    let mut others = run.trace.struck.iter().zip(&trace.struck);
    let flaws = LandingFlaws {
        is_missed: trace.struck.last().is_none_or(Option::is_none),
        is_harmless: !matches!(verdict, Verdict::Broken(_)),
        displaces_fault: others.any(|(before, now)| before.is_some() && now.is_none()),
        changes_nothing: verdict == run.verdict() && !verdict.is_healthy() && !is_worse,
    };
    Landing {
        fault,
        flaws: Some(flaws),
        harm: verdict.kind(),
    }
}
