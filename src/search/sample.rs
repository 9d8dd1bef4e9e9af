//! A sample of the places of a long run: some rounds of each repeated step.
//!
//! A whole sweep takes time with the square of the run's length, and most rounds of a poll or of an input are alike. A sample finds the
//! first harm, and the search for offers compares designs by samples. No count that a user sees may come from one.

use crate::base::limits::SAMPLED_POINTS;
use crate::engine::simulation::trace::CrashPoint;
use crate::model::program::{FaultLocation, Point, Side};
use std::collections::{BTreeMap, BTreeSet};

/// The second round can meet what the first one left behind.
const FIRST_ROUNDS: usize = 2;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Sampling {
    /// The first visit of each place in the program, by any instance.
    FirstVisits,
    /// The first two and the last round of each place, for each instance.
    Rounds,
}

#[derive(Default)]
pub(super) struct Sample {
    /// The crash points of the sample, and the requests beside them.
    pub places: BTreeSet<FaultLocation>,
    /// The index of each crash point that is left out, with that of the earlier round that stands for it.
    pub left_out: Vec<(usize, usize)>,
}

impl Sample {
    /// `None` if the run is short enough to try all, or repeats nothing.
    pub fn of(points: &[CrashPoint], sampling: Sampling) -> Option<Sample> {
        let sample = match sampling {
            Sampling::FirstVisits => Sample::of_first_visits(points),
            Sampling::Rounds if points.len() <= SAMPLED_POINTS => return None,
            Sampling::Rounds => Sample::of_rounds(points),
        };
        (!sample.left_out.is_empty()).then_some(sample)
    }

    fn of_first_visits(points: &[CrashPoint]) -> Sample {
        let mut first_visits = BTreeMap::new();
        let mut sample = Sample::default();
        for (index, point) in points.iter().enumerate() {
            let first = *first_visits.entry(place(point)).or_insert(index);
            match first == index {
                true => sample.add(point),
                false => sample.left_out.push((index, first)),
            }
        }
        sample
    }

    fn of_rounds(points: &[CrashPoint]) -> Sample {
        let mut rounds: BTreeMap<_, Vec<usize>> = BTreeMap::new();
        for (index, point) in points.iter().enumerate() {
            rounds.entry((point.instance, place(point))).or_default().push(index);
        }

        let mut sample = Sample::default();
        for (index, point) in points.iter().enumerate() {
            let rounds = &rounds[&(point.instance, place(point))];
            match rounds.get(FIRST_ROUNDS - 1) {
                Some(&earlier) if earlier < index && rounds.last() != Some(&index) => {
                    sample.left_out.push((index, earlier))
                }
                _ => sample.add(point),
            }
        }
        sample
    }

    fn add(&mut self, point: &CrashPoint) {
        for name in point.also().iter().chain([&point.point]) {
            self.add_name(name);
        }
    }

    fn add_name(&mut self, point: &Point) {
        let during = Point {
            side: Side::During,
            ..point.clone()
        };
        self.places.extend([point.clone(), during].map(FaultLocation::Point));
        self.places.insert(FaultLocation::Step(point.step.clone()));
    }
}

/// Equal for the rounds of one place: between the same steps of the same service.
fn place(point: &CrashPoint) -> impl Ord {
    let next = point.next.as_ref().map(|(step, _)| step);
    (
        &point.point.step.service,
        point.line,
        point.point.side,
        &point.point.step.step,
        next,
    )
}
