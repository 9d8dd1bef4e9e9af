//! Facts that cannot be undone: a committed row, an accepted message, an external effect.
//!
//! Each party logs its own facts; promises are checked against them.

use crate::base::value::{Millis, Row};
use rpds::Vector;
use std::rc::Rc;

/// Number of an event in the trace of a run, from 0. It orders the facts of all parties.
pub type EventId = u32;

/// Event and virtual time of an action. Parties only store it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Stamp {
    pub event: EventId,
    pub at: Millis,
}

/// The stamp of rows inserted before the run.
pub const INITIAL: Stamp = Stamp {
    event: EventId::MAX,
    at: 0,
};

/// A change of one relation.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Fact {
    /// Number of the row or message in its relation; an update does not change it.
    pub identity: u64,
    pub change: Change,
    /// The new values; for a delete the old ones.
    pub row: Row,
    /// [`INITIAL`] for initial rows.
    pub stamp: Stamp,
    /// Number of the commit within its database, from 1; 0 elsewhere and for initial rows.
    pub commit: u32,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum Change {
    Insert,
    Update,
    Delete,
}

impl Change {
    pub fn name(self) -> &'static str {
        match self {
            Change::Insert => "insert",
            Change::Update => "update",
            Change::Delete => "delete",
        }
    }
}

const CHUNK: usize = 16;

/// An append-only list. Cloning costs two reference counts whatever its length; a push after a clone copies at most one chunk.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Log<T> {
    full: Vector<Rc<Vec<T>>>,
    tail: Rc<Vec<T>>,
}

impl<T: Clone> Log<T> {
    pub fn new() -> Log<T> {
        Log {
            full: Vector::new(),
            tail: Rc::new(Vec::new()),
        }
    }

    pub fn push(&mut self, item: T) {
        let tail = Rc::make_mut(&mut self.tail);
        tail.push(item);
        if tail.len() == CHUNK {
            let full = std::mem::replace(&mut self.tail, Rc::new(Vec::new()));
            self.full.push_back_mut(full);
        }
    }

    pub fn len(&self) -> usize {
        self.full.len() * CHUNK + self.tail.len()
    }

    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    pub fn get(&self, index: usize) -> Option<&T> {
        match self.full.get(index / CHUNK) {
            Some(chunk) => chunk.get(index % CHUNK),
            None => self.tail.get(index.checked_sub(self.full.len() * CHUNK)?),
        }
    }

    /// As [`slice::partition_point`].
    pub(crate) fn partition_point(&self, is_before: impl Fn(&T) -> bool) -> usize {
        let (mut low, mut high) = (0, self.len());
        while low < high {
            let middle = low + (high - low) / 2;
            match self.get(middle).is_some_and(&is_before) {
                true => low = middle + 1,
                false => high = middle,
            }
        }
        low
    }

    pub fn iter(&self) -> impl Iterator<Item = &T> {
        // The iterator of a `Vector` allocates, and most logs have no full chunk.
        let full = (0..self.full.len()).flat_map(|chunk| self.full[chunk].iter());
        full.chain(self.tail.iter())
    }
}

impl<T: Clone> Default for Log<T> {
    fn default() -> Self {
        Log::new()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_push_does_not_change_a_clone_of_the_log() {
        let mut log = Log::new();
        for n in 0..130 {
            log.push(n);
        }
        let before = log.clone();
        for n in 130..200 {
            log.push(n);
        }
        assert_eq!(before.iter().copied().collect::<Vec<_>>(), (0..130).collect::<Vec<_>>());
        assert_eq!(log.iter().copied().collect::<Vec<_>>(), (0..200).collect::<Vec<_>>());
        assert_eq!(
            (log.get(127), log.get(128), log.get(199), log.get(200)),
            (Some(&127), Some(&128), Some(&199), None)
        );
    }
}
