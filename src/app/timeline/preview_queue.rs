//! Queue of missing previews. They are computed in slices, so that the page answers in between.
//!
//! A marker is tried on its own lane by whole runs, which are kept for its drag; on other lanes by a sweep, which makes the
//! common beginning of all runs once.

use super::previews::{FaultPreviews, Preview};
use crate::app::core::scenario::{JudgedRun, LoadedScenario, events_max};
use crate::app::core::session::MarkerId;
use crate::app::core::slices::{SLICE, Sliced, WorkBudget, WorkMeter};
use crate::engine::simulation::{FaultFilter, RunInProgress};
use crate::export::columns::UndisturbedRun;
use crate::model::program::{Fault, FaultLocation, Scenario, Side};
use crate::search::{Search, SearchAnswer, SearchQuery, TriedSet};
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;

/// Events of all runs without one of the markers, which are made at once.
const SNAP_EVENTS: usize = 20_000;
/// Work of the previews that are computed at once. It is enough for a story; a large or cut run leaves them to the slices.
const AT_ONCE_WORK: u64 = 2 * SLICE;

/// Work of all slices: a few seconds. What is missing then is left open.
const WORK_MAX: u64 = crate::base::limits::PREVIEW_WORK;

/// The same where the run itself was cut: hardly any run with a fault will end.
const WORK_CUT: u64 = 200_000;

/// Computes the previews that can be done at once, and returns the rest as a queue. Keeps the results of the `earlier` ones that still hold.
pub fn compute(
    loaded: &LoadedScenario,
    selected: Option<MarkerId>,
    filter: &FaultFilter,
    earlier: &FaultPreviews,
) -> (FaultPreviews, Option<PreviewQueue>) {
    let mut events = SNAP_EVENTS;
    let mut previews = FaultPreviews::of(loaded, selected, filter, &mut events);
    previews.keep_results(earlier);
    let queue = PreviewQueue::of(loaded, &previews, filter);
    let is_long = loaded.run.is_cut() || loaded.large.is_some();
    let done = queue.advance(if is_long { 0 } else { AT_ONCE_WORK }, &mut previews);
    (previews, (!done).then_some(queue))
}

#[derive(Clone, Debug)]
pub struct PreviewQueue(Sliced<PreviewWork>);

struct PreviewWork {
    scenario: Rc<Scenario>,
    undisturbed: Rc<UndisturbedRun>,
    jobs: VecDeque<PreviewJob>,
    budget: WorkBudget,
}

enum PreviewJob {
    /// A marker moved to a snap point of its strip.
    Move(MoveJob),
    /// The fault at each snap point of the other lanes.
    Add(Box<AddJob>),
}

struct MoveJob {
    strip: usize,
    marker: MarkerId,
    point: usize,
    faults: Vec<Fault>,
    events_max: u32,
    running: Option<Box<RunInProgress>>,
}

struct AddJob {
    /// Strip and snap point of each location that is still to be tried.
    points: BTreeMap<FaultLocation, (usize, usize)>,
    search: Search,
}

/// Strip, snap point, and the result of a fault there.
type FoundPreview = (usize, usize, Preview);

impl PreviewQueue {
    /// Everything that is missing in the strips.
    fn of(loaded: &LoadedScenario, previews: &FaultPreviews, filter: &FaultFilter) -> PreviewQueue {
        let mut jobs = VecDeque::new();
        // Only a whole run has the counts that tell whether a failing run gets worse.
        let needs_counts = previews.breaks_anyway && previews.marker.is_some();
        let can_sweep = is_usual(loaded, previews.marker, filter) && !needs_counts;
        for (index, strip) in previews.strips.iter().enumerate() {
            let Some(marker) = previews.marker.filter(|_| strip.has_marker || !can_sweep) else {
                continue;
            };
            let open = (0..strip.points.len()).filter(|point| matches!(strip.previews.get(*point), Some(None)));
            jobs.extend(
                open.filter_map(|point| MoveJob::of(loaded, previews, (index, marker), point).map(PreviewJob::Move)),
            );
        }
        if can_sweep {
            jobs.extend(AddJob::of(loaded, previews, filter).map(|add| PreviewJob::Add(Box::new(add))));
        }
        PreviewQueue(Sliced::new(PreviewWork {
            scenario: loaded.scenario.clone(),
            undisturbed: loaded.undisturbed.clone(),
            jobs,
            budget: WorkBudget(if loaded.run.is_cut() { WORK_CUT } else { WORK_MAX }),
        }))
    }

    /// Does about this much work and enters the results. True: nothing is left, or it would take too long.
    pub fn advance(&self, work: u64, previews: &mut FaultPreviews) -> bool {
        let mut found = Vec::new();
        let done = self.0.borrow_mut().advance(work, &mut found);
        for (strip, point, preview) in found {
            let place = previews
                .strips
                .get_mut(strip)
                .and_then(|strip| strip.previews.get_mut(point));
            if let Some(place) = place {
                *place = Some(preview);
            }
        }
        done
    }
}

