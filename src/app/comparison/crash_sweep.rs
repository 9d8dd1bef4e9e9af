//! Results of one crash at each crash point of a design, in place of the reader's crashes and together with the other faults.
//!
//! Computed by a sweep that is bounded as the previews are. What would take too long is left open and shown as such.

use crate::app::core::scenario::LoadedScenario;
use crate::app::core::slices::SLICE;
use crate::base::value::Name;
use crate::model::program::{Fault, Point, Side};
use crate::search::{CheckStage, DesignResult, StagedCheck, SweptPoint, kept_in_sweeps};

/// Events of all tried runs of one design together at most: some 100 ms in Wasm.
const SWEEP_EVENTS_MAX: usize = crate::base::limits::COMPARISON_EVENTS;

const POINTS_MAX: usize = 120;

/// Points of one design that are kept at most.
const KEPT_MAX: usize = 200;

#[derive(Clone, Debug)]
pub struct DesignSweep {
    others: Vec<Fault>,
    /// In the sequence of the run without a crash.
    pub crashes: Vec<SweptPoint>,
    pub more: usize,
    pub(crate) result: DesignResult,
}

impl DesignSweep {
    /// Computes one slice of the check of this design. Returns the result at its end.
    pub(super) fn advance(job: &StagedCheck, loaded: &LoadedScenario) -> Option<DesignSweep> {
        let is_over = needs_no_more(job) || job.advance(CheckStage::Whole, SLICE);
        let check = job.whole();
        let sweep = check.partial_sweep();
        is_over.then(|| DesignSweep {
            result: check.result(),
            others: others(loaded),
            more: sweep.points.len().saturating_sub(KEPT_MAX),
            crashes: sweep.points.iter().take(KEPT_MAX).cloned().collect(),
        })
    }

    /// It was computed with the same faults. The caller checks that the design is the same.
    pub fn is_of(&self, loaded: &LoadedScenario) -> bool {
        others(loaded) == self.others
    }

    /// The crash at a point, by either of its names.
    pub fn at(&self, point: &Point) -> Option<&SweptPoint> {
        self.crashes.iter().find(|crash| is_at(crash, point))
    }

    /// The crash of a column. Each design has its own first step, so their starts share a column.
    pub fn in_column(&self, columns: &[&Point], column: &Point) -> Option<&SweptPoint> {
        let mut own = self
            .crashes
            .iter()
            .filter(|crash| is_same_process(&crash.point, column));
        let first = columns.iter().find(|point| is_same_process(point, column));
        if column.side == Side::Before && first == Some(&column) {
            return own.next().filter(|crash| crash.point.side == Side::Before);
        }
        // A point with a column under its own name must not appear a second time under its other one.
        own.find(|crash| crash.point == *column || is_at(crash, column) && !columns.contains(&&crash.point))
    }
}

/// A large design is compared only if its sweep was begun elsewhere, as that of the open design or of an offer.
/// If it fails, it does not wait for its assumptions.
fn needs_no_more(job: &StagedCheck) -> bool {
    let check = job.whole();
    let sweep = check.partial_sweep();
    let is_large = sweep.points.len() > KEPT_MAX || !sweep.is_within(SWEEP_EVENTS_MAX);
    let has_failed = check.sweep().is_some() && check.verdict().kind().is_some();
    is_large && (check.tally().singles == 0 || has_failed)
}

fn is_at(crash: &SweptPoint, point: &Point) -> bool {
    crash.point == *point || crash.also.as_ref() == Some(point)
}

fn is_same_process(one: &Point, other: &Point) -> bool {
    one.step.service == other.step.service && one.step.instance == other.step.instance
}

fn others(loaded: &LoadedScenario) -> Vec<Fault> {
    kept_in_sweeps(&loaded.bare_faults())
}

/// The crash points of all designs, grouped by instance.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CrashPointGroups {
    pub groups: Vec<CrashPointGroup>,
    /// Points that are not among them.
    pub more: usize,
}

/// The crash points of one instance in a sequence that suits every design.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CrashPointGroup {
    pub service: Name,
    pub instance: u16,
    pub points: Vec<Point>,
}

