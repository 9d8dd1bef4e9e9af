//! The released names of `SharedSort`. They are not deprecated, because that trait is private.

use crate::base::sorting::SharedSort;
use std::cmp::Ordering;

pub trait Sorting<T> {
    /// Sorts; equal items keep their sequence.
    fn arrange_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    fn arrange(&mut self)
    where
        T: Ord,
    {
        self.arrange_by(T::cmp);
    }

    fn arrange_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.arrange_by(|one, other| key(one).cmp(&key(other)));
    }
}

impl<T> Sorting<T> for [T] {
    fn arrange_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering) {
        self.sort_shared_by(compare);
    }
}
