//! Previews: for each marker its snap points, for each snap point of each instance the result of a fault there.
//!
//! Computed after every change, frozen during a drag. What would take too long at once is left open, shown as such, and
//! computed in slices by the [`PreviewQueue`](super::preview_queue::PreviewQueue).

use super::harm::HarmAmount;
use super::snap_points::{self, SnapPoint};
use crate::app::core::lanes;
use crate::app::core::scenario::{JudgedRun, LoadedScenario, events_max};
use crate::app::core::session::MarkerId;
use crate::base::sorting::Inserting;
use crate::engine::simulation::FaultFilter;
use crate::engine::simulation::trace::InstanceId;
use crate::judge::excerpt::Excerpt;
use crate::judge::verdict::Finding;
use crate::judge::verdict::Verdict;
use crate::language::edit;
use crate::model::program::{Fault, FaultLine};
use std::collections::BTreeMap;
use std::rc::Rc;

/// Events of the run without a marker when no work is left: a text may have very many markers.
const WITHOUT_MARKER_MIN: usize = 200;

/// Runs with more events than this are judged and not kept.
const KEEP_MAX: usize = 2_000;
/// Runs that are made before a drag at most, and the events of the run on show up to which one of them fits a slice.
const PREPARED_MAX: usize = 64;
const PREPARED_EVENTS_MAX: usize = 1_000;

#[derive(Clone, Debug, Default)]
pub struct FaultPreviews {
    /// One for each marker.
    pub snap_points: Vec<SnapPoints>,
    /// The marker that every strip moves; none: a fault is added.
    pub marker: Option<MarkerId>,
    /// Without such a marker: the crash or pause whose place the previewed fault takes.
    pub replaced: Option<MarkerId>,
    /// The run breaks without the previewed fault, too.
    pub breaks_anyway: bool,
    pub harm_without: HarmAmount,
    /// One for each instance; empty for those without a lane.
    pub strips: Vec<PreviewStrip>,
    subject: Option<PreviewSubject>,
}

/// Everything that the results of a moved marker depend on.
#[derive(Clone, Debug)]
struct PreviewSubject {
    /// The text without the marker, and the number of its line.
    rest: (String, u32),
    fault: Fault,
    excerpt: Option<Excerpt>,
}

#[derive(Clone, Debug)]
pub struct SnapPoints {
    /// The run without the marker.
    pub run: Rc<JudgedRun>,
    pub points: Rc<[SnapPoint]>,
    pub now: Option<usize>,
}

#[derive(Clone, Debug, Default)]
pub struct PreviewStrip {
    /// The strip is on the lane of the marker that is moved.
    pub has_marker: bool,
    pub points: Rc<[SnapPoint]>,
    /// For each snap point; none: not computed.
    pub previews: Vec<Option<Preview>>,
}

/// The result of a fault at one snap point, with everything else unchanged.
#[derive(Clone, Debug)]
pub struct Preview {
    /// None: the fault was not injected, because another one strikes first.
    pub verdict: Option<Verdict>,
    /// The worst finding, if a promise is broken.
    pub worst: Option<Finding>,
    pub harm: HarmAmount,
    /// Kept if it is small and complete.
    pub run: Option<Rc<JudgedRun>>,
}

impl FaultPreviews {
    /// Finds all snap points. Running the scenario without each marker takes away from `events`.
    pub fn of(
        loaded: &LoadedScenario,
        selected: Option<MarkerId>,
        filter: &FaultFilter,
        events: &mut usize,
    ) -> FaultPreviews {
        let snap_points = marker_snap_points(loaded, filter, events);
        let shown = lanes::instances(loaded);
        let marker = moved_marker(loaded, selected, filter);
        let lane = marker.and_then(|marker| loaded.instance_of(marker));
        let replaced = replaced_marker(loaded, selected, filter);
        let run = marker
            .or(replaced)
            .map_or(&loaded.run, |marker| &snap_points[marker].run); // there is one for each marker
        let strip = |instance: InstanceId| match marker {
            Some(marker) if lane == Some(instance) => moved(loaded, marker, &snap_points),
            _ if shown.contains(&instance) => untried(loaded, run, filter, instance),
            _ => PreviewStrip::default(),
        };
        let strips = (0..loaded.program().instance_count()).map(strip).collect();
        let subject = marker.map(|marker| &loaded.faults[marker]).map(|line| PreviewSubject {
            rest: (edit::remove(&loaded.text, line.line), line.line),
            fault: line.fault.clone(),
            excerpt: loaded.excerpt().cloned(),
        });
        FaultPreviews {
            subject,
            breaks_anyway: !run.findings().is_empty(),
            harm_without: HarmAmount::of(&run.assessment),
            snap_points,
            marker,
            replaced,
            strips,
        }
    }