impl CrashPointGroups {
    pub fn of(sweeps: &[&DesignSweep]) -> CrashPointGroups {
        let mut groups: Vec<CrashPointGroup> = Vec::new();
        for swept in sweeps {
            for crash in &swept.crashes {
                let step = &crash.point.step;
                if !groups.iter().any(|group| group.is_of(&crash.point)) {
                    let place = groups
                        .iter()
                        .rposition(|group| group.service == step.service && group.instance < step.instance);
                    groups.insert(
                        place.map_or(groups.len(), |place| place + 1),
                        CrashPointGroup {
                            service: step.service.clone(),
                            instance: step.instance,
                            points: Vec::new(),
                        },
                    );
                }
            }
            for group in &mut groups {
                let is_own = |crash: &&SweptPoint| group.is_of(&crash.point);
                let own: Vec<&SweptPoint> = swept.crashes.iter().filter(is_own).collect();
                merge(
                    &mut group.points,
                    own.iter().map(|crash| (&crash.point, crash.also.as_ref())),
                );
            }
        }
        let mut places = CrashPointGroups {
            more: sweeps.iter().map(|swept| swept.more).sum(),
            groups,
        };
        places.shorten();
        places
    }

    /// If there are too many, the largest groups are shortened.
    fn shorten(&mut self) {
        let shown = |groups: &[CrashPointGroup], each: usize| {
            groups.iter().map(|group| group.points.len().min(each)).sum::<usize>()
        };
        let before = shown(&self.groups, usize::MAX);
        self.groups.truncate(POINTS_MAX);
        let each = (1..=POINTS_MAX)
            .rev()
            .find(|each| shown(&self.groups, *each) <= POINTS_MAX);
        for group in &mut self.groups {
            group.points.truncate(each.unwrap_or(1));
        }
        self.more += before - shown(&self.groups, usize::MAX);
    }
}

impl CrashPointGroup {
    fn is_of(&self, point: &Point) -> bool {
        self.service == point.step.service && self.instance == point.step.instance
    }
}

/// Adds a design's points to those of the others, each behind the point that it follows in its own design. A point has up to two names.
fn merge<'a>(all: &mut Vec<Point>, own: impl Iterator<Item = (&'a Point, Option<&'a Point>)>) {
    let mut place = 0;
    for (index, (point, also)) in own.enumerate() {
        let is_start = |known: &Point| index == 0 && [known.side, point.side] == [Side::Before; 2];
        let start = all.first().filter(|first| is_start(first)).map(|_| 0);
        // The first column is the start of every design, whichever step it is named after.
        let is_same = |(column, known): (usize, &Point)| known == point || column > 0 && Some(known) == also;
        match start.or_else(|| all.iter().enumerate().position(is_same)) {
            Some(known) => place = place.max(known + 1),
            None => {
                all.insert(place, point.clone());
                place += 1;
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::model::program::StepName;

    fn points(steps: &str) -> Vec<Point> {
        let point = |step: &str| Point {
            side: Side::After,
            step: StepName {
                service: "A".into(),
                instance: 1,
                step: step.into(),
                visit: 1,
            },
        };
        steps.split(' ').map(point).collect()
    }

    fn merged(designs: &[&str]) -> String {
        let mut all = Vec::new();
        for design in designs {
            let own = points(design);
            merge(&mut all, own.iter().map(|point| (point, None)));
        }
        let names: Vec<&str> = all.iter().map(|point| &*point.step.step).collect();
        names.join(" ")
    }

    #[test]
    fn a_crash_point_of_one_design_is_put_behind_its_predecessor() {
        assert_eq!(
            merged(&["begin insert commit", "begin insert note commit"]),
            "begin insert note commit"
        );
        assert_eq!(
            merged(&["select publish mark", "select mark publish"]),
            "select publish mark"
        );
        assert_eq!(merged(&["b c", "a b", "c d"]), "a b c d");
    }

    #[test]
    fn a_crash_point_has_one_column_whatever_it_is_called() {
        let [commit, publish] = points("commit publish").try_into().expect("two points");
        let before = |point: &Point| Point {
            side: Side::Before,
            ..point.clone()
        };
        let mut all = Vec::new();
        merge(
            &mut all,
            [(&before(&commit), None), (&commit, Some(&before(&publish)))].into_iter(),
        );
        merge(
            &mut all,
            [(&before(&publish), None), (&publish, Some(&before(&commit)))].into_iter(),
        );
        // The second design publishes first, so that column follows the start.
        assert_eq!(all, [before(&commit), publish, commit]);
    }
}