impl PreviewWork {
    fn advance(&mut self, work: u64, found: &mut Vec<FoundPreview>) -> bool {
        let (slice, allowed) = (WorkMeter::start(), self.budget.take(work));
        while let Some(job) = self.jobs.front_mut() {
            let Some(work) = slice.left_of(allowed) else {
                return self.budget.is_used_up();
            };
            let done = match job {
                PreviewJob::Move(one) => one.advance(&self.scenario, &self.undisturbed, work, found),
                PreviewJob::Add(all) => all.advance(work, found),
            };
            if done {
                self.jobs.pop_front();
            }
        }
        true
    }
}

impl MoveJob {
    /// None if the run without the marker was cut.
    fn of(
        loaded: &LoadedScenario,
        previews: &FaultPreviews,
        (strip, marker): (usize, MarkerId),
        point: usize,
    ) -> Option<MoveJob> {
        let own = previews.snap_points.get(marker).filter(|own| !own.run.is_cut())?;
        let location = &previews.strips.get(strip)?.points.get(point)?.location;
        let there = loaded.faults.get(marker)?.fault.moved(location);
        Some(MoveJob {
            strip,
            marker,
            point,
            faults: loaded.faults_with(marker, Some(there)),
            events_max: events_max(&own.run.trace),
            running: None,
        })
    }

    fn advance(
        &mut self,
        scenario: &Scenario,
        undisturbed: &UndisturbedRun,
        work: u64,
        found: &mut Vec<FoundPreview>,
    ) -> bool {
        let running = self
            .running
            .get_or_insert_with(|| Box::new(RunInProgress::start(&scenario.program, &self.faults, self.events_max)));
        if !running.advance(work) {
            return false;
        }
        if let Some(trace) = self.running.take().map(|running| running.into_trace()) {
            let run = Rc::new(JudgedRun::judged(scenario, &self.faults, trace, undisturbed));
            found.push((self.strip, self.point, Preview::of(run, self.marker)));
        }
        true
    }
}

impl AddJob {
    fn of(loaded: &LoadedScenario, previews: &FaultPreviews, filter: &FaultFilter) -> Option<AddJob> {
        let mut points = BTreeMap::new();
        let strips = previews.strips.iter().enumerate();
        for (index, strip) in strips.filter(|(_, strip)| !strip.has_marker) {
            let named = strip
                .points
                .iter()
                .enumerate()
                .filter(|(point, _)| strip.previews[*point].is_none());
            points.extend(named.map(|(point, there)| (there.location.clone(), (index, point))));
        }
        if points.is_empty() {
            return None;
        }
        let own = previews.left_out().and_then(|marker| previews.snap_points.get(marker));
        let without = own.map_or(&loaded.run, |own| &own.run);
        let query = SearchQuery {
            among: Some(Rc::new(points.keys().cloned().collect())),
            standing: match previews.left_out() {
                Some(marker) => loaded.faults_with(marker, None),
                None => loaded.bare_faults(),
            },
            ..SearchQuery::singles(vec![filter.clone()], events_max(&without.trace))
        };
        Some(AddJob {
            points,
            search: Search::new(loaded.scenario.clone(), query),
        })
    }

    fn advance(&mut self, work: u64, found: &mut Vec<FoundPreview>) -> bool {
        let points = &mut self.points;
        let mut each = |set: &TriedSet| {
            let point = set.faults.first().and_then(|fault| points.remove(&fault.location()));
            if let Some((strip, point)) = point {
                let preview = Preview::new(Some(set.verdict), set.worst.as_deref().cloned());
                found.push((strip, point, preview));
            }
        };
        let answer = self.search.advance(work, &mut each);
        if matches!(answer, Some(SearchAnswer::None { .. } | SearchAnswer::Tried { .. })) {
            // At the locations that are left, another fault strikes first.
            let unreached = std::mem::take(points).into_values();
            found.extend(unreached.map(|(strip, point)| (strip, point, Preview::new(None, None))));
        }
        answer.is_some()
    }
}

/// The marker has the duration that a sweep gives its faults, so a sweep can try it. So can a fault that is added.
pub fn is_usual(loaded: &LoadedScenario, marker: Option<MarkerId>, filter: &FaultFilter) -> bool {
    let line = marker.and_then(|marker| loaded.faults.get(marker));
    let is_usual = |fault: &Fault| filter.fault_at(&fault.location()).as_ref() == Some(fault);
    line.is_none_or(|line| {
        is_usual(&line.fault) || line.fault.with_side(Side::After).is_some_and(|fault| is_usual(&fault))
    })
}