    /// Takes over the results of earlier previews if only the marker has moved, so that no dot blinks after a drag.
    pub fn keep_results(&mut self, earlier: &FaultPreviews) {
        let (Some(now), Some(before)) = (&self.subject, &earlier.subject) else {
            return;
        };
        if now.rest != before.rest || before.fault.moved(&now.fault.location()) != now.fault {
            return;
        }

        let results = earlier
            .strips
            .iter()
            .flat_map(|strip| strip.points.iter().zip(&strip.previews));
        let known: BTreeMap<_, _> = results
            .filter_map(|(point, preview)| Some((&point.location, preview.as_ref()?)))
            .inserted();
        for strip in &mut self.strips {
            for (point, preview) in strip.points.iter().zip(&mut strip.previews) {
                if preview.is_none()
                    && let Some(&known) = known.get(&point.location)
                {
                    // A run has the columns of its excerpt.
                    let run = known.run.clone().filter(|_| now.excerpt == before.excerpt);
                    *preview = Some(Preview { run, ..known.clone() });
                }
            }
        }
    }

    /// Strip and snap point of the runs that are made before a drag. Only those of an excerpt take longer than a frame.
    pub fn to_prepare(&self, loaded: &LoadedScenario) -> Vec<(usize, usize)> {
        if self.marker.is_none() || loaded.excerpt().is_none() || loaded.run.trace.events.len() > PREPARED_EVENTS_MAX {
            return Vec::new();
        }
        let strips = self.strips.iter().enumerate();
        let all = strips.flat_map(|(index, strip)| (0..strip.points.len()).map(move |point| (index, point)));
        all.take(PREPARED_MAX).collect()
    }

    /// Makes, explains and keeps the run of one snap point.
    pub fn prepare(&mut self, loaded: &LoadedScenario, (strip, point): (usize, usize)) {
        let strip = &mut self.strips[strip];
        let (Some(marker), Some(preview)) = (self.marker, &mut strip.previews[point]) else {
            return;
        };
        if preview.run.is_none() && preview.verdict != Some(Verdict::Unknown) {
            let fault = loaded.faults[marker].fault.moved(&strip.points[point].location);
            let faults = loaded.faults_with(marker, Some(fault));
            let run = JudgedRun::of(
                &loaded.scenario,
                &faults,
                events_max(&self.snap_points[marker].run.trace),
                &loaded.undisturbed,
            );
            preview.run = Preview::of(Rc::new(run), marker).run;
        }
        if let Some(run) = &preview.run {
            run.decisive(&loaded.scenario);
        }
    }

    /// The strips move another marker once this one is selected.
    pub fn changes(&self, loaded: &LoadedScenario, selected: Option<MarkerId>, filter: &FaultFilter) -> bool {
        (self.marker, self.replaced)
            != (
                moved_marker(loaded, selected, filter),
                replaced_marker(loaded, selected, filter),
            )
    }

    /// The marker that the previewed runs do not have where it is now.
    pub fn left_out(&self) -> Option<MarkerId> {
        self.marker.or(self.replaced)
    }

    /// The snap points of an instance for this marker; none if the strips move another one.
    pub fn points_of(&self, instance: InstanceId, marker: MarkerId) -> &[SnapPoint] {
        let strip = self.strips.get(usize::from(instance));
        strip
            .filter(|_| self.marker == Some(marker))
            .map_or(&[], |strip| &strip.points)
    }

