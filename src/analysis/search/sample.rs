//! A sample of the places of a long run: the first two and the last round of each repeated step.
//!
//! A whole sweep takes time with the square of the run's length, and most rounds of a poll or of an input are alike. The search for offers
//! compares designs by samples. No count that a user sees may come from one.

use crate::base::limits::SAMPLED_POINTS;
use crate::engine::simulation::trace::CrashPoint;
use crate::model::program::{FaultLocation, Point, Side};
use std::collections::{BTreeMap, BTreeSet};

/// The second round can meet what the first one left behind.
const FIRST_ROUNDS: usize = 2;

#[derive(Default)]
pub(super) struct Sample {
    /// The crash points of the sample, and the requests beside them.
    pub places: BTreeSet<FaultLocation>,
    /// The index of each crash point that is left out, with that of the earlier round that stands for it.
    pub left_out: Vec<(usize, usize)>,
}

impl Sample {
    /// `None` if the run is short enough to try all, or repeats nothing.
    pub fn of(points: &[CrashPoint]) -> Option<Sample> {
        if points.len() <= SAMPLED_POINTS {
            return None;
        }
        let mut rounds: BTreeMap<_, Vec<usize>> = BTreeMap::new();
        for (index, point) in points.iter().enumerate() {
            rounds.entry(place(point)).or_default().push(index);
        }

        let mut sample = Sample::default();
        for (index, point) in points.iter().enumerate() {
            let rounds = &rounds[&place(point)];
            match rounds.get(FIRST_ROUNDS - 1) {
                Some(&earlier) if earlier < index && rounds.last() != Some(&index) => {
                    sample.left_out.push((index, earlier))
                }
                _ => point
                    .also()
                    .iter()
                    .chain([&point.point])
                    .for_each(|name| sample.add(name)),
            }
        }
        (!sample.left_out.is_empty()).then_some(sample)
    }

    fn add(&mut self, point: &Point) {
        let during = Point {
            side: Side::During,
            ..point.clone()
        };
        self.places.extend([point.clone(), during].map(FaultLocation::Point));
        self.places.insert(FaultLocation::Step(point.step.clone()));
    }
}

/// Equal for the rounds of one place: between the same steps of the same process.
fn place(point: &CrashPoint) -> impl Ord {
    let next = point.next.as_ref().map(|(step, _)| step);
    (
        point.instance,
        point.line,
        point.point.side,
        &point.point.step.step,
        next,
    )
}
