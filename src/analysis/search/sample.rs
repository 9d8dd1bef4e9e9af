//! A sample of the places of a long run: the first two and the last round of each repeated step.
//!
//! A whole sweep takes time with the square of the run's length, and most rounds of a poll or of an input are alike. The search for offers
//! compares designs by samples. No count that a user sees may come from one.

use crate::base::limits::SAMPLED_POINTS;
use crate::engine::simulation::trace::CrashPoint;
use crate::model::program::{FaultLocation, Point, Side};
use std::collections::BTreeSet;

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
        let mut sample = Sample::default();
        for (index, own) in points.iter().enumerate() {
            let is_round = |other: &usize| is_alike(own, &points[*other]);
            let is_last = !(index + 1..points.len()).any(|later| is_round(&later));
            match (0..index).filter(is_round).nth(FIRST_ROUNDS - 1) {
                Some(earlier) if !is_last => sample.left_out.push((index, earlier)),
                _ => own
                    .also()
                    .iter()
                    .chain([&own.point])
                    .for_each(|point| sample.add(point)),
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

/// True for two rounds of one place: between the same steps of the same process.
fn is_alike(one: &CrashPoint, other: &CrashPoint) -> bool {
    let [one, other] = [one, other].map(|own| {
        let next = own.next.as_ref().map(|(step, _)| step);
        (own.instance, own.line, own.point.side, &own.point.step.step, next)
    });
    one == other
}