    /// The strip with the snap points of a marker.
    pub fn own_strip(&self, marker: MarkerId) -> Option<&PreviewStrip> {
        self.strips
            .iter()
            .find(|strip| strip.has_marker && self.marker == Some(marker))
    }
}

impl Preview {
    /// For a run that is not kept.
    pub fn new(verdict: Option<Verdict>, worst: Option<Finding>) -> Preview {
        Preview {
            verdict,
            harm: worst.as_ref().map(HarmAmount::of_finding).unwrap_or_default(),
            worst,
            run: None,
        }
    }

    pub fn of(run: Rc<JudgedRun>, marker: MarkerId) -> Preview {
        let is_small = run.trace.events.len() <= KEEP_MAX;
        let has_struck = run.trace.struck.get(marker).is_some_and(Option::is_some);
        Preview {
            verdict: has_struck.then(|| run.verdict()),
            worst: run.findings().first().cloned(),
            harm: HarmAmount::of(&run.assessment),
            run: (is_small && !run.is_cut()).then_some(run),
        }
    }
}

fn marker_snap_points(loaded: &LoadedScenario, filter: &FaultFilter, work: &mut usize) -> Vec<SnapPoints> {
    let own = |(marker, line): (MarkerId, &FaultLine)| {
        let faults = loaded.faults_with(marker, None);
        let events_max = u32::try_from(WITHOUT_MARKER_MIN.max(*work)).unwrap_or(u32::MAX);
        let run = Rc::new(JudgedRun::of(
            &loaded.scenario,
            &faults,
            loaded.events_max.min(events_max),
            &loaded.undisturbed,
        ));
        *work = work.saturating_sub(run.trace.cost());
        let points = snap_points::of_fault(&line.fault, filter, loaded.program(), &run.trace, &run.columns);
        let now = snap_points::index_of(&line.fault, &points);
        SnapPoints {
            run,
            points: points.into(),
            now,
        }
    };
    loaded.faults.iter().enumerate().map(own).collect()
}

/// The strip of a marker that is moved. The run with the marker where it is now is known.
fn moved(loaded: &LoadedScenario, marker: MarkerId, snap_points: &[SnapPoints]) -> PreviewStrip {
    let own = &snap_points[marker]; // there is one for each marker
    let known = |point| (own.now == Some(point)).then(|| Preview::of(loaded.run.clone(), marker));
    PreviewStrip {
        has_marker: true,
        points: own.points.clone(),
        previews: (0..own.points.len()).map(known).collect(),
    }
}

/// The strip of another instance: the marker moves there, or a fault is added. `run` is the one without this marker.
fn untried(loaded: &LoadedScenario, run: &JudgedRun, filter: &FaultFilter, instance: InstanceId) -> PreviewStrip {
    let points: Rc<[SnapPoint]> =
        snap_points::of_instance(filter, instance, loaded.program(), &run.trace, &run.columns).into();
    PreviewStrip {
        has_marker: false,
        previews: vec![None; points.len()],
        points,
    }
}

/// The marker that every strip moves: of those of this kind the selected one, else the first.
fn moved_marker(loaded: &LoadedScenario, selected: Option<MarkerId>, filter: &FaultFilter) -> Option<MarkerId> {
    let is_of_kind = |marker: &MarkerId| {
        let line = loaded.faults.get(*marker);
        line.and_then(|line| snap_points::kind_of(&line.fault, filter)).as_ref() == Some(filter)
    };
    selected
        .filter(is_of_kind)
        .or_else(|| (0..loaded.faults.len()).find(is_of_kind))
}

/// A result means "this fault instead": a pause is tried without the crash that the run has.
fn replaced_marker(loaded: &LoadedScenario, selected: Option<MarkerId>, filter: &FaultFilter) -> Option<MarkerId> {
    let is_replaced = |marker: &MarkerId| {
        loaded
            .faults
            .get(*marker)
            .is_some_and(|line| line.fault.kind().is_replaced_in_sweeps())
    };
    let found = selected
        .filter(is_replaced)
        .or_else(|| (0..loaded.faults.len()).find(is_replaced));
    found.filter(|_| moved_marker(loaded, selected, filter).is_none())
}
