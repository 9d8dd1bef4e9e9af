//! The values at which a slider stops. They are equally far apart on the screen, so long times take less room than short ones.

use crate::change::bound::Scale;
use std::rc::Rc;

/// Length of the slider, in the unit of places.
const LENGTH: usize = 1_000;

/// Ascending, and never empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Stops(Rc<[i64]>);

impl Stops {
    pub fn of(scale: Scale) -> Stops {
        let further = scale.values().filter(|value| *value > scale.min);
        Stops(std::iter::once(scale.min).chain(further).collect())
    }

    pub fn last_position(&self) -> usize {
        self.0.len() - 1
    }

    pub fn value(&self, position: usize) -> i64 {
        self.0[position.min(self.last_position())]
    }

    /// Returns the position of a value, or of the next greater one.
    pub fn position(&self, value: i64) -> usize {
        self.0.partition_point(|stop| *stop < value).min(self.last_position())
    }

    /// Returns the distance from the left end, in thousandths of the length.
    pub fn place(&self, value: i64) -> usize {
        self.place_of_halves(2 * self.position(value))
    }

    /// Returns the places half a stop beyond these values, so that the thumb stands within the range of its value.
    pub fn span(&self, from: i64, to: i64) -> (usize, usize) {
        let beyond = self.0.partition_point(|stop| *stop <= to);
        let before = |position: usize| self.place_of_halves((2 * position).saturating_sub(1));
        (before(self.position(from)), before(beyond))
    }

    fn place_of_halves(&self, halves: usize) -> usize {
        (halves * LENGTH / (2 * self.last_position()).max(1)).min(LENGTH)
    }

    /// Returns the first and the last value, and those at which the steps get longer.
    pub fn landmarks(&self) -> impl Iterator<Item = i64> {
        let bends = self
            .0
            .windows(3)
            .skip(1)
            .filter(|near| near[2] - near[1] > near[1] - near[0]);
        [self.value(0), self.value(usize::MAX)]
            .into_iter()
            .chain(bends.map(|near| near[1]))
    }
}
