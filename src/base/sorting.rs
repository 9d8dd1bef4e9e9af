//! One sort for all lists.
//!
//! Each list type that the standard library sorts adds a copy of its sort to the Wasm module, 160 kB in all. Here only the comparison
//! is compiled for each type: indices are sorted, and then the items are put in their places.

use std::cmp::Ordering;

pub(crate) trait SharedSort<T> {
    /// Sorts; equal items keep their sequence.
    fn sort_shared_by(&mut self, compare: impl FnMut(&T, &T) -> Ordering);

    fn sort_shared(&mut self)
    where
        T: Ord,
    {
        self.sort_shared_by(T::cmp);
    }

    fn sort_shared_by_key<K: Ord>(&mut self, mut key: impl FnMut(&T) -> K) {
        self.sort_shared_by(|one, other| key(one).cmp(&key(other)));
    }
}

impl<T> SharedSort<T> for [T] {
    fn sort_shared_by(&mut self, mut compare: impl FnMut(&T, &T) -> Ordering) {
        if self.len() < 2 {
            return;
        }
        let mut places = sorted_indices(self.len(), &mut |one, other| compare(&self[one], &self[other]));
        for place in 0..self.len() {
            // The item for this place may have been moved by an earlier swap.
            let mut from = places[place];
            while from < place {
                from = places[from];
            }
            places[place] = from;
            self.swap(place, from);
        }
    }
}

pub trait Inserting: Iterator + Sized {
    /// Collects into a map or a set by inserting. `collect` sorts first, with a copy of the standard library's sort for each type.
    fn inserted<C: Default + Extend<Self::Item>>(self) -> C {
        let mut collection = C::default();
        collection.extend(self);
        collection
    }
}

impl<I: Iterator> Inserting for I {}

fn sorted_indices(len: usize, compare: &mut dyn FnMut(usize, usize) -> Ordering) -> Vec<usize> {
    let mut indices: Vec<usize> = (0..len).collect();
    indices.sort_by(|one, other| compare(*one, *other));
    indices
}

#[cfg(test)]
mod tests {
    use super::SharedSort;
    use proptest::prelude::*;

    proptest! {
        #[test]
        fn sorts_as_the_standard_library_does(list in prop::collection::vec((0u8..20, 0u8..200), 0..60)) {
            let (mut shared, mut standard) = (list.clone(), list);
            shared.sort_shared_by_key(|(key, _)| *key);
            standard.sort_by_key(|(key, _)| *key);
            prop_assert_eq!(&shared, &standard);
            shared.sort_shared();
            standard.sort();
            prop_assert_eq!(shared, standard);
        }
    }
}
